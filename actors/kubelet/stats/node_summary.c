// The page /stats/summary of node_pages.h: Kubernetes' stats.v1alpha1 Summary as JSON.
#include "actors/kubelet/stats/cgroup_counts.h"
#include "actors/kubelet/stats/node_pages.h"
#include "runtime/api/tree/node.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

static void add_string(text_t *out, const char *name, const char *value) {
    json_addf(out, ",'%s':'%s'", name, value);
}

static void add_number(text_t *out, const char *name, int64_t value) {
    json_addf(out, ",'%s':%lld", name, (long long)value);
}

static void add_time(text_t *out, const char *name, int64_t wall_ms) {
    char text[TIME_TEXT_MAX];
    add_string(out, name, rfc3339_of_ms(wall_ms, text));
}

static void open_part(text_t *out, const char *name, int64_t now_ms) {
    json_addf(out, ",'%s':{", name);
    add_time(out, "time", now_ms);
}

// Adds a line "some avg10=0.00 avg60=0.00 avg300=0.00 total=123" of the kernel as a map.
static void add_stall_line(text_t *out, const char *text, const char *name) {
    static const char *const keys[] = {"avg10", "avg60", "avg300", "total"};
    const char *at = strstr(text, name);
    json_addf(out, ",'%s':{", name);
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        at = at ? strchr(at + 1, '=') : NULL;
        const size_t len = at ? strspn(at + 1, "0123456789.") : 0;
        text_addf(out, "%s\"%s\":%.*s", i ? "," : "", keys[i], len ? (int)len : 1,
                  len ? at + 1 : "0");
    }
    text_addc(out, '}');
}

static void add_stalls(text_t *out, const Node__StallCounts *stalls) {
    if (!stalls) return;
    json_addf(out, ",'psi':{");
    add_stall_line(out, or_empty(stalls->text), "full");
    add_stall_line(out, or_empty(stalls->text), "some");
    text_addc(out, '}');
}

static const Node__StallCounts *stalls_of(const Node__CgroupCounts *use, const char *resource) {
    for (size_t i = 0; i < use->n_stalls; i++)
        if (streq(use->stalls[i]->resource, resource)) return use->stalls[i];
    return NULL;
}

static void add_use(const node_counts_t *c, const node_part_t *part, text_t *out) {
    const Node__CgroupCounts *use = part->use;
    int64_t set = cgroup_working_set(use);
    open_part(out, "cpu", c->now_ms);
    if (part->has_rate) add_number(out, "usageNanoCores", part->nano_cores);
    add_number(out, "usageCoreNanoSeconds", use->cpu_ns);
    add_stalls(out, stalls_of(use, "cpu"));
    text_addc(out, '}');
    open_part(out, "memory", c->now_ms);
    const bool has_all =
        part->kind == PART_MACHINE || (part->kind == PART_ALL_PODS && !use->memory_limit);
    const int64_t limit = has_all ? c->facts->memory_bytes : use->memory_limit;
    if (limit) add_number(out, "availableBytes", limit > set ? limit - set : 0);
    add_number(out, "usageBytes", use->memory_usage);
    add_number(out, "workingSetBytes", set);
    add_number(out, "rssBytes", use->memory_rss);
    add_number(out, "pageFaults", use->page_faults);
    add_number(out, "majorPageFaults", use->major_page_faults);
    add_stalls(out, stalls_of(use, "memory"));
    text_addc(out, '}');
    if (stalls_of(use, "io")) {
        open_part(out, "io", c->now_ms);
        add_stalls(out, stalls_of(use, "io"));
        text_addc(out, '}');
    }
    open_part(out, "swap", c->now_ms);
    add_number(out, "swapUsageBytes", use->memory_swap);
    text_addc(out, '}');
}

// ---- disks --------------------------------------------------------------------------------------
typedef struct {
    int64_t bytes, inodes;
} disk_share_t;

// Ends an open part with the figures of a file system, of which `used` is counted.
static void end_with_disk(text_t *out, const Node__VolumeCounts *disk, disk_share_t used) {
    add_number(out, "availableBytes", disk->available);
    add_number(out, "capacityBytes", disk->bytes);
    add_number(out, "usedBytes", used.bytes);
    add_number(out, "inodesFree", disk->inodes_free);
    add_number(out, "inodes", disk->inodes);
    add_number(out, "inodesUsed", used.inodes);
    text_addc(out, '}');
}

