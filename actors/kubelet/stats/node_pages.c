#include "actors/kubelet/stats/node_pages.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "runtime/api/tree/node.h"
#include <stddef.h>

// ---- text format of Prometheus --------------------------------------------------------------------
typedef struct {
    const char *name, *help;
    enum { GAUGE, COUNTER } type;
    enum { PLAIN, SECONDS } unit; // SECONDS: the field has nanoseconds
    size_t field;                 // offset of an int64_t in what is counted
    const char *label;            // one more, with its value: `scope="container"`; NULL: none
} family_t;

static void add_head(text_t *out, const family_t *f) {
    text_addf(out, "# HELP %s %s\n# TYPE %s %s\n", f->name, f->help, f->name,
              f->type == COUNTER ? "counter" : "gauge");
}

static void add_value(text_t *out, const family_t *f, int64_t value, int64_t now_ms) {
    if (f->unit == SECONDS)
        text_addf(out, "} %.9g", (double)value / 1e9);
    else
        text_addf(out, "} %lld", (long long)value);
    if (now_ms) text_addf(out, " %lld", (long long)now_ms);
    text_addc(out, '\n');
}

// Values of labels are names and paths, and images: a user chose those.
static void add_label(text_t *out, const char *name, const char *value) {
    text_addf(out, "%s%s=\"", text_str(out)[out->len - 1] == '{' ? "" : ",", name);
    for (const char *c = value; *c; c++) {
        if (*c == '"' || *c == '\\') text_addc(out, '\\');
        if (*c == '\n')
            text_add(out, "\\n");
        else
            text_addc(out, *c);
    }
    text_addc(out, '"');
}

static int64_t field_at(const void *counted, size_t offset) {
    return *(const int64_t *)(const void *)((const char *)counted + offset);
}

// ---- cAdvisor -------------------------------------------------------------------------------------
#define USE(field)       offsetof(Node__CgroupCounts, field)
#define INTERFACE(field) offsetof(Node__InterfaceCounts, field)
#define DEVICE(field)    offsetof(Node__DeviceCounts, field)

