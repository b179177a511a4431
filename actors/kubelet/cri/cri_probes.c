// cri_probes - runs the network probes of all pods, with a share for each namespace.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/cri/probe.h"

enum { PROBES_MAX = 2048, PROBES_RESERVE = 128 };
// A timeout runs in parts. A part that ends late does not count, because the thread was busy with
// other pods and could not serve the probe.
enum { PROBE_PARTS = 4, PROBE_LATE_MS = 100 };

typedef struct {
    probe_t probe;
    caller_t *caller;
    char *namespace_name;
    uint64_t id;
    int64_t part_ms;
    int parts_ended;
} probing_t;

static void probing_end(actor_t *me, probing_t *probing, int fd, bool ok, const char *output) {
    runtime_t *self = actor_state(me);
    if (fd >= 0) imap_remove(&self->probes, (uint64_t)fd);
    actor_timer_cancel(me, TAG_PROBE + probing->id);
    Node__ProbeReply reply = {.base.descriptor = &node__probe_reply__descriptor,
                              .ok = ok,
                              .output = output,
                              .status_code = probing->probe.status_code};
    caller_reply(me, &probing->caller, &reply.base);
    probe_done(&probing->probe);
    shares_change(&self->probe_shares, probing->namespace_name, 1, 0);
    free(probing->namespace_name);
    free(probing);
}

void cri_probes_on_request(actor_t *me, const message_t *msg, const void *body) {
    runtime_t *self = actor_state(me);
    const Node__Probe *what = body;
    CLEANUP(free_charp) char *name = pod_address_namespace(msg->from);
    if (!shares_has_room(&self->probe_shares, name, call_queue_rank(name), 1)) {
        actor_fail(me, msg, ERR_OVERLOADED, "this namespace has too many probes at once");
        return;
    }
    shares_change(&self->probe_shares, name, 0, 1);
    probing_t *probing = NEW(probing_t);
    probing->namespace_name = x_steal(&name);
    probing->caller = actor_keep_caller(me, msg);
    probing->id = self->probe_next++;
    if (!probe_start(&probing->probe, what)) {
        probing_end(me, probing, -1, probing->probe.ok, probing->probe.output);
        return;
    }
    imap_put(&self->probes, (uint64_t)probing->probe.fd, probing);
    actor_watch_fd(me, probing->probe.fd, probe_events(&probing->probe));
    probing->part_ms = (what->timeout_ms > 0 ? what->timeout_ms : CALL_TIMEOUT_MS) / PROBE_PARTS;
    actor_timer(me, TAG_PROBE + probing->id, probing->part_ms);
}

void cri_probes_on_timer(actor_t *me, uint64_t id) {
    runtime_t *self = actor_state(me);
    size_t at = 0;
    uint64_t fd;
    void *value;
    while (imap_next(&self->probes, &at, &fd, &value)) {
        probing_t *probing = value;
        if (probing->id != id) continue;
        probing->parts_ended += actor_late_ms(me) < PROBE_LATE_MS;
        if (probing->parts_ended < PROBE_PARTS)
            return actor_timer(me, TAG_PROBE + id, probing->part_ms);
        actor_unwatch_fd(me, (int)fd);
        probe_time_out(&probing->probe);
        probing_end(me, probing, (int)fd, false, probing->probe.output);
        return;
    }
}

void cri_probes_on_fd(actor_t *me, int fd, uint32_t events) {
    runtime_t *self = actor_state(me);
    probing_t *probing = imap_get(&self->probes, (uint64_t)fd);
    // A probe closes its descriptor when it is over or redirected, so it leaves the loop first.
    actor_unwatch_fd(me, fd);
    imap_remove(&self->probes, (uint64_t)fd);
    if (probe_on_fd(&probing->probe, events)) {
        probing_end(me, probing, -1, probing->probe.ok, or_empty(probing->probe.output));
        return;
    }
    imap_put(&self->probes, (uint64_t)probing->probe.fd, probing);
    actor_watch_fd(me, probing->probe.fd, probe_events(&probing->probe));
}

void cri_probes_init(actor_t *me) {
    runtime_t *self = actor_state(me);
    self->probe_shares = (shares_t){.max = PROBES_MAX, .reserve = PROBES_RESERVE};
}

void cri_probes_done(actor_t *me) {
    runtime_t *self = actor_state(me);
    size_t at = 0;
    uint64_t key;
    void *value;
    while (imap_next(&self->probes, &at, &key, &value)) {
        probing_t *probing = value;
        actor_unwatch_fd(me, probing->probe.fd);
        probe_done(&probing->probe);
        caller_drop(&probing->caller);
        free(probing->namespace_name);
        free(probing);
    }
    imap_done(&self->probes);
    shares_done(&self->probe_shares);
}
