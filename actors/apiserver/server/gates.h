// gates - writes that also change something that many others change, as the quota of their
// namespace, go one at a time: at once, all but one would lose the race and be decided again. Pure.
//
//     gates_enter ──► true: it may write ──► gates_leave ──► the next one
//                 ──► false: it waits
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

typedef struct {
    map_t by_name; // gate_t *
} gates_t;

void gates_done(gates_t *g);
// May `id` write behind the gate `name`? It may as long as it does not leave.
bool gates_enter(gates_t *g, const char *name, uint64_t id);
// Returns the one that enters next; 0: none waits.
uint64_t gates_leave(gates_t *g, const char *name, uint64_t id);
