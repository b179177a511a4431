// cmd_image - imports, lists, deletes and repairs the images of this node, without the API.
#include "actors/kubelet/cri/layer_sync.h"
#include "actors/kubelet/images/image_gc.h"
#include "actors/kubelet/images/pull_settings.h"
#include "actors/kubelet/images/registry.h"
#include "actors/machine/admin/image_archives.h"
#include "actors/machine/admin/image_import.h"
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/lock.h"
#include "actors/machine/topology/role.h"
#include "actors/shared/command/client.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/message/msg.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { ID_SHOWN = 13, WORDS_MAX = 256 };

typedef struct {
    topology_vars_t vars;
    const char *socket;
    bool unused, force, help;
} image_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(image_flags_t, vars),
    {"socket", 0, OPTION_STRING, offsetof(image_flags_t, socket), "PATH",
     "containerd's [RUN/containerd.sock]"},
    {"unused", 0, OPTION_FLAG, offsetof(image_flags_t, unused), NULL,
     "remove: all images that no container uses"},
    {"force", 0, OPTION_FLAG, offsetof(image_flags_t, force), NULL,
     "repair: also if images must be pulled again"},
    {"help", 'h', OPTION_FLAG, offsetof(image_flags_t, help), NULL, "this text"},
    {NULL},
};

typedef struct {
    runtime_client_t client;
    const Cri__ListImagesResponse *images;
    image_users_t users;
} node_images_t;

static const char *digits_of(const Cri__Image *image) {
    return image->id + (has_prefix(image->id, "sha256:") ? strlen("sha256:") : 0);
}

static const char *name_of(const Cri__Image *image) {
    return image->n_repo_tags      ? image->repo_tags[0]
           : image->n_repo_digests ? image->repo_digests[0]
                                   : image->id;
}

static int by_name(const void *a, const void *b) {
    return strcmp(name_of(*(Cri__Image *const *)a), name_of(*(Cri__Image *const *)b));
}

static void list(const node_images_t *node, arena_t *arena) {
    static const char *const header[] = {"IMAGE", "ID", "SIZE", "USED"};
    size_t rows = node->images->n_images + 1, len = 0;
    const char **cells = ARENA_ARRAY(arena, const char *, LENGTH_OF(header) * rows);
    for (size_t i = 0; i < LENGTH_OF(header); i++) cells[len++] = header[i];
    for (size_t i = 0; i < node->images->n_images; i++) {
        const Cri__Image *image = node->images->images[i];
        cells[len++] = name_of(image);
        cells[len++] = arena_printf(arena, "%.*s", ID_SHOWN, digits_of(image));
        cells[len++] = human_bytes(arena, image->size);
        cells[len++] = image_is_used(image, &node->users) ? "yes" : "no";
    }
    text_t out = {.arena = arena};
    table_print_cells(cells, rows, LENGTH_OF(header), NULL, &out);
    fputs(text_str(&out), stdout);
}

// `word` is a name as a pod has it, or the id as `list` shows it.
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
        return image_is_used(node->images->images[i], &node->users)
                   ? why_set(why, ERR_CONFLICT,
                             "image %s is used by a container; delete its pod first", word)
                   : ERR_OK;
    }
    return why_set(why, ERR_NOT_FOUND, "no image %s on this node; see `troupe image list`", word);
}

// Deletes nothing unless all words are right. Without words it deletes all unused images.
static err_t remove_images(node_images_t *node, const char *const *words, size_t len, why_t *why) {
    bool *chosen = ARENA_ARRAY(node->client.arena, bool, node->images->n_images + 1);
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < len; i++) err = choose(node, words[i], chosen, why);
    for (size_t i = 0; !err && i < node->images->n_images; i++) {
        const Cri__Image *image = node->images->images[i];
        if (len ? !chosen[i] : image_is_used(image, &node->users)) continue;
        Cri__ImageSpec spec = {.base.descriptor = &cri__image_spec__descriptor, .image = image->id};
        Cri__RemoveImageRequest request = {.base.descriptor =
                                               &cri__remove_image_request__descriptor,
                                           .image = &spec};
        err = runtime_client_call(&node->client, "ImageService/RemoveImage", &request.base,
                                  &cri__remove_image_response__descriptor, NULL, why);
        if (!err) printf("deleted %s\n", name_of(image));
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
    return runtime_client_containers(&node->client, &node->users.containers, why);
}

static kubelet_args_t kubelet_args_of(const image_flags_t *flags, arena_t *arena) {
    // Simulated, so that no address is looked up.
    kubelet_args_t args = {.simulated = true, .data_dir = flags->vars.data};
    (void)!role_read(role_find("kubelet"), &flags->vars, arena, &args, NULL, NULL);
    return kubelet_args_filled(arena, &args, "");
}

// CRI does not list sandboxes as containers.
static void add_sandbox_image(const image_flags_t *flags, arena_t *arena, map_t *names) {
    CLEANUP(free_charp) char *name = image_whole_name(kubelet_args_of(flags, arena).sandbox_image);
    if (name) map_put(names, name, names);
}

