// flow_schemas - matches requests against FlowSchemas, by Kubernetes' rules. Pure.
#pragma once
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/base/arena.h"

// Texts are never NULL.
typedef struct {
    const char *user, *const *groups; // `groups` ends with NULL
    const char *verb;
    const char *path; // set for a request without a resource; else ""
    const char *group, *plural, *sub, *ns;
} flow_request_t;

bool flow_schema_matches(const Flowcontrol__FlowSchema *schema, const flow_request_t *request);
// Returns the name of the request's flow. The requests of one flow wait in one queue.
const char *flow_schema_flow(arena_t *arena, const Flowcontrol__FlowSchema *schema,
                             const flow_request_t *request);
// Returns a negative number if `a` is tried before `b`.
int flow_schema_compare(const Flowcontrol__FlowSchema *a, const Flowcontrol__FlowSchema *b);
