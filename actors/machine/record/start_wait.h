// start_wait - lets systemd repeat a start without end, while something that it needs may still
// come.
//
// At a boot an address, a disk or a port may come late. systemd gives up on a unit that starts five
// times in ten seconds. So such a start pauses before it exits, and the limit is never reached.
// Each attempt is a new process, which reads all files again. This needs no option in the unit.
//
// RUN/start-waits says why the last attempt has failed. Its times are of the monotonic clock:
//
//     SINCE-MS UNTIL-MS HAD-RECORD
//     REASON
#pragma once
#include "actors/machine/topology/topology.h"

typedef struct {
    int64_t since_ms, until_ms; // the first attempt; the end of the last pause
    bool had_record;            // the data folder was in use (data_record.h)
    const char *reason;
} start_wait_t;

// Returns the pause of an attempt, when the first one has failed so long ago. Pure.
int64_t start_wait_pause_ms(int64_t waited_ms);
// Returns false for a text that is damaged, or of a unit that has stopped trying. Pure.
bool start_wait_parse(const char *text, int64_t now_ms, start_wait_t *ret);

// All of these need only the folders of `vars`.
// Returns the reason for which the start waits, or NULL. In the arena.
const char *start_wait_reason(arena_t *arena, const topology_vars_t *vars);
// Records the reason, and returns how long to pause.
int64_t start_wait_record(const topology_vars_t *vars, const char *reason);
// Fails if the record of the data folder was removed during the wait. An attempt would then found a
// cluster, while a person prepares a restore.
err_t start_wait_check(const topology_vars_t *vars, why_t *why) MUST_USE;
void start_wait_forget(const topology_vars_t *vars);
