#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/selector.h"
#include "runtime/format/hex.h"
#include <gnutls/crypto.h>

#define CLASS_ANNOTATION "volume.beta.kubernetes.io/storage-class" // older than the field

// ---- what a claim asks and a volume has ---------------------------------------------------------
const char *claim_class(const Core__PersistentVolumeClaim *claim) {
    const char *annotation = object_annotation(&claim->base, CLASS_ANNOTATION);
    if (annotation) return annotation;
    return claim->spec ? claim->spec->storageclassname : NULL;
}

const char *volume_class(const Core__PersistentVolume *volume) {
    const char *annotation = object_annotation(&volume->base, CLASS_ANNOTATION);
    if (annotation) return annotation;
    return volume->spec ? or_empty(volume->spec->storageclassname) : "";
}

static quantity_t storage_of(const void *entries, size_t len) {
    quantity_t q = {0};
    const char *text = quantity_entry_find(entries, len, "storage");
    return text && quantity_parse(text, &q) == ERR_OK ? q : (quantity_t){0};
}

quantity_t claim_size(const Core__PersistentVolumeClaim *claim) {
    const Core__VolumeResourceRequirements *asked = claim->spec ? claim->spec->resources : NULL;
    return asked ? storage_of(asked->requests, asked->n_requests) : (quantity_t){0};
}

quantity_t claim_present_size(const Core__PersistentVolumeClaim *claim) {
    return claim->status ? storage_of(claim->status->capacity, claim->status->n_capacity)
                         : (quantity_t){0};
}

quantity_t volume_size(const Core__PersistentVolume *volume) {
    return volume->spec ? storage_of(volume->spec->capacity, volume->spec->n_capacity)
                        : (quantity_t){0};
}

bool claim_is_bound(const Core__PersistentVolumeClaim *claim) {
    return claim->spec && !is_empty(claim->spec->volumename) &&
           object_annotation(&claim->base, ANNOTATION_BIND_DONE);
}

// ---- does a volume suit a claim? ----------------------------------------------------------------
bool volume_is_for(const Core__PersistentVolume *volume, const Core__PersistentVolumeClaim *claim) {
    const Core__ObjectReference *ref = volume->spec ? volume->spec->claimref : NULL;
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    return ref && streq(or_empty(ref->name), or_empty(meta->name)) &&
           streq(or_empty(ref->namespace_), or_empty(meta->namespace_)) &&
           (is_empty(ref->uid) || streq(ref->uid, or_empty(meta->uid)));
}

static bool has_modes(const Core__PersistentVolumeSpec *volume,
                      const Core__PersistentVolumeClaimSpec *claim) {
    for (size_t i = 0; i < claim->n_accessmodes; i++) {
        bool found = false;
        for (size_t k = 0; k < volume->n_accessmodes; k++)
            found |= streq(volume->accessmodes[k], claim->accessmodes[i]);
        if (!found) return false;
    }
    return true;
}

static const char *mode_of(const char *mode) { return is_empty(mode) ? "Filesystem" : mode; }

static const char *mismatch(const Core__PersistentVolume *volume,
                            const Core__PersistentVolumeClaim *claim, bool compares_class) {
    if (!volume->spec || !claim->spec) return "it has no spec";
    if (quantity_cmp(volume_size(volume), claim_size(claim)) < 0)
        return "requested PV is too small";
    if (compares_class && !streq(volume_class(volume), or_empty(claim_class(claim))))
        return "storageClassName does not match";
    if (!streq(or_empty(volume->spec->volumeattributesclassname),
               or_empty(claim->spec->volumeattributesclassname)))
        return "volumeAttributesClassName does not match";
    if (!streq(mode_of(volume->spec->volumemode), mode_of(claim->spec->volumemode)))
        return "incompatible volumeMode";
    if (!has_modes(volume->spec, claim->spec)) return "incompatible accessMode";
    return NULL;
}

const char *volume_mismatch(const Core__PersistentVolume *volume,
                            const Core__PersistentVolumeClaim *claim) {
    return mismatch(volume, claim, true);
}

static bool is_free(const Core__PersistentVolume *volume) {
    return !volume->spec->claimref && volume->status &&
           streq(or_empty(volume->status->phase), "Available") &&
           !object_meta_read(&volume->base)->deletiontimestamp;
}

