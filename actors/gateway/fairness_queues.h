// flows - which requests are worked on now, and which wait: no user keeps the others out. Pure.
//
//     request ──► level, by its user ──► a seat is free ──► it runs ──► flows_leave: the next one
//                                    ├─► it waits in its user's queue
//                                    └─► that is full: refused, the client tries again
//
// The levels are those that Kubernetes suggests for API priority and fairness. Each has a share of
// the seats. Users of one level get its seats in turn. Members of system:masters do not wait.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum { FLOW_QUEUE_MAX = 50, FLOW_WAIT_MAX_MS = 15 * 1000 };

typedef struct user_flow user_flow_t;
typedef struct {
    size_t seats, taken;
    VEC(user_flow_t *) waiting; // users with requests that wait, the next one first
    map_t by_user;              // name -> user_flow_t *, of those
} flow_level_t;
enum { FLOW_LEVELS = 7 };
typedef struct {
    flow_level_t levels[FLOW_LEVELS];
} flows_t;

typedef enum { FLOW_RUNS, FLOW_WAITS, FLOW_REFUSED } flow_verdict_t;
typedef struct {
    const char *user, *const *groups; // ends with NULL
    const char *group, *plural, *ns;  // of the resource; "": none
} flow_subject_t;

void flows_init(flows_t *f, size_t seats);
void flows_done(flows_t *f);
int flows_level(const flow_subject_t *subject); // -1: it does not wait
const char *flows_level_name(int level);
flow_verdict_t flows_enter(flows_t *f, int level, const char *user, uint64_t id, int64_t now_ms);
// A request that ran is over. Returns the one that runs next; 0: none waits.
uint64_t flows_leave(flows_t *f, int level);
// A request that waits is over. False: it does not wait.
bool flows_forget(flows_t *f, int level, const char *user, uint64_t id);
uint64_t flows_late(flows_t *f, int64_t now_ms); // takes one out that has waited too long; 0: none
