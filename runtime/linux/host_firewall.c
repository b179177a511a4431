#include "runtime/linux/host_firewall.h"
#include "runtime/base/text.h"

enum { CHAIN_DEPTH_MAX = 8, RULE_VISITS_MAX = 1000 * 1000 };

// ---- iptables -----------------------------------------------------------------------------------
typedef enum { VERDICT_NONE, VERDICT_ACCEPT, VERDICT_DROP } firewall_verdict_t;
typedef enum { MATCH_NEVER, MATCH_SOME, MATCH_ALL } firewall_match_t;

// A new connection from another machine to one port, on its way through the chains.
typedef struct {
    arena_t *arena;
    const char **rules; // without "-A "; Troupe's own are left out
    size_t rules_len, visits;
    const char *protocol;
    uint16_t port;
} firewall_walk_t;

// Returns the word behind an option, or NULL.
static const char *value_of(arena_t *arena, const char *rule, const char *option) {
    const char *at = strstr(rule, option);
    if (!at) return NULL;
    at += strlen(option);
    return arena_strndup(arena, at, strcspn(at, " "));
}

// The list is "22,6440:6443".
static bool list_has_port(const char *list, uint16_t port) {
    for (;;) {
        char *end;
        unsigned long low = strtoul(list, &end, 10);
        unsigned long high = *end == ':' ? strtoul(end + 1, &end, 10) : low;
        if (low <= port && port <= high) return true;
        if (*end != ',') return false;
        list = end + 1;
    }
}

static firewall_match_t rule_matches(const firewall_walk_t *w, const char *rule) {
    if (strstr(rule, " ! ")) return MATCH_SOME;
    const char *protocol = value_of(w->arena, rule, " -p ");
    const char *device = value_of(w->arena, rule, " -i ");
    const char *ports = value_of(w->arena, rule, " --dport ");
    const char *states = value_of(w->arena, rule, "state "); // --state or --ctstate
    if (!ports) ports = value_of(w->arena, rule, " --dports ");
    if (states && *states == '-') states = value_of(w->arena, rule, " --state ");
    if ((protocol && !streq(protocol, w->protocol)) || (device && streq(device, "lo")) ||
        (ports && !list_has_port(ports, w->port)) || (states && !strstr(states, "NEW")))
        return MATCH_NEVER;
    const char *options = rule + strcspn(rule, " ");
    return has_prefix(options, " -j ") ? MATCH_ALL : MATCH_SOME;
}

// A rule that accepts some senders opens the port. Only a rule without conditions closes it.
// NOLINTNEXTLINE(misc-no-recursion)
static firewall_verdict_t walk_chain(firewall_walk_t *w, const char *chain, int depth) {
    const char *prefix = arena_printf(w->arena, "%s ", chain);
    for (size_t i = 0; i < w->rules_len; i++) {
        if (depth > CHAIN_DEPTH_MAX || ++w->visits > RULE_VISITS_MAX) return VERDICT_ACCEPT;
        const char *rule = w->rules[i];
        firewall_match_t match = has_prefix(rule, prefix) ? rule_matches(w, rule) : MATCH_NEVER;
        if (match == MATCH_NEVER) continue;
        const char *target = value_of(w->arena, rule, strstr(rule, " -g ") ? " -g " : " -j ");
        if (!target) continue;
        // ufw returns early from its chain of checks for packets to a local address.
        bool is_local = strstr(rule, " --dst-type LOCAL -j ");
        if (streq(target, "RETURN") && (match == MATCH_ALL || is_local)) return VERDICT_NONE;
        firewall_verdict_t verdict = streq(target, "ACCEPT") ? VERDICT_ACCEPT
                                     : streq(target, "DROP") || streq(target, "REJECT")
                                         ? VERDICT_DROP
                                         : walk_chain(w, target, depth + 1);
        if (verdict == VERDICT_ACCEPT || (verdict && match == MATCH_ALL)) return verdict;
    }
    return VERDICT_NONE;
}

static void read_rules(firewall_walk_t *w, const char *saved) {
    size_t lines = 1;
    for (const char *at = saved; (at = strchr(at, '\n')); at++) lines++;
    w->rules = ARENA_ARRAY(w->arena, const char *, lines);
    for (const char *at = saved; (at = strstr(at, "\n-A ")); at++) {
        const char *rule = at + strlen("\n-A ");
        if (!has_prefix(rule, "KUBE-"))
            w->rules[w->rules_len++] = arena_strndup(w->arena, rule, strcspn(rule, "\n"));
    }
}

