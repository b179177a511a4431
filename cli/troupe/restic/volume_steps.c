#include "cli/troupe/restic/volume_steps.h"
#include "actors/kubelet/plan/pod_config.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <signal.h>
#include <sys/prctl.h>
#include <unistd.h>

enum { REQUEST_MAX_BYTES = 16 << 20 };

// Reads no byte beyond the line, since the rest may be for another program.
static err_t read_line(text_t *line, why_t *why) {
    for (char c; line->len < REQUEST_MAX_BYTES; text_addc(line, c)) {
        ssize_t len = read(STDIN_FILENO, &c, 1);
        if (len < 0) return why_errno(why, errno, "read the request");
        if (!len || c == '\n') return ERR_OK;
    }
    return why_set(why, ERR_TOO_LARGE, "the request is too large");
}

// The kubelet waits for a child that it has killed, and a disk that hangs can delay the end of a
// process for good.
err_t volume_step_run(volume_step_t step, err_t (*run)(const volume_step_t *, why_t *),
                      why_t *why) {
    text_t json = {.arena = step.arena};
    node_t *request;
    err_t err = read_line(&json, why);
    if (!err) err = node_parse_json(step.arena, text_str(&json), json.len, SIZE_MAX, &request, why);
    if (err) return err;
    pid_t worker = fork();
    if (worker < 0) return why_errno(why, errno, "start a process");
    if (worker > 0) _exit(spawn_wait(worker) != 0);
    (void)prctl(PR_SET_PDEATHSIG, SIGKILL);
    (void)signal(SIGPIPE, SIG_DFL); // progress that has no reader ends the step
    step.request = request;
    return run(&step, why);
}

restic_t volume_step_restic(const volume_step_t *step, const node_t *volume) {
    return (restic_t){.arena = step->arena,
                      .repository = or_empty(node_get_str(volume, "repository")),
                      .password = or_empty(node_get_str(volume, "password")),
                      .variables = node_get(step->request, "variables"),
                      .data_dir = step->vars->data,
                      .subject = or_empty(node_get_str(volume, "claim")),
                      .volume = node_get_str(volume, "name"),
                      .has_had_copies = volume_step_number(volume, "hasHadCopies")};
}

const char *volume_step_folder(const volume_step_t *step, const node_t *volume) {
    return arena_printf(step->arena, "%s/" VOLUMES_FOLDER "/%s", step->vars->data,
                        or_empty(node_get_str(volume, "folder")));
}

int64_t volume_step_number(const node_t *map, const char *key) {
    return strtoll(or_empty(node_get_str(map, key)), NULL, 10);
}
