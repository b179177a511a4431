// prepare - what a client may not set is put right before validation: what the kinds share.
//
// After an update `obj` may share parts with `old`: it lives no longer than the older object.
#include "runtime/api/kinds/kind.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/number.h"

const subresource_t with_status[] = {{.name = "status", .verbs = STATUS_VERBS}, {0}};

void plain_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    meta->deletiontimestamp = NULL;
    meta->has_deletiongraceperiodseconds = false;
    meta->deletiongraceperiodseconds = 0;
    meta->selflink = NULL;
}

void plain_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    const Meta__ObjectMeta *before = object_meta_read(old);
    meta->has_generation = before->has_generation;
    meta->generation = before->generation;
    meta->selflink = NULL;
    if (is_empty(meta->uid)) meta->uid = before->uid;
    if (before->creationtimestamp) meta->creationtimestamp = before->creationtimestamp;
    if (before->deletiontimestamp) meta->deletiontimestamp = before->deletiontimestamp;
    if (before->has_deletiongraceperiodseconds && !meta->has_deletiongraceperiodseconds)
        SET_NUM(meta, deletiongraceperiodseconds, before->deletiongraceperiodseconds);
}

bool same_field(const ProtobufCMessage *a, const ProtobufCMessage *b, const char *name) {
    return msg_equal(field_message(a, name), field_message(b, name));
}

void raise_generation(ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Meta__ObjectMeta *meta = object_meta(NULL, obj);
    SET_NUM(meta, generation, number_sum(object_meta_read(old)->generation, 1));
}

void status_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    field_set_message(obj, "status", NULL);
    fill_message(arena, obj, "status");
}

void workload_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    status_prepare_create(arena, obj);
    SET_NUM(object_meta(arena, obj), generation, 1);
}

void counted_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    SET_NUM(object_meta(arena, obj), generation, 1);
}

void counted_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    ProtobufCMessage *before = arena_dup(arena, old, old->descriptor->sizeof_message);
    field_set_message(before, "metadata", field_message(obj, "metadata"));
    if (!msg_equal(obj, before)) raise_generation(obj, old);
}

void keep_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    field_set_message(obj, "status", field_message(old, "status"));
}

void keep_spec(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    plain_prepare_update(arena, obj, old);
    field_set_message(obj, "spec", field_message(old, "spec"));
}

void workload_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    keep_status(arena, obj, old);
    if (!same_field(obj, old, "spec")) raise_generation(obj, old);
}

void meta_defaults(arena_t *arena, ProtobufCMessage *obj) { object_meta(arena, obj); }

void spec_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
}

void spec_status_defaults(arena_t *arena, ProtobufCMessage *obj) {
    spec_defaults(arena, obj);
    fill_message(arena, obj, "status");
}

void add_finalizer(arena_t *arena, ProtobufCMessage *obj, const char *name) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    if (REPEATED_HAS(meta, finalizers, name)) return;
    REPEATED_ADD(arena, meta, finalizers, name);
}
