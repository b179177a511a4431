// aside_keys - keeps a master's keys and shared settings beside a store that is set aside.
//
//     DATA/store.before-TIME     DATA/pki.before-TIME, with a copy of settings/cluster.json
//     DATA/store.given-up-TIME   DATA/pki.given-up-TIME, the same
//
// Masters take the keyring with the highest generation. If a former store came back with later
// keys, these would replace the keys and settings of all masters. So each path that sets a store
// aside calls this module, and `troupe accept store` brings both back.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Copies the keys and settings for the store `dir`, whose former folder is now `kept`. Does nothing
// if `dir` is not DATA/store, `kept` is NULL or missing, or the copy exists. A failure is only
// logged, since it must not stop a repair.
void aside_keys_copy(const char *dir, const char *kept);
// Returns the folder of keys that belongs to `kept`. It may be missing.
const char *aside_keys_path(arena_t *arena, const char *data, const char *kept);
// Copies the settings into that folder of keys. Settings that cannot be read get no copy.
err_t aside_keys_add_settings(const char *data, const char *keys, why_t *why) MUST_USE;
