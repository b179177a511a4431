// key_plan - decides what a start and a restore do about lost and damaged key files. Pure.
//
// The rules, which tests/unit/cli/troupe/topology/test_key_plan.c checks for all views:
//
//  1. A sound keyring is the truth. The other files are written from it.
//  2. A key that the master had is never replaced by a new one: the start is refused instead.
//  3. A sound key is replaced only by the keyring of a backup that is newer.
//  4. An outdated key comes back only after a question. The key of the stored Secrets has no
//     substitute, unless the store goes back, too.
//  5. After a restore that is not refused, the start is not refused.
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
    KEY_FILES_BROKEN, // empty, garbled, half of a pair, or a pair that does not match
    KEY_FILES_SOUND,
} key_files_state_t;

typedef enum {
    KEY_SAVED_NONE,  // the backup lacks the part, or has it garbled
    KEY_SAVED_OTHER, // it differs from the one that the master has, or had last
    KEY_SAVED_SAME,  // also if the master has never had one
} key_saved_t;

typedef enum {
    KEY_RING_NONE,    // there was no rotation
    KEY_RING_LOST,    // it is recorded, and missing or garbled
    KEY_RING_GARBLED, // and not recorded: the record does not say which parts it had
    KEY_RING_INTERIM, // sound, but of a lower generation than the recorded one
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
    KEY_WRITE_NEWEST_KEYRING,  // from the parts, with a generation above that of every backup
    KEY_WRITE_INTERIM_KEYRING, // from the parts, with generation 0: that of any peer replaces it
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
