#include "actors/steps/backup/location_files.h"
#include "actors/machine/backup/backup_folder.h"
#include "actors/shared/operations/node_step.h"
#include "actors/shared/status/covered_volumes.h"
#include "actors/steps/backup/backup_writer.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/format/rfc3339.h"
#include "runtime/io/path_probe.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/mman.h>

#define FILE_NAME "troupe.backup"

enum { TRY_MS = 30 * 1000 };

// The UID of kube-system outlasts restores and rotations.
static err_t ask_cluster_uid(const location_t *l, const char **ret_uid, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    void *system;
    err_t err = admin_connect(l->vars, 0, &client, why);
    if (!err) err = admin_get(client, l->arena, &namespace_kind, "", "kube-system", &system, why);
    if (!err) *ret_uid = object_meta_read(system)->uid;
    return err;
}

// A master that is new, or was restored, has no mark. But catalogs and volumes go only to a
// location that has the cluster's repository. A folder counts only if it is known to be a share.
static err_t ask_cluster(const location_t *l, const char *place, bool *ret_is_used, why_t *why) {
    CLEANUP(client_destroy) client_t *client = NULL;
    admin_list_t volumes = {0};
    backup_summary_t summary;
    err_t err = location_catalog_ask_summary(l, &summary, why);
    *ret_is_used = summary.number && location_is_shared(l);
    if (!err) err = admin_connect(l->vars, 0, &client, why);
    if (!err) err = admin_list(client, l->arena, &persistentvolume_kind, NULL, "", &volumes, why);
    for (size_t i = 0; !err && i < volumes.len; i++)
        *ret_is_used |= volume_coverage_is_in((const Core__PersistentVolume *)volumes.at[i], place);
    return err;
}

static const char *mark_of(const location_t *l) {
    return arena_printf(l->arena, "%s/" BACKUP_LOCATION_USED, l->vars->data);
}

// Sets `has_had_copies` of `restic`.
static err_t read_history(const location_t *l, restic_t *restic, bool *ret_is_marked, why_t *why) {
    const char *mark = mark_of(l);
    const char *place = volume_coverage_place(l->arena, l->url);
    char marked[NAME_MAX];
    err_t err = fs_read_start(mark, marked, sizeof marked) || errno == ENOENT
                    ? ERR_OK
                    : why_errno(why, errno, "%s", mark);
    *ret_is_marked = restic->has_had_copies = streq(marked, place);
    return err || *ret_is_marked ? err : ask_cluster(l, place, &restic->has_had_copies, why);
}

// A full data disk must not stop the backup, so the mark may stay unwritten.
static err_t open_repository(const location_t *l, bool accepts_loss, restic_t *restic,
                             restic_snapshots_t *ret, why_t *why) {
    const char *place = volume_coverage_place(l->arena, l->url);
    bool is_marked;
    err_t err = read_history(l, restic, &is_marked, why);
    restic->has_had_copies &= !accepts_loss;
    if (!err) err = restic_snapshots_open(restic, ret, why);
    if (!err && !is_marked) (void)!fs_replace(mark_of(l), place, strlen(place), 0600, NULL);
    return err;
}

err_t location_files_try(const location_t *l, why_t *why) {
    restic_t restic;
    restic_snapshots_t all;
    bool is_marked, is_new;
    err_t err = *l->url == '/' ? path_probe(l->url, why) : ERR_OK;
    if (!err) err = location_cluster(l, &restic, why);
    if (!err) err = read_history(l, &restic, &is_marked, why);
    if (err) return err;
    restic.subject = NULL;
    restic.has_no_terminal = true;
    restic.deadline_ms = clock_monotonic_ms() + TRY_MS;
    err = restic_snapshots_try(&restic, &all, &is_new, why);
    return err || !l->mistake ? err : why_set(why, ERR_INVALID, "%s", l->mistake);
}

bool location_files_are_missing(const location_t *l) {
    restic_t restic;
    restic_snapshots_t all;
    bool is_new;
    why_t why;
    if (location_cluster(l, &restic, &why)) return false;
    restic.has_no_terminal = true;
    restic.deadline_ms = clock_monotonic_ms() + TRY_MS;
    return !restic_snapshots_try(&restic, &all, &is_new, &why) && is_new;
}

