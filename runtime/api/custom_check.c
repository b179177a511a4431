#include "runtime/api/custom_check.h"
#include "runtime/api/check.h"
#include "runtime/api/custom_scale.h"
#include "runtime/api/schema/openapi_schema.h"
#include "runtime/api/strict.h"
#include "runtime/api/tree/node_numbers.h"
#include "runtime/api/tree/node_outline.h"

node_t *custom_conform(arena_t *arena, const kind_t *k, ProtobufCMessage *obj,
                       const ProtobufCMessage *old) {
    const openapi_t *schema = custom_schema(k);
    if (!schema) return NULL;
    node_t *tree = custom_changed(arena, obj, old ? custom_outline(arena, old) : NULL);
    openapi_prune(arena, schema, tree, NULL, NULL);
    node_normalize_numbers(arena, tree);
    // An earlier call has stopped at the limit if the object is this large.
    if (strlen(or_empty(((const Custom__Object *)obj)->content)) < OPENAPI_DEFAULTS_MAX_BYTES)
        openapi_default(arena, schema, tree);
    node_sort_all_keys(arena, tree);
    custom_set_content(arena, obj, tree);
    return tree;
}

bool custom_has_status_default(const kind_t *k) {
    return custom_schema(k) && openapi_has_default(custom_schema(k), "status");
}

void custom_check_nulls(const kind_t *k, const node_t *manifest, field_errors_t *errors) {
    if (!custom_schema(k)) return;
    openapi_find_nulls(custom_schema(k), manifest, errors);
    if (errors->len) // adds that the rules were not checked
        openapi_validate_rules(custom_schema(k), manifest, nullptr, false, errors, nullptr);
}

// Parses the fields that are still text. Equal ones are shared, and so are compared in one step.
static void expand_both(arena_t *arena, node_t *now, node_t *was) {
    const node_t *olds = was ? was->first : NULL;
    for (node_t *field = now->first; field; field = field->next) {
        if (!node_is_text(field)) continue;
        node_t *old = (node_t *)node_seek(&olds, field->key);
        bool is_same = old && node_equal(field, old);
        node_expand(arena, field);
        if (is_same) node_assign(old, field);
    }
    for (node_t *old = was ? was->first : NULL; old; old = old->next) node_expand(arena, old);
}

// Adds as much of the typed fields as a schema may ask for.
static void add_identity(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                         node_t *content) {
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    node_t *metadata = node_new(arena, NODE_MAP);
    if (!is_empty(meta->name)) node_put(arena, metadata, "name", node_str(arena, meta->name));
    if (!is_empty(meta->generatename))
        node_put(arena, metadata, "generateName", node_str(arena, meta->generatename));
    node_put(arena, content, "metadata", metadata);
    node_put(arena, content, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    node_put(arena, content, "kind", node_str(arena, k->name));
}

// An earlier release stored numbers that are too large. Such an object can still be updated.
static void check_numbers(field_errors_t *errors, const node_t *now, const node_t *was) {
    field_errors_t unreported = {.arena = errors->arena};
    if (check_json_numbers(&unreported, ROOT, now)) return;
    if (!was || check_json_numbers(&unreported, ROOT, was)) check_json_numbers(errors, ROOT, now);
}

static void check_strictly(const openapi_t *schema, const node_t *now, const node_t *was,
                           field_errors_t *errors) {
    field_errors_t found = {.arena = errors->arena}, stored = {.arena = errors->arena};
    openapi_check_strictly(schema, now, was, &found);
    if (found.len && was) openapi_check_strictly(schema, was, nullptr, &stored);
    strict_add_new(errors, &found, &stored);
}

void custom_validate(const kind_t *k, const custom_write_t *write, field_errors_t *errors,
                     warnings_t *warnings) {
    const openapi_t *schema = custom_schema(k);
    arena_t *arena = errors->arena;
    if (!schema) return;
    node_t *was = write->old ? custom_outline(arena, write->old) : NULL;
    node_t *now = write->content ? write->content : custom_changed(arena, write->obj, was);
    expand_both(arena, now, was);
    add_identity(arena, k, write->obj, now);
    if (was) add_identity(arena, k, write->old, was);
    check_numbers(errors, now, was);
    const size_t first = errors->len;
    openapi_validate_values(schema, now, was, errors);
    if (!write->skips_strict_checks) check_strictly(schema, now, was, errors);
    const bool has_right_types = openapi_allows_rules(errors, first);
    if (k->scale) custom_scale_validate(k->scale, now, was, errors);
    field_errors_t tolerated = {.arena = arena};
    openapi_validate_rules(schema, now, was, has_right_types, errors, &tolerated);
    for (size_t i = 0; i < tolerated.len; i++)
        warnings_add(warnings, "%s", field_error_text(arena, &tolerated.at[i]));
}
