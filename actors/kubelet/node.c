#include "actors/kubelet/node.h"
#include "actors/kubelet/node_offers.h"
#include "actors/shared/host/host_check.h"
#include "actors/shared/liveness/not_ready.h"
#include "actors/shared/routing/port_list.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/version.h"
#include <sys/statvfs.h>
#include <sys/sysinfo.h>
#include <sys/utsname.h>
#include <unistd.h>

// ---- the machine ------------------------------------------------------------------------------
static const char *line_of(arena_t *arena, const char *path, const char *prefix) {
    FILE *file = fopen(path, "re");
    char line[512];
    const char *found = "";
    while (file && fgets(line, sizeof line, file)) {
        if (!has_prefix(line, prefix)) continue;
        line[strcspn(line, "\n")] = 0;
        found = arena_strdup(arena, line + strlen(prefix));
        break;
    }
    if (file) fclose(file);
    return found;
}

void node_facts(arena_t *arena, const kubelet_args_t *args, const char *node, node_facts_t *f) {
    if (args->simulated) {
        *f = (node_facts_t){node, node, "simulated", "simulated", 4000, 16ll << 30, 100ll << 30};
        return;
    }
    struct utsname uts = {0};
    struct sysinfo info = {0};
    struct statvfs disk = {0};
    uname(&uts);
    sysinfo(&info);
    if (statvfs(args->data_dir, &disk)) statvfs("/", &disk); // the folder is made later
    const char *name = line_of(arena, "/etc/os-release", "PRETTY_NAME=");
    size_t len = strlen(name);
    if (len >= 2 && name[0] == '"') name = arena_strndup(arena, name + 1, len - 2);
    *f = (node_facts_t){
        .machine_id = line_of(arena, "/etc/machine-id", ""),
        .boot_id = line_of(arena, "/proc/sys/kernel/random/boot_id", ""),
        .kernel = arena_strdup(arena, uts.release),
        .os_image = name,
        .build = version_build(),
        .cpu_milli = sysconf(_SC_NPROCESSORS_ONLN) * 1000,
        .memory_bytes = (int64_t)info.totalram * info.mem_unit,
        .disk_bytes = (int64_t)disk.f_blocks * (int64_t)disk.f_frsize,
    };
}

// ---- amounts ----------------------------------------------------------------------------------
static void add_amount(arena_t *arena, Core__NodeStatus__CapacityEntry **at, size_t *len,
                       const char *name, const char *text) {
    Core__NodeStatus__CapacityEntry *e = MSG_NEW(arena, Core__NodeStatus__CapacityEntry,
                                                 core__node_status__capacity_entry__descriptor);
    e->key = name;
    e->value = MSG_NEW(arena, Resource__Quantity, resource__quantity__descriptor);
    e->value->string = text;
    at[(*len)++] = e;
}

static void add_allocatable(arena_t *arena, Core__NodeStatus *s, const char *name,
                            const char *text) {
    Core__NodeStatus__AllocatableEntry *e =
        MSG_NEW(arena, Core__NodeStatus__AllocatableEntry,
                core__node_status__allocatable_entry__descriptor);
    e->key = name;
    e->value = MSG_NEW(arena, Resource__Quantity, resource__quantity__descriptor);
    e->value->string = text;
    s->allocatable[s->n_allocatable++] = e;
}

static const char *cpu_text(arena_t *arena, int64_t milli) {
    return milli % 1000 ? arena_printf(arena, "%lldm", (long long)milli)
                        : arena_printf(arena, "%lld", (long long)(milli / 1000));
}

static const char *kib(arena_t *arena, int64_t bytes) {
    return arena_printf(arena, "%lldKi", (long long)(bytes / 1024));
}

// Resources that a user wrote to `capacity`, such as example.com/gpu, are all offered to pods.
static void add_extended(const Core__NodeStatus *old, Core__NodeStatus *s, arena_t *arena) {
    for (size_t i = 0; old && i < old->n_capacity; i++) {
        const char *name = or_empty(old->capacity[i]->key);
        if (!resource_is_extended(name) || !old->capacity[i]->value) continue;
        const char *amount = or_empty(old->capacity[i]->value->string);
        add_amount(arena, s->capacity, &s->n_capacity, name, amount);
        add_allocatable(arena, s, name, amount);
    }
}

static int by_capacity_name(const void *a, const void *b) {
    return strcmp((*(Core__NodeStatus__CapacityEntry *const *)a)->key,
                  (*(Core__NodeStatus__CapacityEntry *const *)b)->key);
}

static int by_allocatable_name(const void *a, const void *b) {
    return strcmp((*(Core__NodeStatus__AllocatableEntry *const *)a)->key,
                  (*(Core__NodeStatus__AllocatableEntry *const *)b)->key);
}

