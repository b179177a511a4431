#include "actors/shared/host/host_check.h"
#include "actors/shared/host/host_firewall.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/ip.h"
#include "runtime/format/rfc3339.h"

enum {
    ROUTE_BITS_MIN = 8,      // wider routes are parts of a default route, as VPNs make them
    DISK_FREE_PERCENT = 10,  // less is a finding, unless it is more than DISK_ENOUGH_BYTES
    INODES_FREE_PERCENT = 2, // less is a finding
};
#define DISK_ENOUGH_BYTES (2LL << 30)

const host_module_t host_modules[HOST_MODULE_COUNT] = {
    [HOST_MODULE_BR_NETFILTER] = {"br_netfilter", "/proc/sys/net/bridge/bridge-nf-call-iptables",
                                  NULL, "pods cannot reach services on their own node"},
    [HOST_MODULE_NF_CONNTRACK] = {"nf_conntrack", "/proc/sys/net/netfilter/nf_conntrack_max", NULL,
                                  "services cannot be reached"},
    [HOST_MODULE_OVERLAY] = {"overlay", "/proc/filesystems", "\toverlay\n",
                             "containers cannot start"},
};

const host_switch_t host_switches[HOST_SWITCH_COUNT] = {
    [HOST_SWITCH_FORWARD] = {"net.ipv4.ip_forward", 1, HOST_ERROR,
                             "packets of pods do not leave the node"},
    [HOST_SWITCH_BRIDGE] = {"net.bridge.bridge-nf-call-iptables", 1, HOST_ERROR,
                            "pods cannot reach services on their own node"},
    [HOST_SWITCH_CONNTRACK_MAX] = {"net.netfilter.nf_conntrack_max", 131072, HOST_WARNING,
                                   "the kernel drops connections beyond that number"},
    [HOST_SWITCH_IPV6_FORWARD] = {"net.ipv6.conf.all.forwarding", 1, HOST_ERROR,
                                  "IPv6 packets of pods do not leave the node"},
    [HOST_SWITCH_IPV6_BRIDGE] = {"net.bridge.bridge-nf-call-ip6tables", 1, HOST_ERROR,
                                 "pods cannot reach IPv6 services on their own node"},
};

// ---- findings -----------------------------------------------------------------------------------
void host_findings_add(host_findings_t *findings, host_finding_t finding) {
    if (findings->len < HOST_FINDINGS_MAX) findings->at[findings->len++] = finding;
}

bool host_findings_have_error(const host_findings_t *findings) {
    for (size_t i = 0; i < findings->len; i++)
        if (findings->at[i].severity == HOST_ERROR) return true;
    return false;
}

const char *host_finding_text(arena_t *arena, const host_finding_t *finding) {
    return arena_printf(arena, "%s. To fix it: %s", finding->message, finding->cure);
}

Node__HostFinding *host_finding_pack(arena_t *arena, const host_finding_t *finding) {
    Node__HostFinding *packed = MSG_NEW(arena, Node__HostFinding, node__host_finding__descriptor);
    packed->name = finding->name;
    packed->is_error = finding->severity == HOST_ERROR;
    packed->text = host_finding_text(arena, finding);
    return packed;
}

typedef struct {
    const host_needs_t *needs;
    const host_facts_t *facts;
    arena_t *arena;
    host_findings_t *findings;
} host_checking_t;

static void report(const host_checking_t *c, const char *name, host_severity_t severity,
                   const char *message, const char *cure) {
    host_findings_add(c->findings, (host_finding_t){name, severity, message, cure});
}

