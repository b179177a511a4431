#include "actors/kubelet/chaos/fault_script.h"
#include "runtime/actor/targets.h"
#include "runtime/base/hash.h"
#include "runtime/format/ip.h"

enum { PER_MILLE = 1000, PEERS_MAX = 1000 };

#define REMOVE_FILES "rm -f \"$0\" \"$0\".*"

typedef struct {
    const char *begin, *end; // shell commands
} fault_commands_t;

const char *fault_script_id(arena_t *arena, const char *name) {
    return arena_printf(arena, "fault_%016llx",
                        (unsigned long long)hash_fnv64a(name, strlen(name)));
}

// ---- lost packets -------------------------------------------------------------------------------

static void add_rule(text_t *rules, const char *device, const char *peers, uint32_t per_mille) {
    text_addf(rules, "%s != \"lo\" meta nfproto @active%s", device, peers);
    if (per_mille < PER_MILLE) text_addf(rules, " numgen random mod %d < %u", PER_MILLE, per_mille);
    text_add(rules, " drop\n");
}

static void add_chain(text_t *rules, const Api__PodFault *fault, bool is_input) {
    const char *device = is_input ? "iifname" : "oifname";
    text_addf(rules, "chain %1$s {\ntype filter hook %1$s priority raw\n",
              is_input ? "input" : "output");
    if (!fault->has_peers) add_rule(rules, device, "", fault->per_mille);
    for (ip_family_t family = IP_V4; fault->has_peers && family <= IP_V6; family++) {
        text_t list = {.arena = rules->arena};
        for (size_t i = 0; i < fault->n_peers; i++)
            if (ip_parse(fault->peers[i]).family == family)
                text_addf(&list, "%s%s", list.len ? ", " : "",
                          ip_print(rules->arena, ip_parse(fault->peers[i])));
        if (list.len)
            add_rule(rules, device,
                     arena_printf(rules->arena, " %s %s { %s }", family == IP_V4 ? "ip" : "ip6",
                                  is_input ? "saddr" : "daddr", list.at),
                     fault->per_mille);
    }
    text_add(rules, "}\n");
}

static fault_commands_t lose_packets(arena_t *arena, const Api__PodFault *fault) {
    const char *id = fault_script_id(arena, fault->name);
    text_t rules = {.arena = arena};
    text_addf(&rules,
              "nft 'table inet %1$s {\nset active {\ntype nf_proto\nflags timeout\n"
              "elements = { ipv4 timeout %2$us%3$ums, ipv6 timeout %2$us%3$ums }\n}\n",
              id, fault->for_ms / 1000, fault->for_ms % 1000);
    add_chain(&rules, fault, true);
    if (!fault->only_incoming) add_chain(&rules, fault, false);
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
    if (!fault->for_ms || fault->for_ms > FAULT_FOR_MAX_MS || fault->n_peers > PEERS_MAX)
        return why_set(why, ERR_BAD_REQUEST, "a fault lasts up to an hour, and has up to %d peers",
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
