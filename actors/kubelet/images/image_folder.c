#include "actors/kubelet/images/image_folder.h"
#include "actors/kubelet/images/registry.h"
#include "actors/kubelet/images/unpacker.h"
#include "actors/shared/volumes/host_data.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/vec.h"
#include "runtime/io/tree_remove.h"
#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

constexpr int NAME_SHOWN = 100;

typedef struct {
    const char *path;
    bool is_of_k3s;
    Images__Image **images; // ends with nullptr
} folder_archive_t;

typedef struct {
    VEC(folder_archive_t) archives;
    image_marks_t removals;
    bool stays_apart;
} folder_scan_t;

// ---- reading ------------------------------------------------------------------------------------
static void scan_done(folder_scan_t *scan) {
    vec_done(&scan->archives);
    image_marks_done(&scan->removals);
}

static int64_t time_of(const char *path) {
    struct stat st;
    return stat(path, &st) ? -1 : image_time_from_file(st.st_mtim);
}

// A compressed archive has no images until its plain copy exists.
static folder_archive_t read_archive(const image_folder_t *folder, arena_t *arena,
                                     const char *file) {
    folder_archive_t archive = {.path = arena_printf(arena, "%s/%s", folder->path, file),
                                .is_of_k3s = streq(file, IMAGE_FOLDER_K3S_FILE),
                                .images = ARENA_ARRAY(arena, Images__Image *, 1)};
    const char *copy = arena_printf(arena, "%s/%s", folder->unpacked, file);
    if (!unpacker_ending(file))
        archive.images = registry_describe(arena, archive.path);
    else if (time_of(copy) == time_of(archive.path))
        archive.images = registry_describe(arena, copy);
    return archive;
}

static err_t scan_folder(const image_folder_t *folder, arena_t *arena, folder_scan_t *scan,
                         why_t *why) {
    DIR *dir = opendir(folder->path);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "read %s", folder->path);
    for (const struct dirent *e; (errno = 0, e = readdir(dir));) {
        scan->stays_apart |= streq(e->d_name, HOST_DATA_NO_BACKUP);
        if (*e->d_name != '.') vec_push(&scan->archives, read_archive(folder, arena, e->d_name));
    }
    const int code = errno;
    closedir(dir);
    if (code) return why_errno(why, code, "read %s", folder->path);
    return image_marks_read(&scan->removals, folder->path, why);
}

int image_version_compare(const Images__Image *a, const Images__Image *b) {
    if (!a->n_blobs || !b->n_blobs) return (a->n_blobs > 0) - (b->n_blobs > 0);
    if (a->time_ns != b->time_ns) return a->time_ns > b->time_ns ? 1 : -1;
    const int order = strcmp(a->blobs[0]->digest, b->blobs[0]->digest);
    // One of two equal indexes may have the blobs of more platforms.
    return order ? order : (a->n_blobs > b->n_blobs) - (a->n_blobs < b->n_blobs);
}

static int by_name_and_newest(const void *a, const void *b) {
    const Images__Image *x = *(Images__Image *const *)a, *y = *(Images__Image *const *)b;
    const int order = strcmp(x->name, y->name);
    return order ? order : image_version_compare(y, x);
}

static void list_newest(const folder_scan_t *scan, arena_t *arena, Images__Inventory *inventory) {
    VEC(Images__Image *) all = {};
    for (size_t i = 0; i < scan->archives.len; i++) {
        const folder_archive_t *archive = &scan->archives.at[i];
        for (Images__Image **image = archive->images; *image && !archive->is_of_k3s; image++)
            if (!image_marks_cover(&scan->removals, (*image)->name, (*image)->time_ns))
                vec_push(&all, *image);
    }
    if (all.len) qsort(all.at, all.len, sizeof *all.at, by_name_and_newest);
    inventory->images = ARENA_ARRAY(arena, Images__Image *, all.len + 1);
    for (size_t i = 0; i < all.len; i++)
        if (!i || !streq(all.at[i]->name, all.at[i - 1]->name))
            inventory->images[inventory->n_images++] = all.at[i];
    vec_done(&all);
}