static const family_t cgroup_families[] = {
    {"container_cpu_usage_seconds_total", "Processor time, in seconds.", COUNTER, SECONDS,
     USE(cpu_ns), "cpu=\"total\""},
    {"container_cpu_user_seconds_total", "Processor time in user mode, in seconds.", COUNTER,
     SECONDS, USE(cpu_user_ns), NULL},
    {"container_cpu_system_seconds_total", "Processor time in the kernel, in seconds.", COUNTER,
     SECONDS, USE(cpu_system_ns), NULL},
    {"container_memory_usage_bytes", "Memory in use, with the page cache.", GAUGE, PLAIN,
     USE(memory_usage), NULL},
    {"container_memory_max_usage_bytes", "The most memory that was in use.", GAUGE, PLAIN,
     USE(memory_max_usage), NULL},
    {"container_memory_cache", "Page cache.", GAUGE, PLAIN, USE(memory_cache), NULL},
    {"container_memory_rss", "Memory that is no cache of files.", GAUGE, PLAIN, USE(memory_rss),
     NULL},
    {"container_memory_swap", "Memory that was moved to swap.", GAUGE, PLAIN, USE(memory_swap),
     NULL},
    {"container_memory_mapped_file", "Files that are mapped into memory.", GAUGE, PLAIN,
     USE(memory_mapped), NULL},
    {"container_memory_kernel_usage", "Memory that the kernel uses for the processes.", GAUGE,
     PLAIN, USE(memory_kernel), NULL},
    {"container_memory_total_active_file_bytes", "Page cache that was used lately.", GAUGE, PLAIN,
     USE(memory_active_file), NULL},
    {"container_memory_total_inactive_file_bytes", "Page cache that was not used lately.", GAUGE,
     PLAIN, USE(memory_inactive_file), NULL},
    {"container_memory_failcnt", "How often the memory limit was reached.", COUNTER, PLAIN,
     USE(memory_failures), NULL},
    {"container_oom_events_total", "Processes that were killed for lack of memory.", COUNTER, PLAIN,
     USE(oom_kills), NULL},
    {"container_processes", "Processes.", GAUGE, PLAIN, USE(processes), NULL},
    {"container_threads", "Threads.", GAUGE, PLAIN, USE(threads), NULL},
    {"container_threads_max", "Limit of threads; 0: none.", GAUGE, PLAIN, USE(threads_max), NULL},
    {"container_spec_cpu_period",
     "Microseconds after which the quota of processor time is renewed.", GAUGE, PLAIN,
     USE(cpu_period_us), NULL},
    {"container_spec_cpu_shares", "Share of processor time, beside other containers.", GAUGE, PLAIN,
     USE(cpu_shares), NULL},
    {"container_spec_memory_limit_bytes", "Memory limit; 0: none.", GAUGE, PLAIN, USE(memory_limit),
     NULL},
};
// Only of cgroups with a quota of processor time.
static const family_t quota_families[] = {
    {"container_spec_cpu_quota", "Microseconds of processor time in each period.", GAUGE, PLAIN,
     USE(cpu_quota_us), NULL},
    {"container_cpu_cfs_periods_total", "Periods in which processes wanted to run.", COUNTER, PLAIN,
     USE(periods), NULL},
    {"container_cpu_cfs_throttled_periods_total", "Periods in which the quota was used up.",
     COUNTER, PLAIN, USE(throttled_periods), NULL},
    {"container_cpu_cfs_throttled_seconds_total",
     "Time without processor because of the quota, in seconds.", COUNTER, SECONDS,
     USE(throttled_ns), NULL},
};
static const family_t interface_families[] = {
    {"container_network_receive_bytes_total", "Bytes received.", COUNTER, PLAIN,
     INTERFACE(received_bytes), NULL},
    {"container_network_receive_packets_total", "Packets received.", COUNTER, PLAIN,
     INTERFACE(received_packets), NULL},
    {"container_network_receive_packets_dropped_total", "Received packets that were dropped.",
     COUNTER, PLAIN, INTERFACE(received_dropped), NULL},
    {"container_network_receive_errors_total", "Errors while receiving.", COUNTER, PLAIN,
     INTERFACE(received_errors), NULL},
    {"container_network_transmit_bytes_total", "Bytes sent.", COUNTER, PLAIN, INTERFACE(sent_bytes),
     NULL},
    {"container_network_transmit_packets_total", "Packets sent.", COUNTER, PLAIN,
     INTERFACE(sent_packets), NULL},
    {"container_network_transmit_packets_dropped_total",
     "Packets that were dropped instead of sent.", COUNTER, PLAIN, INTERFACE(sent_dropped), NULL},
    {"container_network_transmit_errors_total", "Errors while sending.", COUNTER, PLAIN,
     INTERFACE(sent_errors), NULL},
};
static const family_t device_families[] = {
    {"container_fs_reads_bytes_total", "Bytes read from the device.", COUNTER, PLAIN,
     DEVICE(read_bytes), NULL},
    {"container_fs_reads_total", "Reads from the device.", COUNTER, PLAIN, DEVICE(reads), NULL},
    {"container_fs_writes_bytes_total", "Bytes written to the device.", COUNTER, PLAIN,
     DEVICE(written_bytes), NULL},
    {"container_fs_writes_total", "Writes to the device.", COUNTER, PLAIN, DEVICE(writes), NULL},
};
static const family_t fault_families[] = {
    {"container_memory_failures_total", "Page faults.", COUNTER, PLAIN, USE(page_faults),
     "failure_type=\"pgfault\",scope=\"hierarchy\""},
    {"container_memory_failures_total", "Page faults.", COUNTER, PLAIN, USE(major_page_faults),
     "failure_type=\"pgmajfault\",scope=\"hierarchy\""},
};

