// gateway_api_parents - decides which classes, Gateways and ListenerSets are served.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "runtime/base/str_list.h"

// A claim costs only a row of the table, so a parent beyond the other shares still has its claims.
static const share_limit_t claims_limit = {.what = "hostnames and ports of listeners", .max = 5000};

enum { COST_LISTENERS, COST_CERTIFICATES, COSTS };
static const share_limit_t limits[COSTS] = {
    [COST_LISTENERS] = {.what = "listeners", .max = 1000},
    [COST_CERTIFICATES] = {.what = "certificates of listeners", .max = 1000},
};

static void add_classes(gateway_api_planner_t *p) {
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_CLASSES, GATEWAY_API_CLASSES, &len);
    for (size_t i = 0; i < len; i++) {
        const node_t *spec = gateway_api_spec(&p->scratch, &all[i]);
        gateway_api_result_t class = {.object = all[i]};
        if (!streq(gateway_api_text(spec, "controllerName", ""), GATEWAY_API_CONTROLLER)) continue;
        if (node_get(spec, "parametersRef"))
            gateway_api_fail(p, &class.refusal, "InvalidParameters",
                             "Troupe has no parameters; remove parametersRef of the class");
        if (!p->view->is_on)
            gateway_api_fail(p, &class.refusal, "Pending",
                             "the setting ingress is off; run `troupe config set ingress=on`");
        gateway_api_check_protection(p, &class.refusal, &all[i], "");
        vec_push(&p->plan.classes, class);
    }
}

// Returns false if the Gateway is of another controller.
static bool read_gateway(gateway_api_planner_t *p, gateway_api_parent_t *gateway) {
    static const char *const known[] = {
        "gatewayClassName", "listeners", "addresses", "infrastructure",
        "allowedListeners", "tls",       NULL};
    const node_t *spec = gateway->spec;
    for (size_t i = 0; i < p->plan.classes.len; i++) {
        const gateway_api_result_t *class = &p->plan.classes.at[i];
        if (!streq(class->object.name, gateway_api_text(spec, "gatewayClassName", ""))) continue;
        gateway->gateway = gateway;
        gateway->refusal = class->refusal;
    }
    if (!gateway->gateway) return false;
    gateway->is_admitted = true;
    gateway_api_check_fields(p, &gateway->refusal, "Invalid", spec, known);
    if (node_get(node_get(spec, "infrastructure"), "parametersRef"))
        gateway_api_fail(p, &gateway->refusal, "InvalidParameters",
                         "Troupe has no parameters; remove infrastructure.parametersRef");
    if (gateway_api_has_members(spec, "tls"))
        gateway_api_fail(p, &gateway->refusal, "Invalid",
                         "Troupe does not implement client certificates; remove spec.tls");
    gateway->allowed = gateway_api_read_allowed(p, node_get(spec, "allowedListeners"), "None");
    gateway_api_read_addresses(p, gateway);
    return true;
}

static bool read_set(gateway_api_planner_t *p, gateway_api_parent_t *set) {
    gateway_api_parent_t *gateway =
        gateway_api_find_parent(p, node_get(set->spec, "parentRef"), set->object.ns);
    if (!gateway || gateway != gateway->gateway) return false;
    set->gateway = gateway;
    set->is_admitted =
        gateway_api_is_allowed(p, gateway->allowed, gateway->object.ns, set->object.ns);
    if (!set->is_admitted)
        gateway_api_fail(p, &set->refusal, "NotAllowed",
                         "allowedListeners of the Gateway does not admit this namespace");
    return true;
}

static void add_parents(gateway_api_planner_t *p, gateway_api_kind_t kind) {
    size_t len;
    const gateway_api_object_t *all = gateway_api_by_age(p, kind, kind, &len);
    for (size_t i = 0; i < len; i++) {
        gateway_api_parent_t *parent = ARENA_NEW(p->arena, gateway_api_parent_t);
        parent->object = all[i];
        parent->spec = gateway_api_spec(p->arena, &all[i]);
        if (!(kind == GATEWAY_API_GATEWAYS ? read_gateway(p, parent) : read_set(p, parent))) {
            vec_push(&p->plan.others, all[i]);
            continue;
        }
        gateway_api_check_protection(p, &parent->refusal, &all[i], "");
        if (!gateway_api_first(parent->spec, "listeners") ||
            node_len(node_get(parent->spec, "listeners")) > GATEWAY_API_LISTENERS_MAX)
            gateway_api_fail(p, &parent->refusal, "Invalid", "it must have 1 to %d listeners",
                             GATEWAY_API_LISTENERS_MAX);
        vec_push(&p->plan.parents, parent);
        map_put(&p->parents,
                arena_printf(&p->scratch, "%s %s/%s", gateway_api_names[kind].name, all[i].ns,
                             all[i].name),
                parent);
    }
}

