// replacing - a machine takes the place of the Machine with its name. Pure.
//
//     POST /cluster/replace/ROLE/NAME   {"step": STEP, …}
//
//     step      further fields           what it does                   the answer has
//     check     those of joining.h       nothing                        nothing
//     key       the same                 gives the Machine that key     what joining.h says
//     volumes   "backup", "before"       creates a Restore              "restore", "phase",
//     "message",
//               or "restore"             or reads that one              "waitingFor", "volumes"
//
// The Node object stays, with its labels, taints and pods. `key` always writes to the store. So its
// answer proves that the other members are a majority, and the machine may give its own store up.
#pragma once
#include "actors/apiserver/http/joining.h"
#include "troupe/operations.pb-c.h"

#define REPLACING_ANNOTATION "troupe.io/replaced" // when the machine was last replaced

typedef enum { REPLACING_CHECK, REPLACING_KEY, REPLACING_VOLUMES } replacing_step_t;

typedef struct {
    replacing_step_t step;
    Machines__Machine *wanted;
    const char *restore; // "": there is none yet
    const char *backup;  // "": the newest copies
    Meta__Time *before;  // may be NULL
} replacing_request_t;

// `path` is "ROLE/NAME". Returns why the request cannot be read, or NULL.
const char *replacing_read(arena_t *arena, const char *path, bytes_t body,
                           replacing_request_t *ret);
// Returns why the stored Machine cannot be replaced by the wanted one, or NULL.
const char *replacing_refusal(arena_t *arena, const Machines__Machine *stored,
                              const Machines__Machine *wanted);
// Returns the next merge patch of the stored Machine. A new key takes two: it is the second key
// first.
const char *replacing_patch(arena_t *arena, const Machines__Machine *stored,
                            const Machines__Machine *wanted, int64_t now_wall_ms,
                            bool *ret_is_last);
// `master` has the settings for backups.
Operations__Restore *replacing_restore(arena_t *arena, const replacing_request_t *request,
                                       const char *master);
void replacing_print_restore(text_t *out, const Operations__Restore *restore);
