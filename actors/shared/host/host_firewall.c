#include "actors/shared/host/host_firewall.h"
#include "actors/shared/host/firewall.h"
#include "runtime/format/shell_word.h"

typedef struct {
    const host_needs_t *needs;
    firewall_packet_t packet; // what all packets have in common
    const char *node_device;  // "": not known
    arena_t *arena;
    host_findings_t *findings;
} firewall_check_t;

typedef struct {
    const char *protocol, *protocol_name;
    const uint16_t *at;
    size_t len;
    const char *effect; // if they are closed
} firewall_ports_t;

static void report(const firewall_check_t *c, const char *message, const char *cure) {
    host_findings_add(c->findings,
                      (host_finding_t){HOST_FIREWALL_FINDING, HOST_WARNING, message, cure});
}

// ---- packets ------------------------------------------------------------------------------------
// Returns the ports that the chain closes to other machines, separated by commas.
static const char *closed_ports(const firewall_check_t *c, const firewall_t *firewall,
                                const firewall_chain_t *chain, const firewall_ports_t *ports) {
    firewall_packet_t packet = c->packet;
    text_t closed = {.arena = c->arena};
    packet.protocol = ports->protocol;
    packet.in_device = c->node_device;
    for (size_t i = 0; chain->hook == FIREWALL_INPUT && i < ports->len; i++) {
        packet.port = ports->at[i];
        if (firewall_judge(firewall, chain, &packet).is_dropped)
            text_addf(&closed, "%s%u", closed.len ? "," : "", packet.port);
    }
    return text_str(&closed);
}

// Judges a packet from a pod of this node, and for the hook forward also one from another node's.
static firewall_verdict_t judge_pods(const firewall_check_t *c, const firewall_t *firewall,
                                     const firewall_chain_t *chain, const char *accepting_chain) {
    firewall_packet_t packet = c->packet;
    const char *outer = c->needs->tunnel_port ? "" : c->node_device;
    if (!packet.pods.ip.family || !chain->hook || chain->hook == FIREWALL_OUTPUT)
        return (firewall_verdict_t){0};
    packet.is_from_pod = true;
    packet.accepting_chain = accepting_chain;
    packet.in_device = packet.bridge;
    packet.out_device = outer;
    firewall_verdict_t verdict = firewall_judge(firewall, chain, &packet);
    if (verdict.is_dropped || chain->hook == FIREWALL_INPUT) return verdict;
    packet.in_device = outer;
    packet.out_device = packet.bridge;
    return firewall_judge(firewall, chain, &packet);
}

// ---- iptables -----------------------------------------------------------------------------------
static const char *iptables_name(const firewall_check_t *c) {
    return c->needs->is_ipv6 ? "ip6tables" : "iptables";
}

static bool is_ufw(const firewall_check_t *c, const firewall_t *firewall) {
    return map_get(&firewall->chains, c->needs->is_ipv6 ? "ufw6-before-input" : "ufw-before-input");
}

static void check_iptables_ports(const firewall_check_t *c, const firewall_t *firewall,
                                 const firewall_ports_t *ports) {
    const char *closed = closed_ports(c, firewall, map_get(&firewall->chains, "INPUT"), ports);
    if (!*closed) return;
    report(c,
           arena_printf(c->arena, "the firewall blocks %s port %s: %s", ports->protocol_name,
                        closed, ports->effect),
           is_ufw(c, firewall)
               ? arena_printf(c->arena, "sudo ufw allow %s/%s", closed, ports->protocol)
               : arena_printf(c->arena, "sudo %s -I INPUT -p %s -m multiport --dports %s -j ACCEPT",
                              iptables_name(c), ports->protocol, closed));
}

static const char *as_arguments(arena_t *arena, const char *rule) {
    text_t words = {.arena = arena};
    char *rest = arena_strdup(arena, rule);
    for (char *word; (word = firewall_next_word(&rest));) {
        char *to = word;
        for (const char *from = word; *from; from++) *to++ = *(from += *from == '\\' && from[1]);
        *to = 0;
        if (words.len) text_addc(&words, ' ');
        shell_word_add(&words, word);
    }
    return text_str(&words);
}

