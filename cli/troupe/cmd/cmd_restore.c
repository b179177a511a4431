// cmd_restore - brings a cluster back from a backup, on one of its masters or on an empty machine.
//
// An empty machine takes the place of the master that made the backup, with its node name and key.
// The other machines accept that key already. If that master returns, it is stopped
// (former_master.h). The steps are in an order that can be repeated:
//
//     DATA/pki ─► the store ─► the other files ─► DATA/last-start.yaml ─► images ─► start
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/admin/node_images.h"
#include "actors/machine/admin/snapshot_ops.h"
#include "actors/machine/backup/backup_age.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/backup_files.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/machine/backup/backup_hold.h"
#include "actors/machine/backup/backup_keys.h"
#include "actors/machine/backup/backup_origin.h"
#include "actors/machine/backup/backup_secrets.h"
#include "actors/machine/backup/backup_source.h"
#include "actors/machine/backup/other_masters.h"
#include "actors/machine/backup/restore_plan.h"
#include "actors/machine/check/config_check.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/manifests/manifest_folder.h"
#include "actors/machine/masters/shared_settings.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/setup/requirements.h"
#include "actors/machine/setup/successor_start.h"
#include "actors/machine/supervisor/announcement.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/machine/supervisor/former_master.h"
#include "actors/machine/supervisor/own_kubeconfig.h"
#include "actors/machine/supervisor/service.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/successor_file.h"
#include "actors/shared/volumes/lost_paths.h"
#include "actors/steps/backup/backup_images.h"
#include "actors/steps/backup/location_files.h"
#include "actors/steps/backup/policy_sync.h"
#include "actors/store/disk_actor.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/operations/restore_verb.h"
#include "runtime/api/print/table.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/linux/own_address.h"
#include <sys/stat.h>
#include <unistd.h>

typedef struct {
    store_ops_t ops;
    const char *identity, *location, *before, *backup;
    bool only_keys, only_volumes, only_images;
    restore_order_t order;
} restore_flags_t;

static const option_t options[] = {
    {"identity", 'i', OPTION_STRING, offsetof(restore_flags_t, identity), "FILE",
     "the private key for an encrypted backup"},
    {"keys", 0, OPTION_FLAG, offsetof(restore_flags_t, only_keys), NULL,
     "only put this master's missing or damaged keys back; the objects stay as they are"},
    {"location", 0, OPTION_STRING, offsetof(restore_flags_t, location), "URL",
     "instead of FILE: the newest backup in this backupLocation, with the volumes"},
    {"volumes", 0, OPTION_FLAG, offsetof(restore_flags_t, only_volumes), NULL,
     "only fetch the volumes that are missing on their nodes"},
    {"images", 0, OPTION_FLAG, offsetof(restore_flags_t, only_images), NULL,
     "only fetch the imported images that this master lacks"},
    {"only", 0, OPTION_STRING, offsetof(restore_flags_t, order.part), "NAMESPACE[/CLAIM]",
     "only bring this, or the folder NODE:/PATH, back while the cluster runs"},
    {"as", 0, OPTION_STRING, offsetof(restore_flags_t, order.as), "NAME",
     "with --only: its new name"},
    {"to", 0, OPTION_STRING, offsetof(restore_flags_t, order.node), "NODE",
     "with --only: the node for its volumes"},
    {"namespace-uid", 0, OPTION_STRING, offsetof(restore_flags_t, order.namespace_uid), "UID",
     "with --only: " RESTORE_CONSENT_HELP},
    {"backup", 0, OPTION_STRING, offsetof(restore_flags_t, backup), "NAME",
     "take this one of `troupe backup --list`, and only its copies of volumes"},
    {"before", 0, OPTION_STRING, offsetof(restore_flags_t, before), "TIME",
     "use no copy in the backup repository that is later than this, such as 2026-12-24T18:00:00Z"},
    VARS_NODE_OPTIONS(restore_flags_t, ops.vars),
    {"yes", 'y', OPTION_FLAG, offsetof(restore_flags_t, ops.yes), NULL, "do not ask"},
    {"dry-run", 0, OPTION_FLAG, offsetof(restore_flags_t, ops.dry_run), NULL,
     "verify the file and say what would be done"},
    {"help", 'h', OPTION_FLAG, offsetof(restore_flags_t, ops.help), NULL, "this text"},
    {NULL},
};

