#include "actors/machine/setup/machine_setup.h"
#include "actors/machine/admin/closed_master.h"
#include "actors/machine/membership/machine_files.h"
#include "actors/machine/membership/mark_file.h"
#include "actors/machine/membership/timeouts_file.h"
#include "actors/machine/setup/config_lines.h"
#include "actors/machine/topology/builtin.h"
#include "actors/machine/topology/last_start.h"
#include "actors/machine/topology/vars.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/io/typed_file.h"
#include "store/offline.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define HEADING "# Written by troupe. Delete this line to keep the file as it is.\n"

// ---- files --------------------------------------------------------------------------------------
// Appears whole or not at all.
static err_t write_file(const char *path, mode_t mode, const char *text, why_t *why) {
    return fs_replace(path, text, strlen(text), mode, why);
}

// "": there is none.
static const char *read_file(arena_t *arena, const char *path) {
    text_t text;
    return typed_file_read(arena, path, &text, NULL) ? "" : text_str(&text);
}

static const char *config_file(arena_t *arena, const topology_vars_t *vars, const char *name) {
    return arena_printf(arena, "%s/%s", vars->config, name);
}

// ---- topology -----------------------------------------------------------------------------------
static const char *topology_name(machine_role_t role) {
    return role == MACHINE_MASTER    ? "cluster-master"
           : role == MACHINE_WITNESS ? "cluster-witness"
                                     : "cluster-worker";
}

static void print_topology(text_t *out, const machine_setup_t *s) {
    bytes_t builtin = builtin_topology(topology_name(s->role));
    const char *text = (const char *)builtin.at, *end = text + builtin.len;
    text_add(out, HEADING);
    if (s->is_of_up) text_addf(out, CLOSED_MASTER_OPENED "%s\n", s->vars->data);
    while (text < end) {
        size_t len = strcspn(text, "\n") + 1;
        const char *key = text + strspn(text, " ");
        if (!s->takes_workload || !has_prefix(key, "registerWithTaints:"))
            text_addn(out, text, len);
        text += len;
    }
}

bool machine_setup_is_done(const topology_vars_t *vars) {
    arena_t arena = {0};
    bool is_ours =
        has_prefix(read_file(&arena, config_file(&arena, vars, "topology.yaml")), HEADING);
    arena_done(&arena);
    return is_ours;
}

bool machine_setup_takes_workload(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *text = read_file(&arena, config_file(&arena, vars, "topology.yaml"));
    return has_prefix(text, HEADING) && strstr(text, "role: apiserver") &&
           !strstr(text, " registerWithTaints:");
}

const char *machine_setup_given_address(arena_t *arena, const topology_vars_t *vars) {
    known_machine_t own;
    last_start_t last;
    if (machine_files_read_one(arena, config_file(arena, vars, "machines"), vars->node, &own,
                               NULL) ||
        last_start_load(arena, vars->data, &last, NULL) || !last.vars.node_ip)
        return NULL;
    return is_empty(own.address) || streq(own.address, last.vars.node_ip) ? NULL : own.address;
}

err_t machine_setup_check(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *path = str_printf("%s/topology.yaml", vars->config);
    struct stat st;
    if (stat(path, &st) < 0 || st.st_size == 0 || machine_setup_is_done(vars)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s was written by hand, so this machine may belong to another cluster. Move "
                   "that file away first",
                   path);
}

// ---- the rest -----------------------------------------------------------------------------------
static err_t set_key(arena_t *arena, const machine_setup_t *s, const char *name, const char *kind,
                     const char *key, const char *value, why_t *why) {
    const char *path = config_file(arena, s->vars, name);
    text_t out = {.arena = arena};
    err_t err = config_lines_set(&out, read_file(arena, path), kind, key, value, why);
    if (err) return why_wrap(why, err, "%s", path);
    return write_file(path, 0644, text_str(&out), why);
}

static err_t write_store(arena_t *arena, const machine_setup_t *s, why_t *why) {
    // A log was begun with the id in that file. After a restore, the member takes the new one from
    // the other members.
    bool keeps_id =
        offline_has_log(arena_printf(arena, "%s/store", s->vars->data)) &&
        strstr(read_file(arena, config_file(arena, s->vars, "disk.yaml")), "\ncluster:");
    err_t err =
        keeps_id ? ERR_OK : set_key(arena, s, "disk.yaml", "Disk", "cluster", s->cluster, why);
    if (!err) err = set_key(arena, s, "store.yaml", "Store", "join", "true", why);
    if (!err && s->role == MACHINE_WITNESS)
        err = set_key(arena, s, "store.yaml", "Store", "witness", s->vars->node, why);
    return err;
}

// A process that runs would write the former key back from its cache.
static bool has_other_keys(arena_t *arena, const machine_setup_t *s) {
    const char *dir = config_file(arena, s->vars, "machines");
    known_machine_t file;
    for (const machine_entry_t *m = s->machines; m < s->machines + s->machines_len; m++)
        if (!machine_files_read_one(arena, dir, m->name, &file, NULL) &&
            !streq(file.public_key, m->public_key))
            return true;
    return false;
}

