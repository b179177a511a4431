// restrict_calls - the seccomp filter of a confined process. See restrict.h.
//
// The lists have the names of all architectures; libseccomp leaves out what one lacks. ENOSYS makes
// the C library fall back to an older call.
#include "runtime/base/text.h"
#include "runtime/confine/restrict.h"
#include <errno.h>
#include <linux/fs.h>
#include <linux/netlink.h>
#include <linux/sockios.h>
#include <sched.h>
#include <seccomp.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

static const char for_all[] =
    // memory, threads and signals
    "brk mmap munmap mremap mprotect madvise membarrier futex set_robust_list rseq gettid getpid "
    "getppid getuid geteuid getgid getegid sched_yield sched_getaffinity getcpu exit exit_group "
    "rt_sigaction rt_sigprocmask rt_sigreturn sigaltstack signalfd4 restart_syscall pause "
    "sched_getparam sched_getscheduler sched_setscheduler sched_get_priority_min "
    "sched_get_priority_max "
    // time and facts
    "clock_gettime clock_getres gettimeofday time nanosleep clock_nanosleep getrandom getrusage "
    "uname sysinfo "
    // descriptors
    "read readv pread64 write writev close dup dup2 dup3 fcntl lseek pipe2 eventfd2 poll ppoll "
    "epoll_create1 epoll_ctl epoll_wait epoll_pwait epoll_pwait2 timerfd_create timerfd_settime "
    "open openat stat lstat fstat newfstatat statx access faccessat faccessat2 "
    // sockets
    "bind listen accept accept4 connect shutdown getsockname getpeername getsockopt setsockopt "
    "sendto sendmsg sendmmsg recvfrom recvmsg recvmmsg";

static const char for_writers[] =
    "pwrite64 preadv pwritev fsync fdatasync sync_file_range fallocate ftruncate fadvise64 "
    "readahead flock fchmod mkdir mkdirat rmdir rename renameat renameat2 unlink unlinkat "
    "getdents64 getcwd readlink readlinkat statfs fstatfs inotify_init1 inotify_add_watch "
    "inotify_rm_watch getpriority setpriority ioprio_set sendfile "
    // RocksDB makes checkpoints so. A hard link cannot cross the mounts of the jail's folders.
    "link linkat";

static int allow_list(scmp_filter_ctx filter, const char *list) {
    CLEANUP(free_charp) char *names = str_dup(list);
    char *rest = names;
    int code = 0;
    for (const char *name; !code && (name = strsep(&rest, " "));) {
        int call = seccomp_syscall_resolve_name(name);
        if (call >= 0) code = seccomp_rule_add(filter, SCMP_ACT_ALLOW, call, 0);
    }
    return code;
}

// New threads but no processes, signals only to itself, and sockets of four families.
static int allow_by_argument(scmp_filter_ctx filter) {
    const scmp_datum_t pid = (scmp_datum_t)getpid();
    const struct {
        int call;
        struct scmp_arg_cmp test;
    } rules[] = {
        {SCMP_SYS(clone), {0, SCMP_CMP_MASKED_EQ, CLONE_THREAD, CLONE_THREAD}},
        {SCMP_SYS(kill), {0, SCMP_CMP_EQ, pid, 0}},
        {SCMP_SYS(tgkill), {0, SCMP_CMP_EQ, pid, 0}},
        {SCMP_SYS(prlimit64), {2, SCMP_CMP_EQ, 0, 0}},
        {SCMP_SYS(prctl), {0, SCMP_CMP_EQ, PR_SET_NAME, 0}},
        {SCMP_SYS(prctl), {0, SCMP_CMP_EQ, PR_GET_NAME, 0}},
        {SCMP_SYS(socket), {0, SCMP_CMP_EQ, AF_UNIX, 0}},
        {SCMP_SYS(socket), {0, SCMP_CMP_EQ, AF_INET, 0}},
        {SCMP_SYS(socket), {0, SCMP_CMP_EQ, AF_INET6, 0}},
        {SCMP_SYS(socketpair), {0, SCMP_CMP_EQ, AF_UNIX, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, FIONREAD, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, FIONBIO, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, SIOCOUTQ, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, SIOCGIFINDEX, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, SIOCGIFNAME, 0}},
        {SCMP_SYS(ioctl), {1, SCMP_CMP_EQ, FS_IOC_GETVERSION, 0}},
    };
    int code =
        seccomp_rule_add(filter, SCMP_ACT_ALLOW, SCMP_SYS(socket), 2,
                         SCMP_A0(SCMP_CMP_EQ, AF_NETLINK), SCMP_A2(SCMP_CMP_EQ, NETLINK_ROUTE));
    for (size_t i = 0; !code && i < LENGTH_OF(rules); i++)
        code = seccomp_rule_add_array(filter, SCMP_ACT_ALLOW, rules[i].call, 1, &rules[i].test);
    return code;
}

static bool has_writable_folder(const jail_t *jail) {
    for (size_t i = 0; i < jail->folders_len; i++)
        if (jail->folders[i].kind != JAIL_SOCKETS) return true;
    return false;
}

// SCMP_FLTATR_CTL_SSB: old kernels would otherwise slow the process down, as for foreign code.
err_t restrict_calls(const jail_t *jail, why_t *why) {
    scmp_filter_ctx filter = seccomp_init(SCMP_ACT_ERRNO(ENOSYS));
    if (!filter) return why_set(why, ERR_UNSUPPORTED, "the kernel has no seccomp filters");
    (void)seccomp_attr_set(filter, SCMP_FLTATR_CTL_SSB, 1);
    int code = allow_list(filter, for_all);
    if (!code && has_writable_folder(jail)) code = allow_list(filter, for_writers);
    if (!code) code = allow_by_argument(filter);
    if (!code) code = seccomp_load(filter);
    seccomp_release(filter);
    return code ? why_errno(why, -code, "set the seccomp filter") : ERR_OK;
}
