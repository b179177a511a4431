// cel_authorizer - the variable `authorizer` of admission policies and match conditions.
//
//     authorizer.group('apps').resource('deployments').namespace('a').check('create').allowed()
//     authorizer.serviceAccount('a', 'robot').path('/metrics').check('get').allowed()
//     authorizer.requestResource.check('approve').allowed()
#pragma once
#include "runtime/api/cel/cel.h"

typedef struct {
    const char *account_ns, *account; // NULL: the user of the request
    const char *path;                 // NULL: the question is about a resource
    const char *group, *resource, *subresource, *ns, *name;
    const char *verb;
} cel_access_t;

typedef struct {
    // Returns whether the access is allowed, and may set *ret_reason, which is "" before.
    bool (*allows)(const void *arg, const cel_access_t *access, const char **ret_reason);
    const void *arg;
    cel_access_t request; // for `authorizer.requestResource`
} cel_authorizer_t;

cel_value_t cel_of_authorizer(arena_t *arena, const cel_authorizer_t *authorizer); // copies it
