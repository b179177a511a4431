// kubelet_steps - runs the steps of operations (steps.proto) on this node, and reports on them.
//
// It keeps the last step of each operation, with its result. Nothing is on disk: after a restart
// the controller sends the step again.
#include "actors/kubelet/steps/step_child.h"
#include <signal.h>
#include <sys/socket.h>

enum {
    STEPS_MAX = 64,
    INPUT_WINDOW = 8,
    INPUT_HELD_BYTES = 128 << 10,
    SILENCE_MS = 7 * 60 * 1000, // restic is killed after five minutes without progress
    // Without a stream a step ends, before its controller can count it as failed and go on.
    ABANDONED_MS = 2 * 60 * 1000,
    FORGOTTEN_MS = 10 * 60 * 1000,
};

typedef struct {
    uint64_t id;     // tags its timer
    char *operation; // "": it ends with its stream
    int64_t number;
    uint64_t stream; // 0: none
    step_child_t child;
    blob_t *simulated; // the step, until its time is over
    blob_t *end;       // the last report
    bool has_data;
    int64_t silence_ms, heard_ms, left_ms; // the last two: by the child; by the stream
} kept_step_t;

typedef struct {
    VEC(kept_step_t *) all;
    uint64_t last_id;
} kubelet_steps_t;

static kubelet_steps_t *steps_of(actor_t *me) { return module_state(me, MODULE_STEPS); }