static err_t write_machines(arena_t *arena, const machine_setup_t *s, why_t *why) {
    const char *dir = config_file(arena, s->vars, "machines");
    err_t err = fs_make_dirs(dir, 0755, why);
    for (size_t i = 0; !err && i < s->machines_len; i++) {
        text_t text = {.arena = arena};
        err = machine_check(&s->machines[i], why);
        if (err) return why_wrap(why, err, "machine %s", s->machines[i].name);
        machine_print(&text, &s->machines[i]);
        err = write_file(arena_printf(arena, "%s/%s.cert", dir, s->machines[i].name), 0644,
                         text_str(&text), why);
    }
    return err;
}

static err_t write_pki(arena_t *arena, const machine_setup_t *s, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < s->pki_len; i++) {
        const char *path = arena_printf(arena, "%s/pki/%s", s->vars->data, s->pki[i].name);
        err = fs_make_dirs(arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path)), 0755,
                           why);
        if (!err && has_suffix(path, ".key") && !streq(read_file(arena, path), s->pki[i].text))
            err = keyring_keep_file(arena_printf(arena, "%s/pki", s->vars->data), s->pki[i].name,
                                    why);
        if (!err)
            err = write_file(path, has_suffix(path, ".key") ? 0600 : 0644, s->pki[i].text, why);
    }
    return err;
}

// `troupe up` starts this topology from now on, whatever ran here before. True: it was another one.
static err_t remember(arena_t *arena, const machine_setup_t *s, bool *ret_is_new, why_t *why) {
    const last_start_t now = {config_file(arena, s->vars, "topology.yaml"), *s->vars};
    last_start_t last;
    *ret_is_new = last_start_load(arena, s->vars->data, &last, NULL) || !last.topology ||
                  !last_start_eq(&last, &now);
    return *ret_is_new ? last_start_save(&now, why) : ERR_OK;
}

// The topology comes last: with it the machine belongs to the cluster.
err_t machine_setup(const machine_setup_t *s, bool *ret_is_new, why_t *why) {
    arena_t arena = {0};
    text_t topology = {.arena = &arena};
    print_topology(&topology, s);
    const char *path = config_file(&arena, s->vars, "topology.yaml");
    bool is_other = !streq(read_file(&arena, path), text_str(&topology));
    bool has_new_keys = has_other_keys(&arena, s);
    err_t err = fs_make_dirs(s->vars->data, 0700, why);
    if (!err) err = write_machines(&arena, s, why);
    if (!err) err = write_pki(&arena, s, why);
    if (!err && s->cluster) err = write_store(&arena, s, why);
    if (!err && is_other) err = write_file(path, 0644, text_str(&topology), why);
    if (!err) err = remember(&arena, s, ret_is_new, why);
    *ret_is_new |= is_other || has_new_keys;
    arena_done(&arena);
    return err;
}

// ---- away with it -------------------------------------------------------------------------------
static void clear_keys(arena_t *arena, const topology_vars_t *vars, const char *name) {
    const char *path = config_file(arena, vars, name), *text = read_file(arena, path);
    text_t out = {.arena = arena};
    bool has_more = config_lines_clear(&out, text);
    if (streq(text_str(&out), text)) return;
    if (has_more)
        (void)!write_file(path, 0644, text_str(&out), NULL);
    else
        unlink(path);
}

static void remove_files(const char *dir, const char *suffix) {
    DIR *files = opendir(dir);
    for (const struct dirent *f; files && (f = readdir(files));)
        if (has_suffix(f->d_name, suffix)) unlinkat(dirfd(files), f->d_name, 0);
    if (files) closedir(files);
    rmdir(dir);
}

err_t machine_setup_remove(const topology_vars_t *vars, why_t *why) {
    arena_t arena = {0};
    const char *const files[] = {arena_printf(&arena, "keys/%s.cert", vars->node),
                                 arena_printf(&arena, "keys/%s.cert_secret", vars->node),
                                 arena_printf(&arena, "keys/next/%s.cert", vars->node),
                                 arena_printf(&arena, "keys/next/%s.cert_secret", vars->node),
                                 "admin.conf",
                                 "keys/next",
                                 "keys",
                                 "topology.yaml"};
    clear_keys(&arena, vars, "store.yaml");
    clear_keys(&arena, vars, "disk.yaml");
    clear_keys(&arena, vars, "gateway.yaml");
    unlink(config_file(&arena, vars, "machines/" TIMEOUTS_FILE));
    unlink(config_file(&arena, vars, "machines/" MARK_FILE));
    remove_files(config_file(&arena, vars, "machines"), ".cert");
    err_t err = ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const char *path = config_file(&arena, vars, files[i]);
        // A folder with keys of other machines stays.
        if (remove(path) < 0 && errno != ENOENT && errno != ENOTEMPTY && errno != EEXIST && !err)
            err = why_errno(why, errno, "remove %s", path);
    }
    arena_done(&arena);
    return err;
}
