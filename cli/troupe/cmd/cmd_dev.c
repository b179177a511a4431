// dev: a cluster for tests, with simulated nodes or with containers; the verbs that act on one.
#include "actors/machine/topology/vars.h"
#include "cli/dev/containers/site_cgroup.h"
#include "cli/dev/containers/site_commands.h"
#include "cli/dev/dev_containers.h"
#include "cli/dev/dev_folder.h"
#include "cli/dev/dev_names.h"
#include "cli/dev/dev_record.h"
#include "cli/dev/dev_rehearsal.h"
#include "cli/dev/dev_session.h"
#include "cli/dev/dev_state.h"
#include "cli/dev/envtest.h"
#include "cli/troupe/cmd.h"
#include "runtime/base/fs.h"
#include "runtime/linux/dev_machine.h"

typedef struct {
    dev_options_t cluster;
    const char *from, *identity, *name;
    words_t mounts, local_ports;
    dev_rehearsal_t rehearsal;
    bool has_ui, is_plain, help;
    words_t words, command;
    int exit_code;
    arena_t arena;
} dev_flags_t;

#define OPTION(name, type, member, value, help) \
    {name, 0, type, offsetof(dev_flags_t, member), value, help}
static const option_t options[] = {
    OPTION("containers", OPTION_FLAG, cluster.shape.has_containers, NULL,
           "nodes that run real containers"),
    OPTION("masters", OPTION_COUNT, cluster.shape.masters, "N", "members of the store [1]"),
    OPTION("nodes", OPTION_COUNT, cluster.shape.nodes, "N",
           "with --containers the masters are among them [3]"),
    OPTION("name", OPTION_STRING, name, "NAME",
           "run in the background, and keep its data; for a verb, that cluster [$TROUPE_SOCKET]"),
    OPTION("mount", OPTION_STRINGS, mounts, "DIR",
           "the nodes have this folder, and can write to it"),
    OPTION("local-port", OPTION_STRINGS, local_ports, "PORT",
           "nodes reach this port of localhost; pods as " DEV_MACHINE_COMPUTER),
    OPTION("controllers", OPTION_FLAG, cluster.shape.has_controllers, NULL,
           "=false: only the API, without nodes [true; for assets false]"),
    OPTION("from", OPTION_STRING, from, "FILE",
           "begin with a saved state, or simulate the cluster of a backup"),
    OPTION("identity", OPTION_STRING, identity, "FILE", "the private key for an encrypted backup"),
    OPTION("port", OPTION_COUNT, cluster.port, "PORT", "of the API on 127.0.0.1 [a free one]"),
    OPTION("ui", OPTION_FLAG, has_ui, NULL, "also serve the live page of `troupectl ui`"),
    OPTION("plain", OPTION_FLAG, is_plain, NULL,
           "for env: print NAME=VALUE, as GITHUB_ENV takes it"),
    OPTION("verbose", OPTION_FLAG, cluster.logs_to_stderr, NULL, "print the cluster's log"),
    {"help", 'h', OPTION_FLAG, offsetof(dev_flags_t, help), NULL, "this text"},
    {NULL},
};

static err_t print_help(void) {
    return cmd_help(
        "troupe dev [OPTIONS] [-- COMMAND…]\n"
        "       troupe dev VERB …",
        "Starts a cluster for tests. It needs no root and leaves nothing. Its nodes are "
        "simulated,\n"
        "or run containers. COMMAND runs against it, and its exit code is passed on. Without one\n"
        "it runs until Ctrl-C.\n\n"
        "list                     shows the named clusters\n"
        "env NAME                 prints the variables that reach one\n"
        "stop NAME                shuts one down, and keeps its data\n"
        "start NAME               starts it again, also after a reboot\n"
        "delete NAME              ends one, and deletes its data\n"
        "load FILE                gives the images of an archive to all nodes; - is standard "
        "input\n"
        "ports                    shows where Ingresses, Services and host ports are reached\n"
        "shell NODE [-- COMMAND]  runs a shell or a command on a node with containers\n"
        "reset                    puts back the objects of the start, with simulated nodes\n"
        "save FILE                writes the objects into FILE\n"
        "restore FILE             puts them back\n"
        "assets DIR               makes DIR for KUBEBUILDER_ASSETS, so that envtest starts Troupe\n"
        "explore …                tests an operator against faults; it has its own --help",
        options);
}