static void add_amounts(const kubelet_args_t *a, const node_facts_t *f, const Core__NodeStatus *old,
                        Core__NodeStatus *s, arena_t *arena) {
    int64_t cpu = a->cpu_milli ? a->cpu_milli : f->cpu_milli,
            memory = a->memory_bytes ? a->memory_bytes : f->memory_bytes;
    int64_t left = memory - a->reserved_memory_bytes > 0 ? memory - a->reserved_memory_bytes : 0;
    const char *pods = arena_printf(arena, "%lld", (long long)a->pods_max);
    size_t len_max = 5 + (old ? old->n_capacity : 0);
    s->capacity = ARENA_ARRAY(arena, Core__NodeStatus__CapacityEntry *, len_max);
    s->allocatable = ARENA_ARRAY(arena, Core__NodeStatus__AllocatableEntry *, len_max);
    add_amount(arena, s->capacity, &s->n_capacity, "cpu", cpu_text(arena, cpu));
    add_amount(arena, s->capacity, &s->n_capacity, "ephemeral-storage", kib(arena, f->disk_bytes));
    add_amount(arena, s->capacity, &s->n_capacity, "memory", kib(arena, memory));
    add_amount(arena, s->capacity, &s->n_capacity, "pods", pods);
    add_allocatable(arena, s, "cpu", cpu_text(arena, cpu));
    // A tenth of the disk is for images and for the node itself.
    add_allocatable(arena, s, "ephemeral-storage", kib(arena, f->disk_bytes / 10 * 9));
    add_allocatable(arena, s, "memory", kib(arena, left));
    add_allocatable(arena, s, "pods", pods);
    add_extended(old, s, arena);
    // Maps are kept sorted.
    qsort(s->capacity, s->n_capacity, sizeof *s->capacity, by_capacity_name);
    qsort(s->allocatable, s->n_allocatable, sizeof *s->allocatable, by_allocatable_name);
}

static const char *amount_of(const Core__NodeStatus *s, const char *name) {
    for (size_t i = 0; i < s->n_capacity; i++)
        if (streq(or_empty(s->capacity[i]->key), name) && s->capacity[i]->value)
            return or_empty(s->capacity[i]->value->string);
    return "";
}

bool node_offers_all(const Core__NodeStatus *s) {
    size_t extended = 0, offered = 0;
    for (size_t i = 0; s && i < s->n_capacity; i++)
        extended += resource_is_extended(or_empty(s->capacity[i]->key));
    for (size_t i = 0; s && i < s->n_allocatable; i++) {
        const char *name = or_empty(s->allocatable[i]->key);
        if (!resource_is_extended(name) || !s->allocatable[i]->value) continue;
        if (!streq(or_empty(s->allocatable[i]->value->string), amount_of(s, name))) return false;
        offered++;
    }
    return extended == offered;
}

// ---- conditions -------------------------------------------------------------------------------
static Core__NodeCondition *condition(const Core__NodeStatus *old, const node_state_t *st,
                                      arena_t *arena, const char *type, bool is_true,
                                      const char *reason, const char *message) {
    Core__NodeCondition *c = MSG_NEW(arena, Core__NodeCondition, core__node_condition__descriptor);
    const Core__NodeCondition *was = node_condition(old, type);
    c->type = type;
    c->status = is_true ? "True" : "False";
    c->reason = reason;
    c->message = message;
    c->lastheartbeattime = time_new(arena, st->now_ms);
    bool moved = !was || !streq(or_empty(was->status), c->status) || !was->lasttransitiontime;
    c->lasttransitiontime = moved ? time_new(arena, st->now_ms) : was->lasttransitiontime;
    return c;
}

// Reasons and messages for False and for True.
static const struct {
    const char *type, *reasons[2], *messages[2];
} pressures[PRESSURE_COUNT] = {
    [PRESSURE_MEMORY] = {"MemoryPressure",
                         {"KubeletHasSufficientMemory", "KubeletHasInsufficientMemory"},
                         {"kubelet has sufficient memory available",
                          "kubelet has insufficient memory available"}},
    [PRESSURE_DISK] = {"DiskPressure",
                       {"KubeletHasNoDiskPressure", "KubeletHasDiskPressure"},
                       {"kubelet has no disk pressure", "kubelet has disk pressure"}},
    [PRESSURE_PID] = {"PIDPressure",
                      {"KubeletHasSufficientPID", "KubeletHasInsufficientPID"},
                      {"kubelet has sufficient PID available",
                       "kubelet has insufficient PID available"}},
};

static bool shows(const Core__NodeStatus *s, pressure_condition_t which) {
    const Core__NodeCondition *c = node_condition(s, pressures[which].type);
    return c && streq(or_empty(c->status), "True");
}

