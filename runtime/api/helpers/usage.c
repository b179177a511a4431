#include "runtime/api/helpers/usage.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/selector.h"
#include "runtime/format/number.h"

#define HUGEPAGES    "hugepages-"
#define CLASS_SUFFIX ".storageclass.storage.k8s.io/"
#define OLD_CLASS    "volume.beta.kubernetes.io/storage-class"

static bool is_pod(const kind_t *k) { return k->type == &core__pod__descriptor; }
static bool is_service(const kind_t *k) { return k->type == &core__service__descriptor; }
static bool is_claim(const kind_t *k) {
    return k->type == &core__persistent_volume_claim__descriptor;
}

// "count/pods", "count/deployments.apps".
static const char *count_name(arena_t *arena, const kind_t *k) {
    return arena_printf(arena, "count/%s", kind_qualified_plural(arena, k));
}

// Kinds whose bare plural is a resource, too, from before "count/".
static bool has_old_name(const kind_t *k) {
    static const char *const plurals[] = {"configmaps", "resourcequotas", "replicationcontrollers",
                                          "secrets",    "services",       "persistentvolumeclaims",
                                          NULL};
    return is_empty(k->group) && is_one_of(k->plural, plurals);
}

// ---- pods ---------------------------------------------------------------------------------------
static bool is_over(const Core__Pod *pod, int64_t now_wall_ms) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    if (pod_has_ended(pod)) return true;
    return meta->deletiontimestamp && meta->has_deletiongraceperiodseconds &&
           now_wall_ms > time_wall_ms(meta->deletiontimestamp) +
                             number_duration_ms(meta->deletiongraceperiodseconds);
}

static void add_as(quantities_t *to, const char *prefix, const quantities_item_t *amount) {
    quantities_add(to, arena_printf(to->arena, "%s%s", prefix, amount->name), amount->q,
                   amount->like);
}

static bool is_compute(const char *name) {
    static const char *const names[] = {"cpu", "memory", "ephemeral-storage", NULL};
    return is_one_of(name, names);
}

static void add_pod(quantities_t *to, const Core__Pod *pod, int64_t now_wall_ms) {
    if (!pod->spec || is_over(pod, now_wall_ms)) return;
    const Core__PodSpec *spec = pod_spec_in_use(to->arena, pod);
    quantities_t requests = pod_requests(to->arena, spec);
    quantities_t limits = pod_limits(to->arena, spec);
    quantities_add_count(to, "pods", 1);
    for (size_t i = 0; i < requests.len; i++) {
        const quantities_item_t *one = &requests.at[i];
        bool is_huge = has_prefix(one->name, HUGEPAGES);
        if (is_compute(one->name) || is_huge) add_as(to, "", one);
        if (is_compute(one->name) || is_huge || resource_may_be_devices(one->name))
            add_as(to, "requests.", one);
    }
    for (size_t i = 0; i < limits.len; i++)
        if (is_compute(limits.at[i].name)) add_as(to, "limits.", &limits.at[i]);
}

static bool is_device_request(const char *name) {
    return has_prefix(name, "requests.") && resource_may_be_devices(name + strlen("requests."));
}

static bool is_pod_resource(const char *name) {
    static const char *const prefixes[] = {"requests.", "limits.", ""};
    if (streq(name, "pods")) return true;
    for (size_t i = 0; i < LENGTH_OF(prefixes); i++)
        if (has_prefix(name, prefixes[i]) && is_compute(name + strlen(prefixes[i]))) return true;
    if (has_prefix(name, HUGEPAGES) || has_prefix(name, "requests." HUGEPAGES)) return true;
    return is_device_request(name);
}

// ---- services -----------------------------------------------------------------------------------
static int64_t node_ports(const Core__ServiceSpec *spec) {
    const char *type = or_empty(spec->type);
    bool balances = streq(type, "LoadBalancer");
    if (!balances && !streq(type, "NodePort")) return 0;
    if (!balances || !spec->has_allocateloadbalancernodeports ||
        spec->allocateloadbalancernodeports)
        return (int64_t)spec->n_ports;
    int64_t named = 0;
    for (size_t i = 0; i < spec->n_ports; i++) named += spec->ports[i]->nodeport != 0;
    return named;
}

static void add_service(quantities_t *to, const Core__Service *service) {
    if (!service->spec) return;
    quantities_add_count(to, "services.nodeports", node_ports(service->spec));
    quantities_add_count(to, "services.loadbalancers",
                         streq(or_empty(service->spec->type), "LoadBalancer"));
}

// ---- volume claims ------------------------------------------------------------------------------
static void add_claim(quantities_t *to, const Core__PersistentVolumeClaim *claim) {
    const Core__PersistentVolumeClaimSpec *spec = claim->spec;
    const char *class = object_annotation(&claim->base, OLD_CLASS);
    if (!class && spec) class = spec->storageclassname;
    const char *prefix = is_empty(class) ? NULL : arena_printf(to->arena, "%s" CLASS_SUFFIX, class);
    if (prefix)
        quantities_add_count(to, arena_printf(to->arena, "%spersistentvolumeclaims", prefix), 1);
    if (!spec || !spec->resources) return;
    quantities_t requests =
        quantities_read(to->arena, spec->resources->requests, spec->resources->n_requests);
    const quantities_item_t *storage = quantities_find(&requests, "storage");
    if (!storage) return;
    add_as(to, "requests.", storage);
    if (prefix) add_as(to, arena_printf(to->arena, "%srequests.", prefix), storage);
}