typedef struct {
    const char *protocol, *protocol_name;
    const uint16_t *at;
    size_t len;
    const char *effect; // if they are closed
} firewall_ports_t;

#define TUNNEL_EFFECT "the tunnel from other nodes to its pods is closed"

static void check_ports(const firewall_ports_t *ports, const char *saved, bool is_ipv6,
                        arena_t *arena, host_findings_t *findings) {
    firewall_walk_t w = {.arena = arena, .protocol = ports->protocol};
    text_t closed = {.arena = arena};
    read_rules(&w, saved);
    for (size_t i = 0; i < ports->len; i++) {
        w.port = ports->at[i];
        firewall_verdict_t verdict = walk_chain(&w, "INPUT", 0);
        if (verdict == VERDICT_DROP || (!verdict && strstr(saved, "\n:INPUT DROP ")))
            text_addf(&closed, "%s%u", closed.len ? "," : "", w.port);
    }
    if (!closed.len) return;
    const char *cure =
        strstr(saved, is_ipv6 ? "\n:ufw6-" : "\n:ufw-")
            ? arena_printf(arena, "sudo ufw allow %s/%s", closed.at, w.protocol)
            : arena_printf(arena, "sudo %s -I INPUT -p %s -m multiport --dports %s -j ACCEPT",
                           is_ipv6 ? "ip6tables" : "iptables", w.protocol, closed.at);
    const char *message = arena_printf(arena, "the firewall blocks %s port %s: %s",
                                       ports->protocol_name, closed.at, ports->effect);
    host_findings_add(findings,
                      (host_finding_t){HOST_FIREWALL_FINDING, HOST_WARNING, message, cure});
}

// ---- nftables -----------------------------------------------------------------------------------
// Returns a command for each chain of the table that drops by default. It inserts `incoming` into
// those of the hooks input and forward, and `forwarded` into the latter; NULL leaves these out.
static const char *nft_cure(arena_t *arena, const char *name, const char *table,
                            const char *incoming, const char *forwarded) {
    text_t cure = {.arena = arena};
    for (const char *at = table; (at = strstr(at, "\tchain ")); at++) {
        const char *chain = value_of(arena, at, "\tchain "), *type = strchr(at, '\n');
        if (!type) break;
        type = arena_strndup(arena, type + 1, strcspn(type + 1, "\n"));
        bool forwards = forwarded && strstr(type, " hook forward ");
        if (!strstr(type, "policy drop;") || !(forwards || strstr(type, " hook input "))) continue;
        text_addf(&cure, "%sinsert rule %s %s %s accept", cure.len ? "; " : "", name, chain,
                  incoming);
        if (forwards) text_addf(&cure, "; insert rule %s %s %s accept", name, chain, forwarded);
    }
    return cure.len
               ? arena_printf(arena, "`sudo nft '%s'`, and the same rules in /etc/nftables.conf",
                              cure.at)
               : NULL;
}

static const char *firewalld_cure(arena_t *arena, const char *options) {
    return arena_printf(arena, "sudo firewall-cmd --permanent %s && sudo firewall-cmd --reload",
                        options);
}

// A table that names the pods' range or bridge was written with the pods in mind.
static void check_table(const host_needs_t *needs, const char *name, const char *table,
                        arena_t *arena, host_findings_t *findings) {
    const char *range = needs->pod_range, *ip = needs->is_ipv6 ? "ip6" : "ip";
    if (is_empty(range) || strstr(table, range)) return;
    if (!is_empty(needs->bridge) && strstr(table, needs->bridge)) return;
    const char *cure =
        streq(name, "inet firewalld")
            ? firewalld_cure(arena, arena_printf(arena, "--zone=trusted --add-source=%s", range))
            : nft_cure(arena, name, table, arena_printf(arena, "%s saddr %s", ip, range),
                       arena_printf(arena, "%s daddr %s", ip, range));
    if (!cure) return;
    const char *message =
        arena_printf(arena, "the nftables table \"%s\" drops packets of pods", name);
    host_findings_add(findings,
                      (host_finding_t){HOST_FIREWALL_FINDING, HOST_WARNING, message, cure});
}

