#include "actors/machine/supervisor/data_place.h"
#include "actors/kubelet/cri/shims.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/machine/topology/last_start.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "runtime/io/path_probe.h"
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PLACE_MAX_BYTES = PATH_MAX + 256, BOOT_ID_BYTES = 40 };

// The file has the boot id and these three, a line each.
typedef struct {
    const char *volumes; // the identity of that folder; "": it has no volume
    const char *data;    // the identity of the data folder; "": it is missing
    const char *path;
} data_place_t;

static const char *file_of(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/" NEEDED_DISKS_PLACE, vars->run);
}

static const char *identity_of(arena_t *arena, const char *folder) {
    struct stat st;
    if (stat(folder, &st)) return "";
    return arena_printf(arena, "%llx %llx", (unsigned long long)st.st_dev,
                        (unsigned long long)st.st_ino);
}

static const char *boot_id(arena_t *arena) {
    char id[BOOT_ID_BYTES] = "";
    (void)fs_read_start("/proc/sys/kernel/random/boot_id", id, sizeof id);
    return arena_strndup(arena, id, strcspn(id, "\n"));
}

// A run folder on a disk outlasts a boot, which ends the containers and changes device numbers.
static data_place_t place_read(arena_t *arena, const topology_vars_t *vars) {
    text_t text = {.arena = arena};
    (void)fs_read(file_of(arena, vars), PLACE_MAX_BYTES, &text, NULL);
    char *rest = arena_strdup(arena, text_str(&text));
    if (!streq(strsep(&rest, "\n"), boot_id(arena))) rest = NULL;
    data_place_t place = {.volumes = or_empty(strsep(&rest, "\n"))};
    place.data = or_empty(strsep(&rest, "\n"));
    place.path = or_empty(rest);
    return place;
}

// A folder of volumes that hangs counts as unchanged.
static data_place_t place_of(arena_t *arena, const topology_vars_t *vars) {
    const char *folder = arena_printf(arena, "%s/" VOLUMES_FOLDER, vars->data), *volumes = "";
    if (path_probe(folder, NULL))
        volumes = place_read(arena, vars).volumes;
    else if (fs_has_content(folder))
        volumes = identity_of(arena, folder);
    return (data_place_t){volumes, identity_of(arena, vars->data), vars->data};
}

static bool has_pods(arena_t *arena, const char *data) {
    return fs_has_content(arena_printf(arena, "%s/pods", data));
}

static bool has_ended_pods(arena_t *arena, const topology_vars_t *vars) {
    return !access(arena_printf(arena, "%s/" KUBELET_SHUTDOWN_DONE, vars->run), F_OK);
}

static err_t refuse_copy(const char *folder, const char *data, why_t *why) {
    return why_set(
        why, ERR_CONFLICT,
        "%s is not the folder that Troupe started on, so containers may write to either. "
        "Delete neither. If the earlier one has the last writes, put it back, start, type "
        "`sudo troupe node stop; sudo troupe down`, and copy again. To end the containers "
        "and use this one: `sudo troupe reset --keep-data --data %s`",
        folder, data);
}

// A containerd with another run folder would start the containers a second time.
static err_t check_run_folder(arena_t *arena, const topology_vars_t *vars, why_t *why) {
    last_start_t last;
    if (last_start_load(arena, vars->data, &last, NULL) || is_empty(last.vars.run) ||
        streq(identity_of(arena, last.vars.run), identity_of(arena, vars->run)))
        return ERR_OK;
    shim_list_t shims = {0};
    shims_find(arena_printf(arena, "%s/containerd.sock", last.vars.run), &shims);
    bool has_shims = shims.len > 0;
    vec_done(&shims);
    if (!has_shims || !has_pods(arena, vars->data)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "containers of the last start still run. Start with `--run-dir %s`, or end them "
                   "first: `sudo troupe reset --keep-data --data %s --run-dir %s`",
                   last.vars.run, vars->data, last.vars.run);
}

err_t data_place_check(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (check_run_folder(&arena, vars, why)) return ERR_CONFLICT;
    if (has_ended_pods(&arena, vars)) return ERR_OK;
    const data_place_t was = place_read(&arena, vars), now = place_of(&arena, vars);
    if (*was.volumes && *now.volumes && !streq(was.volumes, now.volumes))
        return refuse_copy(arena_printf(&arena, "%s/" VOLUMES_FOLDER, now.path), now.path, why);
    if (!*was.data || streq(was.data, now.data)) return ERR_OK;
    if (has_pods(&arena, now.path)) return refuse_copy(now.path, now.path, why);
    if (!has_pods(&arena, was.path)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "the containers of %s still run, and a start on %s would end them. Start with "
                   "`--data %s`, or end them first: `sudo troupe reset --keep-data --data %s`",
                   was.path, now.path, was.path, was.path);
}

err_t data_place_check_restart(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *was = place_read(&arena, vars).data, *now = identity_of(&arena, vars->data);
    if (!*was || !*now || streq(was, now)) return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "%s was replaced while Troupe ran, and may lack the last writes. Put the earlier "
        "folder back, or unmount the disk that hides it",
        vars->data);
}

void data_place_write(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const data_place_t now = place_of(&arena, vars);
    const char *text =
        arena_printf(&arena, "%s\n%s\n%s\n%s", boot_id(&arena), now.volumes, now.data, now.path);
    (void)!fs_replace_unsynced(file_of(&arena, vars), text, strlen(text), 0644, NULL);
}

void data_place_update(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const data_place_t was = place_read(&arena, vars);
    const char *volumes = arena_printf(&arena, "%s/" VOLUMES_FOLDER, vars->data);
    if (path_probe(volumes, NULL)) return;
    const data_place_t now = place_of(&arena, vars);
    bool is_same_folder = !*was.volumes || streq(was.volumes, identity_of(&arena, volumes));
    if (is_same_folder && streq(was.data, now.data) && !streq(was.volumes, now.volumes))
        data_place_write(vars);
}

void data_place_leave(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (has_ended_pods(&arena, vars) && !data_place_check_restart(vars, NULL))
        data_place_forget(vars);
    else
        data_place_update(vars);
}

void data_place_forget(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    (void)unlink(file_of(&arena, vars));
}
