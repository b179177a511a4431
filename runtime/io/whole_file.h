// whole_file - reads a file only when no program is writing it.
//
// Half of a manifest may be valid, and then looks as if its other objects were deleted.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"

// As fs_read. ERR_UNAVAILABLE: the file is open for writing, or has changed during the read. The
// kernel does not report the writers of a file on a network share, or of another user's file to a
// process without root.
[[nodiscard]] err_t whole_file_read(const char *path, size_t max_bytes, text_t *out, why_t *why);
