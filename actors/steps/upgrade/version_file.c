#include "actors/steps/upgrade/version_file.h"
#include "runtime/base/fs.h"
#include "runtime/base/text.h"
#include "runtime/format/hex.h"
#include <errno.h>
#include <fcntl.h>
#include <gnutls/crypto.h>
#include <sys/mman.h>

err_t version_file_open(const char *path, version_file_t *ret_file, why_t *why) {
    CLEANUP(close_fdp) int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK); // it may be a pipe
    if (fd < 0) return why_errno(why, errno, "%s", path);
    const err_t err = single_file_read(fd, path, &ret_file->end, why);
    if (err) return err;
    const size_t len = (size_t)(ret_file->end.archive_offset + ret_file->end.archive_bytes) +
                       SINGLE_FILE_END_BYTES;
    const void *at = mmap(NULL, len, PROT_READ, MAP_PRIVATE, fd, 0);
    if (at == MAP_FAILED) return why_errno(why, errno, "%s", path);
    ret_file->content = (bytes_t){at, len};
    return ERR_OK;
}

void version_file_close(version_file_t *file) {
    if (file->content.at) (void)munmap((void *)file->content.at, file->content.len);
    *file = (version_file_t){0};
}

const char *version_file_sum(arena_t *arena, bytes_t content) {
    uint8_t sum[32];
    int code = gnutls_hash_fast(GNUTLS_DIG_SHA256, content.at, content.len, sum);
    assert(code == 0);
    return hex_encode(arena, sum, sizeof sum);
}
