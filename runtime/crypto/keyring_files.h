// keyring_files - reads and writes the keyring in a master's pki folder.
//
// The first rotation makes DIR/keyring, which is replaced as a whole. From then on the other files
// are copies, for people and for earlier releases:
//
//     ca.crt          all accepted CAs, the active one first
//     ca.key, sa.key  the active keys
//     front-proxy/    the CA that signs for the gateway
//     secrets.keys    the keys of Secrets, in the form that sealed.h describes
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/crypto/keyring.h"

#define KEYRING_FILE         "keyring"
#define KEYRING_SECRETS_FILE "secrets.keys"

// ERR_CORRUPT: the bytes are no keyring with an active CA and an active key for tokens.
err_t keyring_parse(arena_t *arena, bytes_t packed, Keys__Keyring **ret_ring, why_t *why) MUST_USE;
// Sets *ret_ring to NULL if the folder has no keyring.
err_t keyring_read(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) MUST_USE;
// Makes generation 0 from the other files. It is not written.
err_t keyring_from_files(arena_t *arena, const char *dir, Keys__Keyring **ret_ring,
                         why_t *why) MUST_USE;
// The same with only the keys of Secrets, to be merged into another keyring.
err_t keyring_of_secrets(arena_t *arena, const char *dir, Keys__Keyring **ret_ring,
                         why_t *why) MUST_USE;
// Returns the path of secrets.keys if that file has outlasted the keyring; else NULL.
const char *keyring_orphaned_secrets(arena_t *arena, const char *dir);
// Writes the keyring first, then the copies. Files that have the right content are not touched.
err_t keyring_write(const char *dir, const Keys__Keyring *ring, why_t *why) MUST_USE;
// Writes a keyring with the keys of the copies. It has no rotation in progress.
err_t keyring_rebuild(const char *dir, uint64_t generation, why_t *why) MUST_USE;
// Returns the id of a key with this secret.
const char *keyring_id_of(arena_t *arena, const char *secret);
