#include "actors/kubelet/steps/step_child.h"
#include "actors/kubelet/volumes/pod_freeze.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <unistd.h>

// The child's descriptors must not be among the numbers that they get.
static int above_own(int fd) {
    CLEANUP(close_fdp) int low = fd;
    return fd < 0 ? -1 : fcntl(low, F_DUPFD_CLOEXEC, KUBELET_STEP_REPORT_FD + 1);
}

// Returns the child's end, or -1.
static int connect_child(actor_t *me, connection_t *ours) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends)) return -1;
    *ours = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(ours->fd, F_SETFL, O_NONBLOCK);
    (void)!connection_pump(me, ours);
    return above_own(ends[1]);
}

err_t step_child_start(step_child_t *child, actor_t *me, const Steps__Step *step, why_t *why) {
    const kubelet_t *self = actor_state(me);
    const char *const argv[] = {"troupe", KUBELET_STEP_VERB, self->args.data_dir,
                                self->args.cgroup_root, NULL};
    Steps__Step own = *step;
    own.eviction_hard = (const char **)self->args.eviction_hard.at;
    own.n_eviction_hard = self->args.eviction_hard.len;
    own.eviction_soft = (const char **)self->args.eviction_soft.at;
    own.n_eviction_soft = self->args.eviction_soft.len;
    own.image_gc_high_percent = self->args.image_gc_high_percent;
    own.images_dir = or_empty(self->args.images_dir);
    const bytes_t packed = msg_pack(actor_arena(me), &own.base);
    CLEANUP(close_fdp) int request = above_own(memfd_create("step", MFD_CLOEXEC));
    CLEANUP(close_fdp) int reports = connect_child(me, &child->reports);
    CLEANUP(close_fdp) int data = step_has_data(step) ? connect_child(me, &child->data) : -1;
    if (request < 0 || reports < 0 || (step_has_data(step) && data < 0) ||
        pwrite(request, packed.at, packed.len, 0) != (ssize_t)packed.len)
        return why_errno(why, errno, "start the step");
    const spawn_t spawn = {.argv = argv,
                           .path = "/proc/self/exe",
                           .place = SPAWN_OWN_GROUP,
                           .fds = {{request, KUBELET_STEP_REQUEST_FD},
                                   {reports, KUBELET_STEP_REPORT_FD},
                                   {data < 0 ? STDERR_FILENO : data, STDOUT_FILENO}},
                           .closes_from = KUBELET_STEP_REPORT_FD + 1};
    const int code = spawn_start(&spawn, &child->pid);
    if (code) child->pid = 0;
    return code ? why_errno(why, code, "start the step") : ERR_OK;
}

Steps__Report *step_child_end(actor_t *me, err_t err, const char *why) {
    Steps__Report *report = msg_new(actor_arena(me), &steps__report__descriptor);
    report->has_ended = true;
    report->err = (int32_t)err;
    report->why = arena_strdup(actor_arena(me), why);
    return report;
}

Steps__Report *step_child_read(step_child_t *child, actor_t *me) {
    text_t *in = &child->reports.in;
    uint32_t len = 0;
    for (;;) {
        if (in->len >= sizeof len) memcpy(&len, in->at, sizeof len);
        if (in->len >= sizeof len + len) break;
        const int got = len > MESSAGE_MAX_BYTES / 2 ? -1 : connection_read(&child->reports);
        if (got <= 0)
            return got ? step_child_end(me, ERR_IO, "its process has ended without an answer")
                       : NULL;
    }
    Steps__Report *report = msg_unpack_own(actor_arena(me), &steps__report__descriptor,
                                           (bytes_t){(const uint8_t *)in->at + sizeof len, len});
    in->len -= sizeof len + len;
    memmove(in->at, in->at + sizeof len + len, in->len + 1);
    return report ? report : step_child_end(me, ERR_MALFORMED, "its report cannot be read");
}

// The child itself only waits for its worker, so a disk that hangs cannot delay its end.
void step_child_done(step_child_t *child, actor_t *me) {
    connection_close(me, &child->reports);
    connection_close(me, &child->data);
    if (!child->pid) return;
    (void)kill(child->pid, SIGKILL);
    (void)spawn_wait(child->pid);
    child->pid = 0;
    pod_freeze_thaw_abandoned(((const kubelet_t *)actor_state(me))->args.run_dir);
}
