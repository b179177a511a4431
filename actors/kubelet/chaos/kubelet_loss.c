// kubelet_loss - makes the network of one pod lose packets, for an Experiment.
//
// nft writes a table into the pod's own network namespace. Its rules depend on the elements of a
// set, which the kernel removes after the fault's time. So no restart can leave a pod cut off.
#include "actors/kubelet/agent/kubelet_stream.h"
#include "cri/containerd_tasks.pb-c.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/spawn.h"
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define TABLE "table inet troupe_loss"

enum { PER_MILLE = 1000 };

static void add_chain(text_t *rules, const char *hook, const char *device, uint32_t per_mille) {
    text_addf(rules, "chain %1$s {\ntype filter hook %1$s priority raw\n", hook);
    text_addf(rules, "%s != \"lo\" meta nfproto @active", device);
    if (per_mille < PER_MILLE) text_addf(rules, " numgen random mod %d < %u", PER_MILLE, per_mille);
    text_add(rules, " drop\n}\n");
}

// An element without a time would stay.
static void print_rules(text_t *rules, const Api__PacketLoss *loss) {
    const uint32_t ms = loss->for_ms ? loss->for_ms : 1;
    const uint32_t seconds = ms / 1000;
    text_addf(rules,
              TABLE "\ndelete " TABLE "\n" TABLE " {\nset active {\ntype nf_proto\nflags timeout\n"
                    "elements = { ipv4 timeout %1$us%2$ums, ipv6 timeout %1$us%2$ums }\n}\n",
              seconds, ms % 1000);
    add_chain(rules, "input", "iifname", loss->per_mille);
    if (!loss->only_incoming) add_chain(rules, "output", "oifname", loss->per_mille);
    text_add(rules, "}\n");
}

// Returns true also if that cannot be read. There the rules would cut the whole node off.
static bool is_node_network(const stream_t *s, uint32_t pid) {
    CLEANUP(close_fdp)
    int process = own_process_open_container((pid_t)pid, s->sandbox_id, s->sandbox_id);
    CLEANUP(close_fdp) int inside = process < 0 ? -1 : own_process_namespace(process, "net");
    CLEANUP(close_fdp) int home = open("/proc/thread-self/ns/net", O_RDONLY | O_CLOEXEC);
    struct stat theirs, ours;
    return inside < 0 || home < 0 || fstat(inside, &theirs) || fstat(home, &ours) ||
           theirs.st_ino == ours.st_ino;
}

static err_t start_nft(actor_t *me, stream_t *s, why_t *why) {
    const char *const argv[] = {"nft", text_str(&s->rest), NULL};
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
        return why_errno(why, errno, "start nft");
    CLEANUP(close_fdp) int theirs = ends[1];
    s->link = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(s->link.fd, F_SETFL, O_NONBLOCK);
    const spawn_t spawn = {.argv = argv,
                           .place = SPAWN_OWN_GROUP,
                           .fds = {{theirs, STDERR_FILENO}},
                           .closes_from = STDERR_FILENO + 1};
    const int code = spawn_start(&spawn, &s->child);
    if (code) s->child = 0;
    return code ? why_errno(why, code, "start nft") : ERR_OK;
}

static void on_fd(actor_t *me, stream_t *s, int fd, uint32_t events) {
    if (connection_read(&s->link) >= 0 && connection_pump(me, &s->link)) return;
    const int code = spawn_wait(s->child);
    const char *said = text_str(&s->link.in);
    s->child = 0;
    stream_end(me, s, code ? ERR_IO : ERR_OK,
               code ? arena_printf(actor_arena(me), "nft: %.*s", (int)strcspn(said, "\n"), said)
                    : NULL);
}

static void on_task(actor_t *me, stream_t *s, stream_step_t step, const void *body) {
    const Containerd__GetResponse *task = body;
    why_t why;
    if (step != STEP_TASK) return;
    const uint32_t pid = task->process ? task->process->pid : 0;
    if (is_node_network(s, pid))
        stream_end(me, s, ERR_BAD_REQUEST, "the pod has no network of its own");
    else if (stream_work_in_network(me, s, pid, start_nft, &why))
        stream_end(me, s, ERR_UNAVAILABLE, why.text);
    else
        on_fd(me, s, s->link.fd, 0);
}

static void on_found(actor_t *me, stream_t *s, const Cri__Container *c) {
    if (c && c->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING)
        stream_forward.found(me, s, c);
    else
        stream_end(me, s, ERR_BAD_REQUEST, "the pod's first container does not run");
}

static void on_failed(actor_t *me, stream_t *s, stream_step_t step, err_t err, const char *why) {
    stream_end(me, s, err, why);
}

static void on_done(actor_t *me, stream_t *s) {
    stream_forward.done(me, s);
    if (!s->child) return;
    (void)kill(s->child, SIGKILL);
    (void)spawn_wait(s->child);
}

void stream_begin_loss(stream_t *s, const Api__PacketLoss *loss) {
    static const stream_kind_t kind = {.name = "loss",
                                       .found = on_found,
                                       .heard = on_task,
                                       .failed = on_failed,
                                       .fd = on_fd,
                                       .done = on_done};
    s->kind = &kind;
    print_rules(&s->rest, loss);
}
