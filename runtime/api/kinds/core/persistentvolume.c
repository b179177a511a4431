// persistentvolume - PersistentVolume.
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds/podspec/foreign_sources.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/patch/patch.h"

typedef Core__PersistentVolume volume_object_t;

// ---- defaults -----------------------------------------------------------------------------------
static void source_defaults(Core__PersistentVolumeSource *source) {
    if (source->hostpath) FILL_STR_PTR(source->hostpath->type, "");
    if (source->rbd) {
        FILL_STR(source->rbd->pool, "rbd");
        FILL_STR(source->rbd->user, "admin");
        FILL_STR(source->rbd->keyring, "/etc/ceph/keyring");
    }
    if (source->iscsi) FILL_STR(source->iscsi->iscsiinterface, "default");
    if (source->scaleio) {
        FILL_STR(source->scaleio->storagemode, "ThinProvisioned");
        FILL_STR(source->scaleio->fstype, "xfs");
    }
    if (source->azuredisk) {
        FILL_STR_PTR(source->azuredisk->cachingmode, "ReadWrite");
        FILL_STR_PTR(source->azuredisk->kind, "Shared");
        FILL_STR_PTR(source->azuredisk->fstype, "ext4");
        FILL_PTR(source->azuredisk, readonly, false);
    }
}

static void volume_defaults(arena_t *arena, ProtobufCMessage *obj) {
    volume_object_t *volume = (volume_object_t *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, volume->spec, Core__PersistentVolumeSpec,
             core__persistent_volume_spec__descriptor);
    FILL_MSG(arena, volume->status, Core__PersistentVolumeStatus,
             core__persistent_volume_status__descriptor);
    FILL_STR(volume->status->phase, "Pending");
    Core__PersistentVolumeSpec *spec = volume->spec;
    FILL_STR(spec->persistentvolumereclaimpolicy, "Retain");
    FILL_STR_PTR(spec->volumemode, "Filesystem");
    quantity_list_round(arena, spec->capacity, spec->n_capacity);
    if (spec->persistentvolumesource) source_defaults(spec->persistentvolumesource);
}

// ---- preparation --------------------------------------------------------------------------------
// Only a CSI volume has attributes. Kubernetes refuses other volumes that name a class of them;
// Troupe has always accepted these.
static void drop_unused_attributes(Core__PersistentVolumeSpec *spec) {
    if (!spec) return;
    bool is_csi = spec->persistentvolumesource && spec->persistentvolumesource->csi;
    if (!is_csi || is_empty(spec->volumeattributesclassname))
        spec->volumeattributesclassname = NULL;
}

static void volume_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    volume_object_t *volume = (volume_object_t *)obj;
    plain_prepare_create(arena, obj);
    volume->status =
        MSG_NEW(arena, Core__PersistentVolumeStatus, core__persistent_volume_status__descriptor);
    volume->status->phase = "Pending";
    volume->status->lastphasetransitiontime = object_meta(arena, obj)->creationtimestamp;
    drop_unused_attributes(volume->spec);
}

static void volume_prepare_update(arena_t *arena, ProtobufCMessage *obj,
                                  const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    drop_unused_attributes(((volume_object_t *)obj)->spec);
}

// ---- validation ---------------------------------------------------------------------------------
// Labels of nodes that have got other names since: a volume may follow.
static const char *const renamed[][2] = {
    {"failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"},
    {"failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"},
    {"beta.kubernetes.io/os", "kubernetes.io/os"},
    {"beta.kubernetes.io/arch", "kubernetes.io/arch"},
    {"beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"},
};

static const char *follow_name(const char *old, const char *now) {
    for (size_t i = 0; i < LENGTH_OF(renamed); i++)
        if (streq(old, renamed[i][0]) && streq(now, renamed[i][1])) return now;
    return old;
}

static void follow_names(Core__NodeSelector *old, const Core__NodeSelector *now) {
    for (size_t t = 0; t < old->n_nodeselectorterms && t < now->n_nodeselectorterms; t++) {
        Core__NodeSelectorTerm *term = old->nodeselectorterms[t];
        const Core__NodeSelectorTerm *next = now->nodeselectorterms[t];
        for (size_t i = 0; i < term->n_matchexpressions && i < next->n_matchexpressions; i++)
            term->matchexpressions[i]->key = follow_name(or_empty(term->matchexpressions[i]->key),
                                                         or_empty(next->matchexpressions[i]->key));
    }
}

