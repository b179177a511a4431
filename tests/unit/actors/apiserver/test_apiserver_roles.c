// What the API server does for the other parts: elections and fences, rights, who hears the nodes,
// streams to kubelets.
#include "runtime/actor/faults.h"
#include "runtime/client/api_client.h"
#include "runtime/client/election.h"
#include "runtime/process/system_actor.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "troupe/chaos.pb-c.h"
#include "troupe/steps.pb-c.h"
#include "troupe/upgrade.pb-c.h"

#define POD(name)                                        \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name \
    "}, spec: {containers: [{name: c, image: nginx}]}}"

// ---- a leader-elected actor: when it leads, it writes a ConfigMap every 50 ms -------------------
typedef struct {
    text_t *story;
    bool is_mute;   // stands for election, never renews
    uint64_t epoch; // leads with it from the start
} scribe_args_t;
typedef struct {
    const scribe_args_t *args;
    election_t election;
    int written;
} scribe_t;

enum { TAG_ELECTION = 1, TAG_WRITE = 2 };

static err_t scribe_start(actor_t *me, const void *args, why_t *why) {
    scribe_t *s = actor_state(me);
    s->args = args;
    if (s->args->epoch) {
        s->election = (election_t){"scheduler", TAG_ELECTION, true, s->args->epoch};
        actor_timer(me, TAG_ELECTION, 1);
    } else {
        election_start(&s->election, me, "scheduler", TAG_ELECTION);
    }
    return ERR_OK;
}

static void scribe_write(actor_t *me) {
    scribe_t *s = actor_state(me);
    Core__Event *event = MSG_NEW(actor_arena(me), Core__Event, core__event__descriptor);
    Meta__ObjectMeta *meta = object_meta(actor_arena(me), &event->base);
    meta->name = arena_printf(actor_arena(me), "%s.%llu.%d", actor_name(me),
                              (unsigned long long)s->election.epoch, s->written++);
    meta->namespace_ = "default";
    event->involvedobject =
        MSG_NEW(actor_arena(me), Core__ObjectReference, core__object_reference__descriptor);
    event->involvedobject->namespace_ = "default";
    api_create(me, kind_find("", "v1", "Event"), &event->base, TAG_WRITE);
    actor_timer(me, TAG_WRITE, 50);
}

static void scribe_on(actor_t *me, const message_t *msg, const void *body) {
    scribe_t *s = actor_state(me);
    bool led = s->election.leads;
    const ProtobufCMessage *any = body;
    if (any->descriptor == &actor__failure__descriptor && msg->tag == TAG_WRITE) {
        err_t err = (err_t)((const Actor__Failure *)body)->err;
        text_addf(s->args->story, "%s refused %s\n", actor_name(me), err_name(err));
        if (err == ERR_DEPOSED) actor_exit(me, "deposed");
        return;
    }
    if (!election_handle(&s->election, me, msg, body)) return;
    if (led || !s->election.leads) return;
    text_addf(s->args->story, "%s leads %llu\n", actor_name(me),
              (unsigned long long)s->election.epoch);
    if (s->args->is_mute) actor_timer_cancel(me, TAG_ELECTION);
    scribe_write(me);
}
static void scribe_replied(actor_t *me, const message_t *msg, const void *body) {}
static void scribe_timer(actor_t *me, uint64_t tag) {
    scribe_t *s = actor_state(me);
    if (!election_timer(&s->election, me, tag) && s->election.leads) scribe_write(me);
}
static const handler_t scribe_rows[] = {{&api__elect_reply__descriptor, scribe_on},
                                        {&api__reply__descriptor, scribe_replied},
                                        {&actor__failure__descriptor, scribe_on},
                                        {NULL}};
static const actor_def_t scribe_actor = {.role = "scheduler",
                                         .state_size = sizeof(scribe_t),
                                         .start = scribe_start,
                                         .handlers = scribe_rows,
                                         .on_timer = scribe_timer};

static void spawn(api_rig_t *rig, const char *process, const actor_def_t *def, const char *name,
                  const void *args) {
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, process, process, def, name, args, &why), ERR_OK, "%s",
                 why.text);
}

Test(apiserver_roles, one_leads_and_the_next_takes_over_when_it_is_killed)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    scribe_args_t args = {&story};
    spawn(rig, "a", &scribe_actor, "a", &args);
    rig_run(rig, 100);
    spawn(rig, "b", &scribe_actor, "b", &args);
    rig_run(rig, 3000);
    cr_expect_str_eq(text_str(&story), "a leads 1\n");
    rig_get(rig, "coordination.k8s.io/v1", "Lease", "kube-system", "scheduler");
    cr_expect_str_eq(rig_field(rig, "spec.holderIdentity"), "scheduler/a");
    sim_crash_process(rig->sim, "a");
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "a leads 1\nb leads 2\n");
    rig_get(rig, "coordination.k8s.io/v1", "Lease", "kube-system", "scheduler");
    cr_expect_str_eq(rig_field(rig, "spec.holderIdentity"), "scheduler/b");
    cr_expect_str_eq(fake_store_value(rig->store, "/troupe/epoch/scheduler"), "2");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, a_leader_that_is_not_heard_is_replaced_and_its_next_write_refused)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    scribe_args_t mute = {&story, .is_mute = true}, args = {&story};
    spawn(rig, "a", &scribe_actor, "a", &mute);
    rig_run(rig, 100);
    spawn(rig, "b", &scribe_actor, "b", &args);
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "a leads 1\nb leads 2\na refused DEPOSED\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, the_leader_stays_when_the_api_server_is_replaced)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    scribe_args_t args = {&story};
    spawn(rig, "a", &scribe_actor, "a", &args);
    spawn(rig, "b", &scribe_actor, "b", &args);
    rig_run(rig, 500);
    for (int i = 0; i < 3; i++) {
        sim_kill(rig->sim, "apiserver/m1", "test");
        rig_run(rig, 2000);
    }
    cr_expect_str_eq(fake_store_value(rig->store, "/troupe/epoch/scheduler"), "1", "%s",
                     text_str(&story));
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

