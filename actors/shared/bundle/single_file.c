#include "actors/shared/bundle/single_file.h"
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

bool single_file_is_name(const char *name) {
    size_t len = strspn(name, "0123456789abcdefghijklmnopqrstuvwxyz.-");
    return isdigit((unsigned char)*name) && !name[len] && len < SINGLE_FILE_WORD_MAX;
}

err_t single_file_read(int fd, const char *path, single_file_t *ret_file, why_t *why) {
    char end[SINGLE_FILE_END_BYTES + 1] = {0}, bytes[SINGLE_FILE_WORD_MAX] = "";
    struct stat st;
    if (fstat(fd, &st)) return why_errno(why, errno, "%s", path);
    int64_t end_offset = st.st_size - SINGLE_FILE_END_BYTES;
    if (end_offset > 0 && pread(fd, end, SINGLE_FILE_END_BYTES, end_offset) < 0)
        return why_errno(why, errno, "%s", path);
    *ret_file = (single_file_t){0};
    (void)sscanf(end, "troupe-file 1 %63s %63s %63s", ret_file->name, ret_file->arch, bytes);
    ret_file->archive_bytes = strtoll(bytes, NULL, 10);
    if (ret_file->archive_bytes <= 0 || ret_file->archive_bytes >= end_offset ||
        !single_file_is_name(ret_file->name))
        return why_set(why, ERR_MALFORMED, "%s is not Troupe's single file, or is incomplete",
                       path);
    ret_file->archive_offset = end_offset - ret_file->archive_bytes;
    return ERR_OK;
}
