// late_sender - sends a message on behalf of a dispatcher that is in a long round.
//
//     each period:  actor_tell_if_busy ─► sets the timer anew, so it does not expire
//     a long round: the timer expires ─► the sender's thread ─► the dispatcher "system" sends
//
// The thread exists from the first use on, and does not wake up while the dispatcher keeps time.
#pragma once
#include "runtime/process/bus.h"

typedef struct late_sender late_sender_t;

// Returns NULL if there is no thread or descriptor. `bus` and `stage` must outlive the sender.
late_sender_t *late_sender_new(bus_t *bus, const stage_t *stage) MUST_USE;
void late_sender_destroy(late_sender_t **sender);
// Takes the envelope, in place of the one before. See actor_tell_if_busy.
void late_sender_set(late_sender_t *sender, envelope_t **env, int64_t period_ms);
