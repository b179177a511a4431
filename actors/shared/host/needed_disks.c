#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "runtime/format/shell_word.h"
#include <fcntl.h>
#include <limits.h>
#include <mntent.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

enum { PLACE_MAX_BYTES = 3 * PATH_MAX, MARK_MAX_BYTES = 1 << 20 };

bool needed_disk_is_missing(needed_disk_view_t view) {
    return !view.is_mounted && !view.is_same && !view.is_elsewhere;
}

// ---- the machine --------------------------------------------------------------------------------
// It uses cached attributes, because the server of a mount may be down.
static bool read_status(const char *path, struct statx *ret) {
    return !statx(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_INO | STATX_BTIME, ret);
}

static const char *parent_of(arena_t *arena, const char *path) {
    const char *slash = strrchr(path, '/');
    return !slash || slash == path ? "/" : arena_strndup(arena, path, (size_t)(slash - path));
}

// Before Linux 5.8 only another device shows a mount.
static bool is_mount_point(arena_t *arena, const char *path) {
    struct statx own, parent;
    if (!read_status(path, &own)) return false;
    if (own.stx_attributes_mask & STATX_ATTR_MOUNT_ROOT)
        return own.stx_attributes & STATX_ATTR_MOUNT_ROOT;
    return read_status(parent_of(arena, path), &parent) &&
           (own.stx_dev_major != parent.stx_dev_major || own.stx_dev_minor != parent.stx_dev_minor);
}

const char *needed_disks_identity(arena_t *arena, const char *folder) {
    struct statx st;
    if (!read_status(folder, &st)) return "";
    if (!(st.stx_mask & STATX_BTIME)) st.stx_btime = (struct statx_timestamp){0};
    return arena_printf(arena, "%llu-%lld.%u", (unsigned long long)st.stx_ino,
                        (long long)st.stx_btime.tv_sec, st.stx_btime.tv_nsec);
}

static bool is_below(arena_t *arena, const char *path, const char *point) {
    return path && has_prefix(arena_printf(arena, "%s/", path), arena_printf(arena, "%s/", point));
}

static bool is_missing(arena_t *arena, const needed_disk_t *disk) {
    needed_disk_view_t view = {.is_mounted = is_mount_point(arena, disk->point)};
    if (!needed_disk_is_missing(view)) return false; // a lookup below the mount might hang
    CLEANUP(free_charp) char *real = realpath(disk->folder, NULL);
    view.is_same = streq(needed_disks_identity(arena, disk->folder), disk->identity);
    view.is_elsewhere = real && !is_below(arena, real, disk->point);
    return needed_disk_is_missing(view);
}

static needed_disk_t disk_of(arena_t *arena, const char *folder) {
    CLEANUP(free_charp) char *real = realpath(folder, NULL);
    const char *point = real ? arena_strdup(arena, real) : "/";
    while (!streq(point, "/") && !is_mount_point(arena, point)) point = parent_of(arena, point);
    return (needed_disk_t){.identity = needed_disks_identity(arena, folder),
                           .point = point,
                           .folder = folder};
}

err_t needed_disks_check_listed(const char *fstab, const char *folder, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(free_charp) char *real = realpath(folder, NULL);
    FILE *file = setmntent(fstab, "re");
    if (!file) return ERR_OK;
    char line[PLACE_MAX_BYTES];
    struct mntent entry;
    err_t err = ERR_OK;
    while (!err && getmntent_r(file, &entry, line, sizeof line)) {
        char *point = entry.mnt_dir;
        while (has_suffix(point, "/")) point[strlen(point) - 1] = '\0';
        if (*point && !hasmntopt(&entry, MNTOPT_NOAUTO) &&
            (is_below(&arena, folder, point) || is_below(&arena, real, point)) &&
            !is_mount_point(&arena, point))
            err = why_set(why, ERR_NOT_FOUND,
                          "%s belongs on a disk at %s, which is not mounted. Mount it, or take it "
                          "out of %s",
                          folder, point, fstab);
    }
    endmntent(file);
    return err;
}

// ---- the record ---------------------------------------------------------------------------------
static void add_disk(arena_t *arena, needed_disks_t *disks, needed_disk_t disk) {
    needed_disk_t *all = ARENA_ARRAY(arena, needed_disk_t, disks->len + 1);
    for (size_t i = 0; i < disks->len; i++) all[i] = disks->at[i];
    all[disks->len++] = disk;
    disks->at = all;
}

bool needed_disks_parse_line(arena_t *arena, const char *line, needed_disks_t *disks) {
    if (!has_prefix(line, NEEDED_DISKS_WORD)) return false;
    char *rest = arena_strdup(arena, line + strlen(NEEDED_DISKS_WORD));
    needed_disk_t disk = {.identity = strsep(&rest, "\t")};
    disk.point = strsep(&rest, "\t");
    disk.folder = rest;
    if (rest) add_disk(arena, disks, disk);
    return true;
}

needed_disks_t needed_disks_parse(arena_t *arena, const char *text) {
    needed_disks_t disks = {0};
    char *rest = arena_strdup(arena, text);
    for (const char *line; (line = strsep(&rest, "\n"));)
        (void)needed_disks_parse_line(arena, line, &disks);
    return disks;
}

static needed_disks_t read_mark(arena_t *arena, const char *mark) {
    text_t text = {.arena = arena};
    (void)!fs_read(mark, MARK_MAX_BYTES, &text, NULL);
    return needed_disks_parse(arena, text_str(&text));
}

static void print_disk(const needed_disk_t *disk, text_t *out) {
    text_addf(out, NEEDED_DISKS_WORD "%s\t%s\t%s\n", disk->identity, disk->point, disk->folder);
}

