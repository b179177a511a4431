#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/message/conditions.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/values/quantity.h"

#define ANNOTATION_MIRROR "kubernetes.io/config.mirror"

// ---- quality of service -------------------------------------------------------------------------
// Sums of one resource over all containers; an amount of zero counts as none.
typedef struct {
    bool any_request, any_limit;
    bool all_limited; // every container limits it
    __int128 requests, limits;
} qos_sum_t;

static __int128 amount_of(const void *entries, size_t len, const char *resource) {
    const char *text = quantity_entry_find(entries, len, resource);
    quantity_t q;
    return text && quantity_parse(text, &q) == ERR_OK ? q.nano : 0;
}

static void qos_add(qos_sum_t *sum, const Core__ResourceRequirements *r, const char *resource) {
    __int128 request = r ? amount_of(r->requests, r->n_requests, resource) : 0;
    __int128 limit = r ? amount_of(r->limits, r->n_limits, resource) : 0;
    sum->any_request |= request > 0;
    sum->any_limit |= limit > 0;
    sum->all_limited &= limit > 0;
    sum->requests += request;
    sum->limits += limit;
}

static const char *qos_class_of(const Core__PodSpec *spec, bool of_pod_level) {
    static const char *const resources[] = {"cpu", "memory"};
    bool guaranteed = true, any = false;
    for (size_t r = 0; r < LENGTH_OF(resources); r++) {
        qos_sum_t sum = {.all_limited = true};
        if (of_pod_level) qos_add(&sum, spec->resources, resources[r]);
        for (size_t i = 0; !of_pod_level && i < spec->n_containers; i++)
            qos_add(&sum, spec->containers[i]->resources, resources[r]);
        for (size_t i = 0; !of_pod_level && i < spec->n_initcontainers; i++)
            qos_add(&sum, spec->initcontainers[i]->resources, resources[r]);
        any |= sum.any_request || sum.any_limit;
        guaranteed &= sum.all_limited && sum.any_limit && sum.requests == sum.limits;
    }
    if (!any) return "BestEffort";
    return guaranteed ? "Guaranteed" : "Burstable";
}

const char *pod_qos_class(const Core__PodSpec *spec) {
    return qos_class_of(spec, pod_level_is_set(spec));
}

const char *pod_containers_qos_class(const Core__PodSpec *spec) {
    return qos_class_of(spec, false);
}

// ---- state --------------------------------------------------------------------------------------
const Core__PodCondition *pod_condition(const Core__Pod *pod, const char *type) {
    return CONDITION_OF(pod->status, type);
}

bool pod_has_started(const Core__Pod *pod) {
    return pod->status &&
           (!is_empty(pod->status->podip) || streq(or_empty(pod->status->phase), "Running"));
}

bool pod_has_ended(const Core__Pod *pod) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    return streq(phase, "Succeeded") || streq(phase, "Failed");
}

const Core__NodeCondition *node_condition(const Core__NodeStatus *status, const char *type) {
    return CONDITION_OF(status, type);
}

bool node_is_restarting(const Core__NodeStatus *status) {
    return node_is_ready(status) &&
           streq(or_empty(node_condition(status, "Ready")->reason), NODE_REASON_RESTARTING);
}

bool node_is_ready(const Core__NodeStatus *status) {
    const Core__NodeCondition *ready = node_condition(status, "Ready");
    return ready && streq(or_empty(ready->status), "True");
}

const char *pod_uid_on_node(const ProtobufCMessage *obj) {
    const char *static_uid = object_annotation(obj, ANNOTATION_MIRROR);
    return static_uid ? static_uid : or_empty(object_meta_read(obj)->uid);
}

bool pod_is_mirror(const ProtobufCMessage *obj) {
    return object_annotation(obj, ANNOTATION_MIRROR) != NULL;
}

bool container_is_sidecar(const Core__Container *init_container) {
    return streq(or_empty(init_container->restartpolicy), "Always");
}

bool pod_matches_service(const ProtobufCMessage *pod, const Core__ServiceSpec *spec) {
    for (size_t i = 0; i < spec->n_selector; i++) {
        const char *value = object_label(pod, or_empty(spec->selector[i]->key));
        if (!value || !streq(value, or_empty(spec->selector[i]->value))) return false;
    }
    return true;
}
