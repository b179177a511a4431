#include "cli/troupe/check/check_traffic.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include <signal.h>

enum { POLL_MS = 200, POD_START_MS = 180 * 1000, REMOVE_MS = 120 * 1000 };

// ---- signals ------------------------------------------------------------------------------------
static volatile sig_atomic_t is_interrupted;

static void on_signal(int number) { is_interrupted = 1; }

// A second signal of the same kind ends the program at once.
static void catch_signals(void) {
    const struct sigaction action = {.sa_handler = on_signal, .sa_flags = (int)SA_RESETHAND};
    sigaction(SIGINT, &action, NULL);
    sigaction(SIGTERM, &action, NULL);
    sigaction(SIGHUP, &action, NULL);
}

// ---- the namespace ------------------------------------------------------------------------------
// ERR_NOT_FOUND: it does not exist. ERR_CONFLICT: a user has created it.
static err_t find_namespace(client_t *client, why_t *why) {
    arena_t arena = {0};
    admin_list_t all;
    err_t err = admin_list(client, &arena, &namespace_kind, NULL, "metadata.name=" CHECK_NAMESPACE,
                           &all, why);
    if (!err && !all.len) err = ERR_NOT_FOUND;
    if (!err && !object_label(all.at[0], CHECK_LABEL))
        err = why_set(why, ERR_CONFLICT,
                      "the namespace " CHECK_NAMESPACE " exists, and `troupe check` has not "
                      "created it; delete it first");
    arena_done(&arena);
    return err;
}

static err_t remove_namespace(client_t *client, arena_t *arena, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + REMOVE_MS;
    err_t err = find_namespace(client, why);
    if (!err) err = admin_delete(client, arena, &namespace_kind, "", CHECK_NAMESPACE, why);
    if (err == ERR_CONFLICT) err = find_namespace(client, why); // it is being deleted already
    while (!err && wait_until(deadline_ms, POLL_MS)) err = find_namespace(client, why);
    if (err) return err == ERR_NOT_FOUND ? ERR_OK : err;
    return why_set(why, ERR_TIMEOUT,
                   "the namespace " CHECK_NAMESPACE " is still being deleted; `troupectl get pods "
                   "-n " CHECK_NAMESPACE "` shows what is left");
}

// ---- pods ---------------------------------------------------------------------------------------
static const void *find_named(const admin_list_t *list, const char *role, size_t number) {
    CLEANUP(free_charp) char *name = str_printf("%s-%zu", role, number);
    for (size_t i = 0; i < list->len; i++)
        if (streq(object_meta_read(list->at[i])->name, name)) return list->at[i];
    return NULL;
}

static const Core__ContainerState *state_of(const Core__Pod *pod) {
    static const Core__ContainerState none = {0};
    bool has_status = pod && pod->status && pod->status->n_containerstatuses;
    const Core__ContainerState *state =
        has_status ? pod->status->containerstatuses[0]->state : NULL;
    return state ? state : &none;
}

static bool is_serving(const Core__Pod *pod) {
    return state_of(pod)->running && !is_empty(pod->status->podip);
}

static bool has_finished(const Core__Pod *pod) {
    return state_of(pod)->terminated && state_of(pod)->terminated->exitcode == 0;
}

// Returns why waiting for the pod is useless, or NULL.
static const char *failure_of(arena_t *arena, const Core__Pod *pod) {
    const Core__ContainerState *state = state_of(pod);
    const char *reason = state->waiting ? or_empty(state->waiting->reason) : "";
    if (!pod) return "it was deleted";
    if (state->waiting && strstr(reason, "Image"))
        return arena_printf(arena,
                            "%s: %s. Put busybox.tar into the node's folder of images, or name "
                            "another image with --image",
                            reason, or_empty(state->waiting->message));
    if (state->terminated)
        return arena_printf(arena, "it exited with code %d. The image must be a busybox",
                            (int)state->terminated->exitcode);
    if (pod->status && streq(or_empty(pod->status->phase), "Failed"))
        return arena_printf(arena, "%s", or_empty(pod->status->message));
    return NULL;
}

// The state of one step: one pod of `role` on each target.
typedef struct {
    client_t *client;
    const check_plan_t *plan;
    const char *role;
    const char *(*manifest)(arena_t *arena, const check_plan_t *plan, size_t target);
    bool (*is_done)(const Core__Pod *pod);
    arena_t arena; // holds `pods`; cleared at each poll
    admin_list_t pods;
} check_step_t;

