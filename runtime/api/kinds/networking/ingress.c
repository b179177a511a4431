// ingress - Ingress, also as extensions/v1beta1.
#include "runtime/api/kinds/networking/ingress.h"
#include "k8s/extensions_v1beta1.pb-c.h"
#include "runtime/api/kinds/podspec/workload.h"
#include "runtime/base/str_list.h"

typedef Networking__Ingress ingress_object_t;

static void ingress_defaults(arena_t *arena, ProtobufCMessage *obj) {
    object_meta(arena, obj);
    fill_message(arena, obj, "spec");
    fill_message(arena, fill_message(arena, obj, "status"), "loadBalancer");
}

// ---- the old version ----------------------------------------------------------------------------
// Names a backend's service in one text and one number or name; all other fields have the numbers
// that they have in v1.
typedef ExtensionsV1beta1__IngressBackend old_backend_t;
typedef Networking__IngressBackend ingress_backend_t;

static void backend_to_stored(arena_t *arena, const old_backend_t *old,
                              ingress_backend_t *ret_now) {
    if (!old || !ret_now || is_empty(old->servicename)) return;
    ret_now->service = MSG_NEW(arena, Networking__IngressServiceBackend,
                               networking__ingress_service_backend__descriptor);
    ret_now->service->name = old->servicename;
    ret_now->service->port = MSG_NEW(arena, Networking__ServiceBackendPort,
                                     networking__service_backend_port__descriptor);
    const Intstr__IntOrString *port = old->serviceport;
    if (intstr_is_str(port))
        ret_now->service->port->name = port->strval;
    else if (port)
        SET_NUM(ret_now->service->port, number, port->intval);
}

static void backend_from_stored(arena_t *arena, const ingress_backend_t *now,
                                old_backend_t *ret_old) {
    if (!now || !ret_old || !now->service) return;
    const Networking__ServiceBackendPort *port = now->service->port;
    ret_old->servicename = now->service->name;
    ret_old->serviceport = port && !is_empty(port->name)
                               ? intstr_str(arena, port->name)
                               : intstr_int(arena, port ? port->number : 0);
}

typedef ExtensionsV1beta1__HTTPIngressRuleValue old_http_t;
typedef Networking__HTTPIngressRuleValue http_t;
typedef void backend_fn(arena_t *arena, old_backend_t *old, ingress_backend_t *now);

static void to_stored(arena_t *arena, old_backend_t *old, ingress_backend_t *now) {
    backend_to_stored(arena, old, now);
}
static void from_stored(arena_t *arena, old_backend_t *old, ingress_backend_t *now) {
    backend_from_stored(arena, now, old);
}

// Both messages have the same shape: one is made from the other.
static void each_backend(arena_t *arena, const ExtensionsV1beta1__IngressSpec *old,
                         const Networking__IngressSpec *now, backend_fn *convert) {
    if (!old || !now) return;
    convert(arena, old->backend, now->defaultbackend);
    for (size_t i = 0; i < old->n_rules && i < now->n_rules; i++) {
        const ExtensionsV1beta1__IngressRuleValue *old_value = old->rules[i]->ingressrulevalue;
        const Networking__IngressRuleValue *value = now->rules[i]->ingressrulevalue;
        const old_http_t *old_http = old_value ? old_value->http : NULL;
        const http_t *http = value ? value->http : NULL;
        for (size_t p = 0; old_http && http && p < old_http->n_paths && p < http->n_paths; p++)
            convert(arena, old_http->paths[p]->backend, http->paths[p]->backend);
    }
}

static ProtobufCMessage *ingress_to_stored(arena_t *arena, const ProtobufCMessage *obj) {
    ingress_object_t *now = workload_repack(arena, obj, &networking__ingress__descriptor);
    each_backend(arena, ((const ExtensionsV1beta1__Ingress *)obj)->spec, now->spec, to_stored);
    return &now->base;
}

