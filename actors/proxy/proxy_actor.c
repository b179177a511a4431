#include "actors/proxy/proxy_actor.h"
#include "actors/proxy/flows.h"
#include "actors/proxy/health.h"
#include "actors/proxy/host_ports.h"
#include "actors/proxy/parts.h"
#include "actors/proxy/route_sync.h"
#include "actors/proxy/saved.h"
#include "actors/proxy/view.h"
#include "runtime/actor/child.h"
#include "runtime/api/helpers/cluster_ranges.h"
#include "runtime/base/canary.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/client/api_client.h"
#include "runtime/client/informer.h"
#include "runtime/linux/host_check.h"
#include "runtime/linux/host_repair.h"
#include "runtime/linux/netlink_watch.h"
#include "runtime/io/node_dns.h"
#include "troupe/api.pb-c.h"
#include <sys/epoll.h>

enum {
    TAG_SERVICES = 1,
    TAG_SLICES,
    TAG_NODES,
    TAG_CHILD,
    TAG_CHECK,
    TAG_RETRY,
    TAG_FAKE,
    TAG_FLOWS,
    TAG_HEALTH,
    TAG_SETTINGS,
    TAG_PARTS,
    TAG_ROUTES = TAG_PARTS + PROXY_PARTS_MAX,
    CHECK_SOON_MS = 200,   // another program has changed rules, and may not be done yet
    CHECK_PAUSE_MS = 1000, // at least between two such checks; more if a check takes long
    CHECK_PAUSE_FACTOR = 10,
    FAILURES_REPORTED = 3,        // in a row
    FAKE_MS = 100,                // what iptables takes where there is none
    FLOWS_MS = 100,               // who lives has answered by then
    CHILD_TIMEOUT_MS = 60 * 1000, // 10,000 services take iptables-nft 5 s of CPU
    RETRY_FIRST_MS = 200,
    RETRY_MAX_MS = 30 * 1000,
};

typedef enum {
    PHASE_PROBE,
    PHASE_PROBE_LEGACY,
    PHASE_SAVE,
    PHASE_RESTORE,
    PHASE_CHANGE,
    PHASE_CHECK,
    PHASE_CLEAN, // removes our rules from the other backend
    PHASE_IDLE,
    PHASE_FAILED
} phase_t;

// ---- state -------------------------------------------------------------------------------------

typedef struct {
    const proxy_args_t *args;
    const char *node;
    informers_t informers;
    informer_t *services, *slices, *nodes, *settings;
    route_sync_t routes;
    proxy_parts_t parts;
    bool rules_dirty;
    bool untold; // the API server went away: the next one has not heard what is applied
    phase_t phase;
    child_t child;
    const char *backend; // "legacy" or "nft"; NULL: not chosen yet
    int64_t retry_ms;
    arena_t applied_arena, next_arena;       // memory of the two
    chains_t applied, next;                  // what the kernel has; what the running restore brings
    flow_roads_t applied_roads, next_roads;  // in the same arenas
    conntrack_t *conntrack;                  // NULL: the kernel has none to speak to
    bool udp_moved, tcp_moved;               // endpoints have, and the timer for their flows is set
    bool sweeping;                           // flows are being listed
    int64_t next_revision, applied_revision; // of the slices
    text_t saved;                            // owned copy of the last iptables-save
    health_check_t *checks;                  // of the rules that are being written; in next_arena
    size_t checks_len;
    health_t *health;   // NULL: nothing can be opened here
    char *made_with; // the node's addresses and the ranges that the rules were made with; owned
    VEC(uint32_t) own_ips;
    char *dns_ip;                          // owned; NULL: not read yet
    int addresses_fd, rules_fd; // notifications of the kernel; -1: none
    size_t commits_seen, commits_own; // nftables transactions during the running restore
    uint32_t rule_changes;            // by other programs
    bool is_check_due, is_check_soon;
    int64_t check_begun_ms, check_allowed_ms;
    text_t host_ports;                  // rules of the CNI plugin, as they were before a flush
    text_t other_cleanup;               // input that removes our rules from the other backend
    unsigned failures; // in a row
    bool has_rules;                     // the kernel has some, even if they are out of date
    arena_t rules_problem_arena;
    const host_finding_t *rules_problem; // NULL: none
    uint16_t api_port;                                    // 0: this node does not serve the API
    uint64_t restores;
} proxy_t;

