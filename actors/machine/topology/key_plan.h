// key_plan - decides what a start and a restore do about lost and damaged key files. Pure.
//
// The invariants. test_key_plan.c checks the plan for all views; test_key_model.c checks them with
// real files on three masters.
//
//  1. A file that differs from the master's record, and is no successor, is lost (key_record.h).
//  2. A keyring that is not lost is the truth. The other files are written from it.
//  3. A key that the master had is never replaced by a new one: the start is refused instead.
//  4. No start and no peer makes an older key active again. A restore does so only after a
//  question.
//     The key of the stored Secrets has no substitute, unless the store goes back, too.
//  5. A master never uses the keyring of another cluster (keyring_lineage.h).
//  6. A key that is overwritten is first kept in a copy (keyring_files.h). Only the step of a
//     rotation that retires a key deletes it.
//  7. A restore replaces a sound key only by the keyring of a backup that is newer.
//  8. After a restore that is not refused, the start is not refused.
//  9. Advice never leads to masters with different keys. `status` names such masters.
// 10. A generation is the age of the keys, not of the file. A keyring that is made anew ranks below
//     the one that had its oldest key, so the keyring of a peer or of a later backup replaces it.
// 11. After keys have gone back, `status` asks for their rotation until newer ones are in use.
#pragma once
#include "runtime/crypto/key_copies.h"

typedef enum {
    KEY_OCCASION_START_ALONE,
    KEY_OCCASION_START_WITH_PEERS,
    KEY_OCCASION_RESTORE_KEYS, // the store stays
    KEY_OCCASION_RESTORE,      // the store goes back, and this master is the only one
} key_occasion_t;

typedef enum {
    KEY_FILES_ABSENT,
    KEY_FILES_BROKEN, // empty, garbled, no matching pair, or not the recorded key
    KEY_FILES_SOUND,
} key_files_state_t;

typedef enum {
    KEY_SAVED_NONE,  // the backup lacks the part, or has it garbled
    KEY_SAVED_OTHER, // it differs from the one that the master has, or had last
    KEY_SAVED_SAME,  // also if the master has never had one
} key_saved_t;

typedef enum {
    KEY_RING_NONE,    // there was no rotation
    KEY_RING_LOST,    // it is recorded, and missing, garbled, outdated or foreign
    KEY_RING_GARBLED, // and not recorded: the record does not say which parts it had
    KEY_RING_INTERIM, // it has the recorded keys, but a lower generation
    KEY_RING_SOUND,
} key_ring_state_t;

// Compares the backup's keyring with the one that the master has, or had last.
typedef enum { KEY_AGE_NO_KEYRING, KEY_AGE_OLDER, KEY_AGE_EQUAL, KEY_AGE_NEWER } key_age_t;

typedef struct {
    key_occasion_t occasion;
    key_ring_state_t ring;
    key_age_t saved_ring;
    struct {
        key_files_state_t files; // in the keyring, if that can be read
        bool is_recorded;        // the master has used this part
        key_saved_t saved;
    } parts[KEY_PART_COUNT];
} key_view_t;

typedef enum {
    KEY_WRITE_NO_KEYRING,
    KEY_WRITE_OWN_KEYRING,
    KEY_WRITE_SAVED_KEYRING,
    KEY_WRITE_NEWEST_KEYRING,  // from the parts, if no record and no peer has a generation
    KEY_WRITE_INTERIM_KEYRING, // from the parts, just below the recorded generation
} key_write_t;

typedef struct {
    bool is_refused; // nothing is written
    key_part_t lacking;
    bool takes[KEY_PART_COUNT]; // from the backup
    key_write_t keyring;
    bool encrypts;        // a keyring from the parts uses the first key of Secrets
    bool goes_back;       // keys that were replaced come back, or encryption ends: ask first
    bool ignores_secrets; // secrets.keys exists, but no keyring or record says that it is in use
} key_plan_t;

key_plan_t key_plan(const key_view_t *view);