// Troupe inserts its jump at the top, but a later rule may come before it. That rule is an
// administrator's order, so Troupe does not overrule it.
static void check_iptables_pods(const firewall_check_t *c, const firewall_t *firewall,
                                const char *name, const char *own_chain) {
    const firewall_chain_t *chain = map_get(&firewall->chains, name);
    const firewall_rule_t *jump = chain->rules;
    while (jump && !streq(jump->target, own_chain)) jump = jump->next;
    firewall_verdict_t verdict = judge_pods(c, firewall, chain, own_chain);
    if (!jump || !verdict.is_dropped || !verdict.rule) return;
    const char *program = iptables_name(c), *rule = as_arguments(c->arena, verdict.rule->text);
    report(c,
           arena_printf(c->arena, "a rule in the %s chain %s drops packets of pods", program,
                        verdict.rule->chain),
           streq(verdict.rule->chain, name)
               ? arena_printf(c->arena, "sudo %s -D %s && sudo %s -A %s", program, rule, program,
                              rule)
               : arena_printf(c->arena, "sudo %s -I %s -s %s -j RETURN", program,
                              as_arguments(c->arena, verdict.rule->chain), c->needs->pod_range));
}

// ---- nftables -----------------------------------------------------------------------------------
typedef struct {
    const char *name; // "inet filter"
    firewall_t firewall;
} firewall_table_t;

static void add_insert(text_t *script, const firewall_table_t *table, const firewall_chain_t *chain,
                       const char *condition, const char *value) {
    text_addf(script, "%sinsert rule %s %s %s %s accept", script->len ? "; " : "", table->name,
              chain->name, condition, value);
}

static const char *nft_cure(arena_t *arena, const firewall_table_t *table, const text_t *script,
                            const char *firewalld_options) {
    if (firewalld_options && streq(table->name, "inet firewalld"))
        return arena_printf(arena, "sudo firewall-cmd --permanent %s && sudo firewall-cmd --reload",
                            firewalld_options);
    text_t cure = {.arena = arena};
    text_add(&cure, "`sudo nft ");
    shell_word_add(&cure, script->at);
    text_add(&cure, "`, and the same rules in /etc/nftables.conf");
    return cure.at;
}

static void check_table_pods(const firewall_check_t *c, const firewall_table_t *table) {
    const char *range = c->needs->pod_range;
    bool is_ipv6 = c->needs->is_ipv6;
    text_t script = {.arena = c->arena};
    void *chain;
    for (size_t at = 0; map_next(&table->firewall.chains, &at, NULL, &chain);) {
        if (!judge_pods(c, &table->firewall, chain, NULL).is_dropped) continue;
        add_insert(&script, table, chain, is_ipv6 ? "ip6 saddr" : "ip saddr", range);
        if (((const firewall_chain_t *)chain)->hook == FIREWALL_FORWARD)
            add_insert(&script, table, chain, is_ipv6 ? "ip6 daddr" : "ip daddr", range);
    }
    if (!script.len) return;
    report(c,
           arena_printf(c->arena, "the nftables table \"%s\" drops packets of pods", table->name),
           nft_cure(c->arena, table, &script,
                    arena_printf(c->arena, "--zone=trusted --add-source=%s", range)));
}

static void check_table_ports(const firewall_check_t *c, const firewall_table_t *table,
                              const firewall_ports_t *ports) {
    text_t script = {.arena = c->arena}, options = {.arena = c->arena};
    const char *named = NULL;
    void *chain;
    for (size_t at = 0; map_next(&table->firewall.chains, &at, NULL, &chain);) {
        const char *closed = closed_ports(c, &table->firewall, chain, ports);
        if (!*closed) continue;
        add_insert(&script, table, chain, arena_printf(c->arena, "%s dport", ports->protocol),
                   arena_printf(c->arena, "{%s}", closed));
        if (!named) named = closed;
    }
    if (!named) return;
    for (char *rest = arena_strdup(c->arena, named), *port; (port = strsep(&rest, ","));)
        text_addf(&options, "%s--add-port=%s/%s", options.len ? " " : "", port, ports->protocol);
    report(c,
           arena_printf(c->arena, "the nftables table \"%s\" blocks %s port %s: %s", table->name,
                        ports->protocol_name, named, ports->effect),
           nft_cure(c->arena, table, &script, options.at));
}

