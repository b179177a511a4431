#include "actors/machine/compare/pod_reading.h"
#include "actors/kubelet/network/address_leases.h"
#include "actors/kubelet/network/cni_plugin.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/machine/admin/runtime_client.h"
#include "actors/machine/compare/mount_table.h"
#include "actors/machine/compare/pod_facts.h"
#include "runtime/base/fs.h"
#include "runtime/format/clean_path.h"
#include "runtime/io/beneath.h"
#include "runtime/linux/netlink_device.h"
#include "runtime/linux/own_process.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/openat2.h>
#include <net/if.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum { CALL_MS = 10 * 1000, MOUNTINFO_MAX_BYTES = 64 << 20, INFO_NODES_MAX = 1 << 20 };

typedef struct {
    state_facts_t *facts;
    arena_t *arena;
    const kubelet_args_t *kubelet;
    runtime_client_t client;
    map_t host_mounts; // those that the runtime sees; empty until a container was found
    map_t sandboxes;   // address -> the id of the ready sandbox that has it
} pod_reader_t;

// Returns the process that a verbose status names; 0: it has ended.
static long pid_in(arena_t *arena, const char *info) {
    node_t *root;
    int64_t pid;
    why_t why;
    if (node_parse_json(arena, info, strlen(info), INFO_NODES_MAX, &root, &why)) return 0;
    return node_get(root, "pid") && node_is_int(node_get(root, "pid"), &pid) ? (long)pid : 0;
}

