// cmd_backup - writes one file from which `troupe restore` brings the cluster back.
#include "cli/troupe/admin/admin_api.h"
#include "cli/troupe/admin/snapshot_ops.h"
#include "cli/troupe/backup/backup_age.h"
#include "cli/troupe/backup/backup_files.h"
#include "cli/troupe/backup/backup_folder.h"
#include "cli/troupe/backup/backup_origin.h"
#include "cli/troupe/backup/backup_run.h"
#include "cli/troupe/backup/backup_secrets.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/location/location_backup.h"
#include "cli/troupe/location/location_files.h"
#include "cli/troupe/topology/lock.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/io/needed_disks.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define FREE_BYTES_MAX (2ULL << 30) // a tenth of the disk stays free, but no more than this

enum { MARK_MAX_BYTES = 3 * PATH_MAX };

typedef struct {
    store_ops_t ops;
    bool is_scheduled, repeats_hook;
} backup_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(backup_flags_t, ops.vars),
    {"scheduled", 0, OPTION_FLAG, offsetof(backup_flags_t, is_scheduled), NULL, NULL},
    {"repeat-hook", 0, OPTION_FLAG, offsetof(backup_flags_t, repeats_hook), NULL, NULL},
    {"help", 'h', OPTION_FLAG, offsetof(backup_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

typedef struct {
    arena_t *arena;
    const store_ops_t *ops;
    bool is_scheduled, repeats_hook;
    backup_config_t config;
    const char *path;
    bool is_last;     // `troupe status` shows this file as the last backup
    bool follows_cut; // the run before this one did not end
    snapshot_content_t content;
} backup_job_t;

// ---- options that are lost ----------------------------------------------------------------------
// A mark in the data folder has a line "KEY FILE" for each option that the last backup has used.
static const char *mark_line(const backup_job_t *job, const char *key, const char *file) {
    return arena_printf(job->arena, "%s %s\n", key, file);
}

// Returns NULL if there is no mark. That of an earlier release is empty.
static const char *read_mark(const backup_job_t *job, const char *mark) {
    text_t text = {.arena = job->arena};
    return fs_read(mark, MARK_MAX_BYTES, &text, NULL) && access(mark, F_OK) ? NULL
                                                                            : text_str(&text);
}

// Deletes the mark if `text` is empty.
static err_t write_mark(const backup_job_t *job, const char *mark, const char *text, why_t *why) {
    if (!*text) (void)unlink(mark);
    if (streq(or_empty(read_mark(job, mark)), text)) return ERR_OK;
    return fs_replace(mark, text, strlen(text), 0600, why);
}

static const char *own_file(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/backup.yaml", job->ops->vars.config);
}

// Returns the file from which a marked option is gone, or NULL. `file` gives the option now.
// A backup.yaml that has lost only the line ends the option. Other files need an empty value.
static const char *lost_from(const backup_job_t *job, const char *marked, const char *key,
                             const char *file) {
    const char *line = strstr(marked, arena_printf(job->arena, "%s ", key));
    if (!line || file) return NULL;
    line += strlen(key) + 1;
    const char *was = arena_strndup(job->arena, line, strcspn(line, "\n"));
    return has_suffix(was, "/backup.yaml") && job->config.has_own_file ? NULL : was;
}

static const char *advise_lost(const backup_job_t *job, const char *key, const char *file,
                               const char *empty_value) {
    return arena_printf(job->arena,
                        "%s is gone from %s, or that file is missing or empty. Put it back. To go "
                        "on without it, write `%s: %s` into %s/" SETTINGS_FILE,
                        key, file, key, empty_value, job->ops->vars.config);
}

// ---- one file -----------------------------------------------------------------------------------
static err_t rename_synced(arena_t *arena, const char *from, const char *to, why_t *why) {
    const char *dir = arena_strndup(arena, to, (size_t)(strrchr(to, '/') - to) + 1);
    err_t err = files_rename(files_real(), from, to, why);
    return err ? err : files_sync_dir(files_real(), dir, why);
}

static const char *encryption_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/" BACKUP_ENCRYPTED_MARK, job->ops->vars.data);
}

static err_t record_encryption(const backup_job_t *job, why_t *why) {
    const backup_config_t *c = &job->config;
    return write_mark(job, encryption_mark(job),
                      c->recipients.len ? mark_line(job, "backupRecipients", c->recipients_file)
                                        : "",
                      why);
}

// The file gets its name only after it has been read again. What is to be encrypted lies in the
// data folder meanwhile, since the folder of backups may be on another machine.
static err_t write_file(backup_job_t *job, const char *part, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    const config_strings_t *recipients = &job->config.recipients;
    const char *plain =
        recipients->len ? arena_printf(job->arena, "%s/backup.new", vars->data) : part;
    last_start_t last;
    Store__SnapshotChunk machine;
    err_t err = last_start_load(job->arena, vars->data, &last, why);
    if (!err && !last.topology)
        err = why_set(
            why, ERR_NOT_FOUND,
            "%s is missing; name the master's data folder with --data. If that is lost, do not "
            "stop the master before `sudo troupe snapshot save SNAPSHOT` and `troupectl get "
            "secrets -A -o yaml > secrets.yaml`. Then restore an earlier backup, and then SNAPSHOT",
            last_start_file(job->arena, vars->data));
    if (!err) err = backup_files_collect(job->arena, &last, job->config.dir, &machine, why);
    (void)unlink(plain);
    if (!err) err = snapshot_save(job->ops, plain, &machine, &job->content, why);
    if (!err) err = snapshot_verify(job->arena, plain, &job->content, why);
    if (!err) err = backup_secrets_check(job->arena, plain, &machine, why);
    if (!err && recipients->len) err = backup_encrypt(job->arena, plain, part, recipients, why);
    if (!err) err = rename_synced(job->arena, part, job->path, why);
    if (!err) err = record_encryption(job, why);
    (void)unlink(plain);
    (void)unlink(part);
    return err;
}

// Only a backup of this cluster is replaced. An encrypted file shows nothing but its name.
static err_t check_old_file(const backup_job_t *job, why_t *why) {
    const char *path = job->path, *what = NULL;
    snapshot_content_t old;
    if (backup_is_encrypted(path)) {
        if (!has_suffix(path, ".backup") && !has_suffix(path, ".backup.age"))
            what = "is encrypted, and its name does not end in .backup or .backup.age";
        else if (!job->config.recipients.len)
            what = "is encrypted, but backupRecipients is not set";
    } else if (snapshot_may_create(files_real(), path, NULL)) {
        what = "is no backup";
    } else if (!snapshot_verify(job->arena, path, &old, NULL) &&
               backup_origin(job->arena, &job->ops->vars, &old) != BACKUP_ORIGIN_OWN) {
        what = "is of another cluster";
    }
    if (!what) return ERR_OK;
    return why_set(why, ERR_EXISTS, "%s is there already, and %s; choose another name", path, what);
}

static err_t write_named(backup_job_t *job, const char *named, why_t *why) {
    job->path = vars_absolute(job->arena, named);
    err_t err = check_old_file(job, why);
    return err ? err : write_file(job, arena_printf(job->arena, "%s.part", job->path), why);
}

// ---- the folder ---------------------------------------------------------------------------------
// Backups must not fill the disk of the store. The next one is about as large as the last.
static err_t check_room(const backup_job_t *job, backup_list_t old, why_t *why) {
    struct statvfs disk;
    struct stat last = {0};
    if (statvfs(job->config.dir, &disk)) return why_errno(why, errno, "%s", job->config.dir);
    if (old.len) (void)stat(old.at[0].path, &last);
    uint64_t tenth = (uint64_t)disk.f_blocks * disk.f_frsize / 10;
    uint64_t needed = (tenth < FREE_BYTES_MAX ? tenth : FREE_BYTES_MAX) + (uint64_t)last.st_size;
    if (!disk.f_blocks || (uint64_t)disk.f_bavail * disk.f_frsize >= needed) return ERR_OK;
    return why_set(why, ERR_IO,
                   "the disk of %s has less than %s free; make room, or set `backupDir`",
                   job->config.dir, human_bytes(job->arena, needed));
}

static const char *hook_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/" BACKUP_HOOK_DUE, job->ops->vars.data);
}

