// volume_spec - the spec of a PersistentVolume, which a VolumeAttachment may have inside.
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/podspec/foreign_sources.h"
#include "runtime/api/kinds/podspec/volume.h"

#define NOT_INLINE "may not be specified in the context of inline volumes"

// ---- sources with checks of their own -----------------------------------------------------------
typedef void source_check_fn(field_errors_t *e, const path_t *path,
                             const Core__PersistentVolumeSource *s);

static void check_host_path(field_errors_t *e, const path_t *path,
                            const Core__PersistentVolumeSource *s) {
    check_host_path_source(e, path, s->hostpath);
}

static void check_nfs(field_errors_t *e, const path_t *path,
                      const Core__PersistentVolumeSource *s) {
    check_nfs_source(e, path, s->nfs);
}

static void check_local(field_errors_t *e, const path_t *path,
                        const Core__PersistentVolumeSource *s) {
    if (is_empty(s->local->path))
        tell_required(e, PATH(path, "path"), NULL);
    else
        check_no_backsteps(e, PATH(path, "path"), s->local->path);
}

static void check_secret(field_errors_t *e, const path_t *path, const Core__SecretReference *ref) {
    if (!ref) return;
    check_required_rule(e, PATH(path, "name"), ref->name, rule_dns_subdomain);
    check_required_rule(e, PATH(path, "namespace"), ref->namespace_, rule_dns_label);
}

static void check_csi(field_errors_t *e, const path_t *path,
                      const Core__PersistentVolumeSource *s) {
    const Core__CSIPersistentVolumeSource *csi = s->csi;
    check_driver_name(e, PATH(path, "driver"), csi->driver);
    if (is_empty(csi->volumehandle)) tell_required(e, PATH(path, "volumeHandle"), NULL);
    check_secret(e, PATH(path, "controllerPublishSecretRef"), csi->controllerpublishsecretref);
    check_secret(e, PATH(path, "controllerExpandSecretRef"), csi->controllerexpandsecretref);
    check_secret(e, PATH(path, "nodePublishSecretRef"), csi->nodepublishsecretref);
    check_secret(e, PATH(path, "nodeExpandSecretRef"), csi->nodeexpandsecretref);
}

// ---- all sources --------------------------------------------------------------------------------
// In Kubernetes' order. `name` is what errors call the source.
static const struct {
    const char *field, *name;
    source_check_fn *check; // NULL: see foreign_sources.h
} sources[] = {
    {"hostPath", "hostPath", check_host_path},
    {"gcePersistentDisk", "persistentDisk", NULL},
    {"awsElasticBlockStore", "awsElasticBlockStore", NULL},
    {"glusterfs", "glusterfs", NULL},
    {"flocker", "flocker", NULL},
    {"nfs", "nfs", check_nfs},
    {"rbd", "rbd", NULL},
    {"quobyte", "quobyte", NULL},
    {"cephfs", "cephfs", NULL},
    {"iscsi", "iscsi", NULL},
    {"cinder", "cinder", NULL},
    {"fc", "fc", NULL},
    {"flexVolume", "flexVolume", NULL},
    {"azureFile", "azureFile", NULL},
    {"vsphereVolume", "vsphereVolume", NULL},
    {"photonPersistentDisk", "photonPersistentDisk", NULL},
    {"portworxVolume", "portworxVolume", NULL},
    {"azureDisk", "azureDisk", NULL},
    {"scaleIO", "scaleIO", NULL},
    {"local", "local", check_local},
    {"storageos", "storageos", NULL},
    {"csi", "csi", check_csi},
};

const char *volume_source_name(const Core__PersistentVolumeSpec *spec) {
    const Core__PersistentVolumeSource *source = spec ? spec->persistentvolumesource : NULL;
    for (size_t i = 0; source && i < LENGTH_OF(sources); i++)
        if (field_message(source, sources[i].field)) return sources[i].field;
    return NULL;
}

static void check_sources(field_errors_t *e, const path_t *path,
                          const Core__PersistentVolumeSpec *spec) {
    const Core__PersistentVolumeSource *source = spec->persistentvolumesource;
    size_t count = 0;
    for (size_t i = 0; source && i < LENGTH_OF(sources); i++) {
        const void *one = field_message(source, sources[i].field);
        const path_t *at = PATH(path, sources[i].name);
        if (!one) continue;
        if (count++) {
            tell_forbidden(e, PATH(path, one == source->cephfs ? "cephFS" : sources[i].field),
                           "may not specify more than 1 volume type");
            continue;
        }
        if (sources[i].check) sources[i].check(e, at, source);
        check_foreign_required(e, at, sources[i].field, one);
        check_foreign_values(strict(e), at, sources[i].field, one);
        if (source->local && !spec->nodeaffinity && streq(sources[i].field, "local"))
            tell_required(e, PATH(path, "nodeAffinity"), "Local volume requires node affinity");
    }
    if (!count) tell_required(e, path, "must specify a volume type");
}

