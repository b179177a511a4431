// Paths of Kubernetes' HTTP API, and the forms in which a client wants its answer.
#include "actors/apiserver/http/rest/media.h"
#include "actors/apiserver/http/rest/route.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

static const char *const kinds[] = {"unknown",   "root",   "metrics", "health",    "version",
                                    "core",      "groups", "group",   "resources", "openapi",
                                    "openapi 2", "join",   "replace", "objects"};

// "objects apps/v1 ns=default deployments/web/scale"
static void print_route(const rest_route_t *r, text_t *out) {
    text_add(out, kinds[r->kind]);
    if (r->kind == ROUTE_UNKNOWN) return;
    if (*r->version) text_addf(out, " %s/%s", r->group, r->version);
    if (*r->ns) text_addf(out, " ns=%s", r->ns);
    if (*r->plural) text_addf(out, " %s", r->plural);
    if (*r->name) text_addf(out, "/%s", r->name);
    if (*r->sub) text_addf(out, "/%s", r->sub);
    if (r->is_watch) text_add(out, " watch");
}

Test(route, reads_each_form_of_path)
{
    static const struct {
        const char *path, *route;
    } rows[] = {
        {"/api", "core"},
        {"/api/", "core"},
        {"/apis", "groups"},
        {"/apis/apps", "group"},
        {"/api/v1", "resources /v1"},
        {"/apis/apps/v1", "resources apps/v1"},
        {"/version", "version"},
        {"/readyz/ping", "health"},
        {"/openapi/v3", "openapi"},
        {"/openapi/v3/api/v1", "openapi /v1"},
        {"/openapi/v3/apis/apps/v1", "openapi apps/v1"},
        {"/openapi/v3/apis/apps", "openapi/apis/apps"},
        {"/openapi/v3/api", "openapi/api"},
        {"/openapi/v3/version", "openapi/version"},
        {"/cluster/join/worker", "join/worker"},
        {"/cluster/join", "unknown"},
        {"/cluster/replace/worker/w1", "replace/worker/w1"},
        {"/api/v1/nodes", "objects /v1 nodes"},
        {"/api/v1/nodes/n1/status", "objects /v1 nodes/n1/status"},
        {"/api/v1/namespaces", "objects /v1 namespaces"},
        {"/api/v1/namespaces/a", "objects /v1 namespaces/a"},
        {"/api/v1/namespaces/a/status", "objects /v1 namespaces/a/status"},
        {"/api/v1/namespaces/a/finalize", "objects /v1 namespaces/a/finalize"},
        {"/api/v1/namespaces/a/pods", "objects /v1 ns=a pods"},
        {"/api/v1/namespaces/a/pods/p/log", "objects /v1 ns=a pods/p/log"},
        {"/apis/apps/v1/namespaces/a/deployments/d/scale",
         "objects apps/v1 ns=a deployments/d/scale"},
        {"/api/v1/watch/namespaces/a/pods", "objects /v1 ns=a pods watch"},
        {"/api/v1/namespaces/a/pods/p/log/x", "unknown"},
        {"/api/v1/namespaces/a/pods/p/proxy/x/y", "objects /v1 ns=a pods/p/proxy"},
        {"/api/v1/namespaces/a/pods/p/proxy//x", "objects /v1 ns=a pods/p/proxy"},
        {"//api/v1/namespaces/a/pods//", "objects /v1 ns=a pods"},
        {"/api/v1/namespaces//pods", "objects /v1 pods"},
        {"/api/v1/namespaces//status", "unknown"},
        {"/api/v1/namespaces/a//pods", "unknown"},
        {"/api/v1/namespaces/a/pods//log", "unknown"},
        {"/api/v1/namespaces/a/pods/p//log", "unknown"},
        {"/api/v1//nodes", "unknown"},
        {"/api//v1", "unknown"},
        {"/apis//v1/nodes", "unknown"},
        {"/apis/apps//deployments", "unknown"},
        {"/", "root"},
        {"", "root"},
        {"/metrics", "metrics"},
        {"/metrics/x", "unknown"},
        {"/openapi/v2", "openapi 2"},
        {"/openapi/v4", "unknown"},
        {"/a/b/c/d/e/f/g/h/i/j/k/l/m/n/o/p", "unknown"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        rest_route_t route = route_parse(&arena, rows[i].path);
        text_t out = {.arena = &arena};
        print_route(&route, &out);
        cr_expect_str_eq(text_str(&out), rows[i].route, "%s", rows[i].path);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(media, the_best_form_that_is_served_is_taken)
{
    static const struct {
        const char *accept;
        bool ok;
        media_t media;
    } rows[] = {
        {NULL, true, {MEDIA_JSON, SHAPE_OBJECT}},
        {"*/*", true, {MEDIA_JSON, SHAPE_OBJECT}},
        {"application/yaml", true, {MEDIA_YAML, SHAPE_OBJECT}},
        {"application/json;q=0.5,application/yaml", true, {MEDIA_YAML, SHAPE_OBJECT}},
        {"text/html,application/json;q=0.9,*/*;q=0.8", true, {MEDIA_JSON, SHAPE_OBJECT}},
        {"application/vnd.kubernetes.protobuf,application/json",
         true,
         {MEDIA_PROTOBUF, SHAPE_OBJECT}},
        {"application/json;as=Table;v=v1;g=meta.k8s.io,application/json",
         true,
         {MEDIA_JSON, SHAPE_TABLE}},
        {"application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json",
         true,
         {MEDIA_JSON, SHAPE_TABLE, true}},
        {"application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io",
         true,
         {MEDIA_JSON, SHAPE_METADATA}},
        {"application/json;as=Table;v=v9;g=meta.k8s.io", false, {0}},
        {"text/html", false, {0}},
        {"application/*", false, {0}},
        {"x", false, {0}},
        {",;,=,", false, {0}},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        media_t media;
        bool ok = media_negotiate(rows[i].accept, MEDIA_SHAPES_OF_OBJECTS, &media);
        cr_expect_eq(ok, rows[i].ok, "%s", or_empty(rows[i].accept));
        if (!ok) continue;
        cr_expect_eq(media.type, rows[i].media.type, "%s", or_empty(rows[i].accept));
        cr_expect_eq(media.shape, rows[i].media.shape, "%s", or_empty(rows[i].accept));
        cr_expect_eq(media.is_beta, rows[i].media.is_beta, "%s", or_empty(rows[i].accept));
    }
    cr_expect(media_negotiate("application/*", MEDIA_SHAPES_OF_OBJECTS | MEDIA_TAKES_WILDCARD,
                              &(media_t){0}));
    ASSERT_NO_LEAKS();
}
