// file_sync - makes one file equal to another. The functions return 0 or an errno.
#pragma once
#include "runtime/base/check.h"
#include <sys/stat.h>

// Makes `to` a reflink: both files then share their blocks. `to` must not be the longer one.
int file_sync_clone(int from, int to) MUST_USE;
// Makes a reflink if the file system can. Otherwise it writes the blocks that differ, and reads no
// hole. `goes_on` is called for each piece; if it returns false, the result is ECANCELED.
int file_sync_content(int from, int to, off_t size, bool (*goes_on)(void *arg), void *arg) MUST_USE;
// Sets the owner, the extended attributes, the mode and the time of modification. The descriptors
// may have O_PATH, and be of a link.
int file_sync_attributes(int from, int to, const struct stat *st) MUST_USE;
