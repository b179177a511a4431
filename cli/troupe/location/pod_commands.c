#include "cli/troupe/location/pod_commands.h"
#include "runtime/api/kinds.h"
#include "runtime/base/clock.h"
#include "runtime/linux/spawn.h"
#include "runtime/retry/wait.h"
#include <errno.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

enum { TIMEOUT_MS = 10 * 60 * 1000, REACH_MS = 2 * 60 * 1000, RETRY_MS = 2000 };

typedef struct {
    err_t err;
    why_t why;
} commands_outcome_t;

// The output is dropped: it may have passwords, and the status is shown to others.
static err_t await_exit(client_stream_t *stream, why_t *why) {
    failure_t failure = {0};
    for (int64_t end_ms = clock_monotonic_ms() + TIMEOUT_MS, left_ms;
         (left_ms = end_ms - clock_monotonic_ms()) > 0;) {
        CLEANUP(arena_done) arena_t arena = {0};
        void *chunk;
        err_t err =
            client_next(stream, &arena, &api__exec_output__descriptor, left_ms, &chunk, &failure);
        if (err == ERR_TIMEOUT) break;
        if (err)
            return why_set(why, err == ERR_NOT_FOUND ? err : ERR_UNAVAILABLE, "%s",
                           *failure.message ? failure.message : "it has no exit code");
        const Api__ExecOutput *out = chunk;
        if (out->channel != API__EXEC_OUTPUT__CHANNEL__EXIT) continue;
        return out->exit_code ? why_set(why, ERR_IO, "exit code %d", out->exit_code) : ERR_OK;
    }
    return why_set(why, ERR_TIMEOUT, "it has not ended in ten minutes");
}

static err_t run(client_t *client, const Core__Pod *pod, const char *key, why_t *why) {
    const char *command[] = {"/bin/sh", "-c", object_annotation(&pod->base, key)};
    const char *container = object_annotation(&pod->base, POD_COMMAND_CONTAINER);
    if (is_empty(command[2])) return ERR_OK;
    Api__PodExec exec = API__POD_EXEC__INIT;
    exec.namespace_ = pod->metadata->namespace_;
    exec.pod = pod->metadata->name;
    exec.container = container ? container : pod->spec->containers[0]->name;
    exec.command = command;
    exec.n_command = LENGTH_OF(command);
    CLEANUP(client_close) client_stream_t *stream = client_open(client, "apiserver", &exec.base);
    err_t err = await_exit(stream, why);
    return err ? why_wrap(why, err, "%s of pod %s", key, exec.pod) : ERR_OK;
}

// A database stays locked without it. If the connection broke after its start, it runs twice.
static err_t run_second(client_t *client, const Core__Pod *pod, why_t *why) {
    const int64_t end_ms = clock_monotonic_ms() + REACH_MS;
    err_t err;
    while ((err = run(client, pod, POD_COMMAND_AFTER, why)) == ERR_UNAVAILABLE &&
           wait_until(end_ms, RETRY_MS))
        continue;
    return err;
}

// ---- the process --------------------------------------------------------------------------------
static bool is_closed(int fd, int wait_ms) {
    return poll(&(struct pollfd){.fd = fd, .events = POLLIN}, 1, wait_ms) > 0;
}

static void tell(int fd, const commands_outcome_t *outcome) {
    if (send(fd, outcome, sizeof *outcome, MSG_NOSIGNAL) < 0 && outcome->err)
        fprintf(stderr, "troupe: %s\n", outcome->why.text);
}

static void serve(int fd, const topology_vars_t *vars, const Core__Pod **pods, size_t len) {
    commands_outcome_t first = {0}, second = {0};
    client_t *client = NULL;
    size_t begun = 0;
    (void)setsid();
    first.err = admin_connect(vars, 0, &client, &first.why);
    while (!first.err && begun < len && !is_closed(fd, 0))
        first.err = run(client, pods[begun++], POD_COMMAND_BEFORE, &first.why);
    tell(fd, &first);
    while (!is_closed(fd, -1)) {}
    for (size_t i = 0; i < begun; i++) {
        why_t cause;
        const err_t err = run_second(client, pods[i], &cause);
        if (err && second.err) why_wrap(&second.why, err, "%s. Before that", cause.text);
        if (err && !second.err) second = (commands_outcome_t){err, cause};
    }
    tell(fd, &second);
}

static err_t hear(const pod_commands_t *c, why_t *why) {
    commands_outcome_t outcome;
    if (TEMP_FAILURE_RETRY(recv(c->fd, &outcome, sizeof outcome, MSG_WAITALL)) != sizeof outcome)
        return why_set(why, ERR_IO, "the process that runs the pods' commands has died");
    return outcome.err ? why_set(why, outcome.err, "%s", outcome.why.text) : ERR_OK;
}

static bool has_command(const Core__Pod **pods, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!is_empty(object_annotation(&pods[i]->base, POD_COMMAND_BEFORE)) ||
            !is_empty(object_annotation(&pods[i]->base, POD_COMMAND_AFTER)))
            return true;
    return false;
}

err_t pod_commands_begin(pod_commands_t *c, const topology_vars_t *vars, const Core__Pod **pods,
                         size_t len, why_t *why) {
    int ends[2];
    *c = (pod_commands_t){0};
    if (!has_command(pods, len)) return ERR_OK;
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
        return why_errno(why, errno, "start a process");
    const pid_t pid = fork();
    const err_t err = pid < 0 ? why_errno(why, errno, "start a process") : ERR_OK;
    close(ends[!pid]);
    if (!pid) {
        serve(ends[0], vars, pods, len);
        _exit(0);
    }
    if (err) {
        close(ends[1]);
        return err;
    }
    *c = (pod_commands_t){.pid = pid, .fd = ends[1]};
    return hear(c, why);
}

err_t pod_commands_end(pod_commands_t *c, why_t *why) {
    if (!c->pid) return ERR_OK;
    (void)shutdown(c->fd, SHUT_WR);
    const err_t err = hear(c, why);
    close(c->fd);
    (void)spawn_wait(c->pid);
    return err;
}
