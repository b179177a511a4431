// Owners of fields (metadata.managedFields): which writes are recorded.
//
// A write that names its field manager is recorded: all that come through the gateway, and those of
// troupectl. Troupe's own actors name none: what they write most, such as pods, their status and
// leases, carries no managers, and costs neither memory nor time for them. The first apply of such
// an object gives its fields to "before-first-apply", as Kubernetes does.
// The objects that a Restore creates keep their managers, as do those of a command that names none.
#include "actors/apiserver/decision/decide.h"
#include "runtime/api/helpers/troupe/operation.h"

static const char *manager_of(const request_t *r) {
    switch (r->verb) {
    case VERB_CREATE: return or_empty(r->create->field_manager);
    case VERB_UPDATE: return or_empty(r->update->field_manager);
    case VERB_PATCH: return or_empty(r->patch->field_manager);
    case VERB_APPLY: return or_empty(r->apply->field_manager);
    default: return "";
    }
}

// As in Kubernetes, a failing webhook stops an apply, and no other write.
static const ProtobufCMessage *convert(const void *arg, const kind_t *from, const kind_t *to,
                                       ProtobufCMessage *obj, bool is_partial) {
    const deciding_t *d = arg;
    if (is_partial || d->r->verb != VERB_APPLY)
        return decide_try_convert(d, from->version, to, obj);
    const ProtobufCMessage *converted = decide_convert(d, from->version, to, obj);
    return converted == obj ? NULL : converted;
}

field_writer_t own_writer(deciding_t *d, const kind_t *k) {
    field_writer_t writer = {k, manager_of(d->r), d->r->sub, d->world->now_wall_ms};
    if (custom_conversion(k))
        writer.versions =
            (field_versions_t){.scheme = d->world->scheme, .convert = convert, .arg = d};
    return writer;
}

void own_update(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                ProtobufCMessage *asked) {
    field_writer_t writer = own_writer(d, k);
    static const Meta__ObjectMeta no_owner;
    const bool is_restored = !old && streq(writer.manager, OPERATION_RESTORER) &&
                             identity_is_role(&d->r->who, "controllers");
    if (*writer.manager && !is_restored) managed_update(d->arena, &writer, old, asked);
    if (*writer.manager || (!old && identity_is_role(&d->r->who, "cli")))
        d->owners = object_meta_read(asked);
    else
        d->owners = old ? object_meta_read(old) : &no_owner;
}

static void own_status_change(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                              ProtobufCMessage *obj) {
    field_writer_t writer = {k, "kube-apiserver", "status", d->world->now_wall_ms};
    if (*manager_of(d->r)) managed_update(d->arena, &writer, old, obj);
}

void own_prepared(deciding_t *d) {
    if (!d->owners) return;
    // The kind may have given it the old object's metadata.
    Meta__ObjectMeta *meta = object_shallow(d->arena, &object_meta(d->arena, d->obj)->base);
    meta->managedfields = d->owners->managedfields;
    meta->n_managedfields = d->owners->n_managedfields;
    *object_slot(d->obj, "metadata") = &meta->base;
}

bool own_same(deciding_t *d) {
    const Meta__ObjectMeta *old = object_meta_read(d->old);
    Meta__ObjectMeta *meta = object_meta(d->arena, d->obj);
    if (!managed_equal(old, meta)) return false;
    Meta__ManagedFieldsEntry **new = meta->managedfields;
    meta->managedfields = old->managedfields;
    bool is_same = msg_identical(d->obj, d->old);
    if (!is_same) meta->managedfields = new;
    return is_same;
}

void decide_also(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                 ProtobufCMessage *obj) {
    own_status_change(d, k, old, obj);
    also_t *more = ARENA_ARRAY(d->arena, also_t, d->also_len + 1);
    if (d->also_len) memcpy(more, d->also, d->also_len * sizeof *more);
    more[d->also_len++] = (also_t){k, obj};
    d->also = more;
}
