#include "actors/apiserver/http/discovery/documents.h"
#include "actors/apiserver/http/discovery/discovery.h"
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/hash.h"
#include "runtime/base/version.h"
#include "runtime/format/json_writer.h"

#define PLAIN_TEXT "text/plain; charset=utf-8"

// ---- health -------------------------------------------------------------------------------------
// /livez/CHECK asks for one of them; ?exclude=CHECK leaves one out, ?verbose lists them.
typedef struct {
    const char *name;
    enum { CHECK_ALWAYS, CHECK_IS_READY, CHECK_HAS_STARTED } needs;
} document_check_t;
// An API server answers only when its cache is loaded and it has written its first objects
// (actors/apiserver/startup/first_objects.c). The hooks are Kubernetes' names of these steps.
static const document_check_t health_checks[] = {
    {"ping", CHECK_ALWAYS},
    {"log", CHECK_ALWAYS},
    {"etcd", CHECK_IS_READY},
    {"informer-sync", CHECK_HAS_STARTED},
    {"poststarthook/storage-readiness", CHECK_HAS_STARTED},
    {"poststarthook/crd-informer-synced", CHECK_HAS_STARTED},
    {"poststarthook/start-system-namespaces-controller", CHECK_HAS_STARTED},
    {"poststarthook/scheduling/bootstrap-system-priority-classes", CHECK_HAS_STARTED},
    {"poststarthook/priority-and-fairness-config-producer", CHECK_HAS_STARTED},
    {"poststarthook/bootstrap-controller", CHECK_HAS_STARTED},
    {"poststarthook/kube-apiserver-autoregistration", CHECK_HAS_STARTED},
    {"autoregister-completion", CHECK_HAS_STARTED},
};

// Liveness is the gateway's own: a restart of it would not bring an API server back.
static bool holds(const document_ask_t *ask, const char *probe, const document_check_t *check) {
    return ask->is_ready || check->needs == CHECK_ALWAYS || streq(probe, "livez") ||
           (check->needs == CHECK_HAS_STARTED && !ask->is_starting);
}

static document_result_t make_health_metrics(const document_ask_t *ask, http_document_t *ret) {
    static const char *const probes[] = {"healthz", "livez", "readyz"};
    ret->content_type = "text/plain; version=0.0.4; charset=utf-8";
    text_add(&ret->body, "# HELP kubernetes_healthcheck 1 if the check passes now, else 0.\n"
                         "# TYPE kubernetes_healthcheck gauge\n");
    for (size_t i = 0; i < LENGTH_OF(health_checks); i++)
        for (size_t k = 0; k < LENGTH_OF(probes); k++)
            text_addf(&ret->body, "kubernetes_healthcheck{name=\"%s\",type=\"%s\"} %d\n",
                      health_checks[i].name, probes[k], holds(ask, probes[k], &health_checks[i]));
    return DOCUMENT_FOUND;
}

static void add_health(const document_ask_t *ask, const char *probe, const char *only,
                       http_document_t *ret) {
    bool is_ok = true;
    const char *excluded = or_empty(ask->query(ask->arg, "exclude"));
    text_t details = TEXT_HEAP;
    for (size_t i = 0; i < LENGTH_OF(health_checks); i++) {
        const document_check_t *check = &health_checks[i];
        if (*only && !streq(only, check->name)) continue;
        if (streq(excluded, check->name)) {
            text_addf(&details, "[+]%s excluded: ok\n", check->name);
        } else if (holds(ask, probe, check)) {
            text_addf(&details, "[+]%s ok\n", check->name);
        } else {
            text_addf(&details, "[-]%s failed: no API server is reachable\n", check->name);
            is_ok = false;
        }
    }
    ret->code = is_ok ? 200 : 500;
    ret->content_type = PLAIN_TEXT;
    if (is_ok && !ask->query(ask->arg, "verbose"))
        text_add(&ret->body, "ok");
    else
        text_addf(&ret->body, "%s%s check %s\n", text_str(&details), probe,
                  is_ok ? "passed" : "failed");
    text_done(&details);
}

static document_result_t make_health(arena_t *arena, const document_ask_t *ask,
                                     http_document_t *ret) {
    const char *probe = ask->path + strspn(ask->path, "/");
    size_t len = strcspn(probe, "/");
    const char *only = probe + len + strspn(probe + len, "/");
    bool is_known = !*only;
    for (size_t i = 0; i < LENGTH_OF(health_checks); i++)
        is_known |= streq(only, health_checks[i].name);
    if (!is_known) return DOCUMENT_NO_PATH;
    add_health(ask, arena_strndup(arena, probe, len), only, ret);
    return DOCUMENT_FOUND;
}

// ---- version and paths --------------------------------------------------------------------------
static void add_version(text_t *out) {
    json_addf(out,
              "{\n"
              "  'major': '1',\n"
              "  'minor': '" KUBERNETES_MINOR "',\n"
              "  'emulationMajor': '1',\n"
              "  'emulationMinor': '" KUBERNETES_MINOR "',\n"
              "  'minCompatibilityMajor': '1',\n"
              "  'minCompatibilityMinor': '" KUBERNETES_MINOR_BEFORE "',\n"
              "  'gitVersion': '" KUBERNETES_VERSION "+troupe-" TROUPE_VERSION "',\n"
              "  'gitCommit': '%s',\n"
              "  'gitTreeState': '%s',\n"
              "  'buildDate': '1970-01-01T00:00:00Z',\n"
              "  'goVersion': '',\n"
              "  'compiler': 'gcc',\n"
              "  'platform': 'linux/" TROUPE_ARCH "'\n"
              "}",
              version_commit(), strstr(version_commit(), "dirty") ? "dirty" : "clean");
}

