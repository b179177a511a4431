#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/admission/account_admission.h"
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/helpers/network_policy.h"
#include "runtime/api/helpers/network_settings.h"
#include "runtime/api/message/repeated.h"

#define TAINT_NOT_READY   "node.kubernetes.io/not-ready"
#define TAINT_UNREACHABLE "node.kubernetes.io/unreachable"

// ---- DefaultTolerationSeconds -------------------------------------------------------------------
static bool tolerates(const Core__PodSpec *spec, const char *taint) {
    for (size_t i = 0; i < spec->n_tolerations; i++) {
        const Core__Toleration *t = spec->tolerations[i];
        bool key = is_empty(t->key) || streq(t->key, taint);
        if (key && (is_empty(t->effect) || streq(t->effect, "NoExecute"))) return true;
    }
    return false;
}

static void tolerate(arena_t *arena, Core__PodSpec *spec, const char *taint, int64_t seconds) {
    if (tolerates(spec, taint)) return;
    Core__Toleration *t = MSG_NEW(arena, Core__Toleration, core__toleration__descriptor);
    t->key = taint;
    t->operator_ = "Exists";
    t->effect = "NoExecute";
    t->has_tolerationseconds = true;
    t->tolerationseconds = seconds;
    Core__Toleration **more = ARENA_ARRAY(arena, Core__Toleration *, spec->n_tolerations + 1);
    if (spec->n_tolerations) memcpy(more, spec->tolerations, spec->n_tolerations * sizeof *more);
    more[spec->n_tolerations++] = t;
    spec->tolerations = more;
}

// With the seconds of this cluster's configuration. (What needs no configuration, as the defaults
// of Priority, the kind's strategy does.)
static bool add_tolerations(deciding_t *d) {
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &pod_kind) return true;
    Core__PodSpec *spec = ((Core__Pod *)d->obj)->spec;
    if (!spec) return true;
    tolerate(d->arena, spec, TAINT_NOT_READY, d->world->not_ready_toleration_s);
    tolerate(d->arena, spec, TAINT_UNREACHABLE, d->world->unreachable_toleration_s);
    return true;
}

// ---- NetworkPolicyWarning -----------------------------------------------------------------------
// A CNI plugin of the user is expected to enforce policies by itself.
static bool warn_of_unenforced_policy(deciding_t *d) {
    bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &networkpolicy_kind) return true;
    const Core__ConfigMap *map =
        decide_find(d, &configmap_kind, NETWORK_SETTINGS_NAMESPACE, NETWORK_SETTINGS_NAME);
    network_settings_t settings = network_settings_of(map);
    if (!settings.has_policies && settings.pod_network != POD_NETWORK_NONE)
        warnings_add(&d->warnings, NETWORK_POLICIES_OFF);
    return true;
}

// ---- StorageObjectInUseProtection ---------------------------------------------------------------
static bool protect_storage(deciding_t *d) {
    const kind_t *k = d->r->stored;
    const char *name = k == &persistentvolume_kind        ? "kubernetes.io/pv-protection"
                       : k == &persistentvolumeclaim_kind ? "kubernetes.io/pvc-protection"
                       : k == &volumeattributesclass_kind ? "kubernetes.io/vac-protection"
                                                          : NULL;
    if (d->change != CHANGE_CREATE || !name) return true;
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    if (!REPEATED_HAS(meta, finalizers, name)) REPEATED_ADD(d->arena, meta, finalizers, name);
    return true;
}