// All samples of a container have the same labels.
static void begin_sample(text_t *out, const char *family, const node_part_t *p) {
    text_addf(out, "%s{", family);
    add_label(out, "container", p->container);
    add_label(out, "id", p->cgroup);
    add_label(out, "image", p->image);
    add_label(out, "name", p->id);
    add_label(out, "namespace", p->ns);
    add_label(out, "pod", p->pod);
}

static void add_part(text_t *out, const family_t *f, const node_part_t *p, int64_t value,
                     int64_t now_ms) {
    begin_sample(out, f->name, p);
    if (f->label) text_addf(out, ",%s", f->label);
    add_value(out, f, value, now_ms);
}

static void add_families(const node_counts_t *c, const family_t *families, size_t len,
                         bool needs_quota, text_t *out) {
    for (size_t i = 0; i < len; i++) {
        if (!i || !streq(families[i].name, families[i - 1].name)) add_head(out, &families[i]);
        for (size_t k = 0; k < c->parts_len; k++)
            if (c->parts[k].use && (!needs_quota || c->parts[k].use->cpu_quota_us))
                add_part(out, &families[i], &c->parts[k],
                         field_at(c->parts[k].use, families[i].field), c->now_ms);
    }
}

// Each container may have several interfaces and devices.
static void add_inner_families(const node_counts_t *c, const family_t *families, size_t len,
                               bool of_devices, text_t *out) {
    for (size_t i = 0; i < len; i++) {
        add_head(out, &families[i]);
        for (size_t k = 0; k < c->parts_len; k++) {
            const Node__CgroupCounts *use = c->parts[k].use;
            size_t inner_len = !use ? 0 : of_devices ? use->n_devices : use->n_interfaces;
            for (size_t n = 0; n < inner_len; n++) {
                const void *inner =
                    of_devices ? (const void *)use->devices[n] : (const void *)use->interfaces[n];
                begin_sample(out, families[i].name, &c->parts[k]);
                add_label(out, of_devices ? "device" : "interface",
                          of_devices ? use->devices[n]->name : use->interfaces[n]->name);
                add_value(out, &families[i], field_at(inner, families[i].field), c->now_ms);
            }
        }
    }
}

static void add_working_sets(const node_counts_t *c, text_t *out) {
    static const family_t memory = {"container_memory_working_set_bytes",
                                    "Memory in use without files that were not used lately.",
                                    GAUGE,
                                    PLAIN,
                                    0,
                                    NULL};
    static const family_t start = {
        "container_start_time_seconds", "Start, in seconds since 1970.", GAUGE, PLAIN, 0, NULL};
    static const family_t seen = {"container_last_seen",
                                  "When it was last counted, in seconds since 1970.",
                                  GAUGE,
                                  PLAIN,
                                  0,
                                  NULL};
    add_head(out, &memory);
    for (size_t i = 0; i < c->parts_len; i++)
        if (c->parts[i].use)
            add_part(out, &memory, &c->parts[i], cgroup_working_set(c->parts[i].use), c->now_ms);
    add_head(out, &start);
    for (size_t i = 0; i < c->parts_len; i++)
        if (c->parts[i].started_ms)
            add_part(out, &start, &c->parts[i], c->parts[i].started_ms / 1000, c->now_ms);
    add_head(out, &seen);
    for (size_t i = 0; i < c->parts_len; i++)
        if (c->parts[i].use) add_part(out, &seen, &c->parts[i], c->now_ms / 1000, c->now_ms);
}

static void add_one(text_t *out, const char *name, const char *help, int64_t value,
                    const char *label, const char *label_value) {
    const family_t f = {name, help, GAUGE, PLAIN, 0, NULL};
    add_head(out, &f);
    text_addf(out, "%s{", name);
    add_label(out, label, label_value);
    add_value(out, &f, value, 0);
}

static void add_machine(const node_counts_t *c, text_t *out) {
    const node_facts_t *f = c->facts;
    add_one(out, "machine_cpu_cores", "Processors.", f->cpu_milli / 1000, "machine_id",
            f->machine_id);
    add_one(out, "machine_memory_bytes", "Memory of the machine.", f->memory_bytes, "machine_id",
            f->machine_id);
    add_one(out, "cadvisor_version_info", "Versions, as labels of the value 1.", 1, "kernelVersion",
            f->kernel);
    text_add(out, "# HELP container_scrape_error 1: counters are missing.\n# TYPE "
                  "container_scrape_error gauge\ncontainer_scrape_error 0\n");
}

