// image_folder - reads and changes the images folder, for `troupe image` and for the copies between
// masters. Every call may block.
//
// The version of an image is the modification time of its archive. Writers lock the folder. Only a
// removal deletes an archive, and only a newer archive with the same names replaces one.
#pragma once
#include "actors/kubelet/images/image_marks.h"
#include "runtime/base/text.h"

#define IMAGE_FOLDER_UNPACKED "images-unpacked" // in the data folder; see unpacker.h
// `troupe import` keeps the images of k3s in this archive, until it is finished. A copy of it would
// stay, and keep pods from asking their registries.
#define IMAGE_FOLDER_K3S_FILE "from-k3s.tar"

typedef struct {
    const char *path;
    const char *unpacked; // the folder with plain copies of compressed archives
} image_folder_t;

typedef struct {
    Images__Inventory *inventory; // without removed images, and without those of k3s
    bool stays_apart;             // the folder has HOST_DATA_NO_BACKUP; the inventory is empty then
    bool has_files;
} image_content_t;

// A missing folder is empty, and so is an archive that cannot be read.
[[nodiscard]] err_t image_folder_read(const image_folder_t *folder, arena_t *arena,
                                      image_content_t *ret_content, why_t *why);

// Orders two versions of one image as strcmp does. An incomplete one is older than all others.
int image_version_compare(const Images__Image *a, const Images__Image *b);

// The three functions below take whole names up to a nullptr; those of an archive are sorted.

// Gives the complete archive `fd`, which was opened with O_TMPFILE, its name in the folder. Its
// time is after all versions and removals of these images there, also if the clock is behind.
[[nodiscard]] err_t image_folder_add_import(const image_folder_t *folder, arena_t *arena, int fd,
                                            const char *const *names, const char **ret_path,
                                            why_t *why);
// Does the same for a copy, which keeps the time of its original. ERR_CONFLICT: a newer archive has
// its name.
[[nodiscard]] err_t image_folder_add_copy(const image_folder_t *folder, int fd,
                                          const char *const *names, int64_t time_ns, why_t *why);
// Removes all versions of these images. ERR_NOT_FOUND: no archive has one of them, and nothing is
// changed. Adds a line to `done` for each archive with such an image.
[[nodiscard]] err_t image_folder_remove(const image_folder_t *folder, const char *const *names,
                                        text_t *done, why_t *why);

// Records the removals of another master. Deletes the archives that have only removed images by
// that; an old archive that is put there later stays, unused. A folder that stays apart is left as
// it is.
[[nodiscard]] err_t image_folder_take_removals(const image_folder_t *folder,
                                               const image_marks_t *removals, text_t *done,
                                               why_t *why);
