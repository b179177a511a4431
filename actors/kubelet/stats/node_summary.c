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

static void add_use(const node_counts_t *c, const node_part_t *part, text_t *out) {
    const Node__CgroupCounts *use = part->use;
    int64_t set = cgroup_working_set(use);
    open_part(out, "cpu", c->now_ms);
    if (part->has_rate) add_number(out, "usageNanoCores", part->nano_cores);
    add_number(out, "usageCoreNanoSeconds", use->cpu_ns);
    text_addc(out, '}');
    open_part(out, "memory", c->now_ms);
    const int64_t limit = part->kind == PART_MACHINE ? c->facts->memory_bytes : use->memory_limit;
    if (limit) add_number(out, "availableBytes", limit > set ? limit - set : 0);
    add_number(out, "usageBytes", use->memory_usage);
    add_number(out, "workingSetBytes", set);
    add_number(out, "rssBytes", use->memory_rss);
    add_number(out, "pageFaults", use->page_faults);
    add_number(out, "majorPageFaults", use->major_page_faults);
    text_addc(out, '}');
}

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

static void add_node(const node_counts_t *c, const node_part_t *machine, text_t *out) {
    add_string(out, "nodeName", c->node);
    if (machine->started_ms) add_time(out, "startTime", machine->started_ms);
    if (machine->use) add_use(c, machine, out);
    add_network(c, machine->use, out);
    open_part(out, "fs", c->now_ms);
    add_number(out, "availableBytes", c->disk_available);
    add_number(out, "capacityBytes", c->disk_bytes);
    add_number(out, "usedBytes", c->disk_used);
    add_number(out, "inodesFree", c->inodes_free);
    add_number(out, "inodes", c->inodes);
    add_number(out, "inodesUsed", c->inodes - c->inodes_free);
    text_addc(out, '}');
}

static void add_claims(const node_counts_t *c, const char *uid, text_t *out) {
    size_t written = 0;
    for (size_t i = 0; i < c->claims_len; i++) {
        const node_claim_t *claim = &c->claims[i];
        if (!claim->use || !streq(claim->uid, uid)) continue;
        if (!written++) json_addf(out, ",'volume':[");
        json_addf(out, ",{'name':'%s','pvcRef':{'name':'%s','namespace':'%s'}", claim->volume,
                  claim->name, claim->ns);
        add_time(out, "time", c->now_ms);
        add_number(out, "availableBytes", claim->use->available);
        add_number(out, "capacityBytes", claim->use->bytes);
        add_number(out, "usedBytes", claim->use->used);
        add_number(out, "inodesFree", claim->use->inodes_free);
        add_number(out, "inodes", claim->use->inodes);
        add_number(out, "inodesUsed", claim->use->inodes - claim->use->inodes_free);
        text_addc(out, '}');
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
        text_addc(out, '}');
    }
    text_addc(out, ']');
    if (pod->use) add_use(c, pod, out);
    add_claims(c, pod->uid, out);
    for (size_t i = at + 1; i < end; i++)
        if (c->parts[i].kind == PART_SANDBOX) add_network(c, c->parts[i].use, out);
    return end - at;
}

void page_summary(const node_counts_t *c, text_t *out) {
    json_addf(out, "{'node':{");
    if (c->parts_len) add_node(c, &c->parts[0], out);
    json_addf(out, "},'pods':[");
    for (size_t i = 1; i < c->parts_len;) {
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
