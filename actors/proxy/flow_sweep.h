// flow_sweep - deletes the conntrack entries that flows.h finds stale. A part of the proxy actor.
#pragma once
#include "actors/proxy/flows.h"
#include "runtime/actor/kit.h"
#include "runtime/base/vec.h"

typedef struct {
    uint64_t timer_tag;
    conntrack_t *conntrack; // NULL: not started, or the kernel has none
    arena_t applied_arena, next_arena;
    flow_roads_t applied[PROXY_FAMILIES], next[PROXY_FAMILIES];
    VEC(ip_t) own_ips;         // the proxy keeps them current
    bool udp_moved, tcp_moved; // endpoints have changed, and the timer is set
    bool is_listing;
} flow_sweep_t;

void flow_sweep_start(flow_sweep_t *self, actor_t *me, uint64_t timer_tag);
void flow_sweep_stop(flow_sweep_t *self, actor_t *me); // also without a start
// Both return true if the descriptor or the timer is this module's.
bool flow_sweep_on_fd(flow_sweep_t *self, actor_t *me, int fd);
bool flow_sweep_on_timer(flow_sweep_t *self, actor_t *me, uint64_t tag);

// Takes in the views whose rules are being written.
void flow_sweep_prepare(flow_sweep_t *self, const proxy_view_t *views, size_t len);
// Starts a sweep if these views differ from the last ones, or with `judges_all`.
void flow_sweep_written(flow_sweep_t *self, actor_t *me, bool judges_all);
