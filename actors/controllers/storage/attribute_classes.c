// attribute_classes - lets a deleted VolumeAttributesClass go when no claim and no volume names it.
// A key is the name of a class.
#include "actors/controllers/rows.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"

#define PROTECTION "kubernetes.io/vac-protection"

static size_t index_by_attributes(const ProtobufCMessage *object, const char *ret_keys[]) {
    if (object->descriptor == &core__persistent_volume_claim__descriptor)
        return claim_attribute_classes((const Core__PersistentVolumeClaim *)object, ret_keys);
    const Core__PersistentVolumeSpec *spec = ((const Core__PersistentVolume *)object)->spec;
    ret_keys[0] = spec ? spec->volumeattributesclassname : NULL;
    return !is_empty(ret_keys[0]);
}

enum { CLASSES, CLAIMS, VOLUMES };
static const follow_t follows[] = {
    [CLASSES] = {"storage.k8s.io", "v1", "VolumeAttributesClass"},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim", {index_by_attributes}},
    [VOLUMES] = {"", "v1", "PersistentVolume", {index_by_attributes}},
    {0},
};

static void on_user(void *arg, const record_t *was, const record_t *is) {
    const char *names[INDEX_KEYS_MAX];
    size_t len = was ? index_by_attributes(was->object, names) : 0;
    for (size_t i = 0; i < len; i++) controller_touch(arg, names[i]);
}

static void start(controller_t *c) {
    controller_touch_each(c, CLASSES);
    informer_subscribe(controller_cache(c, CLAIMS), on_user, c);
    informer_subscribe(controller_cache(c, VOLUMES), on_user, c);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, CLASSES), key);
    const Meta__ObjectMeta *old = r ? object_meta_read(r->object) : NULL;
    if (!old || !old->deletiontimestamp || !REPEATED_HAS(old, finalizers, PROTECTION) ||
        controller_by(c, CLAIMS, index_by_attributes, key).len ||
        controller_by(c, VOLUMES, index_by_attributes, key).len)
        return;
    ProtobufCMessage *next = msg_dup(controller_arena(c), r->object);
    Meta__ObjectMeta *meta = object_meta(controller_arena(c), next);
    meta->n_finalizers = 0;
    for (size_t i = 0; i < old->n_finalizers; i++)
        if (!streq(old->finalizers[i], PROTECTION))
            meta->finalizers[meta->n_finalizers++] = old->finalizers[i];
    controller_update(c, controller_kind(c, CLASSES), NULL, next);
}

const controller_def_t attribute_classes_controller = {
    .name = "volumeattributesclass-protection-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
