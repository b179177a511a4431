// Server-side apply of one object: the manifest is merged, and conflicts are told.
#include "runtime/api/apply/managed_parts.h"
#include "runtime/api/apply/merge.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/patch/patch.h"
#include "runtime/base/budget.h"

#define BEFORE_FIRST_APPLY "before-first-apply"
#define KUBECTL            "kubectl" // the manager that takes over from client-side apply

// ---- conflicts ----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const manager_t *manager;
    const char *text; // conflict with "x" using v1
    Meta__StatusCause **causes;
    size_t len, cap;
    text_t lines;
} conflicts_t;

static const char *manager_text(arena_t *arena, const manager_t *m) {
    text_t out = {.arena = arena};
    json_write_string(&out, m->name, strlen(m->name));
    if (*m->subresource) text_addf(&out, " with subresource \"%s\"", m->subresource);
    if (!m->applies) text_addf(&out, " using %s", m->api_version);
    return text_str(&out);
}

static void add_conflict(void *arg, const char *path) {
    conflicts_t *c = arg;
    if (c->len == c->cap) {
        c->cap = c->cap ? c->cap * 2 : 8;
        Meta__StatusCause **grown = ARENA_ARRAY(c->arena, Meta__StatusCause *, c->cap);
        if (c->len) memcpy(grown, c->causes, c->len * sizeof *grown);
        c->causes = grown;
    }
    Meta__StatusCause *cause = MSG_NEW(c->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->reason = "FieldManagerConflict";
    cause->message = arena_printf(c->arena, "conflict with %s", c->text);
    cause->field = path;
    c->causes[c->len++] = cause;
    text_addf(&c->lines, "\n- %s", path);
}

typedef struct {
    const manager_t *manager;
    const field_set_t *fields;
} conflict_t;

// Kubernetes' order in the message. Subresources come before the object itself.
static int conflict_order(const void *a, const void *b) {
    const manager_t *x = ((const conflict_t *)a)->manager, *y = ((const conflict_t *)b)->manager;
    int order = strcmp(x->name, y->name);
    if (!order) order = y->applies - x->applies;
    if (!order && !x->applies) order = strcmp(x->api_version, y->api_version);
    if (!order) order = !*x->subresource - !*y->subresource;
    return order ? order : strcmp(x->subresource, y->subresource);
}

static Meta__Status *refuse_conflicts(managers_t *m, conflict_t *conflicts, size_t len) {
    conflicts_t c = {.arena = m->arena, .lines = {.arena = m->arena}};
    budget_sort(conflicts, len, sizeof *conflicts, conflict_order);
    for (size_t i = 0; i < len; i++) {
        c.text = manager_text(m->arena, conflicts[i].manager);
        text_addf(&c.lines, "%sconflicts with %s:", c.lines.len ? "\n" : "", c.text);
        field_set_each(m->arena, conflicts[i].fields, add_conflict, &c);
    }
    const char *message = c.len == 1
                              ? arena_printf(m->arena, "Apply failed with 1 conflict: %s: %s",
                                             c.causes[0]->message, c.causes[0]->field)
                              : arena_printf(m->arena, "Apply failed with %zu conflicts: %s", c.len,
                                             text_str(&c.lines));
    Meta__Status *status = status_new(m->arena, 409, "Conflict", message);
    status->details = MSG_NEW(m->arena, Meta__StatusDetails, meta__status_details__descriptor);
    status->details->causes = c.causes;
    status->details->n_causes = c.len;
    return status;
}

// ---- kubectl: from client-side to server-side apply -----------------------------------------------
// What client-side apply wanted, and what is still as it wanted it: no conflict for kubectl.
static const field_set_t *applied_before(arena_t *arena, const field_writer_t *w,
                                         const ProtobufCMessage *live_obj, const node_t *live) {
    const char *last = object_annotation(live_obj, LAST_APPLIED_ANNOTATION);
    node_t *tree;
    if (!last || node_parse_json(arena, last, strlen(last), CODEC_NODES_MAX, &tree, NULL) ||
        tree->type != NODE_MAP)
        return NULL;
    schema_t schema = schema_of_kind(w->kind);
    managed_strip(tree);
    places_between_t diff = places_between(arena, &schema, tree, live);
    const field_set_t *set = managed_fields(arena, &schema, tree);
    return field_set_minus(arena, field_set_minus(arena, set, diff.changed), diff.removed);
}

static void keep_annotation(arena_t *arena, const ProtobufCMessage *live, node_t *wanted,
                            ProtobufCMessage *obj) {
    if (!live || !object_annotation(live, LAST_APPLIED_ANNOTATION)) return;
    node_t *metadata = node_get(wanted, "metadata"),
           *annotations = node_get(metadata, "annotations");
    if (annotations) node_remove(annotations, LAST_APPLIED_ANNOTATION);
    text_t json = {.arena = arena};
    node_write_json_sorted(wanted, &json);
    text_addc(&json, '\n');
    object_set_annotation(arena, obj, LAST_APPLIED_ANNOTATION, text_str(&json));
}

// ---- apply --------------------------------------------------------------------------------------
static const char *object_name(arena_t *arena, const node_t *wanted) {
    const node_t *metadata = node_get(wanted, "metadata");
    const char *version = or_empty(node_get_str(wanted, "apiVersion"));
    return arena_printf(arena, "%s/%s; %s%s, Kind=%s",
                        or_empty(node_get_str(metadata, "namespace")),
                        or_empty(node_get_str(metadata, "name")), strchr(version, '/') ? "" : "/",
                        version, or_empty(node_get_str(wanted, "kind")));
}

static Meta__Status *check_wanted(arena_t *arena, const field_writer_t *w, const node_t *wanted) {
    const char *version = or_empty(node_get_str(wanted, "apiVersion")),
               *kind = or_empty(node_get_str(wanted, "kind"));
    if (!streq(version, kind_api_version(arena, w->kind)) || !streq(kind, w->kind->name))
        return status_bad_request(arena,
                                  arena_printf(arena, "invalid object type: %s%s, Kind=%s",
                                               strchr(version, '/') ? "" : "/", version, kind));
    const node_t *given = node_get(node_get(wanted, "metadata"), "managedFields");
    if (given && given->type != NODE_NULL)
        return status_bad_request(arena, "metadata.managedFields must be nil");
    return NULL;
}

static Meta__Status *object_of(arena_t *arena, const kind_t *k, const node_t *tree,
                               ProtobufCMessage **ret_obj) {
    read_errors_t errors = {0};
    why_t why = {0};
    *ret_obj = json_read_kind(arena, k, tree, false, &errors);
    if (!*ret_obj) return status_from_err(arena, ERR_TOO_LARGE, "the object needs too much memory");
    if (!errors.len) return NULL;
    err_t err = read_errors_why(&errors, &why);
    return status_from_err(arena, err, arena_strdup(arena, why.text));
}

// Takes from the others what changed, or says who is against it.
static Meta__Status *settle(managers_t *m, const manager_t *self, bool force,
                            const field_set_t *allowed) {
    conflict_t *conflicts = ARENA_ARRAY(m->arena, conflict_t, m->len);
    size_t len = 0;
    for (const manager_t *one = m->at; one < m->at + m->len; one++) {
        if (one == self) continue;
        const field_set_t *fields = field_set_common(m->arena, one->set, one->diff.changed);
        fields = field_set_minus(m->arena, fields, allowed);
        if (fields) conflicts[len++] = (conflict_t){one, fields};
    }
    if (len && !force) return refuse_conflicts(m, conflicts, len);
    managers_take(m, self);
    return NULL;
}

static const field_set_t *all_owned(const field_writer_t *w, const managers_t *m,
                                    const node_t *tree) {
    const field_set_t *owned = NULL;
    for (size_t i = 0; i < m->len; i++)
        owned = field_set_union(m->arena, owned,
                                manager_fields_as_written(m->arena, w, &m->at[i], tree));
    return owned;
}

// Gives the writer the fields and the version of this apply. *ret_last is what it had before.
// Earlier releases stored an entry for each version that it had used; these become one.
static manager_t *enter_self(const field_writer_t *w, managers_t *m, const node_t *live,
                             const field_set_t **ret_last) {
    manager_t wanted = manager_self(m->arena, w, true), *self = NULL;
    *ret_last = NULL;
    for (size_t i = 0; i < m->len; i++) {
        if (!manager_is(&m->at[i], &wanted)) continue;
        self = &m->at[i];
        if (w->versions.convert) self->set = manager_fields_as_written(m->arena, w, self, live);
        *ret_last = field_set_union(m->arena, *ret_last, self->set);
        self->set = NULL;
    }
    if (!self) self = managers_add(m, wanted);
    self->api_version = wanted.api_version;
    self->set = m->applied;
    return self;
}

Meta__Status *managed_apply(arena_t *arena, const field_writer_t *w, bool force,
                            const ProtobufCMessage *live, node_t *wanted,
                            ProtobufCMessage **ret_obj) {
    schema_t schema = schema_of_kind(w->kind);
    Meta__Status *status = check_wanted(arena, w, wanted);
    if (status) return status;
    const char *wrong = merge_refusal(arena, &schema, wanted);
    if (wrong)
        return status_new(arena, 500, "",
                          arena_printf(arena, "failed to create typed patch object (%s): %s",
                                       object_name(arena, wanted), wrong));
    managers_t managers = {.arena = arena};
    managers.applied =
        field_set_without(arena, managed_fields(arena, &schema, wanted), managed_resets(arena, w));
    managers.applied_json = managed_json(arena, managers.applied);
    if (live) managers_read(&managers, object_meta_read(live));
    ProtobufCMessage *base = managed_bare(arena, w->kind, live);
    node_t *after = object_tree(arena, w->kind, base), *before = node_dup(arena, after);
    managed_strip(before);
    if (live && !managers_count(&managers)) {
        field_writer_t unknown = {w->kind, BEFORE_FIRST_APPLY, "", w->now_wall_ms};
        const ProtobufCMessage *nothing = msg_new(arena, w->kind->type);
        managers_update(&unknown, &managers,
                        managed_between(arena, &unknown, managed_tree(arena, w->kind, nothing),
                                        before));
    }
    managers_fit_schema(w, &managers);
    const field_set_t *last;
    manager_t *self = enter_self(w, &managers, after, &last);

    merge_wanted(arena, &schema, after, wanted);
    if (last && !field_set_equal(last, self->set))
        merge_prune(arena, &schema, after, last, all_owned(w, &managers, after));
    if ((status = object_of(arena, w->kind, after, ret_obj))) return status;

    managed_strip(after);
    // A new object has no other manager, and all that the writer owns is a change.
    places_between_t diff =
        live ? managed_between(arena, w, before, after) : (places_between_t){.changed = self->set};
    bool is_kubectl = streq(w->manager, KUBECTL) && live;
    const field_set_t *allowed = is_kubectl ? applied_before(arena, w, live, before) : NULL;
    managers_compare(w, &managers, live, *ret_obj, diff);
    if ((status = settle(&managers, self, force, allowed))) return status;
    bool is_same = !diff.changed && !diff.removed;
    if (!is_same && !streq(w->subresource, "scale")) self->time = time_new(arena, w->now_wall_ms);
    managers_write(&managers, object_meta(arena, *ret_obj));
    if (is_kubectl) keep_annotation(arena, live, wanted, *ret_obj);
    return NULL;
}
