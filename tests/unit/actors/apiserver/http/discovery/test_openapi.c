// OpenAPI documents as clients read them: operations, schemas, and the rules by which lists merge.
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/tree/node.h"
#include "support/leaks.h"
#include <criterion/criterion.h>

static arena_t arena;
static void tear_down(void) {
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

static const node_t *parse(text_t *json) {
    node_t *tree;
    why_t why;
    cr_assert_eq(node_parse_json(&arena, text_str(json), json->len, SIZE_MAX, &tree, &why), ERR_OK,
                 "%s", why.text);
    text_done(json);
    return tree;
}

static const node_t *document(const char *group, const char *version) {
    text_t json = TEXT_HEAP;
    cr_assert(openapi_3(&scheme_compiled, group, version, &json).paths_end);
    return parse(&json);
}

static const node_t *operation(const node_t *doc, const char *path, const char *method) {
    const node_t *found = node_get(node_get(node_get(doc, "paths"), path), method);
    cr_assert(found, "%s %s", method, path);
    return found;
}

static const char *text_of(const node_t *value) {
    text_t out = {.arena = &arena};
    node_write_json(value, &out);
    return text_str(&out);
}

static const char *field(const node_t *doc, const char *type, const char *name) {
    const node_t *schema = node_get(node_get(node_get(doc, "components"), "schemas"), type);
    node_t *found = (node_t *)node_get(node_get(schema, "properties"), name);
    cr_assert(found, "%s.%s", type, name);
    node_remove(found, "description");
    return text_of(found);
}

Test(openapi_document, operations_have_kubernetes_names, .fini = tear_down)
{
    static const struct {
        const char *path, *method, *id;
    } rows[] = {
        {"/apis/apps/v1/deployments", "get", "listAppsV1DeploymentForAllNamespaces"},
        {"/apis/apps/v1/namespaces/{namespace}/deployments", "get",
         "listAppsV1NamespacedDeployment"},
        {"/apis/apps/v1/namespaces/{namespace}/deployments", "delete",
         "deleteAppsV1CollectionNamespacedDeployment"},
        {"/apis/apps/v1/namespaces/{namespace}/deployments/{name}", "put",
         "replaceAppsV1NamespacedDeployment"},
        {"/apis/apps/v1/namespaces/{namespace}/deployments/{name}/scale", "patch",
         "patchAppsV1NamespacedDeploymentScale"},
        {"/apis/apps/v1/watch/deployments", "get", "watchAppsV1DeploymentListForAllNamespaces"},
        {"/apis/apps/v1/", "get", "getAppsV1APIResources"},
    };
    const node_t *apps = document("apps", "v1"),
                 *rbac = document("rbac.authorization.k8s.io", "v1"), *core = document("", "v1");
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_str_eq(node_get_str(operation(apps, rows[i].path, rows[i].method), "operationId"),
                         rows[i].id);
    const node_t *roles =
        operation(rbac, "/apis/rbac.authorization.k8s.io/v1/clusterroles", "post");
    cr_expect_str_eq(node_get_str(roles, "operationId"), "createRbacAuthorizationV1ClusterRole");
    cr_expect_str_eq(text_of(node_get(roles, "tags")), "[\"rbacAuthorization_v1\"]");
    const node_t *exec = operation(core, "/api/v1/namespaces/{namespace}/pods/{name}/exec", "post");
    cr_expect_str_eq(node_get_str(exec, "operationId"), "connectCoreV1PostNamespacedPodExec");
    cr_expect_str_eq(text_of(node_get(exec, "x-kubernetes-group-version-kind")),
                     "{\"group\":\"\",\"kind\":\"PodExecOptions\",\"version\":\"v1\"}");
}

Test(openapi_document, fields_tell_how_they_merge, .fini = tear_down)
{
    const node_t *core = document("", "v1");
    cr_expect_str_eq(
        field(core, "io.k8s.api.core.v1.Container", "ports"),
        "{\"type\":\"array\",\"items\":{\"allOf\":[{\"$ref\":\"#/components/schemas/"
        "io.k8s.api.core.v1.ContainerPort\"}],\"default\":{}},\"x-kubernetes-patch-strategy\":"
        "\"merge\",\"x-kubernetes-patch-merge-key\":\"containerPort\",\"x-kubernetes-list-type\":"
        "\"map\",\"x-kubernetes-list-map-keys\":[\"containerPort\",\"protocol\"]}");
    cr_expect_str_eq(
        field(core, "io.k8s.api.core.v1.ContainerPort", "protocol"),
        "{\"type\":\"string\",\"enum\":[\"SCTP\",\"TCP\",\"UDP\"],\"default\":\"TCP\"}");
    cr_expect_str_eq(
        field(core, "io.k8s.api.core.v1.PodSpec", "nodeSelector"),
        "{\"type\":\"object\",\"additionalProperties\":{\"type\":\"string\",\"default\":"
        "\"\"},\"x-kubernetes-map-type\":\"atomic\"}");
    cr_expect_str_eq(
        field(core, "io.k8s.api.core.v1.HostPathVolumeSource", "type"),
        "{\"type\":\"string\",\"enum\":[\"\",\"BlockDevice\",\"CharDevice\",\"Directory\","
        "\"DirectoryOrCreate\",\"File\",\"FileOrCreate\",\"Socket\"]}");
}

Test(openapi_document, a_type_without_fields_has_no_properties, .fini = tear_down)
{
    const node_t *schemas = node_get(node_get(document("", "v1"), "components"), "schemas");
    for (const node_t *one = schemas->first; one; one = one->next) {
        const node_t *properties = node_get(one, "properties");
        cr_expect(!properties || properties->first);
    }
}

Test(openapi_document, what_is_no_kind_has_documents_too, .fini = tear_down)
{
    group_versions_t all = group_versions_list(&arena, &scheme_compiled, NULL, 0);
    static const char *const names[] = {"version", "api", "apis", "apis/apps", "openid/v1/jwks"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        text_t json = TEXT_HEAP;
        cr_assert(openapi_other_document(&scheme_compiled, &all, names[i], &json), "%s", names[i]);
        operation(parse(&json), arena_printf(&arena, "/%s/", names[i]), "get");
    }
    text_t json = TEXT_HEAP;
    cr_expect(!openapi_other_document(&scheme_compiled, &all, "apis/none", &json));
    cr_expect(!openapi_other_document(&scheme_compiled, &all, "none", &json));
    text_done(&json);
}

// Argo CD syncs nothing if the document names a kind twice.
Test(openapi_document, version_2_names_each_kind_once, .fini = tear_down)
{
    text_t json = TEXT_HEAP, seen = {.arena = &arena};
    openapi_2(&scheme_compiled, NULL, &json);
    for (const node_t *s = node_get(parse(&json), "definitions")->first; s; s = s->next) {
        const node_t *kinds = node_get(s, "x-kubernetes-group-version-kind");
        for (const node_t *kind = kinds ? kinds->first : NULL; kind; kind = kind->next) {
            cr_expect_null(strstr(text_str(&seen), text_of(kind)), "%s", text_of(kind));
            text_add(&seen, text_of(kind));
        }
    }
    cr_expect(strstr(text_str(&seen), "{\"group\":\"extensions\",\"kind\":\"DeleteOptions\""));
}

// Each parameter that an operation refers to stands in the document.
Test(openapi_document, version_2_shares_parameters, .fini = tear_down)
{
    text_t json = TEXT_HEAP;
    openapi_2(&scheme_compiled, NULL, &json);
    const node_t *doc = parse(&json), *shared = node_get(doc, "parameters");
    const node_t *list = operation(doc, "/api/v1/pods", "get");
    size_t references = 0;
    for (const node_t *one = node_get(list, "parameters")->first; one; one = one->next) {
        const char *to = node_get_str(one, "$ref");
        cr_assert(to && has_prefix(to, "#/parameters/"));
        cr_expect(node_get(shared, to + strlen("#/parameters/")), "%s", to);
        references++;
    }
    cr_expect_eq(references, 11);
}
