// keyring - holds the keys that all masters share, and decides each step of their rotation. Pure.
//
//     ADD             USE                  RETIRE
//     ──────► NEXT ───────► ACTIVE ──────► FORMER ───────► RETIRED
//             accepted      signs   (USE)  accepted        refused
//
// A step is taken only when all masters have the same keyring. So every master accepts a key before
// any master uses it. A key of Secrets goes from ACTIVE to RETIRED and is never removed: snapshots
// and the store's history still need it.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/keys.pb-c.h"

#define KEYRING_CA_PREFIX    "troupe-ca-" // begins the name of each CA that a rotation makes
#define KEYRING_FIRST_PREFIX "first-"     // begins the id of a new cluster's key of Secrets

// Returns NULL if there is no such key. `ring` may be NULL.
const Keys__Key *keyring_find(const Keys__Keyring *ring, Keys__Purpose purpose, Keys__Stage stage);
// Returns the key that encrypts Secrets, or NULL. The key that the cluster got at its first start
// yields to a file of the user's keys; the key of a rotation does not.
const Keys__Key *keyring_sealing_key(const Keys__Keyring *ring, bool has_key_file);
void keyring_add(arena_t *arena, Keys__Keyring *ring, const Keys__Key *key); // texts are borrowed
// Returns a text that is equal for equal keys and values (keyring_values.h). It has no secret.
const char *keyring_version(arena_t *arena, const Keys__Keyring *ring);
// Returns true if that master has this keyring, as far as its release can keep it. `state` may be
// NULL.
bool keyring_is_reported(arena_t *arena, const Keys__Keyring *ring, const Keys__MasterState *state);
Keys__Keyring *keyring_without_secrets(arena_t *arena, const Keys__Keyring *ring);

// Returns the next generation. `added` is the new key of an ADD. ERR_CONFLICT: the step does not
// fit the keyring.
err_t keyring_step(arena_t *arena, const Keys__Keyring *ring, const Keys__Step *step,
                   const Keys__Key *added, int64_t now_wall_ms, Keys__Keyring **ret_ring,
                   why_t *why) MUST_USE;
// Returns the newer keyring. If only the older one has some keys of Secrets, as after a restore,
// the result is a new generation with these keys, too. It has the newer one of each value.
const Keys__Keyring *keyring_merge(arena_t *arena, const Keys__Keyring *a, const Keys__Keyring *b);
// The same if the caller has decided which one is newer.
const Keys__Keyring *keyring_with_secrets(arena_t *arena, const Keys__Keyring *newer,
                                          const Keys__Keyring *older);

// Return the certificates of all accepted CAs as PEM, the active one first.
const char *keyring_bundle(arena_t *arena, const Keys__Keyring *ring);
const char *keyring_front_bundle(arena_t *arena, const Keys__Keyring *ring);
// Returns the key whose front CA signs. That is the former one during the overlap: other API
// servers need time to load the new bundle.
const Keys__Key *keyring_front_signer(const Keys__Keyring *ring);
