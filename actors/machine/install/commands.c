#include "actors/machine/install/commands.h"
#include "actors/machine/install/versions.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <limits.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *const folders[] = {"/usr/local/bin", "/opt/bin"};
static const char *const names[] = {"troupe", "troupectl"};

// Returns the folder of the versions that the link `name` in `folder` leads to, *returned*; NULL:
// it is not such a link. Links in its path are resolved, since the user may have moved the folder.
static char *base_of_command(const char *folder, const char *name) {
    CLEANUP(free_charp) char *ending = str_printf("/" BUNDLE_CURRENT "/bin/%s", name);
    CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, name);
    char target[PATH_MAX] = {0};
    if (readlink(path, target, sizeof target - 1) < 0 || !has_suffix(target, ending)) return NULL;
    target[strlen(target) - strlen(ending)] = 0;
    return realpath(target, NULL);
}

// A second installation would leave the first one behind.
static err_t check_base(const char *base, why_t *why) {
    for (size_t f = 0; f < LENGTH_OF(folders); f++) {
        CLEANUP(free_charp) char *path = str_printf("%s/troupe", folders[f]);
        CLEANUP(free_charp) char *other = base_of_command(folders[f], "troupe");
        if (other && !access(path, X_OK) && !streq(other, base))
            return why_set(why, ERR_CONFLICT,
                           "Troupe is installed in %s. Set " BUNDLE_VARIABLE " to that folder",
                           other);
    }
    struct stat st;
    if (!stat(base, &st) && !st.st_uid && !(st.st_mode & (S_IWGRP | S_IWOTH))) return ERR_OK;
    return why_set(why, ERR_PERMISSION, "only root may be able to write to %s", base);
}

static bool has_debian_package(void) {
    const char *const argv[] = {"dpkg-query", "--show", "--showformat=${db:Status-Status}",
                                "troupe", NULL};
    CLEANUP(text_done) text_t status = TEXT_HEAP;
    return !program_run(argv, NULL, &status, NULL) && streq(text_str(&status), "installed");
}

err_t commands_check_machine(why_t *why) {
    if (has_debian_package())
        return why_set(why, ERR_CONFLICT,
                       "Debian's package of Troupe is installed here. `sudo apt remove troupe` "
                       "removes it; that ends the containers and keeps the data");
    if (!bundle_folder())
        return why_set(why, ERR_UNSUPPORTED,
                       "this program is not from the single file, which scripts/package builds. "
                       "scripts/up and scripts/down manage an installation from the source");
    if (geteuid()) return why_set(why, ERR_PERMISSION, "root access is missing: type sudo first");
    return check_base(bundle_base(), why);
}

static char *target_of(const char *base, const char *name) {
    return str_printf("%s/" BUNDLE_CURRENT "/bin/%s", base, name);
}

static err_t link_in(const char *base, const char *folder, why_t *why) {
    err_t err = fs_make_dirs(folder, 0755, why);
    for (size_t i = 0; !err && i < LENGTH_OF(names); i++) {
        CLEANUP(free_charp) char *target = target_of(base, names[i]);
        CLEANUP(free_charp) char *path = str_printf("%s/%s", folder, names[i]);
        err = versions_link(target, path, why);
    }
    return err;
}

err_t commands_link(const char *base, const char **ret_folder, why_t *why) {
    err_t err = link_in(base, *ret_folder = folders[0], why);
    return err && !link_in(base, *ret_folder = folders[1], NULL) ? ERR_OK : err;
}

void commands_unlink(const char *base) {
    for (size_t f = 0; f < LENGTH_OF(folders); f++)
        for (size_t i = 0; i < LENGTH_OF(names); i++) {
            CLEANUP(free_charp) char *found = base_of_command(folders[f], names[i]);
            CLEANUP(free_charp) char *path = str_printf("%s/%s", folders[f], names[i]);
            if (found && streq(found, base)) unlink(path);
        }
}
