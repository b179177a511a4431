// run_record - holds what has happened in one run of a scenario.
//
// A run has steps. Step 0 is the start of the program, and the user's steps follow. The last step
// is empty, unless the program restarts there with a server that is behind.
#pragma once
#include "cli/dev/explore/object_facts.h"
#include "runtime/base/vec.h"
#include "troupe/explore.pb-c.h"

typedef struct {
    const char *key;              // in the store
    const object_facts_t *object; // NULL: it is deleted
    const object_facts_t *before; // NULL: it is new
    int64_t revision;
} run_change_t;

typedef struct {
    size_t changes_end; // its changes end before this one
    size_t watches;     // that the program had open at its end
} run_step_t;

typedef struct {
    size_t step;
    const Explore__Write *write; // NULL: the line has a text
    const char *text;
    bool is_fault;  // the text describes a fault
    bool is_output; // the program has printed it
} run_line_t;

typedef struct {
    arena_t arena;
    VEC(run_change_t) changes; // begins with the objects that were there before the run
    size_t first_change;       // the number of these
    VEC(run_step_t) steps;
    VEC(run_line_t) story;
    VEC(const char *) watched; // resources, each once
    bool lists_any_version;
} run_record_t;

static inline void run_record_done(run_record_t *run) {
    vec_done(&run->changes);
    vec_done(&run->steps);
    vec_done(&run->story);
    vec_done(&run->watched);
    arena_done(&run->arena);
}
