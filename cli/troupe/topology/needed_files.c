#include "cli/troupe/topology/needed_files.h"
#include "actors/apiserver/apiserver_actor.h"
#include "actors/gateway/gateway_actor.h"
#include "actors/kubelet/plan/pod_config.h"
#include "cli/troupe/topology/role.h"
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

enum { NEEDED_FILES = 4 };

typedef struct {
    const char *path;
    const char *option, *kind; // of a configuration file; NULL: the folder of volumes
    bool is_in_use;
    bool is_blank; // missing or empty
} needed_file_t;

static needed_file_t config_file(arena_t *arena, const topology_t *t, const char *role,
                                 const char *kind, const char *option, const char *value) {
    const char *path = arena_printf(arena, "%s/%s.yaml", t->vars.config, role);
    struct stat st;
    return (needed_file_t){.path = path,
                           .option = option,
                           .kind = kind,
                           .is_in_use = !is_empty(value),
                           .is_blank = stat(path, &st) || !st.st_size};
}

static bool has_entries(const char *path) {
    DIR *dir = opendir(path);
    bool has_any = false;
    for (const struct dirent *f; dir && !has_any && (f = readdir(dir));)
        has_any = !streq(f->d_name, ".") && !streq(f->d_name, "..");
    if (dir) closedir(dir);
    return has_any;
}

static needed_file_t volumes_folder(arena_t *arena, const topology_t *t) {
    const char *path = arena_printf(arena, "%s/" VOLUMES_FOLDER, t->vars.data);
    struct statx own, data;
    bool has_own_disk =
        !statx(AT_FDCWD, path, 0, 0, &own) && !statx(AT_FDCWD, t->vars.data, 0, 0, &data) &&
        (own.stx_dev_major != data.stx_dev_major || own.stx_dev_minor != data.stx_dev_minor ||
         (own.stx_attributes & STATX_ATTR_MOUNT_ROOT));
    return (needed_file_t){.path = path,
                           .is_in_use = has_own_disk,
                           .is_blank = !has_own_disk && !has_entries(path)};
}

static void list_files(arena_t *arena, const topology_t *t, needed_file_t ret[NEEDED_FILES]) {
    const gateway_args_t *gateway = role_first_args("gateway", t, arena);
    const apiserver_args_t *api = role_first_args("apiserver", t, arena);
    ret[0] = config_file(arena, t, "gateway", "Gateway", "auditPolicy",
                         gateway ? gateway->audit_policy : NULL);
    ret[1] = config_file(arena, t, "apiserver", "ApiServer", "encryptionKeys",
                         api ? api->encryption_keys : NULL);
    const kubelet_args_t *kubelet = role_first_args("kubelet", t, arena);
    ret[2] = config_file(arena, t, "kubelet", "Kubelet", "staticPodPath",
                         kubelet ? kubelet->manifest_dir : NULL);
    ret[3] = volumes_folder(arena, t);
}

static bool is_missed(arena_t *arena, const needed_file_t *file, const char *record) {
    return file->is_blank && !file->is_in_use &&
           strstr(record, arena_printf(arena, "\n" NEEDED_FILES_WORD "%s\n", file->path));
}

void needed_files_print(const topology_t *t, const char *record, text_t *out) {
    CLEANUP(arena_done) arena_t arena = {0};
    needed_file_t files[NEEDED_FILES];
    list_files(&arena, t, files);
    for (const needed_file_t *f = files; f < files + NEEDED_FILES; f++)
        if ((f->is_in_use && !f->is_blank) || is_missed(&arena, f, record))
            text_addf(out, NEEDED_FILES_WORD "%s\n", f->path);
}

err_t needed_files_check(const topology_t *t, const char *record, const char *record_paths,
                         why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    needed_file_t files[NEEDED_FILES];
    if (!strstr(record, "\n" NEEDED_FILES_WORD)) return ERR_OK;
    list_files(&arena, t, files);
    for (const needed_file_t *f = files; f < files + NEEDED_FILES; f++) {
        if (!is_missed(&arena, f, record)) continue;
        if (f->option)
            return why_set(why, ERR_NOT_FOUND,
                           "%s had the option %s, and is missing or empty. Put it back. To start "
                           "without that option: echo 'kind: %s' | sudo tee %s",
                           f->path, f->option, f->kind, f->path);
        return why_set(
            why, ERR_NOT_FOUND,
            "%s was on a disk of its own, and is missing or empty. Is that disk mounted? "
            "To start with empty volumes: sudo sed -i '/^" NEEDED_FILES_WORD ".*" VOLUMES_FOLDER
            "$/d' %s",
            f->path, record_paths);
    }
    return ERR_OK;
}
