// autoscaler - performs autoscaler_plan, every 15 seconds for each HorizontalPodAutoscaler. A key
// is "ns/name" of one.
//
//     sync: ask for the metrics ──► outcome: keep the answer ──► sync: plan, scale, write the
//     status
//
// The cache has only the metadata of custom objects. A target of such a kind is read before each
// metric and after the last, because a user may scale it while a slow metric is awaited.
#include "actors/controllers/rows.h"
#include "actors/controllers/scaling/autoscaler_plan.h"
#include "runtime/api/selector.h"
#include "runtime/format/json_writer.h"
#include "troupe/webhook.pb-c.h"

enum { AUTOSCALERS, PODS };
static const follow_t follows[] = {
    [AUTOSCALERS] = {"autoscaling", "v2", "HorizontalPodAutoscaler", {index_by_namespace}},
    [PODS] = {"", "v1", "Pod", {index_by_namespace}},
    {0},
};

enum { PERIOD_MS = 15 * 1000 };

// ---- what is remembered of an autoscaler --------------------------------------------------------
typedef struct {
    autoscaler_past_t past;
    const selector_t *selector; // the target's at the last sync, in selector_arena; NULL: none
    arena_t selector_arena;
    blob_t *target; // the answer about a custom object: a packed ListReply; NULL: none
    blob_t *usage;  // the answer about its pods: a packed ListReply; NULL: none
    char *no_usage; // or why there is none
    map_t served;   // path of a metric -> its metric_values_t, in served_arena
    arena_t served_arena;
    size_t asked;  // index of the metric that was asked for last
    char *rescale; // the scale that is being written
    char *refusal; // why it was refused
} autoscaler_memory_t;

static void forget_answers(autoscaler_memory_t *m) {
    blob_unref(&m->target);
    blob_unref(&m->usage);
    free(x_steal(&m->no_usage));
    map_done(&m->served);
    m->served = (map_t){0};
    arena_done(&m->served_arena);
    m->served_arena = (arena_t){0};
    m->asked = 0;
}

static void forget_rescale(autoscaler_memory_t *m) {
    free(x_steal(&m->rescale));
    free(x_steal(&m->refusal));
}

static void forget(void *memory) {
    autoscaler_memory_t *m = memory;
    autoscaler_past_done(&m->past);
    arena_done(&m->selector_arena);
    forget_answers(m);
    forget_rescale(m);
}

// ---- what changes -------------------------------------------------------------------------------
// A status that was written is no reason to look again.
static void on_autoscaler(void *arg, const record_t *was, const record_t *is) {
    bool is_same = was && is && streq(was->uid, is->uid) &&
                   msg_equal(&RECORD_AS(AutoscalingV2__HorizontalPodAutoscaler, was)->spec->base,
                             &RECORD_AS(AutoscalingV2__HorizontalPodAutoscaler, is)->spec->base);
    if (!is_same) controller_touch_record(arg, is ? is : was);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, AUTOSCALERS), on_autoscaler, c);
}

// ---- the target ---------------------------------------------------------------------------------
typedef struct {
    const kind_t *kind;
    const ProtobufCMessage *object; // NULL: `why` says why there is none
    const char *why;                // NULL, too: it has been asked for
} autoscaler_target_t;

// The only object of a list; NULL: none.
static const ProtobufCMessage *only_object(arena_t *arena, const blob_t *answer,
                                           const kind_t *kind) {
    const Api__ListReply *list =
        msg_unpack_own(arena, &api__list_reply__descriptor, blob_bytes(answer));
    if (!list || !list->n_items) return NULL;
    return msg_unpack_own(arena, kind->type, (bytes_t){list->items[0].data, list->items[0].len});
}

