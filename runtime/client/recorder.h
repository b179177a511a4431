// recorder - tells people what happened to an object, as Kubernetes' Event objects.
//
// Repeats of one event within ten minutes raise its count instead of making a new object; ten that
// differ only in their message are combined; an object that causes more than 25 in a row gets one
// in five minutes (as client-go's correlator). Events are hints: the outcome of their
// writes is looked at only to make an event anew that has expired on the server.
//
// New ones wait RECORDER_HOLD_MS for others and are written together: what is told when a pod
// starts is one write, not four. Repeats wait one turn longer, behind the event that they raise:
// however many there are, each event is written once a turn.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "troupe/api.pb-c.h"

enum {
    RECORDER_WINDOW_MS = 10 * 60 * 1000,
    RECORDER_SIMILAR_MAX = 10,          // then combined
    RECORDER_BURST = 25,                // per object
    RECORDER_REFILL_MS = 5 * 60 * 1000, // one more per object
    RECORDER_KEYS_MAX = 4096,           // remembered; past it the oldest half is forgotten
    RECORDER_HOLD_MS = 200,
};
#define EVENT_NORMAL  "Normal"
#define EVENT_WARNING "Warning"

// A count that has gone up.
typedef struct {
    uint64_t key;
    char *ns, *name; // of the Event; owned
} repeat_t;
typedef VEC(repeat_t) repeats_t;

typedef struct {
    const char *component;           // source.component and reportingComponent; borrowed
    const char *host;                // source.host; NULL: none; borrowed
    uint64_t tag;                    // of its asks and its timer: its own within the actor
    imap_t events, similar, budgets; // what was told: see recorder.c
    imap_t asks;                     // ask id -> key of `events`: of counts
    arena_t arena;                   // of what waits to be written
    VEC(Api__Create *) waiting;
    repeats_t repeats, due; // of this turn, of the last one
    bool turn_is_set;
    uint64_t sequence; // makes names unique within a millisecond
} recorder_t;
void recorder_init(recorder_t *r, const char *component, const char *host, uint64_t tag);
void recorder_done(recorder_t *r);

// What it is about: an object of a kind. `field` (or NULL): involvedObject.fieldPath, as
// "spec.containers{nginx}".
void recorder_event(recorder_t *r, actor_t *me, const kind_t *k, const ProtobufCMessage *obj,
                    const char *field, const char *type, const char *reason, const char *fmt, ...)
    PRINTF_LIKE(8, 9);
// The same under another component's name (one actor that runs several controllers).
void recorder_event_as(recorder_t *r, actor_t *me, const char *component, const kind_t *k,
                       const ProtobufCMessage *obj, const char *field, const char *type,
                       const char *reason, const char *fmt, ...) PRINTF_LIKE(9, 10);
// Outcomes of its asks (Reply, Recorded and Failure rows). True: it was the recorder's.
bool recorder_handle(recorder_t *r, actor_t *me, const message_t *msg, const void *body);
bool recorder_timer(recorder_t *r, actor_t *me, uint64_t tag); // true: it was the recorder's
