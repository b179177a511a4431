// set_aside_events - reports the objects that are set aside in this process
// (runtime/api/suspect.h). A part of system/PROCESS.
//
// Other threads make an entry active, so a timer polls the list. It runs only while the list has an
// entry without an event.
#pragma once
#include "runtime/actor/kit.h"

#define SET_ASIDE_EVENTS_TAG (UINT64_C(1) << 61) // of its timer; requests have it, too

typedef struct {
    const char *process; // borrowed
    bool *has_event;     // for each entry of the list; NULL: that is empty
    size_t asked;        // the entry whose event is being created
} set_aside_events_t;

void set_aside_events_start(set_aside_events_t *events, actor_t *me, const char *process);
void set_aside_events_stop(set_aside_events_t *events);
void set_aside_events_on_timer(set_aside_events_t *events, actor_t *me);
void set_aside_events_on_outcome(set_aside_events_t *events, actor_t *me, err_t err);
// Adds the active entries to `faults`, for `troupe status`.
void set_aside_events_list(const set_aside_events_t *events, arena_t *arena, Actor__Faults *faults);
