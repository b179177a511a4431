// What the plan of a pod says, row by row: a pod in a few words, its plan as text.
#include "actors/kubelet/pod/plan/pod_plan.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "runtime/api/message/msg.h"
#include "support/build.h"
#include "support/leaks.h"

enum { NOW = 1000000, MAX = 8 };

typedef struct {
    arena_t arena;
    Core__Pod *pod;
    pod_member_t members[MAX];
    pod_container_t containers[MAX];
    pod_sandbox_t sandboxes[MAX];
    pod_view_t view;
} scene_t;

static void open_scene(scene_t *s) {
    *s = (scene_t){0};
    s->pod = MSG_NEW(&s->arena, Core__Pod, core__pod__descriptor);
    s->pod->metadata = MSG_NEW(&s->arena, Meta__ObjectMeta, meta__object_meta__descriptor);
    s->pod->metadata->name = "web";
    s->pod->spec = MSG_NEW(&s->arena, Core__PodSpec, core__pod_spec__descriptor);
    s->view = (pod_view_t){
        .pod = s->pod, .now_ms = NOW, .looked = true, .prepared = true, .may_start = true};
}
// "i:NAME" an init container, "s:NAME" a sidecar, else an ordinary one; "+" behind it: image ready.
static void add_member(scene_t *s, const char *word) {
    pod_member_t *m = &s->members[s->view.members_len++];
    bool init = has_prefix(word, "i:"), sidecar = has_prefix(word, "s:");
    Core__Container *c = MSG_NEW(&s->arena, Core__Container, core__container__descriptor);
    size_t len = strlen(word) - (init || sidecar ? 2 : 0);
    const char *name = word + (init || sidecar ? 2 : 0);
    bool ready = has_suffix(name, "+");
    c->name = arena_strndup(&s->arena, name, len - ready);
    *m = (pod_member_t){.spec = c,
                        .is_init = init || sidecar,
                        .is_sidecar = sidecar,
                        .hash = 7,
                        .ready = true,
                        .started = true,
                        .image = ready ? IMAGE_READY : IMAGE_NEEDED};
}
// "ID SANDBOX NAME ATTEMPT STATE": STATE running, hooking (its postStart hook runs), created,
// unknown, N (exited with N a second ago), stopping, cut (off while it was being started).
static void add_container(scene_t *s, const char *text) {
    pod_container_t *c = &s->containers[s->view.containers_len++];
    char id[16], sandbox[16], name[16], state[16];
    unsigned attempt;
    cr_assert_eq(sscanf(text, "%15s %15s %15s %u %15s", id, sandbox, name, &attempt, state), 5);
    *c = (pod_container_t){.id = arena_strdup(&s->arena, id),
                           .sandbox_id = arena_strdup(&s->arena, sandbox),
                           .name = arena_strdup(&s->arena, name),
                           .attempt = attempt,
                           .hash = 7,
                           .started_ms = NOW - 5000};
    c->hooking = streq(state, "hooking");
    if (streq(state, "running") || streq(state, "stopping") || c->hooking)
        c->state = CONTAINER_RUNNING;
    else if (streq(state, "created"))
        c->state = CONTAINER_CREATED;
    else if (streq(state, "unknown"))
        c->state = CONTAINER_UNKNOWN;
    else
        c->state = CONTAINER_EXITED;
    if (c->state == CONTAINER_EXITED) {
        c->exit_code = (int)strtol(state, NULL, 10);
        c->finished_ms = NOW - 1000;
    }
    if (streq(state, "stopping")) c->busy = c->stopping = true;
    c->cut_off = streq(state, "cut");
}
// "ID ATTEMPT ready|dead|stopped"
static void add_sandbox(scene_t *s, const char *text) {
    pod_sandbox_t *b = &s->sandboxes[s->view.sandboxes_len++];
    char id[16], state[16];
    unsigned attempt;
    cr_assert_eq(sscanf(text, "%15s %u %15s", id, &attempt, state), 3);
    *b = (pod_sandbox_t){.id = arena_strdup(&s->arena, id),
                         .attempt = attempt,
                         .ready = streq(state, "ready"),
                         .stopped = streq(state, "stopped")};
}

typedef struct {
    const char *story;
    const char *members[MAX], *sandboxes[MAX], *containers[MAX];
    const char *policy; // NULL: Always
    const char *first;  // more fields of the first member's spec
    const char *volume; // an image volume, written like a member
    bool is_preparing, awaits_policies;
    bool is_late; // the grace period is over
    bool leaving, unprepared, no_network, unseen;
    int64_t crash_delay_ms, refresh_until_ms;
    const char *plan;
} row_t;

#define ON_42(action)                                               \
    "restartPolicy=Never; restartPolicyRules[0].action=" action ";" \
    "restartPolicyRules[0].exitCodes.operator=In; restartPolicyRules[0].exitCodes.values[0]=42"

