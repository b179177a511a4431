#include "actors/kubelet/cri/containerd.h"
#include "actors/kubelet/cri/containerd_extra.h"
#include "actors/shared/host/crun_version.h"
#include "actors/kubelet/cri/shims.h"
#include "actors/kubelet/cri/start_keeper.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/kubelet/pod/plan/apparmor.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_shim.h"
#include "actors/kubelet/volumes/mounts.h"
#include "actors/shared/bundle/bundle.h"
#include "actors/shared/host/needed_disks.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/log.h"
#include "runtime/format/json_writer.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/dev_machine.h"
#include "runtime/linux/mountinfo.h"
#include "runtime/linux/netlink.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/proc.h"
#include "runtime/linux/spawn.h"
#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

enum {
    CAP_SYS_RESOURCE_BIT = 24,
    CGROUP2_MAGIC = 0x63677270,
    LINE_MAX_BYTES = 4096,
    LOG_LINE_MAX = 16384
};
#define CGROUPS "/sys/fs/cgroup"

// ---- the machine ------------------------------------------------------------------------------
bool containerd_root_is_shared(void) {
    CLEANUP(mountinfo_done) mountinfo_reader_t table = mountinfo_open("/proc/self/mountinfo");
    bool shared = false;
    for (mountinfo_t mount; mountinfo_next(&table, &mount);)
        if (streq(mount.point, "/")) shared = mount.is_shared;
    return shared;
}

// The kernel counts only a capability in the first user namespace, which maps all 2^32 - 1 ids.
static bool lacks_sys_resource(void) {
    char map[64];
    if (fs_read_start("/proc/self/uid_map", map, sizeof map) && !strstr(map, " 4294967295\n"))
        return true;
    FILE *file = fopen("/proc/self/status", "re");
    char line[LINE_MAX_BYTES];
    unsigned long long effective = 0;
    while (file && fgets(line, sizeof line, file))
        if (sscanf(line, "CapEff: %llx", &effective) == 1) break;
    if (file) fclose(file);
    return !(effective >> CAP_SYS_RESOURCE_BIT & 1);
}

static bool is_program(const char *name) {
    static const char *const folders[] = {"/usr/sbin",      "/usr/bin", "/usr/local/sbin",
                                          "/usr/local/bin", "/sbin",    "/bin"};
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        char path[256];
        snprintf(path, sizeof path, "%s/%s", folders[i], name);
        if (access(path, X_OK) == 0) return true;
    }
    CLEANUP(free_charp) char *bundled = str_printf("%s/tools/%s", or_empty(bundle_folder()), name);
    return bundle_folder() && access(bundled, X_OK) == 0;
}

void containerd_probe(containerd_probe_t *p) {
    struct statfs fs;
    *p = (containerd_probe_t){
        .lacks_sys_resource = lacks_sys_resource() || dev_machine_is(),
        .root_is_shared = containerd_root_is_shared(),
        .cgroup_v2 = statfs(CGROUPS, &fs) == 0 && fs.f_type == CGROUP2_MAGIC,
        .cgroup_hybrid = statfs(CGROUPS "/unified", &fs) == 0 && fs.f_type == CGROUP2_MAGIC,
        .cgroups_read_only = access(CGROUPS, W_OK) && errno == EROFS,
        .has_runc = is_program("runc"),
        .has_crun = is_program("crun"),
        .has_apparmor = apparmor_can_load(),
    };
    p->crun_fits = p->has_crun && crun_version_check();
}

const char *containerd_oci_runtime(const kubelet_args_t *args, const containerd_probe_t *probe) {
    if (streq(args->oci_runtime, "runc") || streq(args->oci_runtime, "crun"))
        return args->oci_runtime;
    // In a mount namespace of containerd's own the unified hierarchy can be put out of crun's
    // sight. crun then creates folders in its mount point.
    bool layout_fits =
        !probe->cgroup_hybrid || (!probe->root_is_shared && !probe->cgroups_read_only);
    bool works = probe->crun_fits && layout_fits;
    return probe->has_crun && (works || !probe->has_runc) ? "crun" : "runc";
}

