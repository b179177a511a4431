#include "actors/kubelet/pod/plan/pod_status.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"

static Meta__Time *time_of(arena_t *arena, int64_t wall_ms) {
    Meta__Time *t = MSG_NEW(arena, Meta__Time, meta__time__descriptor);
    t->has_seconds = t->has_nanos = true;
    t->seconds = wall_ms / 1000; // the API knows whole seconds only
    return t;
}

// ---- one container ----------------------------------------------------------------------------
typedef struct {
    const pod_view_t *v;
    const pod_facts_t *facts;
    arena_t *arena;
} reporter_t;

static Core__ContainerStateTerminated *terminated_of(reporter_t *r, const pod_container_t *c) {
    Core__ContainerStateTerminated *t = MSG_NEW(r->arena, Core__ContainerStateTerminated,
                                                core__container_state_terminated__descriptor);
    t->has_exitcode = true;
    t->exitcode = c->exit_code;
    // CRI leaves the reason open where nothing special happened.
    t->reason = !is_empty(c->reason) ? c->reason : c->exit_code ? "Error" : "Completed";
    if (!is_empty(c->message)) t->message = c->message;
    if (c->started_ms) t->startedat = time_of(r->arena, c->started_ms);
    if (c->finished_ms) t->finishedat = time_of(r->arena, c->finished_ms);
    t->containerid = arena_printf(r->arena, "containerd://%s", c->id);
    return t;
}

static Core__ContainerState *state_waiting(reporter_t *r, const char *reason, const char *message) {
    Core__ContainerState *s =
        MSG_NEW(r->arena, Core__ContainerState, core__container_state__descriptor);
    s->waiting =
        MSG_NEW(r->arena, Core__ContainerStateWaiting, core__container_state_waiting__descriptor);
    s->waiting->reason = reason;
    if (!is_empty(message)) s->waiting->message = message;
    return s;
}

static const pod_container_t *previous_of(reporter_t *r, const pod_container_t *newest) {
    const pod_container_t *best = NULL;
    for (size_t i = 0; i < r->v->containers_len; i++) {
        const pod_container_t *c = &r->v->containers[i];
        if (c == newest || !streq(c->name, newest->name) || c->state != CONTAINER_EXITED) continue;
        if (c->cut_off) continue;
        if (!best || c->attempt > best->attempt) best = c;
    }
    return best;
}

static const char *go_seconds(arena_t *arena, int64_t ms) {
    int64_t s = ms / 1000;
    if (s >= 60) return arena_printf(arena, "%lldm%llds", (long long)(s / 60), (long long)(s % 60));
    return arena_printf(arena, "%llds", (long long)s);
}

// The API server takes such an end as the last one, and would refuse every later status.
static bool looks_final(const pod_view_t *v, const pod_member_t *m, const pod_container_t *ended) {
    return !m->is_init && !m->is_ephemeral &&
           restart_action_of(v->pod->spec, m->spec, ended->exit_code) == RESTART_NOTHING;
}