// ---- all kinds ----------------------------------------------------------------------------------
quantities_t usage_of(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                      int64_t now_wall_ms) {
    quantities_t usage = {.arena = arena};
    quantities_add_count(&usage, count_name(arena, k), 1);
    if (has_old_name(k)) quantities_add_count(&usage, k->plural, 1);
    if (is_pod(k)) add_pod(&usage, (const Core__Pod *)obj, now_wall_ms);
    if (is_service(k)) add_service(&usage, (const Core__Service *)obj);
    if (is_claim(k)) add_claim(&usage, (const Core__PersistentVolumeClaim *)obj);
    return usage;
}

static bool is_count_of(const kind_t *k, const char *resource) {
    if (!has_prefix(resource, "count/")) return false;
    const char *name = resource + strlen("count/");
    size_t len = strlen(k->plural);
    if (strncmp(name, k->plural, len) != 0) return false;
    return is_empty(k->group) ? !name[len] : name[len] == '.' && streq(name + len + 1, k->group);
}

bool usage_has_resource(const kind_t *k, const char *resource) {
    if (is_count_of(k, resource)) return true;
    if (has_old_name(k) && streq(resource, k->plural)) return true;
    if (is_pod(k)) return is_pod_resource(resource);
    if (k == &resourceclaim_kind)
        return has_suffix(resource, USAGE_DEVICES_SUFFIX) || is_device_request(resource);
    if (is_service(k)) return has_prefix(resource, "services.");
    return is_claim(k) && (streq(resource, "requests.storage") || strstr(resource, CLASS_SUFFIX));
}

bool usage_is_limited(const Core__ResourceQuota *quota, const kind_t *k) {
    const Core__ResourceQuotaStatus *status = quota->status;
    for (size_t i = 0; status && i < status->n_hard; i++)
        if (usage_has_resource(k, or_empty(status->hard[i]->key))) return true;
    return false;
}

// ---- scopes -------------------------------------------------------------------------------------
static bool term_leaves(const Core__PodAffinityTerm *term) {
    return term && (term->n_namespaces || term->namespaceselector);
}

static bool terms_leave(Core__PodAffinityTerm *const *required, size_t required_len,
                        Core__WeightedPodAffinityTerm *const *preferred, size_t preferred_len) {
    for (size_t i = 0; i < required_len; i++)
        if (term_leaves(required[i])) return true;
    for (size_t i = 0; i < preferred_len; i++)
        if (term_leaves(preferred[i]->podaffinityterm)) return true;
    return false;
}

// Is it kept near, or away from, pods of other namespaces?
static bool crosses_namespaces(const Core__PodSpec *spec) {
    const Core__PodAffinity *with = spec->affinity ? spec->affinity->podaffinity : NULL;
    const Core__PodAntiAffinity *apart = spec->affinity ? spec->affinity->podantiaffinity : NULL;
#define TERMS(a)                                               \
    (a)->requiredduringschedulingignoredduringexecution,       \
        (a)->n_requiredduringschedulingignoredduringexecution, \
        (a)->preferredduringschedulingignoredduringexecution,  \
        (a)->n_preferredduringschedulingignoredduringexecution
    return (with && terms_leave(TERMS(with))) || (apart && terms_leave(TERMS(apart)));
#undef TERMS
}

static bool matches_class(const Core__ScopedResourceSelectorRequirement *r, const char *class) {
    const char *operator = or_empty(r->operator_);
    bool has_class = !is_empty(class);
    if (streq(operator, "Exists")) return has_class;
    if (streq(operator, "DoesNotExist")) return !has_class;
    if (streq(operator, "In")) return has_class && REPEATED_HAS(r, values, class);
    return !has_class || !REPEATED_HAS(r, values, class); // NotIn
}

static bool claim_in_scope(const Core__ScopedResourceSelectorRequirement *r,
                           const Core__PersistentVolumeClaim *claim) {
    const char *names[CLAIM_ATTRIBUTE_CLASSES_MAX];
    size_t len = claim_attribute_classes(claim, names);
    bool matches = !len && matches_class(r, NULL);
    for (size_t i = 0; i < len; i++) matches |= matches_class(r, names[i]);
    return matches && streq(or_empty(r->scopename), "VolumeAttributesClass");
}

static bool in_scope(const Core__ScopedResourceSelectorRequirement *r,
                     const ProtobufCMessage *obj) {
    if (obj->descriptor == &core__persistent_volume_claim__descriptor)
        return claim_in_scope(r, (const Core__PersistentVolumeClaim *)obj);
    const Core__Pod *pod = (const Core__Pod *)obj;
    const Core__PodSpec *spec = pod->spec;
    const char *scope = or_empty(r->scopename);
    if (obj->descriptor != &core__pod__descriptor || !spec) return false;
    if (streq(scope, "Terminating")) return spec->has_activedeadlineseconds;
    if (streq(scope, "NotTerminating")) return !spec->has_activedeadlineseconds;
    if (streq(scope, "BestEffort")) return streq(pod_running_qos_class(pod), "BestEffort");
    if (streq(scope, "NotBestEffort")) return !streq(pod_running_qos_class(pod), "BestEffort");
    if (streq(scope, "PriorityClass")) return matches_class(r, spec->priorityclassname);
    return streq(scope, "CrossNamespacePodAffinity") && crosses_namespaces(spec);
}

bool usage_in_scopes(const Core__ResourceQuotaSpec *quota, const ProtobufCMessage *obj) {
    for (size_t i = 0; i < quota->n_scopes; i++) {
        Core__ScopedResourceSelectorRequirement scope = {.scopename = quota->scopes[i],
                                                         .operator_ = "Exists"};
        if (!in_scope(&scope, obj)) return false;
    }
    const Core__ScopeSelector *selector = quota->scopeselector;
    for (size_t i = 0; selector && i < selector->n_matchexpressions; i++)
        if (!in_scope(selector->matchexpressions[i], obj)) return false;
    return true;
}
