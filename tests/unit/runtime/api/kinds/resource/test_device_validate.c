// Devices and claims on them (resource.k8s.io): validation and preparation, row by row.
#include "k8s/resource_v1.pb-c.h"
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

#define LABEL_TEXT                                                                               \
    "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and " \
    "must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex "   \
    "used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
#define REFERENCE_TEXT                                                                      \
    "must be the name of a request in the claim or the name of a request and a subrequest " \
    "separated by '/'"

static const char device_class[] = "apiVersion: resource.k8s.io/v1\n"
                                   "kind: DeviceClass\n"
                                   "metadata: {name: c}\n"
                                   "spec:\n"
                                   "  selectors: [{cel: {expression: device.driver == 'a.com'}}]\n";

Test(device_validate, device_classes)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"selectors\":[{\"cel\":{\"expression\":"
         "\"device.attributes['a.com'].v.isGreaterThan(semver('1.2.3'))\"}}]}}",
         ""},
        {"{\"spec\":{\"selectors\":[{},{\"cel\":{\"expression\":\"1\"}}]}}",
         "spec.selectors[0].cel: Required value\n"
         "spec.selectors[1].cel.expression: Invalid value: \"1\": must evaluate to bool or the "
         "unknown type, not int"},
        {"{\"spec\":{\"config\":[{\"opaque\":{\"driver\":\"a.com\",\"parameters\":{\"x\":1e400}}}]}"
         "}",
         "spec.config[0].opaque.parameters.x: Invalid value: \"<value omitted>\": must fit into a "
         "64-bit floating-point number"},
        {"{\"spec\":{\"config\":[{},{\"opaque\":{\"driver\":\"a.com\",\"parameters\":[1]}},"
         "{\"opaque\":{\"driver\":\"a.com\",\"parameters\":{\"x\":1}}}]}}",
         "spec.config[0].opaque: Required value\n"
         "spec.config[1].opaque.parameters: Invalid value: \"<value omitted>\": must be a valid "
         "JSON object"},
    };
    valid_check_create(device_class, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

static const char claim[] = "apiVersion: resource.k8s.io/v1\n"
                            "kind: ResourceClaim\n"
                            "metadata: {name: c, namespace: d}\n"
                            "spec:\n"
                            "  devices:\n"
                            "    requests:\n"
                            "    - {name: a, exactly: {deviceClassName: small}}\n"
                            "    - name: b\n"
                            "      firstAvailable: [{name: big, deviceClassName: large}]\n";

Test(device_validate, claims)
{
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"devices\":{\"requests\":[{\"name\":\"A\"},{\"name\":\"b\",\"exactly\":{},"
         "\"firstAvailable\":[{}]}]}}}",
         "spec.devices.requests[0].name: Invalid value: \"A\": " LABEL_TEXT "\n"
         "spec.devices.requests[0]: Required value: exactly one of `exactly` or `firstAvailable` "
         "is required\n"
         "spec.devices.requests[1]: Invalid value: null: exactly one of `exactly` or "
         "`firstAvailable` is required, but multiple fields are set"},
        {"{\"spec\":{\"devices\":{\"requests\":[{\"name\":\"a\",\"exactly\":{\"count\":-1}},"
         "{\"name\":\"a\",\"exactly\":{\"deviceClassName\":\"x\",\"allocationMode\":\"All\","
         "\"count\":1}}]}}}",
         "spec.devices.requests[0].exactly.deviceClassName: Required value\n"
         "spec.devices.requests[0].exactly.count: Invalid value: -1: must be greater than zero\n"
         "spec.devices.requests[1].exactly.count: Invalid value: 1: must not be specified when "
         "allocationMode is 'All'\n"
         "spec.devices.requests[1]: Duplicate value: \"a\""},
        {"{\"spec\":{\"devices\":{\"constraints\":[{\"requests\":[\"a\",\"b\",\"b/big\"],"
         "\"matchAttribute\":\"a.com/numa\"}]}}}",
         ""},
        {"{\"spec\":{\"devices\":{\"constraints\":[{\"requests\":[\"a/big\",\"q\",\"a/b/c\"]},"
         "{\"matchAttribute\":\"numa\"}]}}}",
         "spec.devices.constraints[0].requests[0]: Invalid value: \"a/big\": " REFERENCE_TEXT "\n"
         "spec.devices.constraints[0].requests[1]: Invalid value: \"q\": " REFERENCE_TEXT "\n"
         "spec.devices.constraints[0].requests[2]: Invalid value: \"a/b/c\": " REFERENCE_TEXT "\n"
         "spec.devices.constraints[0]: Required value: exactly one of \"matchAttribute\" or "
         "\"distinctAttribute\" is required, but multiple fields are set\n"
         "spec.devices.constraints[1].matchAttribute: Invalid value: \"numa\": a fully qualified "
         "name must be a domain and a name separated by a slash"},
    };
    valid_check_create(claim, rows, LENGTH_OF(rows));
    static const valid_row_t updates[] = {
        {"{\"metadata\":{\"labels\":{\"a\":\"b\"}}}", ""},
        {"{\"spec\":{\"devices\":null}}", "spec: Invalid value: {}: field is immutable"},
    };
    valid_check_update(claim, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(device_validate, the_status_of_a_claim)
{
#define RESULT "{\"request\":\"b/big\",\"driver\":\"a.com\",\"pool\":\"p\",\"device\":\"d\"}"
    static const valid_row_t rows[] = {
        {"{\"status\":{\"allocation\":{}}}", ""},
        {"{\"status\":{\"allocation\":{\"devices\":{\"results\":[" RESULT "]}},"
         "\"reservedFor\":[{\"resource\":\"pods\",\"name\":\"p\",\"uid\":\"1\"}],"
         "\"devices\":[{\"driver\":\"a.com\",\"pool\":\"p\",\"device\":\"d\",\"networkData\":"
         "{\"ips\":[\"10.1.2.3/24\"]}}]}}",
         ""},
        {"{\"status\":{\"reservedFor\":[{\"uid\":\"1\"}]}}",
         "status.reservedFor[0].resource: Required value\n"
         "status.reservedFor[0].name: Required value\n"
         "status.reservedFor: Forbidden: may not be specified when `allocated` is not set"},
        {"{\"status\":{\"allocation\":{\"devices\":{\"results\":[{\"request\":\"q\",\"driver\":"
         "\"a.com\",\"pool\":\"p\",\"device\":\"d\"}]}},\"devices\":[{\"driver\":\"a.com\","
         "\"pool\":\"p\",\"device\":\"e\",\"networkData\":{\"ips\":[\"10.1.2.3\"]},"
         "\"conditions\":[{\"type\":\"Ready\",\"status\":\"Yes\"}]}]}}",
         "status.devices[0]: Invalid value: \"a.com/p/e\": must be an allocated device in the "
         "claim\n"
         "status.devices[0].conditions[0].status: Unsupported value: \"Yes\": supported values: "
         "\"False\", \"True\", \"Unknown\"\n"
         "status.devices[0].conditions[0].lastTransitionTime: Required value\n"
         "status.devices[0].conditions[0].reason: Required value\n"
         "status.devices[0].networkData.ips[0]: Invalid value: \"10.1.2.3\": must be a valid "
         "address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)\n"
         "status.allocation.devices.results[0].request: Invalid value: \"q\": " REFERENCE_TEXT},
    };
    valid_check_update(claim, rows, LENGTH_OF(rows), true);
    ASSERT_NO_LEAKS();
}

// The claim with this status.
static Resource__ResourceClaim *claim_with(arena_t *arena, const char *status) {
    return (Resource__ResourceClaim *)valid_object(arena, arena_printf(arena, "%sstatus: %s\n",
                                                                       claim, status));
}

Test(device_validate, released_devices_lose_their_reports)
{
    arena_t arena = {0};
    Resource__ResourceClaim *old =
        claim_with(&arena, "{allocation: {devices: {results: [{driver: a, pool: p, device: d}]}}}");
    Resource__ResourceClaim *now =
        claim_with(&arena, "{devices: [{driver: a, pool: p, device: d}, {driver: a, pool: p, "
                           "device: e}]}");
    resourceclaim_kind.prepare_status(&arena, &now->base, &old->base);
    cr_assert_eq(now->status->n_devices, 1);
    cr_expect_str_eq(now->status->devices[0]->device, "e");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(device_validate, claim_templates)
{
    static const char template[] =
        "apiVersion: resource.k8s.io/v1\n"
        "kind: ResourceClaimTemplate\n"
        "metadata: {name: t, namespace: d}\n"
        "spec:\n"
        "  metadata: {labels: {a: b}}\n"
        "  spec:\n"
        "    devices:\n"
        "      requests: [{name: a, exactly: {deviceClassName: small}}]\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"metadata\":{\"name\":\"x\",\"finalizers\":[\"a/b\"]}}}",
         "spec.metadata.name: Forbidden: cannot be set\n"
         "spec.metadata.finalizers: Forbidden: cannot be set"},
        {"{\"spec\":{\"spec\":{\"devices\":{\"requests\":[{\"name\":\"a\"}]}}}}",
         "spec.spec.devices.requests[0]: Required value: exactly one of `exactly` or "
         "`firstAvailable` is required"},
    };
    valid_check_create(template, rows, LENGTH_OF(rows));
    static const valid_row_t updates[] = {
        {"{\"metadata\":{\"labels\":{\"a\":\"b\"}}}", ""},
        {"{\"spec\":{\"metadata\":{\"labels\":{\"a\":\"c\"}}}}",
         "spec: Invalid value: {}: field is immutable"},
    };
    valid_check_update(template, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}

Test(device_validate, slices)
{
    static const char slice[] = "apiVersion: resource.k8s.io/v1\n"
                                "kind: ResourceSlice\n"
                                "metadata: {name: s}\n"
                                "spec:\n"
                                "  driver: a.com\n"
                                "  nodeName: n1\n"
                                "  pool: {name: p, resourceSliceCount: 1}\n";
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":{\"nodeName\":null}}",
         "spec: Required value: exactly one of `nodeName`, `nodeSelector`, `allNodes`, "
         "`perDeviceNodeSelection` is required"},
        {"{\"spec\":{\"allNodes\":true,\"pool\":{\"name\":\"\",\"resourceSliceCount\":0}}}",
         "spec.pool.name: Required value\n"
         "spec.pool.resourceSliceCount: Invalid value: 0: must be greater than zero\n"
         "spec: Invalid value: \"{`nodeName`, `allNodes`}\": exactly one of `nodeName`, "
         "`nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required, but multiple fields "
         "are set"},
        {"{\"spec\":{\"devices\":[{\"name\":\"d\",\"attributes\":{\"a.com/v\":{\"version\":"
         "\"1.2.3\"},\"n\":{\"int\":0},\"b\":{\"bool\":false}},\"capacity\":{\"m\":{\"value\":"
         "\"1Gi\"}}}]}}",
         ""},
        {"{\"spec\":{\"devices\":[{\"name\":\"d\",\"attributes\":{\"a\":{},\"b\":{\"version\":"
         "\"1.2\"}}},{\"name\":\"d\",\"attributes\":{\"/x\":{\"int\":1}}}]}}",
         "spec.devices[0].attributes[a]: Invalid value: \"\": exactly one value must be specified\n"
         "spec.devices[0].attributes[b].version: Invalid value: \"1.2\": must be a string "
         "compatible with semver.org spec 2.0.0\n"
         "spec.devices[1].attributes[/x]: Invalid value: \"\": the domain must not be empty\n"
         "spec.devices[1]: Duplicate value: \"d\""},
    };
    valid_check_create(slice, rows, LENGTH_OF(rows));
    static const valid_row_t updates[] = {
        {"{\"spec\":{\"pool\":{\"generation\":2}}}", ""},
        {"{\"spec\":{\"driver\":\"b.com\"}}",
         "spec.driver: Invalid value: \"b.com\": field is immutable"},
    };
    valid_check_update(slice, updates, LENGTH_OF(updates), false);
    ASSERT_NO_LEAKS();
}
