#include "cli/troupe/supervisor/data_place.h"
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/plan/pod_config.h"
#include "runtime/base/fs.h"
#include <dirent.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PLACE_MAX_BYTES = 128 };

static char *file_of(const topology_vars_t *vars) { return str_printf("%s/data-place", vars->run); }

// Returns NULL if the data folder has no volume.
static char *place_of(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *path = str_printf("%s/" VOLUMES_FOLDER, vars->data);
    DIR *dir = opendir(path);
    if (!dir) return NULL;
    bool has_volume = false;
    for (const struct dirent *f; !has_volume && (f = readdir(dir));)
        has_volume = f->d_name[0] != '.' && !streq(f->d_name, "lost+found");
    struct stat st;
    has_volume = has_volume && !fstat(dirfd(dir), &st);
    closedir(dir);
    return has_volume ? str_printf("%llx %llx", (unsigned long long)st.st_dev,
                                   (unsigned long long)st.st_ino)
                      : NULL;
}

err_t data_place_check(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *file = file_of(vars);
    CLEANUP(free_charp) char *place = NULL;
    CLEANUP(free_charp) char *stopped = str_printf("%s/" KUBELET_SHUTDOWN_DONE, vars->run);
    char was[PLACE_MAX_BYTES] = "";
    (void)fs_read_start(file, was, sizeof was);
    if (*was && access(stopped, F_OK)) place = place_of(vars);
    if (!place || streq(place, was)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "%s/" VOLUMES_FOLDER " is not the folder that the running containers write to. "
                   "Start on the earlier one, type `sudo troupe node stop; sudo troupe down`, and "
                   "copy it again. To end the containers and use this copy: `sudo troupe reset "
                   "--keep-data --data %s`",
                   vars->data, vars->data);
}

void data_place_write(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *file = file_of(vars);
    CLEANUP(free_charp) char *place = place_of(vars);
    if (place) (void)!fs_replace_unsynced(file, place, strlen(place), 0644, NULL);
}

void data_place_forget(const topology_vars_t *vars) {
    CLEANUP(free_charp) char *file = file_of(vars);
    (void)unlink(file);
}
