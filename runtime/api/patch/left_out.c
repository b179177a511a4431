#include "runtime/api/patch/left_out.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/without_managers.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/msg_walk.h"

// A directive of strategic merge may concern any field of its map.
static bool may_change(const node_t *patch, const char *name) {
    for (const node_t *c = patch->first; c; c = c->next)
        if (c->key[0] == '$' || streq(c->key, name)) return true;
    return false;
}

static bool may_change_managers(const node_t *patch) {
    for (const node_t *c = patch->first; c; c = c->next) {
        if (c->key[0] == '$') return true;
        if (streq(c->key, "metadata") && (c->type != NODE_MAP || may_change(c, "managedFields")))
            return true;
    }
    return false;
}

static bool has_list_or_struct(const ProtobufCMessage *msg, const ProtobufCFieldDescriptor *f) {
    return (f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_MESSAGE) &&
           msg_field_is_set(NULL, msg, f);
}

static void move_field(const ProtobufCFieldDescriptor *f, ProtobufCMessage *from,
                       ProtobufCMessage *to) {
    FIELD_AT(to, f->offset, void *) = FIELD_AT(from, f->offset, void *);
    FIELD_AT(from, f->offset, void *) = NULL;
    if (f->label != PROTOBUF_C_LABEL_REPEATED) return;
    FIELD_AT(to, f->quantifier_offset, size_t) = FIELD_AT(from, f->quantifier_offset, size_t);
    FIELD_AT(from, f->quantifier_offset, size_t) = 0;
}

static ProtobufCMessage *take_unnamed(arena_t *arena, ProtobufCMessage *obj, const node_t *patch) {
    const api_type_t *type = api_type_of(obj->descriptor);
    ProtobufCMessage *taken = msg_new(arena, obj->descriptor);
    for (const api_field_t *row = api_fields(type); row < api_fields(type) + type->len; row++) {
        if (row->via[0] || streq(row->json, "metadata")) continue;
        const ProtobufCFieldDescriptor *f = &obj->descriptor->fields[row->at];
        if (has_list_or_struct(obj, f) && !may_change(patch, row->json)) move_field(f, obj, taken);
    }
    return taken;
}

node_t *left_out_split(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                       const node_t *patch, left_out_t *ret) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    *ret = (left_out_t){.meta = meta->n_managedfields && !may_change_managers(patch) ? meta : NULL};
    ProtobufCMessage *rest = ret->meta ? object_without_managers(arena, obj)
                                       : arena_dup(arena, obj, obj->descriptor->sizeof_message);
    if (kind_is_custom(k)) return custom_tree_to_merge(arena, k, rest, patch);
    ret->fields = take_unnamed(arena, rest, patch);
    return object_tree(arena, k, rest);
}

static void restore_fields(ProtobufCMessage *copies, ProtobufCMessage *obj) {
    for (unsigned i = 0; i < obj->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &obj->descriptor->fields[i];
        if (has_list_or_struct(copies, f)) move_field(f, copies, obj);
    }
}

void left_out_restore(arena_t *arena, const left_out_t *left_out, ProtobufCMessage *obj) {
    if (left_out->fields) restore_fields(msg_dup(arena, left_out->fields), obj);
    if (!left_out->meta) return;
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    meta->n_managedfields = left_out->meta->n_managedfields;
    meta->managedfields = ARENA_ARRAY(arena, Meta__ManagedFieldsEntry *, meta->n_managedfields);
    for (size_t i = 0; i < meta->n_managedfields; i++)
        meta->managedfields[i] = msg_dup(arena, &left_out->meta->managedfields[i]->base);
}
