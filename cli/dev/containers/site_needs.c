#include "cli/dev/containers/site_needs.h"
#include "actors/machine/setup/requirements.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/host/host_check.h"
#include "cli/dev/containers/user_namespace.h"
#include "runtime/format/shell_word.h"
#include "runtime/linux/program.h"
#include <unistd.h>

static bool lacks_program(const char *name) {
    CLEANUP(free_charp) char *path = program_find(name);
    return !path;
}

static void check_programs(text_t *out) {
    CLEANUP(text_done) text_t packages = TEXT_HEAP;
    if (geteuid() && lacks_program("newuidmap")) text_add(&packages, " uidmap");
    if (!bundle_folder() && lacks_program("slirp4netns")) text_add(&packages, " slirp4netns");
    requirements_packages_here(&packages, NEEDED_BY_WORKER);
    if (packages.len)
        text_addf(out, "\nPrograms are missing:\n    sudo apt install%s", text_str(&packages));
}

static void check_ids(text_t *out) {
    const id_range_t uids = id_range_read("/etc/subuid"), gids = id_range_read("/etc/subgid");
    if (!geteuid() || (uids.count && gids.count)) return;
    CLEANUP(arena_done) arena_t arena = {0};
    const long long first = uids.first_free > gids.first_free ? uids.first_free : gids.first_free;
    text_add(out, "\nYour user has no range of ids for the users of containers:\n    echo ");
    shell_word_add(out, arena_printf(&arena, "%s:%lld:%d", user_namespace_user(&arena), first,
                                     USER_NAMESPACE_IDS_MIN));
    text_addf(out, " | sudo tee -a%s%s", uids.count ? "" : " /etc/subuid",
              gids.count ? "" : " /etc/subgid");
}

// Only root can have the kernel load these.
static void check_kernel(text_t *out) {
    CLEANUP(text_done) text_t modules = TEXT_HEAP;
    const bool has_tun = !access("/dev/net/tun", F_OK);
    if (!host_module_is_loaded(HOST_MODULE_BR_NETFILTER)) text_add(&modules, " br_netfilter");
    if (!host_module_is_loaded(HOST_MODULE_OVERLAY)) text_add(&modules, " overlay");
    if (!has_tun) text_add(&modules, " tun");
    if (modules.len)
        text_addf(out, "\nKernel modules are not loaded:\n    sudo modprobe -a%s", modules.at);
    if (has_tun && access("/dev/net/tun", R_OK | W_OK))
        text_add(out, "\nThe device for the network is closed:\n    sudo chmod 666 /dev/net/tun");
}

err_t site_needs_check(why_t *why) {
    CLEANUP(text_done) text_t missing = TEXT_HEAP;
    check_programs(&missing);
    check_ids(&missing);
    check_kernel(&missing);
    if (!missing.len) return ERR_OK;
    return why_set(why, ERR_UNAVAILABLE, "this computer cannot run containers without root yet.%s",
                   missing.at);
}
