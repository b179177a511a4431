// pod_validate - a pod: created, updated, its status.
#include "runtime/api/helpers/pod.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/restart_rules.h"
#include <ctype.h>

#define ANNOTATION_MIRROR        "kubernetes.io/config.mirror"
#define ANNOTATION_DELETION_COST "controller.kubernetes.io/pod-deletion-cost"

// ---- what holds for pods, and not for templates -------------------------------------------------
static void check_pod_annotations(field_errors_t *e, const path_t *path, const Core__Pod *pod) {
    const char *cost = object_annotation(&pod->base, ANNOTATION_DELETION_COST);
    if (pod_is_mirror(&pod->base) && (!pod->spec || is_empty(pod->spec->nodename)))
        tell_invalid(e, PATH_KEY(path, ANNOTATION_MIRROR),
                     object_annotation(&pod->base, ANNOTATION_MIRROR),
                     "must set spec.nodeName if mirror pod annotation is set");
    if (!cost) return;
    char *end;
    long long value = strtoll(cost, &end, 10);
    bool digits = isdigit((unsigned char)cost[cost[0] == '-']);
    bool leading_zero = cost[cost[0] == '-'] == '0' && !streq(cost, "0");
    if (!digits || *end || leading_zero || value < INT32_MIN || value > INT32_MAX)
        tell_invalid(e, PATH_KEY(path, ANNOTATION_DELETION_COST), cost, "must be a 32bit integer");
}

static bool is_padded(const char *s) {
    size_t len = strlen(s);
    return len && (isspace((unsigned char)s[0]) || isspace((unsigned char)s[len - 1]));
}

static void check_images(field_errors_t *e, const path_t *path, Core__Container *const *at,
                         size_t len) {
    for (size_t i = 0; i < len; i++)
        if (is_padded(or_empty(at[i]->image)))
            tell_invalid(e, PATH(PATH_AT(path, i), "image"), at[i]->image,
                         "must not have leading or trailing whitespace");
}

static void check_tokens(field_errors_t *e, const path_t *path, const Core__PodSpec *spec) {
    if (!is_empty(spec->serviceaccountname)) return;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *source = spec->volumes[i]->volumesource;
        const Core__ProjectedVolumeSource *projected = source ? source->projected : NULL;
        const path_t *sources = PATH(PATH(PATH_AT(path, i), "projected"), "sources");
        for (size_t j = 0; projected && j < projected->n_sources; j++)
            if (projected->sources[j]->serviceaccounttoken)
                tell_forbidden(e, PATH(PATH_AT(sources, j), "serviceAccountToken"),
                               "must not be specified when serviceAccountName is not set");
    }
}

static const Core__PodSpec *spec_of(const Core__Pod *pod) {
    static const Core__PodSpec empty = {.base.descriptor = &core__pod_spec__descriptor};
    return pod->spec ? pod->spec : &empty;
}

static void check_pod(field_errors_t *e, const Core__Pod *pod) {
    const path_t *path = PATH(ROOT, "spec");
    const Core__PodSpec *spec = spec_of(pod);
    check_pod_annotations(e, PATH(PATH(ROOT, "metadata"), "annotations"), pod);
    check_profile_annotations(strict(e), PATH(PATH(ROOT, "metadata"), "annotations"),
                              object_meta_read(&pod->base), spec);
    check_podspec(e, path, spec, true);
    check_tokens(e, PATH(path, "volumes"), spec);
    check_images(e, PATH(path, "containers"), spec->containers, spec->n_containers);
    check_images(e, PATH(path, "initContainers"), spec->initcontainers, spec->n_initcontainers);
}

static void check_created(field_errors_t *e, const Core__Pod *pod) {
    const path_t *path = PATH(ROOT, "spec");
    const Core__PodSpec *spec = spec_of(pod);
    check_pod_level(e, path, spec); // an update cannot change it
    if (spec->n_ephemeralcontainers)
        tell_forbidden(e, PATH(path, "ephemeralContainers"), "cannot be set on create");
    if (!is_empty(spec->nodename) && spec->n_schedulinggates)
        tell_forbidden(e, PATH(path, "nodeName"),
                       "cannot be set until all schedulingGates have been cleared");
}

