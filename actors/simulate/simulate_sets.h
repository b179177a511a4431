// simulate_sets - a client of a simulated cluster that keeps a StatefulSet "db" and a DaemonSet
// "agent": it scales and updates them and deletes pods, whatever strikes, and wants both to be as
// last asked for at the end.
#pragma once
#include "actors/simulate/simulate_client.h"

typedef struct {
    simulate_book_t *book; // how much was done goes there
    int64_t every_ms;      // between two operations
    // from here on its own
    informers_t informers;
    informer_t *stateful, *daemons, *nodes;
    int replicas, image; // wanted
    bool is_asked;       // an answer is waited for
} simulate_sets_t;

extern const actor_def_t simulate_sets_actor; // "cli/NAME"; args: a simulate_sets_t to write in
// While the book is quiet: what keeps the two from being as they are wanted; NULL: nothing.
const char *simulate_sets_missing(const simulate_sets_t *s);
