// controller - what a row of controllers.c is, and what its functions may do.
//
// A controller follows kinds, turns changes into keys, and syncs one key at a time: it gathers what
// the caches hold about the key into a view, asks its pure plan, and performs the plan's actions as
// writes. The shell (controllers_actor) does the rest:
//
//   - A key whose writes are under way is not synced again until every outcome is known; then it is
//     synced once more if anything touched it meanwhile.
//   - What a write answered is in the cache before that next sync (read your writes).
//   - A failed write brings the key back with back-off; ERR_DEPOSED ends the actor.
//   - Nothing is synced before this instance leads and its caches have reached the revision of its
//     taking over.
#pragma once
#include "actors/controllers/controllers_actor.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "k8s/discovery_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/scheme.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/client/recorder.h"
#include "runtime/client/workqueue.h"
#include "troupe/pauses.pb-c.h"
#include "troupe/webhook.pb-c.h"

// A kind that a controller follows. There is one cache of a kind for all controllers; it has every
// index that one of them names.
typedef struct {
    const char *group, *version, *kind;
    index_fn indexes[INFORMER_INDEXES_MAX]; // for controller_by
} follow_t;

typedef struct controller controller_t; // one running controller
typedef enum {
    WRITE_GET,
    WRITE_CREATE,
    WRITE_UPDATE,
    WRITE_PATCH,
    WRITE_DELETE,
    WRITE_DELETE_ALL,
    WRITE_LIST,
    WRITE_MEMBERS,
    WRITE_READ,
    WRITE_TRY,
    WRITE_ASK,
} write_verb_t;
typedef struct write {
    uint64_t ask_id;
    controller_t *controller;
    char *key; // the key it was made for
    const kind_t *kind;
    char *namespace_, *name;
    write_verb_t verb;
    size_t bytes;    // WRITE_CREATE: the size of the object
    int64_t deleted; // of a WRITE_DELETE_ALL that worked
} write_t;

// For those that write down what they see of many pods: seventy that become ready within a moment
// are a few writes, not seventy. The first change is written at once.
enum { CONTROLLER_REST_MS = 20 };
typedef struct controller_def {
    const char *name;   // component of its events: "replicaset-controller"
    int64_t rest_ms;    // a key is synced at most once in so long; 0: as often as it changes
    size_t state_size;  // zeroed before start
    size_t memory_size; // what is remembered of each key (controller_memory)
    void (*forget)(void *memory); // frees what it holds; may be NULL
    // The kinds that its syncs rest on, ends with {0}: it runs once all of these caches are filled.
    // Functions below name a kind by its position here.
    const follow_t *follows;
    void (*start)(controller_t *c); // subscribes to what it follows
    // Bring one key to what is wanted. Runs again whenever the key is touched or a write failed.
    void (*sync)(controller_t *c, const char *key);
    // Takes the place of `sync` while the key's object is set aside, and closes what would stay
    // open by an old status. It must not look into the object's spec. May be NULL.
    void (*close)(controller_t *c, const char *key);
    // The outcome of a write, after the cache has learned it. `obj`: what the answer bore, or NULL;
    // of a list the Api__ListReply. failure NULL: it worked. May be NULL.
    void (*outcome)(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure);
    // What the API servers hear of the nodes; NULL: the telling begins or ends
    // (controller_hears_nodes says which), and what was told before counts no more.
    void (*on_ages)(controller_t *c, const Api__NodeAges *ages);
    void (*on_pause)(controller_t *c, const Pauses__Pause *pause); // may be NULL
    void (*on_kinds)(controller_t *c); // the scheme has new kinds; may be NULL
    // Gets each chunk of a stream from controller_open, and its StreamCredit, StreamEnd or Failure.
    void (*on_stream)(controller_t *c, uint64_t id, const ProtobufCMessage *body);
    void (*stop)(controller_t *c);
    // Returns the object of a key that is not its name (key_object.h). May be NULL.
    const record_t *(*object_of)(controller_t *c, const char *key, const kind_t **ret_kind);
} controller_def_t;
extern const controller_def_t *const controller_rows[]; // ends with NULL
// Those of them that Kubernetes runs in kube-apiserver.
extern const controller_def_t *const controller_api_rows[];
// Returns the service account with which Kubernetes' controller writes this kind. "": there is none.
const char *controller_account(const controller_def_t *def, const kind_t *k);

