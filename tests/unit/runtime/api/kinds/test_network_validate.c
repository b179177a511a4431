// Ingresses, network policies, address ranges, certificate requests and webhooks: validation, row
// by row.
#include "runtime/base/text.h"
#include "support/leaks.h"
#include "support/valid.h"

Test(network_validate, ingresses)
{
    static const char ingress[] =
        "apiVersion: networking.k8s.io/v1\n"
        "kind: Ingress\n"
        "metadata: {name: i, namespace: d}\n"
        "spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}\n";
#define PATHS(path) "{\"spec\":{\"rules\":[{\"http\":{\"paths\":[" path "]}}]}}"
#define BACKEND     "\"backend\":{\"service\":{\"name\":\"s\",\"port\":{\"name\":\"http\"}}}"
    static const valid_row_t rows[] = {
        {NULL, ""},
        {"{\"spec\":null}", "spec: Invalid value: null: either "
                            "`defaultBackend` or `rules` must be specified"},
        {"{\"spec\":{\"defaultBackend\":{\"service\":{\"port\":{\"number\":null}}}}}",
         "spec.defaultBackend: Required value: port name or number is required"},
        {PATHS("{\"path\":\"/a//b\",\"pathType\":\"Exact\"," BACKEND "}"),
         "spec.rules[0].http.paths[0].path: Invalid value: \"/a//b\": must not contain '//'"},
        {PATHS("{\"path\":\"x\",\"pathType\":\"Prefix\"," BACKEND "}"),
         "spec.rules[0].http.paths[0].path: Invalid value: \"x\": must be an absolute path"},
        {PATHS("{" BACKEND "}"),
         "spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified"},
        {"{\"spec\":{\"rules\":[{\"host\":\"1.2.3.4\"},{\"host\":\"*.a.b\"}]}}",
         "spec.rules[0].host: Invalid value: \"1.2.3.4\": must be a DNS name, not an IP address"},
    };
    valid_check_create(ingress, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(network_validate, network_policies)
{
    static const char policy[] = "apiVersion: networking.k8s.io/v1\n"
                                 "kind: NetworkPolicy\n"
                                 "metadata: {name: p, namespace: d}\n"
                                 "spec: {podSelector: {}}\n";
#define FROM(peer)  "{\"spec\":{\"ingress\":[{\"from\":[" peer "]}]}}"
#define PORTS(port) "{\"spec\":{\"ingress\":[{\"ports\":[" port "]}]}}"
    static const valid_row_t rows[] = {
        {NULL, ""},
        {FROM("{}"), "spec.ingress[0].from[0]: Required value: must specify a peer"},
        {FROM("{\"ipBlock\":{\"cidr\":\"10.0.0.0/8\",\"except\":[\"10.1.0.0/16\"]}}"), ""},
        {FROM("{\"ipBlock\":{\"cidr\":\"10.0.0.0/8\",\"except\":[\"11.0.0.0/16\"]},"
              "\"podSelector\":{}}"),
         "spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: \"11.0.0.0/16\": must be a "
         "strict subset of `cidr`\n"
         "spec.ingress[0].from[0]: Forbidden: may not specify both ipBlock and another peer"},
        {PORTS("{\"port\":9,\"endPort\":5}"),
         "spec.ingress[0].ports[0].endPort: Invalid value: 9: must be greater than or equal to "
         "`port`"},
        {PORTS("{\"endPort\":5}"), "spec.ingress[0].ports[0].endPort: Invalid value: 5: may not be "
                                   "specified when `port` is not specified"},
    };
    valid_check_create(policy, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(network_validate, ranges_get_another_family)
{
    static const char range[] = "apiVersion: networking.k8s.io/v1\n"
                                "kind: ServiceCIDR\n"
                                "metadata: {name: r}\n"
                                "spec: {cidrs: [10.0.0.0/16]}\n";
    static const valid_row_t rows[] = {
        {"{\"spec\":{\"cidrs\":[\"10.0.0.0/16\",\"2001:db8::/112\"]}}", ""},
        {"{\"spec\":{\"cidrs\":[\"10.1.0.0/16\"]}}",
         "spec.cidrs[0]: Invalid value: \"10.1.0.0/16\": field is immutable"},
        {"{\"spec\":{\"cidrs\":[\"10.0.0.0/16\",\"10.1.0.0/16\"]}}",
         "spec.cidrs: Invalid value: []: may specify no more than one IP for each IP family, i.e "
         "192.168.0.0/24 and 2001:db8::/64"},
    };
    valid_check_update(range, rows, LENGTH_OF(rows), false);
    ASSERT_NO_LEAKS();
}

// An ingress of the old version names its service in one text.
Test(network_validate, old_ingresses_are_converted)
{
    arena_t arena = {0};
    ProtobufCMessage *obj = valid_object(
        &arena, "apiVersion: extensions/v1beta1\n"
                "kind: Ingress\n"
                "metadata: {name: i}\n"
                "spec:\n"
                "  rules: [{http: {paths: [{backend: {serviceName: s, servicePort: http}}]}}]\n");
    field_errors_t errors = {.arena = &arena};
    ingress_kind.validate(obj, NULL, &errors);
    cr_assert_eq(errors.len, 0);
    ProtobufCMessage *old = ingress_extensions_kind.from_stored(&arena, obj);
    ProtobufCMessage *again = ingress_extensions_kind.to_stored(&arena, old);
    cr_assert(msg_equal(obj, again));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(network_validate, certificate_requests)
{
    static const char request[] = "apiVersion: certificates.k8s.io/v1\n"
                                  "kind: CertificateSigningRequest\n"
                                  "metadata: {name: c}\n"
                                  "spec: {request: eA==, signerName: x, usages: [fly], "
                                  "expirationSeconds: 1}\n";
    static const valid_row_t rows[] = {
        {"{\"spec\":{\"usages\":[\"any\"]}}",
         "spec.request: Invalid value: \"eA==\": PEM block type must be CERTIFICATE REQUEST\n"
         "spec.signerName: Invalid value: \"x\": must be a fully qualified domain and path of the "
         "form 'example.com/signer-name'\n"
         "spec.expirationSeconds: Invalid value: 1: may not specify a duration less than 600 "
         "seconds (10 minutes)"},
    };
    static const valid_row_t status[] = {
        {"{\"status\":{\"conditions\":[{\"type\":\"Failed\",\"status\":\"True\"}]}}", ""},
        {"{\"status\":{\"conditions\":[{\"type\":\"Approved\",\"status\":\"True\"}]}}",
         "status.conditions: Forbidden: updates may not add a condition of type \"Approved\""},
        {"{\"status\":{\"certificate\":\"eA==\"}}",
         "status.certificate: Invalid value: \"<certificate data>\": must contain at least one "
         "CERTIFICATE PEM block"},
    };
    valid_check_create(request, rows, LENGTH_OF(rows));
    valid_check_update(request, status, LENGTH_OF(status), true);
    ASSERT_NO_LEAKS();
}

Test(network_validate, webhooks)
{
    static const char hooks[] =
        "apiVersion: admissionregistration.k8s.io/v1\n"
        "kind: ValidatingWebhookConfiguration\n"
        "metadata: {name: w}\n"
        "webhooks:\n"
        "- name: a.example.com\n"
        "  admissionReviewVersions: [v1]\n"
        "  sideEffects: None\n"
        "  clientConfig: {url: 'https://example.com/x'}\n"
        "  rules: [{apiGroups: [''], apiVersions: [v1], resources: [pods], operations: ['*']}]\n";
#define HOOK(fields) "{\"webhooks\":[{\"name\":\"a.example.com\"," fields "}]}"
    static const valid_row_t rows[] = {
        {NULL, ""},
        {HOOK("\"sideEffects\":\"Some\",\"timeoutSeconds\":31"),
         "webhooks[0].sideEffects: Unsupported value: \"Some\": supported values: \"None\", "
         "\"NoneOnDryRun\"\n"
         "webhooks[0].timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and "
         "30 seconds"},
        {HOOK("\"clientConfig\":{\"url\":\"http://example.com\"}"),
         "webhooks[0].clientConfig.url: Invalid value: \"http\": 'https' is the only allowed URL "
         "scheme; desired format: https://host[/path]"},
        {HOOK("\"clientConfig\":{\"url\":null}"),
         "webhooks[0].clientConfig: Required value: exactly one of url or service is required"},
    };
    valid_check_create(hooks, rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// Returns a spec with `count` times `item` in one rule.
static const char *large_spec(arena_t *arena, const char *list, const char *item, size_t count) {
    text_t text = {.arena = arena};
    text_addf(&text, "\"spec\":{\"podSelector\":{},\"ingress\":[{%s", list);
    for (size_t i = 0; i < count; i++) text_addf(&text, "%s%s", i ? "," : "", item);
    text_add(&text, strstr(list, "except") ? "]}}]}]}" : "]}]}");
    return text_str(&text);
}

Test(network_validate, a_policy_that_no_node_can_serve_is_refused_unless_it_is_stored)
{
#define POLICY_START "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}"
#define MANY_PORTS(count) large_spec(&arena, "\"ports\":[", "{}", count)
#define HOLES(count) \
    large_spec(&arena, "\"from\":[{\"ipBlock\":{\"cidr\":\"::/0\",\"except\":[", "\"::/1\"", count)
    arena_t arena = {0};
    const valid_row_t rows[] = {
        {arena_printf(&arena, "{%s}", MANY_PORTS(49999)), ""},
        {arena_printf(&arena, "{%s}", MANY_PORTS(50000)),
         "spec: Forbidden: it has 50001 rules and ports, and a node has room for 50000"},
        {arena_printf(&arena, "{%s}", HOLES(100000)),
         "spec: Forbidden: it has 100001 address ranges, and a node has room for 100000"}};
    valid_check_create(POLICY_START "}", rows, LENGTH_OF(rows));
    valid_check_update(arena_printf(&arena, POLICY_START ", %s}", MANY_PORTS(50000)),
                       &(valid_row_t){"{\"metadata\":{\"labels\":{\"a\":\"b\"}}}", ""}, 1, false);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