static bool same_affinity(arena_t *arena, const Core__VolumeNodeAffinity *old,
                          const Core__VolumeNodeAffinity *now) {
    if (now && now->required && old->required) {
        Core__VolumeNodeAffinity *renamed_old = msg_dup(arena, &old->base);
        follow_names(renamed_old->required, now->required);
        old = renamed_old;
    }
    return msg_equal(&old->base, now ? &now->base : NULL);
}

// Secrets for growing may be added later.
static bool same_source(arena_t *arena, const Core__PersistentVolumeSource *old,
                        const Core__PersistentVolumeSource *now) {
    if (old && now && old->csi && now->csi) {
        Core__PersistentVolumeSource *next = msg_dup(arena, &now->base);
        if (!old->csi->controllerexpandsecretref) next->csi->controllerexpandsecretref = NULL;
        if (!old->csi->nodeexpandsecretref) next->csi->nodeexpandsecretref = NULL;
        now = next;
    }
    return msg_equal(old ? &old->base : NULL, now ? &now->base : NULL);
}

static void volume_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                            field_errors_t *e) {
    const Core__PersistentVolumeSpec *spec = ((const volume_object_t *)obj)->spec;
    const Core__PersistentVolumeSpec *before = old ? ((const volume_object_t *)old)->spec : NULL;
    const path_t *path = PATH(ROOT, "spec");
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_volume_spec(e, path, spec, false);
    if (spec && spec->persistentvolumesource && spec->persistentvolumesource->iscsi) {
        const Core__ISCSIPersistentVolumeSource *iscsi = spec->persistentvolumesource->iscsi;
        check_iscsi_interface(strict(e), PATH(PATH(path, "iscsi"), "targetportal"),
                              iscsi->targetportal, or_empty(object_meta_read(obj)->name), iscsi);
    }
    if (spec && spec->volumeattributesclassname)
        check_rule(strict(e), PATH(path, "volumeAttributesClassName"),
                   spec->volumeattributesclassname, rule_dns_subdomain);
    if (!spec || !before) return;
    bool is_adopted = object_annotation(old, ANNOTATION_IMPORTED) &&
                      volume_local_folder((const volume_object_t *)obj);
    bool moves = volume_local_folder((const volume_object_t *)old) && spec->nodeaffinity &&
                 object_annotation(old, ANNOTATION_MOVING);
    bool is_replicated = volume_is_replicated((const volume_object_t *)obj);
    if (!is_adopted && !(moves && is_replicated) &&
        !same_source(e->arena, before->persistentvolumesource, spec->persistentvolumesource))
        tell_forbidden(e, PATH(path, "persistentvolumesource"),
                       "spec.persistentvolumesource is immutable after creation");
    // Kubernetes leaves out "spec" here.
    if (!streq(or_empty(spec->volumemode), or_empty(before->volumemode)))
        tell_invalid(e, PATH(ROOT, "volumeMode"), spec->volumemode, TEXT_IMMUTABLE);
    if (before->volumeattributesclassname && !spec->volumeattributesclassname)
        tell_forbidden(e, PATH(path, "volumeAttributesClassName"),
                       "update from non-nil value to nil is forbidden");
    if (before->nodeaffinity && !moves && !(is_replicated && spec->nodeaffinity) &&
        !same_affinity(e->arena, before->nodeaffinity, spec->nodeaffinity))
        tell_invalid_raw(e, PATH(path, "nodeAffinity"), "{}",
                         "field is immutable, except for updating from beta label to GA");
}

static void volume_validate_status(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                                   field_errors_t *e) {
    check_meta(e, obj, old, false, rule_dns_subdomain);
}

// ---- warnings -----------------------------------------------------------------------------------
static void volume_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    const Core__PersistentVolumeSpec *spec = ((const volume_object_t *)obj)->spec;
    if (object_annotation(obj, CLASS_ANNOTATION))
        warnings_add(w,
                     "metadata.annotations[%s]: deprecated since v1.8; use \"storageClassName\" "
                     "attribute instead",
                     CLASS_ANNOTATION);
    if (spec && streq(or_empty(spec->persistentvolumereclaimpolicy), "Recycle"))
        warnings_add(w, "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is "
                        "deprecated. Instead, the recommended approach is to use dynamic "
                        "provisioning.");
    if (spec) warn_of_old_source(w, "spec", field_message(spec, "persistentVolumeSource"));
}

