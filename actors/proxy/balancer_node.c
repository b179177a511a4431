#include "actors/proxy/balancer_node.h"
#include "actors/proxy/ingress/haproxy_process.h"
#include "actors/shared/routing/gateway_api/gateway_api_kinds.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/base/backoff.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/str_list.h"
#include "runtime/format/ip.h"
#include "runtime/linux/neighbours.h"
#include "runtime/linux/own_address.h"
#include <errno.h>
#include <netinet/in.h>

// A new address is announced often, because its former node may still answer for it.
enum { PAUSE_FIRST_MS = 100 };
enum { SERVICE_ADDRESSES_MAX = 2 };
static const backoff_t announce_backoff = {.first_ms = PAUSE_FIRST_MS, .max_ms = 10 * 1000};

#define WARN(self, me, service, reason, ...)                                                    \
    recorder_event(&(self)->recorder, me, &service_kind, &(service)->base, NULL, EVENT_WARNING, \
                   reason, __VA_ARGS__)

// ---- ports --------------------------------------------------------------------------------------

static bool is_port_taken(const own_ports_t *own, const char *node_ip,
                          const Core__ServicePort *port) {
    const char *protocol = or_empty(port->protocol);
    if (streq(protocol, "SCTP")) return false; // such a socket would load a kernel module
    bool is_udp = streq(protocol, "UDP");
    if (!is_udp && own_ports_find(own, node_ip, port->port)) return true;
    struct sockaddr_storage address;
    socklen_t len = ip_to_sockaddr(ip_parse(node_ip), (uint16_t)port->port, &address);
    CLEANUP(close_fdp)
    int fd = socket(address.ss_family, (is_udp ? SOCK_DGRAM : SOCK_STREAM) | SOCK_CLOEXEC, 0);
    int reuses = !is_udp; // connections in TIME_WAIT do not count
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &reuses, sizeof reuses);
    return fd >= 0 && bind(fd, (const struct sockaddr *)&address, len) && errno == EADDRINUSE;
}

static bool has_family(const Core__ServiceSpec *spec, ip_family_t family) {
    return ip_parse(spec->clusterip).family == family ||
           (spec->n_clusterips > 1 && ip_parse(spec->clusterips[1]).family == family);
}

static void find_taken_ports(balancer_node_t *self, actor_t *me, const Core__Service *service,
                             const char *ip, map_t taken[static IP_V6 + 1]) {
    ip_family_t family = ip_parse(ip).family;
    if (!family || !has_family(service->spec, family)) return;
    for (size_t i = 0; i < service->spec->n_ports; i++) {
        const Core__ServicePort *port = service->spec->ports[i];
        const bool is_taken = is_port_taken(self->own_ports, ip, port);
        const char *name = load_balancer_port_name(actor_arena(me), port->port, port->protocol);
        const char *place = arena_printf(actor_arena(me), "%s %s", ip, name);
        if (!kept_ports_note(&self->kept, place, is_taken, actor_now_ms(me)) && !is_taken) continue;
        const char *key = ip == self->node_ips[family] ? name : place;
        map_put(&taken[family], key, self);
        if (!map_get(&self->taken_ports[family], key))
            WARN(self, me, service, "PortInUse",
                 "node %s does not serve port %s on %s: a program of that machine listens on it; "
                 "after you have stopped that, run `sudo troupe accept ports` there",
                 self->recorder.host, name, ip);
    }
}

balancer_other_ips_t balancer_node_find_other_ips(arena_t *arena, const char *node_ipv4,
                                                  const char *node_ipv6) {
    balancer_other_ips_t found = {0};
    size_t held_len;
    const char **held = netlink_locals_of(arena, BALANCER_ADDRESS_LABEL, &held_len);
    for (ip_family_t family = IP_V4; family <= IP_V6; family++) {
        const own_addresses_t all = own_addresses(arena, family);
        for (size_t i = 0, max = found.len + BALANCER_OTHER_IPS_MAX; i < all.len && found.len < max;
             i++) {
            const char *ip = all.at[i].ip;
            if (all.at[i].is_usable && !streq(ip, node_ipv4) && !streq(ip, node_ipv6) &&
                !str_list_has(held, held_len, ip))
                found.at[found.len++] = ip;
        }
    }
    return found;
}

