#include "cli/troupe/supervisor/data_place.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/plan/pod_config.h"
#include "runtime/base/fs.h"
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PLACE_MAX_BYTES = PATH_MAX + 128 };

// The file has these three, a line each.
typedef struct {
    const char *volumes; // the identity of that folder; "": it has no volume
    const char *data;    // the identity of the data folder; "": it is missing
    const char *path;
} data_place_t;

static const char *file_of(arena_t *arena, const topology_vars_t *vars) {
    return arena_printf(arena, "%s/data-place", vars->run);
}

static const char *identity_of(arena_t *arena, const char *folder) {
    struct stat st;
    if (stat(folder, &st)) return "";
    return arena_printf(arena, "%llx %llx", (unsigned long long)st.st_dev,
                        (unsigned long long)st.st_ino);
}

static data_place_t place_of(arena_t *arena, const char *data) {
    const char *volumes = arena_printf(arena, "%s/" VOLUMES_FOLDER, data);
    return (data_place_t){fs_has_content(volumes) ? identity_of(arena, volumes) : "",
                          identity_of(arena, data), data};
}

static data_place_t place_read(arena_t *arena, const topology_vars_t *vars) {
    text_t text = {.arena = arena};
    (void)fs_read(file_of(arena, vars), PLACE_MAX_BYTES, &text, NULL);
    char *rest = arena_strdup(arena, text_str(&text));
    data_place_t place = {.volumes = strsep(&rest, "\n")};
    place.data = or_empty(strsep(&rest, "\n"));
    place.path = or_empty(rest);
    return place;
}

static bool has_pods(arena_t *arena, const char *data) {
    return fs_has_content(arena_printf(arena, "%s/pods", data));
}

static err_t refuse_copy(const char *folder, const char *data, why_t *why) {
    return why_set(why, ERR_CONFLICT,
                   "%s is not the folder that the running containers write to. Delete this copy if "
                   "you still have the earlier folder, start on that, type `sudo troupe node stop; "
                   "sudo troupe down`, and copy it again. To end the containers and use this copy: "
                   "`sudo troupe reset --keep-data --data %s`",
                   folder, data);
}

err_t data_place_check(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (!access(arena_printf(&arena, "%s/" KUBELET_SHUTDOWN_DONE, vars->run), F_OK)) return ERR_OK;
    const data_place_t was = place_read(&arena, vars), now = place_of(&arena, vars->data);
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

void data_place_write(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    const data_place_t now = place_of(&arena, vars->data);
    const char *text = arena_printf(&arena, "%s\n%s\n%s", now.volumes, now.data, now.path);
    (void)!fs_replace_unsynced(file_of(&arena, vars), text, strlen(text), 0644, NULL);
}

void data_place_forget(const topology_vars_t *vars) {
    CLEANUP(arena_done) arena_t arena = {0};
    (void)unlink(file_of(&arena, vars));
}
