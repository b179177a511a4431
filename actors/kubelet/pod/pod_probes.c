// Startup, liveness and readiness probes of a pod's containers.
//
//     timer ─► request to runtime/NODE ─► success, failure ─► counted ─► ready, unhealthy
//                     ▲                 └► unknown ─► retried, then discarded ─► next period
//                     └───────────────────────────┘
//
// A container with a startup probe gets no other probe until that one has succeeded.
// While a new container refuses connections, it gets extra readiness probes, whose failures do not
// count. A startup probe has none: an earlier success would let the liveness probe kill earlier.
#include "actors/kubelet/pod/plan/sim_script.h"
#include "actors/kubelet/pod/pod_state.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "runtime/actor/metrics.h"
#include "runtime/base/utf8.h"
#include <strings.h>

enum {
    PERIOD_DEFAULT_S = 10,
    TIMEOUT_DEFAULT_S = 1,
    FAILURES_DEFAULT = 3,
    TRIES_MAX = 3, // of one probe, while the runtime fails
    RETRY_MS = 250,
    // The runtime reports a command that timed out. Without any report for this much longer the
    // runtime itself has failed.
    SLACK_MS = 5 * 1000,
    // A command that has succeeded may leave a child for a while. Kubernetes waits as long.
    CHILD_SLACK_MS = 120 * 1000,
    OUTPUT_MAX = 512,
    // The wait for an extra probe is this part of the container's age, within these bounds.
    EXTRA_AGE_PART = 8,
    EXTRA_MIN_MS = 20,
    EXTRA_MAX_MS = 1000,
    EXTRA_AGE_MAX_MS = 120 * 1000,
};
static const char *const probe_names[] = {
    [PROBE_STARTUP] = "Startup", [PROBE_LIVENESS] = "Liveness", [PROBE_READINESS] = "Readiness"};

static const Core__Probe *spec_of(const pod_member_t *m, probe_kind_t kind) {
    return kind == PROBE_STARTUP    ? m->spec->startupprobe
           : kind == PROBE_LIVENESS ? m->spec->livenessprobe
                                    : m->spec->readinessprobe;
}

static int64_t timeout_ms_of(const Core__Probe *probe) {
    return (int64_t)(probe->timeoutseconds > 0 ? probe->timeoutseconds : TIMEOUT_DEFAULT_S) * 1000;
}

static int64_t period_ms_of(const Core__Probe *probe) {
    return (int64_t)(probe->periodseconds > 0 ? probe->periodseconds : PERIOD_DEFAULT_S) * 1000;
}

static uint64_t tag_of(size_t member, probe_kind_t kind) {
    return POD_TAG_PROBE + member * 4 + kind;
}

// Returns the container to probe, or NULL. Readiness is still probed while a container stops.
static const pod_container_t *running(pod_t *self, actor_t *me, size_t member, probe_kind_t kind) {
    const pod_view_t view = pod_view_of(self, me);
    const pod_container_t *c = pod_newest(&view, &self->members.at[member]);
    if (c && self->containers_more.at[pod_container_at(self, c->id)].remains == POD_REMAINS_FOUND)
        return NULL;
    return pod_is_up(c) && (!c->stopping || kind == PROBE_READINESS) ? c : NULL;
}

static void arm(actor_t *me, size_t member, probe_kind_t kind, const pod_container_t *c) {
    pod_t *self = actor_state(me);
    const pod_member_t *m = &self->members.at[member];
    const Core__Probe *probe = spec_of(m, kind);
    probe_state_t *state = &self->more.at[member].probes[kind];
    if (!probe || (kind != PROBE_STARTUP && !m->started)) return;
    if (state->container && !streq(state->container, c->id)) {
        free(state->container);
        *state = (probe_state_t){0};
    }
    if (state->armed || (kind == PROBE_STARTUP && m->started)) return;
    bool first = !state->container;
    if (first) state->container = str_dup(c->id);
    int64_t delay_ms = state->wait_ms ? state->wait_ms : period_ms_of(probe);
    state->wait_ms = 0;
    if (first) {
        int64_t age_ms = actor_wall_ms(me) - c->started_ms; // below 0: the clock was set back
        delay_ms = (int64_t)probe->initialdelayseconds * 1000 - (age_ms > 0 ? age_ms : 0);
        if (delay_ms < 0) delay_ms = 0;
    }
    state->armed = true;
    actor_timer(me, tag_of(member, kind), delay_ms);
}

