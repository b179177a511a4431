// kubelet_pod_fault - starts a fault of one pod (fault_script.h), and ends it early on request.
//
// The system actor of this process keeps a rule for each such fault. So it is listed and cleared
// like all others. RUN/faults/ID is the FIFO that ends it. ID.rule has the rule for the next start.
#include "actors/kubelet/agent/kubelet_stream.h"
#include "actors/kubelet/chaos/fault_script.h"
#include "cri/containerd_tasks.pb-c.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/linux/own_process.h"
#include "runtime/linux/spawn.h"
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

enum {
    HIGH_FD = 10, // above those that the script gets
    RULE_MAX_BYTES = 4096,
};

static const Api__PodExec *order_of(actor_t *me, const stream_t *s) {
    return msg_unpack_own(actor_arena(me), &api__pod_exec__descriptor, blob_bytes(s->fault));
}

static const char *fifo_folder(actor_t *me) {
    return arena_printf(actor_arena(me), "%s/faults", ((kubelet_t *)actor_state(me))->args.run_dir);
}

static const char *fifo_of(actor_t *me, const char *name) {
    return arena_printf(actor_arena(me), "%s/%s", fifo_folder(me),
                        fault_script_id(actor_arena(me), name));
}

// ---- listing ------------------------------------------------------------------------------------

static Actor__FaultRule *rule_of(actor_t *me, const Api__PodExec *order) {
    arena_t *arena = actor_arena(me);
    Actor__FaultRule *rule = MSG_NEW(arena, Actor__FaultRule, actor__fault_rule__descriptor);
    rule->kind = ACTOR__FAULT_RULE__KIND__POD;
    rule->name = order->fault->name;
    rule->type = order->fault->action;
    rule->target = arena_printf(arena, EXPERIMENT_PODS "%s/%s", order->namespace_, order->pod);
    rule->to = actor_address(me);
    rule->both_ways = order->fault->has_peers;
    rule->for_ms = order->fault->for_ms;
    return rule;
}

static void find_own_system(void *arg, const char *address, const char *process) {
    if (!*process) *(const char **)arg = address;
}

static void register_rule(actor_t *me, Actor__FaultRule *rule) {
    const char *system = NULL;
    Actor__SetFaults set = ACTOR__SET_FAULTS__INIT;
    set.rules = &rule;
    set.n_rules = 1;
    actor_each_known(me, "system", find_own_system, (void *)&system);
    if (system) actor_tell(me, system, &set.base);
}

static void register_again(actor_t *me, const char *path) {
    text_t packed = {.arena = actor_arena(me)};
    struct stat file;
    if (stat(path, &file) || fs_read(path, RULE_MAX_BYTES, &packed, NULL)) return;
    Actor__FaultRule *rule = msg_unpack_own(actor_arena(me), &actor__fault_rule__descriptor,
                                            (bytes_t){(const uint8_t *)packed.at, packed.len});
    if (!rule || rule->kind != ACTOR__FAULT_RULE__KIND__POD) return;
    const int64_t age_ms = actor_wall_ms(me) - file.st_mtim.tv_sec * 1000;
    if (age_ms > 0) rule->for_ms = age_ms < rule->for_ms ? rule->for_ms - (uint32_t)age_ms : 1;
    register_rule(me, rule);
}

static void each_rule_file(actor_t *me, void (*visit)(actor_t *me, const char *path)) {
    DIR *dir = opendir(fifo_folder(me));
    for (const struct dirent *f; dir && (f = readdir(dir));)
        if (has_suffix(f->d_name, FAULT_SCRIPT_RULE))
            visit(me, arena_printf(actor_arena(me), "%s/%s", fifo_folder(me), f->d_name));
    if (dir) closedir(dir);
}

void kubelet_list_pod_faults(actor_t *me) { each_rule_file(me, register_again); }

// ---- starting -----------------------------------------------------------------------------------

// Returns -1 if the pod shares that namespace with the node: the fault would hit the whole node.
static int open_own_namespace(actor_t *me, const stream_t *s, uint32_t pid, const char *kind) {
    CLEANUP(close_fdp)
    int process = own_process_open_container((pid_t)pid, s->sandbox_id, s->sandbox_id);
    CLEANUP(close_fdp) int inside = own_process_namespace(process, kind);
    struct stat theirs, ours;
    if (inside < 0 || fstat(inside, &theirs) ||
        stat(arena_printf(actor_arena(me), "/proc/thread-self/ns/%s", kind), &ours) ||
        theirs.st_ino == ours.st_ino)
        return -1;
    return fcntl(inside, F_DUPFD_CLOEXEC, HIGH_FD);
}