// ---- the rest -----------------------------------------------------------------------------------
static const char *capacity_text(field_errors_t *e, const Core__PersistentVolumeSpec *spec) {
    text_t out = {.arena = e->arena};
    for (size_t i = 0; i < spec->n_capacity; i++)
        text_addf(&out, "%c%s:%s", i ? ',' : '{', field_quoted(e, spec->capacity[i]->key),
                  field_quoted(e, resource_amount((const quantity_entry_t *)spec->capacity[i])));
    text_add(&out, spec->n_capacity ? "}" : "null");
    return text_str(&out);
}

static void check_capacity(field_errors_t *e, const path_t *path,
                           const Core__PersistentVolumeSpec *spec) {
    static const char *const known[] = {"storage", NULL};
    const path_t *at = PATH(path, "capacity");
    size_t len = spec->n_capacity;
    bool has_storage = false;
    for (size_t i = 0; i < len; i++)
        has_storage |= streq(or_empty(spec->capacity[i]->key), known[0]);
    if (!len) tell_required(e, at, NULL);
    if (!has_storage || len > 1)
        field_not_supported_raw(e, path_text(e, at), capacity_text(e, spec), known);
    for (size_t i = 0; i < len; i++)
        check_more_than_none(e, PATH_KEY(at, or_empty(spec->capacity[i]->key)),
                             spec->capacity[i]->value);
}

static void check_reclaim_policy(field_errors_t *e, const path_t *path,
                                 const Core__PersistentVolumeSpec *spec, bool inline_) {
    static const char *const policies[] = {"Delete", "Recycle", "Retain", NULL};
    const char *policy = or_empty(spec->persistentvolumereclaimpolicy);
    const path_t *at = PATH(path, "persistentVolumeReclaimPolicy");
    if (!*policy) return;
    if (inline_ && !streq(policy, "Retain"))
        tell_forbidden(e, at, "may only be Retain in the context of inline volumes");
    else if (!is_one_of(policy, policies))
        tell_not_supported(e, at, policy, policies);
}

static void check_affinity_of(field_errors_t *e, const path_t *path,
                              const Core__VolumeNodeAffinity *affinity) {
    if (!affinity) return;
    if (affinity->required)
        check_node_selector(e, PATH(path, "required"), affinity->required);
    else
        tell_required(e, PATH(path, "required"), "must specify required node constraints");
}

// What stands only in a volume of its own.
static void check_not_inline(field_errors_t *e, const path_t *path,
                             const Core__PersistentVolumeSpec *spec) {
    if (spec->claimref) tell_forbidden(e, PATH(path, "claimRef"), NOT_INLINE);
    if (spec->n_capacity) tell_forbidden(e, PATH(path, "capacity"), NOT_INLINE);
    if (!spec->persistentvolumesource || !spec->persistentvolumesource->csi)
        tell_required(e, PATH(path, "csi"), "has to be specified in the context of inline volumes");
}

static void check_class(field_errors_t *e, const path_t *path,
                        const Core__PersistentVolumeSpec *spec, bool inline_) {
    const path_t *at = PATH(path, "storageClassName");
    if (is_empty(spec->storageclassname)) return;
    if (inline_)
        tell_forbidden(e, at, NOT_INLINE);
    else
        check_rule(e, at, spec->storageclassname, rule_dns_subdomain);
}

static void check_mode(field_errors_t *e, const path_t *path,
                       const Core__PersistentVolumeSpec *spec, bool inline_) {
    const path_t *at = PATH(path, "volumeMode");
    if (!spec->volumemode) return;
    if (inline_ && !streq(spec->volumemode, "Filesystem"))
        tell_forbidden(e, at,
                       "may not specify volumeMode other than Filesystem in the context of inline "
                       "volumes");
    else if (!is_one_of(spec->volumemode, volume_modes))
        tell_not_supported(e, at, spec->volumemode, volume_modes);
}

void check_volume_spec(field_errors_t *e, const path_t *path,
                       const Core__PersistentVolumeSpec *spec, bool inline_) {
    static const Core__PersistentVolumeSpec empty = {.base.descriptor =
                                                         &core__persistent_volume_spec__descriptor};
    if (!spec) spec = &empty;
    const path_t *modes = PATH(path, "accessModes");
    if (inline_) check_not_inline(e, path, spec);
    if (!spec->n_accessmodes) tell_required(e, modes, NULL);
    check_access_modes(e, modes, spec->accessmodes, spec->n_accessmodes);
    if (!inline_) check_capacity(e, path, spec);
    check_reclaim_policy(e, path, spec, inline_);
    if (!inline_)
        check_affinity_of(e, PATH(path, "nodeAffinity"), spec->nodeaffinity);
    else if (spec->nodeaffinity)
        tell_forbidden(e, PATH(path, "nodeAffinity"), NOT_INLINE);
    check_sources(e, path, spec);
    const Core__PersistentVolumeSource *source = spec->persistentvolumesource;
    if (source && source->hostpath && streq(or_empty(source->hostpath->path), "/") &&
        streq(or_empty(spec->persistentvolumereclaimpolicy), "Recycle"))
        tell_forbidden(e, PATH(path, "persistentVolumeReclaimPolicy"),
                       "may not be 'recycle' for a hostPath mount of '/'");
    check_class(e, path, spec, inline_);
    check_mode(e, path, spec, inline_);
}
