// A connection to a port of a pod, made where the pod's own processes would make it: what listens
// on the pod's 127.0.0.1 only is reached, too.
//
//     found ─► the sandbox's task ─► its process ─► socket() inside of its network ─► connect
#include "actors/kubelet/streams/kubelet_stream.h"
#include "cri/containerd_tasks.pb-c.h"
#include "runtime/linux/own_process.h"
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

static void refused(actor_t *me, stream_t *s, const char *why) {
    stream_end(me, s, ERR_UNAVAILABLE,
               arena_printf(actor_arena(me), "port %u of the pod: %s", s->port, why));
}

static void forward_found(actor_t *me, stream_t *s, const Cri__Container *c) {
    if (!c || c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING) {
        stream_end(me, s, ERR_BAD_REQUEST, "unable to forward port because pod is not running");
        return;
    }
    s->sandbox_id = str_dup(c->pod_sandbox_id);
    Containerd__GetRequest request = {.base.descriptor = &containerd__get_request__descriptor,
                                      .container_id = c->pod_sandbox_id};
    stream_ask(me, s, STEP_TASK, &request.base, KUBELET_LOOK_TIMEOUT_MS);
}

err_t stream_work_in_network(actor_t *me, stream_t *s, uint32_t pid,
                             err_t (*work)(actor_t *me, stream_t *s, why_t *why), why_t *why) {
    int process CLEANUP(close_fdp) =
        own_process_open_container((pid_t)pid, s->sandbox_id, s->sandbox_id);
    if (process < 0) return why_set(why, ERR_UNAVAILABLE, "its sandbox has no process");
    int home CLEANUP(close_fdp) = open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
    int inside CLEANUP(close_fdp) = own_process_namespace(process, "net");
    if (home < 0 || inside < 0 || setns(inside, CLONE_NEWNET) < 0)
        return why_errno(why, errno, "enter the network of process %u", pid);
    err_t err = work(me, s, why);
    if (setns(home, CLONE_NEWNET) < 0) abort(); // a kubelet in a pod's network must not go on
    return err;
}

// A socket stays in the network in which it was made.
static err_t connect_inside(actor_t *me, stream_t *s, why_t *why) {
    return connection_begin(me, &s->link, s->port, why);
}

static void forward_heard(actor_t *me, stream_t *s, stream_step_t step, const void *body) {
    const Containerd__GetResponse *task = body;
    why_t why;
    if (step != STEP_TASK) return;
    if (!task->process || !task->process->pid)
        refused(me, s, "its sandbox has no process");
    else if (stream_work_in_network(me, s, task->process->pid, connect_inside, &why))
        refused(me, s, why.text);
}

static void forward_failed(actor_t *me, stream_t *s, stream_step_t step, err_t err,
                           const char *why) {
    stream_end(me, s, err, why);
}

// Reads only what there is credit for: a slow reader slows the program in the pod.
static void pump(actor_t *me, stream_t *s) {
    connection_t *c = &s->link;
    int got = 1;
    while (got > 0 && actor_stream_credit(me, s->handle) > 0) {
        got = connection_read(c);
        if (got > 0)
            stream_say(me, s, API__EXEC_OUTPUT__CHANNEL__STDOUT, c->in.at, c->in.len, 0, "");
        text_reset(&c->in);
    }
    c->is_held = got > 0;
    if (got < 0 || !connection_pump(me, c)) {
        stream_end(me, s, ERR_OK, NULL);
        return;
    }
    stream_limit_input(me, s);
    if (c->is_ending && !c->out.len) shutdown(c->fd, SHUT_WR);
}

static void forward_input(actor_t *me, stream_t *s) {
    connection_t *c = &s->link;
    if (!c->is_open) return; // it waits in `rest`
    text_addn(&c->out, text_str(&s->rest), s->rest.len);
    text_reset(&s->rest);
    c->is_ending = s->in_ended;
    pump(me, s);
}

static void forward_fd(actor_t *me, stream_t *s, int fd, uint32_t events) {
    connection_t *c = &s->link;
    if (!c->is_open) {
        int code = 0;
        socklen_t len = sizeof code;
        if (getsockopt(fd, SOL_SOCKET, SO_ERROR, &code, &len) < 0) code = errno;
        if (code) {
            refused(me, s, strerror(code));
            return;
        }
        c->is_open = true;
        forward_input(me, s);
        return;
    }
    pump(me, s);
}

static void forward_credit(actor_t *me, stream_t *s) {
    if (s->link.is_open) pump(me, s);
}

static void forward_done(actor_t *me, stream_t *s) {
    connection_close(me, &s->link);
    free(s->argv_json);
    free(s->sandbox_id);
}

const stream_kind_t stream_forward = {
    .name = "port-forward",
    .found = forward_found,
    .heard = forward_heard,
    .failed = forward_failed,
    .fd = forward_fd,
    .input = forward_input,
    .credit = forward_credit,
    .done = forward_done,
};
