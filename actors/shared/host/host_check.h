// host_check - checks whether a machine can be a node: kernel modules and switches, cgroups,
// address ranges, firewall, resolver, free disk space and clock.
//
//     host_needs_t ──► host_facts_read ──► host_facts_t ──► host_check ──► findings
//                      (changes nothing)                    (pure)
//
// `troupe check` calls both before an installation. A running node calls them after host_repair.h.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/format/ip.h"
#include "runtime/linux/netlink.h"
#include "troupe/node.pb-c.h"

// ---- findings -----------------------------------------------------------------------------------
typedef enum {
    HOST_WARNING, // a part does not work, or will stop working; the node stays Ready
    HOST_ERROR,   // pods cannot work; the node is not Ready
} host_severity_t;

typedef struct {
    const char *name; // "ModuleMissing": the type of the node's condition, the reason of its event
    host_severity_t severity;
    const char *message; // what is wrong, and its effect; no period at the end
    const char *cure;    // a command, or an instruction with commands in backquotes
} host_finding_t;

enum { HOST_FINDINGS_MAX = 32 }; // further ones are dropped
typedef struct {
    host_finding_t at[HOST_FINDINGS_MAX];
    size_t len;
} host_findings_t;

void host_findings_add(host_findings_t *findings, host_finding_t finding);
bool host_findings_have_error(const host_findings_t *findings);
// Returns "MESSAGE. To fix it: CURE".
const char *host_finding_text(arena_t *arena, const host_finding_t *finding);
Node__HostFinding *host_finding_pack(arena_t *arena, const host_finding_t *finding);

// A Node has one condition for each name among its findings, with status True and one of these
// reasons. The condition is removed when the finding is gone.
#define HOST_REASON_WARNING   "HostWarning"
#define HOST_REASON_ERROR     "HostError"
// Names of findings that callers act on.
#define HOST_RANGE_FINDING    "RangeOverlap"
#define HOST_FIREWALL_FINDING "FirewallBlocks"

// ---- what is checked ----------------------------------------------------------------------------
// A text that is NULL or empty leaves its check out.
typedef struct {
    // True: the node runs and has repaired what it can. False: a module that can be loaded and a
    // switch that can be set are no findings, and an overlap of ranges is an error.
    bool is_running;
    bool has_other_runtime; // containerd is not Troupe's: it may do without overlayfs
    bool has_own_bridge;    // Troupe runs the pod network, and filters only that bridge
    const char *pod_range, *service_range; // the cluster's ranges
    const char *node_range;                // this node's part of the pod range, in IPv4
    const char *node_range_ipv6;           // and in IPv6
    const char *node_ip;
    bool is_ipv6;            // the node's address
    const char *bridge;      // the pods' bridge, whose route is no overlap
    const char *data_dir;    // need not exist yet
    const char *log_dir;     // of pods; need not exist yet
    const char *resolv_conf; // path
    bool with_firewall;      // reading it starts programs
    const uint16_t *ports;   // TCP ports that other machines must reach
    size_t ports_len;
    uint16_t tunnel_port; // the same for UDP; 0: none
} host_needs_t;

typedef struct {
    const char *name;
    const char *file, *word; // it is loaded if the file exists, and has the word (NULL: any)
    const char *effect;      // without it
} host_module_t;
typedef enum {
    HOST_MODULE_BR_NETFILTER,
    HOST_MODULE_NF_CONNTRACK,
    HOST_MODULE_OVERLAY,
    HOST_MODULE_COUNT
} host_module_id_t;
extern const host_module_t host_modules[HOST_MODULE_COUNT];

typedef struct {
    const char *name; // as sysctl(8) has it
    int64_t least;    // a lower value is wrong
    host_severity_t severity;
    const char *effect; // what a lower value causes
} host_switch_t;
typedef enum {
    HOST_SWITCH_FORWARD,
    HOST_SWITCH_BRIDGE,
    HOST_SWITCH_CONNTRACK_MAX,
    HOST_SWITCH_IPV6_FORWARD, // from here on only with dual stack
    HOST_SWITCH_IPV6_BRIDGE,
    HOST_SWITCH_COUNT
} host_switch_id_t;
static inline host_switch_id_t host_switches_end(bool has_ipv6) {
    return has_ipv6 ? HOST_SWITCH_COUNT : HOST_SWITCH_IPV6_FORWARD;
}
extern const host_switch_t host_switches[HOST_SWITCH_COUNT];

// ---- facts --------------------------------------------------------------------------------------
typedef enum {
    HOST_MODULE_LOADED, // or built in
    HOST_MODULE_LOADABLE,
    HOST_MODULE_NOT_FOUND,
    HOST_MODULE_NO_MODPROBE,
} host_module_state_t;

typedef struct {
    int64_t value; // -1: the switch does not exist, because its module is not loaded
    bool is_read_only;
} host_switch_state_t;

typedef struct {
    host_module_state_t modules[HOST_MODULE_COUNT];
    host_switch_state_t switches[HOST_SWITCH_COUNT];
    bool is_dev_machine; // it cannot change what belongs to the whole computer (dev_machine.h)
    bool has_cgroup_v2;
    const char *controllers; // cgroup controllers, separated by spaces
    const route_t *routes;   // the main table, without Troupe's own routes
    size_t routes_len;
    bool lacks_ipv6;         // the kernel has none, or new devices get none
    bool lacks_node_ip;      // no network device has that address
    const char *node_device; // the one that has it; NULL or "": not known
    // Bridges that connect guests with a network, such as that of virtual machines with the LAN.
    const char *const *guest_bridges;
    size_t guest_bridges_len;
    const char *filter_rules; // output of `iptables-save -t filter`; NULL: not known
    const char *nft_tables;   // output of `nft list table` for each table that is not iptables'
    const char *resolv_conf;  // text; NULL: it cannot be read
    int64_t disk_bytes, disk_free_bytes, inodes, inodes_free; // 0 in total: not known
    bool is_on_overlayfs; // containerd's folder in the data folder
    bool is_read_only;    // that folder, the folder of pods, or the data folder
    bool refuses_pods;    // the disk of the folder of pods is another one, and missing or full
    bool refuses_logs;    // the disk of the pods' logs is another one, and full or read-only
    int64_t wall_ms;
} host_facts_t;

// Reads this machine and changes nothing. It may block. Texts live in the arena.
void host_facts_read(const host_needs_t *needs, arena_t *arena, host_facts_t *ret_facts);
bool host_module_is_loaded(host_module_id_t module);
// Returns the file of a switch in /proc/sys; *returned*.
char *host_switch_path(const char *name) MUST_USE;
int64_t host_switch_read(const char *name); // -1: it does not exist

// Appends the findings. Pure. Texts live in the arena.
void host_check(const host_needs_t *needs, const host_facts_t *facts, arena_t *arena,
                host_findings_t *findings);
// Returns the range of that family in a list with commas, which may be NULL. Pure.
cidr_t host_range_in(const char *list, ip_family_t family);
// Returns the directly attached network that a route to `range` would hide in whole or in part, or
// NULL. Pure.
const route_t *host_network_within(const char *range, const route_t *routes, size_t routes_len);