const Core__PersistentVolume *volume_for(arena_t *arena, const Core__PersistentVolumeClaim *claim,
                                         const Core__PersistentVolume *const *volumes, size_t len,
                                         const Core__Node *node, bool reserved_only) {
    const Core__PersistentVolume *best = NULL;
    const selector_t *selector = NULL;
    bool selects = claim->spec && claim->spec->selector;
    if (selects && selector_from_message(arena, claim->spec->selector, &selector, NULL))
        return NULL;
    for (size_t i = 0; i < len; i++) {
        const Core__PersistentVolume *volume = volumes[i];
        bool is_reserved = volume_is_for(volume, claim); // then its class does not matter
        if (mismatch(volume, claim, !is_reserved)) continue;
        if (is_reserved) return volume;
        if (reserved_only || !is_free(volume)) continue;
        if (selector && !selector_matches(selector, &volume->base)) continue;
        if (node && !node_is_selected(volume_nodes(volume), node)) continue;
        if (!best || quantity_cmp(volume_size(volume), volume_size(best)) < 0) best = volume;
    }
    return best;
}

// ---- nodes --------------------------------------------------------------------------------------
const Core__NodeSelector *volume_nodes(const Core__PersistentVolume *volume) {
    const Core__VolumeNodeAffinity *affinity = volume->spec ? volume->spec->nodeaffinity : NULL;
    return affinity ? affinity->required : NULL;
}

static bool has_value(const Core__NodeSelectorRequirement *r, const char *value) {
    return value && REPEATED_HAS(r, values, value);
}

static bool is_met(const Core__NodeSelectorRequirement *r, const char *value) {
    const char *how = or_empty(r->operator_);
    if (streq(how, "In")) return has_value(r, value);
    if (streq(how, "NotIn")) return !has_value(r, value);
    if (streq(how, "Exists")) return value != NULL;
    if (streq(how, "DoesNotExist")) return value == NULL;
    if (!value || r->n_values != 1) return false;
    long long is = strtoll(value, NULL, 10), than = strtoll(r->values[0], NULL, 10);
    return streq(how, "Gt") ? is > than : streq(how, "Lt") && is < than;
}

static bool term_is_met(const Core__NodeSelectorTerm *term, const Core__Node *node) {
    if (!term->n_matchexpressions && !term->n_matchfields) return false; // selects nothing
    for (size_t i = 0; i < term->n_matchexpressions; i++) {
        const Core__NodeSelectorRequirement *r = term->matchexpressions[i];
        if (!is_met(r, object_label(&node->base, or_empty(r->key)))) return false;
    }
    for (size_t i = 0; i < term->n_matchfields; i++)
        if (!is_met(term->matchfields[i], object_meta_read(&node->base)->name)) return false;
    return true;
}

bool node_is_selected(const Core__NodeSelector *selector, const Core__Node *node) {
    if (!selector) return true;
    for (size_t i = 0; i < selector->n_nodeselectorterms; i++)
        if (term_is_met(selector->nodeselectorterms[i], node)) return true;
    return false;
}

static Core__NodeSelectorTerm *term_of(arena_t *arena, const Core__TopologySelectorTerm *from) {
    Core__NodeSelectorTerm *term =
        MSG_NEW(arena, Core__NodeSelectorTerm, core__node_selector_term__descriptor);
    term->matchexpressions =
        ARENA_ARRAY(arena, Core__NodeSelectorRequirement *, from->n_matchlabelexpressions + 1);
    for (size_t i = 0; i < from->n_matchlabelexpressions; i++) {
        Core__NodeSelectorRequirement *r = term->matchexpressions[term->n_matchexpressions++] =
            MSG_NEW(arena, Core__NodeSelectorRequirement,
                    core__node_selector_requirement__descriptor);
        r->key = from->matchlabelexpressions[i]->key;
        r->operator_ = "In";
        r->values = from->matchlabelexpressions[i]->values;
        r->n_values = from->matchlabelexpressions[i]->n_values;
    }
    return term;
}

static void require_label(arena_t *arena, Core__NodeSelectorTerm *term, const char *key,
                          const char *value) {
    Core__NodeSelectorRequirement *r = msg_new(arena, &core__node_selector_requirement__descriptor);
    r->key = key;
    r->operator_ = "In";
    REPEATED_ADD(arena, r, values, value);
    REPEATED_ADD(arena, term, matchexpressions, r);
}

