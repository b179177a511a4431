// kubelet_sandbox_check - starts and removes a test sandbox (sandbox_check.h), to show that pods
// can start.
//
//     ┌─► LIST ─┬─ it has a sandbox ─────────────────────► STOP ─► REMOVE ─┐
//     │         ├─ none, and none was started ─► PREPARE ─► RUN ─┘         │
//     │         └─ none ─► CLEAR the folder and the cgroup ─► the result   │
//     └────────────────────────────────────────────────────────────────────┘
//
// A test runs whenever the runtime becomes ready, and after a pod's sandbox has failed. It begins
// with a list, so it also removes what a killed kubelet has left. A node becomes Ready only after a
// test; a Ready node stays so until tests have failed for some seconds. Pods never wait for it.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/sandbox_check.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"

#define FINDING "SandboxFails"

enum {
    CALL_TIMEOUT_MS = 30 * 1000,
    RUN_TIMEOUT_MS = 120 * 1000,   // as for pods, whose starts may be queued before it
    GRACE_MS = 3 * 1000,           // failures are reported when they have lasted so long
    RESERVED_GRACE_MS = 30 * 1000, // containerd is still ending the start of a killed kubelet
    GAP_MS = 60 * 1000,            // pods that fail cause at most one test in this time
};
static const backoff_t retry_backoff = {.first_ms = 250, .max_ms = 30 * 1000};

typedef enum {
    STEP_NONE,
    STEP_LIST,
    STEP_PREPARE,
    STEP_RUN,
    STEP_PULL, // only to get the true error of the sandbox image
    STEP_STOP,
    STEP_REMOVE,
    STEP_CLEAR,
} sandbox_check_step_t;

typedef struct {
    sandbox_check_step_t step; // whose reply is awaited
    bool has_passed;           // since the runtime became ready
    bool is_paused;            // no test begins, until the timer if one is set
    bool is_outdated;          // the runtime was down during this test
    bool has_started, uses_host_network;
    bool is_error; // the finding makes the node NotReady
    int64_t began_ms, failing_since_ms, delay_ms;
    bool is_requested;  // a failure has caused the next test
    int64_t gap_end_ms; // no failure causes a test before
    char *id;           // the sandbox that is being removed; owned
    char *error;        // the first one of this test; owned; NULL: none
    char *finding;      // owned; NULL: none
} kubelet_sandbox_check_t;

static kubelet_sandbox_check_t *state_of(actor_t *me) { return module_state(me, MODULE_TEST); }

static uint64_t tag_of(void) { return module_tag(MODULE_TEST, 0); }

const char *kubelet_sandbox_test_pending(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const kubelet_sandbox_check_t *k = state_of(me);
    if (k->has_passed || self->args.simulated) return NULL;
    if (k->finding) return k->finding;
    return kubelet_network_holds_pods(me) ? "the pod network is being set up"
                                          : "a test sandbox is being started";
}

Node__HostFinding *kubelet_sandbox_finding(actor_t *me) {
    const kubelet_sandbox_check_t *k = state_of(me);
    if (!k->finding) return NULL;
    Node__HostFinding *finding = msg_new(actor_arena(me), &node__host_finding__descriptor);
    finding->name = FINDING;
    finding->text = k->finding;
    finding->is_error = k->is_error;
    return finding;
}

static void drop_finding(actor_t *me) {
    kubelet_sandbox_check_t *k = state_of(me);
    if (k->finding) kubelet_check_again(me);
    free(x_steal(&k->finding));
    k->delay_ms = 0;
}

void kubelet_sandbox_check_reset(actor_t *me) {
    kubelet_sandbox_check_t *k = state_of(me);
    drop_finding(me);
    k->has_passed = k->is_paused = false;
    k->is_outdated = true;
    actor_timer_cancel(me, tag_of());
}

void kubelet_sandbox_check_again(actor_t *me, bool at_once) {
    kubelet_sandbox_check_t *k = state_of(me);
    if (!k->is_paused || k->delay_ms) return; // a test is in progress, or its back-off
    k->is_requested |= !at_once;
    int64_t left_ms = k->gap_end_ms - actor_now_ms(me);
    actor_timer(me, tag_of(), at_once || left_ms < 1 ? 1 : left_ms);
}

// ---- the result ---------------------------------------------------------------------------------
static void pass(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_sandbox_check_t *k = state_of(me);
    if (!k->has_passed)
        log_info(actor_address(me), "pods can start: the test sandbox took %lld ms",
                 (long long)(actor_now_ms(me) - k->began_ms));
    self->node_dirty |= !k->has_passed;
    k->has_passed = true;
    drop_finding(me);
}

