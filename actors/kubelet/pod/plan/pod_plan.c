#include "actors/kubelet/pod/plan/pod_plan.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/vec.h"
#include "runtime/format/number.h"

enum { CLOCK_SLACK_MS = 1000 };

// ---- questions --------------------------------------------------------------------------------
const pod_sandbox_t *pod_sandbox(const pod_view_t *v) {
    const pod_sandbox_t *best = NULL;
    for (size_t i = 0; i < v->sandboxes_len; i++) {
        const pod_sandbox_t *s = &v->sandboxes[i];
        if (s->ready && !s->stopped && (!best || s->attempt > best->attempt)) best = s;
    }
    return best;
}

const pod_container_t *pod_newest(const pod_view_t *v, const pod_member_t *m) {
    const pod_container_t *best = NULL;
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        if (c->cut_off || !streq(c->name, m->spec->name)) continue;
        if (!best || c->attempt > best->attempt) best = c;
    }
    return best;
}

static bool is_start_interrupted(const pod_container_t *c) {
    if (c->state != CONTAINER_EXITED || c->started_ms) return false;
    // A new containerd kills a task that waits for its start. Other exit codes are a program's own.
    if (!streq(or_empty(c->reason), "StartError"))
        return c->exit_code == POD_EXIT_KILLED || streq(or_empty(c->reason), POD_REASON_LOST);
    const char *message = or_empty(c->message);
    // The second is what a start says that finds the remains of another; the third comes of a shim
    // that was being started when its caller went. Told to us, it is an end like others.
    return c->orphaned || strstr(message, "context canceled") ||
           has_suffix(message, ": already exists") ||
           (c->adopted && strstr(message, "failed to start shim") &&
            strstr(message, ": signal: killed"));
}

// These are containerd's errors from the step that lets the program run, and from the one after it.
bool pod_is_outcome_unknown(const pod_container_t *c) {
    const char *message = or_empty(c->message);
    return is_start_interrupted(c) && (has_prefix(message, "failed to start containerd task") ||
                                       has_prefix(message, "failed to update container \""));
}

bool pod_is_cut_off(const pod_container_t *c) {
    return is_start_interrupted(c) && !pod_is_outcome_unknown(c);
}

static bool is_never(const pod_view_t *v) {
    return streq(or_empty(v->pod->spec->restartpolicy), "Never");
}

static bool has_run(const pod_view_t *v, const pod_member_t *m) {
    const pod_container_t *c = pod_newest(v, m);
    return m->last_end || (c && c->state != CONTAINER_CREATED);
}

bool pod_may_get_sandbox(const pod_view_t *v) {
    for (size_t i = 0; i < v->members_len && is_never(v); i++)
        if (has_run(v, &v->members[i])) return false;
    return true;
}

// Returns the newest container if it belongs to the sandbox. With the policy Never a recalled one
// does, because such a pod runs containers in only one sandbox.
static const pod_container_t *current(const pod_view_t *v, const pod_member_t *m,
                                      const pod_sandbox_t *sandbox) {
    const pod_container_t *c = pod_newest(v, m);
    if (!c || !sandbox) return NULL;
    return (pod_is_recalled(c) ? is_never(v) : streq(c->sandbox_id, sandbox->id)) ? c : NULL;
}

static bool triggers_restart_of_all(const pod_view_t *v, const pod_member_t *m,
                                    const pod_container_t *c) {
    return c && c->state == CONTAINER_EXITED && !c->replaced &&
           restart_action_of(v->pod->spec, m->spec, c->exit_code) == RESTART_ALL_CONTAINERS;
}

bool pod_restarts_all(const pod_view_t *v) {
    for (size_t i = 0; i < v->members_len && !v->leaving; i++) {
        const pod_member_t *m = &v->members[i];
        if (m->spec->n_restartpolicyrules && triggers_restart_of_all(v, m, pod_newest(v, m)))
            return true;
    }
    return false;
}

