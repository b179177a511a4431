// statefulset - StatefulSet in all its versions.
#include "k8s/apps_v1.pb-c.h"
#include "k8s/apps_v1beta1.pb-c.h"
#include "k8s/apps_v1beta2.pb-c.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/api/selector.h"

// ---- defaults -----------------------------------------------------------------------------------
static void fill_strategy(arena_t *arena, void *spec, const char *type) {
    void *strategy = fill_message(arena, spec, "updateStrategy");
    // A given type without rollingUpdate stays without it.
    bool is_default = is_empty(field_str(strategy, "type"));
    fill_str(strategy, "type", type);
    if (!streq(field_str(strategy, "type"), "RollingUpdate")) return;
    if (is_default) fill_message(arena, strategy, "rollingUpdate");
    void *rolling = field_message(strategy, "rollingUpdate");
    if (rolling) fill_int(rolling, "partition", 0);
}

static void statefulset_fill(arena_t *arena, ProtobufCMessage *obj, bool v1beta1) {
    object_meta(arena, obj);
    fill_message(arena, obj, "status");
    void *spec = fill_message(arena, obj, "spec");
    Core__PodTemplateSpec *template = fill_message(arena, spec, "template");
    if (v1beta1) workload_selector_from_template(arena, obj, spec, template);
    fill_str(spec, "podManagementPolicy", "OrderedReady");
    fill_strategy(arena, spec, v1beta1 ? "OnDelete" : "RollingUpdate");
    void *policy = fill_message(arena, spec, "persistentVolumeClaimRetentionPolicy");
    fill_str(policy, "whenDeleted", "Retain");
    fill_str(policy, "whenScaled", "Retain");
    fill_int(spec, "replicas", 1);
    fill_int(spec, "revisionHistoryLimit", 10);
    template_defaults(arena, template);
    // The claims have one place and one type in all versions.
    const Apps__StatefulSetSpec *claims = spec;
    static_assert(offsetof(Apps__StatefulSetSpec, volumeclaimtemplates) ==
                          offsetof(AppsV1beta1__StatefulSetSpec, volumeclaimtemplates) &&
                      offsetof(Apps__StatefulSetSpec, volumeclaimtemplates) ==
                          offsetof(AppsV1beta2__StatefulSetSpec, volumeclaimtemplates),
                  "one shape");
    for (size_t i = 0; i < claims->n_volumeclaimtemplates; i++)
        persistentvolumeclaim_kind.defaults(arena, &claims->volumeclaimtemplates[i]->base);
}

static void statefulset_defaults(arena_t *arena, ProtobufCMessage *obj) {
    statefulset_fill(arena, obj, false);
}
static void statefulset_v1beta1_defaults(arena_t *arena, ProtobufCMessage *obj) {
    statefulset_fill(arena, obj, true);
}

// ---- conversion of old versions -----------------------------------------------------------------
REPACK_FN(statefulset_to_stored, apps__stateful_set__descriptor)
REPACK_FN(statefulset_to_v1beta1, apps_v1beta1__stateful_set__descriptor)
REPACK_FN(statefulset_to_v1beta2, apps_v1beta2__stateful_set__descriptor)

// ---- preparation --------------------------------------------------------------------------------
static Apps__RollingUpdateStatefulSetStrategy *rolling_of(const ProtobufCMessage *obj) {
    const Apps__StatefulSetSpec *spec = ((const Apps__StatefulSet *)obj)->spec;
    return spec && spec->updatestrategy ? spec->updatestrategy->rollingupdate : NULL;
}

// maxUnavailable is off by default in Kubernetes.
static void drop_disabled(ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Apps__RollingUpdateStatefulSetStrategy *rolling = rolling_of(obj),
                                           *was = old ? rolling_of(old) : NULL;
    if (rolling && !(was && was->maxunavailable)) rolling->maxunavailable = NULL;
}

static void statefulset_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    workload_prepare_create(arena, obj);
    drop_disabled(obj, NULL);
}

static void statefulset_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                       const ProtobufCMessage *old) {
    drop_disabled(obj, old);
    workload_prepare_update(arena, obj, old);
}

