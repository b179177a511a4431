// disruption - keeps the status of PodDisruptionBudgets, by which evictions are allowed. A key is
// "ns/name" of a budget.
#include "actors/controllers/common/may_select.h"
#include "actors/controllers/rows.h"
#include "actors/controllers/scaling/disruption_plan.h"
#include "runtime/api/check.h"
#include "runtime/base/text.h"

enum { BUDGETS, PODS };
static const follow_t follows[] = {
    [BUDGETS] = {"policy", "v1", "PodDisruptionBudget", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    {0},
};

// ---- what touches a budget ----------------------------------------------------------------------
static bool is_alike(const record_t *was, const record_t *is) {
    const Meta__ObjectMeta *a = object_meta_read(was->object), *b = object_meta_read(is->object);
    return streq(was->uid, is->uid) && !a->deletiontimestamp == !b->deletiontimestamp &&
           pod_is_ready(RECORD_AS(Core__Pod, was)) == pod_is_ready(RECORD_AS(Core__Pod, is)) &&
           object_labels_equal(a, b) && object_owners_equal(a, b);
}

static void touch_budgets(controller_t *c, const record_t *pod) {
    records_t budgets = controller_by(c, BUDGETS, index_by_namespace, pod->namespace_);
    CLEANUP(arena_done) arena_t scratch = {0};
    for (size_t i = 0; i < budgets.len; i++) {
        const Policy__PodDisruptionBudgetSpec *spec =
            RECORD_AS(Policy__PodDisruptionBudget, budgets.at[i])->spec;
        if (spec && may_select(&scratch, spec->selector, pod->object))
            controller_touch_record(c, budgets.at[i]);
    }
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && is_alike(was, is)) return;
    if (was) touch_budgets(arg, was);
    if (is) touch_budgets(arg, is);
}

// The pod must not count as healthy after it has ended.
static void on_set_aside_pod(void *arg, const record_t *was, const record_t *is) {
    controller_touch_namespace(arg, BUDGETS, is->namespace_);
}

static void start(controller_t *c) {
    controller_touch_each(c, BUDGETS);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
    informer_subscribe_to_set_aside(controller_cache(c, PODS), on_set_aside_pod, c);
}

// ---- custom owners ------------------------------------------------------------------------------
// The cache has only their metadata, so each generation is read from the API server.
enum { READS_MAX = 16 }; // in one sync
enum { REREAD_MS = 10 * 1000 };

typedef struct {
    map_t scales; // scale_key -> int64_t in `arena`; -1: no answer has it
    arena_t arena;
    size_t reads;     // begun by this sync
    bool lacks_scale; // this sync misses a custom owner or its number
} disruption_memory_t;

static void forget(void *memory) {
    disruption_memory_t *m = memory;
    map_done(&m->scales);
    arena_done(&m->arena);
    *m = (disruption_memory_t){0};
}

static const char *scale_key(controller_t *c, const ProtobufCMessage *owner) {
    const Meta__ObjectMeta *meta = object_meta_read(owner);
    return arena_printf(controller_arena(c), "%s/%lld", or_empty(meta->uid),
                        (long long)meta->generation);
}

static void keep_scale(disruption_memory_t *m, const char *key, int64_t scale) {
    map_put(&m->scales, key, arena_dup(&m->arena, &scale, sizeof scale));
}

// Returns -1 if the number is not known yet, and begins to read it.
static int64_t fetch_scale(controller_t *c, disruption_memory_t *m, const kind_t *kind,
                           const record_t *owner) {
    const char *key = scale_key(c, owner->object);
    const int64_t *known = map_get(&m->scales, key);
    if (known) return *known;
    if (m->reads == READS_MAX) return -1;
    m->reads++;
    keep_scale(m, key, -1);
    controller_list(c, kind, owner->namespace_, NULL,
                    arena_printf(controller_arena(c), "metadata.name=%s", owner->name));
    return -1;
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    if (w->verb != WRITE_LIST) return;
    controller_touch(c, w->key);
    const Api__ListReply *list = (const Api__ListReply *)obj;
    if (failure || !list->n_items) return;
    const ProtobufCMessage *owner =
        msg_unpack_own(controller_arena(c), w->kind->type,
                       (bytes_t){list->items[0].data, list->items[0].len});
    int64_t scale;
    if (owner && msg_int_at(owner, w->kind->scale->spec_replicas, &scale) && scale <= INT32_MAX)
        keep_scale(controller_memory(c, w->key), scale_key(c, owner), scale);
}

// ---- sync ---------------------------------------------------------------------------------------
static const record_t *owner_of(controller_t *c, const record_t *r, const kind_t **ret_kind) {
    const Meta__OwnerReference *ref = object_controller(r->object);
    *ret_kind = NULL;
    if (!ref) return NULL;
    const kind_t *kind =
        scheme_by_reference(controller_scheme(c), or_empty(ref->apiversion), or_empty(ref->kind));
    informer_t *informer = kind ? controller_informer_of(c, kind_stored(kind)) : NULL;
    const record_t *owner =
        informer ? informer_get(informer, r->namespace_, or_empty(ref->name)) : NULL;
    *ret_kind = kind && kind_stored(kind)->scale ? kind_stored(kind) : kind;
    return owner && streq(owner->uid, or_empty(ref->uid)) ? owner : NULL;
}

