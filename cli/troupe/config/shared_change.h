// shared_change - changes the settings that all masters share (shared_settings.h).
#pragma once
#include "actors/machine/admin/store_ops.h"

bool shared_change_has_key(arena_t *arena, const char *assignment); // KEY=VALUE
// Sets these KEY=VALUE, and removes a key without a value. Without words, all values of this master
// become those of the cluster. With `forces`, masters that are down get them when they return.
err_t shared_change(arena_t *arena, const topology_t *t, const char *const *words, size_t len,
                    bool forces, why_t *why) MUST_USE;
