#include "actors/proxy/proxy_actor.h"
#include "actors/proxy/balancer_node.h"
#include "actors/proxy/flow_sweep.h"
#include "actors/proxy/health_sync.h"
#include "actors/proxy/iptables_sync.h"
#include "actors/proxy/nftables/nft_dns.h"
#include "actors/proxy/nftables/nft_sync.h"
#include "actors/proxy/parts.h"
#include "actors/proxy/route_sync.h"
#include "actors/proxy/service_costs.h"
#include "actors/proxy/service_shares.h"
#include "actors/shared/host/host_repair.h"
#include "actors/shared/network/cluster_ranges.h"
#include "actors/shared/network/node_dns.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"
#include "runtime/client/records.h"
#include "runtime/linux/netlink_watch.h"
#include <sys/epoll.h>

enum {
    TAG_SERVICES = 1,
    TAG_SLICES,
    TAG_NODES,
    TAG_SETTINGS,
    TAG_CHECK,
    TAG_FLOWS,
    TAG_NFT_DNS,
    TAG_HEALTH,
    TAG_IPTABLES = TAG_HEALTH + HEALTH_SYNC_TAGS,
    TAG_NFT = TAG_IPTABLES + PROXY_FAMILIES * IPTABLES_SYNC_TAGS,
    TAG_BALANCER = TAG_NFT + RULE_PROGRAM_TAGS,
    TAG_SHARES = TAG_BALANCER + BALANCER_NODE_TAGS,
    TAG_PARTS = TAG_SHARES + SHARE_EVENTS_TAGS,
    TAG_ROUTES = TAG_PARTS + PROXY_PARTS_MAX,
    CHECK_SOON_MS = 200,   // another program has changed rules, and may not be done yet
    CHECK_PAUSE_MS = 1000, // at least between two such checks; more if a check takes long
    CHECK_PAUSE_FACTOR = 10,
    RANGE_TEXT_MAX = 48,
    SLOW_WRITE_MS = 20 * 1000,
};

// A stage ends when none of its programs runs any more.
typedef enum { STAGE_IDLE, STAGE_NFT, STAGE_IPTABLES, STAGE_CHECK } proxy_stage_t;

// ---- state -------------------------------------------------------------------------------------

typedef struct {
    const proxy_args_t *args;
    const char *node;
    informers_t informers;
    informer_t *services, *slices, *nodes, *settings;
    network_held_t held;
    record_t *api_service; // has the cluster's ranges; it is kept while the Service is deleted
    iptables_sync_t iptables[PROXY_FAMILIES];
    nft_sync_t nft;
    nft_dns_t nft_dns;
    flow_sweep_t flows;
    route_sync_t routes;
    balancer_node_t balancer;
    service_shares_t shares;
    proxy_parts_t parts;
    proxy_stage_t stage;
    bool rules_dirty;
    bool uses_nftables, writes_all; // in the present stage
    bool is_off;                    // SERVICE_MODE_OFF: a write removes the rules
    bool is_large;                  // for SERVICE_MODE_AUTO
    int64_t write_begun_ms;
    bool untold; // the API server went away: the next one has not heard what is applied
    int64_t next_revision, applied_revision; // of the slices; 0: no rules were written yet
    health_sync_t health;
    char *made_with; // the node's addresses and the ranges that the rules were made with; owned
    char *dns_ip;    // owned; NULL: not read yet
    // "": no dual stack. They stay if the settings are deleted, as the pods' addresses do.
    char pod_range_ipv6[RANGE_TEXT_MAX], service_range_ipv6[RANGE_TEXT_MAX];
    int addresses_fd, rules_fd; // notifications of the kernel; -1: none
    size_t commits_seen;        // nftables transactions since no program of ours has run
    uint32_t rule_changes;      // by other programs
    bool is_check_due, is_check_soon;
    int64_t check_begun_ms, check_allowed_ms;
    uint16_t api_port;   // 0: this node does not serve the API
    blob_t *findings[2]; // the last HostFinding of policy/NODE and ingress/NODE; NULL: none
} proxy_t;

// ---- changes of objects ------------------------------------------------------------------------

static void rules_changed(proxy_t *self, const char *service, bool is_update) {
    if (self->is_off || (CANARY(PROXY_KEEPS_DEAD) && is_update)) return;
    self->rules_dirty = self->shares.is_dirty = true;
    nft_sync_touch(&self->nft, service);
}

static void share_changed(void *arg, const char *service) {
    proxy_t *self = arg;
    self->rules_dirty = true;
    nft_sync_touch(&self->nft, service);
}

