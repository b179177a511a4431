#include "actors/proxy/flow_sweep.h"
#include "runtime/base/log.h"
#include <sys/epoll.h>

// Clients that connected just before the rules changed have their answer by then.
enum { WAIT_MS = 100 };

void flow_sweep_prepare(flow_sweep_t *self, const proxy_view_t *views, size_t len) {
    if (!self->conntrack) return;
    arena_clear(&self->next_arena);
    for (size_t i = 0; i < PROXY_FAMILIES; i++)
        flow_roads(i < len ? &views[i] : &(proxy_view_t){0}, &self->next_arena, &self->next[i]);
}

void flow_sweep_written(flow_sweep_t *self, actor_t *me, bool judges_all) {
    if (!self->conntrack) return;
    bool was_due = self->udp_moved || self->tcp_moved;
    for (size_t i = 0; i < PROXY_FAMILIES; i++) {
        const flow_roads_t *was = judges_all ? &(flow_roads_t){0} : &self->applied[i];
        self->udp_moved |= !flow_roads_keep_flows(was, &self->next[i], IPPROTO_UDP);
        self->tcp_moved |= !flow_roads_keep_flows(was, &self->next[i], IPPROTO_TCP);
        self->applied[i] = self->next[i];
    }
    arena_t old = self->applied_arena;
    self->applied_arena = self->next_arena;
    self->next_arena = old;
    arena_clear(&self->next_arena);
    if (!was_due && (self->udp_moved || self->tcp_moved)) actor_timer(me, self->timer_tag, WAIT_MS);
}

bool flow_sweep_on_timer(flow_sweep_t *self, actor_t *me, uint64_t tag) {
    why_t why;
    if (!self->conntrack || tag != self->timer_tag) return false;
    if (self->is_listing) {
        actor_timer(me, tag, WAIT_MS);
        return true;
    }
    self->is_listing = !conntrack_list(self->conntrack, !self->udp_moved, &why);
    if (!self->is_listing)
        log_warn(actor_address(me), "%s: clients of endpoints that are gone have to wait",
                 why.text);
    self->udp_moved = self->tcp_moved = false;
    return true;
}

static bool is_stale(void *arg, const flow_t *flow) {
    const flow_sweep_t *self = arg;
    flow_roads_t roads = self->applied[flow->dst.family == IP_V6];
    roads.own_ips = self->own_ips.at;
    roads.own_ips_len = self->own_ips.len;
    return flow_is_stale(&roads, flow);
}

bool flow_sweep_on_fd(flow_sweep_t *self, actor_t *me, int fd) {
    if (!self->conntrack || fd != conntrack_fd(self->conntrack)) return false;
    if (conntrack_read(self->conntrack, is_stale, self)) return true;
    self->is_listing = false;
    actor_gauge(me, "proxy_flows_deleted", (int64_t)conntrack_deleted(self->conntrack));
    return true;
}

void flow_sweep_start(flow_sweep_t *self, actor_t *me, uint64_t timer_tag) {
    why_t why;
    self->timer_tag = timer_tag;
    if (conntrack_new(&self->conntrack, &why))
        log_warn(actor_address(me), "%s: flows to endpoints that are gone are left alone",
                 why.text);
    else
        actor_watch_fd(me, conntrack_fd(self->conntrack), EPOLLIN);
}

void flow_sweep_stop(flow_sweep_t *self, actor_t *me) {
    if (self->conntrack) actor_unwatch_fd(me, conntrack_fd(self->conntrack));
    conntrack_destroy(&self->conntrack);
    vec_done(&self->own_ips);
    arena_done(&self->applied_arena);
    arena_done(&self->next_arena);
}
