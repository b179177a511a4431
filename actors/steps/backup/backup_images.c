#include "actors/steps/backup/backup_images.h"
#include "actors/kubelet/images/image_marks.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/steps/backup/location_catalog.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>

// Sets *ret_id only if the backup had images. The catalog may lack the entry of the last backup.
static err_t choose_copy(const location_t *l, catalog_choice_t choice, restic_t *ret_restic,
                         const char **ret_id, why_t *why) {
    location_catalog_t c = {.location = l};
    const Catalog__Copy **backups, *copy = nullptr;
    err_t err = location_catalog_open_for(&c, choice, why);
    if (!err) err = catalog_choice_backups(l->arena, c.at, choice, &backups, why);
    if (err) return err;
    location_catalog_read_files(&c);
    Catalog__Repository *r = catalog_repository(c.at, CATALOG_VOLUMES HOST_DATA_IMAGES);
    if (!r || (catalog_knows_volumes(*backups) &&
               !catalog_entry(r, catalog_backup_name(l->arena, (*backups)->label))))
        return ERR_OK;
    err = location_catalog_survey(&c, r, 0, nullptr, why);
    if (!err && *r->failure) err = why_set(why, ERR_IO, "%s", r->failure);
    if (!err) err = catalog_choice_copy(l->arena, c.at, r, "", choice, &copy, why);
    if (err) return err;
    if (!copy) return why_set(why, ERR_NOT_FOUND, "%s has no copy of them", l->name);
    *ret_id = copy->id;
    return location_catalog_restic(&c, r, ret_restic, why);
}

// An archive may still have an image that was removed. Other hidden files are unfinished copies.
static int is_wanted(const struct dirent *entry) {
    return entry->d_name[0] != '.' || streq(entry->d_name, IMAGE_REMOVALS_FILE);
}

static err_t move_missing(arena_t *arena, const char *from, const char *to, size_t *added,
                          why_t *why) {
    struct dirent **entries = nullptr;
    const int len = scandir(from, &entries, is_wanted, nullptr);
    err_t err = len < 0 ? why_errno(why, errno, "read %s", from) : ERR_OK;
    for (int i = 0; i < len; i++) {
        const char *name = entries[i]->d_name, *path = arena_printf(arena, "%s/%s", to, name);
        if (!err && fs_is_missing(path)) {
            if (rename(arena_printf(arena, "%s/%s", from, name), path))
                err = why_errno(why, errno, "%s", path);
            *added += !err;
        }
        free(entries[i]);
    }
    free(entries);
    return err;
}

err_t backup_images_restore(const location_t *l, catalog_choice_t choice, const char *images_dir,
                            size_t *ret_added, why_t *why) {
    const char *hidden = arena_printf(l->arena, "%s/.from-backup", images_dir), *id = nullptr;
    restic_t restic;
    *ret_added = 0;
    err_t err = choose_copy(l, choice, &restic, &id, why);
    if (err || !id) return err;
    restic.writes_files = true;
    restic.subject = "the imported images";
    err = tree_remove(hidden, TREE_MOUNTS_STAY, why);
    if (!err) err = fs_make_dirs(hidden, 0700, why);
    if (!err)
        err = restic_run(&restic,
                         RESTIC_WORDS("restore", arena_printf(l->arena, "%s:data", id), "--no-lock",
                                      "--verify", "--exclude-xattr=security.selinux", "--target",
                                      hidden),
                         nullptr, why);
    if (!err) err = fs_sync_disk(hidden, why);
    if (!err) err = move_missing(l->arena, hidden, images_dir, ret_added, why);
    (void)!tree_remove(hidden, TREE_MOUNTS_STAY, nullptr);
    return err ? err : fs_sync_disk(images_dir, why);
}
