#include "actors/kubelet/host/host_supply.h"
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pressure.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <sys/vfs.h>
#include <unistd.h>

static int64_t lower_limit(int64_t a, int64_t b) { return !a || (b && b < a) ? b : a; }

int64_t host_pids_used(void) { return fs_number_after("/proc/loadavg", "/"); }

int64_t host_pids_max(void) {
    return lower_limit(fs_number_after("/proc/sys/kernel/pid_max", ""),
                       fs_number_after("/proc/sys/kernel/threads-max", ""));
}

int64_t host_pid_capacity(const char *cgroup_root) {
    const char *hierarchy = host_has_cgroup_v2() ? HOST_CGROUPS : HOST_CGROUPS "/pids";
    int64_t capacity = host_pids_max();
    for (size_t len = 0; len <= strlen(cgroup_root); len++) {
        if (cgroup_root[len] && cgroup_root[len] != '/') continue;
        CLEANUP(free_charp)
        char *path = str_printf("%s%.*s/pids.max", hierarchy, (int)len, cgroup_root);
        capacity = lower_limit(capacity, fs_number_after(path, ""));
    }
    return capacity;
}

static int64_t machine_memory(const char *key) {
    return fs_number_after("/proc/meminfo", key) * 1024;
}

static void set(Node__HostSupplyReply *reply, pressure_signal_t signal, int64_t available,
                int64_t capacity) {
    reply->supplies[signal]->available = available > 0 ? available : 0;
    reply->supplies[signal]->capacity = capacity;
}

// Blocks that the file system keeps for root are left out of its size, as in `df`.
static void set_disk(Node__HostSupplyReply *reply, pressure_signal_t of_bytes,
                     pressure_signal_t of_inodes, const struct statfs *disk) {
    int64_t block = (int64_t)disk->f_frsize, available = (int64_t)disk->f_bavail * block;
    set(reply, of_bytes, available, (int64_t)(disk->f_blocks - disk->f_bfree) * block + available);
    set(reply, of_inodes, (int64_t)disk->f_ffree, (int64_t)disk->f_files);
}

static void read_disks(const kubelet_args_t *args, arena_t *arena, Node__HostSupplyReply *reply) {
    struct statfs disk;
    const char *images = is_empty(args->socket)
                             ? arena_printf(arena, "%s/containerd", args->data_dir)
                             : "/var/lib/containerd";
    if (statfs(args->data_dir, &disk)) return;
    set_disk(reply, SIGNAL_DISK, SIGNAL_INODES, &disk);
    reply->disk_has_logs = disk_use_is_shared(args->data_dir, args->pod_log_dir);
    if (!statfs(images, &disk) && !disk_use_is_shared(args->data_dir, images))
        set_disk(reply, SIGNAL_IMAGE_DISK, SIGNAL_IMAGE_INODES, &disk);
}

Node__HostSupplyReply *host_supply(const kubelet_args_t *args, arena_t *arena) {
    Node__HostSupplyReply *reply =
        MSG_NEW(arena, Node__HostSupplyReply, node__host_supply_reply__descriptor);
    reply->supplies = ARENA_ARRAY(arena, Node__HostAmount *, SIGNAL_COUNT);
    while (reply->n_supplies < SIGNAL_COUNT)
        reply->supplies[reply->n_supplies++] =
            MSG_NEW(arena, Node__HostAmount, node__host_amount__descriptor);
    const Node__CgroupCounts *pods =
        cgroup_counts(arena, HOST_CGROUPS, all_pods_cgroup(args, arena), false);
    set(reply, SIGNAL_MEMORY, machine_memory("MemAvailable:"), machine_memory("MemTotal:"));
    set(reply, SIGNAL_PODS_MEMORY, pods->memory_limit - cgroup_working_set(pods),
        pods->memory_limit);
    read_disks(args, arena, reply);
    int64_t pids = host_pids_max() - host_pids_used();
    if (pods->threads_max && pods->threads_max - pods->threads < pids)
        pids = pods->threads_max - pods->threads;
    set(reply, SIGNAL_PIDS, pids, host_pid_capacity(args->cgroup_root));
    return reply;
}

// The class is read before the machine: a pod that grows meanwhile makes the value lower.
static void throttle_class(const kubelet_args_t *args, const char *name, bool renews,
                           arena_t *arena) {
    const char *cgroup = arena_printf(arena, "%s/%s", all_pods_cgroup(args, arena), name);
    const char *path = arena_printf(arena, HOST_CGROUPS "%s/memory.high", cgroup);
    if (access(path, W_OK) || (!renews && fs_number_after(path, ""))) return;
    const Node__CgroupCounts *pods = cgroup_counts(arena, HOST_CGROUPS, cgroup, false);
    const pressure_class_t memory = {.available = machine_memory("MemAvailable:"),
                                     .capacity = machine_memory("MemTotal:"),
                                     .held = cgroup_working_set(pods) - pods->memory_active_file,
                                     .high = fs_number_after(path, "")};
    int64_t high = pressure_memory_high(args, &memory);
    const char *text = high > 0 ? arena_printf(arena, "%lld", (long long)high) : "max";
    why_t why;
    if (fs_write(path, text, strlen(text), &why)) log_debug("host", "%s", why.text);
}

void host_throttle_pods(const kubelet_args_t *args, arena_t *arena) {
    throttle_class(args, "besteffort", true, arena);
    throttle_class(args, "burstable", true, arena);
}

void host_throttle_new_classes(const kubelet_args_t *args, arena_t *arena) {
    throttle_class(args, "besteffort", false, arena);
    throttle_class(args, "burstable", false, arena);
}
