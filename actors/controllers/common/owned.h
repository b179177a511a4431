// owned - objects that belong to another one: which of them a controller claims, and the pods that
// it makes. Pure; for the plans of ReplicaSets, Deployments and every later kind that owns objects.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/selector.h"
#include "runtime/base/arena.h"

typedef enum {
    CLAIM_NONE, // another's, not selected, or left as it is because one of the two is being deleted
    CLAIM_OWN,  // has this owner and is selected
    CLAIM_ADOPT,   // has no controller and is selected
    CLAIM_RELEASE, // has this owner and is not selected any more
} claim_t;
// What Kubernetes' ControllerRefManager does with this object. `is_own`: the index of controllers
// has it under this owner, so its references need not be read.
claim_t claim_of(const ProtobufCMessage *owner, const selector_t *selector,
                 const ProtobufCMessage *object, bool is_own);

// A reference that makes `owner` the controller. Strings are the owner's.
Meta__OwnerReference *controller_reference(arena_t *arena, const char *api_version,
                                           const char *kind, const Meta__ObjectMeta *owner);

// The pod of a template, with its labels, annotations and finalizers. Shares memory with both.
Core__Pod *pod_from_template(arena_t *arena, const Core__PodTemplateSpec *template,
                             const Meta__ObjectMeta *owner, Meta__OwnerReference *reference,
                             const char *name);
// Returns true if a plan has taken so much of the arena since it had `used_before` bytes that the
// next sync should make the further objects.
static inline bool owned_plan_is_full(const arena_t *arena, size_t used_before) {
    enum { PLAN_MAX_BYTES = 8 << 20 };
    return arena->used - used_before > PLAN_MAX_BYTES;
}
// Names of generated objects: "base-" and five letters or digits that make no words.
const char *generated_name(arena_t *arena, const char *base, uint64_t *seed);
// Returns "BASE-HASH". The base is cut if the name would be too long.
const char *hashed_name(arena_t *arena, const char *base, const char *hash);
// Adds new collisions to the count of a status, which a client may have set to any number.
static inline int32_t collisions_sum(int32_t counted, int32_t more) {
    return counted > INT32_MAX - more ? INT32_MAX : counted + more;
}
// The part of a name that stands for a template: FNV-32a of its packed form and of the number of
// names that turned out to be taken.
const char *template_hash(arena_t *arena, const Core__PodTemplateSpec *template,
                          int32_t collisions);