// Of a leader whose process is linked only after the API server has read who leads.
Test(apiserver_roles, a_leaders_death_is_heard_though_it_became_known_late)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    scribe_args_t args = {&story}, late = {&story, .epoch = 1};
    spawn(rig, "a", &scribe_actor, "a", &args);
    rig_run(rig, 100);
    sim_crash_process(rig->sim, "a");
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_run(rig, 2000);
    spawn(rig, "late", &scribe_actor, "a", &late);
    rig_run(rig, 200);
    spawn(rig, "b", &scribe_actor, "b", &args);
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "a leads 1\n");
    sim_crash_process(rig->sim, "late");
    rig_run(rig, 100); // silence would take 400
    cr_expect_str_eq(text_str(&story), "a leads 1\nb leads 2\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, an_elected_role_without_an_epoch_may_not_write)
{
    api_rig_t *rig = rig_new(1);
    rig->as = "scheduler/x";
    const char *event = "{kind: Event, apiVersion: v1, metadata: {name: a}, involvedObject: "
                        "{namespace: default}}";
    rig_create(rig, event);
    cr_expect_eq(rig->err, ERR_DEPOSED);
    cr_expect_str_eq(rig_get(rig, "v1", "Namespace", "", "default"), "UNCHANGED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- rights -------------------------------------------------------------------------------------
Test(apiserver_roles, a_node_acts_for_itself_only)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n2}}");
    rig_create(rig, POD("a"));
    rig_bind(rig, "default", "a", "n2");
    rig->as = "kubelet/n1";
    cr_expect_str_eq(rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n1}}"),
                     "CREATED");
    cr_expect_str_eq(rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n3}}"),
                     "nodes \"n3\" is forbidden: node \"n1\" is not allowed to modify node \"n3\"");
    cr_expect_str_eq(rig_update(rig, "{kind: Node, apiVersion: v1, metadata: {name: n2}}", ""),
                     "nodes \"n2\" is forbidden: User \"system:node:n1\" cannot update resource "
                     "\"nodes\" in API group \"\" at the cluster scope");
    cr_expect_str_eq(rig_delete(rig, "v1", "Pod", "default", "a"),
                     "pods \"a\" is forbidden: node \"n1\" can only delete pods with spec.nodeName "
                     "set to itself");
    cr_expect_str_eq(rig_create(rig, POD("b")),
                     "pods \"b\" is forbidden: pod does not have \"kubernetes.io/config.mirror\" "
                     "annotation, node \"n1\" can only create mirror pods");
    cr_expect_str_eq(rig_delete(rig, "apps/v1", "Deployment", "default", "d"),
                     "deployments.apps \"d\" is forbidden: User \"system:node:n1\" cannot delete "
                     "resource \"deployments\" in API group \"apps\" in the namespace \"default\"");
    rig->as = "kubelet/n2";
    cr_expect_str_eq(rig_delete(rig, "v1", "Pod", "default", "a"), "DELETING");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, a_node_releases_only_its_own_volumes)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n1, labels: {at: n1}}}");
    rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n2, labels: {at: n2}}}");
    rig_create(rig, "{kind: PersistentVolume, apiVersion: v1, metadata: {name: v, finalizers: "
                    "[troupe.io/local-path]}, spec: {capacity: {storage: 1}, accessModes: "
                    "[ReadWriteOnce], local: {path: /v}, nodeAffinity: {required: "
                    "{nodeSelectorTerms: [{matchExpressions: [{key: at, operator: In, values: "
                    "[n2]}]}]}}}}");
    cr_expect_str_eq(rig_delete(rig, "v1", "PersistentVolume", "", "v"), "DELETING");
    const char *patch = "[{\"op\":\"remove\",\"path\":\"/metadata/finalizers/0\"}]";
    rig->as = "kubelet/n1";
    cr_expect(has_suffix(
        rig_patch(rig, "v1", "PersistentVolume", "", "v", "", API__PATCH__TYPE__JSON, patch),
        "of a deleted volume of its own"));
    rig->as = "kubelet/n2";
    rig_patch(rig, "v1", "PersistentVolume", "", "v", "", API__PATCH__TYPE__JSON, patch);
    cr_expect_eq(rig->err, ERR_OK);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

// ---- nodes --------------------------------------------------------------------------------------
typedef struct {
    text_t *story;
} ear_args_t;
static err_t ear_start(actor_t *me, const void *args, why_t *why) {
    *(const ear_args_t **)actor_state(me) = args;
    Api__WatchNodeAges open = API__WATCH_NODE_AGES__INIT;
    open.silent_after_ms = 800;
    actor_open(me, "apiserver", &open.base, 8, 1);
    return ERR_OK;
}
static void ear_on_ages(actor_t *me, const message_t *msg, const void *body) {
    const ear_args_t *args = *(const ear_args_t **)actor_state(me);
    const Api__NodeAges *ages = body;
    for (size_t i = 0; i < ages->n_ages && !ages->ages[i]->late; i++)
        text_addf(args->story, "%s %s\n", ages->ages[i]->node,
                  ages->ages[i]->silent ? "silent" : "alive");
}
static const handler_t ear_rows[] = {{&api__node_ages__descriptor, ear_on_ages}, {NULL}};
static const actor_def_t ear_actor = {
    .role = "test", .state_size = sizeof(void *), .start = ear_start, .handlers = ear_rows};

static void say_alive(api_rig_t *rig, const char *node) {
    Api__NodeAlive alive = API__NODE_ALIVE__INIT;
    alive.node = (char *)node;
    alive.incarnation = 1;
    sim_tell(rig->sim, "test/t", "apiserver", &alive.base);
}

