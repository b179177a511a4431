// keyring_values - reads and changes the named values that travel with the keyring. Pure.
//
// A value is a setting that all masters share, and that must not be an API object. Each one has its
// own generation, so a change of a value never makes old keys win, and old keys never bring an old
// value back. A value that is ended stays with an empty text, or a peer would bring it back.
#pragma once
#include "runtime/crypto/keyring.h"

enum { KEYRING_VALUE_MAX_BYTES = 256 << 10 };

// Returns NULL if it was never set, and "" if it was ended. `ring` may be NULL.
const char *keyring_values_get(const Keys__Keyring *ring, const char *name);
// Returns the keyring after a step SET_VALUE on the master `origin`. ERR_CONFLICT: the step is for
// another version.
err_t keyring_values_step(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                          const char *origin, int64_t now_wall_ms, const Keys__Keyring **ret_ring,
                          why_t *why) MUST_USE;
// Returns `ring` with each newer value of `other`, or `ring` itself if there is none. `other` may
// be NULL.
const Keys__Keyring *keyring_values_merge(arena_t *arena, const Keys__Keyring *ring,
                                          const Keys__Keyring *other);
