// Reads the facts that host_check.c judges. Nothing here changes the machine.
#include "actors/shared/host/host_check.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/io/disk_health.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/netlink_device.h"
#include "runtime/linux/nftables.h"
#include "runtime/linux/own_address.h"
#include "runtime/linux/program.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <net/if.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/vfs.h>
#include <unistd.h>

enum { SMALL_FILE_BYTES = 8192 };
#define CGROUPS "/sys/fs/cgroup"

// ---- the kernel ---------------------------------------------------------------------------------
bool host_module_is_loaded(host_module_id_t id) {
    const host_module_t *module = &host_modules[id];
    char text[SMALL_FILE_BYTES];
    if (!module->word) return access(module->file, F_OK) == 0;
    return fs_read_start(module->file, text, sizeof text) && strstr(text, module->word);
}

static host_module_state_t read_module(host_module_id_t id) {
    if (host_module_is_loaded(id)) return HOST_MODULE_LOADED;
    const char *const argv[] = {"modprobe", "--dry-run", host_modules[id].name, NULL};
    int code = program_run(argv, NULL, NULL, NULL);
    return code == 0                   ? HOST_MODULE_LOADABLE
           : code == PROGRAM_NOT_FOUND ? HOST_MODULE_NO_MODPROBE
                                       : HOST_MODULE_NOT_FOUND;
}

char *host_switch_path(const char *name) {
    char *path = str_printf("/proc/sys/%s", name);
    for (char *at = path; (at = strchr(at, '.'));) *at = '/';
    return path;
}

int64_t host_switch_read(const char *name) {
    CLEANUP(free_charp) char *path = host_switch_path(name);
    char text[SMALL_FILE_BYTES];
    return fs_read_start(path, text, sizeof text) ? strtoll(text, NULL, 10) : -1;
}

// Returns true if root cannot write it either: the caller may be another user.
static bool is_read_only(const char *name) {
    CLEANUP(free_charp) char *path = host_switch_path(name);
    struct statvfs mount;
    struct stat file;
    return (stat(path, &file) == 0 && !(file.st_mode & S_IWUSR)) ||
           (statvfs(path, &mount) == 0 && (mount.f_flag & ST_RDONLY));
}

static void read_cgroups(arena_t *arena, host_facts_t *facts) {
    static const char *const hierarchies[] = {"cpu", "devices", "memory", "pids"};
    char text[SMALL_FILE_BYTES];
    struct statfs fs;
    facts->has_cgroup_v2 = statfs(CGROUPS, &fs) == 0 && fs.f_type == CGROUP2_SUPER_MAGIC;
    if (facts->has_cgroup_v2) {
        (void)fs_read_start(CGROUPS "/cgroup.controllers", text, sizeof text);
        facts->controllers = arena_strndup(arena, text, strcspn(text, "\n"));
        return;
    }
    text_t found = {.arena = arena};
    for (size_t i = 0; i < LENGTH_OF(hierarchies); i++)
        if (access(arena_printf(arena, CGROUPS "/%s/cgroup.procs", hierarchies[i]), F_OK) == 0)
            text_addf(&found, "%s ", hierarchies[i]);
    facts->controllers = text_str(&found);
}

// ---- the network --------------------------------------------------------------------------------
static void read_routes(arena_t *arena, host_facts_t *facts) {
    enum { TRIES = 3 }; // a list fails if a route changes meanwhile
    netlink_t *netlink;
    route_t *routes;
    why_t why;
    if (netlink_new(&netlink, &why)) return;
    for (int i = 0; i < TRIES && !facts->routes; i++)
        if (!netlink_other_routes(netlink, arena, &routes, &facts->routes_len, &why))
            facts->routes = routes;
    netlink_destroy(&netlink);
}

static bool has_default_route(const host_facts_t *facts, const char *device) {
    for (size_t i = 0; i < facts->routes_len; i++)
        if (has_suffix(facts->routes[i].dst, "/0") && streq(facts->routes[i].device, device))
            return true;
    return false;
}