static err_t check_encryption(restic_snapshots_t all, const char *path, why_t *why) {
    const restic_snapshot_t *last = restic_snapshots_find(all, "", INT64_MAX);
    if (!last || !has_suffix(last->label, ".age") || has_suffix(path, ".age")) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the last backup there is encrypted, and this master has no backupRecipients. "
                   "Give them to all masters, or end the encryption by an empty value: sudo troupe "
                   "backup --set-up --backup-recipients=KEY");
}

// The label of a snapshot is "CLUSTER/FILE".
err_t location_files_put(const location_t *l, const char *path, location_put_t how, why_t *why) {
    restic_t restic;
    restic_snapshots_t all = {0};
    const char *uid = "", *id;
    err_t err = location_cluster(l, &restic, why);
    if (!err) err = ask_cluster_uid(l, &uid, why);
    if (!err) err = open_repository(l, how.accepts_loss, &restic, &all, why);
    if (!err && how.keeps_encryption) err = check_encryption(all, path, why);
    if (err) return err;
    if (l->mistake) node_step_warn("%s", l->mistake);
    const char *label = arena_printf(l->arena, "%s%s", uid, strrchr(path, '/'));
    for (size_t i = 0; i < all.len; i++)
        if (!has_prefix(all.at[i].label, uid))
            return why_set(why, ERR_CONFLICT,
                           "%s has the backups of another cluster. Restore that one, or choose "
                           "another backupLocation",
                           l->name);
    // A clone that backs up in the same second has the same label.
    store_history_t own;
    err = store_history_read(l->arena, l->vars, &own, why);
    if (err) return err;
    const bool is_taken = backup_writer_is_other(all, &own);
    if (is_taken && !how.accepts_loss) return backup_writer_refuse(l->name, why);
    for (size_t i = 0; !is_taken && i < all.len; i++)
        if (all.at[i].is_whole && streq(all.at[i].label, label)) return ERR_OK;
    const char *history = backup_writer_next_tag(l->arena, all, &own);
    CLEANUP(close_fdp) int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) return why_errno(why, errno, "%s", path);
    restic_t reading = restic;
    reading.input_fd = file;
    err = restic_snapshots_add(&reading, l->vars->node,
                               RESTIC_WORDS("--stdin", "--stdin-filename", FILE_NAME, "--tag",
                                            history, "--tag", label),
                               &id, why);
    return err ? err : restic_snapshots_finish(&restic, id, why);
}

err_t location_files_list(const location_t *l, catalog_choice_t choice, restic_snapshots_t *ret,
                          bool *ret_encrypts, why_t *why) {
    location_catalog_t c = {.location = l};
    const Catalog__Copy **found;
    err_t err = location_catalog_open_for(&c, choice, why);
    if (!err && catalog_choice_is_newest(choice)) err = restic_snapshots_check_read(c.files, why);
    if (err) return err;
    err = catalog_choice_backups(l->arena, c.at, choice, &found, why);
    if (err) return why_wrap(why, err, "%s", l->name);
    if (ret_encrypts) *ret_encrypts = catalog_encrypts(c.at);
    *ret = (restic_snapshots_t){.at = c.files.at};
    for (; *found; found++)
        ret->at[ret->len++] = (restic_snapshot_t){.id = (*found)->id,
                                                  .label = (*found)->label,
                                                  .wall_ms = (*found)->time_ms,
                                                  .is_whole = true};
    return ERR_OK;
}

err_t location_files_get(const location_t *l, const char *id, int *ret_fd, why_t *why) {
    restic_t restic;
    err_t err = location_cluster(l, &restic, why);
    if (err) return err;
    *ret_fd = restic.output_fd = memfd_create(FILE_NAME, 0); // age reads it by its path
    if (*ret_fd < 0) return why_errno(why, errno, "make a file in memory");
    return restic_run(&restic, RESTIC_WORDS("dump", "--no-lock", id, FILE_NAME), NULL, why);
}
