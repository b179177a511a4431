#include "actors/controllers/common/adoption.h"
#include "actors/controllers/common/may_select.h"
#include "runtime/format/json_writer.h"

void adopter_done(adopter_t *a) {
    free(a->uid);
    *a = (adopter_t){0};
}

void adoption_touch(controller_t *c, const adoption_t *what, const record_t *owned) {
    const Meta__OwnerReference *ref = object_controller(owned->object);
    const kind_t *kind = controller_kind(c, what->owners);
    if (ref) {
        if (!owner_is(ref, kind->group, kind->name)) return;
        const record_t *owner =
            informer_get(controller_cache(c, what->owners), owned->namespace_, ref->name);
        if (owner && streq(owner->uid, or_empty(ref->uid))) controller_touch_record(c, owner);
        return;
    }
    records_t all = controller_by(c, what->owners, index_by_namespace, owned->namespace_);
    CLEANUP(arena_done) arena_t scratch = {0};
    for (size_t i = 0; i < all.len; i++)
        if (may_select(&scratch, what->selector(&scratch, all.at[i]->object), owned->object))
            controller_touch_record(c, all.at[i]);
}

const char *finalizers_json(arena_t *arena, const ProtobufCMessage *obj, const char *finalizer,
                            bool add) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    text_t json = {.arena = arena};
    for (size_t i = 0; i < meta->n_finalizers; i++)
        if (!streq(meta->finalizers[i], finalizer)) json_addf(&json, ",'%s'", meta->finalizers[i]);
    if (add) json_addf(&json, ",'%s'", finalizer);
    return json.len ? json_printf(arena, "[%s]", json.at) : "null";
}

// The list of owners with this one added or taken out, as a patch that holds only for the revision
// it was made from.
static void patch_owners(controller_t *c, const adoption_t *what, const ProtobufCMessage *owner,
                         const ProtobufCMessage *owned, bool adopt) {
    const Meta__ObjectMeta *meta = object_meta_read(owned), *by = object_meta_read(owner);
    const kind_t *kind = controller_kind(c, what->owners);
    text_t json = {.arena = controller_arena(c)};
    json_addf(&json, "{'metadata':{'ownerReferences':[");
    for (size_t i = 0; i < meta->n_ownerreferences; i++) {
        const Meta__OwnerReference *ref = meta->ownerreferences[i];
        if (streq(or_empty(ref->uid), by->uid)) continue;
        json_addf(&json, ",");
        json_write_msg(&ref->base, &json);
    }
    if (adopt)
        json_addf(&json,
                  ",{'apiVersion':'%s','kind':'%s','name':'%s','uid':'%s',"
                  "'controller':true,'blockOwnerDeletion':true}",
                  kind_api_version(controller_arena(c), kind), kind->name, by->name, by->uid);
    text_addc(&json, ']');
    if (what->finalizer)
        json_addf(&json, ",'finalizers':%s",
                  finalizers_json(controller_arena(c), owned, what->finalizer, adopt));
    text_add(&json, "}}");
    controller_patch(c, controller_kind(c, what->owned), meta->namespace_, meta->name, NULL,
                     text_str(&json), object_revision(owned));
}

void adoption_begin(adopter_t *a) { a->asked = false; }

void adoption_take(controller_t *c, const adoption_t *what, adopter_t *a,
                   const ProtobufCMessage *owner, const ProtobufCMessage *owned) {
    const Meta__ObjectMeta *by = object_meta_read(owner);
    if (a->uid && streq(a->uid, by->uid)) {
        patch_owners(c, what, owner, owned, true);
    } else if (!a->asked) {
        a->asked = true;
        controller_get(c, controller_kind(c, what->owners), by->namespace_, by->name);
    }
}

void adoption_release(controller_t *c, const adoption_t *what, const ProtobufCMessage *owner,
                      const ProtobufCMessage *owned) {
    patch_owners(c, what, owner, owned, false);
}

void adoption_heard(controller_t *c, const adoption_t *what, adopter_t *a, const write_t *w,
                    const ProtobufCMessage *owner) {
    if (w->verb != WRITE_GET || w->kind != controller_kind(c, what->owners) || !owner) return;
    const Meta__ObjectMeta *meta = object_meta_read(owner);
    free(a->uid);
    a->uid = meta->deletiontimestamp ? NULL : str_dup(or_empty(meta->uid));
    controller_touch(c, w->key);
}