typedef struct {
    arena_t *arena;
    store_ops_t *ops;
    const char *path;   // of the plain file
    bool was_encrypted; // this backup, or the last one in its repository
    snapshot_content_t content;
    const char *topology;
    successor_t successor;
    const location_t *location; // where the backup is from; NULL: from a file
    catalog_choice_t choice;
} restore_job_t;

#define OLD_MANIFESTS MANIFEST_FOLDER ".from-backup"
#define RETIRED_KEYS                                                                               \
    "Keys were rotated after this backup, and this machine has lost some of the new ones.\n"       \
    "Retired certificates and tokens may become valid again, newer ones may be refused, and new\n" \
    "Secrets may be stored unencrypted. `troupe status` then names the keys to rotate again."

// ---- before anything is changed -----------------------------------------------------------------
static err_t read_keys(const restore_job_t *job, key_folder_t *ret_keys, why_t *why) {
    return backup_keys_read(job->arena, &job->content.machine, &job->ops->vars, ret_keys, why);
}

// Sets *ret_goes_back if retired keys would come back.
static err_t check_keys(const restore_job_t *job, key_occasion_t occasion, bool *ret_goes_back,
                        why_t *why) {
    key_folder_t keys;
    err_t err = read_keys(job, &keys, why);
    if (err) return err;
    *ret_goes_back = key_folder_plan(&keys, occasion).goes_back;
    return key_folder_check(&keys, occasion, why);
}

static err_t open_backup(restore_job_t *job, const char *identity, int *ret_fd, why_t *why) {
    const char *named = job->path;
    if (backup_is_encrypted(named)) {
        job->was_encrypted = true;
        if (!identity)
            return why_set(why, ERR_USAGE, "the backup is encrypted; name its key with --identity");
        err_t err = backup_decrypt(named, identity, ret_fd, why);
        if (err) return err;
        job->path = arena_printf(job->arena, "/proc/self/fd/%d", *ret_fd);
    }
    err_t err = snapshot_verify(job->arena, job->path, &job->content, why);
    if (err == ERR_UNSUPPORTED) return why_wrap(why, err, "install a newer release of Troupe");
    return err ? why_wrap(why, err, "nothing was changed; use another backup") : err;
}

static err_t take_place_of_origin(restore_job_t *job, const char *typed_node, why_t *why) {
    const Store__SnapshotOrigin *origin = job->content.machine.origin;
    topology_vars_t *vars = &job->ops->vars;
    assert(origin);
    if (typed_node && !streq(typed_node, origin->node))
        return why_set(why, ERR_USAGE, "this machine takes the node name %s; leave --node out",
                       origin->node);
    vars->node = origin->node;
    job->successor.is_new_machine = true;
    job->successor.anew.member = origin->node;
    job->successor.anew.member_id = store_member_id(origin->node);
    job->topology = *origin->topology == '@' ? origin->topology
                                             : backup_file_path(job->arena, vars, origin->topology);
    if (!job->topology) return why_set(why, ERR_CORRUPT, "the backup names no topology");
    // The cluster has taken other machines since the backup.
    if (streq(job->topology, BUILTIN_CLOSED_MASTER) && closed_master_opened_data(job->arena, vars))
        job->topology = arena_printf(job->arena, "%s/topology.yaml", vars->config);
    text_t missing = {.arena = job->arena};
    if (!service_runs(vars)) requirements_missing_here(&missing, NEEDED_BY_MASTER);
    return missing.len ? why_set(why, ERR_UNAVAILABLE, "%s", missing.at) : ERR_OK;
}

static err_t refuse_machine(const char *what, why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "this machine is %s. Restore on a master of the backup's cluster, or on an "
                   "empty machine. To empty this one: `sudo troupe down`, then `sudo troupe reset "
                   "--set-aside`. Its volumes stay",
                   what);
}

// A folder that is read-only has never had the record.
static bool has_lost_config_folder(const topology_vars_t *vars) {
    return data_record_exists(vars) && !data_record_is_in_config(vars) &&
           (fs_is_missing(vars->config) || !access(vars->config, W_OK));
}