static Core__ContainerState *state_of(reporter_t *r, const pod_member_t *m,
                                      const pod_container_t *c) {
    Core__ContainerState *s =
        MSG_NEW(r->arena, Core__ContainerState, core__container_state__descriptor);
    bool comes_back = !r->v->leaving && !r->v->final_ &&
                      (!c || c->state != CONTAINER_EXITED || pod_restarts(r->v, m, c));
    if (pod_is_up(c)) {
        s->running = MSG_NEW(r->arena, Core__ContainerStateRunning,
                             core__container_state_running__descriptor);
        s->running->startedat = time_of(r->arena, c->started_ms);
        return s;
    }
    // What ended with its sandbox starts anew at once: no loop of crashes.
    const pod_sandbox_t *sandbox = pod_sandbox(r->v);
    bool in_place = c && sandbox && streq(c->sandbox_id, sandbox->id);
    bool backs_off = in_place && !c->replaced && m->crash_delay_ms > 0;
    if (c && c->state == CONTAINER_EXITED && comes_back && !m->waiting_reason && !backs_off &&
        looks_final(r->v, m, c))
        return state_waiting(r, "ContainerCreating", NULL);
    if (c && c->state == CONTAINER_EXITED && !(comes_back && (m->waiting_reason || backs_off))) {
        s->terminated = terminated_of(r, c);
        return s;
    }
    if (!c && !comes_back && m->last_end) { // removed with its pod
        s->terminated = (Core__ContainerStateTerminated *)m->last_end;
        return s;
    }
    if (!c && streq(or_empty(r->facts->reason), POD_REASON_UNKNOWN)) { // it will never start
        s->terminated = terminated_of(
            r, &(pod_container_t){.id = "", .exit_code = POD_EXIT_KILLED, .reason = POD_REASON_UNKNOWN});
        s->terminated->containerid = NULL;
        return s;
    }
    const pod_member_t *cause = m->waiting_reason ? m : pod_failed_image_volume(r->v, m);
    if (comes_back && cause) return state_waiting(r, cause->waiting_reason, cause->waiting_message);
    if (c && c->state == CONTAINER_EXITED) {
        const Meta__ObjectMeta *meta = r->v->pod->metadata;
        const char *text =
            arena_printf(r->arena, "back-off %s restarting failed container=%s pod=%s_%s(%s)",
                         go_seconds(r->arena, m->crash_delay_ms), m->spec->name,
                         or_empty(meta->name), or_empty(meta->namespace_), or_empty(meta->uid));
        return state_waiting(r, "CrashLoopBackOff", text);
    }
    // In a pod with init containers all wait for its initialization, the first one too.
    bool has_init = r->v->members_len && r->v->members[0].is_init;
    return state_waiting(r, has_init ? "PodInitializing" : "ContainerCreating",
                         sandbox ? r->facts->policy_message : r->facts->sandbox_error);
}

static bool is_ready(reporter_t *r, const pod_member_t *m, const pod_container_t *c) {
    if (!c) return false;
    if (m->is_init && !m->is_sidecar) return c->state == CONTAINER_EXITED && c->exit_code == 0;
    return pod_is_up(c) && m->started && m->ready && pod_settled_at_ms(r->v, m, c) <= r->v->now_ms;
}

static Core__ContainerStatus *old_status(const Core__PodStatus *s, const char *name) {
    if (!s) return NULL;
    Core__ContainerStatus *found = REPEATED_NAMED(s, containerstatuses, name);
    return found ? found : REPEATED_NAMED(s, initcontainerstatuses, name);
}

// While a container is replaced, its status stays that of the old one until the new one is up: a
// container in a crash loop never goes back to ContainerCreating. NULL: nothing to keep.
static Core__ContainerStatus *kept_status(reporter_t *r, const pod_member_t *m,
                                          const pod_container_t *c) {
    bool is_coming =
        c && !m->waiting_reason &&
        (c->state == CONTAINER_CREATED || (c->state == CONTAINER_RUNNING && c->hooking));
    Core__ContainerStatus *old = old_status(r->facts->old, m->spec->name);
    if (!old || !old->state || old->state->running) return NULL;
    if (!c && r->v->final_ && old->state->terminated) return old; // removed to free disk space
    if (!c && m->is_init && !m->is_sidecar && old->state->terminated && pod_is_initialized(r->v))
        return old;
    if (!is_coming) return NULL;
    bool has_ended = old->state->terminated || (old->laststate && old->laststate->terminated);
    return has_ended ? old : NULL;
}

static void *allocated_of(reporter_t *r, const Core__ResourceRequirements *wanted) {
    quantity_entry_t **all = ARENA_ARRAY(r->arena, quantity_entry_t *, wanted->n_requests + 1);
    for (size_t i = 0; i < wanted->n_requests; i++) {
        all[i] = msg_new(r->arena, &core__container_status__allocated_resources_entry__descriptor);
        all[i]->key = wanted->requests[i]->key;
        all[i]->value = wanted->requests[i]->value;
    }
    return all;
}

