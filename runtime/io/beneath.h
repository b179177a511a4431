// beneath - reaches files below a folder that another party can change, such as a pod's volume.
//
// That party can replace any entry by a link, a pipe or a device between two system calls. So a
// path is opened one name at a time without following links, and all further work uses the
// descriptor. The top folder itself is trusted, and may be a link.
//
// Each function returns a descriptor, or -1 and errno. ELOOP: the path has a link. EXDEV: it has
// "..". ENXIO: the file is of another type.
#pragma once
#include "runtime/base/check.h"
#include <sys/types.h>

// Returns a descriptor with O_PATH, which opens no device and waits for no pipe.
int beneath_find(const char *top, const char *below) MUST_USE;
// Does the same, and makes each missing entry a folder with `mode`. The umask has no effect.
int beneath_make(const char *top, const char *below, mode_t mode) MUST_USE;
// Opens the file of a descriptor again with `flags`. It must be a regular file, or a folder if
// `flags` has O_DIRECTORY.
int beneath_reopen(int found, int flags) MUST_USE;

// A path that leads to the file of a descriptor, for calls that take no descriptor.
typedef struct {
    char text[40];
} beneath_path_t;
beneath_path_t beneath_path(int fd);
