#include "actors/controllers/scaling/autoscaler_load.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/format/number.h"

enum {
    STARTING_MS = 5 * 60 * 1000, // the load of a pod that starts says little
    FIRST_READINESS_MS = 30 * 1000,
    TOLERANCE_PERCENT = 10, // of the target: less than that changes nothing
};

// ---- pods ---------------------------------------------------------------------------------------
typedef enum { POD_IGNORED, POD_UNREADY, POD_MISSING, POD_COUNTED } group_t;

// The first seconds of a pod are not its usual load, nor is that of one that was never ready.
static bool is_starting(const load_pod_t *p, int64_t now_ms) {
    const Core__PodCondition *ready = pod_condition(p->pod, "Ready");
    int64_t started_ms = time_wall_ms(p->pod->status->starttime);
    if (!ready || !started_ms) return true;
    bool is_unready = streq(or_empty(ready->status), "False");
    int64_t since_ms = time_wall_ms(ready->lasttransitiontime);
    if (started_ms + STARTING_MS <= now_ms)
        return is_unready && started_ms + FIRST_READINESS_MS > since_ms;
    int64_t window_ms = p->usage->window ? p->usage->window->duration / 1000000 : 0;
    return is_unready || time_wall_ms(p->usage->timestamp) < since_ms + window_ms;
}

// What the pod, or its container, uses, in milli. -1: not measured.
static int64_t used(arena_t *arena, const load_pod_t *p, const load_metric_t *m) {
    if (m->values) {
        const metric_value_t *value = metric_values_find(m->values, p->pod->metadata->name);
        return !value ? -1 : value->milli > 0 ? value->milli : 0;
    }
    int64_t sum = 0;
    size_t found = 0;
    for (size_t i = 0; p->usage && i < p->usage->n_containers; i++) {
        const MetricsV1beta1__ContainerMetrics *c = p->usage->containers[i];
        if (m->container && !streq(or_empty(c->name), m->container)) continue;
        quantities_t usage = quantities_read(arena, c->usage, c->n_usage);
        const quantities_item_t *one = quantities_find(&usage, m->resource);
        if (!one) return -1;
        sum = number_sum(sum, quantity_milli(one->q));
        found++;
    }
    return found ? sum : -1;
}

static group_t group_of(const load_pod_t *p, int64_t use, bool is_cpu, int64_t now_ms) {
    if (!p->pod->status) return POD_UNREADY;
    const char *phase = or_empty(p->pod->status->phase);
    bool is_over = streq(phase, "Failed") || streq(phase, "Succeeded");
    if (is_over || object_meta_read(&p->pod->base)->deletiontimestamp) return POD_IGNORED;
    if (streq(phase, "Pending")) return POD_UNREADY;
    if (use < 0) return POD_MISSING;
    return is_cpu && is_starting(p, now_ms) ? POD_UNREADY : POD_COUNTED;
}

typedef struct {
    int64_t sum;         // in milli
    const char *failure; // a container requests nothing, or is not there
} autoscaler_load_request_t;

static void add_request(arena_t *arena, const Core__Pod *pod, const Core__Container *c,
                        const char *resource, autoscaler_load_request_t *request) {
    const Core__ResourceRequirements *r = c->resources;
    quantities_t requests = quantities_read(arena, r ? r->requests : NULL, r ? r->n_requests : 0);
    const quantities_item_t *one = quantities_find(&requests, resource);
    if (one)
        request->sum = number_sum(request->sum, quantity_milli(one->q));
    else if (!request->failure)
        request->failure = arena_printf(arena, "missing request for %s in container %s of Pod %s",
                                        resource, or_empty(c->name), or_empty(pod->metadata->name));
}

static autoscaler_load_request_t requested_by_pod(arena_t *arena, const Core__Pod *pod,
                                                  const char *resource) {
    quantities_t requests = pod_requests(arena, pod->spec);
    const quantities_item_t *one = quantities_find(&requests, resource);
    if (one) return (autoscaler_load_request_t){.sum = quantity_milli(one->q)};
    return (autoscaler_load_request_t){
        .failure = arena_printf(arena, "missing pod-level request for %s in Pod %s", resource,
                                or_empty(pod->metadata->name))};
}