Test(apiserver_roles, who_listens_hears_of_nodes_falling_silent_and_coming_back)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    ear_args_t args = {&story};
    say_alive(rig, "n1");
    say_alive(rig, "n2");
    rig_run(rig, 10);
    spawn(rig, "ear", &ear_actor, "ear", &args);
    for (int i = 0; i < 20; i++) {
        rig_run(rig, 100);
        say_alive(rig, "n1");
    }
    cr_expect_str_eq(text_str(&story), "n1 alive\nn2 alive\nn2 silent\n");
    text_reset(&story);
    say_alive(rig, "n2");
    rig_run(rig, 500);
    cr_expect_str_eq(text_str(&story), "n2 alive\n");
    text_reset(&story);
    rig_run(rig, 10 * 1000);
    cr_expect_str_eq(text_str(&story), "n1 silent\nn2 silent\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, no_node_times_out_while_the_server_is_cut_off)
{
    api_rig_t *rig = rig_new_on_real_store(1);
    text_t story = TEXT_HEAP;
    ear_args_t args = {&story};
    say_alive(rig, "dead");
    say_alive(rig, "well");
    rig_run(rig, 10);
    spawn(rig, "ear", &ear_actor, "ear", &args);
    rig_run(rig, 100);
    sim_pause(rig->sim, "store", true);
    rig_run(rig, 8000);
    sim_pause(rig->sim, "store", false);
    rig_run(rig, 600); // the nodes connect again later than the store
    cr_expect_str_eq(text_str(&story), "dead alive\nwell alive\n");
    for (int i = 0; i < 5; i++) {
        say_alive(rig, "well");
        rig_run(rig, 200);
    }
    cr_expect_str_eq(text_str(&story), "dead alive\nwell alive\ndead silent\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

// A master that was cut off comes back, and its controllers take the lead before any node reports.
Test(apiserver_roles, timeouts_start_anew_for_a_new_listener)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    ear_args_t args = {&story};
    say_alive(rig, "dead");
    say_alive(rig, "well");
    rig_run(rig, 2000);
    spawn(rig, "ear", &ear_actor, "ear", &args);
    rig_run(rig, 600);
    cr_expect_str_eq(text_str(&story), "");
    say_alive(rig, "well");
    rig_run(rig, 300);
    cr_expect_str_eq(text_str(&story), "well alive\ndead silent\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

// ---- pods that wait until nobody sends to them ----------------------------------------------------
#define SLICE(ready)                                                                           \
    "{kind: EndpointSlice, apiVersion: discovery.k8s.io/v1, metadata: {name: web}, "           \
    "addressType: IPv4, endpoints: [{addresses: [10.244.0.9], conditions: {ready: " ready "}," \
    " targetRef: {kind: Pod, name: a, uid: u}}]}"

typedef struct {
    text_t *story;
    int64_t asked_ms;
} stopper_args_t;
static err_t stopper_start(actor_t *me, const void *args, why_t *why) {
    stopper_args_t *a = *(stopper_args_t **)actor_state(me) = (stopper_args_t *)args;
    Api__AwaitDrain await = API__AWAIT_DRAIN__INIT;
    await.namespace_ = "default";
    await.pod = "a";
    await.uid = "u";
    a->asked_ms = actor_now_ms(me);
    actor_ask(me, "apiserver", &await.base, 2500, 1);
    return ERR_OK;
}
static void stopper_on(actor_t *me, const message_t *msg, const void *body) {
    const stopper_args_t *a = *(stopper_args_t **)actor_state(me);
    int64_t took_ms = actor_now_ms(me) - a->asked_ms;
    text_addf(a->story, "%s after %s\n",
              ((const Api__AwaitDrainReply *)body)->drained ? "drained" : "given up",
              took_ms < 150    ? "nothing"
              : took_ms < 450  ? "the linger"
              : took_ms < 1700 ? "a second"
                               : "its time");
}
static const handler_t stopper_rows[] = {{&api__await_drain_reply__descriptor, stopper_on}, {NULL}};
static const actor_def_t stopper_actor = {
    .role = "pod", .state_size = sizeof(void *), .start = stopper_start, .handlers = stopper_rows};
static const handler_t no_rows[] = {{NULL}};
static const actor_def_t dumb_proxy_actor = {.role = "proxy", .handlers = no_rows};

static void say_synced(api_rig_t *rig, const char *proxy, int64_t revision) {
    Api__EndpointsSynced synced = API__ENDPOINTS_SYNCED__INIT;
    synced.node = (char *)proxy + strlen("proxy/");
    synced.revision = revision;
    sim_tell(rig->sim, proxy, "apiserver", &synced.base);
    rig_run(rig, 20);
}

Test(apiserver_roles, a_pod_stops_when_no_proxy_sends_to_it_any_more)
{
    enum { KNOWN_TO_NONE, STILL_READY, ONE_BEHIND, ALL_THERE, ONE_SILENT, ONE_JUST_DIED,
           PUBLISHED, CASES };
    static const char *const wanted[CASES] = {
        [KNOWN_TO_NONE] = "drained after nothing\n", [STILL_READY] = "given up after its time\n",
        [ONE_BEHIND] = "given up after its time\n",  [ALL_THERE] = "drained after the linger\n",
        [ONE_SILENT] = "given up after its time\n",  [ONE_JUST_DIED] = "drained after a second\n",
        [PUBLISHED] = "drained after the linger\n"};
    for (int which = 0; which < CASES; which++) {
        api_rig_t *rig = rig_new(1);
        text_t story = TEXT_HEAP;
        stopper_args_t args = {&story};
        spawn(rig, "n1", &dumb_proxy_actor, "n1", NULL);
        spawn(rig, "n2", &dumb_proxy_actor, "n2", NULL);
        rig_run(rig, 2000); // the server's own first second is over
        if (which != KNOWN_TO_NONE)
            cr_assert_str_eq(rig_create(rig, which == STILL_READY ? SLICE("true")
                                             : which == PUBLISHED ? SLICE("true, terminating: true")
                                                                  : SLICE("false")),
                             "CREATED");
        int64_t revision = rig->revision;
        say_synced(rig, "proxy/n1", revision);
        if (which != ONE_SILENT)
            say_synced(rig, "proxy/n2", revision - (which != ALL_THERE && which != PUBLISHED));
        if (which == ONE_JUST_DIED) sim_crash_process(rig->sim, "n2");
        spawn(rig, "p", &stopper_actor, "a", &args);
        rig_run(rig, 3000);
        cr_expect_str_eq(text_str(&story), wanted[which], "case %d: %s", which, text_str(&story));
        rig_destroy(&rig);
        text_done(&story);
    }
    ASSERT_NO_LEAKS();
}

// ---- streams to a kubelet -----------------------------------------------------------------------
// A kubelet that answers logs with eight chunks and echoes what is typed into an exec.
static void chatty_on_logs(actor_t *me, const message_t *msg, const void *body) {
    const Api__PodLogs *logs = body;
    cr_expect_null(logs->as, "it may hold a token");
    uint64_t stream = actor_stream_accept(me, msg, 0);
    Api__LogChunk chunk = API__LOG_CHUNK__INIT;
    chunk.data = (ProtobufCBinaryData){strlen(logs->container), (uint8_t *)logs->container};
    for (int i = 0; i < 8 && actor_stream_credit(me, stream); i++) {
        chunk.offset = i;
        actor_stream_send(me, stream, &chunk.base);
    }
    actor_stream_end(me, stream, ERR_OK, NULL);
}
static void chatty_on_exec(actor_t *me, const message_t *msg, const void *body) {
    actor_stream_accept(me, msg, 4);
}
static void chatty_on_input(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecInput *input = body;
    Api__ExecOutput output = API__EXEC_OUTPUT__INIT;
    output.data = input->data;
    actor_stream_send(me, msg->stream, &output.base);
    if (input->end) actor_stream_end(me, msg->stream, ERR_OK, NULL);
}
static void ignore(actor_t *me, const message_t *msg, const void *body) {}
static const handler_t chatty_rows[] = {{&api__pod_logs__descriptor, chatty_on_logs},
                                        {&api__pod_exec__descriptor, chatty_on_exec},
                                        {&upgrade__upgrade_step__descriptor, chatty_on_exec},
                                        {&steps__step__descriptor, chatty_on_exec},
                                        {&api__exec_input__descriptor, chatty_on_input},
                                        {&actor__stream_gone__descriptor, ignore},
                                        {NULL}};
static const actor_def_t chatty_kubelet = {.role = "kubelet", .handlers = chatty_rows};

typedef struct {
    text_t *story;
    const ProtobufCMessage *open;
    int inputs;
} reader_args_t;
static err_t reader_start(actor_t *me, const void *args, why_t *why) {
    *(const reader_args_t **)actor_state(me) = args;
    const reader_args_t *a = args;
    actor_open(me, "apiserver", a->open, 16, 1);
    return ERR_OK;
}
static void reader_on_chunk(actor_t *me, const message_t *msg, const void *body) {
    const Api__LogChunk *chunk = body;
    text_addf((*(const reader_args_t **)actor_state(me))->story, "%.*s %lld\n",
              (int)chunk->data.len, (const char *)chunk->data.data, (long long)chunk->offset);
}
static void reader_on_output(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecOutput *output = body;
    text_addf((*(const reader_args_t **)actor_state(me))->story, "said %.*s\n",
              (int)output->data.len, (const char *)output->data.data);
}
static void reader_on_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *end = body;
    text_addf((*(const reader_args_t **)actor_state(me))->story, "END %s %s\n",
              err_name((err_t)end->err), or_empty(end->why));
}
// Room to push: type three lines, the last one ends.
static void reader_on_credit(actor_t *me, const message_t *msg, const void *body) {
    reader_args_t *args = *(reader_args_t **)actor_state(me);
    uint64_t stream = ((const Actor__StreamCredit *)body)->stream;
    for (; args->inputs < 3; args->inputs++) {
        char line[] = "line0";
        line[4] = (char)('0' + args->inputs);
        Api__ExecInput input = API__EXEC_INPUT__INIT;
        input.data = (ProtobufCBinaryData){5, (uint8_t *)line};
        input.end = args->inputs == 2;
        if (!actor_push(me, stream, &input.base)) return;
    }
}
static const handler_t reader_rows[] = {{&api__log_chunk__descriptor, reader_on_chunk},
                                        {&api__exec_output__descriptor, reader_on_output},
                                        {&actor__stream_end__descriptor, reader_on_end},
                                        {&actor__stream_credit__descriptor, reader_on_credit},
                                        {NULL}};
static const actor_def_t reader_actor = {
    .role = "test", .state_size = sizeof(void *), .start = reader_start, .handlers = reader_rows};

Test(apiserver_roles, logs_come_from_the_pods_node)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD("a"));
    rig_create(rig, POD("unbound"));
    rig_create(rig, POD("gone"));
    rig_bind(rig, "default", "a", "n1");
    rig_bind(rig, "default", "gone", "n9");
    rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n9}}");
    rig_create(rig, POD("lost"));
    rig_bind(rig, "default", "lost", "n8");
    spawn(rig, "n1", &chatty_kubelet, "n1", NULL);
    static const struct {
        const char *pod, *container, *says;
    } rows[] = {
        {"a", "", "c 0\nc 1\nc 2\nc 3\nc 4\nc 5\nc 6\nc 7\nEND OK \n"},
        {"a", "x", "END BAD_REQUEST container x is not valid for pod a\n"},
        {"b", "", "END NOT_FOUND pods \"b\" not found\n"},
        {"unbound", "", "END BAD_REQUEST pod unbound does not have a host assigned\n"},
        {"gone", "", "END UNAVAILABLE node n9, which runs pod gone, is not reachable\n"},
        {"lost", "", "END NOT_FOUND nodes \"n8\" not found\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        text_t story = TEXT_HEAP;
        Api__PodLogs logs = API__POD_LOGS__INIT;
        logs.namespace_ = "default";
        logs.pod = (char *)rows[i].pod;
        logs.container = (char *)rows[i].container;
        Api__Identity as = API__IDENTITY__INIT;
        as.user = "root";
        as.groups = (const char *[]){"system:masters"};
        as.n_groups = 1;
        logs.as = &as;
        reader_args_t args = {&story, &logs.base};
        spawn(rig, "reader", &reader_actor, arena_printf(&rig->arena, "r%zu", i), &args);
        rig_run(rig, 200);
        cr_expect_str_eq(text_str(&story), rows[i].says, "row %zu: %s", i, text_str(&story));
        text_done(&story);
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, what_is_typed_reaches_the_container_and_its_answer_comes_back)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD("a"));
    rig_bind(rig, "default", "a", "n1");
    spawn(rig, "n1", &chatty_kubelet, "n1", NULL);
    text_t story = TEXT_HEAP;
    Api__PodExec exec = API__POD_EXEC__INIT;
    exec.namespace_ = "default";
    exec.pod = "a";
    reader_args_t args = {&story, &exec.base};
    spawn(rig, "reader", &reader_actor, "r", &args);
    rig_run(rig, 500);
    cr_expect_str_eq(text_str(&story), "said line0\nsaid line1\nsaid line2\nEND OK \n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, only_an_administrator_sends_a_step_of_an_upgrade)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Node, apiVersion: v1, metadata: {name: n1}}");
    rig_create(rig,
               "{kind: ClusterRoleBinding, apiVersion: rbac.authorization.k8s.io/v1, metadata: "
               "{name: ann}, subjects: [{kind: User, name: ann}], roleRef: {kind: ClusterRole, "
               "name: cluster-admin, apiGroup: rbac.authorization.k8s.io}}");
    spawn(rig, "n1", &chatty_kubelet, "n1", NULL);
    Api__Identity ann = {.base.descriptor = &api__identity__descriptor, .user = "ann"};
    const struct {
        const char *role;
        Api__Identity *as;
        bool is_allowed, is_typed;
    } rows[] = {{"cli", NULL, true},
                {"cli", &ann, false},
                {"gateway"},
                {"controllers"},
                {"cli", NULL, true, true},
                {"cli", &ann, false, true},
                {"gateway", NULL, false, true},
                {"kubelet", NULL, false, true},
                {"controllers", NULL, true, true}};
    actor_def_t readers[LENGTH_OF(rows)];
    reader_args_t args[LENGTH_OF(rows)];
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        text_t *story = arena_dup(&rig->arena, &(text_t){.arena = &rig->arena}, sizeof(text_t));
        const Upgrade__UpgradeStep step = {.base.descriptor = &upgrade__upgrade_step__descriptor,
                                           .node = "n1",
                                           .as = rows[i].as};
        Steps__Step typed = STEPS__STEP__INIT;
        typed.node = step.node;
        typed.as = step.as;
        readers[i] = reader_actor;
        readers[i].role = rows[i].role;
        args[i] = (reader_args_t){story, rows[i].is_typed ? &typed.base : &step.base};
        spawn(rig, "reader", &readers[i], arena_printf(&rig->arena, "r%zu", i), &args[i]);
        rig_run(rig, 500);
        cr_expect_eq(has_prefix(text_str(story), "said "), rows[i].is_allowed, "row %zu: %s", i,
                     text_str(story));
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

