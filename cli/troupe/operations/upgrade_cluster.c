#include "cli/troupe/operations/upgrade_cluster.h"
#include "actors/shared/operations/operation_plan.h"
#include "actors/shared/operations/upgrade_choice.h"
#include "actors/shared/steps/step_key.h"
#include "actors/shared/steps/step_result.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/call/operation_follow.h"
#include "actors/steps/call/step_client.h"
#include "actors/steps/upgrade/upgrade_steps.h"
#include "actors/steps/upgrade/version_file.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include <errno.h>
#include <signal.h>

enum { START_MS = 20 * 1000 }; // longer than the election of another leader

// ---- printing -----------------------------------------------------------------------------------
static bool has_succeeded(const Operations__OperationStep *step) {
    return step && streq(step->state, OPERATION_SUCCEEDED);
}

// It is empty until the survey has succeeded, and after a refusal.
static upgrade_choice_t choice_of(arena_t *arena, const Operations__OperationStatus *status) {
    const Operations__OperationStep *survey = step_key_find(status, STEP_KEY(STEP_ID_SURVEY));
    upgrade_choice_t choice;
    if (!has_succeeded(survey)) return (upgrade_choice_t){0};
    const Operations__SurveyResult result = STEP_RESULT(survey->result, survey);
    return upgrade_choose(arena, &result, &choice, NULL) ? (upgrade_choice_t){0} : choice;
}

// What has happened to a step since the last status.
typedef struct {
    bool has_begun, has_succeeded;
    const char *note;
} step_change_t;

static step_change_t change_of(const operation_follower_t *f,
                               const Operations__OperationStatus *next, step_key_t key) {
    const Operations__OperationStep *was = step_key_find(operation_status(f->op), key);
    const Operations__OperationStep *is = step_key_find(next, key);
    return (step_change_t){.has_begun = is && !was,
                           .has_succeeded = has_succeeded(is) && !has_succeeded(was),
                           .note = is && is->result ? or_empty(is->result->note) : ""};
}

static void show_progress(const operation_follower_t *f, const Operations__OperationStatus *next) {
    CLEANUP(arena_done) arena_t arena = {0};
    const upgrade_choice_t choice = choice_of(&arena, next);
    for (size_t i = 0; i < choice.len; i++) {
        const upgrade_machine_t *m = &choice.at[i];
        const step_change_t sent = change_of(f, next, STEP_KEY(STEP_ID_SEND_VERSION, m->name));
        if (sent.has_begun) printf("%s: sending %s\n", m->name, m->version);
        if (sent.has_succeeded && *sent.note)
            printf("%s: it accepts the configuration, with warnings: %s\n", m->name, sent.note);
    }
    const step_change_t saved = change_of(f, next, STEP_KEY(STEP_ID_SAVE_OBJECTS));
    if (saved.has_begun && !upgrade_count(choice, UPGRADE_NOTHING)) puts("making a backup");
    if (saved.has_succeeded) puts(saved.note);
    for (size_t i = 0, done = 0; i < choice.len; i++) {
        const upgrade_machine_t *m = &choice.at[i];
        const step_change_t restarted = change_of(f, next, STEP_KEY(STEP_ID_RESTART, m->name));
        done += m->action == UPGRADE_BY_FILE;
        if (restarted.has_begun) printf("%s: restarting\n", m->name);
        if (change_of(f, next, STEP_KEY(STEP_ID_END_TRIAL, m->name)).has_begun)
            printf("%s: going back to %s\n", m->name, m->installed);
        if (restarted.has_succeeded)
            printf("%s: runs %s (%zu of %zu)\n", m->name, m->version, done,
                   upgrade_count(choice, UPGRADE_BY_FILE));
    }
}

static void print_by_hand(upgrade_choice_t choice, const upgrade_request_t *request) {
    const char *path = request->paths[0], *slash = strrchr(path, '/');
    const char *file = request->paths_len > 1 ? "FILE" : slash ? slash + 1 : path;
    for (size_t i = 0; i < choice.len; i++) {
        const upgrade_machine_t *m = &choice.at[i];
        if (m->action != UPGRADE_BY_HAND) continue;
        printf("%s must be upgraded by hand: it runs %s, not installed by the single file.\n",
               m->name, m->release);
    }
    printf("Copy %s to each of these. Type there, one machine after the other and masters "
           "first:\n\n"
           "    sudo ./%s upgrade --check && sudo ./%s install && sudo troupe down && sudo troupe "
           "up -d\n\n"
           "On a machine with Debian's packages, type this instead:\n\n"
           "    sudo apt install ./troupe_*.deb ./troupectl_*.deb\n",
           request->paths_len > 1 ? "the FILE for its processor" : path, file, file);
}

