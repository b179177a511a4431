// group_versions - the groups and versions of the API in the order in which clients are told them:
// those of this cluster's kinds, and those that other API servers answer. Pure.
#pragma once
#include "runtime/api/scheme.h"

// What an APIService says, and what its server has answered.
typedef struct {
    const char *group, *version;
    int32_t group_priority, version_priority; // a higher one stands first
    bool is_external;                         // another API server answers
    // Of an external one:
    bool is_current;       // its server answers
    const char *resources; // a JSON list, as in aggregated discovery; NULL: none
    const char *openapi;   // the path of its OpenAPI 3 document; NULL: none
    const char *schemas;   // of its kinds, as openapi_external_read has them; NULL: none
} registered_version_t;

typedef struct {
    const char *group, *version;
    int32_t group_priority, version_priority;
    const registered_version_t *external; // NULL: this cluster's kinds
} group_version_t;
// By priority, then by name, as Kubernetes orders them. Versions of a group stand together, the
// preferred one first.
typedef struct {
    group_version_t *at;
    size_t len;
} group_versions_t;

// An external version is listed instead of this cluster's of the same name. Everything is borrowed.
group_versions_t group_versions_list(arena_t *arena, const scheme_t *s,
                                     const registered_version_t *registered, size_t len);
// The first version of a group; `list->len`: there is no such group.
size_t group_versions_find(const group_versions_t *list, const char *group);
bool group_versions_is_first(const group_versions_t *list, size_t at); // of its group
// Drops the versions that Kubernetes has removed. Clients of the older form of discovery, such as
// kopf, give up on a resource that two groups have. kubectl reads the aggregated form.
void group_versions_drop_removed(group_versions_t *list);