// ---- handlers ----------------------------------------------------------------------------------

static void rules_changed(void *arg, const record_t *was, const record_t *is) {
    if (CANARY(PROXY_KEEPS_DEAD) && was && is) return;
    ((proxy_t *)arg)->rules_dirty = true;
}
static void service_changed(void *arg, const record_t *was, const record_t *is) {
    rules_changed(arg, was, is);
    ((proxy_t *)arg)->routes.is_dirty |=
        is && streq(is->key, "default/kubernetes"); // it has the ranges
}
static void routes_changed(void *arg, const record_t *was, const record_t *is) {
    ((proxy_t *)arg)->routes.is_dirty = true;
}

// ---- children: iptables-save and iptables-restore ----------------------------------------------

static int64_t longer(int64_t retry_ms) {
    return retry_ms * 2 < RETRY_MAX_MS ? retry_ms * 2 : RETRY_MAX_MS;
}

// With old rules most services still work: one service that the kernel refuses must not take all
// nodes out of the cluster.
static void keep_rules_problem(proxy_t *self, const char *what, const char *error) {
    enum { ERROR_BYTES_MAX = 200 };
    arena_t *arena = &self->rules_problem_arena;
    size_t len = strcspn(error, "\n");
    arena_clear(arena);
    host_finding_t problem = {
        "RulesNotWritten", self->has_rules ? HOST_WARNING : HOST_ERROR,
        arena_printf(arena, "%s: %s: %.*s",
                     self->has_rules ? "the rules of services are out of date"
                                     : "services have no rules",
                     what, (int)(len < ERROR_BYTES_MAX ? len : ERROR_BYTES_MAX), error),
        "`sudo apt install iptables kmod`; if the kernel was upgraded, reboot so that it finds its "
        "modules"};
    self->rules_problem = arena_dup(arena, &problem, sizeof problem);
}

static void fail(actor_t *me, proxy_t *self, const char *what) {
    // One line says what and why; the next try looks at everything anew.
    const char *error = self->child.timed_out    ? "timed out"
                        : self->child.errors.len ? self->child.errors.at
                                                 : "it failed";
    log_warn(actor_address(me), "%s: %s; trying again in %lld ms", what, error,
             (long long)self->retry_ms);
    if (++self->failures >= FAILURES_REPORTED) keep_rules_problem(self, what, error);
    actor_count(me, "proxy_sync_failures_total", 1);
    self->phase = PHASE_FAILED;
    actor_timer(me, TAG_RETRY, self->retry_ms);
    self->retry_ms = longer(self->retry_ms);
    if (self->health) health_set_working(self->health, false);
}

// As if a child had done it, on tables in memory: it ends after a while.
static void run_fake(actor_t *me, proxy_t *self, const text_t *input) {
    child_t *c = &self->child;
    why_t why = {0};
    text_reset(&c->output);
    text_reset(&c->errors);
    c->exit_code = 0;
    if (input)
        c->exit_code = tables_fake_restore(self->args->fake, text_str(input), &why) != ERR_OK;
    else
        tables_fake_save(self->args->fake, &c->output);
    text_add(&c->errors, why.text);
    actor_timer(me, TAG_FAKE, FAKE_MS);
}

static void run(actor_t *me, proxy_t *self, phase_t phase, const char *const *argv,
                const text_t *input) {
    why_t why;
    bytes_t in = input ? (bytes_t){(const uint8_t *)text_str(input), input->len} : (bytes_t){0};
    self->phase = phase;
    if (self->args->fake) return run_fake(me, self, input);
    if (child_start(&self->child, me, argv, in, CHILD_TIMEOUT_MS, &why)) {
        text_reset(&self->child.errors);
        text_add(&self->child.errors, why.text);
        fail(me, self, argv[0]);
    }
}

static void run_save(actor_t *me, proxy_t *self, phase_t phase) {
    const char *program = arena_printf(actor_arena(me), "iptables-%s-save", self->backend);
    run(me, self, phase, (const char *const[]){program, NULL}, NULL);
}

