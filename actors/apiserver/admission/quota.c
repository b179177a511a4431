// quota - ResourceQuotas: a new object is refused when all objects of its namespace would use more
// than allowed. What it uses is added to the quota's status in the transaction that creates it, so
// that two requests cannot use the same rest.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/devices/device_usage.h"
#include "runtime/api/helpers/pod_level.h"
#include "runtime/api/helpers/resources.h"
#include "runtime/api/helpers/usage.h"

// ---- containers that must say what they need ----------------------------------------------------
// A quota of cpu or memory demands that each container names its own, unless the pod has
// spec.resources.
static bool is_named(const Core__Container *c, const char *resource) {
    const Core__ResourceRequirements *r = c->resources;
    if (!r) return false;
    if (has_prefix(resource, "limits."))
        return quantity_entry_find(r->limits, r->n_limits, resource + strlen("limits."));
    const char *name =
        has_prefix(resource, "requests.") ? resource + strlen("requests.") : resource;
    return quantity_entry_find(r->requests, r->n_requests, name);
}

static void add_unnamed(text_t *names, Core__Container *const *at, size_t len,
                        const char *resource) {
    for (size_t i = 0; i < len; i++)
        if (!is_named(at[i], resource))
            text_addf(names, "%s%s", names->len ? "," : "", or_empty(at[i]->name));
}

// "requests.cpu for: a,b; memory for: a"; empty: nothing is missing.
static const char *missing_in(arena_t *arena, const Core__PodSpec *spec,
                              const Core__ResourceQuotaStatus *status) {
    static const char *const demanded[] = {"cpu",        "memory",          "requests.cpu",
                                           "limits.cpu", "requests.memory", "limits.memory",
                                           NULL};
    text_t out = {.arena = arena};
    if (pod_level_is_set(spec)) return "";
    for (size_t i = 0; i < status->n_hard; i++) {
        const char *resource = or_empty(status->hard[i]->key);
        text_t names = {.arena = arena};
        if (!is_one_of(resource, demanded)) continue;
        add_unnamed(&names, spec->containers, spec->n_containers, resource);
        add_unnamed(&names, spec->initcontainers, spec->n_initcontainers, resource);
        if (names.len)
            text_addf(&out, "%s%s for: %s", out.len ? "; " : "", resource, text_str(&names));
    }
    return text_str(&out);
}

// ---- one quota ----------------------------------------------------------------------------------
// Resources without a count yet: the controller has not seen the quota.
static const char *uncounted(const deciding_t *d, const Core__ResourceQuotaStatus *status) {
    text_t names = {.arena = d->arena};
    bool is_missing = false;
    for (size_t i = 0; i < status->n_hard; i++) {
        const char *resource = or_empty(status->hard[i]->key);
        if (!usage_has_resource(d->r->stored, resource)) continue;
        text_addf(&names, "%s%s", names.len ? "," : "", resource);
        is_missing |= !quantity_entry_find(status->used, status->n_used, resource);
    }
    return is_missing ? text_str(&names) : NULL;
}

static void add_pair(text_t *list, const char *name, const char *amount) {
    text_addf(list, "%s%s=%s", list->len ? "," : "", name, amount);
}