// ---- texts ------------------------------------------------------------------------------------
// `program` is an OCI runtime, or the type of a shim.
static void add_runtime(const char *handler, const char *program, text_t *out) {
    static const char table[] = "plugins.\"io.containerd.grpc.v1.cri\".containerd.runtimes";
    bool is_shim = has_prefix(program, "io.containerd.");
    text_addf(out, "    [%s.%s]\n      runtime_type = \"%s\"\n", table, handler,
              is_shim ? program : "io.containerd.runc.v2");
    if (is_shim) return;
    text_add(out, "      pod_annotations = [\"" ANNOTATION_SHIM_GROUP "\"]\n");
    text_addf(out,
              "      [%s.%s.options]\n        BinaryName = \"%s\"\n        SystemdCgroup = false\n",
              table, handler, program);
}

static bool names_handler(const config_strings_t *entries, size_t from, const char *handler) {
    for (size_t i = from; i < entries->len; i++)
        if (has_prefix(entries->at[i], handler) && entries->at[i][strlen(handler)] == '=')
            return true;
    return false;
}

// containerd refuses a table that is defined twice: the last entry of a name counts.
static void add_runtimes(const kubelet_args_t *a, text_t *out) {
    if (!names_handler(&a->runtimes, 0, "runc")) add_runtime("runc", "runc", out);
    if (!names_handler(&a->runtimes, 0, "crun")) add_runtime("crun", "crun", out);
    for (size_t i = 0; i < a->runtimes.len; i++) {
        const char *entry = a->runtimes.at[i], *equals = strchr(entry, '=');
        if (!equals) continue;
        char *handler CLEANUP(free_charp) = str_dup_n(entry, (size_t)(equals - entry));
        if (!names_handler(&a->runtimes, i + 1, handler)) add_runtime(handler, equals + 1, out);
    }
}

// Version 2 of the format is the only one that containerd 1.6, 1.7 and 2 all read. containerd 2
// converts it at its start, `bin_dir` included, and reports no deprecated key.
void containerd_config(const kubelet_args_t *a, const containerd_probe_t *p, text_t *out) {
    const char *oci = containerd_oci_runtime(a, p);
    text_addf(out,
              "# Made by Troupe at each start; changes are lost.\nversion = 2\nroot = "
              "\"%s/containerd\"\nstate = \"%s/containerd\"\n",
              a->data_dir, a->run_dir);
    text_add(out, "imports = []\n"); // by default, containerd 2 loads the host's conf.d over this
    text_add(
        out,
        "disabled_plugins = [\"io.containerd.snapshotter.v1.btrfs\", "
        "\"io.containerd.snapshotter.v1.zfs\", "
        "\"io.containerd.snapshotter.v1.aufs\", \"io.containerd.snapshotter.v1.devmapper\", "
        "\"io.containerd.tracing.processor.v1.otlp\", \"io.containerd.internal.v1.tracing\"]\n");
    text_addf(out,
              "[grpc]\n  address = \"%s/containerd.sock\"\n[ttrpc]\n  address = "
              "\"%s/containerd.sock.ttrpc\"\n",
              a->run_dir, a->run_dir);
    // A new containerd kills a task whose shim does not answer in this time, by default 5 s. Lack of
    // memory or a slow disk can stall a shim for longer. The node is not ready meanwhile, and a shim
    // that hangs for good costs this time for each task: so it stays well below the 5 minutes after
    // which pods are evicted.
    text_add(out, "[timeouts]\n  \"io.containerd.timeout.shim.load\" = \"30s\"\n");
    text_addf(out, "[plugins.\"io.containerd.internal.v1.opt\"]\n  path = \"%s/opt\"\n",
              a->data_dir);
    text_add(out, "[plugins.\"io.containerd.grpc.v1.cri\"]\n");
    text_addf(out,
              "  sandbox_image = \"%s\"\n  stream_server_address = \"127.0.0.1\"\n  "
              "stream_server_port = \"0\"\n",
              a->sandbox_image);
    text_addf(out,
              "  restrict_oom_score_adj = %s\n  enable_selinux = false\n  disable_apparmor = %s\n",
              p->lacks_sys_resource ? "true" : "false", p->has_apparmor ? "false" : "true");
    text_addf(out, "  netns_mounts_under_state_dir = true\n  max_container_log_line_size = %d\n",
              LOG_LINE_MAX);
    text_add(out, "  enable_cdi = true\n"); // off by default in 1.7; unknown to 1.6
    text_add(out, "  enable_unprivileged_ports = true\n  enable_unprivileged_icmp = true\n");
    text_add(
        out,
        "  [plugins.\"io.containerd.grpc.v1.cri\".containerd]\n    snapshotter = \"overlayfs\"\n");
    text_addf(out, "    default_runtime_name = \"%s\"\n", oci);
    add_runtimes(a, out);
    text_addf(out,
              "  [plugins.\"io.containerd.grpc.v1.cri\".cni]\n    bin_dir = \"%s\"\n    conf_dir = "
              "\"%s%s\"\n    max_conf_num = 1\n",
              p->has_cni_plugin ? a->plugin_bin_dir : a->cni_bin_dir,
              p->has_cni_plugin ? "" : a->data_dir,
              p->has_cni_plugin ? CNI_PLUGIN_CONF_DIR : "/cni");
    text_add(out, "    use_internal_loopback = true\n"); // one program less; unknown to 1.6
    text_addf(
        out,
        "  [plugins.\"io.containerd.grpc.v1.cri\".registry]\n    config_path = \"%s/registry\"\n",
        a->data_dir);
}