static void run_restore(actor_t *me, proxy_t *self, phase_t phase, const text_t *input) {
    const char *program = arena_printf(actor_arena(me), "iptables-%s-restore", self->backend);
    self->commits_seen = self->commits_own = 0;
    for (const char *at = text_str(input); (at = strstr(at, "COMMIT\n")); at++) self->commits_own++;
    run(me, self, phase, (const char *const[]){program, "--noflush", "--wait", "5", NULL}, input);
    self->restores++;
    actor_count(me, "proxy_restores_total", 1);
}

static void keep_saved(proxy_t *self) {
    text_reset(&self->saved);
    text_addn(&self->saved, text_str(&self->child.output), self->child.output.len);
}

// ---- the backend -------------------------------------------------------------------------------

static bool has_legacy_tables(void) {
    char names[2];
    return fs_read_start("/proc/self/net/ip_tables_names", names, sizeof names) && *names;
}

// The CNI plugins and most firewalls call this one.
static bool is_default_legacy(void) {
    char *program CLEANUP(free_charp) = realpath("/usr/sbin/iptables", NULL);
    return program && strstr(program, "legacy");
}

static int open_watch(actor_t *me, netlink_watch_t what) {
    int fd = netlink_watch_open(what);
    if (fd >= 0) actor_watch_fd(me, fd, EPOLLIN);
    return fd;
}

static void use_backend(actor_t *me, proxy_t *self, const char *backend) {
    self->backend = backend;
    if (!self->args->fake && streq(backend, "nft"))
        self->rules_fd = open_watch(me, NETLINK_WATCH_NFTABLES);
    run_save(me, self, PHASE_SAVE);
}

// `saved` has the rules of nft.
static void choose_backend(actor_t *me, proxy_t *self, const char *legacy) {
    const char *nft = text_str(&self->saved);
    bool is_legacy = saved_prefers_legacy(nft, legacy, is_default_legacy());
    saved_cleanup(actor_arena(me), is_legacy ? nft : legacy, &self->other_cleanup);
    log_info(actor_address(me), "iptables backend: %s", is_legacy ? "legacy" : "nft");
    use_backend(me, self, is_legacy ? "legacy" : "nft");
}

static void probed_nft(actor_t *me, proxy_t *self, bool ok) {
    if (!ok) {
        log_info(actor_address(me), "iptables backend: legacy; iptables-nft-save: %s",
                 text_str(&self->child.errors));
        return use_backend(me, self, "legacy");
    }
    keep_saved(self);
    // Without tables there are no rules, and iptables-legacy-save would load its modules.
    if (self->args->fake || !has_legacy_tables()) return choose_backend(me, self, "");
    run(me, self, PHASE_PROBE_LEGACY, (const char *const[]){"iptables-legacy-save", NULL}, NULL);
}

static void probe(actor_t *me, proxy_t *self) {
    run(me, self, PHASE_PROBE, (const char *const[]){"iptables-nft-save", NULL}, NULL);
}

// Rules that stayed there would go on sending clients to the endpoints of that time.
static void clean_other_backend(actor_t *me, proxy_t *self) {
    const char *program =
        streq(self->backend, "nft") ? "iptables-legacy-restore" : "iptables-nft-restore";
    run(me, self, PHASE_CLEAN, (const char *const[]){program, "--noflush", "--wait", "5", NULL},
        &self->other_cleanup);
    text_done(&self->other_cleanup);
}

// ---- rules that another program changes --------------------------------------------------------

static void check_soon(actor_t *me, proxy_t *self) {
    int64_t wait_ms = self->check_allowed_ms - actor_now_ms(me);
    if (self->is_check_soon) return;
    self->is_check_soon = true;
    actor_timer(me, TAG_CHECK, wait_ms > CHECK_SOON_MS ? wait_ms : CHECK_SOON_MS);
}

static void check_later(actor_t *me, proxy_t *self) {
    if (!self->is_check_soon) actor_timer(me, TAG_CHECK, self->args->check_interval_ms);
}

static void read_commits(actor_t *me, proxy_t *self) {
    if (self->rules_fd >= 0) self->commits_seen += netlink_watch_read(self->rules_fd);
    if (self->commits_seen > self->commits_own) {
        self->rule_changes++;
        check_soon(me, self);
    }
    if (self->phase != PHASE_RESTORE && self->phase != PHASE_CHANGE)
        self->commits_seen = self->commits_own = 0;
}

