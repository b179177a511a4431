// What the key of a worker can read and write when it acts as its proxy or its DNS server.
#include "actors/apiserver/cache/node_routing.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"

#define NODE                                                                        \
    "{apiVersion: v1, kind: Node, metadata: {name: n2, labels: {team: payments}}, " \
    "spec: {podCIDR: 10.244.2.0/24, providerID: cloud, taints: [{key: t, effect: NoSchedule}]}}"

static void expect_forbidden(const char *got) {
    cr_expect(strstr(got, "is forbidden"), "not refused: %s", got);
}

Test(node_routing, only_the_fields_for_routes_are_kept)
{
    static const char whole[] =
        "{\"metadata\":{\"name\":\"n\",\"uid\":\"u\",\"resourceVersion\":\"7\",\"annotations\":"
        "{\"a\":\"b\",\"troupe.io/tunnel\":\"vxlan 1500\"},"
        "\"labels\":{\"team\":\"a\",\"topology.kubernetes.io/zone\":\"z\"}},\"sp"
        "ec\":{\"podCIDR\":\"10.244.2.0/24\",\"podCIDRs\":[\"10.244.2.0/24\",\"fd00:2::/6"
        "4\"],\"unschedulable\":true},\"status\":{\"addresses\":[{\"type\":\"ExternalIP\","
        "\"address\":\"192.0.2.1\"},{\"type\":\"InternalIP\",\"address\":\"10.0.0.2\"}],\"im"
        "ages\":[{\"names\":[\"private\"]}]}}";
    static const char wanted[] =
        "{\"metadata\":{\"name\":\"n\",\"uid\":\"u\",\"resourceVersion\":\"7\",\"annotations\":"
        "{\"troupe.io/tunnel\":\"vxlan 1500\"},\"labels\":{\"top"
        "ology.kubernetes.io/zone\":\"z\"}},\"spec\":{\"podCIDR\":\"10.244.2.0/24\",\"pod"
        "CIDRs\":[\"10.244.2.0/24\",\"fd00:2::/64\"]},\"status\":{\"addresses\":[{\"type\""
        ":\"InternalIP\",\"address\":\"10.0.0.2\"}]}}";
    arena_t arena = {0};
    void *node, *kept;
    why_t why;
    cr_assert(!json_read_msg(&arena, node_kind.type, whole, strlen(whole), true, &node, &why));
    cr_assert(!json_read_msg(&arena, node_kind.type, wanted, strlen(wanted), true, &kept, &why));
    blob_t *packed = node_routing_pack(node);
    cr_expect(bytes_eq(blob_bytes(packed), msg_pack(&arena, kept)));
    blob_unref(&packed);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(node_routing, a_proxy_watches_reduced_nodes_beside_watchers_of_whole_ones)
{
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, NODE), "CREATED");
    rig_watch_t watch = {"v1", "Node", .shows = "spec.providerID"};
    rig_watcher_t *whole = rig_watch(rig, "whole", &watch);
    watch.is_proxy = true;
    rig_watcher_t *reduced = rig_watch(rig, "n1", &watch);
    watch.shows = "spec.podCIDR";
    rig_watcher_t *ranges = rig_watch(rig, "n2", &watch);
    watch.label_selector = "team=payments";
    rig_watcher_t *selecting = rig_watch(rig, "n3", &watch);
    rig_patch(rig, "v1", "Node", "", "n2", "", API__PATCH__TYPE__MERGE,
              "{\"spec\":{\"taints\":null}}");
    rig_delete(rig, "v1", "Node", "", "n2");
    rig_run(rig, 100);
    cr_expect_str_eq(rig_seen(whole),
                     "ADDED n2 cloud\nMARK\nMODIFIED n2 cloud\nDELETED n2 cloud\n");
    cr_expect_str_eq(rig_seen(reduced), "ADDED n2 \nMARK\nMODIFIED n2 \nDELETED n2 \n");
    cr_expect_str_eq(rig_seen(ranges), "ADDED n2 10.244.2.0/24\nMARK\nMODIFIED n2 10.244.2.0/24\n"
                                       "DELETED n2 10.244.2.0/24\n");
    cr_expect_str_eq(rig_seen(selecting), "END FORBIDDEN\n");
    rig_destroy(&rig);
    rig_watcher_free(&whole);
    rig_watcher_free(&reduced);
    rig_watcher_free(&ranges);
    rig_watcher_free(&selecting);
    ASSERT_NO_LEAKS();
}

