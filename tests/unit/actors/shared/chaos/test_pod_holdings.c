// When a lasting fault has lost an address or a container.
#include "actors/shared/chaos/pod_holdings.h"
#include "runtime/base/text.h"
#include "support/build.h"
#include "support/leaks.h"

#define CONTAINER "status.containerStatuses[0]."

static const Core__Pod *find_pod(void *arg, const char *key) { return arg; }

// Changes the pod of a fault, and returns what is lost by the revision of a cache.
static const char *loss_after(arena_t *arena, const char *action, const char *change,
                              int64_t revision) {
    Core__Pod *pod = (Core__Pod *)build(
        arena, &core__pod__descriptor,
        "metadata.namespace=a; metadata.name=db; metadata.uid=1; metadata.resourceVersion=7; "
        "spec.containers[0].name=c; status.phase=Running; status.podIPs[0].ip=10.0.0.1; " CONTAINER
        "name=c; " CONTAINER "containerID=containerd://1");
    Core__ContainerStateRunning running = {0};
    Core__ContainerState state = {.running = &running};
    Api__PodFault fault = {.action = action};
    holding_loss_t loss;
    pod->status->containerstatuses[0]->state = &state;
    pod_holdings_add(arena, pod, NULL, 0, &fault);
    if (change) build_into(arena, &pod->base, change);
    const holding_pods_t pods = {.find = find_pod,
                                 .arg = change ? pod : NULL,
                                 .revision = revision};
    if (!pod_holdings_find_loss(arena, fault.holdings, &pods, &loss)) return "";
    return loss.is_by_probe ? "probe" : loss.why;
}

#define RESTART                                        \
    CONTAINER "containerID=containerd://2; " CONTAINER \
              "lastState.terminated.containerID=containerd://1"
#define PROBE "; spec.containers[0].livenessProbe.periodSeconds=1"

Test(pod_holdings, a_fault_ends_with_what_it_needs)
{
    static const struct {
        const char *action, *change, *loss;
    } cases[] = {
        {"pause", "metadata.labels[a]=b", ""},
        {"drop", NULL, "the pod a/db has ended"},
        {"drop", "metadata.uid=2", "the pod a/db has ended"},
        {"drop", "status.phase=Failed", "the pod a/db has ended"},
        {"drop", "status.podIPs[0].ip=10.0.0.2", "the pod a/db has lost its address 10.0.0.1"},
        {"drop", RESTART, ""},
        {"pause", RESTART, "container c has ended"},
        {"pause", RESTART PROBE, "probe"},
        {"pause", RESTART PROBE "; status.podIPs[0].ip=10.0.0.2",
         "the pod a/db has lost its address 10.0.0.1"},
    };
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < LENGTH_OF(cases); i++)
        cr_expect_str_eq(loss_after(&arena, cases[i].action, cases[i].change, 7), cases[i].loss,
                         "%zu", i);
    cr_expect_str_eq(loss_after(&arena, "drop", NULL, 6), "", "an older cache proves nothing");
}
