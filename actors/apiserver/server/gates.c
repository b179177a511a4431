#include "actors/apiserver/server/gates.h"

typedef struct {
    uint64_t holder;
    VEC(uint64_t) waiting;
    size_t first; // the ones before it have entered
} gate_t;

static void gate_destroy(gate_t *gate) {
    vec_done(&gate->waiting);
    free(gate);
}

void gates_done(gates_t *g) {
    size_t at = 0;
    void *gate;
    while (map_next(&g->by_name, &at, NULL, &gate)) gate_destroy(gate);
    map_done(&g->by_name);
    *g = (gates_t){0};
}

bool gates_enter(gates_t *g, const char *name, uint64_t id) {
    gate_t *gate = map_get(&g->by_name, name);
    if (!gate) {
        gate = NEW(gate_t);
        gate->holder = id;
        map_put(&g->by_name, name, gate);
    }
    if (gate->holder == id) return true;
    vec_push(&gate->waiting, id);
    return false;
}

uint64_t gates_leave(gates_t *g, const char *name, uint64_t id) {
    gate_t *gate = map_get(&g->by_name, name);
    if (!gate || gate->holder != id) return 0;
    if (gate->first < gate->waiting.len) return gate->holder = gate->waiting.at[gate->first++];
    map_remove(&g->by_name, name);
    gate_destroy(gate);
    return 0;
}
