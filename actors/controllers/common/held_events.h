// held_events - events that are told once the status that goes with them is written: a refused one
// is planned again, with its events.
#pragma once
#include "actors/controllers/controller.h"

typedef struct {
    const char *type; // EVENT_NORMAL, EVENT_WARNING
    const char *reason, *message;
} told_event_t;
typedef struct {
    told_event_t *at; // texts are owned
    size_t len;
} held_events_t;

// Inside sync: takes the place of what was held.
void held_events_set(held_events_t *held, const told_event_t *events, size_t len);
// Inside outcome: `what` is the position of the object's kind; the key is the object's own.
void held_events_outcome(controller_t *c, size_t what, held_events_t *held, const write_t *w,
                         const api_failure_t *failure);
void held_events_done(held_events_t *held);
