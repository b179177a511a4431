// Lifecycle hooks of containers: postStart and preStop.
//
// exec runs a command in the container, httpGet succeeds with any HTTP response, sleep waits.
// tcpSocket is part of the API, but Kubernetes fails every such hook, and so does this file.
#include "actors/kubelet/pod/pod_state.h"
#include "runtime/format/number.h"

static void run_exec(actor_t *me, const op_t *op, const Core__ExecAction *exec,
                     int64_t timeout_ms) {
    Cri__ExecSyncRequest request = {.base.descriptor = &cri__exec_sync_request__descriptor,
                                    .container_id = op->id,
                                    .n_cmd = exec->n_command,
                                    .cmd = exec->command,
                                    .timeout = timeout_ms / 1000};
    pod_ask_runtime(me, op, &request.base, timeout_ms + POD_STOP_SLACK_MS);
}

static void run_http(actor_t *me, const op_t *op, const Core__Container *c,
                     const Core__HTTPGetAction *get, int64_t timeout_ms) {
    pod_scene_t scene = pod_scene_of(actor_state(me), me);
    Node__Probe what = pod_http_probe(&scene, c, get, timeout_ms, actor_arena(me));
    pod_ask_runtime(me, op, &what.base, timeout_ms + POD_STOP_SLACK_MS);
}

bool pod_run_hook(actor_t *me, const op_t *op, const Core__Container *c,
                  const Core__LifecycleHandler *hook, int64_t timeout_ms) {
    if (hook->exec)
        run_exec(me, op, hook->exec, timeout_ms);
    else if (hook->httpget)
        run_http(me, op, c, hook->httpget, timeout_ms);
    else if (hook->sleep)
        actor_timer(me, POD_TAG_OP + op->number,
                    number_within(number_duration_ms(hook->sleep->seconds), timeout_ms));
    else
        return false;
    return true;
}

bool pod_hook_succeeded(const void *answer) {
    const ProtobufCMessage *msg = answer;
    if (!msg) return true; // the end of a sleep
    if (msg->descriptor == &node__probe_reply__descriptor)
        return ((const Node__ProbeReply *)answer)->status_code != 0;
    return ((const Cri__ExecSyncResponse *)answer)->exit_code == 0;
}