err_t image_folder_read(const image_folder_t *folder, arena_t *arena, image_content_t *ret_content,
                        why_t *why) {
    Images__Inventory *inventory = msg_new(arena, &images__inventory__descriptor);
    *ret_content = (image_content_t){.inventory = inventory};
    if (!access(arena_printf(arena, "%s/" HOST_DATA_NO_BACKUP, folder->path), F_OK)) {
        ret_content->stays_apart = true;
        return ERR_OK;
    }
    CLEANUP(scan_done) folder_scan_t scan = {};
    const err_t err = scan_folder(folder, arena, &scan, why);
    if (err) return err;
    ret_content->has_files = scan.archives.len > 0;
    list_newest(&scan, arena, inventory);
    inventory->removals = image_marks_list(&scan.removals, arena, &inventory->n_removals);
    return ERR_OK;
}

// Returns the time of the newest version of an image; -1: no archive has it.
static int64_t newest_ns(const folder_scan_t *scan, const char *name) {
    int64_t time_ns = -1;
    for (size_t i = 0; i < scan->archives.len; i++)
        for (Images__Image **image = scan->archives.at[i].images; *image; image++)
            if (streq((*image)->name, name) && (*image)->time_ns > time_ns)
                time_ns = (*image)->time_ns;
    return time_ns;
}

// Returns the present time, unless the folder has a later one for one of the images.
static int64_t next_time_ns(const folder_scan_t *scan, const char *const *names) {
    int64_t time_ns = clock_wall_us() * 1000;
    for (; *names; names++) {
        const int64_t known_ns[] = {newest_ns(scan, *names),
                                    image_marks_time_ns(&scan->removals, *names)};
        for (size_t i = 0; i < LENGTH_OF(known_ns); i++)
            if (known_ns[i] >= time_ns) time_ns = known_ns[i] + 1;
    }
    return time_ns < IMAGE_TIME_MAX_NS ? time_ns : IMAGE_TIME_MAX_NS;
}

