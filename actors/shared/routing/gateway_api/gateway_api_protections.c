// gateway_api_protections - finds the objects that the access policies of other controllers target.
//
// Troupe implements none of these policies, so it closes their targets. A policy reaches only its
// own namespace, and those with a ReferenceGrant for it. So no tenant can close another one's site.
#include "actors/shared/routing/gateway_api/gateway_api_inner.h"
#include "runtime/base/str_list.h"

#define ISTIO_ROOT_NAMESPACE "istio-system" // its policies may target a class
#define GATEWAY_NAME_LABEL   GATEWAY_API_GROUP "/gateway-name"
// Each object is compared with the selectors for its kind and namespace. Beyond this size they are
// not evaluated, and select all objects.
constexpr size_t SELECTORS_MAX_BYTES = 32 << 10;
constexpr int FIELD_DEPTH_MAX = 3;

typedef struct gateway_api_selection {
    const char *policy; // "KIND NAMESPACE/NAME"
    const char *kind, *section;
    const selector_t *selector; // nullptr: it is not valid, and selects all objects
    size_t bytes, total_bytes;  // its own size; that of the list from here on
    const struct gateway_api_selection *next;
} gateway_api_selection_t;

// ---- which policies restrict access -------------------------------------------------------------

static bool has_field_with(const node_t *map, const char *const *words, int depth) {
    if (!map || map->type != NODE_MAP || depth > FIELD_DEPTH_MAX) return false;
    for (const node_t *field = map->first; field; field = field->next) {
        for (const char *const *word = words; *word; word++)
            if (strcasestr(field->key, *word)) return true;
        if (has_field_with(field, words, depth + 1)) return true;
    }
    return false;
}

static bool restricts_access(gateway_api_kind_t kind, const node_t *spec) {
    static const char *const of_clients[] = {"clientValidation", nullptr};
    static const char *const of_traffic[] = {"auth", "jwt", "rbac", "acl", "extProc", nullptr};
    static const char *const harmless[] = {"targetRef", "targetRefs", "targetSelectors",
                                           "mergeType", "cors",       nullptr};
    if (kind == GATEWAY_API_ISTIO) return true; // an empty one allows nothing
    if (!spec || spec->type != NODE_MAP) return false;
    if (kind == GATEWAY_API_ENVOY_CLIENTS) return has_field_with(spec, of_clients, 1);
    if (kind == GATEWAY_API_KGATEWAY || kind == GATEWAY_API_AGENTGATEWAY)
        return has_field_with(spec, of_traffic, 1);
    if (kind != GATEWAY_API_ENVOY_SECURITY) return true;
    for (const node_t *field = spec->first; field; field = field->next)
        if (!str_list_ended_has(harmless, field->key)) return true;
    return false;
}

// ---- their targets ------------------------------------------------------------------------------

// `name` "" gives the key of the selectors.
static const char *target_key(gateway_api_planner_t *p, const char *kind, const char *ns,
                              const char *name, const char *section) {
    return arena_printf(&p->scratch, "%s %s/%s|%s", kind, ns, name, section);
}

static void add_named(gateway_api_planner_t *p, const char *key, const char *policy) {
    if (!map_get(&p->protected, key)) map_put(&p->protected, key, (void *)policy);
}

static void add_reference(gateway_api_planner_t *p, const char *ns, const char *policy,
                          const node_t *reference) {
    const char *kind = gateway_api_text(reference, "kind", "");
    if (!streq(gateway_api_text(reference, "namespace", ns), ns)) return;
    if (streq(kind, "GatewayClass") && streq(ns, ISTIO_ROOT_NAMESPACE)) ns = "";
    add_named(p,
              target_key(p, kind, ns, gateway_api_text(reference, "name", ""),
                         gateway_api_text(reference, "sectionName", "")),
              policy);
}

static void add_selection(gateway_api_planner_t *p, map_t *lists, const char *key,
                          gateway_api_selection_t selection) {
    selection.next = map_get(lists, key);
    selection.total_bytes = selection.bytes + (selection.next ? selection.next->total_bytes : 0);
    if (selection.total_bytes - selection.bytes <= SELECTORS_MAX_BYTES)
        map_put(lists, key, arena_dup(p->arena, &selection, sizeof selection));
}

static gateway_api_selection_t read_selection(gateway_api_planner_t *p, const char *policy,
                                              const node_t *entry) {
    static const char *const fields[] = {"matchLabels", "matchExpressions"};
    node_t *labels = node_new(&p->scratch, NODE_MAP);
    text_t json = {.arena = &p->scratch};
    for (size_t i = 0; i < LENGTH_OF(fields); i++)
        if (node_get(entry, fields[i]))
            node_put(&p->scratch, labels, fields[i],
                     node_dup(&p->scratch, node_get(entry, fields[i])));
    node_write_json(entry, &json);
    return (gateway_api_selection_t){
        .policy = policy,
        .kind = arena_strdup(p->arena, gateway_api_text(entry, "kind", "")),
        .section = arena_strdup(p->arena, gateway_api_text(entry, "sectionName", "")),
        .selector = gateway_api_read_selector(p->arena, labels),
        .bytes = json.len};
}

static const char *source_key(gateway_api_planner_t *p, const char *kind, const char *ns) {
    return arena_printf(&p->scratch, "%s %s", kind, ns);
}