static autoscaler_target_t target_of(controller_t *c, const record_t *hpa,
                                     const autoscaler_memory_t *m) {
    arena_t *arena = controller_arena(c);
    const AutoscalingV2__CrossVersionObjectReference *ref =
        RECORD_AS(AutoscalingV2__HorizontalPodAutoscaler, hpa)->spec->scaletargetref;
    const char *version = or_empty(ref->apiversion), *name = or_empty(ref->name);
    const kind_t *kind = scheme_by_reference(controller_scheme(c), version, or_empty(ref->kind));
    // Each version of a custom kind may have its own scale, or none.
    if (kind && !(kind_is_custom(kind) && kind->scale)) kind = kind_stored(kind);
    if (!kind || !kind->scale)
        return (autoscaler_target_t){
            .why = arena_printf(arena, "no matches for kind \"%s\" in group \"%.*s\"",
                                or_empty(ref->kind), (int)strcspn(version, "/"), version)};
    autoscaler_target_t target = {.kind = kind};
    if (kind_is_custom(target.kind) && !m->target) {
        controller_list(c, target.kind, hpa->namespace_, NULL,
                        arena_printf(arena, "metadata.name=%s", name));
        return target;
    }
    informer_t *informer = controller_informer_of(c, target.kind);
    const record_t *r = informer ? informer_get(informer, hpa->namespace_, name) : NULL;
    target.object = kind_is_custom(target.kind) ? only_object(arena, m->target, target.kind)
                    : r                         ? r->object
                                                : NULL;
    if (!target.object)
        target.why = arena_printf(arena, "%s \"%s\" not found",
                                  kind_qualified_plural(arena, target.kind), name);
    return target;
}

static int32_t replicas_at(const autoscaler_target_t *target, const char *path) {
    int64_t replicas = 0;
    msg_int_at(target->object, path, &replicas);
    return (int32_t)replicas;
}

static const char *selector_of(controller_t *c, const autoscaler_target_t *target) {
    const char *path = target->kind->scale->label_selector;
    return path ? or_empty(selector_text_at(controller_arena(c), target->object, path)) : "";
}

static void set_replicas(controller_t *c, const autoscaler_target_t *target, int32_t replicas) {
    const Meta__ObjectMeta *meta = object_meta_read(target->object);
    controller_patch(c, target->kind, meta->namespace_, meta->name, "scale",
                     json_printf(controller_arena(c), "{'spec':{'replicas':%d}}", replicas), 0);
}

// ---- its pods -----------------------------------------------------------------------------------
typedef struct {
    const MetricsV1beta1__PodMetrics **at;
    size_t len;
} usages_t;

static usages_t usages_read(controller_t *c, const blob_t *answer) {
    arena_t *arena = controller_arena(c);
    const Api__ListReply *list =
        answer ? msg_unpack_own(arena, &api__list_reply__descriptor, blob_bytes(answer)) : NULL;
    if (!list) return (usages_t){0};
    usages_t all = {.at =
                        ARENA_ARRAY(arena, const MetricsV1beta1__PodMetrics *, list->n_items + 1)};
    for (size_t i = 0; i < list->n_items; i++) {
        const MetricsV1beta1__PodMetrics *one =
            msg_unpack_own(arena, &metrics_v1beta1__pod_metrics__descriptor,
                           (bytes_t){list->items[i].data, list->items[i].len});
        if (one && one->metadata) all.at[all.len++] = one;
    }
    return all;
}

static const MetricsV1beta1__PodMetrics *usage_of(const usages_t *all, const char *pod) {
    for (size_t i = 0; i < all->len; i++)
        if (streq(or_empty(all->at[i]->metadata->name), pod)) return all->at[i];
    return NULL;
}

static void gather_pods(controller_t *c, const record_t *hpa, const char *selector,
                        const usages_t *usages, load_view_t *ret_load) {
    arena_t *arena = controller_arena(c);
    const selector_t *labels;
    why_t why;
    if (selector_parse(arena, selector, &labels, &why)) return;
    records_t all = controller_by(c, PODS, index_by_namespace, hpa->namespace_);
    load_pod_t *pods = ARENA_ARRAY(arena, load_pod_t, all.len + 1);
    for (size_t i = 0; i < all.len; i++)
        if (selector_matches(labels, all.at[i]->object))
            pods[ret_load->pods_len++] =
                (load_pod_t){RECORD_AS(Core__Pod, all.at[i]), usage_of(usages, all.at[i]->name)};
    ret_load->pods = pods;
}

