// decide - a decision in progress, and the library that the stages (write/stages.h) and the
// admission plugins share. Pure.
//
// A stage or plugin goes on (true), or says in d->out how the request ends. It may also end in
// calls: questions to the store or to a webhook. The shell asks them and decides again from the
// beginning with the answers (world->answers). The same input gives the same bytes, so the request
// arrives at that stage again and goes on.
#pragma once
#include "actors/apiserver/decision/request.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/api/apply/managed.h"
#include "runtime/api/custom.h"

typedef enum {
    CHANGE_CREATE,
    CHANGE_UPDATE, // of the object, or of its scale
    CHANGE_STATUS,
    CHANGE_FINALIZE,
    CHANGE_DELETE, // or eviction
    CHANGE_BIND,
    CHANGE_CONNECT, // nothing changes: d->obj are the options of an exec or a proxy
} change_kind_t;

// Another object that is changed in the same transaction: a quota that is charged, a disruption
// budget that is used.
typedef struct {
    const kind_t *kind;
    ProtobufCMessage *obj; // with the resourceVersion that it was decided on
} also_t;

typedef struct conversions conversions_t;
typedef struct deciding deciding_t;

struct deciding {
    arena_t *arena;
    const request_t *r;
    const present_t *present;
    const world_t *world;
    rng_t rng;
    decision_t *out;
    // From decode on. Objects are of the stored version.
    change_kind_t change;
    ProtobufCMessage *obj; // as it is to be; the one to be deleted
    ProtobufCMessage *old; // as it is; NULL: it is made
    const Api__Delete *options;
    bool is_named; // mutating admission is over: the name of a new object is final
    bool is_valid; // the kind's validation is over
    // Set while webhooks and policies check a body that is not stored, such as a Scale or an
    // Eviction: the kind of obj and old (admission/bodies.h). Else NULL.
    const kind_t *body_kind;
    warnings_t warnings;            // of the kind and of plugins (warnings_add)
    warnings_t *annotations;        // for the audit log (decide_annotate); NULL: none are wanted
    const Meta__ObjectMeta *owners; // its managedFields are what the object gets; NULL: it has them
    also_t *also;
    size_t also_len;
    conversions_t *conversions; // that webhooks have to make
    // The last result of decide_defaults for a custom object. A change makes a new text.
    const kind_t *defaulted_kind;
    const char *defaulted_content;
    node_t *defaulted_tree; // NULL: the kind has no schema, or validation has used it
};

// Calls work(arg), which fills `out`. If it needs more than the user's budget, `out` is a refusal.
void decide_within_budget(arena_t *arena, const identity_t *who, void (*work)(void *arg), void *arg,
                          decision_t *out);

// ---- owners of fields (managed_fields.c) -------------------------------------------------------
field_writer_t own_writer(deciding_t *d, const kind_t *k); // the manager of this request
// Which managers own which fields after this write: `asked` is what the client made of `old` (NULL:
// of nothing), in the version of `k`.
void own_update(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                ProtobufCMessage *asked);
void own_prepared(deciding_t *d); // puts them into d->obj, after the kind has prepared it
bool own_same(deciding_t *d);     // does d->obj equal d->old, but for the times of its managers?

// ---- outcomes: each returns false, so that a stage can end with it -------------------------------
bool decide_fail(deciding_t *d, Meta__Status *status);
bool decide_fail_err(deciding_t *d, err_t err, const char *why);
bool decide_reply(deciding_t *d, ProtobufCMessage *obj, Api__Outcome outcome);
bool decide_not_found(deciding_t *d);
// Adds an annotation to the request's events in the audit log.
void decide_annotate(const deciding_t *d, const char *prefix, const char *key, const char *value);
// The answer to this call. NULL: it must be asked first, the stage ends.
const answer_t *decide_call(deciding_t *d, const call_t *call);

// The kind whose rules apply: each version of a custom kind has its own subresources and schema.
// Where a webhook converts between them, the object has the content of the stored one.
static inline const kind_t *decide_kind(const request_t *r) {
    return kind_is_custom(r->asked) && !custom_conversion(r->asked) ? r->asked : r->stored;
}

// Returns the kind that prepares a write. One version may have /status while another has not.
static inline const kind_t *decide_strategy(const request_t *r) {
    return kind_is_custom(r->asked) ? r->asked : r->stored;
}

