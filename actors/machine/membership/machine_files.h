// machine_files - the folder of machines on disk: reads it, and replaces or removes single files.
#pragma once
#include "actors/machine/membership/folder_plan.h"
#include "runtime/base/why.h"

// All files *.cert. A file that cannot be understood has a name only. ERR_NOT_FOUND and others: the
// folder cannot be read.
err_t machine_files_read(arena_t *arena, const char *dir, known_machine_t **ret_files,
                         size_t *ret_len, why_t *why) MUST_USE;
// One of them. ERR_NOT_FOUND: it is missing or cannot be understood.
err_t machine_files_read_one(arena_t *arena, const char *dir, const char *name,
                             known_machine_t *ret_file, why_t *why) MUST_USE;
// The file appears whole or not at all. The folder is made if it does not exist.
err_t machine_files_write(const char *dir, const known_machine_t *m, why_t *why) MUST_USE;
// Gives a file that was read a new address, and keeps the old one in `moved-from` (folder_plan.h).
// Does nothing if the file has this address.
err_t machine_files_move(const char *dir, const known_machine_t *file, const char *address,
                         why_t *why) MUST_USE;
err_t machine_files_remove(const char *dir, const char *name, why_t *why) MUST_USE;
