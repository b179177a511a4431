// allowances - decides from observed pauses how long the cluster waits for each machine. Pure.
//
//     API server, store ── Pause ──► controller ──► ConfigMap troupe-timeouts, key `grown`
//                                                    ├─► API servers, node controller: one node
//                                                    └─► file `timeouts` ─► processes: all leaders
//
// A machine that has paused once will probably pause longer, so its allowance is a multiple of the
// pause. It halves after calm days, and ends at the standard timeout. Only `standard` adapts.
//
// An allowance only delays a suspicion. No promise, such as a read lease, is computed from it.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define PAUSE_NODE    "node"    // its kubelet sent no report
#define PAUSE_MEMBER  "member"  // its store member did not answer the leader
#define PAUSE_PROCESS "process" // its store member did not run
#define PAUSE_DISK    "disk"    // its store member waited for a write

enum {
    ALLOWANCE_FACTOR = 8,
    ALLOWANCE_HALF_LIFE_MS = 2 * 24 * 3600 * 1000,
    ALLOWANCE_WORKERS_MAX = 100,   // each change is sent to every machine
    ALLOWANCE_LONE_NODE_MS = 8000, // the timeout of a cluster's only node
};

typedef struct {
    const char *machine, *cause;
    bool is_member; // a master or the witness
    int64_t pause_ms, paused_wall_ms;
    int64_t allowance_ms;
} allowance_t;

// A list that the functions below keep in its arena.
typedef struct {
    arena_t *arena;
    allowance_t *at;
    size_t len;
} allowances_t;

// Returns the name of the setting in the ConfigMap, which may be NULL.
const char *allowances_setting(const Core__ConfigMap *map);
bool allowances_are_on(const Core__ConfigMap *map);
// Returns an empty list unless they are on. Wrong lines are left out.
allowances_t allowances_parse(arena_t *arena, const Core__ConfigMap *map);
const char *allowances_print(const allowances_t *all); // the value of the key

// Adds a pause that has ended at `paused_wall_ms`, unless the machine's allowance is as long
// already. A pause that `patient` would not bridge is an outage, and changes nothing.
void allowances_note(allowances_t *all, allowance_t pause);
// Shrinks them by their age. Returns the milliseconds until the next change; INT64_MAX: none comes.
int64_t allowances_age(allowances_t *all, int64_t now_wall_ms);

int64_t allowances_node_ms(const allowances_t *all, const char *node); // 0: it has none
// Returns how long a leader may pause, or 0. Each member may lead, and workers do not count.
int64_t allowances_leader_ms(const allowances_t *all);
// Returns a sentence for `troupe status`.
const char *allowance_describe(arena_t *arena, const allowance_t *one, int64_t now_wall_ms);