// Without a reference, a policy of Istio selects pods of its namespace. Istio would make pods for
// each Gateway there, and only the label with the Gateway's name is known.
static void add_pod_selection(gateway_api_planner_t *p, const char *ns, const char *policy,
                              const node_t *spec) {
    const char *gateway =
        node_get_str(node_get(node_get(spec, "selector"), "matchLabels"), GATEWAY_NAME_LABEL);
    if (gateway) return add_named(p, target_key(p, "Gateway", ns, gateway, ""), policy);
    if (node_get(spec, "targetRef") || gateway_api_first(spec, "targetRefs")) return;
    add_selection(p, &p->selections, target_key(p, "Gateway", ns, "", ""),
                  (gateway_api_selection_t){.policy = policy, .kind = "Gateway", .section = ""});
}

// `far` gets the selections that reach other namespaces, by the kind and namespace of the policy.
static void add_policy(gateway_api_planner_t *p, const gateway_api_object_t *object, map_t *far) {
    const node_t *spec = gateway_api_spec(&p->scratch, object);
    if (!restricts_access(object->kind, spec)) return;
    const char *kind = gateway_api_names[object->kind].name, *ns = object->ns;
    const char *policy = arena_printf(p->arena, "%s %s/%s", kind, ns, object->name);
    if (node_get(spec, "targetRef")) add_reference(p, ns, policy, node_get(spec, "targetRef"));
    GATEWAY_API_EACH(one, spec, "targetRefs") add_reference(p, ns, policy, one);
    if (object->kind == GATEWAY_API_ISTIO) add_pod_selection(p, ns, policy, spec);
    GATEWAY_API_EACH(one, spec, "targetSelectors") {
        const gateway_api_selection_t found = read_selection(p, policy, one);
        add_selection(p, &p->selections, target_key(p, found.kind, ns, "", found.section), found);
        if (!streq(gateway_api_text(node_get(one, "namespaces"), "from", "Same"), "Same"))
            add_selection(p, far, source_key(p, kind, ns), found);
    }
}

// A grant for a policy's kind and namespace counts as consent to all of its selectors.
static void add_granted(gateway_api_planner_t *p, const char *ns, const node_t *grants,
                        const map_t *far) {
    CLEANUP(map_done) map_t seen = {};
    for (const node_t *grant = grants->first; grant; grant = grant->next)
        GATEWAY_API_EACH(from, grant, "from") {
            const char *key = source_key(p, gateway_api_text(from, "kind", ""),
                                         gateway_api_text(from, "namespace", ""));
            if (map_put(&seen, key, p)) continue;
            for (const gateway_api_selection_t *s = map_get(far, key); s; s = s->next)
                add_selection(p, &p->selections, target_key(p, s->kind, ns, "", s->section), *s);
        }
}

void gateway_api_add_protections(gateway_api_planner_t *p) {
    CLEANUP(map_done) map_t far = {};
    size_t len;
    const gateway_api_object_t *all =
        gateway_api_by_age(p, GATEWAY_API_FIRST_FOREIGN, GATEWAY_API_KINDS - 1, &len);
    for (size_t i = 0; i < len; i++) {
        add_policy(p, &all[i], &far);
        arena_clear(&p->scratch);
    }
    const char *ns;
    void *grants;
    for (size_t at = 0; map_len(&far) && map_next(&p->grants, &at, &ns, &grants);)
        add_granted(p, ns, grants, &far);
}

// ---- questions ----------------------------------------------------------------------------------

static const char *find_protection(gateway_api_planner_t *p, const char *kind,
                                   const ProtobufCMessage *object, const char *ns, const char *name,
                                   const char *section) {
    if (!is_empty(object_annotation(object, GATEWAY_API_KONG_PLUGINS)))
        return "the annotation " GATEWAY_API_KONG_PLUGINS;
    if (!map_len(&p->protected) && !map_len(&p->selections)) return nullptr;
    const char *named = map_get(&p->protected, target_key(p, kind, ns, name, section));
    if (named) return named;
    for (const gateway_api_selection_t *s =
             map_get(&p->selections, target_key(p, kind, ns, "", section));
         s; s = s->next)
        if (s->total_bytes > SELECTORS_MAX_BYTES || !s->selector ||
            selector_matches(s->selector, object))
            return s->policy;
    return nullptr;
}

static bool refuse_for(gateway_api_planner_t *p, gateway_api_fault_t *fault, const char *cause) {
    return gateway_api_fail(p, fault, GATEWAY_API_PROTECTED,
                            "requests are refused, because %s may restrict access and Troupe does "
                            "not implement it; remove it, or use a class of its controller",
                            cause);
}

bool gateway_api_check_protection(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                                  const gateway_api_object_t *object, const char *section) {
    const char *cause = find_protection(p, gateway_api_names[object->kind].name, object->message,
                                        object->ns, object->name, section);
    return !cause || refuse_for(p, fault, cause);
}

bool gateway_api_check_backend(gateway_api_planner_t *p, gateway_api_fault_t *fault,
                               const ingress_upstream_t *backend) {
    const Meta__ObjectMeta *meta = backend->service->metadata;
    const char *const sections[] = {"", or_empty(backend->port->name)};
    for (size_t i = 0; i < LENGTH_OF(sections); i++) {
        const char *cause = find_protection(p, "Service", &backend->service->base, meta->namespace_,
                                            meta->name, sections[i]);
        if (cause)
            return refuse_for(p, fault,
                              arena_printf(&p->scratch, "%s for Service %s", cause, meta->name));
    }
    return true;
}
