// file_sync - makes one file equal to another. The functions return 0 or an errno.
#pragma once
#include "runtime/base/check.h"
#include <sys/stat.h>

// Writes the blocks that differ, and reads no hole. `goes_on` is called for each piece; if it
// returns false, the result is ECANCELED.
int file_sync_content(int from, int to, off_t size, bool (*goes_on)(void *arg), void *arg) MUST_USE;
// Sets the owner, the extended attributes, the mode and the time of modification. The descriptors
// may have O_PATH, and be of a link.
int file_sync_attributes(int from, int to, const struct stat *st) MUST_USE;
