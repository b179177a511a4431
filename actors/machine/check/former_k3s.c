#include "actors/machine/check/former_k3s.h"
#include "actors/machine/check/k3s_storage.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/pki.h"
#include "runtime/format/shell_word.h"
#include "runtime/linux/proc.h"
#include "runtime/linux/program.h"
#include <glob.h>
#include <libgen.h>
#include <limits.h>
#include <net/if.h>
#include <sys/stat.h>
#include <unistd.h>

enum { TEXT_MAX_BYTES = 8192 };
#define DISABLE_USUAL "sudo systemctl disable k3s || sudo systemctl disable k3s-agent"
#define SYSTEMD_LINKS "/etc/systemd/system/*.wants/k3s*.service"
#define OPENRC_LINKS  "/etc/runlevels/*/k3s*"

// ---- the data folder of k3s ---------------------------------------------------------------------
// For each container, containerd has a link into its root, which is DATA/agent/containerd.
const char *former_k3s_data_in_use(arena_t *arena) {
    glob_t found = {0};
    const char *folder = NULL;
    (void)glob("/run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io/*/work", GLOB_NOSORT, NULL,
               &found);
    for (size_t i = 0; i < found.gl_pathc && !folder; i++) {
        char target[PATH_MAX] = "";
        if (readlink(found.gl_pathv[i], target, sizeof target - 1) < 0) continue;
        const char *end = strstr(target, "/agent/containerd/io.containerd.");
        if (end) folder = arena_strndup(arena, target, (size_t)(end - target));
    }
    globfree(&found);
    return folder;
}

const char *former_k3s_find_data(arena_t *arena, const char *data) {
    const char *in_use = former_k3s_data_in_use(arena);
    text_t recorded = {.arena = arena};
    if (in_use) return in_use;
    return fs_read(arena_printf(arena, "%s/" IMPORT_K3S_RECORD, data), PATH_MAX, &recorded, NULL) ||
                   !recorded.len
               ? IMPORT_K3S_DATA
               : text_str(&recorded);
}

// Returns `before` and the folder as a word of the shell, or "" for the default folder. k3s' script
// compares the folder as text, so it must not end in a slash.
static const char *folder_words(arena_t *arena, const char *before, const char *k3s_data) {
    char *folder = arena_strdup(arena, k3s_data);
    for (size_t len = strlen(folder); len > 1 && folder[len - 1] == '/';) folder[--len] = 0;
    for (char *c = folder; *c; c++)
        if ((unsigned char)*c < ' ') *c = ' '; // the line goes to a terminal
    if (streq(folder, IMPORT_K3S_DATA)) return "";
    text_t words = {.arena = arena};
    text_add(&words, before);
    shell_word_add(&words, folder);
    return text_str(&words);
}

// Without the variable, the script removes the network of the containers and leaves them running.
static const char *kill_command(arena_t *arena, const char *k3s_data) {
    return arena_printf(arena, "sudo%s k3s-killall.sh",
                        folder_words(arena, " env K3S_DATA_DIR=", k3s_data));
}

const char *former_k3s_stop_line(arena_t *arena, const char *k3s_data) {
    return arena_printf(arena, DISABLE_USUAL "; %s", kill_command(arena, k3s_data));
}

const char *former_k3s_reboot_line(arena_t *arena, const char *k3s_data) {
    return DISABLE_USUAL "; sudo reboot";
}

const char *former_k3s_prepare_line(arena_t *arena, const char *k3s_data) {
    return arena_printf(arena, "sudo troupe import --prepare%s",
                        folder_words(arena, " --k3s-data ", k3s_data));
}

// ---- guards -------------------------------------------------------------------------------------
// Returns the first path that matches and has the text, or NULL. "" is in every file.
static const char *find_file(arena_t *arena, const char *pattern, const char *text) {
    glob_t found = {0};
    const char *path = NULL;
    (void)glob(pattern, GLOB_NOSORT, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc && !path; i++) {
        char start[TEXT_MAX_BYTES] = {0};
        if (*text) (void)fs_read_start(found.gl_pathv[i], start, sizeof start);
        if (memmem(start, sizeof start, text, strlen(text)))
            path = arena_strdup(arena, found.gl_pathv[i]);
    }
    globfree(&found);
    return path;
}

// Installers other than k3s' own script give the unit other names, such as k3s-node.
static const char *disable_command(arena_t *arena) {
    const char *unit = find_file(arena, SYSTEMD_LINKS, "");
    const char *link = unit ? unit : find_file(arena, OPENRC_LINKS, "");
    if (!link || has_suffix(link, "/k3s.service") || has_suffix(link, "/k3s-agent.service"))
        return DISABLE_USUAL;
    return arena_printf(arena, "sudo %s %s", unit ? "systemctl disable" : "rc-update delete",
                        shell_word(arena, strrchr(link, '/') + 1));
}

static bool has_program(arena_t *arena, const char *name) {
    CLEANUP(free_charp) char *path = program_find(name);
    return path || !fs_is_missing(arena_printf(arena, "/usr/local/bin/%s", name));
}

static const char *find_reason_to_reboot(arena_t *arena) {
    if (!has_program(arena, "k3s-killall.sh"))
        return "This machine has no k3s-killall.sh, so a reboot ends its pods.\n";
    if (has_program(arena, "tailscale"))
        return "k3s-killall.sh would withdraw the routes that Tailscale advertises here, which may "
               "be your way in. A reboot keeps them.\n";
    if (if_nametoindex("cilium_host"))
        return "With Cilium, k3s-killall.sh can cut this machine off the network.\n";
    if (!fs_is_missing("/run/k3s/cri-dockerd"))
        return "k3s-killall.sh leaves the containers of Docker running.\n";
    return "";
}