enum { LOGS_AT_ONCE_MAX = 1024 }; // logs and exec that an API server passes on

static err_t crowd_start(actor_t *me, const void *args, why_t *why) {
    for (int i = 0; i < LOGS_AT_ONCE_MAX; i++) actor_open(me, "apiserver", args, 1, 1);
    return ERR_OK;
}
static const actor_def_t crowd_actor = {.role = "test", .start = crowd_start, .handlers = no_rows};

Test(apiserver_roles, logs_that_time_out_before_they_start_make_room_for_others)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD("a"));
    rig_bind(rig, "default", "a", "n1");
    spawn(rig, "n1", &chatty_kubelet, "n1", NULL);
    Api__PodLogs logs = API__POD_LOGS__INIT;
    logs.namespace_ = "default";
    logs.pod = "a";
    sim_pause(rig->sim, "store", true);
    spawn(rig, "crowd", &crowd_actor, "crowd", &logs);
    rig_run(rig, 40 * 1000);
    sim_pause(rig->sim, "store", false);
    rig_run(rig, 1000);
    text_t story = TEXT_HEAP;
    reader_args_t args = {&story, &logs.base};
    spawn(rig, "reader", &reader_actor, "r", &args);
    rig_run(rig, 1000);
    cr_expect(has_prefix(text_str(&story), "c 0\nc 1\n"), "%s", text_str(&story));
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