// ---- updates ------------------------------------------------------------------------------------
static void check_annotations_update(field_errors_t *e, const Core__Pod *pod,
                                     const Core__Pod *old) {
    check_apparmor_update(e, object_meta_read(&pod->base), object_meta_read(&old->base));
    const path_t *path = PATH(PATH(ROOT, "metadata"), "annotations");
    const char *now = object_annotation(&pod->base, ANNOTATION_MIRROR);
    const char *before = object_annotation(&old->base, ANNOTATION_MIRROR);
    if (before && (!now || !streq(now, before)))
        tell_forbidden(e, PATH_KEY(path, ANNOTATION_MIRROR),
                       "may not remove or update mirror pod annotation");
    if (!before && now)
        tell_forbidden(e, PATH_KEY(path, ANNOTATION_MIRROR), "may not add mirror pod annotation");
}

// false: the lists differ in length; nothing further is said.
static bool check_same_count(field_errors_t *e, const path_t *path, size_t now, size_t before) {
    if (now == before) return true;
    tell_forbidden(e, path, "pod updates may not add or remove containers");
    return false;
}

// false: the deadline is wrong; nothing further is said.
static bool check_deadline(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                           const Core__PodSpec *old) {
    int64_t now = spec->activedeadlineseconds;
    if (!spec->has_activedeadlineseconds) {
        if (old->has_activedeadlineseconds)
            tell_invalid_raw(e, path, "null",
                             "must not update from a positive integer to nil value");
        return true;
    }
    size_t before = e->len;
    check_range(e, path, now, 0, INT32_MAX);
    if (e->len == before && old->has_activedeadlineseconds && now > old->activedeadlineseconds)
        tell_invalid_int(e, path, now, "must be less than or equal to previous value");
    return e->len == before;
}

static const char **toleration_keys(arena_t *arena, const Core__PodSpec *spec) {
    const char **keys = ARENA_ARRAY(arena, const char *, spec->n_tolerations + 1);
    for (size_t i = 0; i < spec->n_tolerations; i++) {
        const Core__Toleration *t = spec->tolerations[i];
        keys[i] = arena_printf(arena, "%s %s %s %s", or_empty(t->key), or_empty(t->operator_),
                               or_empty(t->value), or_empty(t->effect));
    }
    return keys;
}

static void check_added_tolerations(field_errors_t *e, const path_t *path,
                                    const Core__PodSpec *spec, const Core__PodSpec *old) {
    const char **before = toleration_keys(e->arena, old);
    names_t now =
        names_of(e->arena, toleration_keys(e->arena, spec), spec->n_tolerations, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < old->n_tolerations; i++) {
        if (names_has(&now, before[i])) continue;
        tell_forbidden(e, path,
                       "existing toleration can not be modified except its tolerationSeconds");
        return;
    }
}

static void check_removed_gates(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                                const Core__PodSpec *old) {
    names_t before = NAMES(e->arena, old->schedulinggates, old->n_schedulinggates,
                           Core__PodSchedulingGate, name);
    for (size_t i = 0; i < spec->n_schedulinggates; i++) {
        const char *name = or_empty(spec->schedulinggates[i]->name);
        if (!names_has(&before, name))
            tell_forbidden(e, PATH(PATH_AT(path, i), "name"),
                           arena_printf(e->arena,
                                        "only deletion is allowed, but found new scheduling gate "
                                        "'%s'",
                                        name));
    }
}

#define TEXT_POD_UPDATE                                                                       \
    "pod updates may not change fields other than "                                           \
    "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`," \
    "`spec.tolerations` (only additions to existing tolerations),"                            \
    "`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)"

// Returns copies of the containers with the images of `before`. All other parts are shared.
static Core__Container **with_images(arena_t *arena, Core__Container *const *now, size_t len,
                                     Core__Container *const *before) {
    Core__Container **copies = ARENA_ARRAY(arena, Core__Container *, len);
    for (size_t i = 0; i < len; i++) {
        copies[i] = arena_dup(arena, now[i], sizeof *now[i]);
        copies[i]->image = before[i]->image;
    }
    return copies;
}

static Core__Affinity affinity_to_pods(const Core__PodSpec *spec) {
    Core__Affinity affinity = {.base.descriptor = &core__affinity__descriptor};
    if (spec->affinity) affinity = *spec->affinity;
    affinity.nodeaffinity = NULL;
    return affinity;
}

