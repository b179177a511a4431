#include "actors/proxy/route_sync.h"
#include "actors/proxy/routes.h"
#include "runtime/base/log.h"
#include "runtime/linux/netlink_watch.h"
#include <sys/epoll.h>

enum { TAG_ROUTES, TAG_HOST };
enum {
    HOST_MS = 20,          // changes of routes come in bursts
    HOST_PAUSE_MS = 500,   // at least between two readings of the routes
    FAILURES_REPORTED = 3, // in a row
    RETRY_FIRST_MS = 200,
    RETRY_MAX_MS = 30 * 1000,
};

static err_t read_routes(const route_sync_t *self, const route_sync_input_t *input, arena_t *arena,
                         routes_view_t *ret_view, why_t *why) {
    route_t *present, *others;
    size_t present_len, others_len;
    err_t err = netlink_routes(self->netlink, arena, &present, &present_len, why);
    if (!err) err = netlink_other_routes(self->netlink, arena, &others, &others_len, why);
    if (err) return err;
    records_t records = informer_all(input->nodes);
    const Core__Node **nodes = ARENA_ARRAY(arena, const Core__Node *, records.len);
    for (size_t i = 0; i < records.len; i++) nodes[i] = RECORD_AS(Core__Node, records.at[i]);
    *ret_view = (routes_view_t){.node = input->node,
                                .node_ip = input->node_ip,
                                .node_device = netlink_device_of(arena, input->node_ip),
                                .service_cidr = input->service_range,
                                .nodes = nodes,
                                .nodes_len = records.len,
                                .present = present,
                                .present_len = present_len,
                                .others = others,
                                .others_len = others_len};
    return ERR_OK;
}

// Makes the kernel's routes what the nodes ask for. On an error: `why` is the last one. A node in
// another segment is a finding and no error: only a change of the routes can help.
static err_t sync_routes(route_sync_t *self, const route_sync_input_t *input, arena_t *arena,
                         host_findings_t *findings, why_t *why) {
    routes_view_t view;
    routes_plan_t plan;
    err_t err = read_routes(self, input, arena, &view, why);
    if (err) return err;
    self->hides_network = routes_would_hide_network(&view, view.service_cidr);
    if (self->args->no_routes) return ERR_OK;
    routes_plan(&view, arena, &plan);
    for (size_t i = 0; i < plan.remove_len; i++) {
        err_t one = netlink_delete_route(self->netlink, &plan.remove[i], why);
        if (one) err = one;
    }
    route_t *refused = ARENA_ARRAY(arena, route_t, plan.add_len + 1);
    size_t refused_len = 0;
    for (size_t i = 0; i < plan.add_len; i++) {
        why_t why_not;
        err_t one = netlink_add_route(self->netlink, &plan.add[i], &why_not);
        if (one && routes_is_in_other_segment(&view, &plan.add[i]))
            refused[refused_len++] = plan.add[i];
        else if (one)
            err = why_set(why, one, "%s", why_not.text);
    }
    routes_report_segments(&view, refused, refused_len, input->pod_range, &self->problem_arena,
                           findings);
    return err;
}

void route_sync_settle(route_sync_t *self, actor_t *me, const route_sync_input_t *input) {
    if (!self->is_dirty || !self->netlink) return;
    arena_t *kept = &self->problem_arena;
    host_findings_t findings = {0};
    why_t why;
    const char *known = arena_strdup(actor_arena(me), self->problem ? self->problem->message : "");
    self->is_dirty = false;
    arena_clear(kept);
    err_t err = sync_routes(self, input, actor_arena(me), &findings, &why);
    if (findings.len && !streq(findings.at[0].message, known))
        log_warn(actor_address(me), "%s", findings.at[0].message);
    self->failures = err ? self->failures + 1 : 0;
    if (self->failures >= FAILURES_REPORTED)
        host_findings_add(
            &findings,
            (host_finding_t){"PodsUnreachable", HOST_WARNING, arena_strdup(kept, why.text),
                             "compare `ip route` with `troupectl get nodes -o wide`"});
    self->problem = findings.len ? arena_dup(kept, findings.at, sizeof *findings.at) : NULL;
    if (!err) {
        self->retry_ms = RETRY_FIRST_MS;
        return actor_timer(me, self->first_tag + TAG_ROUTES, self->args->check_interval_ms);
    }
    log_warn(actor_address(me), "%s; trying again in %lld ms", why.text, (long long)self->retry_ms);
    actor_timer(me, self->first_tag + TAG_ROUTES, self->retry_ms);
    self->retry_ms = self->retry_ms * 2 < RETRY_MAX_MS ? self->retry_ms * 2 : RETRY_MAX_MS;
}

bool route_sync_on_fd(route_sync_t *self, actor_t *me, int fd) {
    if (fd != self->watch_fd) return false;
    int64_t wait_ms = self->host_read_ms + HOST_PAUSE_MS - actor_now_ms(me);
    (void)netlink_watch_read(self->watch_fd);
    if (!self->is_host_due)
        actor_timer(me, self->first_tag + TAG_HOST, wait_ms > HOST_MS ? wait_ms : HOST_MS);
    self->is_host_due = true;
    return true;
}

bool route_sync_on_timer(route_sync_t *self, actor_t *me, uint64_t tag) {
    if (tag < self->first_tag || tag >= self->first_tag + ROUTE_SYNC_TAGS) return false;
    self->is_dirty = true;
    if (tag == self->first_tag + TAG_HOST) {
        self->is_host_due = false;
        self->host_read_ms = actor_now_ms(me);
    }
    return true;
}

err_t route_sync_start(route_sync_t *self, actor_t *me, const proxy_args_t *args,
                       uint64_t first_tag, why_t *why) {
    *self = (route_sync_t){.args = args,
                           .first_tag = first_tag,
                           .netlink = args->fake_routes,
                           .watch_fd = -1,
                           .is_dirty = true,
                           .retry_ms = RETRY_FIRST_MS};
    if (args->fake) return ERR_OK;
    err_t err = netlink_new(&self->netlink, why);
    if (err) return err;
    self->watch_fd = netlink_watch_open(NETLINK_WATCH_ROUTES);
    if (self->watch_fd >= 0) actor_watch_fd(me, self->watch_fd, EPOLLIN);
    return ERR_OK;
}

void route_sync_stop(route_sync_t *self, actor_t *me) {
    if (!self->args) return;
    if (!self->args->fake) netlink_destroy(&self->netlink);
    if (self->watch_fd >= 0) actor_unwatch_fd(me, self->watch_fd);
    close_fdp(&self->watch_fd);
    arena_done(&self->problem_arena);
}
