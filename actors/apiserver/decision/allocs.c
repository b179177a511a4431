#include "actors/apiserver/decision/allocs.h"
#include "actors/apiserver/decision/alloc_reserve.h"
#include "actors/apiserver/decision/service_families.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/base/str_list.h"

// ---- what is held -------------------------------------------------------------------------------
void allocs_set(allocs_t *a, bytes_t key, bytes_t owner) {
    char *name = str_dup_n((const char *)key.at, key.len);
    free(map_put(&a->owners, name, str_dup_n((const char *)owner.at, owner.len)));
    free(name);
}

void allocs_remove(allocs_t *a, bytes_t key) {
    char *name = str_dup_n((const char *)key.at, key.len);
    free(map_remove(&a->owners, name));
    free(name);
}

void allocs_reset(allocs_t *a) {
    size_t at = 0;
    const char *key;
    void *owner;
    while (map_next(&a->owners, &at, &key, &owner)) free(owner);
    map_done(&a->owners);
    a->owners = (map_t){0};
}

void allocs_done(allocs_t *a) { allocs_reset(a); }

const char *allocs_owner(const allocs_t *a, const char *key) { return map_get(&a->owners, key); }

// ---- ranges -------------------------------------------------------------------------------------
err_t alloc_ranges_parse(const char *cidr, const char *ports, alloc_ranges_t *ret_ranges,
                         why_t *why) {
    cidr_t range;
    char *end;
    if (!strchr(cidr, '/'))
        return why_set(why, ERR_MALFORMED, "service range \"%s\": want ADDRESS/LENGTH", cidr);
    bool is_ipv6 = cidr_parse_family(cidr) == IP_V6;
    if (!cidr_parse(cidr, &range) || range.bits < (is_ipv6 ? 16 : 8) ||
        range.bits > (is_ipv6 ? 124 : 29))
        return why_set(why, ERR_MALFORMED, "service range \"%s\": want an %s", cidr,
                       is_ipv6 ? "IPv6 range of /16 to /124" : "IPv4 range of /8 to /29");
    long first = strtol(ports, &end, 10), last = 0;
    if (end != ports && *end == '-') last = strtol(end + 1, &end, 10);
    if (*end || first < 1 || last < first || last > 65535)
        return why_set(why, ERR_MALFORMED, "node port range \"%s\": want FIRST-LAST", ports);
    *ret_ranges = (alloc_ranges_t){cidr_masked(range), (int32_t)first, (int32_t)last};
    return ERR_OK;
}

// Neither a network's own address nor the broadcast address of IPv4 is given out.
static bool can_give(cidr_t range, ip_t ip) {
    return cidr_contains(range, ip) && ip_compare(ip, range.ip) &&
           (ip.family == IP_V6 || cidr_contains(range, ip_add(ip, 1)));
}

// Position 0 is the cluster's first range.
static cidr_t range_at(const alloc_ranges_t *ranges, size_t at) {
    return at ? ranges->further[at - 1] : ranges->services;
}

const char *alloc_first_ip(arena_t *arena, const alloc_ranges_t *ranges) {
    return ip_print(arena, ip_add(ranges->services.ip, 1));
}

// The static band: a 16th of the addresses (a 32nd of the ports), at least 16, at most 256 (128).
static uint32_t band(uint32_t size, uint32_t divisor, uint32_t max) {
    uint32_t share = size / divisor;
    share = share < 16 ? 16 : share > max ? max : share;
    return share < size ? share : 0;
}

// ---- plans --------------------------------------------------------------------------------------
// A service holds up to two addresses, and thousands of node ports.
enum { PORT_BITS = UINT16_MAX + 1, HELD_IPS_MAX = 2 };
typedef struct {
    const char *ips[HELD_IPS_MAX]; // keys
    size_t ips_len;
    uint8_t port_bits[PORT_BITS / 8];
    int32_t *ports; // in the order in which they were added
    size_t ports_len;
} holdings_t;

static holdings_t *holdings_new(arena_t *arena, const Core__Service *svc) {
    holdings_t *h = ARENA_NEW(arena, holdings_t);
    h->ports = ARENA_ARRAY(arena, int32_t, svc && svc->spec ? svc->spec->n_ports + 1 : 1);
    return h;
}

static bool has_ip(const holdings_t *h, const char *key) {
    return str_list_has(h->ips, h->ips_len, key);
}

