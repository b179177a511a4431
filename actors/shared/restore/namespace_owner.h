// namespace_owner - tells apart namespaces that have had one name, since each may have had another
// owner. Pure.
#pragma once
#include "actors/shared/restore/restore_object.h"

// A namespace that comes back gets a new UID. This annotation keeps the first one. A copy under
// another name may get another owner, so its value ends in "/NAME".
#define NAMESPACE_FIRST_UID_KEY     "troupe.io/first-uid"
// This one keeps the first creation time, in seconds since 1970. Such a copy does not get it.
#define NAMESPACE_FIRST_CREATED_KEY "troupe.io/first-created"

const char *namespace_owner_id(const ProtobufCMessage *ns);
// Returns the first creation time, in seconds since 1970.
int64_t namespace_owner_first_created_s(const ProtobufCMessage *ns);
// Returns false if one of them is NULL.
bool namespace_owner_is_same(const ProtobufCMessage *a, const ProtobufCMessage *b);
// Returns true if `present` enforces a lower level or version of Pod Security than `former`.
bool namespace_owner_is_weaker(const ProtobufCMessage *present, const ProtobufCMessage *former);
// Returns false for the objects that each new namespace gets.
bool namespace_owner_has_made(const kind_t *kind, const ProtobufCMessage *object);
// Returns true for a RoleBinding with another subject than a service account of its own namespace.
bool namespace_owner_lets_in(const restore_object_t *o);

typedef struct {
    const ProtobufCMessage *ns;
    int64_t deleted_wall_ms; // INT64_MAX: it exists
} namespace_life_t;

// Returns the namespace in which the object was deleted at that time, or NULL if it was an earlier
// one than all of these. `lives` have one name, and the oldest is first. One that has come back
// also stands for its earlier lives, whose copies are erased.
const ProtobufCMessage *namespace_owner_find(const namespace_life_t *lives, size_t len,
                                             const ProtobufCMessage *object, int64_t wall_ms);
