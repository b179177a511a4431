// request - one request of a client, from its message to the transaction that carries it out.
//
//     authenticate ──► authorize ──► present state ──► request_decide ──► REPLY, FAIL
//                                         ▲                  │
//                                         │ the race was lost├──► WRITE
//                                         │                  │
//                                         └──────────────────┴──► CALL (with the answers), RENAME
//
// Deciding is pure: the whole present in, one decision out (write/stages.h); the same request
// on the same present with the same random numbers gives the same bytes. The cached state is good
// enough to write on, because the transaction compares its revision. It is not good enough to
// refuse on, or to find nothing to do: the decision is then to read the store's state first.
#pragma once
#include "actors/apiserver/auth/rights.h"
#include "actors/apiserver/auth/tokens.h"
#include "actors/apiserver/decision/allocs.h"
#include "runtime/api/scheme.h"
#include "runtime/base/text.h"
#include "troupe/api.pb-c.h"
#include "troupe/apply.pb-c.h"
#include "troupe/store.pb-c.h"

enum { REQUEST_ATTEMPTS_MAX = 5 + 8 }; // generated names that were taken

typedef enum { VERB_GET, VERB_CREATE, VERB_UPDATE, VERB_PATCH, VERB_APPLY, VERB_DELETE } verb_t;

// A new object has `name`, or else a generated name that begins with `prefix`. Neither is NULL.
typedef struct {
    const char *name, *prefix;
} new_name_t;

// What is asked. Everything borrowed from the unpacked message, or in the arena.
typedef struct {
    verb_t verb;
    const kind_t *asked, *stored;
    const char *ns, *name, *sub; // "" where not given, never NULL
    union {
        const Api__Create *create;
        const Api__Update *update;
        const Api__Patch *patch;
        const Apply__Manifest *apply; // server-side apply
        const Api__Delete *delete_;
    };
    ProtobufCMessage *made; // what a create bears, once request_name has read it
    const char *sent_name;  // the name in `made` before admission; "": none
    new_name_t naming;      // `name` follows from it
    identity_t who;
    const char *account;          // see Api__Resource; NULL or "": none
    const Api__SentOptions *sent; // NULL: the request is not from the gateway
    const char *evicted_uid;      // the first write of this pod's eviction is done; NULL: it is not
    // Of an update or apply that may make what is missing: why this user may not; NULL: it may.
    Meta__Status *no_creation;
    bool dry_run;
    bool is_first;     // the server writes one of its first objects
    size_t read_bytes; // that the unpacked request takes; they count in its budget
    bool is_large;     // so large that reading the store costs less than deciding twice
    bool via_bindings; // a create of pods/binding that came as one of the resource "bindings"
    uint64_t seed;     // dice: uid, generated name, drawn addresses
    unsigned attempt;  // from 0
} request_t;

// What stands in the store under the request's name.
typedef struct {
    bool exists;
    bool is_fresh;         // read from the store after the request came
    ProtobufCMessage *obj; // stored version, with its resourceVersion
    int64_t revision;      // of the object; of a missing one: as of which it is known to be missing
    const char *version;   // of a custom object's content; NULL: the stored one
    bool is_outdated;      // it would be written in another way now: no update of it is in vain
    bool conforms; // a custom object is known to have just the fields and defaults of its schema
} present_t;

typedef struct {
    bool exists, is_terminating;
    int64_t revision;
    char uid[sizeof "00000000-0000-0000-0000-000000000000"];
} namespace_state_t;
namespace_state_t namespace_state_of(const ProtobufCMessage *ns, int64_t revision);

// A question to another actor that must be answered before the request can be decided.
typedef struct {
    const char *name; // of its answer
    const char *to;
    const ProtobufCMessage *request;
} call_t;
// The shell asks the store these itself, for all requests that need it: the answer to the first is
// the present state, that to the second a LeaseReply.
#define CALL_STATE       "state"
#define CALL_EVENT_LEASE "event lease"
// Any number of these at once, of the actor beside the API server that connects to webhooks.
#define CALL_WEBHOOK     "webhook "

typedef struct {
    const char *name; // of its call
    err_t err;        // no answer came: the reason is `why`
    const char *why;
    const ProtobufCMessage *reply;
} answer_t;

typedef struct admission_plugin admission_plugin_t;

typedef struct {
    const ProtobufCMessage *const *at;
    size_t len;
} found_t;
enum { FOUND_PODS_MAX = 3000 }; // further pods of a list are counted, but NULL

