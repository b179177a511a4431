#include "runtime/api/apply/configuration.h"
#include "runtime/api/apply/merge.h"
#include "runtime/api/codec/json_read.h"

// Returns the path of the first atomic list or map at or below `node`, or NULL.
static const char *find_atomic(arena_t *arena, const schema_t *schema, const node_t *node) {
    if (node->type != NODE_MAP && node->type != NODE_LIST) return NULL;
    if (schema->is_atomic) return "";
    size_t index = 0;
    for (const node_t *part = node->first; part; part = part->next, index++) {
        bool is_field = node->type == NODE_MAP;
        schema_t inner =
            is_field ? schema_field(schema, part->key, part->key_len) : schema_item(schema);
        const char *rest = find_atomic(arena, &inner, part);
        if (rest)
            return is_field ? arena_printf(arena, ".%s%s", part->key, rest)
                            : arena_printf(arena, "[%zu]%s", index, rest);
    }
    return NULL;
}

err_t configuration_apply(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                          const node_t *wanted, ProtobufCMessage **ret_obj, why_t *why) {
    if (wanted->type != NODE_MAP) return why_set(why, ERR_INVALID, "the result is no Object");
    schema_t schema = schema_of_kind(k);
    const char *wrong = merge_refusal(arena, &schema, wanted);
    if (wrong)
        return why_set(why, ERR_INVALID, "failed to convert patch object to typed object: %s",
                       wrong);
    const char *atomic = find_atomic(arena, &schema, wanted);
    if (atomic)
        return why_set(
            why, ERR_INVALID,
            "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: %s",
            atomic);
    node_t *tree = object_tree(arena, k, obj);
    merge_wanted(arena, &schema, tree, wanted);
    read_errors_t errors = {.words = READ_WORDS_WITH_FIELD};
    ProtobufCMessage *merged = json_read_kind(arena, k, tree, true, &errors);
    if (!merged) return why_set(why, ERR_TOO_LARGE, "the result needs too much memory");
    if (errors.len && read_errors_why(&errors, why)) return ERR_INVALID;
    *ret_obj = merged;
    return ERR_OK;
}