static void add_ip(holdings_t *h, const char *key) {
    if (has_ip(h, key)) return;
    assert(h->ips_len < HELD_IPS_MAX);
    h->ips[h->ips_len++] = key;
}

static bool has_bit(const uint8_t *bits, int32_t port) {
    return port > 0 && port < PORT_BITS && (bits[port / 8] >> port % 8 & 1);
}

static void set_bit(uint8_t *bits, int32_t port) { bits[port / 8] |= (uint8_t)(1 << port % 8); }

static bool has_port(const holdings_t *h, int32_t port) { return has_bit(h->port_bits, port); }

static void add_port(holdings_t *h, int32_t port) {
    if (port <= 0 || port >= PORT_BITS || has_port(h, port)) return;
    set_bit(h->port_bits, port);
    h->ports[h->ports_len++] = port;
}

// Lists the keys that `h` has and `other` lacks. `other` may be NULL.
static const char **keys_only_in(arena_t *arena, const holdings_t *h, const holdings_t *other,
                                 size_t *ret_len) {
    const char **keys = ARENA_ARRAY(arena, const char *, HELD_IPS_MAX + h->ports_len);
    *ret_len = 0;
    for (size_t i = 0; i < h->ips_len; i++)
        if (!other || !has_ip(other, h->ips[i])) keys[(*ret_len)++] = h->ips[i];
    for (size_t i = 0; i < h->ports_len; i++)
        if (!other || !has_port(other, h->ports[i]))
            keys[(*ret_len)++] = keys_port(arena, h->ports[i]);
    return keys;
}

static bool has_cluster_ip(const Core__Service *svc) {
    const char *ip = svc->spec ? or_empty(svc->spec->clusterip) : "";
    return *ip && !streq(ip, "None");
}

static bool is_type(const Core__Service *svc, const char *type) {
    return svc->spec && streq(or_empty(svc->spec->type), type);
}

static bool wants_node_ports(const Core__Service *svc) {
    if (is_type(svc, "NodePort")) return true;
    const Core__ServiceSpec *spec = svc->spec;
    bool refused =
        spec && spec->has_allocateloadbalancernodeports && !spec->allocateloadbalancernodeports;
    return is_type(svc, "LoadBalancer") && !refused;
}

static bool may_have_node_ports(const Core__Service *svc) {
    return is_type(svc, "NodePort") || is_type(svc, "LoadBalancer");
}

// An IPv6 address has many spellings, and one key.
static const char *ip_key(arena_t *arena, const char *text) {
    ip_t ip = ip_parse(text);
    return keys_ip(arena, ip.family == IP_V6 ? ip_print(arena, ip) : text);
}

// Returns what the service holds as it stands.
static holdings_t *held_by(arena_t *arena, const Core__Service *svc) {
    holdings_t *h = holdings_new(arena, svc);
    if (!svc || !svc->spec) return h;
    const Core__ServiceSpec *spec = svc->spec;
    if (has_cluster_ip(svc)) add_ip(h, ip_key(arena, spec->clusterip));
    if (spec->n_clusterips > 1 && spec->n_ipfamilies > 1)
        add_ip(h, ip_key(arena, spec->clusterips[1]));
    for (size_t i = 0; i < spec->n_ports; i++) add_port(h, spec->ports[i]->nodeport);
    add_port(h, spec->healthchecknodeport);
    return h;
}

void service_release(arena_t *arena, const Core__Service *svc, alloc_plan_t *ret_plan) {
    *ret_plan = (alloc_plan_t){0};
    ret_plan->give = keys_only_in(arena, held_by(arena, svc), NULL, &ret_plan->give_len);
}

// ---- allocating ---------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const alloc_ranges_t *ranges;
    const allocs_t *held;
    rng_t *rng;
    const char *owner;
    const holdings_t *own; // what the old state holds
    holdings_t *want;      // what the new state holds
    uint8_t *foreign_bits; // node ports that a draw has found taken
    uint8_t *balancer_bits;
    field_errors_t *errors;
} allocator_t;

static bool is_free(const allocator_t *a, const char *key) {
    if (has_ip(a->own, key) || has_ip(a->want, key)) return true;
    const char *owner = allocs_owner(a->held, key);
    return !owner || streq(owner, a->owner);
}