static void begin_check(actor_t *me, proxy_t *self) {
    self->is_check_due = false;
    self->check_begun_ms = actor_now_ms(me);
    run_save(me, self, PHASE_CHECK);
}

// The next settle writes all rules. Flows that began meanwhile are then judged, too.
static void start_over(proxy_t *self, const saved_t *saved) {
    keep_saved(self);
    self->has_rules = !saved->missing_jumps;
    self->applied = (chains_t){0};
    self->applied_roads = (flow_roads_t){0};
    self->rules_dirty = true;
}

// Without notifications the copy could be old, and bring back the ports of a deleted pod.
static void keep_host_ports(proxy_t *self, const saved_t *saved) {
    if (self->rules_fd < 0 || saved_is_nat_flushed(saved)) return;
    text_reset(&self->host_ports);
    host_ports_read(text_str(&self->child.output), &self->host_ports);
}

static void saved_arrived(actor_t *me, proxy_t *self) {
    bool is_check = self->phase == PHASE_CHECK;
    saved_t saved;
    saved_read(actor_arena(me), text_str(&self->child.output), &saved);
    self->phase = PHASE_IDLE;
    check_later(me, self);
    keep_host_ports(self, &saved);
    if (!is_check) return start_over(self, &saved);
    int64_t pause_ms = (actor_now_ms(me) - self->check_begun_ms) * CHECK_PAUSE_FACTOR;
    self->check_allowed_ms =
        actor_now_ms(me) + (pause_ms > CHECK_PAUSE_MS ? pause_ms : CHECK_PAUSE_MS);
    if (saved_is_intact(&saved, &self->applied)) return;
    log_warn(actor_address(me), "another program has changed the rules: writing them again");
    start_over(self, &saved);
}

// ---- health checks -----------------------------------------------------------------------------

// In the arena, with its texts: the objects may be gone when the rules have been written.
static void keep_checks(proxy_t *self, const proxy_view_t *view) {
    self->checks_len = view->checks_len;
    self->checks = ARENA_ARRAY(&self->next_arena, health_check_t, view->checks_len + 1);
    for (size_t i = 0; i < view->checks_len; i++) {
        self->checks[i] = view->checks[i];
        self->checks[i].ns = arena_strdup(&self->next_arena, view->checks[i].ns);
        self->checks[i].service = arena_strdup(&self->next_arena, view->checks[i].service);
    }
}

static void answer_checks(actor_t *me, proxy_t *self) {
    why_t why;
    if (!self->health) return;
    health_set_working(self->health, true);
    if (health_set(self->health, self->checks, self->checks_len, &why))
        log_warn(actor_address(me), "%s; trying again with the next change", why.text);
}

static void serve_checks(actor_t *me, proxy_t *self) {
    health_serve(self->health);
    int64_t timeout_ms = health_timeout_ms(self->health);
    if (timeout_ms >= 0) actor_timer(me, TAG_HEALTH, timeout_ms);
}

// ---- building ----------------------------------------------------------------------------------

static const char *own_ip(const proxy_t *self) {
    if (!is_empty(self->args->node_ip)) return self->args->node_ip;
    const record_t *record = informer_get(self->nodes, "", self->node);
    const Core__Node *node = record ? RECORD_AS(Core__Node, record) : NULL;
    for (size_t i = 0; node && node->status && i < node->status->n_addresses; i++)
        if (streq(or_empty(node->status->addresses[i]->type), "InternalIP"))
            return or_empty(node->status->addresses[i]->address);
    return "";
}

static const Core__Service *api_service(const proxy_t *self) {
    const record_t *record = informer_get(self->services, "default", "kubernetes");
    return record ? RECORD_AS(Core__Service, record) : NULL;
}

static const char *pod_range(const proxy_t *self) {
    return cluster_pod_range(self->args->cluster_cidr, api_service(self));
}

static const char *service_range(const proxy_t *self) {
    return cluster_service_range(self->args->service_cidr, api_service(self));
}