static err_t start_script(actor_t *me, stream_t *s, why_t *why) {
    const char *path = fifo_of(me, order_of(me, s)->fault->name);
    const char *const argv[] = {"sh", "-c", text_str(&s->rest), path, fifo_of(me, s->sandbox_id),
                                NULL};
    int ends[2];
    CLEANUP(blob_unref) blob_t *rule = msg_blob(&rule_of(me, order_of(me, s))->base);
    err_t err = fs_make_dirs(fifo_folder(me), 0700, why);
    if (!err)
        err = fs_replace_unsynced(arena_printf(actor_arena(me), "%s" FAULT_SCRIPT_RULE, path),
                                  blob_bytes(rule).at, blob_bytes(rule).len, 0600, why);
    if (err) return err;
    if (mkfifo(path, 0600) && errno != EEXIST) return why_errno(why, errno, "%s", path);
    CLEANUP(close_fdp) int fifo = open(path, O_RDWR | O_CLOEXEC);
    CLEANUP(close_fdp) int end = fcntl(fifo, F_DUPFD_CLOEXEC, HIGH_FD);
    if (end < 0 || socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
        return why_errno(why, errno, "start the fault");
    CLEANUP(close_fdp) int theirs = ends[1];
    s->link = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(s->link.fd, F_SETFL, O_NONBLOCK);
    const spawn_t spawn = {
        .argv = argv,
        .place = SPAWN_OWN_SESSION,
        .fds = {{theirs, STDERR_FILENO}, {s->in, FAULT_SCRIPT_IPC_FD}, {end, FAULT_SCRIPT_END_FD}},
        .closes_from = FAULT_SCRIPT_END_FD + 1};
    const int code = spawn_start(&spawn, &s->child);
    if (code) s->child = 0;
    return code ? why_errno(why, code, "start sh") : ERR_OK;
}

static void on_fd(actor_t *me, stream_t *s, int fd, uint32_t events) {
    if (connection_read(&s->link) >= 0 && connection_pump(me, &s->link)) return;
    const int code = spawn_wait(s->child);
    const char *said = text_str(&s->link.in);
    s->child = 0;
    if (!code) register_rule(me, rule_of(me, order_of(me, s)));
    stream_end(me, s, code ? ERR_IO : ERR_OK,
               code ? arena_strndup(actor_arena(me), said, strcspn(said, "\n")) : NULL);
}

static void on_task(actor_t *me, stream_t *s, stream_step_t step, const void *body) {
    const Containerd__GetResponse *task = body;
    why_t why;
    if (step != STEP_TASK) return;
    const uint32_t pid = task->process ? task->process->pid : 0;
    const bool freezes = streq(order_of(me, s)->fault->action, "pause");
    s->in = open_own_namespace(me, s, pid, freezes ? "ipc" : "net");
    if (s->in < 0)
        stream_end(me, s, ERR_BAD_REQUEST,
                   freezes ? "the pod has no IPC namespace of its own"
                           : "the pod has no network of its own");
    else if (stream_work_in_network(me, s, pid, start_script, &why))
        stream_end(me, s, ERR_UNAVAILABLE, why.text);
    else
        on_fd(me, s, s->link.fd, 0);
}

// The namespaces are those of the sandbox, so the container need not run.
static void on_found(actor_t *me, stream_t *s, const Cri__Container *c) {
    why_t why;
    if (fault_script_print(&s->rest, order_of(me, s)->fault, &why))
        return stream_end(me, s, ERR_BAD_REQUEST, why.text);
    if (!c) return stream_end(me, s, ERR_BAD_REQUEST, "the pod's first container has never run");
    s->sandbox_id = str_dup(c->pod_sandbox_id);
    Containerd__GetRequest request = {.base.descriptor = &containerd__get_request__descriptor,
                                      .container_id = c->pod_sandbox_id};
    stream_ask(me, s, STEP_TASK, &request.base, KUBELET_LOOK_TIMEOUT_MS);
}

static void on_failed(actor_t *me, stream_t *s, stream_step_t step, err_t err, const char *why) {
    stream_end(me, s, err, why);
}

// A script that was killed halfway could leave its fault without an end. It needs milliseconds.
static void on_done(actor_t *me, stream_t *s) {
    if (s->child && !spawn_wait(s->child)) register_rule(me, rule_of(me, order_of(me, s)));
    stream_forward.done(me, s);
    close_fdp(&s->in);
    blob_unref(&s->fault);
}

void stream_begin_fault(stream_t *s, const message_t *order) {
    static const stream_kind_t kind = {.name = "fault",
                                       .found = on_found,
                                       .heard = on_task,
                                       .failed = on_failed,
                                       .fd = on_fd,
                                       .done = on_done};
    s->kind = &kind;
    s->in = -1;
    s->fault = blob_ref(order->body);
}

// ---- ending -------------------------------------------------------------------------------------

static void end_fault(const char *path) {
    CLEANUP(close_fdp) int fifo = open(path, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    if (fifo >= 0) (void)!write(fifo, "\n", 1);
}

void kubelet_on_clear_faults(actor_t *me, const message_t *msg, const void *body) {
    const Actor__ClearFaults *clear = body;
    for (size_t i = 0; !msg->principal && i < clear->n_names; i++)
        end_fault(fifo_of(me, clear->names[i]));
}

static void end_listed(actor_t *me, const char *path) {
    end_fault(arena_strndup(actor_arena(me), path, strlen(path) - strlen(FAULT_SCRIPT_RULE)));
}

void kubelet_end_pod_faults(actor_t *me) { each_rule_file(me, end_listed); }