// ---- NamespaceLifecycle -------------------------------------------------------------------------
static bool check_namespace(deciding_t *d) {
    const request_t *r = d->r;
    const namespace_state_t *ns = &d->world->ns;
    if (d->change != CHANGE_CREATE || !r->stored->namespaced) return true;
    if (!ns->exists) return decide_fail(d, status_not_found(d->arena, "", "namespaces", r->ns));
    if (r->verb == VERB_CREATE && !is_empty(r->create->namespace_uid) &&
        strncmp(r->create->namespace_uid, ns->uid, sizeof ns->uid - 1))
        return decide_fail(d, status_new(d->arena, 410, "Gone",
                                         arena_printf(d->arena,
                                                      "the namespace %s was created meanwhile, and "
                                                      "may have another owner",
                                                      r->ns)));
    if (!ns->is_terminating) return true;
    const char *why = arena_printf(d->arena,
                                   "unable to create new content in namespace %s because it is "
                                   "being terminated",
                                   r->ns);
    Meta__Status *status =
        status_forbidden(d->arena, r->asked->group, r->asked->plural, r->name, why);
    Meta__StatusCause *cause = MSG_NEW(d->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->reason = "NamespaceTerminating";
    cause->message = arena_printf(d->arena, "namespace %s is being terminated", r->ns);
    cause->field = "metadata.namespace";
    status->details->causes = ARENA_ARRAY(d->arena, Meta__StatusCause *, 1);
    status->details->causes[status->details->n_causes++] = cause;
    return decide_fail(d, status);
}

const admission_plugin_t admission_plugins[] = {
    {"RBAC", .mutate = escalation_check},
    {"NamespaceLifecycle", .mutate = check_namespace},
    {"LimitRanger", .mutate = limits_mutate, .validate = limits_validate, .repeats = true},
    {"ServiceAccount", .mutate = account_admit_pod, .validate = account_check_pod, .repeats = true},
    {"NodeRestriction", .mutate = node_restriction_mutate, .validate = node_restriction_validate},
    {"DNSRestriction", .mutate = dns_restriction_check},
    {"ExternalIPs", .validate = external_ips_validate},
    {"IngressAddress", .validate = ingress_address_validate},
    {"BackupCommands", .mutate = backup_commands_check},
    {"EventShare", .validate = event_share_validate},
    {"PodSecurity", .validate = podsecurity_validate},
    {"DeviceAdminAccess", .validate = devices_validate},
    {"DeviceStatusRights", .validate = claim_status_validate},
    {"Certificates", .validate = certificates_validate},
    {"NetworkPolicyWarning", .validate = warn_of_unenforced_policy},
    {"ClusterSettings", .mutate = cluster_settings_mutate, .validate = cluster_settings_validate},
    {"Priority", .mutate = priority_mutate, .validate = priority_validate, .repeats = true},
    {"DefaultTolerationSeconds", .mutate = add_tolerations, .repeats = true},
    {"PersistentVolumeClaimResize", .validate = check_claim_resize},
    {"DefaultStorageClass", .mutate = set_storage_class, .repeats = true},
    {"StorageObjectInUseProtection", .mutate = protect_storage, .repeats = true},
    {"OwnerReferencesPermissionEnforcement", .validate = owner_rights_validate, .is_off = true},
    {"RuntimeClass", .mutate = runtimeclass_mutate, .validate = runtimeclass_validate,
     .repeats = true},
    {"DefaultIngressClass", .mutate = set_ingress_class, .repeats = true},
    {"PodTopologyLabels", .mutate = pod_node_copy_topology, .repeats = true},
    {"NodeDeclaredFeatureValidator", .validate = pod_node_check_features},
    {"PodResizeValidator", .validate = pod_node_check_room},
    {"LastMaster", .validate = last_master_validate},
    {"JoinedFolders", .validate = joined_folders_validate},
    {"ReplicatedVolumes", .mutate = verdicts_mutate, .validate = verdicts_validate},
    {"MutatingAdmissionPolicy, MutatingAdmissionWebhook", .mutate = policies_and_webhooks_mutate},
    // After the mutating webhooks: they may change the data, or remove the mark.
    {"HelmCharts", .mutate = helm_writes_mutate, .validate = helm_writes_validate},
    {"ValidatingAdmissionPolicy", .validate = policies_validate},
    {"ValidatingAdmissionWebhook", .validate = webhooks_validate},
    // After the webhooks: each signature differs, so their question would never be answered.
    {"ServiceAccountToken", .validate = account_admit_secret},
    {"ResourceQuota", .validate = quota_validate}, // last: what others refuse is not charged
    {0},
};
static_assert(LENGTH_OF(admission_plugins) <= 64, "world_t has one bit for each plugin");

bool admission_is_enabled(const deciding_t *d, const admission_plugin_t *p) {
    return (d->world->switched_plugins >> (p - d->world->plugins) & 1) == p->is_off;
}

// The plugins change the object in place, and the caller compares it with earlier states.
bool admission_mutate_again(deciding_t *d) {
    ProtobufCMessage *before = d->obj;
    d->obj = msg_dup(d->arena, before);
    for (const admission_plugin_t *p = d->world->plugins; p && p->name; p++)
        if (p->repeats && admission_is_enabled(d, p) && !p->mutate(d)) return false;
    if (msg_equal(before, d->obj)) d->obj = before;
    return true;
}

// The others keep stored objects consistent, or guard the rights of users and nodes.
static const char optional_plugins[] =
    " ServiceAccount LimitRanger PodSecurity DefaultTolerationSeconds PersistentVolumeClaimResize "
    "DefaultStorageClass RuntimeClass DefaultIngressClass PodTopologyLabels PodResizeValidator "
    "ValidatingAdmissionPolicy ValidatingAdmissionWebhook ResourceQuota ";

static size_t find_plugin(const char *name) {
    size_t at = 0;
    while (admission_plugins[at].name && !streq(admission_plugins[at].name, name)) at++;
    return at;
}

err_t admission_enable(const char *const *names, size_t len, uint64_t *ret_bits, why_t *why) {
    for (size_t i = 0; i < len; i++) {
        size_t at = find_plugin(names[i]);
        if (!admission_plugins[at].is_off)
            return why_set(why, ERR_INVALID, "Troupe has no admission plugin \"%s\" that is off",
                           names[i]);
        *ret_bits |= UINT64_C(1) << at;
    }
    return ERR_OK;
}

err_t admission_disable(const char *const *names, size_t len, uint64_t *ret_bits, why_t *why) {
    *ret_bits = 0;
    for (size_t i = 0; i < len; i++) {
        CLEANUP(free_charp) char *word = str_printf(" %s ", names[i]);
        size_t at = find_plugin(names[i]);
        if (!admission_plugins[at].name || !strstr(optional_plugins, word))
            return why_set(why, ERR_INVALID,
                           "admission plugin \"%s\" cannot be disabled; these can:%s", names[i],
                           optional_plugins);
        *ret_bits |= UINT64_C(1) << at;
    }
    return ERR_OK;
}
