#include "actors/machine/topology/node_address.h"

static void set_address(char to[static OWN_ADDRESS_SIZE], const char *address) {
    bool is_none = !address || streq(address, NODE_ADDRESS_NONE);
    snprintf(to, OWN_ADDRESS_SIZE, "%s", is_none ? "" : address);
}

// ---- the home -----------------------------------------------------------------------------------
static bool parse_home(const char *text, node_home_t *ret) {
    char range[NODE_HOME_SIZE];
    cidr_t cidr;
    snprintf(range, sizeof range, "%s", or_empty(text));
    char *device = strchr(range, ' ');
    if (!device) return false;
    *device++ = '\0';
    if (!cidr_parse(range, &cidr)) return false;
    range[strcspn(range, "/")] = '\0';
    set_address(ret->ip, range);
    ret->is_shared = has_suffix(device, NODE_HOME_SHARED);
    snprintf(ret->device, sizeof ret->device, "%.*s", (int)strcspn(device, " "), device);
    ret->bits = cidr.bits;
    return true;
}

void node_home_print(const node_home_t *home, char out[static NODE_HOME_SIZE]) {
    *out = '\0';
    if (*home->device)
        snprintf(out, NODE_HOME_SIZE, "%s/%d %s%s", home->ip, home->bits, home->device,
                 home->is_shared ? NODE_HOME_SHARED : "");
}

static bool has_subnet(const char *ip, int bits) { return bits < 8 * (int)ip_len(ip_parse(ip)); }

static bool is_on_home_device(const node_home_t *home, const own_address_t *one) {
    return streq(one->device, home->device);
}

static bool is_in_home_subnet(const node_home_t *home, const own_address_t *one) {
    return cidr_contains((cidr_t){ip_parse(home->ip), home->bits}, ip_parse(one->ip));
}

// ---- candidates ---------------------------------------------------------------------------------
// kube-vip, keepalived and Troupe add a floating address of the home's subnet, with the longest
// prefix. VPNs and some clouds give the machine's own address that prefix, too, but with a route.
static bool is_candidate(const node_home_t *home, const own_addresses_t *machine,
                         const own_address_t *one) {
    const bool is_of_route = streq(one->ip, machine->of_route);
    if (own_address_is_link_local(one->ip)) return false;
    if (is_on_home_device(home, one))
        return has_subnet(one->ip, one->bits) || !has_subnet(home->ip, home->bits) ||
               (is_of_route && !is_in_home_subnet(home, one));
    return is_of_route || (one->is_usable && (has_subnet(one->ip, one->bits) || !*home->ip));
}

// Prefers the home's interface, then the source of the default route. Returns NULL if there is
// none.
static const own_address_t *best_candidate(const node_home_t *home,
                                           const own_addresses_t *machine) {
    const own_address_t *best = NULL;
    int best_rank = -1;
    for (const own_address_t *one = machine->at; one < machine->at + machine->len; one++) {
        int rank = 2 * is_on_home_device(home, one) + streq(one->ip, machine->of_route);
        if (rank > best_rank && is_candidate(home, machine, one)) best = one, best_rank = rank;
    }
    return best;
}

// A node that has moved for good stays there when its old interface gets another job.
static const own_address_t *next_home(const node_address_t *a, const own_addresses_t *machine) {
    const node_home_t *home = &a->home;
    const own_address_t *best = best_candidate(home, machine);
    if (!best || !*home->ip) return best;
    const bool is_of_route = streq(best->ip, machine->of_route);
    if (!*home->device) return is_of_route ? best : NULL;
    if (!is_on_home_device(home, best)) return NULL;
    const own_address_t *current = own_addresses_find(machine, a->current);
    const bool is_in_subnet = is_in_home_subnet(home, best);
    // An address that shared the interface is no new lease. The node takes it after the wait, so
    // one that comes after that is new.
    const bool is_new = home->is_shared ? current && best != current && is_of_route && is_in_subnet
                                        : !current || is_of_route || is_in_subnet;
    return is_new ? best : NULL;
}

static void set_home(node_home_t *home, const own_addresses_t *machine, const own_address_t *to) {
    *home = (node_home_t){.bits = to->bits};
    set_address(home->ip, to->ip);
    snprintf(home->device, sizeof home->device, "%s", to->device);
    for (const own_address_t *one = machine->at; one < machine->at + machine->len; one++)
        home->is_shared |=
            one != to && is_on_home_device(home, one) && is_candidate(home, machine, one);
}

// ---- the rules ----------------------------------------------------------------------------------
void node_address_init(node_address_t *a, const char *home, const char *current) {
    *a = (node_address_t){.is_lost = true};
    set_address(a->current, current);
    if (!parse_home(home, &a->home)) set_address(a->home.ip, current);
}

int64_t node_address_step(node_address_t *a, const own_addresses_t *machine, int64_t now_ms) {
    const own_address_t *found = own_addresses_find(machine, a->home.ip);
    if (!found) found = next_home(a, machine);
    if (found) set_home(&a->home, machine, found);
    if (!found) found = own_addresses_find(machine, a->current);
    if (!a->is_lost) a->lost_ms = now_ms;
    const int64_t due_ms = a->lost_ms + NODE_ADDRESS_WAIT_MS;
    if (!found && now_ms >= due_ms) found = best_candidate(&a->home, machine);
    a->is_lost = !found;
    if (found) set_address(a->current, found->ip);
    return !found && *a->home.ip && now_ms < due_ms ? due_ms : INT64_MAX;
}