// What does not run is given its size when it starts.
static void add_size(reporter_t *r, const pod_member_t *m, const pod_container_t *c,
                     Core__ContainerStatus *s) {
    const Core__ResourceRequirements *wanted = m->spec->resources;
    s->resources =
        MSG_NEW(r->arena, Core__ResourceRequirements, core__resource_requirements__descriptor);
    if (!wanted) return;
    *s->resources = *wanted;
    s->n_allocatedresources = wanted->n_requests;
    s->allocatedresources = allocated_of(r, wanted);
    if (!pod_size_differs(m, c)) return;
    // A limit that comes from the pod is reported with the pod.
    container_size_t size = c->size, own = container_size(wanted);
    if (own.cpu_limit == SIZE_UNSET) size.cpu_limit = SIZE_UNSET;
    if (own.memory_limit == SIZE_UNSET) size.memory_limit = SIZE_UNSET;
    s->resources = container_size_write(r->arena, &size, wanted);
}

static bool all_have_limit(Core__Container *const *all, size_t len, const char *name,
                           arena_t *arena) {
    for (size_t i = 0; i < len; i++) {
        const Core__ResourceRequirements *own = all[i]->resources;
        if (!own) return false;
        const quantities_t limits = quantities_read(arena, own->limits, own->n_limits);
        if (!quantities_find(&limits, name)) return false;
    }
    return true;
}

// Returns the CPU and memory of the pod's cgroup, which has a limit only if all containers have
// one.
static Core__ResourceRequirements *container_totals(arena_t *arena, const Core__PodSpec *spec) {
    static const char *const names[] = {"cpu", "memory"};
    const quantities_t all_requests = pod_requests(arena, spec),
                       all_limits = pod_limits(arena, spec);
    quantities_t requests = {.arena = arena}, limits = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const quantities_item_t *one = quantities_find(&all_requests, names[i]);
        if (one) quantities_add(&requests, one->name, one->q, one->like);
        one = quantities_find(&all_limits, names[i]);
        if (one && all_have_limit(spec->containers, spec->n_containers, names[i], arena) &&
            all_have_limit(spec->initcontainers, spec->n_initcontainers, names[i], arena))
            quantities_add(&limits, one->name, one->q, one->like);
    }
    Core__ResourceRequirements *r =
        MSG_NEW(arena, Core__ResourceRequirements, core__resource_requirements__descriptor);
    r->requests =
        quantities_write(&requests, &core__resource_requirements__requests_entry__descriptor);
    r->n_requests = requests.len;
    r->limits = quantities_write(&limits, &core__resource_requirements__limits_entry__descriptor);
    r->n_limits = limits.len;
    return r;
}

static void add_pod_size(reporter_t *r, Core__PodStatus *s) {
    const Core__ResourceRequirements *wanted = pod_level_enforced(r->v->pod);
    Core__PodSpec spec = *r->v->pod->spec;
    if (!wanted) spec.resources = NULL;
    quantities_t total = pod_requests(r->arena, &spec);
    s->n_allocatedresources = total.len;
    s->allocatedresources =
        quantities_write(&total, &core__pod_status__allocated_resources_entry__descriptor);
    // Totals that differ from a spec.resources that is not enforced would count as a resize.
    if (!wanted && r->v->pod->spec->resources) return;
    bool keeps_old = r->facts->old && pod_resize_is_open(r->v);
    s->resources = keeps_old ? r->facts->old->resources
                   : wanted  ? spec.resources
                             : container_totals(r->arena, &spec);
}