static void end_with_whole_disk(text_t *out, const Node__VolumeCounts *disk) {
    end_with_disk(out, disk, (disk_share_t){disk->used, disk->inodes - disk->inodes_free});
}

static Node__VolumeCounts data_disk(const node_counts_t *c) {
    return (Node__VolumeCounts){.bytes = c->disk_bytes,
                                .used = c->disk_used,
                                .available = c->disk_available,
                                .inodes = c->inodes,
                                .inodes_free = c->inodes_free};
}

static void add_runtime(const node_disks_t *d, text_t *out) {
    static const char *const names[] = {"imageFs", "containerFs"};
    if (!d->images) return;
    json_addf(out, ",'runtime':{");
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        open_part(out, names[i], d->at_ms);
        end_with_disk(out, d->images, (disk_share_t){d->image_bytes, d->image_inodes});
    }
    text_addc(out, '}');
}

static void add_container_disks(const node_disks_t *d, const node_part_t *container, text_t *out) {
    for (size_t i = 0; i < d->items_len; i++) {
        const node_disk_item_t *item = &d->items[i];
        if (!streq(item->uid, container->uid)) continue;
        const bool is_layer = streq(item->layer, container->id);
        const Node__VolumeCounts *disk = is_layer ? d->images : d->logs;
        if (!disk || (!is_layer && !streq(item->logs, container->container))) continue;
        open_part(out, is_layer ? "rootfs" : "logs", d->at_ms);
        end_with_disk(out, disk, (disk_share_t){item->bytes, item->inodes});
    }
}

static void add_ephemeral_storage(const node_counts_t *c, const char *uid, text_t *out) {
    const Node__VolumeCounts disk = data_disk(c);
    disk_share_t used = {0};
    bool is_measured = false;
    for (size_t i = 0; i < c->disks.items_len; i++) {
        const node_disk_item_t *item = &c->disks.items[i];
        if (!streq(item->uid, uid)) continue;
        used = (disk_share_t){used.bytes + item->bytes, used.inodes + item->inodes};
        is_measured = c->disks.has_folders;
    }
    if (!is_measured) return;
    open_part(out, "ephemeral-storage", c->disks.at_ms);
    end_with_disk(out, &disk, used);
}

// ---- the node and its pods ----------------------------------------------------------------------
static void add_interface(text_t *out, const Node__InterfaceCounts *i) {
    add_string(out, "name", i->name);
    add_number(out, "rxBytes", i->received_bytes);
    add_number(out, "rxErrors", i->received_errors);
    add_number(out, "txBytes", i->sent_bytes);
    add_number(out, "txErrors", i->sent_errors);
}

// The first interface stands for the pod; all of them follow.
static void add_network(const node_counts_t *c, const Node__CgroupCounts *use, text_t *out) {
    if (!use || !use->n_interfaces) return;
    open_part(out, "network", c->now_ms);
    add_interface(out, use->interfaces[0]);
    json_addf(out, ",'interfaces':[");
    for (size_t i = 0; i < use->n_interfaces; i++) {
        text_add(out, i ? ",{" : "{");
        add_interface(out, use->interfaces[i]);
        text_addc(out, '}');
    }
    text_add(out, "]}");
}

static void add_system_container(const node_counts_t *c, const node_part_t *part, const char *name,
                                 text_t *out) {
    json_addf(out, ",{'name':'%s'", name);
    add_time(out, "startTime", part->use->created_ms);
    add_use(c, part, out);
    text_addc(out, '}');
}

static void add_system_containers(const node_counts_t *c, text_t *out) {
    json_addf(out, ",'systemContainers':[");
    for (const node_part_t *part = c->parts; part < c->parts + c->parts_len; part++) {
        if (!part->use) continue;
        if (part->kind == PART_ALL_PODS) add_system_container(c, part, "pods", out);
        if (part->kind == PART_TROUPE) add_system_container(c, part, "kubelet", out);
        if (part->kind == PART_TROUPE && c->runs_containerd)
            add_system_container(c, part, "runtime", out);
    }
    text_addc(out, ']');
}

static void add_node(const node_counts_t *c, const node_part_t *machine, text_t *out) {
    add_string(out, "nodeName", c->node);
    if (machine->use && machine->use->created_ms)
        add_time(out, "startTime", machine->use->created_ms);
    if (machine->use) add_use(c, machine, out);
    add_network(c, machine->use, out);
    open_part(out, "fs", c->now_ms);
    const Node__VolumeCounts disk = data_disk(c);
    end_with_whole_disk(out, &disk);
    add_runtime(&c->disks, out);
    add_system_containers(c, out);
    if (!c->pids_max) return;
    open_part(out, "rlimit", c->now_ms);
    add_number(out, "maxpid", c->pids_max);
    add_number(out, "curproc", c->pids_used);
    text_addc(out, '}');
}