const char *former_k3s_own_stop_line(arena_t *arena, const char *k3s_data,
                                     const char **ret_reason) {
    *ret_reason = find_reason_to_reboot(arena);
    return arena_printf(arena, "%s; %s", disable_command(arena),
                        **ret_reason ? "sudo reboot" : kill_command(arena, k3s_data));
}

// Returns a shim of k3s or, if `is_any_pod_old`, a process of a pod; else 0. A pod of Troupe may
// name the socket, too.
static pid_t find_old_process(arena_t *arena, bool is_any_pod_old) {
    CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
    for (pid_t pid; (pid = proc_walk_next(&walk));) {
        const char *words = arena_printf(arena, "/proc/%d/cmdline", pid);
        if (find_file(arena, arena_printf(arena, "/proc/%d/cgroup", pid), "kubepods")) {
            if (is_any_pod_old) return pid;
        } else if (find_file(arena, words, K3S_SOCKET) &&
                   find_file(arena, words, "containerd-shim")) {
            return pid;
        }
    }
    return 0;
}

static const char *find_boot_link(arena_t *arena) {
    const char *link = find_file(arena, SYSTEMD_LINKS, "");
    return link ? link : find_file(arena, OPENRC_LINKS, "");
}

bool former_k3s_has_only_pods(arena_t *arena) {
    return !find_boot_link(arena) && former_k3s_activity(arena, true);
}

const char *former_k3s_activity(arena_t *arena, bool has_no_pods) {
    const char *link = find_boot_link(arena);
    if (link) return arena_printf(arena, "k3s is enabled at boot (%s)", link);
    const pid_t pid = find_old_process(arena, has_no_pods);
    return pid ? arena_printf(arena, "old pods still run (process %d)", pid) : NULL;
}

// It compares inodes, since a link or a bind mount may lead into the folder. `path` may be missing.
static bool is_below(const char *path, const char *folder) {
    CLEANUP(free_charp) char *copy = str_dup(path), *real = NULL;
    struct stat top, step;
    for (char *at = copy; !(real = realpath(at, NULL)) && strlen(at) > 1;) at = dirname(at);
    if (!real || stat(folder, &top)) return has_prefix(path, folder) && path[strlen(folder)] == '/';
    for (char *at = real; strlen(at) > 1; at = dirname(at))
        if (!stat(at, &step) && step.st_dev == top.st_dev && step.st_ino == top.st_ino) return true;
    return false;
}

err_t former_k3s_check_data(const char *data, const char *k3s_data, why_t *why) {
    if (!is_below(data, IMPORT_K3S_DATA) && !(k3s_data && is_below(data, k3s_data))) return ERR_OK;
    return why_set(why, ERR_USAGE, "k3s deletes %s when you uninstall; choose another --data",
                   data);
}

err_t former_k3s_check_start(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (fs_is_missing(arena_printf(&arena, "%s/" IMPORT_FOLDER, vars->data))) return ERR_OK;
    const char *activity = former_k3s_activity(&arena, false), *reason;
    if (activity)
        return why_set(
            why, ERR_CONFLICT, "%s, and two pods must not use one volume. First type: %s", activity,
            former_k3s_own_stop_line(&arena, former_k3s_find_data(&arena, vars->data), &reason));
    const char *export = arena_printf(&arena, "%s/" IMPORT_EXPORT, vars->data);
    if (fs_is_missing(export)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "an import has begun here; type `sudo troupe import` again. To give it up: "
                   "sudo troupe accept loss %s/" IMPORT_FOLDER,
                   shell_word(&arena, vars->data));
}

err_t former_k3s_take_volumes(const topology_vars_t *vars, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    if (fs_is_missing(arena_printf(&arena, "%s/" IMPORT_FOLDER, vars->data))) return ERR_OK;
    return k3s_storage_take(vars->data, former_k3s_find_data(&arena, vars->data), why);
}

err_t former_k3s_check_founding(const topology_vars_t *vars, why_t *why) {
    CLEANUP(free_charp) char *folder = str_printf("%s/" IMPORT_FOLDER, vars->data);
    if (fs_is_missing(folder)) return ERR_OK;
    return why_set(why, ERR_CONFLICT,
                   "this machine is prepared for an import, so type the line of `troupe join` that "
                   "the server has printed. For a new cluster instead: sudo troupe accept loss %s",
                   folder);
}

err_t former_k3s_check_join(const topology_vars_t *vars, const char *ca_hash, bool is_new,
                            why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    char ca[TEXT_MAX_BYTES], hash[PKI_HASH_MAX];
    const char *k3s_data = former_k3s_find_data(&arena, vars->data);
    const char *ca_file = arena_printf(&arena, "%s/agent/server-ca.crt", k3s_data);
    bool was_member = fs_read_start(ca_file, ca, sizeof ca) &&
                      !pki_key_hash(ca, strlen(ca), hash, NULL) && streq(hash, ca_hash);
    err_t err = was_member ? former_k3s_check_data(vars->data, k3s_data, why) : ERR_OK;
    if (!err && was_member) err = fs_make_dirs(vars->data, 0700, why);
    if (!err && was_member)
        err = fs_make_dirs(arena_printf(&arena, "%s/" IMPORT_FOLDER, vars->data), 0700, why);
    if (!err) err = former_k3s_check_start(vars, why);
    // k3s-killall.sh does not end the containers of Docker or of another runtime.
    const char *activity = !err && was_member && is_new ? former_k3s_activity(&arena, true) : NULL;
    if (!activity) return err;
    return why_set(why, ERR_CONFLICT,
                   "%s, and two pods must not use one volume. Reboot this machine first", activity);
}