// Returns all that the rules depend on, besides services and their endpoints.
static const char *surroundings(const proxy_t *self, arena_t *arena) {
    return arena_printf(arena, "%s %s %s %s %d", own_ip(self), or_empty(self->dns_ip),
                        pod_range(self), service_range(self), self->routes.hides_network);
}

static uint16_t api_port_here(const proxy_t *self, const proxy_view_t *view) {
    const proxy_port_t *api = proxy_api_port(view);
    for (size_t i = 0; api && i < api->endpoints_len; i++)
        if (streq(api->endpoints[i].ip, own_ip(self))) return api->endpoints[i].port;
    return 0;
}

static void build(actor_t *me, proxy_t *self) {
    arena_t *arena = actor_arena(me);
    records_t services = informer_all(self->services), slices = informer_all(self->slices);
    const Core__Service **all_services = ARENA_ARRAY(arena, const Core__Service *, services.len);
    const Discovery__EndpointSlice **all_slices =
        ARENA_ARRAY(arena, const Discovery__EndpointSlice *, slices.len);
    for (size_t i = 0; i < services.len; i++)
        all_services[i] = RECORD_AS(Core__Service, services.at[i]);
    for (size_t i = 0; i < slices.len; i++)
        all_slices[i] = RECORD_AS(Discovery__EndpointSlice, slices.at[i]);
    free(self->made_with);
    self->made_with = str_dup(surroundings(self, arena));
    proxy_objects_t objects = {.node = self->node,
                               .node_ip = own_ip(self),
                               .cluster_cidr = pod_range(self),
                               .service_cidr = self->routes.hides_network ? "" : service_range(self),
                               .dns_ip = self->dns_ip,
                               .services = all_services,
                               .services_len = services.len,
                               .slices = all_slices,
                               .slices_len = slices.len};
    proxy_view_t view;
    size_t left_out;
    proxy_view(&objects, arena, &view);
    arena_clear(&self->next_arena);
    proxy_rules(&view, &self->next_arena, &self->next, &left_out);
    flow_roads(&view, &self->next_arena, &self->next_roads);
    keep_checks(self, &view);
    self->api_port = api_port_here(self, &view);
    self->next_revision = informer_revision(self->slices);
    self->rules_dirty = false;
    actor_gauge(me, "proxy_chains", (int64_t)self->next.len);
    if (left_out)
        log_warn(actor_address(me),
                 "%zu service ports or endpoints are over the limit and have no rules", left_out);
}

static void restore_all(actor_t *me, proxy_t *self) {
    arena_t *arena = actor_arena(me);
    saved_t saved;
    chains_t stale;
    text_t input = TEXT_HEAP;
    build(me, self);
    saved_read(arena, text_str(&self->saved), &saved);
    saved_stale(&saved, &self->next, arena, &stale);
    chains_print(&self->next, &stale, saved.missing_jumps,
                 streq(self->backend, "nft") ? NFT_TRANSACTION_MAX : 0, &input);
    host_ports_restore(text_str(&self->host_ports), text_str(&self->saved), &input);
    run_restore(me, self, PHASE_RESTORE, &input);
    text_done(&input);
}

// All of them: a kubelet asks any whether a pod is drained.
static void tell_synced(actor_t *me, const proxy_t *self) {
    Api__EndpointsSynced synced = {PROTOBUF_C_MESSAGE_INIT(&api__endpoints_synced__descriptor)};
    synced.node = self->node;
    synced.revision = self->applied_revision;
    api_tell_all(me, &synced.base);
}

static void on_informer(actor_t *me, const message_t *msg, const void *body) {
    proxy_t *self = actor_state(me);
    if (informers_handle(&self->parts.triggers, me, msg, body)) return;
    informers_handle(&self->informers, me, msg, body);
    if (!streq(msg->type, api__watch_events__descriptor.name)) {
        self->untold = true;
    } else if (self->untold && self->applied.len) {
        self->untold = false;
        tell_synced(me, self);
    }
}

// ---- flows to endpoints that are gone -------------------------------------------------------------