// ---- the kernel ---------------------------------------------------------------------------------
static void check_module(const host_checking_t *c, host_module_id_t id) {
    const host_module_t *module = &host_modules[id];
    host_module_state_t state = c->facts->modules[id];
    if (state == HOST_MODULE_LOADED || (state == HOST_MODULE_LOADABLE && !c->needs->is_running) ||
        (id == HOST_MODULE_OVERLAY && c->needs->has_other_runtime))
        return;
    const char *cure = arena_printf(c->arena, "sudo modprobe %s", module->name);
    if (state == HOST_MODULE_NO_MODPROBE) cure = "sudo apt install kmod";
    if (state == HOST_MODULE_NOT_FOUND)
        cure = arena_printf(c->arena,
                            "install the modules of the running kernel, or reboot after a kernel "
                            "upgrade; then `%s` succeeds",
                            cure);
    report(c, "ModuleMissing", HOST_ERROR,
           arena_printf(c->arena, "kernel module %s cannot be loaded: %s", module->name,
                        module->effect),
           cure);
}

static void check_switch(const host_checking_t *c, host_switch_id_t id) {
    const host_switch_t *wanted = &host_switches[id];
    const host_switch_state_t *state = &c->facts->switches[id];
    if (state->value < 0 || state->value >= wanted->least) return;
    if (c->needs->has_own_bridge && (id == HOST_SWITCH_BRIDGE || id == HOST_SWITCH_IPV6_BRIDGE))
        return;
    if (c->facts->is_dev_machine && id == HOST_SWITCH_CONNTRACK_MAX) return;
    if (!c->needs->is_running && !state->is_read_only) return;
    const char *command =
        arena_printf(c->arena, "sudo sysctl -w %s=%lld", wanted->name, (long long)wanted->least);
    report(c, "SysctlWrong", wanted->severity,
           arena_printf(c->arena, "%s is %lld and cannot be changed: %s", wanted->name,
                        (long long)state->value, wanted->effect),
           state->is_read_only
               ? arena_printf(c->arena, "`%s`, outside of the container if this is one", command)
               : command);
}

static bool has_controller(const host_checking_t *c, const char *name) {
    return strstr(arena_printf(c->arena, " %s ", or_empty(c->facts->controllers)),
                  arena_printf(c->arena, " %s ", name));
}

// Containers without limits run without these controllers; runc needs `devices` under version 1.
static void check_cgroups(const host_checking_t *c) {
    static const struct {
        const char *name, *effect;
    } controllers[] = {{"cpu", "processor requests and limits do not work"},
                       {"memory", "pods with memory limits do not start"},
                       {"pids", "processes are not counted"}};
    if (!c->facts->has_cgroup_v2 && !has_controller(c, "devices")) {
        report(c, "CgroupMissing", HOST_ERROR,
               "/sys/fs/cgroup has neither cgroup v2 nor the controller devices of v1: containers "
               "cannot start",
               "sudo mount -t cgroup2 none /sys/fs/cgroup");
        return;
    }
    for (size_t i = 0; i < LENGTH_OF(controllers); i++) {
        const char *name = controllers[i].name;
        if (has_controller(c, name)) continue;
        report(c, "CgroupMissing", HOST_WARNING,
               arena_printf(c->arena, "cgroup controller %s is not available: %s", name,
                            controllers[i].effect),
               arena_printf(c->arena,
                            "remove `cgroup_disable=%s` from the kernel's command line, or add "
                            "`cgroup_enable=%s` on a Raspberry Pi, and reboot",
                            name, name));
    }
}

// ---- ranges -------------------------------------------------------------------------------------
cidr_t host_range_in(const char *list, ip_family_t family) {
    char *copy CLEANUP(free_charp) = str_dup(or_empty(list));
    cidr_t range;
    for (char *rest = copy; rest;)
        if (cidr_parse(strsep(&rest, ","), &range) && range.ip.family == family)
            return cidr_masked(range);
    return (cidr_t){0};
}

static bool route_overlaps(const route_t *route, const cidr_t *range, cidr_t *ret_dst) {
    return cidr_parse(route->dst, ret_dst) && ret_dst->bits >= ROUTE_BITS_MIN &&
           cidr_overlaps(*ret_dst, *range);
}

// A route to a single address is no network: tunnels of pod networks have such routes.
static bool is_attached(const route_t *route, const cidr_t *dst) {
    return !*route->via && *route->device && dst->bits < 8 * (int)ip_len(dst->ip);
}