static bool has_lost_config(const restore_job_t *job) {
    const char *topology =
        backup_file_path(job->arena, &job->ops->vars, job->content.machine.origin->topology);
    char first[2];
    return !data_record_is_in_config(&job->ops->vars) ||
           (topology && (!fs_read_start(topology, first, sizeof first) || !*first));
}

static bool has_topology(const restore_job_t *job, const char *topology) {
    const topology_vars_t *vars = &job->ops->vars;
    const Store__SnapshotOrigin *origin = job->content.machine.origin;
    // Only the backup has the key that the other machines know.
    const bool was_opened = origin && *origin->topology != '@' && closed_master_is_last(vars);
    if (!topology || was_opened) return false;
    return *topology == '@' ? !origin || !has_lost_config_folder(vars) : !access(topology, F_OK);
}

static restore_facts_t read_facts(const restore_job_t *job, const last_start_t *last) {
    const topology_vars_t *vars = &job->ops->vars;
    const Store__SnapshotOrigin *origin = job->content.machine.origin;
    const char *name = last->vars.node ? last->vars.node : data_record_node(job->arena, vars);
    return (restore_facts_t){
        .is_snapshot = !origin,
        .is_foreign = backup_origin(job->arena, vars, &job->content) == BACKUP_ORIGIN_FOREIGN,
        .has_ca = !access(arena_printf(job->arena, "%s/pki/ca.crt", vars->data), F_OK),
        .is_in_cluster = machine_setup_is_done(vars) || successor_has_store(&job->successor),
        .made_backup =
            origin && data_record_has(vars, origin->node, job->content.header.cluster_id),
        .has_topology = has_topology(job, last->topology),
        .has_other_name = origin && !is_empty(name) && !streq(name, origin->node),
        .is_taking_place = job->successor.is_new_machine};
}

static err_t refuse(const restore_job_t *job, restore_plan_t plan, why_t *why) {
    const Store__SnapshotOrigin *origin = job->content.machine.origin;
    switch (plan) {
    case RESTORE_PLAN_NO_MASTER:
        return refuse_machine("a worker, a witness or a master without its data", why);
    case RESTORE_PLAN_FOREIGN_BACKUP: return refuse_machine("a master of another cluster", why);
    case RESTORE_PLAN_FOREIGN_SNAPSHOT:
        return why_set(
            why, ERR_CONFLICT,
            "this snapshot is of another cluster; nothing was changed. To use it all "
            "the same: `sudo troupe down`, then `sudo troupe snapshot restore FILE --set-aside`");
    case RESTORE_PLAN_NO_KEYS:
        return why_set(
            why, ERR_INVALID,
            "this file is a snapshot without keys. First restore a file of `troupe backup`, "
            "which may be older, and then this snapshot");
    default:
        assert(plan == RESTORE_PLAN_OTHER_MASTER && origin);
        return why_set(
            why, ERR_CONFLICT,
            "this master lacks files of its configuration, and the backup has those of the "
            "master %1$s. Nothing was changed. First put its own back with `sudo troupe "
            "restore FILE --keys` and a backup that it has made. Or restore on %1$s, or on "
            "an empty machine",
            origin->node);
    }
}

static err_t check_machine(restore_job_t *job, const char *typed_node, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    last_start_t last;
    err_t err = last_start_load(job->arena, vars->data, &last, why);
    if (err) return err;
    const restore_facts_t facts = read_facts(job, &last);
    // An interrupted attempt has written files, so its decision holds. A file that the master lacks
    // was deleted on purpose, and may hold a revoked token.
    if (!facts.is_taking_place) {
        job->successor.is_own_backup = facts.made_backup;
        job->successor.keeps_settings = facts.made_backup && !has_lost_config(job);
    }
    const restore_plan_t plan = restore_plan(&facts);
    if (plan == RESTORE_PLAN_REPLACE_STORE)
        job->topology = last.topology;
    else
        err = plan == RESTORE_PLAN_TAKE_PLACE ? take_place_of_origin(job, typed_node, why)
                                              : refuse(job, plan, why);
    if (err || facts.is_snapshot) return err;
    return backup_source_check(vars, job->content.header.made_ms, job->content.header.cluster_id,
                               why);
}

