#include "actors/proxy/route_sync.h"
#include "actors/proxy/overlay/tunnel_device.h"
#include "actors/proxy/overlay/tunnel_findings.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/linux/netlink_watch.h"
#include <net/if.h>
#include <sys/epoll.h>

enum { TAG_CHECK, TAG_HOST, TAG_RETRY, TAG_PROBE, TAG_CHILD };
enum {
    HOST_MS = 20,          // changes of routes come in bursts
    HOST_PAUSE_MS = 500,   // at least between two readings of the routes
    FAILURES_REPORTED = 3, // in a row
    RETRY_FIRST_MS = 200,
    // A peer needs time to publish its offer. WireGuard repeats a handshake after 5 s.
    OFFER_MS = 3000,
    HANDSHAKE_MS = 12 * 1000,
    MTU_DEFAULT = 1500,
};
static const backoff_t retry_backoff = {.first_ms = RETRY_FIRST_MS, .max_ms = 30 * 1000};

// One comparison of the kernel's state with the plans.
typedef struct {
    routes_view_t view;
    tunnel_plan_t tunnel;
    const char *device_error;    // NULL: none
    host_findings_t failed;      // on this machine
    host_findings_t unreachable; // peers
} route_pass_t;

// ---- the kernel ---------------------------------------------------------------------------------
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
    pod_network_t setting = input->settings->pod_network;
    *ret_view = (routes_view_t){.node = input->node,
                                .node_ip = input->node_ip,
                                .node_device = netlink_device_of(arena, input->node_ip),
                                .service_cidr = input->service_range,
                                .nodes = nodes,
                                .nodes_len = records.len,
                                .present = present,
                                .present_len = present_len,
                                .others = others,
                                .others_len = others_len,
                                .pod_ranges = input->pod_range,
                                .has_no_direct_routes = setting == POD_NETWORK_WIREGUARD ||
                                                        setting == POD_NETWORK_NONE};
    return ERR_OK;
}

static uint32_t node_mtu(const route_sync_t *self, const routes_view_t *view) {
    netlink_device_t device;
    why_t why;
    if (netlink_read_device(self->netlink, view->node_device, &device, &why)) return MTU_DEFAULT;
    return device.index ? device.mtu : MTU_DEFAULT;
}

// Without its routes, packets would leave unencrypted, so WireGuard goes before noRoutes.
static bool makes_routes(const route_sync_t *self, pod_network_t setting) {
    return !self->args->no_routes || setting == POD_NETWORK_WIREGUARD;
}

static void sync_device(route_sync_t *self, actor_t *me, pod_network_t setting,
                        route_pass_t *pass) {
    arena_t *arena = actor_arena(me);
    routes_view_t *view = &pass->view;
    why_t why;
    bool is_tested = setting == POD_NETWORK_AUTO && !self->args->no_routes;
    route_prober_follow(&self->prober, me, is_tested ? view : NULL);
    if (makes_routes(self, setting))
        pass->tunnel = tunnel_plan(view, setting, node_mtu(self, view), arena);
    if (tunnel_device_apply(self->netlink, &pass->tunnel, *view->node_device, arena, &why))
        pass->device_error = arena_strdup(arena, why.text);
    netlink_device_t device = {0};
    bool has_device = pass->tunnel.kind &&
                      !netlink_read_device(self->netlink, pass->tunnel.device, &device, &why) &&
                      device.is_up;
    view->tunnelled = tunnel_routes(&pass->tunnel, view, has_device, arena, &view->tunnelled_len);
}

static bool is_unreachable(const route_t *route) { return !*route->via && !*route->device; }

