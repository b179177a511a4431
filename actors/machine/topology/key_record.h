// key_record - describes the keys that a master has used, and compares key files with them. Pure.
//
// A file that can be parsed may still be outdated, or be from another cluster. Such a file counts
// as lost (key_plan.h). The record is stored with that of the data folder (data_record.h).
#pragma once
#include "runtime/crypto/key_copies.h"

// The keys that a restore has replaced by older ones. All zero: there are none.
typedef struct {
    const char *ids[KEY_PART_COUNT]; // NULL: the part did not go back, or is current again
    uint64_t generation;             // of the keyring that had them
    int64_t wall_ms;                 // the time of the restore
} key_loss_t;

typedef struct {
    uint64_t generation;             // the highest of its present keys; 0: it has had no keyring
    const char *ids[KEY_PART_COUNT]; // from key_copy_id; NULL: the part was not in use
    const char *lineage;             // keyring_lineage.h; NULL: not known
    const char *cas;                 // hashes of all keys of CAs that were active, the latest last
    const char *front_key;           // hash of the key of the gateway's CA
    key_loss_t loss;
} key_record_t;

typedef enum {
    KEY_FIT_CURRENT,  // the recorded keyring, or a successor
    KEY_FIT_INTERIM,  // it has a lower generation, but accepts only the recorded keys
    KEY_FIT_OUTDATED, // or cut between two keys
    KEY_FIT_FOREIGN,
} key_fit_t;

key_fit_t key_record_fit(const key_record_t *record, const Keys__Keyring *ring);
// Returns true if the sound `copy` is the recorded part or a successor, or if none is recorded.
// A CA that is new and that Troupe has not made is a successor: users may bring their own.
bool key_record_accepts(const key_record_t *record, key_part_t part, key_copy_t copy);
// Records that the part is in use. A copy without a secret means that it is not.
void key_record_set_part(arena_t *arena, key_record_t *record, key_part_t part, key_copy_t copy);
void key_record_set_keyring(arena_t *arena, key_record_t *record, const Keys__Keyring *ring);
// Adds the parts that differ from those of `before` to the loss.
void key_record_note_loss(key_record_t *record, const key_record_t *before, int64_t now_wall_ms);
// Returns lines that ask for the rotation of the keys that went back, or NULL.
const char *key_record_advise(arena_t *arena, const key_record_t *record);