static err_t list_or_remove(const image_flags_t *flags, arena_t *arena, const char *const *words,
                            size_t len, why_t *why) {
    CLEANUP(map_done) map_t names = {0};
    node_images_t node = {.users.names = &names};
    add_sandbox_image(flags, arena, &names);
    err_t err = runtime_client_open(&node.client, arena, flags->socket, flags->vars.run, why);
    if (!err) err = read_node(&node, words + 1, len - 1, why);
    if (!err && streq(words[0], "list"))
        list(&node, arena);
    else if (!err)
        err = remove_images(&node, words + 1, len - 1, why);
    runtime_client_close(&node.client);
    return err;
}

// containerd reaches the images folder only while Troupe runs.
static err_t import(const image_flags_t *flags, arena_t *arena, const char *source, why_t *why) {
    kubelet_args_t args = kubelet_args_of(flags, arena);
    if (!is_empty(args.socket))
        return why_set(why, ERR_UNSUPPORTED,
                       "this node has a containerd of its own; use `ctr -n k8s.io images import`");
    image_import_t copy;
    err_t err = image_import(arena, source, args.images_dir, &copy, why);
    if (err) return err;
    printf("saved %s\n", copy.path);
    fflush(stdout);
    pid_t pid;
    if (lock_holder(vars_pid_file(arena, &flags->vars), &pid, NULL)) {
        printf("Troupe does not run, so no image is unpacked or replaced now.\n");
        return ERR_OK;
    }
    CLEANUP(close_fdp) int hold = -1;
    err = pull_settings_hold_folder(arena, args.data_dir, &hold, why);
    if (err) return err;
    runtime_client_t client;
    err = runtime_client_open(&client, arena, flags->socket, flags->vars.run, why);
    for (const char **name = copy.names; !err && *name; name++) {
        err = image_import_unpack(&client, *name, why);
        if (!err) printf("unpacked %s\n", *name);
    }
    runtime_client_close(&client);
    if (!err && access(arena_printf(arena, "%s/" CLIENT_MASTER_MARK, flags->vars.run), F_OK))
        printf("This serves only this node. An import on a master serves all nodes.\n");
    return err;
}

// Layers cannot be replaced below containers that run.
static err_t repair(const image_flags_t *flags, arena_t *arena, why_t *why) {
    if (!is_empty(kubelet_args_of(flags, arena).socket))
        return why_set(why, ERR_UNSUPPORTED, "this node has a containerd of its own");
    const char *request = arena_printf(arena, "%s/" LAYER_SYNC_UNPACK_AGAIN, flags->vars.data);
    const char *socket =
        flags->socket ? flags->socket : arena_printf(arena, "%s/containerd.sock", flags->vars.run);
    text_t lacking = {.arena = arena};
    err_t err = image_archives_check(arena, flags->vars.data, socket, &lacking, why);
    if (!err && lacking.len) printf("These images must be pulled again:\n%s", lacking.at);
    fflush(stdout);
    if (!err && lacking.len && !flags->force)
        err = why_set(why, ERR_CONFLICT,
                      "the repair would lose these images, unless a registry or the images folder "
                      "has them. Check that, then add --force");
    if (!err) err = fs_replace(request, "", 0, 0644, why);
    if (!err) printf("Reboot this machine now. All its images are then unpacked again.\n");
    return err;
}

err_t cmd_image(int argc, char **argv, why_t *why) {
    image_flags_t flags = {0};
    const char *words[WORDS_MAX];
    size_t len;
    err_t err = options_parse(options, argc - 1, argv + 1, &flags, words, WORDS_MAX, &len, why);
    if (err) return err;
    if (flags.help)
        return cmd_help(
            "troupe image import FILE… | list | remove IMAGE… | remove --unused | repair [OPTIONS]",
            "import   copies OCI or Docker archives into the images folder of this node.\n"
            "         They may be compressed. The file - is standard input.\n"
            "         The images in the folder of a master serve all nodes\n"
            "list     shows the images of this node, and whether they are used\n"
            "remove   deletes images with all their names. Those of the images folder\n"
            "         are unpacked again when a pod needs them\n"
            "repair   has all images unpacked again at the next boot",
            options);
    bool lists = len == 1 && streq(words[0], "list") && !flags.unused;
    bool removes = len && streq(words[0], "remove") && (len > 1) != flags.unused;
    bool imports = len > 1 && streq(words[0], "import") && !flags.unused;
    bool repairs = len == 1 && streq(words[0], "repair") && !flags.unused;
    if (!lists && !removes && !imports && !repairs)
        return why_set(why, ERR_USAGE,
                       "say `import` and files, `list`, `remove` and images, `remove --unused`, or "
                       "`repair`");
    arena_t arena = {0};
    data_choice_follow(&arena, &flags.vars);
    err = vars_complete(&arena, &flags.vars, why);
    if (!err && (imports || repairs)) err = data_record_check_disks(&flags.vars, why);
    for (size_t i = 1; !err && imports && i < len; i++) err = import(&flags, &arena, words[i], why);
    if (!err && repairs) err = repair(&flags, &arena, why);
    if (!err && (lists || removes)) err = list_or_remove(&flags, &arena, words, len, why);
    arena_done(&arena);
    return err;
}