static const row_t rows[] = {
    {"a container's own policy counts",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1"},
     .policy = "Never",
     .first = "restartPolicy=OnFailure",
     .plan = "create member=0 #1 in s0\n"},
    {"a rule restarts it for its exit code",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 42"},
     .first = ON_42("Restart"),
     .plan = "create member=0 #1 in s0\n"},
    {"and for no other",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1"},
     .first = ON_42("Restart"),
     .plan = "stop-sandbox s0\n"},
    {"a restart of all kills the others at once",
     {"a+", "b+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 42", "c1 s0 b 0 running"},
     .policy = "Never",
     .first = ON_42("RestartAllContainers"),
     .plan = "stop c1 grace=0s \"Stopping container b\"\n"},
    {"then removes them",
     {"a+", "b+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 42", "c1 s0 b 0 137"},
     .policy = "Never",
     .first = ON_42("RestartAllContainers"),
     .plan = "remove c1\n"},
    {"the one that caused it goes last",
     {"a+", "b+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 42"},
     .policy = "Never",
     .first = ON_42("RestartAllContainers"),
     .plan = "remove c0\n"},
    {"after its back-off",
     {"a+", "b+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 42"},
     .policy = "Never",
     .first = ON_42("RestartAllContainers"),
     .crash_delay_ms = 10000,
     .plan = "wake at 1009000\n"},
    {"an image volume is pulled before its container is created",
     {"a+"},
     {"s0 0 ready"},
     .first = "volumeMounts[0].name=v",
     .volume = "/v",
     .plan = "pull member=1\n"},
    {"but not for a container that does not mount it",
     {"a+"},
     {"s0 0 ready"},
     .volume = "/v",
     .plan = "create member=0 #0 in s0\n"},
    {"a new pod gets its sandbox and its image at once",
     {"a"},
     .plan = "run-sandbox #0\npull member=0\n"},
    {"nothing is done before the runtime was looked at", {"a"}, .unseen = true, .plan = ""},
    {"no sandbox before the volumes stand", {"a"}, .unprepared = true, .plan = ""},
    {"no sandbox before the network is there", {"a"}, .no_network = true, .plan = ""},
    {"with sandbox and image a container is created",
     {"a+"},
     {"s0 0 ready"},
     .plan = "create member=0 #0 in s0\n"},
    {"no container is created before the rules of network policies, but images are pulled",
     {"a+", "b"},
     {"s0 0 ready"},
     .awaits_policies = true,
     .plan = "pull member=1\n"},
    {"without its image it is pulled first", {"a"}, {"s0 0 ready"}, .plan = "pull member=0\n"},
    {"what is created is started",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 created"},
     .plan = "start member=0 c0\n"},
    {"what runs is left alone", {"a"}, {"s0 0 ready"}, {"c0 s0 a 0 running"}, .plan = ""},
    {"containers start in order, later images are fetched meanwhile",
     {"a+", "b"},
     {"s0 0 ready"},
     .plan = "create member=0 #0 in s0\npull member=1\n"},
    {"an end is followed by the next attempt",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1"},
     .plan = "create member=0 #1 in s0\n"},
    {"one whose start was cut off is cleared away first: it never ran, and costs no attempt",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 cut"},
     .plan = "remove c0\n"},
    {"and is not what a restart is counted from",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1", "c1 s0 a 1 cut"},
     .crash_delay_ms = 10000,
     .plan = "remove c1\n"},
    {"success too, when it is to run always",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 0"},
     .plan = "create member=0 #1 in s0\n"},
    {"after a crash loop's step it waits",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 1 1"},
     .crash_delay_ms = 10000,
     .plan = "wake at 1009000\n"},
    {"OnFailure: success is the end, the sandbox goes",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 0"},
     .policy = "OnFailure",
     .plan = "stop-sandbox s0\n"},
    {"OnFailure: failure is not",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 2"},
     .policy = "OnFailure",
     .plan = "create member=0 #1 in s0\n"},
    {"Never: any end is the end",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 2"},
     .policy = "Never",
     .plan = "stop-sandbox s0\n"},
    {"Never: what is over gets no new sandbox",
     {"a+"},
     {"s0 0 stopped"},
     {"c0 s0 a 0 0"},
     .policy = "Never",
     .plan = ""},
    {"Never: no second sandbox after an init container has run",
     {"i:x+", "a+"},
     {"s0 0 stopped"},
     {"c0 s0 x 0 0"},
     .policy = "Never",
     .plan = ""},
    {"Never: a second sandbox if nothing has run",
     {"a+"},
     {"s0 0 stopped"},
     .policy = "Never",
     .plan = "run-sandbox #1\n"},
    {"containers of a dead sandbox get their grace period, sidecars last",
     {"s:x", "a"},
     {"s0 0 dead"},
     {"c0 s0 x 0 running", "c1 s0 a 0 running"},
     .plan = "stop c1 grace=30s \"Stopping container a\"\n"},
    {"a dead sandbox is stopped before another one is made",
     {"a"},
     {"s0 0 dead"},
     {"c0 s0 a 0 143"},
     .plan = "stop-sandbox s0\n"},
    {"then the next one is made",
     {"a"},
     {"s0 0 stopped"},
     {"c0 s0 a 0 137"},
     .plan = "run-sandbox #1\npull member=0\n"},
    {"then everything starts anew, and the old one stays for its logs",
     {"a+"},
     {"s0 0 stopped", "s1 1 ready"},
     {"c0 s0 a 3 137"},
     .plan = "create member=0 #4 in s1\n"},
    {"it is removed when its containers are",
     {"a"},
     {"s0 0 stopped", "s1 1 ready"},
     {"c1 s1 a 4 1", "c2 s1 a 5 running"},
     .plan = "remove-sandbox s0\n"},
    {"OnFailure: a container that has succeeded does not run in the next sandbox",
     {"a+", "b+"},
     {"s0 0 stopped", "s1 1 ready"},
     {"c0 s0 a 0 0", "c1 s0 b 0 137"},
     .policy = "OnFailure",
     .plan = "create member=1 #1 in s1\n"},
    {"an init container does",
     {"i:x+", "a+"},
     {"s0 0 stopped", "s1 1 ready"},
     {"c0 s0 x 0 0", "c1 s0 a 0 137"},
     .plan = "create member=0 #1 in s1\n"},
    {"init containers come one after the other",
     {"i:x+", "i:y+", "a+"},
     {"s0 0 ready"},
     .plan = "create member=0 #0 in s0\n"},
    {"the second when the first is through",
     {"i:x+", "i:y+", "a+"},
     {"s0 0 ready"},
     {"c0 s0 x 0 0"},
     .plan = "create member=1 #0 in s0\n"},
    {"containers when all are through",
     {"i:x", "a+"},
     {"s0 0 ready"},
     {"c0 s0 x 0 0"},
     .plan = "create member=1 #0 in s0\n"},
    {"a failed init container is tried again",
     {"i:x+", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 1"},
     .plan = "create member=0 #1 in s0\n"},
    {"Never: a failed init container ends the pod",
     {"i:x+", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 1"},
     .policy = "Never",
     .plan = "stop-sandbox s0\n"},
    {"a sidecar that runs lets the others start",
     {"s:x", "a+"},
     {"s0 0 ready"},
     {"c0 s0 x 0 running"},
     .plan = "create member=1 #0 in s0\n"},
    {"a postStart hook holds back the containers after its own",
     {"a", "b+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 hooking"},
     .plan = ""},
    {"that of a sidecar, too", {"s:x", "a+"}, {"s0 0 ready"}, {"c0 s0 x 0 hooking"}, .plan = ""},
    {"dead containers are kept but for one",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1", "c1 s0 a 1 1", "c2 s0 a 2 running"},
     .plan = "remove c0\n"},
    {"a sidecar that waits for its restart holds back no other restart",
     {"s:x+", "s:y+", "a+"},
     {"s0 0 ready"},
     {"c0 s0 x 1 1", "c1 s0 y 0 1", "c2 s0 a 0 1"},
     .crash_delay_ms = 10000,
     .plan = "create member=1 #1 in s0\ncreate member=2 #1 in s0\nwake at 1009000\n"},
    {"an init container that was removed does not run beside the containers",
     {"i:x+", "a"},
     {"s0 0 ready"},
     {"c1 s0 a 0 running"},
     .plan = ""},
    {"a restarted kubelet creates no container before it has the pod's objects",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1"},
     .is_preparing = true,
     .plan = ""},
    {"a restart waits a limited time for fresh objects",
     {"a+"},
     {"s0 0 ready"},
     {"c0 s0 a 0 1"},
     .refresh_until_ms = NOW + 3000,
     .plan = "wake at 1003000\n"},
    {"an unknown container is stopped",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 unknown"},
     .plan = "stop c0 grace=30s \"Stopping container a\"\n"},
    {"a leaving pod stops its containers within its grace",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 running"},
     .leaving = true,
     .plan = "stop c0 grace=10s \"Stopping container a\"\n"},
    {"the sandbox waits for them",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 stopping"},
     .leaving = true,
     .plan = ""},
    {"sidecars go after the others",
     {"s:x", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 running", "c1 s0 a 0 running"},
     .leaving = true,
     .plan = "stop c1 grace=10s \"Stopping container a\"\n"},
    {"one after the other, from the last to the first",
     {"s:x", "s:y", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 running", "c1 s0 y 0 running", "c2 s0 a 0 143"},
     .leaving = true,
     .plan = "stop c1 grace=10s \"Stopping container y\"\n"},
    {"the first sidecar waits until the second one has stopped",
     {"s:x", "s:y", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 running", "c1 s0 y 0 stopping", "c2 s0 a 0 143"},
     .leaving = true,
     .plan = ""},
    {"a sidecar gets TERM also when the others have used up the grace period",
     {"s:x", "a"},
     {"s0 0 ready"},
     {"c0 s0 x 0 running", "c1 s0 a 0 137"},
     .leaving = true,
     .is_late = true,
     .plan = "stop c0 grace=2s \"Stopping container x\"\n"},
    {"what never ran is removed",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 created"},
     .leaving = true,
     .plan = "remove c0\n"},
    {"then the sandbox is stopped",
     {"a"},
     {"s0 0 ready"},
     {"c0 s0 a 0 143"},
     .leaving = true,
     .plan = "stop-sandbox s0\n"},
    {"and removed",
     {"a"},
     {"s0 0 stopped"},
     {"c0 s0 a 0 143"},
     .leaving = true,
     .plan = "remove-sandbox s0\n"},
    {"containers without a sandbox too",
     {"a"},
     {},
     {"c0 s0 a 0 143"},
     .leaving = true,
     .plan = "remove c0\n"},
    {"then the host's traces", {"a"}, .leaving = true, .plan = "remove-traces\n"},
};

static const char *plan_of(scene_t *s, const row_t *row) {
    open_scene(s);
    for (size_t i = 0; i < MAX && row->members[i]; i++) add_member(s, row->members[i]);
    for (size_t i = 0; i < MAX && row->containers[i]; i++) add_container(s, row->containers[i]);
    for (size_t i = 0; i < MAX && row->sandboxes[i]; i++) add_sandbox(s, row->sandboxes[i]);
    if (row->first) build_into(&s->arena, (void *)s->members[0].spec, row->first);
    if (row->volume) {
        add_member(s, row->volume);
        s->view.members_len -= s->view.image_volumes_len = 1;
    }
    s->members[0].crash_delay_ms = row->crash_delay_ms;
    s->pod->spec->restartpolicy = row->policy ? row->policy : "Always";
    s->view.members = s->members;
    s->view.containers = s->containers;
    s->view.sandboxes = s->sandboxes;
    s->view.leaving = row->leaving;
    s->view.kill_at_ms = row->is_late ? NOW : NOW + 10000;
    s->view.prepared = !row->unprepared;
    s->view.is_preparing = row->is_preparing;
    s->view.refresh_until_ms = row->refresh_until_ms;
    s->view.awaits_policies = row->awaits_policies;
    s->view.may_start = !row->no_network;
    s->view.looked = !row->unseen;
    pod_plan_t plan;
    pod_plan(&s->view, &s->arena, &plan);
    text_t out = {.arena = &s->arena};
    pod_plan_print(&plan, &out);
    return text_str(&out);
}

#define SHIM_KILLED                                                                            \
    "failed to create containerd task: failed to start shim: start failed: : signal: killed: " \
    "unknown"
#define NO_SANDBOX                                                                  \
    "failed to create shim task: OCI runtime create failed: namespace path: lstat " \
    "/proc/0/ns/ipc: "                                                              \
    "no such file or directory: unknown"
#define LATE "failed to start containerd task \"c1\": context canceled: unknown"
Test(pod_plan, a_start_that_is_interrupted_in_its_last_step_has_an_unknown_outcome)
{
    pod_container_t c = {.state = CONTAINER_EXITED, .reason = "StartError", .message = LATE};
    cr_expect(pod_is_outcome_unknown(&c));
    c.message = "failed to start containerd task \"c1\": context deadline exceeded";
    c.orphaned = true;
    cr_expect(pod_is_outcome_unknown(&c));
    c.message = "failed to create containerd task: context canceled";
    cr_expect(!pod_is_outcome_unknown(&c));
}

Test(pod_plan, an_end_without_a_start_counts_unless_its_maker_died_over_it)
{
    const struct {
        const char *story;
        pod_container_t c;
        bool cut_off;
    } cases[] = {
        {"it ran", {.started_ms = 1, .reason = "Error"}, false},
        {"it cannot start", {.reason = "StartError", .message = "no such command"}, false},
        {"an older life of ours says the same",
         {.reason = "StartError", .message = "no such command", .adopted = true},
         false},
        {"a new containerd swept it up", {.reason = "Unknown"}, true},
        {"a new containerd killed it before its start", {.reason = "Error", .exit_code = 137}, true},
        {"it ended while containerd was down", {.reason = "Completed"}, false},
        {"it failed while containerd was down", {.reason = "Error", .exit_code = 1}, false},
        {"the call was given up too late", {.reason = "StartError", .message = LATE}, false},
        {"the call was given up",
         {.reason = "StartError", .message = "x: context canceled: y"},
         true},
        {"another start was quicker",
         {.reason = "StartError", .message = "task c1: already exists"},
         true},
        {"its shim died with who started it",
         {.reason = "StartError", .message = SHIM_KILLED, .adopted = true},
         true},
        {"its shim was killed, and we were told",
         {.reason = "StartError", .message = SHIM_KILLED},
         false},
        {"it was half made by a predecessor",
         {.reason = "StartError", .message = NO_SANDBOX, .adopted = true, .orphaned = true},
         true},
        {"it does not fit, and we made it", {.reason = "StartError", .message = NO_SANDBOX}, false},
    };
    for (size_t i = 0; i < LENGTH_OF(cases); i++) {
        pod_container_t c = cases[i].c;
        c.state = CONTAINER_EXITED;
        cr_expect_eq(pod_is_cut_off(&c), cases[i].cut_off, "%s", cases[i].story);
        c.state = CONTAINER_CREATED;
        cr_expect(!pod_is_cut_off(&c), "%s: before its start", cases[i].story);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_plan, says_what_the_table_says)
{
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        scene_t s;
        const char *plan = plan_of(&s, &rows[i]);
        cr_expect_str_eq(plan, rows[i].plan, "%s:\n%s", rows[i].story, plan);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_plan, is_the_same_for_the_same_view)
{
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        scene_t a, b;
        cr_expect_str_eq(plan_of(&a, &rows[i]), plan_of(&b, &rows[i]));
        arena_done(&a.arena);
        arena_done(&b.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_plan, is_done_once_the_traces_are_gone)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    s.view.members = s.members;
    s.view.leaving = s.view.removed = true;
    pod_plan_t plan;
    pod_plan(&s.view, &s.arena, &plan);
    cr_assert_eq(plan.actions_len, 1);
    cr_assert_eq(plan.actions[0].kind, POD_DONE);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, an_unhealthy_container_is_stopped_within_its_grace)
{
    const struct {
        const char *probe, *state, *plan;
    } table[] = {
        {"liveness", "running",
         "stop c0 grace=7s \"Container a failed liveness probe, will be restarted\"\n"},
        {"startup", "running",
         "stop c0 grace=45s \"Container a failed startup probe, will be restarted\"\n"},
        {NULL, "hooking", "stop c0 grace=45s \"FailedPostStartHook\"\n"},
    };
    for (size_t i = 0; i < LENGTH_OF(table); i++) {
        scene_t s;
        open_scene(&s);
        s.pod->spec->has_terminationgraceperiodseconds = true;
        s.pod->spec->terminationgraceperiodseconds = 45;
        add_member(&s, "a");
        add_sandbox(&s, "s0 0 ready");
        add_container(&s, arena_printf(&s.arena, "c0 s0 a 0 %s", table[i].state));
        Core__Container *spec = (Core__Container *)s.members[0].spec;
        spec->startupprobe = MSG_NEW(&s.arena, Core__Probe, core__probe__descriptor);
        spec->livenessprobe = MSG_NEW(&s.arena, Core__Probe, core__probe__descriptor);
        spec->livenessprobe->has_terminationgraceperiodseconds = true;
        spec->livenessprobe->terminationgraceperiodseconds = 7;
        s.members[0].unhealthy_id = "c0";
        s.members[0].unhealthy_probe = table[i].probe;
        s.view.members = s.members;
        s.view.containers = s.containers;
        s.view.sandboxes = s.sandboxes;
        pod_plan_t plan;
        text_t out = {.arena = &s.arena};
        pod_plan(&s.view, &s.arena, &plan);
        pod_plan_print(&plan, &out);
        cr_expect_str_eq(text_str(&out), table[i].plan, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_plan, a_container_that_failed_a_probe_has_not_succeeded)
{
    scene_t s;
    open_scene(&s);
    s.pod->spec->restartpolicy = "OnFailure";
    add_member(&s, "a");
    add_container(&s, "c0 s0 a 0 0");
    s.members[0].unhealthy_probe = "liveness";
    s.members[0].unhealthy_id = "c0";
    cr_expect(pod_restarts(&s.view, s.members, s.containers));
    s.members[0].unhealthy_id = "earlier";
    cr_expect_not(pod_restarts(&s.view, s.members, s.containers));
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

// ---- status -----------------------------------------------------------------------------------
static Core__PodStatus *status_of(scene_t *s, const Core__PodStatus *old) {
    s->view.members = s->members;
    s->view.containers = s->containers;
    s->view.sandboxes = s->sandboxes;
    pod_facts_t facts = {.host_ip = "10.0.0.1", .pod_ip = "10.244.0.2", .old = old, .stored = old};
    return pod_status(&s->view, &facts, &s->arena);
}

Test(pod_status, follows_a_container_through_its_life)
{
    struct {
        const char *container, *phase, *ready, *reason;
    } table[] = {
        {NULL, "Pending", "False", "ContainerCreating"},
        {"c0 s0 a 0 created", "Pending", "False", "ContainerCreating"},
        {"c0 s0 a 0 hooking", "Pending", "False", "ContainerCreating"},
        {"c0 s0 a 0 running", "Running", "True", NULL},
        {"c0 s0 a 1 1", "Running", "False", NULL},
    };
    for (size_t i = 0; i < LENGTH_OF(table); i++) {
        scene_t s;
        open_scene(&s);
        add_member(&s, "a");
        add_sandbox(&s, "s0 0 ready");
        if (table[i].container) add_container(&s, table[i].container);
        const Core__PodStatus *status = status_of(&s, NULL);
        cr_expect_str_eq(status->phase, table[i].phase, "row %zu", i);
        cr_expect_str_eq(status->conditions[2]->status, table[i].ready, "row %zu", i);
        const Core__ContainerState *state = status->containerstatuses[0]->state;
        if (table[i].reason)
            cr_expect_str_eq(state->waiting->reason, table[i].reason, "row %zu", i);
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_condition_keeps_its_time_while_it_keeps_its_status)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    add_container(&s, "c0 s0 a 0 running");
    Core__PodStatus *first = status_of(&s, NULL);
    s.view.now_ms += 60000;
    Core__PodStatus *second = status_of(&s, first);
    cr_assert(msg_equal(&first->base, &second->base),
              "nothing changed, so nothing is to be written");
    s.containers[0].state = CONTAINER_EXITED;
    Core__PodStatus *third = status_of(&s, second);
    cr_assert_eq(third->conditions[2]->lasttransitiontime->seconds, (NOW + 60000) / 1000);
    cr_assert_eq(third->conditions[4]->lasttransitiontime->seconds, NOW / 1000);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_container_without_a_probe_is_ready_once_it_has_settled)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    add_container(&s, "c0 s0 a 0 running");
    s.view.settle_ms = 100;
    s.containers[0].started_ms = NOW - 99;
    cr_expect_not(status_of(&s, NULL)->containerstatuses[0]->ready);
    s.containers[0].started_ms = NOW - 100;
    cr_expect(status_of(&s, NULL)->containerstatuses[0]->ready);
    s.view.settle_ms = 0;
    s.containers[0].started_ms = NOW + 3000;
    cr_expect(status_of(&s, NULL)->containerstatuses[0]->ready, "the clock was set back since");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_pod_without_probes_is_running_and_ready_at_once)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    add_container(&s, "c0 s0 a 0 running");
    s.view.settle_ms = 100;
    s.containers[0].started_ms = NOW - 99;
    Core__PodStatus *first = status_of(&s, NULL);
    cr_expect_str_eq(first->phase, "Pending");
    s.view.now_ms = NOW + 1;
    Core__PodStatus *second = status_of(&s, first);
    cr_expect_str_eq(second->phase, "Running");
    cr_expect_str_eq(second->conditions[2]->type, "Ready");
    cr_expect_str_eq(second->conditions[2]->status, "True");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_pod_stays_initialized_while_its_sidecar_is_down)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "s:x");
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    add_container(&s, "c0 s0 x 0 1");
    cr_expect_str_eq(status_of(&s, NULL)->conditions[1]->status, "False");
    add_container(&s, "c1 s0 a 0 running");
    cr_expect_str_eq(status_of(&s, NULL)->conditions[1]->status, "True");
    cr_expect_str_eq(status_of(&s, NULL)->phase, "Running");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, the_final_phase_waits_for_the_last_container)
{
    scene_t s;
    open_scene(&s);
    s.pod->spec->restartpolicy = "Never";
    add_member(&s, "s:x");
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    add_container(&s, "c0 s0 x 0 stopping");
    add_container(&s, "c1 s0 a 0 0");
    const Core__PodStatus *status = status_of(&s, NULL);
    cr_expect_str_eq(status->phase, "Running");
    cr_expect_str_eq(status->conditions[2]->status, "False");
    const pod_facts_t late = {.old = status, .failed = true, .reason = "DeadlineExceeded"};
    cr_expect_str_eq(pod_status(&s.view, &late, &s.arena)->phase, "Running");
    s.containers[0].state = CONTAINER_EXITED;
    cr_expect_str_eq(status_of(&s, status)->phase, "Succeeded");
    cr_expect_str_eq(pod_status(&s.view, &late, &s.arena)->reason, "DeadlineExceeded");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, containers_are_sorted_and_show_their_mounts_and_user)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "b");
    add_member(&s, "a");
    add_container(&s, "c0 s0 a 0 running");
    s.containers[0].user = &(container_user_t){.uid = 7, .gid = 8};
    Core__VolumeMount mount = {.name = "v", .readonly = true, .recursivereadonly = "IfPossible"};
    Core__Container *spec = (Core__Container *)s.members[1].spec;
    spec->volumemounts = (Core__VolumeMount *[]){&mount};
    spec->n_volumemounts = 1;
    const Core__ContainerStatus *first = status_of(&s, NULL)->containerstatuses[0];
    cr_assert_str_eq(first->name, "a");
    cr_expect_eq(first->user->linux->gid, 8);
    cr_expect_str_eq(first->volumemounts[0]->recursivereadonly, "Disabled");
    const Core__PodStatus *able =
        pod_status(&s.view, &(pod_facts_t){.has_recursive_mounts = true}, &s.arena);
    cr_expect_str_eq(status_of(&s, able)->containerstatuses[0]->volumemounts[0]->recursivereadonly,
                     "Enabled", "it stays while the features are not known");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_phase_never_goes_back)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    Core__PodStatus old = {.base.descriptor = &core__pod_status__descriptor};
    const char *phases[] = {"Running", "Succeeded", "Failed"};
    for (size_t i = 0; i < LENGTH_OF(phases); i++) {
        old.phase = phases[i];
        cr_expect_str_eq(status_of(&s, &old)->phase, phases[i]);
    }
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

// The status after each container, as the API has seen it before.
Test(pod_status, a_crash_loop_never_shows_a_container_that_is_being_created)
{
    static const struct {
        const char *container;
        int64_t crash_delay_ms;
        const char *state;
    } steps[] = {
        {"c0 s0 a 0 running", 0, "running"},
        {"c0 s0 a 0 1", 0, "Error"},
        {"c1 s0 a 1 created", 10000, "Error"},
        {"c1 s0 a 1 hooking", 10000, "Error"},
        {"c1 s0 a 1 running", 10000, "running"},
        {"c1 s0 a 1 1", 10000, "CrashLoopBackOff"},
        {"c2 s0 a 2 created", 20000, "CrashLoopBackOff"},
        {"c2 s0 a 2 running", 20000, "running"},
        {"c2 s9 a 2 137", 20000, "Error"}, // with its sandbox
    };
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_sandbox(&s, "s0 0 ready");
    const Core__PodStatus *status = NULL;
    for (size_t i = 0; i < LENGTH_OF(steps); i++) {
        s.view.containers_len = 0;
        add_container(&s, steps[i].container);
        s.members[0].crash_delay_ms = steps[i].crash_delay_ms;
        status = status_of(&s, status);
        const Core__ContainerState *is = status->containerstatuses[0]->state;
        cr_expect_str_eq(is->running      ? "running"
                         : is->terminated ? is->terminated->reason
                                          : is->waiting->reason,
                         steps[i].state, "step %zu", i);
    }
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_deleted_pod_ends_with_the_end_of_its_containers)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    Core__ContainerStateTerminated end = {.base.descriptor =
                                              &core__container_state_terminated__descriptor,
                                          .reason = "Completed"};
    s.members[0].last_end = &end;
    s.view.leaving = true;
    const Core__ContainerState *state = status_of(&s, NULL)->containerstatuses[0]->state;
    cr_assert_not_null(state->terminated);
    cr_expect_str_eq(state->terminated->reason, "Completed");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, says_why_a_container_has_no_log)
{
    static const struct {
        const char *reason, *text;
    } texts[] = {
        {NULL, "ContainerCreating"},
        {"ErrImagePull", "image can't be pulled"},
        {"ImagePullBackOff", "trying and failing to pull image"},
        {"CreateContainerConfigError", "CreateContainerConfigError"},
    };
    for (size_t i = 0; i < LENGTH_OF(texts); i++) {
        scene_t s;
        open_scene(&s);
        add_member(&s, "a");
        s.members[0].waiting_reason = texts[i].reason;
        s.pod->status = status_of(&s, NULL);
        cr_expect_str_eq(pod_waiting_text(s.pod, "a", &s.arena),
                         arena_printf(&s.arena,
                                      "container \"a\" in pod \"web\" is waiting to start: %s",
                                      texts[i].text));
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_status, conditions_of_others_are_kept_as_the_api_has_them)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    Core__PodCondition target = {.base.descriptor = &core__pod_condition__descriptor,
                                 .type = "DisruptionTarget",
                                 .status = "True"};
    Core__PodCondition *conditions[] = {&target};
    Core__PodStatus stored = {.base.descriptor = &core__pod_status__descriptor,
                              .n_conditions = 1,
                              .conditions = conditions};
    s.view.members = s.members;
    pod_facts_t facts = {.old = status_of(&s, NULL), .stored = &stored};
    const Core__PodStatus *status = pod_status(&s.view, &facts, &s.arena);
    cr_assert_eq(status->n_conditions, 6);
    cr_expect_str_eq(status->conditions[5]->type, "DisruptionTarget");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, an_evicted_pod_gets_a_second_to_end)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_container(&s, "c0 s0 a 0 running");
    s.pod->spec->has_terminationgraceperiodseconds = true;
    s.pod->spec->terminationgraceperiodseconds = 60;
    s.view.members = s.members;
    s.view.containers = s.containers;
    s.view.final_ = s.view.is_evicted = true;
    pod_plan_t plan;
    pod_plan(&s.view, &s.arena, &plan);
    cr_assert_eq(plan.actions_len, 1);
    cr_expect_eq(plan.actions[0].kind, POD_STOP);
    cr_expect_eq(plan.actions[0].grace_s, 1);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, at_a_shutdown_containers_get_the_time_that_is_left_and_none_starts)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    add_member(&s, "b");
    add_container(&s, "c0 s0 a 0 running");
    s.view.members = s.members;
    s.view.containers = s.containers;
    s.view.is_halted = true;
    s.view.stop_at_ms = s.view.now_ms + 7000;
    pod_plan_t plan;
    pod_plan(&s.view, &s.arena, &plan);
    cr_assert_eq(plan.actions_len, 1);
    cr_expect_eq(plan.actions[0].kind, POD_STOP);
    cr_expect_eq(plan.actions[0].grace_s, 7);
    s.view.may_hold_mounts = true;
    pod_plan(&s.view, &s.arena, &plan);
    cr_expect_eq(plan.actions_len, 1, "nothing is unmounted while a container runs");
    s.view.containers_len = s.view.sandboxes_len = 0;
    pod_plan(&s.view, &s.arena, &plan);
    cr_assert_eq(plan.actions_len, 1);
    cr_expect_eq(plan.actions[0].kind, POD_UNMOUNT);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, a_pod_that_is_over_gives_up_its_volumes)
{
    static const struct {
        const char *sandbox, *plan;
        bool is_told, is_removed;
    } steps[] = {
        {"s0 0 ready", "stop-sandbox s0\n", true, false},
        {"s0 0 stopped", "", false, false},
        {"s0 0 stopped", "remove-volumes\n", true, false},
        {"s0 0 stopped", "", true, true},
    };
    for (size_t i = 0; i < LENGTH_OF(steps); i++) {
        scene_t s;
        open_scene(&s);
        s.pod->spec->restartpolicy = "Never";
        add_member(&s, "a");
        add_container(&s, "c0 s0 a 0 0");
        add_sandbox(&s, steps[i].sandbox);
        s.view.members = s.members;
        s.view.containers = s.containers;
        s.view.sandboxes = s.sandboxes;
        s.view.final_ = steps[i].is_told;
        s.view.volumes_removed = steps[i].is_removed;
        pod_plan_t plan;
        pod_plan(&s.view, &s.arena, &plan);
        text_t out = {.arena = &s.arena};
        pod_plan_print(&plan, &out);
        cr_expect_str_eq(text_str(&out), steps[i].plan, "row %zu: %s", i, text_str(&out));
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_status, a_restarted_kubelet_keeps_the_reason_of_a_failure)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a");
    Core__PodStatus old = {.base.descriptor = &core__pod_status__descriptor,
                           .phase = "Failed",
                           .reason = "Evicted",
                           .message = "too much"};
    const Core__PodStatus *status = status_of(&s, &old);
    cr_expect_str_eq(status->reason, "Evicted");
    cr_expect_str_eq(status->message, "too much");
    old.phase = "Pending";
    cr_expect_str_eq(or_empty(status_of(&s, &old)->reason), "");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

// A pod of two containers, 100m each, that wants other sizes. 1024 shares are a whole processor.
Test(pod_plan, sizes_change_one_by_one_within_the_larger_cgroup)
{
#define LIMITS(milli) \
    { (milli) * 1024 / 1000, (milli)*100, 0 }
#define SIZE(milli) \
    { (milli), (milli), -1, -1 }
    static const struct {
        const char *story;
        int64_t a, b; // what the containers have; both are to have 50m and 200m
        cgroup_limits_t cgroup;
        bool is_busy;
        const char *plan;
    } steps[] = {
        {"the pod grows first", 100, 100, LIMITS(200), false, "resize-cgroup\n"},
        {"then the first container", 100, 100, LIMITS(300), false, "resize member=0 c0\n"},
        {"one at a time", 100, 100, LIMITS(300), true, ""},
        {"all done by then", 50, 200, LIMITS(250), false, ""},
        {"at the end the pod shrinks", 50, 200, LIMITS(300), false, "resize-cgroup\n"},
        {"nothing before the pod's cgroup is there", 100, 100, {0}, false, ""},
    };
    for (size_t i = 0; i < LENGTH_OF(steps); i++) {
        scene_t s;
        open_scene(&s);
        add_member(&s, "a");
        add_member(&s, "b");
        add_container(&s, "c0 s0 a 0 running");
        add_container(&s, "c1 s0 b 0 running");
        add_sandbox(&s, "s0 0 ready");
        s.members[0].size = (container_size_t)SIZE(50);
        s.members[1].size = (container_size_t)SIZE(200);
        s.containers[0].size = (container_size_t)SIZE(steps[i].a);
        s.containers[1].size = (container_size_t)SIZE(steps[i].b);
        s.containers[0].has_size = s.containers[1].has_size = true;
        Core__Container *both[] = {(Core__Container *)s.members[0].spec,
                                   (Core__Container *)s.members[1].spec};
        for (int k = 0; k < 2; k++)
            both[k]->resources = container_size_write(&s.arena, &s.members[k].size, NULL);
        s.pod->spec->containers = both;
        s.pod->spec->n_containers = 2;
        s.view.members = s.members;
        s.view.containers = s.containers;
        s.view.sandboxes = s.sandboxes;
        s.view.limits = pod_cgroup_limits(s.pod);
        s.view.cgroup = steps[i].cgroup;
        s.view.resizing = steps[i].is_busy;
        pod_plan_t plan;
        pod_plan(&s.view, &s.arena, &plan);
        text_t out = {.arena = &s.arena};
        pod_plan_print(&plan, &out);
        cr_expect_str_eq(text_str(&out), steps[i].plan, "%s: %s", steps[i].story, text_str(&out));
        arena_done(&s.arena);
    }
    ASSERT_NO_LEAKS();
}

// OnFailure: a container that ends well is over, but not one that was stopped for another size.
Test(pod_plan, a_replaced_container_starts_at_once)
{
    scene_t s;
    open_scene(&s);
    s.pod->spec->restartpolicy = "OnFailure";
    add_member(&s, "a+");
    add_container(&s, "c0 s0 a 0 0");
    add_sandbox(&s, "s0 0 ready");
    s.members[0].crash_delay_ms = 300 * 1000;
    s.containers[0].replaced = true;
    s.view.members = s.members;
    s.view.containers = s.containers;
    s.view.sandboxes = s.sandboxes;
    pod_plan_t plan;
    pod_plan(&s.view, &s.arena, &plan);
    text_t out = {.arena = &s.arena};
    pod_plan_print(&plan, &out);
    cr_expect_str_eq(text_str(&out), "create member=0 #1 in s0\n");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_status, the_first_init_container_waits_for_the_pod_too)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "i");
    s.members[0].is_init = true;
    const Core__PodStatus *status = status_of(&s, NULL);
    cr_expect_str_eq(status->initcontainerstatuses[0]->state->waiting->reason, "PodInitializing");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, times_in_the_future_cause_no_wait)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a+");
    add_container(&s, "c1 s1 a 0 1");
    pod_container_t *c = &s.containers[0];
    s.view.settle_ms = 100;
    s.members[0].crash_delay_ms = 10000;
    cr_expect_eq(pod_restart_at_ms(&s.view, &s.members[0], c), NOW + 9000);
    c->started_ms = c->finished_ms = NOW + 30000; // the clock was set back
    cr_expect_leq(pod_restart_at_ms(&s.view, &s.members[0], c), NOW);
    cr_expect_leq(pod_settled_at_ms(&s.view, &s.members[0], c), NOW);
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, a_container_that_cannot_be_removed_does_not_block_the_next)
{
    scene_t s;
    open_scene(&s);
    add_member(&s, "a+");
    add_container(&s, "c0 s0 a 0 cut");
    add_sandbox(&s, "s0 0 ready");
    s.containers[0].failed_removals = REMOVE_TRIES;
    s.view.members = s.members;
    s.view.containers = s.containers;
    s.view.sandboxes = s.sandboxes;
    pod_plan_t plan;
    pod_plan(&s.view, &s.arena, &plan);
    text_t out = {.arena = &s.arena};
    pod_plan_print(&plan, &out);
    cr_expect_str_eq(text_str(&out), "create member=0 #1 in s0\n");
    arena_done(&s.arena);
    ASSERT_NO_LEAKS();
}

Test(pod_plan, a_status_gets_the_stored_conditions_of_others_in_place_of_older_ones)
{
    arena_t arena = {0};
    Core__PodStatus *status = build(&arena, &core__pod_status__descriptor,
                                    "conditions[0].type=Ready; conditions[1].type=erased");
    const Core__PodStatus *stored =
        build(&arena, &core__pod_status__descriptor,
              "conditions[0].type=added; conditions[1].type=Initialized");
    pod_status_take_foreign(&arena, status, stored);
    cr_assert_eq(status->n_conditions, 2);
    cr_expect_str_eq(status->conditions[0]->type, "Ready");
    cr_expect_str_eq(status->conditions[1]->type, "added");
    arena_done(&arena);
}
