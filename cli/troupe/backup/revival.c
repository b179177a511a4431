#include "cli/troupe/backup/revival.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/fill.h"

static bool is_kind(const backup_object_t *o, const char *names) {
    return !kind_is_custom(o->kind) && kind_has_word(names, o->kind->name);
}

// An operator's Secret may have the password of the data, so an owner does not exclude it.
int revival_turn(const backup_object_t *o) {
    const Meta__ObjectMeta *meta = object_meta_read(o->message);
    if (!o->kind->namespaced || is_kind(o, "Event Lease Job ResourceClaim") ||
        (is_kind(o, "ConfigMap") && streq(meta->name, "kube-root-ca.crt")) ||
        (is_kind(o, "Secret") &&
         object_annotation(o->message, "kubernetes.io/service-account.uid")) ||
        (is_kind(o, "Endpoints") &&
         object_label(o->message, "endpoints.kubernetes.io/managed-by")) ||
        (is_kind(o, "Pod") && pod_has_ended((const Core__Pod *)o->message)))
        return REVIVAL_NEVER;
    if (is_kind(o, "Secret ConfigMap PersistentVolumeClaim")) return 0;
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        if (meta->ownerreferences[i]->controller) return REVIVAL_NEVER;
    return is_kind(o,
                   "NetworkPolicy ServiceAccount Role RoleBinding LimitRange ResourceQuota Service")
               ? 0
           : kind_is_custom(o->kind) ? 1
                                     : 2;
}

static void move_subjects(Rbac__RoleBinding *binding, const char *from, const char *to) {
    for (size_t i = 0; i < binding->n_subjects; i++)
        if (streq(or_empty(binding->subjects[i]->namespace_), from))
            binding->subjects[i]->namespace_ = to;
}

void revival_prepare(arena_t *arena, const backup_object_t *o, const char *ns) {
    Meta__ObjectMeta *meta = object_meta(arena, o->message);
    if (is_kind(o, "RoleBinding"))
        move_subjects((Rbac__RoleBinding *)o->message, meta->namespace_, ns);
    if (is_kind(o, "Pod")) {
        Core__PodSpec *spec = ((Core__Pod *)o->message)->spec;
        spec->nodename = NULL;
        spec->n_ephemeralcontainers = 0;
    }
    *(o->kind->namespaced ? &meta->namespace_ : &meta->name) = ns;
    meta->uid = meta->resourceversion = NULL;
    meta->creationtimestamp = meta->deletiontimestamp = NULL;
    meta->has_deletiongraceperiodseconds = false;
    meta->n_ownerreferences = meta->n_finalizers = 0;
}

bool revival_free_addresses(const backup_object_t *o) {
    if (!is_kind(o, "Service")) return false;
    Core__ServiceSpec *spec = ((Core__Service *)o->message)->spec;
    if (!streq(or_empty(spec->clusterip), "None")) {
        spec->clusterip = NULL;
        spec->n_clusterips = 0;
    }
    spec->healthchecknodeport = 0;
    for (size_t i = 0; i < spec->n_ports; i++) spec->ports[i]->nodeport = 0;
    return true;
}

void revival_unbind(arena_t *arena, ProtobufCMessage *claim, const char *node) {
    Core__PersistentVolumeClaimSpec *spec = ((Core__PersistentVolumeClaim *)claim)->spec;
    spec->volumename = NULL;
    object_set_annotation(arena, claim, ANNOTATION_BIND_DONE, NULL);
    object_set_annotation(arena, claim, ANNOTATION_BOUND_BY_US, NULL);
    object_set_annotation(arena, claim, ANNOTATION_SELECTED_NODE, node);
}
