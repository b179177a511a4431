// record_files - finds and loads the two files of a machine's record. It serves the files of this
// folder; other modules use data_record.h.
#pragma once
#include "actors/machine/record/machine_record.h"

enum { RECORD_BYTES_MAX = 1 << 20 };

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *data;        // the data folder, as a plain path
    const char *path, *copy; // in the configuration folder; in the data folder
    const char *kept;        // has the disks of what a reset has kept, until the next start
    bool exists;             // also if it is empty or cannot be read
    machine_record_t is;
} record_files_t;

// Drops repeated slashes, "." and a slash at the end. Links stay: their target may be missing.
const char *record_plain_path(arena_t *arena, const char *path);
const char *record_read_text(arena_t *arena, const char *path); // "": it cannot be read
record_files_t record_files_load(arena_t *arena, const topology_vars_t *vars);

// A store member of a topology.
typedef struct {
    const char *dir;
    bool joins, has_peers;
} record_store_t;

typedef struct {
    record_store_t *at;
    size_t len;
} record_stores_t;

record_stores_t record_stores_of(arena_t *arena, const topology_t *t);
bool record_stores_have(record_stores_t stores, const char *dir);
const char *record_pki_of(arena_t *arena, const topology_t *t); // NULL: it is no master
