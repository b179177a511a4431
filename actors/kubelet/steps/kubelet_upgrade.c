// kubelet_upgrade - runs a step of `troupe upgrade` as a child process, and connects its input and
// output to the administrator's stream. The bytes pass as those of a forwarded port do.
#include "actors/kubelet/steps/upgrade_child.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "runtime/linux/spawn.h"
#include <signal.h>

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

void kubelet_on_upgrade_step(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_t *self = actor_state(me);
    const Upgrade__UpgradeStep *step = body;
    if (self->args.simulated)
        return actor_fail(me, msg, ERR_UNSUPPORTED, "a simulated node has no programs");
    if (step->n_words > UPGRADE_WORDS_MAX || !msg->stream_window)
        return actor_fail(me, msg, ERR_BAD_REQUEST, "this is no step of an upgrade");
    stream_t *s = stream_add(me, msg, UPGRADE_INPUT_WINDOW);
    if (!s) return;
    s->kind = &stream_upgrade;
    const char *untested = or_empty(kubelet_sandbox_test_pending(me));
    int code = upgrade_child_start(self->args.data_dir, untested, step, &s->link, &s->child);
    if (code)
        stream_end(me, s, ERR_IO, strerror(code));
    else
        on_input(me, s);
}