// ---- columns ------------------------------------------------------------------------------------
static const Core__PersistentVolumeSpec *spec_of(const volume_object_t *volume) {
    static const Core__PersistentVolumeSpec empty = {.base.descriptor =
                                                         &core__persistent_volume_spec__descriptor};
    return volume->spec ? volume->spec : &empty;
}

static const char *class_of(const volume_object_t *volume) {
    const char *annotation = object_annotation(&volume->base, CLASS_ANNOTATION);
    return annotation ? annotation : or_empty(spec_of(volume)->storageclassname);
}

static const char *size_of(const volume_object_t *volume) {
    const Core__PersistentVolumeSpec *spec = spec_of(volume);
    const char *text = quantity_entry_find(spec->capacity, spec->n_capacity, "storage");
    return is_empty(text) ? "0" : text;
}

static const char *claim_name(arena_t *a, const volume_object_t *volume) {
    const Core__ObjectReference *claim = spec_of(volume)->claimref;
    if (!claim) return "";
    return arena_printf(a, "%s/%s", or_empty(claim->namespace_), or_empty(claim->name));
}

static const char *modes_text(arena_t *a, const volume_object_t *volume) {
    return cell_access_modes(a, spec_of(volume)->accessmodes, spec_of(volume)->n_accessmodes);
}

static const char *or_unset(const char *text) { return text ? text : "<unset>"; }

CELL(volume_capacity, volume_object_t) { return size_of(o); }
CELL(volume_modes_cell, volume_object_t) { return modes_text(a, o); }
CELL(volume_policy, volume_object_t) { return spec_of(o)->persistentvolumereclaimpolicy; }
CELL(volume_status, volume_object_t) {
    return cell_phase(&o->base, o->status ? o->status->phase : NULL);
}
CELL(volume_claim, volume_object_t) { return claim_name(a, o); }
CELL(volume_storage_class, volume_object_t) { return class_of(o); }
CELL(volume_attributes, volume_object_t) { return or_unset(spec_of(o)->volumeattributesclassname); }
CELL(volume_reason, volume_object_t) { return o->status ? o->status->reason : NULL; }
CELL(volume_mode, volume_object_t) { return or_unset(spec_of(o)->volumemode); }

