// pod - Pod; its defaults and its validation fill files of their own.
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/kinds/podspec/label_keys.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/repeated.h"

// ---- preparation and deletion -------------------------------------------------------------------
// Sets the defaults of the admission plugins ServiceAccount and Priority that need no other object.
static void pod_admit_create(arena_t *arena, Core__Pod *pod) {
    Core__PodSpec *spec = pod->spec;
    spec->serviceaccount = spec->serviceaccountname;
    if (is_empty(spec->priorityclassname)) {
        FILL_PTR(spec, priority, 0);
        FILL_STR(spec->preemptionpolicy, "PreemptLowerPriority");
    }
}

static void add_gated_condition(arena_t *arena, Core__Pod *pod) {
    Core__PodCondition *gated = MSG_NEW(arena, Core__PodCondition, core__pod_condition__descriptor);
    gated->type = "PodScheduled";
    gated->status = "False";
    gated->reason = "SchedulingGated";
    gated->message = "Scheduling is blocked due to non-empty scheduling gates";
    gated->lasttransitiontime = pod->metadata->creationtimestamp;
    pod->status->conditions = ARENA_ARRAY(arena, Core__PodCondition *, 1);
    pod->status->conditions[pod->status->n_conditions++] = gated;
}

static void pod_prepare_create(arena_t *arena, ProtobufCMessage *obj) {
    Core__Pod *pod = (Core__Pod *)obj;
    workload_prepare_create(arena, obj);
    FILL_MSG(arena, pod->spec, Core__PodSpec, core__pod_spec__descriptor);
    pod_admit_create(arena, pod);
    pod_copy_apparmor_annotations(arena, pod);
    label_keys_merge(arena, pod->spec, obj);
    pod->status->phase = "Pending";
    pod->status->qosclass = pod_qos_class(pod->spec);
    if (pod->spec->n_schedulinggates) add_gated_condition(arena, pod);
}

// An earlier release stored spec.resources without defaults, and an update must not add them.
static void keep_stored_resources(arena_t *arena, Core__PodSpec *spec,
                                  const Core__PodSpec *stored) {
    if (spec->resources && stored && stored->resources &&
        msg_equal(&spec->resources->base, &pod_level_defaulted(arena, stored)->base))
        spec->resources = stored->resources;
}

static void pod_prepare_update(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Core__Pod *pod = (Core__Pod *)obj;
    FILL_MSG(arena, pod->spec, Core__PodSpec, core__pod_spec__descriptor);
    keep_stored_resources(arena, pod->spec, ((const Core__Pod *)old)->spec);
    label_keys_keep(arena, pod->spec, (const Core__Pod *)old);
    workload_prepare_update(arena, obj, old);
}

// A pod that runs nowhere, or no more, is given no time. Less than none means one second.
static int64_t pod_grace_s(const ProtobufCMessage *obj, const int64_t *asked_s) {
    enum { GRACE_DEFAULT_S = 30 };
    const Core__Pod *pod = (const Core__Pod *)obj;
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    if (!pod->spec || is_empty(pod->spec->nodename)) return 0;
    if (streq(phase, "Succeeded") || streq(phase, "Failed")) return 0;
    int64_t grace_s = GRACE_DEFAULT_S;
    if (asked_s)
        grace_s = *asked_s;
    else if (pod->spec->has_terminationgraceperiodseconds)
        grace_s = pod->spec->terminationgraceperiodseconds;
    return grace_s < 0 ? 1 : grace_s;
}

static void pod_prepare_status(arena_t *arena, ProtobufCMessage *obj, const ProtobufCMessage *old) {
    Core__Pod *pod = (Core__Pod *)obj;
    const Core__Pod *before = (const Core__Pod *)old;
    keep_spec(arena, obj, old);
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    const Meta__ObjectMeta *meta_before = object_meta_read(old);
    meta->ownerreferences = meta_before->ownerreferences;
    meta->n_ownerreferences = meta_before->n_ownerreferences;
    meta->deletiontimestamp = meta_before->deletiontimestamp;
    FILL_MSG(arena, pod->status, Core__PodStatus, core__pod_status__descriptor);
    if (is_empty(pod->status->qosclass) && before->status)
        pod->status->qosclass = before->status->qosclass;
}

// ---- columns ------------------------------------------------------------------------------------
CELL(pod_ready, Core__Pod) {
    pod_summary_t sum = pod_summary(a, o);
    return arena_printf(a, "%d/%d", sum.ready, sum.total);
}

CELL(pod_status, Core__Pod) { return pod_summary(a, o).status; }

CELL(pod_restarts, Core__Pod) {
    pod_summary_t sum = pod_summary(a, o);
    if (!sum.restarts || !sum.last_restart_wall_ms) return cell_number(a, sum.restarts);
    return arena_printf(a, "%d (%s ago)", sum.restarts,
                        cell_since(a, sum.last_restart_wall_ms, now_ms));
}

