// run_count - notices that an earlier copy has taken the place of a folder with data.
//
// The data folder and the folder of volumes each hold a count of Troupe's starts and stops. It is
// at least the clock's milliseconds, so a new folder overtakes one whose disk was given up. The
// record of the data folder (data_record.h) has a line with the last count of each:
//
//     disk count NAME COUNT IDENTITY
//
// The identity and the first word are those of needed_disks.h.
// A folder that is missing at the start has a line until the stop, since it may be made meanwhile.
// A store behind a link has its count beside the target, since a restore renames that.
// A folder that goes back in place, as by a snapshot, keeps its identity and is accepted.
#pragma once
#include "actors/shared/host/needed_disks.h"

#define RUN_COUNT_WORD NEEDED_DISKS_WORD "count "

typedef enum { RUN_COUNT_START, RUN_COUNT_STOP } run_count_event_t;

typedef struct {
    int64_t count;
    const char *identity; // NULL or "": unknown
} run_count_t;

enum { RUN_COUNT_FOLDERS = 3 };
typedef struct {
    run_count_t of[RUN_COUNT_FOLDERS]; // the data folder, the volumes and the store
} run_counts_t;

// Takes a count that is still unknown from this line. Returns false if it is another kind of line.
bool run_counts_parse_line(arena_t *arena, const char *line, run_counts_t *counts);
void run_counts_print(const run_counts_t *counts, text_t *out);

int64_t run_count_read(const char *data); // 0: the data folder has none
// Returns true if the folder of volumes had a count, and has none now.
bool run_counts_lack_volumes(const char *data, const run_counts_t *recorded);
// Raises the counts in the folders, and returns those for the next record. A stop leaves out a
// folder that was replaced since the start: it may be an old copy below a lost mount.
run_counts_t run_counts_raise(arena_t *arena, const char *data, const run_counts_t *recorded,
                              run_count_event_t event);
// Returns ERR_NOT_FOUND, with the next steps, for another folder with a lower count.
err_t run_counts_check(const char *data, const run_counts_t *recorded, why_t *why) MUST_USE;
