// Objects and manifests: which kind a text is of, and kubectl's way of printing them.
#include "runtime/api/codec/codec.h"
#include "runtime/api/codec/json_read.h"
#include "runtime/api/codec/msg_tree.h"
#include "runtime/api/custom.h"
#include "runtime/api/scheme.h"
#include "runtime/api/tree/encoding.h"

// ---- printing -----------------------------------------------------------------------------------
static void put_first(node_t *map, const char *key, node_t *value) {
    value->key = key;
    value->key_len = (uint32_t)strlen(key);
    value->line = 1;
    value->next = map->first;
    map->first = value;
    if (!map->last) map->last = value;
    map->weight++;
}

node_t *object_tree(arena_t *arena, const kind_t *k, const ProtobufCMessage *obj) {
    if (object_is_custom(obj)) return custom_tree(arena, k, obj);
    assert(obj->descriptor == k->type);
    node_t *tree = msg_tree(arena, obj, false);
    put_first(tree, "apiVersion", node_str(arena, kind_api_version(arena, k)));
    put_first(tree, "kind", node_str(arena, k->name));
    return tree;
}

static const node_t *tree_at(void *data, size_t i, arena_t *arena) {
    const typed_object_t *objs = data;
    return object_tree(arena, objs[i].kind, objs[i].obj);
}

void json_write_object_pretty(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    arena_t arena = {0};
    node_write_json_pretty(object_tree(&arena, k, obj), out);
    text_addc(out, '\n');
    arena_done(&arena);
}

void yaml_write_object(const kind_t *k, const ProtobufCMessage *obj, text_t *out) {
    arena_t arena = {0};
    node_write_yaml(object_tree(&arena, k, obj), out);
    arena_done(&arena);
}

void json_write_list(const typed_object_t *objs, size_t len, text_t *out) {
    node_write_list_json(tree_at, (void *)objs, len, out);
}

void yaml_write_list(const typed_object_t *objs, size_t len, text_t *out) {
    node_write_list_yaml(tree_at, (void *)objs, len, out);
}

// ---- one object ---------------------------------------------------------------------------------
static err_t too_large(size_t len, why_t *why) {
    return why_set(why, ERR_TOO_LARGE, "a text of %zu bytes, at most %d are taken", len,
                   CODEC_TEXT_MAX_BYTES);
}

static err_t kind_named(const scheme_t *scheme, const node_t *tree, const kind_t **ret_kind,
                        why_t *why) {
    if (tree->type != NODE_MAP)
        return why_set(why, ERR_MALFORMED, "an object is wanted, with apiVersion and kind");
    const char *kind = node_get_str(tree, "kind"), *version = node_get_str(tree, "apiVersion");
    if (is_empty(kind)) return why_set(why, ERR_MALFORMED, "Object 'Kind' is missing");
    if (is_empty(version)) return why_set(why, ERR_MALFORMED, "Object 'apiVersion' is missing");
    const kind_t *k = scheme_by_api_version(scheme, version, kind);
    if (!k)
        return why_set(why, ERR_NOT_FOUND, "no matches for kind \"%s\" in version \"%s\"", kind,
                       version);
    *ret_kind = k;
    return ERR_OK;
}

err_t json_read_object(arena_t *arena, const scheme_t *scheme, const char *json, size_t len,
                       bool strict, const kind_t **ret_kind, ProtobufCMessage **ret_obj,
                       why_t *why) {
    if (len > CODEC_TEXT_MAX_BYTES) return too_large(len, why);
    node_t *tree;
    const kind_t *k;
    err_t err = node_parse_json(arena, json, len, CODEC_NODES_MAX, &tree, why);
    if (err || (err = kind_named(scheme, tree, &k, why))) return err;
    read_errors_t errors = {0};
    ProtobufCMessage *obj = json_read_kind(arena, k, tree, strict, &errors);
    if (!obj) return why_set(why, ERR_TOO_LARGE, "needs too much memory");
    if (errors.len) {
        err = read_errors_why(&errors, why);
        return why_wrap(why, err, "%s in version \"%s\" cannot be handled as a %s", k->name,
                        k->version, k->name);
    }
    *ret_kind = k;
    *ret_obj = obj;
    return ERR_OK;
}

// ---- manifests ----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena; // of what is found
    const scheme_t *scheme;
    const char *file;
    bool strict;
    manifests_t found;
    size_t cap;
    size_t found_before; // manifests in front of the present document
    text_t problems;     // one line each, of all documents
    size_t n_problems, n_unsaid;
} reader_t;

// As many whole lines as a why holds; the others are counted.
static void problem(reader_t *r, uint32_t line, const char *text) {
    enum { ROOM_FOR_COUNT = 64 };
    text_t one = TEXT_HEAP;
    text_addf(&one, "%s%s:%u: %s", r->problems.len ? "\n" : "", r->file, line, text);
    bool first = r->n_problems++ == 0;
    bool fits = r->problems.len + one.len < WHY_TEXT_MAX - ROOM_FOR_COUNT - strlen(r->file);
    if (!first && (!fits || r->n_unsaid || r->n_problems > CODEC_ERRORS_MAX))
        r->n_unsaid++;
    else
        text_add(&r->problems, text_str(&one));
    text_done(&one);
}

static void add_manifest(reader_t *r, const manifest_t *m) {
    if (r->found.len == r->cap) {
        r->cap = r->cap ? r->cap * 2 : 8;
        manifest_t *grown = ARENA_ARRAY(r->arena, manifest_t, r->cap);
        if (r->found.len) memcpy(grown, r->found.at, r->found.len * sizeof *grown);
        r->found.at = grown;
    }
    r->found.at[r->found.len++] = *m;
}

