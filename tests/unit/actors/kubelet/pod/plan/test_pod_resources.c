// What a pod's cgroup allows, for pods whose containers need different amounts at different times.
#include "actors/kubelet/pod/plan/pod_env.h"
#include "actors/kubelet/pod/plan/pod_resources.h"
#include "support/leaks.h"
#include "tests/support/valid.h"

#define C(limits)    "{name: c, image: i, resources: {limits: {" limits "}}}"
#define SIDE(limits) "{name: s, image: i, restartPolicy: Always, resources: {limits: {" limits "}}}"
#define INIT(limits) "{name: i, image: i, resources: {limits: {" limits "}}}"

Test(pod_resources, the_cgroup_has_room_for_every_moment_of_a_pod)
{
    static const struct {
        const char *story, *spec;
        cgroup_limits_t want;
    } rows[] = {
        {"one container", "containers: [" C("cpu: 500m, memory: 1Ki") "]", {512, 50000, 1024}},
        {"no limits", "containers: [{name: c, image: i}]", {2, 0, 0}},
        {"a small limit is raised to what the kernel takes",
         "containers: [" C("cpu: 1m, memory: 1Ki") "]",
         {2, 1000, 1024}},
        {"an init container needs more",
         "initContainers: [" INIT("cpu: 2, memory: 9Ki") "], "
                                                         "containers: [" C(
                                                             "cpu: 1, memory: 2Ki") "]",
         {2048, 200000, 9 * 1024}},
        {"an init container needs less",
         "initContainers: [" INIT("cpu: 1, memory: 1Ki") "], "
                                                         "containers: [" C(
                                                             "cpu: 2, memory: 2Ki") "]",
         {2048, 200000, 2 * 1024}},
        {"an init container without a limit may use everything",
         "initContainers: [{name: i, image: i}], containers: [" C("cpu: 1, memory: 2Ki") "]",
         {1024, 0, 0}},
        {"a sidecar runs beside the containers",
         "initContainers: [" SIDE("cpu: 1, memory: 1Ki") "], "
                                                         "containers: [" C(
                                                             "cpu: 1, memory: 2Ki") "]",
         {2048, 200000, 3 * 1024}},
        {"and beside later init containers",
         "initContainers: [" SIDE("cpu: 1, memory: 1Ki") ", " INIT(
             "cpu: 3, memory: 5Ki") "], "
                                    "containers: [" C("cpu: 1, memory: 2Ki") "]",
         {4096, 400000, 6 * 1024}},
        {"the pod's own amounts replace those of its containers",
         "resources: {requests: {cpu: 2}, limits: {cpu: 3}}, overhead: {cpu: 1}, "
         "containers: [" C("cpu: 1, memory: 2Ki") "]",
         {3072, 400000, 2 * 1024}},
        {"limits that add up to more than 64 bits stay large",
         "overhead: {memory: 7Ei}, containers: [" C("cpu: 1e18, memory: 7Ei") "]",
         {INT64_MAX / 1000, INT64_MAX / 1000, INT64_MAX}},
        {"overhead comes on top",
         "overhead: {cpu: 1, memory: 1Ki}, containers: [" C("cpu: 1, memory: 2Ki") "]",
         {2048, 200000, 3 * 1024}},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        const Core__Pod *pod = (const Core__Pod *)valid_object(
            &arena,
            arena_printf(&arena, "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {%s}}",
                         rows[i].spec));
        cgroup_limits_t is = pod_cgroup_limits(pod);
        cr_expect_eq(is.cpu_shares, rows[i].want.cpu_shares, "%s: %d shares", rows[i].story,
                     (int)is.cpu_shares);
        cr_expect_eq(is.cpu_quota_us, rows[i].want.cpu_quota_us, "%s: %d us", rows[i].story,
                     (int)is.cpu_quota_us);
        cr_expect_eq(is.memory_bytes, rows[i].want.memory_bytes, "%s: %d bytes", rows[i].story,
                     (int)is.memory_bytes);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

// Returns the cgroup and its memory limit, the second container's limits and OOM score, and the
// limit that the downward API reports to it.
static const char *settings_of(arena_t *arena, const char *metadata, const char *class) {
    const kubelet_args_t args = {.cgroup_root = "", .memory_bytes = 1000, .cpu_milli = 4000};
    const Core__Pod *pod = (const Core__Pod *)valid_object(
        arena, arena_printf(arena,
                            "{apiVersion: v1, kind: Pod, metadata: {name: p, uid: u, %s}, spec: "
                            "{resources: {requests: {memory: 300}, limits: {cpu: 1, memory: 500}}, "
                            "containers: [{name: a}, {name: b}]}, status: {qosClass: '%s'}}",
                            metadata, class));
    const pod_scene_t scene = {.args = &args, .pod = pod};
    const Core__Container *c = pod->spec->containers[1];
    const Cri__LinuxContainerResources *r = container_resources(&scene, c, arena);
    const Core__ResourceFieldSelector limit = {.resource = "limits.memory"};
    return arena_printf(arena, "%s %d, quota %d memory %d oom %d, %s", pod_cgroup(&scene, arena),
                        (int)pod_cgroup_limits(pod).memory_bytes, (int)r->cpu_quota,
                        (int)r->memory_limit_in_bytes, (int)r->oom_score_adj,
                        pod_resource(&scene, &limit, c, arena));
}

Test(pod_resources, containers_without_limits_get_those_of_the_pod)
{
    arena_t arena = {0};
    cr_expect_str_eq(settings_of(&arena, "", "Burstable"),
                     "/kubepods/burstable/podu 500, quota 100000 memory 500 oom 850, 500");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(pod_resources, an_upgrade_moves_no_pod_to_another_cgroup)
{
    arena_t arena = {0};
    cr_expect_str_eq(settings_of(&arena, "", "BestEffort"),
                     "/kubepods/besteffort/podu 0, quota 0 memory 0 oom 1000, 1000");
    cr_expect_str_eq(settings_of(&arena, "annotations: {kubernetes.io/config.hash: u}", ""),
                     "/kubepods/besteffort/podu 500, quota 100000 memory 500 oom 1000, 500");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
