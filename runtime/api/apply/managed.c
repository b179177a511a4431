#include "k8s/core_v1.pb-c.h"
#include "runtime/api/apply/managed_parts.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/without_managers.h"
#include "runtime/api/custom.h"
#include "runtime/api/message/msg_walk.h"
#include "runtime/base/budget.h"

enum { MANAGERS_MAX = 256, UPDATERS_MAX = 10 };
#define ANCIENT_CHANGES "ancient-changes"

// ---- the stored form ----------------------------------------------------------------------------
manager_t *managers_add(managers_t *m, manager_t one) {
    if (m->len == m->cap) {
        m->cap = m->cap ? m->cap * 2 : 8;
        manager_t *grown = ARENA_ARRAY(m->arena, manager_t, m->cap);
        if (m->len) memcpy(grown, m->at, m->len * sizeof *grown);
        m->at = grown;
    }
    m->at[m->len++] = one;
    return &m->at[m->len - 1];
}

// An update, and what it changes.
typedef struct {
    manager_t self;
    places_between_t diff;
} managed_change_t;

static bool names_field_of(arena_t *arena, ProtobufCBinaryData json, const field_set_t *set) {
    for (const field_set_t *field = set ? set->first : NULL; field; field = field->next) {
        text_t name = {.arena = arena};
        json_write_string(&name, field->name, strlen(field->name));
        budget_spend(json.len / 16);
        if (memmem(json.data, json.len, name.at, name.len)) return true;
    }
    return false;
}

// Returns true if another manager has no field below the top-level fields that are changed. So a
// change of the status does not read the managers of the spec.
static bool is_untouched(arena_t *arena, const managed_change_t *change, const manager_t *one,
                         ProtobufCBinaryData json) {
    const manager_t *self = &change->self;
    bool is_self =
        !one->applies && streq(one->name, self->name) && streq(one->subresource, self->subresource);
    return !is_self && json.len > strlen("{}") && streq(one->api_version, self->api_version) &&
           !names_field_of(arena, json, change->diff.changed) &&
           !names_field_of(arena, json, change->diff.removed);
}

// With a `change`, the entries must be stored ones: those that it cannot concern are not read.
static bool read_entries(const Meta__ObjectMeta *meta, const managed_change_t *change,
                         managers_t *ret) {
    arena_t *arena = ret->arena;
    for (size_t i = 0; i < meta->n_managedfields && i < MANAGERS_MAX; i++) {
        const Meta__ManagedFieldsEntry *e = meta->managedfields[i];
        const Meta__FieldsV1 *fields = e->fieldsv1;
        bool applies = streq(or_empty(e->operation), "Apply"), valid = true;
        if ((!applies && !streq(or_empty(e->operation), "Update")) ||
            !streq(or_empty(e->fieldstype), "FieldsV1")) {
            ret->len = 0;
            return false;
        }
        manager_t one = {or_empty(e->manager),
                         or_empty(e->apiversion),
                         or_empty(e->subresource),
                         applies,
                         e->time,
                         NULL};
        if (change && fields && is_untouched(arena, change, &one, fields->raw))
            one.untouched = meta->managedfields[i];
        else if (fields &&
                 bytes_eq((bytes_t){fields->raw.data, fields->raw.len}, ret->applied_json))
            one.set = ret->applied;
        else if (fields && fields->raw.len)
            one.set = field_set_parse(arena, (char *)fields->raw.data, fields->raw.len, &valid);
        if (!valid) ret->len = 0;
        if (!valid) return false;
        manager_t *earlier = change ? NULL : managers_find(ret, &one);
        // A client has renamed a manager. Entries of two versions are from an earlier release.
        if (earlier && one.set && streq(earlier->api_version, one.api_version))
            *earlier = one;
        else if (one.set || one.untouched)
            managers_add(ret, one);
    }
    return true;
}

bool managers_read(managers_t *m, const Meta__ObjectMeta *meta) {
    return read_entries(meta, NULL, m);
}

bytes_t managed_json(arena_t *arena, const field_set_t *set) {
    enum { USUAL_BYTES = 1000 };
    text_t json = {.arena = arena};
    text_reserve(&json, USUAL_BYTES);
    field_set_write(set, &json);
    return (bytes_t){(const uint8_t *)json.at, json.len};
}

static int64_t seconds_of(const manager_t *m) { return m->time ? m->time->seconds : 0; }