// ---- what the node sends ------------------------------------------------------------------------
// Troupe accepts none of this itself: rules for output may keep local accounts from the pods.
typedef struct {
    firewall_packet_t packet;
    const char *what;                 // the packets, and the effect of their loss
    const char *ufw, *iptables, *nft; // the conditions of a rule that accepts them
} firewall_sent_t;

static size_t list_sent(const firewall_check_t *c, firewall_sent_t out[2]) {
    const char *range = c->needs->pod_range;
    const unsigned port = c->needs->tunnel_port;
    size_t len = 0;
    if (c->packet.pods.ip.family) {
        out[len] =
            (firewall_sent_t){.packet = c->packet,
                              .what = "the node's connections to pods: probes and Ingresses fail",
                              .ufw = arena_printf(c->arena, "to %s", range),
                              .iptables = arena_printf(c->arena, "-d %s", range),
                              .nft = arena_printf(c->arena, "%s daddr %s",
                                                  c->needs->is_ipv6 ? "ip6" : "ip", range)};
        out[len++].packet.out_device = c->packet.bridge;
    }
    if (port)
        out[len++] = (firewall_sent_t){
            .packet = {.family = c->packet.family,
                       .protocol = "udp",
                       .port = c->needs->tunnel_port,
                       .is_to_machine = true,
                       .pods = c->packet.pods,
                       .bridge = c->packet.bridge,
                       .in_device = "",
                       .out_device = c->node_device},
            .what = arena_printf(
                c->arena,
                "outgoing packets to UDP port %u: the tunnel to the pods of other nodes is closed",
                port),
            .ufw = arena_printf(c->arena, "%u/udp", port),
            .iptables = arena_printf(c->arena, "-p udp --dport %u", port),
            .nft = arena_printf(c->arena, "udp dport %u", port)};
    return len;
}

static void check_iptables_sent(const firewall_check_t *c, const firewall_t *firewall,
                                const firewall_sent_t *sent) {
    if (!firewall_judge(firewall, map_get(&firewall->chains, "OUTPUT"), &sent->packet).is_dropped)
        return;
    report(c, arena_printf(c->arena, "the firewall blocks %s", sent->what),
           is_ufw(c, firewall) ? arena_printf(c->arena, "sudo ufw allow out %s", sent->ufw)
                               : arena_printf(c->arena, "sudo %s -I OUTPUT %s -j ACCEPT",
                                              iptables_name(c), sent->iptables));
}

// Returns the commands that accept the packet in each chain of that hook that drops it.
static text_t open_chains(const firewall_check_t *c, const firewall_table_t *table,
                          firewall_hook_t hook, const firewall_packet_t *packet,
                          const char *conditions) {
    text_t script = {.arena = c->arena};
    void *value;
    for (size_t at = 0; map_next(&table->firewall.chains, &at, NULL, &value);) {
        const firewall_chain_t *chain = value;
        if (chain->hook == hook && firewall_judge(&table->firewall, chain, packet).is_dropped)
            text_addf(&script, "%sinsert rule %s %s %s accept", script.len ? "; " : "", table->name,
                      chain->name, conditions);
    }
    return script;
}

static void check_table_sent(const firewall_check_t *c, const firewall_table_t *table,
                             const firewall_sent_t *sent) {
    const text_t script = open_chains(c, table, FIREWALL_OUTPUT, &sent->packet, sent->nft);
    if (script.len)
        report(c,
               arena_printf(c->arena, "the nftables table \"%s\" blocks %s", table->name,
                            sent->what),
               nft_cure(c->arena, table, &script, NULL));
}

// ---- bridges of guests --------------------------------------------------------------------------
// Returns the number of those bridges whose packets pass the firewall, or will once Troupe runs.
static size_t count_filtered(const host_needs_t *needs, const host_facts_t *facts) {
    const host_switch_id_t id = needs->is_ipv6 ? HOST_SWITCH_IPV6_BRIDGE : HOST_SWITCH_BRIDGE;
    return facts->switches[id].value > 0 || (!needs->is_running && !needs->has_own_bridge)
               ? facts->guest_bridges_len
               : 0;
}

static firewall_packet_t bridged_packet(const firewall_check_t *c, const char *bridge) {
    return (firewall_packet_t){.family = c->packet.family,
                               .protocol = "tcp",
                               .bridge = bridge,
                               .in_device = bridge,
                               .out_device = bridge};
}