// ---- validation ---------------------------------------------------------------------------------
static void check_strategy(field_errors_t *e, const path_t *path,
                           const Apps__StatefulSetUpdateStrategy *strategy) {
    const char *type = strategy ? or_empty(strategy->type) : "";
    const Apps__RollingUpdateStatefulSetStrategy *rolling =
        strategy ? strategy->rollingupdate : NULL;
    const path_t *at = PATH(path, "rollingUpdate");
    if (!*type)
        tell_required(e, path, NULL);
    else if (streq(type, "OnDelete") && rolling)
        tell_invalid_raw(e, at, arena_printf(e->arena, "{\"partition\":%d}", rolling->partition),
                         "only allowed for updateStrategy 'RollingUpdate'");
    else if (streq(type, "RollingUpdate") && rolling)
        check_not_negative(e, PATH(at, "partition"), rolling->partition);
    else if (!streq(type, "OnDelete") && !streq(type, "RollingUpdate"))
        tell_invalid(e, path, type, "must be 'RollingUpdate' or 'OnDelete'");
}

static void check_retention(field_errors_t *e, const path_t *path,
                            const Apps__StatefulSetPersistentVolumeClaimRetentionPolicy *policy) {
    static const char *const policies[] = {"Retain", "Delete", NULL};
    if (!policy) return;
    if (!is_one_of(policy->whendeleted, policies))
        tell_not_supported(e, PATH(path, "whenDeleted"), policy->whendeleted, policies);
    if (!is_one_of(policy->whenscaled, policies))
        tell_not_supported(e, PATH(path, "whenScaled"), policy->whenscaled, policies);
}

// Returns the spec that the pods get: each claim template adds a volume, or replaces one.
static const Core__PodSpec *spec_of_pods(arena_t *arena, const Apps__StatefulSetSpec *set) {
    const Core__PodSpec *given = set->template_->spec;
    if (!given) return NULL;
    size_t claims = set->n_volumeclaimtemplates;
    Core__PodSpec *spec = arena_dup(arena, given, sizeof *given);
    spec->hostname = spec->subdomain = NULL;
    spec->volumes = ARENA_ARRAY(arena, Core__Volume *, claims + given->n_volumes + 1);
    spec->n_volumes = 0;
    const char **all = ARENA_ARRAY(arena, const char *, claims + 1);
    for (size_t i = 0; i < claims; i++)
        all[i] = or_empty(object_meta_read(&set->volumeclaimtemplates[i]->base)->name);
    names_t names = names_of(arena, all, claims, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < claims; i++) {
        if (names_repeat(&names, i)) continue;
        Core__Volume *volume = MSG_NEW(arena, Core__Volume, core__volume__descriptor);
        volume->name = all[i];
        volume->volumesource = MSG_NEW(arena, Core__VolumeSource, core__volume_source__descriptor);
        fill_str(fill_message(arena, volume->volumesource, "persistentVolumeClaim"), "claimName",
                 all[i]);
        spec->volumes[spec->n_volumes++] = volume;
    }
    for (size_t i = 0; i < given->n_volumes; i++)
        if (!names_has(&names, or_empty(given->volumes[i]->name)))
            spec->volumes[spec->n_volumes++] = given->volumes[i];
    return spec;
}

static void check_pod_template(field_errors_t *e, const path_t *path,
                               const Apps__StatefulSetSpec *spec) {
    const Core__PodTemplateSpec *template = spec->template_;
    if (!workload_check_template_labels(e, path, spec->selector, template)) {
        tell_invalid_raw(e, PATH(path->up, "selector"), go_selector(e->arena, spec->selector), "");
    } else if (template) {
        const Meta__ObjectMeta *meta = object_meta_read(&template->base);
        check_labels(e, PATH(path, "labels"), meta->labels, meta->n_labels);
        check_annotations(e, PATH(path, "annotations"), meta);
        check_template_spec(strict(e), path, meta, spec_of_pods(e->arena, spec));
    }
    workload_check_restart(e, path, template, "StatefulSet");
}

static void check_management(field_errors_t *e, const path_t *path, const char *policy) {
    if (!*policy)
        tell_required(e, path, NULL);
    else if (!streq(policy, "OrderedReady") && !streq(policy, "Parallel"))
        tell_invalid(e, path, policy, "must be 'OrderedReady' or 'Parallel'");
}

