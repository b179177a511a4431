// limits - LimitRanges: requests and limits of containers that name none, and what a container, a
// pod or a volume claim may ask for.
#include "actors/apiserver/admission/plugins.h"
#include "runtime/api/helpers/quantities.h"

#define ANNOTATION "kubernetes.io/limit-ranger"

// ---- defaults -----------------------------------------------------------------------------------
typedef struct {
    quantities_t requests, limits;
} defaults_t;

static defaults_t defaults_of(arena_t *arena, const Core__LimitRange *range) {
    defaults_t all = {.requests = {.arena = arena}, .limits = {.arena = arena}};
    for (size_t i = 0; range->spec && i < range->spec->n_limits; i++) {
        const Core__LimitRangeItem *item = range->spec->limits[i];
        if (!streq(or_empty(item->type), "Container")) continue;
        all.requests = quantities_read(arena, item->defaultrequest, item->n_defaultrequest);
        all.limits = quantities_read(arena, item->default_, item->n_default_);
    }
    return all;
}

// Adds what is missing, and its names to `told`: "cpu, memory request for container a".
static void fill(quantities_t *to, const quantities_t *from, const char *what, const char *role,
                 const Core__Container *c, text_t *told) {
    size_t added = 0;
    for (size_t i = 0; i < from->len; i++) {
        const quantities_item_t *one = &from->at[i];
        if (quantities_find(to, one->name)) continue;
        text_addf(told, "%s%s", added++ ? ", " : told->len ? "; " : "", one->name);
        quantities_add(to, arena_strdup(to->arena, one->name), one->q,
                       arena_strdup(to->arena, one->like));
    }
    if (added) text_addf(told, " %s for %s %s", what, role, or_empty(c->name));
}

static void fill_container(deciding_t *d, Core__Container *c, const defaults_t *defaults,
                           const char *role, text_t *told) {
    if (!c->resources)
        c->resources =
            MSG_NEW(d->arena, Core__ResourceRequirements, core__resource_requirements__descriptor);
    Core__ResourceRequirements *r = c->resources;
    quantities_t requests = quantities_read(d->arena, r->requests, r->n_requests);
    quantities_t limits = quantities_read(d->arena, r->limits, r->n_limits);
    fill(&requests, &defaults->requests, "request", role, c, told);
    fill(&limits, &defaults->limits, "limit", role, c, told);
    r->requests =
        quantities_write(&requests, &core__resource_requirements__requests_entry__descriptor);
    r->n_requests = requests.len;
    r->limits = quantities_write(&limits, &core__resource_requirements__limits_entry__descriptor);
    r->n_limits = limits.len;
}

// Of a pod whose containers get other resources; NULL: the request does not change them.
static Core__PodSpec *pod_of(const deciding_t *d) {
    return plugin_is_resize(d) ? ((Core__Pod *)d->obj)->spec : plugin_new_pod(d);
}

bool limits_mutate(deciding_t *d) {
    Core__PodSpec *spec = pod_of(d);
    if (!spec) return true;
    found_t ranges = decide_list(d, &limitrange_kind, d->r->ns);
    for (size_t i = 0; i < ranges.len; i++) {
        text_t told = {.arena = d->arena};
        defaults_t defaults = defaults_of(d->arena, (const Core__LimitRange *)ranges.at[i]);
        if (!defaults.requests.len && !defaults.limits.len) continue;
        for (size_t k = 0; k < spec->n_containers; k++)
            fill_container(d, spec->containers[k], &defaults, "container", &told);
        for (size_t k = 0; k < spec->n_initcontainers; k++)
            fill_container(d, spec->initcontainers[k], &defaults, "init container", &told);
        if (told.len)
            object_set_annotation(d->arena, d->obj, ANNOTATION,
                                  arena_printf(d->arena, "LimitRanger plugin set: %s",
                                               text_str(&told)));
    }
    return true;
}

// ---- limits -------------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const char *type; // "Container", "Pod", "PersistentVolumeClaim"
    quantities_t requests, limits;
    text_t told; // what is wrong
    size_t told_len;
} limits_check_t;

static void tell(limits_check_t *c, const char *fmt, ...) PRINTF_LIKE(2, 3);
static void tell(limits_check_t *c, const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    if (c->told_len++) text_add(&c->told, ", ");
    text_addv(&c->told, fmt, args);
    va_end(args);
}

static void check_min(limits_check_t *c, const quantities_item_t *min) {
    const quantities_item_t *request = quantities_find(&c->requests, min->name);
    const quantities_item_t *limit = quantities_find(&c->limits, min->name);
    const char *least = quantities_text(c->arena, min);
    if (!request)
        tell(c, "minimum %s usage per %s is %s.  No request is specified", min->name, c->type,
             least);
    else if (quantity_cmp(request->q, min->q) < 0)
        tell(c, "minimum %s usage per %s is %s, but request is %s", min->name, c->type, least,
             quantities_text(c->arena, request));
    else if (limit && quantity_cmp(limit->q, min->q) < 0)
        tell(c, "minimum %s usage per %s is %s, but limit is %s", min->name, c->type, least,
             quantities_text(c->arena, limit));
}

