// simulate_experimenter - a client of a simulated cluster that orders one Experiment after the
// other (chaos.troupe.io/v1) and holds the chaos actor to its word: each ends with a verdict,
// whoever is hit meanwhile, and none calls a promise broken that the simulation's own checks see
// kept.
#pragma once
#include "actors/simulate/simulate_client.h"

typedef struct {
    simulate_book_t *book; // what is broken goes there, and how much was done
    // from here on its own
    informers_t informers;
    informer_t *experiments;
    size_t number; // of the one at hand, from 1
    bool is_made;  // it was acknowledged
} simulate_experimenter_t;

// "cli/NAME"; args: a simulate_experimenter_t to write in
extern const actor_def_t simulate_experimenter_actor;
// While the book is quiet: what it still waits for; NULL: nothing.
const char *simulate_experimenter_missing(const simulate_experimenter_t *e);