static void check_named_ip(allocator_t *a, const char *ip) {
    const char *key = ip_key(a->arena, ip);
    bool is_inside = has_ip(a->own, key); // its range may have been changed since
    for (size_t i = 0; i <= a->ranges->further_len; i++)
        is_inside |= can_give(range_at(a->ranges, i), ip_parse(ip));
    if (is_inside && is_free(a, key)) return add_ip(a->want, key);
    field_invalid_raw(a->errors, "spec.clusterIPs", arena_printf(a->arena, "[\"%s\"]", ip),
                      arena_printf(a->arena, "failed to allocate IP %s: %s", ip,
                                   is_inside
                                       ? "provided IP is already allocated"
                                       : "the provided network does not match the current range"));
}

// Returns the first free address from a random start, going round, or NULL. Of a larger range only
// the first 2^24 addresses are drawn.
static const char *draw_ip_of(allocator_t *a, cidr_t range) {
    enum { DRAWN_BITS_MAX = 24 };
    int free_bits = 8 * (int)ip_len(range.ip) - range.bits;
    uint32_t size = 1u << (free_bits < DRAWN_BITS_MAX ? free_bits : DRAWN_BITS_MAX);
    uint32_t low = band(size, 16, 256), end = size - (range.ip.family == IP_V4);
    if (low == 0) low = 1;
    for (int pass = 0; pass < 2 && low < end; pass++) {
        uint32_t from = pass ? 1 : low, count = pass ? low - 1 : end - low;
        uint32_t start = count ? (uint32_t)rng_below(a->rng, count) : 0;
        for (uint32_t i = 0; i < count; i++) {
            const char *ip = ip_print(a->arena, ip_add(range.ip, from + (start + i) % count));
            const char *key = keys_ip(a->arena, ip);
            if (!is_free(a, key)) continue;
            add_ip(a->want, key);
            return ip;
        }
    }
    return NULL;
}

static const char *draw_ip(allocator_t *a, ip_family_t family) {
    const char *ip = NULL;
    for (size_t i = 0; i <= a->ranges->further_len && !ip; i++)
        if (range_at(a->ranges, i).ip.family == family) ip = draw_ip_of(a, range_at(a->ranges, i));
    return ip;
}

static bool is_reserved(const alloc_ranges_t *ranges, int32_t port) {
    for (size_t i = 0; i < ranges->reserved_len; i++)
        if (ranges->reserved[i] == port) return true;
    return false;
}

static err_t draw_port(allocator_t *a, int32_t *ret_port) {
    uint32_t size = (uint32_t)(a->ranges->port_last - a->ranges->port_first + 1),
             low = band(size, 32, 128);
    enum { ABOVE_BAND, IN_BAND, OF_BALANCERS };
    for (int pass = ABOVE_BAND; pass <= OF_BALANCERS; pass++) {
        uint32_t from = pass == ABOVE_BAND ? low : 0, count = pass == IN_BAND ? low : size - from;
        uint32_t start = count ? (uint32_t)rng_below(a->rng, count) : 0;
        for (uint32_t i = 0; i < count; i++) {
            int32_t port = a->ranges->port_first + (int32_t)(from + (start + i) % count);
            if (has_port(a->want, port) || has_bit(a->foreign_bits, port)) continue;
            if (has_bit(a->balancer_bits, port) != (pass == OF_BALANCERS)) continue;
            if (is_reserved(a->ranges, port) ||
                (!has_port(a->own, port) && !is_free(a, keys_port(a->arena, port)))) {
                set_bit(a->foreign_bits, port);
                continue;
            }
            add_port(a->want, port);
            *ret_port = port;
            return ERR_OK;
        }
    }
    return ERR_EXHAUSTED;
}

static void check_named_port(allocator_t *a, const char *path, int32_t port) {
    const char *key = keys_port(a->arena, port);
    if (has_port(a->own, port) || has_port(a->want, port)) {
        add_port(a->want, port); // one number may serve two protocols
    } else if (port < a->ranges->port_first || port > a->ranges->port_last) {
        field_invalid_int(a->errors, path, port,
                          arena_printf(a->arena,
                                       "provided port is not in the valid range. The range "
                                       "of valid ports is %d-%d",
                                       a->ranges->port_first, a->ranges->port_last));
    } else if (is_reserved(a->ranges, port) && !a->ranges->may_name_reserved) {
        field_invalid_int(a->errors, path, port,
                          "the machines use this port; that needs the right to patch "
                          "services/status");
    } else if (!is_free(a, key)) {
        field_invalid_int(a->errors, path, port, "provided port is already allocated");
    } else {
        add_port(a->want, port);
    }
}

