// simulate_record - writes a simulated run as a page_feed, which `troupectl ui -f` shows. It only
// reads the simulation, so the run and its hash stay the same.
#pragma once
#include "actors/shared/page/page_feed.h"
#include "actors/simulate/simulate_client.h"
#include "runtime/sim/sim.h"

enum { RECORD_FRAME_MS = 50 };

// Zeroed, it records nothing.
typedef struct {
    FILE *out;
    sim_t *sim;
    const simulate_book_t *book;
    page_feed_t feed;
    int64_t next_ms; // of the next frame
    size_t frames;
    size_t operations; // acknowledged until the last frame
} run_recorder_t;

// Call it when the client has started.
void recorder_start(run_recorder_t *r, FILE *out, sim_t *sim, const simulate_book_t *book,
                    uint64_t seed);
static inline bool recorder_is_due(const run_recorder_t *r) {
    return r->out && sim_now_ms(r->sim) >= r->next_ms;
}
// `faults` are those that the simulation's driver keeps; each names its process.
void recorder_add_frame(run_recorder_t *r, const Actor__Faults *faults);
void recorder_finish(run_recorder_t *r, const char *broken); // "": the run has passed