static const Core__Service *api_service(const proxy_t *self) {
    return self->api_service ? RECORD_AS(Core__Service, self->api_service) : NULL;
}

static void service_changed(void *arg, const record_t *was, const record_t *is) {
    proxy_t *self = arg;
    const char *keys[INDEX_KEYS_MAX];
    rules_changed(self, (is ? is : was)->key, was && is);
    if (is && streq(is->key, "default/kubernetes") &&
        !cluster_lacks_a_range(api_service(self), RECORD_AS(Core__Service, is))) {
        record_unref(&self->api_service);
        self->api_service = record_ref(is);
        self->routes.is_dirty = true;
    }
    self->balancer.is_dirty |= (was && load_balancer_index(was->object, keys)) ||
                               (is && load_balancer_index(is->object, keys));
}

static void slice_changed(void *arg, const record_t *was, const record_t *is) {
    const record_t *const both[] = {was, is};
    for (size_t i = 0; i < LENGTH_OF(both); i++) {
        const char *keys[INDEX_KEYS_MAX];
        bool has_service = both[i] && index_by_service_name(both[i]->object, keys);
        if (both[i]) rules_changed(arg, has_service ? keys[0] : both[i]->key, was && is);
    }
}

static void routes_changed(void *arg, const record_t *was, const record_t *is) {
    ((proxy_t *)arg)->routes.is_dirty = true;
}

static void settings_changed(void *arg, const record_t *was, const record_t *is) {
    proxy_t *self = arg;
    self->routes.is_dirty = self->rules_dirty = self->balancer.is_dirty = true;
}

// ---- the node and its cluster ------------------------------------------------------------------

static const Core__Node *own_node(const proxy_t *self) {
    const record_t *record = informer_get(self->nodes, "", self->node);
    return record ? RECORD_AS(Core__Node, record) : NULL;
}

static const char *own_ip(const proxy_t *self, ip_family_t family) {
    if (ip_parse(self->args->node_ip).family == family) return self->args->node_ip;
    const Core__Node *node = own_node(self);
    for (size_t i = 0; node && node->status && i < node->status->n_addresses; i++) {
        const Core__NodeAddress *address = node->status->addresses[i];
        if (streq(or_empty(address->type), "InternalIP") &&
            ip_parse(address->address).family == family)
            return address->address;
    }
    return "";
}

static const char *own_zone(const proxy_t *self) {
    const Core__Node *node = own_node(self);
    return or_empty(node ? object_label(&node->base, "topology.kubernetes.io/zone") : NULL);
}

static ip_family_t first_family(const proxy_t *self) {
    const char *range = cluster_service_range(self->args->service_cidr, api_service(self));
    return cidr_parse_family(range) == IP_V6 ? IP_V6 : IP_V4;
}

// These two return "" for a family that the cluster lacks.
static const char *pod_range(const proxy_t *self, ip_family_t family) {
    if (family != first_family(self)) return family == IP_V6 ? self->pod_range_ipv6 : "";
    const char *range = cluster_pod_range(self->args->cluster_cidr, api_service(self));
    return cidr_parse_family(range) == family ? range : "";
}

static const char *service_range(const proxy_t *self, ip_family_t family) {
    if (family != first_family(self)) return family == IP_V6 ? self->service_range_ipv6 : "";
    return cluster_service_range(self->args->service_cidr, api_service(self));
}

// Returns the ranges of both families, separated by a comma.
static const char *both_ranges(const proxy_t *self, arena_t *arena,
                               const char *(*range)(const proxy_t *, ip_family_t)) {
    const char *v4 = range(self, IP_V4), *v6 = range(self, IP_V6);
    return arena_printf(arena, "%s%s%s", v4, *v4 && *v6 ? "," : "", v6);
}

// Fills in all but the services and their slices. Returns the number of families.
static size_t families_of(const proxy_t *self, proxy_objects_t ret_families[PROXY_FAMILIES]) {
    for (size_t i = 0; i < PROXY_FAMILIES; i++) {
        ip_family_t family = i ? IP_V6 : IP_V4;
        bool hides_network = family == first_family(self) && self->routes.hides_network;
        ret_families[i] =
            (proxy_objects_t){.node = self->node,
                              .node_ip = own_ip(self, family),
                              .cluster_cidr = pod_range(self, family),
                              .service_cidr = hides_network ? "" : service_range(self, family),
                              .dns_ip =
                                  ip_parse(self->dns_ip).family == family ? self->dns_ip : NULL,
                              .is_ipv6 = i,
                              .zone = own_zone(self),
                              .taken_ports = &self->balancer.taken_ports[family],
                              .other_ips = self->balancer.other_ips.at,
                              .other_ips_len = self->balancer.other_ips.len};
    }
    return self->iptables[1].phase == IPTABLES_UNUSED ? 1 : PROXY_FAMILIES;
}