bool node_shows_pressure(const Core__NodeStatus *s, const pressure_t *pressure) {
    for (pressure_condition_t i = 0; i < PRESSURE_COUNT; i++)
        if (shows(s, i) != pressure->has[i]) return false;
    return true;
}

static bool is_finding(const Core__NodeCondition *c) {
    return streq(or_empty(c->reason), HOST_REASON_WARNING) ||
           streq(or_empty(c->reason), HOST_REASON_ERROR);
}

// Findings of the same name share a condition.
static void add_findings(const node_state_t *st, const Core__NodeStatus *old, Core__NodeStatus *s,
                         arena_t *arena) {
    for (size_t i = 0; st->check && i < st->check->n_findings; i++) {
        const Node__HostFinding *f = st->check->findings[i];
        Core__NodeCondition *c = (Core__NodeCondition *)node_condition(s, f->name);
        if (c)
            c->message = arena_printf(arena, "%s; %s", c->message, f->text);
        else
            s->conditions[s->n_conditions++] = c =
                condition(old, st, arena, f->name, true, HOST_REASON_WARNING, f->text);
        if (f->is_error) c->reason = HOST_REASON_ERROR;
    }
}

static void add_taken_ports(const node_state_t *st, const Core__NodeStatus *old,
                            Core__NodeStatus *s, arena_t *arena) {
    text_t ports = {.arena = arena};
    for (size_t i = 0; st->check && i < st->check->n_findings; i++)
        for (size_t k = 0; k < st->check->findings[i]->n_taken_ports; k++)
            text_addf(&ports, "%s%d/TCP", ports.len ? " " : "",
                      st->check->findings[i]->taken_ports[k]);
    if (ports.len)
        s->conditions[s->n_conditions++] =
            condition(old, st, arena, TAKEN_PORTS_CONDITION, true, "InUse", ports.at);
}

// Returns NULL if the node is Ready.
static const char *why_not_ready(const node_state_t *st, const Core__NodeStatus *old,
                                 arena_t *arena, const char **ret_reason) {
    *ret_reason = NOT_READY_OTHER;
    if (st->is_shutting_down) {
        *ret_reason = NOT_READY_SHUTTING_DOWN;
        return "node is shutting down";
    }
    for (size_t i = 0; st->check && i < st->check->n_findings; i++)
        if (st->check->findings[i]->is_error) return st->check->findings[i]->text;
    if (!st->runtime_ready) {
        *ret_reason = NOT_READY_RUNTIME;
        return arena_printf(arena, "container runtime not ready: %s",
                            is_empty(st->message) ? "it has not answered yet" : st->message);
    }
    if (!st->network_ready)
        return arena_printf(arena, "container runtime network not ready: %s",
                            or_empty(st->message));
    return old && node_is_ready(old) ? NULL : st->pending;
}

static void add_conditions(const node_state_t *st, const Core__NodeStatus *old, Core__NodeStatus *s,
                           arena_t *arena) {
    const char *reason;
    const char *why = why_not_ready(st, old, arena, &reason);
    bool ready = !why;
    if (ready) reason = "KubeletReady";
    const char *message = ready ? "kubelet is posting ready status" : why;
    if (ready && st->is_restarting) {
        reason = NODE_REASON_RESTARTING;
        message = "Troupe was stopped on this node; its containers keep running";
    }
    s->conditions =
        ARENA_ARRAY(arena, Core__NodeCondition *,
                    5 + (old ? old->n_conditions : 0) + (st->check ? st->check->n_findings : 0));
    for (pressure_condition_t i = 0; i < PRESSURE_COUNT; i++) {
        bool has = st->pressure ? st->pressure->has[i] : shows(old, i);
        s->conditions[s->n_conditions++] = condition(old, st, arena, pressures[i].type, has,
                                                     pressures[i].reasons[has],
                                                     pressures[i].messages[has]);
    }
    s->conditions[s->n_conditions++] = condition(old, st, arena, "Ready", ready, reason, message);
    add_findings(st, old, s, arena);
    add_taken_ports(st, old, s, arena);
    // Conditions of others (NetworkUnavailable) stay.
    for (size_t i = 0; old && i < old->n_conditions; i++) {
        bool ours =
            node_condition(s, or_empty(old->conditions[i]->type)) ||
            (st->check && (is_finding(old->conditions[i]) ||
                           streq(or_empty(old->conditions[i]->type), TAKEN_PORTS_CONDITION)));
        if (!ours) s->conditions[s->n_conditions++] = old->conditions[i];
    }
}

// ---- the object -------------------------------------------------------------------------------
static Core__NodeAddress *address(arena_t *arena, const char *type, const char *value) {
    Core__NodeAddress *a = MSG_NEW(arena, Core__NodeAddress, core__node_address__descriptor);
    a->type = type;
    a->address = value;
    return a;
}

