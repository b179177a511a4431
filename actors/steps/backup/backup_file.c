#include "actors/steps/backup/backup_file.h"
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/snapshot_ops.h"
#include "actors/machine/backup/backup_age.h"
#include "actors/machine/backup/backup_due.h"
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/backup/backup_origin.h"
#include "actors/machine/backup/backup_secrets.h"
#include "actors/machine/topology/lock.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/steps/backup/catalog_access.h"
#include "actors/steps/backup/catalog_steps.h"
#include "actors/steps/backup/location_catalog.h"
#include "actors/steps/backup/location_files.h"
#include "actors/steps/backup/policy_sync.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/io/disk_health.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#define FREE_BYTES_MAX (2ULL << 30) // a tenth of the disk stays free, but no more than this

enum { MARK_MAX_BYTES = 3 * PATH_MAX, LOCK_POLL_MS = 200 };

typedef struct {
    arena_t *arena;
    const store_ops_t *ops;
    backup_config_t config;
    const char *path;
    bool may_be_sent;     // to a backup repository
    const char *replaced; // a file that goes when the new one is written, or NULL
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
    if (has_suffix(was, "/pki/keyring") && job->config.has_set_up) return NULL; // it was changed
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
    if (!err && recipients->len && job->may_be_sent)
        location_catalog_note_volumes(job->arena, vars, plain, job->path);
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

static const char *elsewhere_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/backup-elsewhere", job->ops->vars.data);
}

// A plain file has the key of the CA, so it leaves the machine only by a person's choice. An option
// that has sent backups before goes on, since an upgrade must not end them.
static bool may_leave(const backup_job_t *job, const char *key) {
    const backup_config_t *c = &job->config;
    const char *marked = read_mark(job, elsewhere_mark(job));
    return c->recipients.len || c->recipients_file || node_get(c->typed_options, "recipients") ||
           (marked && (!*marked || strstr(marked, key)));
}

static err_t refuse_plain_file(const backup_job_t *job, const char *key, why_t *why) {
    return why_set(why, ERR_FORBIDDEN,
                   "%s would take the cluster's keys off this machine unencrypted. Set "
                   "backupRecipients to a public key of age. For files in plain text, write "
                   "`backupRecipients: []` into %s/" SETTINGS_FILE,
                   key, job->ops->vars.config);
}

static bool has_own_folder(const backup_job_t *job) {
    return !streq(job->config.dir,
                  arena_printf(job->arena, "%s/" BACKUP_FOLDER, job->ops->vars.data));
}

static const char *hook_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/" BACKUP_HOOK_DUE, job->ops->vars.data);
}

static err_t run_hook(const backup_job_t *job, why_t *why) {
    const char *const argv[] = {job->config.hook, job->path, NULL};
    pid_t pid;
    if (!may_leave(job, "backupHook")) return refuse_plain_file(job, "backupHook", why);
    int code = spawn_start(&(spawn_t){argv}, &pid);
    if (code) return why_errno(why, code, "%s is written, but the hook %s", job->path, argv[0]);
    code = spawn_wait(pid);
    if (code)
        return why_set(why, ERR_IO, "%s is written, but the hook %s ended with status %d",
                       job->path, argv[0], code);
    return ERR_OK;
}

static err_t store_in_location(const backup_job_t *job, bool accepts_loss, why_t *why) {
    location_t location;
    err_t err = backup_hold_check(job->arena, &job->ops->vars, why);
    if (!err)
        err = location_open(job->arena, &job->ops->vars, job->config.location, &location, why);
    const backup_config_t *c = &job->config;
    const location_put_t how = {.accepts_loss = accepts_loss,
                                .keeps_encryption = c->is_clusters_location &&
                                                    !c->recipients_file &&
                                                    !node_get(c->typed_options, "recipients")};
    if (!err) err = location_files_put(&location, job->path, how, why);
    return err ? why_wrap(why, err, "%s is written, but is not in backupLocation", job->path)
               : ERR_OK;
}