// Returns true if they have changed.
static bool refresh_other_ips(balancer_node_t *self, bool is_wanted) {
    arena_t next = {0};
    balancer_other_ips_t found = {0};
    if (is_wanted)
        found = balancer_node_find_other_ips(&next, self->node_ips[IP_V4], self->node_ips[IP_V6]);
    bool has_changed = found.len != self->other_ips.len;
    for (size_t i = 0; i < found.len && !has_changed; i++)
        has_changed = !streq(found.at[i], self->other_ips.at[i]);
    arena_done(&self->other_ips_arena);
    self->other_ips_arena = next;
    self->other_ips = found;
    return has_changed;
}

static bool has_service_on_nodes(records_t services) {
    for (size_t i = 0; i < services.len; i++)
        if (load_balancer_is_on_nodes(RECORD_AS(Core__Service, services.at[i]))) return true;
    return false;
}

// Takes `taken`. Returns true if it differs from the ports before.
static bool replace_taken_ports(map_t *before, map_t *taken) {
    bool has_changed = map_len(taken) != map_len(before);
    const char *name;
    for (size_t at = 0; map_next(taken, &at, &name, NULL);) has_changed |= !map_get(before, name);
    map_done(before);
    *before = *taken;
    return has_changed;
}

// The rules for an announced address would close the machine's programs there, such as sshd.
static void find_taken_addresses(balancer_node_t *self, actor_t *me, records_t services,
                                 map_t taken[static IP_V6 + 1]) {
    arena_t *arena = actor_arena(me);
    size_t own_len = 0, held_len = 0;
    const char **held = netlink_locals_of(arena, BALANCER_ADDRESS_LABEL, &held_len);
    const ip_t *own = netlink_own_addresses(arena, &own_len);
    CLEANUP(map_done) map_t of_machine = {0};
    for (size_t i = 0; own && i < own_len; i++) map_put(&of_machine, ip_print(arena, own[i]), self);
    for (size_t i = 0; i < held_len; i++) map_remove(&of_machine, held[i]);
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if (!*load_balancer_announcer(service)) continue;
        const Core__LoadBalancerStatus *status = service->status->loadbalancer;
        for (size_t k = 0; status && k < status->n_ingress && k < SERVICE_ADDRESSES_MAX; k++) {
            ip_t ip = ip_parse(status->ingress[k]->ip);
            const char *address = ip_print(arena, ip);
            if (!map_get(&of_machine, address)) continue;
            map_put(&taken[ip.family], address, self);
            if (!map_get(&self->taken_ports[ip.family], address))
                WARN(self, me, service, "AddressInUse",
                     "%s is an address of the machine of node %s; choose a free one with `troupe "
                     "config set`",
                     address, self->recorder.host);
        }
    }
}

// ---- addresses ----------------------------------------------------------------------------------

static bool ignores_arp(arena_t *arena, const char *device) {
    char value[2];
    return fs_read_start(arena_printf(arena, "/proc/sys/net/ipv4/conf/%s/arp_ignore", device),
                         value, sizeof value) &&
           *value != '0';
}

static err_t find_device(const balancer_node_t *self, arena_t *arena, const char *ip,
                         const char **ret_device, why_t *why) {
    const char *node_ip = or_empty(self->node_ips[ip_parse(ip).family]);
    *ret_device = neighbours_device_for(arena, node_ip, ip);
    if (!*ret_device)
        return why_set(why, ERR_INVALID,
                       "it is not in the subnet of %s; choose another range with `troupe config`, "
                       "or route it to the nodes",
                       *node_ip ? node_ip : "an address of the node");
    if (ip_is_v4(ip) && (ignores_arp(arena, "all") || ignores_arp(arena, *ret_device)))
        return why_set(why, ERR_INVALID, "set net.ipv4.conf.{all,%s}.arp_ignore to 0", *ret_device);
    return ERR_OK;
}

// A NULL `device` removes the address.
static err_t change_address(balancer_node_t *self, const char *ip, const char *device, why_t *why) {
    err_t err = self->netlink ? ERR_OK : netlink_new(&self->netlink, why);
    if (err) return err;
    return device ? netlink_add_local(self->netlink, BALANCER_ADDRESS_LABEL, device, ip, why)
                  : netlink_delete_local(self->netlink, BALANCER_ADDRESS_LABEL, ip, why);
}

