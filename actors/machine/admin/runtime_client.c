#include "actors/machine/admin/runtime_client.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include <poll.h>
#include <unistd.h>

enum { CALL_TIMEOUT_MS = 30 * 1000 };

static void loop_watch(void *arg, int fd, uint32_t epoll_events) {
    runtime_client_t *c = arg;
    c->fd = fd;
    c->events = (short)epoll_events; // EPOLLIN and EPOLLOUT are POLLIN and POLLOUT
}

static void loop_unwatch(void *arg, int fd) { ((runtime_client_t *)arg)->fd = -1; }

static int64_t loop_now(void *arg) { return clock_monotonic_ms(); }

static void loop_timer(void *arg, int64_t delay_ms) {
    ((runtime_client_t *)arg)->due_ms = delay_ms < 0 ? INT64_MAX : clock_monotonic_ms() + delay_ms;
}

err_t runtime_client_open(runtime_client_t *c, arena_t *arena, const char *socket,
                          const char *run_dir, why_t *why) {
    *c = (runtime_client_t){
        .arena = arena, .timeout_ms = CALL_TIMEOUT_MS, .fd = -1, .due_ms = INT64_MAX};
    if (!socket) socket = arena_printf(arena, "%s/containerd.sock", run_dir);
    if (access(socket, R_OK | W_OK) < 0)
        return why_set(why, ERR_UNAVAILABLE, "no container runtime at %s", socket);
    grpc_loop_t loop = {c, loop_watch, loop_unwatch, loop_timer, loop_now, NULL};
    c->grpc = grpc_new(socket, &loop, 0);
    return ERR_OK;
}

void runtime_client_close(runtime_client_t *c) { grpc_destroy(&c->grpc); }

static void on_result(void *arg, const grpc_result_t *result) {
    runtime_client_t *c = arg;
    c->is_done = true;
    c->err = result->err ? why_set(&c->why, result->err, "%s", result->message)
                         : msg_unpack(c->arena, c->type, result->body, &c->reply, &c->why);
}

err_t runtime_client_call(runtime_client_t *c, const char *method, const ProtobufCMessage *request,
                          const ProtobufCMessageDescriptor *type, void **ret_reply, why_t *why) {
    c->is_done = false;
    c->type = type;
    (void)grpc_call(c->grpc, arena_printf(c->arena, "/runtime.v1.%s", method), request,
                    c->timeout_ms, on_result, c);
    while (!c->is_done) {
        struct pollfd fd = {.fd = c->fd, .events = c->events};
        int64_t wait_ms =
            c->due_ms == INT64_MAX ? CALL_TIMEOUT_MS : c->due_ms - clock_monotonic_ms();
        (void)poll(&fd, 1, wait_ms < 0 ? 0 : (int)wait_ms);
        if (fd.revents) grpc_on_fd(c->grpc, fd.fd, (uint32_t)fd.revents);
        if (clock_monotonic_ms() >= c->due_ms) grpc_on_timer(c->grpc);
    }
    if (c->err) return why_set(why, c->err, "%s", c->why.text);
    if (ret_reply) *ret_reply = c->reply;
    return ERR_OK;
}

err_t runtime_client_containers(runtime_client_t *c, const Cri__ListContainersResponse **ret_list,
                                why_t *why) {
    return runtime_client_call(c, "RuntimeService/ListContainers",
                               msg_new(c->arena, &cri__list_containers_request__descriptor),
                               &cri__list_containers_response__descriptor, (void **)ret_list, why);
}

static const char *label(const Cri__Container *c, const char *key) {
    for (size_t i = 0; i < c->n_labels; i++)
        if (streq(c->labels[i]->key, key)) return c->labels[i]->value;
    return "";
}

const char *runtime_client_pod_of(runtime_client_t *c, const Cri__Container *container) {
    return arena_printf(c->arena, "%s/%s", label(container, LABEL_POD_NAMESPACE),
                        label(container, LABEL_POD_NAME));
}