// Returns the value of a key in a map of CRI, or "". Each map has its own type.
#define VALUE_OF(message, field, name)                                                        \
    ({                                                                                        \
        const char *value_ = "";                                                              \
        for (size_t i_ = 0; i_ < (message)->n_##field; i_++)                                  \
            if (streq((message)->field[i_]->key, name)) value_ = (message)->field[i_]->value; \
        value_;                                                                               \
    })

// ---- sandboxes ----------------------------------------------------------------------------------
static bool is_same_file(int a, int b) {
    struct stat one, other;
    return a >= 0 && b >= 0 && !fstat(a, &one) && !fstat(b, &other) && one.st_dev == other.st_dev &&
           one.st_ino == other.st_ino;
}

static bool is_local(ip_t ip) {
    cidr_t range;
    static const char *const ranges[] = {"127.0.0.0/8", "::1/128", "fe80::/10"};
    for (size_t i = 0; i < LENGTH_OF(ranges); i++)
        if (cidr_parse(ranges[i], &range) && cidr_contains(range, ip)) return true;
    return false;
}

// Reads a device of the calling thread's network. Its index is 0 if there is none.
static netlink_device_t device_named(const char *name) {
    netlink_t *netlink = NULL;
    netlink_device_t device = {0};
    why_t why;
    if (netlink_new(&netlink, &why) || netlink_read_device(netlink, name, &device, &why))
        device.index = 0;
    netlink_destroy(&netlink);
    return device;
}

static bool has_own_network(const pod_reader_t *r) {
    return is_empty(r->kubelet->socket) && !cni_plugin_is_chosen(r->kubelet->data_dir);
}

static void read_cable(pod_reader_t *r, const netlink_device_t *inner, const char *key) {
    const netlink_device_t bridge = device_named(r->kubelet->bridge);
    char name[IF_NAMESIZE];
    const netlink_device_t outer = device_named(or_empty(if_indextoname(inner->peer, name)));
    bool is_attached = inner->is_up && outer.is_up && bridge.is_up && outer.bridge == bridge.index;
    if ((bridge.index || has_own_network(r)) && !is_attached)
        state_facts_add(r->facts, FACTS_ADDRESSES, pod_facts_device_key(r->arena, key),
                        "it is down, or not on the node's bridge");
}

static err_t read_addresses(pod_reader_t *r, int process, const char *key, why_t *why) {
    CLEANUP(close_fdp) int own = open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
    CLEANUP(close_fdp) int pod = own_process_namespace(process, "net");
    size_t len = 0;
    if (pod < 0 || is_same_file(own, pod)) return ERR_OK;
    if (setns(pod, CLONE_NEWNET)) return why_errno(why, errno, "enter the network of %s", key);
    const ip_t *ips = netlink_own_addresses(r->arena, &len);
    const netlink_device_t device = device_named("eth0");
    if (setns(own, CLONE_NEWNET)) return why_errno(why, errno, "leave the network of %s", key);
    read_cable(r, &device, key);
    for (size_t i = 0; i < len; i++)
        if (!is_local(ips[i]))
            state_facts_add(r->facts, FACTS_ADDRESSES, key, ip_print(r->arena, ips[i]));
    return ERR_OK;
}

// Another runtime may take the addresses into a kernel of its own.
static void add_reported_addresses(pod_reader_t *r, const Cri__PodSandboxNetworkStatus *network,
                                   const char *key) {
    if (!network || is_empty(network->ip)) return;
    state_facts_add(r->facts, FACTS_ADDRESSES, key, network->ip);
    for (size_t i = 0; i < network->n_additional_ips; i++)
        state_facts_add(r->facts, FACTS_ADDRESSES, key, network->additional_ips[i]->ip);
}

static void record_sandbox(pod_reader_t *r, const Cri__PodSandboxStatus *status) {
    const Cri__PodSandboxNetworkStatus *network = status->network;
    if (!network || is_empty(network->ip)) return;
    map_put(&r->sandboxes, network->ip, (void *)status->id);
    for (size_t i = 0; i < network->n_additional_ips; i++)
        map_put(&r->sandboxes, network->additional_ips[i]->ip, (void *)status->id);
}

// Only a lease that differs from its sandbox is a fact.
static void read_leases(pod_reader_t *r) {
    address_lease_files_t files;
    why_t why;
    if (address_leases_read(r->arena, r->kubelet->run_dir, &files, &why))
        return state_facts_add_unread(r->facts, FACTS_ADDRESSES, why.text);
    for (size_t i = 0; i < files.len; i++) {
        const address_lease_file_t *file = &files.at[i];
        const char *holder = map_remove(&r->sandboxes, file->address);
        if (!holder || !streq(holder, file->sandbox))
            state_facts_add(r->facts, FACTS_ADDRESSES,
                            arena_printf(r->arena, "lease of %s", file->address),
                            arena_printf(r->arena, "sandbox %.13s does not run with this address",
                                         file->sandbox));
    }
    const char *address;
    for (size_t at = 0; map_next(&r->sandboxes, &at, &address, nullptr);)
        state_facts_add(r->facts, FACTS_ADDRESSES, arena_printf(r->arena, "lease of %s", address),
                        "it is missing, so a second pod may get the address");
}

static err_t read_sandbox(pod_reader_t *r, const Cri__PodSandbox *sandbox, why_t *why) {
    const Cri__PodSandboxMetadata *meta = sandbox->metadata;
    const Cri__PodSandboxStatusRequest request = {.base.descriptor =
                                                      &cri__pod_sandbox_status_request__descriptor,
                                                  .pod_sandbox_id = sandbox->id,
                                                  .verbose = true};
    Cri__PodSandboxStatusResponse *reply;
    if (sandbox->state != CRI__POD_SANDBOX_STATE__SANDBOX_READY || !meta) return ERR_OK;
    err_t err =
        runtime_client_call(&r->client, "RuntimeService/PodSandboxStatus", &request.base,
                            &cri__pod_sandbox_status_response__descriptor, (void **)&reply, why);
    if (err || !reply->status) return err == ERR_NOT_FOUND ? ERR_OK : err;
    const char *key =
        pod_facts_key(r->arena, arena_printf(r->arena, "%s/%s", meta->namespace_, meta->name),
                      NULL);
    state_facts_add(r->facts, FACTS_CONTAINERS, key, pod_facts_sandbox(r->arena, meta->uid));
    record_sandbox(r, reply->status);
    if (!is_empty(sandbox->runtime_handler)) {
        add_reported_addresses(r, reply->status->network, key);
        return ERR_OK;
    }
    long pid = pid_in(r->arena, VALUE_OF(reply, info, "info"));
    CLEANUP(close_fdp)
    int process = own_process_open_container((pid_t)pid, sandbox->id, sandbox->id);
    return read_addresses(r, process, key, why);
}

// ---- mounts -------------------------------------------------------------------------------------
static void read_host_mounts(pod_reader_t *r, long pid) {
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    if (!fs_read(arena_printf(r->arena, "/proc/%ld/mountinfo", pid), MOUNTINFO_MAX_BYTES, &text,
                 NULL))
        mount_table_read(r->arena, text_str(&text), &r->host_mounts);
}

// A container's process may have changed its root, so the mounts are read from the root of its
// namespace. Returns a descriptor of that root; -1: the process has ended.
static int read_container_mounts(pod_reader_t *r, int process, map_t *table) {
    CLEANUP(close_fdp) int self = open("/proc/self", O_PATH | O_CLOEXEC);
    if (self < 0) return -1;
    CLEANUP(close_fdp) int own = openat(self, "ns/mnt", O_RDONLY | O_CLOEXEC);
    CLEANUP(close_fdp) int other = own_process_namespace(process, "mnt");
    CLEANUP(text_done) text_t text = TEXT_HEAP;
    if (own < 0 || other < 0 || setns(other, CLONE_NEWNS)) return -1;
    CLEANUP(close_fdp) int root = open("/", O_PATH | O_CLOEXEC);
    CLEANUP(close_fdp) int mountinfo = openat(self, "mountinfo", O_RDONLY | O_CLOEXEC);
    if (setns(own, CLONE_NEWNS)) abort(); // all further paths would be the container's
    if (fs_read_fd(mountinfo, "mountinfo", MOUNTINFO_MAX_BYTES, &text, NULL)) return -1;
    mount_table_read(r->arena, text_str(&text), table);
    return x_steal_fd(&root);
}

static int open_in(int root, const char *path) {
    struct open_how how = {.flags = O_PATH | O_CLOEXEC, .resolve = RESOLVE_IN_ROOT};
    return (int)syscall(SYS_openat2, root, path, &how, sizeof how);
}

// Returns the path without the links of the container's image, such as /var/run; "": it is missing.
static const char *resolved_in(arena_t *arena, int root, const char *path) {
    char found[PATH_MAX];
    CLEANUP(close_fdp) int fd = open_in(root, path);
    ssize_t len = readlink(beneath_path(fd).text, found, sizeof found - 1);
    found[len > 0 ? len : 0] = 0;
    char *deleted = has_suffix(found, " (deleted)") ? strrchr(found, ' ') : NULL;
    if (deleted) *deleted = 0;
    return arena_strdup(arena, found);
}

// Only the folders of the built-in volumes are opened. Those of users may be on a dead server.
static bool is_replaced(pod_reader_t *r, int root, const char *path, const mount_table_row_t *row,
                        const char *host_path) {
    const mount_table_row_t *source = map_get(&r->host_mounts, host_path);
    if (source) return !streq(source->device, row->device);
    if (!has_prefix(host_path,
                    arena_printf(r->arena, "%s/" VOLUMES_FOLDER "/", r->kubelet->data_dir)))
        return false;
    CLEANUP(close_fdp) int inside = open_in(root, path);
    CLEANUP(close_fdp) int outside = open(host_path, O_PATH | O_CLOEXEC);
    return !is_same_file(inside, outside);
}

// The table alone finds most mounts. That matters, because a path of a dead server blocks.
static void read_mount(pod_reader_t *r, int root, const map_t *table, const Cri__Mount *mount,
                       const char *container_key) {
    const char *path = clean_path(r->arena, mount->container_path);
    const char *key = pod_facts_mount_key(r->arena, container_key, path);
    const mount_table_row_t *row = map_get(table, path);
    if (!row) row = map_get(table, resolved_in(r->arena, root, path));
    if (!row) return;
    state_facts_add(r->facts, FACTS_MOUNTS, key,
                    row->is_read_only ? MOUNT_READ_ONLY : MOUNT_WRITABLE);
    if (row->is_deleted)
        state_facts_add(r->facts, FACTS_MOUNTS, key, MOUNT_DELETED);
    else if (is_replaced(r, root, path, row, mount->host_path))
        state_facts_add(r->facts, FACTS_MOUNTS, key, MOUNT_REPLACED);
}

// Adds the mounts below FOLDER/pods/UID.
static void read_pod_folders(pod_reader_t *r, const char *folder) {
    CLEANUP(free_charp) char *real = realpath(folder, NULL);
    const char *pods = arena_printf(r->arena, "%s/pods/", real ? real : folder), *path;
    for (size_t at = 0; map_next(&r->host_mounts, &at, &path, NULL);) {
        if (!has_prefix(path, pods)) continue;
        const char *uid = path + strlen(pods);
        state_facts_add(
            r->facts, FACTS_MOUNTS,
            pod_facts_folder_key(r->arena, arena_strndup(r->arena, uid, strcspn(uid, "/"))), path);
    }
}

// ---- containers ---------------------------------------------------------------------------------
// containerd may have missed the end of a process, so a container runs only if the kernel has it.
static err_t read_container(pod_reader_t *r, const Cri__Container *c, why_t *why) {
    const Cri__ContainerStatusRequest request = {.base.descriptor =
                                                     &cri__container_status_request__descriptor,
                                                 .container_id = c->id,
                                                 .verbose = true};
    Cri__ContainerStatusResponse *reply;
    map_t table = {0};
    if (c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING || !c->metadata) return ERR_OK;
    err_t err =
        runtime_client_call(&r->client, "RuntimeService/ContainerStatus", &request.base,
                            &cri__container_status_response__descriptor, (void **)&reply, why);
    if (err || !reply->status) return err == ERR_NOT_FOUND ? ERR_OK : err;
    long pid = pid_in(r->arena, VALUE_OF(reply, info, "info"));
    CLEANUP(close_fdp)
    int process = own_process_open_container((pid_t)pid, c->id, c->pod_sandbox_id);
    CLEANUP(close_fdp) int root = read_container_mounts(r, process, &table);
    if (root < 0) return ERR_OK;
    const char *pod = arena_printf(r->arena, "%s/%s", VALUE_OF(c, labels, LABEL_POD_NAMESPACE),
                                   VALUE_OF(c, labels, LABEL_POD_NAME));
    const char *key = pod_facts_key(r->arena, pod, c->metadata->name);
    state_facts_add(r->facts, FACTS_CONTAINERS, key, pod_facts_running(r->arena, c->id));
    if (!map_len(&r->host_mounts)) // the parent is the runtime's shim
        read_host_mounts(r,
                         fs_number_after(arena_printf(r->arena, "/proc/%ld/status", pid), "PPid:"));
    for (size_t i = 0; i < reply->status->n_mounts; i++)
        read_mount(r, root, &table, reply->status->mounts[i], key);
    map_done(&table);
    return ERR_OK;
}

static err_t read_runtime(pod_reader_t *r, why_t *why) {
    const Cri__ListContainersResponse *containers;
    Cri__ListPodSandboxResponse *sandboxes;
    r->client.timeout_ms = CALL_MS;
    err_t err =
        runtime_client_call(&r->client, "RuntimeService/ListPodSandbox",
                            msg_new(r->arena, &cri__list_pod_sandbox_request__descriptor),
                            &cri__list_pod_sandbox_response__descriptor, (void **)&sandboxes, why);
    for (size_t i = 0; !err && i < sandboxes->n_items; i++)
        err = read_sandbox(r, sandboxes->items[i], why);
    if (!err && has_own_network(r)) read_leases(r);
    if (!err) err = runtime_client_containers(&r->client, &containers, why);
    for (size_t i = 0; !err && i < containers->n_containers; i++)
        err = read_container(r, containers->containers[i], why);
    return err;
}

void pod_reading_add(const kubelet_args_t *kubelet, state_facts_t *facts) {
    pod_reader_t r = {.facts = facts, .arena = facts->arena, .kubelet = kubelet};
    why_t why;
    err_t err =
        runtime_client_open(&r.client, r.arena, is_empty(kubelet->socket) ? NULL : kubelet->socket,
                            kubelet->run_dir, &why);
    if (!err) err = read_runtime(&r, &why);
    if (err) state_facts_add_unread(facts, FACTS_CONTAINERS, why.text);
    runtime_client_close(&r.client);
    read_host_mounts(&r, getpid());
    read_pod_folders(&r, kubelet->data_dir);
    read_pod_folders(&r, kubelet->root_dir);
    map_done(&r.host_mounts);
    map_done(&r.sandboxes);
}