bool pod_restarts(const pod_view_t *v, const pod_member_t *m, const pod_container_t *ended) {
    if (m->is_sidecar || ended->replaced) return true;
    if (m->is_ephemeral) return false;
    restart_action_t action = restart_action_of(v->pod->spec, m->spec, ended->exit_code);
    // Init containers run once: success is their end under every policy.
    if (m->is_init && !ended->exit_code) return action == RESTART_ALL_CONTAINERS;
    if (action != RESTART_NOTHING) return true;
    // It may have answered the TERM after a failed probe with exit code 0.
    return !streq(restart_policy_of(v->pod->spec, m->spec), "Never") && m->unhealthy_probe &&
           streq(or_empty(m->unhealthy_id), ended->id);
}

static bool mounts_image_volume(const pod_member_t *m, const pod_member_t *volume) {
    return REPEATED_NAMED(m->spec, volumemounts, volume->spec->name + strlen(IMAGE_VOLUME_PREFIX));
}

const pod_member_t *pod_failed_image_volume(const pod_view_t *v, const pod_member_t *m) {
    for (size_t i = v->members_len; i < v->members_len + v->image_volumes_len; i++)
        if (v->members[i].waiting_reason && mounts_image_volume(m, &v->members[i]))
            return &v->members[i];
    return NULL;
}

// A time of the runtime lies in the future if the clock was set back since. The delay is over then.
static int64_t after_delay_ms(const pod_view_t *v, int64_t since_ms, int64_t delay_ms) {
    return since_ms > v->now_ms + CLOCK_SLACK_MS ? 0 : since_ms + delay_ms;
}

int64_t pod_restart_at_ms(const pod_view_t *v, const pod_member_t *m, const pod_container_t *ended) {
    return after_delay_ms(v, ended->finished_ms, ended->replaced ? 0 : m->crash_delay_ms);
}

int64_t pod_settled_at_ms(const pod_view_t *v, const pod_member_t *m, const pod_container_t *c) {
    return m->spec->readinessprobe || !v->settle_ms ? 0
                                                    : after_delay_ms(v, c->started_ms, v->settle_ms);
}

bool pod_is_up(const pod_container_t *c) {
    return c && c->state == CONTAINER_RUNNING && !c->hooking;
}

static bool ended_well(const pod_container_t *c) {
    return c && c->state == CONTAINER_EXITED && c->exit_code == 0;
}

// The containers after this init container may start.
static bool is_through(const pod_member_t *m, const pod_container_t *c) {
    return m->is_sidecar ? pod_is_up(c) && m->started : ended_well(c);
}

// Returns the position of the last container spec that has a container in this sandbox, or 0. The
// init containers before it have been through, whatever became of them since.
static size_t last_reached(const pod_view_t *v, const pod_sandbox_t *sandbox) {
    if (!v->members_len || !v->members[0].is_init) return 0;
    for (size_t i = v->members_len; i-- > 0;)
        if (!v->members[i].is_ephemeral && current(v, &v->members[i], sandbox)) return i;
    return 0;
}

bool pod_is_initialized(const pod_view_t *v) {
    const pod_sandbox_t *sandbox = pod_sandbox(v);
    for (size_t i = last_reached(v, sandbox); i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        if (!m->is_init) continue;
        const pod_container_t *c = sandbox ? current(v, m, sandbox) : pod_newest(v, m);
        if (!is_through(m, c)) return false;
    }
    return true;
}

bool pod_is_over(const pod_view_t *v, bool *ret_failed) {
    bool failed = false;
    size_t mains = 0;
    if (pod_restarts_all(v)) return false;
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        const pod_container_t *c = pod_newest(v, m);
        bool has_ended = c && c->state == CONTAINER_EXITED;
        if (m->is_init && !m->is_sidecar) {
            // An init container that may not run again and failed ends the pod before it began.
            if (has_ended && c->exit_code != 0 && !pod_restarts(v, m, c)) {
                if (ret_failed) *ret_failed = true;
                return true;
            }
            continue;
        }
        if (m->is_init || m->is_ephemeral) continue;
        mains++;
        if (!has_ended || (pod_restarts(v, m, c) && !v->leaving)) return false;
        failed |= c->exit_code != 0;
    }
    if (ret_failed) *ret_failed = failed;
    return mains > 0;
}

