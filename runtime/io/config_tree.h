// config_tree - reads a small YAML text into a tree of node_t, and its scalars as typed values.
//
// For files that an administrator writes: component files and topologies. Strict on purpose: one
// document, no anchors, aliases or tags, no key twice in one map, bounded size and depth. API
// objects have a reader of their own (runtime/api/codec/codec.h), which follows Kubernetes' rules.
//
// Every scalar keeps its text as written, NUL-terminated, whatever its type: the option decides
// whether 5 is a number or a name. A scalar in quotes is a NODE_STRING. Members of a map have a
// `key_line`.
#pragma once
#include "runtime/api/tree/node.h"

enum {
    CONFIG_TEXT_MAX_BYTES = 1 << 20, // a topology of a thousand actors has 100 KiB
    CONFIG_DEPTH_MAX = 16,
};

// An empty text is an empty map. Errors: ERR_MALFORMED (not this YAML), ERR_TOO_LARGE.
err_t config_tree_parse(arena_t *arena, const char *file, const char *text, size_t len,
                        node_t **ret_root, why_t *why) MUST_USE;
// The same with anchors, aliases and merge keys, for a file in another program's format. The tree
// shares nodes, so it must not be changed.
err_t config_tree_parse_shared(arena_t *arena, const char *file, const char *text, size_t len,
                               node_t **ret_root, why_t *why) MUST_USE;
// config_tree_parse for a file, which must hold a map.
err_t config_tree_load_map(arena_t *arena, const char *path, node_t **ret_map, why_t *why) MUST_USE;
// Returns ERR_INVALID unless the map has the key `kind` with this value.
err_t config_tree_check_kind(const node_t *root, const char *file, const char *kind,
                             why_t *why) MUST_USE;

// Replaces every ${name} in the scalars below `root` by what `value_of` says; NULL from it is an
// error. A text that was replaced is a string, whatever it looks like.
err_t config_tree_expand(arena_t *arena, const char *file, node_t *root,
                         const char *(*value_of)(void *arg, const char *name), void *arg,
                         why_t *why) MUST_USE;

static inline bool config_is_scalar(const node_t *n) {
    return n->type != NODE_LIST && n->type != NODE_MAP;
}
const char *config_type_text(const node_t *n); // "a list", "a number", …; static

// "FILE:LINE: <fmt>" of the node's value, returned as `e`. The line 0 is left out.
err_t config_error(why_t *why, err_t e, const char *file, size_t line, const char *fmt, ...)
    PRINTF_LIKE(5, 6);
// The scalar as what it should be; on failure `why` says "FILE:LINE: KEY: …".
err_t config_as_string(const node_t *n, const char *file, const char **ret, why_t *why) MUST_USE;
err_t config_as_int(const node_t *n, const char *file, int64_t *ret, why_t *why) MUST_USE;
err_t config_as_bool(const node_t *n, const char *file, bool *ret, why_t *why) MUST_USE;
err_t config_as_duration_ms(const node_t *n, const char *file, int64_t *ret, why_t *why) MUST_USE;
err_t config_as_bytes(const node_t *n, const char *file, int64_t *ret, why_t *why) MUST_USE;

// The known key nearest to a mistyped one, for "did you mean"; NULL: none is near.
const char *config_nearest(const char *wrong, const char *const *known, size_t known_len);
// A whole file, *returned* and NUL-terminated; ERR_NOT_FOUND, ERR_PERMISSION, ERR_TOO_LARGE,
// ERR_IO.
err_t config_load_file(const char *path, char **ret_text, size_t *ret_len, why_t *why) MUST_USE;
// Returns true if the defaults apply in the place of this file. They do not for a link whose target
// is missing, or after an error of the disk.
bool config_file_is_absent(const char *path);