// On an error `why` is the last one. A node in another segment is a finding and no error: only a
// change of the routes or of that node can help.
static err_t sync_routes(route_sync_t *self, arena_t *arena, route_pass_t *pass, why_t *why) {
    routes_plan_t plan;
    err_t err = ERR_OK;
    routes_plan(&pass->view, arena, &plan);
    // These come first. They keep packets from the default route while other routes are replaced.
    for (size_t i = 0; i < plan.add_len; i++)
        if (is_unreachable(&plan.add[i]) && netlink_add_route(self->netlink, &plan.add[i], why))
            err = ERR_IO;
    for (size_t i = 0; i < plan.remove_len; i++)
        if (netlink_delete_route(self->netlink, &plan.remove[i], why)) err = ERR_IO;
    route_t *refused = ARENA_ARRAY(arena, route_t, plan.add_len + 1);
    size_t refused_len = 0;
    for (size_t i = 0; i < plan.add_len; i++) {
        why_t why_not;
        if (is_unreachable(&plan.add[i])) continue;
        err_t one = netlink_add_route(self->netlink, &plan.add[i], &why_not);
        if (one && routes_is_in_other_segment(&pass->view, &plan.add[i]))
            refused[refused_len++] = plan.add[i];
        else if (one)
            err = why_set(why, one, "%s", why_not.text);
    }
    routes_report_segments(&pass->view, refused, refused_len, arena, &pass->unreachable);
    return err;
}

// WireGuard's other routes have gone with its device.
static err_t remove_unreachable(route_sync_t *self, const routes_view_t *view, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < view->present_len; i++)
        if (is_unreachable(&view->present[i]) &&
            netlink_delete_route(self->netlink, &view->present[i], why))
            err = ERR_IO;
    return err;
}

// A rule can put another table before the main one, which has the routes to other nodes' pods.
static void find_diverted(const route_sync_t *self, arena_t *arena, route_pass_t *pass) {
    enum { FIRST_POD = 2 };
    for (size_t i = 0; i < pass->view.present_len; i++) {
        const route_t *route = &pass->view.present[i];
        cidr_t dst;
        if (is_unreachable(route) || !cidr_parse(route->dst, &dst)) continue;
        const cidr_t pods = host_range_in(pass->view.pod_ranges, dst.ip.family);
        if (!cidr_contains(pods, dst.ip) ||
            !netlink_way_to(self->netlink, ip_add(dst.ip, FIRST_POD)).is_of_other_table)
            continue;
        host_findings_add(
            &pass->unreachable,
            (host_finding_t){
                "PodsUnreachable", HOST_WARNING,
                arena_printf(
                    arena,
                    "another routing table, as of a VPN, takes the packets for the pods in %s",
                    route->dst),
                arena_printf(arena,
                             "`sudo ip%s rule add to %s lookup main priority 1`, also at each boot",
                             dst.ip.family == IP_V6 ? " -6" : "", cidr_print(arena, pods))});
        return;
    }
}

static void close_watch(actor_t *me, int *fd) {
    if (*fd >= 0) actor_unwatch_fd(me, *fd);
    close_fdp(fd);
}

static void watch_devices(route_sync_t *self, actor_t *me, bool is_wanted) {
    if (!is_wanted) return close_watch(me, &self->devices_fd);
    if (self->devices_fd >= 0) return;
    self->devices_fd = netlink_watch_open(NETLINK_WATCH_DEVICES_AND_IPV6_ROUTES);
    if (self->devices_fd >= 0) actor_watch_fd(me, self->devices_fd, EPOLLIN);
}

static void run_programs(route_sync_t *self, actor_t *me, const route_pass_t *pass) {
    const tunnel_plan_t *tunnel = &pass->tunnel;
    const char *ranges = pass->view.pod_ranges;
    watch_devices(self, me, tunnel->kind || host_range_in(ranges, IP_V6).ip.family);
    if (self->programs.step) return;
    tunnel_programs_run(&self->programs, me, tunnel,
                        tunnel->kind ? if_nametoindex(tunnel->device) : 0, ranges,
                        self->is_check_due);
    self->is_check_due = false;
}