// New clients are sent elsewhere since the rules were written. Those who asked just before may be
// about to be answered, so this waits a moment.
static void sweep_later(actor_t *me, proxy_t *self, bool udp_moved, bool tcp_moved) {
    if (!self->conntrack || !(udp_moved || tcp_moved)) return;
    if (!self->udp_moved && !self->tcp_moved) actor_timer(me, TAG_FLOWS, FLOWS_MS);
    self->udp_moved |= udp_moved;
    self->tcp_moved |= tcp_moved;
}

static void sweep_flows(actor_t *me, proxy_t *self) {
    why_t why;
    if (self->sweeping) return actor_timer(me, TAG_FLOWS, FLOWS_MS);
    if (conntrack_list(self->conntrack, !self->udp_moved, &why))
        log_warn(actor_address(me), "%s: clients of endpoints that are gone have to wait",
                 why.text);
    else
        self->sweeping = true;
    self->udp_moved = self->tcp_moved = false;
}

static bool stale_flow(void *arg, const flow_t *flow) { return flow_is_stale(arg, flow); }

static void on_flows(actor_t *me, proxy_t *self) {
    flow_roads_t roads = self->applied_roads;
    roads.own_ips = self->own_ips.at;
    roads.own_ips_len = self->own_ips.len;
    if (conntrack_read(self->conntrack, stale_flow, &roads)) return;
    self->sweeping = false;
    actor_gauge(me, "proxy_flows_deleted", (int64_t)conntrack_deleted(self->conntrack));
}

static void restored(actor_t *me, proxy_t *self) {
    arena_t old = self->applied_arena;
    self->applied_arena = self->next_arena;
    const flow_roads_t *was = &self->applied_roads, *is = &self->next_roads;
    sweep_later(me, self, !flow_roads_equal(was, is, IPPROTO_UDP),
                !flow_roads_equal(was, is, IPPROTO_TCP));
    self->applied = self->next;
    self->applied_roads = self->next_roads;
    answer_checks(me, self);
    self->next_arena = old;
    arena_clear(&self->next_arena);
    self->applied_revision = self->next_revision;
    self->phase = PHASE_IDLE;
    self->retry_ms = RETRY_FIRST_MS;
    actor_set_ready(me, true);
    tell_synced(me, self);
    self->failures = 0;
    self->has_rules = true;
    self->rules_problem = NULL;
    read_commits(me, self);
    if (self->other_cleanup.len) clean_other_backend(me, self);
}

static void child_ended(actor_t *me, proxy_t *self) {
    bool ok = self->child.exit_code == 0 && !self->child.timed_out && !self->child.output_cut;
    switch (self->phase) {
    case PHASE_PROBE: probed_nft(me, self, ok); break;
    case PHASE_PROBE_LEGACY:
        choose_backend(me, self, ok ? text_str(&self->child.output) : "");
        break;
    case PHASE_SAVE: // settle goes on once the informers have seen everything
    case PHASE_CHECK:
        if (!ok) return fail(me, self, "iptables-save");
        saved_arrived(me, self);
        break;
    case PHASE_RESTORE:
    case PHASE_CHANGE:
        if (!ok) return fail(me, self, "iptables-restore");
        restored(me, self);
        break;
    case PHASE_CLEAN:
        if (!ok)
            log_warn(actor_address(me), "old rules stay in the other iptables backend: %s",
                     text_str(&self->child.errors));
        self->phase = PHASE_IDLE;
        break;
    case PHASE_IDLE:
    case PHASE_FAILED: assert(false); // no child runs then
    }
}

// ---- addresses and routes of the machine -------------------------------------------------------

static void read_addresses(actor_t *me, proxy_t *self) {
    size_t len;
    if (self->addresses_fd >= 0) (void)netlink_watch_read(self->addresses_fd);
    const uint32_t *ips = netlink_own_addresses(actor_arena(me), &len);
    if (!ips) return;
    vec_reset(&self->own_ips);
    for (size_t i = 0; i < len; i++) vec_push(&self->own_ips, ips[i]);
    free(self->dns_ip);
    self->dns_ip = str_dup(netlink_local_of(actor_arena(me), DNS_ADDRESS_LABEL));
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    proxy_t *self = actor_state(me);
    if (route_sync_on_fd(&self->routes, me, fd)) return;
    if (self->conntrack && fd == conntrack_fd(self->conntrack))
        on_flows(me, self);
    else if (self->health && fd == health_fd(self->health))
        serve_checks(me, self);
    else if (fd == self->addresses_fd)
        read_addresses(me, self);
    else if (fd == self->rules_fd)
        read_commits(me, self);
    else if (child_ready(&self->child, me, fd) == CHILD_DONE)
        child_ended(me, self);
}

