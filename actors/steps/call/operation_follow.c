#include "actors/steps/call/operation_follow.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/previous/worded_status.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/wait.h"
#include "runtime/client/api_client.h"
#include <signal.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

enum {
    POLL_MIN_MS = 20,
    POLL_MAX_MS = 500,
    UNREACHABLE_MS = 5 * 60 * 1000,
    CANCEL_MS = 20 * 1000,
    SAME_SIGNAL_MS = 500,
    BAR_COLUMNS = 20,
    BAR_TEXT_COLUMNS = 50,
};

static atomic_bool is_interrupted;

// The program `timeout` sends its signal twice: to its child, and to the process group.
static void on_signal(int number) {
    static _Atomic int64_t first_ms;
    const int64_t now_ms = clock_monotonic_ms();
    if (!is_interrupted) first_ms = now_ms;
    is_interrupted = true;
    if (now_ms < first_ms + SAME_SIGNAL_MS) return;
    (void)signal(number, SIG_DFL);
    (void)raise(number);
}

const atomic_bool *operation_follow_signals(void) {
    static const int numbers[] = {SIGINT, SIGTERM};
    const struct sigaction action = {.sa_handler = on_signal, .sa_flags = SA_RESTART};
    for (size_t i = 0; i < LENGTH_OF(numbers); i++) {
        struct sigaction before;
        if (!sigaction(numbers[i], NULL, &before) && before.sa_handler != SIG_IGN)
            (void)sigaction(numbers[i], &action, NULL);
    }
    return &is_interrupted;
}

// ---- the object ---------------------------------------------------------------------------------
operation_t *operation_follow_new(arena_t *arena, const kind_t *kind, ProtobufCMessage *spec,
                                  const char *creator) {
    operation_t *op = msg_new(arena, kind->type);
    const int64_t now_ms = clock_wall_ms(); // objects of one second run in the order of their names
    const time_t now = (time_t)(now_ms / 1000);
    char date[sizeof "20270104-130000"] = "";
    uint16_t random = (uint16_t)getpid();
    struct tm utc;
    (void)!getrandom(&random, sizeof random, GRND_NONBLOCK);
    (void)strftime(date, sizeof date, "%Y%m%d-%H%M%S", gmtime_r(&now, &utc));
    object_meta(arena, &op->base)->name =
        arena_printf(arena, "%s-%s%03d-%04x", creator, date, (int)(now_ms % 1000), random);
    object_set_label(arena, &op->base, OPERATION_CREATOR, creator);
    op->spec = spec;
    return op;
}

err_t operation_follow_create(operation_follower_t *f, why_t *why) {
    const bytes_t packed = msg_pack(f->arena, &f->op->base);
    Api__Resource resource = api_resource(f->kind, "", "", "");
    Api__Create request = API__CREATE__INIT;
    void *reply;
    request.resource = &resource;
    request.object = (ProtobufCBinaryData){.len = packed.len, .data = (uint8_t *)packed.at};
    const err_t err =
        admin_ask(f->client, f->arena, &request.base, &api__reply__descriptor, &reply, why);
    f->may_run = !err || err_is_retryable(err) || err == ERR_TIMEOUT;
    return err ? why_wrap(why, err, "create %s", operation_name(f->arena, f->op)) : ERR_OK;
}

err_t operation_follow_list(client_t *client, arena_t *arena, cluster_objects_t *ret, why_t *why) {
    const struct {
        const kind_t *kind;
        object_list_t *list;
    } rows[] = {{&pod_kind, &ret->pods},
                {&persistentvolumeclaim_kind, &ret->claims},
                {&persistentvolume_kind, &ret->volumes},
                {&node_kind, &ret->nodes},
                {&storageclass_kind, &ret->classes},
                {&poddisruptionbudget_kind, &ret->budgets},
                {&deployment_kind, &ret->deployments},
                {&statefulset_kind, &ret->sets},
                {&cronjob_kind, &ret->cronjobs},
                {&job_kind, &ret->jobs}};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(rows); i++) {
        admin_list_t list = {0};
        err = admin_list(client, arena, rows[i].kind, NULL, "", &list, why);
        *rows[i].list =
            (object_list_t){.at = (const ProtobufCMessage *const *)list.at, .len = list.len};
    }
    return err;
}

// ---- showing ------------------------------------------------------------------------------------
static void clear_bar(operation_follower_t *f) {
    if (f->has_bar) (void)fputs("\r\033[K", stderr);
    f->has_bar = false;
}

static void show_bar(operation_follower_t *f, const Operations__OperationStep *step) {
    char bar[BAR_COLUMNS + 1] = "";
    for (int i = 0; i < BAR_COLUMNS; i++)
        bar[i] = i * 100 < step->percent * BAR_COLUMNS ? '=' : ' ';
    if (step->percent) (void)fprintf(stderr, "[%s] %d%% ", bar, step->percent);
    (void)fprintf(stderr, "%.*s", BAR_TEXT_COLUMNS,
                  is_empty(step->message) ? step->name : step->message);
    f->has_bar = true;
}

