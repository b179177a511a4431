// kubelet - the node's agent: kubelet/NODE, one pod actor per pod, and the runtime actor that opens
// the doors for them (containerd through CRI, files, cgroups, probes).
//
//     apiserver ◄──► kubelet/NODE ──► pod/NS.NAME.UID ──┐ asks
//                        │   ▲            │ tells       ▼
//                        └───┴────────────┼──────► runtime/NODE ──► containerd
//                                         └──────► host/NODE ──► folders, mounts, cgroups
//
// kubelet/NODE speaks to the API (node, pods, statuses, events), pod actors decide and drive one
// pod each, runtime/NODE carries CRI's messages, host/NODE does what may block on a thread of its
// own. On a simulated node another actor takes the place of both (runtime_sim.c).
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/io/config.h"

// Annotation of every pod that a kubelet has taken from a file: "file".
#define KUBELET_CONFIG_SOURCE "kubernetes.io/config.source"

// Below the run folder. The kubelet makes the folder. When the first file appears, it stops all
// pods, and then writes the second one.
#define KUBELET_SHUTDOWN_DIR    "shutdown"
#define KUBELET_SHUTDOWN_WANTED KUBELET_SHUTDOWN_DIR "/wanted"
#define KUBELET_SHUTDOWN_DONE   KUBELET_SHUTDOWN_DIR "/done"

#define KUBELET_DNS_FILE     "dns-address" // in the data folder; see pod_dns.c
#define KUBELET_CLUSTER_FILE "cluster-uid" // in the data folder of a worker; see kubelet_cluster.c
#define KUBELET_OTHER_CLUSTER_FILE "other-cluster" // beside it, while the masters have another UID

// The page with the node's real state, and the internal verb of `troupe` that prints it. With names
// of Services behind the slash, the page has their addresses instead.
#define KUBELET_STATE_PAGE "/real-state/"
#define KUBELET_STATE_VERB "node-state"
#define KUBELET_UPGRADE_VERB    "upgrade-step"
#define KUBELET_STEP_VERB       "node-step" // see steps/step_child.h
enum { KUBELET_STEP_REQUEST_FD = 3, KUBELET_STEP_REPORT_FD };
enum { KUBELET_STATE_SIMULATED = 501 }; // the HTTP status of that page on a simulated node

#define CONTAINERD_EXTRA_FILE "containerd-extra.toml" // in the folder of registries.yaml
#define KUBELET_ROOT_DIR "/var/lib/kubelet" // the charts of drivers assume it

enum { USER_RANGE_IDS = 1 << 16 }; // user and group ids of one pod with `hostUsers: false`

enum { KUBELET_TRASH_DEFAULT_MS = 24 * 60 * 60 * 1000 };

struct Steps__Step;
struct Steps__Report;

