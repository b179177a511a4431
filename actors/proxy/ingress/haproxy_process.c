#include "actors/proxy/ingress/haproxy_process.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/server_pair.h"
#include "runtime/format/ip.h"
#include "runtime/io/tree_remove.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/proc.h"
#include <dirent.h>
#include <errno.h>
#include <grp.h>
#include <netinet/in.h>
#include <pwd.h>
#include <signal.h>
#include <sys/pidfd.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FOLDER_MAX_BYTES = 72, CONFIG_MAX_BYTES = 256 << 20 };
enum { SOCKET_LINE_MAX_BYTES = 256 };

// ---- processes ----------------------------------------------------------------------------------

// Returns the start time of a HAProxy process; 0 for any other.
static unsigned long long start_of(pid_t pid) {
    proc_stat_t stat;
    if (!proc_stat_read(pid, &stat) || !streq(stat.name, "haproxy")) return 0;
    return (unsigned long long)stat.start_ticks;
}

// A pod can give a process the same name and arguments.
static bool reads_config(pid_t pid, const char *folder) {
    char *config CLEANUP(free_charp) = str_printf("%s/" HAPROXY_CONFIG, folder);
    char *root CLEANUP(free_charp) = str_printf("%s/" HAPROXY_ROOT, folder);
    int process CLEANUP(close_fdp) = own_process_open(pid, root);
    text_t words CLEANUP(text_done) = TEXT_HEAP;
    if (process < 0 || own_process_arguments(process, &words)) return false;
    for (size_t at = 0; at < words.len; at += strlen(words.at + at) + 1)
        if (streq(words.at + at, config)) return true;
    return false;
}

haproxy_processes_t haproxy_process_find(const char *folder) {
    haproxy_processes_t found = {0};
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        haproxy_process_t one = {pid, start_of(pid)};
        if (!one.started || !reads_config(one.pid, folder)) continue;
        size_t place = vec_place(&found, other, other->started <= one.started);
        vec_insert(&found, place, one);
    }
    return found;
}

// Adds the inodes of the process's sockets as keys.
static void read_sockets(pid_t pid, imap_t *inodes) {
    char path[64];
    snprintf(path, sizeof path, "/proc/%d/fd", (int)pid);
    DIR *fds = opendir(path);
    const int folder = fds ? dirfd(fds) : -1;
    for (struct dirent *entry; folder >= 0 && (entry = readdir(fds));) {
        char target[64] = "";
        if (readlinkat(folder, entry->d_name, target, sizeof target - 1) > 0 &&
            has_prefix(target, "socket:["))
            imap_put(inodes, strtoull(target + strlen("socket:["), NULL, 10), inodes);
    }
    if (fds) closedir(fds);
}

size_t haproxy_process_find_least_used(const haproxy_process_t *all, size_t len) {
    size_t least = 0, least_sockets = SIZE_MAX;
    for (size_t i = 0; i < len; i++) {
        CLEANUP(imap_done) imap_t inodes = {0};
        read_sockets(all[i].pid, &inodes);
        if (imap_len(&inodes) > least_sockets) continue;
        least = i;
        least_sockets = imap_len(&inodes);
    }
    return least;
}

// The start time is read after the descriptor is open, so both are of the same process.
void haproxy_process_signal(const char *folder, haproxy_process_t one, int signal) {
    char *root CLEANUP(free_charp) = str_printf("%s/" HAPROXY_ROOT, folder);
    int process CLEANUP(close_fdp) = own_process_open(one.pid, root);
    if (process >= 0 && start_of(one.pid) == one.started)
        (void)pidfd_send_signal(process, signal, NULL, 0);
}

void haproxy_process_remove(const char *folder) {
    haproxy_processes_t found = haproxy_process_find(folder);
    for (size_t i = 0; i < found.len; i++) haproxy_process_signal(folder, found.at[i], SIGKILL);
    vec_done(&found);
    (void)!tree_remove(folder, TREE_MOUNTS_STAY, NULL);
}