// A wider network counts if its router or the machine's own address lies in the range.
static bool is_hidden_by(const route_t *route, const cidr_t *range, const route_t *routes,
                         size_t routes_len) {
    cidr_t dst;
    if (!route_overlaps(route, range, &dst) || !is_attached(route, &dst)) return false;
    if (dst.bits >= range->bits || cidr_contains(*range, ip_parse(route->src))) return true;
    for (size_t i = 0; i < routes_len; i++)
        if (has_suffix(routes[i].dst, "/0") && cidr_contains(*range, ip_parse(routes[i].via)))
            return true;
    return false;
}

const route_t *host_network_within(const char *range, const route_t *routes, size_t routes_len) {
    cidr_t parsed;
    if (!cidr_parse(range, &parsed)) return NULL;
    for (size_t i = 0; i < routes_len; i++)
        if (is_hidden_by(&routes[i], &parsed, routes, routes_len)) return &routes[i];
    return NULL;
}

static bool is_free(const host_checking_t *c, const cidr_t *candidate) {
    const char *const taken[] = {c->needs->pod_range, c->needs->service_range};
    cidr_t other;
    for (size_t i = 0; i < LENGTH_OF(taken); i++)
        if (cidr_parse(taken[i], &other) && cidr_overlaps(*candidate, other)) return false;
    for (size_t i = 0; i < c->facts->routes_len; i++)
        if (route_overlaps(&c->facts->routes[i], candidate, &other)) return false;
    return true;
}

// Pods get the first free range and services the second, so the two proposals differ.
static const char *free_range(const host_checking_t *c, bool is_for_services) {
    static const struct {
        uint8_t first, from, to;
    } blocks[] = {{10, 42, 95}, {172, 20, 30}, {100, 64, 127}};
    size_t skip = is_for_services;
    for (uint8_t third = 1; c->needs->is_ipv6 && third; third++) {
        cidr_t candidate = {{IP_V6, {0xfd, 0, 0, 0x42, 0, third}}, is_for_services ? 112 : 56};
        if (is_free(c, &candidate) && !skip--) return cidr_print(c->arena, candidate);
    }
    for (size_t i = 0; i < LENGTH_OF(blocks); i++)
        for (uint32_t second = blocks[i].from; second <= blocks[i].to; second++) {
            cidr_t candidate = {{IP_V4, {blocks[i].first, (uint8_t)second}}, 16};
            if (is_free(c, &candidate) && !skip--) return cidr_print(c->arena, candidate);
        }
    return "A-FREE-RANGE";
}

static void report_overlap(const host_checking_t *c, bool is_of_services, const char *range,
                           const route_t *route, host_severity_t severity) {
    const char *setting =
        arena_printf(c->arena, "set `%s: %s` in config.yaml on the masters",
                     is_of_services ? "serviceRange" : "podRange", free_range(c, is_of_services));
    report(c, HOST_RANGE_FINDING, severity,
           arena_printf(c->arena,
                        "%s range %s overlaps the network %s on %s: an address in both is not "
                        "reachable in one of them",
                        is_of_services ? "service" : "pod", range, route->dst, route->device),
           c->needs->is_running
               ? arena_printf(c->arena, "move that network, or %s of a new cluster", setting)
               : setting);
}

// Routes through a router that lie within the pod range may lead to the pods of other nodes. A
// wider route through a router does no harm to the cluster, and is no reason to refuse it.
static void check_range(const host_checking_t *c, bool is_of_services) {
    const char *text = is_of_services ? c->needs->service_range : c->needs->pod_range;
    const route_t *found = NULL;
    bool is_serious = false;
    cidr_t range, dst;
    if (!cidr_parse(text, &range)) return;
    for (size_t i = 0; i < c->facts->routes_len && !is_serious; i++) {
        const route_t *route = &c->facts->routes[i];
        if (!*route->device || !route_overlaps(route, &range, &dst)) continue;
        is_serious = is_attached(route, &dst);
        if (is_serious || dst.bits < range.bits || is_of_services) found = route;
    }
    if (found && (is_serious || !c->needs->is_running))
        report_overlap(c, is_of_services, text, found,
                       is_serious && !c->needs->is_running ? HOST_ERROR : HOST_WARNING);
}

