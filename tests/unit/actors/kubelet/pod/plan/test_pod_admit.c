// pod_admit: a node, a pod and one that runs there go in, the refusal comes out as text.
#include "actors/kubelet/pod/plan/pod_admit.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

#define REQUEST(name, amount) "containers[0].resources.requests[" name "]=" amount ";"
#define PORT(number, more)    "containers[0].ports[0].hostPort=" number ";" more
#define SYSCTL(sysctl)        "securityContext.sysctls[0].name=" sysctl ";"
#define TAINT(effect)         "spec.taints[0].key=bad; spec.taints[0].effect=" effect ";"
#define HAS(name) "status.conditions[0].type=" name "; status.conditions[0].status=True;"
#define NO_PORT                                                                                    \
    "NodePorts: Predicate NodePorts failed: node(s) didn't have free ports for the requested pod " \
    "ports"

typedef struct {
    const char *name, *node, *pod, *other, *expected;
} admit_row_t;

static const admit_row_t rows[] = {
    {"a pod that fits is taken", "", REQUEST("cpu", "500m"), REQUEST("cpu", "500m"), ""},
    {"not enough processor time", "", REQUEST("cpu", "600m"), REQUEST("cpu", "500m"),
     "OutOfcpu: Node didn't have enough resource: cpu, requested: 600, used: 500, capacity: 1000"},
    {"not enough memory", "", REQUEST("memory", "2Ki"), "",
     "OutOfmemory: Node didn't have enough resource: memory, requested: 2048, used: 0, capacity: "
     "1024"},
    {"too many pods", "status.allocatable[pods]=1;", "", "",
     "OutOfpods: Node didn't have enough resource: pods, requested: 1, used: 1, capacity: 1"},
    {"an extended resource is used up", "status.allocatable[example.com/gpu]=1;",
     REQUEST("example.com/gpu", "1"), REQUEST("example.com/gpu", "1"),
     "OutOfexample.com/gpu: Node didn't have enough resource: example.com/gpu, requested: 1, used: "
     "1, capacity: 1"},
    {"a resource that the node does not have may be the cluster's", "",
     REQUEST("example.com/gpu", "1"), "", ""},
    {"a critical pod is taken although it does not fit", "",
     "priority=2000000000;" REQUEST("cpu", "2"), "", ""},
    {"disk pressure", HAS("DiskPressure"), REQUEST("cpu", "1m"), "",
     "Evicted: The node had condition: [DiskPressure]. "},
    {"a critical pod is taken under pressure", HAS("PIDPressure"), "priority=2000000000;", "", ""},
    {"memory pressure refuses a pod without requests", HAS("MemoryPressure"), "", "",
     "Evicted: The node had condition: [MemoryPressure]. "},
    {"but not one with requests", HAS("MemoryPressure"), REQUEST("cpu", "1m"), "", ""},
    {"nor one that tolerates it", HAS("MemoryPressure"), "tolerations[0].operator=Exists;", "", ""},
    {"a node selector that does not match", "metadata.labels[disk]=slow;",
     "nodeSelector[disk]=fast;", "",
     "NodeAffinity: Predicate NodeAffinity failed: node(s) didn't match Pod's node "
     "affinity/selector"},
    {"a node selector that matches", "metadata.labels[disk]=fast;", "nodeSelector[disk]=fast;", "",
     ""},
    {"the same port of the node", "", PORT("80", ""), PORT("80", ""), NO_PORT},
    {"the same port by another protocol", "", PORT("80", "containers[0].ports[0].protocol=UDP;"),
     PORT("80", ""), ""},
    {"the same port at one address and at all", "",
     PORT("80", "containers[0].ports[0].hostIP=10.0.0.1;"), PORT("80", ""), NO_PORT},
    {"the same port at two addresses", "", PORT("80", "containers[0].ports[0].hostIP=10.0.0.1;"),
     PORT("80", "containers[0].ports[0].hostIP=10.0.0.2;"), ""},
    {"a taint that would end the pod", TAINT("NoExecute"), "", "",
     "TaintToleration: Predicate TaintToleration failed: node(s) had taints that the pod didn't "
     "tolerate"},
    {"a taint for the scheduler alone", TAINT("NoSchedule"), "", "", ""},
    {"a safe sysctl, with slashes", "", SYSCTL("net/ipv4/tcp_syncookies"), "", ""},
    {"an unsafe sysctl that the node allows", "", SYSCTL("net.core.somaxconn"), "", ""},
    {"an unsafe sysctl", "", SYSCTL("kernel.msgmax"), "",
     "SysctlForbidden: forbidden sysctl: \"kernel.msgmax\" not allowlisted; see the node's "
     "allowedUnsafeSysctls"},
    {"a pod for another operating system", "", "os.name=windows;", "",
     "PodOSNotSupported: Failed to admit pod as the OS field doesn't match node OS"},
};