// A restarted kubelet does not know the runtime's features at once, so a container keeps its list.
static void add_volume_mounts(reporter_t *r, const pod_member_t *m, Core__ContainerStatus *s) {
    const Core__ContainerStatus *old = old_status(r->facts->old, m->spec->name);
    if (old && old->n_volumemounts && !is_empty(old->containerid)) {
        s->volumemounts = old->volumemounts;
        s->n_volumemounts = old->n_volumemounts;
        return;
    }
    s->volumemounts = ARENA_ARRAY(r->arena, Core__VolumeMountStatus *, m->spec->n_volumemounts + 1);
    for (size_t i = 0; i < m->spec->n_volumemounts; i++) {
        const Core__VolumeMount *wanted = m->spec->volumemounts[i];
        const char *mode = or_empty(wanted->recursivereadonly);
        bool is_recursive = r->facts->has_recursive_mounts && *mode && !streq(mode, "Disabled");
        Core__VolumeMountStatus *mount = s->volumemounts[s->n_volumemounts++] =
            MSG_NEW(r->arena, Core__VolumeMountStatus, core__volume_mount_status__descriptor);
        mount->name = wanted->name;
        mount->mountpath = wanted->mountpath;
        mount->has_readonly = mount->readonly = wanted->readonly;
        if (wanted->readonly) mount->recursivereadonly = is_recursive ? "Enabled" : "Disabled";
    }
}

static Core__ContainerUser *user_of(reporter_t *r, const pod_container_t *c) {
    Core__ContainerUser *user =
        MSG_NEW(r->arena, Core__ContainerUser, core__container_user__descriptor);
    Core__LinuxContainerUser *ids = user->linux =
        MSG_NEW(r->arena, Core__LinuxContainerUser, core__linux_container_user__descriptor);
    ids->has_uid = ids->has_gid = true;
    ids->uid = c->user->uid;
    ids->gid = c->user->gid;
    ids->supplementalgroups = c->user->groups;
    ids->n_supplementalgroups = c->user->groups_len;
    return user;
}

static Core__ContainerStatus *container_status(reporter_t *r, const pod_member_t *m) {
    const pod_container_t *c = pod_newest(r->v, m);
    Core__ContainerStatus *kept = kept_status(r, m, c);
    if (kept) return kept;
    Core__ContainerStatus *s =
        MSG_NEW(r->arena, Core__ContainerStatus, core__container_status__descriptor);
    s->name = m->spec->name;
    s->image = c && !is_empty(c->image) ? c->image : m->spec->image;
    s->imageid = c ? or_empty(c->image_ref) : "";
    if (c) s->containerid = arena_printf(r->arena, "containerd://%s", c->id);
    s->has_restartcount = s->has_ready = s->has_started = true;
    s->restartcount = (int32_t)(c && c->attempt > m->restarts ? c->attempt : m->restarts);
    s->state = state_of(r, m, c);
    s->ready = is_ready(r, m, c);
    s->started = pod_is_up(c) && m->started;
    if (c && !m->is_ephemeral) add_size(r, m, c, s);
    if (c && c->user) s->user = user_of(r, c);
    add_volume_mounts(r, m, s);
    s->laststate = MSG_NEW(r->arena, Core__ContainerState, core__container_state__descriptor);
    if (!s->state->terminated) {
        const pod_container_t *ended = c && c->state == CONTAINER_EXITED ? c
                                       : c                               ? previous_of(r, c)
                                                                         : NULL;
        if (ended)
            s->laststate->terminated = terminated_of(r, ended);
        else if (m->last_end)
            s->laststate->terminated = (Core__ContainerStateTerminated *)m->last_end;
    } else if (c && previous_of(r, c)) {
        s->laststate->terminated = terminated_of(r, previous_of(r, c));
    } else if (c && m->last_end && !streq(or_empty(m->last_end->containerid), s->containerid)) {
        s->laststate->terminated = (Core__ContainerStateTerminated *)m->last_end;
    }
    return s;
}

