// node_outline - reads a JSON map without the maps and lists in it. These stay text.
//
// A node that holds such a text has the type NODE_NUMBER, because numbers are written as they were
// read. It may be moved, compared and written. To read it, expand it first.
#pragma once
#include "runtime/api/tree/node.h"

// Reads a text that node_write_json_sorted has written. The parts that stay text are not checked:
// a damaged one is written as it is.
err_t node_parse_outline(arena_t *arena, const char *text, size_t len, node_t **ret_node) MUST_USE;
// Reads any text, like node_parse_json without a limit. A field stays text if `outline` has the
// same text for it. `outline` may be NULL.
err_t node_parse_changed(arena_t *arena, const char *text, size_t len, const node_t *outline,
                         node_t **ret_node) MUST_USE;
// Replaces a text with its tree, or with null if it is damaged. Other nodes stay as they are.
void node_expand(arena_t *arena, node_t *n);

static inline bool node_is_text(const node_t *n) {
    return n->type == NODE_NUMBER && n->text_len && (*n->text == '{' || *n->text == '[');
}

// Finds a key among the sorted fields from *field on, and moves *field past the smaller keys.
static inline const node_t *node_seek(const node_t **field, const char *key) {
    while (*field && strcmp((*field)->key, key) < 0) *field = (*field)->next;
    return *field && streq((*field)->key, key) ? *field : NULL;
}