void cni_config(const kubelet_args_t *a, const char *pod_range, int mtu, bool has_bandwidth,
                text_t *out) {
    json_addf(out, "{'cniVersion': '0.4.0', 'name': 'troupe', 'plugins': [\n");
    json_addf(out,
              "  {'type': 'bridge', 'bridge': '%s', 'isGateway': true, 'ipMasq': "
              "false, 'forceAddress': true, 'hairpinMode': true, 'promiscMode': false",
              a->bridge);
    if (mtu) json_addf(out, ", 'mtu': %d", mtu);
    json_addf(out, ",\n   'ipam': {'type': 'host-local', 'dataDir': '%s/ipam', 'ranges': [",
              a->run_dir);
    char *copy CLEANUP(free_charp) = str_dup(pod_range), *second = copy;
    const char *first = strsep(&second, ",");
    json_addf(out, "[{'subnet': '%s'}]", first);
    if (second) json_addf(out, ", [{'subnet': '%s'}]", second);
    json_addf(out, "], 'routes': [{'dst': '%s'}", strchr(first, ':') ? "::/0" : "0.0.0.0/0");
    if (second) json_addf(out, ", {'dst': '::/0'}");
    json_addf(out, "]}},\n");
    if (has_bandwidth)
        json_addf(out, "  {'type': 'bandwidth', 'capabilities': {'bandwidth': true}},\n");
    json_addf(out, "  {'type': 'portmap', 'capabilities': {'portMappings': true}}\n]}\n");
}

// ---- making them true -------------------------------------------------------------------------
err_t containerd_prepare(const kubelet_args_t *a, why_t *why) {
    static const char *const below_data[] = {"",     "/containerd",        "/opt",
                                             "/cni", "/registry/_default", "/pods"};
    static const char *const below_run[] = {"", "/containerd", "/ipam"};
    if (needed_disks_check_data(a->run_dir, a->data_dir, why)) return ERR_IO;
    for (size_t i = 0; i < LENGTH_OF(below_data); i++) {
        char *dir CLEANUP(free_charp) = str_printf("%s%s", a->data_dir, below_data[i]);
        if (fs_make_dirs(dir, 0755, why)) return ERR_IO;
    }
    for (size_t i = 0; i < LENGTH_OF(below_run); i++) {
        char *dir CLEANUP(free_charp) = str_printf("%s%s", a->run_dir, below_run[i]);
        if (fs_make_dirs(dir, 0755, why)) return ERR_IO;
    }
    return ERR_OK;
}

// The smallest MTU that leaves the machine unharmed: that of the default route's interface. With
// IPv6 alone it is that of the interface with the node's address.
static int default_mtu(const char *node_ip) {
    CLEANUP(arena_done) arena_t arena = {0};
    FILE *file = fopen("/proc/net/route", "re");
    char line[LINE_MAX_BYTES], name[64], target[64];
    struct ifreq request = {0};
    bool found = ip_is_v6(node_ip);
    if (found) snprintf(name, sizeof name, "%s", netlink_device_of(&arena, node_ip));
    while (file && !found && fgets(line, sizeof line, file))
        if (sscanf(line, "%63s %63s", name, target) == 2 && streq(target, "00000000")) found = true;
    if (file) fclose(file);
    int fd CLEANUP(close_fdp) = found ? socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0) : -1;
    if (fd < 0) return 0;
    snprintf(request.ifr_name, sizeof request.ifr_name, "%.15s", name);
    return ioctl(fd, SIOCGIFMTU, &request) == 0 ? request.ifr_mtu : 0;
}