// ---- the plan ---------------------------------------------------------------------------------
typedef struct {
    const pod_view_t *v;
    arena_t *arena;
    pod_plan_t *plan;
    size_t cap;
} planner_t;

static void act(planner_t *p, pod_action_t action) {
    assert(p->plan->actions_len < p->cap);
    p->plan->actions[p->plan->actions_len++] = action;
}

static void wake_at(planner_t *p, int64_t at_ms) {
    if (at_ms < p->plan->wake_ms) p->plan->wake_ms = at_ms;
}

static bool is_due(planner_t *p, int64_t at_ms) {
    if (at_ms <= p->v->now_ms) return true;
    wake_at(p, at_ms);
    return false;
}

static int64_t grace_of(const pod_view_t *v) {
    if (!v->leaving && !v->stop_at_ms)
        return v->is_evicted ? EVICTION_GRACE_S : pod_grace_s(v->pod->spec);
    int64_t left_ms = (v->leaving ? v->kill_at_ms : v->stop_at_ms) - v->now_ms;
    return left_ms <= 0 ? 0 : (left_ms + 999) / 1000;
}

static void stop_within(planner_t *p, const pod_container_t *c, int64_t grace_s, const char *text) {
    grace_s = number_within(grace_s, NUMBER_DURATION_MAX_S);
    if (!c->busy) act(p, (pod_action_t){POD_STOP, .id = c->id, .grace_s = grace_s, .text = text});
}

static void stop_container(planner_t *p, const pod_container_t *c, const char *text) {
    stop_within(p, c, grace_of(p->v), text);
}

// A probe may set a grace period of its own for the container that failed it.
static void stop_unhealthy(planner_t *p, const pod_member_t *m, const pod_container_t *c) {
    if (!m->unhealthy_probe) {
        stop_container(p, c, "FailedPostStartHook");
        return;
    }
    const Core__Probe *probe =
        streq(m->unhealthy_probe, "startup") ? m->spec->startupprobe : m->spec->livenessprobe;
    bool has_own = probe && probe->has_terminationgraceperiodseconds;
    stop_within(p, c, has_own ? probe->terminationgraceperiodseconds : grace_of(p->v),
                arena_printf(p->arena, "Container %s failed %s probe, will be restarted",
                             m->spec->name, m->unhealthy_probe));
}

static void replace_container(planner_t *p, const pod_container_t *c, const char *text) {
    if (c->busy) return;
    stop_container(p, c, text);
    p->plan->actions[p->plan->actions_len - 1].replaces = true;
}

static bool may_run(const pod_container_t *c) {
    return c->state == CONTAINER_RUNNING || c->state == CONTAINER_UNKNOWN ||
           c->state == CONTAINER_CREATED;
}

static const char *stopping_text(planner_t *p, const char *name) {
    return arena_printf(p->arena, "Stopping container %s", name);
}

static const pod_member_t *member_of(const pod_view_t *v, const pod_container_t *c) {
    for (size_t i = 0; i < v->members_len; i++)
        if (streq(v->members[i].spec->name, c->name)) return &v->members[i];
    return NULL;
}

static const pod_member_t *sidecar_of(const pod_view_t *v, const pod_container_t *c) {
    const pod_member_t *m = member_of(v, c);
    return m && m->is_sidecar ? m : NULL;
}

// The sidecar that stops next: the last one of the spec that runs. NULL: others still run, or none.
static const pod_member_t *next_sidecar(const pod_view_t *v) {
    const pod_member_t *last = NULL;
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        const pod_member_t *m = sidecar_of(v, c);
        if (!may_run(c)) continue;
        if (!m) return NULL;
        if (!last || m > last) last = m;
    }
    return last;
}

