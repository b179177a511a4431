// machine_record - parses and prints what a machine has recorded about itself. Pure.
//
//     data PATH
//     node NAME
//     run PATH
//     pki PATH
//     key FILE HASH     one line for each part of the keys that is in use (key_folder.h)
//     keyring NUMBER    its highest generation, after a rotation
//     key-NAME HASHES   the lineage, the keys of the CAs, and lost keys (key_record.h)
//     needs PATH        see needed_files.h
//     disk ...          see needed_disks.h and run_count.h
//     store ID PATH     one line for each cluster id that this store folder has had
//
// Unknown lines and one without its line end are ignored.
#pragma once
#include "actors/machine/record/needed_files.h"
#include "actors/machine/record/run_count.h"
#include "actors/machine/topology/key_record.h"

#define MACHINE_RECORD_KEY_WORD "key" // each line about keys begins with it, and no other one

typedef struct {
    uint64_t id;
    const char *dir;
} recorded_store_t;

// A text is NULL if the record lacks its line.
typedef struct {
    bool is_readable; // false: it is missing, damaged, or that of another data folder
    const char *data; // also NULL if the folder was moved since
    const char *node, *run, *pki;
    key_record_t keys;
    needed_files_t needs;
    needed_disks_t disks;
    run_counts_t counts;
    recorded_store_t *stores;
    size_t stores_len;
} machine_record_t;

// Parses one file as it is. The results of all functions are in the arena.
machine_record_t machine_record_parse(arena_t *arena, const char *text);
// Returns what the record and its copy say together about the folder `data`. Either may be "".
machine_record_t machine_record_join(arena_t *arena, const char *data, const char *record,
                                     const char *copy);
// `dir` NULL: any folder. `id` 0: any cluster.
bool machine_record_has_store(const machine_record_t *r, uint64_t id, const char *dir);
// Does nothing if the id is 0, or is recorded for that folder.
void machine_record_add_store(arena_t *arena, machine_record_t *r, recorded_store_t store);

void machine_record_print(const machine_record_t *r, text_t *out);
void machine_record_print_keys(const key_record_t *keys, text_t *out);