static void touch_all_rules(proxy_t *self) {
    self->rules_dirty = self->shares.is_dirty = true;
    nft_sync_touch_all(&self->nft, self->services);
}

// Notices a change of what the rules depend on, besides services and their endpoints.
static void compare_surroundings(proxy_t *self, arena_t *arena, bool uses_nftables) {
    const char *now =
        arena_printf(arena, "%s %s %s %s %s %s %d %d", own_ip(self, IP_V4), own_ip(self, IP_V6),
                     own_zone(self), or_empty(self->dns_ip), both_ranges(self, arena, pod_range),
                     both_ranges(self, arena, service_range), self->routes.hides_network,
                     uses_nftables);
    if (streq(or_empty(self->made_with), now)) return;
    free(self->made_with);
    self->made_with = str_dup(now);
    self->balancer.is_dirty = true;
    touch_all_rules(self);
}

// ---- rules that another program changes --------------------------------------------------------

static bool is_busy(const proxy_t *self) {
    return iptables_sync_is_busy(&self->iptables[0]) || iptables_sync_is_busy(&self->iptables[1]) ||
           nft_sync_is_busy(&self->nft);
}

static int open_watch(actor_t *me, netlink_watch_t what) {
    int fd = netlink_watch_open(what);
    if (fd >= 0) actor_watch_fd(me, fd, EPOLLIN);
    return fd;
}

static void close_watch(actor_t *me, int *fd) {
    if (*fd >= 0) actor_unwatch_fd(me, *fd);
    close_fdp(fd);
}

static void log_repairs(actor_t *me, text_t *done) {
    for (char *rest = done->at, *line; (line = strsep(&rest, "\n")) && *line;)
        log_info(actor_address(me), "%s", line);
}

static void set_localnet(actor_t *me, const proxy_t *self, bool is_on) {
    text_t done = {.arena = actor_arena(me)};
    if (!self->args->fake) host_repair_localnet(is_on, &done);
    log_repairs(me, &done);
}

static void watch_commits(actor_t *me, proxy_t *self) {
    bool has_nftables = self->nft.has_table;
    for (size_t i = 0; i < PROXY_FAMILIES; i++)
        has_nftables |= streq(or_empty(self->iptables[i].backend), "nft");
    if (self->rules_fd < 0 && has_nftables && !self->args->fake)
        self->rules_fd = open_watch(me, NETLINK_WATCH_NFTABLES);
}

static void check_soon(actor_t *me, proxy_t *self) {
    int64_t wait_ms = self->check_allowed_ms - actor_now_ms(me);
    if (self->is_check_soon) return;
    self->is_check_soon = true;
    actor_timer(me, TAG_CHECK, wait_ms > CHECK_SOON_MS ? wait_ms : CHECK_SOON_MS);
}

static void read_commits(actor_t *me, proxy_t *self) {
    size_t *const own[] = {&self->iptables[0].program.commits, &self->iptables[1].program.commits,
                           &self->nft.program.commits};
    if (self->rules_fd >= 0) self->commits_seen += netlink_watch_read(self->rules_fd);
    if (self->commits_seen > *own[0] + *own[1] + *own[2]) {
        self->rule_changes += !self->is_off;
        check_soon(me, self);
    }
    if (!is_busy(self)) self->commits_seen = *own[0] = *own[1] = *own[2] = 0;
}

static void check_host_dns(actor_t *me, proxy_t *self) {
    if (!self->args->fake)
        nft_dns_check(&self->nft_dns, me, self->is_off ? or_empty(self->dns_ip) : "");
}

static void begin_check(actor_t *me, proxy_t *self) {
    self->stage = STAGE_CHECK;
    self->is_check_due = false;
    self->check_begun_ms = actor_now_ms(me);
    nft_sync_check(&self->nft, me);
    check_host_dns(me, self);
    for (size_t i = 0; i < PROXY_FAMILIES; i++) iptables_sync_check(&self->iptables[i], me);
}

static void end_check(actor_t *me, proxy_t *self) {
    int64_t pause_ms = (actor_now_ms(me) - self->check_begun_ms) * CHECK_PAUSE_FACTOR;
    self->check_allowed_ms =
        actor_now_ms(me) + (pause_ms > CHECK_PAUSE_MS ? pause_ms : CHECK_PAUSE_MS);
    if (!self->is_check_soon) actor_timer(me, TAG_CHECK, self->args->check_interval_ms);
    if (self->iptables[0].applied.len) set_localnet(me, self, true);
}