// A cluster that was restored or recovered goes on with the backups of the one before it. One
// that may be a trial does not, since the real cluster may share the folder.
static lineage_t own_lineage(const backup_job_t *job) {
    const char *store = arena_printf(job->arena, "%s/store", job->ops->vars.data);
    lineage_t own;
    if (backup_hold_check(job->arena, &job->ops->vars, NULL) ||
        lineage_read(files_real(), store, &own, NULL))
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
    const char *mark = elsewhere_mark(job);
    const struct {
        const char *key, *file;
        bool is_used;
    } places[] = {
        {"backupDir", c->dir_file, has_own_folder(job)},
        {"backupHook", c->hook_file, !is_empty(c->hook) && may_leave(job, "backupHook")},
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
    job->may_be_sent = !is_empty(c->location);
    err_t err = prepare_folder(job, why);
    if (!err && has_own_folder(job) && disk_is_remote(c->dir) && !may_leave(job, "backupDir"))
        err = refuse_plain_file(job, "backupDir", why);
    if (!err) err = check_room(job, backup_list(job->arena, c->dir, node, now_ms), why);
    if (!err) err = write_file(job, arena_printf(job->arena, "%s/.%s.new", c->dir, node), why);
    if (!err && c->recipients.len)
        err = backup_label(job->path, job->content.header.cluster_id, why);
    if (!err) err = backup_set_last(&job->ops->vars, job->path, why);
    if (err) return err;
    if (job->replaced && !streq(job->replaced, job->path)) backup_delete(job->replaced);
    const lineage_t own = own_lineage(job);
    backup_retain(backup_list(job->arena, c->dir, node, now_ms), &own, c, job->path);
    return ERR_OK;
}

// ---- what all begin with ------------------------------------------------------------------------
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

static err_t lock_backups(const backup_job_t *job, bool waits, int *ret_lock, why_t *why) {
    const char *path = arena_printf(job->arena, "%s/backup.lock", job->ops->vars.run);
    err_t err;
    while ((err = lock_take(path, 0, ret_lock, why)) == ERR_EXISTS && waits) wait_for(LOCK_POLL_MS);
    return err == ERR_EXISTS ? why_set(why, err, "another backup is being written; try again")
                             : err;
}

static err_t prepare_file(backup_job_t *job, why_t *why) {
    client_t *client = NULL;
    err_t err = store_connect(job->ops, &client, why); // its errors name the machine to use
    client_destroy(&client);
    if (!err) err = backup_config_read(job->arena, &job->ops->vars, &job->config, why);
    return err ? err : check_encryption(job, why);
}

static const char *summary_of(const backup_job_t *job) {
    return arena_printf(job->arena, "%s: %llu keys and %zu files, %s, verified", job->path,
                        (unsigned long long)job->content.tally.keys, job->content.machine.n_files,
                        human_bytes(job->arena, job->content.tally.bytes));
}

err_t backup_file_write_named(arena_t *arena, const store_ops_t *ops, const char *path, bool waits,
                              const char **ret_summary, why_t *why) {
    backup_job_t job = {.arena = arena, .ops = ops};
    CLEANUP(close_fdp) int lock = -1;
    err_t err = prepare_file(&job, why);
    if (!err) err = lock_backups(&job, waits, &lock, why);
    if (!err) err = write_named(&job, path, why);
    if (!err) *ret_summary = summary_of(&job);
    return err;
}

// ---- steps --------------------------------------------------------------------------------------
// `troupe status` shows the file in the run folder. The data folder's outlasts a boot, but its disk
// may be the one that is full.
void backup_file_record(const topology_vars_t *vars, const char *failure) {
    const char *const folders[] = {vars->run, vars->data};
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        CLEANUP(free_charp) char *path = str_printf("%s/" BACKUP_FAILURE_FILE, folders[i]);
        if (*failure)
            (void)!fs_replace(path, failure, strlen(failure), 0644, NULL);
        else
            (void)unlink(path);
    }
}

static const char *repository_of(const backup_job_t *job) {
    return is_empty(job->config.location) ? ""
                                          : volume_coverage_place(job->arena, job->config.location);
}

static bool can_make_room(backup_job_t *job) {
    const topology_vars_t *vars = &job->ops->vars;
    location_t location;
    why_t why;
    return !backup_hold_check(job->arena, vars, &why) &&
           !policy_sync_read(job->arena, vars, &job->config, &why) &&
           !location_open(job->arena, vars, job->config.location, &location, &why) &&
           catalog_step_can_make_room(&location, &job->config);
}

static const char *unsent_mark(const backup_job_t *job) {
    return arena_printf(job->arena, "%s/" BACKUP_UNSENT, job->ops->vars.data);
}