const Core__NodeSelector *class_nodes(arena_t *arena, const Storage__StorageClass *class) {
    if (!class->n_allowedtopologies && !class_is_replicated(class)) return NULL;
    Core__NodeSelector *nodes = MSG_NEW(arena, Core__NodeSelector, core__node_selector__descriptor);
    nodes->n_nodeselectorterms = class->n_allowedtopologies ? class->n_allowedtopologies : 1;
    nodes->nodeselectorterms =
        ARENA_ARRAY(arena, Core__NodeSelectorTerm *, nodes->n_nodeselectorterms);
    for (size_t i = 0; i < nodes->n_nodeselectorterms; i++) {
        Core__NodeSelectorTerm *term = class->n_allowedtopologies
                                           ? term_of(arena, class->allowedtopologies[i])
                                           : msg_new(arena, &core__node_selector_term__descriptor);
        if (class_is_replicated(class)) require_label(arena, term, LABEL_DRBD, "true");
        nodes->nodeselectorterms[i] = term;
    }
    return nodes;
}

bool class_is_replicated(const Storage__StorageClass *class) {
    return streq(or_empty(class->provisioner), REPLICATED);
}

bool class_is_sized(const Storage__StorageClass *class) {
    return streq(or_empty(class->provisioner), LOCAL_SIZED) || class_is_replicated(class);
}

bool class_is_local(const Storage__StorageClass *class) {
    return streq(or_empty(class->provisioner), LOCAL_PATH) || class_is_sized(class);
}

static const char *handle_of(const Core__PersistentVolume *volume, const char *driver) {
    const Core__PersistentVolumeSource *s =
        volume->spec ? volume->spec->persistentvolumesource : NULL;
    bool is_ours = s && s->csi && streq(or_empty(s->csi->driver), driver);
    return is_ours && !is_empty(s->csi->volumehandle) ? s->csi->volumehandle : NULL;
}

bool volume_is_replicated(const Core__PersistentVolume *volume) {
    return handle_of(volume, REPLICATED_DRIVER) != NULL;
}

bool volume_is_sized(const Core__PersistentVolume *volume) {
    return handle_of(volume, LOCAL_SIZED_DRIVER) || volume_is_replicated(volume);
}

const char *volume_local_folder(const Core__PersistentVolume *volume) {
    return handle_of(volume, volume_is_replicated(volume) ? REPLICATED_DRIVER
                             : volume_is_sized(volume)    ? LOCAL_SIZED_DRIVER
                                                          : LOCAL_PATH_DRIVER);
}

bool volume_is_ending(const Core__PersistentVolume *volume) {
    const bool is_bound = volume->status && streq(or_empty(volume->status->phase), "Bound");
    return !is_bound && object_meta_read(&volume->base)->deletiontimestamp;
}

// ---- volumes of the built-in provisioner --------------------------------------------------------
bool node_awaits_claim(arena_t *arena, const Core__Node *node,
                       const Core__PersistentVolumeClaim *claim) {
    const char *awaited = object_annotation(&node->base, ANNOTATION_AWAITED);
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    return awaited && strstr(awaited, arena_printf(arena, ",%s/%s,", or_empty(meta->namespace_),
                                                   or_empty(meta->name)));
}

void volume_set_capacity(arena_t *arena, Core__PersistentVolumeSpec *spec,
                         const Core__PersistentVolumeClaim *claim) {
    const Core__VolumeResourceRequirements *asked = claim->spec->resources;
    Core__PersistentVolumeSpec__CapacityEntry *entry =
        MSG_NEW(arena, Core__PersistentVolumeSpec__CapacityEntry,
                core__persistent_volume_spec__capacity_entry__descriptor);
    for (size_t i = 0; asked && i < asked->n_requests; i++)
        if (streq(or_empty(asked->requests[i]->key), "storage"))
            entry->value = asked->requests[i]->value;
    entry->key = "storage";
    spec->capacity = ARENA_ARRAY(arena, Core__PersistentVolumeSpec__CapacityEntry *, 1);
    spec->capacity[0] = entry;
    spec->n_capacity = 1;
}