static err_t run_hook(const backup_job_t *job, why_t *why) {
    const char *const argv[] = {job->config.hook, job->path, NULL};
    pid_t pid;
    int code = spawn_start(&(spawn_t){argv}, &pid);
    if (code) return why_errno(why, code, "%s is written, but the hook %s", job->path, argv[0]);
    code = spawn_wait(pid);
    if (code)
        return why_set(why, ERR_IO, "%s is written, but the hook %s ended with status %d",
                       job->path, argv[0], code);
    return ERR_OK;
}

static err_t open_location(const backup_job_t *job, location_t *ret, why_t *why) {
    err_t err = location_open(job->arena, &job->ops->vars, job->config.location, ret, why);
    ret->shows_progress = !job->is_scheduled;
    return err;
}

static const char *held_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/" BACKUP_LOCATION_HELD, job->ops->vars.data);
}

static err_t store_in_location(const backup_job_t *job, why_t *why) {
    const restic_retention_t keep = {.count = job->config.keep,
                                     .is_default = !job->config.has_keep};
    location_t location;
    err_t err =
        fs_is_missing(held_mark(job))
            ? open_location(job, &location, why)
            : why_set(why, ERR_CONFLICT, "this machine was restored. " BACKUP_LOCATION_ADVICE);
    if (!err) err = location_files_put(&location, job->path, keep, why);
    return err ? why_wrap(why, err, "%s is written, but is not in backupLocation", job->path)
               : ERR_OK;
}

