// What `troupe top` shows of a fixed state.
#include "cli/troupe/view/top_view.h"
#include "support/leaks.h"

typedef struct {
    Actor__ActorInfo actors[3], earlier[3];
    Actor__ActorInfo *actors_at[3], *earlier_at[3];
    Actor__ActorInfos now, before;
    Actor__FaultRule rule, *rules[1];
    Actor__Faults faults;
    Meta__ObjectMeta meta;
    Core__PodStatus status;
    Core__Pod pod;
    const ProtobufCMessage *pods[1];
    top_state_t state;
} top_scene_t;

static Actor__ActorInfo actor(const char *address, const char *role, uint64_t handling_us) {
    Actor__ActorInfo a = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor)};
    a.address = address;
    a.role = role;
    a.process = "main";
    a.state = "ready";
    a.last_reason = "";
    a.handling_us = handling_us;
    a.messages_per_minute = 120;
    return a;
}

// A store that used half a core for a second, an idle scheduler, a link, a fault and a pod.
static void scene_open(top_scene_t *s) {
    *s = (top_scene_t){.now = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)},
                       .before = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)},
                       .faults = {PROTOBUF_C_MESSAGE_INIT(&actor__faults__descriptor)},
                       .rule = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)},
                       .meta = {PROTOBUF_C_MESSAGE_INIT(&meta__object_meta__descriptor)},
                       .status = {PROTOBUF_C_MESSAGE_INIT(&core__pod_status__descriptor)},
                       .pod = {PROTOBUF_C_MESSAGE_INIT(&core__pod__descriptor)}};
    s->actors[0] = actor("scheduler/m1", "scheduler", 1000);
    s->actors[1] = actor("store/m1", "store", 700000);
    s->actors[2] = actor("link/listen:/run/troupe.sock", "link", 0);
    s->earlier[0] = actor("store/m1", "store", 200000);
    s->earlier[1] = actor("scheduler/m1", "scheduler", 1000);
    s->earlier[2] = actor("link/listen:/run/troupe.sock", "link", 0);
    s->actors[0].restarts = 1;
    s->actors[0].last_reason = "chaos f-1";
    for (size_t i = 0; i < LENGTH_OF(s->actors); i++) {
        s->actors_at[i] = &s->actors[i];
        s->earlier_at[i] = &s->earlier[i];
    }
    s->now.actors = s->actors_at;
    s->before.actors = s->earlier_at;
    s->now.n_actors = s->before.n_actors = LENGTH_OF(s->actors);
    s->rule.name = "f-2";
    s->rule.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    s->rule.process = "main";
    s->rule.from = "store/*";
    s->rule.to = s->rule.target = "";
    s->rule.both_ways = true;
    s->rule.for_ms = 2500;
    s->rules[0] = &s->rule;
    s->faults.rules = s->rules;
    s->faults.n_rules = 1;
    s->meta.name = "web";
    s->meta.namespace_ = "default";
    s->status.phase = "Running";
    s->pod.metadata = &s->meta;
    s->pod.status = &s->status;
    s->pods[0] = &s->pod.base;
    s->state = (top_state_t){.actors = &s->now,
                             .earlier = &s->before,
                             .elapsed_ms = 1000,
                             .faults = &s->faults,
                             .pods = s->pods,
                             .pods_len = 1};
}

static void expect(const top_state_t *state, const char *wanted) {
    text_t out = TEXT_HEAP;
    top_view(state, &out);
    cr_expect_str_eq(text_str(&out), wanted);
    text_done(&out);
}

Test(top_view, the_busiest_actor_comes_first)
{
    top_scene_t s;
    scene_open(&s);
    expect(&s.state,
           "Actors: 3, not ready: 0, 50.0% of a core   Pods: 1, running: 1   Faults: 1\n"
           "\n"
           "FAULT   ID    PROCESS   LEFT   TARGET\n"
           "delay   f-2   main      2.5s   store/* ↔ *\n"
           "\n"
           "LINK                      PROCESS   STATE   MESSAGES\n"
           "listen:/run/troupe.sock   main      ready   2/s\n"
           "\n"
           "ACTOR          PROCESS   STATE   LOAD    MESSAGES   MAILBOX   RESTARTS   REASON\n"
           "store/m1       main      ready   50.0%   2/s        0         0          \n"
           "scheduler/m1   main      ready   0.0%    2/s        0         1          chaos f-1\n"
           "\n"
           "NAMESPACE   NAME   READY   STATUS    RESTARTS   AGE\n"
           "default     web    0/0     Running   0          <unknown>\n");
    ASSERT_NO_LEAKS();
}

Test(top_view, an_actor_without_an_earlier_state_has_no_load)
{
    top_scene_t s;
    scene_open(&s);
    s.state.earlier = NULL;
    s.state.pods_len = s.faults.n_rules = 0;
    s.now.n_actors = 2;
    expect(&s.state,
           "Actors: 2, not ready: 0, 0.0% of a core   Pods: 0, running: 0   Faults: 0\n"
           "\n"
           "ACTOR          PROCESS   STATE   LOAD   MESSAGES   MAILBOX   RESTARTS   REASON\n"
           "scheduler/m1   main      ready   0.0%   2/s        0         1          chaos f-1\n"
           "store/m1       main      ready   0.0%   2/s        0         0          \n");
    ASSERT_NO_LEAKS();
}

Test(top_view, a_small_terminal_gets_no_more_than_it_can_show)
{
    top_scene_t s;
    scene_open(&s);
    s.state.lines_max = 6;
    s.state.columns_max = 20;
    expect(&s.state, "Actors: 3, not ready\n"
                     "\n"
                     "FAULT   ID    PROCES\n"
                     "delay   f-2   main  \n"
                     "\n"
                     "LINK                \n");
    ASSERT_NO_LEAKS();
}
