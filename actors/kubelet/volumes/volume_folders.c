#include "actors/kubelet/volumes/volume_folders.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { RECORD_MAX_BYTES = 16 << 10, BOOT_ID_BYTES = 37 };

static const char *parent_of(volume_folders_t *all, bool in_trash) {
    return in_trash ? arena_printf(&all->arena, "%s/" VOLUME_TRASH, all->root) : all->root;
}

static const char *records_of(volume_folders_t *all, bool in_trash) {
    return arena_printf(&all->arena, "%s/" VOLUME_RECORDS, parent_of(all, in_trash));
}

static const char *record_path(volume_folders_t *all, const volume_folder_t *folder) {
    return arena_printf(&all->arena, "%s/%s", records_of(all, folder->is_in_trash), folder->name);
}

const char *volume_folder_path(volume_folders_t *all, const volume_folder_t *folder) {
    return arena_printf(&all->arena, "%s/%s", parent_of(all, folder->is_in_trash), folder->name);
}

// ---- listing ------------------------------------------------------------------------------------
static int is_volume(const struct dirent *entry) {
    return entry->d_name[0] != '.' && entry->d_type != DT_REG &&
           !streq(entry->d_name, "lost+found");
}

static err_t add_folders(volume_folders_t *all, bool in_trash, why_t *why) {
    struct dirent **entries = NULL;
    const char *parent = parent_of(all, in_trash);
    int len = scandir(parent, &entries, is_volume, alphasort);
    if (len < 0) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "read %s", parent);
    volume_folder_t *at = ARENA_ARRAY(&all->arena, volume_folder_t, all->len + (size_t)len + 1);
    for (size_t i = 0; i < all->len; i++) at[i] = all->at[i];
    all->at = at;
    for (int i = 0; i < len; i++) {
        volume_folder_t *folder = &at[all->len++];
        text_t text = {.arena = &all->arena};
        *folder = (volume_folder_t){.name = arena_strdup(&all->arena, entries[i]->d_name),
                                    .is_in_trash = in_trash};
        if (!fs_read(record_path(all, folder), RECORD_MAX_BYTES, &text, NULL))
            folder->record = volume_record_parse(&all->arena, text_str(&text));
        free(entries[i]);
    }
    free(entries);
    return ERR_OK;
}

err_t volume_folders_check_disk(const char *root, why_t *why) {
    CLEANUP(arena_done) arena_t scratch = {0};
    arena_t *arena = &scratch;
    text_t record = {.arena = arena};
    const char *name = strrchr(root, '/');
    const char *path = arena_printf(arena, "%.*s/" NEEDED_DISKS_RECORD, (int)(name - root), root);
    if (fs_read(path, SIZE_MAX, &record, NULL)) return ERR_OK;
    const needed_disks_t disks = needed_disks_parse(arena, text_str(&record));
    return needed_disks_check(disks, name, false, why) ? ERR_IO : ERR_OK;
}

err_t volume_folders_check_own_disk(const char *path, why_t *why) {
    const char *slash = strrchr(path, '/');
    CLEANUP(free_charp) char *root = str_dup_n(path, (size_t)(slash - path));
    CLEANUP(free_charp) char *mark = str_printf(VOLUME_DISK, root, slash + 1);
    bool is_plain = disk_use_is_shared(root, path) && access(mark, F_OK);
    return is_plain ? ERR_OK : needed_disks_guard(path, mark, why);
}

err_t volume_folders_check_replaced(const char *folder, bool is_sized, why_t *why) {
    const char *slash = strrchr(folder, '/');
    CLEANUP(free_charp) char *root = str_dup_n(folder, (size_t)(slash - folder));
    CLEANUP(free_charp) char *mark = str_printf(VOLUME_INODE, root, slash + 1);
    CLEANUP(free_charp)
    char *path = str_printf("%s%s", folder, is_sized ? "/" SIZED_VOLUME_MOUNT "/data" : "");
    const ino_t was = (ino_t)fs_number_after(mark, "");
    struct statx st; // from the cache, since the folder may be the mount of a dead server
    if (statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_INO, &st) || st.stx_ino == was)
        return ERR_OK;
    const pid_t user = was ? volume_user_of_inode(path, was) : 0;
    if (user)
        return why_set(why, ERR_CONFLICT,
                       "%s was replaced, and process %d of a pod still writes to the earlier "
                       "folder. Copy the newer data out of the pod, and then start it anew",
                       path, user);
    CLEANUP(free_charp) char *text = str_printf("%llu\n", (unsigned long long)st.stx_ino);
    (void)!fs_replace_unsynced(mark, text, strlen(text), 0600, NULL);
    return ERR_OK;
}

bool volume_folders_is_plain(const char *folder) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena};
    const char *name = strrchr(folder, '/');
    const char *path =
        arena_printf(&arena, "%.*s/" VOLUME_RECORDS "%s", (int)(name - folder), folder, name);
    if (fs_read(path, RECORD_MAX_BYTES, &text, NULL)) return false;
    const volume_record_t record = volume_record_parse(&arena, text_str(&text));
    return volume_record_has_class(&record) && !record.is_sized && !record.is_replicated;
}

