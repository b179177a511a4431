// kubelet_upgrade - runs a step of `troupe upgrade` as a child process, and connects its input and
// output to the administrator's stream. The bytes pass as those of a forwarded port do.
#include "actors/kubelet/agent/kubelet_stream.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "runtime/linux/spawn.h"
#include "troupe/upgrade.pb-c.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

enum { WORDS_MAX = 8, OWN_WORDS = 5, INPUT_WINDOW = 8 };

static void on_input(actor_t *me, stream_t *s) { stream_forward.input(me, s); }

static void on_fd(actor_t *me, stream_t *s, int fd, uint32_t events) { on_input(me, s); }

static void on_done(actor_t *me, stream_t *s) {
    connection_close(me, &s->link);
    if (!s->child) return;
    (void)kill(s->child, SIGKILL);
    (void)spawn_wait(s->child);
    pod_freeze_thaw_abandoned(((const kubelet_t *)actor_state(me))->args.run_dir);
}

static const stream_kind_t stream_upgrade = {
    .name = "upgrade", .fd = on_fd, .input = on_input, .credit = on_input, .done = on_done};

// Returns 0 or an errno.
static int start_step(actor_t *me, stream_t *s, const Upgrade__UpgradeStep *step) {
    const kubelet_t *self = actor_state(me);
    const char *argv[OWN_WORDS + WORDS_MAX + 1] = {"troupe", KUBELET_UPGRADE_VERB,
                                                   self->args.data_dir,
                                                   or_empty(kubelet_sandbox_test_pending(me)),
                                                   "--"};
    for (size_t i = 0; i < step->n_words; i++) argv[OWN_WORDS + i] = step->words[i];
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends)) return errno;
    CLEANUP(close_fdp) int theirs = ends[1];
    s->link = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(s->link.fd, F_SETFL, O_NONBLOCK);
    const spawn_t spawn = {.argv = argv,
                           .path = "/proc/self/exe",
                           .place = SPAWN_OWN_GROUP,
                           .fds = {{theirs, STDIN_FILENO}, {theirs, STDOUT_FILENO}},
                           .closes_from = STDERR_FILENO + 1};
    int code = spawn_start(&spawn, &s->child);
    if (code) s->child = 0;
    return code;
}

void kubelet_on_upgrade_step(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    const Upgrade__UpgradeStep *step = body;
    if (self->args.simulated)
        return actor_fail(me, msg, ERR_UNSUPPORTED, "a simulated node has no programs");
    if (step->n_words > WORDS_MAX || !msg->stream_window)
        return actor_fail(me, msg, ERR_BAD_REQUEST, "this is no step of an upgrade");
    stream_t *s = stream_add(me, msg, INPUT_WINDOW);
    if (!s) return;
    s->kind = &stream_upgrade;
    int code = start_step(me, s, step);
    if (code)
        stream_end(me, s, ERR_IO, strerror(code));
    else
        on_input(me, s);
}