// A scheduled backup leaves out what another master has just copied. A repeated one leaves out what
// was copied after its file.
static err_t send_volumes(const backup_job_t *job, why_t *why) {
    const backup_config_t *c = &job->config;
    int64_t fresh_wall_ms = INT64_MAX, made_wall_ms = INT64_MAX;
    if (job->repeats_hook)
        fresh_wall_ms = made_wall_ms = backup_last(job->arena, &job->ops->vars).made_wall_ms;
    else if (job->is_scheduled && c->interval_ms)
        fresh_wall_ms = clock_wall_ms() - c->interval_ms / 2;
    location_t location;
    const err_t err = open_location(job, &location, why);
    return err ? err : location_backup_volumes(&location, c, fresh_wall_ms, made_wall_ms, why);
}

// Volumes go only to a location that has accepted the file. Those that fail wait for the next
// backup, so that their pods are not frozen again and again. If they were cut off, as by `troupe
// down`, the mark stays for one more attempt.
static err_t send_away(const backup_job_t *job, why_t *why) {
    const backup_config_t *c = &job->config;
    why_t later;
    if (is_empty(c->hook) && is_empty(c->location)) return ERR_OK;
    (void)!fs_replace(hook_mark(job), "", 0, 0600, NULL);
    err_t stored = is_empty(c->location) ? ERR_OK : store_in_location(job, why);
    err_t hooked = is_empty(c->hook) ? ERR_OK : run_hook(job, stored ? &later : why);
    if (stored) return stored;
    const bool has_volumes =
        !is_empty(c->location) && (!hooked || !job->repeats_hook || job->follows_cut);
    const err_t err = has_volumes ? send_volumes(job, hooked ? &later : why) : ERR_OK;
    if (!hooked && (!err || err == ERR_IO || job->repeats_hook)) (void)unlink(hook_mark(job));
    return hooked ? hooked : err;
}

// A new backup at each attempt would push the older ones out of the folder.
static err_t repeat_hook(backup_job_t *job, why_t *why) {
    job->path = backup_last(job->arena, &job->ops->vars).path;
    if (job->path && !(is_empty(job->config.hook) && is_empty(job->config.location)))
        return send_away(job, why);
    return why_set(why, ERR_NOT_FOUND, "there is no hook to repeat; type `sudo troupe backup`");
}