err_t volume_folders_init(volume_folders_t *all, const char *root, why_t *why) {
    *all = (volume_folders_t){.lock_fd = open(root, O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
    int code = all->lock_fd < 0 || flock(all->lock_fd, LOCK_EX) ? errno : 0;
    err_t err = volume_folders_check_disk(root, why);
    if (err || code) return err ? err : why_errno(why, code, "lock %s", root);
    char boot_id[BOOT_ID_BYTES];
    (void)fs_read_start("/proc/sys/kernel/random/boot_id", boot_id, sizeof boot_id);
    all->root = arena_strdup(&all->arena, root);
    all->now = (volume_clock_t){.boot_id = arena_strdup(&all->arena, boot_id),
                                .uptime_ms = clock_monotonic_ms()};
    err = add_folders(all, false, why);
    return err ? err : add_folders(all, true, why);
}

void volume_folders_unlock(volume_folders_t *all) { close_fdp(&all->lock_fd); }

void volume_folders_done(volume_folders_t *all) {
    volume_folders_unlock(all);
    arena_done(&all->arena);
}

volume_folder_t *volume_folders_find(const volume_folders_t *all, const char *name, bool in_trash) {
    for (size_t i = 0; i < all->len; i++)
        if (all->at[i].name && all->at[i].is_in_trash == in_trash && streq(all->at[i].name, name))
            return &all->at[i];
    return NULL;
}

const char *volume_folders_free_name(volume_folders_t *all, const char *name, bool in_trash) {
    const char *next = name;
    for (size_t number = 2; volume_folders_find(all, next, in_trash); number++)
        next = arena_printf(&all->arena, "%s.%zu", name, number);
    return next;
}

// ---- changes ------------------------------------------------------------------------------------
// The trash is made early, because a full disk has no room for it.
static err_t store(volume_folders_t *all, const volume_folder_t *folder, why_t *why) {
    const char *text = volume_record_print(&all->arena, &folder->record);
    err_t err = fs_make_dirs(records_of(all, false), 0700, why);
    if (!err) err = fs_make_dirs(parent_of(all, true), 0700, why);
    if (!err) err = fs_make_dirs(records_of(all, true), 0700, why);
    return err ? err : fs_replace(record_path(all, folder), text, strlen(text), 0600, why);
}

err_t volume_folder_write(volume_folders_t *all, volume_folder_t *folder,
                          const volume_record_t *record, why_t *why) {
    if (streq(volume_record_print(&all->arena, record),
              volume_record_print(&all->arena, &folder->record)))
        return ERR_OK;
    folder->record = *record;
    return store(all, folder, why);
}

static err_t sync_parent(volume_folders_t *all, bool in_trash, why_t *why) {
    int fd CLEANUP(close_fdp) = open(parent_of(all, in_trash), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return fd < 0 || fsync(fd) ? why_errno(why, errno, "sync %s", parent_of(all, in_trash))
                               : ERR_OK;
}

// Without the new mark, the next backup refuses older data until a person confirms them.
static void move_marks(volume_folders_t *all, const volume_folder_t *from,
                       const volume_folder_t *to) {
    arena_t *arena = &all->arena;
    if (from->is_in_trash) return;
    (void)unlink(arena_printf(arena, VOLUME_FETCHED, all->root, from->name));
    (void)unlink(arena_printf(arena, VOLUME_CHOSEN, all->root, from->name));
    (void)unlink(arena_printf(arena, VOLUME_OLDER, all->root, from->name));
    if (from->record.state == VOLUME_STATE_RESTORED && to->record.state == VOLUME_STATE_BOUND)
        (void)!fs_replace(arena_printf(arena, VOLUME_CHOSEN, all->root, to->name), "", 0, 0600,
                          NULL);
}

err_t volume_folder_move(volume_folders_t *all, volume_folder_t *folder, const volume_folder_t *to,
                         why_t *why) {
    const char *path = volume_folder_path(all, folder);
    err_t err = store(all, to, why);
    // On a full disk the old record must do. Its time in the trash begins when it can be written.
    if (err == ERR_DISK_FULL && to->is_in_trash) {
        (void)unlink(record_path(all, to));
        (void)!link(record_path(all, folder), record_path(all, to));
    } else if (err) {
        return err;
    }
    if (rename(path, volume_folder_path(all, to))) {
        int code = errno;
        (void)unlink(record_path(all, to));
        return code == EBUSY ? why_set(why, ERR_UNSUPPORTED,
                                       "%s is a disk of its own, and cannot be moved", path)
                             : why_errno(why, code, "move %s", path);
    }
    err = sync_parent(all, to->is_in_trash, why);
    if (!err) (void)unlink(record_path(all, folder));
    move_marks(all, folder, to);
    *folder = *to;
    return err;
}

void volume_folder_forget(volume_folders_t *all, volume_folder_t *folder) {
    (void)unlink(record_path(all, folder));
    *folder = (volume_folder_t){0};
}

bool volume_folder_is_later(const volume_folders_t *all, const volume_folder_t *a,
                            const volume_folder_t *b) {
    if (a->is_in_trash != b->is_in_trash) return b->is_in_trash;
    if (a->record.revision != b->record.revision) return a->record.revision > b->record.revision;
    return volume_record_age_ms(&a->record, all->now) < volume_record_age_ms(&b->record, all->now);
}
