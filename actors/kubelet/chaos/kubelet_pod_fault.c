// kubelet_pod_fault - starts a fault of one pod (fault_script.h), and ends it early on request.
//
// The system actor of this process keeps a rule for each such fault. So it is listed and cleared
// like all others. RUN/faults/ID is the FIFO that ends it. ID.rule has the rule for the next start.
//
// The script leaves a helper process that ends the fault. If that helper is killed or late, the
// kubelet ends the fault itself, in the sandbox that ID.sandbox names.
#include "actors/kubelet/chaos/fault_script.h"
#include "actors/kubelet/streams/kubelet_stream.h"
#include "cri/containerd_tasks.pb-c.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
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
    RULE_MAX_BYTES = 128 * 1024,
    COMMAND_NAME_BYTES = 16,
    CHECK_MS = 500,    // while there are faults
    OVERDUE_MS = 5000, // a fault's time begins a little after its rule was written
};

#define RULE_FILE    ".rule"
#define SANDBOX_FILE ".sandbox" // "PID ID"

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
    rule->holdings = order->fault->holdings;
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

static const char *file_of(actor_t *me, const char *fifo, const char *suffix) {
    return arena_printf(actor_arena(me), "%s%s", fifo, suffix);
}

// Returns NULL if the file has no rule. The time that is left is negative for an overdue fault.
static Actor__FaultRule *read_rule(actor_t *me, const char *fifo, int64_t *ret_left_ms) {
    const char *path = file_of(me, fifo, RULE_FILE);
    text_t packed = {.arena = actor_arena(me)};
    struct stat file;
    if (stat(path, &file) || fs_read(path, RULE_MAX_BYTES, &packed, NULL)) return NULL;
    Actor__FaultRule *rule = msg_unpack_own(actor_arena(me), &actor__fault_rule__descriptor,
                                            (bytes_t){(const uint8_t *)packed.at, packed.len});
    if (!rule || rule->kind != ACTOR__FAULT_RULE__KIND__POD) return NULL;
    // The actor's clock may be skewed by another fault.
    const int64_t age_ms =
        clock_wall_ms() - file.st_mtim.tv_sec * 1000 - file.st_mtim.tv_nsec / 1000000;
    *ret_left_ms = rule->for_ms - (age_ms > 0 ? age_ms : 0);
    return rule;
}

static void register_again(actor_t *me, const char *fifo) {
    int64_t left_ms;
    Actor__FaultRule *rule = read_rule(me, fifo, &left_ms);
    if (!rule) return;
    rule->for_ms = left_ms > 0 ? (uint32_t)left_ms : 1;
    register_rule(me, rule);
}

static void each_fault(actor_t *me, void (*visit)(actor_t *me, const char *fifo)) {
    DIR *dir = opendir(fifo_folder(me));
    for (const struct dirent *f; dir && (f = readdir(dir));)
        if (has_suffix(f->d_name, RULE_FILE))
            visit(me, arena_printf(actor_arena(me), "%s/%.*s", fifo_folder(me),
                                   (int)(strlen(f->d_name) - strlen(RULE_FILE)), f->d_name));
    if (dir) closedir(dir);
}

static void check_later(actor_t *me) { actor_timer(me, module_tag(MODULE_FAULTS, 0), CHECK_MS); }

// ---- starting -----------------------------------------------------------------------------------

static const char *namespace_of(const char *action) {
    return streq(action, "pause") ? "ipc" : "net";
}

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

// `s` has the sandbox, its namespace and the script. `errors` gets the script's messages.
static err_t spawn_script(actor_t *me, stream_t *s, const char *path, int errors, why_t *why) {
    const char *const argv[] = {"sh", "-c", text_str(&s->rest), path, fifo_of(me, s->sandbox_id),
                                NULL};
    CLEANUP(close_fdp) int fifo = open(path, O_RDWR | O_CLOEXEC);
    CLEANUP(close_fdp) int end = fcntl(fifo, F_DUPFD_CLOEXEC, HIGH_FD);
    if (end < 0) return why_errno(why, errno, "%s", path);
    const spawn_t spawn = {
        .argv = argv,
        .place = SPAWN_OWN_SESSION,
        .fds = {{errors, STDERR_FILENO}, {s->in, FAULT_SCRIPT_IPC_FD}, {end, FAULT_SCRIPT_END_FD}},
        .closes_from = FAULT_SCRIPT_END_FD + 1};
    const int code = spawn_start(&spawn, &s->child);
    if (code) s->child = 0;
    return code ? why_errno(why, code, "start sh") : ERR_OK;
}

static err_t write_files(actor_t *me, const stream_t *s, uint32_t pid, why_t *why) {
    const char *path = fifo_of(me, order_of(me, s)->fault->name);
    const char *sandbox = arena_printf(actor_arena(me), "%u %s", pid, s->sandbox_id);
    CLEANUP(blob_unref) blob_t *rule = msg_blob(&rule_of(me, order_of(me, s))->base);
    err_t err = fs_make_dirs(fifo_folder(me), 0700, why);
    if (!err)
        err = fs_replace_unsynced(file_of(me, path, RULE_FILE), blob_bytes(rule).at,
                                  blob_bytes(rule).len, 0600, why);
    if (!err)
        err = fs_replace_unsynced(file_of(me, path, SANDBOX_FILE), sandbox, strlen(sandbox), 0600,
                                  why);
    check_later(me);
    return !err && mkfifo(path, 0600) && errno != EEXIST ? why_errno(why, errno, "%s", path) : err;
}