static const Core__Pod *pod_of(const check_step_t *step, size_t target) {
    return find_named(&step->pods, step->role, step->plan->targets[target].number);
}

static bool is_settled(check_step_t *step) {
    for (size_t i = 0; i < step->plan->len; i++)
        if (!step->is_done(pod_of(step, i)) && !failure_of(&step->arena, pod_of(step, i)))
            return false;
    return true;
}

static err_t run_step(check_step_t *step, why_t *why) {
    int64_t deadline_ms = clock_monotonic_ms() + POD_START_MS + step->plan->retry_s * 1000;
    err_t err = ERR_OK;
    for (size_t i = 0; i < step->plan->len && !err && !is_interrupted; i++)
        err = admin_apply(step->client, &step->arena, step->manifest(&step->arena, step->plan, i),
                          why);
    while (!err && !is_interrupted) {
        arena_clear(&step->arena);
        err = admin_list(step->client, &step->arena, &pod_kind, CHECK_NAMESPACE, "", &step->pods,
                         why);
        if (err || is_settled(step) || !wait_until(deadline_ms, POLL_MS)) break;
    }
    return is_interrupted ? why_set(why, ERR_CANCELLED, "interrupted") : err;
}

// Returns the target's pod if it is done. Otherwise it reports the cause and returns NULL.
static const Core__Pod *done_pod(check_step_t *step, size_t target, check_report_t *report) {
    const Core__Pod *pod = pod_of(step, target);
    if (step->is_done(pod)) return pod;
    const char *cause = failure_of(&step->arena, pod);
    PROBLEMS_REPORT(&report->problems, PROBLEM_TEST_POD_FAILED,
                    .name = step->plan->targets[target].node,
                    .report = cause ? cause : "timed out");
    return NULL;
}

// Leaves in the plan only the targets whose server runs, with their addresses.
static err_t start_servers(client_t *client, arena_t *arena, check_plan_t *plan,
                           check_report_t *report, why_t *why) {
    check_step_t step = {client, plan, "server", check_probes_server, is_serving};
    admin_list_t services = {0};
    size_t kept = 0;
    err_t err = run_step(&step, why);
    if (!err) err = admin_list(client, arena, &service_kind, CHECK_NAMESPACE, "", &services, why);
    for (size_t i = 0; i < plan->len && !err; i++) {
        check_target_t target = plan->targets[i];
        const Core__Service *service = find_named(&services, "server", target.number);
        const Core__Pod *pod = done_pod(&step, i, report);
        if (!pod) continue;
        target.pod_ip = arena_strdup(arena, pod->status->podip);
        target.service_ip = service && service->spec ? or_empty(service->spec->clusterip) : "";
        plan->targets[kept++] = target;
    }
    plan->len = kept;
    arena_done(&step.arena);
    return err;
}

static err_t run_clients(client_t *client, const check_plan_t *plan, check_report_t *report,
                         why_t *why) {
    check_step_t step = {client, plan, "client", check_probes_client, has_finished};
    err_t err = run_step(&step, why);
    for (size_t i = 0; i < plan->len && !err; i++) {
        const Core__Pod *pod = done_pod(&step, i, report);
        const Core__ContainerStateTerminated *end = state_of(pod)->terminated;
        if (end) check_probes_report(report, &step.arena, plan, i, or_empty(end->message));
    }
    arena_done(&step.arena);
    return err;
}

err_t check_traffic(client_t *client, arena_t *arena, check_plan_t *plan, check_report_t *report,
                    why_t *why) {
    err_t err = remove_namespace(client, arena, why); // a killed check may have left it
    if (err) return err;
    for (size_t i = 0; i < plan->len; i++) plan->targets[i].number = i;
    catch_signals();
    err = admin_apply(client, arena, check_probes_namespace(), why);
    if (!err) err = start_servers(client, arena, plan, report, why);
    if (!err) err = run_clients(client, plan, report, why);
    why_t cleanup = {0};
    if (remove_namespace(client, arena, &cleanup))
        PROBLEMS_REPORT(&report->problems, PROBLEM_TEST_PODS_LEFT, .cause = cleanup.text);
    return err;
}
