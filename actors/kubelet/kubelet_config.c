// What kubelet.yaml may say, and what holds where it says nothing.
#include "actors/kubelet/kubelet_state.h"
#include "actors/kubelet/logs/log_links.h"
#include "actors/kubelet/logs/logs.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "runtime/linux/own_address.h"
#include <unistd.h>

#define FIELD(key, type, member, low, high, help) \
    { key, type, offsetof(kubelet_args_t, member), low, high, help }
const config_field_t kubelet_config[] = {
    FIELD("nodeIP", CONFIG_STRING, node_ip, 0, 0,
          "address of this node; default: the default route's interface"),
    FIELD("nodeIPv6", CONFIG_STRING, node_ipv6, 0, 0,
          "second address of this node with dual stack; default: one of the interface of nodeIP"),
    FIELD("nodeExternalIP", CONFIG_STRING, external_ip, 0, 0,
          "public address of this node, which load balancers and Ingresses list"),
    FIELD("hostname", CONFIG_STRING, hostname, 0, 0,
          "host name in the Node object; default: the node's name"),
    FIELD("dataDir", CONFIG_STRING, data_dir, 0, 0, "data folder; default /var/lib/troupe"),
    FIELD("runDir", CONFIG_STRING, run_dir, 0, 0, "folder of sockets; default /run/troupe"),
    FIELD("rootDir", CONFIG_STRING, root_dir, 0, 0,
          "folder of the sockets and mounts of drivers; default /var/lib/kubelet"),
    FIELD("imagesDir", CONFIG_STRING, images_dir, 0, 0,
          "images served without a registry; default DATA/images"),
    FIELD("standInImages", CONFIG_BOOL, takes_stand_ins, 0, 0,
          "Troupe's own busybox and nginx run in place of the real ones when no registry answers"),
    FIELD("registriesFile", CONFIG_STRING, registries_file, 0, 0,
          "mirrors, CAs, credentials and a proxy for images; default CONFIG/registries.yaml"),
    FIELD("containerdSocket", CONFIG_STRING, socket, 0, 0,
          "socket of a running containerd; default: Troupe starts its own"),
    FIELD("ociRuntime", CONFIG_STRING, oci_runtime, 0, 0,
          "OCI runtime: runc, crun or auto (default)"),
    FIELD("runtimeHandlers", CONFIG_STRINGS, runtimes, 0, 0,
          "more handlers for RuntimeClasses: NAME=/path/of/runtime or NAME=io.containerd.SHIM.v1"),
    FIELD("podsPerShim", CONFIG_INT, shim_pods_max, 1, 100,
          "pods that may share one shim of containerd; default 12"),
    FIELD("allowedUnsafeSysctls", CONFIG_STRINGS, unsafe_sysctls, 0, 0,
          "sysctls that pods may set besides the safe ones: names, or prefixes such as net.core.*"),
    FIELD("sandboxImage", CONFIG_STRING, sandbox_image, 0, 0,
          "image of the pods' sandboxes; default registry.k8s.io/pause:3.9"),
    FIELD("cniBinDir", CONFIG_STRING, cni_bin_dir, 0, 0,
          "folder of the CNI plugins; default /usr/lib/cni, else /opt/cni/bin"),
    FIELD("bridge", CONFIG_STRING, bridge, 0, 0, "the pods' bridge; default cni0"),
    FIELD("cgroupRoot", CONFIG_STRING, cgroup_root, 0, 0,
          "prefix of the pods' cgroups; default none"),
    FIELD("podLogDir", CONFIG_STRING, pod_log_dir, 0, 0,
          "folder of the containers' logs; default /var/log/pods"),
    FIELD(
        "containerLogDir", CONFIG_STRING, log_link_dir, 0, 0,
        "folder of links to these logs, for log collectors; default: containers beside podLogDir"),
    FIELD("nodeLogDir", CONFIG_STRING, node_log_dir, 0, 0,
          "folder that the page /logs/ shows, or none; default /var/log"),
    FIELD("port", CONFIG_INT, port, -1, 65535,
          "HTTPS port of the kubelet's pages, while kubeletPort is on; -1: none; default 10250"),
    FIELD("address", CONFIG_STRING, address, 0, 0, "address of that port; default: all"),
    FIELD("containerLogMaxSize", CONFIG_BYTES, log_max_bytes, 0, 0,
          "a container's log that is larger is renamed; default 10Mi"),
    FIELD("containerLogMaxFiles", CONFIG_INT, log_files_max, 2, LOG_FILES_MAX,
          "log files kept for each container; default 5"),
    FIELD("staticPodPath", CONFIG_STRING, manifest_dir, 0, 0,
          "folder of pods that run without the API"),
    FIELD("podCIDR", CONFIG_STRING, pod_range, 0, 0,
          "this node's pod range; default: as the controllers give it"),
    FIELD("clusterDomain", CONFIG_STRING, cluster_domain, 0, 0,
          "domain of the services' names; default cluster.local"),
    FIELD("clusterDNS", CONFIG_STRINGS, cluster_dns, 0, 0,
          "name servers of pods; default: the cluster's own"),
    FIELD("resolvConf", CONFIG_STRING, resolv_conf, 0, 0,
          "the node's name servers and search domains for pods; default /etc/resolv.conf, or the "
          "servers behind its local resolver"),
    FIELD("nodeLabels", CONFIG_STRINGS, labels, 0, 0, "labels of the new Node object: key=value"),
    FIELD("registerWithTaints", CONFIG_STRINGS, taints, 0, 0,
          "taints of the new Node object: key=value:Effect"),
    FIELD("maxPods", CONFIG_INT, pods_max, 1, KUBELET_PODS_MAX,
          "pods that the node accepts; default 110"),
    FIELD("cpuMilli", CONFIG_INT, cpu_milli, 0, 0,
          "processors of the node, in thousandths; default: those of the machine"),
    FIELD("memory", CONFIG_BYTES, memory_bytes, 0, 0,
          "memory of the node; default: that of the machine"),
    FIELD("reservedMemory", CONFIG_BYTES, reserved_memory_bytes, 0, 0,
          "part of the memory that pods do not get; default 100Mi"),
    FIELD("podPidsLimit", CONFIG_INT, pod_pids_max, -1, INT32_MAX,
          "threads of one pod; -1: no limit; default: half of what the machine allows"),
    FIELD(
        "singleProcessOOMKill", CONFIG_BOOL, kills_single_process, 0, 0,
        "out of memory, one process is killed, not its whole container; always so with cgroup v1"),
    FIELD("seccompProfileRoot", CONFIG_STRING, seccomp_dir, 0, 0,
          "folder of seccomp profiles of the type Localhost; default seccomp in rootDir"),
    FIELD("evictionHard", CONFIG_STRINGS, eviction_hard, 0, 0,
          "pods are evicted below these: memory.available<100Mi, nodefs.available<5% (default: at "
          "most 1Gi), nodefs.inodesFree<1%, pid.available<10%; 0 turns one off"),
    FIELD("evictionSoft", CONFIG_STRINGS, eviction_soft, 0, 0,
          "thresholds like those of evictionHard, which may be crossed for a while; default none"),
    FIELD("evictionSoftGracePeriod", CONFIG_DURATION_MS, eviction_soft_ms, 1, INT32_MAX,
          "pods are evicted when a soft threshold has been crossed for so long; default 90s"),
    FIELD("evictionMaxPodGracePeriod", CONFIG_INT, eviction_grace_s, 0, 3600,
          "seconds that a pod gets at most to end after a soft threshold; default 1"),
    FIELD("evictionMinimumReclaim", CONFIG_STRINGS, eviction_reclaim, 0, 0,
          "eviction goes on until so much above the threshold is free: memory.available=200Mi"),
    FIELD("shutdownGracePeriod", CONFIG_DURATION_MS, shutdown_ms, 1000, INT32_MAX,
          "time for all pods to end when the machine shuts down; default 4m"),
    FIELD("shutdownGracePeriodCriticalPods", CONFIG_DURATION_MS, shutdown_critical_ms, 1000,
          INT32_MAX, "its last part, for critical pods; default 30s, at most half of it"),
    FIELD("evictionPressureTransitionPeriod", CONFIG_DURATION_MS, pressure_transition_ms, 1000,
          INT32_MAX, "a pressure condition ends this long after its cause; default 30s"),
    FIELD("imageGCHighThresholdPercent", CONFIG_INT, image_gc_high_percent, 1, 100,
          "unused images are deleted when the disk is so full; 100: never; default 85"),
    FIELD("imageGCLowThresholdPercent", CONFIG_INT, image_gc_low_percent, 1, 99,
          "and until it is only so full; default 80"),
    FIELD("imageMinimumGCAge", CONFIG_DURATION_MS, image_min_age_ms, 1, INT32_MAX,
          "a younger image is deleted only from a nearly full disk; default 2m"),
    FIELD("volumeTrashPeriod", CONFIG_DURATION_MS, volume_trash_ms, 1000, INT64_MAX,
          "the data of a deleted volume stay in the node's trash for so long; default 24h"),
    FIELD("aliveInterval", CONFIG_DURATION_MS, alive_interval_ms, 0, 0,
          "how often the node reports to the API server; default 200ms, which means 375ms on the "
          "only master"),
    FIELD("leaseInterval", CONFIG_DURATION_MS, lease_interval_ms, 0, 0,
          "how often the Lease object is renewed; default 10s"),
    FIELD("nodeStatusReportFrequency", CONFIG_DURATION_MS, status_interval_ms, 0, 0,
          "node status without a change; default 5m"),
    FIELD("simulated", CONFIG_BOOL, simulated, 0, 0, "a node without containers"),
    FIELD("simulatedSandbox", CONFIG_DURATION_MS, sim_sandbox_ms, 0, 0,
          "how long a simulated sandbox takes; default 120ms"),
    FIELD("simulatedCreate", CONFIG_DURATION_MS, sim_create_ms, 0, 0,
          "how long the creation of a simulated container takes; default 10ms"),
    FIELD("simulatedStart", CONFIG_DURATION_MS, sim_start_ms, 0, 0,
          "the same for its start; default 65ms"),
    FIELD("simulatedPull", CONFIG_DURATION_MS, sim_pull_ms, 0, 0,
          "the same for an image; default 30ms"),
    FIELD("simulatedStop", CONFIG_DURATION_MS, sim_stop_ms, 0, 0,
          "the same for its end; default 50ms"),
    FIELD("simulatedTask", CONFIG_DURATION_MS, sim_task_ms, 0, 0,
          "how long simulated init containers and those of Jobs run; default: without end"),
    {0},
};

