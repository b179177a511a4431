// fairness_queues - which requests are worked on now, and which wait: no user keeps the others out.
// Pure.
//
//     request ──► level, by its user ──► a seat is free ──► it runs ──► fairness_leave: the next
//     one
//                                    ├─► it waits in its user's queue
//                                    └─► that is full: refused, the client tries again
//
// The levels are those that Kubernetes suggests for API priority and fairness. Each has a share of
// the seats. Users of one level get its seats in turn. Members of system:masters do not wait.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum { FAIRNESS_QUEUE_MAX = 50, FAIRNESS_WAIT_MAX_MS = 15 * 1000 };

typedef struct user_flow user_flow_t;
typedef struct {
    size_t seats, taken;
    VEC(user_flow_t *) waiting; // users with requests that wait, the next one first
    map_t by_user;              // name -> user_flow_t *, of those
} fairness_level_t;
enum { FAIRNESS_LEVELS = 7 };
typedef struct {
    fairness_level_t levels[FAIRNESS_LEVELS];
} fairness_t;

typedef enum { FAIRNESS_RUNS, FAIRNESS_WAITS, FAIRNESS_REFUSED } fairness_verdict_t;
typedef struct {
    const char *user, *const *groups; // ends with NULL
    const char *group, *plural, *ns;  // of the resource; "": none
} fairness_subject_t;

void fairness_init(fairness_t *f, size_t seats);
void fairness_done(fairness_t *f);
int fairness_level(const fairness_subject_t *subject); // -1: it does not wait
const char *fairness_level_name(int level);
fairness_verdict_t fairness_enter(fairness_t *f, int level, const char *user, uint64_t id,
                                  int64_t now_ms);
// A request that ran is over. Returns the one that runs next; 0: none waits.
uint64_t fairness_leave(fairness_t *f, int level);
// A request that waits is over. False: it does not wait.
bool fairness_forget(fairness_t *f, int level, const char *user, uint64_t id);
uint64_t fairness_late(fairness_t *f,
                       int64_t now_ms); // takes one out that has waited too long; 0: none
