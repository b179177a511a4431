// image_copy - writes images of another master into the images folder, as one OCI layout in a tar
// file. Every call may block.
//
// The caller brings the blobs part by part, and each is checked against its digest. The file has no
// name until it is complete, so a copy that fails or is interrupted leaves nothing.
#pragma once
#include "actors/kubelet/images/image_folder.h"
#include "runtime/base/bytes.h"

typedef struct image_copy image_copy_t;

typedef struct {
    const char *digest; // nullptr: the copy is complete, and in the folder
    int64_t offset;
} image_copy_need_t;

// `images` are packed Images__Inventory: complete images of one time, sorted by name. `folder` must
// outlive the copy. ERR_DISK_FULL: the disk would be more than `full_percent` full.
[[nodiscard]] err_t image_copy_new(const image_folder_t *folder, bytes_t images, int full_percent,
                                   image_copy_t **ret_copy, why_t *why);
image_copy_need_t image_copy_need(const image_copy_t *copy); // does not block
// Takes the next bytes of the blob that is needed. After an error, only destroy the copy.
[[nodiscard]] err_t image_copy_add(image_copy_t *copy, bytes_t part, why_t *why);
void image_copy_destroy(image_copy_t **copy);
