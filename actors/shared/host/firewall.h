// firewall - reads the rules of iptables or nftables, and predicts what they do to a packet. Pure.
//
//     iptables-save ──► firewall_read_iptables ─┐
//     nft list table ─► firewall_read_nft ──────┴─► firewall_t ──► firewall_judge
//
// A packet is only partly known, and so are the rules. A rule that may accept the packet counts as
// open. Only a rule that surely matches counts as closed.
#pragma once
#include "runtime/base/map.h"
#include "runtime/format/ip.h"

typedef enum {
    FIREWALL_UNKNOWN,  // a condition that cannot be judged
    FIREWALL_SPECIAL,  // no new unicast connection meets it: ICMP, multicast, a source port
    FIREWALL_FAMILY,   // "ipv4" or "ipv6"
    FIREWALL_PROTOCOL, // "tcp"
    FIREWALL_PORT,     // destination port: "22", "6440-6443" or "6440:6443"
    FIREWALL_STATE,    // conntrack state: "new" or "NEW"
    FIREWALL_SOURCE,   // an address or a range
    FIREWALL_DESTINATION,
    FIREWALL_DESTINATION_TYPE, // "local"
    FIREWALL_IN_DEVICE,        // a name, which may end with "*" or "+"
    FIREWALL_OUT_DEVICE,
} firewall_field_t;

typedef struct firewall_condition {
    firewall_field_t field;
    bool is_negated;
    const char *values; // separated by commas or spaces; one of them must match
    const struct firewall_condition *next;
} firewall_condition_t;

typedef enum {
    FIREWALL_ACCEPT,
    FIREWALL_DROP, // or reject
    FIREWALL_RETURN,
    FIREWALL_JUMP,
    FIREWALL_GOTO,
} firewall_action_t;

typedef struct firewall_rule {
    const char *chain;
    const firewall_condition_t *conditions; // all must match
    firewall_action_t action;
    const char *target; // the chain that a jump or goto enters
    const char *text;   // iptables only: the line without "-A "
    struct firewall_rule *next;
} firewall_rule_t;

typedef enum {
    FIREWALL_NO_HOOK,
    FIREWALL_INPUT,
    FIREWALL_FORWARD,
    FIREWALL_OUTPUT
} firewall_hook_t;

typedef struct {
    const char *name;
    firewall_hook_t hook;
    bool drops; // by default
    firewall_rule_t *rules, *last_rule;
} firewall_chain_t;

// One table. Rules without a verdict are left out.
typedef struct {
    arena_t *arena; // has the chains and rules
    map_t chains;   // firewall_chain_t by name
} firewall_t;
void firewall_done(firewall_t *firewall);

// Reads the output of `iptables-save -t filter`, without the rules in Troupe's own chains.
firewall_t firewall_read_iptables(arena_t *arena, const char *saved);
// Reads the output of `nft list table`.
firewall_t firewall_read_nft(arena_t *arena, const char *table);

// The first packet of a connection.
typedef struct {
    ip_family_t family;
    const char *protocol;
    uint16_t port;      // 0: any. A rule for some ports then matches only if it names the pods
    bool is_from_pod;   // else from another machine, or for the hook output from this one
    bool is_to_machine; // for the hook output: to another machine, and not to a pod
    cidr_t pods;        // the cluster's range; a forwarded packet goes to it. IP_NONE: not known
    ip_t node;          // where a packet for the hook input goes; IP_NONE: not known
    const char *bridge; // the pods' bridge; never NULL
    const char *in_device, *out_device; // the bridge, the node's device, or "" for another one
    const char *accepting_chain;        // a jump to it accepts the packet; may be NULL
} firewall_packet_t;

typedef struct {
    bool is_dropped;
    const firewall_rule_t *rule; // that has decided; NULL: the chain's policy
} firewall_verdict_t;
// `chain` has a hook.
firewall_verdict_t firewall_judge(const firewall_t *firewall, const firewall_chain_t *chain,
                                  const firewall_packet_t *packet);

// ---- for the readers ----------------------------------------------------------------------------
firewall_chain_t *firewall_chain(firewall_t *firewall, const char *name); // adds it if it is new
void firewall_add_rule(firewall_t *firewall, firewall_rule_t rule);
void firewall_add_condition(arena_t *arena, firewall_rule_t *rule, firewall_condition_t condition);
// Returns the next word of `*rest` and ends it in place, or NULL. A text in double quotes or in
// braces is one word, and is returned without them.
char *firewall_next_word(char **rest);