CELL(pod_ip, Core__Pod) {
    if (o->status && o->status->n_podips) return or_none(o->status->podips[0]->ip);
    return o->status ? or_none(o->status->podip) : "<none>";
}

CELL(pod_node, Core__Pod) { return or_none(o->spec ? o->spec->nodename : NULL); }
CELL(pod_nominated, Core__Pod) { return or_none(o->status ? o->status->nominatednodename : NULL); }

CELL(pod_gates, Core__Pod) {
    if (!o->spec || !o->spec->n_readinessgates) return "<none>";
    int open = 0;
    Core__PodCondition **all = o->status ? o->status->conditions : NULL;
    names_t types = NAMES(a, all, all ? o->status->n_conditions : 0, Core__PodCondition, type);
    for (size_t i = 0; all && i < o->spec->n_readinessgates; i++) {
        size_t at = names_find(&types, o->spec->readinessgates[i]->conditiontype);
        open += at != SIZE_MAX && streq(or_empty(all[at]->status), "True");
    }
    return arena_printf(a, "%d/%zu", open, o->spec->n_readinessgates);
}

static const column_t pod_columns[] = {
    COLUMN_NAME,
    {"Ready", "The aggregate readiness state of this pod for accepting traffic.", 0, pod_ready},
    {"Status", "The aggregate status of the containers in this pod.", 0, pod_status},
    {"Restarts", "The number of times the containers in this pod have been restarted.", 0,
     pod_restarts},
    COLUMN_AGE,
    {"IP", "The pod's address.", 1, pod_ip},
    {"Node", "The node that the pod is bound to.", 1, pod_node},
    {"Nominated Node", "The node that preemption makes room on.", 1, pod_nominated},
    {"Readiness Gates", "Extra conditions that the pod must meet to be ready.", 1, pod_gates},
    COLUMNS_END,
};

// ---- description --------------------------------------------------------------------------------
static void add_conditions(page_t *page, const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    if (spec->n_readinessgates) page_add(page, 0, "Readiness Gates:\n  Type\tStatus\n");
    for (size_t i = 0; i < spec->n_readinessgates; i++) {
        const char *type = or_empty(spec->readinessgates[i]->conditiontype);
        const Core__PodCondition *c = pod_condition(pod, type);
        page_add(page, 1, "%s \t%s \n", type, c ? or_empty(c->status) : "<none>");
    }
    if (!pod->status->n_conditions) return;
    page_add(page, 0, "Conditions:\n  Type\tStatus\n");
    for (size_t i = 0; i < pod->status->n_conditions; i++)
        page_add(page, 1, "%s \t%s \n", or_empty(pod->status->conditions[i]->type),
                 or_empty(pod->status->conditions[i]->status));
}

static void add_place(page_t *page, const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    if (spec->has_priority) page_add(page, 0, "Priority:\t%d\n", spec->priority);
    if (!is_empty(spec->priorityclassname))
        page_add(page, 0, "Priority Class Name:\t%s\n", spec->priorityclassname);
    if (!is_empty(spec->runtimeclassname))
        page_add(page, 0, "Runtime Class Name:\t%s\n", spec->runtimeclassname);
    if (!is_empty(spec->serviceaccountname))
        page_add(page, 0, "Service Account:\t%s\n", spec->serviceaccountname);
    if (is_empty(spec->nodename))
        page_add(page, 0, "Node:\t<none>\n");
    else
        page_add(page, 0, "Node:\t%s/%s\n", spec->nodename, or_empty(pod->status->hostip));
    if (pod->status->starttime)
        page_add(page, 0, "Start Time:\t%s\n",
                 page_time(page, time_wall_ms(pod->status->starttime)));
}

static void add_state(page_t *page, const Core__Pod *pod) {
    const Meta__ObjectMeta *meta = object_meta_read(&pod->base);
    const Core__PodStatus *status = pod->status;
    if (meta->deletiontimestamp && !pod_has_ended(pod)) {
        page_add(page, 0, "Status:\tTerminating (lasts %s)\n",
                 page_since(page, time_wall_ms(meta->deletiontimestamp)));
        page_add(page, 0, "Termination Grace Period:\t%llds\n",
                 (long long)meta->deletiongraceperiodseconds);
    } else {
        page_add(page, 0, "Status:\t%s\n", or_empty(status->phase));
    }
    if (!is_empty(status->reason)) page_add(page, 0, "Reason:\t%s\n", status->reason);
    if (!is_empty(status->message)) page_add(page, 0, "Message:\t%s\n", status->message);
    page_add(page, 0, "IP:\t%s\n", or_empty(status->podip));
    page_add(page, 0, "IPs:%s\n", status->n_podips ? "" : "\t<none>");
    for (size_t i = 0; i < status->n_podips; i++)
        page_add(page, 1, "IP:\t%s\n", or_empty(status->podips[i]->ip));
    const Meta__OwnerReference *owner = object_controller(&pod->base);
    if (owner)
        page_add(page, 0, "Controlled By:\t%s/%s\n", or_empty(owner->kind), or_empty(owner->name));
    if (!is_empty(status->nominatednodename))
        page_add(page, 0, "NominatedNodeName:\t%s\n", status->nominatednodename);
}

