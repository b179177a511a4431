// fs - reads and writes whole files, and makes folders. Every call may block.
//
// Errors name the path. The store's log uses runtime/io/files.h, which the simulator can replace.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include <sys/types.h>

// ---- files that a confined process reaches only through its keeper ------------------------------
// As open(2) with O_CLOEXEC, unlink(2), rename(2) and lstat(2): -1 and errno. The functions that
// read use fs_open. A file that is opened only for reading keeps its access time, where permitted.
int fs_open(const char *path, int flags, mode_t mode);
int fs_unlink(const char *path);
int fs_rename(const char *from, const char *to);
int fs_find(const char *path);
// Returns false for a link that leads nowhere, and for a name that cannot be looked up.
bool fs_is_missing(const char *path);
// Returns true if the folder can be read and has an entry other than hidden ones and lost+found.
bool fs_has_content(const char *folder);

typedef enum { FS_CALL_OPEN, FS_CALL_UNLINK, FS_CALL_RENAME, FS_CALL_FIND } fs_call_t;
// It gets each of these calls that has failed for a missing or closed path. Set it before threads
// are started.
typedef int fs_fallback_fn(fs_call_t call, const char *path, const char *to, int flags,
                           mode_t mode);
void fs_set_fallback(fs_fallback_fn *fallback);

// ---- whole files --------------------------------------------------------------------------------
// Adds the file's content to `out`. It may be a pipe or a file of /proc. ERR_TOO_LARGE.
err_t fs_read(const char *path, size_t max_bytes, text_t *out, why_t *why);
// The same for an open file, which `name` stands for in errors.
err_t fs_read_fd(int fd, const char *name, size_t max_bytes, text_t *out, why_t *why) MUST_USE;
// Fills `buf` with the start of the file and a NUL, without waiting for a pipe. Returns false, with
// errno and an empty text, if the file cannot be read.
bool fs_read_start(const char *path, char *buf, size_t size);
// Returns the number behind the first `mark` in the file's first lines; 0: there is none.
int64_t fs_number_after(const char *path, const char *mark);

#define FS_KEEP_MODE ((mode_t) - 1) // the file must exist; its owner stays, too
// Writes beside the file and renames, so that a reader sees the old or the new content, also after
// a power failure. The umask has no effect on `mode`.
err_t fs_replace(const char *path, const void *data, size_t len, mode_t mode, why_t *why) MUST_USE;
// The same without waiting for the disk, for files that are written again at each start.
err_t fs_replace_unsynced(const char *path, const void *data, size_t len, mode_t mode,
                          why_t *why) MUST_USE;
// Writes a new file and waits for the disk. ERR_EXISTS: the file stays as it is.
err_t fs_create(const char *path, const void *data, size_t len, mode_t mode, why_t *why) MUST_USE;
// Writes in place, as a shell's ">" does. Use it for a path that the user gave: it may be a device.
err_t fs_write(const char *path, const void *data, size_t len, why_t *why) MUST_USE;

// Syncs the folder that has `path`, so that a new name outlasts a power cut. Errors are ignored.
void fs_sync_parent(const char *path);
// Waits until the file system of `path` is written to its disk. Unlike sync(2), it reports errors,
// and does not wait for another mount that hangs.
err_t fs_sync_disk(const char *path, why_t *why) MUST_USE;

// Makes the folder with `mode`, and missing parents with 0755. It may exist already.
err_t fs_make_dirs(const char *path, mode_t mode, why_t *why) MUST_USE;
