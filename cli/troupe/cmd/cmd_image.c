// cmd_image - imports, lists, deletes and repairs the images of this node, without the API.
#include "actors/machine/admin/image_archives.h"
#include "actors/machine/admin/image_import.h"
#include "actors/machine/admin/node_images.h"
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/admin/store_ops.h"
#include "actors/machine/record/data_choice.h"
#include "actors/machine/record/data_record.h"
#include "actors/machine/topology/lock.h"
#include "actors/shared/command/client.h"
#include "actors/shared/volumes/host_data.h"
#include "cli/troupe/cmd.h"
#include "runtime/api/print/table.h"
#include "runtime/base/fs.h"
#include <unistd.h>

enum { WORDS_MAX = 256 };

typedef struct {
    topology_vars_t vars;
    const char *socket;
    bool unused, imported, force, help;
} image_flags_t;

static const option_t options[] = {
    VARS_FOLDER_OPTIONS(image_flags_t, vars),
    {"socket", 0, OPTION_STRING, offsetof(image_flags_t, socket), "PATH",
     "containerd's [RUN/containerd.sock]"},
    {"unused", 0, OPTION_FLAG, offsetof(image_flags_t, unused), NULL,
     "remove: all images that no container uses"},
    {"imported", 0, OPTION_FLAG, offsetof(image_flags_t, imported), NULL,
     "remove: from the images folders of all masters, for good"},
    {"force", 0, OPTION_FLAG, offsetof(image_flags_t, force), NULL,
     "repair: also if images must be pulled again"},
    {"help", 'h', OPTION_FLAG, offsetof(image_flags_t, help), NULL, "this text"},
    {NULL},
};

static void list(const node_images_t *node, arena_t *arena) {
    static const char *const header[] = {"IMAGE", "ID", "SIZE", "USED"};
    size_t rows = node->images->n_images + 1, len = 0;
    const char **cells = ARENA_ARRAY(arena, const char *, LENGTH_OF(header) * rows);
    for (size_t i = 0; i < LENGTH_OF(header); i++) cells[len++] = header[i];
    for (size_t i = 0; i < node->images->n_images; i++) {
        const Cri__Image *image = node->images->images[i];
        cells[len++] = node_image_name(image);
        cells[len++] = node_image_short_id(arena, image);
        cells[len++] = human_bytes(arena, image->size);
        cells[len++] = node_images_is_used(node, image) ? "yes" : "no";
    }
    text_t out = {.arena = arena};
    table_print_cells(cells, rows, LENGTH_OF(header), NULL, &out);
    fputs(text_str(&out), stdout);
}

static err_t list_or_remove(const image_flags_t *flags, arena_t *arena, const char *const *words,
                            size_t len, why_t *why) {
    CLEANUP(node_images_done) node_images_t node = {};
    text_t deleted = {.arena = arena};
    err_t err =
        node_images_read(&node, arena, &flags->vars, flags->socket, words + 1, len - 1, why);
    if (!err && streq(words[0], "list"))
        list(&node, arena);
    else if (!err)
        err = node_images_remove(&node, words + 1, len - 1, &deleted, why);
    fputs(text_str(&deleted), stdout);
    return err;
}

static bool is_master(const image_flags_t *flags, arena_t *arena) {
    return !access(arena_printf(arena, "%s/" CLIENT_MASTER_MARK, flags->vars.run), F_OK);
}

static bool stays_apart(const image_folder_t *folder, arena_t *arena) {
    return !access(arena_printf(arena, "%s/" HOST_DATA_NO_BACKUP, folder->path), F_OK);
}

// A worker's record of a removal would delete the masters' image if it became a master later.
static err_t remove_imported(const image_flags_t *flags, arena_t *arena, const char *const *words,
                             size_t len, why_t *why) {
    const kubelet_args_t args = node_images_settings(arena, &flags->vars);
    const image_folder_t folder = image_import_folder(arena, args.images_dir, args.data_dir);
    if (!is_master(flags, arena))
        return why_set(why, ERR_UNSUPPORTED,
                       "type this on a master that runs. On a worker, delete the archive in %s",
                       folder.path);
    if (stays_apart(&folder, arena))
        return why_set(why, ERR_UNSUPPORTED,
                       "%s has " HOST_DATA_NO_BACKUP ", so it is not shared with other masters; "
                       "delete the archive there",
                       folder.path);
    text_t done = {.arena = arena};
    const err_t err = image_import_remove(arena, &folder, words, len, &done, why);
    fputs(text_str(&done), stdout);
    if (!err)
        printf("Other masters remove it, too. A node that has unpacked it keeps it, until its disk "
               "fills or you type `troupe image remove` there.\n");
    return err;
}

