// admission_classes - what storage and ingress classes mean for objects that name them or no class.
#include "actors/apiserver/admission/admission.h"
#include "k8s/networking_v1.pb-c.h"
#include "k8s/storage_v1.pb-c.h"
#include "runtime/api/values/quantity.h"

#define INGRESS_CLASS_KEY "kubernetes.io/ingress.class" // older than the field
#define CLAIM_CLASS_KEY   "volume.beta.kubernetes.io/storage-class"

// ---- the default class --------------------------------------------------------------------------
static bool is_default(const ProtobufCMessage *obj, const char *const *keys) {
    for (; *keys; keys++)
        if (streq(or_empty(object_annotation(obj, *keys)), "true")) return true;
    return false;
}

// Of several default classes the newest counts; of equally old ones the first by name.
static const char *default_class(deciding_t *d, const kind_t *kind, const char *const *keys) {
    const ProtobufCMessage *best = NULL;
    found_t all = decide_list(d, kind, "");
    for (size_t i = 0; i < all.len; i++) {
        if (!is_default(all.at[i], keys)) continue;
        int64_t made = time_wall_ms(object_meta_read(all.at[i])->creationtimestamp);
        if (!best || made > time_wall_ms(object_meta_read(best)->creationtimestamp))
            best = all.at[i];
    }
    return best ? object_meta_read(best)->name : NULL;
}

bool set_storage_class(deciding_t *d) {
    static const char *const keys[] = {"storageclass.kubernetes.io/is-default-class",
                                       "storageclass.beta.kubernetes.io/is-default-class", NULL};
    if (d->change != CHANGE_CREATE || d->r->stored != &persistentvolumeclaim_kind) return true;
    Core__PersistentVolumeClaimSpec *spec = ((Core__PersistentVolumeClaim *)d->obj)->spec;
    if (spec && !spec->storageclassname && !object_annotation(d->obj, CLAIM_CLASS_KEY))
        spec->storageclassname = default_class(d, &storageclass_kind, keys);
    return true;
}

bool set_ingress_class(deciding_t *d) {
    static const char *const keys[] = {"ingressclass.kubernetes.io/is-default-class", NULL};
    if (d->change != CHANGE_CREATE || d->r->stored != &ingress_kind) return true;
    Networking__IngressSpec *spec = ((Networking__Ingress *)d->obj)->spec;
    if (spec && !spec->ingressclassname && !object_annotation(d->obj, INGRESS_CLASS_KEY))
        spec->ingressclassname = default_class(d, &ingressclass_kind, keys);
    return true;
}

// ---- growing a claim ----------------------------------------------------------------------------
static quantity_t asked_size(const Core__PersistentVolumeClaim *claim) {
    quantity_t size = {0};
    const Core__VolumeResourceRequirements *asked = claim->spec ? claim->spec->resources : NULL;
    for (size_t i = 0; asked && i < asked->n_requests; i++)
        if (streq(or_empty(asked->requests[i]->key), "storage") && asked->requests[i]->value &&
            quantity_parse(or_empty(asked->requests[i]->value->string), &size))
            return (quantity_t){0};
    return size;
}

static bool class_allows_growth(deciding_t *d, const Core__PersistentVolumeClaim *claim) {
    const char *name = object_annotation(&claim->base, CLAIM_CLASS_KEY);
    if (!name && claim->spec) name = claim->spec->storageclassname;
    if (is_empty(name)) return false;
    const Storage__StorageClass *class = decide_find(d, &storageclass_kind, "", name);
    return class && class->allowvolumeexpansion;
}

bool check_claim_resize(deciding_t *d) {
    if (d->change != CHANGE_UPDATE || d->r->stored != &persistentvolumeclaim_kind) return true;
    const Core__PersistentVolumeClaim *claim = (const Core__PersistentVolumeClaim *)d->obj;
    const Core__PersistentVolumeClaim *old = (const Core__PersistentVolumeClaim *)d->old;
    bool is_bound = old->status && streq(or_empty(old->status->phase), "Bound");
    if (quantity_cmp(asked_size(claim), asked_size(old)) <= 0) return true;
    const char *why = !is_bound ? "Only bound persistent volume claims can be expanded"
                      : !class_allows_growth(d, old)
                          ? "only dynamically provisioned pvc can be resized and the storageclass "
                            "that provisions the pvc must support resize"
                          : NULL;
    return !why || decide_fail(d, status_forbidden(d->arena, "", "persistentvolumeclaims",
                                                   d->r->name, why));
}
