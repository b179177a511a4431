#include "cli/troupectl/session.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/format/number.h"

enum { RUNNING_TIMEOUT_MS = 60 * 1000 };

static const kind_t *pods(void) { return kind_find("", "v1", "Pod"); }

// ---- waiting -----------------------------------------------------------------------------------

typedef struct {
    const char *name, *container; // of the pod; NULL: its first container
    bool for_end;
    bool runs, ended, deleted;
    int exit_code;
    const char *waits; // the last reason for not running yet
    arena_t *arena;
} session_progress_t;

static const Core__ContainerState *state_of(const Core__Pod *pod, const char *container) {
    const Core__PodStatus *s = pod->status;
    if (!container) return s && s->n_containerstatuses ? s->containerstatuses[0]->state : NULL;
    for (size_t i = 0; s && i < s->n_ephemeralcontainerstatuses; i++)
        if (streq(s->ephemeralcontainerstatuses[i]->name, container))
            return s->ephemeralcontainerstatuses[i]->state;
    return NULL;
}

static bool goes_on(void *arg, Api__WatchEvent__Type type, ProtobufCMessage *obj,
                    int64_t revision) {
    session_progress_t *p = arg;
    const Core__Pod *pod = (const Core__Pod *)obj;
    if (!streq(or_empty(object_meta_read(obj)->name), p->name)) return true;
    const Core__ContainerState *state = state_of(pod, p->container);
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    p->deleted = type == API__WATCH_EVENT__TYPE__DELETED;
    p->ended = streq(phase, "Succeeded") || streq(phase, "Failed") ||
               (p->container && state && state->terminated);
    p->runs = state && state->running;
    if (state && state->terminated) p->exit_code = state->terminated->exitcode;
    if (state && state->waiting)
        p->waits = arena_printf(p->arena, "%s %s", or_empty(state->waiting->reason),
                                or_empty(state->waiting->message));
    return !p->deleted && !p->ended && (p->for_end || !p->runs);
}

// Returns 0 when the pod got there; else it has said why.
static int wait_for(ctl_t *ctl, session_progress_t *p, int64_t timeout_ms) {
    ProtobufCMessage *obj;
    failure_t failure;
    if (ctl_get(ctl, pods(), ctl_namespace(ctl), p->name, &obj, &failure))
        return refuse_failure(&failure);
    int64_t revision = 0;
    number_parse(or_empty(object_meta_read(obj)->resourceversion), 0, INT64_MAX, &revision);
    err_t err = ERR_OK;
    if (goes_on(p, API__WATCH_EVENT__TYPE__MODIFIED, obj, 0))
        err = ctl_watch(ctl, pods(), ctl_namespace(ctl), NULL,
                        arena_printf(&ctl->arena, "metadata.name=%s", p->name), revision,
                        timeout_ms, goes_on, p, &failure);
    if (err == ERR_TIMEOUT)
        return refuse("timed out waiting for pod/%s to run%s%s", p->name, p->waits ? ": " : "",
                      or_empty(p->waits));
    if (err) return refuse_failure(&failure);
    return p->deleted ? refuse("pod/%s was deleted", p->name) : 0;
}

// ---- the session -------------------------------------------------------------------------------

static int print_log(ctl_t *ctl, const char *name, const char *container) {
    ctl->words.len = 0;
    vec_push(&ctl->words, name);
    ctl->o.container = container;
    return cmd_logs(ctl);
}

static int join(ctl_t *ctl, const char *name, const char *container, bool *ret_printed) {
    Api__PodExec request = {PROTOBUF_C_MESSAGE_INIT(&api__pod_exec__descriptor)};
    request.namespace_ = ctl_namespace(ctl);
    request.pod = name;
    request.container = or_empty(container);
    request.attach = true;
    request.stdin = ctl->o.stdin_;
    request.tty = ctl->o.tty;
    if (request.tty && !ctl->o.quiet)
        fprintf(stderr, "If you don't see a command prompt, try pressing enter.\n");
    return ctl_join(ctl, &request, true, ret_printed);
}

int session_run(ctl_t *ctl, const char *name, const char *container, bool ends) {
    int64_t timeout_ms = RUNNING_TIMEOUT_MS;
    if (ctl->o.timeout && !parse_duration_ms(ctl->o.timeout, &timeout_ms))
        return refuse("invalid --timeout \"%s\": want a duration such as 30s", ctl->o.timeout);
    session_progress_t progress = {.name = name, .container = container, .arena = &ctl->arena};
    int code = wait_for(ctl, &progress, timeout_ms);
    if (code) return code;
    // A command may be done before anybody can join it: then its log is all there is.
    bool printed = false;
    if (!progress.ended) code = join(ctl, name, container, &printed);
    if (code > 128) return code; // interrupted
    if (!printed) code = print_log(ctl, name, container);
    if (!ends) return code;
    progress.for_end = true;
    if (!progress.ended) code = wait_for(ctl, &progress, 0);
    return code ? code : progress.exit_code;
}
