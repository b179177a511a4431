#include "cli/launcher/unpack.h"
#include "actors/shared/bundle/bundle.h"
#include "cli/launcher/archive.h"
#include "runtime/base/fs.h"
#include "runtime/io/tree_remove.h"
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

// The mark has the folder's path, and then a line "SIZE NAME" for each file and link.
enum { MARK_BYTES_MAX = 1 << 20, SPARE_BYTES = 100 << 20 };

bool unpack_is_whole(const char *folder) {
    CLEANUP(free_charp) char *path = str_printf("%s/" BUNDLE_MARK, folder);
    CLEANUP(close_fdp) int dir = open(folder, O_PATH | O_DIRECTORY | O_CLOEXEC);
    CLEANUP(text_done) text_t mark = TEXT_HEAP;
    if (fs_read(path, MARK_BYTES_MAX, &mark, NULL) || !mark.len) return false;
    char *rest = mark.at;
    if (!streq(strsep(&rest, "\n"), folder)) return false;
    for (char *line; (line = strsep(&rest, "\n")) && *line;) {
        struct stat st;
        long long size = strtoll(line, &line, 10);
        if (!*line || fstatat(dir, line + 1, &st, AT_SYMLINK_NOFOLLOW) || st.st_size != size)
            return false;
    }
    return true;
}

void unpack_relocate(uint8_t *program, size_t len, const char *folder) {
    char placeholder[UNPACK_FOLDER_MAX];
    size_t folder_len = strlen(folder), start_len = sizeof UNPACK_PLACEHOLDER - 1;
    assert(folder_len <= sizeof placeholder);
    memset(placeholder, 'x', sizeof placeholder);
    memcpy(placeholder, UNPACK_PLACEHOLDER, start_len);
    const uint8_t *end = program + len;
    for (uint8_t *at = program;
         (at = memmem(at, (size_t)(end - at), placeholder, sizeof placeholder)); at++) {
        const uint8_t *rest = at + sizeof placeholder;
        size_t rest_len = strnlen((const char *)rest, (size_t)(end - rest));
        memmove(at + folder_len, rest, rest_len);
        memset(at + folder_len + rest_len, 0, sizeof placeholder - folder_len);
        for (size_t i = 0; i < folder_len; i++) at[i] = (uint8_t)folder[i];
    }
}

static err_t write_entry(const char *folder, const archive_entry_t *e, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, e->name);
    if (e->kind == ARCHIVE_FOLDER) return fs_make_dirs(path, 0755, why);
    if (e->kind == ARCHIVE_FILE) {
        if (e->is_program) unpack_relocate((uint8_t *)e->content.at, e->content.len, folder);
        return fs_replace_unsynced(path, e->content.at, e->content.len, e->is_program ? 0755 : 0644,
                                   why);
    }
    CLEANUP(free_charp) char *fresh = str_printf("%s.new", path);
    (void)unlink(fresh);
    return symlink(e->target, fresh) || rename(fresh, path) ? why_errno(why, errno, "%s", path)
                                                            : ERR_OK;
}

// The checksum comes last, and a damaged archive must not replace a file that is in use.
static err_t verify(bytes_t packed, why_t *why) {
    CLEANUP(archive_reader_destroy) archive_reader_t *reader = archive_reader_new(packed);
    archive_entry_t entry = {.kind = ARCHIVE_FILE};
    err_t err = ERR_OK;
    while (!err && entry.kind != ARCHIVE_END) err = archive_reader_next(reader, &entry, why);
    return err;
}

static err_t write_entries(const char *folder, bytes_t packed, text_t *mark, why_t *why) {
    CLEANUP(archive_reader_destroy) archive_reader_t *reader = archive_reader_new(packed);
    for (;;) {
        archive_entry_t e;
        err_t err = archive_reader_next(reader, &e, why);
        if (!err && e.kind != ARCHIVE_END) err = write_entry(folder, &e, why);
        if (err || e.kind == ARCHIVE_END) return err;
        size_t size = e.kind == ARCHIVE_LINK ? strlen(e.target) : e.content.len;
        if (e.kind != ARCHIVE_FOLDER) text_addf(mark, "%zu %s\n", size, e.name);
    }
}

// The store may be on the same disk.
static err_t check_room(const char *folder, bytes_t packed, why_t *why) {
    uint64_t wanted = archive_bytes(packed) + SPARE_BYTES;
    struct statvfs disk;
    if (statvfs(folder, &disk) || !disk.f_blocks || disk.f_bavail * disk.f_frsize >= wanted)
        return ERR_OK;
    return why_set(why, ERR_DISK_FULL, "the disk of %s needs %llu MiB of free space", folder,
                   (unsigned long long)(wanted >> 20));
}

static err_t write_all(const char *folder, const char *mark_path, bytes_t packed, why_t *why) {
    CLEANUP(text_done) text_t mark = TEXT_HEAP;
    text_addf(&mark, "%s\n", folder);
    // An empty mark shows that the folder is Troupe's, and that it is not whole.
    err_t err = fs_replace(mark_path, "", 0, 0644, why);
    if (!err) err = write_entries(folder, packed, &mark, why);
    if (err) return err;
    CLEANUP(close_fdp) int dir = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (dir < 0 || syncfs(dir)) return why_errno(why, errno, "%s", folder);
    return fs_replace(mark_path, mark.at, mark.len, 0644, why);
}

err_t unpack_into(const char *folder, bytes_t packed, why_t *why) {
    CLEANUP(free_charp) char *mark_path = str_printf("%s/" BUNDLE_MARK, folder);
    bool is_new = !fs_has_content(folder);
    err_t err = is_new ? check_room(folder, packed, why) : verify(packed, why);
    if (!err) err = write_all(folder, mark_path, packed, why);
    if (err && is_new) (void)!tree_remove(folder, TREE_MOUNTS_STAY, NULL);
    return err;
}