// ---- actors as objects --------------------------------------------------------------------------
static void registrar_list(actor_t *me, const message_t *msg, const void *body) {
    Actor__ActorInfo info = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_info__descriptor)};
    info.address = arena_printf(actor_arena(me), "kubelet/%s", actor_name(me));
    info.role = "kubelet";
    info.process = (char *)actor_name(me);
    info.host = "h";
    info.state = "ready";
    info.last_reason = info.dispatcher = "";
    info.restarts = 2;
    Actor__ActorInfo *all[1] = {&info};
    Actor__ActorInfos infos = {PROTOBUF_C_MESSAGE_INIT(&actor__actor_infos__descriptor)};
    infos.n_actors = 1;
    infos.actors = all;
    actor_reply(me, msg, &infos.base);
}
static void registrar_kill(actor_t *me, const message_t *msg, const void *body) {
    Actor__Done done = {PROTOBUF_C_MESSAGE_INIT(&actor__done__descriptor)};
    cr_expect(has_suffix(((const Actor__KillActor *)body)->address, actor_name(me)));
    actor_reply(me, msg, &done.base);
}
static const handler_t registrar_rows[] = {{&actor__list_actors__descriptor, registrar_list},
                                           {&actor__kill_actor__descriptor, registrar_kill},
                                           {NULL}};
static const actor_def_t registrar_actor = {.role = "system", .handlers = registrar_rows};

Test(apiserver_roles, actors_are_objects_and_deleting_one_kills_it)
{
    api_rig_t *rig = rig_new(1);
    spawn(rig, "p2", &registrar_actor, "p2", NULL);
    spawn(rig, "p1", &registrar_actor, "p1", NULL);
    rig_run(rig, 20);
    cr_expect_str_eq(rig_list(rig, "actors.troupe.io/v1", "Actor", &(Api__List)API__LIST__INIT),
                     "kubelet/p1 kubelet/p2");
    rig_get(rig, "actors.troupe.io/v1", "Actor", "", "kubelet/p2");
    cr_expect_str_eq(rig_field(rig, "status.restarts"), "2");
    cr_expect_str_eq(rig_delete(rig, "actors.troupe.io/v1", "Actor", "", "kubelet/p1"), "DELETED");
    cr_expect_str_eq(rig_get(rig, "actors.troupe.io/v1", "Actor", "", "kubelet/p3"),
                     "actors.actors.troupe.io \"kubelet/p3\" not found");
    rig_watcher_t *w = rig_watch(rig, "w", &(rig_watch_t){"actors.troupe.io/v1", "Actor"});
    rig_run(rig, 20);
    cr_expect_str_eq(rig_seen(w), "END NOT_ALLOWED\n"); // not silent for ever
    sim_crash_process(rig->sim, "p2");
    rig_run(rig, 20);
    cr_expect_str_eq(rig_list(rig, "actors.troupe.io/v1", "Actor", &(Api__List)API__LIST__INIT),
                     "kubelet/p1");
    rig_destroy(&rig);
    rig_watcher_free(&w);
    ASSERT_NO_LEAKS();
}

