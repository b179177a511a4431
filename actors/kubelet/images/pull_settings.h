// pull_settings - reads registries.yaml from the disk, and keeps containerd's files up to date.
//
// containerd reads hosts.toml at each pull. It takes the proxy and the system's CAs
// only at its start, so a fingerprint of these shows when it must be restarted.
#pragma once
#include "actors/kubelet/images/registries.h"
#include "actors/kubelet/kubelet.h"

typedef struct {
    const char *const *environment; // containerd's; ends with NULL
    uint64_t fingerprint;
} pull_settings_t;

// Checks the file, and that the files which it names can be read. A missing file is an empty one.
err_t pull_settings_read(arena_t *arena, const char *path, registries_t *ret, why_t *why) MUST_USE;
// Reads the file and writes the hosts.toml files. After an error in the file, it does so as if the
// file were empty. `ret` is always filled, in the arena. `hides_folder`: the registry
// `local` is left out (pull_source.h), unless another process holds it. A file that had
// content and is empty now is an error.
err_t pull_settings_apply(arena_t *arena, const kubelet_args_t *args,
                          const registries_local_t *local, bool hides_folder, pull_settings_t *ret,
                          why_t *why) MUST_USE;
// Puts the images folder back into the hosts.toml files, and keeps it there until the caller closes
// `ret_fd`. For a process that pulls from the folder without the runtime actor.
err_t pull_settings_hold_folder(arena_t *arena, const char *data_dir, int *ret_fd,
                                why_t *why) MUST_USE;