// `arena` and the tree are gone after this: what is found is copied.
static void read_object(reader_t *r, arena_t *arena, const node_t *doc) {
    why_t why;
    manifest_t m = {.line = (int)doc->line};
    const err_t err = kind_named(r->scheme, doc, &m.kind, &why);
    if (err) {
        r->found.lacks_kind |= err == ERR_NOT_FOUND;
        problem(r, doc->line, why.text);
        return;
    }
    read_errors_t errors = {0};
    ProtobufCMessage *obj = json_read_kind(arena, m.kind, doc, r->strict, &errors);
    for (size_t i = 0; i < errors.len; i++) problem(r, errors.at[i].line, errors.at[i].text);
    r->n_unsaid += errors.skipped;
    if (!obj || errors.len) return;
    m.obj = msg_dup(r->arena, obj);
    text_t json = TEXT_HEAP;
    node_write_json(doc, &json);
    m.json = (bytes_t){(uint8_t *)arena_strndup(r->arena, text_str(&json), json.len), json.len};
    text_done(&json);
    add_manifest(r, &m);
}

static void read_document(reader_t *r, arena_t *arena, node_t *doc);

// kind: List, and typed lists (PodList): each item is a document of its own. Items of a typed
// list may leave their kind out.
static void open_list(reader_t *r, arena_t *arena, const node_t *doc, const char *kind) {
    const node_t *items = node_get(doc, "items");
    if (items && items->type != NODE_LIST && items->type != NODE_NULL) {
        problem(r, items->line, "items: a list is wanted");
        return;
    }
    if (!items || items->type == NODE_NULL) return;
    char *item_kind = arena_strndup(arena, kind, strlen(kind) - strlen("List"));
    const char *version = or_empty(node_get_str(doc, "apiVersion"));
    for (const node_t *c = items->first; c; c = c->next) {
        node_t *item = arena_dup(arena, c, sizeof *c);
        if (item->type == NODE_MAP && *item_kind && !node_get(item, "kind")) {
            item = node_dup(arena, c);
            node_put(arena, item, "kind", node_str(arena, item_kind));
            node_put(arena, item, "apiVersion", node_str(arena, version));
        }
        read_document(r, arena, item);
    }
}

static void read_document(reader_t *r, arena_t *arena, node_t *doc) {
    if (doc->type == NODE_NULL) return;
    const char *kind = node_get_str(doc, "kind");
    if (kind && has_suffix(kind, "List") && node_get(doc, "items"))
        open_list(r, arena, doc, kind);
    else
        read_object(r, arena, doc);
}

static void on_document(void *data, arena_t *arena, node_t *root) {
    reader_t *r = data;
    const char *kind = node_get_str(root, "kind");
    // "items" of another kind is an unknown field, not a list of objects.
    if (!kind || !has_suffix(kind, "List")) r->found.len = r->found_before;
    read_document(r, arena, root);
    r->found_before = r->found.len;
}

// An item that says what it is needs nothing that stands behind it in the list.
static bool on_item(void *data, arena_t *arena, node_t *item) {
    if (!node_get_str(item, "kind") || !node_get_str(item, "apiVersion")) return false;
    read_document(data, arena, item);
    return true;
}

// Text that begins with a brace is JSON, maybe several values in a row; a flow mapping of YAML
// looks alike, so what is no JSON gets its second chance there.
static err_t read_documents(reader_t *r, const text_t *text, why_t *why) {
    const node_sink_t sink = {on_document, on_item, r};
    const char *start = text_str(text) + strspn(text_str(text), " \t\r\n");
    if (*start != '{')
        return node_read_yaml(text_str(text), text->len, CODEC_NODES_MAX, &sink, why);
    err_t err = node_read_json(text->at, text->len, CODEC_NODES_MAX, &sink, why);
    if (err == ERR_OK) return ERR_OK;
    text_reset(&r->problems);
    r->found.len = r->found_before = r->n_problems = r->n_unsaid = 0;
    // Of JSON that is neither, JSON's own message.
    return node_read_yaml(text->at, text->len, CODEC_NODES_MAX, &sink, NULL) ? err : ERR_OK;
}

// "line 12: text" -> "file:12: text"
static err_t place(const char *file, err_t err, why_t *why) {
    unsigned line;
    int skip = 0;
    if (!why || sscanf(why->text, "line %u: %n", &line, &skip) != 1 || !skip)
        return why_wrap(why, err, "%s", file);
    why_t old = *why;
    return why_set(why, err, "%s:%u: %s", file, line, old.text + skip);
}

err_t manifests_read(arena_t *arena, const scheme_t *scheme, const char *file, const char *text,
                     size_t len, bool strict, manifests_t *ret_manifests, why_t *why) {
    *ret_manifests = (manifests_t){0};
    if (len > MANIFESTS_TEXT_MAX_BYTES)
        return why_set(why, ERR_TOO_LARGE, "%s is larger than %d MiB", file,
                       MANIFESTS_TEXT_MAX_BYTES >> 20);
    reader_t r = {
        .arena = arena, .scheme = scheme, .file = file, .strict = strict, .problems = TEXT_HEAP};
    text_t utf8 = TEXT_HEAP;
    err_t err = encoding_to_utf8(text, len, &utf8, why);
    if (!err) err = read_documents(&r, &utf8, why);
    text_done(&utf8);
    if (err) {
        text_done(&r.problems);
        return place(file, err, why);
    }
    if (r.n_unsaid) text_addf(&r.problems, "\n%s: %zu more problems", file, r.n_unsaid);
    if (r.n_problems) err = why_set(why, ERR_BAD_REQUEST, "%s", text_str(&r.problems));
    text_done(&r.problems);
    *ret_manifests = r.found;
    return err;
}