static autoscaler_load_request_t requested(arena_t *arena, const Core__Pod *pod,
                                           const load_metric_t *m) {
    autoscaler_load_request_t request = {0};
    size_t found = 0;
    const Core__PodSpec *spec = pod->spec;
    if (!m->container && spec->resources && spec->resources->n_requests)
        return requested_by_pod(arena, pod, m->resource);
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        bool is_init = i >= spec->n_containers;
        const Core__Container *c =
            is_init ? spec->initcontainers[i - spec->n_containers] : spec->containers[i];
        if (is_init && !streq(or_empty(c->restartpolicy), "Always")) continue;
        if (m->container && !streq(or_empty(c->name), m->container)) continue;
        add_request(arena, pod, c, m->resource, &request);
        found++;
    }
    if (m->container && !found)
        request.failure = arena_printf(arena, "container %s not found in Pod %s", m->container,
                                       or_empty(pod->metadata->name));
    return request;
}

// ---- the target ---------------------------------------------------------------------------------
typedef struct {
    int64_t used, requested; // in milli
    int64_t pods;
} sums_t;
typedef struct {
    int64_t percent; // of the requests; 0: `milli` is the target
    int64_t milli;   // of each pod
    const AutoscalingV2__HorizontalPodAutoscalerBehavior *behavior;
} goal_t;

static int64_t percent_of(const sums_t *s) {
    __int128 percent = s->requested > 0 ? (__int128)s->used * 100 / s->requested : 0;
    return percent < INT32_MAX ? (int64_t)percent : INT32_MAX;
}

static int64_t average_of(const sums_t *s) { return s->pods ? s->used / s->pods : 0; }

static double ratio_of(const sums_t *s, const goal_t *goal) {
    int64_t use = goal->percent ? percent_of(s) : average_of(s);
    return (double)use / (double)(goal->percent ? goal->percent : goal->milli);
}

static bool is_near(double ratio, const goal_t *goal) {
    enum { NANO = 1000 * 1000 * 1000 };
    const AutoscalingV2__HorizontalPodAutoscalerBehavior *b = goal->behavior;
    const AutoscalingV2__HPAScalingRules *rules = !b            ? NULL
                                                  : ratio > 1.0 ? b->scaleup
                                                                : b->scaledown;
    double tolerance = TOLERANCE_PERCENT / 100.0;
    quantity_t own;
    if (rules && rules->tolerance && !quantity_parse(or_empty(rules->tolerance->string), &own))
        tolerance = (double)own.nano / NANO;
    return (ratio > 1.0 ? ratio - 1.0 : 1.0 - ratio) <= tolerance + 1e-11;
}

static int32_t rounded_up(double pods) {
    if (pods >= INT32_MAX) return INT32_MAX;
    if (!(pods > 0)) return 0;
    int32_t whole = (int32_t)pods;
    return whole + (pods - whole > 1e-9);
}

static void add(sums_t *to, const sums_t *more, int64_t use) {
    to->pods += more->pods;
    to->requested = number_sum(to->requested, more->requested);
    to->used = number_sum(to->used, use);
}

// Pods that were not measured are taken to be idle before more are made, and busy before some go.
static int32_t replicas_for(const sums_t sums[], const goal_t *goal, int32_t now) {
    const sums_t *counted = &sums[POD_COUNTED], *missing = &sums[POD_MISSING],
                 *unready = &sums[POD_UNREADY];
    double ratio = ratio_of(counted, goal);
    if (ratio == 1.0) return now; // there is no direction in which to weigh the other pods
    bool weighs_unready = unready->pods && ratio > 1.0;
    if (!weighs_unready && !missing->pods)
        return is_near(ratio, goal) ? now : rounded_up(ratio * (double)counted->pods);
    int64_t busy_percent = goal->percent > 100 ? goal->percent : 100;
    int64_t busy = goal->percent ? number_product(missing->requested, busy_percent) / 100
                                 : number_product(missing->pods, goal->milli);
    sums_t all = *counted;
    add(&all, missing, ratio < 1.0 ? busy : 0);
    if (weighs_unready) add(&all, unready, 0);
    double careful = ratio_of(&all, goal);
    bool turned = (ratio < 1.0 && careful > 1.0) || (ratio > 1.0 && careful < 1.0);
    if (is_near(careful, goal) || turned) return now;
    int32_t replicas = rounded_up(careful * (double)all.pods);
    return (careful < 1.0 && replicas > now) || (careful > 1.0 && replicas < now) ? now : replicas;
}

