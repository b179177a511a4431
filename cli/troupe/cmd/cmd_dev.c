// dev: a cluster for tests on loopback, with simulated nodes; its state; the folder for envtest.
#include "cli/troupe/cmd.h"
#include "cli/troupe/dev/dev_folder.h"
#include "cli/troupe/dev/dev_rehearsal.h"
#include "cli/troupe/dev/dev_session.h"
#include "cli/troupe/dev/dev_state.h"
#include "cli/troupe/dev/envtest.h"
#include "cli/troupe/topology/vars.h"

typedef struct {
    dev_options_t cluster;
    const char *from, *identity;
    dev_rehearsal_t rehearsal;
    bool has_ui, help;
} dev_flags_t;

#define OPTION(name, type, member, value, help) \
    { name, 0, type, offsetof(dev_flags_t, member), value, help }
static const option_t options[] = {
    OPTION("masters", OPTION_COUNT, cluster.shape.masters, "N", "each in a process of its own [1]"),
    OPTION("nodes", OPTION_COUNT, cluster.shape.nodes, "N", "simulated nodes [3]"),
    OPTION("controllers", OPTION_FLAG, cluster.shape.has_controllers, NULL,
           "=false: only the API, without nodes [true; for assets false]"),
    OPTION("from", OPTION_STRING, from, "FILE",
           "begin with a saved state, or simulate the cluster of a backup"),
    OPTION("identity", OPTION_STRING, identity, "FILE", "the private key for an encrypted backup"),
    OPTION("port", OPTION_COUNT, cluster.port, "PORT", "of the API on 127.0.0.1 [a free one]"),
    OPTION("ui", OPTION_FLAG, has_ui, NULL, "also serve the live page of `troupectl ui`"),
    OPTION("verbose", OPTION_FLAG, cluster.logs_to_stderr, NULL, "print the cluster's log"),
    {"help", 'h', OPTION_FLAG, offsetof(dev_flags_t, help), NULL, "this text"},
    {NULL},
};

static err_t print_help(void) {
    return cmd_help(
        "troupe dev [OPTIONS] [-- COMMAND…]\n"
        "       troupe dev reset | save FILE | restore FILE\n"
        "       troupe dev assets DIR [--controllers] [--nodes N]",
        "Starts a cluster with simulated nodes on loopback. It needs no root and leaves nothing.\n"
        "COMMAND runs against it, and its exit code is passed on. Without one it runs until "
        "Ctrl-C.\n\n"
        "reset    puts back the objects of the start, in the cluster of $TROUPE_SOCKET\n"
        "save     writes the objects of that cluster into FILE\n"
        "restore  puts them back\n"
        "assets   makes DIR for KUBEBUILDER_ASSETS, so that Go's envtest starts Troupe",
        options);
}

// ---- a cluster ----------------------------------------------------------------------------------
static err_t start(dev_cluster_t *c, const dev_flags_t *f, why_t *why) {
    err_t err = dev_cluster_start(c, &f->cluster, why);
    if (!err) err = dev_cluster_await(c, &f->cluster.shape, why);
    const state_keys_t keys = {.at = f->rehearsal.keys.at, .len = f->rehearsal.keys.len};
    if (!err && f->from)
        err = f->rehearsal.is_backup ? dev_state_put(c->folder, keys, why)
                                     : dev_state_restore(c->folder, f->from, why);
    if (!err && f->from) err = dev_cluster_await(c, &f->cluster.shape, why);
    if (err) return err;
    return dev_state_save(c->folder, arena_printf(&c->arena, "%s/" DEV_FIRST_STATE, c->folder),
                          why);
}

static err_t read_backup(dev_flags_t *f, arena_t *arena, why_t *why) {
    dev_shape_t *shape = &f->cluster.shape;
    err_t err = dev_rehearsal_init(&f->rehearsal, arena, f->from, f->identity, why);
    if (err || !f->rehearsal.is_backup) return err;
    f->cluster.has_no_network = true;
    (void)fputs(text_str(&f->rehearsal.notes), stderr);
    if (shape->nodes != DEV_UNSET || !shape->has_controllers) return ERR_OK;
    shape->nodes = (int64_t)f->rehearsal.nodes.len;
    shape->real_nodes = f->rehearsal.nodes.at;
    return ERR_OK;
}