typedef struct {
    int64_t now_wall_ms;
    namespace_state_t ns; // the request's namespace
    const allocs_t *allocs;
    int64_t allocs_revision; // `allocs` has every change up to it
    alloc_ranges_t ranges;
    int64_t not_ready_toleration_s, unreachable_toleration_s;
    int64_t event_ttl_ms;
    bool keeps_deleted; // a deletion writes a copy (deleted.h)
    struct {
        size_t all_bytes, namespace_bytes;
    } events;                          // in the cache; set only for a request about an Event
    const scheme_t *scheme;            // NULL: the compiled kinds
    const admission_plugin_t *plugins; // admission.h; NULL: none
    uint64_t switched_plugins;         // by index of `plugins`: its default is reversed
    const rights_t *rights;            // NULL: nothing is checked against them any more
    const tokens_t *tokens;            // of service accounts; NULL: none
    const answer_t *answers;           // to the calls of earlier decisions on this request
    size_t answers_len;
    // Objects of the stored version that admission looks up; `ns` "": of the cluster. NULL: none.
    const ProtobufCMessage *(*find)(void *arg, const kind_t *k, const char *ns, const char *name);
    found_t (*list)(void *arg, const kind_t *k, const char *ns);
    // Returns the objects of all namespaces that contain `text`. It unpacks no others.
    found_t (*list_mentioning)(void *arg, const kind_t *k, const char *text);
    // Returns a custom object that was found, as it is served in the version `k`. NULL: a webhook
    // must convert it from *ret_version, and `keep_served` caches the result. Both may be NULL.
    const ProtobufCMessage *(*served)(void *arg, const kind_t *k, const ProtobufCMessage *found,
                                      const char **ret_version);
    void (*keep_served)(void *arg, const kind_t *k, const ProtobufCMessage *converted);
    void *lookup_arg;
} world_t;

typedef enum {
    DECISION_FAIL,   // status
    DECISION_REPLY,  // obj as it stands (dry run: as it would stand)
    DECISION_WRITE,  // txn; when it succeeds: obj is what `value` holds
    DECISION_CALL,   // calls: ask them, all at once, and decide again with the answers
    DECISION_RENAME, // admission has named the new object: request_rename, and decide again
} decision_kind_t;

typedef struct {
    decision_kind_t kind;
    Meta__Status *status;
    ProtobufCMessage *obj;    // stored version
    ProtobufCMessage *answer; // WRITE: what the client gets, where a webhook made it; NULL: obj
    int64_t revision;         // REPLY: of obj; WRITE: of the object that is written over or removed
    Api__Outcome outcome;
    Store__TxnRequest *txn; // fence not yet filled in
    blob_t *value;          // *owned*: obj in stored form; the txn borrows its bytes
    Store__Op *copy;        // WRITE: keeps the deleted object; not in the txn yet; NULL: none
    bool changes_others;    // WRITE: changes other objects, too, as a quota that is charged
    bool removes_next;      // WRITE: the txn only marks the object; request_removal follows
    bool evicts_next;       // WRITE: the txn sets a condition; decide again with `evicted_uid`
    bool conforms;          // WRITE: as in present_t
    const call_t *calls;
    size_t calls_len;
    new_name_t naming;   // RENAME
    warnings_t warnings; // REPLY, WRITE: what the answer tells besides
} decision_t;

// The user of a request: the peer, or the client that the request names. NULL: `ret` is filled.
Meta__Status *request_authenticate(arena_t *arena, const rights_t *rights, const char *from,
                                   const char *principal, const ProtobufCMessage *body,
                                   identity_t *ret);
// Which object is the request about? Refusals that need no state: unknown resource, verb or
// subresource; rights. NULL: `ret` is filled, else the Status to fail with. `rights` is NULL for
// a deletion that is part of an authorized DeleteCollection.
Meta__Status *request_read(arena_t *arena, const scheme_t *scheme, const rights_t *rights,
                           const identity_t *who, const ProtobufCMessage *body, request_t *ret);
// Finds the kind of a list or watch and checks the rights. `field_selector` may be NULL.
Meta__Status *request_resource(arena_t *arena, const scheme_t *scheme, const rights_t *rights,
                               const identity_t *who, const char *verb,
                               const Api__Resource *resource, const char *field_selector,
                               const kind_t **ret_kind);
// The name under which to look: the asked one, or the one that a create generates in this attempt.
// Resolves r->name. NULL, or the Status (a body that cannot be read).
Meta__Status *request_name(arena_t *arena, request_t *r);
void request_rename(arena_t *arena, request_t *r, new_name_t naming);
bool request_may_create(const request_t *r); // the state of its namespace matters
// Reads what the store holds under that name, then the namespace, if one may be needed.
Store__TxnRequest *request_state(arena_t *arena, const request_t *r);
// Deletes the object that existed at this revision, but no later one of its name. It may be
// repeated.
Store__TxnRequest *request_removal(arena_t *arena, const request_t *r, int64_t revision);

// One line, for the log and for tests: "write CONFIGURED if /registry/pods/default/x at 7: put …".
void decision_print(const decision_t *d, text_t *out);

// The object as the client gets it: `obj` (stored version) in the asked version, or its Scale.
const ProtobufCMessage *request_answer(arena_t *arena, const request_t *r, ProtobufCMessage *obj,
                                       const kind_t **ret_kind);