static ProtobufCMessage *ingress_from_stored(arena_t *arena, const ProtobufCMessage *obj) {
    ExtensionsV1beta1__Ingress *old =
        workload_repack(arena, obj, &extensions_v1beta1__ingress__descriptor);
    each_backend(arena, old->spec, ((const ingress_object_t *)obj)->spec, from_stored);
    return &old->base;
}

static void old_ingress_defaults(arena_t *arena, ProtobufCMessage *obj) {
    ingress_defaults(arena, obj);
    const ExtensionsV1beta1__IngressSpec *spec = ((ExtensionsV1beta1__Ingress *)obj)->spec;
    for (size_t i = 0; i < spec->n_rules; i++) {
        const ExtensionsV1beta1__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        for (size_t p = 0; value && value->http && p < value->http->n_paths; p++)
            FILL_STR_PTR(value->http->paths[p]->pathtype, "ImplementationSpecific");
    }
}

// ---- texts --------------------------------------------------------------------------------------
// Cells get the asked version: what both have is found by name.
static const void *stored_of(arena_t *a, const ProtobufCMessage *obj) {
    return obj->descriptor == &networking__ingress__descriptor ? obj : ingress_to_stored(a, obj);
}

static const char *class_of(const Networking__IngressSpec *spec) {
    return spec && spec->ingressclassname ? spec->ingressclassname : "<none>";
}

static const char *addresses(arena_t *a, const ingress_object_t *ingress) {
    const Networking__IngressStatus *status = ingress->status;
    const Networking__IngressLoadBalancerStatus *balancer = status ? status->loadbalancer : NULL;
    size_t len = 0, unique = 0, most = balancer ? balancer->n_ingress : 0;
    const char **at = ARENA_ARRAY(a, const char *, most + 1);
    for (size_t i = 0; i < most; i++) {
        const char *ip = or_empty(balancer->ingress[i]->ip);
        const char *host = or_empty(balancer->ingress[i]->hostname);
        if (*ip || *host) at[len++] = *ip ? ip : host;
    }
    str_list_sort(at, len);
    for (size_t i = 0; i < len; i++)
        if (!unique || !streq(at[unique - 1], at[i])) at[unique++] = at[i];
    return cell_joined(a, at, unique);
}

static const char *cell_class(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    return class_of(((const ingress_object_t *)stored_of(a, obj))->spec);
}

static const char *cell_hosts(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    const Networking__IngressSpec *spec = ((const ingress_object_t *)stored_of(a, obj))->spec;
    text_t out = {.arena = a};
    size_t shown = 0, len = spec ? spec->n_rules : 0;
    for (size_t i = 0; i < len && shown < LISTED_MAX; i++)
        if (!is_empty(spec->rules[i]->host))
            text_addf(&out, "%s%s", shown++ ? "," : "", spec->rules[i]->host);
    if (!shown) return "*";
    if (len > LISTED_MAX) text_addf(&out, " + %zu more...", len - LISTED_MAX);
    return text_str(&out);
}

static const char *cell_address(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    return addresses(a, stored_of(a, obj));
}

static const char *cell_ports(arena_t *a, const ProtobufCMessage *obj, int64_t now_ms) {
    const Networking__IngressSpec *spec = ((const ingress_object_t *)stored_of(a, obj))->spec;
    return spec && spec->n_tls ? "80, 443" : "80";
}

static const column_t ingress_columns[] = {
    COLUMN_NAME,
    {"Class", "Which controller serves the rules.", 0, cell_class},
    {"Hosts", "The hosts of the rules.", 0, cell_hosts},
    {"Address", "Where the rules are served.", 0, cell_address},
    {"Ports", "The ports of the hosts.", 0, cell_ports},
    COLUMN_AGE,
    COLUMNS_END,
};

static const char *backend_text(const page_t *page, const Networking__IngressBackend *backend) {
    if (backend && backend->service) {
        const Networking__ServiceBackendPort *port = backend->service->port;
        const char *name = port ? or_empty(port->name) : "";
        const char *number = cell_number(page->arena, port ? port->number : 0);
        return arena_printf(page->arena, "%s:%s", or_empty(backend->service->name),
                            *name ? name : number);
    }
    if (!backend || !backend->resource) return "";
    const Core__TypedLocalObjectReference *r = backend->resource;
    return arena_printf(page->arena, "APIGroup: %s, Kind: %s, Name: %s",
                        r->apigroup ? r->apigroup : "<none>", or_empty(r->kind), or_empty(r->name));
}