// ---- a cluster ----------------------------------------------------------------------------------
static err_t start(dev_cluster_t *c, const dev_flags_t *f, why_t *why) {
    err_t err = dev_cluster_start(c, &f->cluster, why);
    if (!err) err = dev_cluster_await(c, &f->cluster.shape, why);
    if (!err && f->cluster.is_kept) err = dev_record_write(c, &f->cluster, why);
    if (!err && f->cluster.shape.has_containers)
        return f->cluster.folder ? ERR_OK : dev_containers_complete(c, why);
    const state_keys_t keys = {.at = f->rehearsal.keys.at, .len = f->rehearsal.keys.len};
    if (!err && f->from)
        err = f->rehearsal.is_real ? dev_state_put(c->folder, keys, why)
                                   : dev_state_restore(c->folder, f->from, why);
    if (!err && f->from) err = dev_cluster_await(c, &f->cluster.shape, why);
    if (err || f->cluster.folder) return err;
    return dev_state_save(c->folder, arena_printf(&c->arena, "%s/" DEV_FIRST_STATE, c->folder),
                          why);
}

static err_t read_backup(dev_flags_t *f, why_t *why) {
    dev_shape_t *shape = &f->cluster.shape;
    err_t err = dev_rehearsal_init(&f->rehearsal, &f->arena, f->from, f->identity, why);
    if (err || !f->rehearsal.is_real) return err;
    f->cluster.has_no_network = true;
    (void)fputs(text_str(&f->rehearsal.notes), stderr);
    if (shape->nodes != DEV_UNSET || !shape->has_controllers) return ERR_OK;
    shape->nodes = (int64_t)f->rehearsal.nodes.len;
    shape->real_nodes = f->rehearsal.nodes.at;
    return ERR_OK;
}

static err_t read_access(dev_flags_t *f, const words_t *mounts, const words_t *ports, why_t *why) {
    err_t err = ERR_OK;
    if ((mounts->len || ports->len) && !f->cluster.shape.has_containers)
        return why_set(why, ERR_USAGE, "--mount and --local-port need --containers");
    for (size_t i = 0; !err && i < mounts->len; i++)
        err = site_access_add_folder(&f->cluster.access, &f->arena, mounts->at[i], why);
    for (size_t i = 0; !err && i < ports->len; i++)
        err = site_access_add_port(&f->cluster.access, ports->at[i], why);
    return err;
}

// The command that has made a named cluster also starts it again. A cluster of a real backup has
// that cluster's Secrets, so it is not kept.
static err_t find_kept(dev_flags_t *f, why_t *why) {
    dev_options_t *o = &f->cluster;
    CLEANUP(dev_record_done) dev_record_t was = {0};
    o->name = f->name;
    o->is_kept = !f->rehearsal.is_real;
    err_t err = dev_names_find_kept(&f->arena, f->name, &o->folder, why);
    if (!err && o->folder) err = dev_record_read(&f->arena, o->folder, &was, why);
    if (err || !o->folder) return err;
    o->former_port = was.port;
    o->former_host = was.host;
    o->is_kept = true;
    if (f->from)
        return why_set(why, ERR_EXISTS,
                       "the cluster %s exists, and --from would replace its objects; run `troupe "
                       "dev start %s`, or `troupe dev delete %s`",
                       f->name, f->name, f->name);
    if (was.shape.masters == o->shape.masters && was.shape.nodes == o->shape.nodes &&
        was.shape.has_containers == o->shape.has_containers &&
        was.shape.has_controllers == o->shape.has_controllers)
        return dev_record_check_data(&f->arena, o->folder, &was, why);
    return why_set(why, ERR_EXISTS,
                   "the cluster %s exists with other options: --masters=%lld --nodes=%lld%s%s. Add "
                   "these, or run `troupe dev start %s`",
                   f->name, (long long)was.shape.masters, (long long)was.shape.nodes,
                   was.shape.has_containers ? " --containers" : "",
                   was.shape.has_controllers ? "" : " --controllers=false", f->name);
}

static err_t complete_flags(dev_flags_t *f, why_t *why) {
    if (f->cluster.port > UINT16_MAX)
        return why_set(why, ERR_USAGE, "--port must be at most 65535");
    if (f->is_plain) return why_set(why, ERR_USAGE, "--plain is for `troupe dev env`");
    if (f->from && f->cluster.shape.has_containers)
        return why_set(why, ERR_USAGE, "--from needs simulated nodes: a state has no volumes");
    if (f->name && (f->command.len || f->has_ui || f->cluster.logs_to_stderr))
        return why_set(why, ERR_USAGE,
                       "--name runs in the background, without a command, --ui or --verbose");
    err_t err = f->from ? read_backup(f, why) : ERR_OK;
    if (!err) err = dev_shape_complete(&f->cluster.shape, why);
    if (!err) err = read_access(f, &f->mounts, &f->local_ports, why);
    if (!err && f->name) err = find_kept(f, why);
    f->cluster.apiserver_lines = dev_shape_apiserver_lines(&f->cluster.shape);
    return err;
}

