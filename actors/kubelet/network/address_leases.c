#include "actors/kubelet/network/address_leases.h"
#include "actors/kubelet/network/cni_cache.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <sys/file.h>
#include <unistd.h>

static const char *lease_path(arena_t *arena, const char *run_dir, const char *name) {
    return arena_printf(arena, "%s/ipam/troupe/%s", run_dir, name);
}

err_t address_leases_read(arena_t *arena, const char *run_dir, address_lease_files_t *ret_files,
                          why_t *why) {
    const char *folder = lease_path(arena, run_dir, "");
    VEC(address_lease_file_t) found = {};
    *ret_files = (address_lease_files_t){};
    DIR *dir = opendir(folder);
    if (!dir) return errno == ENOENT ? ERR_OK : why_errno(why, errno, "read %s", folder);
    for (const struct dirent *e; (e = readdir(dir));) {
        char text[128];
        if (!ip_parse(e->d_name).family ||
            !fs_read_start(lease_path(arena, run_dir, e->d_name), text, sizeof text))
            continue;
        const address_lease_file_t file = {.address = arena_strdup(arena, e->d_name),
                                           .sandbox =
                                               arena_strndup(arena, text, strcspn(text, "\r\n"))};
        vec_push(&found, file);
    }
    closedir(dir);
    *ret_files =
        (address_lease_files_t){.at = arena_dup(arena, found.at, found.len * sizeof *found.at),
                                .len = found.len};
    vec_done(&found);
    return ERR_OK;
}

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

void address_leases_on_stop(address_leases_t *leases, const char *sandbox) {
    map_put(&leases->stopped, sandbox, leases);
}

static bool has_task(const address_places_t *places, const char *id) {
    CLEANUP(free_charp) char *path = str_printf("%s/%s/%s", places->run_dir, places->tasks, id);
    return *id && !fs_is_missing(path);
}

// Returns false if the sandbox has ended.
static bool repair_lease(const address_places_t *places, const char *address, const char *id) {
    CLEANUP(arena_done) arena_t arena = {};
    const char *path = lease_path(&arena, places->run_dir, address);
    if (!fs_is_missing(path)) return true;
    if (!has_task(places, id)) return false;
    const char *text = arena_printf(&arena, "%s\r\neth0", id);
    why_t why;
    if (fs_make_dirs(lease_path(&arena, places->run_dir, ""), 0755, &why) ||
        fs_create(path, text, strlen(text), 0644, &why))
        log_warn("runtime", "%s; a second pod may get the address %s", why.text, address);
    else
        log_warn("runtime", "%s was deleted while its pod ran, and is written again", path);
    return true;
}

void address_leases_repair(address_leases_t *leases, const address_places_t *places) {
    const char *key;
    void *id;
    for (size_t at = 0; map_next(&leases->owners, &at, &key, &id);)
        if (map_get(&leases->stopped, id) || !repair_lease(places, key, id))
            free(map_remove(&leases->owners, key));
    for (size_t at = 0; map_next(&leases->stopped, &at, &key, nullptr);)
        if (!has_task(places, key)) map_remove(&leases->stopped, key);
}

// The device keeps its address while the network namespace exists, also without a task.
static bool has_device(arena_t *arena, const address_places_t *places, const char *id) {
    const cni_link_t link = cni_cache_read_link(arena, places->cni_cache, id, places->bridge);
    return link.port && (if_nametoindex(link.port) || errno != ENODEV);
}

static void free_owners(map_t *owners) {
    void *id;
    for (size_t at = 0; map_next(owners, &at, nullptr, &id);) free(id);
    map_done(owners);
}

void address_leases_sweep(address_leases_t *leases, const address_places_t *places) {
    CLEANUP(arena_done) arena_t arena = {};
    address_lease_files_t files;
    why_t why;
    // The plugins hold this lock while they change leases.
    CLEANUP(close_fdp)
    int lock =
        open(lease_path(&arena, places->run_dir, "lock"), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (lock < 0 || flock(lock, LOCK_EX | LOCK_NB)) return;
    if (address_leases_read(&arena, places->run_dir, &files, &why))
        return log_warn("runtime", "%s", why.text);
    map_t unused = {};
    for (size_t i = 0; i < files.len; i++) {
        const char *address = files.at[i].address, *id = files.at[i].sandbox;
        if (has_task(places, id) || has_device(&arena, places, id)) continue;
        const char *before = map_get(&leases->unused, address);
        if (before && streq(before, id) && !unlink(lease_path(&arena, places->run_dir, address)))
            log_info("runtime", "the address %s is free again: its sandbox is gone", address);
        else
            map_put(&unused, address, str_dup(id));
    }
    free_owners(&leases->unused);
    leases->unused = unused;
}

void address_leases_done(address_leases_t *leases) {
    free_owners(&leases->owners);
    free_owners(&leases->unused);
    map_done(&leases->stopped);
}
