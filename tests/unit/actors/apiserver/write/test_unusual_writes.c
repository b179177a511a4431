// Unusual writes that get Kubernetes' result.
#include "actors/apiserver/admission/podsecurity.h"
#include "runtime/api/helpers/troupe/operation.h"
#include "runtime/api/kinds/podspec/label_keys.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define SERVICE(name, spec)                                                                        \
    "{kind: Service, apiVersion: v1, metadata: {name: " name "}, spec: {ports: [{port: 1}], " spec \
    "}}"
#define POD(name, spec)                                  \
    "{kind: Pod, apiVersion: v1, metadata: {name: " name \
    ", labels: {k: v}}, spec: {containers: [{name: c, image: i}], " spec "}}"

static void done(api_rig_t **rig) {
    rig_destroy(rig);
    ASSERT_NO_LEAKS();
}

static const char *patch(api_rig_t *rig, const char *kind, const char *sub, const char *json) {
    Api__Resource resource = rig_resource(rig, "v1", kind, "default", "a");
    resource.subresource = sub;
    Api__Patch ask = API__PATCH__INIT;
    ask.resource = &resource;
    ask.type = API__PATCH__TYPE__STRATEGIC;
    ask.field_manager = "m";
    ask.patch = (ProtobufCBinaryData){strlen(json), (uint8_t *)json};
    return rig_ask(rig, &ask.base);
}

static void expect_part(const char *text, const char *part) {
    cr_expect(strstr(text, part), "\"%s\" lacks \"%s\"", text, part);
}

Test(unusual_writes, deprecated_fields_give_a_warning)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, SERVICE("a", "externalIPs: [192.0.2.1], trafficDistribution: PreferClose"));
    cr_expect_str_eq(
        rig->warnings,
        "spec.externalIPs is deprecated and may no longer be implemented in some clusters\n"
        "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"\n");
    done(&rig);
}

Test(unusual_writes, ambiguous_addresses_and_a_late_class_are_refused)
{
    static const char *const rows[][2] = {
        {POD("a", "hostAliases: [{ip: 192.0.2.01, hostnames: [a]}]"),
         "spec.hostAliases[0].ip: Invalid value: \"192.0.2.01\": must not have leading 0s"},
        {POD("b", "dnsConfig: {nameservers: ['::ffff:192.0.2.1', 192.0.2.1, '2001:db8::1']}"),
         "must not be an IPv4-mapped IPv6 address"},
        {SERVICE("b", "type: LoadBalancer, loadBalancerSourceRanges: [0.0.0.0/0, 192.0.2.1/24]"),
         "must not have bits set beyond the prefix length"}};
    api_rig_t *rig = rig_new(1);
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        expect_part(rig_create(rig, rows[i][0]), rows[i][1]);
    cr_assert_str_eq(rig_create(rig, SERVICE("b", "type: LoadBalancer")), "CREATED");
    expect_part(rig_update(rig, SERVICE("b", "type: LoadBalancer, loadBalancerClass: a.io/b"), ""),
                "may not change once set");
    done(&rig);
}

Test(unusual_writes, an_object_with_an_ambiguous_address_is_restored_updated_and_deleted)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD("a", "hostAliases: [{ip: 192.0.2.1, hostnames: [a]}]"));
    Core__Pod *pod = (Core__Pod *)rig->obj;
    pod->metadata->resourceversion = "";
    pod->spec->hostaliases[0]->ip = "192.0.2.01";
    const bytes_t packed = msg_pack(&rig->arena, &pod->base);
    cr_assert_str_eq(rig_delete(rig, "v1", "Pod", "default", "a"), "DELETED");
    Api__Resource resource = rig_resource(rig, "v1", "Pod", "default", "");
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    create.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    rig->as = "cli/c";
    expect_part(rig_ask(rig, &create.base), "must not have leading 0s");
    create.field_manager = OPERATION_RESTORER;
    cr_assert_str_eq(rig_ask(rig, &create.base), "CREATED");
    cr_expect_str_eq(patch(rig, "Pod", "", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"),
                     "CONFIGURED");
    Api__Delete options = API__DELETE__INIT;
    options.has_uid = true;
    expect_part(rig_delete_with(rig, "v1", "Pod", "default", "a", &options),
                "the UID in the precondition ()");
    cr_expect_str_eq(rig_delete(rig, "v1", "Pod", "default", "a"), "DELETED");
    done(&rig);
}

Test(unusual_writes, pod_security_holds_in_its_pinned_version)
{
#define NEWER                                                                    \
    "securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: '1'}, {name: " \
    "net.ipv4.tcp_fin_timeout, value: '1'}], seLinuxOptions: {type: container_engine_t}}"
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, POD("a", NEWER)), "CREATED");
    const ProtobufCMessage *pod = rig->obj;
    rig_get(rig, "v1", "Namespace", "", "default");
    cr_expect_null(podsecurity_find_too_new(&rig->arena, rig->obj, pod));
    rig_update(rig,
               "{kind: Namespace, apiVersion: v1, metadata: {name: default, labels: {"
               "pod-security.kubernetes.io/enforce: baseline, "
               "pod-security.kubernetes.io/enforce-version: v1.29}}}",
               "");
    expect_part(or_empty(podsecurity_find_too_new(&rig->arena, rig->obj, pod)), "engine");
    expect_part(rig_create(rig, POD("b", NEWER)),
                "violates PodSecurity \"baseline:v1.29\": seLinuxOptions (pod set forbidden "
                "securityContext.seLinuxOptions: type \"container_engine_t\"), forbidden sysctls "
                "(net.ipv4.tcp_rmem)");
    cr_expect_str_eq(patch(rig, "Pod", "", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"),
                     "CONFIGURED");
    done(&rig);
}