// ---- phase and conditions ---------------------------------------------------------------------
// A pod without readiness probes becomes Running and Ready at once: clients rely on it.
static bool has_begun(reporter_t *r, const pod_member_t *m) {
    const pod_container_t *c = pod_newest(r->v, m);
    bool has_settled = pod_is_up(c) && pod_settled_at_ms(r->v, m, c) <= r->v->now_ms;
    return m->last_end || has_settled || (c && c->state == CONTAINER_EXITED);
}

// A deleted pod starts nothing more, so it is over when its last container has ended.
static bool has_stopped_for_good(const pod_view_t *v) {
    for (size_t i = 0; i < v->containers_len; i++)
        if (v->containers[i].state != CONTAINER_EXITED) return false;
    return v->leaving;
}

static const char *phase_of(reporter_t *r) {
    const char *old = r->facts->old ? or_empty(r->facts->old->phase) : "";
    if (streq(old, "Succeeded") || streq(old, "Failed")) return old; // a phase never goes back
    if (r->facts->failed) return "Failed";
    bool failed = false;
    if (pod_is_over(r->v, &failed)) return failed ? "Failed" : "Succeeded";
    if (has_stopped_for_good(r->v)) return "Failed"; // some of its containers have never run
    if (streq(old, "Running")) return old;
    if (!pod_is_initialized(r->v)) return "Pending";
    for (size_t i = 0; i < r->v->members_len; i++)
        if (!r->v->members[i].is_init && !r->v->members[i].is_ephemeral &&
            !has_begun(r, &r->v->members[i]))
            return "Pending";
    return "Running";
}

static const Core__PodCondition *old_condition(reporter_t *r, const char *type) {
    const Core__PodStatus *old = r->facts->old;
    return CONDITION_OF(old, type);
}

// Of another part of the cluster.
static const Core__PodCondition *foreign_condition(const reporter_t *r, const char *type) {
    const Core__PodStatus *stored = r->facts->stored;
    return CONDITION_OF(stored, type);
}

static Core__PodCondition *condition(reporter_t *r, const char *type, bool is_true,
                                     const char *reason, const char *message) {
    Core__PodCondition *c = MSG_NEW(r->arena, Core__PodCondition, core__pod_condition__descriptor);
    const Core__PodCondition *old = old_condition(r, type);
    c->type = type;
    c->status = is_true ? "True" : "False";
    if (reason) c->reason = reason;
    if (message) c->message = message;
    int64_t generation = object_meta_read(&r->v->pod->base)->generation;
    if (generation) c->has_observedgeneration = true, c->observedgeneration = generation;
    bool moved = !old || !streq(or_empty(old->status), c->status) || !old->lasttransitiontime;
    c->lasttransitiontime = moved ? time_of(r->arena, r->v->now_ms) : old->lasttransitiontime;
    return c;
}

// "containers with unready status: [a b]" of those for which `good` is false; NULL: all are good.
static const char *names_without(reporter_t *r, bool of_init, const char *prefix) {
    text_t names = {.arena = r->arena};
    for (size_t i = 0; i < r->v->members_len; i++) {
        const pod_member_t *m = &r->v->members[i];
        if (m->is_ephemeral || (of_init ? !m->is_init : m->is_init && !m->is_sidecar)) continue;
        const pod_container_t *c = pod_newest(r->v, m);
        bool good = of_init && m->is_sidecar ? pod_is_up(c) && m->started : is_ready(r, m, c);
        if (!good) text_addf(&names, "%s%s", names.len ? " " : "", m->spec->name);
    }
    return names.len ? arena_printf(r->arena, "%s: [%s]", prefix, names.at) : NULL;
}

// From then on the pod stays initialized, also while a sidecar is down.
static bool has_started_a_container(const pod_view_t *v) {
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        const pod_container_t *c = m->is_init || m->is_ephemeral ? NULL : pod_newest(v, m);
        if (c ? c->started_ms : !m->is_init && !m->is_ephemeral && m->last_end) return true;
    }
    return false;
}