#define FIND_STEP(me, s, condition)                                           \
    kept_step_t *s = NULL; /* NOLINT */                                       \
    for (size_t s##_at = 0; !(s) && s##_at < steps_of(me)->all.len; s##_at++) \
        if ((s) = steps_of(me)->all.at[s##_at], !(condition)) (s) = NULL

// ---- life ---------------------------------------------------------------------------------------
// A step that has ended may leave programs behind, as a hook may. Others end with their step.
static void end_work(actor_t *me, kept_step_t *s) {
    if (s->child.pid && !s->end) (void)kill(-s->child.pid, SIGKILL);
    step_child_done(&s->child, me);
    blob_unref(&s->simulated);
}

static void remove_step(actor_t *me, kept_step_t *s) {
    kubelet_steps_t *k = steps_of(me);
    for (size_t i = 0; i < k->all.len; i++)
        if (k->all.at[i] == s) vec_swap_remove(&k->all, i);
    actor_timer_cancel(me, module_tag(MODULE_STEPS, s->id));
    end_work(me, s);
    blob_unref(&s->end);
    free(s->operation);
    free(s);
}

static bool is_working(const kept_step_t *s) { return !s->end && (s->child.pid || s->simulated); }

static void set_timer(actor_t *me, const kept_step_t *s) {
    int64_t due_ms =
        s->stream ? INT64_MAX : s->left_ms + (is_working(s) ? ABANDONED_MS : FORGOTTEN_MS);
    if (is_working(s) && s->heard_ms + s->silence_ms < due_ms) due_ms = s->heard_ms + s->silence_ms;
    if (due_ms < INT64_MAX)
        actor_timer(me, module_tag(MODULE_STEPS, s->id),
                    due_ms > actor_now_ms(me) ? due_ms - actor_now_ms(me) : 0);
}

// May free the step.
static void lose_stream(actor_t *me, kept_step_t *s) {
    s->stream = 0;
    s->left_ms = actor_now_ms(me);
    if (!*s->operation) return remove_step(me, s);
    if (s->has_data) end_work(me, s);
    set_timer(me, s);
}

// ---- reports ------------------------------------------------------------------------------------
static void keep_end(kept_step_t *s, const Steps__Report *report) {
    s->end = msg_blob(&report->base);
}

static void send_report(actor_t *me, const kept_step_t *s, const Steps__Report *report) {
    if (s->stream) (void)actor_stream_send(me, s->stream, &report->base);
}

// Returns false while the stream has no room for more.
static bool pump_data(actor_t *me, kept_step_t *s) {
    connection_t *c = &s->child.data;
    int got = c->fd >= 0;
    while (got > 0 && actor_stream_credit(me, s->stream) > 0 && (got = connection_read(c)) > 0) {
        Steps__Report report = STEPS__REPORT__INIT;
        report.data = (ProtobufCBinaryData){.len = c->in.len, .data = (uint8_t *)c->in.at};
        send_report(me, s, &report);
        text_reset(&c->in);
        s->heard_ms = actor_now_ms(me);
    }
    c->is_held = got != 0;
    if (!connection_pump(me, c)) {
        text_reset(&c->out); // the child no longer reads
        (void)!connection_pump(me, c);
    }
    if (c->is_ending && !c->out.len) (void)shutdown(c->fd, SHUT_WR);
    actor_push_hold(me, s->stream, c->out.len > INPUT_HELD_BYTES);
    return got <= 0;
}

// Progress that has no room is dropped. The end comes after all data. May free the step.
static void pump(actor_t *me, kept_step_t *s) {
    for (const Steps__Report *report;
         s->child.pid && !s->end && (report = step_child_read(&s->child, me));) {
        s->heard_ms = actor_now_ms(me);
        if (report->has_ended)
            keep_end(s, report);
        else
            send_report(me, s, report);
    }
    if (s->end) connection_close(me, &s->child.reports);
    if (!pump_data(me, s) || !s->end) return;
    end_work(me, s);
    if (!s->stream || !actor_stream_send_blob(me, s->stream, &steps__report__descriptor, s->end))
        return;
    actor_stream_end(me, s->stream, ERR_OK, NULL);
    lose_stream(me, s);
}

// ---- requests -----------------------------------------------------------------------------------
static void begin(actor_t *me, kept_step_t *s, const Steps__Step *step) {
    const kubelet_args_t *args = &((const kubelet_t *)actor_state(me))->args;
    why_t why;
    end_work(me, s);
    blob_unref(&s->end);
    s->number = step->number;
    s->has_data = step_has_data(step);
    s->heard_ms = actor_now_ms(me);
    s->silence_ms = step->silence_ms > 0 ? step->silence_ms : SILENCE_MS;
    if (step->action == STEPS__STEP__ACTION__STOP) {
        keep_end(s, step_child_end(me, ERR_OK, ""));
    } else if (args->simulated) {
        s->simulated = msg_blob(&step->base);
        s->silence_ms = args->sim_step(args->sim_runs_arg, step, NULL, NULL);
    } else if (step_child_start(&s->child, me, step, &why)) {
        keep_end(s, step_child_end(me, ERR_IO, why.text));
    }
}

void kubelet_on_step(actor_t *me, const message_t *msg, const void *body) {
    const kubelet_args_t *args = &((const kubelet_t *)actor_state(me))->args;
    const Steps__Step *step = body;
    kubelet_steps_t *k = steps_of(me);
    FIND_STEP(me, s, *step->operation && streq(s->operation, step->operation));
    if (args->simulated && !args->sim_step)
        return actor_fail(me, msg, ERR_UNSUPPORTED, "a simulated node has no programs");
    if (s && step->number < s->number)
        return actor_fail(me, msg, ERR_CONFLICT, "the node has had a later step of this operation");
    FIND_STEP(me, unused, !unused->stream && !is_working(unused));
    if (!s && k->all.len >= STEPS_MAX && unused) remove_step(me, unused);
    if (!s && k->all.len >= STEPS_MAX)
        return actor_fail(me, msg, ERR_OVERLOADED, "too many steps on this node");
    const uint64_t stream = actor_stream_accept(me, msg, step_has_data(step) ? INPUT_WINDOW : 0);
    if (!stream) return;
    const bool joins = s && s->number == step->number && !s->has_data && (s->end || is_working(s));
    if (!s) {
        s = NEW(kept_step_t);
        *s = (kept_step_t){.id = ++k->last_id,
                           .operation = str_dup(step->operation),
                           .child = STEP_CHILD_NONE};
        vec_push(&k->all, s);
    }
    if (s->stream) actor_stream_end(me, s->stream, ERR_UNAVAILABLE, "another stream has the step");
    s->stream = stream;
    if (!joins) begin(me, s, step);
    send_report(me, s, msg_new(actor_arena(me), &steps__report__descriptor));
    set_timer(me, s);
    pump(me, s);
}

void kubelet_on_step_input(actor_t *me, const message_t *msg, const void *body) {
    const Steps__Input *input = body;
    FIND_STEP(me, s, s->stream == msg->stream);
    if (!s || s->child.data.fd < 0) return;
    s->heard_ms = actor_now_ms(me);
    if (input->data.len) text_addn(&s->child.data.out, input->data.data, input->data.len);
    s->child.data.is_ending |= input->end;
    pump(me, s);
}

// ---- the module ---------------------------------------------------------------------------------
static void end_simulated(actor_t *me, kept_step_t *s) {
    const kubelet_args_t *args = &((const kubelet_t *)actor_state(me))->args;
    Steps__Report *report = step_child_end(me, ERR_OK, "");
    (void)args->sim_step(args->sim_runs_arg,
                         msg_unpack_own(actor_arena(me), &steps__step__descriptor,
                                        blob_bytes(s->simulated)),
                         actor_arena(me), report);
    keep_end(s, report);
}

static void on_timer(actor_t *me, uint64_t id) {
    FIND_STEP(me, s, s->id == id);
    if (!s) return;
    if (!s->stream && actor_now_ms(me) >= s->left_ms + FORGOTTEN_MS) return remove_step(me, s);
    if (!s->stream && actor_now_ms(me) >= s->left_ms + ABANDONED_MS) end_work(me, s);
    const bool is_over = !s->end && actor_now_ms(me) >= s->heard_ms + s->silence_ms;
    if (is_over && s->simulated) {
        end_simulated(me, s);
    } else if (is_over && s->child.pid) {
        end_work(me, s);
        keep_end(s, step_child_end(me, ERR_TIMEOUT,
                                   arena_printf(actor_arena(me),
                                                "it was killed after %lld minutes without progress",
                                                (long long)s->silence_ms / 1000 / 60)));
    }
    set_timer(me, s);
    pump(me, s);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    FIND_STEP(me, s, fd == s->child.reports.fd || fd == s->child.data.fd);
    if (s) pump(me, s);
}

static void on_client_credit(actor_t *me, uint64_t stream) {
    FIND_STEP(me, s, s->stream == stream);
    if (s) pump(me, s);
}

static void on_client_gone(actor_t *me, uint64_t stream) {
    FIND_STEP(me, s, s->stream == stream);
    if (s) lose_stream(me, s);
}

static void stop(actor_t *me) {
    while (steps_of(me)->all.len) remove_step(me, steps_of(me)->all.at[0]);
    vec_done(&steps_of(me)->all);
}

const module_t kubelet_steps_module = {.state_size = sizeof(kubelet_steps_t),
                                       .stop = stop,
                                       .on_timer = on_timer,
                                       .on_client_credit = on_client_credit,
                                       .on_client_gone = on_client_gone,
                                       .on_fd = on_fd};
