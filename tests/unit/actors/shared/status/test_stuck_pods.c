// Which pods `troupe status` names.
#include "actors/shared/status/stuck_pods.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/format/json_writer.h"
#include "support/leaks.h"

static void *object_of(arena_t *arena, const ProtobufCMessageDescriptor *type, const char *json) {
    void *object = NULL;
    why_t why;
    cr_assert_eq(json_read_msg(arena, type, json, strlen(json), true, &object, &why), ERR_OK, "%s",
                 why.text);
    return object;
}

static const char *container_waits_for = "ContainerCreating";

static bool is_named(const char *node, const char *phase, const char *has_sandbox, bool has_claim,
                     int64_t waited_ms) {
    enum { SINCE_WALL_MS = 1000 };
    CLEANUP(arena_done) arena_t arena = {0};
    const ProtobufCMessage *ready =
        object_of(&arena, &core__node__descriptor,
                  json_printf(&arena, "{'metadata':{'name':'a'},'status':{'conditions':[{'type':'"
                                      "Ready','status':'True'}]}}"));
    Core__Pod *pod = object_of(
        &arena, &core__pod__descriptor,
        json_printf(&arena,
                    "{'metadata':{'namespace':'shop','name':'db'},'spec':{'nodeName':'%s',"
                    "'volumes':[{'name':'v','persistentVolumeClaim':{'claimName':'data'}}]},"
                    "'status':{'phase':'%s','conditions':[{'type':'PodReadyToStartContainers',"
                    "'status':'%s','lastTransitionTime':'1970-01-01T00:00:01Z'},{'type':"
                    "'ContainersReady','status':'False','lastTransitionTime':'1970-01-01T00:00:01Z'"
                    "}],'containerStatuses':[{'state':{'waiting':{'reason':'%s'}}}]}}",
                    node, phase, has_sandbox, container_waits_for));
    pod->spec->n_volumes = has_claim;
    problems_t out = {.arena = &arena};
    stuck_pods_find((ProtobufCMessage *[]){&pod->base}, 1, &ready, 1, SINCE_WALL_MS + waited_ms,
                    &out);
    return out.len && has_suffix(out.at->next_step, "troupectl describe pod -n shop db");
}

Test(stuck_pods, only_a_long_wait_with_a_claim_on_a_ready_node_is_named)
{
    cr_expect(is_named("a", "Pending", "False", true, STUCK_PODS_AFTER_MS));
    cr_expect(is_named("a", "Running", "False", true, STUCK_PODS_AFTER_MS), "after a reboot");
    cr_expect_not(is_named("a", "Pending", "False", true, STUCK_PODS_AFTER_MS - 1));
    cr_expect_not(is_named("a", "Pending", "False", false, STUCK_PODS_AFTER_MS));
    cr_expect_not(is_named("a", "Pending", "True", true, STUCK_PODS_AFTER_MS));
    cr_expect_not(is_named("a", "Succeeded", "False", true, STUCK_PODS_AFTER_MS));
    cr_expect_not(is_named("lost", "Pending", "False", true, STUCK_PODS_AFTER_MS));
    container_waits_for = "CreateContainerError";
    cr_expect(is_named("a", "Running", "True", true, STUCK_PODS_AFTER_MS), "at a restart");
    cr_expect_not(is_named("a", "Running", "True", true, STUCK_PODS_AFTER_MS - 1));
    ASSERT_NO_LEAKS();
}