Core__VolumeNodeAffinity *volume_affinity_to(arena_t *arena, const Core__Node *node) {
    const char *hostname = object_label(&node->base, LABEL_HOSTNAME);
    Core__NodeSelectorTerm *term = msg_new(arena, &core__node_selector_term__descriptor);
    require_label(arena, term, LABEL_HOSTNAME,
                  hostname ? hostname : or_empty(object_meta_read(&node->base)->name));
    Core__VolumeNodeAffinity *affinity =
        MSG_NEW(arena, Core__VolumeNodeAffinity, core__volume_node_affinity__descriptor);
    affinity->required = MSG_NEW(arena, Core__NodeSelector, core__node_selector__descriptor);
    affinity->required->nodeselectorterms = ARENA_ARRAY(arena, Core__NodeSelectorTerm *, 1);
    affinity->required->nodeselectorterms[affinity->required->n_nodeselectorterms++] = term;
    return affinity;
}

static Core__PersistentVolumeSource *local_source(arena_t *arena, const char *provisioner,
                                                  const char *folder) {
    Core__PersistentVolumeSource *source =
        MSG_NEW(arena, Core__PersistentVolumeSource, core__persistent_volume_source__descriptor);
    source->csi = MSG_NEW(arena, Core__CSIPersistentVolumeSource,
                          core__csipersistent_volume_source__descriptor);
    source->csi->driver = streq(provisioner, REPLICATED)    ? REPLICATED_DRIVER
                          : streq(provisioner, LOCAL_SIZED) ? LOCAL_SIZED_DRIVER
                                                            : LOCAL_PATH_DRIVER;
    source->csi->volumehandle = folder;
    return source;
}

Core__PersistentVolume *volume_new_local(arena_t *arena, const Core__PersistentVolumeClaim *claim,
                                         const Storage__StorageClass *class,
                                         const Core__Node *node) {
    const Meta__ObjectMeta *meta = object_meta_read(&claim->base);
    Core__PersistentVolume *volume =
        MSG_NEW(arena, Core__PersistentVolume, core__persistent_volume__descriptor);
    Meta__ObjectMeta *own = object_meta(arena, &volume->base);
    own->name = arena_printf(arena, "pvc-%s", or_empty(meta->uid));
    own->finalizers = ARENA_ARRAY(arena, const char *, 1);
    own->finalizers[own->n_finalizers++] = LOCAL_PATH; // until the node has deleted the folder
    object_set_annotation(arena, &volume->base, ANNOTATION_PROVISIONER, class->provisioner);
    Core__PersistentVolumeSpec *spec = volume->spec =
        MSG_NEW(arena, Core__PersistentVolumeSpec, core__persistent_volume_spec__descriptor);
    volume_set_capacity(arena, spec, claim);
    spec->accessmodes = claim->spec->accessmodes;
    spec->n_accessmodes = claim->spec->n_accessmodes;
    spec->volumemode = claim->spec->volumemode;
    if (!is_empty(claim->spec->volumeattributesclassname))
        spec->volumeattributesclassname = claim->spec->volumeattributesclassname;
    spec->persistentvolumereclaimpolicy = class->reclaimpolicy;
    spec->mountoptions = class->mountoptions;
    spec->n_mountoptions = class->n_mountoptions;
    spec->storageclassname = object_meta_read(&class->base)->name;
    spec->claimref = MSG_NEW(arena, Core__ObjectReference, core__object_reference__descriptor);
    spec->claimref->apiversion = "v1";
    spec->claimref->kind = "PersistentVolumeClaim";
    spec->claimref->namespace_ = meta->namespace_;
    spec->claimref->name = meta->name;
    spec->claimref->uid = meta->uid;
    spec->persistentvolumesource = local_source(arena, class->provisioner, own->name);
    spec->nodeaffinity = volume_affinity_to(arena, node);
    return volume;
}

// ---- drivers ------------------------------------------------------------------------------------
#define UNIQUE_PREFIX "kubernetes.io/csi/"

const Core__CSIPersistentVolumeSource *volume_csi(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *s =
        volume->spec ? volume->spec->persistentvolumesource : NULL;
    return s && !volume_local_folder(volume) ? s->csi : NULL;
}

// Only a few folders below /dev are file systems that hold files.
bool volume_is_on_device(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *s =
        volume->spec ? volume->spec->persistentvolumesource : NULL;
    const char *path = s && s->local ? or_empty(s->local->path) : "";
    return has_prefix(path, "/dev/") && !has_prefix(path, "/dev/shm") &&
           !has_prefix(path, "/dev/hugepages") && !has_prefix(path, "/dev/mqueue") &&
           !streq(or_empty(volume->spec->volumemode), "Block");
}