// Kubernetes' order: by operation, time, name, version, subresource.
static int manager_order(const void *a, const void *b) {
    const manager_t *x = a, *y = b;
    if (x->applies != y->applies) return x->applies ? -1 : 1;
    if (seconds_of(x) != seconds_of(y)) return seconds_of(x) < seconds_of(y) ? -1 : 1;
    int order = strcmp(x->name, y->name);
    if (!order) order = strcmp(x->api_version, y->api_version);
    return order ? order : strcmp(x->subresource, y->subresource);
}

void managers_write(managers_t *m, Meta__ObjectMeta *meta) {
    arena_t *arena = m->arena;
    budget_sort(m->at, m->len, sizeof *m->at, manager_order);
    meta->managedfields = ARENA_ARRAY(arena, Meta__ManagedFieldsEntry *, m->len + 1);
    meta->n_managedfields = 0;
    for (size_t i = 0; i < m->len; i++) {
        const manager_t *one = &m->at[i];
        if (one->untouched) meta->managedfields[meta->n_managedfields++] = one->untouched;
        if (!one->set) continue;
        Meta__ManagedFieldsEntry *e =
            MSG_NEW(arena, Meta__ManagedFieldsEntry, meta__managed_fields_entry__descriptor);
        bytes_t json = one->set == m->applied ? m->applied_json : managed_json(arena, one->set);
        e->manager = one->name;
        e->operation = one->applies ? "Apply" : "Update";
        e->apiversion = one->api_version;
        e->subresource = one->subresource;
        e->time = (Meta__Time *)one->time;
        e->fieldstype = "FieldsV1";
        e->fieldsv1 = MSG_NEW(arena, Meta__FieldsV1, meta__fields_v1__descriptor);
        e->fieldsv1->has_raw = true;
        e->fieldsv1->raw = (ProtobufCBinaryData){json.len, (uint8_t *)json.at};
        meta->managedfields[meta->n_managedfields++] = e;
    }
}

static bool same_text(const char *a, const char *b) { return streq(or_empty(a), or_empty(b)); }

bool managed_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b) {
    if (a->n_managedfields != b->n_managedfields) return false;
    for (size_t i = 0; i < a->n_managedfields; i++) {
        const Meta__ManagedFieldsEntry *x = a->managedfields[i], *y = b->managedfields[i];
        size_t len = x->fieldsv1 ? x->fieldsv1->raw.len : 0;
        if (!same_text(x->manager, y->manager) || !same_text(x->operation, y->operation) ||
            !same_text(x->apiversion, y->apiversion) ||
            !same_text(x->subresource, y->subresource) ||
            len != (y->fieldsv1 ? y->fieldsv1->raw.len : 0) ||
            (len && memcmp(x->fieldsv1->raw.data, y->fieldsv1->raw.data, len) != 0))
            return false;
    }
    return true;
}

// ---- managers -----------------------------------------------------------------------------------
manager_t manager_self(arena_t *arena, const field_writer_t *w, bool applies) {
    return (manager_t){or_empty(w->manager),
                       kind_api_version(arena, w->kind),
                       or_empty(w->subresource),
                       applies,
                       NULL,
                       NULL};
}

bool manager_is(const manager_t *a, const manager_t *b) {
    return a->applies == b->applies && streq(a->name, b->name) &&
           streq(a->subresource, b->subresource) &&
           (a->applies || streq(a->api_version, b->api_version));
}

manager_t *managers_find(const managers_t *m, const manager_t *wanted) {
    for (size_t i = 0; i < m->len; i++)
        if (manager_is(&m->at[i], wanted)) return &m->at[i];
    return NULL;
}

void managers_fit_schema(const field_writer_t *w, managers_t *m) {
    if (!kind_is_custom(w->kind)) return;
    schema_t schema = schema_of_kind(w->kind);
    for (size_t i = 0; i < m->len; i++)
        if (m->at[i].set != m->applied && !manager_version(w, &m->at[i]))
            m->at[i].set = places_fit(m->arena, &schema, m->at[i].set);
}

size_t managers_count(const managers_t *m) {
    size_t len = 0;
    for (size_t i = 0; i < m->len; i++) len += m->at[i].set != NULL;
    return len;
}

void managers_take(managers_t *m, const manager_t *self) {
    for (size_t i = 0; i < m->len; i++) {
        manager_t *one = &m->at[i];
        if (one == self) continue;
        one->set = field_set_minus(m->arena, one->set, one->diff.changed);
        one->set = field_set_minus(m->arena, one->set, one->diff.removed);
    }
}