static void add_volumes(const node_counts_t *c, const char *uid, text_t *out) {
    const Node__VolumeCounts disk = data_disk(c);
    size_t written = 0;
    for (size_t i = 0; i < c->claims_len; i++) {
        const node_claim_t *claim = &c->claims[i];
        if (!claim->use || !streq(claim->uid, uid)) continue;
        if (!written++) json_addf(out, ",'volume':[");
        json_addf(out, ",{'name':'%s','pvcRef':{'name':'%s','namespace':'%s'}", claim->volume,
                  claim->name, claim->ns);
        add_time(out, "time", c->now_ms);
        end_with_whole_disk(out, claim->use);
    }
    for (size_t i = 0; i < c->disks.items_len; i++) {
        const node_disk_item_t *item = &c->disks.items[i];
        if (!*item->volume || !streq(item->uid, uid)) continue;
        if (!written++) json_addf(out, ",'volume':[");
        json_addf(out, ",{'name':'%s'", item->volume);
        add_time(out, "time", c->disks.at_ms);
        end_with_disk(out, &disk, (disk_share_t){item->bytes, item->inodes});
    }
    if (written) text_addc(out, ']');
}

// The parts from `at` on that belong to one pod. Returns how many.
static size_t add_pod(const node_counts_t *c, size_t at, text_t *out) {
    const node_part_t *pod = &c->parts[at];
    size_t end = at + 1;
    while (end < c->parts_len && c->parts[end].kind != PART_POD) end++;
    json_addf(out, ",'podRef':{");
    add_string(out, "name", pod->pod);
    add_string(out, "namespace", pod->ns);
    add_string(out, "uid", pod->uid);
    text_addc(out, '}');
    if (pod->started_ms) add_time(out, "startTime", pod->started_ms);
    json_addf(out, ",'containers':[");
    for (size_t i = at + 1; i < end; i++) {
        const node_part_t *p = &c->parts[i];
        if (p->kind != PART_CONTAINER || !p->use) continue;
        json_addf(out, ",{");
        add_string(out, "name", p->container);
        if (p->started_ms) add_time(out, "startTime", p->started_ms);
        add_use(c, p, out);
        add_container_disks(&c->disks, p, out);
        text_addc(out, '}');
    }
    text_addc(out, ']');
    if (pod->use) add_use(c, pod, out);
    add_volumes(c, pod->uid, out);
    add_ephemeral_storage(c, pod->uid, out);
    int64_t processes = 0;
    for (size_t i = at + 1; i < end; i++)
        if (c->parts[i].kind == PART_CONTAINER && c->parts[i].use)
            processes += c->parts[i].use->processes;
    json_addf(out, ",'process_stats':{'process_count':%lld}", (long long)processes);
    for (size_t i = at + 1; i < end; i++)
        if (c->parts[i].kind == PART_SANDBOX) add_network(c, c->parts[i].use, out);
    return end - at;
}

void page_summary(const node_counts_t *c, text_t *out) {
    json_addf(out, "{'node':{");
    if (c->parts_len) add_node(c, &c->parts[0], out);
    json_addf(out, "},'pods':[");
    size_t first = 0;
    while (first < c->parts_len && c->parts[first].kind != PART_POD) first++;
    for (size_t i = first; i < c->parts_len;) {
        json_addf(out, ",{");
        i += add_pod(c, i, out);
        text_addc(out, '}');
    }
    text_add(out, "]}\n");
}

void page_running_pods(const node_counts_t *c, text_t *out) {
    json_addf(out, "{'kind':'PodList','apiVersion':'v1','metadata':{},'items':[");
    for (size_t i = 1; i < c->parts_len; i++) {
        const node_part_t *p = &c->parts[i];
        if (p->kind == PART_POD)
            json_addf(out,
                      ",{'metadata':{'name':'%s','namespace':'%s','uid':'%s'},"
                      "'spec':{'containers':[",
                      p->pod, p->ns, p->uid);
        if (p->kind == PART_CONTAINER)
            json_addf(out, ",{'name':'%s','image':'%s'}", p->container, p->image);
        if (i + 1 == c->parts_len || p[1].kind == PART_POD) text_add(out, "]}}");
    }
    text_add(out, "]}\n");
}
