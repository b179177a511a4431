#include "actors/kubelet/stats/cgroup_counts.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"
#include "runtime/base/text.h"
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <unistd.h>

enum { FILE_MAX_BYTES = 64 << 10, NS_PER_S = 1000 * 1000 * 1000, INTERFACES_MAX = 64 };

typedef struct {
    arena_t *arena;
    const char *root, *path;
    Node__CgroupCounts *out;
} cgroup_reader_t;

// ---- files ----------------------------------------------------------------------------------------
static const char *read_path(arena_t *arena, const char *path) {
    text_t text = {.arena = arena};
    fs_read(path, FILE_MAX_BYTES, &text, NULL);
    return text_str(&text);
}

// `controller`: its folder in version 1; "" in version 2. A file that is missing is empty.
static const char *read_file(const cgroup_reader_t *r, const char *controller, const char *name) {
    const char *inner = streq(r->path, "/") ? "" : r->path;
    return read_path(r->arena, arena_printf(r->arena, "%s%s%s%s/%s", r->root,
                                            *controller ? "/" : "", controller, inner, name));
}

// No limit is 0: "max", or -1 and huge numbers in version 1.
static int64_t number_in(const char *text) {
    int64_t value = strtoll(text, NULL, 10);
    return value < 0 || value > LLONG_MAX / 2 ? 0 : value;
}

static int64_t number_of(const cgroup_reader_t *r, const char *controller, const char *name) {
    return number_in(read_file(r, controller, name));
}

// The number behind the key at the beginning of a line.
static int64_t value_of(const char *text, const char *key) {
    size_t len = strlen(key);
    for (const char *line = text; line && *line; line = strchr(line, '\n')) {
        if (*line == '\n') line++;
        if (strncmp(line, key, len) == 0 && line[len] == ' ') return number_in(line + len + 1);
    }
    return 0;
}

static int64_t count_lines(const char *text) {
    int64_t lines = 0;
    for (const char *at = text; (at = strchr(at, '\n')); at++) lines++;
    return lines;
}

// ---- disks ----------------------------------------------------------------------------------------
// "8:0" -> "/dev/sda"
static const char *device_name(arena_t *arena, const char *numbers) {
    const char *uevent = read_path(arena, arena_printf(arena, "/sys/dev/block/%s/uevent", numbers));
    const char *name = strstr(uevent, "DEVNAME=");
    if (!name) return arena_strdup(arena, numbers);
    name += strlen("DEVNAME=");
    return arena_printf(arena, "/dev/%.*s", (int)strcspn(name, "\n"), name);
}

static Node__DeviceCounts *device_of(const cgroup_reader_t *r, const char *numbers) {
    Node__CgroupCounts *out = r->out;
    const char *name = device_name(r->arena, numbers);
    Node__DeviceCounts *one = REPEATED_NAMED(out, devices, name);
    if (one) return one;
    one = MSG_NEW(r->arena, Node__DeviceCounts, node__device_counts__descriptor);
    REPEATED_ADD(r->arena, out, devices, one);
    one->name = name;
    return one;
}

// Version 1: a line "8:0 Read 123" for each device and operation.
static void read_blkio(const cgroup_reader_t *r, const char *file, bool is_bytes) {
    char *rest, *text = (char *)read_file(r, "blkio", file), numbers[32], operation[16];
    long long value;
    for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (sscanf(line, "%31s %15s %lld", numbers, operation, &value) != 3) continue;
        Node__DeviceCounts *device = device_of(r, numbers);
        bool reads = streq(operation, "Read"), writes = streq(operation, "Write");
        if (reads) *(is_bytes ? &device->read_bytes : &device->reads) = value;
        if (writes) *(is_bytes ? &device->written_bytes : &device->writes) = value;
    }
}

// Version 2: "8:0 rbytes=1 wbytes=2 rios=3 wios=4 …"
static void read_io_stat(const cgroup_reader_t *r) {
    char *rest, *text = (char *)read_file(r, "", "io.stat"), numbers[32];
    long long values[4];
    for (char *line = strtok_r(text, "\n", &rest); line; line = strtok_r(NULL, "\n", &rest)) {
        if (sscanf(line, "%31s rbytes=%lld wbytes=%lld rios=%lld wios=%lld", numbers, &values[0],
                   &values[1], &values[2], &values[3]) != 5)
            continue;
        Node__DeviceCounts *device = device_of(r, numbers);
        device->read_bytes = values[0];
        device->written_bytes = values[1];
        device->reads = values[2];
        device->writes = values[3];
    }
}

// ---- pressure stall information -------------------------------------------------------------------
// "some avg10=0.00 avg60=0.00 avg300=0.00 total=123", in microseconds; then the same for "full".
static int64_t stall_ns(const char *text, const char *line) {
    const char *at = strstr(text, line), *total = at ? strstr(at, "total=") : NULL;
    return total ? number_in(total + strlen("total=")) * 1000 : 0;
}