static Core__NodeSystemInfo *system_info(const node_facts_t *f, const node_state_t *st,
                                         arena_t *arena) {
    Core__NodeSystemInfo *i =
        MSG_NEW(arena, Core__NodeSystemInfo, core__node_system_info__descriptor);
    i->machineid = f->machine_id;
    i->systemuuid = f->machine_id;
    i->bootid = f->boot_id;
    i->kernelversion = f->kernel;
    i->osimage = f->os_image;
    i->containerruntimeversion =
        is_empty(st->runtime_name)
            ? ""
            : arena_printf(arena, "%s://%s", st->runtime_name, st->runtime_version);
    // Masters recognize their own nodes by "+troupe-".
    i->kubeletversion =
        arena_printf(arena, KUBERNETES_VERSION "+troupe-%s", f->build ? f->build : TROUPE_VERSION);
    i->kubeproxyversion = "";
    i->operatingsystem = "linux";
    i->architecture = f->build ? TROUPE_ARCH : "amd64"; // a seed gives the same run everywhere
    return i;
}

Core__NodeStatus *node_status(const kubelet_args_t *a, const char *node, const node_facts_t *f,
                              const node_state_t *st, const Core__NodeStatus *old, arena_t *arena) {
    Core__NodeStatus *s = MSG_NEW(arena, Core__NodeStatus, core__node_status__descriptor);
    add_amounts(a, f, old, s, arena);
    add_conditions(st, old, s, arena);
    if (old)
        s->volumesattached = old->volumesattached, s->n_volumesattached = old->n_volumesattached;
    s->addresses = ARENA_ARRAY(arena, Core__NodeAddress *, 4);
    if (!is_empty(a->node_ip))
        s->addresses[s->n_addresses++] = address(arena, "InternalIP", a->node_ip);
    if (!is_empty(st->ipv6))
        s->addresses[s->n_addresses++] = address(arena, "InternalIP", st->ipv6);
    if (!is_empty(a->external_ip))
        s->addresses[s->n_addresses++] = address(arena, "ExternalIP", a->external_ip);
    s->addresses[s->n_addresses++] = address(arena, "Hostname", a->hostname);
    s->nodeinfo = system_info(f, st, arena);
    node_offers(st, old, s, arena);
    const Core__NodeStatus *listed = st->images ? st->images : old;
    if (listed) {
        s->n_images = listed->n_images;
        s->images = listed->images;
    }
    return s;
}

static void add_taint(Core__Node *n, arena_t *arena, const char *text) {
    // key[=value]:Effect
    const char *colon = strrchr(text, ':');
    if (!colon) return;
    const char *equals = memchr(text, '=', (size_t)(colon - text));
    Core__Taint *t = MSG_NEW(arena, Core__Taint, core__taint__descriptor);
    t->key = arena_strndup(arena, text, (size_t)((equals ? equals : colon) - text));
    if (equals) t->value = arena_strndup(arena, equals + 1, (size_t)(colon - equals - 1));
    t->effect = colon + 1;
    n->spec->taints[n->spec->n_taints++] = t;
}

Core__Node *node_object(const kubelet_args_t *a, const char *node, const node_facts_t *f,
                        const node_state_t *st, arena_t *arena) {
    Core__Node *n = MSG_NEW(arena, Core__Node, core__node__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &n->base);
    meta->name = node;
    n->spec = MSG_NEW(arena, Core__NodeSpec, core__node_spec__descriptor);
    n->status = node_status(a, node, f, st, NULL, arena);
    object_set_label(arena, &n->base, "kubernetes.io/hostname", a->hostname);
    object_set_label(arena, &n->base, "kubernetes.io/os", "linux");
    object_set_label(arena, &n->base, "kubernetes.io/arch", n->status->nodeinfo->architecture);
    object_set_label(arena, &n->base, "beta.kubernetes.io/os", "linux");
    object_set_label(arena, &n->base, "beta.kubernetes.io/arch", n->status->nodeinfo->architecture);
    for (size_t i = 0; i < a->labels.len; i++) {
        const char *equals = strchr(a->labels.at[i], '=');
        if (equals)
            object_set_label(arena, &n->base,
                             arena_strndup(arena, a->labels.at[i],
                                           (size_t)(equals - a->labels.at[i])),
                             equals + 1);
    }
    n->spec->taints = ARENA_ARRAY(arena, Core__Taint *, a->taints.len + 1);
    for (size_t i = 0; i < a->taints.len; i++) add_taint(n, arena, a->taints.at[i]);
    if (!is_empty(a->pod_range)) {
        n->spec->podcidr = a->pod_range;
        n->spec->podcidrs = ARENA_ARRAY(arena, const char *, 1);
        n->spec->podcidrs[n->spec->n_podcidrs++] = a->pod_range;
    }
    return n;
}
