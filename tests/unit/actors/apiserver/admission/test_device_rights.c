// Who may write which part of a ResourceClaim's status, and which claims a node may read.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define V1 "resource.k8s.io/v1"
#define ALLOCATION                                                                                \
    "{\"status\":{\"allocation\":{\"devices\":{\"results\":[{\"request\":\"r\",\"driver\":\"d\"," \
    "\"pool\":\"p\",\"device\":\"x\"}]},\"nodeSelector\":{\"nodeSelectorTerms\":[{"               \
    "\"matchFields\":[{\"key\":\"metadata.name\",\"operator\":\"In\",\"values\":[\"n1\"]}]}]}}}}"
#define REPORT "{\"status\":{\"devices\":[{\"driver\":\"d\",\"pool\":\"p\",\"device\":\"x\"}]}}"

static void expect_text(const char *got, const char *part) {
    cr_expect(strstr(got, part), "wanted \"%s\" in: %s", part, got);
}

static api_rig_t *rig_with_claim(void) {
    api_rig_t *rig = rig_new(1);
    expect_text(rig_create(rig, "{apiVersion: " V1 ", kind: ResourceClaim, metadata: {name: c}, "
                                "spec: {devices: {requests: [{name: r, exactly: {deviceClassName: "
                                "g}}]}}}"),
                "CREATED");
    return rig;
}

static void allow(api_rig_t *rig, const char *name, const char *rule) {
    expect_text(rig_create(rig, arena_printf(&rig->arena,
                                             "{apiVersion: rbac.authorization.k8s.io/v1, kind: "
                                             "ClusterRole, metadata: {name: %s}, rules: "
                                             "[{apiGroups: [resource.k8s.io], %s}]}",
                                             name, rule)),
                "CREATED");
    expect_text(rig_create(rig, arena_printf(&rig->arena,
                                             "{apiVersion: rbac.authorization.k8s.io/v1, kind: "
                                             "ClusterRoleBinding, metadata: {name: %s}, roleRef: "
                                             "{kind: ClusterRole, name: %s}, subjects: [{kind: "
                                             "ServiceAccount, namespace: default, name: s}]}",
                                             name, name)),
                "CREATED");
    rig_run(rig, 100);
}

// Patches the status as the service account of a pod on the node.
static const char *patch_from(api_rig_t *rig, const char *node, const char *json) {
    Api__Resource resource = rig_resource(rig, V1, "ResourceClaim", "default", "c");
    Api__Extra extra = API__EXTRA__INIT, *extras = &extra;
    Api__Identity user = API__IDENTITY__INIT;
    Api__Patch patch = API__PATCH__INIT;
    extra.key = "authentication.kubernetes.io/node-name";
    extra.n_values = user.n_extra = 1;
    extra.values = &node;
    user.user = "system:serviceaccount:default:s";
    user.extra = &extras;
    resource.subresource = "status";
    patch.resource = &resource;
    patch.type = API__PATCH__TYPE__MERGE;
    patch.patch = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    patch.as = &user;
    return rig_ask(rig, &patch.base);
}

Test(device_rights, allocations_and_reports_need_rights_of_their_own)
{
    api_rig_t *rig = rig_with_claim();
    allow(rig, "status", "resources: [resourceclaims/status], verbs: [patch]");
    expect_text(patch_from(rig, "n1", ALLOCATION), "requires resource=\"resourceclaims/binding\"");
    expect_text(patch_from(rig, "n1", ALLOCATION), "is forbidden");
    allow(rig, "binding", "resources: [resourceclaims/binding], verbs: [patch]");
    expect_text(patch_from(rig, "n1", ALLOCATION), "CONFIGURED");
    allow(rig, "other", "resources: [resourceclaims/driver], resourceNames: [e], verbs: ['*']");
    expect_text(patch_from(rig, "n1", REPORT), "cannot associated-node:patch");
    allow(
        rig, "own",
        "resources: [resourceclaims/driver], resourceNames: [d], verbs: ['associated-node:patch']");
    expect_text(patch_from(rig, "n2", REPORT), "cannot arbitrary-node:patch");
    expect_text(patch_from(rig, "n1", REPORT), "CONFIGURED");
    expect_text(patch_from(rig, "n2", "{\"status\":{\"devices\":null}}"), "cannot arbitrary-node");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(device_rights, a_node_reads_the_generated_claims_of_its_pods_and_cannot_name_others)
{
    static const char names[] =
        "{\"status\":{\"resourceClaimStatuses\":[{\"name\":\"g\",\"resourceClaimName\":\"c\"}]}}";
    api_rig_t *rig = rig_with_claim();
    const char *admin = rig->as;
    expect_text(rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeName: "
                                "n1, containers: [{name: c, image: i}], resourceClaims: [{name: g, "
                                "resourceClaimTemplateName: t}]}}"),
                "CREATED");
    for (int by_admin = 0; by_admin < 2; by_admin++) {
        rig->as = by_admin ? admin : "kubelet/n1";
        rig_patch(rig, "v1", "Pod", "default", "p", "status", API__PATCH__TYPE__MERGE, names);
        rig_run(rig, 100);
        rig->as = "kubelet/n1";
        expect_text(rig_get(rig, V1, "ResourceClaim", "default", "c"),
                    by_admin ? "UNCHANGED" : "no relationship found");
    }
    rig_patch(rig, "v1", "Pod", "default", "p", "status", API__PATCH__TYPE__MERGE,
              "{\"status\":{\"resourceClaimStatuses\":null,\"message\":\"m\"}}");
    expect_text(rig_field(rig, "status.resourceClaimStatuses[0].resourceClaimName"), "c");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