void pod_probes_arm(actor_t *me) {
    pod_t *self = actor_state(me);
    for (size_t i = 0; i < self->members.len; i++) {
        const Core__Container *spec = self->members.at[i].spec;
        if (!spec->startupprobe && !spec->livenessprobe && !spec->readinessprobe) continue;
        for (probe_kind_t kind = 0; kind < PROBE_KINDS; kind++) {
            const pod_container_t *c = running(self, me, i, kind);
            if (c) arm(me, i, kind, c);
        }
    }
}

// ---- requests ---------------------------------------------------------------------------------
static void set_http(Node__Probe *what, const Core__HTTPGetAction *get, arena_t *arena) {
    what->kind =
        streq(or_empty(get->scheme), "HTTPS") ? NODE__PROBE__KIND__HTTPS : NODE__PROBE__KIND__HTTP;
    what->path = is_empty(get->path) ? "/" : get->path;
    if (!is_empty(get->host)) what->host = get->host;
    what->headers = ARENA_ARRAY(arena, const char *, get->n_httpheaders + 1);
    for (size_t i = 0; i < get->n_httpheaders; i++) {
        const char *name = or_empty(get->httpheaders[i]->name),
                   *value = or_empty(get->httpheaders[i]->value);
        if (strcasecmp(name, "Host") != 0)
            what->headers[what->n_headers++] = arena_printf(arena, "%s: %s", name, value);
        else if (is_empty(what->host_header)) // of several the first one counts
            what->host_header = value;
    }
}

Node__Probe pod_http_probe(const pod_scene_t *scene, const Core__Container *c,
                           const Core__HTTPGetAction *get, int64_t timeout_ms, arena_t *arena) {
    Node__Probe what = {.base.descriptor = &node__probe__descriptor,
                        .host = scene->pod_ip,
                        .port = container_port(c, get->port),
                        .timeout_ms = timeout_ms};
    set_http(&what, get, arena);
    return what;
}

static void ask_network(actor_t *me, const op_t *op, const pod_member_t *m,
                        const Core__ProbeHandler *h, int64_t timeout_ms) {
    pod_t *self = actor_state(me);
    pod_scene_t scene = pod_scene_of(self, me);
    Node__Probe what = {.base.descriptor = &node__probe__descriptor,
                        .kind = NODE__PROBE__KIND__TCP,
                        .host = scene.pod_ip,
                        .timeout_ms = timeout_ms};
    if (h->httpget) {
        what = pod_http_probe(&scene, m->spec, h->httpget, timeout_ms, actor_arena(me));
    } else if (h->tcpsocket) {
        what.port = container_port(m->spec, h->tcpsocket->port);
        if (!is_empty(h->tcpsocket->host)) what.host = h->tcpsocket->host;
    } else if (h->grpc) {
        what.kind = NODE__PROBE__KIND__GRPC;
        what.port = (uint32_t)h->grpc->port;
        what.path = or_empty(h->grpc->service);
    }
    const Intstr__IntOrString *port = h->httpget     ? h->httpget->port
                                      : h->tcpsocket ? h->tcpsocket->port
                                                     : NULL;
    op_t refused;
    if (what.port || !port || !pod_take_op(self, POD_TAG_OP + op->number, &refused)) {
        pod_ask_runtime(me, op, &what.base, timeout_ms + SLACK_MS);
        return;
    }
    pod_probe_heard(me, &refused, false,
                    arena_printf(actor_arena(me), "the container has no port \"%s\"",
                                 or_empty(port->strval)));
    pod_op_done(&refused);
}

