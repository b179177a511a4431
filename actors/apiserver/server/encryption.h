// encryption - Secrets are encrypted between this server and the store; everything else is stored
// as it is. Private to the API server.
//
//     job_send ──► encryption_encrypt ──► store ──► encryption_decrypt ──► cache
//
// The keys are those of the keyring and of the file `encryptionKeys`. What the store holds under an
// older key, or not encrypted, is written again: after each start, and when the keyring gets a new
// active key.
#pragma once
#include "actors/apiserver/server/args.h"
#include "actors/shared/store_keys/keys.h"
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"
#include "runtime/crypto/sealed.h"
#include "troupe/store.pb-c.h"

typedef struct {
    sealed_keys_t *keys;       // NULL: nothing is encrypted
    sealed_keys_t *of_file;    // NULL: there is no file
    const Keys__Keyring *ring; // borrowed; NULL: there is none
    map_t old;                 // paths of Secrets that are to be written again -> themselves
    uint64_t changes;          // counts the times that the first key may have changed
} encryption_t;

err_t encryption_start(encryption_t *x, const apiserver_args_t *args, why_t *why) MUST_USE;
void encryption_forget(encryption_t *x);                                   // before a new load
void encryption_read_again(encryption_t *x, const apiserver_args_t *args); // a key may be new
void encryption_stop(encryption_t *x);
// `ring` is borrowed until the next call. The keyring before it must still be valid.
void encryption_set_keyring(actor_t *me, const Keys__Keyring *ring);

void encryption_encrypt(actor_t *me, Store__TxnRequest *txn);
bytes_t encryption_decrypt(actor_t *me, const Store__KeyValue *kv); // at NULL: damaged
// Returns a message if this server lacks the right key for the value, else NULL.
const char *encryption_problem(actor_t *me, const Store__KeyValue *kv);
// Notes for each value from the store whether the Secret must be written again.
void encryption_note(actor_t *me, const Store__KeyValue *kv);