// Returns Kubernetes' message about the readiness gates that are not open, or NULL.
static const char *closed_gates(reporter_t *r) {
    const Core__PodSpec *spec = r->v->pod->spec;
    text_t text = {.arena = r->arena};
    for (size_t i = 0; i < spec->n_readinessgates; i++) {
        const char *type = or_empty(spec->readinessgates[i]->conditiontype);
        const Core__PodCondition *c = foreign_condition(r, type);
        if (c && streq(or_empty(c->status), "True")) continue;
        if (text.len) text_add(&text, ", ");
        if (c)
            text_addf(&text, "the status of pod readiness gate \"%s\" is not \"True\", but %s",
                      type, or_empty(c->status));
        else
            text_addf(&text, "corresponding condition of pod readiness gate \"%s\" does not exist.",
                      type);
    }
    return text.len ? text_str(&text) : NULL;
}

// They are there only while a resize is.
static void add_resize_conditions(reporter_t *r, Core__PodStatus *status) {
    const pod_facts_t *f = r->facts;
    if (f->pending_reason)
        status->conditions[status->n_conditions++] =
            condition(r, POD_RESIZE_PENDING, true, f->pending_reason, f->pending_message);
    if (!r->v->leaving && pod_resize_is_open(r->v))
        status->conditions[status->n_conditions++] =
            condition(r, POD_RESIZE_IN_PROGRESS, true, f->resize_error ? "Error" : NULL,
                      f->resize_error);
}

// `over`: the reason if the pod has ended, else NULL.
static Core__PodCondition *restarting_condition(reporter_t *r, const char *over) {
    if (over || !pod_restarts_all(r->v)) return condition(r, POD_ALL_RESTARTING, false, over, NULL);
    return condition(r, POD_ALL_RESTARTING, true, "RestartAllContainersStarted",
                     "container exited with restart policy rule");
}

static const char *const ours[] = {
    "PodReadyToStartContainers", "Initialized",     "Ready",
    "ContainersReady",           "PodScheduled",    POD_RESIZE_PENDING,
    POD_RESIZE_IN_PROGRESS,      POD_ALL_RESTARTING};

static bool is_own_condition(const Core__PodCondition *c) {
    for (size_t i = 0; i < LENGTH_OF(ours); i++)
        if (streq(or_empty(c->type), ours[i])) return true;
    return false;
}

static bool is_own_disruption(const Core__PodCondition *c) {
    return streq(or_empty(c->type), "DisruptionTarget") &&
           streq(or_empty(c->reason), "TerminationByKubelet");
}

void pod_status_take_foreign(arena_t *arena, Core__PodStatus *status,
                             const Core__PodStatus *stored) {
    size_t len = 0, stored_len = stored ? stored->n_conditions : 0;
    Core__PodCondition **all =
        ARENA_ARRAY(arena, Core__PodCondition *, status->n_conditions + stored_len + 1);
    bool is_disrupted = false;
    for (size_t i = 0; i < status->n_conditions; i++) {
        Core__PodCondition *c = status->conditions[i];
        is_disrupted |= is_own_disruption(c);
        if (is_own_condition(c) || is_own_disruption(c)) all[len++] = c;
    }
    for (size_t i = 0; i < stored_len; i++) {
        Core__PodCondition *c = stored->conditions[i];
        if (!is_own_condition(c) && !(is_disrupted && streq(or_empty(c->type), "DisruptionTarget")))
            all[len++] = c;
    }
    status->conditions = all;
    status->n_conditions = len;
}