static err_t run_cluster(dev_flags_t *f, why_t *why) {
    CLEANUP(dev_name_done) dev_name_t name = {.lock_fd = -1};
    err_t err = complete_flags(f, why);
    if (!err && f->cluster.shape.has_containers) // while this is the only process
        f->cluster.cgroup = site_cgroup_take(&f->arena);
    if (!err && f->name) err = dev_name_take(&f->arena, f->name, &name, why);
    if (err) return err;
    dev_cluster_t cluster;
    err = start(&cluster, f, why);
    if (!err && f->name) err = dev_name_publish(&name, cluster.folder, f->cluster.is_kept, why);
    if (!err) err = dev_session_run(&cluster, f->command.at, f->has_ui, &f->exit_code, why);
    dev_cluster_stop(&cluster);
    return err;
}

// ---- the verbs ----------------------------------------------------------------------------------
// `folder` is that of the running cluster, if the verb needs one. `word` follows the verb.
typedef err_t dev_verb_fn(dev_flags_t *f, const char *folder, const char *word, why_t *why);

static err_t run_list(dev_flags_t *f, const char *folder, const char *word, why_t *why) {
    return dev_names_list(why);
}

static err_t run_env(dev_flags_t *f, const char *folder, const char *name, why_t *why) {
    const err_t err = dev_names_find(&f->arena, name, &folder, why);
    if (!err) dev_session_set_variables(folder, f->is_plain ? DEV_PRINT_PLAIN : DEV_PRINT_EXPORTS);
    return err;
}

static err_t run_stop(dev_flags_t *f, const char *folder, const char *name, why_t *why) {
    return dev_names_stop(name, why);
}

static err_t run_start(dev_flags_t *f, const char *folder, const char *name, why_t *why) {
    CLEANUP(dev_record_done) dev_record_t was = {0};
    err_t err = dev_names_find_kept(&f->arena, name, &folder, why);
    if (!err && !folder)
        return why_set(why, ERR_NOT_FOUND, "no cluster %s is kept; see `troupe dev list`", name);
    if (!err && !dev_names_find(&f->arena, name, &(const char *){NULL}, why))
        return run_env(f, NULL, name, why);
    if (!err) err = dev_record_read(&f->arena, folder, &was, why);
    if (err) return err;
    f->name = name;
    f->cluster.shape = was.shape;
    err = read_access(f, &was.mounts, &was.local_ports, why);
    if (err)
        return why_wrap(why, err, "for other options, type `troupe dev --name %s …` again", name);
    return run_cluster(f, why);
}

static err_t run_delete(dev_flags_t *f, const char *folder, const char *name, why_t *why) {
    return dev_names_delete(name, why);
}

static err_t run_load(dev_flags_t *f, const char *folder, const char *file, why_t *why) {
    return site_load(folder, file, why);
}

static err_t run_ports(dev_flags_t *f, const char *folder, const char *word, why_t *why) {
    return site_print_ports(folder, why);
}

static err_t run_shell(dev_flags_t *f, const char *folder, const char *node, why_t *why) {
    const char *const shell[] = {is_empty(getenv("SHELL")) ? "sh" : getenv("SHELL"), NULL};
    return site_enter(folder, node, f->command.len ? f->command.at : shell, &f->exit_code, why);
}

static err_t run_save(dev_flags_t *f, const char *folder, const char *file, why_t *why) {
    return dev_state_save(folder, file, why);
}

static err_t run_restore(dev_flags_t *f, const char *folder, const char *file, why_t *why) {
    if (!file) file = arena_printf(&f->arena, "%s/" DEV_FIRST_STATE, folder);
    const err_t err = dev_rehearsal_init(&f->rehearsal, &f->arena, file, NULL, why);
    if (err || !f->rehearsal.is_real) return err ? err : dev_state_restore(folder, file, why);
    if (fs_is_missing(arena_printf(&f->arena, "%s/" DEV_NO_NETWORK, folder)))
        return why_set(why, ERR_PERMISSION,
                       "%s is the state of a real cluster, and this cluster could reach that one's "
                       "servers. `troupe dev --from %s` makes a cluster without a network",
                       file, file);
    (void)fputs(text_str(&f->rehearsal.notes), stderr);
    return dev_state_put(folder,
                         (state_keys_t){.at = f->rehearsal.keys.at, .len = f->rehearsal.keys.len},
                         why);
}