// All configuration of a node. Strings NULL or "": the default.
typedef struct {
    const char *node_ip;    // default: the address of the default route's interface
    const char *node_ipv6;  // with dual stack; default: an address of the device that has node_ip
    const char *external_ip; // where clients outside reach the node; default: none
    const char *hostname;   // default: the node's name
    const char *data_dir;   // default /var/lib/troupe
    const char *run_dir;    // default /run/troupe
    const char *root_dir;   // sockets and mounts of drivers; default KUBELET_ROOT_DIR
    const char *images_dir; // default DATA/images
    const char *registries_file; // default CONFIG/registries.yaml, which need not exist
    const char *socket;     // of a running containerd; default: one of our own, started and adopted
    const char
        *oci_runtime; // "runc", "crun", "auto" (default: crun where the cgroup layout allows it)
    int64_t shim_pods_max;        // default 12
    bool takes_stand_ins;         // false: only those that the node has already
    const char *sandbox_image;    // default registry.k8s.io/pause:3.9
    const char *cni_bin_dir;      // default /usr/lib/cni, else /opt/cni/bin
    const char *plugin_bin_dir;   // with podNetwork none: cni_bin_dir if given, else /opt/cni/bin
    const char *bridge;           // default cni0
    const char *cgroup_root;      // prefix of every pod's cgroup: "/h1"; default ""
    const char *pod_log_dir;      // default /var/log/pods
    const char *log_link_dir;     // default: "containers" beside pod_log_dir
    const char *node_log_dir;     // what the page /logs/ shows; default /var/log; "none": nothing
    const char *address;          // of the HTTPS port; default: all
    int64_t port;                 // default 10250; <0: none
    int64_t log_max_bytes;        // a container's log moves aside past it; default 10 Mi; <0: never
    int64_t log_files_max;        // kept of one container, the present one included; default 5
    const char *manifest_dir;     // static pods; default: none
    const char *pod_range;        // of this node: then spec.podCIDR is not waited for
    const char *cluster_domain;   // default cluster.local
    const char *resolv_conf;      // the node's resolver file for pods; default: see pod_resolver.h
    config_strings_t cluster_dns; // name servers of pods; none: Service kube-system/kube-dns where
    bool has_dns;                 // the node runs an actor dns/NODE, else the node's own
    bool has_port_actor;          // the topology runs port/NODE; else the kubelet starts it
    config_strings_t labels;      // "key=value"
    config_strings_t taints;      // "key=value:Effect"
    config_strings_t runtimes;    // "handler=/path/of/oci-runtime", "handler=io.containerd.NAME.vN"
    config_strings_t unsafe_sysctls; // that pods may set: names, or prefixes with "*"
    int64_t pods_max;             // default 110
    int64_t cpu_milli;            // capacity; 0: what the machine has
    int64_t memory_bytes;         // 0: what the machine has
    int64_t reserved_memory_bytes; // not for pods; default 100 Mi
    int64_t pids_max;              // threads of the whole node; the kubelet finds it out
    int64_t pod_pids_max;          // default: half of `pids_max`; <0: no limit
    bool kills_single_process;     // out of memory, the kernel kills no whole container
    const char *seccomp_dir;       // default ROOT/seccomp
    config_strings_t eviction_hard; // "memory.available<100Mi"; defaults: pressure.c
    config_strings_t eviction_soft; // the same form; default: none
    config_strings_t
        eviction_reclaim;     // "memory.available=200Mi": eviction goes on for so much more
    int64_t eviction_soft_ms; // a soft threshold must be crossed for so long; default 90 s
    int64_t eviction_grace_s; // the most that a pod gets to end then; default 1
    int64_t shutdown_ms, shutdown_critical_ms; // default 4 min; its last 30 s for critical pods
    int64_t pressure_transition_ms; // a condition outlasts its cause by this; default 30 s
    int64_t image_gc_high_percent, image_gc_low_percent; // default 85 and 80
    int64_t volume_trash_ms;                             // default 24 h
    int64_t image_min_age_ms;                            // default 2 min
    int64_t alive_interval_ms;     // default 200; <0: never
    int64_t lease_interval_ms;     // default 10 s
    int64_t status_interval_ms;    // node status without a change; default 5 min
    bool simulated;                // the runtime is made up (runtime_sim)
    bool has_runtime;              // somebody else runs runtime/NODE: it outlives the kubelet
    // simulated: how long things take
    int64_t sim_sandbox_ms, sim_create_ms, sim_start_ms, sim_pull_ms, sim_stop_ms;
    int64_t sim_task_ms; // init containers and those of Jobs end after this; default 0: never
    int64_t sim_exit_ms; // an end is written down this much later than it is told; default 0
    double sim_fault;    // probability that a call fails
    double sim_crash;    // probability per start that the container ends by itself within seconds
    // Tests: called when a container begins and ends to run; may be NULL.
    void (*sim_runs)(void *arg, const char *node, const char *pod, const char *uid, bool runs);
    // Tests: the model of a step of steps.proto; NULL: a simulated node refuses steps. Without a
    // report it returns the step's duration. It is called again after that, and fills the report.
    int64_t (*sim_step)(void *arg, const struct Steps__Step *step, arena_t *arena,
                        struct Steps__Report *report);
    // Tests: returns the exit code of a command in a pod; NULL: commands are refused.
    int (*sim_command)(void *arg, const char *pod, const char *last_word);
    void *sim_runs_arg; // for all three
} kubelet_args_t;

extern const actor_def_t kubelet_actor;
extern const config_field_t kubelet_config[]; // kind: Kubelet

// The parts, for the kubelet and for tests.
extern const actor_def_t pod_actor;         // pod/…
extern const actor_def_t runtime_cri_actor; // runtime/NODE
extern const actor_def_t host_actor;        // host/NODE; args: those of its kubelet
extern const actor_def_t runtime_sim_actor; // runtime/NODE
extern const actor_def_t port_actor;        // port/NODE; no args

typedef struct {
    const kubelet_args_t *kubelet;
    const char *node; // the node's name; for the others' addresses
    const char *uid;  // the pod's
} pod_args_t;

// Runtime to kubelet, what may not be lost: not heard it comes as a Failure, and
// RUNTIME_TELL_AGAIN_MS later the runtime names a new session, so that everybody looks for himself.
enum { RUNTIME_HEARD_TIMEOUT_MS = 5 * 1000, RUNTIME_TELL_AGAIN_MS = 250 };

// `args` with every default filled in; new strings live in the arena.
kubelet_args_t kubelet_args_filled(arena_t *arena, const kubelet_args_t *args, const char *node);

// Returns the namespace of the actor "pod/NAMESPACE.NAME.UID", or "" for another one. The caller
// frees it.
static inline char *pod_address_namespace(const char *address) {
    const char *name = has_prefix(address, "pod/") ? address + strlen("pod/") : "";
    return str_dup_n(name, strcspn(name, "."));
}
