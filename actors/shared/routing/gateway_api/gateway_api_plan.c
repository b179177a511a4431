#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "actors/shared/routing/object_age.h"
#include "runtime/api/check.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/custom.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/base/str_list.h"

// ---- reading ------------------------------------------------------------------------------------

const node_t *gateway_api_first(const node_t *map, const char *key) {
    const node_t *list = node_get(map, key);
    return list && list->type == NODE_LIST ? list->first : NULL;
}

const char *gateway_api_text(const node_t *map, const char *key, const char *fallback) {
    const char *text = node_get_str(map, key);
    return text ? text : fallback;
}

int64_t gateway_api_number(const node_t *map, const char *key, int64_t fallback) {
    const node_t *value = node_get(map, key);
    int64_t number;
    return value && node_is_int(value, &number) ? number : fallback;
}

bool gateway_api_has_members(const node_t *map, const char *key) {
    const node_t *inner = node_get(map, key);
    return inner && inner->type == NODE_MAP && inner->first;
}

const node_t *gateway_api_spec(arena_t *arena, const gateway_api_object_t *object) {
    return node_get(custom_content(arena, object->message), "spec");
}

static int age_order(const void *left, const void *right) {
    const gateway_api_object_t *a = left, *b = right;
    const int order =
        object_age_compare(object_meta_read(a->message), object_meta_read(b->message));
    return order ? order : (int)a->kind - (int)b->kind;
}

gateway_api_object_t *gateway_api_by_age(gateway_api_planner_t *p, gateway_api_kind_t first,
                                         gateway_api_kind_t last, size_t *ret_len) {
    size_t len = 0;
    for (gateway_api_kind_t k = first; k <= last; k++) len += p->view->lists[k].len;
    gateway_api_object_t *all = ARENA_ARRAY(p->arena, gateway_api_object_t, len + 1), *next = all;
    for (gateway_api_kind_t k = first; k <= last; k++)
        for (size_t i = 0; i < p->view->lists[k].len; i++) {
            const Meta__ObjectMeta *meta = object_meta_read(p->view->lists[k].at[i]);
            *next++ = (gateway_api_object_t){.kind = k,
                                             .message = p->view->lists[k].at[i],
                                             .ns = or_empty(meta->namespace_),
                                             .name = or_empty(meta->name)};
        }
    qsort(all, len, sizeof *all, age_order);
    *ret_len = len;
    return all;
}

bool gateway_api_names_core(const node_t *reference, const char *kind, const char *fallback) {
    return !*gateway_api_text(reference, "group", "") &&
           streq(gateway_api_text(reference, "kind", fallback), kind);
}

bool gateway_api_is_host(const char *host) {
    size_t dots = 0;
    if (!has_prefix(host, "*.")) return rule_holds(rule_dns_subdomain, host);
    for (const char *c = host; *c; c++) dots += *c == '.';
    return dots <= GATEWAY_API_LABELS_MAX && rule_holds(rule_dns_subdomain, host + 2);
}

const selector_t *gateway_api_read_selector(arena_t *arena, const node_t *selector) {
    text_t json = {.arena = arena};
    const selector_t *parsed;
    void *message;
    why_t why;
    node_write_json(selector, &json);
    if (json_read_msg(arena, &meta__label_selector__descriptor, json.at, json.len, true, &message,
                      &why) ||
        selector_from_message(arena, message, &parsed, &why))
        return nullptr;
    return parsed;
}

const char *gateway_api_hash(arena_t *arena, const char *text) {
    enum { DIGITS = 16 };
    return arena_strndup(arena, csi_hash(arena, text), DIGITS);
}

// ---- deciding -----------------------------------------------------------------------------------

bool gateway_api_fail(gateway_api_planner_t *p, gateway_api_fault_t *fault, const char *reason,
                      const char *format, ...) {
    if (fault->reason) return false;
    text_t message = {.arena = p->arena};
    va_list args;
    va_start(args, format);
    text_addv(&message, format, args);
    va_end(args);
    *fault = (gateway_api_fault_t){.reason = reason, .message = text_str(&message)};
    return false;
}

