#include "actors/steps/volume/volume_sync.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/volumes/volume_use.h"
#include "actors/steps/volume/volume_stage.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/wait.h"
#include "runtime/linux/program.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <net/if.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    RSYNC_PORT = 873,
    EXIT_INCOMPLETE = 23,
    EXIT_VANISHED = 24,
    CONNECT_MS = 60 * 1000,
    UNUSED_MS = 30 * 1000, // a kubelet removes the mounts of a pod after its containers
    POLL_MS = 100,
    RELAY_BYTES = 64 << 10,
};

#define DAEMON_SETTINGS                                                                           \
    "log file = /dev/null\nreverse lookup = no\n[volume]\npath = %s\nuse chroot = yes\nuid = 0\n" \
    "gid = 0\nnumeric ids = yes\nmunge symlinks = no\nread only = no\nwrite only = yes\n"

err_t volume_sync_check_program(why_t *why) {
    CLEANUP(free_charp) char *program = program_find("rsync");
    return program ? ERR_OK
                   : why_set(why, ERR_UNAVAILABLE, "rsync is not installed: apt install rsync");
}

// ---- both sides ---------------------------------------------------------------------------------
static err_t show_volume(const node_step_t *step, const char *folder, int64_t new_bytes,
                         why_t *why) {
    err_t err = volume_stage_lock(step->arena, &step->node, why);
    if (!err) err = volume_stage_enter(step->arena, &step->node, why);
    if (!err && step->request->volumes[0]->bytes)
        err = volume_stage_mount_sized(step->arena, folder, new_bytes, &folder, why);
    return err ? err : volume_stage_show(folder, why);
}

// The children of rsync end with it, since they lose their connections.
static pid_t start_rsync(const char *const *argv, int output_fd, int errors_fd) {
    pid_t pid = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, NULL);
    if (pid) return pid;
    CLEANUP(free_charp) char *program = program_find("rsync");
    (void)!fs_write("/proc/self/oom_score_adj", "1000", strlen("1000"), NULL);
    (void)dup2(output_fd, STDOUT_FILENO);
    (void)dup2(errors_fd, STDERR_FILENO);
    if (program) execv(program, (char *const *)argv);
    _exit(1);
}

static err_t explain(int code, int errors_fd, why_t *why) {
    char text[400] = "";
    (void)!pread(errors_fd, text, sizeof text - 1, 0);
    text[strcspn(text, "\n")] = 0;
    return *text ? why_set(why, ERR_IO, "%s", text)
                 : why_set(why, ERR_IO, "rsync has ended with the code %d", code);
}

