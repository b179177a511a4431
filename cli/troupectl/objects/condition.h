// condition - what `wait --for` waits for: its words, and whether an object is so. Pure.
#pragma once
#include "runtime/api/kinds.h"

typedef struct {
    enum { CONDITION_DELETED, CONDITION_CREATED, CONDITION_STATUS, CONDITION_VALUE } form;
    const char *name;  // the condition's type, or a JSONPath
    const char *value; // its status; of a JSONPath NULL: any value
} condition_t;

// "delete", "create", "condition=Ready[=False]", "jsonpath={.a.b}[=value]".
err_t condition_parse(arena_t *arena, const char *text, condition_t *ret_condition,
                      why_t *why) MUST_USE;
// Of a status or a value: does the object have it? A condition that was made for an older
// generation of the object does not count.
bool condition_is_met(const condition_t *c, const kind_t *k, const ProtobufCMessage *obj);