static const admit_row_t resizes[] = {
    {"one that fits", "", REQUEST("cpu", "500m"), REQUEST("cpu", "500m"), ""},
    {"one that may fit later", "", REQUEST("cpu", "600m"), REQUEST("cpu", "500m"),
     "Deferred: Node didn't have enough resource: cpu, requested: 600, used: 500, capacity: 1000"},
    {"one that never fits", "", REQUEST("cpu", "1100m"), "",
     "Infeasible: Node didn't have enough capacity: cpu, requested: 1100, capacity: 1000"},
    {"memory that never fits", "", REQUEST("memory", "2Ki"), "",
     "Infeasible: Node didn't have enough capacity: memory, requested: 2048, capacity: 1024"},
    {"less is always possible", "", REQUEST("cpu", "50m"), REQUEST("cpu", "3"), ""},
};

static pod_on_node_t make_pod(arena_t *arena, const char *script) {
    Core__PodSpec *spec = MSG_NEW(arena, Core__PodSpec, core__pod_spec__descriptor);
    build_into(arena, spec, "containers[0].name=c;");
    build_into(arena, spec, script);
    return (pod_on_node_t){spec, pod_use(arena, spec)};
}

static void check_rows(const admit_row_t *at, size_t len, bool is_resize) {
    for (size_t i = 0; i < len; i++) {
        arena_t arena = {0};
        Core__Node *node = MSG_NEW(&arena, Core__Node, core__node__descriptor);
        build_into(&arena, node,
                   "status.allocatable[cpu]=1; status.allocatable[memory]=1Ki;"
                   "status.allocatable[pods]=9;");
        build_into(&arena, node, at[i].node);
        pod_on_node_t other = make_pod(&arena, at[i].other);
        static const char *const allowed[] = {"net.core.*", "kernel.msg"};
        pod_admit_view_t view = {node, make_pod(&arena, at[i].pod), &other, 1, allowed, 2};
        const pod_use_t has = {.cpu_milli = 100};
        pod_refusal_t got =
            is_resize ? pod_admit_resize(&view, &has, &arena) : pod_admit(&view, &arena);
        const char *text =
            got.reason ? arena_printf(&arena, "%s: %s", got.reason, got.message) : "";
        cr_expect_str_eq(text, at[i].expected, "%s: %s", at[i].name, text);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}

Test(pod_admit, refuses_with_the_words_of_kubernetes)
{ check_rows(rows, LENGTH_OF(rows), false); }

Test(pod_admit, another_size_waits_for_room)
{ check_rows(resizes, LENGTH_OF(resizes), true); }

Test(pod_admit, refuses_more_containers_than_it_can_manage)
{
    text_t pod CLEANUP(text_done) = TEXT_HEAP;
    for (int i = 1; i <= POD_CONTAINERS_MAX; i++) text_addf(&pod, "containers[%d].name=c%d;", i, i);
    const admit_row_t row = {
        "1,001 containers", "", text_str(&pod), "",
        "UnexpectedAdmissionError: the pod has 1001 containers; a node takes at most 1000"};
    check_rows(&row, 1, false);
}

static const char *with_subpaths(text_t *script, int count) {
    for (int i = 0; i < count; i++)
        text_addf(script, "containers[0].volumeMounts[%d].subPath=s;", i);
    return text_str(script);
}

Test(pod_admit, large_pods_share_a_limit_of_mounts)
{
    text_t texts[4] = {TEXT_HEAP, TEXT_HEAP, TEXT_HEAP, TEXT_HEAP};
    const char *usual = with_subpaths(&texts[0], 255), *large = with_subpaths(&texts[1], 256);
    const char *most = with_subpaths(&texts[2], 4742), *all = with_subpaths(&texts[3], 4999);
    const admit_row_t mounts[] = {
        {"a large pod that fits", "", large, most, ""},
        {"one that does not", "", large, all,
         "OutOfmounts: Node didn't have enough resource: mounts, requested: 257, used: 5000, "
         "capacity: 5000"},
        {"a usual pod is always taken", "", usual, all, ""},
        {"and does not count", "", all, usual, ""},
    };
    check_rows(mounts, LENGTH_OF(mounts), false);
    for (size_t i = 0; i < LENGTH_OF(texts); i++) text_done(&texts[i]);
}