static void print_rest(upgrade_choice_t choice, const upgrade_request_t *request) {
    if (request->only_checks)
        printf("Machines that are ready for the upgrade: %zu.\n",
               upgrade_count(choice, UPGRADE_BY_FILE));
    if (upgrade_count(choice, UPGRADE_BY_HAND))
        print_by_hand(choice, request);
    else if (!request->only_checks && !upgrade_count(choice, UPGRADE_AWAY))
        puts(upgrade_count(choice, UPGRADE_BY_FILE)
                 ? "All machines run the new version."
                 : "Nothing was changed: all machines run this file already.");
    for (size_t i = 0; i < choice.len; i++)
        if (choice.at[i].action == UPGRADE_AWAY)
            printf("%s was left out: %s\n", choice.at[i].name, choice.at[i].problem);
}

// ---- without an object --------------------------------------------------------------------------
// Ctrl-C ends the verb, and a machine on trial then goes back by itself.
static err_t run_alone(operation_follower_t *f, const topology_vars_t *vars, bool only_checks,
                       why_t *why) {
    step_progress_t last = {0};
    err_t err = ERR_OK;
    (void)signal(SIGINT, SIG_DFL);
    (void)signal(SIGTERM, SIG_DFL);
    (void)signal(SIGHUP, only_checks ? SIG_DFL : SIG_IGN);
    (void)signal(SIGPIPE, SIG_IGN);
    f->op->metadata->uid = "";
    f->op->metadata->creationtimestamp = time_new(f->arena, clock_wall_ms());
    f->op->status = NULL;
    while (!operation_follow_is_over(f, &err, why)) {
        const operation_decision_t decision =
            operation_decide(&(operation_view_t){.arena = f->arena,
                                                 .op = f->op,
                                                 .store_id = "",
                                                 .step = last,
                                                 .now_wall_ms = clock_wall_ms()});
        Operations__OperationStatus *next = (Operations__OperationStatus *)decision.status;
        const bool stops = only_checks && next && streq(next->phase, UPGRADE_SAVING);
        if (stops) next->n_steps--; // the backup
        if (next) operation_follow_show(f, next);
        if (stops) return ERR_OK;
        if (!decision.number) continue;
        const node_step_t step = node_step_new(f->arena, (step_node_t){0}, decision.request.step);
        why_t cause = {0};
        last = (step_progress_t){.number = decision.number,
                                 .has_ended = true,
                                 .err = upgrade_steps_run(&step, vars, &cause),
                                 .result = step.result};
        last.text = arena_strdup(f->arena, cause.text);
    }
    return err;
}

// ---- with an object -----------------------------------------------------------------------------
// The master that has the files must be able to run steps.
static err_t check_own_node(const store_ops_t *o, arena_t *arena, why_t *why) {
    const Steps__Report *report;
    return step_client_call((step_client_t){.arena = arena, .vars = &o->vars},
                            local_volume_step(arena, o->vars.node, STEPS__STEP__ACTION__STOP),
                            &report, why);
}

// Returns in *ret an Upgrade that goes on, or NULL.
static err_t find_open(const operation_follower_t *f, Operations__Upgrade **ret, why_t *why) {
    admin_list_t all = {0};
    const err_t err = admin_list(f->client, f->arena, &upgrade_kind, NULL, "", &all, why);
    *ret = NULL;
    for (size_t i = 0; !err && !*ret && i < all.len; i++) {
        const operation_t *op = (const operation_t *)all.at[i];
        if (!operation_has_ended(op) && !operation_is_cancelled(op))
            *ret = (Operations__Upgrade *)all.at[i];
    }
    return err;
}