// ---- the result ---------------------------------------------------------------------------------
// Returns the finding that has lasted long enough, or NULL. Sets the timer for the next attempt.
static const host_finding_t *judge(route_sync_t *self, actor_t *me, const route_pass_t *pass) {
    int64_t now_ms = actor_now_ms(me);
    int64_t grace_ms = pass->tunnel.kind == TUNNEL_WIREGUARD ? HANDSHAKE_MS : OFFER_MS;
    if (!pass->unreachable.len)
        self->unreachable_since_ms = 0;
    else if (!self->unreachable_since_ms)
        self->unreachable_since_ms = now_ms;
    int64_t left_ms = self->unreachable_since_ms + grace_ms - now_ms;
    self->failures = pass->failed.len ? self->failures + 1 : 0;
    if (pass->failed.len) {
        actor_timer(me, self->first_tag + TAG_RETRY, self->retry_ms);
        self->retry_ms = backoff_next_ms(retry_backoff, self->retry_ms);
    } else {
        self->retry_ms = RETRY_FIRST_MS;
        if (pass->unreachable.len && (left_ms > 0 || self->programs.unconnected))
            actor_timer(me, self->first_tag + TAG_RETRY, left_ms > 0 ? left_ms : grace_ms);
    }
    if (self->failures >= FAILURES_REPORTED) return pass->failed.at;
    return pass->unreachable.len && left_ms <= 0 ? pass->unreachable.at : NULL;
}

static void keep_result(route_sync_t *self, actor_t *me, const host_finding_t *problem,
                        const char *offer, uint16_t port) {
    const char *message = problem ? problem->message : "";
    bool is_known = streq(message, self->problem ? self->problem->message : "");
    if (is_known && self->offer && streq(self->offer, offer) && self->tunnel_port == port) return;
    if (!is_known && problem) log_warn(actor_address(me), "%s", message);
    arena_t kept = {0};
    self->offer = arena_strdup(&kept, offer);
    self->tunnel_port = port;
    self->problem = NULL;
    if (problem) {
        host_finding_t copy = {problem->name, problem->severity, arena_strdup(&kept, message),
                               arena_strdup(&kept, problem->cure)};
        self->problem = arena_dup(&kept, &copy, sizeof copy);
    }
    arena_done(&self->result_arena);
    self->result_arena = kept;
    const char *kubelet = arena_printf(actor_arena(me), "kubelet/%s", actor_name(me));
    const Node__NetworkChanged changed = {.base.descriptor = &node__network_changed__descriptor};
    if (!self->args->fake && actor_is_known(me, kubelet)) actor_tell(me, kubelet, &changed.base);
}

void route_sync_describe(const route_sync_t *self, Node__NetworkCheckReply *reply) {
    reply->has_routes = self->offer != NULL;
    reply->tunnel_offer = or_empty(self->offer);
    reply->tunnel_port = self->tunnel_port;
}

// ---- a pass -------------------------------------------------------------------------------------
static void report_failure(route_pass_t *pass, const char *message, const char *cure) {
    host_findings_add(&pass->failed,
                      (host_finding_t){"PodsUnreachable", HOST_WARNING, message, cure});
}

static void end_pass(route_sync_t *self, actor_t *me, route_pass_t *pass) {
    arena_t *arena = actor_arena(me);
    const tunnel_programs_t *programs = &self->programs;
    tunnel_report_failures(&pass->tunnel, pass->device_error, programs->wg_error,
                           programs->nft_error, arena, &pass->failed);
    tunnel_report_peers(&pass->tunnel, programs->unconnected, arena, &pass->unreachable);
    pass->tunnel.offer.public_key = programs->public_key;
    // After one failure of `wg` the key is not known, but the device may still have it.
    bool keeps_offer = programs->wg_error && !programs->public_key && self->offer &&
                       self->failures + 1 < FAILURES_REPORTED;
    const char *offer = keeps_offer ? self->offer : tunnel_offer_print(arena, &pass->tunnel.offer);
    keep_result(self, me, judge(self, me, pass), offer, pass->tunnel.port);
}

