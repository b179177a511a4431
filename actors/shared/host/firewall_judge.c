// Walks a packet through the chains of a firewall.
#include "actors/shared/host/firewall.h"
#include <strings.h>

enum { CHAIN_DEPTH_MAX = 16, RULE_VISITS_MAX = 1000 * 1000, VALUE_BYTES_MAX = 96 };
#define SEPARATORS ", \t\n\""

// Says how many of the packets that fit a firewall_packet_t meet a condition.
typedef enum { MATCH_NONE, MATCH_SOME, MATCH_ALL } firewall_match_t;

typedef struct {
    const firewall_t *firewall;
    const firewall_packet_t *packet;
    firewall_hook_t hook;
    size_t visits;
} firewall_walk_t;

// ---- conditions ---------------------------------------------------------------------------------
static firewall_match_t all_if(bool is_true) { return is_true ? MATCH_ALL : MATCH_NONE; }

static firewall_match_t match_port(const char *value, uint16_t port) {
    char *end;
    unsigned long low = strtoul(value, &end, 10);
    if (end == value) return MATCH_SOME;
    unsigned long high = *end == ':' || *end == '-' ? strtoul(end + 1, NULL, 10) : low;
    return all_if(low <= port && port <= high);
}

static cidr_t range_of(ip_t ip) { return (cidr_t){ip, (int)ip_len(ip) * 8}; }

// `possible` has the packet's address; without a family, that is of another machine.
static firewall_match_t match_address(const firewall_packet_t *p, const char *value,
                                      cidr_t possible) {
    cidr_t range;
    if (!cidr_parse(value, &range)) range = range_of(ip_parse(value));
    if (!range.ip.family) return MATCH_SOME;
    if (possible.ip.family && !cidr_overlaps(range, possible)) return MATCH_NONE;
    if (range.bits <= possible.bits && (possible.ip.family || !range.bits)) return MATCH_ALL;
    bool is_of_pods = cidr_contains(p->pods, range.ip) && range.bits >= p->pods.bits;
    bool is_loopback = has_prefix(value, "127.") || streq(value, "::1") || streq(value, "::1/128");
    return !possible.ip.family && (is_of_pods || is_loopback) ? MATCH_NONE : MATCH_SOME;
}

static bool names_device(const char *pattern, const char *device) {
    size_t len = strcspn(pattern, "*+");
    return pattern[len] ? !strncmp(pattern, device, len) : streq(pattern, device);
}

static firewall_match_t match_device(const firewall_packet_t *p, const char *value,
                                     const char *device) {
    // These lead to no other machine.
    static const char *const inner[] = {"lo",     "docker*", "podman*", "virbr*",
                                        "lxcbr*", "lxdbr*",  "veth*",   "br-*"};
    if (*device && names_device(value, device)) return MATCH_ALL;
    if (*device && streq(device, p->bridge)) return MATCH_NONE;
    for (size_t i = 0; i < LENGTH_OF(inner); i++)
        if (names_device(inner[i], value)) return MATCH_NONE;
    return names_device(value, p->bridge) ? MATCH_NONE : MATCH_SOME;
}

static firewall_match_t match_value(const firewall_walk_t *w, firewall_field_t field,
                                    const char *value) {
    const firewall_packet_t *p = w->packet;
    bool is_input = w->hook == FIREWALL_INPUT;
    switch (field) {
    case FIREWALL_FAMILY: return all_if(!strcasecmp(value, ip_family_name(p->family)));
    case FIREWALL_PROTOCOL: return all_if(streq(value, p->protocol));
    case FIREWALL_PORT: return match_port(value, p->port);
    case FIREWALL_STATE: return all_if(!strcasecmp(value, "new"));
    case FIREWALL_SOURCE:
        if (w->hook == FIREWALL_OUTPUT && !has_prefix(value, "127.")) return MATCH_SOME;
        return match_address(p, value, p->is_from_pod ? p->pods : (cidr_t){0});
    case FIREWALL_DESTINATION:
        if (p->is_to_machine) return match_address(p, value, (cidr_t){0});
        return match_address(p, value, is_input ? range_of(p->node) : p->pods);
    case FIREWALL_DESTINATION_TYPE:
        return all_if(!strcasecmp(value, is_input ? "local" : "unicast"));
    case FIREWALL_IN_DEVICE: return match_device(p, value, p->in_device);
    case FIREWALL_OUT_DEVICE: return match_device(p, value, p->out_device);
    default: return MATCH_SOME;
    }
}

