// cmd_backup - writes one file from which `troupe restore` brings the cluster back, or has the
// cluster make a whole backup.
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/backup/backup_file.h"
#include "actors/steps/backup/backup_listing.h"
#include "actors/steps/backup/backup_local.h"
#include "actors/steps/backup/policy_sync.h"
#include "actors/steps/call/operation_follow.h"
#include "actors/steps/call/step_client.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/set_up_verb.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include <signal.h>
#include <unistd.h>

enum { START_MS = 20 * 1000 }; // longer than the election of another leader
enum { WORDS_MAX = 256 };

typedef struct {
    store_ops_t ops;
    const char *repository, *location;
    bool lists, verifies, accepts_loss, is_scheduled, repeats_hook, syncs;
    bool sets_up; // only for the help
} backup_flags_t;

static const option_t options[] = {
    {"set-up", 0, OPTION_FLAG, offsetof(backup_flags_t, sets_up), NULL,
     "only give the whole cluster a backup repository; see --set-up --help"},
    {"list", 0, OPTION_FLAG, offsetof(backup_flags_t, lists), NULL,
     "only list the backups in backupLocation, or those of NAMESPACE[/CLAIM]"},
    {"verify", 0, OPTION_FLAG, offsetof(backup_flags_t, verifies), NULL,
     "only read all data in backupLocation, and verify them"},
    {"accept-loss", 0, OPTION_FLAG, offsetof(backup_flags_t, accepts_loss), NULL,
     "give up what backupLocation or this cluster lacks, and make a backup"},
    {"yes", 'y', OPTION_FLAG, offsetof(backup_flags_t, ops.yes), NULL, "do not ask"},
    {"restic", 0, OPTION_STRING, offsetof(backup_flags_t, repository), "REPOSITORY",
     "only run restic on cluster or volumes/NAME in backupLocation, with its password"},
    {"location", 0, OPTION_STRING, offsetof(backup_flags_t, location), "URL",
     "with --list or --restic: this backupLocation, as on an empty machine"},
    VARS_FOLDER_OPTIONS(backup_flags_t, ops.vars),
    {"scheduled", 0, OPTION_FLAG, offsetof(backup_flags_t, is_scheduled), NULL, NULL},
    {"repeat-hook", 0, OPTION_FLAG, offsetof(backup_flags_t, repeats_hook), NULL, NULL},
    {"sync", 0, OPTION_FLAG, offsetof(backup_flags_t, syncs), NULL, NULL},
    {"help", 'h', OPTION_FLAG, offsetof(backup_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

// ---- the timer ----------------------------------------------------------------------------------
static err_t sync_policy(arena_t *arena, const store_ops_t *ops, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    const err_t err = admin_connect(&ops->vars, 0, &client, why);
    return err ? err : policy_sync_run(arena, ops, client, why);
}

// The timer repeats a sync soon after a failure, which would fill the log. `troupe status` names a
// policy that is missing.
static err_t run_for_timer(arena_t *arena, const backup_flags_t *flags, why_t *why) {
    const char *summary;
    if (flags->syncs) exit(sync_policy(arena, &flags->ops, why) != ERR_OK);
    const err_t err =
        backup_local_run(arena, &flags->ops.vars,
                         flags->repeats_hook ? BACKUP_LOCAL_HOOK : BACKUP_LOCAL_SCHEDULED, &summary,
                         why);
    log_set_level(LOG_LEVEL_INFO);
    if (*summary) log_info("backup", "%s", summary);
    return err;
}

// ---- a typed backup -----------------------------------------------------------------------------
// A mistake in the settings ends no hold. The Backup names it, and what else keeps them from being
// adopted is printed.
static err_t prepare_cluster(const operation_follower_t *f, const backup_flags_t *flags,
                             why_t *why) {
    const topology_vars_t *vars = &flags->ops.vars;
    backup_config_t config;
    why_t cause;
    const Steps__Report *report;
    if (!backup_config_read(f->arena, vars, &config, NULL)) {
        const err_t err = policy_sync_run(f->arena, &flags->ops, f->client, &cause);
        if (err && err != ERR_UNSUPPORTED)
            printf(NODE_STEP_PROGRESS "the cluster has not got this master's settings: %s\n",
                   cause.text);
        if (!flags->verifies && policy_sync_resume(f->arena, vars, f->client, why))
            return ERR_UNAVAILABLE;
    }
    return step_client_call((step_client_t){.arena = f->arena, .vars = vars},
                            local_volume_step(f->arena, vars->node, STEPS__STEP__ACTION__STOP),
                            &report, why);
}

// Only the cluster works on the repository and on volumes, so this cannot meet a Backup there.
static err_t write_without_cluster(arena_t *arena, const backup_flags_t *flags, why_t *why) {
    const char *cause = arena_strdup(arena, why->text), *summary;
    backup_config_t config;
    if (flags->verifies) return ERR_UNAVAILABLE;
    printf("This command writes only the file, because the cluster cannot make the backup: %s\n",
           cause);
    (void)signal(SIGINT, SIG_DFL);
    (void)signal(SIGTERM, SIG_DFL);
    err_t err = backup_local_run(arena, &flags->ops.vars, BACKUP_LOCAL_TYPED, &summary, why);
    if (*summary) puts(summary);
    (void)fflush(stdout);
    if (!err) err = backup_config_read(arena, &flags->ops.vars, &config, why);
    if (err || is_empty(config.location)) return err;
    return why_set(why, ERR_UNAVAILABLE, "nothing has gone to the backup repository: %s", cause);
}

static err_t back_up(operation_follower_t *f, const backup_flags_t *flags, why_t *why) {
    client_t *store = NULL;
    err_t err = store_connect(&flags->ops, &store, why); // its errors name the machine to use
    client_destroy(&store);
    if (err) return err;
    const atomic_bool *is_interrupted = operation_follow_signals();
    err = admin_connect(&flags->ops.vars, 0, &f->client, why);
    if (!err) err = prepare_cluster(f, flags, why);
    if (!err) err = operation_follow_create(f, why);
    if (!err && (err = operation_follow(f, why)) != ERR_TIMEOUT) return err;
    if (*is_interrupted || f->is_cancelled) return why_wrap(why, ERR_CANCELLED, "it was given up");
    return write_without_cluster(f->arena, flags, why);
}

static err_t run_operation(arena_t *arena, const backup_flags_t *flags, const char **ret_summary,
                           why_t *why) {
    Operations__BackupSpec *spec = msg_new(arena, &operations__backup_spec__descriptor);
    spec->node = flags->ops.vars.node;
    spec->has_verifyonly = spec->verifyonly = flags->verifies;
    location_t location;
    err_t err = flags->accepts_loss || flags->verifies
                    ? location_find(arena, &flags->ops.vars, NULL, &location, why)
                    : ERR_OK;
    if (!err && flags->accepts_loss)
        err = backup_listing_confirm_loss(&location, &flags->ops, spec, why);
    if (err) return err;
    operation_follower_t f = {.arena = arena,
                              .kind = &backup_kind,
                              .op =
                                  operation_follow_new(arena, &backup_kind, &spec->base, "command"),
                              .start_within_ms = START_MS};
    err = back_up(&f, flags, why);
    const Operations__OperationStatus *status = operation_status(f.op);
    client_destroy(&f.client);
    for (size_t i = status->n_steps; i-- > 0;) { // the first one has the summary
        const Operations__StepResult *result = status->steps[i]->result;
        if (!result || is_empty(result->note)) continue;
        if (i) printf(NODE_STEP_PROGRESS "%s\n", result->note);
        if (!i) *ret_summary = result->note;
    }
    return err;
}

// ---- the verb -----------------------------------------------------------------------------------
// These change nothing in the cluster, so they also work on an empty machine.
static err_t read_location(arena_t *arena, const backup_flags_t *flags, const char *const *words,
                           size_t len, why_t *why) {
    location_t location;
    restic_t restic;
    if (!len && flags->repository)
        return why_set(why, ERR_USAGE, "--restic: add a command, such as `-- snapshots`");
    err_t err = location_find(arena, &flags->ops.vars, flags->location, &location, why);
    if (!err && flags->lists) return backup_listing_print(&location, words[0], why);
    if (!err) err = location_repository(&location, flags->repository, &restic, why);
    return err ? err : restic_exec(&restic, words, len, why);
}

static err_t check_flags(const backup_flags_t *flags, const char *const *words, size_t len,
                         why_t *why) {
    const size_t allowed = flags->repository ? len : !flags->verifies && !flags->accepts_loss;
    if (flags->lists + flags->verifies + flags->accepts_loss + !!flags->repository > 1)
        return why_set(why, ERR_USAGE,
                       "choose one of --list, --verify, --accept-loss and --restic");
    if (flags->location && !flags->lists && !flags->repository)
        return why_set(why, ERR_USAGE, "--location needs --list or --restic");
    return len > allowed ? why_set(why, ERR_USAGE, "%s: unexpected argument", words[allowed])
                         : ERR_OK;
}

// A word such as "list" may be meant as a command. A script gets no question.
static err_t confirm_name(arena_t *arena, const store_ops_t *ops, const char *name, why_t *why) {
    if (strpbrk(name, "./") || !isatty(STDIN_FILENO) || !isatty(STDOUT_FILENO)) return ERR_OK;
    return store_confirm(ops,
                         arena_printf(arena,
                                      "\"%1$s\" is no command of `troupe backup`. This writes the "
                                      "cluster's keys and objects into the file ./%1$s.\n`troupe "
                                      "backup --list` shows the backups.",
                                      name),
                         why);
}

err_t cmd_backup(int argc, char **argv, why_t *why) {
    if (set_up_verb_is_typed(argc, argv)) return set_up_verb_run(argc, argv, why);
    backup_flags_t flags = {0};
    const char *words[WORDS_MAX] = {0}, *summary = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, words, WORDS_MAX, &len, why);
    if (!err) err = check_flags(&flags, words, len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help("troupe backup [FILE] [OPTIONS] | --list [NAMESPACE[/CLAIM]] | --restic "
                        "REPOSITORY -- WORD...",
                        "Writes the cluster's objects with this master's keys and configuration "
                        "into one file, and\nverifies it. Without FILE it does what the schedule "
                        "does: it writes into the folder of\nbackups, deletes old ones and runs "
                        "the hook. With backupLocation it stores the file and all\nlocal volumes "
                        "there. That goes on after a hangup; Ctrl-C gives it up. `troupe config "
                        "backup`\nshows the options.",
                        options);
    CLEANUP(arena_done) arena_t arena = {0};
    err = admin_vars_complete(&arena, &flags.ops.vars, why);
    if (!err && (flags.lists || flags.repository))
        return read_location(&arena, &flags, words, len, why);
    if (!err && flags.is_scheduled) return run_for_timer(&arena, &flags, why);
    const char *named = words[0];
    if (!err && named) err = confirm_name(&arena, &flags.ops, named, why);
    if (err) return err;
    err = named ? backup_file_write_named(&arena, &flags.ops, named, false, &summary, why)
                : run_operation(&arena, &flags, &summary, why);
    if (!err && summary) puts(summary);
    return err;
}