static err_t check_others(const restore_job_t *job, why_t *why) {
    const machine_entry_t *other =
        other_masters_find(job->arena, &job->ops->vars, &job->content.machine, false);
    if (!other) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the master %s at %s still runs, and has newer data; see `troupe status` there. "
                   "To go back to the backup all the same, type `troupe down` on all masters first",
                   other->name, other->address);
}

// A snapshot brings no keys, and the API does not serve with a Secret that it cannot read.
static err_t check_secrets(const restore_job_t *job, why_t *why) {
    const last_start_t last = {job->topology, job->ops->vars};
    Store__SnapshotChunk own;
    if (job->content.machine.origin || backup_files_collect(job->arena, &last, "", &own, NULL))
        return ERR_OK;
    err_t err = backup_secrets_check(job->arena, job->path, &own, why);
    return err ? why_wrap(why, err, "nothing was changed") : err;
}

static err_t confirm(const restore_job_t *job, bool has_old_keys, why_t *why) {
    if (job->successor.has_started)
        return store_confirm(job->ops,
                             "An interrupted restore of this file is finished. Changes since that "
                             "restore stay; to drop them, type the command once more.",
                             why);
    char when[TIME_TEXT_MAX];
    int64_t made_ms = job->content.header.made_ms, age_ms = clock_wall_ms() - made_ms;
    text_t text = {.arena = job->arena};
    text_addf(&text,
              "The cluster goes back to %s, %s ago, with %s as its only master.\n"
              "  lost    all changes since then. Pods that were created since then are ended\n"
              "  kept    all other pods, and the content of volumes\n",
              rfc3339_of_ms(made_ms, when), human_duration(job->arena, age_ms > 0 ? age_ms : 0),
              job->ops->vars.node);
    if (!job->content.machine.origin &&
        backup_origin(job->arena, &job->ops->vars, &job->content) != BACKUP_ORIGIN_OWN)
        text_add(&text, "The file is a snapshot without keys, so it may be of another cluster.\n");
    if (has_old_keys) text_add(&text, RETIRED_KEYS "\n");
    if (job->successor.is_new_machine && job->successor.is_own_backup)
        text_add(&text,
                 job->successor.keeps_settings
                     ? "This master has lost files, and gets them from the backup. Its "
                       "configuration stays."
                     : "This master has lost files, and gets them from the backup. Files that were "
                       "deleted from its configuration since then come back, too.");
    else if (job->successor.is_new_machine)
        text_addf(&text, "This machine takes the place of %s, with its name and its key.",
                  job->ops->vars.node);
    else
        text_add(&text, "The present data stay beside the new ones.");
    return store_confirm(job->ops, text.at, why);
}

// ---- writing ------------------------------------------------------------------------------------
// An address that was given as a host name stays.
static err_t follow_address(const restore_job_t *job, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    const char *old_ip = job->content.machine.origin->node_ip;
    const char *folder = arena_printf(job->arena, "%s/machines", vars->config);
    known_machine_t own;
    err_t err = own_kubeconfig_follow(job->arena, vars, old_ip, why);
    if (!err && !own_address_is_local(old_ip))
        err = settings_follow_address(vars_settings(vars), old_ip, vars->node_ip, why);
    if (err || machine_files_read_one(job->arena, folder, vars->node, &own, NULL)) return err;
    if (streq(old_ip, vars->node_ip)) return ERR_OK;
    const char *mark = arena_printf(job->arena, "%s/" ANNOUNCEMENT_MARK, vars->data);
    const char *former = arena_printf(job->arena, "%s/" FORMER_MASTER_FILE, vars->data);
    err = fs_replace(mark, "", 0, 0644, why);
    if (!err) err = fs_replace(former, old_ip, strlen(old_ip), 0644, why);
    if (err || !streq(own.address, old_ip)) return err;
    return machine_files_move(folder, &own, vars->node_ip, why);
}

// The keys are read again: they may have changed since the question.
static err_t write_keys(const restore_job_t *job, key_occasion_t occasion, why_t *why) {
    key_folder_t keys;
    err_t err = read_keys(job, &keys, why);
    return err ? err : data_record_mend_keys(&job->ops->vars, &keys, occasion, why);
}

static void print_key_advice(const restore_job_t *job) {
    key_folder_t keys;
    if (read_keys(job, &keys, NULL)) return;
    const key_record_t record = key_folder_record(&keys);
    const char *advice = key_record_advise(job->arena, &record);
    if (advice) printf("\n%s\n", advice);
}

