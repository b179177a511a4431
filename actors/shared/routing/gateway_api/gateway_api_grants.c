// gateway_api_grants - resolves references, and applies ReferenceGrants to them.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"

void gateway_api_add_grants(gateway_api_planner_t *p) {
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_GRANTS, GATEWAY_API_GRANTS, &len);
    for (size_t i = 0; i < len; i++) {
        node_t *list = map_get(&p->grants, all[i].ns);
        node_t *spec = node_dup(p->arena, gateway_api_spec(p->arena, &all[i]));
        if (!list) map_put(&p->grants, all[i].ns, list = node_new(p->arena, NODE_LIST));
        if (spec) node_add(list, spec);
    }
}

static bool has_source(const node_t *grant, const gateway_api_object_t *from) {
    GATEWAY_API_EACH(one, grant, "from")
        if (streq(gateway_api_text(one, "group", ""), GATEWAY_API_GROUP) &&
            streq(gateway_api_text(one, "kind", ""), gateway_api_names[from->kind].name) &&
            streq(gateway_api_text(one, "namespace", ""), from->ns))
            return true;
    return false;
}

// `name` NULL: all objects of the kind.
static const char *permit_key(arena_t *arena, const char *pair, const char *kind,
                              const char *name) {
    return arena_printf(arena, "%s %s%s%s", pair, kind, name ? "/" : "", or_empty(name));
}

// Reads the grants of `ns` once for each kind and namespace that refers to it. Returns the start of
// their keys.
static const char *read_permits(gateway_api_planner_t *p, const gateway_api_object_t *from,
                                const char *ns, const node_t *grants) {
    static const char *const kinds[] = {"Secret", "Service"};
    const char *pair = arena_printf(&p->scratch, "%d %s %s", (int)from->kind, from->ns, ns);
    if (map_put(&p->permits, pair, p)) return pair;
    for (const node_t *grant = grants->first; grant; grant = grant->next) {
        if (!has_source(grant, from)) continue;
        GATEWAY_API_EACH(one, grant, "to")
            for (size_t i = 0; i < LENGTH_OF(kinds); i++)
                if (gateway_api_names_core(one, kinds[i], ""))
                    map_put(&p->permits,
                            permit_key(&p->scratch, pair, kinds[i], node_get_str(one, "name")), p);
    }
    return pair;
}

const char *gateway_api_resolve(gateway_api_planner_t *p, const gateway_api_object_t *from,
                                const node_t *reference, const char *kind,
                                gateway_api_fault_t *fault) {
    const char *ns = gateway_api_text(reference, "namespace", from->ns);
    const char *name = gateway_api_text(reference, "name", "");
    const char *key = arena_printf(&p->scratch, "%s/%s", ns, name);
    if (streq(ns, from->ns)) return key;
    const node_t *grants = map_get(&p->grants, ns);
    const char *pair = grants ? read_permits(p, from, ns, grants) : NULL;
    if (pair && (map_get(&p->permits, permit_key(&p->scratch, pair, kind, NULL)) ||
                 map_get(&p->permits, permit_key(&p->scratch, pair, kind, name))))
        return key;
    gateway_api_fail(p, fault, "RefNotPermitted", "no ReferenceGrant allows the use of %s %.400s",
                     kind, key);
    return NULL;
}
