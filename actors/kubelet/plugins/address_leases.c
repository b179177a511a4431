#include "actors/kubelet/plugins/address_leases.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/format/ip.h"

static void add_address(address_leases_t *leases, const char *address, const char *id) {
    if (!is_empty(address) && ip_parse(address).family)
        free(map_put(&leases->owners, address, str_dup(id)));
}

void address_leases_add(address_leases_t *leases, const Cri__PodSandboxStatus *status) {
    if (!status || !status->network || status->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY)
        return;
    add_address(leases, status->network->ip, status->id);
    for (size_t i = 0; i < status->network->n_additional_ips; i++)
        add_address(leases, status->network->additional_ips[i]->ip, status->id);
}

// Returns false if the sandbox has ended. Its task goes before the plugin frees its address.
static bool repair_lease(const char *run_dir, const char *tasks, const char *address,
                         const char *id) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *folder = arena_printf(&arena, "%s/ipam/troupe", run_dir);
    const char *path = arena_printf(&arena, "%s/%s", folder, address);
    if (!fs_is_missing(path)) return true;
    if (fs_is_missing(arena_printf(&arena, "%s/%s/%s", run_dir, tasks, id))) return false;
    const char *text = arena_printf(&arena, "%s\r\neth0", id);
    why_t why;
    if (fs_make_dirs(folder, 0755, &why) || fs_create(path, text, strlen(text), 0644, &why))
        log_warn("runtime", "%s; a second pod may get the address %s", why.text, address);
    else
        log_warn("runtime", "%s was deleted while its pod ran, and is written again", path);
    return true;
}

void address_leases_repair(address_leases_t *leases, const char *run_dir, const char *tasks) {
    const char *address;
    void *id;
    for (size_t at = 0; map_next(&leases->owners, &at, &address, &id);)
        if (!repair_lease(run_dir, tasks, address, id)) free(map_remove(&leases->owners, address));
}

void address_leases_done(address_leases_t *leases) {
    void *id;
    for (size_t at = 0; map_next(&leases->owners, &at, NULL, &id);) free(id);
    map_done(&leases->owners);
}