static int64_t sidecar_grace_of(const pod_view_t *v) {
    int64_t left_s = grace_of(v), whole_s = pod_grace_s(v->pod->spec);
    int64_t least_s = v->is_evicted ? 0 : whole_s < LAST_GRACE_S ? whole_s : LAST_GRACE_S;
    return left_s > least_s ? left_s : least_s;
}

// The hooks of all containers begin together. Only a sidecar's TERM waits for the others.
static void run_sidecar_hook(planner_t *p, const pod_member_t *m, const pod_container_t *c) {
    bool has_hook = m && m->spec->lifecycle && m->spec->lifecycle->prestop;
    if (!has_hook || c->state != CONTAINER_RUNNING || c->busy || c->pre_stopped ||
        grace_of(p->v) <= 0)
        return;
    stop_container(p, c, stopping_text(p, c->name));
    p->plan->actions[p->plan->actions_len - 1].only_hook = true;
}

// Everything goes: containers first, then one sidecar after the other, the last one first, then the
// sandbox. Returns true when nothing runs any more and every sandbox is stopped.
static bool wind_down(planner_t *p) {
    const pod_view_t *v = p->v;
    bool something_runs = false;
    const pod_member_t *next = next_sidecar(v);
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        if (!may_run(c)) continue;
        something_runs = true;
        if (sidecar_of(v, c) != next) {
            run_sidecar_hook(p, sidecar_of(v, c), c);
            continue;
        }
        // One that never ran cannot be stopped, only removed.
        if (c->state != CONTAINER_CREATED)
            stop_within(p, c, next ? sidecar_grace_of(v) : grace_of(v), stopping_text(p, c->name));
        else if (!c->busy)
            act(p, (pod_action_t){POD_REMOVE, .id = c->id});
    }
    for (size_t m = 0; m < v->members_len; m++) something_runs |= v->members[m].busy;
    if (something_runs || v->sandbox_busy) return false;
    bool all_stopped = true;
    for (size_t i = 0; i < v->sandboxes_len; i++) {
        const pod_sandbox_t *s = &v->sandboxes[i];
        if (s->stopped) continue;
        all_stopped = false;
        if (!s->busy) act(p, (pod_action_t){POD_STOP_SANDBOX, .id = s->id});
    }
    return all_stopped;
}

static void plan_leaving(planner_t *p) {
    const pod_view_t *v = p->v;
    if (!wind_down(p)) return;
    if (v->sandboxes_len) {
        for (size_t i = 0; i < v->sandboxes_len; i++)
            if (!v->sandboxes[i].busy)
                act(p, (pod_action_t){POD_REMOVE_SANDBOX, .id = v->sandboxes[i].id});
        return;
    }
    // Containers whose sandbox is gone (somebody removed it by hand) go one by one.
    if (v->containers_len) {
        for (size_t i = 0; i < v->containers_len; i++)
            if (!v->containers[i].busy)
                act(p, (pod_action_t){POD_REMOVE, .id = v->containers[i].id});
        return;
    }
    act(p, (pod_action_t){v->removed ? POD_DONE : POD_REMOVE_TRACES});
}

// Containers can outlive the process of their sandbox. They get their hooks and their grace period,
// sidecars last. Returns whether one still runs.
static bool stop_containers_of(planner_t *p, const pod_sandbox_t *s) {
    const pod_view_t *v = p->v;
    bool runs = false;
    for (int sidecars = 0; sidecars < 2 && !runs; sidecars++) {
        for (size_t i = 0; i < v->containers_len; i++) {
            const pod_container_t *c = &v->containers[i];
            if (c->state != CONTAINER_RUNNING || !streq(c->sandbox_id, s->id) ||
                (sidecar_of(v, c) != NULL) != sidecars)
                continue;
            runs = true;
            const pod_member_t *m = member_of(v, c);
            bool restarts = m && !streq(restart_policy_of(v->pod->spec, m->spec), "Never");
            (restarts ? replace_container : stop_container)(p, c, stopping_text(p, c->name));
        }
    }
    return runs;
}