// The file system on which containers, logs and volumes are.
static void add_disk(const node_counts_t *c, text_t *out) {
    const family_t families[] = {
        {"container_fs_usage_bytes", "Bytes in use on the file system of containers and volumes.",
         GAUGE, PLAIN, offsetof(node_counts_t, disk_used), "device=\"data\""},
        {"container_fs_limit_bytes", "Size of that file system.", GAUGE, PLAIN,
         offsetof(node_counts_t, disk_bytes), "device=\"data\""},
        {"container_fs_inodes_free", "Files that can still be made.", GAUGE, PLAIN,
         offsetof(node_counts_t, inodes_free), "device=\"data\""},
        {"container_fs_inodes_total", "Files that there can be.", GAUGE, PLAIN,
         offsetof(node_counts_t, inodes), "device=\"data\""},
    };
    for (size_t i = 0; i < LENGTH_OF(families) && c->parts_len; i++) {
        add_head(out, &families[i]);
        add_part(out, &families[i], &c->parts[0], field_at(c, families[i].field), c->now_ms);
    }
}

static const struct {
    const char *resource;
    family_t family;
} stall_families[] = {
#define STALL(resource, word, help, field)                                                    \
    {                                                                                         \
        resource, {                                                                           \
            "container_pressure_" resource "_" word "_seconds_total", help, COUNTER, SECONDS, \
                offsetof(Node__StallCounts, field), NULL                                      \
        }                                                                                     \
    }
    STALL("cpu", "waiting", "Time in which some process waited for a processor.", some_ns),
    STALL("cpu", "stalled", "Time in which all processes waited for a processor.", full_ns),
    STALL("memory", "waiting", "Time in which some process waited for memory.", some_ns),
    STALL("memory", "stalled", "Time in which all processes waited for memory.", full_ns),
    STALL("io", "waiting", "Time in which some process waited for a disk.", some_ns),
    STALL("io", "stalled", "Time in which all processes waited for a disk.", full_ns),
};

static void add_stalls(const node_counts_t *c, text_t *out) {
    for (size_t i = 0; i < LENGTH_OF(stall_families); i++) {
        const family_t *f = &stall_families[i].family;
        size_t samples = 0;
        for (size_t k = 0; k < c->parts_len; k++) {
            const Node__CgroupCounts *use = c->parts[k].use;
            for (size_t n = 0; use && n < use->n_stalls; n++) {
                if (!streq(use->stalls[n]->resource, stall_families[i].resource)) continue;
                if (!samples++) add_head(out, f);
                add_part(out, f, &c->parts[k], field_at(use->stalls[n], f->field), c->now_ms);
            }
        }
    }
}

void page_cadvisor(const node_counts_t *c, text_t *out) {
    add_machine(c, out);
    add_families(c, cgroup_families, LENGTH_OF(cgroup_families), false, out);
    add_families(c, quota_families, LENGTH_OF(quota_families), true, out);
    add_families(c, fault_families, LENGTH_OF(fault_families), false, out);
    add_working_sets(c, out);
    add_disk(c, out);
    add_stalls(c, out);
    add_inner_families(c, interface_families, LENGTH_OF(interface_families), false, out);
    add_inner_families(c, device_families, LENGTH_OF(device_families), true, out);
}