static int age_order(const void *a, const void *b) {
    const manager_t *x = *(manager_t *const *)a, *y = *(manager_t *const *)b;
    int64_t older = seconds_of(x), newer = seconds_of(y);
    return older != newer ? (older > newer) - (older < newer) : manager_order(x, y);
}

// More than ten updaters: the oldest ones of a version become one.
static void cap_updaters(managers_t *m) {
    manager_t *old[MANAGERS_MAX];
    size_t len = 0;
    for (size_t i = 0; i < m->len && len < MANAGERS_MAX; i++)
        if (!m->at[i].applies && m->at[i].set) old[len++] = &m->at[i];
    if (len <= UPDATERS_MAX) return;
    budget_sort(old, len, sizeof *old, age_order);
    size_t left = len;
    for (size_t i = 1; i < len && left > UPDATERS_MAX; i++) {
        manager_t *first = NULL;
        for (size_t k = 0; k < i && !first; k++)
            if (old[k]->set && streq(old[k]->api_version, old[i]->api_version)) first = old[k];
        if (!first) continue;
        first->name = ANCIENT_CHANGES;
        first->subresource = "";
        first->time = old[i]->time;
        first->set = field_set_union(m->arena, first->set, old[i]->set);
        old[i]->set = NULL;
        left--;
    }
}

// ---- trees --------------------------------------------------------------------------------------
// Fields of the metadata that the server alone sets have no owner.
void managed_strip(node_t *tree) {
    static const char *const NAMES[] = {
        "name",       "namespace",     "creationTimestamp", "deletionTimestamp",
        "selfLink",   "uid",           "clusterName",       "deletionGracePeriodSeconds",
        "generation", "managedFields", "resourceVersion"};
    node_t *metadata = node_get(tree, "metadata");
    node_remove(tree, "kind");
    node_remove(tree, "apiVersion");
    for (size_t i = 0; metadata && metadata->type == NODE_MAP && i < LENGTH_OF(NAMES); i++)
        node_remove(metadata, NAMES[i]);
}

// Copies the parts that managed_strip changes. The others are shared.
static node_t *copy_to_strip(arena_t *arena, const node_t *tree) {
    node_t *copy = node_new(arena, NODE_MAP);
    for (const node_t *c = tree->first; c; c = c->next) {
        node_t *own =
            streq(c->key, "metadata") ? node_dup(arena, c) : arena_dup(arena, c, sizeof *c);
        own->next = NULL;
        node_add(copy, own);
    }
    return copy;
}

// What a manager wants who sends this tree.
const field_set_t *managed_fields(arena_t *arena, const schema_t *schema, const node_t *tree) {
    node_t *fields = copy_to_strip(arena, tree);
    managed_strip(fields);
    const node_t *metadata = node_get(fields, "metadata");
    if (metadata && !metadata->first) node_remove(fields, "metadata"); // it had a name only
    return places_of(arena, schema, fields);
}

// A copy of the topmost structs, without managers: they are long, and nothing of them is compared.
ProtobufCMessage *managed_bare(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    return obj ? object_without_managers(arena, obj) : msg_new(arena, k->type);
}

// Removes the texts, lists and structs that both have the same: messages are cheaper to compare
// than trees. Only `a` and `b` themselves are changed; the structs in them are copied.
static void drop_equal(arena_t *arena, ProtobufCMessage *a, ProtobufCMessage *b) {
    for (unsigned i = 0; i < a->descriptor->n_fields; i++) {
        const ProtobufCFieldDescriptor *f = &a->descriptor->fields[i];
        if (f->label == PROTOBUF_C_LABEL_REPEATED) {
            size_t *len = &FIELD_AT(a, f->quantifier_offset, size_t);
            if (*len && msg_field_identical(f, a, b))
                *len = FIELD_AT(b, f->quantifier_offset, size_t) = 0;
            continue;
        }
        if (f->type != PROTOBUF_C_TYPE_MESSAGE && f->type != PROTOBUF_C_TYPE_STRING) continue;
        void **x = &FIELD_AT(a, f->offset, void *), **y = &FIELD_AT(b, f->offset, void *);
        if (!*x || !*y) continue;
        if (msg_field_identical(f, a, b)) {
            *x = *y = NULL;
        } else if (f->type == PROTOBUF_C_TYPE_MESSAGE && !api_type_of(f->descriptor)->special) {
            size_t size = ((const ProtobufCMessageDescriptor *)f->descriptor)->sizeof_message;
            *x = arena_dup(arena, *x, size);
            *y = arena_dup(arena, *y, size);
            drop_equal(arena, *x, *y);
        }
    }
}

