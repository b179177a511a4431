#include "actors/steps/volume/volume_history.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/volumes/folder_content.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/steps/volume/copy_history.h"
#include "actors/steps/volume/volume_changed.h"
#include "actors/steps/volume/volume_steps.h"
#include "runtime/base/fs.h"
#include "runtime/base/rng.h"
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <sys/xattr.h>
#include <unistd.h>

enum { ATTRIBUTE_MAX_BYTES = 64, MARK_MAX_BYTES = 1 << 20, ID_MIN_LEN = 8 };

static const char *root_of(arena_t *arena, const char *folder) {
    return arena_strndup(arena, folder, (size_t)(strrchr(folder, '/') - folder));
}

#define MARK_OF(arena, format, folder) \
    arena_printf(arena, format, root_of(arena, folder), strrchr(folder, '/') + 1)

static void remove_mark(const char *mark) {
    if (!unlink(mark)) fs_sync_parent(mark);
}

static err_t write_mark(const char *mark, const char *text, why_t *why) {
    return fs_replace(mark, text, strlen(text), 0600, why);
}

// ---- the attribute ------------------------------------------------------------------------------
// Returns 0 or an errno.
static int store(arena_t *arena, const char *files, copy_history_t history) {
    const char *text = copy_history_print(arena, history);
    CLEANUP(close_fdp) int fd = open(files, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return fd < 0 || fsetxattr(fd, FOLDER_HISTORY_ATTRIBUTE, text, strlen(text), 0) || fsync(fd)
               ? errno
               : 0;
}

// A built-in folder that a person has put there continues the history of its place. A tool may also
// have copied it without its attributes. A joined one may be what a pod has made after a loss.
static copy_history_t load(const node_step_t *step, size_t index, const char *files,
                           restic_snapshots_t all) {
    arena_t *arena = step->arena;
    const char *folder = volume_step_folder(step, index);
    char text[ATTRIBUTE_MAX_BYTES] = "";
    const bool has_own = getxattr(files, FOLDER_HISTORY_ATTRIBUTE, text, sizeof text - 1) > 0;
    if (step->request->volumes[index]->place) return copy_history_parse(text);
    const bool is_chosen = !fs_is_missing(MARK_OF(arena, VOLUME_CHOSEN, folder));
    if (has_own && !is_chosen) return copy_history_parse(text);
    // The volume has come to this node since its last copy.
    if (is_chosen && fs_is_missing(MARK_OF(arena, VOLUME_COPIED, folder)))
        return copy_history_with(copy_history_parse(text), copy_history_last(all));
    return copy_history_with(copy_history_parse(text),
                             (uint32_t)fs_number_after(MARK_OF(arena, VOLUME_COPIED, folder), ""));
}

static err_t store_number(arena_t *arena, const char *folder, uint32_t number, why_t *why) {
    return write_mark(MARK_OF(arena, VOLUME_COPIED, folder), arena_printf(arena, "%u\n", number),
                      why);
}

// ---- the mark of a fetch ------------------------------------------------------------------------
// It is from the cache, since the folder may be the mount of a dead server. 0: there is none.
static int64_t inode_of(const char *folder) {
    struct statx st;
    return statx(AT_FDCWD, folder, AT_STATX_DONT_SYNC, STATX_INO, &st) ? 0 : (int64_t)st.stx_ino;
}

static const char *ids_up_to(arena_t *arena, restic_snapshots_t all, int64_t wall_ms) {
    text_t ids = {.arena = arena};
    for (const restic_snapshot_t *s = all.at; s < all.at + all.len; s++)
        if (s->is_whole && s->wall_ms <= wall_ms) text_addf(&ids, " %s", s->id);
    return text_str(&ids);
}

// Other data may have taken the folder's name since. A replicated volume is also copied by its
// other node.
bool volume_history_is_fetched(arena_t *arena, const char *folder) {
    const int64_t inode = fs_number_after(MARK_OF(arena, VOLUME_FETCHED, folder), "inode ");
    return inode && inode_of(folder) == inode &&
           (volume_folders_is_plain(folder) ||
            fs_is_missing(arena_printf(arena, "%s/" VOLUME_REPLICA, folder)));
}

// Returns the copies that existed at the fetch, or NULL. Marks of earlier releases have only the
// time of the newest one.
static const char *ids_at_fetch(arena_t *arena, const char *folder, restic_snapshots_t all) {
    const char *mark = MARK_OF(arena, VOLUME_FETCHED, folder);
    text_t text = {.arena = arena};
    if (!volume_history_is_fetched(arena, folder)) return NULL;
    (void)fs_read(mark, MARK_MAX_BYTES, &text, NULL);
    const char *ids = strstr(text_str(&text), "\nids");
    return ids ? ids : ids_up_to(arena, all, fs_number_after(mark, "newest "));
}

void volume_history_begin(arena_t *arena, const char *files, restic_snapshots_t all) {
    (void)store(arena, files, copy_history_with((copy_history_t){0}, copy_history_last(all)));
}

void volume_history_forget(const char *files) {
    (void)removexattr(files, FOLDER_HISTORY_ATTRIBUTE);
}

err_t volume_history_mark_fetched(const node_step_t *step, const char *fetched,
                                  restic_snapshots_t all, why_t *why) {
    arena_t *arena = step->arena;
    const char *folder = volume_step_folder(step, 0);
    const char *text = arena_printf(arena, "inode %lld\nids%s\n", (long long)inode_of(fetched),
                                    ids_up_to(arena, all, INT64_MAX));
    remove_mark(MARK_OF(arena, VOLUME_OLDER, folder));
    err_t err =
        fs_make_dirs(arena_printf(arena, "%s/" VOLUME_RECORDS, root_of(arena, folder)), 0700, why);
    if (!err) err = store_number(arena, folder, copy_history_last(all), why);
    return err ? err : write_mark(MARK_OF(arena, VOLUME_FETCHED, folder), text, why);
}

// ---- the check ----------------------------------------------------------------------------------
static bool is_kept(const Steps__Volume *volume, const restic_snapshot_t *unknown) {
    return strlen(volume->replaced_copy) >= ID_MIN_LEN &&
           has_prefix(unknown->id, volume->replaced_copy);
}

// Either side may have the better data, so the first advice replaces nothing. An operation's status
// keeps only 400 bytes of the text.
err_t volume_history_check(const node_step_t *step, size_t index, const char *files,
                           restic_snapshots_t all, why_t *why) {
    arena_t *arena = step->arena;
    const Steps__Volume *volume = step->request->volumes[index];
    const char *folder = volume_step_folder(step, index);
    const char *mark = MARK_OF(arena, VOLUME_OLDER, folder);
    const restic_snapshot_t *unknown =
        copy_history_find_unknown(load(step, index, files, all), ids_at_fetch(arena, folder, all),
                                  all);
    if (!unknown || is_kept(volume, unknown)) {
        remove_mark(mark);
        return ERR_OK;
    }
    const char *text = arena_printf(
        arena,
        "a later copy is not from this folder. Compare them: `sudo troupe restore --only %s --as "
        "%s`. If the copy is better, omit --as; the folder goes to the trash. If the folder is: "
        "`troupectl annotate --overwrite pv "
        "%s " BACKUP_REPLACES_KEY "=%.8s`",
        volume->owner, volume->place ? "NODE:/PATH" : "NAME", volume->name, unknown->id);
    (void)!write_mark(mark, text, NULL);
    volume_changed_notify(&step->node);
    return why_set(why, ERR_CONFLICT, "%s", text);
}

// A volume that can no longer be written needs its copy most, so no error stops that.
const char *volume_history_advance(const node_step_t *step, size_t index, const char *files,
                                   restic_snapshots_t all) {
    arena_t *arena = step->arena;
    const char *folder = volume_step_folder(step, index);
    copy_history_t history = load(step, index, files, all);
    if (copy_history_find_unknown(history, NULL, all))
        history = copy_history_with(history, copy_history_last(all));
    history = copy_history_next(history, all, (uint32_t)rng_seed_from_kernel());
    const int code = store(arena, files, history);
    remove_mark(MARK_OF(arena, VOLUME_FETCHED, folder));
    if (code) {
        why_t why;
        (void)why_errno(
            &why, code,
            "a disk that is set back would not be noticed: set " FOLDER_HISTORY_ATTRIBUTE);
        node_step_warn("%s", why.text);
        return NULL;
    }
    remove_mark(MARK_OF(arena, VOLUME_CHOSEN, folder));
    (void)!store_number(arena, folder, history.made, NULL);
    return copy_history_tag(arena, history);
}