static void add_rules(page_t *page, const Networking__IngressSpec *spec, const char *otherwise) {
    size_t count = 0;
    page_add(page, 0, "Rules:\n");
    page_add(page, 1, "Host\tPath\tBackends\n");
    page_add(page, 1, "----\t----\t--------\n");
    for (size_t i = 0; spec && i < spec->n_rules; i++) {
        const Networking__IngressRuleValue *value = spec->rules[i]->ingressrulevalue;
        if (!value || !value->http) continue;
        count++;
        page_add(page, 1, "%s\t\n", is_empty(spec->rules[i]->host) ? "*" : spec->rules[i]->host);
        for (size_t p = 0; p < value->http->n_paths; p++)
            page_add(page, 2, "\t%s \t%s\n", or_empty(value->http->paths[p]->path),
                     backend_text(page, value->http->paths[p]->backend));
    }
    if (!count) page_add(page, 1, "*\t*\t%s\n", otherwise);
}

static void describe_ingress(page_t *page, const ProtobufCMessage *obj) {
    const ingress_object_t *ingress = stored_of(page->arena, obj);
    const Networking__IngressSpec *spec = ingress->spec;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    const char *otherwise =
        spec && spec->defaultbackend ? backend_text(page, spec->defaultbackend) : "<default>";
    page_add(page, 0, "Name:\t%s\n", or_empty(meta->name));
    page_labels(page, "Labels", meta->labels, meta->n_labels);
    page_add(page, 0, "Namespace:\t%s\n", or_empty(meta->namespace_));
    page_add(page, 0, "Address:\t%s\n", addresses(page->arena, ingress));
    page_add(page, 0, "Ingress Class:\t%s\n", class_of(spec));
    page_add(page, 0, "Default backend:\t%s\n", otherwise);
    if (spec && spec->n_tls) page_add(page, 0, "TLS:\n");
    for (size_t i = 0; spec && i < spec->n_tls; i++) {
        const Networking__IngressTLS *tls = spec->tls[i];
        const char *hosts = page_joined(page, tls->hosts, tls->n_hosts, ",");
        if (is_empty(tls->secretname))
            page_add(page, 1, "SNI routes %s\n", hosts);
        else
            page_add(page, 1, "%s terminates %s\n", tls->secretname, hosts);
    }
    add_rules(page, spec, otherwise);
    page_annotations(page, "Annotations", meta);
    page_events(page);
}

// ---- the rows -----------------------------------------------------------------------------------
#define INGRESS                                                                                \
    .name = "Ingress", .plural = "ingresses", .singular = "ingress", .short_names = "ing",     \
    .verbs = ALL_VERBS, .namespaced = true, .strategy = WORKLOAD, .storage_prefix = "ingress", \
    .subresources = with_status, .columns = ingress_columns, .describe = describe_ingress

const kind_t ingress_kind = {
    INGRESS,
    .group = "networking.k8s.io",
    .version = "v1",
    .type = &networking__ingress__descriptor,
    .list_type = &networking__ingress_list__descriptor,
    .defaults = ingress_defaults,
    .prepare_create = workload_prepare_create,
    .prepare_update = workload_prepare_update,
    .prepare_status = keep_spec,
    .validate = ingress_validate,
    .validate_status = ingress_validate_status,
};

const kind_t ingress_extensions_kind = {
    INGRESS,
    .group = "extensions",
    .version = "v1beta1",
    .type = &extensions_v1beta1__ingress__descriptor,
    .list_type = &extensions_v1beta1__ingress_list__descriptor,
    .stored_as = &ingress_kind,
    .to_stored = ingress_to_stored,
    .from_stored = ingress_from_stored,
    .defaults = old_ingress_defaults,
};
