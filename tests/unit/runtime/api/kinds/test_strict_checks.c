// Strict checks that depend on several fields. test_compare.sh sends each field alone.
#include "tests/support/leaks.h"
#include "tests/support/valid.h"

#define SPEC(json)      "{\"spec\":{" json "}}"
#define CONTAINER(json) "\"containers\":[{\"name\":\"c\"," json "}]"
#define CLAIMS(json)                                                                     \
    SPEC("\"resourceClaims\":[{\"name\":\"a\",\"resourceClaimName\":\"a\"}]," CONTAINER( \
        "\"resources\":{\"claims\":[" json "]}"))
#define ANNOTATION(key, value) "{\"metadata\":{\"annotations\":{\"" key "\":\"" value "\"}}}"
#define APPARMOR               "container.apparmor.security.beta.kubernetes.io/"
#define SECCOMP                "seccomp.security.alpha.kubernetes.io/pod"

static const char pod[] = "{apiVersion: v1, kind: Pod, metadata: {name: p}, "
                          "spec: {containers: [{name: c, image: x}]}}";

Test(strict_checks, pods)
{
    static const valid_row_t rows[] = {
        {CLAIMS("{\"name\":\"a\",\"request\":\"r\"},{\"name\":\"a\",\"request\":\"s\"}"), ""},
        {CLAIMS("{\"name\":\"a\",\"request\":\"r\"},{\"name\":\"a\"}"),
         "spec.containers[0].resources.claims[1]: Duplicate value: \"a\""},
        {CLAIMS("{\"name\":\"b\"}"), "spec.containers[0].resources.claims[0]: Not found: \"b\": "
                                     "must be one of the names in pod.spec.resourceClaims: a"},
        {SPEC("\"os\":{\"name\":\"windows\"},\"hostPID\":true," CONTAINER(
             "\"securityContext\":{\"privileged\":false}")),
         "spec.hostPID: Forbidden: cannot be set for a windows pod\n"
         "spec.containers[0].securityContext.privileged: Forbidden: cannot be set for a windows "
         "pod"},
        {SPEC("\"os\":{\"name\":\"linux\"},\"securityContext\":{\"windowsOptions\":{}}"),
         "spec.securityContext.windowsOptions: Forbidden: windows options cannot be set for a "
         "linux pod"},
        {SPEC("\"securityContext\":{\"windowsOptions\":{\"runAsUserName\":\"NT AUTHORITY\\\\a\"}}"),
         ""},
        {SPEC(
             "\"volumes\":[{\"name\":\"v\",\"iscsi\":{\"targetPortal\":\"a\",\"iqn\":\"iqn.a\"}}]"),
         "spec.volumes[0].iscsi.iqn: Invalid value: \"iqn.a\": must be valid format"},
        {SPEC(CONTAINER("\"resources\":{\"limits\":{\"cpu\":\"1\",\"hugepages-2Mi\":\"4Mi\"}}")),
         ""},
        {SPEC(CONTAINER("\"resources\":{\"limits\":{\"cpu\":\"1\",\"hugepages-2Mi\":\"3Mi\"}}")),
         "spec.containers[0].resources.limits[hugepages-2Mi]: Invalid value: \"3Mi\": 3Mi is not "
         "positive integer multiple of hugepages-2Mi"},
        {ANNOTATION(APPARMOR "c", "localhost/a"), ""},
        {ANNOTATION(APPARMOR "d", "unconfined"),
         "metadata.annotations[" APPARMOR "d]: Invalid value: \"d\": container not found"},
        {ANNOTATION(SECCOMP, "strict"),
         "metadata.annotations." SECCOMP
         ": Invalid value: \"strict\": must be a valid seccomp profile"},
    };
    valid_check_create(pod, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(strict_checks, ephemeral_containers)
{
#define EPHEMERAL(json) SPEC("\"ephemeralContainers\":[{\"name\":\"e\",\"image\":\"x\"," json "}]")
    static const valid_row_t rows[] = {
        {EPHEMERAL("\"resources\":{}"), ""},
        {EPHEMERAL("\"resources\":{\"limits\":{\"cpu\":\"1\"}}"),
         "spec.ephemeralContainers[0].resources: Forbidden: cannot be set for an Ephemeral "
         "Container"},
    };
    valid_check_subresource(pod, "ephemeralcontainers", rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(strict_checks, a_claim_template_is_a_volume_of_the_pods)
{
    static const char set[] =
        "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: s}, spec: {selector: "
        "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: "
        "[{name: c, image: x, volumeMounts: [{name: d, mountPath: /d}]}]}}, volumeClaimTemplates: "
        "[{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce], resources: {requests: "
        "{storage: 1Gi}}}}]}}";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {SPEC("\"template\":{\"spec\":{\"volumes\":[{\"name\":\"d\"}],\"hostname\":\"A B\"}}"), ""},
        {SPEC("\"volumeClaimTemplates\":null"),
         "spec.template.spec.containers[0].volumeMounts[0].name: Not found: \"d\""},
    };
    valid_check_create(set, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}
