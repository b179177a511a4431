// keyring_files - reads and writes the keyring and the other key files in a master's pki folder.
//
// A cluster's first start, or else its first rotation or value, makes DIR/keyring, which is
// replaced as a whole. From then on the
// other files are copies (key_copies.h): for people, and to make a lost
// keyring anew. DIR/values is the copy of the values, which an earlier release drops from the
// keyring. Each keyring that is read or written gets the newer values of that copy.
// A key that a write would destroy is first kept as NAME.before-TIME, unless a step has retired it.
#pragma once
#include "runtime/base/bytes.h"
#include "runtime/crypto/key_copies.h"

#define KEYRING_FILE        "keyring"
#define KEYRING_VALUES_FILE "values"
enum { KEYRING_FILE_MAX_BYTES = 4 << 20 };

// ERR_CORRUPT: the bytes are no keyring with an active CA and an active key for tokens.
err_t keyring_parse(arena_t *arena, bytes_t packed, Keys__Keyring **ret_ring, why_t *why) MUST_USE;
// Returns `ring` with the newer values of a file KEYRING_VALUES_FILE, unless that is damaged or
// from another cluster.
Keys__Keyring *keyring_with_copy(arena_t *arena, const Keys__Keyring *ring, bytes_t packed);
// Sets *ret_ring to NULL if the folder has no keyring.
err_t keyring_read(arena_t *arena, const char *dir, Keys__Keyring **ret_ring, why_t *why) MUST_USE;
// Returns the value as keyring_values_get does. A keyring that cannot be read is an error.
err_t keyring_read_value(arena_t *arena, const char *dir, const char *name, const char **ret_text,
                         why_t *why) MUST_USE;
// A missing file is no error.
err_t keyring_read_copies(arena_t *arena, const char *dir, key_copies_t *ret_copies,
                          why_t *why) MUST_USE;
// Makes generation 0 from the other files. It is not written, and its keys of Secrets only decrypt.
err_t keyring_from_files(arena_t *arena, const char *dir, Keys__Keyring **ret_ring,
                         why_t *why) MUST_USE;
// Copies the file to NAME.before-TIME, unless it is missing or empty.
err_t keyring_keep_file(const char *dir, const char *name, why_t *why) MUST_USE;
// Writes the keyring first, then the copies. Files that have the right content are not touched.
err_t keyring_write(const char *dir, const Keys__Keyring *ring, why_t *why) MUST_USE;
// Writes only the texts that are not NULL.
err_t keyring_write_copies(const char *dir, const key_copies_t *copies, why_t *why) MUST_USE;