static void show_volumes(const operation_follower_t *f, const Operations__OperationStatus *status) {
    const Operations__OperationStatus *old = operation_status(f->op);
    for (size_t i = 0; i < status->n_volumes; i++) {
        const Operations__OperationVolume *v = status->volumes[i];
        const bool has_failed =
            f->kind == &backup_kind && streq(or_empty(v->state), OPERATION_FAILED);
        const bool is_known = i < old->n_volumes && msg_equal(&old->volumes[i]->base, &v->base);
        if (!is_known && !is_empty(v->message))
            printf("%s: %s%s\n", v->claim, has_failed ? "FAILED: " : "", v->message);
    }
}

// The controller has escaped all texts of the status.
void operation_follow_show(operation_follower_t *f, const Operations__OperationStatus *status) {
    const Operations__OperationStatus *old = operation_status(f->op);
    const Operations__OperationStep *was = operation_running_step(f->op);
    clear_bar(f);
    if (f->kind != &restore_kind) show_volumes(f, status);
    for (size_t i = old->n_notes; i < status->n_notes; i++) puts(status->notes[i]);
    if (f->show) f->show(f, status);
    if (!is_empty(status->waitingfor) && !streq(status->waitingfor, or_empty(old->waitingfor))) {
        printf("Waiting for %s.\n", status->waitingfor);
        if (f->explain_wait) f->explain_wait(f, status);
    }
    f->op->status = msg_dup(f->arena, &status->base);
    const Operations__OperationStep *step = operation_running_step(f->op);
    const bool has_news =
        step && !is_empty(step->message) && !(was && msg_equal(&was->base, &step->base));
    if (has_news && !isatty(STDERR_FILENO))
        printf(NODE_STEP_PROGRESS "%s: %s\n", step->name, step->message);
    (void)fflush(stdout);
    if (step && isatty(STDERR_FILENO)) show_bar(f, step);
}

bool operation_follow_is_over(const operation_follower_t *f, err_t *ret_err, why_t *why) {
    const Operations__OperationStatus *status = operation_status(f->op);
    const char *failure = or_empty(status->message);
    if (operation_has_ended(f->op)) {
        *ret_err = streq(or_empty(status->phase), OPERATION_SUCCEEDED)
                       ? ERR_OK
                       : why_set(why, ERR_IO, "%s", failure);
        return true;
    }
    if (is_empty(status->waitingfor) || !streq(or_empty(status->phase), OPERATION_RELEASING))
        return false;
    *ret_err = why_set(why, ERR_UNAVAILABLE, "%s%s%s waits for %s", failure, *failure ? "; " : "",
                       operation_name(f->arena, f->op), status->waitingfor);
    return true;
}

// ---- following ----------------------------------------------------------------------------------
// Returns whether the status has changed in *ret_is_new.
static err_t poll_once(operation_follower_t *f, bool *ret_is_new, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *name = f->op->metadata->name;
    void *found;
    err_t err = admin_get(f->client, &arena, f->kind, "", name, &found, why);
    if (err) return err;
    const operation_t *now = found;
    const Operations__OperationStatus *status = previous_status_read(&arena, operation_status(now));
    *ret_is_new = !msg_equal(&status->base, &operation_status(f->op)->base);
    if (*ret_is_new) operation_follow_show(f, status);
    f->is_cancelled = operation_is_cancelled(now);
    if (!is_interrupted || f->is_cancelled) return ERR_OK;
    return admin_patch(f->client, &arena, f->kind, name, "{\"spec\":{\"cancel\":true}}", why);
}

static err_t follow(operation_follower_t *f, why_t *why) {
    const int64_t began_ms = clock_monotonic_ms();
    const char *name = operation_name(f->arena, f->op);
    int64_t reached_ms = began_ms, poll_ms = POLL_MIN_MS;
    bool was_interrupted = false;
    for (err_t err;; wait_for(poll_ms)) {
        bool is_new = false;
        err = poll_once(f, &is_new, why);
        if (err == ERR_NOT_FOUND) return why_set(why, err, "%s was deleted", name);
        if (!err || was_interrupted != is_interrupted) reached_ms = clock_monotonic_ms();
        if (err && was_interrupted != is_interrupted)
            (void)fputs("Waiting for the API, to give it up. After another Ctrl-C it goes on.\n",
                        stderr);
        was_interrupted = is_interrupted;
        if (is_empty(operation_status(f->op)->phase) &&
            clock_monotonic_ms() > began_ms + f->start_within_ms) {
            err = admin_delete(f->client, f->arena, f->kind, "", f->op->metadata->name, NULL);
            f->may_run = err != ERR_OK;
            return why_set(why, ERR_TIMEOUT, "no controller has begun %s, which %s", name,
                           err ? "may still run" : "is deleted");
        }
        if (clock_monotonic_ms() >
            reached_ms + f->pause_ms + (was_interrupted ? CANCEL_MS : UNREACHABLE_MS))
            return why_wrap(why, ERR_UNAVAILABLE, "%s goes on, but cannot be followed", name);
        if (operation_follow_is_over(f, &err, why)) return err;
        poll_ms = is_new ? POLL_MIN_MS : poll_ms < POLL_MAX_MS ? poll_ms + POLL_MIN_MS : poll_ms;
    }
}

err_t operation_follow(operation_follower_t *f, why_t *why) {
    const err_t err = follow(f, why);
    clear_bar(f);
    return err;
}