// Returns true if the annotations of a simulated pod have made the probe fail.
static bool fails_by_script(actor_t *me, const op_t *op, const pod_member_t *m,
                            const pod_container_t *c) {
    static const sim_failure_t failures[PROBE_KINDS] = {[PROBE_STARTUP] = SIM_FAILURE_STARTUP,
                                                        [PROBE_LIVENESS] = SIM_FAILURE_LIVENESS,
                                                        [PROBE_READINESS] = SIM_FAILURE_READINESS};
    pod_t *self = actor_state(me);
    sim_script_t script;
    why_t why;
    op_t taken;
    if (!self->args->kubelet->simulated) return false;
    const char *output =
        sim_script_read(self->pod, m->spec, &script, &why)
            ? why.text
            : sim_script_probe(&script, failures[op->probe], actor_wall_ms(me) - c->started_ms);
    if (!output || !pod_take_op(self, POD_TAG_OP + op->number, &taken)) return false;
    pod_probe_heard(me, &taken, false, output);
    pod_op_done(&taken);
    return true;
}

void pod_probe_due(actor_t *me, uint64_t tag) {
    pod_t *self = actor_state(me);
    size_t member = (tag - POD_TAG_PROBE) / 4;
    probe_kind_t kind = (probe_kind_t)((tag - POD_TAG_PROBE) % 4);
    if (member >= self->members.len) return;
    const pod_member_t *m = &self->members.at[member];
    probe_state_t *state = &self->more.at[member].probes[kind];
    const Core__Probe *probe = spec_of(m, kind);
    const pod_container_t *c = running(self, me, member, kind);
    state->armed = false;
    if (!c || !probe || !probe->handler || state->asked ||
        !streq(or_empty(state->container), c->id))
        return;
    state->asked = state->armed = true;
    op_t *op = pod_op(self, OP_PROBE, c->id, self->more.at[member].name);
    op->probe = (int)kind;
    op->began_ms = actor_now_ms(me);
    int64_t timeout_ms = timeout_ms_of(probe);
    if (fails_by_script(me, op, m, c)) return;
    if (!probe->handler->exec) {
        ask_network(me, op, m, probe->handler, timeout_ms);
        return;
    }
    Cri__ExecSyncRequest request = {.base.descriptor = &cri__exec_sync_request__descriptor,
                                    .container_id = op->id,
                                    .n_cmd = probe->handler->exec->n_command,
                                    .cmd = probe->handler->exec->command,
                                    .timeout = timeout_ms / 1000};
    pod_ask_runtime(me, op, &request.base,
                    timeout_ms + (state->has_hung ? CHILD_SLACK_MS : SLACK_MS));
}

// ---- the page /metrics/probes -----------------------------------------------------------------
static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    static const char *const results[PROBE_RESULTS] = {"successful", "failed", "unknown"};
    const pod_t *self = actor_state(me);
    arena_t *arena = sink->arena;
    if (metrics_is_of_cluster(sink)) return;
    const char *of_pod = arena_printf(arena, "namespace=\"%s\",pod=\"%s\",pod_uid=\"%s\"",
                                      metrics_escape(arena, self->record->namespace_),
                                      metrics_escape(arena, self->record->name),
                                      metrics_escape(arena, self->args->uid));
    for (size_t i = 0; i < self->more.len; i++) {
        const member_more_t *more = &self->more.at[i];
        for (size_t n = 0; n < (size_t)PROBE_KINDS * PROBE_RESULTS; n++) {
            size_t kind = n / PROBE_RESULTS, result = n % PROBE_RESULTS;
            if (!more->probe_results[kind][result]) continue;
            const char *labels =
                arena_printf(arena, "container=\"%s\",%s,probe_type=\"%s\",result=\"%s\"",
                             metrics_escape(arena, more->name), of_pod, probe_names[kind],
                             results[result]);
            metrics_add_counter(sink, "prober_probe_total", labels,
                                more->probe_results[kind][result]);
        }
    }
}