// A bridge with only veth ports is one of containers, unless the machine's own traffic uses it.
static void read_guest_bridges(arena_t *arena, const char *own, host_facts_t *facts) {
    CLEANUP(netlink_destroy) netlink_t *netlink = NULL;
    struct if_nameindex *names = netlink_new(&netlink, NULL) ? NULL : if_nameindex();
    if (!names) return;
    size_t len = 0;
    while (names[len].if_name) len++;
    netlink_device_t *devices = ARENA_ARRAY(arena, netlink_device_t, len + 1);
    const char **found = ARENA_ARRAY(arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++)
        (void)!netlink_read_device(netlink, names[i].if_name, &devices[i], NULL);
    for (size_t i = 0; i < len; i++) {
        if (!devices[i].is_bridge || streq(names[i].if_name, or_empty(own))) continue;
        size_t ports = 0;
        bool has_guests = has_default_route(facts, names[i].if_name);
        for (size_t k = 0; k < len; k++) {
            ports += devices[k].bridge == devices[i].index;
            has_guests |= devices[k].bridge == devices[i].index && !devices[k].is_veth;
        }
        if (ports > 1 && has_guests)
            found[facts->guest_bridges_len++] = arena_strdup(arena, names[i].if_name);
    }
    facts->guest_bridges = found;
    if_freenameindex(names);
}

// These programs begin again whenever a rule changes, and tenants can have many rules that change
// often. Pods wait for this check.
static const char *output_of(arena_t *arena, const char *const *argv) {
    enum { LIST_TIMEOUT_MS = 10 * 1000 };
    text_t output = {.arena = arena};
    return program_run_within(LIST_TIMEOUT_MS, argv, NULL, &output, NULL) == 0 ? text_str(&output)
                                                                               : NULL;
}

// Without `-t`, iptables-legacy-save would list the tables that exist; with it, it creates one.
static const char *read_legacy_rules(arena_t *arena, bool is_ipv6) {
    char names[SMALL_FILE_BYTES];
    const char *const argv[] = {is_ipv6 ? "ip6tables-legacy-save" : "iptables-legacy-save", "-t",
                                "filter", NULL};
    const char *tables =
        is_ipv6 ? "/proc/self/net/ip6_tables_names" : "/proc/self/net/ip_tables_names";
    bool has_table = fs_read_start(tables, names, sizeof names) && strstr(names, "filter");
    return has_table ? output_of(arena, argv) : NULL;
}

static const char *read_nft_tables(arena_t *arena, bool is_ipv6, bool with_filter) {
    text_t list = {.arena = arena}, tables = {.arena = arena};
    nftables_list_tables(&list);
    for (char *rest = list.at, *name; (name = strsep(&rest, "\n")) && *name;) {
        const char *family = strsep(&name, " ");
        bool is_of_iptables = (streq(name, "filter") && !with_filter) || streq(name, "nat");
        if (!streq(family, "inet") && (!streq(family, is_ipv6 ? "ip6" : "ip") || is_of_iptables))
            continue;
        // Troupe's own tables are no firewall, and nft takes a second to list 10,000 services.
        if (has_prefix(name, "troupe_")) continue;
        const char *const argv[] = {"nft", "list", "table", family, name, NULL};
        text_add(&tables, or_empty(output_of(arena, argv)));
    }
    return text_str(&tables);
}

// iptables does not list the chains that nft has added to its table "filter", but says so.
static void read_firewall(arena_t *arena, bool is_ipv6, host_facts_t *facts) {
    const char *const argv[] = {is_ipv6 ? "ip6tables-nft-save" : "iptables-nft-save", "-t",
                                "filter", NULL};
    const char *nft = output_of(arena, argv);
    bool is_in_use = nft && (strstr(nft, "\n-A ") || strstr(nft, " DROP ["));
    const char *legacy = is_in_use ? NULL : read_legacy_rules(arena, is_ipv6);
    facts->filter_rules = legacy ? legacy : nft;
    facts->nft_tables = read_nft_tables(arena, is_ipv6, !nft || strstr(nft, " incompatible"));
}

// ---- all ----------------------------------------------------------------------------------------
// A folder that does not exist yet will be on the disk of its nearest parent.
static bool find_disk(arena_t *arena, const char *path, struct statfs *ret_disk) {
    char *dir = arena_strdup(arena, path);
    while (statfs(*dir ? dir : "/", ret_disk) != 0) {
        char *slash = strrchr(dir, '/');
        if (!slash) return false;
        *slash = 0;
    }
    return true;
}

