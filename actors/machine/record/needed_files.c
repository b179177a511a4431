#include "actors/machine/record/needed_files.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/http/gateway_actor.h"
#include "actors/kubelet/kubelet.h"
#include "actors/machine/topology/role.h"
#include "runtime/base/fs.h"

enum { CONFIG_MAX_BYTES = 1 << 20 };

typedef struct {
    const char *path;
    const char *option, *least; // `least`: the text of the file without options
    bool is_in_use;
    bool is_in_topology; // the topology has the option, or names another file
    bool is_blank;       // missing, empty, or only comments
} needed_file_t;

static bool is_blank(arena_t *arena, const char *path) {
    text_t text = {.arena = arena};
    err_t err = fs_read(path, CONFIG_MAX_BYTES, &text, NULL);
    if (err) return err == ERR_NOT_FOUND;
    char *rest = arena_strdup(arena, text_str(&text));
    for (const char *line; (line = strsep(&rest, "\n"));) {
        line += strspn(line, " \t\r-.");
        if (*line && *line != '#') return false;
    }
    return true;
}

static needed_file_t config_file(arena_t *arena, const topology_t *t, const char *role,
                                 const char *kind, const char *option, const char *value) {
    const char *path = arena_printf(arena, "%s/%s.yaml", t->vars.config, role);
    return (needed_file_t){.path = path,
                           .option = option,
                           .least = arena_printf(arena, "kind: %s", kind),
                           .is_in_use = !is_empty(value),
                           .is_blank = is_blank(arena, path)};
}

// `role` NULL: of any role.
static bool has_protection(const node_t *map, const char *role) {
    for (const setting_t *s = setting_table; s->key; s++)
        if (s->traits & SETTING_PROTECTS && node_get(map, s->key) &&
            (!role || streq(or_empty(s->role), role)))
            return true;
    return false;
}

// `map` is the content of config.yaml or of the file of flags.
static needed_file_t settings_map(arena_t *arena, const char *path, const node_t *map) {
    return (needed_file_t){.path = path,
                           .option = "auditPolicy, encryptionKeys or another one that protects",
                           .least = "{}",
                           .is_blank = is_blank(arena, path),
                           .is_in_use = has_protection(map, NULL)};
}

static void list_files(arena_t *arena, const topology_t *t, needed_file_t ret[NEEDED_FILES]) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    const apiserver_args_t *api = role_first_args("apiserver", t, arena);
    ret[0] =
        config_file(arena, t, "gateway", "Gateway", "auditPolicy, authenticationConfig or address",
                    gateway ? gateway->audit_policy : NULL);
    ret[0].is_in_use |=
        gateway && (!is_empty(gateway->authentication_config) || !gateway_listens_on_all(gateway));
    ret[1] = config_file(arena, t, "apiserver", "ApiServer",
                         "encryptionKeys, undeletePeriod or enabledAdmissionPlugins",
                         api ? api->encryption_keys : NULL);
    ret[1].is_in_use |=
        api && (api->enabled_plugins.len ||
                api->undelete_period_ms > apiserver_args_default.undelete_period_ms);
    const kubelet_args_t *kubelet = role_first_args("kubelet", t, arena);
    ret[2] =
        config_file(arena, t, "kubelet", "Kubelet",
                    "staticPodPath, volumeTrashPeriod, nodeLogDir, address or containerdSocket",
                    kubelet ? kubelet->manifest_dir : NULL);
    ret[2].is_in_use |= kubelet && (kubelet->volume_trash_ms > KUBELET_TRASH_DEFAULT_MS ||
                                    streq(or_empty(kubelet->node_log_dir), "none") ||
                                    !is_empty(kubelet->address) || !is_empty(kubelet->socket));
    settings_t settings;
    (void)!settings_load(arena, vars_settings(&t->vars), &settings,
                         NULL); // config_check reports mistakes
    (void)!settings_load_shared(&settings, vars_settings(&t->vars), NULL);
    static const char *const of_role[] = {"gateway", "apiserver", "kubelet"};
    for (size_t i = 0; i < LENGTH_OF(of_role); i++)
        ret[i].is_in_topology = ret[i].is_in_use && !has_protection(settings.in_file, of_role[i]) &&
                                !has_protection(settings.in_flags, of_role[i]) &&
                                !has_protection(settings.in_shared, of_role[i]);
    ret[3] = settings_map(arena, settings.file, settings.in_file);
    ret[4] = settings_map(arena, settings.flags_file, settings.in_flags);
}

// The file may have been in another folder: --config-dir can be mistyped.
static bool is_listed(const needed_files_t *files, const char *path) {
    const char *name = strrchr(path, '/');
    for (size_t i = 0; name && i < files->len; i++)
        if (has_suffix(files->paths[i], name)) return true;
    return false;
}

void needed_files_add(needed_files_t *files, const char *path) {
    if (files->len < NEEDED_FILES && !is_listed(files, path)) files->paths[files->len++] = path;
}

static bool is_missed(const needed_file_t *file, const needed_files_t *recorded) {
    return file->is_blank && !file->is_in_topology && is_listed(recorded, file->path);
}

needed_files_t needed_files_next(arena_t *arena, const topology_t *t,
                                 const needed_files_t *recorded) {
    needed_file_t files[NEEDED_FILES];
    needed_files_t next = {0};
    list_files(arena, t, files);
    for (const needed_file_t *f = files; f < files + NEEDED_FILES; f++)
        if ((f->is_in_use && !f->is_blank) || is_missed(f, recorded))
            needed_files_add(&next, f->path);
    return next;
}

#define FROM_BACKUP \
    " A master gets its whole folder from a backup: `sudo troupe restore FILE --keys`."

err_t needed_files_check(const topology_t *t, const needed_files_t *recorded, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    needed_file_t files[NEEDED_FILES];
    if (!recorded->len) return ERR_OK;
    list_files(&arena, t, files);
    for (const needed_file_t *f = files; f < files + NEEDED_FILES; f++)
        if (is_missed(f, recorded))
            return why_set(why, ERR_NOT_FOUND,
                           "%s had the option %s, and is missing or empty. Put it back.%s To start "
                           "without that option: echo '%s' | sudo tee %s",
                           f->path, f->option, fs_has_content(t->vars.config) ? "" : FROM_BACKUP,
                           f->least, f->path);
    return ERR_OK;
}
