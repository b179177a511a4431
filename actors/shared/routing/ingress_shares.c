#include "actors/shared/routing/ingress_shares.h"
#include "actors/shared/routing/ingress_annotations.h"
#include "runtime/api/kinds.h"

// The names are in one ConfigMap, and the certificates in each node's memory.
static const share_limit_t secret_limits[] = {
    {.what = "certificates", .max = 5000},
    {.what = "bytes of certificates and keys", .max = 64 << 20},
    {.what = "bytes of names of certificates", .max = 512 << 10},
};

// ---- Ingresses ----------------------------------------------------------------------------------

// `seen` has the keys of the Services that were looked at, and no protected one.
static bool has_protected_service(const ingress_view_t *view, map_t *seen, const char *ns,
                                  const Networking__IngressBackend *backend) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!backend || !backend->service) return false;
    const char *key = arena_printf(&arena, "%s/%s", ns, or_empty(backend->service->name));
    const Core__Service *service = map_get(seen, key) ? NULL : view->find_service(view->arg, key);
    if (service && *ingress_annotations_of_service(&arena, service).protecting) return true;
    map_put(seen, key, seen);
    return false;
}

static bool is_protecting(arena_t *arena, const ingress_view_t *view, map_t *seen,
                          const Networking__Ingress *ingress) {
    const Networking__IngressSpec *spec = ingress->spec;
    const char *ns = or_empty(object_meta_read(&ingress->base)->namespace_);
    bool is = *ingress_annotations_read(arena, ingress).protecting ||
              has_protected_service(view, seen, ns, spec->defaultbackend);
    for (size_t i = 0; !is && i < spec->n_rules; i++) {
        const Networking__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        for (size_t k = 0; !is && value && value->http && k < value->http->n_paths; k++)
            is = has_protected_service(view, seen, ns, value->http->paths[k]->backend);
    }
    return is;
}

// Patterns widen the fences of other Ingresses on their hosts.
static void close_namespaces(arena_t *arena, const ingress_view_t *view, const ingress_plan_t *plan,
                             const share_item_t *second, share_item_t *items) {
    CLEANUP(map_done) map_t protecting = {0}, closed = {0}, seen = {0};
    bool *protects = ARENA_ARRAY(arena, bool, plan->served.len);
    for (size_t i = 0; i < plan->served.len; i++) {
        protects[i] = is_protecting(arena, view, &seen, plan->served.at[i]);
        if (protects[i]) map_put(&protecting, items[i].namespace_name, &items[i]);
    }
    for (size_t i = 0; i < plan->served.len; i++) {
        if (!second[i].exceeded || !map_get(&protecting, items[i].namespace_name)) continue;
        if (protects[i] || ingress_annotations_read(arena, plan->served.at[i]).has_patterns)
            map_put(&closed, items[i].namespace_name, &items[i]);
    }
    for (size_t i = 0; i < plan->served.len; i++) {
        const share_item_t *cause = map_get(&closed, items[i].namespace_name);
        if (cause) items[i].exceeded = cause->exceeded;
    }
}

// Returns an item for each of `items`. It has exceeded a limit if the Ingress has no room even for
// its refusals.
static share_item_t *divide_among_losers(arena_t *arena, const share_item_t *items, size_t len) {
    share_item_t *second = arena_dup(arena, items, len * sizeof *items);
    for (size_t i = 0; i < len; i++) {
        if (!items[i].exceeded) memset(second[i].costs, 0, sizeof second[i].costs);
        second[i].costs[INGRESS_COST_BACKENDS] = 0;
        second[i].exceeded = nullptr;
    }
    shares_divide(second, len, ingress_limits, INGRESS_COSTS);
    for (size_t i = 0; i < len; i++)
        if (!items[i].exceeded) second[i].exceeded = nullptr;
    return second;
}

void ingress_shares_divide(arena_t *arena, const ingress_view_t *view, ingress_plan_t *plan,
                           imap_t *closed) {
    size_t len = plan->served.len, kept = 0;
    share_item_t *items = ARENA_ARRAY(arena, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) items[i] = ingress_costs_of(plan->served.at[i]);
    shares_divide(items, len, ingress_limits, INGRESS_COSTS);
    while (kept < len && !items[kept].exceeded) kept++;
    if (kept == len) return;
    const share_item_t *second = divide_among_losers(arena, items, len);
    close_namespaces(arena, view, plan, second, items);
    CLEANUP(map_done) map_t events = {0}; // namespace -> size_t
    kept = 0;
    for (size_t i = 0; i < len; i++) {
        const Networking__Ingress *ingress = plan->served.at[i];
        const share_limit_t *limit = items[i].exceeded;
        if (!second[i].exceeded) plan->served.at[kept++] = ingress;
        if (!limit) continue;
        imap_put(closed, (uintptr_t)ingress, closed);
        size_t *count = map_get(&events, items[i].namespace_name);
        if (!count) map_put(&events, items[i].namespace_name, count = ARENA_NEW(arena, size_t));
        if (++*count > SHARE_EVENTS_PER_NAMESPACE) continue;
        const char *message =
            arena_printf(arena,
                         "this Ingress is not served: namespace %s exceeds its share of the nodes' "
                         "%llu %s; delete or shrink some of its Ingresses",
                         items[i].namespace_name, (unsigned long long)limit->max, limit->what);
        vec_push(&plan->warnings, ((ingress_warning_t){.ingress = ingress,
                                                       .reason = SHARE_EVENT_REASON,
                                                       .message = message}));
    }
    plan->served.len = kept;
}

// ---- Secrets ------------------------------------------------------------------------------------

void ingress_shares_divide_secrets(arena_t *arena, const ingress_view_t *view,
                                   const ingress_plan_t *plan, map_t *left_out) {
    VEC(share_item_t) items = {0};
    VEC(const char *) keys = {0};
    CLEANUP(map_done) map_t seen = {.borrows_keys = true};
    for (size_t i = 0; i < plan->served.len; i++) {
        const Networking__IngressSpec *spec = plan->served.at[i]->spec;
        share_item_t item = shares_item_of(object_meta_read(&plan->served.at[i]->base));
        for (size_t k = 0; k < spec->n_tls; k++) {
            const char *key = arena_printf(arena, "%s/%s", item.namespace_name,
                                           or_empty(spec->tls[k]->secretname));
            size_t bytes = map_put(&seen, key, &seen) ? 0 : view->secret_bytes(view->arg, key);
            if (!bytes) continue;
            item.costs[0] = 1;
            item.costs[1] = bytes;
            item.costs[2] = strlen(key);
            vec_push(&items, item);
            vec_push(&keys, key);
        }
    }
    shares_divide(items.at, items.len, secret_limits, LENGTH_OF(secret_limits));
    for (size_t i = 0; i < items.len; i++)
        if (items.at[i].exceeded) map_put(left_out, keys.at[i], (void *)items.at[i].exceeded);
    vec_done(&items);
    vec_done(&keys);
}
