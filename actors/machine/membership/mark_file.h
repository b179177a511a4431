// mark_file - keeps the mark of a worker or a witness across restarts (runtime/eras/eras.h).
//
// The file is in the folder of machines, and has one line: the era in hex, and the revision.
#pragma once
#include "runtime/base/why.h"
#include "runtime/eras/eras.h"

#define MARK_FILE "mark"

// Returns an empty mark if the file is missing or damaged.
era_mark_t mark_file_read(const char *folder);
// Writes a new era at once. A new revision alone is written once an hour, or if `is_due`.
err_t mark_file_follow(eras_t *eras, const char *folder, bool is_due, why_t *why) MUST_USE;
