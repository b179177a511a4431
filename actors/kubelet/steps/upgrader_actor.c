#include "actors/kubelet/steps/upgrader_actor.h"
#include "actors/kubelet/steps/upgrade_child.h"
#include "runtime/linux/spawn.h"
#include <signal.h>
#include <sys/socket.h>

enum { STEPS_MAX = 8, INPUT_HELD_BYTES = 256 << 10 };

typedef struct {
    uint64_t stream; // 0: this place is free
    pid_t child;
    connection_t link;
} upgrader_step_t;

typedef struct {
    const upgrader_args_t *args;
    upgrader_step_t steps[STEPS_MAX];
} upgrader_t;

static upgrader_step_t *find_step(actor_t *me, uint64_t stream) {
    upgrader_t *self = actor_state(me);
    for (size_t i = 0; i < STEPS_MAX; i++)
        if (self->steps[i].stream == stream) return &self->steps[i];
    return NULL;
}

static void drop_step(actor_t *me, upgrader_step_t *s) {
    if (!s || !s->stream) return;
    connection_close(me, &s->link);
    if (s->child) {
        (void)kill(s->child, SIGKILL);
        (void)spawn_wait(s->child);
    }
    *s = (upgrader_step_t){0};
}

// Reads the child's output as far as the stream has credit, and writes the input that waits.
static void pump(actor_t *me, upgrader_step_t *s) {
    connection_t *c = &s->link;
    int got = 1;
    while (got > 0 && actor_stream_credit(me, s->stream) > 0) {
        got = connection_read(c);
        const Api__ExecOutput out = {.base.descriptor = &api__exec_output__descriptor,
                                     .channel = API__EXEC_OUTPUT__CHANNEL__STDOUT,
                                     .data = {.len = c->in.len, .data = (uint8_t *)c->in.at}};
        if (got > 0) (void)actor_stream_send(me, s->stream, &out.base);
        text_reset(&c->in);
    }
    c->is_held = got > 0;
    if (got < 0 || !connection_pump(me, c)) {
        actor_stream_end(me, s->stream, ERR_OK, "");
        return drop_step(me, s);
    }
    actor_push_hold(me, s->stream, c->out.len > INPUT_HELD_BYTES);
    if (c->is_ending && !c->out.len) (void)shutdown(c->fd, SHUT_WR);
}

static void settle(actor_t *me) {
    upgrader_t *self = actor_state(me);
    for (size_t i = 0; i < STEPS_MAX; i++)
        if (self->steps[i].stream) pump(me, &self->steps[i]);
}

static void on_step(actor_t *me, const message_t *msg, const void *body) {
    const upgrader_t *self = actor_state(me);
    const Upgrade__UpgradeStep *step = body;
    upgrader_step_t *s = find_step(me, 0);
    if (step->n_words > UPGRADE_WORDS_MAX || !msg->stream_window)
        return actor_fail(me, msg, ERR_BAD_REQUEST, "this is no step of an upgrade");
    if (!s) return actor_fail(me, msg, ERR_OVERLOADED, "too many steps on this witness");
    *s = (upgrader_step_t){.stream = actor_stream_accept(me, msg, UPGRADE_INPUT_WINDOW),
                           .link.fd = -1};
    const int code = upgrade_child_start(self->args->data_dir, "", step, &s->link, &s->child);
    if (!code) return;
    actor_stream_end(me, s->stream, ERR_IO, strerror(code));
    drop_step(me, s);
}

static void on_input(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecInput *input = body;
    upgrader_step_t *s = msg->stream ? find_step(me, msg->stream) : NULL;
    if (!s) return;
    text_addn(&s->link.out, input->data.data, input->data.len);
    s->link.is_ending |= input->end;
}

static void on_gone(actor_t *me, const message_t *msg, const void *body) {
    drop_step(me, find_step(me, ((const Actor__StreamGone *)body)->stream));
}

// `settle` follows these two, and does their work.
static void on_credit(actor_t *me, const message_t *msg, const void *body) {}
static void on_fd(actor_t *me, int fd, uint32_t events) {}

static err_t start(actor_t *me, const void *args, why_t *why) {
    ((upgrader_t *)actor_state(me))->args = args;
    return ERR_OK;
}

static void stop(actor_t *me) {
    upgrader_t *self = actor_state(me);
    for (size_t i = 0; i < STEPS_MAX; i++) drop_step(me, &self->steps[i]);
}

static const handler_t handlers[] = {
    {&upgrade__upgrade_step__descriptor, on_step, "apiserver"},
    {&api__exec_input__descriptor, on_input, "apiserver"},
    {&actor__stream_credit__descriptor, on_credit},
    {&actor__stream_gone__descriptor, on_gone},
    {NULL},
};

const actor_def_t upgrader_actor = {
    .role = "upgrader",
    .state_size = sizeof(upgrader_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_fd = on_fd,
    .stop = stop,
};
