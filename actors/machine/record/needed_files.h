// needed_files - configuration files whose absence would silently change what a machine does.
//
// Without its configuration file, an audit log or the encryption of Secrets would be off. So the
// record of the data folder (data_record.h) has a line `needs PATH` for each one that is in use.
#pragma once
#include "actors/machine/topology/topology.h"

#define NEEDED_FILES_WORD "needs"

enum { NEEDED_FILES = 5 };
typedef struct {
    const char *paths[NEEDED_FILES];
    size_t len;
} needed_files_t;

// Does nothing if a file of that name is listed, in any folder. The path is borrowed.
void needed_files_add(needed_files_t *files, const char *path);
// Returns the files for the next record, in the arena.
needed_files_t needed_files_next(arena_t *arena, const topology_t *t,
                                 const needed_files_t *recorded);
// Returns ERR_NOT_FOUND, with the next steps, if a recorded one is missing or empty.
err_t needed_files_check(const topology_t *t, const needed_files_t *recorded, why_t *why) MUST_USE;
