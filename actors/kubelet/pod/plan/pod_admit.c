#include "actors/kubelet/pod/plan/pod_admit.h"
#include "actors/shared/devices/pod_claims.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_sizes.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/resources.h"

static int64_t amount_in(const char *name, quantity_t q) {
    return streq(name, "cpu") ? quantity_milli(q) : quantity_value(q);
}

static int64_t amount_of(const quantities_t *amounts, const char *name) {
    const quantities_item_t *one = quantities_find(amounts, name);
    return one ? amount_in(name, one->q) : 0;
}

static int64_t count_mounts(const Core__PodSpec *spec) {
    size_t containers = spec->n_containers + spec->n_initcontainers, subpaths = 0;
    for (size_t i = 0; i < containers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        for (size_t k = 0; k < c->n_volumemounts; k++)
            subpaths += !is_empty(c->volumemounts[k]->subpath) ||
                        !is_empty(c->volumemounts[k]->subpathexpr);
    }
    return (int64_t)(containers + spec->n_volumes + subpaths);
}

pod_use_t pod_use(arena_t *arena, const Core__PodSpec *spec) {
    quantities_t requests = pod_requests(arena, spec);
    return (pod_use_t){.cpu_milli = amount_of(&requests, "cpu"),
                       .memory = amount_of(&requests, "memory"),
                       .storage = amount_of(&requests, "ephemeral-storage"),
                       .mounts = count_mounts(spec)};
}

// ---- resources ----------------------------------------------------------------------------------
typedef struct {
    const char *name;
    int64_t requested, used, capacity;
} fit_t;

static pod_refusal_t lacks(arena_t *arena, const fit_t *f) {
    return (pod_refusal_t){
        arena_printf(arena, "OutOf%s", f->name),
        arena_printf(arena,
                     "Node didn't have enough resource: %s, requested: %lld, used: %lld, "
                     "capacity: %lld",
                     f->name, (long long)f->requested, (long long)f->used, (long long)f->capacity)};
}

static bool fits(const fit_t *f) {
    return f->requested <= 0 || f->requested <= f->capacity - f->used;
}

static pod_refusal_t check_amounts(const pod_admit_view_t *v, const quantities_t *allocatable,
                                   arena_t *arena) {
    pod_use_t used = {0};
    for (size_t i = 0; i < v->others_len; i++) {
        used.cpu_milli += v->others[i].use.cpu_milli;
        used.memory += v->others[i].use.memory;
        used.storage += v->others[i].use.storage;
    }
    const fit_t all[] = {
        {"pods", 1, (int64_t)v->others_len, amount_of(allocatable, "pods")},
        {"cpu", v->pod.use.cpu_milli, used.cpu_milli, amount_of(allocatable, "cpu")},
        {"memory", v->pod.use.memory, used.memory, amount_of(allocatable, "memory")},
        {"ephemeral-storage", v->pod.use.storage, used.storage,
         amount_of(allocatable, "ephemeral-storage")},
    };
    for (size_t i = 0; i < LENGTH_OF(all); i++)
        if (!fits(&all[i])) return lacks(arena, &all[i]);
    return (pod_refusal_t){0};
}

// A resource that the node does not have may belong to the cluster: it is no reason to refuse.
static pod_refusal_t check_extended(const pod_admit_view_t *v, const quantities_t *allocatable,
                                    arena_t *arena) {
    quantities_t requests = pod_requests(arena, v->pod.spec);
    for (size_t i = 0; i < requests.len; i++) {
        const char *name = requests.at[i].name;
        if (!resource_is_extended(name) || !quantities_find(allocatable, name)) continue;
        if (v->whole && pod_extended_claim_has(v->whole, name)) continue;
        fit_t fit = {name, quantity_value(requests.at[i].q), 0, amount_of(allocatable, name)};
        for (size_t j = 0; j < v->others_len; j++) {
            quantities_t other = pod_requests(arena, v->others[j].spec);
            fit.used += amount_of(&other, name);
        }
        if (!fits(&fit)) return lacks(arena, &fit);
    }
    return (pod_refusal_t){0};
}

static pod_refusal_t check_mounts(const pod_admit_view_t *v, arena_t *arena) {
    if (v->pod.use.mounts <= POD_MOUNTS_USUAL) return (pod_refusal_t){0};
    fit_t fit = {.name = "mounts",
                 .requested = v->pod.use.mounts,
                 .capacity = NODE_LARGE_PODS_MOUNTS_MAX};
    for (size_t i = 0; i < v->others_len; i++)
        if (v->others[i].use.mounts > POD_MOUNTS_USUAL) fit.used += v->others[i].use.mounts;
    return fits(&fit) ? (pod_refusal_t){0} : lacks(arena, &fit);
}

// ---- ports --------------------------------------------------------------------------------------
static bool is_any_address(const char *ip) {
    return is_empty(ip) || streq(ip, "0.0.0.0") || streq(ip, "::");
}

