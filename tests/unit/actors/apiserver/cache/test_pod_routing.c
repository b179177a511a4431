// What the key of a worker can read for network policies, as its proxy and as its kubelet.
#include "actors/apiserver/cache/pod_routing.h"
#include "tests/support/api_rig.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define POLICY                                                                      \
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, " \
    "spec: {podSelector: {}}}"
#define KEPT_META \
    "metadata.name=p; metadata.uid=u; metadata.resourceVersion=7; metadata.labels[a]=b; "
#define KEPT_POD                                                                       \
    KEPT_META "metadata.namespace=n; metadata.deletionTimestamp=5; spec.nodeName=n2; " \
              "spec.hostNetwork=true; status.phase=Running; status.podIP=10.0.0.2; "   \
              "status.podIPs[0].ip=10.0.0.2; spec.containers[0].ports[0].name=web; "   \
              "spec.containers[0].ports[0].protocol=TCP; "                             \
              "spec.containers[0].ports[0].containerPort=80; "

static void expect_forbidden(const char *got) {
    cr_expect(strstr(got, "is forbidden"), "not refused: %s", got);
}

static void expect_packed(arena_t *arena, blob_t *packed, const kind_t *kind, const char *wanted) {
    cr_expect(bytes_eq(blob_bytes(packed), msg_pack(arena, build(arena, kind->type, wanted))), "%s",
              wanted);
    blob_unref(&packed);
}

Test(pod_routing, only_the_fields_for_policies_are_kept)
{
    arena_t arena = {0};
    const Core__Pod *pod =
        build(&arena, pod_kind.type,
              KEPT_POD
              "metadata.annotations[a]=b; spec.containers[0].image=private; "
              "spec.containers[0].env[0].value=password; spec.containers[0].ports[0].hostPort=1; "
              "spec.containers[0].ports[1].containerPort=81; spec.volumes[0].name=v; "
              "spec.initContainers[0].ports[0].name=init; status.message=m; "
              "spec.initContainers[1].ports[0].name=side; "
              "spec.initContainers[1].restartPolicy=Always");
    expect_packed(&arena, pod_routing_pack(pod), &pod_kind,
                  KEPT_POD "spec.containers[0].ports[1].name=side");
    const Core__Namespace *namespace_ =
        build(&arena, namespace_kind.type,
              KEPT_META "metadata.annotations[a]=b; status.phase=Active");
    expect_packed(&arena, pod_routing_pack_namespace(namespace_), &namespace_kind,
                  KEPT_META "metadata.name=p");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_routing, a_proxy_watches_reduced_pods_and_cannot_select_them)
{
    static const struct {
        rig_watch_t watch;
        const char *seen;
    } rows[] = {
        {{"v1", "Pod", .shows = "spec.hostname"},
         "ADDED default/p h\nMARK\nMODIFIED default/p h\nMODIFIED default/p h\nDELETED default/p "
         "h\n"},
        {{"v1", "Pod", .shows = "spec.hostname", .is_proxy = true},
         "ADDED default/p \nMARK\nMODIFIED default/p \nMODIFIED default/p \nDELETED default/p \n"},
        {{"v1", "Pod", .shows = "metadata.labels.app", .is_proxy = true},
         "ADDED default/p a\nMARK\nMODIFIED default/p b\nMODIFIED default/p b\nDELETED default/p "
         "b\n"},
        {{"v1", "Pod", .ns = "default", .is_proxy = true}, "END FORBIDDEN\n"},
        {{"v1", "Pod", .field_selector = "spec.nodeName=n2", .is_proxy = true}, "END FORBIDDEN\n"},
        {{"v1", "Pod", .field_selector = "spec.serviceAccountName=x", .is_proxy = true},
         "END FORBIDDEN\n"},
        {{"v1", "Namespace", .label_selector = "a=b", .is_proxy = true}, "END FORBIDDEN\n"},
        {{"v1", "Namespace", .shows = "status.phase", .is_proxy = true},
         "ADDED default \nADDED kube-node-lease \nADDED kube-public \nADDED kube-system \nMARK\n"},
        {{"networking.k8s.io/v1", "NetworkPolicy", .is_proxy = true}, "ADDED default/p\nMARK\n"},
    };
    rig_watcher_t *watchers[LENGTH_OF(rows)];
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, POLICY), "CREATED");
    cr_assert_str_eq(rig_create(rig,
                                "{apiVersion: v1, kind: Pod, metadata: {name: p, labels: {app: "
                                "a}}, spec: {hostname: h, containers: [{name: c, image: i}]}}"),
                     "CREATED");
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        watchers[i] = rig_watch(rig, arena_printf(&rig->arena, "n%zu", i), &rows[i].watch);
    rig_patch(rig, "v1", "Pod", "default", "p", "", API__PATCH__TYPE__MERGE,
              "{\"metadata\":{\"labels\":{\"app\":\"b\"}}}");
    rig_delete(rig, "v1", "Pod", "default", "p");
    rig_run(rig, 100);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *seen = rig_seen(watchers[i]);
        cr_expect_str_eq(seen, rows[i].seen, "row %zu: %s", i, seen);
    }
    rig_destroy(&rig);
    for (size_t i = 0; i < LENGTH_OF(rows); i++) rig_watcher_free(&watchers[i]);
    ASSERT_NO_LEAKS();
}

Test(pod_routing, a_worker_reads_policies_and_their_setting_and_changes_neither)
{
    static const char *const roles[] = {"kubelet/n1", "policy/n1"};
    const Api__List all = API__LIST__INIT;
    api_rig_t *rig = rig_new(1);
    cr_assert_str_eq(rig_create(rig, POLICY), "CREATED");
    rig->as = roles[0];
    cr_expect_str_eq(rig_list(rig, "networking.k8s.io/v1", "NetworkPolicy", &all), "p");
    for (size_t i = 0; i < LENGTH_OF(roles); i++) {
        rig->as = roles[i];
        rig_get(rig, "v1", "ConfigMap", "kube-system", "troupe-network");
        cr_expect_str_eq(rig_field(rig, "data.policies"), "on");
        expect_forbidden(rig_get(rig, "v1", "ConfigMap", "default", "troupe-network"));
        expect_forbidden(rig_list(rig, "v1", "ConfigMap", &all));
        expect_forbidden(rig_list(rig, "v1", "Pod", &all));
        expect_forbidden(rig_list(rig, "v1", "Namespace", &all));
        expect_forbidden(rig_patch(rig, "v1", "ConfigMap", "kube-system", "troupe-network", "",
                                   API__PATCH__TYPE__MERGE, "{}"));
        expect_forbidden(rig_delete(rig, "v1", "ConfigMap", "kube-system", "troupe-network"));
        expect_forbidden(rig_delete(rig, "networking.k8s.io/v1", "NetworkPolicy", "default", "p"));
        expect_forbidden(rig_create(rig, POLICY));
    }
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
