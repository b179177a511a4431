// cel_to_node - writes a value of CEL as a tree of JSON.
#include "runtime/api/cel/cel_parts.h"
#include "runtime/format/base64.h"
#include <inttypes.h>
#include <math.h>

// A value can use one list many times, so its tree can be much larger than its cost.
enum { TREE_NODES_MAX = 500 * 1000, TREE_TEXT_MAX_BYTES = 8 << 20 };

typedef struct {
    cel_run_t run;
    size_t nodes, text_bytes;
    why_t *why;
} cel_tree_writer_t;

static err_t write_value(cel_tree_writer_t *w, const cel_value_t *v, size_t depth, node_t *ret);

static err_t write_text(cel_tree_writer_t *w, node_type_t type, const char *text, size_t len,
                        node_t *ret) {
    *ret = (node_t){.type = type, .text = text, .text_len = len};
    w->text_bytes += len;
    return ERR_OK;
}

static err_t write_ascii(cel_tree_writer_t *w, node_type_t type, const char *text, node_t *ret) {
    return write_text(w, type, text, strlen(text), ret);
}

static err_t write_items(cel_tree_writer_t *w, const cel_value_t *v, size_t depth, node_t *ret) {
    const cel_items_t *items = cel_items(&w->run, v);
    *ret = (node_t){.type = v->type == CEL_MAP ? NODE_MAP : NODE_LIST};
    for (size_t i = 0; i < items->len; i++) {
        node_t *child = node_new(w->run.arena, NODE_NULL);
        err_t err = write_value(w, &items->at[i], depth + 1, child);
        if (err) return err;
        if (v->type == CEL_MAP) {
            const cel_value_t *key = &items->keys[i];
            if (key->type != CEL_STRING)
                return why_set(w->why, ERR_INVALID, "a key of type %s has no form in JSON",
                               cel_type_name(key));
            child->key = key->text;
            child->key_len = (uint32_t)key->len;
            w->text_bytes += key->len;
        }
        node_add(ret, child);
    }
    return ERR_OK;
}

static err_t write_value(cel_tree_writer_t *w, const cel_value_t *v, size_t depth, node_t *ret) {
    arena_t *arena = w->run.arena;
    if (depth > NODE_DEPTH_MAX || ++w->nodes > TREE_NODES_MAX ||
        w->text_bytes > TREE_TEXT_MAX_BYTES)
        return why_set(w->why, ERR_INVALID, "the result is too large");
    switch (v->type) {
    case CEL_ERROR: return why_set(w->why, ERR_INVALID, "%s", v->text);
    case CEL_NULL: *ret = (node_t){.type = NODE_NULL}; return ERR_OK;
    case CEL_BOOL: *ret = (node_t){.type = NODE_BOOL, .is_true = v->is_true}; return ERR_OK;
    case CEL_INT:
        return write_ascii(w, NODE_NUMBER, arena_printf(arena, "%" PRId64, v->integer), ret);
    case CEL_UINT:
        return write_ascii(w, NODE_NUMBER, arena_printf(arena, "%" PRIu64, v->natural), ret);
    case CEL_DOUBLE:
        if (!isfinite(v->real)) break;
        return write_ascii(w, NODE_NUMBER, arena_printf(arena, "%.17g", v->real), ret);
    case CEL_STRING: return write_text(w, NODE_STRING, v->text, v->len, ret);
    case CEL_BYTES: return write_ascii(w, NODE_STRING, base64_encode(arena, v->text, v->len), ret);
    case CEL_LIST:
    case CEL_MAP: return write_items(w, v, depth, ret);
    default: break;
    }
    return why_set(w->why, ERR_INVALID, "a value of type %s has no form in JSON", cel_type_name(v));
}

err_t cel_to_node(arena_t *arena, const cel_value_t *value, node_t *ret_node, why_t *why) {
    cel_tree_writer_t w = {.run = {.arena = arena, .cost = INT64_MAX}, .why = why};
    return write_value(&w, value, 0, ret_node);
}
