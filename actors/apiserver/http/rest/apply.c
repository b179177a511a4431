#include "actors/apiserver/http/rest/apply.h"
#include "actors/apiserver/http/rest/yaml_words.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/patch/patch_text.h"
#include "runtime/api/schema/schema.h"
#include "runtime/base/utf8.h"
#include "runtime/format/byte_vector.h"

// The name is stored. If it were not UTF-8, each list with the object would be invalid JSON.
static const char *manager_name(arena_t *arena, const char *bytes, size_t len) {
    enum { NAME_MAX_BYTES = 128 };
    text_t name = {.arena = arena};
    utf8_add_mended(&name, bytes, len);
    return arena_strndup(arena, text_str(&name), utf8_cut(text_str(&name), NAME_MAX_BYTES));
}

const char *apply_named_manager(arena_t *arena, const rest_call_t *call) {
    const char *given = or_empty(call->query(call->arg, "fieldManager"));
    return manager_name(arena, given, strlen(given));
}

const char *apply_manager(arena_t *arena, const rest_call_t *call) {
    const char *name = apply_named_manager(arena, call), *agent = or_empty(call->user_agent);
    if (!*name) name = manager_name(arena, agent, strcspn(agent, "/"));
    return *name ? name : "unknown";
}

bool apply_is_asked(const rest_call_t *call) {
    static const char TYPE[] = "application/apply-patch+yaml";
    const char *type = or_empty(call->content_type);
    return strcspn(type, "; ") == strlen(TYPE) && has_prefix(type, TYPE);
}

// YAML rewrites other numbers, refuses long keys, and warns of repeated ones.
static bool is_same_in_yaml(const node_t *n, int depth) {
    enum { KEY_MAX_BYTES = 128 };
    int64_t number;
    const node_t *again;
    if (depth > NODE_DEPTH_MAX || n->key_len > KEY_MAX_BYTES) return false;
    if (n->type == NODE_NUMBER) return node_is_int(n, &number) && (number || n->text_len == 1);
    if (n->type == NODE_MAP && node_repeated(n, &again, 1)) return false;
    if (n->type != NODE_MAP && n->type != NODE_LIST) return true;
    for (const node_t *c = n->first; c; c = c->next)
        if (!is_same_in_yaml(c, depth + 1)) return false;
    return true;
}

static bool is_printable(bytes_t text) {
    size_t i = 0;
    for (; text.len - i >= BYTE_VECTOR_LEN; i += BYTE_VECTOR_LEN) {
        byte_vector_t c = byte_vector_load(text.at + i);
        if (byte_vector_first((c < ' ') | (c > '~')) < BYTE_VECTOR_LEN) return false;
    }
    for (; i < text.len; i++)
        if (text.at[i] < ' ' || text.at[i] > '~') return false;
    return true;
}

// Programs send one line of JSON, which libyaml reads ten times slower than the parser for JSON.
static bool is_plain_json(bytes_t body) {
    if (body.len && body.at[body.len - 1] == '\n') body.len--;
    if (!body.len || body.at[0] != '{') return false;
    if (!is_printable(body)) return false;
    if (memchr(body.at, '\\', body.len) &&
        (memmem(body.at, body.len, "\\ud", 3) || memmem(body.at, body.len, "\\uD", 3)))
        return false; // YAML has no surrogates
    arena_t scratch CLEANUP(arena_done) = {0};
    node_t *tree;
    size_t nodes_max = CODEC_NODES_MAX / 2; // YAML counts the keys, too
    return !node_parse_json(&scratch, (const char *)body.at, body.len, nodes_max, &tree, NULL) &&
           is_same_in_yaml(tree, 1);
}

