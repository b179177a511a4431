#include "actors/controllers/operations/step_call.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/format/human_bytes.h"

enum {
    ATTEMPT_MS = 250,
    AFTER_FAILURE_MS = 5 * 1000, // the other node of a copy may have the cause
};

static int64_t now_ms(controller_t *c) { return actor_now_ms(controller_actor(c)); }

static void set_text(step_caller_t *call, const char *text) {
    char *copy = str_dup(text);
    free(call->text);
    call->text = copy;
}

static void close_streams(step_caller_t *call, controller_t *c) {
    for (step_stream_t *s = call->streams; s < call->streams + LENGTH_OF(call->streams); s++) {
        if (c && s->ask) actor_cancel(controller_actor(c), s->ask);
        for (size_t i = 0; i < s->input.len; i++) blob_unref(&s->input.at[i]);
        vec_done(&s->input);
        free(s->node);
        *s = (step_stream_t){0};
    }
    blob_unref(&call->awaits_access);
    call->deadline_ms = 0;
}

void step_call_reset(step_caller_t *call, controller_t *c) {
    close_streams(call, c);
    free(call->text);
    blob_unref(&call->result);
    *call = (step_caller_t){0};
}

static void end(step_caller_t *call, controller_t *c, err_t err, const char *why) {
    call->has_ended = true;
    call->err = err;
    set_text(call, why);
    close_streams(call, c);
}

static void fail_attempt(step_caller_t *call, controller_t *c, err_t err, const char *why) {
    if (!call->failing_since_ms) call->failing_since_ms = now_ms(c);
    call->next_attempt_ms = now_ms(c) + ATTEMPT_MS;
    call->err = err;
    set_text(call, why);
    close_streams(call, c);
}

// ---- starting -----------------------------------------------------------------------------------
static void open_step(step_stream_t *s, controller_t *c, const Steps__Step *step) {
    if (s->ask) actor_cancel(controller_actor(c), s->ask);
    free(s->node);
    *s = (step_stream_t){.node = step->backup || step->upgrade ? NULL : str_dup(step->node)};
    s->ask = controller_open(c, &step->base, &s->id);
}

static void start_write(controller_t *c, const step_request_t *r) {
    if (r->dry_run)
        controller_try_create(c, r->kind, r->dry_run);
    else if (r->patch)
        controller_patch(c, r->kind, r->ns, r->name, NULL, r->patch, 0);
    else
        controller_delete(c, r->kind, r->ns, r->name, &(api_delete_options_t){.uid = r->uid});
}

void step_call_perform(step_caller_t *call, controller_t *c, int64_t number,
                       const step_request_t *r) {
    if (call->number != number) step_call_reset(call, c);
    call->number = number;
    if (!number || call->has_ended || call->streams[0].id || now_ms(c) < call->next_attempt_ms)
        return;
    blob_unref(&call->result); // only the sender has ended in the last attempt
    call->err = ERR_OK;
    call->is_command = r->command;
    call->is_writing = r->kind;
    call->deadline_ms = r->limit_ms ? now_ms(c) + r->limit_ms : 0;
    if (r->kind) {
        start_write(c, r);
    } else if (r->command) {
        call->streams[0].ask = controller_open(c, &r->command->base, &call->streams[0].id);
    } else {
        if (r->grant) call->awaits_access = msg_blob(&r->step->base);
        open_step(&call->streams[0], c, r->grant ? r->grant : r->step);
        if (r->receiver) open_step(&call->streams[1], c, r->receiver);
    }
}

step_progress_t step_call_progress(step_caller_t *call, controller_t *c) {
    arena_t *arena = controller_arena(c);
    if (call->deadline_ms && now_ms(c) >= call->deadline_ms)
        end(call, c, call->err ? call->err : ERR_TIMEOUT,
            call->err ? call->text : "its time is over");
    // Only a failed attempt counts: one that is still open may have reached its target.
    const bool is_failing = call->failing_since_ms && call->err && !call->has_ended;
    const char *text = call->text ? arena_strdup(arena, call->text) : NULL;
    if (call->sent_bytes && !call->err)
        text = arena_printf(arena, "%s sent", human_bytes(arena, (uint64_t)call->sent_bytes));
    return (step_progress_t){.number = call->number,
                             .has_ended = call->has_ended,
                             .err = call->err,
                             .text = text,
                             .percent = call->percent,
                             .result =
                                 call->result
                                     ? msg_unpack_own(arena, &operations__step_result__descriptor,
                                                      blob_bytes(call->result))
                                     : NULL,
                             .unreachable_ms = is_failing ? now_ms(c) - call->failing_since_ms : 0};
}

// ---- the data between two nodes -----------------------------------------------------------------
static void pass_on(step_caller_t *call, controller_t *c) {
    actor_t *me = controller_actor(c);
    for (size_t i = 0; i < LENGTH_OF(call->streams); i++) {
        step_stream_t *to = &call->streams[i];
        while (
            to->input.len &&
            (to->has_ended || actor_push(me, to->ask,
                                         msg_unpack_view(actor_arena(me), &steps__input__descriptor,
                                                         blob_bytes(to->input.at[0]))))) {
            blob_unref(&to->input.at[0]);
            vec_remove(&to->input, 0);
        }
        if (call->streams[!i].ask) actor_stream_hold(me, call->streams[!i].ask, to->input.len > 0);
    }
}

