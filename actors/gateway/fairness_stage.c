// fairness_stage - lets requests wait for their turn (fairness_queues.h) before the API server is
// asked.
//
// A request has its seat until its answer is sent, a stream until it has begun. A seat gets free
// inside of the HTTP server, so the next request continues only after the server has returned.
#include "actors/gateway/fairness_queues.h"
#include "actors/gateway/tables.h"

typedef struct {
    fairness_t queues;
    VEC(uint64_t) next; // requests that have waited, and have a seat now
} fairness_state_t;

static fairness_state_t *state_of(actor_t *me) {
    return gateway_module_state(me, &fairness_module);
}

static void refuse(actor_t *me, gateway_request_t *r) {
    gateway_send_too_many(me, r, fairness_level_name(r->seat.level),
                          "Too many requests, please try again later.\n");
}

bool gateway_take_seat(actor_t *me, gateway_request_t *r) {
    const rest_route_t *route = &r->route;
    const fairness_subject_t subject = {r->sender.name, r->sender.groups, route->group,
                                        route->plural, route->ns};
    r->seat.level = route->kind == ROUTE_HEALTH ? -1 : fairness_level(&subject);
    switch (fairness_enter(&state_of(me)->queues, r->seat.level, r->sender.name, r->id,
                           actor_now_ms(me))) {
    case FAIRNESS_RUNS: r->seat.is_taken = true; break;
    case FAIRNESS_WAITS: r->seat.is_awaited = true; break;
    case FAIRNESS_REFUSED: refuse(me, r); break;
    }
    return r->seat.is_taken;
}

void gateway_leave_seat(actor_t *me, gateway_request_t *r) {
    fairness_state_t *state = state_of(me);
    if (r->seat.is_awaited) fairness_forget(&state->queues, r->seat.level, r->sender.name, r->id);
    uint64_t next = r->seat.is_taken ? fairness_leave(&state->queues, r->seat.level) : 0;
    r->seat.is_awaited = r->seat.is_taken = false;
    // The seat changes its owner now, so it is freed even if that client leaves before it
    // continues.
    gateway_request_t *successor = next ? gateway_find(me, next) : NULL;
    if (!successor) return;
    successor->seat.is_awaited = false;
    successor->seat.is_taken = true;
    vec_push(&state->next, next);
}

static bool continue_next(actor_t *me) {
    fairness_state_t *state = state_of(me);
    while (state->next.len) {
        gateway_request_t *r = gateway_find(me, state->next.at[--state->next.len]);
        if (!r) continue;
        gateway_continue(me, r);
        return true;
    }
    return false;
}

static void refuse_late(actor_t *me) {
    uint64_t id;
    while ((id = fairness_late(&state_of(me)->queues, actor_now_ms(me)))) {
        gateway_request_t *r = gateway_find(me, id);
        r->seat.is_awaited = false;
        refuse(me, r);
    }
}

static err_t start(actor_t *me, why_t *why) {
    const gateway_state_t *g = actor_state(me);
    fairness_init(&state_of(me)->queues, (size_t)g->args.requests_max);
    return ERR_OK;
}

static void stop(actor_t *me) {
    fairness_done(&state_of(me)->queues);
    vec_done(&state_of(me)->next);
}

const gateway_module_t fairness_module = {.state_size = sizeof(fairness_state_t),
                                          .start = start,
                                          .on_tick = refuse_late,
                                          .tick_ms = GATEWAY_TICK_MS,
                                          .after_http = continue_next,
                                          .stop = stop};