// Its containers would go with it, and with them their logs and the fact that they have finished.
// collect_dead removes them in time.
static bool holds_ended_container(const pod_view_t *v, const pod_sandbox_t *s) {
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        if (streq(c->sandbox_id, s->id) && c->state != CONTAINER_CREATED && !c->cut_off &&
            c->failed_removals < REMOVE_TRIES)
            return true;
    }
    return false;
}

// A sandbox that does not count any more: what runs in it ends with it, then it is removed.
static bool clear_old_sandboxes(planner_t *p, const pod_sandbox_t *sandbox) {
    const pod_view_t *v = p->v;
    bool clear = true;
    for (size_t i = 0; i < v->sandboxes_len; i++) {
        const pod_sandbox_t *s = &v->sandboxes[i];
        if (s == sandbox) continue;
        if (!s->stopped) clear = false;
        if (s->busy || (!s->stopped && stop_containers_of(p, s))) continue;
        if (!s->stopped) act(p, (pod_action_t){POD_STOP_SANDBOX, .id = s->id});
        // Its containers are kept until the new ones stand: their attempts are still counted.
        else if (sandbox && !holds_ended_container(v, s))
            act(p, (pod_action_t){POD_REMOVE_SANDBOX, .id = s->id});
    }
    return clear;
}

static uint32_t next_attempt(const pod_view_t *v, const pod_member_t *m) {
    const pod_container_t *newest = pod_newest(v, m);
    uint32_t next = newest ? newest->attempt + 1 : 0;
    for (size_t i = 0; i < v->containers_len; i++) { // one that could not be removed keeps its name
        const pod_container_t *c = &v->containers[i];
        if (c->cut_off && streq(c->name, m->spec->name) && c->attempt >= next)
            next = c->attempt + 1;
    }
    return next > m->attempt_next ? next : m->attempt_next;
}

static bool image_is_ready(planner_t *p, size_t at) {
    const pod_member_t *m = &p->v->members[at];
    if (m->image == IMAGE_READY) return true;
    if (m->image == IMAGE_NEEDED || (m->image == IMAGE_FAILED && is_due(p, m->image_retry_ms)))
        act(p, (pod_action_t){POD_PULL, .member = at});
    return false;
}

static bool is_pull_planned(const planner_t *p, size_t at) {
    for (size_t i = 0; i < p->plan->actions_len; i++)
        if (p->plan->actions[i].kind == POD_PULL && p->plan->actions[i].member == at) return true;
    return false;
}

static bool image_volumes_are_ready(planner_t *p, const pod_member_t *m) {
    const pod_view_t *v = p->v;
    bool are_ready = true;
    for (size_t i = v->members_len; i < v->members_len + v->image_volumes_len; i++)
        if (mounts_image_volume(m, &v->members[i]))
            are_ready &= !is_pull_planned(p, i) && image_is_ready(p, i);
    return are_ready;
}

// Its name and number are wanted for the one that takes its place.
static bool clear_cut_off(planner_t *p, const pod_member_t *m) {
    bool clear = true;
    for (size_t i = 0; i < p->v->containers_len; i++) {
        const pod_container_t *c = &p->v->containers[i];
        if (!c->cut_off || !streq(c->name, m->spec->name)) continue;
        if (c->failed_removals >= REMOVE_TRIES) continue;
        clear = false;
        if (!c->busy) act(p, (pod_action_t){POD_REMOVE, .id = c->id});
    }
    return clear;
}

static bool needs_restart(const pod_member_t *m, const pod_container_t *c) {
    return pod_size_differs(m, c) && container_size_needs_restart(m->spec, &c->size, &m->size);
}

static bool wants_start(const pod_view_t *v, const pod_member_t *m) {
    const pod_container_t *c = pod_newest(v, m);
    return !c || c->state != CONTAINER_EXITED || pod_restarts(v, m, c);
}

