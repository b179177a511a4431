// dev_state - saves the objects of a running development cluster, and puts them back.
#pragma once
#include "actors/shared/command/client.h"
#include "cli/dev/state_plan.h"
#include "runtime/base/why.h"

// `folder` is that of the cluster (dev_folder.h). The file is one of `troupe snapshot save`.
err_t dev_state_save(const char *folder, const char *file, why_t *why) MUST_USE;
// Also ends all faults. Nothing is changed if the file is damaged.
err_t dev_state_restore(const char *folder, const char *file, why_t *why) MUST_USE;
// The same with these keys.
err_t dev_state_put(const char *folder, state_keys_t keys, why_t *why) MUST_USE;
// Returns all keys of the store at one revision, in the arena.
err_t dev_state_read(client_t *store, arena_t *arena, state_keys_t *ret_keys, int64_t *ret_revision,
                     why_t *why) MUST_USE;
