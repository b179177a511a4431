// Validation of taints, counters, shares and binding conditions, and of the claims of containers.
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

#define DEVICE(fields) "{\"spec\":{\"devices\":[{\"name\":\"d\"," fields "}]}}"
#define POLICY(policy)                                                               \
    DEVICE("\"allowMultipleAllocations\":true,\"capacity\":{\"m\":{\"value\":\"8\"," \
           "\"requestPolicy\":" policy "}}")
#define AT        "spec.devices[0]"
#define AT_POLICY AT ".capacity[m].requestPolicy"

Test(device_sharing, slices)
{
    static const valid_row_t rows[] = {
        {DEVICE("\"taints\":[{\"key\":\"a\",\"effect\":\"None\"},{\"key\":\"a\"}]"),
         AT ".taints[1].effect: Required value"},
        {DEVICE("\"consumesCounters\":[{\"counterSet\":\"s\"}]"),
         AT ".consumesCounters[0].counters: Required value"},
        {"{\"spec\":{\"sharedCounters\":[{\"name\":\"s\",\"counters\":{\"m\":{\"value\":\"1\"}}}]}"
         "}",
         "spec: Invalid value: \"\": only one of `sharedCounters` or `devices` is allowed"},
        {DEVICE("\"allNodes\":true"),
         AT ": Invalid value: null: `nodeName`, `nodeSelector` and `allNodes` can only be set if "
            "`perDeviceNodeSelection` is set to true in the ResourceSlice spec"},
        {"{\"spec\":{\"allNodes\":null,\"perDeviceNodeSelection\":true}}", AT
         ": Required value: exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required "
         "when `perDeviceNodeSelection` is set to true in the ResourceSlice spec"},
        {DEVICE("\"bindingConditions\":[\"A\"]"),
         AT ".bindingFailureConditions: Invalid value: null: bindingFailureConditions are required "
            "to use bindingConditions"},
        {DEVICE("\"bindingConditions\":[\"A\"],\"bindingFailureConditions\":[\"A\"]"),
         AT ".bindingFailureConditions[0]: Invalid value: \"A\": bindingFailureConditions must not "
            "overlap with bindingConditions"},
        {DEVICE("\"capacity\":{\"m\":{\"value\":\"8\",\"requestPolicy\":{}}}"),
         AT_POLICY ": Forbidden: allowMultipleAllocations must be true"},
        {POLICY("{\"default\":\"3\",\"validRange\":{\"min\":\"1\",\"max\":\"7\",\"step\":\"2\"}}"),
         ""},
        {POLICY("{\"default\":\"1\",\"validRange\":{\"min\":\"1\",\"step\":\"0\"}}"),
         AT_POLICY ".validRange.step: Invalid value: \"0\": must be greater than zero"},
        {POLICY("{\"default\":\"2\",\"validRange\":{\"min\":\"1\",\"step\":\"2\"}}"), AT_POLICY
         ".validRange.step: Invalid value: \"2\": value is not a multiple of a given step "
         "(2) from (1)"},
        {POLICY("{\"default\":\"1\",\"validValues\":[\"9\",\"1\"]}"), AT_POLICY
         ".validValues[0]: Invalid value: \"9\": option is larger than capacity value: "
         "8\n" AT_POLICY ".validValues[1]: Invalid value: \"1\": values must be sorted in "
         "ascending order"},
    };
    valid_check_create("{apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: s}, "
                       "spec: {driver: a.com, allNodes: true, pool: {name: p, resourceSliceCount: "
                       "1}, devices: [{name: d}]}}",
                       rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(device_sharing, tolerations)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"devices\":{\"requests\":[{\"name\":\"r\",\"exactly\":{\"deviceClassName\":"
         "\"c\",\"tolerations\":[{\"operator\":\"Exists\",\"value\":\"v\"}]}}]}}}",
         "spec.devices.requests[0].exactly.tolerations[0].value: Invalid value: \"v\": must be "
         "empty for operator `Exists`"},
    };
    valid_check_create("{apiVersion: resource.k8s.io/v1, kind: ResourceClaim, metadata: {name: c, "
                       "namespace: d}, spec: {devices: {requests: [{name: r, exactly: "
                       "{deviceClassName: c, tolerations: [{key: k}]}}]}}}",
                       rows, LENGTH_OF(rows));
}

Test(device_sharing, names_of_resources_and_claims)
{
    static const valid_row_t classes[] = {
        {"{\"spec\":{\"extendedResourceName\":\"a.com/gpu\"}}", ""},
        {"{\"spec\":{\"extendedResourceName\":\"cpu\"}}",
         "spec.extendedResourceName: Invalid value: \"cpu\": must be a valid extended resource "
         "name"},
    };
    static const valid_row_t pods[] = {
        {NULL, ""},
        {"{\"spec\":{\"resourceClaims\":null}}",
         "spec.containers[0].resources.claims[0]: Not found: \"g\": must be one of the names in "
         "pod.spec.resourceClaims which is empty"},
    };
    valid_check_create("{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: c}}",
                       classes, LENGTH_OF(classes));
    valid_check_create("{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: d}, spec: "
                       "{resourceClaims: [{name: g, resourceClaimName: c}], containers: [{name: c, "
                       "image: i, resources: {claims: [{name: g}]}}]}}",
                       pods, LENGTH_OF(pods));
}