// One step for one member. True: it stands (runs, or has ended and stays so).
static bool plan_member(planner_t *p, size_t at, const pod_sandbox_t *sandbox) {
    const pod_view_t *v = p->v;
    const pod_member_t *m = &v->members[at];
    const pod_container_t *c = current(v, m, sandbox);
    if (!clear_cut_off(p, m)) return false;
    if (m->busy || (c && c->busy && !c->stopping)) return false;
    if (c && c->stopping) return true; // the others need not wait for its grace
    if (c && c->state == CONTAINER_RUNNING) {
        if (m->unhealthy_id && streq(m->unhealthy_id, c->id))
            stop_unhealthy(p, m, c);
        else if (c->hooking)
            return false;
        else if (c->hash && c->hash != m->hash)
            replace_container(p, c,
                              arena_printf(p->arena,
                                           "Container %s definition changed, will be restarted",
                                           m->spec->name));
        else if (needs_restart(m, c))
            replace_container(p, c,
                              arena_printf(p->arena, "Container %s resize requires restart",
                                           m->spec->name));
        return true;
    }
    if (c && c->state == CONTAINER_UNKNOWN) {
        stop_container(p, c, stopping_text(p, m->spec->name));
        return true;
    }
    if (c && c->state == CONTAINER_CREATED) {
        // Made by us before our death, or its start has just failed.
        if (is_due(p, m->retry_ms)) act(p, (pod_action_t){POD_START, .id = c->id, .member = at});
        return false;
    }
    if (!c && !m->is_init && !wants_start(v, m)) return true; // finished in an earlier sandbox
    if (c && !pod_restarts(v, m, c)) return true;
    if (c && !is_due(p, pod_restart_at_ms(p->v, m, c))) return true;
    if (!is_due(p, m->retry_ms)) return true;
    if (!image_is_ready(p, at))
        return m->image == IMAGE_FAILED; // the others do not wait for a missing image
    if (!image_volumes_are_ready(p, m)) return pod_failed_image_volume(v, m) != NULL;
    if (v->is_preparing || v->awaits_policies || (m->is_ephemeral && v->lacks_objects)) return true;
    if (!is_due(p, v->refresh_until_ms)) return true;
    act(p,
        (pod_action_t){POD_CREATE, .member = at, .attempt = next_attempt(v, m), .id = sandbox->id});
    return false;
}

static void collect_dead(planner_t *p, const pod_member_t *m) {
    const pod_view_t *v = p->v;
    const pod_container_t *newest = pod_newest(v, m);
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        if (c == newest || c->busy || c->cut_off || !streq(c->name, m->spec->name) ||
            c->state != CONTAINER_EXITED || c->failed_removals >= REMOVE_TRIES)
            continue;
        size_t younger = 0; // dead ones that are newer than this one, the newest apart
        for (size_t k = 0; k < v->containers_len; k++) {
            const pod_container_t *other = &v->containers[k];
            younger +=
                other != newest && streq(other->name, c->name) && other->attempt > c->attempt;
        }
        if (younger >= DEAD_KEPT) act(p, (pod_action_t){POD_REMOVE, .id = c->id});
    }
}

// Will it be started in this sandbox soon?
static bool needs_image(const pod_view_t *v, const pod_member_t *m, const pod_sandbox_t *sandbox) {
    const pod_container_t *c = current(v, m, sandbox);
    if (m->busy || m->image == IMAGE_READY) return false;
    if (!c) return wants_start(v, m);
    return c->state == CONTAINER_EXITED && pod_restarts(v, m, c) &&
           pod_restart_at_ms(v, m, c) <= v->now_ms;
}

// Images are fetched while the sandbox is being made: both take their time.
static void pull_ahead(planner_t *p) {
    for (size_t i = 0; i < p->v->members_len; i++) {
        const pod_member_t *m = &p->v->members[i];
        if (!m->is_ephemeral && wants_start(p->v, m)) (void)image_is_ready(p, i);
        if (m->is_init && !m->is_sidecar) return; // later ones are not needed soon
    }
}

