#include "actors/kubelet/volumes/volume_trash.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "runtime/base/clock.h"
#include "runtime/base/log.h"
#include "runtime/base/map.h"
#include "runtime/io/tree_remove.h"
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#define GIVEN_UP ".removed-"

enum {
    SAVE_AGE_MS = 10 * 60 * 1000, // a reboot loses at most so much of the age
    RETRY_MS = 60 * 1000,
    IN_USE_POLL_MS = 10 * 1000,
    MEASURE_SLICE_US = 1000,
};

static void unmount_below(const char *path, pid_t mounts_of) {
    mounts_remove(mounts_of, path);
    if (mounts_of) mounts_remove(0, path);
}

static volume_record_t with_age(const volume_folders_t *all, volume_record_t record,
                                int64_t age_ms) {
    record.state = VOLUME_STATE_DELETED;
    record.age_ms = age_ms;
    record.uptime_ms = all->now.uptime_ms;
    record.boot_id = all->now.boot_id;
    return record;
}

err_t volume_trash_put(volume_folders_t *all, volume_folder_t *folder, pid_t mounts_of,
                       why_t *why) {
    volume_folder_t to = {.name = volume_folders_free_name(all, folder->name, true),
                          .is_in_trash = true,
                          .record = with_age(all, folder->record, 0)};
    to.record.is_in_use = volume_user(volume_folder_path(all, folder));
    err_t err = volume_folder_move(all, folder, &to, why);
    if (!err) unmount_below(volume_folder_path(all, folder), mounts_of);
    return err;
}

// ---- giving up ----------------------------------------------------------------------------------
static bool can_give_up(volume_folders_t *all, const volume_folder_t *folder) {
    return folder->is_in_trash && !folder->is_awaited &&
           !volume_user(volume_folder_path(all, folder));
}

static bool give_up(volume_folders_t *all, volume_folder_t *folder, pid_t mounts_of,
                    const char *cause) {
    const char *path = volume_folder_path(all, folder);
    const char *hidden = arena_printf(&all->arena, "%s/" VOLUME_TRASH "/" GIVEN_UP "%llx",
                                      all->root, (unsigned long long)clock_wall_us());
    why_t why;
    unmount_below(path, mounts_of);
    // A full disk may have no room for a new name.
    if (rename(path, hidden) && tree_remove(path, TREE_MOUNTS_DETACH, &why)) {
        log_warn("host", "%s", why.text);
        return false;
    }
    log_info("host", "volume %s of claim %s is deleted from the trash: %s", folder->name,
             volume_record_claim(&all->arena, &folder->record), cause);
    volume_folder_forget(all, folder);
    return true;
}

bool volume_trash_give_up(volume_folders_t *all, volume_folder_t *folder) {
    return can_give_up(all, folder) && give_up(all, folder, 0, "an administrator has erased it");
}

// Returns the time until this is due again.
static int64_t save_age(volume_folders_t *all, volume_folder_t *folder, int64_t age_ms) {
    const volume_record_t *old = &folder->record;
    bool is_counting =
        old->state == VOLUME_STATE_DELETED && streq(or_empty(old->boot_id), all->now.boot_id);
    if (is_counting && age_ms - old->age_ms < SAVE_AGE_MS)
        return SAVE_AGE_MS - (age_ms - old->age_ms);
    const volume_record_t next = with_age(all, *old, age_ms);
    why_t why;
    if (volume_folder_write(all, folder, &next, &why)) log_debug("host", "%s", why.text);
    return SAVE_AGE_MS;
}

// The time in the trash begins when the last user has gone. The search for one reads all of /proc,
// so it is made only for data that were in use, or that are due.
static void follow_use(volume_folders_t *all, volume_folder_t *folder) {
    volume_record_t next = with_age(all, folder->record, 0);
    next.is_in_use = !can_give_up(all, folder);
    why_t why;
    if (next.is_in_use != folder->record.is_in_use && volume_folder_write(all, folder, &next, &why))
        log_debug("host", "%s", why.text);
}