const char *const *haproxy_process_command(arena_t *arena, const char *folder, pid_t running) {
    const char *argv[] = {"haproxy", "-D",
                          "-f",      arena_printf(arena, "%s/" HAPROXY_CONFIG, folder),
                          "-x",      arena_printf(arena, "%s/" HAPROXY_SOCKET, folder),
                          "-sf",     arena_printf(arena, "%d", (int)running),
                          NULL};
    if (!running) argv[4] = NULL;
    return arena_dup(arena, argv, sizeof argv);
}

unsigned haproxy_process_find_uid(void) {
    char buffer[4096];
    struct passwd user, *has_user = NULL;
    struct group group, *has_group = NULL;
    (void)getgrnam_r("haproxy", &group, buffer, sizeof buffer, &has_group);
    (void)getpwnam_r("haproxy", &user, buffer, sizeof buffer, &has_user);
    return has_user && has_group ? user.pw_uid : HAPROXY_OWN_ID;
}

// ---- ports --------------------------------------------------------------------------------------

// Returns 0 or an errno.
static int try_port(const char *address, uint16_t port) {
    const int yes = 1;
    struct sockaddr_storage at;
    socklen_t len = ip_to_sockaddr(ip_parse(address), port, &at);
    int fd CLEANUP(close_fdp) = socket(at.ss_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0) return errno;
    setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
    if (at.ss_family == AF_INET6) setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &yes, sizeof yes);
    return bind(fd, (struct sockaddr *)&at, len) == 0 ? 0 : errno;
}

bool haproxy_process_has_ipv6(void) { return try_port("::", 0) == 0; }

static const uint16_t ports[] = {80, 443};

void haproxy_process_free_ports(const char *folder, const own_ports_t *own) {
    for (size_t i = 0; i < LENGTH_OF(ports); i++)
        if (own_ports_find(own, NULL, ports[i])) haproxy_process_remove(folder);
}

static char *mark_path(const own_ports_t *own) {
    return str_printf("%s/" PORT_WAIT_FILE, own->data_dir);
}

// An empty mark is for all ports. Any other one leaves out 80 and 443.
bool haproxy_process_are_ports_marked(const own_ports_t *own, bool is_web) {
    char *mark CLEANUP(free_charp) = mark_path(own), start[2] = "";
    return !access(mark, F_OK) && !(is_web && fs_read_start(mark, start, sizeof start) && *start);
}

void haproxy_process_mark_ports(const own_ports_t *own, bool is_web) {
    char *mark CLEANUP(free_charp) = mark_path(own);
    const char *text = is_web ? "" : "of listeners\n";
    if (is_web || access(mark, F_OK))
        (void)!fs_replace_unsynced(mark, text, strlen(text), 0644, NULL);
}

const char *haproxy_process_noted_ports(arena_t *arena, const char *folder) {
    text_t noted = {.arena = arena};
    (void)fs_read(arena_printf(arena, "%s/ports", folder), CONFIG_MAX_BYTES, &noted, NULL);
    return text_str(&noted);
}

bool haproxy_process_note_ports(arena_t *arena, const char *folder, const char *text) {
    return !streq(text, haproxy_process_noted_ports(arena, folder)) &&
           !fs_replace_unsynced(arena_printf(arena, "%s/ports", folder), text, strlen(text), 0644,
                                NULL);
}

void haproxy_process_unmark_ports(const own_ports_t *own) {
    char *mark CLEANUP(free_charp) = mark_path(own);
    (void)unlink(mark);
}

bool haproxy_process_is_port_used(int port) {
    return try_port("0.0.0.0", (uint16_t)port) == EADDRINUSE ||
           try_port("::", (uint16_t)port) == EADDRINUSE;
}

// Maps the inode of each listening socket to its port. The kernel lists these sockets first.
static void read_listeners(const char *path, imap_t *listeners) {
    FILE *table = fopen(path, "re");
    char line[SOCKET_LINE_MAX_BYTES];
    for (bool is_first = true; table && fgets(line, sizeof line, table); is_first = false) {
        unsigned port;
        unsigned long long inode;
        if (sscanf(line, "%*s %*[^:]:%x %*s 0A %*s %*s %*s %*s %*s %llu", &port, &inode) == 2)
            // NOLINTNEXTLINE(performance-no-int-to-ptr): the map holds numbers
            imap_put(listeners, inode, (void *)(uintptr_t)port);
        else if (!is_first)
            break;
    }
    if (table) fclose(table);
}