// They wait for no other container: whoever debugs a pod that does not come up needs them.
static void plan_ephemerals(planner_t *p, const pod_sandbox_t *sandbox) {
    for (size_t i = 0; i < p->v->members_len; i++) {
        const pod_member_t *m = &p->v->members[i];
        const pod_container_t *c = pod_newest(p->v, m);
        if (m->is_ephemeral && (!c || c->state == CONTAINER_CREATED))
            (void)plan_member(p, i, sandbox);
    }
}

// One after the other. The pod's cgroup has room for the larger sizes until all are changed.
static void plan_sizes(planner_t *p, const pod_sandbox_t *sandbox) {
    const pod_view_t *v = p->v;
    if (v->resizing || !v->cgroup.cpu_shares || !pod_resize_is_open(v)) return;
    if (!is_due(p, v->resize_retry_ms)) return;
    cgroup_limits_t wanted = pod_cgroup_wanted(v, p->arena);
    if (!cgroup_limits_equal(&wanted, &v->cgroup)) {
        act(p, (pod_action_t){POD_RESIZE_CGROUP});
        return;
    }
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        const pod_container_t *c = current(v, m, sandbox);
        if (!pod_size_differs(m, c) || c->stopping || needs_restart(m, c)) continue;
        act(p, (pod_action_t){POD_RESIZE, .member = i, .id = c->id});
        return;
    }
}

// The containers that caused it go last and after their back-off. So the runtime's state alone
// shows that the restart is not complete, also to an actor that was killed meanwhile.
static void plan_restart_of_all(planner_t *p) {
    const pod_view_t *v = p->v;
    bool others_remain = false;
    for (size_t i = 0; i < v->members_len; i++) others_remain |= v->members[i].busy;
    for (size_t i = 0; i < v->containers_len; i++) {
        const pod_container_t *c = &v->containers[i];
        const pod_member_t *m = member_of(v, c);
        bool is_newest = m && c == pod_newest(v, m);
        if (!m || m->is_ephemeral || (is_newest && triggers_restart_of_all(v, m, c))) continue;
        others_remain = true;
        if (c->state == CONTAINER_RUNNING || c->state == CONTAINER_UNKNOWN)
            stop_within(p, c, 0, stopping_text(p, c->name));
        else if (!c->busy)
            act(p, (pod_action_t){POD_REMOVE, .id = c->id, .keeps_log = is_newest});
    }
    for (size_t i = 0; i < v->members_len && !others_remain; i++) {
        const pod_member_t *m = &v->members[i];
        const pod_container_t *c = m->is_ephemeral ? NULL : pod_newest(v, m);
        if (c && !c->busy && is_due(p, pod_restart_at_ms(v, m, c)))
            act(p, (pod_action_t){POD_REMOVE, .id = c->id, .keeps_log = true});
    }
}

static void plan_running(planner_t *p) {
    const pod_view_t *v = p->v;
    const pod_sandbox_t *sandbox = pod_sandbox(v);
    bool clear = clear_old_sandboxes(p, sandbox);
    if (!sandbox) {
        bool any = false;
        for (size_t i = 0; i < v->members_len; i++)
            any |= !v->members[i].is_ephemeral && wants_start(v, &v->members[i]);
        if (!any || !clear || !v->may_start || v->sandbox_busy || !pod_may_get_sandbox(v)) return;
        if (!v->prepared || !is_due(p, v->sandbox_retry_ms)) return;
        uint32_t attempt = 0;
        for (size_t i = 0; i < v->sandboxes_len; i++)
            if (v->sandboxes[i].attempt >= attempt) attempt = v->sandboxes[i].attempt + 1;
        act(p, (pod_action_t){POD_RUN_SANDBOX, .attempt = attempt});
        pull_ahead(p);
        return;
    }
    if (v->sandbox_busy) {
        // It stands, but its address is not known yet: containers are told of it when they begin.
        pull_ahead(p);
        return;
    }
    plan_ephemerals(p, sandbox);
    plan_sizes(p, sandbox);
    bool initialized = true;
    size_t reached = last_reached(v, sandbox);
    for (size_t i = 0; i < v->members_len; i++) {
        const pod_member_t *m = &v->members[i];
        if (m->is_ephemeral || (!m->is_init && !initialized)) continue;
        // Init containers that are through are not looked at again, whatever became of them.
        bool is_done =
            m->is_init && !m->is_sidecar && (i < reached || ended_well(current(v, m, sandbox)));
        bool stands = is_done || plan_member(p, i, sandbox);
        collect_dead(p, m);
        if (m->is_init) {
            initialized = i < reached || is_through(m, current(v, m, sandbox));
            if (!initialized) return;
        } else if (!stands) {
            // One after the other, as they are listed; the rest get their images meanwhile.
            for (size_t k = i + 1; k < v->members_len; k++)
                if (needs_image(v, &v->members[k], sandbox)) (void)image_is_ready(p, k);
            return;
        }
    }
}

