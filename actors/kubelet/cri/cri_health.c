// cri_health - polls the state of containerd, and has it repaired or replaced when it is not sound.
#include "actors/kubelet/cri/cri_state.h"
#include "actors/kubelet/network/cni_cache.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/shared/host/needed_disks.h"
#include "cri/cri.pb-c.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/backoff.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <signal.h>
#include <sys/pidfd.h>

enum {
    STATUS_LATER_MS = 30 * 1000,
    HUNG_CALLS = 4, // so many calls for its state in a row have timed out
    REPAIR_AGAIN_MS = 5000,
};
static const backoff_t status_backoff = {.first_ms = STATUS_SOON_MS, .max_ms = 2000};
#define HANGS "containerd hangs: it has not answered for 10 s"

// Containers do not depend on containerd, so one that hangs is replaced.
static void count_timeout(actor_t *me, err_t err) {
    runtime_t *self = actor_state(me);
    self->timeouts = err == ERR_TIMEOUT ? self->timeouts + 1 : 0;
    if (self->timeouts) cri_report_state(me, false, false, HANGS);
    if (self->timeouts < HUNG_CALLS || self->pidfd < 0) return;
    log_warn(actor_address(me), "containerd (pid %d) has not answered for %d s: it is killed",
             (int)self->pid, HUNG_CALLS * CALL_TIMEOUT_MS / 1000);
    (void)pidfd_send_signal(self->pidfd, SIGKILL, NULL, 0);
    self->timeouts = 0;
}

// A containerd that cannot open a database may go on running, and even report that it is ready.
void cri_health_try_repair(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (containerd_repair_is_due(&self->repair, me))
        cri_daemon_restart(me, "containerd cannot read its state");
    else if (self->repair.is_damaged)
        actor_timer(me, TAG_REPAIR, REPAIR_AGAIN_MS);
    if (self->repair.is_damaged || !self->state.ready)
        cri_report_state(me, false, false, "container runtime is down");
}

void cri_health_on_refusal(actor_t *me, const char *error) {
    runtime_t *self = actor_state(me);
    if (self->pidfd < 0) return; // it is not ours, or has exited
    containerd_repair_on_error(&self->repair, me, error);
    cri_health_try_repair(me);
}

bool cri_has_own_network(const runtime_t *self) {
    return is_empty(self->args->socket) && !self->machine.has_cni_plugin;
}

static address_places_t lease_places(const runtime_t *self) {
    return (address_places_t){.run_dir = self->args->run_dir,
                              .tasks = CONTAINERD_TASKS,
                              .cni_cache = CNI_CACHE_DIR,
                              .bridge = self->args->bridge};
}

void cri_health_repair_leases(actor_t *me) {
    runtime_t *self = actor_state(me);
    const address_places_t places = lease_places(self);
    if (cri_has_own_network(self)) address_leases_repair(&self->leases, &places);
}

static void sweep_leases(runtime_t *self) {
    if (!cri_has_own_network(self) || cri_calls_has_sandbox_start(self, self->swept_at_call))
        return;
    const address_places_t places = lease_places(self);
    address_leases_sweep(&self->leases, &places);
    self->swept_at_call = self->call_next;
}

static void repair_lost_files(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (self->pidfd < 0 || self->repair.is_damaged ||
        needed_disks_check_data(self->args->run_dir, self->args->data_dir, NULL))
        return;
    if (containerd_has_lost_files(self->args) ||
        containerd_repair_find_lost_layers(&self->repair, me))
        return cri_daemon_restart(me, LOST_FILES);
    cri_health_repair_leases(me);
    sweep_leases(self);
    if (!self->range || self->machine.has_cni_plugin) return;
    CLEANUP(free_charp) char *written = cni_range(self->args);
    why_t why;
    if ((!written || cni_has_other_mtu(self->args)) && cni_write(self->args, self->range, &why))
        log_warn(actor_address(me), "%s", why.text);
}

