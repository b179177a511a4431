// namespace_served - the requests that empty a namespace in the servers of APIServices. Pure.
//
//     GET a version of a group ─► GET each kind in the namespace, in pages ─► DELETE each object
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/vec.h"

typedef enum { SERVED_DISCOVER, SERVED_LIST, SERVED_DELETE } served_step_t;
typedef struct {
    served_step_t step;
    const char *group, *version, *path; // as in Webhook__Read
    const char *collection;             // SERVED_LIST: the path without its query
} served_call_t;

// One pass through a namespace. All zero: a new one.
typedef struct {
    arena_t arena;
    VEC(served_call_t) calls; // each answer may add some
    size_t sent;              // so many of them
    int64_t found;            // objects that were still there, and requests that failed
    const char *failure;      // the first one; NULL: none
    const char *rest;         // the first kind that has objects: "PLURAL.GROUP"; NULL: none
} served_pass_t;

void served_pass_done(served_pass_t *pass);
// Does nothing for a group that only has metrics.
void served_pass_add(served_pass_t *pass, const char *group, const char *version);
// `at` is an index of `calls`.
void served_pass_answer(served_pass_t *pass, const char *namespace_name, size_t at, int code,
                        bytes_t body);
void served_pass_fail(served_pass_t *pass, size_t at, const char *why);