void route_sync_settle(route_sync_t *self, actor_t *me, const route_sync_input_t *input) {
    if (!self->is_dirty || !self->netlink) return;
    arena_t *arena = actor_arena(me);
    pod_network_t setting = input->settings->pod_network;
    route_pass_t pass = {0};
    why_t why;
    const bool needs_no_check = input->settings->service_mode == SERVICE_MODE_OFF;
    if (needs_no_check) actor_timer_cancel(me, self->first_tag + TAG_CHECK);
    if (!needs_no_check && self->has_no_check)
        actor_timer(me, self->first_tag + TAG_CHECK, self->args->check_interval_ms);
    self->has_no_check = needs_no_check;
    self->is_dirty = false;
    err_t err = read_routes(self, input, arena, &pass.view, &why);
    bool is_read = !err;
    if (is_read) {
        const char *first = input->service_range;
        self->hides_network =
            routes_would_hide_network(&pass.view, arena_strndup(arena, first, strcspn(first, ",")));
        if (!self->args->fake) sync_device(self, me, setting, &pass);
        err = makes_routes(self, setting) ? sync_routes(self, arena, &pass, &why)
                                          : remove_unreachable(self, &pass.view, &why);
        if (!self->args->fake) find_diverted(self, arena, &pass);
        if (!self->args->fake) run_programs(self, me, &pass);
    }
    if (err) {
        log_warn(actor_address(me), "%s; trying again in %lld ms", why.text,
                 (long long)self->retry_ms);
        report_failure(&pass, why.text, "compare `ip route` with `troupectl get nodes -o wide`");
    }
    if (self->programs.step) return; // their end begins another pass
    if (is_read) return end_pass(self, me, &pass);
    const host_finding_t *problem = judge(self, me, &pass);
    if (problem) keep_result(self, me, problem, or_empty(self->offer), self->tunnel_port);
}

// ---- events and life ----------------------------------------------------------------------------
bool route_sync_on_fd(route_sync_t *self, actor_t *me, int fd) {
    if (tunnel_programs_on_fd(&self->programs, me, fd)) {
        self->is_dirty |= !self->programs.step;
        return true;
    }
    if (fd != self->watch_fd && fd != self->devices_fd) return false;
    int64_t wait_ms = self->host_read_ms + HOST_PAUSE_MS - actor_now_ms(me);
    (void)netlink_watch_read(fd);
    if (!self->is_host_due)
        actor_timer(me, self->first_tag + TAG_HOST, wait_ms > HOST_MS ? wait_ms : HOST_MS);
    self->is_host_due = true;
    return true;
}

bool route_sync_on_timer(route_sync_t *self, actor_t *me, uint64_t tag) {
    if (tag < self->first_tag || tag >= self->first_tag + ROUTE_SYNC_TAGS) return false;
    if (child_timer(&self->programs.child, me, tag) != CHILD_NOT_MINE) return true;
    if (tag == self->first_tag + TAG_PROBE) {
        self->is_dirty |= route_prober_on_timer(&self->prober, me);
        return true;
    }
    self->is_dirty = true;
    self->is_check_due |= tag != self->first_tag + TAG_HOST;
    if (tag == self->first_tag + TAG_CHECK) actor_timer(me, tag, self->args->check_interval_ms);
    if (tag == self->first_tag + TAG_HOST) {
        self->is_host_due = false;
        self->host_read_ms = actor_now_ms(me);
    }
    return true;
}

void route_sync_probe(route_sync_t *self, actor_t *me) {
    self->is_dirty |= route_prober_on_wakeup(&self->prober, me);
}

err_t route_sync_start(route_sync_t *self, actor_t *me, const proxy_args_t *args,
                       uint64_t first_tag, why_t *why) {
    *self = (route_sync_t){.args = args,
                           .first_tag = first_tag,
                           .netlink = args->fake_routes,
                           .watch_fd = -1,
                           .devices_fd = -1,
                           .is_dirty = true,
                           .retry_ms = RETRY_FIRST_MS};
    tunnel_programs_init(&self->programs, first_tag + TAG_CHILD);
    route_prober_init(&self->prober, first_tag + TAG_PROBE);
    if (args->fake_routes || !args->fake)
        actor_timer(me, first_tag + TAG_CHECK, args->check_interval_ms);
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
    close_watch(me, &self->watch_fd);
    close_watch(me, &self->devices_fd);
    tunnel_programs_done(&self->programs, me);
    route_prober_done(&self->prober);
    arena_done(&self->result_arena);
}