// Under pressure the node takes no pods anyway, and evicts the pod that causes it. NotReady would
// have all other pods evicted, too.
static void report(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_sandbox_check_t *k = state_of(me);
    const char *text = sandbox_check_failure_text(&self->args, k->error, actor_arena(me));
    k->is_error = true;
    for (pressure_condition_t i = 0; i < PRESSURE_COUNT; i++) k->is_error &= !self->pressure.has[i];
    k->has_passed = false;
    kubelet_check_again(me);
    if (k->finding && sandbox_check_is_same_failure(k->finding, text)) return;
    free(k->finding);
    k->finding = str_dup(text);
}

static void fail(actor_t *me) {
    kubelet_sandbox_check_t *k = state_of(me);
    if (!k->delay_ms) k->failing_since_ms = k->began_ms;
    k->delay_ms = backoff_next_ms(retry_backoff, k->delay_ms);
    actor_timer(me, tag_of(), k->delay_ms);
    log_debug(actor_address(me), "test sandbox: %s", k->error);
    int64_t grace_ms = strstr(k->error, "is reserved") ? RESERVED_GRACE_MS : GRACE_MS;
    if (actor_now_ms(me) - k->failing_since_ms >= grace_ms) report(me);
}

static void finish(actor_t *me) {
    kubelet_sandbox_check_t *k = state_of(me);
    k->step = STEP_NONE;
    k->is_paused = !k->is_outdated;
    if (k->is_paused) (k->error ? fail : pass)(me);
    free(x_steal(&k->error));
}

// ---- the steps ----------------------------------------------------------------------------------
static void ask(actor_t *me, sandbox_check_step_t step, const ProtobufCMessage *request) {
    const kubelet_t *self = actor_state(me);
    state_of(me)->step = step;
    actor_ask(me,
              step == STEP_PREPARE || step == STEP_CLEAR ? self->host_address
                                                         : self->runtime_address,
              request, step == STEP_RUN || step == STEP_PULL ? RUN_TIMEOUT_MS : CALL_TIMEOUT_MS,
              tag_of());
}

static pod_scene_t scene_of(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    return sandbox_check_scene(&self->args, state_of(me)->uses_host_network, actor_arena(me));
}

static void list_sandboxes(actor_t *me) {
    Cri__PodSandboxFilter__LabelSelectorEntry by_uid = {
        .base.descriptor = &cri__pod_sandbox_filter__label_selector_entry__descriptor,
        .key = LABEL_POD_UID,
        .value = SANDBOX_CHECK_UID};
    Cri__PodSandboxFilter__LabelSelectorEntry *entries[] = {&by_uid};
    Cri__PodSandboxFilter filter = {.base.descriptor = &cri__pod_sandbox_filter__descriptor,
                                    .n_label_selector = 1,
                                    .label_selector = entries};
    Cri__ListPodSandboxRequest request = {.base.descriptor =
                                              &cri__list_pod_sandbox_request__descriptor,
                                          .filter = &filter};
    ask(me, STEP_LIST, &request.base);
}

static void prepare(actor_t *me) {
    pod_scene_t scene = scene_of(me);
    Node__HostPrepare *steps;
    const char *volume;
    err_t err = pod_host_steps(&scene, actor_arena(me), &steps, &volume, NULL);
    assert(!err); // only volumes can fail
    (void)err;
    state_of(me)->has_started = true;
    ask(me, STEP_PREPARE, &steps->base);
}

static void run_sandbox(actor_t *me) {
    pod_scene_t scene = scene_of(me);
    Cri__RunPodSandboxRequest request = {.base.descriptor =
                                             &cri__run_pod_sandbox_request__descriptor,
                                         .config = pod_sandbox_config(&scene, 0, actor_arena(me))};
    ask(me, STEP_RUN, &request.base);
}

// A sandbox's own pull has no credentials, and the images folder hides the error of a registry
// (pull_source.h).
static void pull_image(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    Cri__ImageSpec image = {.base.descriptor = &cri__image_spec__descriptor,
                            .image = self->args.sandbox_image};
    Cri__PullImageRequest request = {.base.descriptor = &cri__pull_image_request__descriptor,
                                     .image = &image};
    ask(me, STEP_PULL, &request.base);
}