// An address outside the subnet is held, too: a router may lead to it.
static err_t announce(balancer_node_t *self, arena_t *arena, const char *ip, bool is_new,
                      why_t *why) {
    const char *device;
    err_t silent = find_device(self, arena, ip, &device, why);
    const char *holder = ip_is_v6(ip) && device ? device : "lo";
    // The node's own address may have come later, or moved to another device.
    bool moves = !is_new && ip_is_v6(ip) && !streq(netlink_device_of(arena, ip), holder);
    err_t err = moves ? change_address(self, ip, NULL, why) : ERR_OK;
    if (!err && (is_new || moves)) err = change_address(self, ip, holder, why);
    if (is_new && !err) self->pause_ms = PAUSE_FIRST_MS;
    return err ? err : silent ? silent : neighbours_announce(&self->arp_fd, device, ip, why);
}

const char *const *balancer_node_begin_rules(balancer_node_t *self, arena_t *arena,
                                             records_t services, size_t *ret_len) {
    const char **ips = ARENA_ARRAY(arena, const char *, (services.len + 1) * SERVICE_ADDRESSES_MAX);
    const char *ip;
    *ret_len = 0;
    map_done(&self->closing);
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if (!*load_balancer_announcer(service)) continue;
        const Core__LoadBalancerStatus *status = service->status->loadbalancer;
        for (size_t k = 0; status && k < status->n_ingress && k < SERVICE_ADDRESSES_MAX; k++) {
            ip = ip_print(arena, ip_parse(status->ingress[k]->ip));
            if (map_get(&self->taken_ports[ip_parse(ip).family], ip)) continue;
            if (*ip && !map_put(&self->closing, ip, self)) ips[(*ret_len)++] = ip;
        }
    }
    for (size_t at = 0; map_next(&self->closed, &at, &ip, NULL);)
        if (!map_get(&self->closing, ip)) map_remove(&self->closed, ip);
    str_list_sort(ips, *ret_len);
    return ips;
}

const proxy_listener_t *balancer_node_listeners(arena_t *arena, records_t services,
                                                const char *run_dir, size_t *ret_len) {
    VEC(proxy_listener_t) all = {0};
    const char *bound = NULL;
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if (!load_balancer_is_of_gateway(service) || !*load_balancer_announcer(service)) continue;
        if (!bound)
            bound = haproxy_process_noted_ports(arena,
                                                arena_printf(arena, "%s/" INGRESS_FOLDER, run_dir));
        const Core__LoadBalancerStatus *status = service->status->loadbalancer;
        for (size_t k = 0; status && k < status->n_ingress && k < SERVICE_ADDRESSES_MAX; k++)
            for (size_t n = 0; n < service->spec->n_ports && n < GATEWAY_API_PORTS_MAX; n++) {
                proxy_listener_t one = {.ip = ip_print(arena, ip_parse(status->ingress[k]->ip)),
                                        .port = service->spec->ports[n]->port};
                if (strstr(bound, arena_printf(arena, " %d ", one.port))) vec_push(&all, one);
            }
    }
    const proxy_listener_t *copy =
        all.len ? arena_dup(arena, all.at, all.len * sizeof *all.at) : NULL;
    *ret_len = all.len;
    vec_done(&all);
    return copy;
}

bool balancer_node_end_rules(balancer_node_t *self) {
    bool has_new = map_len(&self->closing) > map_len(&self->closed);
    const char *ip;
    for (size_t at = 0; has_new && map_next(&self->closing, &at, &ip, NULL);)
        map_put(&self->closed, ip, self);
    self->is_dirty |= has_new;
    return has_new;
}