// ---- other autoscalers of these pods -------------------------------------------------------------
static void remember_selector(autoscaler_memory_t *m, const char *selector) {
    why_t why;
    arena_done(&m->selector_arena);
    m->selector_arena = (arena_t){0};
    if (is_empty(selector) ||
        selector_parse(&m->selector_arena, arena_strdup(&m->selector_arena, selector), &m->selector,
                       &why))
        m->selector = NULL;
}

static bool selects_any(const selector_t *selector, const load_view_t *load) {
    for (size_t i = 0; selector && i < load->pods_len; i++)
        if (selector_matches(selector, &load->pods[i].pod->base)) return true;
    return false;
}

// Two of them would undo each other's changes, so neither acts. Returns NULL if there is only one.
static const char *find_ambiguity(controller_t *c, const record_t *hpa, const char *selector,
                                  const load_view_t *load) {
    const records_t all = controller_by(c, AUTOSCALERS, index_by_namespace, hpa->namespace_);
    for (size_t i = 0; i < all.len; i++) {
        const autoscaler_memory_t *other = controller_memory(c, all.at[i]->key);
        if (!streq(all.at[i]->key, hpa->key) && selects_any(other->selector, load))
            return arena_printf(controller_arena(c),
                                "pods by selector %s are controlled by multiple HPAs: [%s %s]",
                                selector, hpa->key, all.at[i]->key);
    }
    return NULL;
}

// ---- sync ---------------------------------------------------------------------------------------
static void perform(controller_t *c, const record_t *r, const autoscaler_plan_t *plan) {
    if (plan->status) controller_write_status(c, AUTOSCALERS, r->object, &plan->status->base);
    for (size_t i = 0; i < plan->events_len; i++)
        controller_event(c, controller_kind(c, AUTOSCALERS), r->object, plan->events[i].type,
                         plan->events[i].reason, "%s", plan->events[i].message);
}

// What was measured, and why nothing was.
static void use_answer(controller_t *c, const record_t *r, const char *selector,
                       autoscaler_memory_t *m, autoscaler_view_t *view) {
    usages_t usages = usages_read(c, m->usage);
    if (m->no_usage)
        view->no_metrics =
            arena_printf(controller_arena(c),
                         "unable to fetch metrics from resource metrics API: %s", m->no_usage);
    else if (!usages.len)
        view->no_metrics = "no metrics returned from resource metrics API";
    gather_pods(c, r, selector, &usages, &view->load);
}

// Returns false while it waits for a metric. They are asked for one after the other. Each pass
// begins where the last one stopped, so that the work does not grow with the square of their
// number.
static bool gather_metrics(controller_t *c, const record_t *r, const char *selector,
                           autoscaler_memory_t *m, autoscaler_view_t *view) {
    arena_t *arena = controller_arena(c);
    const AutoscalingV2__HorizontalPodAutoscalerSpec *spec = view->hpa->spec;
    metric_values_t *values = ARENA_ARRAY(arena, metric_values_t, spec->n_metrics + 1);
    for (size_t n = 0, first = m->asked; n < spec->n_metrics; n++) {
        size_t i = m->asked = (first + n) % spec->n_metrics;
        const metric_source_t source = metric_source_of(arena, controller_scheme(c), r->namespace_,
                                                        selector, spec->metrics[i]);
        const metric_values_t *known = source.group ? map_get(&m->served, source.path) : NULL;
        values[i] = known ? *known : (metric_values_t){.failure = source.failure};
        if (source.group && !known) {
            controller_read(c, r->namespace_, source.path,
                            (Webhook__Read){.group = source.group, .path = source.path});
            return false;
        }
        if (!source.group && !source.failure && !m->usage && !m->no_usage) {
            controller_list(c, &podmetrics_kind, r->namespace_, selector, NULL);
            return false;
        }
    }
    view->values = values;
    use_answer(c, r, selector, m, view);
    return true;
}