Test(node_routing, no_role_of_a_worker_reads_other_nodes_or_their_pods)
{
    static const char *const roles[] = {"proxy/n1", "dns/n1", "kubelet/n1", "machines/n1"};
    const Api__List all = API__LIST__INIT;
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, NODE), "CREATED");
    cr_assert_str_eq(rig_create(rig, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: "
                                     "{nodeName: n2, containers: [{name: c, image: i}]}}"),
                     "CREATED");
    rig_run(rig, 1000);
    // RBAC's system:node-proxier exists, and must not apply to the role proxy.
    rig_get(rig, "rbac.authorization.k8s.io/v1", "ClusterRoleBinding", "", "system:node-proxier");
    cr_assert_eq(rig->err, ERR_OK);
    for (size_t i = 0; i < LENGTH_OF(roles); i++) {
        rig->as = roles[i];
        expect_forbidden(rig_list(rig, "v1", "Pod", &all));
        expect_forbidden(rig_list(rig, "v1", "Node", &all));
        expect_forbidden(rig_get(rig, "v1", "Pod", "default", "p"));
        expect_forbidden(rig_get(rig, "v1", "Node", "", "n2"));
        expect_forbidden(rig_get(rig, "v1", "ConfigMap", "kube-system", "other"));
        // The answer to a write would contain the object, also if nothing changes.
        expect_forbidden(
            rig_patch(rig, "v1", "Pod", "default", "p", "status", API__PATCH__TYPE__MERGE, "{}"));
        expect_forbidden(rig_patch(rig, "v1", "Node", "", "n2", "", API__PATCH__TYPE__MERGE, "{}"));
        expect_forbidden(rig_delete(rig, "v1", "Pod", "default", "p"));
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_routing, a_dns_server_uses_only_objects_named_kube_dns)
{
    static const char *const rows[][2] = {
        {"Service", "spec: {clusterIP: 10.96.0.10, ports: [{port: 53}]}"},
        {"Endpoints", "subsets: [{addresses: [{ip: 10.96.0.10}], ports: [{port: 53}]}]"}};
    api_rig_t *rig = rig_new(1);
    rig->as = "dns/n1";
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *start =
            arena_printf(&rig->arena,
                         "{apiVersion: v1, kind: %s, %s, metadata: {namespace: kube-system, name:",
                         rows[i][0], rows[i][1]);
        expect_forbidden(rig_create(rig, arena_printf(&rig->arena, "%s other}}", start)));
        cr_expect_str_eq(rig_create(rig, arena_printf(&rig->arena, "%s kube-dns}}", start)),
                         "CREATED");
    }
    Api__Resource resource = rig_resource(rig, "v1", "ConfigMap", "kube-system", "");
    Api__List list = API__LIST__INIT;
    list.resource = &resource;
    expect_forbidden(rig_list(rig, "v1", "ConfigMap", &list));
    list.field_selector = "metadata.name=kube-dns"; // as all releases watch it
    cr_expect_str_eq(rig_list(rig, "v1", "ConfigMap", &list), "");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(node_routing, a_dns_server_cannot_redirect_the_queries_of_other_nodes)
{
    static const char *const services[] = {
        "spec: {ports: [{port: 53}], selector: {a: b}}",
        "spec: {ports: [{port: 53}], externalIPs: [192.0.2.1]}",
        "spec: {type: ExternalName, externalName: example.org, ports: [{port: 53}]}",
        "spec: {clusterIP: None, ports: [{port: 53}]}", "spec: {ports: [{port: 443}]}"};
    static const char *const patches[] = {
        "{\"subsets\":[{\"addresses\":[{\"ip\":\"192.0.2.1\"}],\"ports\":[{\"port\":53}]}]}",
        "{\"subsets\":[{\"addresses\":[{\"ip\":\"10.96.0.10\"}],\"ports\":[{\"port\":54}]}]}",
        "{\"subsets\":[{\"addresses\":[{\"ip\":\"10.96.0.10\"}],\"ports\":[{\"port\":6453}]}]}",
        "{\"subsets\":[]}", "{\"metadata\":{\"labels\":{\"a\":\"b\"}}}"};
#define DNS_OBJECT(kind) \
    "{apiVersion: v1, kind: " kind ", metadata: {namespace: kube-system, name: kube-dns}, %s}"
    api_rig_t *rig = rig_new(1);
    arena_t *arena = &rig->arena;
    rig->as = "dns/n1";
    for (size_t i = 0; i < LENGTH_OF(services); i++)
        expect_forbidden(rig_create(rig, arena_printf(arena, DNS_OBJECT("Service"), services[i])));
    cr_assert_str_eq(rig_create(rig,
                                arena_printf(arena, DNS_OBJECT("Service"),
                                             "spec: {clusterIP: 10.96.0.10, ports: [{port: 53}]}")),
                     "CREATED");
    cr_assert_str_eq(
        rig_create(rig,
                   arena_printf(arena, DNS_OBJECT("Endpoints"),
                                "subsets: [{addresses: [{ip: 10.96.0.10}], ports: [{port: 53}]}]")),
        "CREATED");
    for (size_t i = 0; i < LENGTH_OF(patches); i++)
        expect_forbidden(rig_patch(rig, "v1", "Endpoints", "kube-system", "kube-dns", NULL,
                                   API__PATCH__TYPE__MERGE, patches[i]));
    cr_expect_str_eq(rig_patch(rig, "v1", "Endpoints", "kube-system", "kube-dns", NULL,
                               API__PATCH__TYPE__MERGE,
                               "{\"subsets\":[{\"addresses\":[{\"ip\":\"10.96.0.10\"}],\"ports\":[{"
                               "\"name\":\"dns\",\"port\":53}]}]}"),
                     "CONFIGURED");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
