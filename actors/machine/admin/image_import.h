// image_import - copies an archive into the images folder, as a plain tar file, and removes it.
#pragma once
#include "actors/kubelet/images/image_folder.h"
#include "actors/machine/admin/runtime_client.h"
#include "runtime/base/arena.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

typedef struct {
    const char *path;   // of the copy
    const char **names; // of its images; ends with NULL
} image_import_t;

// Returns the images folder of a node with these settings.
image_folder_t image_import_folder(arena_t *arena, const char *images_dir, const char *data_dir);
// Removes images from the folder for good. `words` are names as a pod has them.
[[nodiscard]] err_t image_import_remove(arena_t *arena, const image_folder_t *folder,
                                        const char *const *words, size_t len, text_t *done,
                                        why_t *why);

// `source` is a path, or "-" for standard input. A terminal shows the progress. After an error the
// folder is unchanged. An earlier copy with the same names is replaced.
err_t image_import(arena_t *arena, const char *source, const image_folder_t *folder,
                   image_import_t *ret, why_t *why) MUST_USE;
// Has containerd pull the image. That replaces an older one of this name, which pods would go on
// using.
err_t image_import_unpack(runtime_client_t *client, const char *name, why_t *why) MUST_USE;
// Does that for all names, up to a nullptr, on the node with that data folder. `socket` and
// `run_dir` are those of runtime_client_open. Adds a line for each image to `done`.
[[nodiscard]] err_t image_import_unpack_all(const char *data_dir, const char *socket,
                                            const char *run_dir, const char *const *names,
                                            text_t *done, why_t *why);
