// cmd_config - shows, sets and explains the settings of the cluster and of this machine.
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "cli/troupe/cmd.h"
#include "cli/troupe/config/option_text.h"
#include "cli/troupe/config/setting_docs.h"
#include "cli/troupe/config/setting_show.h"
#include "cli/troupe/config/shared_change.h"
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

enum { WORDS_MAX = 32 };

typedef struct {
    topology_vars_t vars;
    bool is_external, forces, help;
    const char *const *words; // those after show, set or explain
    size_t len;
} config_options_t;

static const option_t options[] = {
    {"external", 0, OPTION_FLAG, offsetof(config_options_t, is_external), NULL,
     "set apiAddress: a load balancer has the address; the masters do not hold it"},
    {"force", 0, OPTION_FLAG, offsetof(config_options_t, forces), NULL,
     "settings of masters: go on without those that are switched off"},
    VARS_FOLDER_OPTIONS(config_options_t, vars),
    {"help", 'h', OPTION_FLAG, offsetof(config_options_t, help), NULL, "this text"},
    {NULL},
};

// ---- show ---------------------------------------------------------------------------------------
// Loads the topology of the last start, else the one that `troupe up` would start.
static err_t load_topology(arena_t *arena, const topology_vars_t *vars, topology_t *ret,
                           why_t *why) {
    const char *prepared = arena_printf(arena, "%s/topology.yaml", vars->config);
    const char *file = access(prepared, R_OK) ? "@all-in-one" : prepared;
    last_start_t last;
    if (!last_start_load(arena, vars->data, &last, NULL) && last.topology) file = last.topology;
    return topology_load(arena, file, vars, ret, why);
}

static bool is_newer(const char *path, const char *other) {
    struct stat a, b;
    if (stat(path, &a) || stat(other, &b)) return false;
    return a.st_mtim.tv_sec != b.st_mtim.tv_sec ? a.st_mtim.tv_sec > b.st_mtim.tv_sec
                                                : a.st_mtim.tv_nsec > b.st_mtim.tv_nsec;
}

// The table has the values of the files, and Troupe reads most of them only at its start.
static void warn_of_files(arena_t *arena, const topology_t *t) {
    const char *pid_file = vars_pid_file(arena, &t->vars);
    const char *changed = settings_file(arena, vars_settings(&t->vars));
    for (const role_t *role = roles; role->role && !is_newer(changed, pid_file); role++)
        changed = role_file(arena, t, &(topology_actor_t){.role = role->role});
    if (is_newer(changed, pid_file))
        fprintf(stderr, "warning: %s was changed after the start; restart Troupe to apply it\n",
                changed);
    if (access(t->vars.data, X_OK) && errno == EACCES)
        fprintf(stderr, "warning: the flags in %s are not shown; try sudo\n", t->vars.data);
}

static err_t read_cluster(arena_t *arena, topology_vars_t *vars, setting_view_t *view, why_t *why) {
    cluster_values_t *values = ARENA_NEW(arena, cluster_values_t);
    client_t *client = NULL;
    void *kubernetes = NULL;
    err_t err = cluster_ops_connect(arena, vars, &client, why);
    if (!err) err = cluster_ops_read(client, arena, values, why);
    if (!err) view->cluster = values;
    if (!err &&
        !admin_get(client, arena, &service_kind, "default", "kubernetes", &kubernetes, NULL))
        view->kubernetes = kubernetes;
    client_destroy(&client);
    return err;
}

static err_t show(arena_t *arena, config_options_t *o, text_t *out, why_t *why) {
    topology_t topology;
    setting_view_t view = {.topology = &topology, .keys = o->words, .keys_len = o->len};
    bool needs_cluster = false;
    for (size_t i = 0; i < o->len; i++) {
        if (cluster_keys_check_any(o->words[i], why)) return ERR_NOT_FOUND;
        needs_cluster |= cluster_key_find(o->words[i]) != NULL;
    }
    topology_vars_t vars = o->vars;
    err_t err = read_cluster(arena, &vars, &view, why);
    if (err && needs_cluster) return err;
    if (err && !o->len)
        fputs("The settings of the cluster are shown only on a running master.\n", stderr);
    vars_follow_socket(arena, &o->vars);
    err = admin_vars_complete(arena, &o->vars, why);
    if (!err) err = load_topology(arena, &o->vars, &topology, why);
    if (!err) warn_of_files(arena, &topology);
    return err ? err : setting_show(out, &view, why);
}

// ---- the other words ----------------------------------------------------------------------------
static err_t share(arena_t *arena, config_options_t *o, why_t *why) {
    topology_t topology;
    vars_follow_socket(arena, &o->vars);
    err_t err = admin_vars_complete(arena, &o->vars, why);
    if (!err) err = load_topology(arena, &o->vars, &topology, why);
    return err ? err : shared_change(arena, &topology, o->words, o->len, o->forces, why);
}