static void check_statefulset_spec(field_errors_t *e, const path_t *path,
                                   const Apps__StatefulSetSpec *spec) {
    check_management(e, PATH(path, "podManagementPolicy"), or_empty(spec->podmanagementpolicy));
    check_strategy(e, PATH(path, "updateStrategy"), spec->updatestrategy);
    check_retention(e, PATH(path, "persistentVolumeClaimRetentionPolicy"),
                    spec->persistentvolumeclaimretentionpolicy);
    for (size_t i = 0; i < spec->n_volumeclaimtemplates; i++)
        check_claim_spec(strict(e), PATH(PATH_AT(PATH(path, "volumeClaimTemplates"), i), "spec"),
                         spec->volumeclaimtemplates[i]->spec);
    check_not_negative(e, PATH(path, "replicas"), spec->replicas);
    check_not_negative(e, PATH(path, "minReadySeconds"), spec->minreadyseconds);
    if (spec->ordinals)
        check_not_negative(e, PATH(PATH(path, "ordinals"), "start"), spec->ordinals->start);
    if (!is_empty(spec->servicename))
        check_rule(e, PATH(path, "serviceName"), spec->servicename, rule_dns_label);
    workload_check_selector(e, PATH(path, "selector"), spec->selector, "statefulset");
    check_pod_template(e, PATH(path, "template"), spec);
}

static const Apps__StatefulSetSpec *statefulset_spec(const ProtobufCMessage *obj) {
    static const Apps__StatefulSetSpec empty = {.base.descriptor =
                                                    &apps__stateful_set_spec__descriptor};
    const Apps__StatefulSetSpec *spec = ((const Apps__StatefulSet *)obj)->spec;
    return spec ? spec : &empty;
}

// No claim was ever made from an invalid template, so its spec may be corrected.
static bool only_corrects_claims(arena_t *arena, const Apps__StatefulSetSpec *now,
                                 const Apps__StatefulSetSpec *old) {
    if (now->n_volumeclaimtemplates != old->n_volumeclaimtemplates) return false;
    for (size_t i = 0; i < now->n_volumeclaimtemplates; i++) {
        Core__PersistentVolumeClaim claim = *now->volumeclaimtemplates[i];
        const Core__PersistentVolumeClaim *stored = old->volumeclaimtemplates[i];
        field_errors_t errors = {.arena = arena};
        if (msg_equal(&claim.base, &stored->base)) continue;
        check_claim_spec(&errors, ROOT, stored->spec);
        claim.spec = stored->spec;
        if (!errors.len || !msg_equal(&claim.base, &stored->base)) return false;
    }
    return true;
}

// Does `now` differ from `old` in what may not change?
static bool changes_fixed(arena_t *arena, const Apps__StatefulSetSpec *now,
                          const Apps__StatefulSetSpec *old) {
    Apps__StatefulSetSpec other = *now;
    if (only_corrects_claims(arena, now, old))
        other.volumeclaimtemplates = old->volumeclaimtemplates;
    other.has_replicas = old->has_replicas;
    other.replicas = old->replicas;
    other.ordinals = old->ordinals;
    other.template_ = old->template_;
    other.updatestrategy = old->updatestrategy;
    other.has_revisionhistorylimit = old->has_revisionhistorylimit;
    other.revisionhistorylimit = old->revisionhistorylimit;
    other.persistentvolumeclaimretentionpolicy = old->persistentvolumeclaimretentionpolicy;
    other.has_minreadyseconds = old->has_minreadyseconds;
    other.minreadyseconds = old->minreadyseconds;
    return !msg_equal(&other.base, &old->base);
}

