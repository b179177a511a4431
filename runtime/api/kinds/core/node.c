// node - Node.
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/values/quantity.h"
#include "runtime/base/str_list.h"

// ---- defaults -----------------------------------------------------------------------------------
// The first range has a field of its own, which counts if they differ.
static void fill_ranges(arena_t *arena, Core__NodeSpec *spec) {
    if (is_empty(spec->podcidr)) {
        spec->podcidr = spec->n_podcidrs ? spec->podcidrs[0] : spec->podcidr;
    } else if (!spec->n_podcidrs || !streq(spec->podcidrs[0], spec->podcidr)) {
        spec->podcidrs = ARENA_ARRAY(arena, const char *, 1);
        spec->podcidrs[0] = spec->podcidr;
        spec->n_podcidrs = 1;
    }
}

static void node_defaults(arena_t *arena, ProtobufCMessage *obj) {
    Core__Node *node = (Core__Node *)obj;
    object_meta(arena, obj);
    FILL_MSG(arena, node->spec, Core__NodeSpec, core__node_spec__descriptor);
    FILL_MSG(arena, node->status, Core__NodeStatus, core__node_status__descriptor);
    fill_ranges(arena, node->spec);
    Core__NodeStatus *status = node->status;
    quantity_list_round(arena, status->capacity, status->n_capacity);
    quantity_list_round(arena, status->allocatable, status->n_allocatable);
    if (status->n_allocatable || !status->n_capacity) return;
    status->allocatable =
        ARENA_ARRAY(arena, Core__NodeStatus__AllocatableEntry *, status->n_capacity);
    for (size_t i = 0; i < status->n_capacity; i++) {
        Core__NodeStatus__AllocatableEntry *entry =
            MSG_NEW(arena, Core__NodeStatus__AllocatableEntry,
                    core__node_status__allocatable_entry__descriptor);
        entry->key = status->capacity[i]->key;
        entry->value = status->capacity[i]->value;
        status->allocatable[status->n_allocatable++] = entry;
    }
}

// ---- preparation --------------------------------------------------------------------------------
// As admission's TaintNodesByCondition: no pod may be put on a new node before the node controller
// has checked its conditions, which takes the taint off.
static void taint_not_ready(arena_t *arena, Core__Node *node) {
    static const char key[] = "node.kubernetes.io/not-ready";
    if (!node->spec) node->spec = MSG_NEW(arena, Core__NodeSpec, core__node_spec__descriptor);
    Core__NodeSpec *spec = node->spec;
    for (size_t i = 0; i < spec->n_taints; i++)
        if (streq(or_empty(spec->taints[i]->key), key)) return;
    Core__Taint *taint = MSG_NEW(arena, Core__Taint, core__taint__descriptor);
    taint->key = key;
    taint->effect = "NoSchedule";
    REPEATED_ADD(arena, spec, taints, taint);
}

static void node_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    plain_prepare_create(arena, obj);
    taint_not_ready(arena, (Core__Node *)obj);
}

// ---- validation ---------------------------------------------------------------------------------
static const Core__NodeSpec *node_spec(const ProtobufCMessage *obj) {
    static const Core__NodeSpec empty = {.base.descriptor = &core__node_spec__descriptor};
    const Core__NodeSpec *spec = ((const Core__Node *)obj)->spec;
    return spec ? spec : &empty;
}

// Kubernetes tells taints under metadata.
static void check_taints(field_errors_t *e, const Core__NodeSpec *spec) {
    static const char *const effects[] = {"NoSchedule", "PreferNoSchedule", "NoExecute", NULL};
    const char **keys = ARENA_ARRAY(e->arena, const char *, spec->n_taints + 1);
    for (size_t i = 0; i < spec->n_taints; i++)
        keys[i] = arena_printf(e->arena, "%s:%s", or_empty(spec->taints[i]->key),
                               or_empty(spec->taints[i]->effect));
    names_t names = names_of(e->arena, keys, spec->n_taints, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < spec->n_taints; i++) {
        const Core__Taint *taint = spec->taints[i];
        const path_t *at = PATH_AT(PATH(PATH(ROOT, "metadata"), "taints"), i);
        check_rule(e, PATH(at, "key"), taint->key, rule_qualified_name);
        check_rule(e, PATH(at, "value"), taint->value, rule_label_value);
        check_enum(e, PATH(at, "effect"), taint->effect, effects);
        if (names_repeat(&names, i))
            field_duplicate_raw(
                e, path_text(e, at),
                arena_printf(e->arena,
                             "core.Taint{Key:%s, Value:%s, Effect:%s, TimeAdded:<nil>}: taints "
                             "must be unique by key and effect pair",
                             field_quoted(e, taint->key), field_quoted(e, taint->value),
                             field_quoted(e, taint->effect)));
    }
}