// Returns the time until this is due again; 0: never.
static int64_t expire(volume_folders_t *all, volume_folder_t *folder, int64_t keep_ms,
                      pid_t mounts_of) {
    if (folder->is_awaited) return 0;
    if (folder->record.is_in_use || volume_record_age_ms(&folder->record, all->now) >= keep_ms)
        follow_use(all, folder);
    if (folder->record.is_in_use) return IN_USE_POLL_MS;
    const int64_t age_ms = volume_record_age_ms(&folder->record, all->now);
    if (age_ms >= keep_ms && give_up(all, folder, mounts_of, "volumeTrashPeriod has passed"))
        return 0;
    const int64_t due_ms = age_ms < keep_ms ? keep_ms - age_ms : RETRY_MS;
    const int64_t save_ms = save_age(all, folder, age_ms);
    return save_ms < due_ms ? save_ms : due_ms;
}

int64_t volume_trash_expire(volume_folders_t *all, int64_t keep_ms, pid_t mounts_of) {
    int64_t next_ms = 0;
    for (size_t i = 0; i < all->len; i++) {
        const int64_t due_ms =
            all->at[i].is_in_trash ? expire(all, &all->at[i], keep_ms, mounts_of) : 0;
        if (due_ms && (!next_ms || due_ms < next_ms)) next_ms = due_ms;
    }
    return next_ms;
}

static bool is_folder(const char *path) {
    struct stat st;
    return lstat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

static volume_worth_t measure(volume_folders_t *all, const volume_folder_t *folder) {
    const char *path = volume_folder_path(all, folder);
    if (!is_folder(path)) return (volume_worth_t){0};
    disk_use_t use = {0};
    disk_use_begin(&use, path);
    while (disk_use_step(&use, MEASURE_SLICE_US)) {}
    const volume_worth_t found = {.bytes = use.bytes, .files = use.files};
    disk_use_done(&use);
    return found;
}

// `troupe volume restore` has promised their time to the data that it replaced.
static bool can_go_early(volume_folders_t *all, const volume_folder_t *folder) {
    bool was_replaced = !is_empty(folder->record.claim) && is_empty(folder->record.claim_uid);
    return (!was_replaced || folder->record.is_spare) && can_give_up(all, folder);
}

// ---- deleting -----------------------------------------------------------------------------------
// Returns true if time ran out.
static bool delete_tree(const char *path, int64_t deadline_ms) {
    bool has_more = is_folder(path);
    tree_removal_t *removal = has_more ? tree_removal_new(path, TREE_MOUNTS_DETACH) : NULL;
    while (has_more && clock_monotonic_ms() < deadline_ms) has_more = tree_removal_step(removal);
    if (removal) tree_removal_destroy(&removal);
    why_t why;
    if (!has_more && tree_remove(path, TREE_MOUNTS_DETACH, &why)) log_warn("host", "%s", why.text);
    return has_more;
}

// Returns the path of a backup's local copy, which the caller frees, or NULL.
static char *find_local_copy(const char *root) {
    CLEANUP(free_charp) char *copies = str_printf("%s/.copies", root);
    DIR *dir = opendir(copies);
    char *path = NULL;
    for (const struct dirent *entry; dir && !path && (entry = readdir(dir));)
        if (has_prefix(entry->d_name, VOLUME_LOCAL_COPY))
            path = str_printf("%s/%s", copies, entry->d_name);
    if (dir) closedir(dir);
    return path;
}

// Deletes the copy of a backup that was killed. Returns true if time ran out.
static bool delete_local_copy(const char *root, int64_t deadline_ms) {
    CLEANUP(free_charp) char *path = find_local_copy(root);
    CLEANUP(close_fdp) int fd = path ? open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC) : -1;
    return fd >= 0 && !flock(fd, LOCK_EX | LOCK_NB) && delete_tree(path, deadline_ms);
}

bool volume_trash_delete(const char *root, int64_t budget_ms) {
    int64_t deadline_ms = clock_monotonic_ms() + budget_ms;
    if (delete_local_copy(root, deadline_ms)) return true;
    char *trash CLEANUP(free_charp) = str_printf("%s/" VOLUME_TRASH, root);
    DIR *dir = opendir(trash);
    if (!dir) return false;
    bool has_more = false, has_deleted = false;
    for (const struct dirent *entry; !has_more && (entry = readdir(dir));) {
        if (!has_prefix(entry->d_name, GIVEN_UP)) continue;
        char *path CLEANUP(free_charp) = str_printf("%s/%s", trash, entry->d_name);
        has_more = delete_tree(path, deadline_ms);
        has_deleted = true;
    }
    if (has_deleted && !has_more) (void)fsync(dirfd(dir)); // btrfs frees blocks at a commit
    closedir(dir);
    return has_more;
}