static void on_status(void *arg, const grpc_result_t *result) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    bool ready = false, network = false;
    count_timeout(me, result->err);
    const char *message = result->err == ERR_TIMEOUT ? HANGS : result->message;
    void *unpacked;
    if (!result->err && !msg_unpack(actor_arena(me), &cri__status_response__descriptor,
                                    result->body, &unpacked, NULL)) {
        const Cri__RuntimeStatus *status = ((const Cri__StatusResponse *)unpacked)->status;
        for (size_t i = 0; status && i < status->n_conditions; i++) {
            const Cri__RuntimeCondition *c = status->conditions[i];
            if (streq(c->type, "RuntimeReady")) ready = c->status;
            if (streq(c->type, "NetworkReady")) network = c->status;
            if (!c->status) message = c->message;
        }
    }
    if (ready && !network && self->machine.has_cni_plugin)
        message = arena_printf(actor_arena(me),
                               "podNetwork is none: install a CNI plugin, which writes its "
                               "configuration to " CNI_PLUGIN_CONF_DIR " (%s)",
                               or_empty(message));
    if (ready) repair_lost_files(me);
    if (self->registry) actor_set_warning(me, registry_find_hang(self->registry));
    ready &= !self->repair.is_damaged;
    if (!ready || !self->layers.is_checking) // else cri_calls_on_layers_checked asks again
        cri_report_state(me, ready, network && !self->is_restarting, or_empty(message));
    self->status_delay_ms = backoff_next_ms(status_backoff, self->status_delay_ms);
    const bool is_settled = ready && network && !map_len(&self->leases.unused);
    actor_timer(me, TAG_STATUS, is_settled ? STATUS_LATER_MS : self->status_delay_ms);
}

void cri_health_ask_status(actor_t *me) {
    runtime_t *self = actor_state(me);
    Cri__StatusRequest request = {.base.descriptor = &cri__status_request__descriptor};
    if (grpc_is_connected(self->grpc))
        (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/Status", &request.base,
                        CALL_TIMEOUT_MS, on_status, me);
}

// The stream of events ended and its connection did not: the state that follows names a new
// session, so that everybody looks again.
void cri_health_resubscribe(actor_t *me) {
    runtime_t *self = actor_state(me);
    if (!grpc_is_connected(self->grpc)) return;
    self->session++;
    cri_events_subscribe(me);
    layer_sync_schedule(&self->layers);
    cri_health_ask_status(me);
}

static void on_version(void *arg, const grpc_result_t *result) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    void *unpacked;
    count_timeout(me, result->err);
    if (result->err || msg_unpack(actor_arena(me), &cri__version_response__descriptor, result->body,
                                  &unpacked, NULL)) {
        if (result->err == ERR_UNHANDLED && !self->has_refused)
            cri_health_on_refusal(me, result->message);
        self->has_refused |= result->err == ERR_UNHANDLED;
        // CRI comes up a little after the socket does.
        actor_timer(me, TAG_STATUS, self->status_delay_ms);
        return;
    }
    const Cri__VersionResponse *v = unpacked;
    free(self->name);
    free(self->version);
    self->name = str_dup(v->runtime_name);
    self->version = str_dup(v->runtime_version);
    cri_shims_list(me);
    cri_health_ask_status(me);
}

void cri_health_ask_version(actor_t *me) {
    runtime_t *self = actor_state(me);
    Cri__VersionRequest request = {.base.descriptor = &cri__version_request__descriptor,
                                   .version = "v1"};
    (void)grpc_call(self->grpc, "/runtime.v1.RuntimeService/Version", &request.base,
                    CALL_TIMEOUT_MS, on_version, me);
}

void cri_health_on_connection(void *arg, bool connected) {
    actor_t *me = arg;
    runtime_t *self = actor_state(me);
    if (!connected) {
        unloaded_reset(&self->unloaded);
        cri_report_state(me, false, false, "container runtime is down");
        return;
    }
    self->session++;
    self->status_delay_ms = STATUS_SOON_MS;
    self->start_delay_ms = START_DELAY_FIRST_MS;
    actor_timer_cancel(me, TAG_EVENTS);
    // Subscribe first: what changes from here on is told, what was before is found by looking.
    cri_events_subscribe(me);
    self->has_refused = self->has_sandbox_image = false;
    layer_sync_check(&self->layers);
    cri_health_ask_version(me);
    outputs_open_all(&self->outputs, self->state_dir);
}