char *cni_range(const kubelet_args_t *a) {
    static const char before[] = "\"subnet\": \"";
    char *path CLEANUP(free_charp) = cni_path(a), *config CLEANUP(free_charp) = NULL;
    size_t len;
    if (config_load_file(path, &config, &len, NULL)) return NULL;
    text_t ranges = TEXT_HEAP;
    for (const char *at = config, *end; (at = strstr(at, before)); at = end) {
        at += strlen(before);
        if (!(end = strchr(at, '"'))) break;
        text_addf(&ranges, "%s%.*s", ranges.len ? "," : "", (int)(end - at), at);
    }
    return ranges.at;
}

bool cni_has_other_mtu(const kubelet_args_t *a) {
    char *path CLEANUP(free_charp) = cni_path(a);
    const int mtu = default_mtu(a->node_ip);
    return mtu && mtu != fs_number_after(path, "\"mtu\": ");
}

err_t cni_write(const kubelet_args_t *a, const char *pod_range, why_t *why) {
    text_t config = TEXT_HEAP;
    char *bandwidth CLEANUP(free_charp) = str_printf("%s/bandwidth", a->cni_bin_dir);
    bool has_bandwidth = access(bandwidth, X_OK) == 0;
    if (!has_bandwidth)
        log_warn("cni", "%s is missing: the bandwidth of pods is not limited", bandwidth);
    cni_config(a, pod_range, default_mtu(a->node_ip), has_bandwidth, &config);
    char *path CLEANUP(free_charp) = cni_path(a);
    err_t err = fs_replace_unsynced(path, config.at, config.len, 0644, why);
    text_done(&config);
    return err;
}

// ---- the process ------------------------------------------------------------------------------
// The pidfile holds "pid starttime fingerprint": a pid alone may belong to another process by now.
static unsigned long long start_time_of(pid_t pid) {
    proc_stat_t stat;
    if (!proc_stat_read(pid, &stat) || stat.state == 'Z') return 0;
    return (unsigned long long)stat.start_ticks;
}

static char *pidfile_of(const kubelet_args_t *a) {
    return str_printf("%s/containerd.pid", a->run_dir);
}
char *containerd_socket(const kubelet_args_t *a) {
    return is_empty(a->socket) ? str_printf("%s/containerd.sock", a->run_dir) : str_dup(a->socket);
}

pid_t containerd_find(const kubelet_args_t *a) {
    char *path CLEANUP(free_charp) = pidfile_of(a);
    char text[64];
    int pid = 0;
    unsigned long long started = 0;
    bool read = fs_read_start(path, text, sizeof text) &&
                sscanf(text, "%d %llu", &pid, &started) == 2 && pid > 0;
    return read && started && start_time_of(pid) == started ? pid : 0;
}

pid_t containerd_shim_with_own_mounts(const kubelet_args_t *a) {
    char *socket CLEANUP(free_charp) = containerd_socket(a);
    shim_list_t shims = {0};
    pid_t found = 0;
    shims_find(socket, &shims);
    for (size_t i = 0; i < shims.len && !found; i++)
        if (mounts_differ(shims.at[i].pid)) found = shims.at[i].pid;
    vec_done(&shims);
    return found;
}

static bool has_pod_processes(const kubelet_args_t *a) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *pods = all_pods_cgroup(a, &arena);
    return fs_number_after(arena_printf(&arena, CGROUPS "%s/pids.current", pods), "") ||
           fs_number_after(arena_printf(&arena, CGROUPS "/pids%s/pids.current", pods), "");
}

static bool has_shims(const kubelet_args_t *a) {
    char *socket CLEANUP(free_charp) = containerd_socket(a);
    shim_list_t shims = {0};
    shims_find(socket, &shims);
    bool has_any = shims.len > 0;
    vec_done(&shims);
    return has_any;
}

// A container outlives a shim that was killed.
bool containerd_has_containers(const kubelet_args_t *a) {
    return has_pod_processes(a) || has_shims(a);
}

bool containerd_has_lost_files(const kubelet_args_t *a) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(free_charp) char *socket = containerd_socket(a);
    const char *const paths[] = {socket, arena_printf(&arena, "%s/cni", a->data_dir),
                                 arena_printf(&arena, "%s/containerd", a->data_dir),
                                 arena_printf(&arena, "%s/containerd", a->run_dir),
                                 arena_printf(&arena, "%s/containerd.pid", a->run_dir)};
    for (size_t i = 0; i < LENGTH_OF(paths); i++)
        if (fs_is_missing(paths[i])) return true;
    return false;
}

