#include "actors/kubelet/network/cni_plugin.h"
#include "actors/shared/bundle/bundle.h"
#include "runtime/base/fs.h"
#include "runtime/linux/netlink.h"
#include <errno.h>
#include <limits.h>
#include <unistd.h>

// The "." distinguishes Troupe's links from those of an administrator.
#define OWN_LINK_MARK "/./"

static const char *const programs[] = {"bandwidth", "bridge",  "firewall", "host-local",
                                       "loopback",  "portmap", "ptp",      "tuning"};

static char *choice_path(const char *data_dir) { return str_printf("%s/cni/has-plugin", data_dir); }

char *cni_path(const kubelet_args_t *a) {
    return str_printf("%s/cni/10-troupe.conflist", a->data_dir);
}

bool cni_plugin_is_chosen(const char *data_dir) {
    CLEANUP(free_charp) char *path = choice_path(data_dir);
    return access(path, F_OK) == 0;
}

const char *cni_plugin_usual_dir(arena_t *arena) {
    return bundle_folder() ? arena_printf(arena, "%s/cni", bundle_folder()) : CNI_DEBIAN_BIN_DIR;
}

// Removes Troupe's link, unless it leads to `kept`.
static void unlink_own(const char *link, const char *kept) {
    char target[PATH_MAX] = {0};
    if (readlink(link, target, sizeof target - 1) > 0 && strstr(target, "/cni" OWN_LINK_MARK) &&
        !streq(target, kept))
        unlink(link);
}

// A link that cannot be made shows in the error of the first pod that needs the program.
void cni_plugin_link_programs(const kubelet_args_t *args) {
    why_t why;
    if (!streq(args->plugin_bin_dir, CNI_PLUGIN_BIN_DIR) ||
        fs_make_dirs(CNI_PLUGIN_BIN_DIR, 0755, &why))
        return;
    for (size_t i = 0; i < LENGTH_OF(programs); i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        // The single file's front for these programs serves only Troupe's own network.
        const char *usual = cni_plugin_usual_dir(&arena);
        const char *target =
            arena_printf(&arena, "%s" OWN_LINK_MARK "standard/%s", usual, programs[i]);
        if (access(target, X_OK))
            target = arena_printf(&arena, "%s" OWN_LINK_MARK "%s", usual, programs[i]);
        const char *link = arena_printf(&arena, CNI_PLUGIN_BIN_DIR "/%s", programs[i]);
        unlink_own(link, target); // it may lead to the folder of another version
        if (access(target, X_OK) == 0) (void)!symlink(target, link);
    }
}

void cni_plugin_unlink_programs(void) {
    for (size_t i = 0; i < LENGTH_OF(programs); i++) {
        CLEANUP(free_charp) char *link = str_printf(CNI_PLUGIN_BIN_DIR "/%s", programs[i]);
        unlink_own(link, "");
    }
}

static err_t remove_file(const char *path, why_t *why) {
    return unlink(path) == 0 || errno == ENOENT ? ERR_OK : why_errno(why, errno, "delete %s", path);
}

static err_t remove_own_network(const kubelet_args_t *args, why_t *why) {
    CLEANUP(free_charp) char *list = cni_path(args);
    netlink_t *nl;
    if (access(list, F_OK) != 0) return ERR_OK; // a bridge of that name is the plugin's
    err_t err = netlink_new(&nl, why);
    if (err) return err;
    err = netlink_delete_link(nl, args->bridge, why);
    netlink_destroy(&nl);
    return err ? err : remove_file(list, why);
}

// The file of the choice changes last: an interrupted change is repeated.
err_t cni_plugin_choose(const kubelet_args_t *args, bool has_plugin, why_t *why) {
    CLEANUP(free_charp) char *path = choice_path(args->data_dir);
    if (!has_plugin) {
        cni_plugin_unlink_programs();
        return remove_file(path, why);
    }
    err_t err = remove_own_network(args, why);
    if (err) return err;
    cni_plugin_link_programs(args);
    return fs_replace_unsynced(path, "", 0, 0644, why);
}
