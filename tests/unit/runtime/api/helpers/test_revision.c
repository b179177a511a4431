// What a ControllerRevision holds of a pod template.
#include "runtime/api/helpers/revision.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

Test(revision, its_keys_are_sorted_as_go_writes_them)
{
    arena_t a = {0};
    const Core__Pod *pod = (const Core__Pod *)valid_object(
        &a, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, "
            "image: i}]}}");
    Core__PodTemplateSpec template = {.base.descriptor = &core__pod_template_spec__descriptor,
                                      .spec = pod->spec};
    const Runtime__RawExtension *data = revision_data(&a, &template);
    const char *json = arena_strndup(&a, (const char *)data->raw.data, data->raw.len);
    const char *start = "{\"spec\":{\"template\":{\"$patch\":\"replace\",";
    cr_expect_eq(strncmp(json, start, strlen(start)), 0, "%s", json);
    cr_expect_not_null(strstr(json, "\"containers\":[{\"image\":\"i\",\"imagePullPolicy\":"), "%s",
                       json);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}

Test(revision, times_that_are_not_set_are_left_out)
{
    arena_t a = {0};
    const Core__Pod *pod = (const Core__Pod *)valid_object(
        &a, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, "
            "image: i}], volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: "
            "[ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]}}");
    Core__PodTemplateSpec template = {.base.descriptor = &core__pod_template_spec__descriptor,
                                      .spec = pod->spec};
    const Runtime__RawExtension *data = revision_data(&a, &template);
    const char *json = arena_strndup(&a, (const char *)data->raw.data, data->raw.len);
    cr_expect_not_null(strstr(json, "\"replace\",\"metadata\":{},"), "%s", json);
    cr_expect_not_null(strstr(json, "\"volumeClaimTemplate\":{\"metadata\":{},"), "%s", json);
    arena_done(&a);
    ASSERT_NO_LEAKS();
}