static void check_pod_ranges(field_errors_t *e, const Core__NodeSpec *spec) {
    const path_t *path = PATH(PATH(ROOT, "spec"), "podCIDRs");
    size_t counts[IP_V6 + 1] = {0};
    for (size_t i = 0; i < spec->n_podcidrs; i++) {
        ip_family_t family = cidr_family(spec->podcidrs[i]);
        if (family == IP_NONE) tell_invalid(e, PATH_AT(path, i), spec->podcidrs[i], TEXT_CIDR);
        check_ambiguous(e, PATH_AT(path, i), spec->podcidrs[i]);
        counts[family]++;
    }
    if (counts[IP_V4] > 1 || counts[IP_V6] > 1)
        tell_invalid_raw(e, path, "[]", "may specify no more than one CIDR for each IP family");
}

// Unlike in Kubernetes a second range may be added, so that a running cluster can get dual stack.
static bool keeps_ranges(const Core__NodeSpec *spec, const Core__NodeSpec *before) {
    if (spec->n_podcidrs < before->n_podcidrs) return false;
    for (size_t i = 0; i < before->n_podcidrs; i++)
        if (!streq(spec->podcidrs[i], before->podcidrs[i])) return false;
    return true;
}

static void check_addresses(field_errors_t *e, const path_t *path, const Core__NodeStatus *status) {
    size_t len = status ? status->n_addresses : 0;
    const char **keys = ARENA_ARRAY(e->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++)
        keys[i] = arena_printf(e->arena, "%s %s", or_empty(status->addresses[i]->type),
                               or_empty(status->addresses[i]->address));
    names_t names = names_of(e->arena, keys, len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++)
        if (names_repeat(&names, i))
            tell_duplicate(e, PATH_AT(path, i), status->addresses[i]->address);
}

static void check_node_update(field_errors_t *e, const ProtobufCMessage *obj,
                              const ProtobufCMessage *old) {
    const Core__NodeSpec *spec = node_spec(obj), *before = node_spec(old);
    const Core__NodeStatus *status = ((const Core__Node *)obj)->status;
    const path_t *path = PATH(ROOT, "spec");
    check_addresses(e, PATH(PATH(ROOT, "status"), "addresses"), status);
    if (!keeps_ranges(spec, before))
        tell_forbidden(e, PATH(path, "podCIDRs"),
                       "node updates may not change podCIDR except from \"\" to valid");
    if (!is_empty(before->providerid) && !streq(or_empty(spec->providerid), before->providerid))
        tell_forbidden(e, PATH(path, "providerID"),
                       "node updates may not change providerID except from \"\" to valid");
    if (!streq(or_empty(spec->externalid), or_empty(before->externalid)))
        tell_forbidden(is_empty(before->externalid) ? strict(e) : e, PATH(path, "externalID"),
                       "may not be updated");
}

static void check_amounts(field_errors_t *e, const char *field, const void *entries, size_t len) {
    const quantity_entry_t *const *at = entries;
    quantity_t q;
    for (size_t i = 0; i < len; i++)
        check_resource_amount(e, PATH(PATH(PATH(ROOT, "status"), field), or_empty(at[i]->key)),
                              at[i], &q);
}

static void node_warn(const ProtobufCMessage *obj, const ProtobufCMessage *old, warnings_t *w) {
    if (!is_empty(node_spec(obj)->externalid))
        warnings_add(w, "spec.externalID: this field is deprecated, and is unused by Kubernetes");
}

static void node_validate(const ProtobufCMessage *obj, const ProtobufCMessage *old,
                          field_errors_t *e) {
    check_meta(e, obj, old, false, rule_dns_subdomain);
    check_taints(e, node_spec(obj));
    const Core__NodeStatus *status = ((const Core__Node *)obj)->status;
    if (status) {
        check_amounts(strict(e), "capacity", status->capacity, status->n_capacity);
        check_amounts(strict(e), "allocatable", status->allocatable, status->n_allocatable);
    }
    check_pod_ranges(e, node_spec(obj));
    if (old) check_node_update(e, obj, old);
}