static void add_paths(const group_versions_t *all, text_t *out) {
    static const char *const others[] = {"/healthz",    "/livez",  "/metrics", "/openapi/v2",
                                         "/openapi/v3", "/readyz", "/version"};
    json_addf(out, "{\n  'paths': [\n    '/api',\n    '/api/v1',\n    '/apis'");
    discovery_paths(all, out);
    for (size_t i = 0; i < LENGTH_OF(others); i++) json_addf(out, ",\n    '%s'", others[i]);
    text_add(out, "\n  ]\n}");
}

// ---- discovery ----------------------------------------------------------------------------------
static const char *add_etag(arena_t *arena, http_document_t *ret) {
    uint64_t hash = hash_fnv64a(text_str(&ret->body), ret->body.len);
    const char *etag = arena_printf(arena, "\"%016llX\"", (unsigned long long)hash);
    ret->headers[0] = (http_header_t){"ETag", etag};
    ret->headers[1] = (http_header_t){"Vary", "Accept"};
    return etag;
}

// Clients keep the aggregated documents, and ask whether they have changed.
static void add_aggregated(arena_t *arena, const document_ask_t *ask, const group_versions_t *all,
                           bool is_core, http_document_t *ret) {
    discovery_aggregated(ask->scheme, all, is_core, &ret->body);
    const char *etag = add_etag(arena, ret);
    ret->headers[2] = (http_header_t){"Cache-Control", "public"};
    ret->content_type = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
    if (!streq(or_empty(ask->if_none_match), etag)) return;
    text_done(&ret->body);
    ret->body = TEXT_HEAP;
    ret->code = 304;
    ret->content_type = NULL;
}

static bool add_document(arena_t *arena, const rest_route_t *route, const document_ask_t *ask,
                         http_document_t *ret) {
    text_t *out = &ret->body;
    const scheme_t *s = ask->scheme;
    group_versions_t all = {0}; // a document about one version needs none
    if (!*route->version) all = group_versions_list(arena, s, ask->registered, ask->registered_len);
    switch (route->kind) {
    case ROUTE_ROOT: add_paths(&all, out); return true;
    case ROUTE_VERSION: add_version(out); return true;
    case ROUTE_CORE:
    case ROUTE_GROUPS: {
        bool is_core = route->kind == ROUTE_CORE;
        if (ask->shape != SHAPE_DISCOVERY) group_versions_drop_removed(&all);
        if (ask->shape == SHAPE_DISCOVERY)
            add_aggregated(arena, ask, &all, is_core, ret);
        else if (is_core)
            discovery_core(ask->server_address, out);
        else
            discovery_groups(&all, out);
        return true;
    }
    case ROUTE_GROUP: return discovery_group(&all, route->group, out);
    case ROUTE_RESOURCES: return discovery_resources(s, route->group, route->version, out);
    case ROUTE_OPENAPI:
        if (*route->name) return openapi_other_document(s, &all, route->name, out);
        if (*route->version) return false; // openapi_cache.h has those that exist
        openapi_index(s, &all, out);
        return true;
    default: return false;
    }
}

static void make_yaml(arena_t *arena, http_document_t *ret) {
    node_t *tree;
    if (node_parse_json(arena, ret->body.at, ret->body.len, SIZE_MAX, &tree, NULL)) return;
    text_t yaml = TEXT_HEAP;
    node_write_yaml(tree, &yaml);
    text_done(&ret->body);
    ret->body = yaml;
    ret->content_type = "application/yaml";
}

document_result_t document_make(arena_t *arena, const rest_route_t *route,
                                const document_ask_t *asked, http_document_t *ret) {
    document_ask_t with_scheme = *asked, *ask = &with_scheme;
    if (!ask->scheme) ask->scheme = &scheme_compiled;
    *ret = (http_document_t){.code = 200, .content_type = "application/json", .body = TEXT_HEAP};
    if (route->kind == ROUTE_HEALTH) return make_health(arena, ask, ret);
    bool is_read = streq(ask->method, "GET");
    if (is_read && streq(ask->path, "/metrics/slis")) return make_health_metrics(ask, ret);
    if (route->kind == ROUTE_UNKNOWN)
        return has_prefix(ask->path, "/api/") ? DOCUMENT_NO_RESOURCE : DOCUMENT_NO_PATH;
    if (!is_read) return DOCUMENT_NO_METHOD;
    if (add_document(arena, route, ask, ret)) {
        bool lists_kinds = route->kind >= ROUTE_CORE && route->kind <= ROUTE_RESOURCES;
        if (lists_kinds && ask->wants_yaml) make_yaml(arena, ret);
        return DOCUMENT_FOUND;
    }
    text_done(&ret->body);
    // Of a custom group, only what is served is a path.
    bool knows_group =
        route->kind == ROUTE_RESOURCES && discovery_has_group(&scheme_compiled, route->group);
    return knows_group ? DOCUMENT_NO_RESOURCE : DOCUMENT_NO_PATH;
}