static void report_bridge(const firewall_check_t *c, const char *bridge, const char *cure) {
    report(c,
           arena_printf(c->arena,
                        "with br_netfilter, the firewall drops the packets between the ports of "
                        "bridge %s: virtual machines on it have no network",
                        bridge),
           cure);
}

static void check_iptables_bridge(const firewall_check_t *c, const firewall_t *firewall,
                                  const char *bridge) {
    const firewall_packet_t packet = bridged_packet(c, bridge);
    if (!firewall_judge(firewall, map_get(&firewall->chains, "FORWARD"), &packet).is_dropped)
        return;
    text_t word = {.arena = c->arena};
    shell_word_add(&word, bridge);
    report_bridge(c, bridge,
                  is_ufw(c, firewall)
                      ? arena_printf(c->arena, "sudo ufw route allow in on %s out on %s", word.at,
                                     word.at)
                      : arena_printf(c->arena, "sudo %s -I FORWARD -i %s -o %s -j ACCEPT",
                                     iptables_name(c), word.at, word.at));
}

static void check_table_bridge(const firewall_check_t *c, const firewall_table_t *table,
                               const char *bridge) {
    const firewall_packet_t packet = bridged_packet(c, bridge);
    const text_t script =
        open_chains(c, table, FIREWALL_FORWARD, &packet,
                    arena_printf(c->arena, "iifname \"%s\" oifname \"%s\"", bridge, bridge));
    if (script.len) report_bridge(c, bridge, nft_cure(c->arena, table, &script, NULL));
}

// ---- all ----------------------------------------------------------------------------------------
void host_firewall_check(const host_needs_t *needs, const host_facts_t *facts, arena_t *arena,
                         host_findings_t *findings) {
    const firewall_ports_t ports[] = {{"tcp", "TCP", needs->ports, needs->ports_len,
                                       "other nodes and their pods cannot connect"},
                                      {"udp", "UDP", &needs->tunnel_port, needs->tunnel_port != 0,
                                       "the tunnel from other nodes to its pods is closed"}};
    firewall_check_t c = {.needs = needs,
                          .packet = {.family = needs->is_ipv6 ? IP_V6 : IP_V4,
                                     .protocol = "tcp",
                                     .node = ip_parse(needs->node_ip),
                                     .bridge = or_empty(needs->bridge),
                                     .in_device = "",
                                     .out_device = ""},
                          .node_device = or_empty(facts->node_device),
                          .arena = arena,
                          .findings = findings};
    (void)cidr_parse(needs->pod_range, &c.packet.pods);
    firewall_sent_t sent[2];
    const size_t sent_len = list_sent(&c, sent), bridges_len = count_filtered(needs, facts);
    if (facts->filter_rules) {
        CLEANUP(firewall_done)
        firewall_t rules = firewall_read_iptables(arena, facts->filter_rules);
        for (size_t i = 0; i < LENGTH_OF(ports); i++) check_iptables_ports(&c, &rules, &ports[i]);
        check_iptables_pods(&c, &rules, "FORWARD", "KUBE-FORWARD");
        check_iptables_pods(&c, &rules, "INPUT", "KUBE-NODEPORTS");
        for (size_t i = 0; i < sent_len; i++) check_iptables_sent(&c, &rules, &sent[i]);
        for (size_t i = 0; i < bridges_len; i++)
            check_iptables_bridge(&c, &rules, facts->guest_bridges[i]);
    }
    for (const char *at = or_empty(facts->nft_tables); has_prefix(at, "table ");) {
        const char *next = strstr(at, "\ntable "), *head = at + strlen("table ");
        size_t len = next ? (size_t)(next + 1 - at) : strlen(at), head_len = strcspn(head, "{\n");
        firewall_table_t table = {arena_strndup(arena, head, head_len ? head_len - 1 : 0),
                                  firewall_read_nft(arena, arena_strndup(arena, at, len))};
        check_table_pods(&c, &table);
        for (size_t i = 0; i < LENGTH_OF(ports); i++) check_table_ports(&c, &table, &ports[i]);
        for (size_t i = 0; i < sent_len; i++) check_table_sent(&c, &table, &sent[i]);
        for (size_t i = 0; i < bridges_len; i++)
            check_table_bridge(&c, &table, facts->guest_bridges[i]);
        firewall_done(&table.firewall);
        at += len;
    }
}
