// unpack - writes the archive of the single file into a version's folder.
//
// A dynamic program names its loader by an absolute path. So the programs in the archive have a
// long placeholder in the place of their folder, and get the real one here.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/base/why.h"

// scripts/single-file fills it with "x" up to UNPACK_FOLDER_MAX characters.
#define UNPACK_PLACEHOLDER "/troupe-folder-"
enum { UNPACK_FOLDER_MAX = 240 };

// Returns whether the folder was unpacked at this path, and still has all of its files.
bool unpack_is_whole(const char *folder);

// Writes each file anew, also while programs run from the folder. After a crash or a power cut the
// folder is either whole, or known not to be. The folder must exist; an empty one is removed after
// an error. ERR_CORRUPT: the archive is damaged.
err_t unpack_into(const char *folder, bytes_t packed, why_t *why) MUST_USE;

// Replaces the placeholder in each C string of the program. The rest of the string moves up.
void unpack_relocate(uint8_t *program, size_t len, const char *folder);