static const column_t volume_columns[] = {
    COLUMN_NAME,
    {"Capacity", "The size of the volume.", 0, volume_capacity},
    {"Access Modes", "How the volume can be mounted.", 0, volume_modes_cell},
    {"Reclaim Policy", "What happens to it after its claim is deleted.", 0, volume_policy},
    {"Status", "Whether a claim has the volume.", 0, volume_status},
    {"Claim", "The claim that the volume is bound to.", 0, volume_claim},
    {"StorageClass", "The class of the volume.", 0, volume_storage_class},
    {"VolumeAttributesClass", "The class of the volume's attributes.", 0, volume_attributes},
    {"Reason", "Why the volume has failed.", 0, volume_reason},
    COLUMN_AGE,
    {"VolumeMode", "Whether containers get a file system or a block device.", 1, volume_mode},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void add_affinity(page_t *page, const Core__VolumeNodeAffinity *affinity) {
    page_add(page, 0, "Node Affinity:\t%s\n", affinity && affinity->required ? "" : "<none>");
    if (!affinity || !affinity->required) return;
    const Core__NodeSelector *required = affinity->required;
    page_add(page, 1, "Required Terms:\t%s\n", required->n_nodeselectorterms ? "" : "<none>");
    for (size_t t = 0; t < required->n_nodeselectorterms; t++) {
        const Core__NodeSelectorTerm *term = required->nodeselectorterms[t];
        page_add(page, 2, "Term %zu:\t%s", t, term->n_matchexpressions ? "" : "<none>\n");
        for (size_t i = 0; i < term->n_matchexpressions; i++) {
            const Core__NodeSelectorRequirement *r = term->matchexpressions[i];
            if (i) page_add(page, 2, "\t");
            page_add(page, 0, "%s %s", or_empty(r->key),
                     lower_text(page->arena, or_empty(r->operator_)));
            if (r->n_values)
                page_add(page, 0, " [%s]", page_joined(page, r->values, r->n_values, ", "));
            page_add(page, 0, "\n");
        }
    }
}

static const char *bool_text(bool value) { return value ? "true" : "false"; }

static void add_csi(page_t *page, const Core__CSIPersistentVolumeSource *csi) {
    page_add(page, 2, "Type:\tCSI (a Container Storage Interface (CSI) volume source)\n");
    page_add(page, 2, "Driver:\t%s\n", or_empty(csi->driver));
    page_add(page, 2, "FSType:\t%s\n", or_empty(csi->fstype));
    page_add(page, 2, "VolumeHandle:\t%s\n", or_empty(csi->volumehandle));
    page_add(page, 2, "ReadOnly:\t%s\n", bool_text(csi->readonly));
    page_add(page, 2, "VolumeAttributes:\t%s", csi->n_volumeattributes ? "" : "<none>\n");
    for (size_t i = 0; i < csi->n_volumeattributes; i++)
        page_add(page, i ? 2 : 0, "%s%s=%s\n", i ? "\t" : "",
                 or_empty(csi->volumeattributes[i]->key),
                 or_empty(csi->volumeattributes[i]->value));
}

static void add_source(page_t *page, const Core__PersistentVolumeSpec *spec) {
    const Core__PersistentVolumeSource *s = spec->persistentvolumesource;
    page_add(page, 0, "Source:\n");
    if (s && s->hostpath) {
        page_add(page, 2, "Type:\tHostPath (bare host directory volume)\n");
        page_add(page, 2, "Path:\t%s\n", or_empty(s->hostpath->path));
        page_add(page, 2, "HostPathType:\t%s\n", s->hostpath->type ? s->hostpath->type : "<none>");
    } else if (s && s->nfs) {
        page_add(page, 2, "Type:\tNFS (an NFS mount that lasts the lifetime of a pod)\n");
        page_add(page, 2, "Server:\t%s\n", or_empty(s->nfs->server));
        page_add(page, 2, "Path:\t%s\n", or_empty(s->nfs->path));
        page_add(page, 2, "ReadOnly:\t%s\n", bool_text(s->nfs->readonly));
    } else if (s && s->local) {
        page_add(page, 2,
                 "Type:\tLocalVolume (a persistent volume backed by local storage on a node)\n");
        page_add(page, 2, "Path:\t%s\n", or_empty(s->local->path));
    } else if (s && s->csi) {
        add_csi(page, s->csi);
    } else if (volume_source_name(spec)) {
        page_add(page, 2, "Type:\t%s\n", volume_source_name(spec));
    } else {
        page_add(page, 1, "<unknown>\n");
    }
}

static void describe_volume(page_t *page, const ProtobufCMessage *obj) {
    const volume_object_t *volume = (const volume_object_t *)obj;
    const Core__PersistentVolumeSpec *spec = spec_of(volume);
    page_meta(page, obj);
    page_finalizers(page, obj);
    page_add(page, 0, "StorageClass:\t%s\n", class_of(volume));
    page_phase(page, obj, volume->status ? volume->status->phase : NULL);
    page_add(page, 0, "Claim:\t%s\n", claim_name(page->arena, volume));
    page_add(page, 0, "Reclaim Policy:\t%s\n", or_empty(spec->persistentvolumereclaimpolicy));
    page_add(page, 0, "Access Modes:\t%s\n", modes_text(page->arena, volume));
    if (spec->volumemode) page_add(page, 0, "VolumeMode:\t%s\n", spec->volumemode);
    page_add(page, 0, "Capacity:\t%s\n", size_of(volume));
    add_affinity(page, spec->nodeaffinity);
    page_add(page, 0, "Message:\t%s\n", volume->status ? or_empty(volume->status->message) : "");
    add_source(page, spec);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
const kind_t persistentvolume_kind = {
    .group = "",
    .version = "v1",
    .name = "PersistentVolume",
    .plural = "persistentvolumes",
    .singular = "persistentvolume",
    .short_names = "pv",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS | STRATEGY_RETURNS_DELETED,
    .type = &core__persistent_volume__descriptor,
    .list_type = &core__persistent_volume_list__descriptor,
    .storage_prefix = "persistentvolumes",
    .subresources = with_status,
    .defaults = volume_defaults,
    .prepare_create = volume_prepare_create,
    .prepare_update = volume_prepare_update,
    .prepare_status = keep_spec,
    .validate = volume_validate,
    .validate_status = volume_validate_status,
    .warn = volume_warn,
    .columns = volume_columns,
    .describe = describe_volume,
};
