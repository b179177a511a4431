// state_plan - decides which writes turn the keys of a running store into saved ones. Pure.
//
// Clients see these writes as ordinary watch events.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/store.pb-c.h"

typedef struct {
    Store__KeyValue **at; // sorted by key
    size_t len;
} state_keys_t;

// One after the other: API servers know a custom object only while its definition exists.
typedef enum {
    STATE_DELETE_OBJECTS,
    STATE_DELETE_DEFINITIONS,
    STATE_PUT_DEFINITIONS,
    STATE_PUT_OBJECTS,
    STATE_STEPS,
} state_step_t;

typedef struct {
    struct {
        Store__Op **at;
        size_t len;
    } steps[STATE_STEPS];
    size_t len; // of all steps
} state_plan_t;

// An object with another UID is deleted before the saved one is written. Events are deleted and not
// put back, because their leases have ended. What describes the running processes stays as it is:
// epochs, the leases of nodes and the certificates of the API.
state_plan_t state_plan(arena_t *arena, state_keys_t present, state_keys_t saved);
// Returns false for a value that cannot be put back: it is encrypted.
bool state_is_readable(const Store__KeyValue *kv);