// Returns the version in which /scale reads and writes the object.
static inline const kind_t *decide_scaled_kind(const request_t *r) {
    return decide_kind(r)->scale ? decide_kind(r) : r->asked;
}

// ---- steps --------------------------------------------------------------------------------------
// The body of the kind, unpacked; NULL: refused.
ProtobufCMessage *decide_unpack(deciding_t *d, const kind_t *k, ProtobufCBinaryData body);
void decide_defaults(deciding_t *d, const kind_t *k, ProtobufCMessage *obj);
// Defaults of the asked version, conversion, defaults of the stored one.
ProtobufCMessage *decide_to_stored(deciding_t *d, ProtobufCMessage *asked);
ProtobufCMessage *decide_version_to_stored(deciding_t *d, const kind_t *k, ProtobufCMessage *given);
// What the client sent, with all that was filled in for it: `obj` is the same in the stored
// version.
ProtobufCMessage *decide_completed(const deciding_t *d, ProtobufCMessage *asked,
                                   const ProtobufCMessage *obj);
// Addresses of a service, nothing for others; false: refused.
bool decide_allocate(deciding_t *d, alloc_plan_t *ret_plan);
const char *decide_uuid(deciding_t *d); // a new one
// `base` with five random letters behind it, as Kubernetes generates names.
const char *decide_name(arena_t *arena, const char *base, uint64_t dice);

// ---- versions of custom kinds (decide_convert.c) ------------------------------------------------
conversions_t *conversions_new(arena_t *arena);
// The object, whose content is of the version `from`, in the version `to`. While a webhook has not
// answered, or if it failed: the object as it is, and the decision becomes a call, or a refusal.
ProtobufCMessage *decide_convert(const deciding_t *d, const char *from, const kind_t *to,
                                 ProtobufCMessage *obj);
// The same, but returns NULL while there is no answer, and after a failure, which refuses nothing.
ProtobufCMessage *decide_try_convert(const deciding_t *d, const char *from, const kind_t *to,
                                     ProtobufCMessage *obj);
// Returns a result of decide_find or decide_list as it is served in the version `k`. NULL as above.
const ProtobufCMessage *decide_served(const deciding_t *d, const kind_t *k,
                                      const ProtobufCMessage *found);
// Converts an object of the stored version to decide_scaled_kind.
ProtobufCMessage *decide_scaled(const deciding_t *d, ProtobufCMessage *obj);
// request_answer, for an object in the stored version that is not written yet.
const ProtobufCMessage *decide_answer(const deciding_t *d, ProtobufCMessage *obj,
                                      const kind_t **ret_kind);
// Before the first stage: d->present is the present state as the definition wants it now.
void convert_present(deciding_t *d, const present_t *present, present_t *ret);
void convert_decision(deciding_t *d); // behind the last one

// ---- other objects ------------------------------------------------------------------------------
const void *decide_find(const deciding_t *d, const kind_t *k, const char *ns, const char *name);
found_t decide_list(const deciding_t *d, const kind_t *k, const char *ns);
// Changes the status of another object, too.
void decide_also(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                 ProtobufCMessage *obj);

// ---- transactions (transaction.c) ---------------------------------------------------------------
// Write d->obj over the present state (or where there is none), or remove it; taking and giving
// back addresses. A dry run replies instead.
void decide_put(deciding_t *d, Api__Outcome outcome, const alloc_plan_t *allocs);
void decide_remove(deciding_t *d);

// ---- messages by reflection ---------------------------------------------------------------------
// Where field `name` (a message) of `obj` is; NULL: it has none.
ProtobufCMessage **object_slot(ProtobufCMessage *obj, const char *name);
// A copy of the topmost struct only; the parts are shared.
void *object_shallow(arena_t *arena, const ProtobufCMessage *obj);

// ---- scale (scale.c) ----------------------------------------------------------------------------
ProtobufCMessage *scale_of(arena_t *arena, const kind_t *stored, const ProtobufCMessage *obj);
// False: what should hold the field of a custom object is no map.
bool scale_set(arena_t *arena, const kind_t *stored, ProtobufCMessage *obj,
               int32_t replicas) MUST_USE;