// ---- for a controller's own functions ----------------------------------------------------------
void *controller_state(controller_t *c);
// What is remembered of a key between two syncs; zeroed at first. A sync that finds the key's
// object gone calls controller_forget: every outcome of the key is known by then.
void *controller_memory(controller_t *c, const char *key);
void controller_forget(controller_t *c, const char *key);
bool controller_leads(const controller_t *c); // and is caught up: may it act?
bool controller_hears_nodes(const controller_t *c);
const controllers_args_t *controller_args(const controller_t *c);
actor_t *controller_actor(controller_t *c);
arena_t *controller_arena(controller_t *c);               // the round's
const scheme_t *controller_scheme(const controller_t *c); // all kinds, as of now
informer_t *controller_cache(controller_t *c, size_t what);
const kind_t *controller_kind(const controller_t *c, size_t what);
// Objects by one of the indexes that the controller declared; valid until the next handler.
records_t controller_by(controller_t *c, size_t what, index_fn index, const char *key);
// For controllers that care for every kind: calls back for each followed kind and, as metadata
// alone, for every other kind that can be watched.
typedef void (*any_changed_fn)(void *arg, const kind_t *kind, const record_t *was,
                               const record_t *is);
void controller_follow_all(controller_t *c, any_changed_fn changed, void *arg);
informer_t *controller_informer_of(controller_t *c, const kind_t *kind); // NULL: nobody follows it

// In start: each change of an object of this kind touches its own key.
void controller_touch_each(controller_t *c, size_t what);
// A sync that touches its own key goes on when its writes have ended; with back-off if one fails.
void controller_touch(controller_t *c, const char *key);
void controller_touch_after(controller_t *c, const char *key, int64_t delay_ms);
void controller_touch_record(controller_t *c, const record_t *r); // key: the record's own
// Touches each object of this kind in the namespace. The kind needs index_by_namespace.
void controller_touch_namespace(controller_t *c, size_t what, const char *ns);
// Only inside sync: nothing about the key failed, yet it shall come back with back-off.
void controller_retry(controller_t *c);
// Only inside sync: not again for so long, which may be longer than the controller's `rest_ms`.
void controller_rest(controller_t *c, int64_t rest_ms);

// Writes on behalf of the key being synced. Each has one outcome.
void controller_get(controller_t *c, const kind_t *k, const char *ns, const char *name);
// For what the caches do not have: objects that nothing stores, and contents of custom ones. A
// failure does not bring the key back: `outcome` decides. Selectors may be NULL.
void controller_list(controller_t *c, const kind_t *k, const char *ns, const char *label_selector,
                     const char *field_selector);
// If the first creations of a sync are large, the others are dropped, and the key is synced again.
void controller_create(controller_t *c, const kind_t *k, const ProtobufCMessage *obj);
// A dry run of that. A failure does not bring the key back.
void controller_try_create(controller_t *c, const kind_t *k, const ProtobufCMessage *obj);
void controller_update(controller_t *c, const kind_t *k, const char *subresource,
                       const ProtobufCMessage *obj);
// The object with another status, through its subresource.
void controller_write_status(controller_t *c, size_t what, const ProtobufCMessage *obj,
                             const ProtobufCMessage *status);
void controller_patch(controller_t *c, const kind_t *k, const char *ns, const char *name,
                      const char *subresource, const char *json,
                      int64_t expected_revision); // merge patch
void controller_delete(controller_t *c, const kind_t *k, const char *ns, const char *name,
                       const api_delete_options_t *options);
void controller_delete_all(controller_t *c, const kind_t *k, const char *ns); // DeleteCollection

// A message about members of the store (store.proto), through the API server. Outcome: the
// Store__MemberReply.
void controller_ask_members(controller_t *c, const char *member, const ProtobufCMessage *wish);

// Sends a request to the server of an APIService; it sets `base` and `share`. The outcome has
// `name`, and the Webhook__Answer. A failure does not bring the key back.
void controller_read(controller_t *c, const char *ns, const char *name, Webhook__Read read);

// Sends any request to the API server. The outcome has `name`, and the reply as it is. No cache
// learns from it, and a failure does not bring the key back.
void controller_ask(controller_t *c, const kind_t *k, const char *name,
                    const ProtobufCMessage *request);

// Opens a stream to the API server, at any time. Returns the ask's id, and the id for `on_stream`.
uint64_t controller_open(controller_t *c, const ProtobufCMessage *request, uint64_t *ret_id);

// Inside outcome: reads live what the write was about, for the same key.
void controller_look(controller_t *c, const write_t *w);
void controller_delete_target(controller_t *c, const write_t *w); // the same, but deletes it

void controller_event(controller_t *c, const kind_t *k, const ProtobufCMessage *obj,
                      const char *type, const char *reason, const char *fmt, ...) PRINTF_LIKE(6, 7);

// ---- small things many controllers need ---------------------------------------------------------
bool kind_has_verb(const kind_t *k, const char *verb);
bool object_owners_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b);
bool object_labels_equal(const Meta__ObjectMeta *a, const Meta__ObjectMeta *b);
bool owner_is(const Meta__OwnerReference *ref, const char *group,
              const char *kind); // any version of the group
bool pod_is_ready(const Core__Pod *pod);
int64_t pod_ready_since_ms(const Core__Pod *pod); // wall; 0: not ready
