// What an object keeps when it is created again.
#include "actors/controllers/restore/restore_object.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/custom.h"
#include "runtime/client/load_balancer.h"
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
        ProtobufCMessage *service =
            build(&arena, service_kind.type,
                  "metadata.namespace=shop; spec.type=LoadBalancer;"
                  "status.loadBalancer.ingress[0].ip=10.0.0.9;"
                  "status.loadBalancer.ingress[1].ip=fd00::9;"
                  "status.conditions[0].type=" LOAD_BALANCER_CONDITION ";"
                  "status.conditions[0].status=True;"
                  "status.conditions[0].reason=" LOAD_BALANCER_ANNOUNCED ";"
                  "status.conditions[0].message=" LOAD_BALANCER_ANNOUNCED_BY "n1");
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

Test(restore_object, a_copy_lacks_what_installs_into_the_original_namespace)
{
    static const char *const groups[] = {"helm.cattle.io", "example.com"};
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(groups); i++) {
        Api__Kind definition = API__KIND__INIT;
        custom_kind_t kind = {0};
        definition.group = groups[i];
        definition.version = "v1";
        definition.kind = "HelmChart";
        definition.plural = "helmcharts";
        cr_assert_eq(custom_kind(&arena, &definition, &kind, &(why_t){0}), ERR_OK);
        const restore_object_t o = {&kind.row, build(&arena, kind.row.type, "metadata.name=a")};
        cr_expect_eq(restore_object_make_copy(&o), i == 1, "%s", groups[i]);
        custom_kind_done(&kind);
    }
}

Test(restore_object, a_copy_takes_no_port_of_a_node)
{
    CLEANUP(arena_done) arena_t arena = {0};
    Apps__Deployment *d = build(&arena, deployment_kind.type,
                                "spec.template.spec.containers[0].ports[0].hostPort=80");
    const restore_object_t o = {.kind = &deployment_kind, .message = &d->base};
    cr_expect(restore_object_make_copy(&o));
    cr_expect_eq(d->spec->template_->spec->containers[0]->ports[0]->hostport, 0);
    d->spec->template_->spec->hostnetwork = true;
    cr_expect_not(restore_object_make_copy(&o));
}