static err_t set(arena_t *arena, config_options_t *o, why_t *why) {
    cluster_change_t change;
    cluster_values_t old, now;
    if (!o->len) return why_set(why, ERR_USAGE, "set: want KEY=VALUE, such as policies=on");
    for (size_t i = 0; i < o->len; i++)
        if (shared_change_has_key(arena, o->words[i])) return share(arena, o, why);
    err_t err = cluster_change_parse(arena, o->words, o->len, &change, why);
    if (err) return err;
    if (o->is_external && is_empty(change.address))
        return why_set(why, ERR_USAGE, "--external needs " CLUSTER_KEY_ADDRESS "=ADDRESS");
    change.is_external = o->is_external;
    err = cluster_ops_change(arena, &o->vars, &change, &old, &now, why);
    if (err) return err;
    for (size_t i = 0; i < o->len; i++)
        if (!has_prefix(o->words[i], CLUSTER_KEY_TIMEOUTS "=") &&
            !has_prefix(o->words[i], CLUSTER_KEY_ADDRESS "="))
            puts(o->words[i]);
    if (change.timeouts) cluster_values_print_timeouts(arena, &old, &now);
    if (change.address) cluster_values_print_address(arena, &o->vars, &now);
    return ERR_OK;
}

// `name` NULL: lists the roles that have a component file.
static err_t print_role(text_t *out, const char *name, why_t *why) {
    if (!name) {
        for (const role_t *r = roles; r->role; r++)
            if (r->config) text_addf(out, "%-12s kind: %s\n", r->role, r->config_kind);
        text_addf(out, "%-12s kind: %s\n", backup_role.role, backup_role.config_kind);
        return ERR_OK;
    }
    const role_t *role = role_or_backup(name);
    if (!role || !role->config)
        return why_set(why, ERR_NOT_FOUND,
                       "no role %s has a configuration file; say show, set, explain or schema",
                       name);
    option_text_file(out, role);
    return ERR_OK;
}

// Adds the table of `show` as comments, so that the text can still be saved as backup.yaml.
static void add_backup_values(arena_t *arena, config_options_t *o, text_t *out) {
    enum { KEYS_MAX = 64 };
    const char *keys[KEYS_MAX];
    topology_t topology;
    setting_view_t view = {.topology = &topology, .keys = keys};
    text_t table = {.arena = arena};
    for (const setting_t *s = setting_table; s->key && view.keys_len < KEYS_MAX; s++)
        if (role_or_backup(s->role) == &backup_role) keys[view.keys_len++] = s->key;
    if (admin_vars_complete(arena, &o->vars, NULL) ||
        access(last_start_file(arena, o->vars.data), F_OK) ||
        load_topology(arena, &o->vars, &topology, NULL) || !role_is_in(&topology, "apiserver") ||
        setting_show(&table, &view, NULL))
        return;
    text_add(out, "\n# On this master:\n");
    for (const char *line; (line = strsep(&table.at, "\n")) && *line;)
        text_addf(out, "# %s\n", line);
}

static err_t run(arena_t *arena, config_options_t *o, const char *word, text_t *out, why_t *why) {
    if (word && streq(word, "set")) return set(arena, o, why);
    if (o->is_external) return why_set(why, ERR_USAGE, "--external is an option of `set`");
    if (!word) return print_role(out, NULL, why);
    if (streq(word, "show")) return show(arena, o, out, why);
    if (streq(word, "explain") && o->len <= 1)
        return setting_docs_explain(out, o->len ? o->words[0] : NULL, why);
    if (o->len) return why_set(why, ERR_USAGE, "%s: unexpected argument", o->words[o->len - 1]);
    if (streq(word, "share")) return share(arena, o, why);
    if (streq(word, "schema"))
        setting_docs_schema(out);
    else if (streq(word, "reference"))
        setting_docs_reference(out);
    else if (print_role(out, word, why))
        return ERR_NOT_FOUND;
    if (streq(word, backup_role.role)) add_backup_values(arena, o, out);
    return ERR_OK;
}

err_t cmd_config(int argc, char **argv, why_t *why) {
    const char *words[WORDS_MAX] = {NULL};
    config_options_t o = {.words = words + 1};
    size_t len = 0;
    err_t err = options_parse(options, argc - 1, argv + 1, &o, words, WORDS_MAX, &len, why);
    if (err) return err;
    if (o.help)
        return cmd_help(
            "troupe config show [KEY...] | set KEY=VALUE... | share | explain [KEY] | schema | "
            "ROLE",
            "show     prints each setting of the cluster and of this machine, and its source\n"
            "set      changes settings of the cluster, which all machines follow\n"
            "share    gives all masters this one's settings for logins, audit and admission\n"
            "explain  describes one setting, or lists all\n"
            "schema   prints the JSON schema of config.yaml, for editors\n"
            "ROLE     prints the component file of a role, such as kubelet, with every option\n\n"
            "The settings of a machine are in /etc/troupe/config.yaml.",
            options);
    CLEANUP(arena_done) arena_t arena = {0};
    text_t out = {.arena = &arena};
    o.len = len ? len - 1 : 0;
    err = run(&arena, &o, words[0], &out, why);
    if (!err) fputs(text_str(&out), stdout);
    return err;
}