static void add_conditions(reporter_t *r, Core__PodStatus *status) {
    status->conditions = ARENA_ARRAY(r->arena, Core__PodCondition *, LENGTH_OF(ours) + 1);
    bool is_done = streq(status->phase, "Succeeded"), has_failed = streq(status->phase, "Failed");
    const char *over = is_done ? "PodCompleted" : has_failed ? "PodFailed" : NULL;
    const char *unready = names_without(r, false, "containers with unready status");
    const char *incomplete = names_without(r, true, "containers with incomplete status");
    if (incomplete && has_started_a_container(r->v)) incomplete = NULL;
    bool ready = !unready && !over;
    const char *why_not = over ? over : "ContainersNotReady";
    const char *gates = closed_gates(r);
    Core__PodCondition *made[] = {
        condition(r, ours[0], pod_sandbox(r->v) != NULL, NULL, NULL),
        condition(r, ours[1], !incomplete || is_done,
                  incomplete && !is_done ? "ContainersNotInitialized"
                  : is_done              ? over
                                         : NULL,
                  is_done ? NULL : incomplete),
        condition(r, ours[2], ready && !gates,
                  ready ? (gates ? "ReadinessGatesNotReady" : NULL) : why_not,
                  ready  ? gates
                  : over ? NULL
                         : unready),
        condition(r, ours[3], ready, ready ? NULL : why_not, ready || over ? NULL : unready),
        condition(r, ours[4], true, NULL, NULL),
    };
    for (size_t i = 0; i < LENGTH_OF(made); i++)
        status->conditions[status->n_conditions++] = made[i];
    if (!over) add_resize_conditions(r, status);
    if (restart_all_is_possible(r->v->pod->spec))
        status->conditions[status->n_conditions++] = restarting_condition(r, over);
    // A Job's podFailurePolicy reads this: the pod has not failed by its own fault.
    if (r->v->must_clear && r->v->is_evicted)
        status->conditions[status->n_conditions++] =
            condition(r, "DisruptionTarget", true, "TerminationByKubelet", r->facts->message);
    pod_status_take_foreign(r->arena, status, r->facts->stored);
}

const char *pod_waiting_text(const Core__Pod *pod, const char *container, arena_t *arena) {
    const Core__ContainerStatus *s = old_status(pod->status, container);
    const Core__ContainerStateWaiting *waiting = s && s->state ? s->state->waiting : NULL;
    const char *reason = waiting ? or_empty(waiting->reason) : "";
    return arena_printf(arena, "container \"%s\" in pod \"%s\" is waiting to start: %s", container,
                        or_empty(pod->metadata->name),
                        streq(reason, "ErrImagePull")       ? "image can't be pulled"
                        : streq(reason, "ImagePullBackOff") ? "trying and failing to pull image"
                        : *reason                           ? reason
                                                            : "ContainerCreating");
}

// ---- all of it --------------------------------------------------------------------------------
static void add_addresses(reporter_t *r, Core__PodStatus *status) {
    const pod_facts_t *f = r->facts;
    const char *const host_ips[] = {f->host_ip, f->second_host_ip};
    const char *pod_ips[] = {f->pod_ip, f->second_pod_ip};
    // A pod that is over keeps showing the addresses it had.
    bool is_over = streq(status->phase, "Succeeded") || streq(status->phase, "Failed");
    if (is_empty(f->pod_ip) && is_over && f->old) {
        pod_ips[0] = f->old->podip;
        pod_ips[1] = f->old->n_podips > 1 ? f->old->podips[1]->ip : NULL;
    }
    status->hostips = ARENA_ARRAY(r->arena, Core__HostIP *, LENGTH_OF(host_ips));
    status->podips = ARENA_ARRAY(r->arena, Core__PodIP *, LENGTH_OF(pod_ips));
    for (size_t i = 0; i < LENGTH_OF(host_ips) && !is_empty(host_ips[i]); i++) {
        status->hostips[i] = MSG_NEW(r->arena, Core__HostIP, core__host_ip__descriptor);
        status->hostips[status->n_hostips++]->ip = host_ips[i];
    }
    for (size_t i = 0; i < LENGTH_OF(pod_ips) && !is_empty(pod_ips[i]); i++) {
        status->podips[i] = MSG_NEW(r->arena, Core__PodIP, core__pod_ip__descriptor);
        status->podips[status->n_podips++]->ip = pod_ips[i];
    }
    if (status->n_hostips) status->hostip = host_ips[0];
    if (status->n_podips) status->podip = pod_ips[0];
}