bool volume_has_driver(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *s =
        volume->spec ? volume->spec->persistentvolumesource : NULL;
    return s && (s->nfs || volume_csi(volume) || volume_is_on_device(volume));
}

bool csi_needs_attachment(const Storage__CSIDriverSpec *spec) {
    return !spec || !spec->has_attachrequired || spec->attachrequired;
}

bool node_is_out_of_service(const Core__Node *node) {
    for (size_t i = 0; node && node->spec && i < node->spec->n_taints; i++)
        if (streq(or_empty(node->spec->taints[i]->key), "node.kubernetes.io/out-of-service"))
            return true;
    return false;
}

const char *csi_hash(arena_t *arena, const char *text) {
    uint8_t digest[32];
    int code = gnutls_hash_fast(GNUTLS_DIG_SHA256, text, strlen(text), digest);
    assert(code == 0);
    (void)code;
    return hex_encode(arena, digest, sizeof digest);
}

const char *csi_attachment_name(arena_t *arena, const char *driver, const char *handle,
                                const char *node) {
    return arena_printf(arena, "csi-%s",
                        csi_hash(arena, arena_printf(arena, "%s%s%s", handle, driver, node)));
}

const char *csi_unique_name(arena_t *arena, const char *driver, const char *handle) {
    return arena_printf(arena, UNIQUE_PREFIX "%s^%s", driver, handle);
}

const char *csi_attachment_of(arena_t *arena, const char *unique_name, const char *node) {
    const char *mark = has_prefix(unique_name, UNIQUE_PREFIX) ? strchr(unique_name, '^') : NULL;
    if (!mark) return NULL;
    const char *driver = unique_name + strlen(UNIQUE_PREFIX);
    return csi_attachment_name(arena, arena_strndup(arena, driver, (size_t)(mark - driver)),
                               mark + 1, node);
}

size_t claim_attribute_classes(const Core__PersistentVolumeClaim *claim, const char *ret_names[]) {
    const Core__PersistentVolumeClaimStatus *s = claim->status;
    const char *const names[CLAIM_ATTRIBUTE_CLASSES_MAX] = {
        claim->spec ? claim->spec->volumeattributesclassname : NULL,
        s ? s->currentvolumeattributesclassname : NULL,
        s && s->modifyvolumestatus ? s->modifyvolumestatus->targetvolumeattributesclassname : NULL};
    size_t len = 0;
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (!is_empty(names[i]) && !str_list_has(ret_names, len, names[i]))
            ret_names[len++] = names[i];
    return len;
}

// ---- pods ---------------------------------------------------------------------------------------
const char *pod_claim_name(arena_t *arena, const Core__Pod *pod, const Core__Volume *volume) {
    const Core__VolumeSource *source = volume->volumesource;
    if (source && source->persistentvolumeclaim)
        return or_empty(source->persistentvolumeclaim->claimname);
    if (!source || !source->ephemeral) return NULL;
    return arena_printf(arena, "%s-%s", or_empty(object_meta_read(&pod->base)->name),
                        or_empty(volume->name));
}

bool pod_mounts_volume(const Core__PodSpec *spec, const Core__Volume *volume) {
    const char *name = or_empty(volume->name);
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        if (REPEATED_NAMED(c, volumemounts, name) || REPEATED_NAMED(c, volumedevices, name))
            return true;
    }
    return false;
}

const char *pod_claim_conflict(arena_t *arena, const Core__Pod *pod, const Core__Volume *volume,
                               const Core__PersistentVolumeClaim *claim) {
    if (!volume->volumesource->ephemeral) return NULL;
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const Meta__OwnerReference *owner = object_controller(&claim->base);
    if (owner && streq(or_empty(owner->uid), or_empty(meta->uid))) return NULL;
    const char *ns = or_empty(meta->namespace_);
    return arena_printf(arena, "PVC %s/%s was not created for pod %s/%s (pod is not owner)", ns,
                        or_empty(object_meta_read(&claim->base)->name), ns, or_empty(meta->name));
}

bool pod_uses_claim(arena_t *arena, const Core__Pod *pod, const char *claim) {
    for (size_t i = 0; pod->spec && i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(arena, pod, pod->spec->volumes[i]);
        if (name && streq(name, claim)) return true;
    }
    return false;
}
