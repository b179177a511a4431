#include "actors/machine/check/config_notes.h"
#include "actors/machine/backup/backup_config.h"
#include "actors/machine/backup/location.h"
#include "actors/machine/settings/cluster_keys.h"
#include "runtime/base/str_list.h"
#include "runtime/format/number.h"
#include "runtime/io/path_probe.h"
#include "runtime/linux/program.h"
#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <sys/stat.h>
#include <unistd.h>

PRINTF_LIKE(3, 4) static void add_note(text_t *out, config_place_t at, const char *fmt, ...) {
    va_list args;
    va_start(args, fmt);
    text_addf(out, "%s: %s: ", settings_place_text(out->arena, at), at.node->key);
    text_addv(out, fmt, args);
    va_end(args);
    text_addc(out, '\n');
}

// ---- keys ---------------------------------------------------------------------------------------
// Returns what Troupe has in the place of a key of k3s; NULL: it is no such key.
static const char *instead_of_k3s(arena_t *arena, const char *key) {
    static const char *const others[][2] = {
        {"server", "use `troupe join`"},
        {"token", "use `troupe join`"},
        {"token-file", "use `troupe join`"},
        {"agent-token", "use `troupe join`"},
        {"cluster-init", "Troupe does not need it"},
        {"data-dir", "use the flag --data"},
        {"disable", "see `troupe config explain`"},
        {"disable-network-policy", "type `troupe config set policies=off`"},
        {"flannel-backend", "see `troupe config explain podNetwork`"},
        {"kubelet-arg", "see `troupe config explain`"},
        {"kube-apiserver-arg", "see `troupe config explain`"},
        {"write-kubeconfig-mode", "use `troupe kubeconfig`"}};
    for (size_t i = 0; i < LENGTH_OF(others); i++)
        if (streq(others[i][0], key)) return others[i][1];
    for (const setting_t *s = setting_table; s->key; s++)
        if (s->k3s && streq(s->k3s, key)) return arena_printf(arena, "Troupe has %s", s->key);
    return NULL;
}

static void note_unknown_keys(text_t *out, const char *file, const node_t *map) {
    for (const node_t *n = map->first; n; n = n->next) {
        if (setting_find(n->key) || (streq(n->key, "kind") && streq(or_empty(n->text), "Config")))
            continue;
        const node_t key = {.line = n->key_line, .key = n->key};
        const config_place_t at = {file, &key};
        const char *instead = instead_of_k3s(out->arena, n->key), *near = setting_nearest(n->key);
        if (instead)
            add_note(out, at, "this key of k3s has no effect; %s", instead);
        else if (cluster_key_find(n->key))
            add_note(out, at, "has no effect here; type `troupe config set %s=VALUE`", n->key);
        else if (near)
            add_note(out, at, "unknown key; did you mean %s?", near);
        else
            add_note(out, at, "unknown key; `troupe config explain` lists all");
    }
}

static bool read_sources(arena_t *arena, const topology_t *t, const role_t *role,
                         role_sources_t *ret) {
    const topology_actor_t *actor = role_first_actor(t, role->role), none = {.role = role->role};
    return !role_sources(role, t, actor ? actor : &none, arena, ret, NULL);
}

static void note_overridden(text_t *out, const topology_t *t, const settings_t *settings) {
    for (const setting_t *s = setting_table; s->key; s++) {
        role_sources_t sources;
        const config_place_t own = settings_in_file(settings, s);
        if (!own.node || !role_or_backup(s->role) ||
            !read_sources(out->arena, t, role_or_backup(s->role), &sources))
            continue;
        const config_place_t winner = role_place(&sources, setting_option(s));
        if (settings_in_flags(settings, s).node)
            add_note(out, own, "the flag --%s wins; to remove that, start with --%s=", s->flag,
                     s->flag);
        else if (!streq(winner.file, own.file))
            add_note(out, own, "%s wins", settings_place_text(out->arena, winner));
    }
    const config_place_t name = settings_in_file(settings, setting_find("node"));
    if (name.node && (!config_is_scalar(name.node) || !streq(name.node->text, t->vars.node)))
        add_note(out, name, "this node keeps the name %s", t->vars.node);
    const config_place_t ip = settings_in_file(settings, setting_find("nodeIP"));
    if (ip.node && ip.node->type != NODE_STRING)
        add_note(out, ip, "is ignored; it must be one IP address");
    else if (ip.node && !t->vars.node_ip_is_of_file && !t->vars.node_ip_is_detected &&
             !streq(ip.node->text, t->vars.node_ip))
        add_note(out, ip, "the flag --node-ip wins; to remove that, start with --node-ip auto");
}