static void forward(step_caller_t *call, controller_t *c, step_stream_t *to,
                    const Steps__Report *r) {
    const Steps__Input input = {.base.descriptor = &steps__input__descriptor,
                                .data = r->data,
                                .end = r->has_ended};
    if (r->data.len || r->has_ended) vec_push(&to->input, msg_blob(&input.base));
    if (to == &call->streams[1]) call->sent_bytes += (int64_t)r->data.len;
    pass_on(call, c);
}

// ---- answers ------------------------------------------------------------------------------------
static void use_access(step_caller_t *call, controller_t *c, Steps__Access *access) {
    Steps__Step *step = msg_unpack_own(controller_arena(c), &steps__step__descriptor,
                                       blob_bytes(call->awaits_access));
    blob_unref(&call->awaits_access);
    local_volume_use_access(step, access);
    open_step(&call->streams[0], c, step);
}

static void note_error(step_caller_t *call, controller_t *c, const step_stream_t *s,
                       const Steps__Report *r) {
    arena_t *arena = controller_arena(c);
    const char *text = s->node ? arena_printf(arena, "node %s: %s", s->node, r->why) : r->why;
    set_text(call, call->err ? arena_printf(arena, "%s; %s", call->text, text) : text);
    if (!call->err) call->err = r->err > 0 && r->err < ERR_MAX ? (err_t)r->err : ERR_INTERNAL;
    call->failing_since_ms = 0;
    call->deadline_ms = now_ms(c) + AFTER_FAILURE_MS;
}

static void on_report(step_caller_t *call, controller_t *c, step_stream_t *s,
                      const Steps__Report *r) {
    step_stream_t *other = &call->streams[s == call->streams];
    s->has_answered = true;
    s->has_ended = r->has_ended;
    if (!call->awaits_access && (!other->id || other->has_answered)) call->failing_since_ms = 0;
    if (other->id) forward(call, c, other, r);
    if (!r->has_ended) {
        if (!call->err && !r->data.len) set_text(call, r->progress);
        call->percent = r->percent > 0 && r->percent <= 100 ? r->percent : 0;
        return;
    }
    if (call->awaits_access && !r->err) return use_access(call, c, r->access);
    if (r->err) note_error(call, c, s, r);
    if (s == call->streams && r->result) call->result = msg_blob(&r->result->base);
    if (!other->id || other->has_ended) end(call, c, call->err, call->err ? call->text : "");
}

// The output is dropped: it may have passwords.
static void on_output(step_caller_t *call, controller_t *c, const Api__ExecOutput *out) {
    if (out->channel == API__EXEC_OUTPUT__CHANNEL__EXIT)
        end(call, c, out->exit_code ? ERR_IO : ERR_OK,
            arena_printf(controller_arena(c), "exit code %d", out->exit_code));
}

// A container that does not run now may do so soon.
static void on_break(step_caller_t *call, controller_t *c, const Actor__Failure *broken) {
    const api_failure_t failure = api_failure(controller_arena(c), broken);
    const err_t err = failure.err ? failure.err : ERR_UNAVAILABLE;
    const char *why = failure.err ? failure.why : "it has ended without an answer";
    if (call->is_command ? err != ERR_NOT_FOUND && err != ERR_FORBIDDEN : err_is_retryable(err))
        fail_attempt(call, c, err, why);
    else
        end(call, c, err, why);
}

bool step_call_on_stream(step_caller_t *call, controller_t *c, uint64_t id,
                         const ProtobufCMessage *body) {
    step_stream_t *s = &call->streams[id == call->streams[1].id];
    const Actor__StreamEnd *ended = (const Actor__StreamEnd *)body;
    if (s->id != id || s->has_ended) return false;
    if (body->descriptor == &steps__report__descriptor && !call->is_command)
        on_report(call, c, s, (const Steps__Report *)body);
    else if (body->descriptor == &api__exec_output__descriptor && call->is_command)
        on_output(call, c, (const Api__ExecOutput *)body);
    else if (body->descriptor == &actor__stream_credit__descriptor)
        pass_on(call, c);
    else if (body->descriptor == &actor__stream_end__descriptor)
        on_break(call, c,
                 &(Actor__Failure){.err = ended->err, .why = ended->why, .status = ended->status});
    else if (body->descriptor == &actor__failure__descriptor)
        on_break(call, c, (const Actor__Failure *)body);
    return call->has_ended;
}

// After a conflict the plan makes the write anew, from the changed object.
void step_call_on_write(step_caller_t *call, controller_t *c, const write_t *w,
                        const api_failure_t *failure) {
    if (!call->is_writing) return;
    call->is_writing = false;
    const err_t err = failure ? failure->err : ERR_OK;
    if (!err || (w->verb == WRITE_DELETE && (err == ERR_NOT_FOUND || err == ERR_CONFLICT)))
        end(call, c, ERR_OK, "");
    else if (err == ERR_CONFLICT || failure->is_unknown || err_is_retryable(err))
        fail_attempt(call, c, err, failure->why);
    else
        end(call, c, err, failure->why);
}