// Why it has failed stays known when the node's agent has restarted.
static void add_reason(reporter_t *r, Core__PodStatus *status) {
    const pod_facts_t *f = r->facts;
    bool is_known = !is_empty(f->reason);
    const Core__PodStatus *old = streq(status->phase, "Failed") ? f->old : NULL;
    const char *reason = is_known ? f->reason : old ? old->reason : NULL;
    const char *message = is_known ? f->message : old ? old->message : NULL;
    if (!is_empty(reason)) status->reason = reason;
    if (!is_empty(message)) status->message = message;
}

static int by_name(const void *a, const void *b) {
    return strcmp((*(Core__ContainerStatus *const *)a)->name,
                  (*(Core__ContainerStatus *const *)b)->name);
}

// Controllers replace a pod with a final phase, and the API deletes it without a grace period. So
// that phase waits until no container runs. The conditions already say that the pod is not ready.
static void hold_final_phase(reporter_t *r, Core__PodStatus *status) {
    const char *old = r->facts->old ? or_empty(r->facts->old->phase) : "";
    bool is_final = streq(status->phase, "Succeeded") || streq(status->phase, "Failed");
    for (size_t i = 0; is_final && !streq(old, status->phase) && i < r->v->containers_len; i++) {
        if (r->v->containers[i].state != CONTAINER_RUNNING) continue;
        status->phase = streq(old, "Running") || pod_is_initialized(r->v) ? "Running" : "Pending";
        status->reason = status->message = NULL;
        return;
    }
}

Core__PodStatus *pod_status(const pod_view_t *view, const pod_facts_t *facts, arena_t *arena) {
    reporter_t r = {view, facts, arena};
    Core__PodStatus *s = MSG_NEW(arena, Core__PodStatus, core__pod_status__descriptor);
    s->phase = phase_of(&r);
    const Meta__ObjectMeta *meta = view->pod->metadata;
    s->has_observedgeneration = meta && meta->generation > 0;
    if (s->has_observedgeneration) s->observedgeneration = meta->generation;
    add_reason(&r, s);
    add_addresses(&r, s);
    add_pod_size(&r, s);
    const Core__PodStatus *old = facts->old;
    s->starttime = old && old->starttime ? old->starttime : time_of(arena, view->now_ms);
    if (old && old->nominatednodename) s->nominatednodename = old->nominatednodename;
    s->qosclass = pod_running_qos_class(view->pod);
    s->initcontainerstatuses = ARENA_ARRAY(arena, Core__ContainerStatus *, view->members_len);
    s->containerstatuses = ARENA_ARRAY(arena, Core__ContainerStatus *, view->members_len);
    s->ephemeralcontainerstatuses = ARENA_ARRAY(arena, Core__ContainerStatus *, view->members_len);
    for (size_t i = 0; i < view->members_len; i++) {
        Core__ContainerStatus *one = container_status(&r, &view->members[i]);
        if (view->members[i]
                .is_ephemeral) { // has no probes, and the pod's readiness is not its own
            one->ready = one->has_started = false;
            s->ephemeralcontainerstatuses[s->n_ephemeralcontainerstatuses++] = one;
        } else if (view->members[i].is_init)
            s->initcontainerstatuses[s->n_initcontainerstatuses++] = one;
        else
            s->containerstatuses[s->n_containerstatuses++] = one;
    }
    qsort(s->containerstatuses, s->n_containerstatuses, sizeof *s->containerstatuses, by_name);
    qsort(s->ephemeralcontainerstatuses, s->n_ephemeralcontainerstatuses,
          sizeof *s->ephemeralcontainerstatuses, by_name);
    add_conditions(&r, s);
    hold_final_phase(&r, s);
    return s;
}
