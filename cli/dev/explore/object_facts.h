// object_facts - turns an object into a list of paths and values that two runs can compare. Pure.
//
//     spec.containers[].image            nginx
//     spec.containers[name=web].image    nginx
//     status.conditions[Ready].status    True
//     status.podIP                       ADDRESS
//
// What differs between two correct runs is left out or replaced: versions, times, UIDs, addresses,
// the choice of a node, the order of lists, and the messages of conditions.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

#define OBJECT_OLD_GENERATION "OLD" // the value of an observedGeneration that lags behind

typedef struct {
    const char *path, *value;
} object_fact_t;

typedef struct {
    const char *resource; // "pods"
    const char *ns, *name, *generate_name;
    const char *uid, *owner_uid; // "": it has no owner
    bool is_deleting;
    bool is_held; // a finalizer keeps it, and the garbage collector leaves its children alone
    const object_fact_t *facts; // sorted by path and value
    size_t facts_len;
} object_facts_t;

// The values of --ignore: "RESOURCE" or "RESOURCE:PATH". A path also stands for those below it.
typedef struct {
    const char *const *at;
    size_t len;
} object_ignores_t;

// Returns true for a resource whose objects are not compared at all.
bool object_facts_ignore(object_ignores_t ignores, const kind_t *kind);
bool object_facts_ignore_annotations(object_ignores_t ignores, const char *resource);
// The result is in the arena, and shares nothing with the tree.
const object_facts_t *object_facts_of(arena_t *arena, const char *resource, const node_t *object,
                                      object_ignores_t ignores);
bool object_facts_eq(const object_facts_t *a, const object_facts_t *b);
// A value in a list of named elements has a second path, with these names. They may be random.
bool object_path_is_named(const char *path);