// ---- columns ------------------------------------------------------------------------------------
CELL(node_status, Core__Node) {
    const char *status = "Unknown";
    for (size_t i = 0; o->status && i < o->status->n_conditions; i++)
        if (streq(or_empty(o->status->conditions[i]->type), "Ready"))
            status =
                streq(or_empty(o->status->conditions[i]->status), "True") ? "Ready" : "NotReady";
    bool cordoned = o->spec && o->spec->unschedulable;
    return cordoned ? arena_printf(a, "%s,SchedulingDisabled", status) : status;
}

#define LABEL_ROLE_PREFIX "node-role.kubernetes.io/"
#define LABEL_ROLE        "kubernetes.io/role"

static const char *node_roles_text(arena_t *a, const Core__Node *node) {
    const Meta__ObjectMeta *meta = object_meta_read(&node->base);
    const char **roles = ARENA_ARRAY(a, const char *, meta->n_labels + 1);
    size_t len = 0, unique = 0;
    for (size_t i = 0; i < meta->n_labels; i++) {
        const char *key = or_empty(meta->labels[i]->key), *role = "";
        if (has_prefix(key, LABEL_ROLE_PREFIX)) role = key + strlen(LABEL_ROLE_PREFIX);
        if (streq(key, LABEL_ROLE)) role = or_empty(meta->labels[i]->value);
        if (*role) roles[len++] = role;
    }
    str_list_sort(roles, len);
    for (size_t i = 0; i < len; i++)
        if (!unique || !streq(roles[unique - 1], roles[i])) roles[unique++] = roles[i];
    return or_none(cell_joined(a, roles, unique));
}

CELL(node_roles, Core__Node) { return node_roles_text(a, o); }

static const char *node_address(const Core__Node *node, const char *type) {
    for (size_t i = 0; node->status && i < node->status->n_addresses; i++)
        if (streq(or_empty(node->status->addresses[i]->type), type))
            return or_none(node->status->addresses[i]->address);
    return "<none>";
}

static const Core__NodeSystemInfo *node_info(const Core__Node *node) {
    static const Core__NodeSystemInfo none = {.base.descriptor =
                                                  &core__node_system_info__descriptor};
    return node->status && node->status->nodeinfo ? node->status->nodeinfo : &none;
}

CELL(node_version, Core__Node) { return node_info(o)->kubeletversion; }
CELL(node_internal_ip, Core__Node) { return node_address(o, "InternalIP"); }
CELL(node_external_ip, Core__Node) { return node_address(o, "ExternalIP"); }
CELL(node_os, Core__Node) { return or_unknown(node_info(o)->osimage); }
CELL(node_kernel, Core__Node) { return or_unknown(node_info(o)->kernelversion); }
CELL(node_runtime, Core__Node) { return or_unknown(node_info(o)->containerruntimeversion); }