static void count_result(actor_t *me, size_t member, probe_kind_t kind, size_t result) {
    pod_t *self = actor_state(me);
    self->more.at[member].probe_results[kind][result]++;
    metrics_set_collector(me, collect_metrics);
}

// ---- results ----------------------------------------------------------------------------------
static void succeeded(pod_t *self, size_t member, probe_kind_t kind) {
    if (kind == PROBE_READINESS) self->members.at[member].ready = true;
    if (kind == PROBE_STARTUP) self->members.at[member].started = true;
}

static void failed(pod_t *self, size_t member, probe_kind_t kind) {
    member_more_t *more = &self->more.at[member];
    if (kind == PROBE_READINESS) {
        self->members.at[member].ready = false;
        return;
    }
    free(more->unhealthy_id);
    more->unhealthy_id = str_dup(more->probes[kind].container);
    more->unhealthy_probe = kind == PROBE_STARTUP ? "startup" : "liveness";
}

// The state that the answer is about; NULL: it is outdated.
static probe_state_t *answered(pod_t *self, const op_t *op, size_t *ret_member) {
    size_t member = pod_member_at(self, op->member);
    if (member == SIZE_MAX) return NULL;
    probe_state_t *state = &self->more.at[member].probes[op->probe];
    // The timer of the next container is running: it holds that one's initial delay.
    if (!streq(or_empty(state->container), op->id)) return NULL;
    state->asked = state->armed = false;
    *ret_member = member;
    return spec_of(&self->members.at[member], (probe_kind_t)op->probe) ? state : NULL;
}

// A pod that a backup has frozen cannot answer.
static bool was_frozen(actor_t *me, const op_t *op) {
    const pod_t *self = actor_state(me);
    const kubelet_args_t *args = self->args->kubelet;
    return !args->simulated &&
           pod_freeze_was_recent(args->run_dir, or_empty(self->pod->metadata->uid),
                                 actor_now_ms(me) - op->began_ms);
}

// Plans the next readiness probe after a failure. Returns false if the failed one was an extra.
static bool plan_after_failure(actor_t *me, size_t member, const op_t *op, const char *output) {
    pod_t *self = actor_state(me);
    const probe_kind_t kind = PROBE_READINESS;
    probe_state_t *state = &self->more.at[member].probes[kind];
    const Core__Probe *probe = spec_of(&self->members.at[member], kind);
    const pod_container_t *c = running(self, me, member, kind);
    const int64_t now_ms = actor_now_ms(me), age_ms = c ? actor_wall_ms(me) - c->started_ms : 0;
    const bool is_regular = op->began_ms >= state->regular_ms;
    if (is_regular) state->regular_ms = now_ms + period_ms_of(probe);
    state->has_listened |= probe->handler->exec ||
                           age_ms > EXTRA_AGE_MAX_MS || !has_suffix(output, "connection refused");
    int64_t extra_ms = age_ms / EXTRA_AGE_PART;
    if (extra_ms < EXTRA_MIN_MS) extra_ms = EXTRA_MIN_MS;
    if (extra_ms > EXTRA_MAX_MS) extra_ms = EXTRA_MAX_MS;
    state->wait_ms = state->regular_ms > now_ms ? state->regular_ms - now_ms : 1;
    if (!state->has_listened && extra_ms < state->wait_ms) state->wait_ms = extra_ms;
    return is_regular;
}