void gateway_api_fail_share(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                            const share_item_t *item) {
    *fault = (gateway_api_fault_t){0};
    gateway_api_fail(p, fault, SHARE_EVENT_REASON,
                     "namespace %s exceeds its share of the nodes' %llu %s", item->namespace_name,
                     (unsigned long long)item->exceeded->max, item->exceeded->what);
}

void gateway_api_check_fields(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                              const char *reason, const node_t *map, const char *const *known) {
    for (const node_t *one = map && map->type == NODE_MAP ? map->first : NULL; one; one = one->next)
        if (!str_list_ended_has(known, one->key))
            gateway_api_fail(p, fault, reason, "Troupe does not support the field %.100s",
                             one->key);
}

bool gateway_api_is_allowed(const gateway_api_planner_t *p, gateway_api_allowed_t allowed,
                            const char *owner_ns, const char *ns) {
    if (!streq(allowed.from, "Selector"))
        return streq(allowed.from, "All") || (streq(allowed.from, "Same") && streq(owner_ns, ns));
    const ProtobufCMessage *found = p->view->find_namespace(p->view->arg, ns);
    return found && allowed.selector && selector_matches(allowed.selector, found);
}

gateway_api_parent_t *gateway_api_find_parent(gateway_api_planner_t *p, const node_t *reference,
                                              const char *ns) {
    if (!streq(gateway_api_text(reference, "group", GATEWAY_API_GROUP), GATEWAY_API_GROUP))
        return NULL;
    return map_get(&p->parents, arena_printf(&p->scratch, "%s %s/%s",
                                             gateway_api_text(reference, "kind", "Gateway"),
                                             gateway_api_text(reference, "namespace", ns),
                                             gateway_api_text(reference, "name", "")));
}

// ---- the plan -----------------------------------------------------------------------------------

gateway_api_plan_t gateway_api_plan(arena_t *arena, const gateway_api_view_t *view) {
    gateway_api_planner_t p = {.arena = arena, .view = view, .hosts.borrows_keys = true};
    p.plan.has_unknown_hosts = view->lacks_hosts && !view->has_pool;
    gateway_api_add_grants(&p);
    gateway_api_add_protections(&p);
    gateway_api_add_parents(&p);
    gateway_api_open_listeners(&p);
    gateway_api_add_policies(&p);
    gateway_api_add_routes(&p);
    gateway_api_add_ancestors(&p);
    arena_done(&p.scratch);
    map_done(&p.parents);
    map_done(&p.claims);
    map_done(&p.granted);
    map_done(&p.hosts);
    map_done(&p.grants);
    map_done(&p.permits);
    map_done(&p.tenants);
    map_done(&p.targets);
    map_done(&p.sections);
    map_done(&p.found);
    map_done(&p.protected);
    map_done(&p.selections);
    return p.plan;
}

void gateway_api_plan_done(gateway_api_plan_t *plan) {
    vec_done(&plan->classes);
    vec_done(&plan->parents);
    vec_done(&plan->others);
    vec_done(&plan->owners);
    vec_done(&plan->listeners);
    vec_done(&plan->routes);
    vec_done(&plan->policies);
    vec_done(&plan->backends);
    vec_done(&plan->rows);
    vec_done(&plan->hosts);
}

void gateway_api_plan_merge(const gateway_api_plan_t *plan, ingress_plan_t *into) {
    CLEANUP(map_done) map_t names = {.borrows_keys = true};
    for (size_t i = 0; i < into->backends.len; i++)
        map_put(&names, into->backends.at[i].name, into);
    for (size_t i = 0; i < plan->backends.len; i++)
        if (!map_get(&names, plan->backends.at[i].name))
            vec_push(&into->backends, plan->backends.at[i]);
    into->gateways = plan;
}

bool gateway_api_serves(const gateway_api_listener_t *listener) {
    return listener->is_open && !listener->lacks_certificate;
}

bool gateway_api_has_certificates(const gateway_api_listener_t *listener) {
    return gateway_api_serves(listener) && listener->secrets_len;
}
