#include "actors/kubelet/chaos/fault_script.h"
#include "runtime/actor/targets.h"
#include "runtime/base/hash.h"
#include "runtime/format/ip.h"
#include <netinet/in.h>

enum { PER_MILLE = 1000, PEERS_MAX = 1000, FIRST_EPHEMERAL_PORT = 32768 };

#define REMOVE_FILES "rm -f \"$0\" \"$0\".*"

typedef struct {
    const char *begin, *end; // shell commands
} fault_commands_t;

const char *fault_script_id(arena_t *arena, const char *name) {
    return arena_printf(arena, "fault_%016llx",
                        (unsigned long long)hash_fnv64a(name, strlen(name)));
}

// ---- lost packets -------------------------------------------------------------------------------

// One direction of packets, with nft's words for the other end and for the pod's own end.
typedef struct {
    const char *hook, *device, *far_address, *far_port, *own_port;
} packet_way_t;

// These hooks also get the packets that a pod forwards.
static const packet_way_t incoming = {"prerouting", "iifname", "saddr", "sport", "dport"},
                          outgoing = {"postrouting", "oifname", "daddr", "dport", "sport"};

static const char *family_word(ip_family_t family) { return family == IP_V4 ? "ip" : "ip6"; }

// Adds nothing for an empty list.
static void add_set_rule(text_t *rules, const char *key, const text_t *list) {
    if (list->len) text_addf(rules, "%s { %s } goto lose\n", key, list->at);
}

static int protocol_number(const char *name) {
    return streq(name, "UDP") ? IPPROTO_UDP : streq(name, "SCTP") ? IPPROTO_SCTP : IPPROTO_TCP;
}

// IP_NONE takes the entrances that are open at every address.
static void add_entrances(text_t *rules, const Api__PodFault *fault, const packet_way_t *way,
                          ip_family_t family) {
    text_t list = {.arena = rules->arena}, key = {.arena = rules->arena};
    for (size_t i = 0; i < fault->n_entrances; i++) {
        const Api__PodEntrance *one = fault->entrances[i];
        const ip_t ip = ip_parse(one->address);
        if (ip.family != family) continue;
        text_addf(&list, "%s%d . %u", list.len ? ", " : "", protocol_number(one->protocol),
                  one->port);
        if (family) text_addf(&list, " . %s", ip_print(rules->arena, ip));
    }
    text_addf(&key, "meta l4proto . th %s", way->far_port);
    if (family) text_addf(&key, " . %s %s", family_word(family), way->far_address);
    add_set_rule(rules, key.at, &list);
}

static void add_peers(text_t *rules, const Api__PodFault *fault, const packet_way_t *way,
                      ip_family_t family) {
    text_t list = {.arena = rules->arena};
    for (size_t i = 0; i < fault->n_peers; i++)
        if (ip_parse(fault->peers[i]).family == family)
            text_addf(&list, "%s%s", list.len ? ", " : "",
                      ip_print(rules->arena, ip_parse(fault->peers[i])));
    add_set_rule(rules, arena_printf(rules->arena, "%s %s", family_word(family), way->far_address),
                 &list);
}

// Both ends of a direct connection have a rule for its packets, but a probability must apply once.
// So the caller, which has the ephemeral port, leaves them to the other end.
static void add_cut(text_t *rules, const Api__PodFault *fault, const packet_way_t *way) {
    for (ip_family_t family = IP_NONE; family <= IP_V6; family++)
        add_entrances(rules, fault, way, family);
    if (fault->per_mille < PER_MILLE)
        text_addf(rules, "meta l4proto { tcp, udp } th %1$s >= %3$d th %2$s < %3$d return\n",
                  way->own_port, way->far_port, FIRST_EPHEMERAL_PORT);
    for (ip_family_t family = IP_V4; family <= IP_V6; family++)
        add_peers(rules, fault, way, family);
}

static void add_chain(text_t *rules, const Api__PodFault *fault, const packet_way_t *way) {
    text_addf(rules, "chain %1$s {\ntype filter hook %1$s priority raw\n%2$s \"lo\" return\n",
              way->hook, way->device);
    if (fault->has_peers)
        add_cut(rules, fault, way);
    else
        text_add(rules, "goto lose\n");
    text_add(rules, "}\n");
}

