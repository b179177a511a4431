// An object becomes a tree (its JSON as a server writes it), the tree is patched, and read back
// strictly through the descriptors: no patch can make what a manifest could not.
#include "runtime/api/patch/patch.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/patch/left_out.h"
#include "runtime/api/patch/patch_tree.h"
#include "runtime/api/tree/node_map.h"

#define DECODING "error decoding patch: "

static err_t no_memory(why_t *why) { return why_set(why, ERR_TOO_LARGE, "needs too much memory"); }

// As Go's decoder names them.
static const char *json_type_of(const node_t *n) {
    static const char *const NAMES[] = {"null", "bool", "number", "string", "array", "object"};
    return NAMES[n->type];
}

// `prefix` stands in front of what is wrong with the text; strategic merge has none.
static err_t parse_patch(arena_t *arena, bytes_t json, node_type_t type, const char *prefix,
                         node_t **ret_patch, why_t *why) {
    if (json.len > CODEC_TEXT_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "a patch of %zu bytes, at most %d are taken", json.len,
                       CODEC_TEXT_MAX_BYTES);
    node_t *patch;
    why_t cause = {0};
    err_t err =
        node_parse_json(arena, (const char *)json.at, json.len, CODEC_NODES_MAX, &patch, &cause);
    if (err) // Kubernetes names no line
        return why_set(why, err == ERR_MALFORMED ? ERR_BAD_REQUEST : err, "%s%s", prefix,
                       node_error_text(cause.text));
    if (patch->type == NODE_NULL && type == NODE_MAP && *prefix)
        return why_set(why, ERR_BAD_REQUEST, "Invalid JSON Patch");
    if (patch->type != type)
        return why_set(why, ERR_BAD_REQUEST, "%sjson: cannot unmarshal %s into Go value of type %s",
                       prefix, json_type_of(patch),
                       type == NODE_MAP ? "map[string]interface {}" : "[]handlers.jsonPatchOp");
    *ret_patch = patch;
    return ERR_OK;
}

static read_words_t words_of(patch_words_t words, read_words_t of_kubernetes) {
    return words == PATCH_WORDS_KUBERNETES ? of_kubernetes : READ_WORDS_WITH_FIELD;
}

static err_t object_of(arena_t *arena, const kind_t *k, const node_t *tree, read_words_t words,
                       ProtobufCMessage **ret_obj, why_t *why) {
    read_errors_t errors = {.words = words};
    ProtobufCMessage *obj = json_read_kind(arena, k, tree, true, &errors);
    if (!obj) return no_memory(why);
    json_read_reset(arena, tree, obj);
    if (!errors.len) {
        *ret_obj = obj;
        return ERR_OK;
    }
    bool is_readable = true;
    for (size_t i = 0; i < errors.len; i++) is_readable &= errors.at[i].is_strict;
    if (is_readable) *ret_obj = obj;
    err_t err = read_errors_why(&errors, why);
    return err && is_readable ? ERR_MALFORMED : ERR_INVALID;
}

// ---- patches ------------------------------------------------------------------------------------
// What an object is does not change by a patch.
static void drop_identity(node_t *patch) {
    node_remove(patch, "kind");
    node_remove(patch, "apiVersion");
}

// It may say what the object is, in any version.
static err_t check_identity(arena_t *arena, const kind_t *k, const node_t *patch, why_t *why) {
    const char *kind = node_get_str(patch, "kind"), *version = node_get_str(patch, "apiVersion");
    if (kind_is_custom(k) || (!kind && !version)) return ERR_OK;
    if (!kind) kind = k->name;
    if (!version) version = kind_api_version(arena, k);
    if (streq(kind, k->name) && streq(version, kind_api_version(arena, k))) return ERR_OK;
    const kind_t *given = kind_by_api_version(version, kind);
    if (given && streq(given->group, k->group) && streq(given->name, k->name)) return ERR_OK;
    if (given)
        return why_set(why, ERR_INVALID, "a patch cannot make a %s of a %s", given->name, k->name);
    return why_set(why, ERR_INVALID,
                   "no kind \"%s\" is registered for version \"%s\" in scheme \"troupe\"", kind,
                   version);
}

// Only compiled kinds have merge keys; everything of a custom kind is one value.
static schema_t merge_schema(const kind_t *k) {
    return kind_is_custom(k) ? (schema_t){.form = SCHEMA_ANY} : schema_of_kind(k);
}