static err_t start_script(actor_t *me, stream_t *s, why_t *why) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends))
        return why_errno(why, errno, "start the fault");
    CLEANUP(close_fdp) int theirs = ends[1];
    s->link = (connection_t){.fd = ends[0], .is_open = true};
    (void)fcntl(s->link.fd, F_SETFL, O_NONBLOCK);
    return spawn_script(me, s, fifo_of(me, order_of(me, s)->fault->name), theirs, why);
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

// With gVisor or Kata, the node's kernel has neither the pod's processes nor its sockets. The
// process of the sandbox is then a program of that runtime.
static bool has_own_kernel(actor_t *me, const stream_t *s, uint32_t pid) {
    char name[COMMAND_NAME_BYTES];
    return order_of(me, s)->fault->has_runtime_class &&
           !(fs_read_start(arena_printf(actor_arena(me), "/proc/%u/comm", pid), name,
                           sizeof name) &&
             has_prefix(name, "pause"));
}

static void on_task(actor_t *me, stream_t *s, stream_step_t step, const void *body) {
    const Containerd__GetResponse *task = body;
    why_t why;
    if (step != STEP_TASK) return;
    const uint32_t pid = task->process ? task->process->pid : 0;
    const char *kind = namespace_of(order_of(me, s)->fault->action);
    s->in = open_own_namespace(me, s, pid, kind);
    if (has_own_kernel(me, s, pid))
        stream_end(me, s, ERR_BAD_REQUEST,
                   "its runtime gives the pod a kernel of its own, so it can only be killed");
    else if (s->in < 0)
        stream_end(me, s, ERR_BAD_REQUEST,
                   streq(kind, "ipc") ? "the pod has no IPC namespace of its own"
                                      : "the pod has no network of its own");
    else if (write_files(me, s, pid, &why) ||
             stream_work_in_network(me, s, pid, start_script, &why))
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

// An Experiment notices an early end by the list of faults.
static void unlist(actor_t *me, Actor__FaultRule *rule) {
    rule->for_ms = 1;
    register_rule(me, rule);
}

static void end_listed(actor_t *me, const char *fifo) {
    int64_t left_ms;
    Actor__FaultRule *rule = read_rule(me, fifo, &left_ms);
    if (rule) unlist(me, rule);
    end_fault(fifo);
}

static err_t start_end_script(actor_t *me, stream_t *s, why_t *why) {
    CLEANUP(close_fdp) int null = open("/dev/null", O_WRONLY | O_CLOEXEC);
    return spawn_script(me, s, s->path, null, why);
}

// Returns false if the sandbox is gone, and the fault with it.
static bool end_without_helper(actor_t *me, const char *fifo, const Actor__FaultRule *rule) {
    text_t sandbox = {.arena = actor_arena(me)};
    why_t why;
    if (fs_read(file_of(me, fifo, SANDBOX_FILE), RULE_MAX_BYTES, &sandbox, NULL)) return false;
    char *id;
    const uint32_t pid = (uint32_t)strtoul(text_str(&sandbox), &id, 10);
    if (*id != ' ') return false;
    stream_t s = {.sandbox_id = id + 1,
                  .path = arena_strdup(actor_arena(me), fifo),
                  .rest.arena = actor_arena(me)};
    CLEANUP(close_fdp)
    int inside = s.in = open_own_namespace(me, &s, pid, namespace_of(rule->type));
    if (inside < 0) return false;
    fault_script_print_end(&s.rest, rule->name, rule->type);
    if (stream_work_in_network(me, &s, pid, start_end_script, &why))
        log_warn(actor_address(me), "%s: end the fault %s: %s", rule->target, rule->name, why.text);
    else
        spawn_wait(s.child);
    return true;
}

// The helper holds the FIFO open, and removes it when it has ended the fault.
static void check_fault(actor_t *me, const char *path) {
    int64_t left_ms;
    CLEANUP(close_fdp) int fifo = open(path, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
    const int code = fifo < 0 ? errno : 0;
    Actor__FaultRule *rule = read_rule(me, path, &left_ms);
    check_later(me);
    if (!rule || (code != ENXIO && code != ENOENT && left_ms > -OVERDUE_MS)) return;
    unlist(me, rule);
    if (code != ENOENT && end_without_helper(me, path, rule)) return end_fault(path);
    (void)unlink(path);
    (void)unlink(file_of(me, path, SANDBOX_FILE));
    (void)unlink(file_of(me, path, RULE_FILE));
}

void kubelet_end_pod_faults(actor_t *me) {
    each_fault(me, check_fault);
    each_fault(me, end_listed);
}

// ---- the module ---------------------------------------------------------------------------------

static void on_timer(actor_t *me, uint64_t id) { each_fault(me, check_fault); }

static void start(actor_t *me) {
    if (((const kubelet_t *)actor_state(me))->args.simulated) return;
    each_fault(me, register_again);
    each_fault(me, check_fault);
}

const module_t kubelet_pod_faults_module = {.start = start, .on_timer = on_timer};