// Volume claims have requests only.
static void check_max(limits_check_t *c, const quantities_item_t *max, bool has_limits) {
    const quantities_item_t *request = quantities_find(&c->requests, max->name);
    const quantities_item_t *limit = quantities_find(&c->limits, max->name);
    const char *most = quantities_text(c->arena, max);
    if (has_limits ? !limit : !request)
        tell(c, "maximum %s usage per %s is %s.  No %s is specified", max->name, c->type, most,
             has_limits ? "limit" : "request");
    else if (limit && quantity_cmp(limit->q, max->q) > 0)
        tell(c, "maximum %s usage per %s is %s, but limit is %s", max->name, c->type, most,
             quantities_text(c->arena, limit));
    else if (request && quantity_cmp(request->q, max->q) > 0)
        tell(c, "maximum %s usage per %s is %s, but request is %s", max->name, c->type, most,
             quantities_text(c->arena, request));
}

static void check_ratio(limits_check_t *c, const quantities_item_t *max) {
    const quantities_item_t *request = quantities_find(&c->requests, max->name);
    const quantities_item_t *limit = quantities_find(&c->limits, max->name);
    const char *most = quantities_text(c->arena, max);
    const char *missing = !request || !request->q.nano ? "request"
                          : !limit || !limit->q.nano   ? "limit"
                                                       : NULL;
    if (missing) {
        tell(c, "%s max limit to request ratio per %s is %s, but no %s is specified or %s is 0",
             max->name, c->type, most, missing, missing);
        return;
    }
    double ratio = (double)limit->q.nano / (double)request->q.nano;
    if (ratio > (double)max->q.nano / 1e9)
        tell(c, "%s max limit to request ratio per %s is %s, but provided ratio is %f", max->name,
             c->type, most, ratio);
}

static void check_item(limits_check_t *c, const Core__LimitRangeItem *item, bool has_limits) {
    quantities_t min = quantities_read(c->arena, item->min, item->n_min);
    quantities_t max = quantities_read(c->arena, item->max, item->n_max);
    quantities_t ratio =
        quantities_read(c->arena, item->maxlimitrequestratio, item->n_maxlimitrequestratio);
    for (size_t i = 0; i < min.len; i++) check_min(c, &min.at[i]);
    for (size_t i = 0; i < max.len; i++) check_max(c, &max.at[i], has_limits);
    for (size_t i = 0; has_limits && i < ratio.len; i++) check_ratio(c, &ratio.at[i]);
}

static void check_container(limits_check_t *c, const Core__LimitRangeItem *item,
                            const Core__Container *container) {
    const Core__ResourceRequirements *r = container->resources;
    c->requests = quantities_read(c->arena, r ? r->requests : NULL, r ? r->n_requests : 0);
    c->limits = quantities_read(c->arena, r ? r->limits : NULL, r ? r->n_limits : 0);
    check_item(c, item, true);
}

static void check_pod(limits_check_t *c, const Core__LimitRangeItem *item,
                      const Core__PodSpec *spec) {
    if (streq(c->type, "Pod")) {
        Core__PodSpec own = *spec;
        own.n_overhead = 0; // the RuntimeClass's overhead counts only for quotas
        c->requests = pod_requests(c->arena, &own);
        c->limits = pod_limits(c->arena, &own);
        check_item(c, item, true);
    }
    if (!streq(c->type, "Container")) return;
    for (size_t i = 0; i < spec->n_containers; i++) check_container(c, item, spec->containers[i]);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        check_container(c, item, spec->initcontainers[i]);
}

static void check_claim(limits_check_t *c, const Core__LimitRangeItem *item,
                        const Core__PersistentVolumeClaimSpec *spec) {
    const Core__VolumeResourceRequirements *r = spec ? spec->resources : NULL;
    if (!streq(c->type, "PersistentVolumeClaim")) return;
    c->requests = quantities_read(c->arena, r ? r->requests : NULL, r ? r->n_requests : 0);
    c->limits = (quantities_t){.arena = c->arena};
    check_item(c, item, false);
}

// Returns true if the claim is being deleted, and the request keeps its spec.
static bool is_leaving_claim(const deciding_t *d) {
    return d->old && object_meta_read(d->old)->deletiontimestamp &&
           msg_equal(msg_message_at(d->obj, "spec"), msg_message_at(d->old, "spec"));
}

bool limits_validate(deciding_t *d) {
    const Core__PodSpec *pod = pod_of(d);
    bool is_claim = d->r->stored->type == &core__persistent_volume_claim__descriptor &&
                    (d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE);
    if (!pod && !is_claim) return true;
    // A claim that is older than its LimitRange must be able to lose its finalizers.
    if (is_claim && is_leaving_claim(d)) return true;
    found_t ranges = decide_list(d, &limitrange_kind, d->r->ns);
    for (size_t i = 0; i < ranges.len; i++) {
        const Core__LimitRangeSpec *spec = ((const Core__LimitRange *)ranges.at[i])->spec;
        limits_check_t c = {.arena = d->arena, .told.arena = d->arena};
        for (size_t k = 0; spec && k < spec->n_limits; k++) {
            c.type = or_empty(spec->limits[k]->type);
            if (pod)
                check_pod(&c, spec->limits[k], pod);
            else
                check_claim(&c, spec->limits[k], ((Core__PersistentVolumeClaim *)d->obj)->spec);
        }
        if (c.told_len)
            return plugin_forbid(d, c.told_len == 1
                                        ? text_str(&c.told)
                                        : arena_printf(d->arena, "[%s]", text_str(&c.told)));
    }
    return true;
}