static void plan_halted(planner_t *p) {
    if (wind_down(p) && p->v->may_hold_mounts) act(p, (pod_action_t){POD_UNMOUNT});
}

void pod_plan(const pod_view_t *view, arena_t *arena, pod_plan_t *ret_plan) {
    assert(view->pod && view->pod->spec);
    size_t cap = 8 + 4 * view->members_len + view->image_volumes_len +
                 2 * (view->containers_len + view->sandboxes_len);
    *ret_plan =
        (pod_plan_t){.actions = ARENA_ARRAY(arena, pod_action_t, cap), .wake_ms = INT64_MAX};
    planner_t p = {view, arena, ret_plan, cap};
    if (!view->looked) return;
    if (view->leaving || view->must_clear) {
        plan_leaving(&p);
        return;
    }
    if (view->final_ || pod_is_over(view, NULL)) {
        // Dead containers stay for their logs until the pod is deleted. Its volumes only take
        // space.
        if (wind_down(&p) && view->final_ && !view->volumes_removed)
            act(&p, (pod_action_t){POD_REMOVE_VOLUMES});
        return;
    }
    if (view->is_halted)
        plan_halted(&p);
    else if (pod_restarts_all(view))
        plan_restart_of_all(&p);
    else
        plan_running(&p);
}

void pod_plan_print(const pod_plan_t *plan, text_t *out) {
    static const char *const names[] = {
        [POD_RUN_SANDBOX] = "run-sandbox",
        [POD_STOP_SANDBOX] = "stop-sandbox",
        [POD_REMOVE_SANDBOX] = "remove-sandbox",
        [POD_PULL] = "pull",
        [POD_CREATE] = "create",
        [POD_START] = "start",
        [POD_STOP] = "stop",
        [POD_REMOVE] = "remove",
        [POD_RESIZE_CGROUP] = "resize-cgroup",
        [POD_RESIZE] = "resize",
        [POD_REMOVE_VOLUMES] = "remove-volumes",
        [POD_UNMOUNT] = "unmount",
        [POD_REMOVE_TRACES] = "remove-traces",
        [POD_DONE] = "done",
    };
    for (size_t i = 0; i < plan->actions_len; i++) {
        const pod_action_t *a = &plan->actions[i];
        text_add(out, names[a->kind]);
        if (a->kind == POD_RUN_SANDBOX) text_addf(out, " #%u", a->attempt);
        if (a->kind == POD_PULL || a->kind == POD_START || a->kind == POD_RESIZE)
            text_addf(out, " member=%zu", a->member);
        if (a->kind == POD_CREATE)
            text_addf(out, " member=%zu #%u in %s", a->member, a->attempt, a->id);
        else if (a->id)
            text_addf(out, " %s", a->id);
        if (a->kind == POD_STOP)
            text_addf(out, " grace=%llds \"%s\"", (long long)a->grace_s, a->text);
        if (a->only_hook) text_add(out, " only the hook");
        text_addc(out, '\n');
    }
    if (plan->wake_ms != INT64_MAX) text_addf(out, "wake at %lld\n", (long long)plan->wake_ms);
}