static void read_stalls(const cgroup_reader_t *r) {
    static const char *const resources[] = {"cpu", "memory", "io"};
    for (size_t i = 0; i < LENGTH_OF(resources); i++) {
        const char *text = read_file(r, "", arena_printf(r->arena, "%s.pressure", resources[i]));
        if (!*text) continue;
        Node__StallCounts *one =
            MSG_NEW(r->arena, Node__StallCounts, node__stall_counts__descriptor);
        one->resource = resources[i];
        one->text = text;
        one->some_ns = stall_ns(text, "some ");
        one->full_ns = stall_ns(text, "full ");
        REPEATED_ADD(r->arena, r->out, stalls, one);
    }
}

// ---- versions -------------------------------------------------------------------------------------
static void read_v1(const cgroup_reader_t *r) {
    Node__CgroupCounts *out = r->out;
    int64_t tick_ns = NS_PER_S / sysconf(_SC_CLK_TCK);
    const char *times = read_file(r, "cpuacct", "cpuacct.stat");
    const char *quota = read_file(r, "cpu", "cpu.stat");
    const char *memory = read_file(r, "memory", "memory.stat");
    out->cpu_ns = number_of(r, "cpuacct", "cpuacct.usage");
    out->cpu_user_ns = value_of(times, "user") * tick_ns;
    out->cpu_system_ns = value_of(times, "system") * tick_ns;
    out->periods = value_of(quota, "nr_periods");
    out->throttled_periods = value_of(quota, "nr_throttled");
    out->throttled_ns = value_of(quota, "throttled_time");
    out->cpu_shares = number_of(r, "cpu", "cpu.shares");
    out->cpu_quota_us = number_of(r, "cpu", "cpu.cfs_quota_us");
    out->cpu_period_us = number_of(r, "cpu", "cpu.cfs_period_us");
    out->memory_usage = number_of(r, "memory", "memory.usage_in_bytes");
    out->memory_max_usage = number_of(r, "memory", "memory.max_usage_in_bytes");
    out->memory_limit = number_of(r, "memory", "memory.limit_in_bytes");
    out->memory_kernel = number_of(r, "memory", "memory.kmem.usage_in_bytes");
    out->memory_failures = number_of(r, "memory", "memory.failcnt");
    out->memory_cache = value_of(memory, "total_cache");
    out->memory_rss = value_of(memory, "total_rss");
    out->memory_swap = value_of(memory, "total_swap");
    out->memory_mapped = value_of(memory, "total_mapped_file");
    out->memory_active_file = value_of(memory, "total_active_file");
    out->memory_inactive_file = value_of(memory, "total_inactive_file");
    out->page_faults = value_of(memory, "total_pgfault");
    out->major_page_faults = value_of(memory, "total_pgmajfault");
    out->oom_kills = value_of(read_file(r, "memory", "memory.oom_control"), "oom_kill");
    out->threads = number_of(r, "pids", "pids.current");
    out->threads_max = number_of(r, "pids", "pids.max");
    read_blkio(r, "blkio.throttle.io_service_bytes", true);
    read_blkio(r, "blkio.throttle.io_serviced", false);
}

static void read_v2(const cgroup_reader_t *r) {
    enum { NS_PER_US = 1000 };
    Node__CgroupCounts *out = r->out;
    const char *cpu = read_file(r, "", "cpu.stat");
    const char *memory = read_file(r, "", "memory.stat");
    const char *events = read_file(r, "", "memory.events");
    const char *quota = read_file(r, "", "cpu.max"); // "max 100000"
    int64_t weight = number_of(r, "", "cpu.weight");
    out->cpu_ns = value_of(cpu, "usage_usec") * NS_PER_US;
    out->cpu_user_ns = value_of(cpu, "user_usec") * NS_PER_US;
    out->cpu_system_ns = value_of(cpu, "system_usec") * NS_PER_US;
    out->periods = value_of(cpu, "nr_periods");
    out->throttled_periods = value_of(cpu, "nr_throttled");
    out->throttled_ns = value_of(cpu, "throttled_usec") * NS_PER_US;
    out->cpu_shares = weight ? 2 + (weight - 1) * 262142 / 9999 : 0;
    out->cpu_quota_us = number_in(quota);
    const char *period = strchr(quota, ' ');
    out->cpu_period_us = period ? number_in(period) : 0;
    out->memory_usage = number_of(r, "", "memory.current");
    out->memory_max_usage = number_of(r, "", "memory.peak");
    out->memory_limit = number_of(r, "", "memory.max");
    out->memory_swap = number_of(r, "", "memory.swap.current");
    out->memory_kernel = value_of(memory, "kernel");
    out->memory_cache = value_of(memory, "file");
    out->memory_rss = value_of(memory, "anon");
    out->memory_mapped = value_of(memory, "file_mapped");
    out->memory_active_file = value_of(memory, "active_file");
    out->memory_inactive_file = value_of(memory, "inactive_file");
    out->page_faults = value_of(memory, "pgfault");
    out->major_page_faults = value_of(memory, "pgmajfault");
    out->memory_failures = value_of(events, "max");
    out->oom_kills = value_of(events, "oom_kill");
    out->threads = number_of(r, "", "pids.current");
    out->threads_max = number_of(r, "", "pids.max");
    read_io_stat(r);
    read_stalls(r);
}