// The workload behind a pod, and how many pods it wants: of a ReplicaSet its Deployment's number.
// `m` is NULL if the budget does not depend on that number.
static budget_pod_t with_owner(controller_t *c, disruption_memory_t *m, const record_t *pod) {
    budget_pod_t one = {.pod = RECORD_AS(Core__Pod, pod), .scale = -1};
    const Meta__OwnerReference *ref = object_controller(pod->object);
    if (!ref) return one;
    one.owner_uid = or_empty(ref->uid);
    const kind_t *kind, *above_kind;
    const record_t *owner = owner_of(c, pod, &kind);
    if (!kind || (kind_is_custom(kind) && kind->scale)) {
        if (kind && owner && m) one.scale = fetch_scale(c, m, kind, owner);
        if (m) m->lacks_scale |= one.scale < 0;
        return one;
    }
    if (!owner) return one;
    const record_t *above =
        owner_is(ref, "apps", "ReplicaSet") ? owner_of(c, owner, &above_kind) : NULL;
    if (above && above_kind == &deployment_kind) {
        owner = above;
        kind = above_kind;
    }
    int64_t replicas = 0;
    one.owner_uid = owner->uid;
    if (kind->scale && msg_int_at(owner->object, kind->scale->spec_replicas, &replicas))
        one.scale = replicas;
    return one;
}

// As Go prints it.
static const char *selector_in_go(arena_t *arena, const Meta__LabelSelector *selector) {
    text_t out = {.arena = arena};
    if (!selector) return "nil";
    text_add(&out, "&LabelSelector{MatchLabels:map[string]string{");
    for (size_t i = 0; i < selector->n_matchlabels; i++)
        text_addf(&out, "%s: %s,", selector->matchlabels[i]->key,
                  or_empty(selector->matchlabels[i]->value));
    text_add(&out, "},MatchExpressions:[]LabelSelectorRequirement{");
    for (size_t i = 0; i < selector->n_matchexpressions; i++) {
        const Meta__LabelSelectorRequirement *r = selector->matchexpressions[i];
        text_addf(&out, "LabelSelectorRequirement{Key:%s,Operator:%s,Values:[", or_empty(r->key),
                  or_empty(r->operator_));
        for (size_t k = 0; k < r->n_values; k++)
            text_addf(&out, "%s%s", k ? " " : "", r->values[k]);
        text_add(&out, "],},");
    }
    text_add(&out, "},}");
    return text_str(&out);
}

static void tell(controller_t *c, const ProtobufCMessage *budget, const disruption_view_t *view,
                 const disruption_plan_t *plan) {
    const kind_t *kind = controller_kind(c, BUDGETS);
    if (!view->pods_len)
        controller_event(c, kind, budget, "Normal", "NoPods", "No matching pods found");
    if (plan->failure)
        controller_event(c, kind, budget, "Warning", "CalculateExpectedPodCountFailed",
                         "Failed to calculate the number of expected pods: %s", plan->failure);
    if (plan->has_unmanaged)
        controller_event(
            c, kind, budget, "Warning", "UnmanagedPods",
            "Pods selected by this PodDisruptionBudget (selector: %s) were found to be "
            "unmanaged. As a result, the status of the PDB cannot be calculated "
            "correctly, which may result in undefined behavior. To account for these "
            "pods please set \".spec.minAvailable\" field of the PDB to an integer "
            "value.",
            selector_in_go(controller_arena(c), view->budget->spec->selector));
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, BUDGETS), key);
    if (!r || !RECORD_AS(Policy__PodDisruptionBudget, r)->spec) {
        controller_forget(c, key);
        return;
    }
    arena_t *arena = controller_arena(c);
    records_t all = controller_by(c, PODS, index_by_namespace, r->namespace_);
    budget_pod_t *pods = ARENA_ARRAY(arena, budget_pod_t, all.len + 1);
    disruption_view_t view = {.budget = RECORD_AS(Policy__PodDisruptionBudget, r),
                              .pods = pods,
                              .now_wall_ms = actor_wall_ms(controller_actor(c))};
    const selector_t *selector = budget_selector(arena, view.budget);
    const Policy__PodDisruptionBudgetSpec *spec = view.budget->spec;
    bool is_relative =
        spec->maxunavailable || (spec->minavailable && intstr_is_str(spec->minavailable));
    disruption_memory_t *m = controller_memory(c, key);
    m->reads = 0;
    m->lacks_scale = false;
    for (size_t i = 0; selector && i < all.len; i++)
        if (selector_matches(selector, all.at[i]->object))
            pods[view.pods_len++] = with_owner(c, is_relative ? m : NULL, all.at[i]);
    if (m->reads) return; // the outcomes touch the key
    if (m->lacks_scale) controller_touch_after(c, key, REREAD_MS);
    if (m->lacks_scale || m->scales.len > 2 * view.pods_len) forget(m); // failed or outdated reads
    disruption_plan_t plan;
    disruption_plan(&view, arena, &plan);
    tell(c, r->object, &view, &plan);
    if (plan.status) controller_write_status(c, BUDGETS, r->object, &plan.status->base);
    if (plan.again_in_ms < INT64_MAX) controller_touch_after(c, key, plan.again_in_ms);
}

static void close_budget(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, BUDGETS), key);
    const Policy__PodDisruptionBudgetStatus *status =
        r ? RECORD_AS(Policy__PodDisruptionBudget, r)->status : NULL;
    if (status && (status->disruptionsallowed || status->currenthealthy))
        controller_patch(c, controller_kind(c, BUDGETS), r->namespace_, r->name, "status",
                         "{\"status\":{\"disruptionsAllowed\":0,\"currentHealthy\":0}}", 0);
}

const controller_def_t disruption_controller = {
    .name = "controllermanager",
    .rest_ms = CONTROLLER_REST_MS,
    .follows = follows,
    .memory_size = sizeof(disruption_memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .close = close_budget,
    .outcome = outcome,
};