static bool collide(const Core__ContainerPort *a, const Core__ContainerPort *b) {
    const char *a_protocol = is_empty(a->protocol) ? "TCP" : a->protocol;
    const char *b_protocol = is_empty(b->protocol) ? "TCP" : b->protocol;
    if (a->hostport <= 0 || a->hostport != b->hostport || !streq(a_protocol, b_protocol))
        return false;
    return is_any_address(a->hostip) || is_any_address(b->hostip) || streq(a->hostip, b->hostip);
}

// Containers, and init containers that stay. NULL: no more.
static const Core__Container *staying_container(const Core__PodSpec *spec, size_t i) {
    if (i < spec->n_containers) return spec->containers[i];
    for (size_t k = 0, at = spec->n_containers; k < spec->n_initcontainers; k++)
        if (container_is_sidecar(spec->initcontainers[k]) && at++ == i)
            return spec->initcontainers[k];
    return NULL;
}

static bool holds_port(const Core__PodSpec *spec, const Core__ContainerPort *port) {
    const Core__Container *c;
    for (size_t i = 0; (c = staying_container(spec, i)); i++)
        for (size_t k = 0; k < c->n_ports; k++)
            if (collide(port, c->ports[k])) return true;
    return false;
}

static bool ports_are_free(const pod_admit_view_t *v) {
    const Core__Container *c;
    for (size_t i = 0; (c = staying_container(v->pod.spec, i)); i++)
        for (size_t k = 0; k < c->n_ports; k++)
            for (size_t j = 0; c->ports[k]->hostport > 0 && j < v->others_len; j++)
                if (holds_port(v->others[j].spec, c->ports[k])) return false;
    return true;
}

// ---- sysctls ------------------------------------------------------------------------------------
// Kubernetes' safe set: these affect neither other pods nor the node.
static const char *const safe_sysctls[] = {
    "kernel.shm_rmid_forced",
    "net.ipv4.ip_local_port_range",
    "net.ipv4.tcp_syncookies",
    "net.ipv4.ip_local_reserved_ports",
    "net.ipv4.ping_group_range",
    "net.ipv4.ip_unprivileged_port_start",
    "net.ipv4.tcp_keepalive_time",
    "net.ipv4.tcp_keepalive_intvl",
    "net.ipv4.tcp_keepalive_probes",
    "net.ipv4.tcp_fin_timeout",
    "net.ipv4.tcp_rmem",
    "net.ipv4.tcp_wmem",
};

// If the first separator is a slash, dots and slashes have exchanged their meanings.
static const char *sysctl_with_dots(arena_t *arena, const char *name) {
    if (name[strcspn(name, "./")] != '/') return name;
    char *out = arena_strdup(arena, name);
    for (char *at = out; (at = strpbrk(at, "./")); at++) *at = *at == '.' ? '/' : '.';
    return out;
}

static bool sysctl_is_in(const char *name, const char *const *patterns, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (has_suffix(patterns[i], "*") ? !strncmp(name, patterns[i], strlen(patterns[i]) - 1)
                                         : streq(name, patterns[i]))
            return true;
    return false;
}

static const char *forbidden_sysctl(const pod_admit_view_t *v, arena_t *arena) {
    const Core__PodSecurityContext *p = v->pod.spec->securitycontext;
    for (size_t i = 0; p && i < p->n_sysctls; i++) {
        const char *name = sysctl_with_dots(arena, or_empty(p->sysctls[i]->name));
        if (!sysctl_is_in(name, safe_sysctls, LENGTH_OF(safe_sysctls)) &&
            !sysctl_is_in(name, v->unsafe_sysctls, v->unsafe_sysctls_len))
            return name;
    }
    return NULL;
}

