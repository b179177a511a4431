// fairness_queues - decides which requests are worked on now, and which wait. Pure.
//
//     request ──► its priority level ──► a seat is free ──► it runs ──► fairness_leave
//                                    ├─► it waits in the queue of its flow, for fairness_next
//                                    └─► that is full: refused, the client tries again
//
// Each level has a share of the seats, and may borrow those that others lend and do not use. The
// flows of a level get its seats in turn. Each flow has a queue of its own, as long as the queues
// of one hand in Kubernetes' shuffle sharding together.
#pragma once
#include "k8s/flowcontrol_v1.pb-c.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum { FAIRNESS_WAIT_MAX_MS = 15 * 1000 };

typedef struct fairness_flow fairness_flow_t;
typedef struct fairness_level {
    char *name, *uid;
    bool is_exempt;
    bool is_deleted; // it gets no new requests
    size_t seats, lendable, borrowable;
    size_t flow_waiting_max, waiting_max;
    size_t taken, waiting;        // requests
    VEC(fairness_flow_t *) flows; // with requests that wait, the next one first
    map_t by_name;                // the same
} fairness_level_t;

// Zeroed at first.
typedef struct {
    VEC(fairness_level_t *) levels;
    size_t taken, waiting; // all levels together
    size_t turn;           // the level that fairness_next tries first
} fairness_t;

// Divides `seats` among these levels. A level that is left out lives until its requests have ended.
void fairness_configure(fairness_t *f, size_t seats,
                        const Flowcontrol__PriorityLevelConfiguration *const *levels, size_t len);
void fairness_done(fairness_t *f);
fairness_level_t *fairness_find(const fairness_t *f, const char *name); // NULL: there is none

// Takes a seat if one is free, and no request of the level waits.
bool fairness_enter(fairness_t *f, fairness_level_t *level);
void fairness_leave(fairness_t *f, fairness_level_t *level);
// Queues a request. Returns false if the queue is full, or the level has none.
bool fairness_wait(fairness_t *f, fairness_level_t *level, const char *flow, uint64_t id,
                   int64_t now_ms);
void fairness_forget(fairness_t *f, fairness_level_t *level, const char *flow, uint64_t id);
uint64_t fairness_next(fairness_t *f); // returns a waiting request that has a seat now; 0: none
// Returns a request that has waited too long; 0: none. It waits until fairness_forget.
uint64_t fairness_late(const fairness_t *f, int64_t now_ms);