// A new file at each attempt would push the older ones out of the folder.
static const char *find_replaced(const backup_job_t *job) {
    const backup_config_t *c = &job->config;
    if (!job->path || !streq(or_empty(read_mark(job, unsent_mark(job))), job->path)) return nullptr;
    return !c->interval_ms || backup_due_file_in_ms(job->arena, &job->ops->vars, c) ? job->path
                                                                                    : nullptr;
}

// The plan then asks the next master.
static err_t check_serves_cluster(const backup_job_t *job, why_t *why) {
    const Operations__BackupPolicy *policy;
    const err_t err = backup_hold_read_policy(job->arena, &job->ops->vars, &policy, why);
    if (!policy ||
        streq(repository_of(job), or_empty(object_annotation(&policy->base, BACKUP_POLICY_PLACE))))
        return err;
    return why_set(why, ERR_FORBIDDEN,
                   "%s has not the cluster's backupLocation; see `sudo troupe status` there",
                   job->ops->vars.node);
}

static err_t step_write(backup_job_t *job, const node_step_t *step, why_t *why) {
    const Steps__Backup *backup = step->request->backup;
    const bool is_attempt = backup->is_scheduled && !backup->is_local;
    if (backup->reuses_file && !job->path)
        return why_set(why, ERR_NOT_FOUND, "there is no hook to repeat; type `sudo troupe backup`");
    err_t err = backup->is_of_cluster ? check_serves_cluster(job, why) : ERR_OK;
    if (is_attempt) job->replaced = find_replaced(job);
    if (!err && !backup->reuses_file) err = prepare_file(job, why);
    if (!err && !backup->reuses_file) err = write_into_folder(job, why);
    if (err) return err;
    if (is_attempt) (void)!write_mark(job, unsent_mark(job), job->path, nullptr);
    if (backup->is_local) job->config.location = "";
    step->result->note = backup->reuses_file ? "" : summary_of(job);
    Operations__WriteResult *result = NODE_STEP_RESULT(step, write);
    // The hook of a restored trial would replace the files of the real cluster.
    result->hook = !is_empty(job->config.hook) &&
                   backup_hold_check(job->arena, &job->ops->vars, nullptr) != ERR_CONFLICT;
    if (result->hook) (void)!fs_replace(hook_mark(job), "", 0, 0600, NULL);
    result->repository = repository_of(job);
    result->needsroom = *result->repository && can_make_room(job);
    return ERR_OK;
}

// A Backup that repeats the last file leaves out what was copied after it.
static err_t step_upload(backup_job_t *job, const node_step_t *step, why_t *why) {
    const Steps__Backup *backup = step->request->backup;
    Operations__UploadResult *result = NODE_STEP_RESULT(step, upload);
    if (backup->reuses_file)
        result->freshmillis = result->reusedmillis =
            backup_last(job->arena, &job->ops->vars).made_wall_ms;
    result->backup = catalog_backup_name(job->arena, job->path);
    const bool accepts_loss =
        catalog_is_accepted(backup->accepted_losses, backup->n_accepted_losses, CATALOG_CLUSTER);
    const err_t err = store_in_location(job, accepts_loss, why);
    if (!err) (void)unlink(unsent_mark(job));
    return err;
}

static err_t step_with_catalog(backup_job_t *job, const node_step_t *step, why_t *why) {
    const Steps__Step__Action action = step->request->action;
    location_t location;
    err_t err = location_open(job->arena, &job->ops->vars, job->config.location, &location, why);
    if (!err && action != STEPS__STEP__ACTION__GRANT_ACCESS)
        err = policy_sync_read(job->arena, &job->ops->vars, &job->config, why);
    if (err) return err;
    if (action == STEPS__STEP__ACTION__MAKE_ROOM)
        return catalog_step_make_room(step, &location, &job->config, why);
    if (action == STEPS__STEP__ACTION__RECORD_COPIES)
        return catalog_step_record(step, &location, &job->config, why);
    if (action == STEPS__STEP__ACTION__VERIFY_COPIES)
        return catalog_step_verify(step, &location, &job->config,
                                   backup_hold_check(job->arena, &job->ops->vars, NULL) != ERR_OK,
                                   why);
    if (action != STEPS__STEP__ACTION__GRANT_ACCESS)
        return why_set(why, ERR_UNHANDLED, "this release has no step %d", (int)action);
    Steps__Access *access = step->report->access = location_access(&location, step->request);
    access->freeze_ms = job->config.freeze_ms;
    access->copies_locally = job->config.copies_locally;
    catalog_access_for_copy(step, &location);
    return ERR_OK;
}

