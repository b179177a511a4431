// containerd - a container runtime of our own: its configuration, its start, its adoption.
//
// containerd runs in a session of its own under Troupe's folders and survives us; whoever starts
// next finds it by its pidfile and goes on with it. Containers never depend on our life.
#pragma once
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/kubelet.h"
#include "runtime/base/text.h"
#include <sys/types.h>

// Below the run folder. It has a folder for each sandbox and container that runs.
#define CONTAINERD_TASKS "containerd/io.containerd.runtime.v2.task/k8s.io"

// What the machine allows, found out at start and said in the log.
typedef struct {
    bool lacks_sys_resource; // oom_score_adj below 0 cannot be set: every sandbox would fail
    bool root_is_shared;     // mounts below / propagate
    bool cgroup_v2;          // the unified layout
    bool cgroup_hybrid;      // v1 with a unified hierarchy beside it: crun 1.8 refuses that
    bool cgroups_read_only;  // the folder that holds the hierarchies, as systemd mounts it
    bool has_runc, has_crun, has_apparmor;
    bool crun_fits;      // see crun_version.h
    bool has_cni_plugin; // see cni_plugin.h; the caller of containerd_probe sets it
} containerd_probe_t;
void containerd_probe(containerd_probe_t *ret_probe);
bool containerd_root_is_shared(void);

// Which OCI runtime: "runc" or "crun".
const char *containerd_oci_runtime(const kubelet_args_t *args, const containerd_probe_t *probe);
// Texts of the files; pure.
void containerd_config(const kubelet_args_t *args, const containerd_probe_t *probe, text_t *out);
void cni_config(const kubelet_args_t *args, const char *pod_range, int mtu, bool has_bandwidth,
                text_t *out);

// Makes its folders. Repeated without harm.
err_t containerd_prepare(const kubelet_args_t *args, why_t *why) MUST_USE;
err_t cni_write(const kubelet_args_t *args, const char *pod_range, why_t *why) MUST_USE;
// Returns whether the machine's MTU differs from the written one. False: it has no default route.
bool cni_has_other_mtu(const kubelet_args_t *args);
char *cni_range(const kubelet_args_t *args); // as last written; *returned*; NULL: never

// The running one, by pidfile: its pid, or 0.
pid_t containerd_find(const kubelet_args_t *args);
// Returns the pid of one of its shims that is in another mount namespace than the caller, or 0.
pid_t containerd_shim_with_own_mounts(const kubelet_args_t *args);
// Returns whether one of its shims, or a process of a pod, exists.
bool containerd_has_containers(const kubelet_args_t *args);
// Returns whether files were deleted that a running containerd does not make again.
bool containerd_has_lost_files(const kubelet_args_t *args);
// Returns whether it was started with other settings. While the file of containerd_extra.h has a
// mistake, it logs that and returns false.
bool containerd_is_outdated(const kubelet_args_t *args, const containerd_probe_t *probe,
                            const pull_settings_t *pulls);
// Writes containerd.toml, starts one and writes the pidfile. ERR_CONFLICT: it would not find the
// containers that run.
err_t containerd_start(const kubelet_args_t *args, const containerd_probe_t *probe,
                       const pull_settings_t *pulls, pid_t *ret_pid, why_t *why) MUST_USE;

char *containerd_socket(const kubelet_args_t *args) MUST_USE; // *returned*