static void statefulset_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                 field_errors_t *e) {
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, true, rule_dns_label);
    check_template_pod_level(e, obj, old);
    check_statefulset_spec(e, path, statefulset_spec(obj));
    enum { CLAIM_TEMPLATES_MAX = 2000 }; // a node admits no pod with more volumes
    size_t claims = statefulset_spec(obj)->n_volumeclaimtemplates;
    if (!old && claims > CLAIM_TEMPLATES_MAX)
        tell_too_many(e, PATH(path, "volumeClaimTemplates"), claims, CLAIM_TEMPLATES_MAX);
    if (old && changes_fixed(e->arena, statefulset_spec(obj), statefulset_spec(old)))
        tell_forbidden(e, path,
                       "updates to statefulset spec for fields other than 'replicas', 'ordinals', "
                       "'template', 'updateStrategy', 'revisionHistoryLimit', "
                       "'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are "
                       "forbidden");
}

static void statefulset_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                        field_errors_t *e) {
    static const char of_all[] = "status.replicas";
    const Apps__StatefulSetStatus *s = ((const Apps__StatefulSet *)obj)->status;
    const Apps__StatefulSetStatus *was = ((const Apps__StatefulSet *)old)->status;
    const path_t *path = PATH(ROOT, "status");
    if (s) {
        check_not_negative(e, PATH(path, "replicas"), s->replicas);
        check_not_negative(e, PATH(path, "readyReplicas"), s->readyreplicas);
        check_not_negative(e, PATH(path, "currentReplicas"), s->currentreplicas);
        check_not_negative(e, PATH(path, "updatedReplicas"), s->updatedreplicas);
        check_not_negative(e, PATH(path, "availableReplicas"), s->availablereplicas);
        check_not_negative(e, PATH(path, "observedGeneration"), s->observedgeneration);
        check_not_negative(e, PATH(path, "collisionCount"), s->collisioncount);
        workload_check_at_most(e, PATH(path, "readyReplicas"), s->readyreplicas, s->replicas,
                               of_all);
        workload_check_at_most(e, PATH(path, "currentReplicas"), s->currentreplicas, s->replicas,
                               of_all);
        workload_check_at_most(e, PATH(path, "updatedReplicas"), s->updatedreplicas, s->replicas,
                               of_all);
        workload_check_at_most(e, PATH(path, "availableReplicas"), s->availablereplicas,
                               s->replicas, of_all);
        workload_check_at_most(e, PATH(path, "availableReplicas"), s->availablereplicas,
                               s->readyreplicas, "status.readyReplicas");
    }
    check_meta(e, obj, old, true, rule_dns_label);
    workload_check_collisions(e, path, s ? s->collisioncount : 0, was ? was->collisioncount : 0);
}

static void statefulset_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                             warnings_t *w) {
    const Apps__StatefulSetSpec *spec = statefulset_spec(obj);
    template_warn(obj, old, w);
    for (size_t i = 0; !old && i < spec->n_volumeclaimtemplates; i++)
        warn_of_claim_size(w, arena_printf(w->arena, "spec.volumeClaimTemplates[%zu]", i),
                           spec->volumeclaimtemplates[i]->spec);
    if (spec->revisionhistorylimit < 0)
        warnings_add(w, "spec.revisionHistoryLimit: a negative value retains all historical "
                        "revisions; a value >= 0 is recommended");
}

// ---- columns ------------------------------------------------------------------------------------
CELL(statefulset_ready, ProtobufCMessage) {
    return arena_printf(a, "%lld/%lld", (long long)workload_int_at(o, "status", "readyReplicas"),
                        (long long)workload_int_at(o, "spec", "replicas"));
}

static const column_t statefulset_columns[] = {
    COLUMN_NAME,
    {"Ready", "Number of the pod with ready state", 0, statefulset_ready},
    COLUMN_AGE,
    {"Containers", "Names of each container in the template.", 1, cell_containers},
    {"Images", "Images referenced by each container in the template.", 1, cell_images},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void describe_claim(page_t *page, const Core__PersistentVolumeClaim *claim) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    const Core__PersistentVolumeClaimSpec *spec = claim->spec;
    const char *class = object_annotation(&claim->base, "volume.beta.kubernetes.io/storage-class"),
               *capacity = NULL;
    if (!class && spec) class = spec->storageclassname;
    if (spec && spec->resources)
        capacity =
            quantity_entry_find(spec->resources->requests, spec->resources->n_requests, "storage");
    page_add(page, 1, "Name:\t%s\n", or_empty(meta->name));
    page_add(page, 1, "StorageClass:\t%s\n", or_empty(class));
    page_labels(page, "  Labels", meta->labels, meta->n_labels);
    page_annotations(page, "  Annotations", meta);
    page_add(page, 1, "Capacity:\t%s\n", capacity ? capacity : "<default>");
    page_add(page, 1, "Access Modes:\t[%s]\n",
             spec ? page_joined(page, (const char *const *)spec->accessmodes, spec->n_accessmodes,
                                " ")
                  : "");
}