static void check_ipv6(const host_checking_t *c) {
    const char *range = c->needs->node_range_ipv6;
    if (is_empty(range)) return;
    if (c->facts->lacks_ipv6)
        report(c, "IPv6Missing", HOST_ERROR,
               arena_printf(c->arena, "IPv6 is turned off: pods cannot get addresses of %s", range),
               "`sudo sysctl -w net.ipv6.conf.all.disable_ipv6=0`, and remove `ipv6.disable=1` "
               "from the kernel's command line");
    const route_t *hidden = host_network_within(range, c->facts->routes, c->facts->routes_len);
    if (hidden)
        report(c, HOST_RANGE_FINDING, HOST_ERROR,
               arena_printf(c->arena, "pod range %s overlaps the network %s on %s", range,
                            hidden->dst, hidden->device),
               "move that network, or give a new cluster another IPv6 range");
}

static void check_ranges(const host_checking_t *all) {
    host_facts_t facts = *all->facts;
    route_t *routes = ARENA_ARRAY(all->arena, route_t, facts.routes_len + 1);
    facts.routes = routes;
    facts.routes_len = 0;
    for (size_t i = 0; i < all->facts->routes_len; i++)
        if (!streq(all->facts->routes[i].device, or_empty(all->needs->bridge)))
            routes[facts.routes_len++] = all->facts->routes[i];
    const host_checking_t c = {all->needs, &facts, all->arena, all->findings};
    // The bridge would take the address of the router, or the route to the network.
    const route_t *hidden = host_network_within(c.needs->node_range, routes, facts.routes_len);
    if (hidden)
        report_overlap(&c, false, c.needs->node_range, hidden, HOST_ERROR);
    else
        check_range(&c, false);
    check_range(&c, true);
    check_ipv6(&c);
}

// ---- address, resolver, disk, clock -------------------------------------------------------------
static void check_family(const host_checking_t *c) {
    ip_family_t own = ip_parse(c->needs->node_ip).family;
    ip_family_t first = cidr_parse_family(c->needs->service_range);
    if (!own || !first || own == first || streq(c->needs->node_ip, "127.0.0.1")) return;
    report(c, "AddressMissing", HOST_ERROR,
           arena_printf(c->arena,
                        "the cluster needs an %s address of the node, and %s is none: other nodes "
                        "cannot reach its pods",
                        ip_family_name(first), c->needs->node_ip),
           "`sudo troupe down && sudo troupe up -d --node-ip ADDRESS`");
}

static void check_address(const host_checking_t *c) {
    if (!c->facts->lacks_node_ip) return;
    report(c, "AddressMissing", HOST_WARNING,
           arena_printf(c->arena,
                        "no network device has the node's address %s: other nodes cannot reach "
                        "its pods",
                        c->needs->node_ip),
           "give the machine this address again, or `sudo troupe down && sudo troupe up -d "
           "--node-ip ADDRESS`");
}

static bool names_a_server(const char *resolv_conf) {
    for (const char *line = resolv_conf; line; line = strchr(line, '\n')) {
        line += strspn(line, " \t\r\n");
        if (has_prefix(line, "nameserver ") || has_prefix(line, "nameserver\t")) return true;
    }
    return false;
}

static void check_resolver(const host_checking_t *c) {
    const char *path = c->needs->resolv_conf;
    if (is_empty(path) || names_a_server(c->facts->resolv_conf)) return;
    report(c, "ResolverMissing", HOST_WARNING,
           arena_printf(c->arena, "%s %s: pods cannot resolve names outside of the cluster", path,
                        c->facts->resolv_conf ? "names no server" : "cannot be read"),
           arena_printf(c->arena, "echo nameserver ADDRESS | sudo tee -a %s", path));
}