// Is the spec the old one, but for what may change?
static bool only_mutable_changes(arena_t *arena, const Core__PodSpec *spec,
                                 const Core__PodSpec *old) {
    Core__PodSpec *munged = arena_dup(arena, spec, sizeof *spec);
    munged->containers = with_images(arena, spec->containers, spec->n_containers, old->containers);
    munged->initcontainers =
        with_images(arena, spec->initcontainers, spec->n_initcontainers, old->initcontainers);
    munged->has_activedeadlineseconds = old->has_activedeadlineseconds;
    munged->activedeadlineseconds = old->activedeadlineseconds;
    munged->tolerations = old->tolerations;
    munged->n_tolerations = old->n_tolerations;
    munged->schedulinggates = old->schedulinggates;
    munged->n_schedulinggates = old->n_schedulinggates;
    if (old->terminationgraceperiodseconds < 0 && munged->terminationgraceperiodseconds == 1)
        munged->terminationgraceperiodseconds = old->terminationgraceperiodseconds;
    if (old->n_schedulinggates) {
        // While gated a pod may still narrow where it goes.
        munged->nodeselector = old->nodeselector;
        munged->n_nodeselector = old->n_nodeselector;
        Core__Affinity now = affinity_to_pods(spec), before = affinity_to_pods(old);
        if (msg_equal(&now.base, &before.base)) munged->affinity = old->affinity;
    }
    return msg_equal(&munged->base, &old->base);
}

static const Core__NodeSelector *required_nodes(const Core__PodSpec *spec) {
    const Core__NodeAffinity *nodes = spec->affinity ? spec->affinity->nodeaffinity : NULL;
    return nodes ? nodes->requiredduringschedulingignoredduringexecution : NULL;
}

// Returns true if requirements were only appended. An empty term matches no node, and stays empty.
static bool is_narrowed_term(const Core__NodeSelectorTerm *term,
                             const Core__NodeSelectorTerm *old) {
    Core__NodeSelectorTerm start = *term;
    if (old->n_matchexpressions || old->n_matchfields) {
        if (start.n_matchexpressions > old->n_matchexpressions)
            start.n_matchexpressions = old->n_matchexpressions;
        if (start.n_matchfields > old->n_matchfields) start.n_matchfields = old->n_matchfields;
    }
    return msg_equal(&start.base, &old->base);
}

static bool is_narrowed_selector(const Core__NodeSelector *now, const Core__NodeSelector *old) {
    if (!old || !old->n_nodeselectorterms) return true;
    if (!now || now->n_nodeselectorterms != old->n_nodeselectorterms) return false;
    for (size_t i = 0; i < old->n_nodeselectorterms; i++)
        if (!is_narrowed_term(now->nodeselectorterms[i], old->nodeselectorterms[i])) return false;
    return true;
}

static void check_narrowed(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                           const Core__PodSpec *old) {
    if (!is_narrowed_selector(required_nodes(spec), required_nodes(old)))
        tell_forbidden(e, PATH(PATH(path, "affinity"), "nodeAffinity"),
                       "the required nodeSelectorTerms may only get further requirements");
    for (size_t i = 0; i < old->n_nodeselector; i++) {
        const char *now = str_entry_find(spec->nodeselector, spec->n_nodeselector,
                                         or_empty(old->nodeselector[i]->key));
        if (now && streq(now, or_empty(old->nodeselector[i]->value))) continue;
        tell_invalid_raw(e, PATH(path, "nodeSelector"),
                         go_map(e->arena, spec->nodeselector, spec->n_nodeselector),
                         "only additions to spec.nodeSelector are allowed (no mutations or "
                         "deletions)");
        return;
    }
}

static void check_updated(field_errors_t *e, const Core__Pod *pod, const Core__Pod *old_pod) {
    const path_t *path = PATH(ROOT, "spec");
    const Core__PodSpec *spec = spec_of(pod), *old = spec_of(old_pod);
    check_annotations_update(e, pod, old_pod);
    if (!check_same_count(e, PATH(path, "containers"), spec->n_containers, old->n_containers))
        return;
    if (!check_same_count(e, PATH(path, "initContainers"), spec->n_initcontainers,
                          old->n_initcontainers))
        return;
    if (!check_deadline(e, PATH(path, "activeDeadlineSeconds"), spec, old)) return;
    check_added_tolerations(e, PATH(path, "tolerations"), spec, old);
    check_removed_gates(e, PATH(path, "schedulingGates"), spec, old);
    if (msg_equal(&spec->base, &old->base)) return;
    if (old->n_schedulinggates) check_narrowed(e, path, spec, old);
    if (!only_mutable_changes(e->arena, spec, old)) tell_forbidden(e, path, TEXT_POD_UPDATE);
}