static err_t follow_open(operation_follower_t *f, Operations__Upgrade *open, why_t *why) {
    const Operations__UpgradeSpec *own = (const Operations__UpgradeSpec *)f->op->spec;
    const char *name = operation_name(f->arena, (const operation_t *)open);
    bool is_same = open->spec->n_files == own->n_files;
    for (size_t i = 0; is_same && i < own->n_files; i++)
        is_same = streq(open->spec->files[i]->sha256, own->files[i]->sha256);
    if (!is_same) return why_set(why, ERR_CONFLICT, "%s is under way, with other files", name);
    printf("Following %s.\n", name);
    open->status = NULL; // so that all steps are printed
    f->op = (operation_t *)open;
    f->start_within_ms = INT32_MAX;
    (void)operation_follow_signals();
    return operation_follow(f, why);
}

static err_t run(operation_follower_t *f, const store_ops_t *o, bool only_checks, why_t *why) {
    if (only_checks) return run_alone(f, &o->vars, true, why);
    Operations__Upgrade *open = NULL;
    err_t err = admin_connect(&o->vars, 0, &f->client, why);
    if (!err) err = find_open(f, &open, why);
    if (err) return why_wrap(why, err, "nothing was changed");
    if (open) return follow_open(f, open, why);
    err = check_own_node(o, f->arena, why);
    const atomic_bool *is_interrupted = operation_follow_signals();
    if (!err) err = operation_follow_create(f, why);
    if (!err && (err = operation_follow(f, why)) != ERR_TIMEOUT) return err;
    if (*is_interrupted || f->is_cancelled) return why_wrap(why, ERR_CANCELLED, "it was given up");
    if (f->may_run) return why_wrap(why, err, "type the command again");
    printf("This command makes the upgrade itself, because the cluster cannot: %s\n", why->text);
    return run_alone(f, &o->vars, false, why);
}

static err_t add_file(arena_t *arena, Operations__UpgradeSpec *spec, const char *path, why_t *why) {
    CLEANUP(version_file_close) version_file_t file = {0};
    CLEANUP(free_charp) char *absolute = realpath(path, NULL);
    if (!absolute) return why_errno(why, errno, "%s", path);
    const err_t err = version_file_open(path, &file, why);
    if (err) return err;
    Operations__UpgradeFile *named = msg_new(arena, &operations__upgrade_file__descriptor);
    named->path = arena_strdup(arena, absolute);
    named->sha256 = version_file_sum(arena, file.content);
    spec->files[spec->n_files++] = named;
    return ERR_OK;
}

// Returns true if the upgrade has done all that it can.
static bool has_done_its_part(arena_t *arena, upgrade_choice_t choice, err_t err,
                              const why_t *why) {
    const char *rest = upgrade_describe_rest(arena, choice);
    return !err || (rest && streq(rest, why->text));
}

err_t upgrade_cluster(const store_ops_t *o, const upgrade_request_t *request, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    Operations__UpgradeSpec *spec = msg_new(&arena, &operations__upgrade_spec__descriptor);
    client_t *store = NULL;
    err_t err = ERR_OK;
    spec->node = o->vars.node;
    spec->has_timeoutseconds = true;
    spec->timeoutseconds = request->timeout_s;
    spec->files = ARENA_ARRAY(&arena, Operations__UpgradeFile *, request->paths_len);
    for (size_t i = 0; !err && i < request->paths_len; i++)
        err = add_file(&arena, spec, request->paths[i], why);
    if (!err) err = store_connect(o, &store, why); // its errors name the machine to use
    client_destroy(&store);
    if (err) return why_wrap(why, err, "nothing was changed");
    operation_follower_t f = {.arena = &arena,
                              .kind = &upgrade_kind,
                              .op = operation_follow_new(&arena, &upgrade_kind, &spec->base,
                                                         "command"),
                              .start_within_ms = START_MS,
                              .pause_ms = 1000LL * request->timeout_s,
                              .show = show_progress};
    err = run(&f, o, request->only_checks, why);
    client_destroy(&f.client);
    const upgrade_choice_t choice = choice_of(&arena, operation_status(f.op));
    if (!has_done_its_part(&arena, choice, err, why)) return err;
    print_rest(choice, request);
    const char *rest = upgrade_describe_rest(&arena, choice);
    return rest ? why_set(why, ERR_UNAVAILABLE, "%s", rest) : ERR_OK;
}