static void describe_strategy(page_t *page, const void *spec) {
    const void *strategy = field_message(spec, "updateStrategy");
    const void *rolling = strategy ? field_message(strategy, "rollingUpdate") : NULL;
    page_add(page, 0, "Update Strategy:\t%s\n", strategy ? field_str(strategy, "type") : "");
    if (!rolling || !field_is_set(rolling, "partition")) return;
    page_add(page, 1, "Partition:\t%d\n", workload_count(rolling, "partition"));
    const Intstr__IntOrString *max = field_message(rolling, "maxUnavailable");
    if (max) page_add(page, 1, "MaxUnavailable:\t%s\n", intstr_text(page->arena, max));
}

static void describe_statefulset(page_t *page, const ProtobufCMessage *obj) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const Apps__StatefulSetSpec *spec = field_message(obj, "spec");
    page_head(page, obj);
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(meta->creationtimestamp)));
    page_add(page, 0, "Selector:\t%s\n", workload_selector_of(page->arena, obj));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "Replicas:\t%d desired | %d total\n", workload_count(spec, "replicas"),
             workload_count(field_message(obj, "status"), "replicas"));
    if (spec) describe_strategy(page, spec);
    workload_pods(page, obj);
    page_template(page, spec ? field_message(spec, "template") : NULL);
    size_t claims = spec ? spec->n_volumeclaimtemplates : 0;
    page_add(page, 0, "Volume Claims:%s\n", claims ? "" : "\t<none>");
    for (size_t i = 0; i < claims; i++) describe_claim(page, spec->volumeclaimtemplates[i]);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define STATEFULSET_IN_ANY_VERSION                                                               \
    .name = "StatefulSet", .plural = "statefulsets", .singular = "statefulset", .group = "apps", \
    .short_names = "sts", .categories = "all", .verbs = ALL_VERBS, .namespaced = true,           \
    .strategy = WORKLOAD, .storage_prefix = "statefulsets", .columns = statefulset_columns,      \
    .subresources = with_scale, .scale = &workload_scale, .pod_selector = ".spec.selector",      \
    .pod_template = ".spec.template", .describe = describe_statefulset,                          \
    .rollout = "status history undo restart"

const kind_t statefulset_kind = {
    STATEFULSET_IN_ANY_VERSION,
    .version = "v1",
    .type = &apps__stateful_set__descriptor,
    .list_type = &apps__stateful_set_list__descriptor,
    .defaults = statefulset_defaults,
    .prepare_create = statefulset_prepare_create,
    .prepare_update = statefulset_prepare_update,
    .prepare_status = keep_spec,
    .validate = statefulset_validate,
    .warn = statefulset_warn,
    .validate_status = statefulset_validate_status,
};

const kind_t statefulset_v1beta2_kind = {
    STATEFULSET_IN_ANY_VERSION,
    .version = "v1beta2",
    .type = &apps_v1beta2__stateful_set__descriptor,
    .list_type = &apps_v1beta2__stateful_set_list__descriptor,
    .stored_as = &statefulset_kind,
    .to_stored = statefulset_to_stored,
    .from_stored = statefulset_to_v1beta2,
    .defaults = statefulset_defaults,
};

const kind_t statefulset_v1beta1_kind = {
    STATEFULSET_IN_ANY_VERSION,
    .version = "v1beta1",
    .type = &apps_v1beta1__stateful_set__descriptor,
    .list_type = &apps_v1beta1__stateful_set_list__descriptor,
    .stored_as = &statefulset_kind,
    .to_stored = statefulset_to_stored,
    .from_stored = statefulset_to_v1beta1,
    .defaults = statefulset_v1beta1_defaults,
};