// A cluster that was restored or recovered goes on with the backups of the one before it. One
// that may be a trial does not, since the real cluster may share the folder.
static lineage_t own_lineage(const backup_job_t *job) {
    const char *store = arena_printf(job->arena, "%s/store", job->ops->vars.data);
    lineage_t own;
    if (!fs_is_missing(held_mark(job)) || lineage_read(files_real(), store, &own, NULL))
        own = (lineage_t){0};
    own.cluster = job->content.header.cluster_id;
    return own;
}

// Makes the folder, unless the share or disk that had it at the last backup is not mounted. The
// start of Troupe checks the disk of the data folder.
static err_t prepare_folder(const backup_job_t *job, why_t *why) {
    const char *dir = job->config.dir, *data = job->ops->vars.data;
    const char *mark = arena_printf(job->arena, "%s/" BACKUP_DISK_FILE, data);
    err_t err = access(mark, F_OK) ? ERR_OK : needed_disks_guard(dir, mark, why);
    if (!err) err = fs_make_dirs(dir, 0700, why);
    if (err || needed_disks_device(dir) == needed_disks_device(data)) return err;
    return needed_disks_guard(dir, mark, why); // it records only a folder that exists
}

// The mark exists while options send backups elsewhere, so that their loss is noticed.
static err_t check_destination(const backup_job_t *job, why_t *why) {
    const backup_config_t *c = &job->config;
    const char *data = job->ops->vars.data;
    const char *mark = arena_printf(job->arena, "%s/backup-elsewhere", data);
    const struct {
        const char *key, *file;
        bool is_used;
    } places[] = {
        {"backupDir", c->dir_file,
         !streq(c->dir, arena_printf(job->arena, "%s/" BACKUP_FOLDER, data))},
        {"backupHook", c->hook_file, !is_empty(c->hook)},
        {"backupLocation", c->location_file, !is_empty(c->location)},
    };
    const char *marked = read_mark(job, mark);
    if (marked && !*marked && !c->hook_file) marked = mark_line(job, "backupDir", own_file(job));
    text_t lines = {.arena = job->arena};
    for (size_t i = 0; i < LENGTH_OF(places); i++) {
        const char *file = lost_from(job, or_empty(marked), places[i].key, places[i].file);
        if (file)
            return why_set(why, ERR_NOT_FOUND, "%s is written, but %s", job->path,
                           advise_lost(job, places[i].key, file, "\"\""));
        if (places[i].is_used) text_add(&lines, mark_line(job, places[i].key, places[i].file));
    }
    return write_mark(job, mark, text_str(&lines), why);
}

static err_t write_into_folder(backup_job_t *job, why_t *why) {
    const backup_config_t *c = &job->config;
    const char *node = job->ops->vars.node;
    int64_t now_ms = clock_wall_ms();
    job->path = arena_printf(job->arena, "%s/%s", c->dir,
                             backup_name(job->arena, node, now_ms, c->recipients.len));
    err_t err = prepare_folder(job, why);
    if (!err) err = check_room(job, backup_list(job->arena, c->dir, node, now_ms), why);
    if (!err) err = write_file(job, arena_printf(job->arena, "%s/.%s.new", c->dir, node), why);
    if (!err && c->recipients.len)
        err = backup_label(job->path, job->content.header.cluster_id, why);
    if (!err) err = backup_set_last(&job->ops->vars, job->path, why);
    if (err) return err;
    job->is_last = true;
    if (!job->is_scheduled) (void)unlink(held_mark(job));
    const lineage_t own = own_lineage(job);
    backup_retain(backup_list(job->arena, c->dir, node, now_ms), &own, c, job->path);
    err = send_away(job, why);
    why_t ignored;
    err_t lost = check_destination(job, err ? &ignored : why);
    return err ? err : lost;
}