static bool charge(deciding_t *d, const Core__ResourceQuota *quota, const quantities_t *more) {
    arena_t *arena = d->arena;
    const Core__ResourceQuotaStatus *status = quota->status;
    quantities_t hard = quantities_read(arena, status->hard, status->n_hard);
    quantities_t used = quantities_read(arena, status->used, status->n_used), after = used;
    text_t requested = {.arena = arena}, present = {.arena = arena}, limited = {.arena = arena};
    bool is_charged = false;
    after.at = arena_dup(arena, used.at, used.cap * sizeof *used.at);
    for (size_t i = 0; i < more->len; i++) {
        const quantities_item_t *one = &more->at[i], *max = quantities_find(&hard, one->name);
        if (!max || !one->q.nano) continue;
        is_charged = true;
        quantities_add(&after, one->name, one->q, one->like);
        if (quantity_cmp(quantities_find(&after, one->name)->q, max->q) <= 0) continue;
        add_pair(&requested, one->name, quantities_text(arena, one));
        add_pair(&present, one->name, quantities_text(arena, quantities_find(&used, one->name)));
        add_pair(&limited, one->name, quantities_text(arena, max));
    }
    if (requested.len)
        return plugin_forbid(
            d, arena_printf(arena, "exceeded quota: %s, requested: %s, used: %s, limited: %s",
                            or_empty(quota->metadata->name), text_str(&requested),
                            text_str(&present), text_str(&limited)));
    if (!is_charged) return true;
    Core__ResourceQuota *charged = msg_dup(arena, &quota->base);
    charged->status->used =
        quantities_write(&after, &core__resource_quota_status__used_entry__descriptor);
    charged->status->n_used = after.len;
    decide_also(d, &resourcequota_kind, &quota->base, &charged->base);
    return true;
}

// ---- the request --------------------------------------------------------------------------------
// Which updates can use more: a service's type and ports, the size of a volume claim, and a pod
// that is resized or changes its scope.
static bool may_use_more(const deciding_t *d) {
    const kind_t *k = d->r->stored;
    if (!k->namespaced || (k->strategy & STRATEGY_EXPIRES)) return false; // events are not counted
    if (d->change == CHANGE_CREATE || plugin_is_resize(d)) return true;
    if (d->change != CHANGE_UPDATE || *d->r->sub) return false;
    if (k == &pod_kind) {
        const Core__PodSpec *now = ((const Core__Pod *)d->obj)->spec,
                            *was = ((const Core__Pod *)d->old)->spec;
        return now && was && now->has_activedeadlineseconds != was->has_activedeadlineseconds;
    }
    return k == &service_kind || k->type == &core__persistent_volume_claim__descriptor;
}

// What the new object uses beyond the old one, if the quota counted that.
static quantities_t growth(const deciding_t *d, const Core__ResourceQuota *quota) {
    int64_t now_ms = d->world->now_wall_ms;
    quantities_t usage = usage_of(d->arena, d->r->stored, d->obj, now_ms);
    device_usage_add(&usage, d->obj, d->world->find, d->world->lookup_arg);
    if (!d->old || !usage_in_scopes(quota->spec, d->old)) return usage;
    quantities_t before = usage_of(d->arena, d->r->stored, d->old, now_ms);
    for (size_t i = 0; i < usage.len; i++) {
        const quantities_item_t *was = quantities_find(&before, usage.at[i].name);
        __int128 more = usage.at[i].q.nano - (was ? was->q.nano : 0);
        usage.at[i].q.nano = more > 0 ? more : 0;
    }
    return usage;
}

bool quota_validate(deciding_t *d) {
    if (!may_use_more(d)) return true;
    found_t quotas = decide_list(d, &resourcequota_kind, d->r->ns);
    for (size_t i = 0; i < quotas.len; i++) {
        const Core__ResourceQuota *quota = (const Core__ResourceQuota *)quotas.at[i];
        const char *name = or_empty(quota->metadata->name);
        if (!quota->spec || !usage_is_limited(quota, d->r->stored)) continue;
        if (!usage_in_scopes(quota->spec, d->obj)) continue;
        if (d->r->stored == &pod_kind) {
            const char *missing =
                missing_in(d->arena, ((const Core__Pod *)d->obj)->spec, quota->status);
            if (*missing)
                return plugin_forbid(d, arena_printf(d->arena, "failed quota: %s: must specify %s",
                                                     name, missing));
        }
        const char *unknown = uncounted(d, quota->status);
        if (unknown)
            return plugin_forbid(d, arena_printf(d->arena,
                                                 "status unknown for quota: %s, resources: %s",
                                                 name, unknown));
        quantities_t more = growth(d, quota);
        if (!charge(d, quota, &more)) return false;
    }
    return true;
}