// ---- adding -------------------------------------------------------------------------------------
// A file system without locks is used without one.
static err_t lock_folder(const image_folder_t *folder, int *ret_fd, why_t *why) {
    *ret_fd = open(folder->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (*ret_fd < 0) return why_errno(why, errno, "open %s", folder->path);
    (void)flock(*ret_fd, LOCK_EX);
    return ERR_OK;
}

static const char *file_name_of(arena_t *arena, const char *const *names) {
    uint64_t hash = 0;
    for (const char *const *name = names; *name; name++)
        hash = hash_fnv64a_more(hash, *name, strlen(*name) + 1);
    char *first = arena_printf(arena, "%.*s", NAME_SHOWN, names[0]);
    for (char *c = first; *c; c++)
        if (!isalnum((unsigned char)*c) && (c == first || !strchr(".-", *c))) *c = '_';
    return arena_printf(arena, "%s-%016llx.tar", first, (unsigned long long)hash);
}

// A file system with whole seconds gets the next one: an older time would be an older version.
static bool set_time(int fd, int64_t time_ns) {
    struct timespec time = {.tv_sec = time_ns / IMAGE_SECOND_NS,
                            .tv_nsec = time_ns % IMAGE_SECOND_NS};
    struct stat st;
    if (futimens(fd, (struct timespec[]){time, time}) || fstat(fd, &st)) return false;
    if (image_time_from_file(st.st_mtim) >= time_ns) return true;
    time = (struct timespec){.tv_sec = time.tv_sec + 1};
    return !futimens(fd, (struct timespec[]){time, time});
}

static err_t give_name(const image_folder_t *folder, int fd, const char *file, int64_t time_ns,
                       why_t *why) {
    CLEANUP(free_charp) char *open_file = str_printf("/proc/self/fd/%d", fd);
    CLEANUP(free_charp) char *part = str_printf("%s/.%s", folder->path, file);
    CLEANUP(free_charp) char *path = str_printf("%s/%s", folder->path, file);
    (void)unlink(part);
    if (!set_time(fd, time_ns) || fsync(fd) ||
        linkat(AT_FDCWD, open_file, AT_FDCWD, part, AT_SYMLINK_FOLLOW) || rename(part, path)) {
        const err_t err = why_errno(why, errno, "%s", path);
        (void)unlink(part);
        return err;
    }
    fs_sync_parent(path);
    return ERR_OK;
}

err_t image_folder_add_import(const image_folder_t *folder, arena_t *arena, int fd,
                              const char *const *names, const char **ret_path, why_t *why) {
    CLEANUP(close_fdp) int lock = -1;
    CLEANUP(scan_done) folder_scan_t scan = {};
    err_t err = lock_folder(folder, &lock, why);
    if (!err) err = scan_folder(folder, arena, &scan, why);
    if (err) return err;
    const char *file = file_name_of(arena, names);
    *ret_path = arena_printf(arena, "%s/%s", folder->path, file);
    return give_name(folder, fd, file, next_time_ns(&scan, names), why);
}

err_t image_folder_add_copy(const image_folder_t *folder, int fd, const char *const *names,
                            int64_t time_ns, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(close_fdp) int lock = -1;
    const err_t err = lock_folder(folder, &lock, why);
    if (err) return err;
    const char *file = file_name_of(&arena, names);
    const folder_archive_t present = read_archive(folder, &arena, file);
    for (Images__Image **image = present.images; *image; image++)
        if ((*image)->n_blobs && (*image)->time_ns > time_ns)
            return why_set(why, ERR_CONFLICT, "%s is newer than the copy", present.path);
    return give_name(folder, fd, file, time_ns, why);
}

// ---- removing -----------------------------------------------------------------------------------
static bool has_any_of(const folder_archive_t *archive, const image_marks_t *marks) {
    for (Images__Image **image = archive->images; *image; image++)
        if (image_marks_cover(marks, (*image)->name, (*image)->time_ns)) return true;
    return false;
}

// Returns the name of an image that is not marked, or nullptr.
static const char *first_other(const folder_archive_t *archive, const image_marks_t *marks) {
    for (Images__Image **image = archive->images; *image; image++)
        if (!image_marks_cover(marks, (*image)->name, (*image)->time_ns)) return (*image)->name;
    return nullptr;
}

// Writes the record first, so that no archive is gone without it. `added` is part of it already.
static err_t store_removals(const image_folder_t *folder, const folder_scan_t *scan,
                            const image_marks_t *added, text_t *done, why_t *why) {
    err_t err = image_marks_write(&scan->removals, folder->path, why);
    for (size_t i = 0; !err && i < scan->archives.len; i++) {
        const folder_archive_t *archive = &scan->archives.at[i];
        if (!has_any_of(archive, added)) continue;
        const char *other = first_other(archive, &scan->removals);
        if (other) {
            text_addf(done, "kept %s, which also has %s\n", archive->path, other);
            continue;
        }
        err = tree_remove(archive->path, TREE_MOUNTS_STAY, why);
        if (!err) text_addf(done, "deleted %s\n", archive->path);
    }
    return err;
}

err_t image_folder_remove(const image_folder_t *folder, const char *const *names, text_t *done,
                          why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(close_fdp) int lock = -1;
    CLEANUP(scan_done) folder_scan_t scan = {};
    CLEANUP(image_marks_done) image_marks_t added = {};
    err_t err = lock_folder(folder, &lock, why);
    if (!err) err = scan_folder(folder, &arena, &scan, why);
    if (err) return err;
    const int64_t time_ns = next_time_ns(&scan, names);
    for (; *names; names++) {
        if (newest_ns(&scan, *names) < 0)
            return why_set(why, ERR_NOT_FOUND, "no archive in %s has the image %s", folder->path,
                           *names);
        (void)image_marks_add(&added, *names, time_ns);
        (void)image_marks_add(&scan.removals, *names, time_ns);
    }
    return store_removals(folder, &scan, &added, done, why);
}

err_t image_folder_take_removals(const image_folder_t *folder, const image_marks_t *removals,
                                 text_t *done, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(close_fdp) int lock = -1;
    CLEANUP(scan_done) folder_scan_t scan = {};
    CLEANUP(image_marks_done) image_marks_t added = {};
    err_t err = fs_make_dirs(folder->path, 0700, why);
    if (!err) err = lock_folder(folder, &lock, why);
    if (!err) err = scan_folder(folder, &arena, &scan, why);
    if (err || scan.stays_apart) return err;
    size_t len;
    Images__Mark **all = image_marks_list(removals, &arena, &len);
    for (size_t i = 0; i < len; i++)
        if (image_marks_add(&scan.removals, all[i]->name, all[i]->time_ns))
            (void)image_marks_add(&added, all[i]->name, all[i]->time_ns);
    return map_len(&added.by_name) ? store_removals(folder, &scan, &added, done, why) : ERR_OK;
}