static const char *or_default(const char *value, const char *other) {
    return is_empty(value) ? other : value;
}

kubelet_args_t kubelet_args_filled(arena_t *arena, const kubelet_args_t *args, const char *node) {
    kubelet_args_t a = args ? *args : (kubelet_args_t){0};
    a.hostname = or_default(a.hostname, node);
    a.data_dir = or_default(a.data_dir, "/var/lib/troupe");
    a.run_dir = or_default(a.run_dir, "/run/troupe");
    a.images_dir =
        is_empty(a.images_dir) ? arena_printf(arena, "%s/images", a.data_dir) : a.images_dir;
    a.oci_runtime = or_default(a.oci_runtime, "auto");
    a.sandbox_image = or_default(a.sandbox_image, "registry.k8s.io/pause:3.9");
    a.plugin_bin_dir = or_default(a.plugin_bin_dir, or_default(a.cni_bin_dir, CNI_PLUGIN_BIN_DIR));
    const char *usual = cni_plugin_usual_dir(arena);
    bool has_usual = access(arena_printf(arena, "%s/bridge", usual), X_OK) == 0;
    a.cni_bin_dir = or_default(a.cni_bin_dir, has_usual ? usual : CNI_PLUGIN_BIN_DIR);
    a.bridge = or_default(a.bridge, "cni0");
    a.cgroup_root = or_default(a.cgroup_root, "");
    a.pod_log_dir = or_default(a.pod_log_dir, "/var/log/pods");
    if (is_empty(a.log_link_dir)) a.log_link_dir = log_links_default_dir(arena, a.pod_log_dir);
    a.node_log_dir = or_default(a.node_log_dir, "/var/log");
    if (!a.port) a.port = 10250;
    a.root_dir = or_default(a.root_dir, KUBELET_ROOT_DIR);
    if (is_empty(a.seccomp_dir)) a.seccomp_dir = arena_printf(arena, "%s/seccomp", a.root_dir);
    a.cluster_domain = or_default(a.cluster_domain, "cluster.local");
    if (is_empty(a.node_ip)) a.node_ip = a.simulated ? "192.0.2.1" : own_address(arena);
    if (!a.log_max_bytes) a.log_max_bytes = KUBELET_LOG_MAX_BYTES;
    if (!a.log_files_max) a.log_files_max = KUBELET_LOG_FILES;
    if (!a.shim_pods_max) a.shim_pods_max = 12;
    if (!a.pods_max) a.pods_max = 110;
    if (!a.reserved_memory_bytes) a.reserved_memory_bytes = 100 << 20;
    if (!a.pressure_transition_ms) a.pressure_transition_ms = 30 * 1000;
    if (!a.eviction_soft_ms) a.eviction_soft_ms = 90 * 1000;
    if (!a.shutdown_ms) a.shutdown_ms = 4 * 60 * 1000;
    if (!a.shutdown_critical_ms)
        a.shutdown_critical_ms = a.shutdown_ms < 60 * 1000 ? a.shutdown_ms / 2 : 30 * 1000;
    if (!a.image_gc_high_percent) a.image_gc_high_percent = 85;
    if (!a.image_gc_low_percent) a.image_gc_low_percent = 80;
    if (!a.image_min_age_ms) a.image_min_age_ms = 2 * 60 * 1000;
    if (!a.volume_trash_ms) a.volume_trash_ms = KUBELET_TRASH_DEFAULT_MS;
    if (!a.alive_interval_ms) a.alive_interval_ms = 200;
    if (!a.lease_interval_ms) a.lease_interval_ms = 10 * 1000;
    if (!a.status_interval_ms) a.status_interval_ms = 5 * 60 * 1000;
    if (!a.sim_sandbox_ms) a.sim_sandbox_ms = 120;
    if (!a.sim_create_ms) a.sim_create_ms = 10;
    if (!a.sim_start_ms) a.sim_start_ms = 65;
    if (!a.sim_pull_ms) a.sim_pull_ms = 30;
    if (!a.sim_stop_ms) a.sim_stop_ms = 50;
    return a;
}
