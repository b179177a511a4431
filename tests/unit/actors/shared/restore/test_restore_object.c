// What an object keeps when it is created again.
#include "actors/shared/restore/restore_object.h"
#include "actors/shared/routing/load_balancer.h"
#include "actors/shared/routing/object_age.h"
#include "k8s/core_v1.pb-c.h"
#include "support/build.h"
#include "support/leaks.h"

#define HOST_PATH "spec.nodeName=n1; spec.volumes[0].volumeSource.hostPath.path=/data"

Test(restore_object, only_a_pod_with_data_on_its_node_keeps_that_node)
{
    static const char *const rows[][2] = {
        {"spec.nodeName=n1", ""},
        {HOST_PATH, "n1"},
        {HOST_PATH "; spec.volumes[1].volumeSource.persistentVolumeClaim.claimName=a", ""}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Core__Pod *pod = build(&arena, pod_kind.type, rows[i][0]);
        restore_object_prepare(&arena,
                               &(restore_object_t){.kind = &pod_kind, .message = &pod->base}, "x");
        cr_expect_str_eq(or_empty(pod->spec->nodename), rows[i][1]);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(restore_object, a_load_balancer_asks_for_its_addresses_but_its_copy_does_not)
{
    static const char *const rows[][2] = {{"shop", "10.0.0.9,fd00::9"}, {"copy", ""}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        ProtobufCMessage *service = build(&arena, service_kind.type,
                                          "metadata.namespace=shop; spec.type=LoadBalancer;"
                                          "status.loadBalancer.ingress[0].ip=10.0.0.9;"
                                          "status.loadBalancer.ingress[1].ip=fd00::9;"
                                          "status.conditions[0].type=" LOAD_BALANCER_CONDITION ";"
                                          "status.conditions[0].status=True;"
                                          "status.conditions[0].reason=" LOAD_BALANCER_ANNOUNCED ";"
                                          "status.conditions[0].message=announced by node n1");
        restore_object_prepare(&arena,
                               &(restore_object_t){.kind = &service_kind, .message = service},
                               rows[i][0]);
        cr_expect_str_eq(or_empty(object_annotation(service, LOAD_BALANCER_FORMER_KEY)),
                         rows[i][1]);
    }
}

Test(restore_object, a_workload_whose_pods_will_differ_is_named)
{
    static const char *const rows[][3] = {
        {"Deployment", "spec.replicas=2; status.replicas=2; status.updatedReplicas=2", NULL},
        {"Deployment", "spec.replicas=2; status.replicas=3; status.updatedReplicas=1",
         "UNFINISHED"},
        {"Deployment", "spec.paused=true", "PAUSED"},
        {"StatefulSet", "status.replicas=3; status.updatedReplicas=1", NULL},
        {"StatefulSet", "status.replicas=3; status.updateRevision=b", "UNFINISHED"},
        {"DaemonSet", "status.currentNumberScheduled=3", "UNFINISHED"},
        {"DaemonSet", "metadata.name=new", NULL}};
    arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const kind_t *kind = kind_find("apps", "v1", rows[i][0]);
        const char *warning = restore_object_rollout_warning(
            &(restore_object_t){.kind = kind, .message = build(&arena, kind->type, rows[i][1])});
        cr_expect(rows[i][2] ? !!strstr(or_empty(warning), rows[i][2]) : !warning, "row %zu", i);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(restore_object, a_service_loses_only_what_another_one_has)
{
    static const struct {
        const char *other;
        bool keeps_ip;
        int32_t first_port;
    } rows[] = {{"spec.clusterIPs[0]=10.96.0.5", false, 30001},
                {"spec.clusterIPs[0]=10.96.0.6; spec.ports[0].nodePort=30001", true, 0},
                {"spec.healthCheckNodePort=30001", true, 0},
                {"spec.ports[0].nodePort=30009", true, 30001}};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Core__Service *s = build(&arena, service_kind.type,
                                 "spec.clusterIP=10.96.0.5; spec.clusterIPs[0]=10.96.0.5;"
                                 "spec.ports[0].nodePort=30001; spec.ports[1].nodePort=30002");
        ProtobufCMessage *other = build(&arena, service_kind.type, rows[i].other);
        const restore_freed_t freed = restore_object_free_taken(s, &other, 1);
        cr_expect_eq(!!s->spec->clusterip, rows[i].keeps_ip, "row %zu", i);
        cr_expect_eq(s->spec->ports[0]->nodeport, rows[i].first_port, "row %zu", i);
        cr_expect_eq(s->spec->ports[1]->nodeport, 30002);
        cr_expect(freed.cluster_ips == !rows[i].keeps_ip &&
                  freed.node_ports == !rows[i].first_port);
    }
}

// Each restore creates both in one second, where the name would decide.
Test(restore_object, the_older_of_two_ingresses_stays_the_older_one)
{
    CLEANUP(arena_done) arena_t arena = {0};
    ProtobufCMessage *both[] = {
        build(&arena, ingress_kind.type, "metadata.name=z; metadata.creationTimestamp.seconds=9"),
        build(&arena, ingress_kind.type, "metadata.name=a; metadata.creationTimestamp.seconds=10")};
    Meta__Time *now = build(&arena, &meta__time__descriptor, "seconds=500");
    for (int restores = 0; restores < 2; restores++) {
        for (size_t i = 0; i < LENGTH_OF(both); i++) {
            restore_object_prepare(&arena,
                                   &(restore_object_t){.kind = &ingress_kind, .message = both[i]},
                                   "shop");
            object_meta(&arena, both[i])->creationtimestamp = now;
        }
        cr_expect_lt(object_age_compare(object_meta_read(both[0]), object_meta_read(both[1])), 0);
    }
    object_meta(&arena, both[1])->namespace_ = "other";
    cr_expect_gt(object_age_compare(object_meta_read(both[0]), object_meta_read(both[1])), 0);
}