// ---- writing the rules -------------------------------------------------------------------------

static uint16_t api_port_here(const proxy_t *self, const proxy_view_t *view) {
    const proxy_port_t *api = proxy_api_port(view);
    for (size_t i = 0; api && i < api->endpoints_len; i++)
        if (streq(api->endpoints[i].ip, own_ip(self, first_family(self))))
            return api->endpoints[i].port;
    return 0;
}

// All of them: a kubelet asks any whether a pod is drained.
static void tell_synced(actor_t *me, const proxy_t *self) {
    Api__EndpointsSynced synced = {PROTOBUF_C_MESSAGE_INIT(&api__endpoints_synced__descriptor)};
    synced.node = self->node;
    synced.revision = self->applied_revision;
    api_tell_all(me, &synced.base);
}

static bool needs_all(const proxy_t *self, bool uses_nftables) {
    return iptables_sync_needs_all(&self->iptables[0]) ||
           iptables_sync_needs_all(&self->iptables[1]) ||
           (uses_nftables && self->nft.phase == NFT_IDLE && !self->nft.is_current);
}

// Each stage calls it, because services may change while nft runs.
static void settle_shares(actor_t *me, proxy_t *self) {
    if (self->is_off) return;
    bool is_left_to_iptables = self->nft.program.failures && !self->nft.has_table;
    const service_shares_input_t input = {.services = self->services,
                                          .slices = self->slices,
                                          .uses_nftables =
                                              self->uses_nftables && !is_left_to_iptables,
                                          .changed = share_changed,
                                          .arg = self};
    service_shares_settle(&self->shares, me, &input);
}

// nftables is first. So when the mode changes, one of the two has the services at each moment.
static void begin_write(actor_t *me, proxy_t *self, bool uses_nftables) {
    proxy_objects_t families[PROXY_FAMILIES];
    self->stage = STAGE_NFT;
    self->uses_nftables = uses_nftables;
    self->write_begun_ms = actor_now_ms(me);
    settle_shares(me, self);
    self->rules_dirty = false;
    self->writes_all |= needs_all(self, uses_nftables);
    // Without rules, no pod that ends must wait for this node.
    self->next_revision = self->is_off ? INT64_MAX : informer_revision(self->slices);
    if (uses_nftables)
        nft_sync_write(&self->nft, me,
                       &(nft_sync_input_t){self->services, self->slices, families,
                                           families_of(self, families), &self->shares.left_out});
}

static void remove_iptables(actor_t *me, proxy_t *self) {
    const int64_t api_port = self->args->own_ports.api.port;
    self->stage = STAGE_IPTABLES;
    if (iptables_sync_remove(&self->iptables[0], me)) set_localnet(me, self, false);
    (void)iptables_sync_remove(&self->iptables[1], me);
    health_sync_plan(&self->health, NULL, 0);
    self->api_port = api_port > 0 ? (uint16_t)api_port : 0;
}

static void write_iptables(actor_t *me, proxy_t *self) {
    if (self->is_off) return remove_iptables(me, self);
    arena_t *arena = actor_arena(me);
    settle_shares(me, self);
    records_t services = service_shares_served(&self->shares, arena, informer_all(self->services));
    records_t slices = informer_all(self->slices);
    proxy_objects_t families[PROXY_FAMILIES];
    proxy_view_t views[PROXY_FAMILIES];
    size_t len = families_of(self, families);
    size_t announced_len;
    const char *const *announced =
        balancer_node_begin_rules(&self->balancer, arena,
                                  informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY),
                                  &announced_len);
    self->stage = STAGE_IPTABLES;
    for (size_t i = 0; i < len; i++) {
        families[i].services = records_objects(arena, services);
        families[i].services_len = services.len;
        families[i].slices = records_objects(arena, slices);
        families[i].slices_len = slices.len;
        proxy_view(&families[i], arena, &views[i]);
        views[i].is_in_nftables = self->uses_nftables && self->nft.has_table;
        views[i].announced_ips = announced;
        views[i].announced_ips_len = announced_len;
        views[i].ingress_ip = ip_print(arena, self->held.settings.ingress.address);
        views[i].listeners = balancer_node_listeners(
            arena, informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY), self->args->run_dir,
            &views[i].listeners_len);
        iptables_sync_write(&self->iptables[i], me, &views[i]);
    }
    flow_sweep_prepare(&self->flows, views, len);
    health_sync_plan(&self->health, views, len);
    self->api_port = api_port_here(self, &views[len > 1 && first_family(self) == IP_V6]);
}