// A deletion leaves the folder of a running task, because its root file system is mounted in it.
static bool is_emptied(const char *tasks, const char *id) {
    char *task CLEANUP(free_charp) = str_printf("%s/%s", tasks, id);
    char *config CLEANUP(free_charp) = str_printf("%s/config.json", task);
    return fs_is_missing(config) && !fs_is_missing(task);
}

static bool has_emptied_task(const kubelet_args_t *a, const char *tasks) {
    char *socket CLEANUP(free_charp) = containerd_socket(a);
    shim_list_t shims = {0};
    shim_children_t children = {0};
    bool has_any = false;
    shims_find(socket, &shims);
    (void)shims_find_children(&shims, &children);
    for (size_t i = 0; i < shims.len; i++) has_any |= is_emptied(tasks, shims.at[i].id);
    for (size_t i = 0; i < children.len; i++) has_any |= is_emptied(tasks, children.at[i].id);
    vec_done(&children);
    vec_done(&shims);
    return has_any;
}

static bool has_lost_database(const kubelet_args_t *a) {
    char *database CLEANUP(free_charp) =
        str_printf("%s/containerd/io.containerd.metadata.v1.bolt/meta.db", a->data_dir);
    struct stat file;
    return stat(database, &file) ? errno == ENOENT : !file.st_size;
}

// Without the folders of its tasks, or its database, containerd reports running containers as
// exited.
static err_t check_tasks(const kubelet_args_t *a, why_t *why) {
    char *tasks CLEANUP(free_charp) = str_printf("%s/" CONTAINERD_TASKS, a->run_dir);
    bool are_lost = fs_has_content(tasks) ? has_emptied_task(a, tasks) : has_shims(a);
    if (!(are_lost || (has_lost_database(a) && has_shims(a))) || !has_pod_processes(a))
        return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "files in %s/containerd were deleted while containers ran, and containerd would start "
        "them a second time: reboot this machine",
        are_lost ? a->run_dir : a->data_dir);
}

// A new database has no sandbox, so containerd would never remove the networks of the former ones.
// Their devices go with their namespaces, and only then are their addresses free. The proxy deletes
// the host ports of the sandboxes in ipam-lost.
static void release_lost_networks(const kubelet_args_t *a) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *leases = arena_printf(&arena, "%s/ipam/troupe", a->run_dir);
    const char *lost = arena_printf(&arena, "%s/ipam-lost", a->run_dir);
    if (!has_lost_database(a) || !fs_has_content(leases) || has_pod_processes(a)) return;
    why_t why;
    const char *netns =
        arena_printf(&arena, "%s/containerd/io.containerd.grpc.v1.cri/netns", a->run_dir);
    err_t err = tree_remove(netns, TREE_MOUNTS_DETACH, &why);
    if (!err) err = tree_remove(lost, TREE_MOUNTS_STAY, &why);
    if (!err && rename(leases, lost)) err = why_errno(&why, errno, "move %s", leases);
    if (err) log_warn("runtime", "%s; former pods keep their addresses until a reboot", why.text);
}

// A containerd whose pidfile was deleted still holds the locks of its databases.
static void kill_unrecorded(const char *config) {
    CLEANUP(text_done) text_t tail = TEXT_HEAP;
    text_addf(&tail, "containerd%c--config%c%s%c", 0, 0, config, 0);
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        CLEANUP(close_fdp) int process = own_process_open(pid, NULL);
        CLEANUP(text_done) text_t line = TEXT_HEAP;
        if (process >= 0 && !own_process_arguments(process, &line) && line.len >= tail.len &&
            !memcmp(line.at + line.len - tail.len, tail.at, tail.len))
            (void)pidfd_send_signal(process, SIGKILL, NULL, 0);
    }
}

// Each version of the single file has a containerd of its own.
static uint64_t fingerprint_of(const text_t *toml, const pull_settings_t *pulls) {
    const char *folder = or_empty(bundle_folder());
    uint64_t hash = hash_fnv64a_more(pulls->fingerprint, folder, strlen(folder));
    return hash_fnv64a_more(hash, toml->at, toml->len);
}