static err_t run_cluster(dev_flags_t *f, words_t *command, int *ret_exit_code, why_t *why) {
    if (f->cluster.port > UINT16_MAX)
        return why_set(why, ERR_USAGE, "--port must be at most 65535");
    CLEANUP(arena_done) arena_t arena = {0};
    err_t err = f->from ? read_backup(f, &arena, why) : ERR_OK;
    if (!err) err = dev_shape_complete(&f->cluster.shape, why);
    if (err) return err;
    f->cluster.apiserver_lines = dev_shape_apiserver_lines(&f->cluster.shape);
    if (command->len) vec_push(command, NULL);
    dev_cluster_t cluster;
    err = start(&cluster, f, why);
    if (!err) err = dev_session_run(&cluster, command->at, f->has_ui, ret_exit_code, why);
    dev_cluster_stop(&cluster);
    return err;
}

// ---- the other verbs ----------------------------------------------------------------------------
static err_t run_on_state(arena_t *arena, const char *verb, const char *file, why_t *why) {
    const char *folder = vars_socket_folder(arena);
    if (!folder || !dev_folder_is(folder))
        return why_set(why, ERR_NOT_FOUND,
                       "TROUPE_SOCKET names no running cluster of `troupe dev`; set the variables "
                       "that it has printed");
    if (streq(verb, "save")) return dev_state_save(folder, file, why);
    return dev_state_restore(folder,
                             file ? file : arena_printf(arena, "%s/" DEV_FIRST_STATE, folder), why);
}

static err_t make_assets(arena_t *arena, dev_shape_t *shape, const char *folder, why_t *why) {
    err_t err = dev_shape_complete(shape, why);
    if (!err) err = envtest_make_assets(folder, shape, why);
    if (!err) puts(vars_absolute(arena, folder));
    return err;
}

static err_t run_verb(dev_flags_t *f, const words_t *words, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *verb = words->at[0], *path = words->len == 2 ? words->at[1] : NULL;
    if (streq(verb, "assets") && path) return make_assets(&arena, &f->cluster.shape, path, why);
    if (streq(verb, "reset") ? words->len == 1
                             : path && (streq(verb, "save") || streq(verb, "restore")))
        return run_on_state(&arena, verb, path, why);
    return why_set(why, ERR_USAGE,
                   "say `reset`, `save FILE`, `restore FILE` or `assets DIR`; a command goes "
                   "after --");
}

err_t cmd_dev(int argc, char **argv, why_t *why) {
    const char *verb = argc > 1 && *argv[1] != '-' ? argv[1] : NULL;
    if (verb && streq(verb, "explore")) return cmd_dev_explore(argc - 1, argv + 1, why);
    const option_set_t set = {options, !verb                   ? NULL
                                       : streq(verb, "assets") ? "controllers nodes help"
                                                               : "help"};
    dev_flags_t f = {.cluster.shape = {1, DEV_UNSET, .has_controllers = !verb}};
    words_t words = {0}, command = {0};
    int exit_code = 0;
    err_t err =
        options_read(&set, 1, argc - 1, (const char *const *)argv + 1, &f, &words, &command, why);
    if (!err && f.help)
        err = print_help();
    else if (!err && !words.len)
        err = run_cluster(&f, &command, &exit_code, why);
    else if (!err && verb && !command.len)
        err = run_verb(&f, &words, why);
    else if (!err)
        err = why_set(why, ERR_USAGE, "\"%s\" is not an option; a command goes after --",
                      words.at[0]);
    dev_rehearsal_done(&f.rehearsal);
    vec_done(&words);
    vec_done(&command);
    if (!err && exit_code) exit(exit_code);
    return err;
}
