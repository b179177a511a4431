#include "cli/troupe/location/pod_commands.h"
#include "runtime/api/kinds.h"
#include "runtime/base/clock.h"

enum { TIMEOUT_MS = 10 * 60 * 1000 };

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
            return why_set(why, ERR_IO, "%s",
                           *failure.message ? failure.message : "it has no exit code");
        const Api__ExecOutput *out = chunk;
        if (out->channel != API__EXEC_OUTPUT__CHANNEL__EXIT) continue;
        return out->exit_code ? why_set(why, ERR_IO, "exit code %d", out->exit_code) : ERR_OK;
    }
    return why_set(why, ERR_TIMEOUT, "it has not ended in ten minutes");
}

err_t pod_commands_run(client_t *client, const Core__Pod *pod, const char *key, why_t *why) {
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
