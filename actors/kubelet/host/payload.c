#include "actors/kubelet/host/payload.h"
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/volumes/disk_use.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#define DATA "..data"

enum { FOLDER_MODE = 0755, MODE_BITS = 07777, US_PER_S = 1000 * 1000 };

// A file never loses permissions: a running container may depend on those that an earlier release
// gave it.
static mode_t mode_of(const Node__HostStep *s, const Node__HostFile *file) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", s->path, file->path);
    struct stat st;
    mode_t had = stat(path, &st) == 0 && S_ISREG(st.st_mode) ? st.st_mode & MODE_BITS : 0;
    return had | file->mode;
}

// ---- is it as wanted? -----------------------------------------------------------------------------
static bool is_same_file(const char *path, const Node__HostFile *wanted) {
    struct stat st;
    if (stat(path, &st) || !S_ISREG(st.st_mode) || (size_t)st.st_size != wanted->data.len ||
        (st.st_mode & wanted->mode) != wanted->mode || (wanted->user && st.st_uid != wanted->user))
        return false;
    text_t data = TEXT_HEAP;
    bool is_same = host_read(path, wanted->data.len, false, &data) == ERR_OK &&
                   data.len == wanted->data.len &&
                   (!data.len || memcmp(data.at, wanted->data.data, data.len) == 0);
    text_done(&data);
    return is_same;
}

// The first part of the path: what is seen in the volume's folder.
static size_t top_len(const Node__HostFile *file) { return strcspn(file->path, "/"); }

static void add_wanted_names(const Node__HostStep *s, map_t *names) {
    for (size_t i = 0; i < s->n_files; i++) {
        char *name CLEANUP(free_charp) = str_dup_n(s->files[i]->path, top_len(s->files[i]));
        map_put(names, name, s->files[i]);
    }
}

// Deletes links of files that are no longer wanted; only counts them if `keeps`. Other entries are
// mount points, except at the first write: an earlier release made plain files and folders.
static size_t drop_links(const Node__HostStep *s, bool keeps, bool is_first_write) {
    size_t dropped = 0;
    map_t wanted CLEANUP(map_done) = {0};
    add_wanted_names(s, &wanted);
    DIR *dir = opendir(s->path);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (has_prefix(e->d_name, "..") || streq(e->d_name, ".") || map_get(&wanted, e->d_name))
            continue;
        struct stat st;
        if (fstatat(dirfd(dir), e->d_name, &st, AT_SYMLINK_NOFOLLOW)) continue;
        if (!S_ISLNK(st.st_mode) && !is_first_write) continue;
        dropped++;
        if (keeps || unlinkat(dirfd(dir), e->d_name, 0) == 0 || errno != EISDIR) continue;
        char *path CLEANUP(free_charp) = str_printf("%s/%s", s->path, e->d_name);
        host_remove_folder(path);
    }
    if (dir) closedir(dir);
    return dropped;
}

static void count_file(void *count, int dir, const char *name) {
    struct stat st;
    if (!fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) && !S_ISDIR(st.st_mode) && st.st_size > 0)
        ++*(size_t *)count;
}

// Counts the files that have content. Empty ones may be mount points.
static size_t count_files(const char *link) {
    char *folder CLEANUP(free_charp) = str_printf("%s/.", link);
    size_t count = 0;
    disk_use_t walk;
    disk_use_begin(&walk, folder);
    walk.visit = count_file;
    walk.visit_arg = &count;
    while (disk_use_step(&walk, INT32_MAX)) {}
    disk_use_done(&walk);
    return count;
}

static bool is_as_wanted(const Node__HostStep *s) {
    char *data CLEANUP(free_charp) = str_printf("%s/" DATA, s->path);
    if (access(data, F_OK)) return false;
    size_t wanted = 0;
    for (size_t i = 0; i < s->n_files; i++) {
        char *path CLEANUP(free_charp) = str_printf("%s/" DATA "/%s", s->path, s->files[i]->path);
        char *link CLEANUP(free_charp) = str_printf("%s/%s", s->path, s->files[i]->path);
        if (access(link, F_OK) || !is_same_file(path, s->files[i])) return false;
        wanted += s->files[i]->data.len > 0;
    }
    return drop_links(s, true, false) == 0 && count_files(data) == wanted;
}

// ---- writing --------------------------------------------------------------------------------------
// Readable for every user of a container, whatever umask this process was started with. The group
// of the volume's folder stays.
static err_t make_folder(const char *path, why_t *why) {
    struct stat st;
    if (mkdir(path, FOLDER_MODE) && errno != EEXIST) return why_errno(why, errno, "make %s", path);
    if (stat(path, &st) || chmod(path, FOLDER_MODE | (st.st_mode & S_ISGID)))
        return why_errno(why, errno, "%s", path);
    return ERR_OK;
}