err_t patch_strategic(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj,
                      bytes_t patch_json, patch_words_t words, ProtobufCMessage **ret_obj,
                      why_t *why) {
    node_t *patch, *tree;
    if (kind_is_custom(k)) // it has no merge keys
        return why_set(why, ERR_UNSUPPORTED,
                       "the body of the request was in an unknown format - accepted media types "
                       "include: application/json-patch+json, application/merge-patch+json, "
                       "application/apply-patch+yaml");
    err_t err = parse_patch(arena, patch_json, NODE_MAP, "", &patch, why);
    if (err) return err;
    left_out_t left_out;
    tree = left_out_split(arena, k, obj, patch, &left_out);
    drop_identity(patch); // not checked, as in Kubernetes: Ansible calls a Scale "Deployment"
    schema_t schema = merge_schema(k);
    if ((err = patch_tree_strategic(arena, &schema, tree, patch, why))) return err;
    err = object_of(arena, k, tree, words_of(words, READ_WORDS_CONVERTER), ret_obj, why);
    if (!err || err == ERR_MALFORMED) left_out_restore(arena, &left_out, *ret_obj);
    return err;
}

err_t patch_merge(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj, bytes_t patch_json,
                  patch_words_t words, ProtobufCMessage **ret_obj, why_t *why) {
    node_t *patch, *tree;
    err_t err = parse_patch(arena, patch_json, NODE_MAP, DECODING, &patch, why);
    if (err) return err;
    if ((err = check_identity(arena, k, patch, why))) return err;
    left_out_t left_out;
    tree = left_out_split(arena, k, obj, patch, &left_out);
    drop_identity(patch);
    patch_tree_merge(arena, tree, patch);
    err = object_of(arena, k, tree, words_of(words, READ_WORDS_DECODER), ret_obj, why);
    if (!err || err == ERR_MALFORMED) left_out_restore(arena, &left_out, *ret_obj);
    return err;
}

err_t patch_json(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj, bytes_t patch_json,
                 patch_words_t words, ProtobufCMessage **ret_obj, why_t *why) {
    node_t *patch, *tree;
    err_t err = parse_patch(arena, patch_json, NODE_LIST, DECODING, &patch, why);
    if (err) return err;
    tree = object_tree(arena, k, obj);
    if ((err = patch_tree_json(arena, &tree, patch, why))) return err;
    if (tree->type == NODE_MAP && (err = check_identity(arena, k, tree, why))) return err;
    return object_of(arena, k, tree, words_of(words, READ_WORDS_DECODER), ret_obj, why);
}

// ---- apply --------------------------------------------------------------------------------------
// kubectl writes the manifest with sorted keys, without the annotation itself, and a line's end.
static const char *last_applied_text(arena_t *arena, node_t *wanted) {
    node_remove(node_map_at(arena, node_map_at(arena, wanted, "metadata"), "annotations"),
                LAST_APPLIED_ANNOTATION);
    text_t out = {.arena = arena};
    node_write_json_sorted(wanted, &out);
    text_addc(&out, '\n');
    return text_str(&out);
}

err_t patch_apply(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj, bytes_t last_json,
                  bytes_t wanted_json, ProtobufCMessage **ret_obj, why_t *why) {
    node_t *wanted, *last = NULL, *tree = node_new(arena, NODE_MAP);
    err_t err = parse_patch(arena, wanted_json, NODE_MAP, DECODING, &wanted, why);
    // An annotation that somebody broke counts as none: what it would have removed stays.
    if (!err && last_json.len && parse_patch(arena, last_json, NODE_MAP, DECODING, &last, NULL))
        last = NULL;
    if (err) return err;
    if (obj) tree = object_tree(arena, k, obj);
    const char *annotation = last_applied_text(arena, wanted);
    drop_identity(wanted);
    if (last) drop_identity(last);
    schema_t schema = merge_schema(k);
    if ((err = patch_tree_apply(arena, &schema, tree, last, wanted, why))) return err;
    node_t *annotations = node_map_at(arena, node_map_at(arena, tree, "metadata"), "annotations");
    node_put(arena, annotations, LAST_APPLIED_ANNOTATION, node_str(arena, annotation));
    return object_of(arena, k, tree, READ_WORDS_WITH_FIELD, ret_obj, why);
}
