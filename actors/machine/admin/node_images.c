#include "actors/machine/admin/node_images.h"
#include "actors/kubelet/cri/layer_sync.h"
#include "actors/kubelet/images/image_gc.h"
#include "actors/kubelet/images/registry.h"
#include "actors/machine/topology/role.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/fs.h"

constexpr int ID_SHOWN = 13;

static const char *digits_of(const Cri__Image *image) {
    return image->id + (has_prefix(image->id, "sha256:") ? strlen("sha256:") : 0);
}

const char *node_image_name(const Cri__Image *image) {
    return image->n_repo_tags      ? image->repo_tags[0]
           : image->n_repo_digests ? image->repo_digests[0]
                                   : image->id;
}

static int by_name(const void *a, const void *b) {
    return strcmp(node_image_name(*(Cri__Image *const *)a),
                  node_image_name(*(Cri__Image *const *)b));
}

const char *node_image_short_id(arena_t *arena, const Cri__Image *image) {
    return arena_printf(arena, "%.*s", ID_SHOWN, digits_of(image));
}

bool node_images_is_used(const node_images_t *node, const Cri__Image *image) {
    return image_is_used(image, &(image_users_t){.containers = node->containers,
                                                 .names = &node->sandbox_images});
}

static bool is_called(const Cri__Image *image, const char *word) {
    CLEANUP(free_charp) char *name = image_whole_name(word);
    if (REPEATED_HAS(image, repo_tags, or_empty(name))) return true;
    if (REPEATED_HAS(image, repo_digests, or_empty(name))) return true;
    return streq(image->id, word) ||
           (strlen(word) >= ID_SHOWN && has_prefix(digits_of(image), word));
}

static err_t choose(const node_images_t *node, const char *word, bool *chosen, why_t *why) {
    for (size_t i = 0; i < node->images->n_images; i++) {
        if (!is_called(node->images->images[i], word)) continue;
        chosen[i] = true;
        return node_images_is_used(node, node->images->images[i])
                   ? why_set(why, ERR_CONFLICT,
                             "image %s is used by a container; delete its pod first", word)
                   : ERR_OK;
    }
    return why_set(why, ERR_NOT_FOUND, "no image %s on this node; see `troupe image list`", word);
}

err_t node_images_remove(node_images_t *node, const char *const *words, size_t len, text_t *done,
                         why_t *why) {
    bool *chosen = ARENA_ARRAY(node->client.arena, bool, node->images->n_images + 1);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++) err = choose(node, words[i], chosen, why);
    for (size_t i = 0; !err && i < node->images->n_images; i++) {
        const Cri__Image *image = node->images->images[i];
        if (len ? !chosen[i] : node_images_is_used(node, image)) continue;
        Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = image->id};
        Cri__RemoveImageRequest request = {.base.descriptor =
                                               &cri__remove_image_request__descriptor,
                                           .image = &spec};
        err = runtime_client_call(&node->client, "ImageService/RemoveImage", &request.base,
                                  &cri__remove_image_response__descriptor, NULL, why);
        if (!err) text_addf(done, "deleted %s\n", node_image_name(image));
    }
    return err;
}

static bool is_unreadable(err_t err) { return err == ERR_TOO_LARGE || err == ERR_MALFORMED; }

// Replaces an unreadable list by one of the named images.
static err_t read_named(node_images_t *node, const char *const *names, size_t len, why_t *why) {
    arena_t *arena = node->client.arena;
    if (!len)
        return why_set(
            why, ERR_TOO_LARGE,
            "the list of images is unreadable; delete those with a bad USER by name. `ctr -a "
            "RUN-DIR/containerd.sock -n k8s.io images list` shows the names");
    Cri__ListImagesResponse *found = msg_new(arena, &cri__list_images_response__descriptor);
    node->images = found;
    for (size_t i = 0; i < len; i++) {
        Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = names[i]};
        Cri__ImageStatusRequest request = {.base.descriptor =
                                               &cri__image_status_request__descriptor,
                                           .image = &spec};
        Cri__ImageStatusResponse *status = NULL;
        err_t err =
            runtime_client_call(&node->client, "ImageService/ImageStatus", &request.base,
                                &cri__image_status_response__descriptor, (void **)&status, why);
        if (err && !is_unreadable(err)) return err;
        Cri__Image *image = err ? msg_new(arena, &cri__image__descriptor) : status->image;
        if (err) image->id = names[i]; // no pod can use an image without its status
        if (image) REPEATED_ADD(arena, found, images, image);
    }
    return ERR_OK;
}

static err_t read_node(node_images_t *node, const char *const *names, size_t len, why_t *why) {
    err_t err =
        runtime_client_call(&node->client, "ImageService/ListImages",
                            msg_new(node->client.arena, &cri__list_images_request__descriptor),
                            &cri__list_images_response__descriptor, (void **)&node->images, why);
    if (is_unreadable(err)) err = read_named(node, names, len, why);
    if (err) return err;
    if (node->images->n_images)
        qsort(node->images->images, node->images->n_images, sizeof(Cri__Image *), by_name);
    return runtime_client_containers(&node->client, &node->containers, why);
}

kubelet_args_t node_images_settings(arena_t *arena, const topology_vars_t *vars) {
    // Simulated, so that no address is looked up.
    kubelet_args_t args = {.simulated = true, .data_dir = vars->data};
    (void)!role_read(role_find("kubelet"), vars, arena, &args, NULL, NULL);
    return kubelet_args_filled(arena, &args, "");
}

err_t node_images_read(node_images_t *node, arena_t *arena, const topology_vars_t *vars,
                       const char *socket, const char *const *names, size_t len, why_t *why) {
    *node = (node_images_t){};
    // CRI does not list sandboxes as containers.
    CLEANUP(free_charp)
    char *name = image_whole_name(node_images_settings(arena, vars).sandbox_image);
    if (name) map_put(&node->sandbox_images, name, node);
    const err_t err = runtime_client_open(&node->client, arena, socket, vars->run, why);
    return err ? err : read_node(node, names, len, why);
}

void node_images_done(node_images_t *node) {
    runtime_client_close(&node->client);
    map_done(&node->sandbox_images);
}

err_t node_images_unpack_at_boot(const char *data_dir, why_t *why) {
    CLEANUP(free_charp) char *request = str_printf("%s/" LAYER_SYNC_UNPACK_AGAIN, data_dir);
    return fs_replace(request, "", 0, 0644, why);
}

const char *node_images_for_check(arena_t *arena) {
    CLEANUP(free_charp) char *installed = registry_installed_dir();
    const bool has_own =
        installed && !fs_is_missing(arena_printf(arena, "%s/busybox.tar", installed));
    return has_own ? REGISTRY_CHECK_IMAGE : "busybox";
}
