// decide - a request's way from its message to its transaction, in stages. Private to decide*.c,
// admission.c and scale.c.
//
//     decode ──► mutate ──► default ──► validate ──► admit ──► commit
//     d->obj     plugins    defaults    the kind's   plugins   the transaction
//                           again       rules
//
// Each stage is a pure function that goes on (true), or says in d->out how the request ends. It may
// also end in calls: questions to others, of the store or of a webhook. The shell asks them and
// decides again from the beginning with the answers (world->answers); the same input gives the same
// bytes, so the request arrives at that stage again and goes on.
#pragma once
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/cache/keys.h"
#include "actors/apiserver/decision/request.h"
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
    warnings_t warnings;            // of the kind and of plugins (warnings_add)
    const Meta__ObjectMeta *owners; // its managedFields are what the object gets; NULL: it has them
    also_t *also;
    size_t also_len;
    conversions_t *conversions; // that webhooks have to make
};

// ---- decode: true, d->change, d->obj and d->old are set -----------------------------------------
bool decode_create(deciding_t *d);
// From an object of the asked version; a PUT or an apply may create one, too.
bool decode_new(deciding_t *d, ProtobufCMessage *asked);
// From one of the asked version that is to replace the present one. (`is_owned`: its managedFields
// are as they are to be.)
bool decode_over(deciding_t *d, ProtobufCMessage *wanted, bool is_owned);
bool decode_check_names(deciding_t *d, const Meta__ObjectMeta *meta);
bool decode_update(deciding_t *d);
bool decode_patch(deciding_t *d);
bool decode_delete(deciding_t *d);
// Of `obj`, a copy of the present object that may be changed, too.
bool decode_deletion(deciding_t *d, ProtobufCMessage *obj, const Api__Delete *options);
bool decode_eviction(deciding_t *d);
bool decode_binding(deciding_t *d);

// ---- owners of fields (managed_fields.c) -------------------------------------------------------
// Which managers own which fields after this write: `asked` is what the client made of `old` (NULL:
// of nothing), in the version of `k`.
void own_update(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                ProtobufCMessage *asked);
// The server itself has changed the status of another object.
void own_status_change(deciding_t *d, const kind_t *k, const ProtobufCMessage *old,
                       ProtobufCMessage *obj);
void own_prepared(deciding_t *d); // puts them into d->obj, after the kind has prepared it
bool own_same(deciding_t *d);     // does d->obj equal d->old, but for the times of its managers?
bool decode_apply(deciding_t *d); // server-side apply

// ---- default: what only the server says ---------------------------------------------------------
void prepare_create(deciding_t *d);
void prepare_update(deciding_t *d);
void prepare_status(deciding_t *d);
void fill_server_fields(deciding_t *d); // server_fields.c: the asking user, times of changes

// ---- commit: each fills d->out ------------------------------------------------------------------
void commit_create(deciding_t *d);
void commit_update(deciding_t *d);
void commit_delete(deciding_t *d);

// ---- outcomes: each returns false, so that a stage can end with it -------------------------------
bool decide_fail(deciding_t *d, Meta__Status *status);
bool decide_fail_err(deciding_t *d, err_t err, const char *why);
bool decide_reply(deciding_t *d, ProtobufCMessage *obj, Api__Outcome outcome);
bool decide_not_found(deciding_t *d);
// The answer to this call. NULL: it must be asked first, the stage ends.
const answer_t *decide_call(deciding_t *d, const call_t *call);

// The kind whose rules apply: each version of a custom kind has its own subresources and schema.
// Where a webhook converts between them, the object has the content of the stored one.
static inline const kind_t *decide_kind(const request_t *r) {
    return kind_is_custom(r->asked) && !custom_conversion(r->asked) ? r->asked : r->stored;
}

// ---- steps --------------------------------------------------------------------------------------
// The body of the kind, unpacked; NULL: refused.
ProtobufCMessage *decide_unpack(deciding_t *d, const kind_t *k, ProtobufCBinaryData body);
void decide_defaults(deciding_t *d, const kind_t *k, ProtobufCMessage *obj);
// Defaults of the asked version, conversion, defaults of the stored one.
ProtobufCMessage *decide_to_stored(deciding_t *d, ProtobufCMessage *asked);
// What the client sent, with all that was filled in for it: `obj` is the same in the stored
// version.
ProtobufCMessage *decide_completed(const deciding_t *d, ProtobufCMessage *asked,
                                   const ProtobufCMessage *obj);
// Addresses of a service, nothing for others; false: refused.
bool decide_allocate(deciding_t *d, alloc_plan_t *ret_plan);
const char *decide_uuid(deciding_t *d); // a new one
// `base` with five random letters behind it, as Kubernetes generates names.
const char *decide_name(arena_t *arena, const char *base, uint64_t dice);
void decide_set_deletion(deciding_t *d, ProtobufCMessage *obj, int64_t grace_s);
// A condition with status True. Changes copies: the present state may be shared with `pod`.
void decide_set_condition(deciding_t *d, Core__Pod *pod, const char *type, const char *reason,
                          const char *message);

// ---- versions of custom kinds (decide_convert.c) ------------------------------------------------
conversions_t *conversions_new(arena_t *arena);
// The object, whose content is of the version `from`, in the version `to`. While a webhook has not
// answered, or if it failed: the object as it is, and the decision becomes a call, or a refusal.
ProtobufCMessage *decide_convert(const deciding_t *d, const char *from, const kind_t *to,
                                 ProtobufCMessage *obj);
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
