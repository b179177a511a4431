#include "actors/machine/record/outer_record.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/format/shell_word.h"
#include <errno.h>
#include <unistd.h>

#define GIVEN_UP "# Written by troupe accept loss: no start founds a cluster here before a reset.\n"

enum { CONFIG_FOLDER, DATA_FOLDER, FOLDERS };

static const char *folder_of(const record_files_t *r, int which) {
    return which == CONFIG_FOLDER ? record_plain_path(r->arena, r->vars->config) : r->data;
}

static const char *file_of(const record_files_t *r, int which) {
    const char *folder = folder_of(r, which);
    return arena_printf(r->arena, "/etc/troupe-%08x.disks",
                        (unsigned)hash_fnv64a(folder, strlen(folder)));
}

static needed_disks_t load(const record_files_t *r, int which) {
    return needed_disks_parse(r->arena, record_read_text(r->arena, file_of(r, which)));
}

static err_t save(const record_files_t *r, int which, needed_disks_t disks, why_t *why) {
    const char *file = file_of(r, which);
    text_t text = {.arena = r->arena};
    needed_disks_print(disks, &text);
    if (!disks.len)
        return fs_is_missing(file) || !unlink(file) ? ERR_OK
                                                    : why_errno(why, errno, "remove %s", file);
    if (streq(record_read_text(r->arena, file), text.at)) return ERR_OK;
    return fs_replace(file, text.at, text.len, 0644, why);
}

static bool is_same_mount(const record_files_t *r, const needed_disk_t *disk) {
    return streq(needed_disks_identity(r->arena, disk->point), disk->identity);
}

static bool is_unmounted(needed_disk_t disk) {
    return needed_disks_find_missing((needed_disks_t){.at = &disk, .len = 1});
}

void outer_record_write(const record_files_t *r) {
    needed_disks_t disks = {0};
    for (int which = 0; which < FOLDERS; which++)
        needed_disks_note(r->arena, folder_of(r, which), (needed_disks_t){0}, &disks);
    for (size_t i = 0; i < disks.len; i++)
        disks.at[i].identity = needed_disks_identity(r->arena, disks.at[i].point);
    for (int which = 0; which < FOLDERS; which++) (void)!save(r, which, disks, NULL);
}

// A record may have been copied to a new disk, or may be of a later data folder. But it may also be
// an outdated copy below a mount point.
static bool is_awaited(const record_files_t *r, const needed_disk_t *disk) {
    const bool is_in_use =
        streq(disk->folder, folder_of(r, CONFIG_FOLDER)) || streq(disk->folder, r->data);
    return !is_same_mount(r, disk) && (!r->exists || (is_in_use && is_unmounted(*disk)));
}

const needed_disk_t *outer_record_find_missing(const record_files_t *r) {
    for (int which = 0; which < FOLDERS; which++) {
        const needed_disks_t disks = load(r, which);
        for (size_t i = 0; i < disks.len; i++)
            if (is_awaited(r, &disks.at[i])) return &disks.at[i];
    }
    return NULL;
}

err_t outer_record_check(const record_files_t *r, why_t *why) {
    const needed_disk_t *disk = outer_record_find_missing(r);
    if (!disk) return ERR_OK;
    const char *state =
        is_unmounted(*disk)
            ? ", which is not mounted. Mount it"
            : ". Another disk or folder is there, and the right one is not mounted. "
              "Mount it, and repeat its bind mounts";
    return why_set(
        why, ERR_NOT_FOUND,
        "%s was on a disk at %s%s. If it is lost, correct /etc/fstab, and use the files "
        "that are there now, which may be outdated or missing: sudo troupe accept loss %s",
        disk->folder, disk->point, state, shell_word(r->arena, disk->point));
}

err_t outer_record_give_up(const record_files_t *r, const char *point, why_t *why) {
    err_t result = ERR_NOT_FOUND;
    for (int which = 0; which < FOLDERS; which++) {
        const needed_disks_t disks = load(r, which);
        needed_disks_t kept = {.at = disks.at};
        for (size_t i = 0; i < disks.len; i++)
            if (!streq(disks.at[i].point, point) || !is_awaited(r, &disks.at[i]))
                kept.at[kept.len++] = disks.at[i];
        if (kept.len == disks.len) continue;
        result = kept.len ? save(r, which, kept, why)
                          : fs_replace(file_of(r, which), GIVEN_UP, strlen(GIVEN_UP), 0644, why);
        if (result) return result;
    }
    return result;
}

bool outer_record_is_given_up(const record_files_t *r) {
    return !r->exists && streq(record_read_text(r->arena, file_of(r, DATA_FOLDER)), GIVEN_UP);
}

err_t outer_record_remove(const record_files_t *r, why_t *why) {
    err_t err = ERR_OK;
    for (int which = 0; !err && which < FOLDERS; which++)
        err = save(r, which, (needed_disks_t){0}, why);
    return err;
}