imap_t haproxy_process_find_ports(const char *folder) {
    CLEANUP(imap_done) imap_t listeners = {0}, held = {0};
    read_listeners("/proc/thread-self/net/tcp", &listeners);
    read_listeners("/proc/thread-self/net/tcp6", &listeners);
    haproxy_processes_t all = haproxy_process_find(folder);
    for (size_t i = 0; i < all.len; i++) read_sockets(all.at[i].pid, &held);
    vec_done(&all);
    imap_t own = {0};
    uint64_t inode;
    void *port;
    for (size_t at = 0; imap_next(&listeners, &at, &inode, &port);)
        if (imap_get(&held, inode)) imap_put(&own, (uintptr_t)port, port);
    for (size_t at = 0; imap_next(&listeners, &at, &inode, &port);)
        if (!imap_get(&held, inode)) imap_remove(&own, (uintptr_t)port);
    return own;
}

// An HAProxy that has lost its admin socket has the ports until it has handled the signal to stop.
static bool has_port(const char *folder, uint16_t port) {
    CLEANUP(imap_done) imap_t own = haproxy_process_find_ports(folder);
    return imap_get(&own, port);
}

err_t haproxy_process_check_ports(const char *folder, const own_ports_t *own, port_wait_t *wait,
                                  int64_t now_ms, why_t *why) {
    uint16_t taken = 0;
    for (size_t i = 0; i < LENGTH_OF(ports); i++) {
        const char *setting = own_ports_find(own, NULL, ports[i]);
        if (setting)
            return why_set(why, ERR_CONFLICT,
                           "port %d is this machine's %s; change that setting, or run `troupe "
                           "config set ingress=off`",
                           ports[i], setting);
        if (!taken && haproxy_process_is_port_used(ports[i])) taken = ports[i];
    }
    const port_wait_view_t view = {.now_ms = now_ms,
                                   .is_taken = taken,
                                   .is_marked = haproxy_process_are_ports_marked(own, true)};
    const port_wait_action_t action = port_wait_step(wait, view);
    if (action == PORT_WAIT_START) {
        haproxy_process_unmark_ports(own);
        return ERR_OK;
    }
    if (action == PORT_WAIT_KEEP_FREE)
        return why_set(why, ERR_CONFLICT,
                       "another program had port 80 or 443, and has %d minutes to start again; to "
                       "end this wait, run `sudo troupe accept ports`",
                       PORT_WAIT_FREE_MS / 60000);
    if (action == PORT_WAIT_MARK && !has_port(folder, taken)) haproxy_process_mark_ports(own, true);
    return why_set(why, ERR_CONFLICT,
                   "another program listens on port %d; stop it, or run `troupe config set "
                   "ingress=off`",
                   taken);
}

// ---- files --------------------------------------------------------------------------------------

static err_t write_file(const char *folder, const char *name, const char *text, why_t *why) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", folder, name);
    return fs_replace_unsynced(path, text, strlen(text), 0600, why);
}

