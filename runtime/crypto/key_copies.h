// key_copies - converts between a keyring and the texts of the other key files, and checks both.
// Pure. Without a keyring these files are the keys themselves; else they are copies:
//
//     ca.crt          all accepted CAs, the active one first
//     ca.key, sa.key  the active keys
//     front-proxy/    the CA that signs for the gateway
//     secrets.keys    the keys of Secrets, in the form that sealed.h describes
#pragma once
#include "runtime/crypto/keyring.h"

// A certificate and its key are one part: neither is of use with another one.
typedef enum {
    KEY_PART_CA,
    KEY_PART_FRONT,
    KEY_PART_ACCOUNTS,
    KEY_PART_SECRETS,
    KEY_PART_COUNT
} key_part_t;

typedef struct {
    const char *cert, *secret; // NULL: there is no such file
} key_copy_t;
typedef struct {
    key_copy_t of[KEY_PART_COUNT];
} key_copies_t;

extern const key_copies_t key_copies_names; // of the files, relative to the folder pki

// Returns the id of a key with this secret.
const char *keyring_id_of(arena_t *arena, const char *secret);
// Returns a short hash that changes when the part is rotated or replaced.
const char *key_copy_id(arena_t *arena, key_part_t part, key_copy_t copy);
// Returns false if a text is missing or garbled, or if the key is not that of the certificate.
bool key_copy_is_sound(key_part_t part, key_copy_t copy);
// Returns false if one of the keys in use, or any key of Secrets, is garbled.
bool key_copies_keyring_is_sound(const Keys__Keyring *ring);

key_copies_t key_copies_from_keyring(arena_t *arena, const Keys__Keyring *ring);
// Returns generation 0. It needs both CAs. The first key of Secrets is active if `encrypts`. If
// ca.crt is from an open rotation, its other CA becomes the former one.
Keys__Keyring *key_copies_to_keyring(arena_t *arena, const key_copies_t *copies, bool encrypts);
// Returns a keyring with only the keys of secrets.keys, all retired. `text` may be NULL.
Keys__Keyring *key_copies_parse_secrets(arena_t *arena, const char *text);
// Returns true if the keyring was made from copies during the last rotation of the CA. The copies
// lack the gateway's new CA, so that rotation does not replace the old one.
bool key_copies_kept_old_front(const Keys__Keyring *ring);