// ---- giving way ---------------------------------------------------------------------------------
typedef struct {
    volume_folder_t *folder; // NULL: it is given up
    int64_t size, age_ms;
    int64_t *namespace_size; // the sum over the candidates in its namespace
} trash_candidate_t;

typedef struct {
    trash_candidate_t *at;
    size_t len;
    int64_t size; // of all
} trash_candidates_t;

// Returns the folders that may go early, and are larger than `worth`. Sizes are in files or bytes.
static trash_candidates_t find_candidates(volume_folders_t *all, bool counts_files, int64_t worth) {
    trash_candidates_t found = {.at = ARENA_ARRAY(&all->arena, trash_candidate_t, all->len + 1)};
    CLEANUP(map_done) map_t by_namespace = {0};
    for (volume_folder_t *folder = all->at; folder < all->at + all->len; folder++) {
        if (!can_go_early(all, folder)) continue;
        const volume_worth_t has = measure(all, folder);
        const int64_t size = counts_files ? has.files : has.bytes;
        if (size <= worth) continue;
        const char *ns = or_empty(folder->record.namespace_);
        int64_t *sum = map_get(&by_namespace, ns);
        if (!sum) map_put(&by_namespace, ns, sum = ARENA_NEW(&all->arena, int64_t));
        *sum += size;
        found.size += size;
        found.at[found.len++] =
            (trash_candidate_t){.folder = folder,
                                .size = size,
                                .age_ms = volume_record_age_ms(&folder->record, all->now),
                                .namespace_size = sum};
    }
    return found;
}

static trash_candidate_t *next_to_go(trash_candidates_t all) {
    trash_candidate_t *found = NULL;
    for (trash_candidate_t *c = all.at; c < all.at + all.len; c++)
        if (c->folder &&
            (!found || *c->namespace_size > *found->namespace_size ||
             (*c->namespace_size == *found->namespace_size && c->age_ms > found->age_ms)))
            found = c;
    return found;
}

static volume_folder_t *choose_for_shortage(trash_candidates_t all, int64_t kept, int64_t age_ms) {
    for (size_t i = 0; i < all.len; i++)
        if (all.at[i].age_ms < age_ms) return all.at[i].folder;
    return all.size > kept ? next_to_go(all)->folder : NULL;
}

bool volume_trash_give_way(volume_folders_t *all, volume_shortage_t shortage, pid_t mounts_of) {
    volume_folder_t *folder = NULL;
    if (shortage.worth.bytes < INT64_MAX)
        folder = choose_for_shortage(find_candidates(all, false, shortage.worth.bytes),
                                     shortage.kept.bytes, shortage.age_ms);
    if (!folder && shortage.worth.files < INT64_MAX)
        folder = choose_for_shortage(find_candidates(all, true, shortage.worth.files),
                                     shortage.kept.files, shortage.age_ms);
    return folder && give_up(all, folder, mounts_of, "the disk is nearly full");
}

static trash_candidates_t keep_namespace(trash_candidates_t all, const char *ns) {
    trash_candidates_t own = {.at = all.at};
    for (size_t i = 0; i < all.len; i++) {
        if (!streq(or_empty(all.at[i].folder->record.namespace_), ns)) continue;
        own.size += all.at[i].size;
        own.at[own.len++] = all.at[i];
    }
    return own;
}

void volume_trash_make_room(volume_folders_t *all, const char *ns, int64_t bytes, pid_t mounts_of) {
    const trash_candidates_t candidates = keep_namespace(find_candidates(all, false, 0), ns);
    CLEANUP(free_charp) char *local_copy = find_local_copy(all->root);
    if (candidates.size < bytes || local_copy) return;
    for (trash_candidate_t *c; bytes > 0 && (c = next_to_go(candidates));) {
        bytes -= c->size;
        *c->namespace_size -= c->size;
        if (!give_up(all, x_steal(&c->folder), mounts_of, "a new sized volume needs the room"))
            break;
    }
    (void)volume_trash_delete(all->root, INT32_MAX);
}
