// aggregation - a ClusterRole with an aggregationRule has the rules of all that it selects. A key
// is its name.
#include "actors/controllers/rows.h"
#include "k8s/rbac_v1.pb-c.h"
#include "runtime/api/selector.h"

enum { ROLES };
static const follow_t follows[] = {
    [ROLES] = {"rbac.authorization.k8s.io", "v1", "ClusterRole"},
    {0},
};

// Any role may be selected, before or after its change.
static void on_role(void *arg, const record_t *was, const record_t *is) {
    controller_t *c = arg;
    records_t all = informer_all(controller_cache(c, ROLES));
    for (size_t i = 0; i < all.len; i++)
        if (RECORD_AS(Rbac__ClusterRole, all.at[i])->aggregationrule)
            controller_touch(c, all.at[i]->key);
}

static void start(controller_t *c) { informer_subscribe(controller_cache(c, ROLES), on_role, c); }

static bool selects(arena_t *arena, const Rbac__AggregationRule *sum,
                    const ProtobufCMessage *role) {
    for (size_t i = 0; i < sum->n_clusterroleselectors; i++) {
        const selector_t *selector;
        why_t why;
        if (selector_from_message(arena, sum->clusterroleselectors[i], &selector, &why)) continue;
        if (selector_matches(selector, role)) return true;
    }
    return false;
}

static bool has_rule(Rbac__PolicyRule *const *rules, size_t len, const Rbac__PolicyRule *rule) {
    for (size_t i = 0; i < len; i++)
        if (msg_equal(&rules[i]->base, &rule->base)) return true;
    return false;
}

static bool has_same_rules(const Rbac__ClusterRole *role, Rbac__PolicyRule *const *rules,
                           size_t len) {
    if (role->n_rules != len) return false;
    for (size_t i = 0; i < len; i++)
        if (!msg_equal(&role->rules[i]->base, &rules[i]->base)) return false;
    return true;
}

static void sync(controller_t *c, const char *key) {
    const record_t *r = informer_get_key(controller_cache(c, ROLES), key);
    const Rbac__ClusterRole *role = r ? RECORD_AS(Rbac__ClusterRole, r) : NULL;
    if (!role || !role->aggregationrule || role->metadata->deletiontimestamp) return;
    arena_t *arena = controller_arena(c);
    records_t all = informer_all(controller_cache(c, ROLES)); // by name
    size_t max = 0, len = 0;
    for (size_t i = 0; i < all.len; i++) max += RECORD_AS(Rbac__ClusterRole, all.at[i])->n_rules;
    Rbac__PolicyRule **rules = ARENA_ARRAY(arena, Rbac__PolicyRule *, max + 1);
    for (size_t i = 0; i < all.len; i++) {
        const Rbac__ClusterRole *one = RECORD_AS(Rbac__ClusterRole, all.at[i]);
        if (one == role || !selects(arena, role->aggregationrule, &one->base)) continue;
        for (size_t k = 0; k < one->n_rules; k++)
            if (!has_rule(rules, len, one->rules[k])) rules[len++] = one->rules[k];
    }
    if (has_same_rules(role, rules, len)) return;
    Rbac__ClusterRole *changed = arena_dup(arena, role, sizeof *role);
    changed->rules = rules;
    changed->n_rules = len;
    controller_update(c, controller_kind(c, ROLES), NULL, &changed->base);
}

const controller_def_t aggregation_controller = {
    .name = "clusterrole-aggregation-controller",
    .follows = follows,
    .start = start,
    .sync = sync,
};