// Without a table of nftables, iptables has the services.
static bool has_failed(const proxy_t *self) {
    return self->iptables[0].phase == IPTABLES_FAILED ||
           self->iptables[1].phase == IPTABLES_FAILED ||
           (self->nft.phase == NFT_FAILED && self->nft.has_table);
}

static void end_write(actor_t *me, proxy_t *self) {
    if (has_failed(self) || needs_all(self, false)) return;
    if (!self->uses_nftables) nft_sync_remove(&self->nft, me);
    const bool has_rules = self->iptables[0].applied.len;
    // Flows that began while rules were missing are judged, too.
    if (has_rules) flow_sweep_written(&self->flows, me, self->writes_all);
    if (has_rules && self->writes_all) set_localnet(me, self, true);
    if ((has_rules || self->is_off) && self->writes_all && !self->is_check_soon)
        actor_timer(me, TAG_CHECK, self->args->check_interval_ms);
    if (self->is_off || self->writes_all) check_host_dns(me, self);
    self->writes_all = false;
    // In a cluster from 0.1.0, a pod may expect the ports of kube-proxy's pages to be free.
    health_sync_apply(&self->health, me, self->nft.has_table ? "nftables" : "iptables",
                      has_rules && self->held.settings.has_proxy_pages);
    if (balancer_node_end_rules(&self->balancer)) actor_settle_again(me);
    self->applied_revision = self->next_revision;
    actor_set_ready(me, true);
    tell_synced(me, self);
}

// Goes on to the next stage. Returns false if there is nothing to do.
static bool advance(actor_t *me, proxy_t *self, bool uses_nftables) {
    proxy_stage_t ended = self->stage;
    self->stage = STAGE_IDLE;
    if (ended != STAGE_IDLE) read_commits(me, self);
    if (ended == STAGE_NFT) write_iptables(me, self);
    if (ended == STAGE_IPTABLES) end_write(me, self);
    if (ended == STAGE_CHECK) end_check(me, self);
    if (ended != STAGE_IDLE) return true;
    if (self->iptables[0].phase != IPTABLES_IDLE) return false;
    bool must_remove = !uses_nftables && (self->nft.has_table || self->nft.program.problem) &&
                       self->nft.phase == NFT_IDLE && !has_failed(self);
    if (self->is_check_due && (self->iptables[0].applied.len || self->is_off))
        begin_check(me, self);
    else if (self->rules_dirty || must_remove || needs_all(self, uses_nftables))
        begin_write(me, self, uses_nftables);
    return self->stage != STAGE_IDLE;
}

static void read_addresses(actor_t *me, proxy_t *self) {
    size_t len;
    if (self->addresses_fd >= 0) (void)netlink_watch_read(self->addresses_fd);
    const ip_t *ips = netlink_own_addresses(actor_arena(me), &len);
    if (!ips) return;
    self->balancer.is_dirty = true;
    vec_reset(&self->flows.own_ips);
    for (size_t i = 0; i < len; i++) vec_push(&self->flows.own_ips, ips[i]);
    free(self->dns_ip);
    self->dns_ip = str_dup(netlink_local_of(actor_arena(me), DNS_ADDRESS_LABEL));
}

static void start_ipv6(actor_t *me, proxy_t *self, const network_settings_t *settings) {
    if (settings->pod_range_ipv6.bits) {
        snprintf(self->pod_range_ipv6, RANGE_TEXT_MAX, "%s",
                 cidr_print(actor_arena(me), settings->pod_range_ipv6));
        snprintf(self->service_range_ipv6, RANGE_TEXT_MAX, "%s",
                 cidr_print(actor_arena(me), settings->service_range_ipv6));
    }
    if (self->iptables[1].phase != IPTABLES_UNUSED || !*service_range(self, IP_V6)) return;
    iptables_sync_start(&self->iptables[1], me, self->args, true,
                        TAG_IPTABLES + IPTABLES_SYNC_TAGS);
    netlink_watch_add_ipv6(self->addresses_fd, NETLINK_WATCH_ADDRESSES);
    read_addresses(me, self);
}

