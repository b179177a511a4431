// share_events - reports objects that a node leaves out, because their namespace exceeds its share.
//
// Each node reports, so a namespace gets events for only its first few objects.
#pragma once
#include "runtime/api/shares.h"
#include "runtime/client/recorder.h"

enum { SHARE_EVENTS_TAGS = 2 };

typedef struct {
    const ProtobufCMessage *object;
    const share_limit_t *limit;
} share_loss_t;

typedef struct {
    recorder_t recorder; // the owner passes replies to it
    const kind_t *kind;
    const char *effect; // begins the message, after "node NAME "
    uint64_t timer_tag;
    map_t reported; // uids
} share_events_t;

// Uses SHARE_EVENTS_TAGS tags from `first_tag`. The texts are borrowed for its life.
void share_events_init(share_events_t *self, const char *node, const kind_t *kind,
                       const char *effect, uint64_t first_tag);
void share_events_done(share_events_t *self); // also without an init
// `losses` are all present ones, with those of a namespace next to each other.
void share_events_report(share_events_t *self, actor_t *me, const share_loss_t *losses, size_t len);
// Returns true if the events are about to expire. The owner then reports the losses again.
bool share_events_on_timer(share_events_t *self, actor_t *me, uint64_t tag);
