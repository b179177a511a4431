// sealed - values that are encrypted before they are stored, and their keys.
//
//     "k8s:enc:troupe:v1:NAME:" | salt | AES-256-GCM(key of this value; the value) | tag
//
// Each value has a key of its own, made from the salt and the key NAME, so one key can seal any
// number of values. The place of a value is authenticated with it: moved to another place it cannot
// be opened. The file of keys has one a line, `NAME BASE64-OF-32-BYTES`. The first one seals, all
// open; so a new key is added first and an old one removed last. The name `identity` without a key
// means: not encrypted. The line `NAME lost` gives up the values of that name that no key opens.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/bytes.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "runtime/crypto/keyring.h"

typedef struct sealed_keys sealed_keys_t;

// ERR_INVALID: the text of a line is wrong, or others may read the file.
err_t sealed_keys_read(const char *path, sealed_keys_t **ret_keys, why_t *why) MUST_USE;
// Reads the file only to report its errors and warnings (typed_file.h).
err_t sealed_keys_check(const char *path, text_t *warnings, why_t *why) MUST_USE;
sealed_keys_t *sealed_keys_parse(bytes_t content) MUST_USE; // of that file; NULL: it is invalid
bool sealed_text_is_valid(const char *text);                // as the content of that file
// Returns the keys of both, or NULL if there are none. keyring_sealing_key seals, if there
// is one. Both arguments may be NULL.
sealed_keys_t *sealed_keys_join(const sealed_keys_t *of_file, const Keys__Keyring *ring) MUST_USE;
// Adds the keys of `more` behind those of `keys`. `more` is taken, and either may be NULL; without
// `keys` nothing is added.
void sealed_keys_add(sealed_keys_t *keys, sealed_keys_t **more);
void sealed_keys_destroy(sealed_keys_t **keys);
const char *sealed_keys_first(const sealed_keys_t *keys); // its name

// `keys` may be NULL: there are none. A value that is not sealed opens as it is.
bytes_t sealed_close(arena_t *arena, const sealed_keys_t *keys, bytes_t place, bytes_t value);
bytes_t sealed_open(arena_t *arena, const sealed_keys_t *keys, bytes_t place,
                    bytes_t value); // at NULL: another key, another place, or damaged
// Returns why the value does not open, as "is encrypted with …" and the next step. NULL: it opens,
// or its key is declared lost.
const char *sealed_problem(arena_t *arena, const sealed_keys_t *keys, bytes_t place, bytes_t value);
// Returns the name of the key that has sealed the value, or NULL if it is not sealed.
const char *sealed_key_name(arena_t *arena, bytes_t value);
// Returns true if the first key has sealed the value, or the next key of a rotation.
bool sealed_is_current(const sealed_keys_t *keys, bytes_t value);