static const char *listed_faults(api_rig_t *rig) {
    Actor__ListFaults list = {PROTOBUF_C_MESSAGE_INIT(&actor__list_faults__descriptor)};
    void *reply;
    why_t why;
    cr_assert_eq(sim_ask(rig->sim, "test/t", "apiserver", &list.base, 5000, &rig->arena,
                         &actor__faults__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    const Actor__Faults *on = reply;
    text_t out = {.arena = &rig->arena};
    for (size_t i = 0; i < on->n_rules; i++)
        text_addf(&out, "%s in %s of %s%s", on->rules[i]->name, on->rules[i]->process,
                  on->rules[i]->host, on->rules[i]->silent ? ", silent\n" : "\n");
    return text_str(&out);
}

// A process that hangs: it is there, and says nothing.
static const handler_t mute_rows[] = {{&actor__list_actors__descriptor, ignore},
                                      {&actor__list_faults__descriptor, ignore},
                                      {NULL}};
static const actor_def_t mute_actor = {.role = "system", .handlers = mute_rows};

Test(apiserver_roles, who_does_not_answer_is_listed_as_silent_with_the_faults_it_spoke_of)
{
    api_rig_t *rig = rig_new(1);
    spawn(rig, "p", &mute_actor, "p", NULL);
    spawn(rig, "p", &dumb_proxy_actor, "n1", NULL);
    rig_run(rig, 20);
    cr_expect_str_eq(rig_list(rig, "actors.troupe.io/v1", "Actor", &(Api__List)API__LIST__INIT),
                     "proxy/n1");
    rig_get(rig, "actors.troupe.io/v1", "Actor", "", "proxy/n1");
    cr_expect_str_eq(rig_field(rig, "status.state"), "silent");
    cr_expect_str_eq(rig_field(rig, "spec.process"), "p");
    Actor__FaultRule slow = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    slow.name = "f/1", slow.kind = ACTOR__FAULT_RULE__KIND__DELAY, slow.for_ms = 60 * 1000;
    slow.host = "h";
    Actor__FaultRule *rules[] = {&slow};
    Actor__Faults on = {PROTOBUF_C_MESSAGE_INIT(&actor__faults__descriptor)};
    on.rules = rules, on.n_rules = 1;
    sim_tell(rig->sim, "system/p", "apiserver", &on.base);
    rig_run(rig, 100);
    cr_expect_str_eq(listed_faults(rig), "f/1 in p of h, silent\n");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

static void second_server(api_rig_t *rig) {
    why_t why;
    cr_assert_eq(sim_spawn(rig->sim, "m2", "api2", &apiserver_actor, "m2", &rig->args, &why),
                 ERR_OK, "%s", why.text);
    rig_run(rig, 100);
}

// ---- faults that outlast a process ---------------------------------------------------------------
static void told_faults(actor_t *me, const message_t *msg, const void *body) {
    const Actor__SetFaults *set = body;
    Actor__Done done = {PROTOBUF_C_MESSAGE_INIT(&actor__done__descriptor)};
    text_t *story = *(text_t **)actor_state(me);
    for (size_t i = 0; i < set->n_rules; i++)
        text_addf(story, "%s for %u s\n", set->rules[i]->name,
                  (set->rules[i]->for_ms + 500) / 1000);
    actor_reply(me, msg, &done.base);
}
static void told_clear(actor_t *me, const message_t *msg, const void *body) {
    Actor__Done done = {PROTOBUF_C_MESSAGE_INIT(&actor__done__descriptor)};
    actor_reply(me, msg, &done.base);
}
static err_t sufferer_start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    return ERR_OK;
}
static const handler_t sufferer_rows[] = {{&actor__set_faults__descriptor, told_faults},
                                          {&actor__clear_faults__descriptor, told_clear},
                                          {NULL}};
static const actor_def_t sufferer_actor = {.role = "system",
                                           .state_size = sizeof(void *),
                                           .start = sufferer_start,
                                           .handlers = sufferer_rows};

Test(apiserver_roles, a_process_that_is_back_is_told_its_faults_again_until_they_are_over)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    spawn(rig, "p", &sufferer_actor, "p", &story);
    rig_run(rig, 100);
    Actor__FaultRule cut = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    cut.name = "f/1", cut.kind = ACTOR__FAULT_RULE__KIND__PARTITION, cut.for_ms = 30 * 1000;
    Actor__FaultRule kill = cut;
    kill.name = "f/2", kill.kind = ACTOR__FAULT_RULE__KIND__KILL, kill.for_ms = 0;
    Actor__FaultRule *rules[] = {&cut, &kill};
    Chaos__Order order = {PROTOBUF_C_MESSAGE_INIT(&chaos__order__descriptor)};
    order.process = "p", order.rules = rules, order.n_rules = 2;
    Chaos__Inject inject = {PROTOBUF_C_MESSAGE_INIT(&chaos__inject__descriptor)};
    inject.orders = (Chaos__Order *[]){&order}, inject.n_orders = 1;
    sim_tell(rig->sim, "test/t", "apiserver", &inject.base);
    rig_run(rig, 10 * 1000);
    text_reset(&story);
    sim_crash_process(rig->sim, "p");
    sim_restart_process(rig->sim, "p");
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "f/1 for 20 s\n");
    text_reset(&story);
    second_server(rig); // the clearing is heard by either
    Actor__ClearFaults clear = {PROTOBUF_C_MESSAGE_INIT(&actor__clear_faults__descriptor)};
    clear.names = (const char *[]){"f"}, clear.n_names = 1;
    sim_tell(rig->sim, "test/t", "apiserver/m2", &clear.base);
    rig_run(rig, 1000);
    sim_crash_process(rig->sim, "p");
    sim_restart_process(rig->sim, "p");
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, a_cleared_pause_takes_no_other_fault_from_the_next_life)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    spawn(rig, "p", &sufferer_actor, "p", &story);
    rig_run(rig, 100);
    Actor__FaultRule pause = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    pause.name = "f/1", pause.target = "process/p", pause.for_ms = 60 * 1000;
    pause.kind = ACTOR__FAULT_RULE__KIND__PAUSE;
    Actor__FaultRule slow = pause;
    slow.name = "g/1", slow.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    Actor__FaultRule *rules[] = {&pause, &slow};
    Chaos__Order order = {PROTOBUF_C_MESSAGE_INIT(&chaos__order__descriptor)};
    order.process = "p", order.rules = rules, order.n_rules = 2;
    Chaos__Inject inject = {PROTOBUF_C_MESSAGE_INIT(&chaos__inject__descriptor)};
    inject.orders = (Chaos__Order *[]){&order}, inject.n_orders = 1;
    sim_tell(rig->sim, "test/t", "apiserver", &inject.base);
    Actor__ClearFaults clear = {PROTOBUF_C_MESSAGE_INIT(&actor__clear_faults__descriptor)};
    clear.names = (const char *[]){"f"}, clear.n_names = 1;
    sim_tell(rig->sim, "test/t", "apiserver", &clear.base);
    rig_run(rig, 1000);
    text_reset(&story);
    sim_crash_process(rig->sim, "p");
    rig_run(rig, 100);
    cr_expect_str_eq(listed_faults(rig), "g/1 in p of , silent\nf/1 in p of , silent\n");
    sim_restart_process(rig->sim, "p");
    rig_run(rig, 1000);
    cr_expect_str_eq(text_str(&story), "g/1 for 59 s\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

// A process with its real `system`, whose faults die with it.
typedef struct {
    process_options_t options;
    system_args_t args;
} life_t;

static void next_life(api_rig_t *rig, life_t *life) {
    sim_crash_process(rig->sim, life->args.process);
    faults_clear(life->args.faults, NULL, NULL, NULL);
    sim_restart_process(rig->sim, life->args.process);
    rig_run(rig, 1000);
}

static const char *faults_in(life_t *life, api_rig_t *rig) {
    Actor__Faults on = {PROTOBUF_C_MESSAGE_INIT(&actor__faults__descriptor)};
    text_t out = {.arena = &rig->arena};
    faults_list(life->args.faults, 0, &rig->arena, &on);
    for (size_t i = 0; i < on.n_rules; i++) text_addf(&out, "%s ", on.rules[i]->name);
    return text_str(&out);
}

Test(apiserver_roles, faults_are_known_to_api_servers_that_nobody_told_of_them)
{
    api_rig_t *rig = rig_new(1);
    life_t p = {{.name = "p", .host = "h"}};
    p.args = (system_args_t){.options = &p.options, .process = "p", .faults = faults_new()};
    spawn(rig, "p", &system_actor, "p", &p.args);
    rig_run(rig, 100);
    Actor__FaultRule slow = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    slow.name = "f/1", slow.kind = ACTOR__FAULT_RULE__KIND__DELAY, slow.for_ms = 600 * 1000;
    Actor__FaultRule *rules[] = {&slow};
    Chaos__Order order = {PROTOBUF_C_MESSAGE_INIT(&chaos__order__descriptor)};
    order.process = "p", order.rules = rules, order.n_rules = 1;
    Chaos__Inject inject = {PROTOBUF_C_MESSAGE_INIT(&chaos__inject__descriptor)};
    inject.orders = (Chaos__Order *[]){&order}, inject.n_orders = 1;
    sim_tell(rig->sim, "test/t", "apiserver/m1", &inject.base);
    rig_run(rig, 1000);

    sim_crash_process(rig->sim, "api"); // the only one that was told
    sim_restart_process(rig->sim, "api");
    rig_run(rig, 2000);
    next_life(rig, &p);
    cr_expect_str_eq(faults_in(&p, rig), "f/1 ", "its API server was started since");

    second_server(rig);
    rig_run(rig, 2000);
    sim_crash_process(rig->sim, "api");
    next_life(rig, &p);
    cr_expect_str_eq(faults_in(&p, rig), "f/1 ", "another API server is left");

    cr_expect_str_eq(listed_faults(rig), "f/1 in p of h\n");
    sim_crash_process(rig->sim, "p");
    rig_run(rig, 100);
    cr_expect_str_eq(listed_faults(rig), "f/1 in p of h, silent\n", "for its next life");
    sim_restart_process(rig->sim, "p");
    sim_restart_process(rig->sim, "api");
    rig_run(rig, 2000);

    Actor__ClearFaults clear = {PROTOBUF_C_MESSAGE_INIT(&actor__clear_faults__descriptor)};
    sim_tell(rig->sim, "test/t", "apiserver/m1", &clear.base);
    rig_run(rig, 2000);
    next_life(rig, &p);
    cr_expect_str_eq(faults_in(&p, rig), "", "cleared everywhere");
    rig_destroy(&rig);
    faults_destroy(&p.args.faults);
    ASSERT_NO_LEAKS();
}

// ---- several API servers ------------------------------------------------------------------------
Test(apiserver_roles, a_leader_heard_by_one_api_server_is_heard_by_all)
{
    api_rig_t *rig = rig_new(1);
    text_t story = TEXT_HEAP;
    scribe_args_t args = {&story};
    spawn(rig, "api", &scribe_actor, "a", &args); // with apiserver/m1
    rig_run(rig, 100);
    second_server(rig);
    spawn(rig, "api2", &scribe_actor, "b", &args); // with apiserver/m2
    rig_run(rig, 3000);
    cr_expect_str_eq(text_str(&story), "a leads 1\n");
    sim_crash_process(rig->sim, "api");
    rig_run(rig, 1500);
    cr_expect_str_eq(text_str(&story), "a leads 1\nb leads 2\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

static void cut_second_server(api_rig_t *rig, const char *from) {
    Actor__FaultRule cut = ACTOR__FAULT_RULE__INIT;
    cut.name = cut.from = from;
    cut.to = "apiserver/m2";
    cut.kind = ACTOR__FAULT_RULE__KIND__PARTITION;
    cut.both_ways = true;
    sim_set_fault(rig->sim, &cut);
}

Test(apiserver_roles, a_master_that_was_cut_off_does_not_replace_a_healthy_leader)
{
    api_rig_t *rig = rig_new_on_real_store(1);
    text_t story = TEXT_HEAP;
    scribe_args_t args = {&story};
    spawn(rig, "api", &scribe_actor, "a", &args);
    rig_run(rig, 100);
    second_server(rig);
    spawn(rig, "api2", &scribe_actor, "b", &args);
    for (int64_t cut_ms = 700; cut_ms < 12000; cut_ms += 450) {
        rig_run(rig, 3000);
        cut_second_server(rig, "store/*");
        cut_second_server(rig, "apiserver/m1");
        rig_run(rig, cut_ms);
        sim_clear_faults(rig->sim);
        cut_second_server(rig, "apiserver/m1"); // the store is reached before a renewal arrives
        rig_run(rig, 250);
        sim_clear_faults(rig->sim);
    }
    rig_run(rig, 3000);
    cr_expect_str_eq(text_str(&story), "a leads 1\n");
    sim_crash_process(rig->sim, "api");
    rig_run(rig, 500);
    cr_expect_str_eq(text_str(&story), "a leads 1\nb leads 2\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, a_node_heard_by_one_api_server_is_heard_by_all)
{
    api_rig_t *rig = rig_new(1);
    second_server(rig);
    text_t story = TEXT_HEAP;
    ear_args_t args = {&story};
    spawn(rig, "api2", &ear_actor, "ear", &args);
    Api__NodeAlive alive = API__NODE_ALIVE__INIT;
    alive.node = "n1";
    alive.incarnation = 1;
    for (int i = 0; i < 20; i++) {
        sim_tell(rig->sim, "test/t", "apiserver/m1", &alive.base);
        rig_run(rig, 200);
    }
    cr_expect_str_eq(text_str(&story), "n1 alive\n");
    rig_run(rig, 2000);
    cr_expect_str_eq(text_str(&story), "n1 alive\nn1 silent\n");
    rig_destroy(&rig);
    text_done(&story);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, two_api_servers_give_no_address_twice)
{
    api_rig_t *rig = rig_new(1);
    second_server(rig);
    for (int i = 0; i < 20; i++) {
        Api__Resource resource = rig_resource(rig, "v1", "Service", "default", "");
        Core__Service svc = CORE__SERVICE__INIT;
        object_meta(&rig->arena, &svc.base)->name = arena_printf(&rig->arena, "s%d", i);
        Core__ServiceSpec spec = CORE__SERVICE_SPEC__INIT;
        Core__ServicePort port = CORE__SERVICE_PORT__INIT, *ports[1] = {&port};
        port.has_port = true;
        port.port = 80;
        spec.type = "NodePort";
        spec.n_ports = 1;
        spec.ports = ports;
        svc.spec = &spec;
        bytes_t packed = msg_pack(&rig->arena, &svc.base);
        Api__Create create = API__CREATE__INIT;
        create.resource = &resource;
        create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
        void *reply;
        why_t why;
        cr_assert_eq(sim_ask(rig->sim, "test/t", i % 2 ? "apiserver/m1" : "apiserver/m2",
                             &create.base, 5000, &rig->arena, &api__reply__descriptor, &reply,
                             &why),
                     ERR_OK, "%s", why.text);
    }
    cr_expect_eq(fake_store_count(rig->store, "/troupe/alloc/port/"), 20);
    cr_expect_eq(fake_store_count(rig->store, "/troupe/alloc/ip/"), 21);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

#define NODE_CALLED(name, hostname)                            \
    "{kind: Node, apiVersion: v1, metadata: {name: " name ", " \
    "labels: {kubernetes.io/hostname: " hostname "}}}"

static const char *set_hostname(api_rig_t *rig, const char *value) {
    const char *patch = arena_printf(
        &rig->arena, "{\"metadata\":{\"labels\":{\"kubernetes.io/hostname\":\"%s\"}}}", value);
    return rig_patch(rig, "v1", "Node", "", "n1", "", API__PATCH__TYPE__MERGE, patch);
}

Test(apiserver_roles, a_node_cannot_take_the_host_name_of_another)
{
    static const char label[] = "metadata.labels.kubernetes.io/hostname";
    api_rig_t *rig = rig_new(1);
    rig_create(rig, NODE_CALLED("n2", "host-2"));
    rig->as = "kubelet/n1";
    rig_create(rig, NODE_CALLED("n1", "host-1"));
    cr_expect_str_eq(rig_field(rig, label), "host-1");
    cr_expect(has_suffix(set_hostname(rig, "host-2"),
                         "is not allowed to change the label kubernetes.io/hostname to anything "
                         "but its own name"));
    cr_expect_str_eq(set_hostname(rig, "n1"), "CONFIGURED");
    rig->as = "kubelet/n3";
    rig_create(rig, NODE_CALLED("n3", "host-2"));
    cr_expect_str_eq(rig_field(rig, label), "n3");
    rig->as = "kubelet/n4";
    rig_create(rig, NODE_CALLED("n4", "n2"));
    cr_expect_str_eq(rig_field(rig, label), "n4");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(apiserver_roles, a_node_that_took_a_host_name_first_releases_no_volume_of_its_owner)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, NODE_CALLED("n1", "n2"));
    rig_create(rig, NODE_CALLED("n2", "n2"));
    rig_create(rig, "{kind: PersistentVolume, apiVersion: v1, metadata: {name: v, finalizers: "
                    "[troupe.io/local-path]}, spec: {capacity: {storage: 1}, accessModes: "
                    "[ReadWriteOnce], local: {path: /v}, nodeAffinity: {required: "
                    "{nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, "
                    "operator: In, values: [n2]}]}]}}}}");
    cr_expect_str_eq(rig_delete(rig, "v1", "PersistentVolume", "", "v"), "DELETING");
    const char *patch = "[{\"op\":\"remove\",\"path\":\"/metadata/finalizers/0\"}]";
    rig->as = "kubelet/n1";
    cr_expect(has_suffix(
        rig_patch(rig, "v1", "PersistentVolume", "", "v", "", API__PATCH__TYPE__JSON, patch),
        "of a deleted volume of its own"));
    rig->as = "kubelet/n2";
    rig_patch(rig, "v1", "PersistentVolume", "", "v", "", API__PATCH__TYPE__JSON, patch);
    cr_expect_eq(rig->err, ERR_OK);
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