// A node that has the table keeps it until its next boot. A change of the mode ends the affinity of
// all clients, so a tenant must not be able to repeat it.
static bool choose_nftables(proxy_t *self, service_mode_t mode) {
    if (mode != SERVICE_MODE_AUTO) return mode == SERVICE_MODE_NFTABLES;
    if (self->nft.has_table) return true;
    if (self->rules_dirty && !is_busy(self) && informer_is_synced(self->slices))
        self->is_large =
            service_shares_weigh(self->services, self->slices) > SERVICE_WEIGHT_IPTABLES_MAX;
    return self->is_large;
}

static void follow_mode(actor_t *me, proxy_t *self, service_mode_t mode) {
    if (self->is_off == (mode == SERVICE_MODE_OFF)) return;
    self->is_off = !self->is_off;
    self->writes_all = true; // sets the timer of the check
    self->is_off ? informer_stop(self->slices, me) : informer_start(self->slices, me);
    touch_all_rules(self);
}

static void settle(actor_t *me) {
    proxy_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    watch_commits(me, self);
    health_sync_set_working(&self->health, me, !has_failed(self));
    bool is_real = !self->args->fake;
    if (is_real) proxy_parts_resume(&self->parts, me, self->args);
    if (!informer_is_synced(self->settings) || !informer_is_synced(self->services)) return;
    network_settings_t settings = network_follow_held(&self->held, self->settings);
    follow_mode(me, self, settings.service_mode);
    bool uses_nftables = is_real && choose_nftables(self, settings.service_mode);
    if (is_real) start_ipv6(me, self, &settings);
    if (is_real)
        proxy_parts_settle(&self->parts, me, self->args, &settings,
                           informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY), TAG_PARTS);
    if (informer_is_synced(self->nodes))
        route_sync_settle(&self->routes, me,
                          &(route_sync_input_t){self->node, own_ip(self, first_family(self)),
                                                both_ranges(self, arena, pod_range),
                                                self->is_off
                                                    ? ""
                                                    : both_ranges(self, arena, service_range),
                                                self->nodes, &settings});
    compare_surroundings(self, arena, uses_nftables);
    self->balancer.serves_all_addresses = settings.balances_all_addresses;
    if (balancer_node_settle(&self->balancer, me,
                             informer_by(self->services, 0, LOAD_BALANCER_INDEX_KEY),
                             own_ip(self, IP_V4), own_ip(self, IP_V6)))
        touch_all_rules(self);
    if (!self->is_off && !informer_is_synced(self->slices)) return;
    while (!is_busy(self) && advance(me, self, uses_nftables)) continue;
}

// ---- handlers ----------------------------------------------------------------------------------

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    proxy_t *self = actor_state(me);
    if (self->balancer.timer_tag && recorder_handle(&self->balancer.recorder, me, msg, body))
        return;
    if (health_sync_on_reply(&self->health, me, msg, body)) return;
    if (recorder_handle(&self->shares.events.recorder, me, msg, body)) return;
    if (informers_handle(&self->parts.triggers, me, msg, body)) return;
    informers_handle(&self->informers, me, msg, body);
    if (!streq(msg->type, api__watch_events__descriptor.name)) {
        self->untold = true;
    } else if (self->untold && self->applied_revision) {
        self->untold = false;
        tell_synced(me, self);
    }
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    proxy_t *self = actor_state(me);
    if (route_sync_on_fd(&self->routes, me, fd) || flow_sweep_on_fd(&self->flows, me, fd) ||
        nft_sync_on_fd(&self->nft, me, fd) || iptables_sync_on_fd(&self->iptables[0], me, fd) ||
        iptables_sync_on_fd(&self->iptables[1], me, fd))
        return;
    if (health_sync_on_fd(&self->health, me, fd) || nft_dns_on_fd(&self->nft_dns, me, fd)) return;
    if (fd == self->addresses_fd) read_addresses(me, self);
    if (fd == self->rules_fd) read_commits(me, self);
}

static void on_timer(actor_t *me, uint64_t tag) {
    proxy_t *self = actor_state(me);
    if (informers_timer(&self->informers, me, tag) ||
        informers_timer(&self->parts.triggers, me, tag) ||
        route_sync_on_timer(&self->routes, me, tag) || flow_sweep_on_timer(&self->flows, me, tag) ||
        balancer_node_on_timer(&self->balancer, me, tag) ||
        nft_sync_on_timer(&self->nft, me, tag) || health_sync_on_timer(&self->health, me, tag) ||
        iptables_sync_on_timer(&self->iptables[0], me, tag) ||
        iptables_sync_on_timer(&self->iptables[1], me, tag))
        return;
    if (tag == TAG_NFT_DNS) (void)child_timer(&self->nft_dns.child, me, tag);
    if (tag == TAG_CHECK) self->is_check_due = true, self->is_check_soon = false;
    if (share_events_on_timer(&self->shares.events, me, tag))
        self->rules_dirty = self->shares.is_dirty = true;
}

