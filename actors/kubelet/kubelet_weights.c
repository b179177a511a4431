// kubelet_weights - sets the CPU weights of the cgroups of the classes Burstable and BestEffort.
//
// A Guaranteed pod competes with these two cgroups. So BestEffort gets the least weight, and
// Burstable the sum of the requests of its pods.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/base/log.h"

typedef struct {
    int64_t sent_shares; // for Burstable; 0: none
} kubelet_weights_t;

static int64_t burstable_shares(const kubelet_t *self) {
    int64_t cpu_milli = 0;
    size_t at = 0;
    for (const entry_t *e; (e = kubelet_next_entry(self, &at));) {
        const Core__Pod *pod = kubelet_running_pod(e);
        if (pod && streq(pod_running_qos_class(pod), "Burstable")) cpu_milli += e->use.cpu_milli;
    }
    return cpu_shares_of(cpu_milli);
}

static void settle(actor_t *me) {
    kubelet_t *self = actor_state(me);
    kubelet_weights_t *k = module_state(me, MODULE_WEIGHTS);
    if (!self->pods_changed || self->args.simulated) return;
    self->pods_changed = false;
    int64_t shares = burstable_shares(self);
    if (shares == k->sent_shares) return;
    k->sent_shares = shares;
    actor_ask(me, self->host_address,
              &class_cgroup_steps(&self->args, shares, actor_arena(me))->base,
              KUBELET_VOLUME_TIMEOUT_MS, module_tag(MODULE_WEIGHTS, 0));
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    kubelet_weights_t *k = module_state(me, MODULE_WEIGHTS);
    log_debug(actor_address(me), "set the CPU weights of the classes of pods: %s", failure->why);
    k->sent_shares = 0; // the next change of a pod sends them again
}

const module_t kubelet_weights_module = {.state_size = sizeof(kubelet_weights_t),
                                         .settle = settle,
                                         .on_failure = on_failure};
