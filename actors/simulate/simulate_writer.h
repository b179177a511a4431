// simulate_writer - a client of a simulated cluster that does nothing but write, read and watch one
// object of its own, the next request as soon as one is answered: many operations, each of them
// checked (actors/chaos/witness.h).
#pragma once
#include "actors/chaos/witness.h"
#include "actors/simulate/simulate_client.h"

typedef struct {
    simulate_book_t *book; // what is broken goes there, and how much was done
    const char *name;      // of the actor
    witness_t witness;     // from here on its own
    char object[48];       // each start has a new one
    ledger_t ledger;
} simulate_writer_t;

extern const actor_def_t simulate_writer_actor; // "cli/NAME"; args: a simulate_writer_t to write in
// While the book is quiet: what it still waits for; NULL: nothing.
const char *simulate_writer_missing(const simulate_writer_t *w);
void simulate_writer_close(simulate_writer_t *w); // the last word: into the book
void simulate_writer_done(simulate_writer_t *w);
