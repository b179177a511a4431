#include "actors/chaos/workloads.h"
#include "actors/chaos/experiment_plan.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"

static int64_t number_at(const ProtobufCMessage *object, const char *path, int64_t fallback) {
    int64_t number = 0;
    return msg_int_at(object, path, &number) ? number : fallback;
}

static bool is_daemon_set(const ProtobufCMessage *workload) {
    return workload->descriptor == &apps__daemon_set__descriptor;
}

int64_t workload_wanted_pods(const ProtobufCMessage *workload) {
    return is_daemon_set(workload) ? number_at(workload, "status.desiredNumberScheduled", 0)
                                   : number_at(workload, "spec.replicas", 1);
}

// Their rollouts may stop halfway on purpose, so only ready pods count.
static bool set_is_steady(arena_t *arena, const ProtobufCMessage *set, const char **ret_what) {
    const Meta__ObjectMeta *meta = object_meta_read(set);
    const int64_t wanted = workload_wanted_pods(set);
    const int64_t ready =
        number_at(set, is_daemon_set(set) ? "status.numberReady" : "status.readyReplicas", 0);
    const bool is_seen = number_at(set, "status.observedGeneration", 0) >= meta->generation;
    if (is_seen && ready >= wanted) return true;
    *ret_what = arena_printf(arena, "%s %s/%s: %lld of %lld pods are ready%s",
                             is_daemon_set(set) ? "daemonset" : "statefulset",
                             or_empty(meta->namespace_), or_empty(meta->name), (long long)ready,
                             (long long)wanted, is_seen ? "" : ", its newest spec is not seen");
    return false;
}

bool workload_is_steady(arena_t *arena, const ProtobufCMessage *workload, const char **ret_what) {
    return workload->descriptor == &apps__deployment__descriptor
               ? deployment_is_steady(arena, workload, ret_what)
               : set_is_steady(arena, workload, ret_what);
}

int64_t workload_count_sound_pods(records_t pods) {
    int64_t count = 0;
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, pods.at[i]);
        if (!pod->status) continue;
        count += streq(or_empty(pod->status->phase), "Succeeded") ||
                 (!pod->metadata->deletiontimestamp && CONDITION_IS_TRUE(pod->status, "Ready"));
    }
    return count;
}