static void read_disk(arena_t *arena, const char *data_dir, host_facts_t *facts) {
    struct statfs disk;
    const char *of_runtime = arena_printf(arena, "%s/containerd", data_dir);
    facts->is_read_only = disk_refuses_writes(data_dir) || disk_refuses_writes(of_runtime);
    if (find_disk(arena, of_runtime, &disk)) {
        facts->is_on_overlayfs = disk.f_type == OVERLAYFS_SUPER_MAGIC;
        facts->is_read_only |= (disk.f_flags & ST_RDONLY) != 0;
    }
    if (!find_disk(arena, data_dir, &disk)) return;
    facts->is_read_only |= (disk.f_flags & ST_RDONLY) != 0;
    facts->disk_bytes = (int64_t)disk.f_blocks * disk.f_frsize;
    facts->disk_free_bytes = (int64_t)disk.f_bavail * disk.f_frsize;
    facts->inodes = (int64_t)disk.f_files;
    facts->inodes_free = (int64_t)disk.f_ffree;
}

// Returns true if the folder cannot be made, as below a link to a disk that is not mounted.
static bool is_blocked(arena_t *arena, const char *path) {
    struct stat st;
    char *dir = arena_strdup(arena, path);
    for (char *slash; lstat(dir, &st) && (slash = strrchr(dir, '/'));) *slash = 0;
    return *dir && (stat(dir, &st) ? errno == ENOENT : !S_ISDIR(st.st_mode));
}

// Returns true if the folder cannot be made, or is on another disk that is full or read-only.
static bool refuses_files(arena_t *arena, const char *dir, const char *data_dir) {
    struct statfs own, data;
    if (*dir == '/' && is_blocked(arena, dir)) return true;
    if (!find_disk(arena, dir, &own) || !find_disk(arena, data_dir, &data) ||
        !memcmp(&own.f_fsid, &data.f_fsid, sizeof own.f_fsid))
        return false;
    return (own.f_blocks && !own.f_bavail) || (own.f_files && !own.f_ffree) ||
           own.f_flags & ST_RDONLY || disk_refuses_writes(dir);
}

static void read_pod_disk(arena_t *arena, const char *data_dir, host_facts_t *facts) {
    const char *dir = arena_printf(arena, "%s/pods", data_dir);
    facts->is_read_only |= disk_refuses_writes(dir);
    facts->refuses_pods = !facts->is_read_only && refuses_files(arena, dir, data_dir);
}

void host_facts_read(const host_needs_t *needs, arena_t *arena, host_facts_t *ret_facts) {
    host_facts_t facts = {.wall_ms = clock_wall_ms()};
    char text[SMALL_FILE_BYTES];
    for (host_module_id_t id = 0; id < HOST_MODULE_COUNT; id++) facts.modules[id] = read_module(id);
    bool has_ipv6 = !is_empty(needs->node_range_ipv6);
    facts.lacks_ipv6 = has_ipv6 && host_switch_read("net.ipv6.conf.default.disable_ipv6") != 0;
    for (host_switch_id_t id = 0; id < host_switches_end(has_ipv6); id++) {
        host_switch_state_t *state = &facts.switches[id];
        state->value = host_switch_read(host_switches[id].name);
        if (state->value < host_switches[id].least)
            state->is_read_only = is_read_only(host_switches[id].name);
    }
    facts.is_dev_machine = dev_machine_is();
    read_cgroups(arena, &facts);
    read_routes(arena, &facts);
    facts.lacks_node_ip = !is_empty(needs->node_ip) && !own_address_is_local(needs->node_ip);
    if (!is_empty(needs->node_ip)) facts.node_device = netlink_device_of(arena, needs->node_ip);
    if (needs->with_firewall) read_firewall(arena, needs->is_ipv6, &facts);
    if (needs->with_firewall) read_guest_bridges(arena, needs->bridge, &facts);
    if (!is_empty(needs->resolv_conf) && fs_read_start(needs->resolv_conf, text, sizeof text))
        facts.resolv_conf = arena_strdup(arena, text);
    if (!is_empty(needs->data_dir)) read_disk(arena, needs->data_dir, &facts);
    if (!is_empty(needs->data_dir)) read_pod_disk(arena, needs->data_dir, &facts);
    facts.refuses_logs = !is_empty(needs->data_dir) && !is_empty(needs->log_dir) &&
                         refuses_files(arena, needs->log_dir, needs->data_dir);
    *ret_facts = facts;
}