static err_t write_store(const restore_job_t *job, why_t *why) {
    const successor_t *s = &job->successor;
    offline_made_t made = {0};
    err_t err = s->is_in_place ? ERR_OK : offline_restore(&s->anew, job->path, &made, why);
    store_progress_end();
    if (!err) successor_keep_keys(s);
    free(made.kept);
    return err ? why_wrap(why, err,
                          "no store was replaced, and Troupe is stopped; remove the cause and type "
                          "the command again")
               : ERR_OK;
}

// The machine's own configuration may lack the recipients. It must make no plain backups then.
static err_t keep_encryption(const restore_job_t *job, why_t *why) {
    const topology_vars_t *vars = &job->ops->vars;
    backup_config_t config;
    if (!job->was_encrypted ||
        (!backup_config_read(job->arena, vars, &config, NULL) && config.recipients_file))
        return ERR_OK;
    const char *mark = arena_printf(job->arena, "%s/" BACKUP_ENCRYPTED_MARK, vars->data);
    const char *line =
        arena_printf(job->arena, "backupRecipients %s/" SETTINGS_FILE "\n", vars->config);
    puts("The cluster has encrypted its backups, but backupRecipients is not set here. Set it, or "
         "no further backup is made.");
    return fs_replace(mark, line, strlen(line), 0600, why);
}

static err_t write_machine(const restore_job_t *job, why_t *why) {
    const Store__SnapshotChunk *all = &job->content.machine;
    const topology_vars_t *vars = &job->ops->vars;
    const Store__SnapshotChunk wanted =
        job->successor.keeps_settings ? backup_files_without_settings(job->arena, all, vars) : *all;
    const Store__SnapshotChunk *files = &wanted;
    const char *held = arena_printf(job->arena, "%s/" BACKUP_HOLD_FILE, vars->data);
    err_t err = backup_files_restore(job->arena, files, vars, "pki/", why);
    // A trial may also begin with the configuration of the real master, or of an earlier trial.
    if (!err) err = fs_replace(held, "", 0, 0600, why);
    if (!err) err = lost_paths_mark(vars->data, why);
    if (!err) err = write_store(job, why);
    if (!err && !data_record_is_in_config(vars))
        err = backup_source_write(vars, job->content.header.made_ms, job->content.header.cluster_id,
                                  why);
    if (!err) err = backup_files_restore(job->arena, files, vars, "config/", why);
    if (!err) err = backup_files_restore(job->arena, files, vars, BACKUP_FLAGS_FILE, why);
    if (!err) err = backup_files_restore(job->arena, files, vars, BACKUP_DISK_FILE, why);
    if (!err) err = backup_files_restore(job->arena, files, vars, "/", why);
    if (!err) err = backup_files_restore(job->arena, files, vars, BACKUP_SHARED_FILE, why);
    if (!err) err = shared_settings_sync(vars, why);
    if (!err) err = backup_files_merge_keys(job->arena, all, job->topology, vars, why);
    if (!err) err = keep_encryption(job, why);
    if (!err) err = follow_address(job, why);
    return err ? err : last_start_save(&(last_start_t){job->topology, *vars}, why);
}

static void print_location_advice(arena_t *arena, const topology_vars_t *vars) {
    backup_config_t config;
    if (backup_hold_is_here(arena, vars, NULL) && !backup_config_read(arena, vars, &config, NULL) &&
        !(is_empty(config.location) && is_empty(config.hook)))
        puts("\nNo backup goes to backupLocation or backupHook yet. " BACKUP_HOLD_ADVICE);
}

// After a failure the timer of this master repeats it, and its file holds meanwhile.
static void suspend_policy(const restore_job_t *job) {
    constexpr int64_t CONNECT_MS = INT64_C(60) * 1000;
    CLEANUP(client_destroy) client_t *client = NULL;
    const topology_vars_t *vars = &job->ops->vars;
    backup_set_up_t set_up;
    why_t why;
    if (backup_hold_is_here(job->arena, vars, NULL) &&
        !backup_set_up_read(job->arena, vars, &set_up, &why) && set_up.env.location &&
        !admin_connect(vars, CONNECT_MS, &client, &why))
        (void)!policy_sync_store(job->arena, vars, client, &set_up, &why);
}