// Begins at the deepest folder that exists. Each call looks up the whole path, which may have
// thousands of parts.
static err_t make_parents(char *path, why_t *why) {
    char *end = path + strlen(path), *at;
    do {
        at = strrchr(path, '/');
        *at = 0;
    } while (access(path, F_OK) && strchr(path, '/'));
    err_t err = ERR_OK;
    while (at < end) {
        *at = '/';
        at += strlen(at);
        if (at < end && !err) err = make_folder(path, why);
    }
    return err;
}

static err_t put_files(const Node__HostStep *s, const char *folder, why_t *why) {
    err_t err = make_folder(folder, why);
    for (size_t i = 0; i < s->n_files && !err; i++) {
        const Node__HostFile *f = s->files[i];
        char *path CLEANUP(free_charp) = str_printf("%s/%s", folder, f->path);
        err = make_parents(path, why);
        if (!err) err = fs_replace_unsynced(path, f->data.data, f->data.len, mode_of(s, f), why);
        if (!err && f->user && chown(path, (uid_t)f->user, (gid_t)-1))
            err = why_errno(why, errno, "%s", path);
    }
    return err;
}

// Replaces whatever has the name, at once. An earlier release made plain files and folders.
static err_t put_link(const char *folder, const char *name, const char *to, why_t *why) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", folder, name);
    char *beside CLEANUP(free_charp) = str_printf("%s/..new_link", folder);
    struct stat st;
    (void)unlink(beside);
    if (symlink(to, beside)) return why_errno(why, errno, "make link %s", beside);
    if (lstat(path, &st) == 0 && S_ISDIR(st.st_mode)) host_remove_folder(path);
    return rename(beside, path) ? why_errno(why, errno, "make link %s", path) : ERR_OK;
}

static err_t link_files(const Node__HostStep *s, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < s->n_files && !err; i++) {
        char *name CLEANUP(free_charp) = str_dup_n(s->files[i]->path, top_len(s->files[i]));
        char *path CLEANUP(free_charp) = str_printf("%s/%s", s->path, name);
        char *to CLEANUP(free_charp) = str_printf(DATA "/%s", name);
        struct stat st;
        bool is_link = lstat(path, &st) == 0 && S_ISLNK(st.st_mode);
        if (!is_link) err = put_link(s->path, name, to, why);
    }
    return err;
}

// Removes the folders that DATA does not lead to: earlier contents, and writes that have failed.
static void drop_old_folders(const Node__HostStep *s, const char *data) {
    char kept[NAME_MAX + 1] = "";
    if (readlink(data, kept, NAME_MAX) < 0 && errno != ENOENT) return;
    DIR *dir = opendir(s->path);
    for (const struct dirent *e; dir && (e = readdir(dir));) {
        if (!has_prefix(e->d_name, "..") || streq(e->d_name, "..") || streq(e->d_name, DATA) ||
            streq(e->d_name, kept))
            continue;
        char *path CLEANUP(free_charp) = str_printf("%s/%s", s->path, e->d_name);
        host_remove_folder(path);
    }
    if (dir) closedir(dir);
}

static char *folder_name(void) {
    int64_t now_us = clock_wall_us();
    time_t now_s = (time_t)(now_us / US_PER_S);
    struct tm tm;
    char time[32];
    strftime(time, sizeof time, "%Y_%m_%d_%H_%M_%S", gmtime_r(&now_s, &tm));
    return str_printf("..%s.%06lld", time, (long long)(now_us % US_PER_S));
}

// An error that has the time in it would be a new event at each attempt.
static void hide_folder_name(const char *name, why_t *why) {
    for (char *at; why && (at = strstr(why->text, name));) {
        memmove(at + strlen(DATA), at + strlen(name), strlen(at + strlen(name)) + 1);
        memcpy(at, DATA, sizeof DATA - 1);
    }
}

err_t payload_put(const Node__HostStep *s, why_t *why) {
    if (is_as_wanted(s)) return ERR_OK;
    char *data CLEANUP(free_charp) = str_printf("%s/" DATA, s->path);
    bool is_first_write = access(data, F_OK) != 0;
    char *name CLEANUP(free_charp) = folder_name();
    char *folder CLEANUP(free_charp) = str_printf("%s/%s", s->path, name);
    err_t err = put_files(s, folder, why);
    if (!err) err = put_link(s->path, DATA, name, why);
    if (!err) err = link_files(s, why);
    if (!err) (void)drop_links(s, false, is_first_write);
    if (err) hide_folder_name(name, why);
    drop_old_folders(s, data);
    return err;
}
