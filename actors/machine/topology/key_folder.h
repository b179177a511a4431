// key_folder - reads a master's folder pki for key_plan.h, and performs or explains the plan.
//
// No file is lost: one that is replaced and that no keyring holds is kept as NAME.before-TIME.
#pragma once
#include "actors/machine/topology/key_plan.h"
#include "actors/machine/topology/key_record.h"
#include "runtime/base/bytes.h"

typedef struct {
    key_copies_t copies;
    bool has_keyring_file;
    Keys__Keyring *ring; // NULL: missing, garbled, or not the recorded one
} key_set_t;

typedef struct {
    arena_t *arena;
    const char *dir;
    key_record_t record;
    key_fit_t fit;        // of the own keyring, if its file is sound
    key_set_t own, saved; // `saved`: of a backup; empty without one
} key_folder_t;

// Fails if a file exists and cannot be read.
err_t key_folder_read(arena_t *arena, const char *dir, const key_record_t *record,
                      key_folder_t *ret_folder, why_t *why) MUST_USE;
// `keyring.at` NULL: the backup has no such file.
void key_folder_set_backup(key_folder_t *folder, const key_copies_t *copies, bytes_t keyring);
key_plan_t key_folder_plan(const key_folder_t *folder, key_occasion_t occasion);
// Returns ERR_NOT_FOUND, with the file and the next steps, if the plan is a refusal.
err_t key_folder_check(const key_folder_t *folder, key_occasion_t occasion, why_t *why) MUST_USE;
// The same for a master that runs. It also fails if the next start must make the keyring anew.
err_t key_folder_check_running(const key_folder_t *folder, why_t *why) MUST_USE;
// Checks, then writes. Afterwards only `folder->record` is current, and the caller must store it.
err_t key_folder_mend(key_folder_t *folder, key_occasion_t occasion, why_t *why) MUST_USE;
// Takes the files as they are, whatever the record says. A keyring with other keys is set aside.
// With `may_make_keys` so is a damaged key, and a new one takes its place. The
// caller must store `folder->record`.
err_t key_folder_accept(key_folder_t *folder, bool may_make_keys, why_t *why) MUST_USE;
// Returns the record for the present keys. A part that is lost stays in it.
key_record_t key_folder_record(const key_folder_t *folder);