void pod_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old, field_errors_t *e) {
    const Core__Pod *pod = (const Core__Pod *)obj;
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_pod(e, pod);
    check_placement_limits(e, PATH(ROOT, "spec"), spec_of(pod),
                           old ? spec_of((const Core__Pod *)old) : NULL);
    if (old)
        check_updated(e, pod, (const Core__Pod *)old);
    else
        check_created(e, pod);
}

// ---- status -------------------------------------------------------------------------------------
static const Core__PodStatus *status_of(const Core__Pod *pod) {
    static const Core__PodStatus empty = {.base.descriptor = &core__pod_status__descriptor};
    return pod->status ? pod->status : &empty;
}

// A container that has exited and is not restarted stays terminated.
static void check_no_resurrection(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                                  const Core__PodStatus *status, const Core__PodStatus *was) {
    static const Core__Container plain = {.base.descriptor = &core__container__descriptor};
    if (restart_all_is_possible(spec)) return;
    Core__ContainerStatus *const *now = status->containerstatuses;
    names_t names = NAMES(e->arena, now, status->n_containerstatuses, Core__ContainerStatus, name);
    names_t specs = NAMES(e->arena, spec->containers, spec->n_containers, Core__Container, name);
    for (size_t i = 0; i < was->n_containerstatuses; i++) {
        const Core__ContainerStatus *old = was->containerstatuses[i];
        const Core__ContainerStateTerminated *end = old->state ? old->state->terminated : NULL;
        size_t at = end ? names_find(&names, old->name) : SIZE_MAX;
        if (at == SIZE_MAX || (now[at]->state && now[at]->state->terminated)) continue;
        size_t own = names_find(&specs, old->name);
        const Core__Container *c = own == SIZE_MAX ? &plain : spec->containers[own];
        if (restart_action_of(spec, c, end->exitcode) == RESTART_NOTHING)
            tell_forbidden(e, PATH(PATH_AT(path, i), "state"),
                           "may not be transitioned to non-terminated state");
    }
}

// At most one address for each family.
static void check_pod_ips(field_errors_t *e, const path_t *path, const Core__PodStatus *status) {
    size_t counts[IP_V6 + 1] = {0};
    for (size_t i = 0; i < status->n_podips; i++) {
        check_ip(e, PATH_AT(path, i), status->podips[i]->ip);
        counts[ip_parse_sloppy(status->podips[i]->ip).family]++;
    }
    if (counts[IP_V4] > 1 || counts[IP_V6] > 1)
        tell_invalid_raw(e, path, "[]", "may specify no more than one IP for each IP family");
}

static void check_host_ips(field_errors_t *e, const path_t *path, const Core__PodStatus *status) {
    if (status->n_hostips && !streq(or_empty(status->hostips[0]->ip), or_empty(status->hostip)))
        tell_invalid(e, PATH(PATH_AT(path, 0), "ip"), status->hostips[0]->ip,
                     "must be equal to `hostIP`");
    for (size_t i = 0; i < status->n_hostips; i++)
        check_ip(e, PATH_AT(path, i), status->hostips[i]->ip);
}

// A static pod runs in the class of its containers (pod_level.h). Its mirror must take that class
// when the pod starts, because it names the pod's cgroup.
static bool starts_without_pod_level(const Core__Pod *pod, const Core__PodStatus *was) {
    return object_annotation(&pod->base, ANNOTATION_MIRROR) && spec_of(pod)->resources &&
           !was->starttime &&
           streq(or_empty(status_of(pod)->qosclass), pod_containers_qos_class(spec_of(pod)));
}