static void stop_sandbox(actor_t *me, const char *id) {
    kubelet_sandbox_check_t *k = state_of(me);
    free(k->id);
    k->id = str_dup(id);
    Cri__StopPodSandboxRequest request = {.base.descriptor =
                                              &cri__stop_pod_sandbox_request__descriptor,
                                          .pod_sandbox_id = id};
    ask(me, STEP_STOP, &request.base);
}

static void remove_sandbox(actor_t *me) {
    Cri__RemovePodSandboxRequest request = {.base.descriptor =
                                                &cri__remove_pod_sandbox_request__descriptor,
                                            .pod_sandbox_id = state_of(me)->id};
    ask(me, STEP_REMOVE, &request.base);
}

static void on_listed(actor_t *me, const Cri__ListPodSandboxResponse *list) {
    pod_scene_t scene = scene_of(me);
    if (list->n_items)
        stop_sandbox(me, list->items[0]->id);
    else if (!state_of(me)->has_started)
        prepare(me);
    else
        ask(me, STEP_CLEAR, &pod_traces(&scene, actor_arena(me))->base);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    switch (state_of(me)->step) {
    case STEP_LIST: on_listed(me, body); break;
    case STEP_PREPARE: run_sandbox(me); break;
    case STEP_RUN:
        stop_sandbox(me, ((const Cri__RunPodSandboxResponse *)body)->pod_sandbox_id);
        break;
    case STEP_STOP: remove_sandbox(me); break;
    case STEP_PULL:
    case STEP_REMOVE: list_sandboxes(me); break;
    case STEP_CLEAR: finish(me); break;
    case STEP_NONE: break;
    }
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    static const char *const actions[] = {[STEP_LIST] = "list sandboxes",
                                          [STEP_PREPARE] = "create its folder and cgroup",
                                          [STEP_RUN] = "start it",
                                          [STEP_PULL] = "failed to get sandbox image",
                                          [STEP_STOP] = "stop it",
                                          [STEP_REMOVE] = "remove it",
                                          [STEP_CLEAR] = "remove its folder and cgroup"};
    const kubelet_t *self = actor_state(me);
    kubelet_sandbox_check_t *k = state_of(me);
    if (k->step == STEP_NONE) return;
    if (k->step == STEP_PULL) free(x_steal(&k->error));
    // Pods have all addresses, so the network works. The rest is tested without it.
    if (sandbox_check_lacks_address(failure->why) && map_len(&self->on_runtime) &&
        !k->uses_host_network && k->step == STEP_RUN) {
        k->uses_host_network = true;
        k->has_started = false;
    } else if (!k->error) {
        k->error = str_printf("%s: %s", actions[k->step],
                              failure->err == ERR_TIMEOUT ? "timed out" : failure->why);
    }
    if (k->step == STEP_RUN && strstr(failure->why, "sandbox image"))
        pull_image(me);
    else if (k->step == STEP_PREPARE || k->step == STEP_RUN || k->step == STEP_PULL)
        list_sandboxes(me);
    else
        finish(me);
}

// Another error already says better why pods cannot start.
static bool has_other_error(actor_t *me) {
    const Node__HostCheckReply *check = kubelet_last_check(me);
    for (size_t i = 0; check && i < check->n_findings; i++)
        if (check->findings[i]->is_error && !streq(check->findings[i]->name, FINDING)) return true;
    return false;
}

static void settle(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    kubelet_sandbox_check_t *k = state_of(me);
    if (k->is_paused || k->step != STEP_NONE || self->args.simulated || self->is_shutting_down)
        return;
    if (!self->runtime.ready || !kubelet_is_network_ready(me) || has_other_error(me)) return;
    k->began_ms = actor_now_ms(me);
    if (k->is_requested) k->gap_end_ms = k->began_ms + GAP_MS;
    k->is_outdated = k->has_started = k->is_requested = false;
    // Plugins such as Calico read each pod from the API, and refuse one that it does not have.
    k->uses_host_network = kubelet_has_plugin(me) || !is_empty(self->args.socket);
    list_sandboxes(me);
}

static void on_timer(actor_t *me, uint64_t id) { state_of(me)->is_paused = false; }

static void stop(actor_t *me) {
    kubelet_sandbox_check_t *k = state_of(me);
    free(k->id);
    free(k->error);
    free(k->finding);
}

const module_t kubelet_sandbox_check_module = {.state_size = sizeof(kubelet_sandbox_check_t),
                                               .stop = stop,
                                               .settle = settle,
                                               .on_timer = on_timer,
                                               .on_other_reply = on_reply,
                                               .on_failure = on_failure};
