// jsonpath - kubectl's JSONPath templates: text with {…} parts that select values of an object.
//
//     {.spec.containers[*].image}   {range .items[*]}{.metadata.name}{"\n"}{end}
//     {.items[?(@.status.phase=="Running")].metadata.name}   {..image}   {['kind','apiVersion']}
//
// Every template that kubectl accepts gives the same text, its oddities included
// (tests/golden/jsonpath/kubectl.txt was printed by kubectl).
#pragma once
#include "runtime/api/tree/node.h"

enum { JSONPATH_RESULTS_MAX = 10 * 1000 * 1000 }; // of one step
// A missing field is empty text, or an error with `strict`. Results live in the arena.
err_t jsonpath_print(arena_t *arena, const char *template_, node_t *root, bool strict, text_t *out,
                     why_t *why) MUST_USE;
// One path as columns, sorting and conditions take it: "metadata.name", ".metadata.name" and
// "{.metadata.name}" are the same. Values are joined by `join`; ret_found, which may be NULL, is
// their number.
err_t jsonpath_value(arena_t *arena, const char *path, node_t *root, const char *join, text_t *out,
                     size_t *ret_found, why_t *why) MUST_USE;
// The first value at such a path; NULL: there is none, or the path cannot be read.
node_t *jsonpath_first(arena_t *arena, const char *path, node_t *root);