bool containerd_is_outdated(const kubelet_args_t *a, const containerd_probe_t *p,
                            const pull_settings_t *pulls) {
    text_t toml CLEANUP(text_done) = TEXT_HEAP;
    why_t why;
    containerd_config(a, p, &toml);
    if (containerd_extra_apply(a, &toml, &why)) {
        log_error("containerd", "%s; containerd keeps its present settings", why.text);
        return false;
    }
    char *path CLEANUP(free_charp) = pidfile_of(a);
    char text[64];
    unsigned long long used;
    if (!fs_read_start(path, text, sizeof text)) return false;
    // Earlier releases have written no fingerprint.
    return sscanf(text, "%*d %*u %llx", &used) != 1 || used != fingerprint_of(&toml, pulls);
}

err_t containerd_start(const kubelet_args_t *a, const containerd_probe_t *p,
                       const pull_settings_t *pulls, pid_t *ret_pid, why_t *why) {
    char *config CLEANUP(free_charp) = str_printf("%s/containerd.toml", a->data_dir);
    kill_unrecorded(config);
    err_t err = check_tasks(a, why);
    if (!err) err = containerd_prepare(a, why);
    if (err) return err;
    release_lost_networks(a);
    text_t toml CLEANUP(text_done) = TEXT_HEAP;
    containerd_config(a, p, &toml);
    err = containerd_extra_apply(a, &toml, why);
    if (err) return err;
    // Usually nothing is written, so containerd also starts on a full disk.
    text_t old CLEANUP(text_done) = TEXT_HEAP;
    bool is_same = !fs_read(config, toml.len, &old, NULL) && streq(text_str(&old), toml.at);
    if (!is_same && fs_replace_unsynced(config, toml.at, toml.len, 0600, why)) return ERR_IO;
    char *log CLEANUP(free_charp) = str_printf("%s/containerd.log", a->data_dir);
    // Where / is not shared, containers could not see later mounts: a mount namespace whose / is.
    // There the unified hierarchy of a hybrid layout is put out of crun's sight.
    bool hides_unified = p->cgroup_hybrid && streq(containerd_oci_runtime(a, p), "crun");
    const char *argv[16] = {0};
    size_t argc = 0;
    // Running shims create their pods' next containers, so they must see what containerd mounts.
    pid_t shim = p->root_is_shared ? 0 : containerd_shim_with_own_mounts(a);
    int process CLEANUP(close_fdp) = shim ? own_process_open(shim, NULL) : -1;
    int mounts CLEANUP(close_fdp) = own_process_namespace(process, "mnt");
    if (shim && mounts < 0) return why_set(why, ERR_UNAVAILABLE, "shim %d has exited", (int)shim);
    if (shim) { // the shell closes the descriptor, so that no container inherits it
        argv[argc++] = "nsenter";
        argv[argc++] = "--mount=/proc/self/fd/3";
        argv[argc++] = "sh";
        argv[argc++] = "-c";
        argv[argc++] = "exec \"$0\" \"$@\" 3<&-";
    } else if (!p->root_is_shared) {
        argv[argc++] = "unshare";
        argv[argc++] = "--mount";
        argv[argc++] = "--propagation";
        argv[argc++] = "shared";
        if (hides_unified) {
            argv[argc++] = "sh";
            argv[argc++] = "-c";
            argv[argc++] = "umount " CGROUPS "/unified; exec \"$0\" \"$@\"";
        }
    }
    argv[argc++] = "containerd";
    argv[argc++] = "--config";
    argv[argc++] = config;
    CLEANUP(close_fdp) int keeper = start_keeper_listen(a->run_dir, why);
    if (keeper < 0) return ERR_IO;
    pid_t pid = 0;
    spawn_t spawn = {argv, .place = SPAWN_OWN_SESSION, .environment = pulls->environment,
                     .log = log, .fds = {{.ours = keeper, .theirs = STDIN_FILENO}}};
    if (shim) spawn.fds[1].ours = mounts, spawn.fds[1].theirs = 3;
    int code = spawn_start(&spawn, &pid);
    if (code) return why_errno(why, code, "start containerd");
    char text[64];
    int len = snprintf(text, sizeof text, "%d %llu %llx\n", (int)pid, start_time_of(pid),
                       (unsigned long long)fingerprint_of(&toml, pulls));
    char *path CLEANUP(free_charp) = pidfile_of(a);
    *ret_pid = pid;
    return fs_replace_unsynced(path, text, (size_t)len, 0644, why);
}
