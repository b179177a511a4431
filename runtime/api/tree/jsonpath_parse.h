// jsonpath_parse - the text of a JSONPath template as steps; jsonpath.h is the face.
#pragma once
#include "runtime/api/tree/node.h"

typedef enum {
    STEP_VALUE,    // "text", 5, true: replaces what was selected
    STEP_FIELD,    // .name, ['name']
    STEP_CHILDREN, // .*
    STEP_DEEP,     // ..: the value and everything below it
    STEP_SLICE,    // [1], [0:2], [*]
    STEP_UNION,    // [0,2], ['a','b']
    STEP_FILTER,   // [?(@.a=="b")]
    STEP_RANGE,    // range
    STEP_END,      // end
    STEP_UNKNOWN,  // another word: refused when it is evaluated
} step_type_t;

typedef struct step step_t;
typedef struct {
    step_t *first, *last;
} jsonpath_steps_t;
struct step {
    step_type_t type;
    step_t *next;
    node_t value; // of STEP_VALUE; of STEP_FIELD its key; of STEP_UNKNOWN the word
    struct {
        long from, to, stride;
        bool has_from, has_to, is_index; // is_index: [n] without a colon
    } slice;
    jsonpath_steps_t left, right; // of a filter; `right` is empty for [?(@.a)]
    const char *operator;         // of a filter; NULL: does the left side exist?
    jsonpath_steps_t *branches;   // of a union
    size_t branches_len;
};

// A template is a row of parts: text, or the steps of an action.
typedef struct {
    const char *text; // NULL: an action
    size_t len;
    jsonpath_steps_t steps;
} jsonpath_part_t;
typedef struct {
    jsonpath_part_t *at;
    size_t len;
} jsonpath_parts_t;
// On failure the reason is returned, else NULL.
const char *jsonpath_parse(arena_t *arena, const char *template_, jsonpath_parts_t *ret_parts);