static void check_balancer_ports(allocator_t *a, const char *path, const Core__ServicePort *named) {
    if (has_port(a->own, named->nodeport)) return;
    for (size_t i = 0; i < a->ranges->balancer_ports_len; i++) {
        const alloc_balancer_port_t *used = &a->ranges->balancer_ports[i];
        if (used->port == named->nodeport && streq(used->protocol, or_empty(named->protocol)) &&
            !streq(used->owner, a->owner))
            return field_invalid_int(a->errors, path, used->port,
                                     "provided port is already allocated to a load balancer");
    }
}

// One address for each family.
static err_t allocate_ips(allocator_t *a, Core__Service *svc, why_t *why) {
    Core__ServiceSpec *spec = svc->spec;
    if (is_type(svc, "ExternalName")) return ERR_OK;
    size_t len = spec->n_ipfamilies > 1 ? 2 : 1;
    const char *ips[] = {is_empty(spec->clusterip) && spec->n_clusterips ? spec->clusterips[0]
                                                                         : spec->clusterip,
                         spec->n_clusterips > 1 ? spec->clusterips[1] : NULL};
    bool is_headless = streq(or_empty(ips[0]), "None");
    for (size_t i = 0; i < len && !is_headless; i++) {
        bool is_ipv6 = i < spec->n_ipfamilies && streq(spec->ipfamilies[i], "IPv6");
        if (!is_empty(ips[i]))
            check_named_ip(a, ips[i]);
        else if (!(ips[i] = draw_ip(a, is_ipv6 ? IP_V6 : IP_V4)))
            return why_set(why, ERR_EXHAUSTED, "failed to allocate a serviceIP: range is full");
    }
    spec->clusterip = ips[0];
    spec->clusterips = arena_dup(a->arena, ips, sizeof ips);
    spec->n_clusterips = ips[1] ? 2 : 1;
    return ERR_OK;
}

// The node port of another entry with the same port number, 0: none has one. A new service gets one
// node port for a port that it offers over several protocols.
static int32_t node_port_of(const Core__ServiceSpec *spec, int32_t port) {
    for (size_t i = 0; i < spec->n_ports; i++)
        if (spec->ports[i]->port == port && spec->ports[i]->nodeport)
            return spec->ports[i]->nodeport;
    return 0;
}

// Named ports first: a drawn one must not take what the manifest names further down.
static err_t allocate_ports(allocator_t *a, Core__Service *svc, bool is_new, why_t *why) {
    Core__ServiceSpec *spec = svc->spec;
    if (!may_have_node_ports(svc)) return ERR_OK;
    a->balancer_bits = arena_alloc(a->arena, PORT_BITS / 8);
    for (size_t i = 0; i < a->ranges->balancer_ports_len; i++)
        set_bit(a->balancer_bits, a->ranges->balancer_ports[i].port);
    for (size_t i = 0; i < spec->n_ports; i++) {
        if (!spec->ports[i]->nodeport) continue;
        const char *path = field_path(a->errors, "spec.ports[%zu].nodePort", i);
        check_named_port(a, path, spec->ports[i]->nodeport);
        if (has_bit(a->balancer_bits, spec->ports[i]->nodeport))
            check_balancer_ports(a, path, spec->ports[i]);
    }
    if (spec->healthchecknodeport)
        check_named_port(a, "spec.healthCheckNodePort", spec->healthchecknodeport);
    for (size_t i = 0; wants_node_ports(svc) && i < spec->n_ports; i++) {
        Core__ServicePort *port = spec->ports[i];
        if (port->nodeport) continue;
        if (is_new) port->nodeport = node_port_of(spec, port->port);
        if (!port->nodeport && draw_port(a, &port->nodeport))
            return why_set(why, ERR_EXHAUSTED, "failed to allocate a nodePort: range is full");
        port->has_nodeport = true;
    }
    bool wants_health =
        is_type(svc, "LoadBalancer") && streq(or_empty(spec->externaltrafficpolicy), "Local");
    if (wants_health && !spec->healthchecknodeport) {
        if (draw_port(a, &spec->healthchecknodeport))
            return why_set(why, ERR_EXHAUSTED, "failed to allocate a nodePort: range is full");
        spec->has_healthchecknodeport = true;
    }
    return ERR_OK;
}

