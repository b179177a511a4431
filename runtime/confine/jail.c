#include "runtime/confine/jail.h"
#include "runtime/base/fs.h"
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <linux/capability.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

// The new root is built over this folder, of which the jail needs nothing.
#define NEW_ROOT "/sys"
#define HOST     "/.host"

// ---- the new root -------------------------------------------------------------------------------
// Shows the folder or device `from` at `to`. The mounts below it come along, unless `is_flat`.
static err_t show(const char *from, const char *to, bool is_flat, why_t *why) {
    struct stat st;
    CLEANUP(free_charp) char *place = str_printf(NEW_ROOT "%s", to);
    if (stat(from, &st)) return why_errno(why, errno, "%s", from);
    err_t err = S_ISDIR(st.st_mode) ? fs_make_dirs(place, 0755, why) : fs_write(place, "", 0, why);
    if (!err && mount(from, place, NULL, MS_BIND | (is_flat ? 0 : MS_REC), NULL))
        err = why_errno(why, errno, "mount %s", from);
    return err;
}

static err_t show_if_there(const char *path, bool is_flat, why_t *why) {
    return access(path, F_OK) ? ERR_OK : show(path, path, is_flat, why);
}

static err_t make_link(const char *name, const char *target, why_t *why) {
    CLEANUP(free_charp) char *place = str_printf(NEW_ROOT "%s", name);
    return symlink(target, place) && errno != EEXIST
               ? why_errno(why, errno, "make the link %s", name)
               : ERR_OK;
}