Meta__Status *apply_read(arena_t *arena, const rest_call_t *call, ProtobufCBinaryData *ret_json,
                         translated_t *out) {
    if (is_plain_json(call->body)) {
        *ret_json =
            (ProtobufCBinaryData){call->body.len, arena_dup(arena, call->body.at, call->body.len)};
        return NULL;
    }
    why_t why = {0};
    nodes_t documents = {0};
    if (node_parse_yaml(arena, (const char *)call->body.at, call->body.len, CODEC_NODES_MAX, 1,
                        &documents, &why))
        return status_bad_request(
            arena,
            arena_printf(arena, "error decoding YAML: error converting YAML to JSON: yaml: %s",
                         yaml_error_words(arena, call->body, why.text)));
    const node_t *tree = documents.len ? documents.at[0] : node_new(arena, NODE_MAP);
    const char *validation = or_empty(call->query(call->arg, "fieldValidation"));
    text_t repeated = {.arena = arena}, json = {.arena = arena};
    if (!streq(validation, "Ignore")) yaml_repeated_words(tree, &repeated);
    if (repeated.len && streq(validation, "Strict"))
        return status_bad_request(arena,
                                  arena_printf(arena,
                                               "error strict decoding YAML: error converting YAML "
                                               "to JSON: yaml: unmarshal errors:\n  %s",
                                               text_str(&repeated)));
    if (repeated.len) warnings_add(&out->warnings, "%s", text_str(&repeated));
    node_write_json(tree, &json);
    *ret_json = (ProtobufCBinaryData){json.len, (uint8_t *)json.at};
    return NULL;
}

// ---- patches ------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    text_t unknown; // unknown field "spec.x", …
} strict_t;

static void find_unknown(strict_t *c, const schema_t *schema, const node_t *v, const char *path) {
    size_t i = 0;
    schema_t item = v->type == NODE_LIST ? schema_item(schema) : (schema_t){0};
    if (v->type != NODE_MAP && v->type != NODE_LIST) return;
    for (const node_t *n = v->first; n; n = n->next, i++) {
        if (v->type == NODE_LIST) {
            find_unknown(c, &item, n, arena_printf(c->arena, "%s[%zu]", path, i));
            continue;
        }
        if (n->key[0] == '$') continue; // a directive
        const char *here = arena_printf(c->arena, "%s%s%s", path, *path ? "." : "", n->key);
        schema_t inner = schema_field(schema, n->key, n->key_len);
        if (inner.form != SCHEMA_UNKNOWN)
            find_unknown(c, &inner, n, here);
        else
            text_addf(&c->unknown, "%sunknown field \"%s\"", c->unknown.len ? ", " : "", here);
    }
}

Meta__Status *apply_check_patch(arena_t *arena, const kind_t *k, const rest_call_t *call,
                                translated_t *out) {
    const char *validation = or_empty(call->query(call->arg, "fieldValidation"));
    const bool is_strict = streq(validation, "Strict");
    node_t *patch;
    if (streq(validation, "Ignore") ||
        node_parse_json(arena, (const char *)call->body.at, call->body.len, CODEC_NODES_MAX, &patch,
                        NULL))
        return NULL; // what is no patch, the API server refuses
    strict_t c = {arena, {.arena = arena}};
    read_errors_t repeated = {0};
    const char *prefix = patch->type == NODE_LIST ? "json patch " : "";
    json_find_repeated(arena, patch, &repeated);
    for (size_t i = 0; i < repeated.len; i++)
        if (is_strict)
            text_addf(&c.unknown, "%s%s%s", i ? ", " : "", prefix, repeated.at[i].text);
        else
            warnings_add(&out->warnings, "%s%s", prefix, repeated.at[i].text);
    schema_t schema = schema_of_kind(k);
    if (is_strict && patch->type == NODE_MAP) find_unknown(&c, &schema, patch, "");
    if (!c.unknown.len) return NULL;
    field_errors_t errors = {.arena = arena};
    field_invalid_str(&errors, "patch", patch_go_text(arena, patch),
                      arena_printf(arena, "strict decoding error: %s", text_str(&c.unknown)));
    return status_invalid(arena, "", "", "", &errors);
}