// ---- size ---------------------------------------------------------------------------------------
// The node's work for a pod grows with the square of these numbers. Returns NULL if all are small.
static const char *too_many(const Core__PodSpec *spec, arena_t *arena) {
    size_t containers = spec->n_containers + spec->n_initcontainers, host_ports = 0;
    for (size_t i = 0; i < containers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        for (size_t k = 0; k < c->n_ports; k++) host_ports += c->ports[k]->hostport > 0;
    }
    const struct {
        const char *what;
        size_t count, max;
    } rows[] = {{"containers", containers, POD_CONTAINERS_MAX},
                {"volumes", spec->n_volumes, POD_VOLUMES_MAX},
                {"host ports", host_ports, POD_HOST_PORTS_MAX}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (rows[i].count > rows[i].max)
            return arena_printf(arena, "the pod has %zu %s; a node takes at most %zu",
                                rows[i].count, rows[i].what, rows[i].max);
    return NULL;
}

// ---- all rules ----------------------------------------------------------------------------------
static bool tolerates_all(const Core__PodSpec *spec, const Core__Node *node) {
    for (size_t i = 0; node->spec && i < node->spec->n_taints; i++) {
        const Core__Taint *taint = node->spec->taints[i];
        if (streq(or_empty(taint->effect), "NoExecute") && !pod_tolerates(spec, taint))
            return false;
    }
    return true;
}

// Under memory pressure only pods without requests are refused. Returns the condition, or NULL.
static const char *pressure_against(const Core__PodSpec *spec, const Core__Node *node) {
    static const char *const types[] = {"DiskPressure", "PIDPressure", "MemoryPressure"};
    static const Core__Taint memory = {.key = "node.kubernetes.io/memory-pressure",
                                       .effect = "NoSchedule"};
    for (size_t i = 0; i < LENGTH_OF(types) && spec->priority < POD_SYSTEM_PRIORITY_MIN; i++) {
        const Core__NodeCondition *c = node_condition(node->status, types[i]);
        if (!c || !streq(or_empty(c->status), "True")) continue;
        if (!streq(types[i], "MemoryPressure") ||
            (streq(pod_qos_class(spec), "BestEffort") && !pod_tolerates(spec, &memory)))
            return types[i];
    }
    return NULL;
}

pod_refusal_t pod_admit(const pod_admit_view_t *v, arena_t *arena) {
    const Core__PodSpec *spec = v->pod.spec;
    const char *excess = too_many(spec, arena);
    if (excess) return (pod_refusal_t){"UnexpectedAdmissionError", excess};
    pod_refusal_t mounts = check_mounts(v, arena);
    if (mounts.reason) return mounts;
    if (v->lacks_apparmor)
        return (pod_refusal_t){"AppArmor",
                               "Cannot enforce AppArmor: AppArmor is not enabled on the host"};
    const char *pressure = pressure_against(spec, v->node);
    if (pressure)
        return (pod_refusal_t){"Evicted",
                               arena_printf(arena, "The node had condition: [%s]. ", pressure)};
    if (spec->os && !streq(or_empty(spec->os->name), "linux"))
        return (pod_refusal_t){"PodOSNotSupported",
                               "Failed to admit pod as the OS field doesn't match node OS"};
    const char *sysctl = forbidden_sysctl(v, arena);
    if (sysctl)
        return (
            pod_refusal_t){"SysctlForbidden",
                           arena_printf(arena,
                                        "forbidden sysctl: \"%s\" not allowlisted; see the node's "
                                        "allowedUnsafeSysctls",
                                        sysctl)};
    // Kubernetes ends other pods to make room for these.
    if (spec->priority < POD_SYSTEM_PRIORITY_MIN && v->node->status) {
        quantities_t allocatable =
            quantities_read(arena, v->node->status->allocatable, v->node->status->n_allocatable);
        pod_refusal_t lack = check_amounts(v, &allocatable, arena);
        if (!lack.reason) lack = check_extended(v, &allocatable, arena);
        if (lack.reason) return lack;
    }
    if (!pod_selects_node(spec, v->node))
        return (pod_refusal_t){
            "NodeAffinity",
            "Predicate NodeAffinity failed: node(s) didn't match Pod's node affinity/selector"};
    if (!ports_are_free(v))
        return (pod_refusal_t){"NodePorts", "Predicate NodePorts failed: node(s) didn't have free "
                                            "ports for the requested pod ports"};
    if (!tolerates_all(spec, v->node))
        return (pod_refusal_t){"TaintToleration", "Predicate TaintToleration failed: node(s) had "
                                                  "taints that the pod didn't tolerate"};
    return (pod_refusal_t){0};
}

// ---- resizes ------------------------------------------------------------------------------------
static const char *too_small(const char *resource, int64_t requested, int64_t capacity,
                             arena_t *arena) {
    if (requested <= capacity) return NULL;
    return arena_printf(arena,
                        "Node didn't have enough capacity: %s, requested: %lld, capacity: %lld",
                        resource, (long long)requested, (long long)capacity);
}

pod_refusal_t pod_admit_resize(const pod_admit_view_t *v, const pod_use_t *has, arena_t *arena) {
    const pod_use_t *wants = &v->pod.use;
    bool grows = wants->cpu_milli > has->cpu_milli || wants->memory > has->memory;
    if (!grows || !v->node->status) return (pod_refusal_t){0};
    quantities_t allocatable =
        quantities_read(arena, v->node->status->allocatable, v->node->status->n_allocatable);
    const char *why = too_small("memory", wants->memory, amount_of(&allocatable, "memory"), arena);
    if (!why) why = too_small("cpu", wants->cpu_milli, amount_of(&allocatable, "cpu"), arena);
    if (why) return (pod_refusal_t){POD_RESIZE_INFEASIBLE, why};
    pod_refusal_t lack = check_amounts(v, &allocatable, arena);
    return lack.reason ? (pod_refusal_t){POD_RESIZE_DEFERRED, lack.message} : lack;
}
