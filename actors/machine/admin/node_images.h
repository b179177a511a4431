// node_images - reads and deletes the images of this node's containerd, without the API.
#pragma once
#include "actors/kubelet/kubelet.h"
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/map.h"
#include "runtime/base/text.h"

// Must not move between node_images_read and node_images_done.
typedef struct {
    runtime_client_t client;
    const Cri__ListImagesResponse *images; // sorted by name
    const Cri__ListContainersResponse *containers;
    map_t sandbox_images;
} node_images_t;

// `socket` is that of runtime_client_open. If the list is unreadable, it has only the images in
// `names`.
[[nodiscard]] err_t node_images_read(node_images_t *node, arena_t *arena,
                                     const topology_vars_t *vars, const char *socket,
                                     const char *const *names, size_t len, why_t *why);
void node_images_done(node_images_t *node);

const char *node_image_name(const Cri__Image *image);
const char *node_image_short_id(arena_t *arena, const Cri__Image *image);
bool node_images_is_used(const node_images_t *node, const Cri__Image *image);

// A word is a name as a pod has it, or a short id. Deletes nothing unless all words are right, and
// all unused images if there is none. Adds a line for each image to `done`.
[[nodiscard]] err_t node_images_remove(node_images_t *node, const char *const *words, size_t len,
                                       text_t *done, why_t *why);
// Has the kubelet unpack all images again after the next boot.
[[nodiscard]] err_t node_images_unpack_at_boot(const char *data_dir, why_t *why);

// Returns the kubelet's settings, for its folders and its socket.
kubelet_args_t node_images_settings(arena_t *arena, const topology_vars_t *vars);
// Returns the image for the pods of `troupe check`: the one that came with Troupe, if any.
const char *node_images_for_check(arena_t *arena);
