// managed - who owns which field of an object: metadata.managedFields, kept for each write.
//
// A manager is a name, an operation (Apply or Update) and a subresource; for updates also a
// version. An update gives the writer what it changed and takes that from the others. An apply
// gives the writer what its manifest names; a change of what another one owns is a conflict, unless
// it is forced.
//
// An object without managers has none made by updates (they would own a part of it only): the first
// apply gives all that is there to "before-first-apply", as in Kubernetes.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

// The versions of a custom kind that a webhook converts.
typedef struct {
    const scheme_t *scheme;
    // Returns NULL if there is no result. `is_partial`: required fields may be missing.
    const ProtobufCMessage *(*convert)(const void *arg, const kind_t *from, const kind_t *to,
                                       ProtobufCMessage *obj, bool is_partial);
    const void *arg;
} field_versions_t;

typedef struct {
    const kind_t *kind;      // the version that the client uses; objects are of it
    const char *manager;     // "kubectl-create"
    const char *subresource; // "", "status", "scale"
    int64_t now_wall_ms;
    field_versions_t versions; // zero: no webhook converts the kind
} field_writer_t;

// Sets the managedFields of `obj`, which a client made of `old` (NULL: of nothing).
void managed_update(arena_t *arena, const field_writer_t *w, const ProtobufCMessage *old,
                    ProtobufCMessage *obj);
// `wanted` over `live` (NULL: it is made). NULL: *ret_obj is the new object. Else the refusal: no
// such fields, or conflicts with other managers.
Meta__Status *managed_apply(arena_t *arena, const field_writer_t *w, bool force,
                            const ProtobufCMessage *live, node_t *wanted,
                            ProtobufCMessage **ret_obj) MUST_USE;
// Do two objects have the same managers of the same fields, maybe at other times?
bool managed_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b);
