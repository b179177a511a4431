// informer - follows one kind of objects by one watch, and keeps what it saw as immutable records.
//
// Embedded in an actor: its own view of the kind, with a cursor of its own. A `shared` one is fed
// by the informers of its process where there are such (informers_actor.h): then the watch and the
// records are the process's, and only the view is the actor's. Otherwise it watches by itself.
//
// Any number of subscribers see each change once, in order. The stream starts with the present
// objects, ends its start with a mark (synced), goes on with changes. A lost stream resumes at the
// informer's revision with back-off and jitter, at whichever API server answers; a revision that no
// server has any more (ERR_EXPIRED) starts anew, and what is gone by then is told as deleted.
// Such a listing replaces the cache: after a restore, a change can lead to a lower revision.
//
//     actor's rows                         actor's code
//     WatchEvents, StreamEnd, Failure ──►  if (informers_handle(&self->informers, me, msg, body))
//     return; on_timer(tag)                   ──►  if (informers_timer(&self->informers, me, tag))
//     return;
//
// Callbacks run inside the handler: they change the actor's state (mark a key as dirty) and nothing
// else; settle acts. So a view is frozen for the round.
//
// Read your writes: the answer to a write goes to informer_learn. The cache then holds what the
// actor itself wrote, and older events of the watch do not undo it. informer_revision says up to
// where the watch has come.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/client/record.h"
#include "troupe/api.pb-c.h"

// An index gives each object 0 … INDEX_KEYS_MAX keys; objects are then found by key.
enum { INDEX_KEYS_MAX = 16, INFORMER_INDEXES_MAX = 6 };
typedef size_t (*index_fn)(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]);
size_t index_by_namespace(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]);
size_t index_by_controller_uid(const ProtobufCMessage *object,
                               const char *ret_keys[INDEX_KEYS_MAX]); // "" if none
size_t index_by_pod_node(const ProtobufCMessage *object,
                         const char *ret_keys[INDEX_KEYS_MAX]); // pods: spec.nodeName, "" if none
size_t index_by_service_name(
    const ProtobufCMessage *object,
    const char *ret_keys[INDEX_KEYS_MAX]); // "ns/svc" of label kubernetes.io/service-name

typedef struct {
    const kind_t *kind;
    const char *namespace_;                 // NULL or "": all
    const char *label_selector;             // NULL or "": all
    const char *field_selector;             // "spec.nodeName=node-1"
    uint64_t tag;                           // of its stream and its timer: its own within the actor
    index_fn indexes[INFORMER_INDEXES_MAX]; // informer_by names them by position; ends with NULL
    // What of an object is worth keeping (memory); NULL: all. The result may share parts with obj.
    // Records that the process shares are whole.
    record_form_fn slim;
    bool shared;      // others of this process may follow the same
    bool keeps_newer; // a restore does not set an object back; only its next change counts
} informer_spec_t; // strings borrowed for the informer's life

typedef struct informer informer_t;
informer_t *informer_new(const informer_spec_t *spec) MUST_USE;
void informer_destroy(informer_t **inf); // the stream ends with the actor, or informer_stop
// `was` NULL: added; `is` NULL: deleted (or no longer selected). Both borrowed; ref to keep.
typedef void (*informer_changed_fn)(void *arg, const record_t *was, const record_t *is);
void informer_subscribe(informer_t *inf, informer_changed_fn changed, void *arg);
// The same, also for objects that are set aside (runtime/api/suspect.h). It is for a subscriber
// that would delete or open something if it missed an object, or that counts objects. A crash in it
// is blamed on no object, unless it sets a mark of its own.
void informer_subscribe_to_all(informer_t *inf, informer_changed_fn changed, void *arg);
// Calls back only for the changes that informer_subscribe leaves out. `is` is never NULL, and the
// callback must not look into its object.
void informer_subscribe_to_set_aside(informer_t *inf, informer_changed_fn changed, void *arg);
void informer_start(informer_t *inf, actor_t *me); // opens the watch
// Watches anew where it is, and hears how far the store is now: for a cache that must reach a
// revision of which its kind, being idle, hears only by the next mark.
void informer_refresh(informer_t *inf, actor_t *me);
// Goes on with another version of its custom kind. The records stay.
void informer_change_kind(informer_t *inf, actor_t *me, const kind_t *kind);
void informer_stop(informer_t *inf, actor_t *me); // closes it; the records stay
// True: it was this informer's message (or timer).
bool informer_handle(informer_t *inf, actor_t *me, const message_t *msg, const void *body);
bool informer_timer(informer_t *inf, actor_t *me, uint64_t tag);

// ---- questions ---------------------------------------------------------------------------------
const kind_t *informer_kind(const informer_t *inf);
bool informer_is_synced(const informer_t *inf);    // has once seen everything
bool informer_is_refused(const informer_t *inf);   // has not, since no server lets it
int64_t informer_revision(const informer_t *inf);  // has seen everything up to here
int64_t informer_gone_at(const informer_t *inf);   // inside a callback with `is` NULL: since when
uint64_t informer_listings(const informer_t *inf); // begun so far
// What there is comes (again): until it is whole, the records are a mixture of old and new.
bool informer_is_listing(const informer_t *inf);
bool informer_is_fresh(const informer_t *inf);     // has been told all since it was last refreshed
const record_t *informer_get(const informer_t *inf, const char *ns, const char *name);
const record_t *informer_get_key(const informer_t *inf, const char *key);
size_t informer_len(const informer_t *inf);
records_t informer_all(informer_t *inf); // sorted by key; valid until the next handler
records_t informer_by(informer_t *inf, size_t index, const char *key); // the same, of one index key

// ---- own writes
// ----------------------------------------------------------------------------------- The answer to
// a write of this kind: newer than what the watch has told, it is taken in as if it had come by it.
// A deleted object: informer_learn_deleted with the reply's revision.
void informer_learn(informer_t *inf, const ProtobufCMessage *object);
void informer_learn_record(informer_t *inf, const record_t *r); // the same, nothing is copied
void informer_learn_deleted(informer_t *inf, const char *ns, const char *name, int64_t revision);

// ---- several, as one actor has them ------------------------------------------------------------
typedef struct {
    VEC(informer_t *) all;
} informers_t;
informer_t *informers_add(informers_t *set, const informer_spec_t *spec); // owned by the set
void informers_start(informers_t *set, actor_t *me);
bool informers_handle(informers_t *set, actor_t *me, const message_t *msg, const void *body);
bool informers_timer(informers_t *set, actor_t *me, uint64_t tag);
void informers_done(informers_t *set);