static firewall_match_t match_condition(const firewall_walk_t *w, const firewall_condition_t *c) {
    if (c->field == FIREWALL_UNKNOWN) return MATCH_SOME;
    if (c->field == FIREWALL_SPECIAL) return c->is_negated ? MATCH_SOME : MATCH_NONE;
    if (c->field == FIREWALL_PORT && !w->packet->port) return MATCH_SOME;
    firewall_match_t best = MATCH_NONE;
    for (const char *at = c->values; *(at += strspn(at, SEPARATORS)) && best != MATCH_ALL;) {
        char value[VALUE_BYTES_MAX];
        size_t len = strcspn(at, SEPARATORS);
        (void)snprintf(value, sizeof value, "%.*s", (int)len, at);
        firewall_match_t match = match_value(w, c->field, value);
        if (match > best) best = match;
        at += len;
    }
    return c->is_negated ? MATCH_ALL - best : best;
}

static firewall_match_t match_rule(const firewall_walk_t *w, const firewall_rule_t *rule) {
    firewall_match_t worst = MATCH_ALL;
    bool has_ports = false, names_pods = false;
    for (const firewall_condition_t *c = rule->conditions; c && worst; c = c->next) {
        firewall_match_t match = match_condition(w, c);
        has_ports |= c->field == FIREWALL_PORT && !c->is_negated;
        if (w->hook == FIREWALL_OUTPUT)
            names_pods |= !c->is_negated &&
                          (c->field == FIREWALL_DESTINATION || c->field == FIREWALL_OUT_DEVICE);
        else
            names_pods |= c->field == FIREWALL_SOURCE || c->field == FIREWALL_IN_DEVICE;
        if (match < worst) worst = match;
    }
    return has_ports && !w->packet->port && !names_pods ? MATCH_NONE : worst;
}

// ---- chains -------------------------------------------------------------------------------------
typedef struct {
    bool is_final;
    firewall_verdict_t verdict;
} firewall_outcome_t;

// NOLINTNEXTLINE(misc-no-recursion)
static firewall_outcome_t walk(firewall_walk_t *w, const firewall_chain_t *chain, int depth) {
    const firewall_outcome_t none = {0};
    bool may_have_left = false; // then no later rule surely drops the packet
    for (const firewall_rule_t *rule = chain ? chain->rules : NULL; rule; rule = rule->next) {
        const firewall_outcome_t accepted = {true, {.rule = rule}};
        if (depth > CHAIN_DEPTH_MAX || ++w->visits > RULE_VISITS_MAX) return accepted;
        firewall_match_t match = match_rule(w, rule);
        if (match == MATCH_NONE) continue;
        firewall_outcome_t outcome = none;
        if (rule->action == FIREWALL_ACCEPT ||
            (w->packet->accepting_chain && streq(rule->target, w->packet->accepting_chain)))
            return accepted;
        if (rule->action == FIREWALL_DROP) outcome = (firewall_outcome_t){true, {true, rule}};
        if (rule->action == FIREWALL_JUMP || rule->action == FIREWALL_GOTO)
            outcome = walk(w, map_get(&w->firewall->chains, rule->target), depth + 1);
        if (outcome.is_final &&
            (!outcome.verdict.is_dropped || (match == MATCH_ALL && !may_have_left)))
            return outcome;
        if (rule->action != FIREWALL_RETURN && rule->action != FIREWALL_GOTO) continue;
        if (match == MATCH_ALL) break;
        may_have_left |= !outcome.is_final;
    }
    return none;
}

firewall_verdict_t firewall_judge(const firewall_t *firewall, const firewall_chain_t *chain,
                                  const firewall_packet_t *packet) {
    firewall_walk_t w = {.firewall = firewall, .packet = packet, .hook = chain->hook};
    firewall_outcome_t outcome = walk(&w, chain, 0);
    return outcome.is_final ? outcome.verdict : (firewall_verdict_t){.is_dropped = chain->drops};
}