static err_t make_names_folder(uid_t uid, why_t *why) {
    CLEANUP(free_charp) char *options = str_printf("mode=700,uid=%u,size=160m", uid);
    err_t err = fs_make_dirs(NEW_ROOT JAIL_NAMES, 0755, why);
    if (!err &&
        mount("names", NEW_ROOT JAIL_NAMES, "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, options))
        err = why_errno(why, errno, "mount " JAIL_NAMES);
    for (size_t i = 0; !err && i < JAIL_NAME_FILES; i++) {
        CLEANUP(free_charp)
        char *copy = str_printf(JAIL_NAMES "%s", strrchr(jail_name_files[i], '/'));
        err = make_link(jail_name_files[i], copy, why);
    }
    return err;
}

// /etc stays a folder of the jail's own, since the configuration folder is below it. Its links lead
// to the machine's present files, also after a program has replaced one.
static err_t show_settings(const jail_t *jail, why_t *why) {
    static const char *const names[] = {"ld.so.cache",     "ssl",      "pki", "alternatives",
                                        "ca-certificates", "localtime"};
    err_t err = show("/etc", HOST "/etc", false, why);
    if (!err) err = fs_make_dirs(NEW_ROOT "/etc", 0755, why);
    if (!err) err = make_link(HOST "/usr", "/usr", why);
    for (size_t i = 0; !err && i < LENGTH_OF(names); i++) {
        CLEANUP(free_charp) char *name = str_printf("/etc/%s", names[i]);
        CLEANUP(free_charp) char *target = str_printf(HOST "%s", name);
        err = make_link(name, target, why);
    }
    return err ? err : make_names_folder(jail->uid, why);
}

static err_t show_for_client(why_t *why) {
    static const char *const folders[] = {"/lib",       "/lib64",     "/usr/lib",
                                          "/usr/lib64", "/usr/share", "/var/lib/ca-certificates"};
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < LENGTH_OF(folders); i++)
        err = show_if_there(folders[i], false, why);
    return err;
}

static err_t build_root(const jail_t *jail, const char *cwd, why_t *why) {
    if (unshare(CLONE_NEWNS) || mount(NULL, "/", NULL, MS_REC | MS_SLAVE, NULL) ||
        mount("jail", NEW_ROOT, "tmpfs", MS_NOSUID | MS_NODEV | MS_NOEXEC, "mode=755,size=64k"))
        return why_errno(why, errno, "make a mount namespace");
    CLEANUP(free_charp) char *place = str_printf(NEW_ROOT "%s", cwd);
    mode_t mask = umask(022);
    err_t err = fs_make_dirs(NEW_ROOT "/dev", 0755, why);
    if (!err) err = show("/dev/null", "/dev/null", true, why);
    if (!err) err = show("/dev/urandom", "/dev/urandom", true, why);
    if (!err) err = show("/proc/self", "/proc/self", true, why);
    if (!err) err = make_link("/proc/thread-self", "self", why);
    if (!err && jail->is_client) err = show_for_client(why);
    for (size_t i = 0; !err && i < jail->folders_len; i++)
        err = show(jail->folders[i].path, jail->folders[i].path, false, why);
    if (!err && jail->is_client) err = show_settings(jail, why);
    if (!err) (void)!fs_make_dirs(place, 0755, NULL);
    umask(mask);
    if (!err && mount(NULL, NEW_ROOT, NULL, MS_REMOUNT | MS_BIND | MS_RDONLY, NULL))
        err = why_errno(why, errno, "make the new root read-only");
    if (err) (void)umount2(NEW_ROOT, MNT_DETACH);
    return err;
}

// pivot_root(2) refuses a machine that runs from its initramfs.
static err_t change_root(const char *cwd, why_t *why) {
    if (chdir(NEW_ROOT) ||
        (syscall(SYS_pivot_root, ".", ".") ? chroot(".") : umount2(".", MNT_DETACH)) || chdir("/"))
        return why_errno(why, errno, "change the root folder");
    (void)!chdir(cwd); // it matters only for paths that are relative
    return ERR_OK;
}

// ---- the user -----------------------------------------------------------------------------------
// A change of the user clears the signal for the parent's death.
static err_t become_user(const jail_t *jail, why_t *why) {
    pid_t parent = getppid();
    int death_signal = 0;
    (void)prctl(PR_GET_PDEATHSIG, &death_signal);
    uint32_t kept = jail->needs_reserved_blocks ? 1U << CAP_SYS_RESOURCE : 0;
    struct __user_cap_header_struct header = {.version = _LINUX_CAPABILITY_VERSION_3};
    struct __user_cap_data_struct sets[_LINUX_CAPABILITY_U32S_3];
    if (syscall(SYS_capget, &header, sets)) return why_errno(why, errno, "read the capabilities");
    kept &= sets[0].permitted;
    memset(sets, 0, sizeof sets);
    sets[0].effective = sets[0].permitted = kept;
    for (int capability = 0; !prctl(PR_CAPBSET_DROP, capability); capability++) continue;
    if (prctl(PR_SET_KEEPCAPS, 1) || setgroups(0, NULL) ||
        setresgid(jail->uid, jail->uid, jail->uid) || setresuid(jail->uid, jail->uid, jail->uid) ||
        syscall(SYS_capset, &header, sets) || prctl(PR_SET_DUMPABLE, 0))
        return why_errno(why, errno, "change to user %u", jail->uid);
    if (prctl(PR_SET_PDEATHSIG, death_signal) || getppid() != parent)
        return why_set(why, ERR_UNAVAILABLE, "the parent is gone");
    return ERR_OK;
}

err_t jail_enter(const jail_t *jail, why_t *why) {
    char folder[PATH_MAX];
    const char *cwd = getcwd(folder, sizeof folder) ? folder : "/";
    // A user namespace may forbid this call, or lack the id.
    const gid_t group = jail->uid;
    if (setgroups(1, &group)) {
        why_errno(why, errno, "change to group %u", group);
        return ERR_UNSUPPORTED;
    }
    if (build_root(jail, cwd, why)) return ERR_UNSUPPORTED;
    err_t err = change_root(cwd, why);
    if (!err) err = become_user(jail, why);
    return err ? ERR_INTERNAL : ERR_OK;
}
