#include "actors/kubelet/pod/plan/pod_shim.h"
#include "tests/support/build.h"
#include <criterion/criterion.h>

#define OWNER(kind, name)                                                                 \
    "metadata.ownerReferences[0].controller=true; metadata.ownerReferences[0].kind=" kind \
    "; metadata.ownerReferences[0].name=" name ";"

Test(pod_shim, a_pod_has_a_workload_or_its_own_shim)
{
    static const struct {
        const char *pod, *workload;
    } rows[] = {
        {"", "u"},
        {OWNER("ReplicaSet", "web-5d") "metadata.labels[pod-template-hash]=5d", "ReplicaSet/web"},
        {OWNER("ReplicaSet", "web-5d"), "ReplicaSet/web-5d"},
        {OWNER("StatefulSet", "web"), "StatefulSet/web"},
        {"spec.volumes[0].volumeSource.configMap.optional=true", "u"},
        {"spec.containers[0].livenessProbe.handler.httpGet.path=/", "u"},
        {"spec.volumes[0].volumeSource.persistentVolumeClaim.claimName=a", "own"},
        {"spec.volumes[0].volumeSource.hostPath.path=/nas", "own"},
        {"spec.volumes[0].volumeSource.csi.driver=a", "own"},
        {"spec.priority=2000000000", "own"},
        {"spec.runtimeClassName=other", "own"},
        {"spec.hostPID=true", "own"},
        {"spec.shareProcessNamespace=true", "own"},
        {"spec.containers[0].readinessProbe.handler.exec.command[0]=true", "own"},
        {"spec.initContainers[0].startupProbe.handler.exec.command[0]=true", "own"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        Core__Pod *pod =
            build(&arena, &core__pod__descriptor, "metadata.uid=u; spec.containers[0].name=c");
        build_into(&arena, pod, rows[i].pod);
        const char *workload = pod_shim_workload(pod, &arena);
        cr_expect_str_eq(workload ? workload : "own", rows[i].workload, "%s", rows[i].pod);
    }
}