static void on_port_up(actor_t *me, const message_t *msg, const void *body) {
    health_sync_send_again(&((proxy_t *)actor_state(me))->health, me);
}

static void on_port_down(actor_t *me, const message_t *msg, const void *body) {}

// ---- what the kubelet reports ------------------------------------------------------------------

static void on_finding(actor_t *me, const message_t *msg, const void *body) {
    proxy_t *self = actor_state(me);
    blob_t **finding = &self->findings[has_prefix(msg->from, "ingress/")];
    blob_unref(finding);
    if (*((const Node__HostFinding *)body)->name) *finding = blob_ref(msg->body);
}

// HAProxy has other ports for Gateways now.
static void on_ingress_ports(actor_t *me, const message_t *msg, const void *body) {
    ((proxy_t *)actor_state(me))->rules_dirty = true;
}

static const host_finding_t *find_slow_write(actor_t *me, const proxy_t *self) {
    static const host_finding_t slow = {
        .name = "RulesNotWritten",
        .severity = HOST_WARNING,
        .message = "the rules of services are out of date: iptables is still writing a change",
        .cure = "`sudo apt install nftables` on each node, then `sudo troupe config set "
                "services=auto`"};
    bool is_slow = self->stage == STAGE_IPTABLES && !self->uses_nftables &&
                   actor_now_ms(me) - self->write_begun_ms > SLOW_WRITE_MS;
    return is_slow ? &slow : NULL;
}

static void on_check(actor_t *me, const message_t *msg, const void *body) {
    proxy_t *self = actor_state(me);
    const Node__NetworkCheck *request = body;
    bool knows_ranges = informer_is_synced(self->services);
    const host_finding_t *failure = self->iptables[0].program.problem;
    const host_finding_t *const problems[] = {failure ? failure : find_slow_write(me, self),
                                              self->iptables[1].program.problem,
                                              self->nft.program.problem, self->routes.problem};
    arena_t *arena = actor_arena(me);
    Node__NetworkCheckReply reply = {
        .base.descriptor = &node__network_check_reply__descriptor,
        .findings =
            ARENA_ARRAY(arena, Node__HostFinding *,
                        request->n_findings + LENGTH_OF(problems) + LENGTH_OF(self->findings)),
        .pod_range = knows_ranges ? pod_range(self, first_family(self)) : "",
        .service_range = knows_ranges ? service_range(self, first_family(self)) : "",
        .rule_changes = self->rule_changes,
        .api_port = informer_len(self->nodes) > 1 ? self->api_port : 0};
    for (size_t i = 0; i < request->n_findings; i++)
        reply.findings[reply.n_findings++] = request->findings[i];
    for (size_t i = 0; i < LENGTH_OF(problems); i++)
        if (problems[i]) reply.findings[reply.n_findings++] = host_finding_pack(arena, problems[i]);
    for (size_t i = 0; i < LENGTH_OF(self->findings); i++)
        if (self->findings[i])
            reply.findings[reply.n_findings++] =
                msg_unpack_own(arena, &node__host_finding__descriptor,
                               blob_bytes(self->findings[i]));
    route_sync_describe(&self->routes, &reply);
    actor_reply(me, msg, &reply.base);
    route_sync_probe(&self->routes, me);
}

// ---- life --------------------------------------------------------------------------------------

// A kubelet does the same, but the proxy may run without one.
static void set_kernel_switches(actor_t *me) {
    text_t done = {.arena = actor_arena(me)};
    host_repair_switches(&done);
    log_repairs(me, &done);
}

static informer_t *follow(proxy_t *self, informer_spec_t spec, informer_changed_fn changed) {
    spec.shared = true;
    informer_t *informer = informers_add(&self->informers, &spec);
    informer_subscribe(informer, changed, self);
    return informer;
}

