// A copy of a namespace has nothing that leads the original's clients to it.
#include "actors/shared/restore/restore_copy.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/custom.h"
#include "runtime/api/helpers/volumes.h"
#include "support/build.h"
#include "support/leaks.h"

static arena_t arena;
static void done(void) { arena_done(&arena); }
TestSuite(restore_copy, .fini = done);

static restore_copy_t copy(const kind_t *kind, void *object) {
    return restore_copy_make(&arena, &(restore_object_t){.kind = kind, .message = object});
}

Test(restore_copy, a_custom_object_is_left_out_unless_it_only_restricts)
{
    static const struct {
        const char *group, *kind;
        bool is_copied;
    } rows[] = {{"helm.cattle.io", "HelmChart", false},
                {"gateway.networking.k8s.io", "HTTPRoute", false},
                {"traefik.io", "IngressRoute", false},
                {"example.com", "Shop", false},
                {"cilium.io", "CiliumNetworkPolicy", true},
                {"security.istio.io", "AuthorizationPolicy", true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Api__Kind definition = API__KIND__INIT;
        custom_kind_t kind = {};
        definition.group = rows[i].group;
        definition.version = "v1";
        definition.kind = rows[i].kind;
        definition.plural = "things";
        cr_assert_eq(custom_kind(&arena, &definition, &kind, &(why_t){}), ERR_OK);
        cr_expect_eq(!copy(&kind.row, build(&arena, kind.row.type, "metadata.name=a")).refusal,
                     rows[i].is_copied, "%s", rows[i].kind);
        custom_kind_done(&kind);
    }
}

Test(restore_copy, what_holds_a_host_or_an_address_is_left_out)
{
    static const struct {
        const kind_t *kind;
        const char *script;
        bool is_copied;
    } rows[] = {{&ingress_kind, "metadata.name=a", false},
                {&secret_kind, "metadata.name=sh.helm.release.v1.a.v1", false},
                {&secret_kind, "metadata.name=a", true},
                {&pod_kind, "spec.hostNetwork=true", false},
                {&daemonset_kind, "spec.template.spec.hostNetwork=true", false},
                {&statefulset_kind,
                 "spec.template.metadata.annotations[k8s.v1.cni.cncf.io/networks]=lan", false},
                {&deployment_kind, "spec.template.spec.containers[0].name=c", true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const restore_copy_t made =
            copy(rows[i].kind, build(&arena, rows[i].kind->type, rows[i].script));
        cr_expect_eq(!made.refusal, rows[i].is_copied, "row %zu", i);
        cr_expect_null(made.changes, "row %zu", i);
    }
}

Test(restore_copy, a_service_is_reached_only_inside_the_cluster)
{
    Core__Service *s = build(
        &arena, service_kind.type,
        "metadata.annotations[metallb.io/loadBalancerIPs]=10.0.0.9; spec.type=LoadBalancer;"
        "spec.loadBalancerIP=10.0.0.9; spec.externalIPs[0]=10.0.0.8; spec.clusterIP=10.96.0.5;"
        "spec.externalTrafficPolicy=Local; spec.healthCheckNodePort=30002;"
        "spec.allocateLoadBalancerNodePorts=true; spec.ports[0].nodePort=30001");
    cr_expect_str_eq(copy(&service_kind, s).changes, "as ClusterIP instead of LoadBalancer, "
                                                     "without its externalIPs, without its "
                                                     "annotations");
    const Core__ServiceSpec *spec = s->spec;
    cr_expect_str_eq(spec->type, "ClusterIP");
    cr_expect(!s->metadata->n_annotations && !spec->n_externalips && !spec->loadbalancerip);
    cr_expect(!spec->clusterip && !spec->ports[0]->nodeport && !spec->healthchecknodeport);
    cr_expect(!spec->externaltrafficpolicy && !spec->has_allocateloadbalancernodeports);
}

Test(restore_copy, a_cron_job_is_suspended_and_takes_no_port_of_a_node)
{
    Batch__CronJob *job =
        build(&arena, cronjob_kind.type,
              "spec.jobTemplate.spec.template.spec.containers[0].ports[0].hostPort=80");
    cr_expect_str_eq(copy(&cronjob_kind, job).changes, "suspended, without its hostPort");
    cr_expect(job->spec->has_suspend && job->spec->suspend);
    cr_expect_eq(job->spec->jobtemplate->spec->template_->spec->containers[0]->ports[0]->hostport,
                 0);
}

Test(restore_copy, pods_that_could_write_to_the_files_of_the_original_are_left_out)
{
#define MOUNT "containers[0].volumeMounts[0].name=v"
    static const struct {
        const char *source, *mount;
        bool is_copied;
    } rows[] = {{"hostPath.path=/srv/photos", MOUNT, false},
                {"nfs.server=nas", "initContainers[0].volumeMounts[0].name=v", false},
                {"csi.driver=smb.example.com", MOUNT, false},
                {"nfs.server=nas", MOUNT "; spec.containers[0].volumeMounts[0].readOnly=true",
                 true},
                {"persistentVolumeClaim.claimName=data", MOUNT, true},
                {"emptyDir.medium=Memory", MOUNT, true}};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        const char *script =
            arena_printf(&arena, "spec.volumes[0].name=v; spec.volumes[0].volumeSource.%s; spec.%s",
                         rows[i].source, rows[i].mount);
        cr_expect_eq(!copy(&pod_kind, build(&arena, pod_kind.type, script)).refusal,
                     rows[i].is_copied, "row %zu", i);
    }
}

Test(restore_copy, a_service_keeps_its_protections)
{
    Core__Service *s = build(&arena, service_kind.type,
                             "spec.type=ClusterIP; metadata.annotations[a]=b;"
                             "metadata.annotations[konghq.com/plugins]=login");
    cr_expect_str_eq(copy(&service_kind, s).changes, "without its annotations");
    cr_assert_eq(s->metadata->n_annotations, 1);
    cr_expect_str_eq(s->metadata->annotations[0]->key, "konghq.com/plugins");
}

Test(restore_copy, claims_from_templates_take_no_free_volume)
{
    Apps__StatefulSet *set =
        build(&arena, statefulset_kind.type,
              "spec.volumeClaimTemplates[0].metadata.name=data; spec.template.spec.volumes[0]"
              ".volumeSource.ephemeral.volumeClaimTemplate.spec.storageClassName=manual");
    cr_assert_null(copy(&statefulset_kind, set).refusal);
    cr_expect(object_annotation(&set->spec->volumeclaimtemplates[0]->base, ANNOTATION_NEEDS_NEW));
    const Core__VolumeSource *source = set->spec->template_->spec->volumes[0]->volumesource;
    cr_expect_str_eq(source->ephemeral->volumeclaimtemplate->metadata->annotations[0]->key,
                     ANNOTATION_NEEDS_NEW);
}