static void describe_pod(page_t *page, const ProtobufCMessage *obj) {
    static const Core__PodSpec no_spec = {.base.descriptor = &core__pod_spec__descriptor};
    static const Core__PodStatus no_status = {.base.descriptor = &core__pod_status__descriptor};
    Core__Pod whole = *(const Core__Pod *)obj;
    if (!whole.spec) whole.spec = (Core__PodSpec *)&no_spec;
    if (!whole.status) whole.status = (Core__PodStatus *)&no_status;
    const Core__Pod *pod = &whole;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const Core__PodSpec *spec = pod->spec;
    const Core__PodStatus *status = pod->status;
    page_head(page, obj);
    add_place(page, pod);
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_annotations(page, "Annotations", meta);
    add_state(page, pod);
    if (spec->resources) {
        page_add(page, 0, "Resources:\n");
        page_resources(page, 1, spec->resources);
    }
    if (spec->n_initcontainers)
        page_containers(page, "Init Containers", spec->initcontainers, spec->n_initcontainers,
                        status->initcontainerstatuses, status->n_initcontainerstatuses, pod, "");
    page_containers(page, "Containers", spec->containers, spec->n_containers,
                    status->containerstatuses, status->n_containerstatuses, pod, "");
    add_conditions(page, pod);
    page_volumes(page, spec->volumes, spec->n_volumes, "");
    page_add(page, 0, "QoS Class:\t%s\n",
             is_empty(status->qosclass) ? pod_qos_class(spec) : status->qosclass);
    page_labels(page, "Node-Selectors", spec->nodeselector, spec->n_nodeselector);
    page_tolerations(page, "Tolerations", spec->tolerations, spec->n_tolerations);
    page_events(page);
}

// ---- the row ------------------------------------------------------------------------------------
static const subresource_t pod_subresources[] = {
    {.name = "attach", .verbs = "create get", .is_stream = true, .options = "PodAttachOptions"},
    {.name = "binding", .verbs = "create", .body = &binding_kind},
    {.name = "ephemeralcontainers",
     .verbs = STATUS_VERBS,
     .prepare = ephemeral_prepare,
     .validate = ephemeral_validate},
    {.name = "eviction", .verbs = "create", .body = &eviction_kind},
    {.name = "exec", .verbs = "create get", .is_stream = true, .options = "PodExecOptions"},
    {.name = "log", .verbs = "get", .is_stream = true},
    {.name = "portforward",
     .verbs = "create get",
     .is_stream = true,
     .options = "PodPortForwardOptions"},
    {.name = "proxy", .verbs = PROXY_VERBS, .is_stream = true, .options = "PodProxyOptions"},
    {.name = "resize",
     .verbs = STATUS_VERBS,
     .prepare = resize_prepare,
     .validate = resize_validate},
    {.name = "status", .verbs = STATUS_VERBS},
    {0},
};

const kind_t pod_kind = {
    .group = "",
    .version = "v1",
    .name = "Pod",
    .plural = "pods",
    .singular = "pod",
    .short_names = "po",
    .categories = "all",
    .verbs = ALL_VERBS,
    .namespaced = true,
    .strategy = WORKLOAD | STRATEGY_GRACEFUL_DELETE | STRATEGY_RETURNS_DELETED,
    .type = &core__pod__descriptor,
    .list_type = &core__pod_list__descriptor,
    .storage_prefix = "pods",
    .subresources = pod_subresources,
    .indexed_field = ".spec.nodeName",
    .grace_s = pod_grace_s,
    .defaults = pod_defaults,
    .prepare_create = pod_prepare_create,
    .prepare_update = pod_prepare_update,
    .prepare_status = pod_prepare_status,
    .selectable_fields = "spec.nodeName spec.restartPolicy spec.schedulerName "
                         "spec.host=spec.nodeName "
                         "spec.serviceAccountName spec.hostNetwork status.phase "
                         "status.podIP status.podIPs status.nominatedNodeName",
    .columns = pod_columns,
    .validate = pod_validate,
    .warn = pod_warn,
    .validate_status = pod_validate_status,
    .describe = describe_pod,
};