void pod_probe_heard(actor_t *me, const op_t *op, bool ok, const char *output) {
    pod_t *self = actor_state(me);
    size_t member;
    probe_kind_t kind = (probe_kind_t)op->probe;
    probe_state_t *state = answered(self, op, &member);
    if (!state || (!ok && was_frozen(me, op))) return;
    const Core__Probe *probe = spec_of(&self->members.at[member], kind);
    state->tries = 0;
    state->has_hung = false;
    state->has_listened |= ok;
    if (!ok && kind == PROBE_READINESS && !plan_after_failure(me, member, op, output)) return;
    if (ok) state->regular_ms = 0;
    count_result(me, member, kind, ok ? PROBE_SUCCESSFUL : PROBE_FAILED);
    state->successes = ok ? state->successes + 1 : 0;
    state->failures = ok ? 0 : state->failures + 1;
    int enough = ok ? (probe->successthreshold > 0 ? probe->successthreshold : 1)
                    : (probe->failurethreshold > 0 ? probe->failurethreshold : FAILURES_DEFAULT);
    if (!ok)
        pod_event(me, op->member, "Warning", "Unhealthy", "%s probe failed: %.*s",
                  probe_names[kind], (int)utf8_cut(output, OUTPUT_MAX), output);
    if (ok && state->successes >= enough) succeeded(self, member, kind);
    if (!ok && state->failures >= enough) failed(self, member, kind);
}

void pod_probe_answered(actor_t *me, const op_t *op, const Node__ProbeReply *reply) {
    if (reply->ok && !is_empty(reply->output))
        pod_event(me, op->member, "Warning", "ProbeWarning", "%s probe warning: %s",
                  probe_names[op->probe], reply->output);
    pod_probe_heard(me, op, reply->ok, reply->output);
}

// containerd does not answer while a child of the command keeps its output open. That looks like a
// runtime that hangs, so the probe is repeated as soon as the runtime answers another call.
static void check_runtime(actor_t *me, const op_t *probe, probe_state_t *state) {
    state->asked = state->armed = true;
    op_t *op = pod_op(actor_state(me), OP_PROBE_CHECK, probe->id, probe->member);
    op->probe = probe->probe;
    Cri__ContainerStatusRequest request = {.base.descriptor =
                                               &cri__container_status_request__descriptor,
                                           .container_id = op->id};
    pod_ask_runtime(me, op, &request.base, SLACK_MS);
}

void pod_probe_checked(actor_t *me, const op_t *op) {
    size_t member;
    probe_state_t *state = answered(actor_state(me), op, &member);
    if (!state) return;
    state->has_hung = state->armed = true;
    actor_timer(me, tag_of(member, (probe_kind_t)op->probe), RETRY_MS);
}

void pod_probe_failed(actor_t *me, const op_t *op, err_t err, const char *why) {
    pod_t *self = actor_state(me);
    size_t member;
    probe_kind_t kind = (probe_kind_t)op->probe;
    probe_state_t *state = answered(self, op, &member);
    if (!state || was_frozen(me, op)) return;
    const Core__Probe *probe = spec_of(&self->members.at[member], kind);
    if (op->kind == OP_PROBE && err == ERR_TIMEOUT && probe->handler->exec) {
        bool is_reported = actor_now_ms(me) - op->began_ms < timeout_ms_of(probe) + SLACK_MS / 2;
        if (!is_reported && !state->has_hung) {
            check_runtime(me, op, state);
            return;
        }
        text_t command = {.arena = actor_arena(me)};
        for (size_t i = 0; i < probe->handler->exec->n_command; i++)
            text_addf(&command, "%s%s", i ? " " : "", probe->handler->exec->command[i]);
        pod_probe_heard(me, op, false,
                        arena_printf(actor_arena(me),
                                     "command timed out: \"%.*s\" timed out after %llds",
                                     OUTPUT_MAX / 2, text_str(&command),
                                     (long long)timeout_ms_of(probe) / 1000));
        return;
    }
    // The runtime failed, which tells nothing about the container.
    state->has_hung = false;
    if (++state->tries < TRIES_MAX) {
        state->armed = true;
        actor_timer(me, tag_of(member, kind), RETRY_MS);
        return;
    }
    state->tries = 0;
    count_result(me, member, kind, PROBE_UNKNOWN);
    pod_event(me, op->member, "Warning", "Unhealthy",
              "%s probe errored and resulted in unknown state: %s", probe_names[kind], why);
}
