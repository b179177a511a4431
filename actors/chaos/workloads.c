#include "actors/chaos/workloads.h"
#include "actors/chaos/experiment_plan.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/msg.h"

static int64_t number_at(const ProtobufCMessage *object, const char *path, int64_t fallback) {
    int64_t number = 0;
    return msg_int_at(object, path, &number) ? number : fallback;
}

static bool is_daemon_set(const ProtobufCMessage *workload) {
    return workload->descriptor == &apps__daemon_set__descriptor;
}

static int64_t workload_wanted_pods(const ProtobufCMessage *workload) {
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

static bool workload_is_steady(arena_t *arena, const ProtobufCMessage *workload,
                               const char **ret_what) {
    return workload->descriptor == &apps__deployment__descriptor
               ? deployment_is_steady(arena, workload, ret_what)
               : set_is_steady(arena, workload, ret_what);
}

static const Meta__OwnerReference *owner_of(const ProtobufCMessage *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(pod);
    const Meta__OwnerReference *controller = object_controller(pod);
    return controller || !meta->n_ownerreferences ? controller : meta->ownerreferences[0];
}

size_t workloads_index_by_owner(const ProtobufCMessage *pod, const char *ret_keys[INDEX_KEYS_MAX]) {
    const Meta__OwnerReference *owner = owner_of(pod);
    ret_keys[0] = owner ? owner->uid : NULL;
    return ret_keys[0] != NULL;
}

// Counts the pods that are ready or have succeeded, and are not being deleted.
static int64_t count_sound_pods(const workloads_t *w, const char *owner_uid) {
    const records_t pods = informer_by(w->pods, WORKLOADS_BY_OWNER, owner_uid);
    int64_t count = 0;
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, pods.at[i]);
        if (!pod->status || pod->metadata->deletiontimestamp) continue;
        count += streq(or_empty(pod->status->phase), "Succeeded") ||
                 CONDITION_IS_TRUE(pod->status, "Ready");
    }
    return count;
}

bool workloads_are_steady(const workloads_t *w, arena_t *arena,
                          const Experiments__ExperimentCheck *check, const char **ret_what) {
    informer_t *const kinds[] = {w->deployments, w->stateful_sets, w->daemon_sets};
    const char *ns = !check || is_empty(check->namespace_) ? "default" : check->namespace_;
    for (size_t k = 0; k < LENGTH_OF(kinds); k++) {
        const record_t *named = check ? informer_get(kinds[k], ns, check->name) : NULL;
        if (named) return workload_is_steady(arena, named->object, ret_what);
        const records_t all = informer_all(kinds[k]);
        for (size_t i = 0; !check && i < all.len; i++)
            if (!workload_is_steady(arena, all.at[i]->object, ret_what)) return false;
    }
    if (check)
        *ret_what = arena_printf(arena, "there is no deployment, statefulset or daemonset %s/%s",
                                 ns, check->name);
    return !check;
}

// A Job may end or be replaced at any time, so it is not followed.
void workloads_note_owner(const workloads_t *w, const record_t *pod, hit_t *hit) {
    const Meta__OwnerReference *owner = owner_of(pod->object);
    if (!owner || !owner->uid || streq(or_empty(owner->apiversion), "batch/v1")) return;
    hit->owner_uid = str_dup(owner->uid);
    hit->owner_pods = count_sound_pods(w, owner->uid);
    if (streq(or_empty(owner->apiversion), "apps/v1"))
        hit->owner_key = str_printf("%s/%s", pod->namespace_, or_empty(owner->name));
}

// An owner may have been scaled down or replaced since its pod was hit.
bool workloads_have_pods_of(const workloads_t *w, const hit_t *hit) {
    informer_t *const kinds[] = {w->sets, w->stateful_sets, w->daemon_sets};
    const int64_t sound = count_sound_pods(w, hit->owner_uid);
    if (sound >= hit->owner_pods) return true;
    for (size_t k = 0; hit->owner_key && k < LENGTH_OF(kinds); k++) {
        const record_t *owner = informer_get_key(kinds[k], hit->owner_key);
        if (owner && streq(owner->uid, hit->owner_uid))
            return sound >= workload_wanted_pods(owner->object);
    }
    return hit->owner_key;
}

// A start time has whole seconds.
bool workloads_show_container_from(const workloads_t *w, const char *node, int64_t wall_ms) {
    const records_t pods = informer_all(w->pods);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = RECORD_AS(Core__Pod, pods.at[i]);
        if (!pod->status || pod_has_ended(pod) || !streq(or_empty(pod->spec->nodename), node))
            continue;
        for (size_t k = 0; k < pod->status->n_containerstatuses; k++) {
            const Core__ContainerState *state = pod->status->containerstatuses[k]->state;
            if (state && state->running &&
                time_wall_ms(state->running->startedat) + 1000 <= wall_ms)
                return true;
        }
    }
    return false;
}