// The root has no file of its memory in version 2.
static void read_machine(const cgroup_reader_t *r) {
    const char *info = read_path(r->arena, "/proc/meminfo");
    const char *total = strstr(info, "MemTotal:"), *free_now = strstr(info, "MemFree:");
    if (r->out->memory_usage || !total || !free_now) return;
    int64_t used_kib =
        number_in(total + strlen("MemTotal:")) - number_in(free_now + strlen("MemFree:"));
    r->out->memory_usage = used_kib * 1024;
}

// ---- network --------------------------------------------------------------------------------------
static bool is_left_out(const char *name) {
    return streq(name, "lo") || has_prefix(name, "veth") || has_prefix(name, "docker");
}

void interface_counts(arena_t *arena, const char *text, Node__CgroupCounts *out) {
    out->interfaces = ARENA_ARRAY(arena, Node__InterfaceCounts *, INTERFACES_MAX);
    for (const char *line = text; line && out->n_interfaces < INTERFACES_MAX;
         line = strchr(line, '\n')) {
        if (*line == '\n') line++;
        char name[32];
        long long in[4], out_[4]; // bytes, packets, errors, dropped
        if (sscanf(line, " %31[^: ]: %lld %lld %lld %lld %*d %*d %*d %*d %lld %lld %lld %lld", name,
                   &in[0], &in[1], &in[2], &in[3], &out_[0], &out_[1], &out_[2], &out_[3]) != 9 ||
            is_left_out(name))
            continue;
        Node__InterfaceCounts *one = out->interfaces[out->n_interfaces++] =
            MSG_NEW(arena, Node__InterfaceCounts, node__interface_counts__descriptor);
        one->name = arena_strdup(arena, name);
        one->received_bytes = in[0];
        one->received_packets = in[1];
        one->received_errors = in[2];
        one->received_dropped = in[3];
        one->sent_bytes = out_[0];
        one->sent_packets = out_[1];
        one->sent_errors = out_[2];
        one->sent_dropped = out_[3];
    }
}

Node__VolumeCounts *volume_counts(arena_t *arena, const char *folder) {
    Node__VolumeCounts *out = MSG_NEW(arena, Node__VolumeCounts, node__volume_counts__descriptor);
    struct statvfs fs;
    if (statvfs(folder, &fs)) return out;
    out->bytes = (int64_t)(fs.f_blocks * fs.f_frsize);
    out->used = (int64_t)((fs.f_blocks - fs.f_bfree) * fs.f_frsize);
    out->available = (int64_t)(fs.f_bavail * fs.f_frsize);
    out->inodes = (int64_t)fs.f_files;
    out->inodes_free = (int64_t)fs.f_ffree;
    return out;
}

int64_t cgroup_working_set(const Node__CgroupCounts *c) {
    return c->memory_usage > c->memory_inactive_file ? c->memory_usage - c->memory_inactive_file
                                                     : 0;
}

// The lines of /proc/self/cgroup are "ID:CONTROLLERS:PATH".
static const char *own_cgroup(arena_t *arena, bool is_v2) {
    const char *text = arena_printf(arena, "\n%s", read_path(arena, "/proc/self/cgroup"));
    const char *start = is_v2 ? "\n0::" : ":memory:", *at = strstr(text, start);
    if (!at) return "/";
    at += strlen(start);
    return arena_strndup(arena, at, strcspn(at, "\n"));
}

Node__CgroupCounts *cgroup_counts(arena_t *arena, const char *root, const char *path,
                                  bool has_network) {
    Node__CgroupCounts *out = MSG_NEW(arena, Node__CgroupCounts, node__cgroup_counts__descriptor);
    bool is_v2 = access(arena_printf(arena, "%s/cgroup.controllers", root), F_OK) == 0;
    if (streq(path, CGROUP_OF_TROUPE)) path = own_cgroup(arena, is_v2);
    const cgroup_reader_t r = {arena, root, path, out};
    const char *controller = is_v2 ? "" : "memory";
    const char *processes = read_file(&r, controller, "cgroup.procs");
    out->processes = count_lines(processes);
    out->is_found = out->processes > 0 || streq(path, "/") ||
                    access(arena_printf(arena, "%s/%s%s", root, controller, path), F_OK) == 0;
    if (!out->is_found) return out;
    if (is_v2)
        read_v2(&r);
    else
        read_v1(&r);
    if (streq(path, "/")) read_machine(&r);
    struct stat unwritten; // the folder's own time changes with its children
    if (!stat(arena_printf(arena, "%s/%s%s/cgroup.%s", root, controller, path,
                           is_v2 ? "controllers" : "clone_children"),
              &unwritten))
        out->created_ms = unwritten.st_mtime * 1000LL;
    if (!has_network) return out;
    int64_t pid = number_in(processes);
    const char *of = streq(path, "/") ? "self" : arena_printf(arena, "%lld", (long long)pid);
    interface_counts(arena, read_path(arena, arena_printf(arena, "/proc/%s/net/dev", of)), out);
    return out;
}
