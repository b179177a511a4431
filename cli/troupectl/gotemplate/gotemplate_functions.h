// gotemplate_functions - the functions of Go templates, and how Go prints a value. Private to
// gotemplate.c.
#pragma once
#include "runtime/api/tree/node.h"

enum { GOTEMPLATE_ARGS_MAX = 64 };
// Values are nodes; NULL stands for what is not there.
typedef struct {
    arena_t *arena;
    const node_t **at;
    size_t len;
} arguments_t;

// Go's %v.
void go_print(arena_t *arena, const node_t *value, text_t *out);
bool go_is_true(const node_t *value);
// How errors show a value's type: "string", "int64", "map[string]interface {}".
const char *go_type(const node_t *value);
node_t *go_string(arena_t *arena, const char *text, size_t len);
node_t *go_number(arena_t *arena, int64_t number);
node_t *go_bool(arena_t *arena, bool is_true);

bool gotemplate_has_function(const char *name);
err_t gotemplate_call(const char *name, const arguments_t *args, const node_t **ret_value,
                      why_t *why) MUST_USE;