static void check_table_for_tunnel(uint16_t port, const char *name, const char *table,
                                   arena_t *arena, host_findings_t *findings) {
    if (!port || strstr(table, arena_printf(arena, " %u", port))) return;
    const char *cure =
        streq(name, "inet firewalld")
            ? firewalld_cure(arena, arena_printf(arena, "--add-port=%u/udp", port))
            : nft_cure(arena, name, table, arena_printf(arena, "udp dport %u", port), NULL);
    if (!cure) return;
    const char *message =
        arena_printf(arena, "the nftables table \"%s\" blocks UDP port %u: " TUNNEL_EFFECT, name,
                     port);
    host_findings_add(findings,
                      (host_finding_t){HOST_FIREWALL_FINDING, HOST_WARNING, message, cure});
}

// Returns true if the line has the number, or a range such as "6440-6443" with it.
static bool line_has_port(const char *line, uint16_t port) {
    for (const char *at = line; *(at += strcspn(at, "0123456789"));) {
        char *end;
        unsigned long low = strtoul(at, &end, 10);
        unsigned long high = *end == '-' ? strtoul(end + 1, &end, 10) : low;
        if (low <= port && port <= high) return true;
        at = end;
    }
    return false;
}

// A rule that accepts a sender other than the pods, or a device other than lo, may be meant for the
// other nodes.
static bool table_opens(const host_needs_t *needs, const char *table, uint16_t port,
                        arena_t *arena) {
    char *rest = arena_strdup(arena, table);
    for (const char *line; (line = strsep(&rest, "\n"));) {
        bool is_for_pods = (!is_empty(needs->pod_range) && strstr(line, needs->pod_range)) ||
                           (!is_empty(needs->bridge) && strstr(line, needs->bridge));
        bool names_sender =
            strstr(line, "saddr ") || (strstr(line, "iif") && !strstr(line, "\"lo\""));
        if (line_has_port(line, port)) return true;
        if (names_sender && !is_for_pods && !strstr(line, "port ") && strstr(line, " accept"))
            return true;
    }
    return false;
}

static void check_table_for_ports(const host_needs_t *needs, const char *name, const char *table,
                                  arena_t *arena, host_findings_t *findings) {
    text_t closed = {.arena = arena}, options = {.arena = arena};
    if (has_prefix(name, needs->is_ipv6 ? "ip " : "ip6 ")) return;
    for (size_t i = 0; i < needs->ports_len; i++) {
        if (table_opens(needs, table, needs->ports[i], arena)) continue;
        text_addf(&options, "%s--add-port=%u/tcp", closed.len ? " " : "", needs->ports[i]);
        text_addf(&closed, "%s%u", closed.len ? "," : "", needs->ports[i]);
    }
    if (!closed.len) return;
    const char *cure =
        streq(name, "inet firewalld")
            ? firewalld_cure(arena, options.at)
            : nft_cure(arena, name, table, arena_printf(arena, "tcp dport {%s}", closed.at), NULL);
    if (!cure) return;
    const char *message =
        arena_printf(arena,
                     "the nftables table \"%s\" blocks TCP port %s: other nodes cannot connect",
                     name, closed.at);
    host_findings_add(findings,
                      (host_finding_t){HOST_FIREWALL_FINDING, HOST_WARNING, message, cure});
}

void host_firewall_check(const host_needs_t *needs, const host_facts_t *facts, arena_t *arena,
                         host_findings_t *findings) {
    const firewall_ports_t ports[] = {
        {"tcp", "TCP", needs->ports, needs->ports_len, "other nodes and their pods cannot connect"},
        {"udp", "UDP", &needs->tunnel_port, needs->tunnel_port != 0, TUNNEL_EFFECT}};
    for (size_t i = 0; facts->filter_rules && i < LENGTH_OF(ports); i++)
        check_ports(&ports[i], facts->filter_rules, needs->is_ipv6, arena, findings);
    for (const char *at = or_empty(facts->nft_tables); has_prefix(at, "table ");) {
        const char *next = strstr(at, "\ntable "), *head = at + strlen("table ");
        size_t len = next ? (size_t)(next + 1 - at) : strlen(at), head_len = strcspn(head, "{\n");
        const char *table = arena_strndup(arena, at, len);
        const char *name = arena_strndup(arena, head, head_len ? head_len - 1 : 0);
        check_table(needs, name, table, arena, findings);
        check_table_for_ports(needs, name, table, arena, findings);
        check_table_for_tunnel(needs->tunnel_port, name, table, arena, findings);
        at += len;
    }
}