// A start at boot has another working directory than a start by hand.
static void note_relative_paths(text_t *out, const topology_t *t, const settings_t *settings) {
    for (const setting_t *s = setting_table; s->key; s++) {
        const config_place_t at = settings_in_file(settings, s);
        if (s->traits & SETTING_PATH && at.node && !is_empty(at.node->text) &&
            !strchr("/~$", *at.node->text))
            add_note(
                out, at,
                "this path is relative to the working directory of each start; begin it with /");
    }
    role_sources_t gateway;
    if (!role_is_in(t, "gateway") || !read_sources(out->arena, t, role_find("gateway"), &gateway))
        return;
    const config_place_t policy = role_place(&gateway, "auditPolicy");
    if (policy.node && !is_empty(policy.node->text) && !role_place(&gateway, "auditLog").node)
        add_note(out, policy,
                 "the log is written into the working directory of each start; set auditLog");
}

// ---- sizes --------------------------------------------------------------------------------------
// Many programs count such a number in mebibytes or in percent.
static void note_bare_size(text_t *out, config_place_t at, const char *amount) {
    enum { PLAUSIBLE_MIN_BYTES = 1 << 20 };
    int64_t bytes;
    if (number_parse(amount, 1, PLAUSIBLE_MIN_BYTES - 1, &bytes))
        add_note(out, at, "%s means %s bytes; add a unit, as in %sMi", amount, amount, amount);
}

static void note_thresholds(text_t *out, config_place_t at) {
    for (const node_t *n = at.node->first ? at.node->first : at.node; n;
         n = n == at.node ? NULL : n->next) {
        const char *text = or_empty(n->text), *sign = strpbrk(text, "<=");
        if (sign && strstr(text, ".available") && !has_prefix(text, "pid."))
            note_bare_size(out, at, sign + 1);
    }
}

static void note_sizes(text_t *out, const topology_t *t) {
    for (const setting_t *s = setting_table; s->key; s++) {
        const role_t *role = s->role ? role_or_backup(s->role) : NULL;
        role_sources_t sources;
        if (!role) continue;
        const config_type_t type = setting_field(s)->type;
        const bool has_thresholds = type == CONFIG_STRINGS && has_prefix(s->key, "eviction");
        if ((type != CONFIG_BYTES && !has_thresholds) ||
            !read_sources(out->arena, t, role, &sources))
            continue;
        const config_place_t at = role_place(&sources, setting_option(s));
        if (!at.node) continue;
        if (has_thresholds)
            note_thresholds(out, at);
        else if (!setting_field(s)->min) // else such a size is refused
            note_bare_size(out, at, or_empty(at.node->text));
    }
}