static void on_timer(actor_t *me, uint64_t tag) {
    proxy_t *self = actor_state(me);
    if (informers_timer(&self->informers, me, tag)) return;
    if (informers_timer(&self->parts.triggers, me, tag)) return;
    if (route_sync_on_timer(&self->routes, me, tag)) return;
    if (child_timer(&self->child, me, tag) != CHILD_NOT_MINE) return;
    if (tag == TAG_FAKE) return child_ended(me, self);
    if (tag == TAG_RETRY && self->phase == PHASE_FAILED)
        self->backend ? run_save(me, self, PHASE_SAVE) : probe(me, self);
    if (tag == TAG_CHECK) self->is_check_due = true, self->is_check_soon = false;
    if (tag == TAG_HEALTH) serve_checks(me, self);
    if (tag == TAG_FLOWS) sweep_flows(me, self);
}

// ---- settle ------------------------------------------------------------------------------------

static void settle(actor_t *me) {
    proxy_t *self = actor_state(me);
    if (!network_follow_is_known(self->settings)) return;
    network_settings_t settings = network_follow_settings(self->settings);
    if (!self->args->fake) proxy_parts_settle(&self->parts, me, self->args, &settings, TAG_PARTS);
    if (informer_is_synced(self->nodes) && informer_is_synced(self->services))
        route_sync_settle(&self->routes, me,
                          &(route_sync_input_t){self->node, own_ip(self), pod_range(self),
                                                service_range(self), self->nodes, &settings});
    if (self->made_with && !streq(self->made_with, surroundings(self, actor_arena(me))))
        self->rules_dirty = true;
    bool synced = informer_is_synced(self->services) && informer_is_synced(self->slices);
    if (self->phase != PHASE_IDLE) return;
    if (self->is_check_due && self->applied.len) return begin_check(me, self);
    if (!synced || !self->rules_dirty) return;
    if (self->applied.len == 0) {
        restore_all(me, self);
        return;
    }
    text_t input = TEXT_HEAP;
    build(me, self);
    if (chains_print_change(&self->applied, &self->next, &input)) {
        run_restore(me, self, PHASE_CHANGE, &input);
    } else { // what changed does not show in the rules
        self->applied_revision = self->next_revision;
        answer_checks(me, self);
        tell_synced(me, self);
    }
    text_done(&input);
}

// ---- what the kubelet reports ------------------------------------------------------------------

static void on_check(actor_t *me, const message_t *msg, const void *body) {
    const proxy_t *self = actor_state(me);
    const Node__NetworkCheck *request = body;
    bool knows_ranges = informer_is_synced(self->services);
    const host_finding_t *const problems[] = {self->rules_problem, self->routes.problem};
    arena_t *arena = actor_arena(me);
    Node__NetworkCheckReply reply = {
        .base.descriptor = &node__network_check_reply__descriptor,
        .findings =
            ARENA_ARRAY(arena, Node__HostFinding *, request->n_findings + LENGTH_OF(problems)),
        .pod_range = knows_ranges ? pod_range(self) : "",
        .service_range = knows_ranges ? service_range(self) : "",
        .rule_changes = self->rule_changes,
        .api_port = informer_len(self->nodes) > 1 ? self->api_port : 0};
    for (size_t i = 0; i < request->n_findings; i++)
        reply.findings[reply.n_findings++] = request->findings[i];
    for (size_t i = 0; i < LENGTH_OF(problems); i++)
        if (problems[i]) reply.findings[reply.n_findings++] = host_finding_pack(arena, problems[i]);
    actor_reply(me, msg, &reply.base);
}

// ---- life --------------------------------------------------------------------------------------

// A kubelet does the same, but the proxy may run without one.
static void set_kernel_switches(actor_t *me) {
    text_t done = {.arena = actor_arena(me)};
    host_repair_switches(&done);
    for (char *rest = done.at, *line; (line = strsep(&rest, "\n")) && *line;)
        log_info(actor_address(me), "%s", line);
}