static load_answer_t fail(const char *why) { return (load_answer_t){.failure = why}; }

load_answer_t load_replicas(const load_view_t *v, const load_metric_t *m, arena_t *arena) {
    quantity_t amount = {0};
    bool is_percent = m->target->has_averageutilization && !m->values;
    goal_t goal = {.percent = is_percent ? m->target->averageutilization : 0};
    const Resource__Quantity *value = m->target->averagevalue;
    if (!goal.percent && (!value || quantity_parse(or_empty(value->string), &amount)))
        return fail("invalid resource metric source: neither an average utilization target nor an "
                    "average value (usage) target was set");
    goal.milli = quantity_milli(amount);
    goal.behavior = m->behavior;
    if (!v->pods_len) return fail("no pods returned by selector while calculating replica count");
    sums_t sums[POD_COUNTED + 1] = {0};
    const char *failure = NULL;
    for (size_t i = 0; i < v->pods_len; i++) {
        const load_pod_t *p = &v->pods[i];
        autoscaler_load_request_t request =
            goal.percent ? requested(arena, p->pod, m) : (autoscaler_load_request_t){0};
        if (!failure) failure = request.failure;
        int64_t use = used(arena, p, m);
        bool is_cpu = !m->values && streq(m->resource, "cpu");
        group_t group = group_of(p, use, is_cpu, v->now_wall_ms);
        add(&sums[group], &(sums_t){.pods = 1, .requested = request.sum}, use > 0 ? use : 0);
    }
    const sums_t *counted = &sums[POD_COUNTED];
    if (!counted->pods)
        return fail("did not receive metrics for targeted pods (pods might be unready)");
    if (failure) return fail(failure);
    if (goal.percent && !counted->requested) return fail("no metrics returned matched known pods");
    return (load_answer_t){
        .replicas = replicas_for(sums, &goal, v->replicas),
        .utilization = (int32_t)percent_of(counted),
        .average = average_of(counted),
    };
}

// ---- one value for all pods ---------------------------------------------------------------------
static int64_t milli_of(const Resource__Quantity *text) {
    quantity_t amount;
    return !text || quantity_parse(or_empty(text->string), &amount) ? 0 : quantity_milli(amount);
}

static size_t count_ready(const load_view_t *v) {
    size_t ready = 0;
    for (size_t i = 0; i < v->pods_len; i++) {
        const Core__Pod *pod = v->pods[i].pod;
        const Core__PodCondition *condition = pod->status ? pod_condition(pod, "Ready") : NULL;
        ready += condition && streq(or_empty(condition->status), "True") &&
                 streq(or_empty(pod->status->phase), "Running");
    }
    return ready;
}

load_answer_t load_replicas_by_total(const load_view_t *v, const load_metric_t *m) {
    const goal_t goal = {.behavior = m->behavior};
    int64_t each = milli_of(m->target->averagevalue), whole = milli_of(m->target->value);
    load_answer_t answer = {.replicas = v->replicas};
    for (size_t i = 0; i < m->values->len; i++)
        answer.total = number_sum(answer.total, m->values->at[i].milli);
    if (each > 0) {
        double wanted = (double)answer.total / (double)each;
        int64_t pods = v->status_replicas > 0 ? v->status_replicas : 1;
        bool stays = v->status_replicas > 0 && is_near(wanted / (double)pods, &goal);
        answer.replicas = stays ? v->status_replicas : rounded_up(wanted);
        answer.average = answer.total / pods + (answer.total % pods > 0);
        return answer;
    }
    if (whole <= 0) return fail("neither a value target nor an average value target was set");
    double ratio = (double)answer.total / (double)whole;
    if (is_near(ratio, &goal)) return answer;
    if (!v->pods_len) return fail("no pods returned by selector while calculating replica count");
    answer.replicas = rounded_up(ratio * (double)count_ready(v));
    return answer;
}
