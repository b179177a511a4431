// local_services - an APIService for each group and version that this API server answers itself.
// Those of custom kinds go with the last definition of their group and version.
#include "actors/apiserver/startup/startup.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/api/custom.h"

#define MANAGED "kube-aggregator.kubernetes.io/automanaged"

// ---- what there should be -----------------------------------------------------------------------
// Kubernetes' order of groups; others are like custom ones.
static int32_t group_priority(const char *group) {
    static const struct {
        const char *group;
        int32_t priority;
    } rows[] = {{"", 18000},
                {"apps", 17800},
                {"events.k8s.io", 17750},
                {"authentication.k8s.io", 17700},
                {"authorization.k8s.io", 17600},
                {"autoscaling", 17500},
                {"batch", 17400},
                {"certificates.k8s.io", 17300},
                {"networking.k8s.io", 17200},
                {"policy", 17100},
                {"rbac.authorization.k8s.io", 17000},
                {"storage.k8s.io", 16800},
                {"apiextensions.k8s.io", 16700},
                {"admissionregistration.k8s.io", 16700},
                {"scheduling.k8s.io", 16600},
                {"coordination.k8s.io", 16500},
                {"node.k8s.io", 16300},
                {"discovery.k8s.io", 16200},
                {"flowcontrol.apiserver.k8s.io", 16100}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        if (streq(rows[i].group, group)) return rows[i].priority;
    return 1000;
}

static int32_t version_priority(const kind_t *k) {
    if (!*k->group) return 1;
    if (kind_is_custom(k)) return 100;
    if (streq(k->group, "autoscaling") && streq(k->version, "v2")) return 30;
    if (streq(k->group, "flowcontrol.apiserver.k8s.io")) return 21;
    return streq(k->version, "v1") ? 15 : 9;
}

// The aggregator's own group has none. NULL: neither has this kind.
static const char *name_of(arena_t *arena, const kind_t *k) {
    bool has_one = !(k->strategy & (STRATEGY_UNSERVED | STRATEGY_ENDING)) &&
                   !streq(k->group, apiservice_kind.group);
    return has_one ? arena_printf(arena, "%s.%s", k->version, k->group) : NULL;
}

static void want(actor_t *me, const kind_t *k, const char *name) {
    arena_t *arena = actor_arena(me);
    Apiregistration__APIService *service =
        MSG_NEW(arena, Apiregistration__APIService, apiregistration__apiservice__descriptor);
    Apiregistration__APIServiceSpec *spec = service->spec =
        MSG_NEW(arena, Apiregistration__APIServiceSpec,
                apiregistration__apiservice_spec__descriptor);
    object_meta(arena, &service->base)->name = name;
    object_set_label(arena, &service->base, MANAGED, kind_is_custom(k) ? "true" : "onstart");
    spec->group = k->group;
    spec->version = k->version;
    spec->has_grouppriorityminimum = spec->has_versionpriority = true;
    spec->grouppriorityminimum = group_priority(k->group);
    spec->versionpriority = version_priority(k);
    first_object(me, &apiservice_kind, &service->base);
}

// ---- what is there ------------------------------------------------------------------------------
static bool is_served(arena_t *arena, const scheme_t *scheme, const char *name) {
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(scheme, i)); i++)
        if (kind_is_custom(k) && streq(or_empty(name_of(arena, k)), name)) return true;
    return false;
}

static void drop_unserved(actor_t *me) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    cached_list_t all = {0};
    err_t err = cache_snapshot(&s->cache, &apiservice_kind, "", NULL, 0, 0, &all);
    assert(err == ERR_OK); // the present is always there
    for (size_t i = 0; i < all.len; i++) {
        const char *managed = object_label(cached_object(arena, all.at[i]), MANAGED);
        if (streq(or_empty(managed), "true") && !is_served(arena, s->scheme, all.at[i]->name))
            first_object_drop(me, &apiservice_kind, all.at[i]->name);
    }
    cached_list_done(&all);
}

void local_services(actor_t *me) {
    server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const kind_t *k;
    if (s->local_services_done) return;
    s->local_services_done = true;
    const char *last = "";
    for (size_t i = 0; (k = scheme_at(s->scheme, i)); i++) {
        const char *name = name_of(arena, k);
        if (!name || streq(name, last) || cache_get(&s->cache, &apiservice_kind, name)) continue;
        want(me, k, name); // one that is asked for twice exists already
        last = name;
    }
    drop_unserved(me);
}