static informer_t *follow(proxy_t *self, const char *group, const char *name, uint64_t tag,
                          informer_changed_fn changed) {
    informer_spec_t spec = {.kind = kind_find(group, "v1", name), .tag = tag, .shared = true};
    informer_t *informer = informers_add(&self->informers, &spec);
    informer_subscribe(informer, changed, self);
    return informer;
}

static err_t open_kernel(actor_t *me, proxy_t *self, why_t *why) {
    err_t err = health_new(&self->health, why);
    if (err) return err;
    actor_watch_fd(me, health_fd(self->health), EPOLLIN);
    if (conntrack_new(&self->conntrack, why))
        log_warn(actor_address(me), "%s: flows to endpoints that are gone are left alone",
                 why->text);
    else
        actor_watch_fd(me, conntrack_fd(self->conntrack), EPOLLIN);
    set_kernel_switches(me);
    self->addresses_fd = open_watch(me, NETLINK_WATCH_ADDRESSES);
    read_addresses(me, self);
    return ERR_OK;
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    proxy_t *self = actor_state(me);
    self->args = args;
    self->addresses_fd = self->rules_fd = -1;
    self->node = is_empty(self->args->node) ? actor_name(me) : self->args->node;
    self->retry_ms = RETRY_FIRST_MS;
    child_init(&self->child, TAG_CHILD);
    self->services = follow(self, "", "Service", TAG_SERVICES, service_changed);
    self->slices = follow(self, "discovery.k8s.io", "EndpointSlice", TAG_SLICES, rules_changed);
    self->nodes = follow(self, "", "Node", TAG_NODES, routes_changed);
    informer_spec_t settings = network_follow_spec(TAG_SETTINGS);
    self->settings = informers_add(&self->informers, &settings);
    informer_subscribe(self->settings, routes_changed, self);
    err_t err = route_sync_start(&self->routes, me, args, TAG_ROUTES, why);
    if (!err && !self->args->fake) err = open_kernel(me, self, why);
    if (err) return err;
    informers_start(&self->informers, me);
    const char *wish = self->args->backend;
    if (streq(wish, "legacy") || streq(wish, "nft")) {
        use_backend(me, self, wish);
    } else if (streq(wish, "auto")) {
        probe(me, self);
    } else
        return why_set(why, ERR_USAGE, "proxy: backend \"%s\": want auto, legacy or nft", wish);
    return ERR_OK;
}

static void close_watch(actor_t *me, int *fd) {
    if (*fd >= 0) actor_unwatch_fd(me, *fd);
    close_fdp(fd);
}

static void stop(actor_t *me) {
    proxy_t *self = actor_state(me);
    child_done(&self->child, me);
    informers_done(&self->informers);
    informers_done(&self->parts.triggers);
    route_sync_stop(&self->routes, me);
    if (self->health) actor_unwatch_fd(me, health_fd(self->health));
    health_destroy(&self->health);
    free(self->made_with);
    free(self->dns_ip);
    vec_done(&self->own_ips);
    close_watch(me, &self->addresses_fd);
    close_watch(me, &self->rules_fd);
    text_done(&self->other_cleanup);
    text_done(&self->host_ports);
    arena_done(&self->rules_problem_arena);
    if (self->conntrack) actor_unwatch_fd(me, conntrack_fd(self->conntrack));
    conntrack_destroy(&self->conntrack);
    text_done(&self->saved);
    arena_done(&self->applied_arena);
    arena_done(&self->next_arena);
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
    {"checkInterval", CONFIG_DURATION_MS, offsetof(proxy_args_t, check_interval_ms), 1000,
     24 * 3600 * 1000, "how often rules and routes are checked"},
    {"noRoutes", CONFIG_BOOL, offsetof(proxy_args_t, no_routes), 0, 0,
     "do not make routes to other nodes' pods"},
    {NULL},
};

static const handler_t handlers[] = {
    {&api__watch_events__descriptor, on_informer, NULL, false},
    {&actor__stream_end__descriptor, on_informer, NULL, false},
    {&actor__failure__descriptor, on_informer, NULL, false},
    {&node__network_check__descriptor, on_check, "kubelet test", false},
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
