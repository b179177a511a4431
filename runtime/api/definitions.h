// definitions - what follows from a CustomResourceDefinition: whether its names are accepted, and
// the kinds that it adds. Pure.
//
//     definition_t *settled = definition_settle(arena, definition, others, len, now_ms);
//     if (settled) …                                 // its status must be written
//     Api__Kind **kinds = definition_kinds(arena, definition, &len);
//     scheme_set(scheme, group, plural, kinds, len, &more, &why);
#pragma once
#include "k8s/apiextensions_v1.pb-c.h"
#include "runtime/api/kinds.h"
#include "troupe/api.pb-c.h"

typedef Apiextensions__CustomResourceDefinition definition_t;

#define DEFINITION_FINALIZER "customresourcecleanup.apiextensions.k8s.io"

// The condition `type` ("Established"); NULL: there is none.
const Apiextensions__CustomResourceDefinitionCondition *
definition_condition(const definition_t *definition, const char *type);
bool definition_is(const definition_t *definition, const char *type); // its status is True
void definition_set_condition(arena_t *arena, definition_t *definition, const char *type,
                              const char *status, const char *reason, const char *message,
                              int64_t now_wall_ms);
// Names may be used by one definition of a group. Returns a copy with the status that follows from
// the others; NULL: its status is right.
definition_t *definition_settle(arena_t *arena, const definition_t *definition,
                                const definition_t *const *others, size_t len, int64_t now_wall_ms);
// Returns one for each version: a webhook may also name one that is not served. None before the
// definition is established.
Api__Kind **definition_kinds(arena_t *arena, const definition_t *definition, size_t *ret_len);
// Newest first: v2, v1, v1beta2, v1alpha1, then others by name.
int version_order(const char *a, const char *b);
