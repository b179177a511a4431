#include "actors/machine/setup/node_cleanup.h"
#include "actors/dns/dns_actor.h"
#include "actors/kubelet/devices/device_sockets.h"
#include "actors/kubelet/drivers/mount_records.h"
#include "actors/kubelet/logs/log_links.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/kubelet/replicas/replica_steps.h"
#include "actors/machine/detach/detached.h"
#include "actors/machine/setup/iptables_clean.h"
#include "actors/machine/setup/leftovers.h"
#include "actors/machine/supervisor/data_place.h"
#include "actors/proxy/balancer_node.h"
#include "actors/proxy/ingress/ingress_actor.h"
#include "actors/proxy/nftables/nft_dns.h"
#include "actors/proxy/nftables/nft_table.h"
#include "actors/proxy/overlay/tunnel_device.h"
#include "actors/proxy/policy/policy_saved.h"
#include "actors/shared/host/run_reports.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/netlink.h"
#include "runtime/linux/nftables.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/proc.h"
#include "runtime/linux/program.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <unistd.h>

enum { TRIES = 500, TRY_AGAIN_MS = 20, OUTPUT_MAX_BYTES = 64 << 20 };

// ---- processes ---------------------------------------------------------------------------------

// Compares the folders as files, because a path can be typed in several ways.
static bool is_inside(const char *path, const char *folder) {
    CLEANUP(free_charp) char *above = str_dup(path);
    struct stat wanted, found;
    if (*path != '/') return false;
    if (stat(folder, &wanted)) return has_prefix(path, folder) && path[strlen(folder)] == '/';
    for (char *slash; (slash = strrchr(above, '/')); *slash = 0)
        if (!stat(above, &found) && found.st_dev == wanted.st_dev && found.st_ino == wanted.st_ino)
            return true;
    return false;
}

// containerd and its shims carry the path of our socket or configuration in their arguments.
static bool is_ours(const text_t *cmdline, const node_cleanup_t *r) {
    const char *name = strrchr(text_str(cmdline), '/');
    name = name ? name + 1 : text_str(cmdline);
    if (!streq(name, "containerd") && !has_prefix(name, "containerd-shim")) return false;
    for (const char *arg = cmdline->at; arg < cmdline->at + cmdline->len; arg += strlen(arg) + 1)
        if (is_inside(arg, r->vars->data) || is_inside(arg, r->vars->run)) return true;
    return false;
}

static size_t kill_runtime(const node_cleanup_t *r) {
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    size_t killed = 0;
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        CLEANUP(close_fdp) int process = own_process_open(pid, NULL);
        text_t cmdline = TEXT_HEAP;
        if (process >= 0 && !own_process_arguments(process, &cmdline) && cmdline.len &&
            is_ours(&cmdline, r))
            killed += pidfd_send_signal(process, SIGKILL, NULL, 0) == 0;
        text_done(&cmdline);
    }
    return killed;
}

// ---- cgroups -----------------------------------------------------------------------------------

static size_t cgroup_alive, cgroup_left; // nftw has no argument of its own

// A runtime that is killed while it ends a container leaves it frozen, and what is frozen does not
// die (version 1).
static void thaw(const char *procs) {
    char path[PATH_MAX];
    static const char thawed[] = "THAWED";
    snprintf(path, sizeof path, "%.*sfreezer.state", (int)(strrchr(procs, '/') + 1 - procs), procs);
    int fd CLEANUP(close_fdp) = open(path, O_WRONLY | O_CLOEXEC);
    if (fd >= 0) (void)!write(fd, thawed, strlen(thawed));
}

static int kill_members(const char *path, const struct stat *about, int kind, struct FTW *where) {
    if (kind != FTW_F || !has_suffix(path, "/cgroup.procs")) return 0;
    thaw(path);
    text_t procs = TEXT_HEAP;
    if (!fs_read(path, OUTPUT_MAX_BYTES, &procs, NULL))
        for (const char *at = text_str(&procs); *at;) {
            char *end;
            long pid = strtol(at, &end, 10);
            if (end == at) break;
            if (pid > 0) cgroup_alive++, kill((pid_t)pid, SIGKILL);
            at = end + strspn(end, "\n");
        }
    text_done(&procs);
    return 0;
}

static int remove_folder(const char *path, const struct stat *about, int kind, struct FTW *where) {
    if (kind == FTW_DP && rmdir(path) != 0 && errno != ENOENT) cgroup_left++;
    return 0;
}

typedef int visit_fn(const char *, const struct stat *, int, struct FTW *);
static void each_hierarchy(const node_cleanup_t *r, visit_fn *visit) {
    char path[PATH_MAX];
    DIR *top = opendir("/sys/fs/cgroup");
    snprintf(path, sizeof path, "/sys/fs/cgroup%s/kubepods", or_empty(r->cgroup_root));
    nftw(path, visit, 32, FTW_DEPTH | FTW_PHYS);
    for (struct dirent *e; top && (e = readdir(top));) {
        if (e->d_name[0] == '.') continue;
        snprintf(path, sizeof path, "/sys/fs/cgroup/%s%s/kubepods", e->d_name,
                 or_empty(r->cgroup_root));
        nftw(path, visit, 32, FTW_DEPTH | FTW_PHYS);
    }
    if (top) closedir(top);
}

