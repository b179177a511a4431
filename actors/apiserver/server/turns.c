// turns - requests that wait for each other at a gate (gates.h).
#include "actors/apiserver/server/server.h"

bool turn_take(actor_t *me, const job_t *job, const char *ns) {
    server_t *s = actor_state(me);
    return gates_enter(&s->gates, ns, job->id);
}

// The next one is decided on what this one wrote.
void turn_pass(actor_t *me, const job_t *job, const char *ns, int64_t wrote) {
    server_t *s = actor_state(me);
    uint64_t id = job->id;
    while (ns && (id = gates_leave(&s->gates, ns, id))) {
        job_t *next = job_of(s, id);
        if (!next) continue; // it was given up while it waited
        job_wait_cache(me, next, wrote);
        return;
    }
}