err_t service_allocate(arena_t *arena, const alloc_ranges_t *ranges, const allocs_t *held,
                       rng_t *rng, Core__Service *svc, const Core__Service *old,
                       field_errors_t *errors, alloc_plan_t *ret_plan, why_t *why) {
    *ret_plan = (alloc_plan_t){0};
    if (!svc->spec) return ERR_OK;
    if (svc->spec->n_ports > SERVICE_PORTS_MAX) {
        field_too_many(errors, "spec.ports", (int)svc->spec->n_ports, SERVICE_PORTS_MAX);
        return ERR_OK;
    }
    service_fit_families(arena, svc->spec, old ? old->spec : NULL,
                         ranges->is_dual_stack ? IP_NONE : ranges->services.ip.family, errors);
    if (errors->len) return ERR_OK;
    allocator_t *a = ARENA_NEW(arena, allocator_t);
    *a =
        (allocator_t){.arena = arena, .ranges = ranges, .held = held, .rng = rng, .errors = errors};
    a->owner = arena_printf(arena, "%s/%s", or_empty(svc->metadata->namespace_),
                            or_empty(svc->metadata->name));
    a->own = held_by(arena, old);
    a->want = holdings_new(arena, svc);
    a->foreign_bits = may_have_node_ports(svc) ? arena_alloc(arena, PORT_BITS / 8) : NULL;
    err_t err = allocate_ips(a, svc, why);
    if (!err) err = allocate_ports(a, svc, !old, why);
    if (err) return err;
    ret_plan->take = keys_only_in(arena, a->want, a->own, &ret_plan->take_len);
    ret_plan->give = keys_only_in(arena, a->own, a->want, &ret_plan->give_len);
    if (ret_plan->take_len + ret_plan->give_len > ALLOC_CHANGES_MAX)
        field_forbidden(
            errors, "spec.ports",
            arena_printf(arena,
                         "one write may take and release %d node ports together; change "
                         "them in two steps",
                         ALLOC_CHANGES_MAX));
    if (!errors->len) alloc_reserve_check(arena, ranges, held, svc->metadata, ret_plan, errors);
    return ERR_OK;
}

// ---- keys of machines ---------------------------------------------------------------------------
enum { MACHINE_KEYS = 2 };
static const char *const machine_key_fields[MACHINE_KEYS] = {"spec.publicKey",
                                                             "spec.secondPublicKey"};

static const char *machine_key_at(const Machines__Machine *m, size_t i) {
    return m && m->spec ? or_empty(i ? m->spec->secondpublickey : m->spec->publickey) : "";
}

// Returns the key at `i`, unless it is empty, `other` has it, or it is the first key again.
static const char *machine_key_only_in(const Machines__Machine *m, size_t i,
                                       const Machines__Machine *other) {
    const char *key = machine_key_at(m, i);
    bool is_shared = streq(key, machine_key_at(other, 0)) || streq(key, machine_key_at(other, 1));
    return !*key || is_shared || (i && streq(key, machine_key_at(m, 0))) ? NULL : key;
}

static void machine_give(arena_t *arena, const Machines__Machine *old, const Machines__Machine *m,
                         alloc_plan_t *plan) {
    plan->give = ARENA_ARRAY(arena, const char *, MACHINE_KEYS);
    for (size_t i = 0; i < MACHINE_KEYS; i++) {
        const char *key = machine_key_only_in(old, i, m);
        if (key) plan->give[plan->give_len++] = keys_machine_key(arena, key);
    }
}

void machine_allocate(arena_t *arena, const allocs_t *held, const Machines__Machine *m,
                      const Machines__Machine *old, field_errors_t *errors,
                      alloc_plan_t *ret_plan) {
    *ret_plan = (alloc_plan_t){.take = ARENA_ARRAY(arena, const char *, MACHINE_KEYS)};
    machine_give(arena, old, m, ret_plan);
    for (size_t i = 0; i < MACHINE_KEYS; i++) {
        const char *added = machine_key_only_in(m, i, old);
        if (!added) continue;
        const char *key = keys_machine_key(arena, added), *owner = allocs_owner(held, key);
        if (owner && !streq(owner, or_empty(m->metadata->name)))
            field_invalid_str(
                errors, machine_key_fields[i], added,
                arena_printf(arena,
                             "machine \"%s\" has this key; make another one with `troupe keys "
                             "%s --force`",
                             owner, m->metadata->name));
        else
            ret_plan->take[ret_plan->take_len++] = key;
    }
}

void machine_release(arena_t *arena, const Machines__Machine *m, alloc_plan_t *ret_plan) {
    *ret_plan = (alloc_plan_t){0};
    machine_give(arena, m, NULL, ret_plan);
}