static void scale(controller_t *c, const record_t *r, autoscaler_memory_t *m,
                  autoscaler_view_t *view) {
    autoscaler_target_t target = target_of(c, r, m);
    view->no_scale = target.why;
    if (!target.object && !target.why) return; // the outcome touches the key
    const char *selector = target.object ? selector_of(c, &target) : "";
    remember_selector(m, selector);
    if (target.object) {
        view->lacks_selector = is_empty(selector);
        if (!view->lacks_selector && !gather_metrics(c, r, selector, m, view)) return;
        view->ambiguity = find_ambiguity(c, r, selector, &view->load);
        view->load.replicas = replicas_at(&target, target.kind->scale->spec_replicas);
        view->load.status_replicas = replicas_at(&target, target.kind->scale->status_replicas);
    }
    autoscaler_plan_t plan;
    autoscaler_plan(view, &m->past, controller_arena(c), &plan);
    forget_answers(m); // each is used once
    if (target.object && plan.replicas >= 0) {
        forget_rescale(m);
        m->rescale = str_dup(plan.rescale);
        set_replicas(c, &target, plan.replicas);
    }
    perform(c, r, &plan);
    controller_touch_after(c, r->key, PERIOD_MS);
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, AUTOSCALERS), key);
    if (!r) {
        controller_forget(c, key);
        return;
    }
    autoscaler_memory_t *m = controller_memory(c, key);
    autoscaler_view_t view = {.hpa = RECORD_AS(AutoscalingV2__HorizontalPodAutoscaler, r)};
    view.load.now_wall_ms = actor_wall_ms(controller_actor(c));
    if (!m->refusal) {
        scale(c, r, m, &view);
        return;
    }
    autoscaler_plan_t plan;
    autoscaler_refused(&view, m->rescale, m->refusal, &m->past, controller_arena(c), &plan);
    forget_rescale(m);
    perform(c, r, &plan);
    controller_touch_after(c, key, PERIOD_MS);
}

static void on_scaled(controller_t *c, const char *key, autoscaler_memory_t *m,
                      const api_failure_t *failure) {
    const record_t *r = informer_get_key(controller_cache(c, AUTOSCALERS), key);
    if (failure)
        m->refusal = str_dup(failure->why);
    else if (r)
        controller_event(c, controller_kind(c, AUTOSCALERS), r->object, "Normal",
                         "SuccessfulRescale", "%s", m->rescale);
}

// A target that could not be read passes for one that is not there: it is asked for again soon.
static void keep_answer(autoscaler_memory_t *m, const write_t *w, const ProtobufCMessage *obj,
                        const api_failure_t *failure) {
    static const Api__ListReply none = {.base.descriptor = &api__list_reply__descriptor,
                                        .api_version = "",
                                        .kind = "",
                                        .continue_ = ""};
    if (w->kind != &podmetrics_kind) {
        blob_unref(&m->target);
        m->target = msg_blob(failure ? &none.base : obj);
        return;
    }
    blob_unref(&m->usage);
    free(x_steal(&m->no_usage));
    if (failure)
        m->no_usage = str_dup(failure->why);
    else
        m->usage = msg_blob(obj);
}

static void keep_values(controller_t *c, autoscaler_memory_t *m, const char *path,
                        const Webhook__Answer *answer, const api_failure_t *failure) {
    arena_t *arena = &m->served_arena;
    metric_values_t *values = ARENA_NEW(arena, metric_values_t);
    if (failure)
        values->failure = arena_strdup(arena, failure->why);
    else
        *values = metric_values_parse(arena, controller_arena(c), answer->code,
                                      (bytes_t){answer->body.data, answer->body.len});
    map_put(&m->served, path, values);
}

static void outcome(controller_t *c, const write_t *w, const ProtobufCMessage *obj,
                    const api_failure_t *failure) {
    autoscaler_memory_t *m = controller_memory(c, w->key);
    if (w->verb == WRITE_READ || w->kind == &podmetrics_kind) blob_unref(&m->target);
    if (w->verb == WRITE_LIST) {
        keep_answer(m, w, obj, failure);
        controller_touch(c, w->key);
    } else if (w->verb == WRITE_READ) {
        keep_values(c, m, w->name, (const Webhook__Answer *)obj, failure);
        controller_touch(c, w->key);
    } else if (w->verb == WRITE_PATCH) {
        on_scaled(c, w->key, m, failure);
    }
}

const controller_def_t autoscaler_controller = {
    .name = "horizontal-pod-autoscaler",
    .follows = follows,
    .memory_size = sizeof(autoscaler_memory_t),
    .forget = forget,
    .start = start,
    .sync = sync,
    .outcome = outcome,
};
