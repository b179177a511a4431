#include "cli/dev/dev_session.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_program.h"
#include "runtime/format/shell_word.h"
#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/signalfd.h>
#include <unistd.h>

// ---- variables ----------------------------------------------------------------------------------
static void set_variable(const char *name, const char *value, dev_print_t form) {
    CLEANUP(text_done) text_t word = TEXT_HEAP;
    setenv(name, value, 1);
    shell_word_add(&word, value);
    if (form == DEV_PRINT_EXPORTS) printf("export %s=%s\n", name, text_str(&word));
    if (form == DEV_PRINT_PLAIN) printf("%s=%s\n", name, value);
}

// With TROUPE_CONFIG, troupectl would go to the cluster of that file.
void dev_session_set_variables(const char *folder, dev_print_t form) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (form && getenv("TROUPE_CONFIG"))
        puts(form == DEV_PRINT_PLAIN ? "TROUPE_CONFIG=" : "unset TROUPE_CONFIG");
    unsetenv("TROUPE_CONFIG");
    set_variable("KUBECONFIG", arena_printf(&arena, "%s/" DEV_KUBECONFIG, folder), form);
    set_variable("TROUPE_SOCKET", arena_printf(&arena, "%s/troupe.sock", folder), form);
    fflush(stdout);
}

// ---- programs -----------------------------------------------------------------------------------
// Ctrl-C does not reach the page: the command decides when the session ends.
static err_t start_ui(dev_cluster_t *c, dev_program_t *ui, why_t *why) {
    const char *const argv[] = {dev_troupectl(&c->arena), "ui", NULL};
    if (!*argv) return why_errno(why, errno, "/proc/self/exe");
    return dev_program_start(ui, &(dev_launch_t){.argv = argv, .has_own_group = true}, why);
}

// A signal of the terminal has reached the command already.
static void pass_signal(int signal_fd, int command_fd) {
    struct signalfd_siginfo info;
    if (read(signal_fd, &info, sizeof info) != (ssize_t)sizeof info) return;
    if (info.ssi_code != SI_KERNEL || info.ssi_signo == SIGHUP)
        pidfd_send_signal(command_fd, (int)info.ssi_signo, NULL, 0);
}

static err_t await_end(dev_cluster_t *c, dev_program_t *command, dev_program_t *ui,
                       int *ret_exit_code, why_t *why) {
    for (;;) {
        struct pollfd fds[] = {{command->fd, POLLIN, 0},
                               {c->signal_fd, POLLIN, 0},
                               {c->parent_fd, POLLIN, 0},
                               {ui->fd, POLLIN, 0}};
        poll(fds, LENGTH_OF(fds), -1);
        if (fds[0].revents) *ret_exit_code = dev_program_reap(command);
        if (fds[0].revents || (fds[1].revents && !command->pid)) return ERR_OK;
        if (fds[1].revents) pass_signal(c->signal_fd, command->fd);
        if (fds[2].revents) return why_set(why, ERR_UNAVAILABLE, "the cluster was stopped");
        int ui_code = fds[3].revents ? dev_program_reap(ui) : 0;
        if (ui_code)
            return why_set(why, ERR_UNAVAILABLE, "troupectl ui exited with code %d", ui_code);
    }
}

err_t dev_session_run(dev_cluster_t *c, const char *const *argv, bool has_ui, int *ret_exit_code,
                      why_t *why) {
    dev_program_t command = DEV_PROGRAM_NONE, ui = DEV_PROGRAM_NONE;
    *ret_exit_code = 0;
    // The command would miss a Ctrl-C that came before its start.
    if (poll(&(struct pollfd){c->signal_fd, POLLIN, 0}, 1, 0) > 0)
        return why_set(why, ERR_CANCELLED, "interrupted");
    dev_session_set_variables(c->folder, argv ? DEV_PRINT_NOTHING : DEV_PRINT_EXPORTS);
    if (!argv) fprintf(stderr, "The cluster is ready. Ctrl-C ends it and deletes its data.\n");
    err_t err = has_ui ? start_ui(c, &ui, why) : ERR_OK;
    if (!err && argv) err = dev_program_start(&command, &(dev_launch_t){.argv = argv}, why);
    if (!err) err = await_end(c, &command, &ui, ret_exit_code, why);
    dev_program_stop(&command);
    dev_program_stop(&ui);
    return err;
}