Test(unusual_writes, a_resize_needs_the_node)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, POD("a", "nodeName: absent, initContainers: [{name: s, image: i, "
                             "restartPolicy: Always, resources: {requests: {cpu: 1}}}]"));
    cr_expect_str_eq(patch(rig, "Pod", "resize",
                           "{\"spec\":{\"initContainers\":[{\"name\":\"s\",\"resources\":{"
                           "\"requests\":{\"cpu\":\"2\"}}}]}}"),
                     "pods \"a\" is forbidden: node \"absent\" not found");
    done(&rig);
}

Test(unusual_writes, only_a_version_above_0_is_refused_in_a_new_object)
{
#define VERSIONED(v) \
    "{kind: ConfigMap, apiVersion: v1, metadata: {generateName: a, resourceVersion: '" v "'}}"
    api_rig_t *rig = rig_new(1);
    cr_expect_str_eq(rig_create(rig, VERSIONED("00")), "CREATED");
    cr_expect_str_eq(rig_create(rig, VERSIONED("v1")), "CREATED");
    cr_expect_str_eq(rig_create(rig, VERSIONED("99999999999999999999")), "CREATED");
    expect_part(rig_create(rig, VERSIONED("7")), "should not be set");
    done(&rig);
}

Test(unusual_writes, an_empty_list_clears_managed_fields)
{
    api_rig_t *rig = rig_new(1);
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "default", "");
    Core__ConfigMap *map = MSG_NEW(&rig->arena, Core__ConfigMap, core__config_map__descriptor);
    object_meta(&rig->arena, &map->base)->name = "a";
    map->metadata->resourceversion = "0";
    object_set_label(&rig->arena, &map->base, "a", "b");
    bytes_t packed = msg_pack(&rig->arena, &map->base);
    Api__Create create = API__CREATE__INIT;
    create.resource = &resource;
    create.field_manager = "m";
    create.object = (ProtobufCBinaryData){packed.len, (uint8_t *)packed.at};
    cr_assert_str_eq(rig_ask(rig, &create.base), "CREATED");
    cr_expect_eq(object_meta_read(rig->obj)->n_managedfields, 1);
    cr_expect_str_eq(patch(rig, "ConfigMap", "", "{\"metadata\":{\"managedFields\":[]}}"),
                     "CONFIGURED");
    cr_expect_eq(object_meta_read(rig->obj)->n_managedfields, 0);
    done(&rig);
}

Test(unusual_writes, finalize_changes_metadata_but_no_status)
{
    api_rig_t *rig = rig_new(1);
    rig_create(rig, "{kind: Namespace, apiVersion: v1, metadata: {name: a}}");
    cr_assert_str_eq(rig_update(rig,
                                "{kind: Namespace, apiVersion: v1, metadata: {name: a, labels: "
                                "{k: v}}, status: {phase: Terminating}}",
                                "finalize"),
                     "CONFIGURED");
    cr_expect_str_eq(rig_field(rig, "metadata.labels.k"), "v");
    cr_expect_str_eq(rig_field(rig, "status.phase"), "Active");
    done(&rig);
}

Test(unusual_writes, an_external_name_has_no_internal_traffic_policy)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig,
                                SERVICE("a", "type: ExternalName, externalName: a.example.com, "
                                             "internalTrafficPolicy: Local")),
                     "CREATED");
    cr_expect_str_eq(rig_field(rig, "spec.internalTrafficPolicy"), "");
    done(&rig);
}

Test(unusual_writes, label_keys_become_requirements_once)
{
    static const char manifest[] =
        POD("a",
            "topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: "
            "DoNotSchedule, labelSelector: {}, matchLabelKeys: [k, absent]}], affinity: "
            "{podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, "
            "podAffinityTerm: {topologyKey: z, labelSelector: {}, mismatchLabelKeys: [k]}}]}}");
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_apply(rig, manifest), "CREATED");
    cr_assert_str_eq(rig_apply(rig, manifest), "UNCHANGED");
    Core__PodSpec *spec = ((Core__Pod *)rig->obj)->spec;
    label_keys_merge(&rig->arena, spec, rig->obj); // as when an export is created again
    text_t json = {.arena = &rig->arena};
    json_write_msg(&spec->topologyspreadconstraints[0]->labelselector->base, &json);
    json_write_msg(&spec->affinity->podantiaffinity
                        ->preferredduringschedulingignoredduringexecution[0]
                        ->podaffinityterm->labelselector->base,
                   &json);
    cr_expect_str_eq(
        text_str(&json),
        "{\"matchExpressions\":[{\"key\":\"k\",\"operator\":\"In\",\"values\":[\"v\"]}]}"
        "{\"matchExpressions\":[{\"key\":\"k\",\"operator\":\"NotIn\",\"values\":[\"v\"]}]}");
    done(&rig);
}