static err_t fetch_images(const location_t *l, catalog_choice_t choice, size_t *ret_added,
                          why_t *why) {
    const char *folder = node_images_settings(l->arena, l->vars).images_dir;
    const err_t err = backup_images_restore(l, choice, folder, ret_added, why);
    if (*ret_added)
        printf("Files of imported images that are back in %s: %zu\n", folder, *ret_added);
    return err ? why_wrap(why, err, "the imported images are NOT back") : ERR_OK;
}

// Without its images the cluster still serves the other applications.
static void try_images(const restore_job_t *job) {
    size_t added;
    why_t why;
    if (job->location && job->successor.is_new_machine &&
        fetch_images(job->location, job->choice, &added, &why))
        printf("%s\nRemove the cause, and type: sudo troupe restore --images%s\n", why.text,
               job->successor.choice);
}

static err_t restore(const restore_job_t *job, why_t *why) {
    const successor_t *s = &job->successor;
    const topology_vars_t *vars = &job->ops->vars;
    int lock = -1;
    err_t err = s->has_started ? successor_check_old_cluster(s, why) : check_others(job, why);
    bool goes_back = false;
    if (!err) err = check_keys(job, KEY_OCCASION_RESTORE, &goes_back, why);
    if (!err) err = check_secrets(job, why);
    if (!err) err = confirm(job, goes_back, why);
    if (!err && !s->is_new_machine)
        err = backup_files_merge_keys(job->arena, &job->content.machine, job->topology, vars, why);
    // A master that runs is not stopped for a start that would fail.
    if (!err && !s->is_new_machine && service_runs(vars))
        err = config_check_start(job->topology, vars, 0, why);
    if (!err) err = successor_prepare(s, &lock, why);
    if (!err) err = write_keys(job, KEY_OCCASION_RESTORE, why);
    if (!err) err = s->is_new_machine ? write_machine(job, why) : write_store(job, why);
    if (!err) try_images(job);
    close_fdp(&lock);
    if (!err) err = successor_start(s, job->topology, why);
    if (!err) suspend_policy(job);
    if (!err) print_key_advice(job);
    return err;
}

// Old manifests would set objects back and delete newer ones, so they get another folder.
static Store__SnapshotChunk with_manifests_aside(arena_t *arena, const Store__SnapshotChunk *backup,
                                                 bool *ret_has_any) {
    static const char folder[] = "config/" MANIFEST_FOLDER "/";
    Store__SnapshotChunk copy = *backup;
    copy.files = ARENA_ARRAY(arena, Store__SnapshotFile *, copy.n_files);
    for (size_t i = 0; i < copy.n_files; i++) {
        Store__SnapshotFile *file = copy.files[i] = ARENA_ARRAY(arena, Store__SnapshotFile, 1);
        *file = *backup->files[i];
        if (!has_prefix(file->name, folder)) continue;
        file->name =
            arena_printf(arena, "config/" OLD_MANIFESTS "/%s", file->name + strlen(folder));
        *ret_has_any = true;
    }
    return copy;
}

// A master that has lost its whole configuration folder needs more than its keys to start.
static err_t restore_lost_config(const restore_job_t *job, why_t *why) {
    const Store__SnapshotChunk *files = &job->content.machine;
    if (!has_lost_config(job)) return ERR_OK;
    bool has_manifests = false;
    const Store__SnapshotChunk renamed = with_manifests_aside(job->arena, files, &has_manifests);
    err_t err = backup_files_restore(job->arena, &renamed, &job->ops->vars, "config/", why);
    if (err) return err;
    puts("The missing files of the configuration are put back, as they were at the backup.\n"
         "If machines or users have come or gone since, replace this master: `sudo troupe token "
         "create --replace NAME` on another one.");
    if (has_manifests)
        printf("Its manifests are in %s/" OLD_MANIFESTS ", and are not applied. Bring them up to "
               "date, then rename the folder to " MANIFEST_FOLDER ".\n",
               job->ops->vars.config);
    return ERR_OK;
}

