// cmd_node_step - does one step of steps.proto on this machine. actors/kubelet/steps starts it.
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/steps/backup/backup_file.h"
#include "actors/steps/backup/part_steps.h"
#include "actors/steps/backup/restic_probe.h"
#include "actors/steps/upgrade/upgrade_steps.h"
#include "actors/steps/volume/volume_action.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include <fcntl.h>
#include <unistd.h>

static err_t run(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const Steps__Step *s = step->request;
    if (s->action == STEPS__STEP__ACTION__SEND || s->action == STEPS__STEP__ACTION__RECEIVE)
        (void)dup2(STDOUT_FILENO, STDIN_FILENO);
    if (s->upgrade) return upgrade_steps_run(step, vars, why);
    if (s->probe) return restic_probe_run(step, why);
    if (s->part) return part_steps_run(step, vars, why);
    return s->backup ? backup_file_step(step, vars, why) : volume_action_run(step, why);
}

err_t cmd_node_step(int argc, char **argv, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t packed = {.arena = &arena};
    void *request;
    if (argc != 3 || fcntl(KUBELET_STEP_REPORT_FD, F_SETFD, FD_CLOEXEC))
        return why_set(why, ERR_USAGE, "internal: started by the kubelet");
    topology_vars_t vars = {.data = argv[1]};
    node_step_report_to(KUBELET_STEP_REPORT_FD);
    err_t err = fs_read_fd(KUBELET_STEP_REQUEST_FD, "the step", MESSAGE_MAX_BYTES, &packed, why);
    close(KUBELET_STEP_REQUEST_FD); // it may have passwords
    if (!err)
        err = msg_unpack(&arena, &steps__step__descriptor,
                         (bytes_t){(const uint8_t *)packed.at, packed.len}, &request, why);
    node_step_t step = node_step_new(&arena, (step_node_t){0}, err ? NULL : request);
    if (!err) err = node_step_fork(why);
    if (!err) err = admin_vars_complete(&arena, &vars, why);
    step.node = (step_node_t){vars.data, vars.run, argv[2]};
    if (!err) err = run(&step, &vars, why);
    node_step_end(&step, err, why);
    return ERR_OK;
}
