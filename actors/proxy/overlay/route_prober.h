// route_prober - sends the echo requests of route_probes.h, and reads their answers.
//
// Its sockets are not watched: the answers of a round are read when the next round begins. Only
// urgent rounds have a timer, so an idle node gets no wake-up. Without peers no socket is open.
#pragma once
#include "actors/proxy/overlay/route_probes.h"
#include "runtime/actor/kit.h"

typedef struct {
    route_probes_t probes;
    uint64_t timer_tag;
    bool has_timer;
    int64_t round_ms;        // when the last round began
    int send_fd, receive_fd; // -1: not open
    unsigned device_index;   // of `receive_fd`
} route_prober_t;

void route_prober_init(route_prober_t *self, uint64_t timer_tag);
void route_prober_done(route_prober_t *self);
// Follows the view's nodes, and puts the states of their routes into it. NULL ends all tests.
void route_prober_follow(route_prober_t *self, actor_t *me, routes_view_t *view);
// Both end a round and begin the next one. They return true if the state of a route has changed.
bool route_prober_on_timer(route_prober_t *self, actor_t *me);
bool route_prober_on_wakeup(route_prober_t *self, actor_t *me); // one that has another cause