// ---- sending ------------------------------------------------------------------------------------
// rsync connects to a daemon only by TCP. So it gets a network in which nothing else exists.
static err_t listen_alone(int *ret_fd, why_t *why) {
    const struct sockaddr_in at = {.sin_family = AF_INET,
                                   .sin_port = htons(RSYNC_PORT),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    struct ifreq loopback = {.ifr_name = "lo", .ifr_flags = IFF_UP};
    if (unshare(CLONE_NEWNET) || (*ret_fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) < 0 ||
        ioctl(*ret_fd, SIOCSIFFLAGS, &loopback) ||
        bind(*ret_fd, (const struct sockaddr *)&at, sizeof at) || listen(*ret_fd, 1))
        return why_errno(why, errno, "make a network namespace");
    return ERR_OK;
}

static void copy_bytes(int from, int to) {
    static char part[RELAY_BYTES];
    for (ssize_t len; (len = read(from, part, sizeof part)) > 0;)
        for (ssize_t done = 0, written; done < len; done += written)
            if ((written = write(to, part + done, (size_t)(len - done))) < 0) return;
}

static void relay(int listener) {
    if (poll(&(struct pollfd){.fd = listener, .events = POLLIN}, 1, CONNECT_MS) <= 0) return;
    CLEANUP(close_fdp) int connection = accept4(listener, NULL, NULL, SOCK_CLOEXEC);
    pid_t reader = spawn_fork(&(spawn_copy_t){.orphan_signal = SIGKILL}, NULL);
    if (!reader) {
        copy_bytes(STDIN_FILENO, connection);
        _exit(shutdown(connection, SHUT_WR));
    }
    if (reader < 0) return;
    copy_bytes(connection, STDOUT_FILENO);
    (void)kill(reader, SIGKILL);
    (void)spawn_wait(reader);
}

static err_t check_closed(const node_step_t *step, const char *folder, const char *fence,
                          why_t *why) {
    if (fs_number_after(fence, "run:") != step->request->move->fence)
        return why_set(why, ERR_CONFLICT, "another move has the volume");
    pid_t user;
    for (int64_t end_ms = clock_monotonic_ms() + UNUSED_MS; (user = volume_user(folder));)
        if (!wait_until(end_ms, POLL_MS))
            return why_set(why, ERR_CONFLICT, "process %d still has the volume mounted", user);
    return ERR_OK;
}

// Without --inplace, a sized volume would need room for a second copy of its largest file.
static err_t run_sender(const node_step_t *step, why_t *why) {
    const Steps__Move__Pass pass = step->request->move->pass;
    static const char contents[] = VOLUME_STAGE "/";
    bool is_check = pass == STEPS__MOVE__PASS__CHECK;
    const char *const argv[] = {"rsync",
                                "--archive",
                                "--hard-links",
                                "--acls",
                                "--xattrs",
                                "--xattrs", // twice: also those whose names rsync uses itself
                                "--filter=-x system.*",
                                "--filter=-x trusted.SGI_ACL_*", // XFS lists each ACL once more
                                "--filter=-x btrfs.*",
                                "--filter=-x security.selinux", // each node has its own labels
                                "--sparse",
                                "--inplace",
                                "--numeric-ids",
                                "--delete",
                                is_check ? "--checksum" : "--modify-window=-1",
                                is_check ? "--out-format=%i" : "--quiet",
                                contents,
                                "rsync://127.0.0.1/volume/",
                                NULL};
    CLEANUP(close_fdp) int listener = -1, changes = memfd_create("changes", MFD_CLOEXEC);
    CLEANUP(close_fdp) int errors = memfd_create("errors", MFD_CLOEXEC);
    err_t err = listen_alone(&listener, why);
    if (err) return err;
    pid_t pid = changes < 0 || errors < 0 ? -1 : start_rsync(argv, changes, errors);
    if (pid < 0) return why_errno(why, errno, "start rsync");
    relay(listener);
    close_fdp(&listener);
    int code = spawn_wait(pid);
    if (pass == STEPS__MOVE__PASS__LIVE && (code == EXIT_INCOMPLETE || code == EXIT_VANISHED))
        return ERR_OK;
    NODE_STEP_RESULT(step, send)->equal = !code && is_check && !lseek(changes, 0, SEEK_END);
    return code ? explain(code, errors, why) : ERR_OK;
}

err_t volume_sync_send(const node_step_t *step, const char *folder, const char *fence, why_t *why) {
    bool is_live = step->request->move->pass == STEPS__MOVE__PASS__LIVE;
    err_t err = is_live ? ERR_OK : check_closed(step, folder, fence, why);
    if (!err) err = show_volume(step, folder, 0, why);
    if (!err) err = run_sender(step, why);
    (void)!volume_stage_show(NULL, NULL);
    return err || is_live ? err : check_closed(step, folder, fence, why);
}

// ---- receiving ----------------------------------------------------------------------------------
static err_t run_receiver(const node_step_t *step, why_t *why) {
    static const char *const argv[] = {"rsync", "--server", "--daemon", "--config=rsyncd.conf",
                                       ".",     NULL};
    const char *settings = arena_printf(step->arena, DAEMON_SETTINGS, VOLUME_STAGE);
    CLEANUP(close_fdp) int errors = memfd_create("errors", MFD_CLOEXEC);
    CLEANUP(close_fdp) int files = open(VOLUME_STAGE, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    err_t err = fs_replace_unsynced("rsyncd.conf", settings, strlen(settings), 0600, why);
    if (err) return err;
    pid_t pid = errors < 0 ? -1 : start_rsync(argv, STDOUT_FILENO, errors);
    if (pid < 0) return why_errno(why, errno, "start rsync");
    int code = spawn_wait(pid);
    (void)fcntl(STDOUT_FILENO, F_SETFL, 0); // rsync has set O_NONBLOCK
    if (code && code != EXIT_INCOMPLETE && code != EXIT_VANISHED) return explain(code, errors, why);
    return syncfs(files) ? why_errno(why, errno, "write the volume to its disk") : ERR_OK;
}

err_t volume_sync_receive(const node_step_t *step, const char *folder, why_t *why) {
    int64_t bytes = step->request->volumes[0]->bytes;
    const char *image_mount = arena_printf(step->arena, "%s/" SIZED_VOLUME_MOUNT, folder);
    err_t err = fs_make_dirs(folder, 0755, why);
    if (!err) err = show_volume(step, folder, bytes, why);
    if (err) return err;
    if (step->request->move->pass == STEPS__MOVE__PASS__LINKS)
        err = volume_stage_delete_linked(why);
    if (!err) err = run_receiver(step, why);
    (void)!volume_stage_show(NULL, NULL);
    if (bytes && umount(image_mount) && !err)
        err = why_errno(why, errno, "unmount %s", image_mount);
    return err;
}