// A master that runs without its store may hold the last copy of the objects.
static const char *step_after_keys(const restore_job_t *job) {
    if (!service_runs(&job->ops->vars)) return "Start the master: sudo troupe up -d";
    return fs_is_missing(store_dir(job->arena, job->ops, NULL))
               ? "Its store is missing, too. Before you stop it, type `sudo troupe backup`, and "
                 "follow its message."
               : "Restart the master: sudo troupe down; sudo troupe up -d";
}

static err_t restore_keys(const restore_job_t *job, why_t *why) {
    const Store__SnapshotChunk *files = &job->content.machine;
    const topology_vars_t *vars = &job->ops->vars;
    if (!files->origin ||
        !data_record_has(vars, files->origin->node, job->content.header.cluster_id))
        return why_set(why, ERR_CONFLICT, "--keys needs a backup that this master has made");
    bool goes_back = false;
    err_t err = check_keys(job, KEY_OCCASION_RESTORE_KEYS, &goes_back, why);
    if (!err) err = backup_keys_check_machine(job->arena, files, vars, why);
    if (!err && goes_back)
        err =
            store_confirm(job->ops,
                          RETIRED_KEYS " A newer backup avoids that, and so does the line of "
                                       "`troupe token create --replace NAME` from another master.",
                          why);
    else if (!err && job->ops->dry_run)
        err = store_confirm(job->ops, "Missing and damaged keys would be put back.", why);
    if (!err) err = write_keys(job, KEY_OCCASION_RESTORE_KEYS, why);
    if (!err) err = backup_files_restore(job->arena, files, vars, "pki/", why);
    if (!err) err = backup_keys_restore_machine(job->arena, files, vars, why);
    if (!err) err = restore_lost_config(job, why);
    if (!err) err = backup_files_add_keys(job->arena, files, why);
    if (err) return err;
    printf("Missing and damaged keys are put back. Sound ones stay, unless the backup has newer "
           "ones.\n%s\n",
           step_after_keys(job));
    print_key_advice(job);
    return ERR_OK;
}

// ---- from the location --------------------------------------------------------------------------
static const char *choice_options(arena_t *arena, const restore_flags_t *flags) {
    return arena_printf(arena, "%s%s%s%s", flags->backup ? " --backup " : "",
                        or_empty(flags->backup), flags->before ? " --before " : "",
                        or_empty(flags->before));
}

static err_t read_order(arena_t *arena, restore_flags_t *flags, const char *path, why_t *why) {
    restore_order_t *order = &flags->order;
    bool is_partial = order->part || flags->only_volumes || flags->only_images;
    int64_t seconds = INT64_MAX / 1000 - 1;
    int32_t nanos;
    if (!path && !is_partial && !flags->location && !flags->backup)
        return why_set(why, ERR_USAGE, "name the file of a backup, --backup or --location");
    if (path && (is_partial || flags->location || flags->before || flags->backup))
        return why_set(
            why, ERR_USAGE,
            "--location, --volumes, --images, --only, --backup and --before take no FILE");
    if (flags->backup && !*flags->backup)
        return why_set(why, ERR_USAGE, "--backup: want a name of `troupe backup --list`");
    if (!order->part && (order->as || order->node || order->namespace_uid))
        return why_set(why, ERR_USAGE, "--as, --to and --namespace-uid need --only");
    if (!!order->part + flags->only_volumes + flags->only_images + flags->only_keys > 1)
        return why_set(why, ERR_USAGE, "choose one of --only, --volumes, --images and --keys");
    if (flags->before && rfc3339_parse(flags->before, strlen(flags->before), &seconds, &nanos))
        return why_set(why, ERR_USAGE, "--before: want a time such as 2026-12-24T18:00:00Z");
    order->choice = (catalog_choice_t){.backup = or_empty(flags->backup),
                                       .before_ms = seconds * 1000 + 999,
                                       .has_time = flags->before};
    order->has_location = flags->location;
    order->identity = flags->identity;
    order->ops = &flags->ops;
    order->repeat = arena_printf(arena, "%s%s%s", flags->location ? " --location " : "",
                                 or_empty(flags->location), choice_options(arena, flags));
    return ERR_OK;
}

static err_t restore_images(const location_t *l, const restore_flags_t *flags, why_t *why) {
    size_t added;
    if (flags->ops.dry_run)
        return store_confirm(&flags->ops, "The images that this master lacks would be fetched.",
                             why);
    const err_t err = fetch_images(l, flags->order.choice, &added, why);
    if (!err && !added) puts("The backup has no imported image that this master lacks.");
    return err;
}

