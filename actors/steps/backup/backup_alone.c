#include "actors/steps/backup/backup_alone.h"
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/backup_file.h"
#include "actors/steps/call/step_client.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/linux/spawn.h"
#include <signal.h>
#include <unistd.h>

enum { ATTEMPT_MS = 1000 };

typedef struct {
    operation_follower_t *follower;
    step_client_t client; // its arena is that of one step
    step_progress_t step;
    int64_t began_ms; // that step
} lone_backup_t;

static err_t run_on_master(const lone_backup_t *b, const Steps__Step *request,
                           const Steps__Report **ret, why_t *why) {
    const node_step_t step = node_step_new(b->client.arena, (step_node_t){0}, request);
    const err_t err = backup_file_step(&step, b->client.vars, why);
    node_step_end(&step, err, why);
    *ret = step.report;
    return err;
}

// The output is dropped: it may have passwords.
static err_t run_command(const lone_backup_t *b, const step_request_t *r, why_t *why) {
    CLEANUP(client_close)
    client_stream_t *stream = client_open(b->follower->client, "apiserver", &r->command->base);
    for (const int64_t end_ms = clock_monotonic_ms() + r->limit_ms;
         clock_monotonic_ms() < end_ms;) {
        CLEANUP(arena_done) arena_t arena = {0};
        failure_t failure = {0};
        void *chunk;
        const err_t err = client_next(stream, &arena, &api__exec_output__descriptor,
                                      end_ms - clock_monotonic_ms(), &chunk, &failure);
        if (err)
            return why_set(why, err, "%s",
                           *failure.message ? failure.message : "it has no exit code");
        const Api__ExecOutput *out = chunk;
        if (out->channel == API__EXEC_OUTPUT__CHANNEL__EXIT)
            return out->exit_code ? why_set(why, ERR_IO, "exit code %d", out->exit_code) : ERR_OK;
    }
    return why_set(why, ERR_TIMEOUT, "its time is over");
}

static err_t perform(const lone_backup_t *b, const step_request_t *r, const Steps__Report **ret,
                     why_t *why) {
    if (r->command) return run_command(b, r, why);
    if (r->patch)
        return admin_patch(b->follower->client, b->client.arena, r->kind, r->name, r->patch, why);
    if (r->step->backup) return run_on_master(b, r->step, ret, why);
    const err_t err = r->grant ? run_on_master(b, r->grant, ret, why) : ERR_OK;
    if (err) return err;
    if (r->grant) local_volume_use_access(r->step, (*ret)->access);
    r->step->operation = "";
    return step_client_call(b->client, r->step, ret, why);
}

// Only the volumes need other objects.
static err_t read_cluster(lone_backup_t *b, operation_view_t *view, why_t *why) {
    const Operations__OperationStatus *status = operation_status(view->op);
    client_t *client = b->follower->client;
    const Operations__StepResult *file = status->n_steps ? status->steps[0]->result : NULL;
    if (is_empty(STEP_RESULT(file, write).repository) &&
        is_empty(STEP_RESULT(b->step.result, write).repository))
        return ERR_OK;
    if (!client) return why_set(why, ERR_UNAVAILABLE, "no API server answers");
    return operation_follow_list(client, view->arena, &view->cluster, why);
}

static err_t advance(lone_backup_t *b, arena_t *arena, why_t *why) {
    operation_follower_t *f = b->follower;
    operation_view_t view = {.arena = arena, .op = f->op, .store_id = "", .step = b->step};
    const err_t err = read_cluster(b, &view, why);
    if (err) return why_wrap(why, err, "the file is written, but the volumes cannot be listed");
    view.now_wall_ms = clock_wall_ms();
    const operation_decision_t decision = operation_decide(&view);
    if (decision.status) operation_follow_show(f, decision.status);
    if (!decision.status && !decision.number) wait_for(decision.again_ms);
    if (!decision.number) return ERR_OK;
    const Steps__Report *report = NULL;
    why_t cause = {0};
    b->client.arena = arena;
    if (b->step.number != decision.number) b->began_ms = clock_monotonic_ms();
    b->step = (step_progress_t){.number = decision.number, .has_ended = true};
    b->step.err = perform(b, &decision.request, &report, &cause);
    b->step.text = arena_strdup(f->arena, cause.text);
    b->step.result = report ? msg_dup(f->arena, &report->result->base) : NULL;
    const err_t failure = b->step.err;
    if (decision.request.command && failure != ERR_TIMEOUT &&
        (err_is_retryable(failure) || failure == ERR_BAD_REQUEST)) {
        b->step.has_ended = false;
        b->step.unreachable_ms = clock_monotonic_ms() - b->began_ms;
        wait_for(ATTEMPT_MS);
    }
    return ERR_OK;
}

static err_t continue_in_child(operation_follower_t *f, const topology_vars_t *vars, why_t *why) {
    client_destroy(&f->client);
    (void)signal(SIGHUP, SIG_IGN);
    const pid_t child =
        spawn_fork(&(spawn_copy_t){.place = SPAWN_OWN_SESSION, .orphan_signal = SIGTERM}, why);
    if (child < 0) return ERR_IO;
    if (child) {
        (void)signal(SIGINT, SIG_DFL);
        (void)signal(SIGTERM, SIG_DFL);
        _exit(spawn_wait(child) != 0);
    }
    (void)signal(SIGPIPE, SIG_IGN);
    if (admin_connect(vars, 0, &f->client, why)) f->client = NULL;
    return ERR_OK;
}

err_t backup_alone_run(operation_follower_t *f, const topology_vars_t *vars, why_t *why) {
    const atomic_bool *is_interrupted = operation_follow_signals();
    lone_backup_t b = {.follower = f, .client = {.vars = vars, .is_interrupted = is_interrupted}};
    Operations__BackupSpec *spec = (Operations__BackupSpec *)f->op->spec;
    f->op->metadata->uid = "";
    f->op->metadata->creationtimestamp = time_new(f->arena, clock_wall_ms());
    f->op->status = NULL;
    err_t err = continue_in_child(f, vars, why);
    while (!err && !operation_follow_is_over(f, &err, why)) {
        CLEANUP(arena_done) arena_t arena = {0};
        spec->cancel = *is_interrupted;
        err = advance(&b, &arena, why);
        if (err) backup_file_record(vars, why->text);
    }
    return err;
}
