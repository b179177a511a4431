// Objects that an earlier release has stored: they fail strict checks, or have fields of features
// that are off. A Troupe actor writes them here, because such writes are exempt.
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define CONTAINER "containers: [{name: c, image: x}]"
#define WORKLOAD(kind, name, pod, more)                                                   \
    "{kind: " kind ", apiVersion: apps/v1, metadata: {name: " name "}, spec: {selector: " \
    "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {" pod "}}" more "}}"
#define POD(name, spec) "{kind: Pod, apiVersion: v1, metadata: {name: " name "}, spec: {" spec "}}"
#define BAD_VOLUME      CONTAINER ", volumes: [{name: v, rbd: {monitors: [m]}}]"
#define CLAIMS(mode)                                                                  \
    ", volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [" mode "], " \
    "resources: {requests: {storage: 1Gi}}}}]"
#define SIGNAL \
    "containers: [{name: c, image: x, lifecycle: {stopSignal: SIGHUP}}], os: {name: linux}"
#define EXPECT_HAS(text, part)                                 \
    do {                                                       \
        const char *got = (text);                              \
        cr_expect(strstr(got, (part)), "the answer: %s", got); \
    } while (0)

static void store(api_rig_t *rig, const char *text) {
    const char *user = rig->as;
    rig->as = "webhooks/old";
    cr_assert_str_eq(rig_create(rig, text), "CREATED");
    rig->as = user;
}

static const char *patch(api_rig_t *rig, const char *kind, const char *sub, const char *json) {
    return rig_patch(rig, "apps/v1", kind, "default", "a", sub, API__PATCH__TYPE__MERGE, json);
}

static const char *set_volumes(api_rig_t *rig, const char *volumes) {
    return patch(rig, "Deployment", "",
                 arena_printf(&rig->arena,
                              "{\"spec\":{\"template\":{\"spec\":{\"volumes\":[%s]}}}}", volumes));
}

static void done(api_rig_t **rig) {
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

Test(stored_invalid, a_user_cannot_create_what_a_controller_may_copy)
{
    api_rig_t *rig = rig_new(1);
    EXPECT_HAS(rig_create(rig, POD("a", BAD_VOLUME)), "spec.volumes[0].rbd.image: Required value");
    EXPECT_HAS(rig_create(rig, WORKLOAD("ReplicaSet", "a", BAD_VOLUME, "")), "Required value");
    store(rig, POD("a", BAD_VOLUME));
    store(rig, WORKLOAD("ReplicaSet", "a", BAD_VOLUME, ""));
    rig->as = "webhooks/old";
    EXPECT_HAS(rig_create(rig, POD("b", "containers: [{name: c}]")), "image: Required value");
    done(&rig);
}

Test(stored_invalid, it_takes_other_changes_and_is_deleted)
{
    api_rig_t *rig = rig_new(1);
    store(rig, WORKLOAD("Deployment", "a", BAD_VOLUME, ""));
    static const char *const changes[][2] = {
        {"", "{\"metadata\":{\"finalizers\":[\"example.com/a\"]}}"},
        {"", "{\"spec\":{\"template\":{\"spec\":{\"hostname\":\"h\"}}}}"},
        {"scale", "{\"spec\":{\"replicas\":3}}"},
        {"status", "{\"status\":{\"replicas\":3}}"}};
    for (size_t i = 0; i < LENGTH_OF(changes); i++)
        cr_expect_str_eq(patch(rig, "Deployment", changes[i][0], changes[i][1]), "CONFIGURED");
    rig_delete(rig, "apps/v1", "Deployment", "default", "a");
    cr_expect_str_neq(rig_field(rig, "metadata.deletionTimestamp"), "");
    patch(rig, "Deployment", "", "{\"metadata\":{\"finalizers\":null}}");
    EXPECT_HAS(rig_get(rig, "apps/v1", "Deployment", "default", "a"), "not found");
    done(&rig);
}

Test(stored_invalid, an_error_may_move_but_no_new_one_is_taken)
{
#define BAD(name) "{\"name\":\"" name "\",\"rbd\":{\"monitors\":[\"m\"]}}"
    api_rig_t *rig = rig_new(1);
    store(rig, WORKLOAD("Deployment", "a", BAD_VOLUME, ""));
    cr_expect_str_eq(set_volumes(rig, "{\"name\":\"first\"}," BAD("v")), "CONFIGURED");
    EXPECT_HAS(set_volumes(rig, BAD("v") "," BAD("w")), "volumes[1].rbd.image: Required value");
    cr_expect_str_eq(set_volumes(rig, "{\"name\":\"v\",\"rbd\":{}}"),
                     "Deployment.apps \"a\" is invalid: "
                     "spec.template.spec.volumes[0].rbd.monitors: Required value");
    cr_expect_str_eq(set_volumes(rig, "{\"name\":\"v\"}"), "CONFIGURED");
    EXPECT_HAS(set_volumes(rig, BAD("v")), "rbd.image: Required value");
    done(&rig);
}

Test(stored_invalid, only_an_invalid_claim_template_can_be_corrected)
{
#define SET(mode) WORKLOAD("StatefulSet", "a", CONTAINER, CLAIMS(mode))
    api_rig_t *rig = rig_new(1);
    EXPECT_HAS(rig_create(rig, SET("ReadWriteOne")), "Unsupported value: \"ReadWriteOne\"");
    store(rig, SET("ReadWriteOne"));
    EXPECT_HAS(rig_update(rig, SET("ReadWriteTwo"), ""), "Unsupported value: \"ReadWriteTwo\"");
    cr_expect_str_eq(rig_update(rig, SET("ReadWriteOnce"), ""), "CONFIGURED");
    EXPECT_HAS(rig_update(rig, SET("ReadWriteMany"), ""), "are forbidden");
    done(&rig);
}

Test(stored_invalid, a_field_that_is_off_is_dropped_unless_it_is_stored)
{
    static const char signal[] = "spec.template.spec.containers[0].lifecycle.stopSignal";
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, WORKLOAD("Deployment", "b", SIGNAL, "")), "CREATED");
    cr_expect_str_eq(rig_field(rig, signal), "");
    rig_update(rig, WORKLOAD("Deployment", "b", SIGNAL, ""), "");
    cr_expect_str_eq(rig_field(rig, signal), "");
    cr_expect_str_eq(rig_field(rig, "metadata.generation"), "1");
    store(rig, WORKLOAD("Deployment", "a", SIGNAL, ""));
    cr_expect_str_eq(rig_update(rig, WORKLOAD("Deployment", "a", SIGNAL, ", replicas: 2"), ""),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, signal), "SIGHUP");
    done(&rig);
}

Test(stored_invalid, sources_and_groups_that_are_off_are_dropped)
{
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, POD("a", CONTAINER ", schedulingGroup: {podGroupName: g}, "
                                                        "volumes: [{name: v, projected: {sources: ["
                                                        "{clusterTrustBundle: {name: b, path: p}}, "
                                                        "{podCertificate: {signerName: s}}]}}]")),
                     "CREATED");
    const Core__PodSpec *spec = ((const Core__Pod *)rig->obj)->spec;
    cr_assert_eq(spec->volumes[0]->volumesource->projected->n_sources, 2);
    cr_expect_null(spec->volumes[0]->volumesource->projected->sources[0]->clustertrustbundle);
    done(&rig);
}
