// pod_node - the admission plugins that read the Node of a pod.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/base/str_list.h"

static const Core__Node *node_of(const deciding_t *d) {
    const Core__PodSpec *spec = ((const Core__Pod *)d->obj)->spec;
    return spec && !is_empty(spec->nodename) ? decide_find(d, &node_kind, "", spec->nodename)
                                             : NULL;
}

// ---- PodTopologyLabels --------------------------------------------------------------------------
// A pod can then read its zone through the downward API.
bool pod_node_copy_topology(deciding_t *d) {
    static const char *const keys[] = {"topology.kubernetes.io/region",
                                       "topology.kubernetes.io/zone"};
    if (d->change != CHANGE_BIND && !plugin_new_pod(d)) return true;
    const Core__Node *node = node_of(d);
    for (size_t i = 0; node && i < LENGTH_OF(keys); i++) {
        const char *value = object_label(&node->base, keys[i]);
        if (value) object_set_label(d->arena, d->obj, keys[i], value);
    }
    return true;
}

// ---- NodeDeclaredFeatureValidator ---------------------------------------------------------------
static bool same_resources(const Core__ResourceRequirements *a,
                           const Core__ResourceRequirements *b) {
    return msg_equal(a ? &a->base : NULL, b ? &b->base : NULL);
}

static bool resizes_init_container(const Core__PodSpec *spec, const Core__PodSpec *old) {
    for (size_t i = 0; i < old->n_initcontainers && i < spec->n_initcontainers; i++)
        if (!container_is_sidecar(old->initcontainers[i]) &&
            !same_resources(old->initcontainers[i]->resources, spec->initcontainers[i]->resources))
            return true;
    return false;
}

static bool require_feature(deciding_t *d, const char *feature) {
    const Core__Node *node = node_of(d);
    const Core__NodeStatus *status = node ? node->status : NULL;
    if (!node ||
        (status && str_list_has(status->declaredfeatures, status->n_declaredfeatures, feature)))
        return true;
    return plugin_forbid(
        d, arena_printf(d->arena,
                        "pod update requires features %s which are not available on node \"%s\"",
                        feature, node->metadata->name));
}

// A node that does not declare the feature would ignore these changes.
bool pod_node_check_features(deciding_t *d) {
    if (!plugin_is_resize(d)) return true;
    const Core__PodSpec *spec = ((Core__Pod *)d->obj)->spec, *old = ((Core__Pod *)d->old)->spec;
    return (same_resources(spec->resources, old->resources) ||
            require_feature(d, "InPlacePodLevelResourcesVerticalScaling")) &&
           (!resizes_init_container(spec, old) ||
            require_feature(d, "InPlacePodVerticalScalingInitContainers"));
}

// ---- PodResizeValidator -------------------------------------------------------------------------
static void add_excess(const quantities_t *requests, const quantities_t *room, const char *name,
                       text_t *out) {
    const quantities_item_t *wanted = quantities_find(requests, name);
    const quantities_item_t *there = quantities_find(room, name);
    int64_t unit = streq(name, "cpu") ? 1 : 1000;
    if (!wanted || !there || quantity_milli(wanted->q) <= quantity_milli(there->q)) return;
    text_addf(out, "%s%s, requested: %lld, allocatable: %lld", out->len ? "; " : "", name,
              (long long)(quantity_milli(wanted->q) / unit),
              (long long)(quantity_milli(there->q) / unit));
}

bool pod_node_check_room(deciding_t *d) {
    if (!plugin_is_resize(d)) return true;
    const Core__PodSpec *spec = ((Core__Pod *)d->obj)->spec, *old = ((Core__Pod *)d->old)->spec;
    const Core__Node *node = node_of(d);
    if (is_empty(spec->nodename) || msg_equal(&spec->base, &old->base)) return true;
    if (!node)
        return plugin_forbid(d, arena_printf(d->arena, "node \"%s\" not found", spec->nodename));
    if (!node->status) return true;
    quantities_t requests = pod_requests(d->arena, spec);
    quantities_t room =
        quantities_read(d->arena, node->status->allocatable, node->status->n_allocatable);
    text_t excess = {.arena = d->arena};
    add_excess(&requests, &room, "cpu", &excess);
    add_excess(&requests, &room, "memory", &excess);
    if (!excess.len) return true;
    plugin_forbid(d, arena_printf(d->arena, "node didn't have enough allocatable resources: %s",
                                  text_str(&excess)));
    Meta__StatusCause *cause = MSG_NEW(d->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->reason = "NodeCapacity";
    d->out->status->details->causes = arena_dup(d->arena, &cause, sizeof(void *));
    d->out->status->details->n_causes = 1;
    return false;
}
