#include "cli/troupe/setup/k3s_volumes.h"
#include "cli/troupe/topology/former_k3s.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <sys/stat.h>
#include <unistd.h>

// The link serves containers that restart before their pod knows the new place.
static err_t move_folder(const char *from, const char *to, why_t *why) {
    struct stat old, new;
    bool has_old = !lstat(from, &old) && !S_ISLNK(old.st_mode), has_new = !lstat(to, &new);
    if (!has_old && !has_new)
        return why_set(why, ERR_NOT_FOUND, "%s is no folder. Put the volume's data there", from);
    if (has_old && renameat2(AT_FDCWD, from, AT_FDCWD, to, RENAME_NOREPLACE))
        return why_set(why, ERR_IO,
                       "%s cannot be moved to %s: %s. Stop its pods, copy it there with `cp -a`, "
                       "and rename the old folder",
                       from, to, strerror(errno));
    if (symlink(to, from) && errno != EEXIST && errno != ENOENT)
        return why_errno(why, errno, "%s", from);
    return ERR_OK;
}

void k3s_volumes_list_leftovers(text_t *out) {
    glob_t found = {0};
    struct stat entry;
    (void)glob(IMPORT_K3S_DATA "/storage/*", 0, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (!lstat(found.gl_pathv[i], &entry) && !S_ISLNK(entry.st_mode))
            text_addf(out, "%s is not moved. Save it, or the uninstall deletes it\n",
                      found.gl_pathv[i]);
    globfree(&found);
}

err_t k3s_volumes_move(arena_t *arena, const topology_vars_t *vars, char *volumes, why_t *why) {
    const char *root = arena_printf(arena, "%s/volumes", vars->data);
    err_t err = ERR_OK;
    for (char *line; !err && !is_empty(line = strsep(&volumes, "\n"));) {
        const char *name = strsep(&line, " ");
        if (!line || strchr(name, '/') || *name == '.')
            return why_set(why, ERR_MALFORMED, "want NAME PATH");
        err = fs_make_dirs(root, 0755, why);
        if (!err) err = move_folder(line, arena_printf(arena, "%s/%s", root, name), why);
    }
    sync();
    return err;
}