// The owners of a new object do not depend on its values, and Secrets have long ones.
static void drop_bytes(arena_t *arena, ProtobufCMessage *obj) {
    if (obj->descriptor != &core__secret__descriptor) return;
    Core__Secret *secret = (Core__Secret *)obj;
    secret->data = arena_dup(arena, secret->data, secret->n_data * sizeof *secret->data);
    for (size_t i = 0; i < secret->n_data; i++) {
        secret->data[i] = arena_dup(arena, secret->data[i], sizeof *secret->data[i]);
        secret->data[i]->value.len = 0;
    }
}

node_t *managed_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    node_t *tree = object_tree(arena, k, obj);
    managed_strip(tree);
    return tree;
}

// What a write to a subresource does not change, and so does not own (Kubernetes: GetResetFields):
// the status in a write to the object, the spec in one to the status, and these.
static const struct {
    const char *kind, *subresource, *fields;
} resets[] = {
    {"CertificateSigningRequest", "", "{\"f:spec\":{},\"f:status\":{}}"},
    {"CertificateSigningRequest", "approval",
     "{\"f:spec\":{},\"f:status\":{\"f:certificate\":{}}}"},
    {"CertificateSigningRequest", "status", "{\"f:spec\":{},\"f:status\":{\"f:conditions\":{}}}"},
    {"Deployment", "status", "{\"f:metadata\":{\"f:labels\":{}},\"f:spec\":{}}"},
    {"Pod", "status", "{\"f:metadata\":{\"f:ownerReferences\":{}},\"f:spec\":{}}"},
    {"ServiceCIDR", "status", "{}"},
    {"APIService", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
    {"CustomResourceDefinition", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
    {"FlowSchema", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
    {"PriorityLevelConfiguration", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
    {"ValidatingAdmissionPolicy", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
    {"VolumeAttachment", "status", "{\"f:metadata\":{},\"f:spec\":{}}"},
};

const field_set_t *managed_resets(arena_t *arena, const field_writer_t *w) {
    const char *json = "{}";
    bool has_status = kind_stored(w->kind)->strategy & STRATEGY_HAS_STATUS, valid;
    if (streq(w->subresource, "status")) json = "{\"f:spec\":{}}";
    if (is_empty(w->subresource) && has_status) json = "{\"f:status\":{}}";
    for (size_t i = 0; i < LENGTH_OF(resets); i++)
        if (streq(resets[i].kind, w->kind->name) &&
            streq(resets[i].subresource, or_empty(w->subresource)))
            json = resets[i].fields;
    return field_set_parse(arena, json, strlen(json), &valid);
}

places_between_t managed_between(arena_t *arena, const field_writer_t *w, const node_t *before,
                                 const node_t *after) {
    schema_t schema = schema_of_kind(w->kind);
    const field_set_t *ignored = managed_resets(arena, w);
    places_between_t diff = places_between(arena, &schema, before, after);
    diff.changed = field_set_without(arena, diff.changed, ignored);
    diff.removed = field_set_without(arena, diff.removed, ignored);
    return diff;
}

// ---- update -------------------------------------------------------------------------------------
// [{}] in an object that a client sends: forget all managers.
static bool is_reset(const Meta__ObjectMeta *meta) {
    const Meta__ManagedFieldsEntry *e = meta->n_managedfields == 1 ? meta->managedfields[0] : NULL;
    return e && is_empty(e->manager) && is_empty(e->operation) && is_empty(e->apiversion) &&
           is_empty(e->fieldstype) && !e->fieldsv1 && !e->time;
}

void managers_update(const field_writer_t *w, managers_t *m, places_between_t diff) {
    manager_t wanted = manager_self(m->arena, w, false), *self = managers_find(m, &wanted);
    managers_take(m, self);
    if (self) self->set = field_set_minus(m->arena, self->set, diff.removed);
    if (diff.changed) {
        if (!self) self = managers_add(m, wanted);
        self->set = field_set_union(m->arena, self->set, diff.changed);
        // Kubernetes tells no time of a first write through scale.
        if (self->time || !streq(w->subresource, "scale"))
            self->time = time_new(m->arena, w->now_wall_ms);
    }
    cap_updaters(m);
}

// A list that must be there and is empty was sent as []: that is a value, and has an owner.
// Messages do not tell it from null. Such lists stand in an object or its spec, and most clients
// leave that of a TokenRequest out.
static void show_required_lists(const schema_t *schema, node_t *map, int depth) {
    for (node_t *c = map->first; c; c = c->next) {
        schema_t inner = schema_field(schema, c->key, c->key_len);
        bool is_list = inner.form == SCHEMA_LIST && inner.row && inner.row->flags & API_REQUIRED;
        if (c->type == NODE_NULL && is_list) c->type = NODE_LIST;
        if (c->type == NODE_MAP && inner.form == SCHEMA_STRUCT && depth > 0)
            show_required_lists(&inner, c, depth - 1);
    }
}

static places_between_t objects_between(arena_t *arena, const field_writer_t *w,
                                        const ProtobufCMessage *old, const ProtobufCMessage *new) {
    ProtobufCMessage *before = managed_bare(arena, w->kind, old),
                     *after = managed_bare(arena, w->kind, new);
    if (old) drop_equal(arena, before, after);
    if (old && object_is_custom(old)) custom_drop_equal(arena, before, after);
    if (!old) drop_bytes(arena, after);
    node_t *was = managed_tree(arena, w->kind, before), *is = managed_tree(arena, w->kind, after);
    schema_t schema = schema_of_kind(w->kind);
    bool is_main = is_empty(w->subresource);
    if (old && is_main) show_required_lists(&schema, was, 1);
    if (is_main) show_required_lists(&schema, is, 1);
    return managed_between(arena, w, was, is);
}

static bool is_in_metadata(const field_set_t *set) {
    const field_set_t *first = set ? set->first : NULL;
    return !first || (!first->next && streq(first->name, "f:metadata"));
}

// Keeps `diff` if only the metadata changes, so that a finalizer can go without the webhook.
static void compare_by_webhook(arena_t *arena, const field_writer_t *w,
                               const field_writer_t *theirs, const ProtobufCMessage *old,
                               const ProtobufCMessage *new, places_between_t *diff) {
    if (!old || (is_in_metadata(diff->changed) && is_in_metadata(diff->removed))) return;
    const field_versions_t *v = &w->versions;
    old = v->convert(v->arg, w->kind, theirs->kind, managed_bare(arena, w->kind, old), false);
    if (!old) return;
    new = v->convert(v->arg, w->kind, theirs->kind, managed_bare(arena, w->kind, new), false);
    if (new) *diff = objects_between(arena, theirs, old, new);
}

void managers_compare(const field_writer_t *w, managers_t *m, const ProtobufCMessage *old,
                      const ProtobufCMessage *new, places_between_t diff) {
    for (size_t i = 0; i < m->len; i++) {
        manager_t *one = &m->at[i];
        const kind_t *k = manager_version(w, one);
        one->diff = diff;
        if (!k) continue;
        const field_writer_t theirs = {k, w->manager, w->subresource, w->now_wall_ms};
        if (w->versions.convert) {
            compare_by_webhook(m->arena, w, &theirs, old, new, &one->diff);
            continue;
        }
        one->diff = objects_between(m->arena, &theirs, managed_converted(m->arena, w->kind, k, old),
                                    managed_converted(m->arena, w->kind, k, new));
    }
}

void managed_update(arena_t *arena, const field_writer_t *w, const ProtobufCMessage *old,
                    ProtobufCMessage *obj) {
    managers_t managers = {.arena = arena};
    const Meta__ObjectMeta *had = object_meta_read(old ? old : obj);
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    bool is_main = is_empty(w->subresource);
    if (is_main && is_reset(meta)) {
        meta->n_managedfields = 0;
        if (old) return;
    }
    // A client may send other managers than there were: kubectl does, to take over from client-side
    // apply.
    bool is_given = is_main && old && meta->n_managedfields && !managed_equal(had, meta) &&
                    managers_read(&managers, meta) && managers_count(&managers);
    bool is_recorded = !old || is_given || had->n_managedfields;
    places_between_t diff = {0};
    if (is_recorded) diff = objects_between(arena, w, old, obj);
    if (old && !is_given && !diff.changed && !diff.removed) {
        meta->managedfields = had->managedfields;
        meta->n_managedfields = had->n_managedfields;
        return;
    }
    const managed_change_t change = {manager_self(arena, w, false), diff};
    bool may_be_capped = had->n_managedfields >= UPDATERS_MAX; // that needs the fields of all
    if (!is_given) read_entries(had, old && !may_be_capped ? &change : NULL, &managers);
    managers_fit_schema(w, &managers);
    managers_compare(w, &managers, old, obj, diff);
    managers_update(w, &managers, diff);
    managers_write(&managers, meta);
}
