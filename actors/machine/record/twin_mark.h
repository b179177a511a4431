// twin_mark - keeps a machine down whose key another machine uses, as after a disk was cloned.
//
// Both have the volumes of one node. If they took turns, each would undo the other's writes.
#pragma once
#include "runtime/base/why.h"

#define TWIN_MARK "twin" // in the data folder

// Writes the mark. Returns ERR_CONFLICT, with the next steps.
err_t twin_mark_set(const char *data, const char *cause, why_t *why) MUST_USE;
// ERR_CONFLICT, with the next steps: the mark is there.
err_t twin_mark_check(const char *data, why_t *why) MUST_USE;