// The path is written into the configuration without quotes, and sockets in it have a length limit.
static bool is_usable(const char *folder) {
    static const char plain[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789/._-";
    return !folder[strspn(folder, plain)] && strlen(folder) <= FOLDER_MAX_BYTES;
}

err_t haproxy_process_make_folder(const char *folder, why_t *why) {
    if (!is_usable(folder))
        return why_set(why, ERR_INVALID,
                       "the path %s must have at most %d letters, digits and \"/._-\"; choose "
                       "another run folder",
                       folder, FOLDER_MAX_BYTES);
    char *root CLEANUP(free_charp) = str_printf("%s/" HAPROXY_ROOT, folder);
    char *certificates CLEANUP(free_charp) = str_printf("%s/" HAPROXY_CERTIFICATES, folder);
    err_t err = fs_make_dirs(folder, 0700, why);
    if (!err) err = fs_make_dirs(certificates, 0700, why);
    if (!err) err = fs_make_dirs(root, 0711, why);
    if (!err && chmod(root, 0711) != 0) err = why_errno(why, errno, "chmod %s", root); // the umask
    return err;
}

// Deletes the files with an id as their name that the configuration does not use.
static void remove_unused(const char *folder, const char *inner, const char *config) {
    char *path CLEANUP(free_charp) = str_printf("%s/%s", folder, inner);
    DIR *dir = opendir(path);
    for (struct dirent *entry; dir && (entry = readdir(dir));) {
        char *file CLEANUP(free_charp) = str_printf("%s/%s", path, entry->d_name);
        if (!entry->d_name[strspn(entry->d_name, "0123456789abcdef")] &&
            !strstr(config, entry->d_name))
            (void)unlink(file);
    }
    if (dir) closedir(dir);
}

void haproxy_process_remove_unused(const char *folder, const char *version) {
    char *hashed CLEANUP(free_charp) = str_printf("%s/" HAPROXY_HASHED, folder);
    char *path CLEANUP(free_charp) = str_printf("%s/" HAPROXY_CONFIG, folder);
    text_t config CLEANUP(text_done) = TEXT_HEAP;
    if (access(hashed, F_OK) != 0 || fs_read(path, CONFIG_MAX_BYTES, &config, NULL) ||
        !strstr(text_str(&config), version))
        return;
    remove_unused(folder, HAPROXY_ROOT, text_str(&config));
    remove_unused(folder, HAPROXY_HASHED, text_str(&config));
}

static err_t write_gateway_files(const char *folder, const haproxy_files_t *files, why_t *why) {
    char *hashed CLEANUP(free_charp) = str_printf("%s/" HAPROXY_HASHED, folder);
    err_t err = fs_make_dirs(hashed, 0700, why);
    for (const haproxy_hashed_file_t *file = files->hashed; !err && file; file = file->next) {
        char *path CLEANUP(free_charp) = str_printf("%s/%s", hashed, file->name);
        if (access(path, F_OK) != 0) err = write_file(hashed, file->name, file->text, why);
    }
    if (!err) err = write_file(folder, HAPROXY_SCRIPT, files->script, why);
    return err ? err : write_file(folder, HAPROXY_TABLE, files->table, why);
}

err_t haproxy_process_write_files(const char *folder, const haproxy_files_t *files, why_t *why) {
    char *self_signed CLEANUP(free_charp) = str_printf("%s/" HAPROXY_SELF_SIGNED, folder);
    text_t pem CLEANUP(text_done) = TEXT_HEAP;
    err_t err = haproxy_process_make_folder(folder, why);
    if (!err && access(self_signed, F_OK) != 0)
        err = server_pair_self_signed("Troupe ingress default certificate", &pem, why);
    if (!err && pem.len) err = write_file(folder, HAPROXY_SELF_SIGNED, pem.at, why);
    if (!err && files->table) err = write_gateway_files(folder, files, why);
    if (!err) err = write_file(folder, HAPROXY_ROUTES, files->routes, why);
    if (!err) err = write_file(folder, HAPROXY_CERTIFICATE_LIST, files->certificate_list, why);
    return err ? err : write_file(folder, HAPROXY_CONFIG, files->config, why);
}

const char *const *haproxy_process_prepare_trial(arena_t *arena, const char *folder,
                                                 const char *lines) {
    const char *argv[] = {"haproxy", "-c", "-f", arena_printf(arena, "%s/" HAPROXY_TRIAL, folder),
                          NULL};
    const char *config = arena_printf(arena,
                                      "global\n  ssl-load-extra-files none\n"
                                      "frontend trial\n  mode http\n  timeout client 1s\n%s",
                                      lines);
    why_t why;
    return write_file(folder, HAPROXY_TRIAL, config, &why) ? NULL
                                                           : arena_dup(arena, argv, sizeof argv);
}
