#include "actors/kubelet/cri/crun_launcher.h"
#include "runtime/base/fs.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <unistd.h>

static constexpr size_t PROFILES_MAX_BYTES = 16 << 20;

bool crun_launcher_is_needed(const char *profiles) {
    return has_prefix(profiles, "crun (unconfined)\n") || strstr(profiles, "\ncrun (unconfined)\n");
}

// Returns the path of a crun that needs the launcher, *returned*; nullptr: there is none.
static char *find_attached_crun() {
    CLEANUP(text_done) text_t profiles = TEXT_HEAP;
    if (fs_read("/sys/kernel/security/apparmor/profiles", PROFILES_MAX_BYTES, &profiles, nullptr) ||
        !crun_launcher_is_needed(text_str(&profiles)))
        return nullptr;
    CLEANUP(free_charp) char *found = program_find("crun");
    CLEANUP(free_charp) char *real = found ? realpath(found, nullptr) : nullptr;
    return real && streq(real, "/usr/bin/crun") ? x_steal(&real) : nullptr;
}

err_t crun_launcher_update(const char *data_dir, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {};
    CLEANUP(free_charp) char *crun = find_attached_crun();
    const char *folder = arena_printf(&arena, "%s/opt/bin", data_dir);
    const char *path = arena_printf(&arena, "%s/crun", folder);
    // The kernel appends the script's path. It becomes the value of an option that each call for a
    // container gives again.
    const char *script = arena_printf(&arena, "#!%s --root\n", or_empty(crun));
    char old[64];
    fs_read_start(path, old, sizeof old);
    if (!crun) {
        if (has_prefix(old, "#!") && has_suffix(old, " --root\n")) (void)unlink(path);
        return ERR_OK;
    }
    if (!streq(old, script) &&
        (fs_make_dirs(folder, 0755, why) || fs_replace(path, script, strlen(script), 0755, why)))
        return ERR_IO;
    return access(path, X_OK) ? why_errno(why, errno, "run %s", path) : ERR_OK;
}