static void print_reach(const image_flags_t *flags, const image_folder_t *folder, arena_t *arena) {
    if (!is_master(flags, arena))
        printf("This serves only this node, and is lost with this machine. An import on a master "
               "serves all nodes, and is copied to all masters.\n");
    else if (stays_apart(folder, arena))
        printf("No other master gets a copy, since %s has " HOST_DATA_NO_BACKUP ".\n",
               folder->path);
}

// containerd reaches the images folder only while Troupe runs.
static err_t import(const image_flags_t *flags, arena_t *arena, const char *source, why_t *why) {
    kubelet_args_t args = node_images_settings(arena, &flags->vars);
    if (!is_empty(args.socket))
        return why_set(why, ERR_UNSUPPORTED,
                       "this node has a containerd of its own; use `ctr -n k8s.io images import`");
    const image_folder_t folder = image_import_folder(arena, args.images_dir, args.data_dir);
    image_import_t copy;
    err_t err = image_import(arena, source, &folder, &copy, why);
    if (err) return err;
    printf("saved %s\n", copy.path);
    fflush(stdout);
    pid_t pid;
    if (lock_holder(vars_pid_file(arena, &flags->vars), &pid, NULL)) {
        printf("Troupe does not run, so no image is unpacked or replaced now. On a worker, "
               "the archive is lost with this machine.\n");
        return ERR_OK;
    }
    text_t unpacked = {.arena = arena};
    err = image_import_unpack_all(args.data_dir, flags->socket, flags->vars.run, copy.names,
                                  &unpacked, why);
    fputs(text_str(&unpacked), stdout);
    if (!err) print_reach(flags, &folder, arena);
    return err;
}

// Layers cannot be replaced below containers that run.
static err_t repair(const image_flags_t *flags, arena_t *arena, why_t *why) {
    if (!is_empty(node_images_settings(arena, &flags->vars).socket))
        return why_set(why, ERR_UNSUPPORTED, "this node has a containerd of its own");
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
    if (!err) err = node_images_unpack_at_boot(flags->vars.data, why);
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
            "troupe image import FILE… | list | remove [--imported] IMAGE… | remove --unused | "
            "repair [OPTIONS]",
            "import   copies OCI or Docker archives into the images folder of this node.\n"
            "         They may be compressed. The file - is standard input.\n"
            "         The images in the folder of a master serve all nodes, and are\n"
            "         copied to the other masters\n"
            "list     shows the images of this node, and whether they are used\n"
            "remove   deletes images with all their names. Those of the images folder\n"
            "         are unpacked again when a pod needs them. With --imported it\n"
            "         deletes their archives instead, on all masters\n"
            "repair   has all images unpacked again at the next boot",
            options);
    bool lists = len == 1 && streq(words[0], "list") && !flags.unused;
    bool removes = len && streq(words[0], "remove") && (len > 1) != flags.unused;
    bool imports = len > 1 && streq(words[0], "import") && !flags.unused;
    bool repairs = len == 1 && streq(words[0], "repair") && !flags.unused;
    if (flags.imported && (!removes || flags.unused))
        return why_set(why, ERR_USAGE, "--imported needs `remove` and the names of images");
    if (!lists && !removes && !imports && !repairs)
        return why_set(why, ERR_USAGE,
                       "say `import` and files, `list`, `remove` and images, `remove --unused`, or "
                       "`repair`");
    arena_t arena = {0};
    data_choice_follow(&arena, &flags.vars);
    err = vars_complete(&arena, &flags.vars, why);
    if (!err && (imports || repairs || flags.imported))
        err = data_record_check_disks(&flags.vars, why);
    for (size_t i = 1; !err && imports && i < len; i++) err = import(&flags, &arena, words[i], why);
    if (!err && repairs) err = repair(&flags, &arena, why);
    if (!err && flags.imported) err = remove_imported(&flags, &arena, words + 1, len - 1, why);
    if (!err && (lists || removes) && !flags.imported)
        err = list_or_remove(&flags, &arena, words, len, why);
    arena_done(&arena);
    return err;
}