static const column_t node_columns[] = {
    COLUMN_NAME,
    {"Status", "Whether the node takes and runs pods.", 0, node_status},
    {"Roles", "The roles of the node.", 0, node_roles},
    COLUMN_AGE,
    {"Version", "The version of the node's agent.", 0, node_version},
    {"Internal-IP", "The node's address inside the cluster.", 1, node_internal_ip},
    {"External-IP", "The node's address from outside.", 1, node_external_ip},
    {"OS-Image", "The operating system.", 1, node_os},
    {"Kernel-Version", "The kernel's version.", 1, node_kernel},
    {"Container-Runtime", "The container runtime and its version.", 1, node_runtime},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void add_taints(page_t *page, const Core__NodeSpec *spec) {
    page_add(page, 0, "Taints:\t");
    if (!spec || !spec->n_taints) page_add(page, 0, "<none>\n");
    for (size_t i = 0; spec && i < spec->n_taints; i++) {
        const Core__Taint *t = spec->taints[i];
        page_add(page, 0, "%s%s%s%s:%s\n", i ? "\t" : "", or_empty(t->key),
                 is_empty(t->value) ? "" : "=", or_empty(t->value), or_empty(t->effect));
    }
}

static void add_conditions(page_t *page, const Core__NodeStatus *status) {
    if (!status->n_conditions) return;
    page_add(
        page, 0,
        "Conditions:\n  Type\tStatus\tLastHeartbeatTime\tLastTransitionTime\tReason\tMessage\n");
    page_add(page, 1, "----\t------\t-----------------\t------------------\t------\t-------\n");
    for (size_t i = 0; i < status->n_conditions; i++) {
        const Core__NodeCondition *c = status->conditions[i];
        page_add(page, 1, "%s \t%s \t%s \t%s \t%s \t%s\n", or_empty(c->type), or_empty(c->status),
                 page_time(page, time_wall_ms(c->lastheartbeattime)),
                 page_time(page, time_wall_ms(c->lasttransitiontime)), or_empty(c->reason),
                 or_empty(c->message));
    }
}

static void add_amounts(page_t *page, const char *title, const void *entries, size_t len) {
    quantity_entry_t *const *at = entries;
    if (len) page_add(page, 0, "%s:\n", title);
    for (size_t i = 0; i < len; i++)
        page_add(page, 1, "%s:\t%s\n", or_empty(at[i]->key),
                 at[i]->value ? or_empty(at[i]->value->string) : "0");
}

static void add_system(page_t *page, const Core__NodeSystemInfo *info) {
    static const Core__NodeSystemInfo none = {.base.descriptor =
                                                  &core__node_system_info__descriptor};
    if (!info) info = &none;
    page_add(page, 0, "System Info:\n");
    page_add(page, 1, "Machine ID:\t%s\n", or_empty(info->machineid));
    page_add(page, 1, "System UUID:\t%s\n", or_empty(info->systemuuid));
    page_add(page, 1, "Boot ID:\t%s\n", or_empty(info->bootid));
    page_add(page, 1, "Kernel Version:\t%s\n", or_empty(info->kernelversion));
    page_add(page, 1, "OS Image:\t%s\n", or_empty(info->osimage));
    page_add(page, 1, "Operating System:\t%s\n", or_empty(info->operatingsystem));
    page_add(page, 1, "Architecture:\t%s\n", or_empty(info->architecture));
    page_add(page, 1, "Container Runtime Version:\t%s\n", or_empty(info->containerruntimeversion));
    page_add(page, 1, "Kubelet Version:\t%s\n", or_empty(info->kubeletversion));
    page_add(page, 1, "Kube-Proxy Version:\t%s\n", or_empty(info->kubeproxyversion));
}

typedef struct {
    __int128 requests, limits;
} node_ask_t; // in nano units

static __int128 amount(const void *entries, size_t len, const char *resource) {
    const char *text = quantity_entry_find(entries, len, resource);
    quantity_t q;
    return text && quantity_parse(text, &q) == ERR_OK ? q.nano : 0;
}

static node_ask_t pod_asks(arena_t *arena, const Core__Pod *pod, const char *resource) {
    if (!pod->spec) return (node_ask_t){0};
    quantities_t requests = pod_requests(arena, pod->spec), limits = pod_limits(arena, pod->spec);
    const quantities_item_t *request = quantities_find(&requests, resource);
    const quantities_item_t *limit = quantities_find(&limits, resource);
    return (node_ask_t){.requests = request ? request->q.nano : 0,
                        .limits = limit ? limit->q.nano : 0};
}

enum { PERCENT = 100 };
#define NANO_PER_UNIT  ((__int128)1000 * 1000 * 1000)
#define NANO_PER_MILLI ((__int128)1000 * 1000)

// "250m (12%)", "64Mi (3%)": the canonical text, and how much of the node that is.
static const char *share(const page_t *page, __int128 nano, __int128 whole, bool binary) {
    long long percent = whole ? (long long)(nano * PERCENT / whole) : 0;
    const char *text;
    if (binary) {
        long long bytes = (long long)(nano / NANO_PER_UNIT);
        bool kilo = bytes % 1024 == 0 && bytes;
        text = kilo ? arena_printf(page->arena, "%lldKi", bytes / 1024)
                    : arena_printf(page->arena, "%lld", bytes);
    } else {
        text = arena_printf(page->arena, "%lldm", (long long)(nano / NANO_PER_MILLI));
    }
    return arena_printf(page->arena, "%s (%lld%%)", quantity_canonical(page->arena, text), percent);
}

static void add_pods(page_t *page, const Core__NodeStatus *status) {
    static const char *const resources[] = {"cpu", "memory", "ephemeral-storage"};
    const void *room =
        status->n_allocatable ? (const void *)status->allocatable : (const void *)status->capacity;
    size_t room_len = status->n_allocatable ? status->n_allocatable : status->n_capacity;
    __int128 cpu = amount(room, room_len, "cpu"), memory = amount(room, room_len, "memory");
    node_ask_t sums[LENGTH_OF(resources)] = {0};
    size_t count = 0;
    for (size_t i = 0; i < page->extra->pods_len; i++)
        count += !pod_has_ended(page->extra->pods[i]);
    page_add(page, 0, "Non-terminated Pods:\t(%zu in total)\n", count);
    page_add(page, 1,
             "Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory "
             "Limits\tAge\n");
    page_add(page, 1,
             "---------\t----\t\t------------\t----------\t---------------\t"
             "-------------\t---\n");
    for (size_t i = 0; i < page->extra->pods_len; i++) {
        const Core__Pod *pod = page->extra->pods[i];
        if (pod_has_ended(pod)) continue;
        const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
        node_ask_t c = pod_asks(page->arena, pod, "cpu"), m = pod_asks(page->arena, pod, "memory");
        page_add(page, 1, "%s\t%s\t\t%s\t%s\t%s\t%s\t%s\n", or_empty(meta->namespace_),
                 or_empty(meta->name), share(page, c.requests, cpu, false),
                 share(page, c.limits, cpu, false), share(page, m.requests, memory, true),
                 share(page, m.limits, memory, true),
                 page_since(page, time_wall_ms(meta->creationtimestamp)));
        for (size_t r = 0; r < LENGTH_OF(resources); r++) {
            node_ask_t one = pod_asks(page->arena, pod, resources[r]);
            sums[r].requests += one.requests;
            sums[r].limits += one.limits;
        }
    }
    page_add(page, 0,
             "Allocated resources:\n  (Total limits may be over 100 percent, i.e., "
             "overcommitted.)\n");
    page_add(page, 1, "Resource\tRequests\tLimits\n");
    page_add(page, 1, "--------\t--------\t------\n");
    for (size_t r = 0; r < LENGTH_OF(resources); r++) {
        __int128 whole = amount(room, room_len, resources[r]);
        page_add(page, 1, "%s\t%s\t%s\n", resources[r], share(page, sums[r].requests, whole, r > 0),
                 share(page, sums[r].limits, whole, r > 0));
    }
}

static void describe_node(page_t *page, const ProtobufCMessage *obj) {
    static const Core__NodeStatus no_status = {.base.descriptor = &core__node_status__descriptor};
    const Core__Node *node = (const Core__Node *)obj;
    const Core__NodeStatus *status = node->status ? node->status : &no_status;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    page_add(page, 0, "Name:\t%s\n", or_empty(meta->name));
    page_add(page, 0, "Roles:\t%s\n", node_roles_text(page->arena, node));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    page_add(page, 0, "CreationTimestamp:\t%s\n",
             page_time(page, time_wall_ms(meta->creationtimestamp)));
    add_taints(page, node->spec);
    page_add(page, 0, "Unschedulable:\t%s\n",
             node->spec && node->spec->unschedulable ? "true" : "false");
    add_conditions(page, status);
    page_add(page, 0, "Addresses:\n");
    for (size_t i = 0; i < status->n_addresses; i++)
        page_add(page, 1, "%s:\t%s\n", or_empty(status->addresses[i]->type),
                 or_empty(status->addresses[i]->address));
    add_amounts(page, "Capacity", status->capacity, status->n_capacity);
    add_amounts(page, "Allocatable", status->allocatable, status->n_allocatable);
    add_system(page, status->nodeinfo);
    const Core__NodeSpec *spec = node->spec;
    if (spec && !is_empty(spec->podcidr)) page_add(page, 0, "PodCIDR:\t%s\n", spec->podcidr);
    if (spec && spec->n_podcidrs)
        page_add(page, 0, "PodCIDRs:\t%s\n",
                 page_joined(page, spec->podcidrs, spec->n_podcidrs, ","));
    if (spec && !is_empty(spec->providerid))
        page_add(page, 0, "ProviderID:\t%s\n", spec->providerid);
    if (page->extra->pods) add_pods(page, status);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
static const subresource_t node_subresources[] = {
    {.name = "proxy", .verbs = PROXY_VERBS, .is_stream = true, .options = "NodeProxyOptions"},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};

const kind_t node_kind = {
    .group = "",
    .version = "v1",
    .name = "Node",
    .plural = "nodes",
    .singular = "node",
    .short_names = "no",
    .verbs = ALL_VERBS,
    .strategy = WITH_STATUS | STRATEGY_NAMED_BY_NODE,
    .type = &core__node__descriptor,
    .list_type = &core__node_list__descriptor,
    .storage_prefix = "nodes",
    .subresources = node_subresources,
    .defaults = node_defaults,
    .prepare_create = node_prepare_create,
    .prepare_update = keep_status,
    .prepare_status = keep_spec,
    .selectable_fields = "spec.unschedulable",
    .columns = node_columns,
    .validate = node_validate,
    .warn = node_warn,
    .validate_status = node_validate,
    .describe = describe_node,
};