static void divide_shares(gateway_api_planner_t *p) {
    size_t len = p->plan.parents.len;
    share_item_t *items = ARENA_ARRAY(&p->scratch, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        const gateway_api_parent_t *parent = p->plan.parents.at[i];
        items[i] = shares_item_of(object_meta_read(parent->object.message));
        if (parent->refusal.reason) continue;
        GATEWAY_API_EACH(spec, parent->spec, "listeners") {
            items[i].costs[COST_LISTENERS]++;
            GATEWAY_API_EACH(one, node_get(spec, "tls"), "certificateRefs")
                items[i].costs[COST_CERTIFICATES]++;
        }
    }
    shares_divide(items, len, limits, COSTS);
    for (size_t i = 0; i < len; i++)
        if (items[i].exceeded)
            gateway_api_fail_share(p, &p->plan.parents.at[i]->refusal, &items[i]);
}

// A ListenerSet is never older than its Gateway, and comes after it. A Gateway that gets no
// Service comes last.
static int64_t claim_time(const gateway_api_parent_t *parent) {
    if (parent->gateway->is_forbidden) return INT64_MAX;
    int64_t own = time_wall_ms(object_meta_read(parent->object.message)->creationtimestamp);
    int64_t of_gateway =
        time_wall_ms(object_meta_read(parent->gateway->object.message)->creationtimestamp);
    return own > of_gateway ? own : of_gateway;
}

// Compares pointers into plan.parents.
static int claim_order(const void *left, const void *right) {
    gateway_api_parent_t **a = *(gateway_api_parent_t * *const *)left;
    gateway_api_parent_t **b = *(gateway_api_parent_t * *const *)right;
    if (claim_time(*a) != claim_time(*b)) return claim_time(*a) < claim_time(*b) ? -1 : 1;
    return a < b ? -1 : 1;
}

// Sorted, so that the same claims give the same text.
const char *gateway_api_print_claims(arena_t *arena, const gateway_api_plan_t *plan) {
    const char **all = ARENA_ARRAY(arena, const char *, plan->owners.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < plan->owners.len; i++)
        if (plan->owners.at[i]->claim) all[len++] = plan->owners.at[i]->claim;
    str_list_sort(all, len);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++) text_addf(&out, "%s ", all[i]);
    return text_str(&out);
}

static void read_granted(gateway_api_planner_t *p) {
    const char *all = p->view->claims;
    if (!all) all = or_empty(gateway_api_published(p->view->published, GATEWAY_API_CLAIMS, ""));
    for (char *rest = arena_strdup(&p->scratch, all), *one; !is_empty(one = strsep(&rest, " "));)
        map_put(&p->granted, one, p);
}

// A ListenerSet claims in the name of its Gateway, so that must admit it and have claims itself.
// Incumbents go first, so an edit of an older Gateway takes nothing from a running one.
static void claim_by_age(gateway_api_planner_t *p, gateway_api_parent_t **const *by_age) {
    const size_t len = p->plan.parents.len;
    share_item_t *items = ARENA_ARRAY(&p->scratch, share_item_t, len + 1);
    for (size_t i = 0; i < len; i++) {
        const gateway_api_parent_t *parent = *by_age[i];
        items[i] = shares_item_of(object_meta_read(parent->object.message));
        items[i].costs[0] = parent->is_admitted ? gateway_api_count_claims(parent) : 0;
    }
    shares_divide(items, len, &claims_limit, 1);
    for (size_t i = 0; i < len; i++) {
        gateway_api_parent_t *parent = *by_age[i];
        if (items[i].exceeded)
            gateway_api_fail_share(p, &parent->refusal, &items[i]);
        else if (parent->is_admitted && (parent == parent->gateway || parent->gateway->listeners))
            gateway_api_read_claims(p, parent);
    }
    for (int pass = 0; pass < 2; pass++)
        for (size_t i = 0; i < len; i++)
            if ((*by_age[i])->listeners) gateway_api_claim(p, *by_age[i], pass == 0);
}

void gateway_api_add_parents(gateway_api_planner_t *p) {
    CLEANUP(map_done) map_t ids = {0};
    add_classes(p);
    add_parents(p, GATEWAY_API_GATEWAYS);
    add_parents(p, GATEWAY_API_SETS);
    gateway_api_parent_t ***by_age =
        ARENA_ARRAY(&p->scratch, gateway_api_parent_t **, p->plan.parents.len + 1);
    for (size_t i = 0; i < p->plan.parents.len; i++) by_age[i] = &p->plan.parents.at[i];
    qsort(by_age, p->plan.parents.len, sizeof *by_age, claim_order);
    read_granted(p);
    claim_by_age(p, by_age);
    divide_shares(p);
    for (size_t i = 0; i < p->plan.parents.len; i++) {
        gateway_api_parent_t *parent = *by_age[i];
        if (parent->gateway->refusal.reason)
            gateway_api_fail(p, &parent->refusal, "ParentNotAccepted",
                             "its Gateway is not accepted");
        if (!parent->refusal.reason) gateway_api_accept_listeners(p, parent, &ids);
    }
}