// ---- claims ---------------------------------------------------------------------------------------
#define VOLUME(field) GAUGE, PLAIN, offsetof(Node__VolumeCounts, field), NULL
static const family_t claim_families[] = {
    {"kubelet_volume_stats_capacity_bytes", "Size of the volume's file system.", VOLUME(bytes)},
    {"kubelet_volume_stats_used_bytes", "Bytes in use on it.", VOLUME(used)},
    {"kubelet_volume_stats_available_bytes", "Bytes that can be written.", VOLUME(available)},
    {"kubelet_volume_stats_inodes", "Files that there can be.", VOLUME(inodes)},
    {"kubelet_volume_stats_inodes_free", "Files that can still be made.", VOLUME(inodes_free)},
    {"kubelet_volume_stats_inodes_used", "Files.", GAUGE, PLAIN, 0, NULL},
};

static bool is_first_use(const node_counts_t *c, size_t at) {
    for (size_t i = 0; i < at; i++)
        if (c->claims[i].use && streq(c->claims[i].name, c->claims[at].name) &&
            streq(c->claims[i].ns, c->claims[at].ns))
            return false;
    return true;
}

void page_claims(const node_counts_t *c, text_t *out) {
    for (size_t i = 0; i < LENGTH_OF(claim_families) && c->claims_len; i++) {
        const family_t *f = &claim_families[i];
        add_head(out, f);
        for (size_t k = 0; k < c->claims_len; k++) {
            const Node__VolumeCounts *use = c->claims[k].use;
            if (!use || !is_first_use(c, k)) continue;
            text_addf(out, "%s{", f->name);
            add_label(out, "namespace", c->claims[k].ns);
            add_label(out, "persistentvolumeclaim", c->claims[k].name);
            add_value(out, f, f->field ? field_at(use, f->field) : use->inodes - use->inodes_free,
                      0);
        }
    }
}

// ---- /metrics/resource ----------------------------------------------------------------------------
typedef struct {
    family_t family;
    node_part_kind_t kind;
    enum { OF_CPU, OF_MEMORY, OF_START } value;
} resource_family_t;

#define CPU_OF(part) "Processor time of the " part ", in seconds", COUNTER, SECONDS, 0, NULL
#define MEMORY_OF(part) \
    "Memory in use by the " part ", without files that were not used lately", GAUGE, PLAIN, 0, NULL
static const resource_family_t resource_families[] = {
    {{"container_cpu_usage_seconds_total", CPU_OF("container")}, PART_CONTAINER, OF_CPU},
    {{"container_memory_working_set_bytes", MEMORY_OF("container")}, PART_CONTAINER, OF_MEMORY},
    {{"container_start_time_seconds", "Start, in seconds since 1970", GAUGE, PLAIN, 0, NULL},
     PART_CONTAINER,
     OF_START},
    {{"node_cpu_usage_seconds_total", CPU_OF("node")}, PART_MACHINE, OF_CPU},
    {{"node_memory_working_set_bytes", MEMORY_OF("node")}, PART_MACHINE, OF_MEMORY},
    {{"pod_cpu_usage_seconds_total", CPU_OF("pod")}, PART_POD, OF_CPU},
    {{"pod_memory_working_set_bytes", MEMORY_OF("pod")}, PART_POD, OF_MEMORY},
};

void page_resource(const node_counts_t *c, text_t *out) {
    for (size_t i = 0; i < LENGTH_OF(resource_families); i++) {
        const resource_family_t *f = &resource_families[i];
        add_head(out, &f->family);
        for (size_t k = 0; k < c->parts_len; k++) {
            const node_part_t *p = &c->parts[k];
            if (p->kind != f->kind || !p->use) continue;
            text_addf(out, "%s{", f->family.name);
            if (p->kind == PART_CONTAINER) add_label(out, "container", p->container);
            if (p->kind != PART_MACHINE) add_label(out, "namespace", p->ns);
            if (p->kind != PART_MACHINE) add_label(out, "pod", p->pod);
            add_value(out, &f->family,
                      f->value == OF_CPU      ? p->use->cpu_ns
                      : f->value == OF_MEMORY ? cgroup_working_set(p->use)
                                              : p->started_ms / 1000,
                      c->now_ms);
        }
    }
    text_add(out, "# HELP resource_scrape_error 1: counters are missing.\n# TYPE "
                  "resource_scrape_error gauge\nresource_scrape_error 0\n");
}