// The BackupPolicy has the outcome of such a backup, for all masters.
static bool is_of_policy(const backup_job_t *job, const Steps__Backup *backup) {
    const Operations__BackupPolicy *policy;
    why_t why;
    if (!*backup->repository && !backup->is_of_cluster) return false;
    if (backup_hold_read_policy(job->arena, &job->ops->vars, &policy, &why) || !policy)
        return false;
    return !*backup->repository ||
           streq(backup->repository,
                 or_empty(object_annotation(&policy->base, BACKUP_POLICY_PLACE)));
}

static err_t step_record(backup_job_t *job, const node_step_t *step, err_t unreadable, why_t *why) {
    const Steps__Backup *backup = step->request->backup;
    if (backup->keeps_outcome) return ERR_OK;
    const bool checks = backup->has_file && !backup->reuses_file;
    const err_t err = !checks ? ERR_OK : unreadable ? unreadable : check_destination(job, why);
    if (backup->has_file && backup->is_sent) (void)unlink(hook_mark(job));
    if (backup->has_file && !backup->is_sent &&
        !is_empty(job->config.hook)) // an earlier backup may have ended since the write
        (void)!fs_replace(hook_mark(job), "", 0, 0600, NULL);
    if (is_of_policy(job, backup)) {
        if (backup->has_file) backup_file_record(&job->ops->vars, "");
        return err;
    }
    const char *failure = *backup->failure ? backup->failure : err ? why->text : "";
    backup_file_record(&job->ops->vars,
                       backup->lacks_copies
                           ? arena_printf(job->arena, BACKUP_FAILURE_OF_COPIES "%s", failure)
                           : failure);
    return err;
}

static err_t run_step(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const Steps__Step__Action action = step->request->action;
    const store_ops_t ops = {.vars = *vars, .is_quiet = true};
    backup_job_t job = {.arena = step->arena, .ops = &ops};
    CLEANUP(close_fdp) int lock = -1;
    const bool uses_file = action == STEPS__STEP__ACTION__WRITE_BACKUP ||
                           action == STEPS__STEP__ACTION__UPLOAD_BACKUP ||
                           action == STEPS__STEP__ACTION__RUN_HOOK;
    err_t err = uses_file ? lock_backups(&job, true, &lock, why) : ERR_OK;
    job.path = backup_last(job.arena, vars).path;
    if (!err) err = backup_config_read(job.arena, vars, &job.config, why);
    if (action == STEPS__STEP__ACTION__RECORD_BACKUP) return step_record(&job, step, err, why);
    if (err) return err;
    if (action == STEPS__STEP__ACTION__WRITE_BACKUP) return step_write(&job, step, why);
    if (uses_file && !job.path)
        return why_set(why, ERR_NOT_FOUND, "the link last-backup of the data folder is gone");
    if (action == STEPS__STEP__ACTION__RUN_HOOK)
        return is_empty(job.config.hook)
                   ? why_set(why, ERR_NOT_FOUND, "backupHook is no longer set, so no hook has run")
                   : run_hook(&job, why);
    const Steps__Backup *backup = step->request->backup;
    if (backup->verifies_all && is_empty(job.config.location))
        return why_set(why, ERR_NOT_FOUND, "%s has no backupLocation", vars->node);
    if (!backup->verifies_all &&
        (is_empty(job.config.location) || !streq(repository_of(&job), backup->repository)))
        return why_set(why, ERR_CONFLICT, "%s has another backupLocation than this backup",
                       vars->node);
    return action == STEPS__STEP__ACTION__UPLOAD_BACKUP ? step_upload(&job, step, why)
                                                        : step_with_catalog(&job, step, why);
}

// After a refusal by a master that stands in for another, the plan asks the next one.
err_t backup_file_step(const node_step_t *step, const topology_vars_t *vars, why_t *why) {
    const err_t err = run_step(step, vars, why);
    const bool is_grant = step->request->action == STEPS__STEP__ACTION__GRANT_ACCESS;
    return err && is_grant && step->request->backup->keeps_all ? ERR_FORBIDDEN : err;
}