// The messages have no current amounts: each new message is a write to the Node and an event.
static void check_disk(const host_checking_t *c) {
    const host_facts_t *f = c->facts;
    const char *dir = c->needs->data_dir;
    int64_t least_bytes = f->disk_bytes / 100 * DISK_FREE_PERCENT;
    if (least_bytes > DISK_ENOUGH_BYTES) least_bytes = DISK_ENOUGH_BYTES;
    if (f->is_on_overlayfs && !c->needs->has_other_runtime)
        report(c, "DiskUnfit", HOST_ERROR,
               arena_printf(c->arena, "%s is on overlayfs: containers cannot start", dir),
               arena_printf(c->arena, "mount a disk or a volume at %s, or name another with --data",
                            dir));
    if (f->is_read_only)
        report(c, "DiskUnfit", HOST_ERROR,
               arena_printf(c->arena, "a disk of %s is read-only: no pod can start", dir),
               "if `sudo dmesg` shows errors of that disk, repair it; then mount it writable");
    // As an error it would also take the pods that run out of their services.
    if (f->refuses_logs)
        report(c, "LogDiskUnfit", HOST_WARNING,
               arena_printf(c->arena,
                            "the disk of %s is missing, full or read-only: new pods may not start",
                            c->needs->log_dir),
               arena_printf(c->arena, "delete files, or mount it writable; see `df %s`",
                            c->needs->log_dir));
    if (f->refuses_pods)
        report(c, "DiskAlmostFull", HOST_WARNING,
               arena_printf(c->arena,
                            "the disk of %s/pods is missing or full: new pods may not start", dir),
               arena_printf(c->arena,
                            "mount it, or delete pods with large emptyDir volumes; see `sudo du "
                            "-xhd1 %s/pods/`",
                            dir));
    if (f->disk_free_bytes < least_bytes)
        report(c, "DiskAlmostFull", HOST_WARNING,
               arena_printf(c->arena,
                            "the disk of %s has less than %lld MiB free: images, logs and volumes "
                            "cannot grow much more",
                            dir, (long long)(least_bytes >> 20)),
               arena_printf(c->arena, "delete files or enlarge the disk; see `sudo du -xhd1 %s`",
                            dir));
    if (f->inodes_free < f->inodes / 100 * INODES_FREE_PERCENT)
        report(c, "DiskAlmostFull", HOST_WARNING,
               arena_printf(c->arena, "the disk of %s has less than %d%% of its inodes free", dir,
                            INODES_FREE_PERCENT),
               arena_printf(c->arena, "delete files; see `sudo du -xd1 --inodes %s`", dir));
}

static void check_clock(const host_checking_t *c) {
    char earliest[TIME_TEXT_MAX];
    if (c->facts->wall_ms >= PKI_CLOCK_EARLIEST_MS) return;
    report(c, "ClockWrong", HOST_WARNING,
           arena_printf(c->arena, "the clock shows a time before %.10s: certificates are not valid",
                        rfc3339_of_ms(PKI_CLOCK_EARLIEST_MS, earliest)),
           "sudo timedatectl set-ntp true");
}

void host_check(const host_needs_t *needs, const host_facts_t *facts, arena_t *arena,
                host_findings_t *findings) {
    const host_checking_t c = {needs, facts, arena, findings};
    for (host_module_id_t id = 0; id < HOST_MODULE_COUNT; id++) check_module(&c, id);
    for (host_switch_id_t id = 0; id < host_switches_end(!is_empty(needs->node_range_ipv6)); id++)
        check_switch(&c, id);
    if (!facts->is_dev_machine) check_cgroups(&c);
    check_ranges(&c);
    host_firewall_check(needs, facts, arena, findings);
    check_family(&c);
    check_address(&c);
    check_resolver(&c);
    check_disk(&c);
    check_clock(&c);
}