// ---- the verb -----------------------------------------------------------------------------------
static err_t check_encryption(const backup_job_t *job, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    const backup_config_t *c = &job->config;
    const char *marked = read_mark(job, encryption_mark(job));
    if (!marked && !has_suffix(or_empty(backup_last(job->arena, vars).path), ".age")) return ERR_OK;
    if (c->is_cut)
        return why_set(why, ERR_INVALID,
                       "the last backup was encrypted, and the list of recipients in %s has no "
                       "value. Put the keys back. For backups in plain text, give it the value []",
                       c->recipients_file);
    if (is_empty(marked)) marked = mark_line(job, "backupRecipients", own_file(job));
    const char *file = lost_from(job, marked, "backupRecipients", c->recipients_file);
    if (!file) return ERR_OK;
    return why_set(why, ERR_NOT_FOUND, "the last backup was encrypted, but %s",
                   advise_lost(job, "backupRecipients", file, "[]"));
}

static err_t prepare(backup_job_t *job, int *ret_lock, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    client_t *client = NULL;
    err_t err = store_connect(job->ops, &client, why); // its errors name the machine to use
    client_destroy(&client);
    if (!err) err = backup_config_read(job->arena, vars, &job->config, why);
    if (!err) err = check_encryption(job, why);
    if (!err)
        err = lock_take(arena_printf(job->arena, "%s/backup.lock", vars->run), 0, ret_lock, why);
    if (err == ERR_EXISTS) why_set(why, err, "another backup is being written; try again");
    return err;
}

// `troupe status` shows the file in the run folder. The data folder's outlasts a boot, but its disk
// may be the one that is full.
static void record_outcome(const backup_job_t *job, err_t err, const why_t *why) {
    const char *const folders[] = {job->ops->vars.run, job->ops->vars.data};
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        const char *path = arena_printf(job->arena, "%s/" BACKUP_FAILURE_FILE, folders[i]);
        if (err)
            (void)!fs_replace(path, why->text, strlen(why->text), 0644, NULL);
        else
            (void)unlink(path);
    }
}

// A run that was cut stays due until a later one has written or sent a file. A full data disk may
// refuse the record, which must not stop a backup to another disk.
static err_t run_recorded(backup_job_t *job, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    job->follows_cut = backup_run_report(vars) == BACKUP_RUN_CUT;
    int record = backup_run_begin(vars);
    const err_t err = job->repeats_hook ? repeat_hook(job, why) : write_into_folder(job, why);
    if (job->is_scheduled || job->is_last) record_outcome(job, err, why);
    if (!job->follows_cut || job->is_last || job->repeats_hook) backup_run_end(vars);
    close_fdp(&record);
    return err;
}

static err_t back_up(backup_job_t *job, const char *named, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    err_t err = prepare(job, &lock, why);
    if (!err && (!named || job->repeats_hook)) return run_recorded(job, why);
    if (!err) err = write_named(job, named, why);
    if (job->is_scheduled) record_outcome(job, err, why);
    return err;
}

err_t cmd_backup(int argc, char **argv, why_t *why) {
    backup_flags_t flags = {0};
    const char *named = NULL;
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &named, 1, &len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help("troupe backup [FILE] [OPTIONS]",
                        "Writes the cluster's objects with this master's keys and configuration "
                        "into one file, and\nverifies it. Without FILE it does what the schedule "
                        "does: it writes into the folder of\nbackups, deletes old ones and runs "
                        "the hook. With backupLocation it stores the file and all\nlocal volumes "
                        "there. `troupe config backup` shows the options.",
                        options);
    CLEANUP(arena_done) arena_t arena = {0};
    backup_job_t job = {.arena = &arena,
                        .ops = &flags.ops,
                        .is_scheduled = flags.is_scheduled,
                        .repeats_hook = flags.repeats_hook};
    err = admin_vars_complete(&arena, &flags.ops.vars, why);
    if (err) return err;
    err = back_up(&job, named, why);
    if (err || flags.repeats_hook) return err;
    const char *result =
        arena_printf(&arena, "%s: %llu keys and %zu files, %s, verified", job.path,
                     (unsigned long long)job.content.tally.keys, job.content.machine.n_files,
                     human_bytes(&arena, job.content.tally.bytes));
    if (!flags.is_scheduled) {
        puts(result);
        return ERR_OK;
    }
    log_set_level(LOG_LEVEL_INFO);
    log_info("backup", "%s", result);
    return ERR_OK;
}
