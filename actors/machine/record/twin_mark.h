// twin_mark - keeps a machine down whose key another machine uses, as after a disk was cloned.
//
// Both have the volumes of one node. If they took turns, each would undo the other's writes.
#pragma once
#include "runtime/base/why.h"

#define TWIN_MARK "twin" // in the data folder

// Writes the mark if a process has ended for that reason. Returns true then, with the next steps.
bool twin_mark_set(const char *data, const char *last_words, why_t *why);
// ERR_CONFLICT, with the next steps: the mark is there.
err_t twin_mark_check(const char *data, why_t *why) MUST_USE;