static bool empty_cgroups(const node_cleanup_t *r) {
    for (int i = 0; i < TRIES; i++) {
        cgroup_alive = 0;
        each_hierarchy(r, kill_members);
        if (!cgroup_alive) return true;
        wait_for(TRY_AGAIN_MS);
    }
    return false;
}

static bool remove_cgroups(const node_cleanup_t *r) {
    for (int i = 0; i < TRIES; i++) {
        cgroup_left = 0;
        each_hierarchy(r, remove_folder);
        if (!cgroup_left) return true;
        wait_for(TRY_AGAIN_MS); // the kernel empties a cgroup a moment after its last process
    }
    return false;
}

// ---- network -----------------------------------------------------------------------------------

static bool clean_nftables(arena_t *arena) {
    text_t input = {.arena = arena};
    for (int is_ipv6 = 0; is_ipv6 < PROXY_FAMILIES; is_ipv6++)
        if (nftables_has_table(nft_family(is_ipv6), NFT_SERVICES_TABLE))
            nft_table_print_removal(is_ipv6, &input);
    if (nftables_has_table("inet", POLICY_TABLE_NAME)) text_add(&input, POLICY_TABLE_REMOVE);
    if (nftables_has_table("inet", NFT_DNS_TABLE)) text_add(&input, NFT_DNS_REMOVE);
    return !input.len ||
           !program_run((const char *const[]){"nft", "-f", "-", NULL}, &input, NULL, NULL);
}

static err_t clean_network(arena_t *arena, const node_cleanup_t *r, why_t *why) {
    const err_t of_rules = iptables_clean_own(arena, why);
    netlink_t *nl;
    err_t err = netlink_new(&nl, why);
    if (err) return err;
    route_t *routes;
    size_t len = 0;
    err = netlink_routes(nl, arena, &routes, &len, why);
    for (size_t i = 0; !err && i < len; i++) err = netlink_delete_route(nl, &routes[i], why);
    if (!err) err = netlink_delete_link(nl, or_empty(r->bridge)[0] ? r->bridge : "cni0", why);
    if (!err) err = tunnel_device_remove_all(nl, why);
    const char *dns = netlink_local_of(arena, DNS_ADDRESS_LABEL);
    if (!err && *dns) err = netlink_delete_local(nl, DNS_ADDRESS_LABEL, dns, why);
    const char **held = netlink_locals_of(arena, BALANCER_ADDRESS_LABEL, &len);
    for (size_t i = 0; !err && i < len; i++)
        err = netlink_delete_local(nl, BALANCER_ADDRESS_LABEL, held[i], why);
    netlink_destroy(&nl);
    if (!err && !clean_nftables(arena))
        err = why_set(why, ERR_IO, "nft refused to delete a table; see `nft list tables`");
    return err ? err : of_rules;
}

// ---- all of it ----------------------------------------------------------------------------------

err_t node_cleanup(arena_t *arena, const node_cleanup_t *r, text_t *done, why_t *why) {
    size_t runtimes = kill_runtime(r), mounts;
    ingress_remove(r->vars->run);
    policy_saved_remove(r->vars->run);
    run_reports_remove(r->vars->run);
    detached_forget(r->vars->run);
    data_place_forget(r->vars);
    if (r->leaves_cluster) device_sockets_reset(r->root_dir);
    if (replica_steps_evict_held(r->vars->data, r->vars->run, why)) return ERR_IO;
    bool emptied = empty_cgroups(r);
    why_t mounts_why;
    if (replica_steps_remove_all(r->vars->data, r->vars->run, why)) return ERR_IO;
    err_t mounts_err = data_unmount(r->vars->data, r->vars->run, r->scope, &mounts, &mounts_why);
    mounts += mount_records_reset(r->vars->data, r->root_dir, r->leaves_cluster);
    bool removed = remove_cgroups(r);
    size_t leftovers = leftovers_remove("", r->vars->data);
    if (cni_plugin_is_chosen(r->vars->data)) cni_plugin_unlink_programs();
    err_t err = clean_network(arena, r, why);
    text_addf(
        done,
        "ended %zu runtime processes, unmounted %zu, cgroups %s, %zu leftovers of containers\n",
        runtimes, mounts, removed ? "removed" : "left", leftovers);
    if (!err && (!emptied || !removed))
        err = why_set(why, ERR_IO, "some cgroups below %s/kubepods could not be emptied",
                      or_empty(r->cgroup_root));
    if (!err && mounts_err) err = why_set(why, mounts_err, "%s", mounts_why.text);
    return err;
}

void node_cleanup_logs(const char *data, const char *pod_logs, const char *log_links) {
    CLEANUP(arena_done) arena_t arena = {};
    if (is_empty(log_links)) log_links = log_links_default_dir(&arena, pod_logs);
    data_remove_logs(data, pod_logs);
    log_links_remove_broken(log_links, pod_logs);
    (void)rmdir(log_links); // if it is empty now
}