static err_t restore_in_cluster(arena_t *arena, const restore_flags_t *flags, why_t *why) {
    location_t location;
    err_t err = location_find(arena, &flags->ops.vars, flags->location, &location, why);
    if (err) return err;
    if (flags->only_images) return restore_images(&location, flags, why);
    if (flags->order.part) return restore_only(&location, &flags->order, why);
    err = restore_missing(&location, &flags->order, why);
    if (err) return err;
    // The volumes are the last part of a restore from a location.
    successor_file_t file;
    if (successor_file_read(&flags->ops.vars, &file) && !file.is_start_pending)
        successor_file_remove(&flags->ops.vars);
    print_location_advice(arena, &flags->ops.vars);
    return ERR_OK;
}

static err_t fetch_backup(restore_job_t *job, const restore_flags_t *flags, int *ret_fd,
                          why_t *why) {
    location_t *location = ARENA_NEW(job->arena, location_t);
    restic_snapshots_t files;
    job->location = location;
    job->choice = flags->order.choice;
    err_t err = location_find(job->arena, &flags->ops.vars, flags->location, location, why);
    if (!err) err = location_files_list(location, job->choice, &files, &job->was_encrypted, why);
    if (!err) err = location_files_get(location, files.at->id, ret_fd, why);
    job->path = arena_printf(job->arena, "/proc/self/fd/%d", *ret_fd);
    return err;
}

err_t cmd_restore(int argc, char **argv, why_t *why) {
    restore_flags_t flags = {.ops.gap = OFFLINE_REVISION_GAP};
    CLEANUP(arena_done) arena_t arena = {0};
    restore_job_t job = {&arena, &flags.ops};
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, &job.path, 1, &len, why);
    if (err) return err;
    if (flags.ops.help)
        return cmd_help(
            "troupe restore FILE | --backup NAME | --location URL | --volumes | --images | --only "
            "NAMESPACE[/CLAIM] [OPTIONS]",
            "Brings the cluster back from a backup, and starts it. Type it on one of its "
            "masters, or on an\nempty machine. It says what will be lost and asks. "
            "After an interruption of a whole restore, type it\nagain.",
            options);
    const char *typed_node = flags.ops.vars.node;
    const bool has_file = job.path;
    CLEANUP(close_fdp) int fetched = -1, plain = -1;
    err = read_order(&arena, &flags, job.path, why);
    if (!err) err = admin_vars_complete(&arena, &flags.ops.vars, why);
    if (!err && (flags.order.part || flags.only_volumes || flags.only_images))
        return store_result(job.ops, restore_in_cluster(&arena, &flags, why), why);
    if (!err && !flags.ops.dry_run) err = detached_begin(flags.ops.vars.run, argc, argv, why);
    if (!err) err = data_choice_check(&flags.ops.vars, false, why);
    if (!err) err = data_record_check_disks(&flags.ops.vars, why);
    if (!err && !data_record_exists(&flags.ops.vars))
        err = data_record_check_places(&flags.ops.vars, why);
    if (!err && !has_file) err = fetch_backup(&job, &flags, &fetched, why);
    if (!err) err = open_backup(&job, flags.identity, &plain, why);
    if (err) return err;
    if (flags.only_keys) return store_result(job.ops, restore_keys(&job, why), why);
    if (data_place_check(&flags.ops.vars, why) || data_record_check_counts(&flags.ops.vars, why))
        return ERR_CONFLICT;
    job.successor = successor_load(&arena, job.ops, job.content.header.made_ms);
    job.successor.choice = choice_options(&arena, &flags);
    struct stat file;
    job.successor.backup_bytes = stat(job.path, &file) ? 0 : file.st_size;
    err = check_machine(&job, typed_node, why);
    if (!err) err = restore(&job, why);
    if (!err && has_file) print_location_advice(&arena, &flags.ops.vars);
    if (!err && has_file) successor_file_remove(&flags.ops.vars);
    if (!err && !has_file) err = detached_phase("restoring the volumes", why);
    if (!err && !has_file) err = restore_in_cluster(&arena, &flags, why);
    return store_result(job.ops, err, why);
}