static void check_request_mappings(field_errors_t *e, const path_t *path, const Core__PodSpec *spec,
                                   const Core__PodExtendedResourceClaimStatus *claim) {
    const names_t inits =
        NAMES(e->arena, spec->initcontainers, spec->n_initcontainers, Core__Container, name);
    const names_t mains =
        NAMES(e->arena, spec->containers, spec->n_containers, Core__Container, name);
    const char **keys = ARENA_ARRAY(e->arena, const char *, claim->n_requestmappings + 1);
    for (size_t i = 0; i < claim->n_requestmappings; i++) {
        const Core__ContainerExtendedResourceRequest *m = claim->requestmappings[i];
        keys[i] = arena_printf(e->arena, "%s %s %s", or_empty(m->containername),
                               or_empty(m->resourcename), or_empty(m->requestname));
    }
    const names_t all = names_of(e->arena, keys, claim->n_requestmappings, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < claim->n_requestmappings; i++) {
        const Core__ContainerExtendedResourceRequest *m = claim->requestmappings[i];
        const path_t *at = PATH_AT(PATH(path, "requestMappings"), i);
        const char *name = or_empty(m->containername), *resource = or_empty(m->resourcename);
        size_t main_at = names_find(&mains, name), init_at = names_find(&inits, name);
        const Core__Container *c = main_at != SIZE_MAX   ? spec->containers[main_at]
                                   : init_at != SIZE_MAX ? spec->initcontainers[init_at]
                                                         : NULL;
        if (!c)
            tell_invalid(e, PATH(at, "containerName"), name,
                         "must match the name of an entry in spec.initContainers.name or "
                         "spec.containers.name");
        else if (!c->resources ||
                 !quantity_entry_find(c->resources->requests, c->resources->n_requests, resource))
            tell_invalid(e, PATH(at, "resourceName"), resource,
                         "must match the extended resource name of an entry in "
                         "spec.initContainers.resources.requests or "
                         "spec.containers.resources.requests");
        check_rule(e, PATH(path, "requestName"), or_empty(m->requestname), rule_dns_label);
        if (!names_repeat(&all, i)) continue;
        tell_duplicate(e, PATH(at, "containerName"), name);
        tell_duplicate(e, PATH(at, "resourceName"), resource);
        tell_duplicate(e, PATH(at, "requestName"), or_empty(m->requestname));
    }
}

static void check_extended_claim(field_errors_t *e, const path_t *path, const Core__Pod *pod) {
    const Core__PodExtendedResourceClaimStatus *claim = status_of(pod)->extendedresourceclaimstatus;
    if (!claim) return;
    if (!claim->n_requestmappings)
        tell_required(e, PATH(path, "requestMappings"), "at least one request mapping is required");
    check_request_mappings(e, path, spec_of(pod), claim);
    check_required_rule(e, PATH(path, "resourceClaimName"), claim->resourceclaimname,
                        rule_dns_subdomain);
}

void pod_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                         field_errors_t *e) {
    const Core__Pod *pod = (const Core__Pod *)obj, *before = (const Core__Pod *)old;
    const Core__PodStatus *status = status_of(pod), *was = status_of(before);
    const path_t *path = PATH(ROOT, "status");
    check_meta(e, obj, old, true, rule_dns_subdomain);
    check_annotations_update(e, pod, before);
    if (!streq(or_empty(spec_of(pod)->nodename), or_empty(spec_of(before)->nodename)))
        tell_forbidden(e, PATH(path, "nodeName"), "may not be changed directly");
    if (!is_empty(status->nominatednodename))
        check_rule(e, PATH(path, "nominatedNodeName"), status->nominatednodename,
                   rule_dns_subdomain);
    if (!is_empty(was->qosclass) && !streq(or_empty(status->qosclass), was->qosclass) &&
        !starts_without_pod_level(pod, was))
        tell_invalid(e, PATH(path, "qosClass"), status->qosclass, TEXT_IMMUTABLE);
    check_no_resurrection(e, PATH(path, "containerStatuses"), spec_of(pod), status, was);
    for (size_t i = 0; i < status->n_conditions; i++)
        check_rule(e, PATH(PATH_AT(PATH(path, "conditions"), i), "Type"),
                   status->conditions[i]->type, rule_qualified_name);
    check_extended_claim(e, PATH(path, "extendedResourceClaimStatus"), pod);
    check_pod_reports(strict(e), path, spec_of(pod), status);
    check_pod_ips(e, PATH(path, "podIPs"), status);
    check_host_ips(e, PATH(path, "hostIPs"), status);
}