static fault_commands_t lose_packets(arena_t *arena, const Api__PodFault *fault) {
    const char *id = fault_script_id(arena, fault->name);
    text_t rules = {.arena = arena};
    text_addf(&rules,
              "nft 'table inet %1$s {\nset active {\ntype nf_proto\nflags timeout\n"
              "elements = { ipv4 timeout %2$us%3$ums, ipv6 timeout %2$us%3$ums }\n}\n",
              id, fault->for_ms / 1000, fault->for_ms % 1000);
    text_add(&rules, "chain lose {\nmeta nfproto @active");
    if (fault->per_mille < PER_MILLE)
        text_addf(&rules, " numgen random mod %d < %u", PER_MILLE, fault->per_mille);
    text_add(&rules, " drop\n}\n");
    if (!fault->only_outgoing) add_chain(&rules, fault, &incoming);
    if (!fault->only_incoming) add_chain(&rules, fault, &outgoing);
    text_add(&rules, "}'");
    return (fault_commands_t){.begin = rules.at,
                              .end = arena_printf(arena, "nft delete table inet %s", id)};
}

// ---- the other faults ---------------------------------------------------------------------------

#define IS_IN_POD "[ /proc/$p/ns/ipc -ef /proc/self/fd/3 ]"
#define STOP_ALL                                                                                   \
    "for p in /proc/[0-9]*; do p=${p#/proc/}; " IS_IN_POD " && kill -STOP $p; done 2> /dev/null; " \
    "true"
// su and runuser stop themselves when they find their child stopped. So the youngest processes go
// first, and further passes follow until one finds none stopped, or a new pause has begun.
#define CONTINUE_ALL                                                                   \
    "for pass in $(seq 50); do found=; for p in $(ls /proc | sort -rn); do " IS_IN_POD \
    " && read -r stat < /proc/$p/stat || continue; [ -d \"$1\" ] && break 2; "         \
    "case $pass:${stat##*) } in 1:* | $pass:T*) kill -CONT $p; found=1;; esac; "       \
    "done; [ \"$found\" ] || break; sleep 0.2; done"
#define PAUSE_ENTRY "\"$1/${0##*/}\""
// Each pause has an entry in the pod's folder, and only the last one can remove that folder.
// A second pass finds the processes that were started during the first.
static const fault_commands_t freeze = {.begin = "mkdir -p " PAUSE_ENTRY " && { " STOP_ALL
                                                 "; " STOP_ALL "; }",
                                        .end = "rmdir " PAUSE_ENTRY " \"$1\"; " CONTINUE_ALL};

static fault_commands_t delay_packets(arena_t *arena, const Api__PodFault *fault) {
    return (fault_commands_t){
        .begin =
            arena_printf(arena,
                         "said=$(tc qdisc add dev eth0 root netem delay %ums %ums limit 100000 "
                         "2>&1) || { echo \"a delay needs tc, the kernel module sch_netem, and "
                         "a pod that has no delay yet: $said\" >&2; false; }",
                         fault->delay_ms, fault->jitter_ms),
        .end = "tc qdisc delete dev eth0 root netem"};
}

// Both are NULL if pods have no such fault.
static fault_commands_t commands_of(arena_t *arena, const Api__PodFault *fault) {
    if (streq(fault->action, "partition") || streq(fault->action, "drop"))
        return lose_packets(arena, fault);
    if (streq(fault->action, "pause")) return freeze;
    return streq(fault->action, "delay") ? delay_packets(arena, fault) : (fault_commands_t){0};
}

void fault_script_print_end(text_t *out, const char *name, const char *action) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *end = commands_of(&arena, &(Api__PodFault){.name = name, .action = action}).end;
    text_addf(out, "trap '' TERM HUP\n{ %s; " REMOVE_FILES "; } > /dev/null 2>&1 &\n",
              end ? end : "true");
}

err_t fault_script_print(text_t *out, const Api__PodFault *fault, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!fault->for_ms || fault->for_ms > FAULT_FOR_MAX_MS ||
        fault->n_peers + fault->n_entrances > PEERS_MAX)
        return why_set(why, ERR_BAD_REQUEST,
                       "a fault lasts up to an hour, and a cut closes up to %d addresses and ports",
                       PEERS_MAX);
    const fault_commands_t commands = commands_of(&arena, fault);
    if (!commands.begin)
        return why_set(why, ERR_BAD_REQUEST, "pods have no fault \"%.50s\"", fault->action);
    text_addf(out,
              "trap '' TERM HUP\n{ %s\n} || { " REMOVE_FILES "; exit 1; }\n"
              "{ timeout -s KILL %u.%03u head -c 1 <&%d; %s; " REMOVE_FILES
              "; } > /dev/null 2>&1 &\n",
              commands.begin, fault->for_ms / 1000, fault->for_ms % 1000, FAULT_SCRIPT_END_FD,
              commands.end);
    return ERR_OK;
}