void needed_disks_print(needed_disks_t disks, text_t *out) {
    for (size_t i = 0; i < disks.len; i++) print_disk(&disks.at[i], out);
}

void needed_disks_note(arena_t *arena, const char *folder, needed_disks_t recorded,
                       needed_disks_t *next) {
    for (size_t i = 0; i < recorded.len; i++)
        if (streq(recorded.at[i].folder, folder) && is_missing(arena, &recorded.at[i]))
            return add_disk(arena, next, recorded.at[i]);
    const needed_disk_t disk = disk_of(arena, folder);
    if (!streq(disk.point, "/")) add_disk(arena, next, disk);
}

void needed_disks_keep(arena_t *arena, const char *folder, needed_disks_t recorded,
                       needed_disks_t *next) {
    for (size_t i = 0; i < recorded.len; i++)
        if (streq(recorded.at[i].folder, folder)) return add_disk(arena, next, recorded.at[i]);
}

err_t needed_disks_check(needed_disks_t disks, const char *suffix, bool may_give_up, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t found = {.arena = &arena};
    const char *first = NULL;
    for (size_t i = 0; i < disks.len; i++) {
        const needed_disk_t *disk = &disks.at[i];
        const char *where = arena_printf(&arena, " was on a disk at %s, which", disk->point);
        if (!has_suffix(arena_printf(&arena, "\t%s", disk->folder), suffix) ||
            strstr(text_str(&found), where) || !is_missing(&arena, disk))
            continue;
        text_addf(&found, "%s%s is not mounted. ", disk->folder, where);
        if (!first) first = disk->point;
    }
    if (!first) return ERR_OK;
    if (!may_give_up) return why_set(why, ERR_NOT_FOUND, "%sMount it", text_str(&found));
    return why_set(why, ERR_NOT_FOUND,
                   "%sMount it. Or take it out of /etc/fstab, and use the files that are there "
                   "now, which may be outdated or missing: sudo troupe accept loss %s",
                   text_str(&found), shell_word(&arena, first));
}

err_t needed_disks_give_up(const char *file, const char *point, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t text = {.arena = &arena}, kept = {.arena = &arena};
    const err_t err = fs_read(file, MARK_MAX_BYTES, &text, why);
    if (err) return err;
    bool has_disk = false;
    char *rest = arena_strdup(&arena, text_str(&text));
    for (const char *line; (line = strsep(&rest, "\n"));) {
        const needed_disks_t one = needed_disks_parse(&arena, line);
        if (one.len && streq(one.at->point, point) && is_missing(&arena, one.at))
            has_disk = true;
        else
            text_addf(&kept, "%s%s", line, rest ? "\n" : "");
    }
    return has_disk ? fs_replace(file, text_str(&kept), kept.len, FS_KEEP_MODE, why)
                    : ERR_NOT_FOUND;
}

const char *needed_disks_find_missing(needed_disks_t disks) {
    CLEANUP(arena_done) arena_t arena = {0};
    for (size_t i = 0; i < disks.len; i++)
        if (is_missing(&arena, &disks.at[i])) return disks.at[i].folder;
    return NULL;
}

uint64_t needed_disks_device(const char *folder) {
    struct statx st;
    return read_status(folder, &st) ? (uint64_t)st.stx_dev_major << 32 | st.stx_dev_minor : 0;
}

// A mark that cannot be written, as on a full disk, does not hold up the folder's user.
void needed_disks_mark(const char *const *paths, const char *mark) {
    CLEANUP(arena_done) arena_t arena = {0};
    text_t was = {.arena = &arena}, is = {.arena = &arena};
    (void)!fs_read(mark, MARK_MAX_BYTES, &was, NULL);
    text_add(&is, "\n");
    for (; *paths; paths++) {
        const needed_disk_t disk = disk_of(&arena, *paths);
        const char *point = arena_printf(&arena, "\t%s\t", disk.point);
        if (!streq(disk.point, "/") && !strstr(is.at, point)) print_disk(&disk, &is);
    }
    if ((is.len > 1 || was.len) && !streq(text_str(&was), is.at) &&
        !fs_make_dirs(parent_of(&arena, mark), 0700, NULL))
        (void)!fs_replace(mark, is.at, is.len, 0600, NULL);
}

err_t needed_disks_guard(const char *folder, const char *mark, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    err_t err = needed_disks_check(read_mark(&arena, mark), arena_printf(&arena, "\t%s", folder),
                                   true, why);
    if (!err && needed_disks_device(folder))
        needed_disks_mark((const char *const[]){folder, NULL}, mark);
    return err;
}

err_t needed_disks_check_mark(const char *mark, dev_t *ret_device, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const needed_disks_t disks = read_mark(&arena, mark);
    struct statx st;
    bool is_known = disks.len && read_status(disks.at[0].point, &st);
    *ret_device = is_known ? makedev(st.stx_dev_major, st.stx_dev_minor) : 0;
    return needed_disks_check(disks, "", true, why);
}

err_t needed_disks_check_data(const char *run_dir, const char *data_dir, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/" NEEDED_DISKS_PLACE, run_dir);
    char text[PLACE_MAX_BYTES], *rest = text;
    if (!fs_read_start(path, text, sizeof text)) return ERR_OK;
    const char *identity = NULL;
    for (int line = 0; line < 3; line++) identity = strsep(&rest, "\n");
    if (!rest || !*identity || !streq(rest, data_dir)) return ERR_OK;
    struct stat st = {0};
    (void)stat(data_dir, &st);
    CLEANUP(free_charp)
    char *now =
        str_printf("%llx %llx", (unsigned long long)st.st_dev, (unsigned long long)st.st_ino);
    if (streq(now, identity)) return ERR_OK;
    return why_set(why, ERR_IO, "the data folder %s has lost its disk, or was moved", data_dir);
}