// Returns true if this node announces an address.
static bool settle_addresses(balancer_node_t *self, actor_t *me, records_t services) {
    arena_t *arena = actor_arena(me);
    size_t held_len, wanted_len = 0;
    const char **held = netlink_locals_of(arena, BALANCER_ADDRESS_LABEL, &held_len);
    const char **wanted =
        ARENA_ARRAY(arena, const char *, (services.len + 1) * SERVICE_ADDRESSES_MAX);
    why_t why;
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if (!streq(load_balancer_announcer(service), self->recorder.host)) continue;
        const Core__LoadBalancerStatus *status = service->status->loadbalancer;
        for (size_t k = 0; status && k < status->n_ingress && k < SERVICE_ADDRESSES_MAX; k++) {
            const char *ip = ip_print(arena, ip_parse(status->ingress[k]->ip));
            if (!*ip) continue;
            wanted[wanted_len++] = ip;
            bool is_new = !str_list_has(held, held_len, ip);
            if (is_new && !map_get(&self->closed, ip)) continue;
            if ((is_new || self->is_due) && announce(self, arena, ip, is_new, &why) && is_new)
                WARN(self, me, service, "NotAnnounced", "node %s cannot announce %s: %s",
                     self->recorder.host, ip, why.text);
        }
    }
    for (size_t i = 0; i < held_len; i++)
        if (!str_list_has(wanted, wanted_len, held[i]) && change_address(self, held[i], NULL, &why))
            log_warn(actor_address(me), "the load balancer address %s stays: %s", held[i],
                     why.text);
    return wanted_len > 0;
}

// ---- for the proxy ------------------------------------------------------------------------------

bool balancer_node_settle(balancer_node_t *self, actor_t *me, records_t services,
                          const char *node_ipv4, const char *node_ipv6) {
    if (!self->timer_tag || !(*node_ipv4 || *node_ipv6) || !(self->is_dirty || self->is_due))
        return false;
    self->node_ips[IP_V4] = node_ipv4;
    self->node_ips[IP_V6] = node_ipv6;
    map_t taken[IP_V6 + 1] = {0};
    int64_t pause_ms = self->pause_ms;
    if (services.len) find_taken_addresses(self, me, services, taken);
    bool is_in_use = settle_addresses(self, me, services);
    bool has_changed =
        refresh_other_ips(self, self->serves_all_addresses && has_service_on_nodes(services));
    for (size_t i = 0; i < services.len; i++) {
        const Core__Service *service = RECORD_AS(Core__Service, services.at[i]);
        if (!load_balancer_is_on_nodes(service)) continue;
        is_in_use = true;
        for (ip_family_t family = IP_V4; family <= IP_V6; family++)
            find_taken_ports(self, me, service, self->node_ips[family], taken);
        for (size_t k = 0; k < self->other_ips.len; k++)
            find_taken_ports(self, me, service, self->other_ips.at[k], taken);
    }
    kept_ports_end_pass(&self->kept);
    if (!is_in_use) self->pause_ms = 0;
    if (is_in_use && !self->pause_ms) self->pause_ms = PAUSE_FIRST_MS;
    if (is_in_use && (self->is_due || self->pause_ms != pause_ms))
        actor_timer(me, self->timer_tag, self->pause_ms);
    self->is_dirty = self->is_due = false;
    for (ip_family_t family = IP_V4; family <= IP_V6; family++)
        has_changed |= replace_taken_ports(&self->taken_ports[family], &taken[family]);
    return has_changed;
}

bool balancer_node_on_timer(balancer_node_t *self, actor_t *me, uint64_t tag) {
    if (!self->timer_tag) return false;
    if (tag != self->timer_tag) return recorder_timer(&self->recorder, me, tag);
    self->is_due = true;
    self->pause_ms = backoff_next_ms(announce_backoff, self->pause_ms);
    return true;
}

void balancer_node_start(balancer_node_t *self, actor_t *me, const char *node,
                         const own_ports_t *own_ports, uint64_t first_tag) {
    *self = (balancer_node_t){
        .timer_tag = first_tag, .own_ports = own_ports, .arp_fd = -1, .is_due = true};
    recorder_init(&self->recorder, "kube-proxy", node, first_tag + 1);
    kept_ports_init(&self->kept, own_ports->data_dir, actor_now_ms(me));
}

void balancer_node_stop(balancer_node_t *self) {
    map_done(&self->closing);
    map_done(&self->closed);
    arena_done(&self->other_ips_arena);
    if (!self->timer_tag) return;
    kept_ports_done(&self->kept);
    recorder_done(&self->recorder);
    netlink_destroy(&self->netlink);
    close_fdp(&self->arp_fd);
    for (size_t i = 0; i < LENGTH_OF(self->taken_ports); i++) map_done(&self->taken_ports[i]);
}