static err_t open_kernel(actor_t *me, proxy_t *self, why_t *why) {
    err_t err = health_sync_start(&self->health, me, self->args->has_port_actor, TAG_HEALTH, why);
    if (err) return err;
    flow_sweep_start(&self->flows, me, TAG_FLOWS);
    nft_sync_start(&self->nft, TAG_NFT);
    balancer_node_start(&self->balancer, me, self->node, &self->args->own_ports, TAG_BALANCER);
    set_kernel_switches(me);
    self->addresses_fd = open_watch(me, NETLINK_WATCH_ADDRESSES);
    read_addresses(me, self);
    return ERR_OK;
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    proxy_t *self = actor_state(me);
    self->args = args;
    self->addresses_fd = self->rules_fd = -1;
    child_init(&self->nft_dns.child, TAG_NFT_DNS);
    self->rules_dirty = true;
    self->node = is_empty(self->args->node) ? actor_name(me) : self->args->node;
    const char *wish = self->args->backend;
    if (!streq(wish, "auto") && !streq(wish, "legacy") && !streq(wish, "nft"))
        return why_set(why, ERR_USAGE, "proxy: backend \"%s\": want auto, legacy or nft", wish);
    informer_spec_t services = {&service_kind, .tag = TAG_SERVICES, {load_balancer_index}},
                    slices = {&endpointslice_kind, .tag = TAG_SLICES, {index_by_service_name}};
    service_shares_start(&self->shares, self->node, TAG_SHARES);
    self->services = follow(self, services, service_changed);
    self->slices = follow(self, slices, slice_changed);
    self->nodes = follow(self, (informer_spec_t){&node_kind, .tag = TAG_NODES}, routes_changed);
    self->settings = follow(self, network_follow_spec(TAG_SETTINGS), settings_changed);
    err_t err = route_sync_start(&self->routes, me, args, TAG_ROUTES, why);
    if (!err && !self->args->fake) err = open_kernel(me, self, why);
    if (err) return err;
    informers_start(&self->informers, me);
    iptables_sync_start(&self->iptables[0], me, args, false, TAG_IPTABLES);
    return ERR_OK;
}

static void stop(actor_t *me) {
    proxy_t *self = actor_state(me);
    for (size_t i = 0; i < PROXY_FAMILIES; i++) iptables_sync_stop(&self->iptables[i], me);
    nft_sync_stop(&self->nft, me);
    nft_dns_stop(&self->nft_dns, me);
    flow_sweep_stop(&self->flows, me);
    route_sync_stop(&self->routes, me);
    balancer_node_stop(&self->balancer);
    service_shares_stop(&self->shares);
    informers_done(&self->informers);
    informers_done(&self->parts.triggers);
    health_sync_stop(&self->health, me);
    for (size_t i = 0; i < LENGTH_OF(self->findings); i++) blob_unref(&self->findings[i]);
    free(self->made_with);
    free(self->dns_ip);
    record_unref(&self->api_service);
    close_watch(me, &self->addresses_fd);
    close_watch(me, &self->rules_fd);
}

const config_field_t proxy_config[] = {
    {"node", CONFIG_STRING, offsetof(proxy_args_t, node), 0, 0, "name of the node"},
    {"nodeIP", CONFIG_STRING, offsetof(proxy_args_t, node_ip), 0, 0,
     "the node's address (default: from its Node object)"},
    {"clusterCIDR", CONFIG_STRING, offsetof(proxy_args_t, cluster_cidr), 0, 0,
     "the range of all pods"},
    {"serviceCIDR", CONFIG_STRING, offsetof(proxy_args_t, service_cidr), 0, 0,
     "the range of service addresses"},
    {"backend", CONFIG_STRING, offsetof(proxy_args_t, backend), 0, 0,
     "auto, legacy or nft: which iptables"},
    {"runDir", CONFIG_STRING, offsetof(proxy_args_t, run_dir), 0, 0,
     "folder of sockets (default: the kubelet's)"},
    {"checkInterval", CONFIG_DURATION_MS, offsetof(proxy_args_t, check_interval_ms), 1000,
     24 * 3600 * 1000, "how often rules and routes are checked"},
    {"noRoutes", CONFIG_BOOL, offsetof(proxy_args_t, no_routes), 0, 0,
     "do not make routes to other nodes' pods, except with podNetwork=wireguard"},
    {NULL},
};

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_reply, NULL, false},
    {&actor__stream_end__descriptor, on_reply, NULL, false},
    {&actor__failure__descriptor, on_reply, NULL, false},
    {&api__reply__descriptor, on_reply, NULL, false},
    {&api__recorded__descriptor, on_reply, NULL, false},
    {&actor__done__descriptor, on_reply, "port"},
    {&actor__up__descriptor, on_port_up},
    {&actor__down__descriptor, on_port_down},
    {&node__network_check__descriptor, on_check, "kubelet test", false},
    {&node__host_finding__descriptor, on_finding, "policy ingress", false},
    {&node__network_changed__descriptor, on_ingress_ports, "ingress", false},
    {NULL},
};

const actor_def_t proxy_actor = {
    .role = "proxy",
    .state_size = sizeof(proxy_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
    .starts_unready = true,
};