static err_t run_assets(dev_flags_t *f, const char *folder, const char *path, why_t *why) {
    err_t err = dev_shape_complete(&f->cluster.shape, why);
    if (!err) err = envtest_make_assets(path, &f->cluster.shape, why);
    if (!err) puts(vars_absolute(&f->arena, path));
    return err;
}

typedef struct {
    const char *name, *word; // word NULL: it takes none
    enum { NEEDS_NO_CLUSTER, NEEDS_SIMULATED, NEEDS_CONTAINERS } needs;
    const char *options;
    dev_verb_fn *run;
} dev_verb_t;

static const dev_verb_t verbs[] = {
    {"list", NULL, NEEDS_NO_CLUSTER, "help", run_list},
    {"env", "NAME", NEEDS_NO_CLUSTER, "plain help", run_env},
    {"stop", "NAME", NEEDS_NO_CLUSTER, "help", run_stop},
    {"start", "NAME", NEEDS_NO_CLUSTER, "help", run_start},
    {"delete", "NAME", NEEDS_NO_CLUSTER, "help", run_delete},
    {"load", "FILE", NEEDS_CONTAINERS, "name help", run_load},
    {"ports", NULL, NEEDS_CONTAINERS, "name help", run_ports},
    {"shell", "NODE", NEEDS_CONTAINERS, "name help", run_shell},
    {"reset", NULL, NEEDS_SIMULATED, "name help", run_restore},
    {"save", "FILE", NEEDS_SIMULATED, "name help", run_save},
    {"restore", "FILE", NEEDS_SIMULATED, "name help", run_restore},
    {"assets", "DIR", NEEDS_NO_CLUSTER, "controllers nodes help", run_assets},
};

static err_t find_cluster(dev_flags_t *f, const dev_verb_t *verb, const char **ret_folder,
                          why_t *why) {
    *ret_folder = vars_socket_folder(&f->arena);
    if (f->name && dev_names_find(&f->arena, f->name, ret_folder, why)) return ERR_NOT_FOUND;
    if (!*ret_folder || !dev_mark_is_in(*ret_folder))
        return why_set(why, ERR_NOT_FOUND,
                       "TROUPE_SOCKET names no running cluster of `troupe dev`; set the variables "
                       "that it has printed");
    if (dev_folder_has_containers(*ret_folder) == (verb->needs == NEEDS_CONTAINERS)) return ERR_OK;
    return why_set(why, ERR_UNSUPPORTED, "`%s` needs a cluster %s --containers", verb->name,
                   verb->needs == NEEDS_CONTAINERS ? "with" : "without");
}

static err_t run_verb(dev_flags_t *f, const dev_verb_t *verb, why_t *why) {
    const char *folder = NULL;
    if (f->words.len != (verb->word ? 2U : 1U) || (f->command.len && verb->run != run_shell))
        return why_set(why, ERR_USAGE, "say `troupe dev %s%s%s`", verb->name, verb->word ? " " : "",
                       or_empty(verb->word));
    const err_t err = verb->needs ? find_cluster(f, verb, &folder, why) : ERR_OK;
    return err ? err : verb->run(f, folder, verb->word ? f->words.at[1] : NULL, why);
}

err_t cmd_dev(int argc, char **argv, why_t *why) {
    const dev_verb_t *verb = NULL;
    if (argc > 1 && streq(argv[1], "explore")) return cmd_dev_explore(argc - 1, argv + 1, why);
    for (size_t i = 0; argc > 1 && i < LENGTH_OF(verbs); i++)
        if (streq(argv[1], verbs[i].name)) verb = &verbs[i];
    dev_flags_t f = {.cluster.shape = {1, DEV_UNSET, .has_controllers = !verb}};
    err_t err = options_read(&(option_set_t){options, verb ? verb->options : NULL}, 1, argc - 1,
                             (const char *const *)argv + 1, &f, &f.words, &f.command, why);
    if (f.command.len) vec_push(&f.command, NULL);
    if (!err && f.help)
        err = print_help();
    else if (!err && verb)
        err = run_verb(&f, verb, why);
    else if (!err && f.words.len)
        err = why_set(why, ERR_USAGE, "\"%s\" is no verb and no option; a command goes after --",
                      f.words.at[0]);
    else if (!err)
        err = run_cluster(&f, why);
    dev_rehearsal_done(&f.rehearsal);
    vec_done(&f.words);
    vec_done(&f.mounts);
    vec_done(&f.local_ports);
    vec_done(&f.command);
    arena_done(&f.arena);
    if (!err && f.exit_code) exit(f.exit_code);
    return err;
}