// ---- files --------------------------------------------------------------------------------------
static bool is_same_file(const char *path, const char *other) {
    struct stat a, b;
    return other && !stat(path, &a) && !stat(other, &b) && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

static bool is_read_by_actor(arena_t *arena, const topology_t *t, const topology_actor_t *actor,
                             const char *path) {
    const role_t *role = role_find(actor->role);
    const void *args;
    if (is_same_file(path, actor->config)) return true;
    if (!role || !role->config) return false;
    if (role_args(role, t, actor, arena, &args, NULL)) return true; // its mistake is reported
    for (const config_field_t *f = role->config; f->key; f++)
        if (f->type == CONFIG_STRING &&
            is_same_file(path, *(const char *const *)((const char *)args + f->offset)))
            return true;
    return false;
}

static bool is_in_use(arena_t *arena, const topology_t *t, const char *path) {
    for (size_t p = 0; p < t->processes_len; p++)
        for (size_t d = 0; d < t->processes[p].dispatchers_len; d++) {
            const topology_dispatcher_t *at = &t->processes[p].dispatchers[d];
            for (size_t a = 0; a < at->actors_len; a++)
                if (is_read_by_actor(arena, t, &at->actors[a], path)) return true;
        }
    // Commands take these two sorts by name.
    node_t *root = NULL;
    (void)!config_tree_load_map(arena, path, &root, NULL);
    const char *kind = or_empty(node_get_str(root, "kind"));
    return streq(kind, "Topology") || streq(kind, "Config");
}

static bool is_own_name(const char *stem) {
    static const char *const names[] = {"backup", "config", "registries", "topology"};
    return role_find(stem) || str_list_has(names, LENGTH_OF(names), stem);
}

static int is_yaml(const struct dirent *entry) {
    return !fnmatch("*.@(yaml|yml)?(.txt|.d)", entry->d_name,
                    FNM_EXTMATCH | FNM_CASEFOLD | FNM_PERIOD);
}

static void note_files(text_t *out, const topology_t *t) {
    const char *folder = t->vars.config;
    if (streq(folder, t->vars.data) || streq(folder, t->vars.run)) return;
    struct dirent **entries = NULL;
    int len = scandir(folder, &entries, is_yaml, alphasort);
    for (int i = 0; i < len; i++) {
        const char *name = entries[i]->d_name, *ending = strchr(name, '.');
        const char *stem = arena_strndup(out->arena, name, (size_t)(ending - name));
        const char *path = arena_printf(out->arena, "%s/%s", folder, name);
        if (!(is_own_name(stem) && streq(ending, ".yaml")) && !is_in_use(out->arena, t, path))
            text_addf(out, "%s: this file is not read; %s %s/%s.yaml\n", path,
                      is_own_name(stem) ? "Troupe reads" : "settings belong into", folder,
                      is_own_name(stem) ? stem : "config");
        free(entries[i]);
    }
    free((void *)entries);
}

// ---- backups ------------------------------------------------------------------------------------
// The hook may be installed after a restore, so its absence is no mistake.
static void note_backups(text_t *out, const topology_t *t) {
    backup_config_t config;
    role_sources_t sources;
    if (!role_is_in(t, "apiserver") ||
        backup_config_read_own(out->arena, &t->vars, &config, NULL) ||
        !read_sources(out->arena, t, &backup_role, &sources))
        return;
    why_t hang;
    if (!is_empty(config.hook) && path_probe(config.hook, &hang)) {
        add_note(out, role_place(&sources, "hook"), "%s", hang.text);
    } else if (!is_empty(config.hook) && access(config.hook, X_OK)) {
        const char *cause = strerror(errno);
        add_note(out, role_place(&sources, "hook"), "%s cannot be run: %s", config.hook, cause);
    }
    const char *mistake = is_empty(config.location) ? NULL : location_url_mistake(config.location);
    if (mistake) add_note(out, role_place(&sources, "location"), "%s", mistake);
    CLEANUP(free_charp) char *age = program_find("age");
    if (config.recipients.len && !age)
        add_note(out, role_place(&sources, "recipients"),
                 "the program age is missing, so backups will fail; install it");
    for (size_t i = 0; i < config.recipients.len; i++)
        if (!backup_config_is_whole_key(config.recipients.at[i]))
            add_note(out, role_place(&sources, "recipients"),
                     "\"%.80s\" is cut off or mistyped, so backups will fail",
                     config.recipients.at[i]);
}

void config_notes_unknown_keys(text_t *out, const topology_t *t) {
    settings_t settings;
    if (!settings_load(out->arena, vars_settings(&t->vars), &settings, nullptr))
        note_unknown_keys(out, settings.file, settings.in_file);
}

void config_notes(text_t *out, const topology_t *t) {
    settings_t settings;
    if (settings_load(out->arena, vars_settings(&t->vars), &settings, NULL))
        return; // config_check reports it
    note_unknown_keys(out, settings.flags_file, settings.in_flags);
    note_overridden(out, t, &settings);
    note_relative_paths(out, t, &settings);
    note_sizes(out, t);
    note_files(out, t);
    note_backups(out, t);
}
