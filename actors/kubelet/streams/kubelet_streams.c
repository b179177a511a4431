// The kubelet's streams to the API server: a container's log, commands run in it, its own input and
// output, connections into its pod.
//
//     opening ask ─► which pod, which container? ─► ListContainers ─► the newest one (or the one
//     before)
//         log:  its file, read as credit allows; follow: inotify, until the container ends
//         exec, attach, port-forward: kubelet_{exec,attach,forward}.c
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pod_status.h"
#include "actors/kubelet/simulated/sim_log.h"
#include "actors/kubelet/streams/kubelet_stream.h"
#include "runtime/api/kinds/podspec/podspec.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/number.h"
#include "runtime/io/beneath.h"
#include <fcntl.h>
#include <sys/epoll.h>
#include <sys/inotify.h>
#include <sys/mman.h>
#include <unistd.h>

enum {
    STREAMS_MAX = 256,
    ORPHANS_MAX = 64, // commands that go on without their clients, beside those
    FOLLOW_POLL_MS = 1000,
    INPUT_WINDOW = 8,             // messages, each of at most 1 MiB
    INPUT_HELD_BYTES = 128 << 10, // the client waits while the container has not read so much
    INPUT_MAX_BYTES = 24 << 20,   // the buffers of all streams together
};

typedef struct {
    VEC(stream_t *) streams;
    uint64_t stream_next;
} kubelet_streams_t;

// ---- streams ----------------------------------------------------------------------------------
static bool is_simulated(actor_t *me) {
    return ((const kubelet_t *)actor_state(me))->args.simulated;
}

uint64_t stream_tag(const stream_t *s, stream_step_t step) {
    return module_tag(MODULE_STREAMS, s->number * 16 + step);
}

static stream_t *by_handle(actor_t *me, uint64_t handle) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    for (size_t i = 0; i < k->streams.len; i++)
        if (k->streams.at[i]->handle == handle) return k->streams.at[i];
    return NULL;
}

static stream_t *by_id(actor_t *me, uint64_t id) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    for (size_t i = 0; i < k->streams.len; i++)
        if (k->streams.at[i]->number == id / 16) return k->streams.at[i];
    return NULL;
}

static void stream_free(actor_t *me, stream_t *s) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    for (size_t i = 0; i < k->streams.len; i++) {
        if (k->streams.at[i] != s) continue;
        vec_remove(&k->streams, i);
        break;
    }
    for (int step = 0; step < STEP_MAX; step++)
        actor_timer_cancel(me, stream_tag(s, (stream_step_t)step));
    if (s->inotify >= 0) {
        actor_unwatch_fd(me, s->inotify);
        close(s->inotify);
    }
    if (s->file >= 0) close(s->file);
    if (s->kind) s->kind->done(me, s);
    text_done(&s->rest);
    free(s->container);
    free(s->waiting);
    free(s->id);
    free(s->path);
    free(s);
}

void stream_end(actor_t *me, stream_t *s, err_t err, const char *why) {
    if (!s->is_gone) actor_stream_end(me, s->handle, err, why);
    stream_free(me, s);
}

// The pod and the container that a request means; NULL: answered with what is wrong.
static const record_t *find_pod(actor_t *me, const message_t *msg, const char *ns, const char *name,
                                const char *container, const char **ret_container) {
    kubelet_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const record_t *record = informer_get(self->pods, ns, name);
    if (!record) {
        actor_fail(me, msg, ERR_NOT_FOUND, arena_printf(arena, "pods \"%s\" not found", name));
        return NULL;
    }
    const Core__PodSpec *spec = RECORD_AS(Core__Pod, record)->spec;
    text_t names = {.arena = arena};
    for (size_t i = 0; i < spec->n_containers; i++) {
        if (is_empty(container) && spec->n_containers == 1) container = spec->containers[i]->name;
        if (streq(or_empty(container), or_empty(spec->containers[i]->name)))
            *ret_container = container;
        text_addf(&names, "%s%s", names.len ? " " : "", or_empty(spec->containers[i]->name));
    }
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        if (streq(or_empty(container), or_empty(spec->initcontainers[i]->name)))
            *ret_container = container;
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        if (streq(or_empty(container),
                  or_empty(ephemeral_as_container(spec->ephemeralcontainers[i])->name)))
            *ret_container = container;
    if (*ret_container) return record;
    actor_fail(
        me, msg, ERR_BAD_REQUEST,
        is_empty(container)
            ? arena_printf(arena,
                           "a container name must be specified for pod %s, choose one of: [%s]",
                           name, text_str(&names))
            : arena_printf(arena, "container %s is not valid for pod %s", container, name));
    return NULL;
}

// The uid of a mirror comes from a user, so the pod's names must match, too.
static void ask_containers(actor_t *me, const stream_t *s, const record_t *pod, const char *uid) {
    const char *const labels[][2] = {{LABEL_CONTAINER_NAME, s->container},
                                     {LABEL_POD_NAME, pod->name},
                                     {LABEL_POD_NAMESPACE, pod->namespace_},
                                     {LABEL_POD_UID, uid}};
    Cri__ContainerFilter__LabelSelectorEntry *entries[LENGTH_OF(labels)];
    for (size_t i = 0; i < LENGTH_OF(labels); i++) {
        entries[i] = MSG_NEW(actor_arena(me), Cri__ContainerFilter__LabelSelectorEntry,
                             cri__container_filter__label_selector_entry__descriptor);
        entries[i]->key = labels[i][0];
        entries[i]->value = labels[i][1];
    }
    Cri__ContainerFilter filter = {.base.descriptor = &cri__container_filter__descriptor,
                                   .n_label_selector = LENGTH_OF(labels),
                                   .label_selector = entries};
    Cri__ListContainersRequest request = {.base.descriptor =
                                              &cri__list_containers_request__descriptor,
                                          .filter = &filter};
    kubelet_ask_runtime(me, &request.base, stream_tag(s, STEP_LIST));
}

static size_t count_orphans(const kubelet_streams_t *k) {
    size_t count = 0;
    for (size_t i = 0; i < k->streams.len; i++)
        count += k->streams.at[i]->is_gone && !k->streams.at[i]->must_end;
    return count;
}

stream_t *stream_add(actor_t *me, const message_t *msg, uint32_t push_window) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    if (k->streams.len - count_orphans(k) >= STREAMS_MAX) {
        actor_fail(me, msg, ERR_OVERLOADED, "too many streams on this node");
        return NULL;
    }
    stream_t *s = NEW(stream_t);
    *s = (stream_t){.number = ++k->stream_next,
                    .handle = actor_stream_accept(me, msg, push_window),
                    .file = -1,
                    .inotify = -1,
                    .in = -1,
                    .out = -1,
                    .err = -1,
                    .link = {.fd = -1}};
    vec_push(&k->streams, s);
    return s;
}

stream_t *stream_open(actor_t *me, const message_t *msg, const char *ns, const char *pod,
                      const char *container, uint32_t push_window) {
    kubelet_t *self = actor_state(me);
    const char *found = NULL;
    const record_t *record = find_pod(me, msg, ns, pod, container, &found);
    if (!record) return NULL;
    // Of a static pod the record is its mirror: its containers bear the uid of the file.
    const char *mirrored =
        kubelet_is_mirror(record) ? object_annotation(record->object, KUBELET_MIRROR) : NULL;
    const char *uid = mirrored ? mirrored : record->uid;
    stream_t *s = stream_add(me, msg, push_window);
    if (!s) return NULL;
    s->container = str_dup(found);
    s->waiting = str_dup(pod_waiting_text(RECORD_AS(Core__Pod, record), found, actor_arena(me)));
    const char *dir =
        pod_log_dir(&self->args, record->namespace_, record->name, uid, actor_arena(me));
    s->path = str_printf("%s/%s", dir, found);
    ask_containers(me, s, record, uid);
    return s;
}

// ---- logs -------------------------------------------------------------------------------------
void kubelet_on_logs(actor_t *me, const message_t *msg, const void *body) {
    const Api__PodLogs *wanted = body;
    stream_t *s = stream_open(me, msg, wanted->namespace_, wanted->pod, wanted->container, 0);
    if (!s) return;
    s->follow = wanted->follow;
    s->previous = wanted->previous;
    s->tail = wanted->has_tail ? wanted->tail_lines : -1;
    s->limit = wanted->limit_bytes > 0 ? wanted->limit_bytes : INT64_MAX;
    s->offset = wanted->offset;
    s->filter.options.timestamps = wanted->timestamps;
    if (wanted->since_wall_ms > 0)
        s->filter.options.since_ms = wanted->since_wall_ms;
    else if (wanted->since_seconds > 0)
        s->filter.options.since_ms = actor_wall_ms(me) - number_duration_ms(wanted->since_seconds);
}

static int watch_log(const stream_t *s) {
    return inotify_add_watch(s->inotify, beneath_path(s->file).text, IN_MODIFY | IN_MOVE_SELF);
}

// The writer opens the new file a moment after the old one moved. True: it is open.
static bool follow_moved(actor_t *me, stream_t *s) {
    int file = logs_open(s->path, O_RDONLY);
    if (file < 0) {
        actor_timer(me, stream_tag(s, STEP_POLL), FOLLOW_POLL_MS);
        return false;
    }
    close(s->file);
    s->file = file;
    s->moved = false;
    s->offset = 0;
    text_reset(&s->rest);
    (void)watch_log(s);
    return true;
}

// Reads and sends as long as there is credit and something to read. May end the stream.
static void pump_log(actor_t *me, stream_t *s) {
    char buf[LOG_READ_BYTES];
    while (actor_stream_credit(me, s->handle) > 0) {
        ssize_t got = pread(s->file, buf, sizeof buf, s->offset + (int64_t)s->rest.len);
        if (got <= 0 && s->moved && follow_moved(me, s)) continue;
        if (got <= 0) {
            if (s->follow && !s->ended) return;
            stream_end(me, s, ERR_OK, NULL);
            return;
        }
        text_addn(&s->rest, buf, (size_t)got);
        text_t out = {.arena = actor_arena(me)};
        size_t used = logs_filter(&s->filter, s->rest.at, s->rest.len, &out);
        if (!used && s->rest.len > LOG_LINE_BYTES_MAX)
            used = s->rest.len; // no line is that long: not a log
        memmove(s->rest.at, s->rest.at + used, s->rest.len - used + 1);
        s->rest.len -= used;
        s->offset += (int64_t)used;
        if ((int64_t)out.len > s->limit) out.len = (size_t)s->limit;
        if (out.len) {
            Api__LogChunk chunk = {.base.descriptor = &api__log_chunk__descriptor,
                                   .data = {out.len, (uint8_t *)out.at},
                                   .offset = s->offset};
            (void)actor_stream_send(me, s->handle, &chunk.base);
            s->limit -= (int64_t)out.len;
        }
        if (s->limit <= 0) {
            stream_end(me, s, ERR_OK, NULL);
            return;
        }
        // Lines that are left out use no credit, so the rest of the file waits for the next round.
        if (!out.len) return actor_timer(me, stream_tag(s, STEP_POLL), 0);
    }
}

// A client that follows a quiet log gets its HTTP headers with the first chunk.
static void begin_log(actor_t *me, stream_t *s) {
    const Api__LogChunk start = {.base.descriptor = &api__log_chunk__descriptor, .is_start = true};
    if (s->offset == 0 && s->tail >= 0) s->offset = logs_tail_offset(s->file, s->tail);
    if (s->follow) (void)actor_stream_send(me, s->handle, &start.base);
    pump_log(me, s);
}

static void open_log(actor_t *me, stream_t *s) {
    s->file = logs_open(s->path, O_RDONLY);
    if (s->file < 0) {
        // A container that is created but has not run yet has no file.
        stream_end(me, s, s->ended ? ERR_OK : ERR_NOT_FOUND,
                   s->ended ? NULL : "the log is not there");
        return;
    }
    if (s->follow) {
        s->inotify = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);
        if (s->inotify >= 0 && watch_log(s) >= 0)
            actor_watch_fd(me, s->inotify, EPOLLIN);
        else
            actor_timer(me, stream_tag(s, STEP_POLL),
                        FOLLOW_POLL_MS); // no watches left on this machine
    }
    begin_log(me, s);
}

// A simulated container has no file: its log is written from its status, into memory.
static void add_to_simulated_log(stream_t *s, const text_t *lines) {
    (void)!write(s->file, text_str(lines), lines->len);
}

static void open_simulated_log(actor_t *me, stream_t *s, const Cri__ContainerStatus *status) {
    text_t lines = {.arena = actor_arena(me)};
    s->file = memfd_create("log", MFD_CLOEXEC);
    if (s->file < 0 || !status) {
        stream_end(me, s, ERR_IO, "the log cannot be opened");
        return;
    }
    sim_log_print(&lines, status);
    add_to_simulated_log(s, &lines);
    s->ended |= status->finished_at != 0;
    begin_log(me, s);
}

// `c` is NULL if the container has been removed, as in a restart of all containers.
static void log_found(actor_t *me, stream_t *s, const Cri__Container *c, uint32_t attempt) {
    s->id = c ? str_dup(c->id) : NULL;
    s->ended = !c || c->state == CRI__CONTAINER_STATE__CONTAINER_EXITED;
    if (c && is_simulated(me)) {
        Cri__ContainerStatusRequest request = CRI__CONTAINER_STATUS_REQUEST__INIT;
        request.container_id = s->id;
        kubelet_ask_runtime(me, &request.base, stream_tag(s, STEP_SPEC));
        return;
    }
    char *dir = s->path;
    s->path = str_printf("%s/%u.log", dir, attempt);
    free(dir);
    open_log(me, s);
}

// ---- with input -------------------------------------------------------------------------------
static bool answer_by_model(actor_t *me, const message_t *msg, const Api__PodExec *wanted) {
    const kubelet_args_t *args = &((const kubelet_t *)actor_state(me))->args;
    if (!args->sim_command || !wanted->n_command) return false;
    const uint64_t stream = actor_stream_accept(me, msg, 0);
    Api__ExecOutput end = API__EXEC_OUTPUT__INIT;
    end.channel = API__EXEC_OUTPUT__CHANNEL__EXIT;
    end.exit_code =
        args->sim_command(args->sim_runs_arg, wanted->pod, wanted->command[wanted->n_command - 1]);
    (void)actor_stream_send(me, stream, &end.base);
    actor_stream_end(me, stream, ERR_OK, NULL);
    return true;
}

void kubelet_on_exec(actor_t *me, const message_t *msg, const void *body) {
    const Api__PodExec *wanted = body;
    if (!is_empty(wanted->node)) {
        kubelet_open_page(me, msg);
        return;
    }
    const bool has_no_work = !wanted->port && !wanted->attach && !wanted->n_command;
    if (wanted->port > UINT16_MAX || (has_no_work && !wanted->fault)) {
        actor_fail(me, msg, ERR_BAD_REQUEST,
                   wanted->port ? "a port is at most 65535"
                                : "you must specify at least one command for the container");
        return;
    }
    if (is_simulated(me) && answer_by_model(me, msg, wanted)) return;
    if (is_simulated(me)) {
        actor_fail(me, msg, ERR_BAD_REQUEST,
                   arena_printf(actor_arena(me),
                                "node %s is simulated: pod %s has no processes and no network",
                                actor_name(me), or_empty(wanted->pod)));
        return;
    }
    stream_t *s =
        stream_open(me, msg, wanted->namespace_, wanted->pod, wanted->container, INPUT_WINDOW);
    if (!s) return;
    if (has_no_work) return stream_begin_fault(s, msg);
    s->kind = wanted->port ? &stream_forward : wanted->attach ? &stream_attach : &stream_exec;
    s->port = (uint16_t)wanted->port;
    s->tty = wanted->tty;
    s->wants_in = wanted->stdin;
    s->columns = wanted->columns;
    s->rows = wanted->rows;
    s->argv_json = exec_argv(wanted);
}

static size_t input_bytes(const stream_t *s) { return s->kind ? s->rest.cap + s->link.out.cap : 0; }

static void on_client_gone(actor_t *me, uint64_t handle);

// Returns the stream to end if all buffers together are too large, else NULL: the one with the
// largest buffers. Streams whose client has gone come first.
static stream_t *stream_to_end(const kubelet_streams_t *k) {
    stream_t *worst = NULL;
    size_t sum = 0;
    for (size_t i = 0; i < k->streams.len; i++) {
        stream_t *s = k->streams.at[i];
        if (!input_bytes(s)) continue;
        sum += input_bytes(s);
        if (!worst ||
            (s->is_gone == worst->is_gone ? input_bytes(s) > input_bytes(worst) : s->is_gone))
            worst = s;
    }
    return sum > INPUT_MAX_BYTES ? worst : NULL;
}

static void limit_all_input(actor_t *me) {
    for (stream_t *s; (s = stream_to_end(module_state(me, MODULE_STREAMS)));) {
        text_done(&s->rest);
        text_done(&s->link.out);
        s->must_end = true; // it must not take a part of its input for the whole
        if (!s->is_gone)
            actor_stream_end(
                me, s->handle, ERR_OVERLOADED,
                "too much input waits on this node for containers that do not read it");
        on_client_gone(me, s->handle);
    }
}

void kubelet_on_exec_input(actor_t *me, const message_t *msg, const void *body) {
    const Api__ExecInput *input = body;
    stream_t *s = by_handle(me, msg->stream);
    if (!s || !s->kind) return;
    s->resized = input->columns > 0;
    if (s->resized) {
        s->columns = input->columns;
        s->rows = input->rows;
    }
    text_addn(&s->rest, input->data.data, input->data.len);
    s->in_ended |= input->end;
    stream_limit_input(me, s);
    s->kind->input(me, s);
    limit_all_input(me);
}

void stream_limit_input(actor_t *me, stream_t *s) {
    size_t waiting = s->rest.len + s->link.out.len;
    if (!s->is_gone) actor_push_hold(me, s->handle, waiting > INPUT_HELD_BYTES);
    if (waiting || input_bytes(s) <= INPUT_HELD_BYTES) return;
    text_done(&s->rest);
    text_done(&s->link.out);
}

void stream_ask(actor_t *me, stream_t *s, stream_step_t step, const ProtobufCMessage *request,
                int64_t timeout_ms) {
    kubelet_t *self = actor_state(me);
    actor_ask(me, self->runtime_address, request, timeout_ms, stream_tag(s, step));
}

void stream_say(actor_t *me, stream_t *s, Api__ExecOutput__Channel channel, const void *data,
                size_t len, int exit_code, const char *message) {
    Api__ExecOutput out = {.base.descriptor = &api__exec_output__descriptor,
                           .channel = channel,
                           .data = {len, (uint8_t *)data},
                           .exit_code = exit_code,
                           .message = message};
    if (!s->is_gone) (void)actor_stream_send(me, s->handle, &out.base);
}

// ---- answers ----------------------------------------------------------------------------------
static void listed(actor_t *me, stream_t *s, const Cri__ListContainersResponse *list) {
    const Cri__Container *newest = NULL, *before = NULL;
    for (size_t i = 0; i < list->n_containers; i++) {
        const Cri__Container *c = list->containers[i];
        if (!c->metadata || !streq(c->metadata->name, s->container)) continue;
        if (!newest || c->metadata->attempt > newest->metadata->attempt) {
            before = newest;
            newest = c;
        } else if (!before || c->metadata->attempt > before->metadata->attempt) {
            before = c;
        }
    }
    arena_t *arena = actor_arena(me);
    const Cri__Container *found = s->previous ? before : newest;
    if (s->kind)
        s->kind->found(me, s, newest);
    else if (found && found->state != CRI__CONTAINER_STATE__CONTAINER_CREATED)
        log_found(me, s, found, found->metadata->attempt);
    else if (s->previous && !before && newest && newest->metadata->attempt)
        log_found(me, s, NULL, newest->metadata->attempt - 1);
    else if (s->previous)
        stream_end(me, s, ERR_BAD_REQUEST,
                   arena_printf(arena, "previous terminated container \"%s\" not found",
                                s->container));
    else
        stream_end(me, s, ERR_BAD_REQUEST, s->waiting);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    stream_t *s = by_id(me, tag_id(msg->tag));
    if (!s) return; // it has ended meanwhile
    stream_step_t step = (stream_step_t)(tag_id(msg->tag) % 16);
    if (step == STEP_LIST)
        listed(me, s, body);
    else if (!s->kind)
        open_simulated_log(me, s, ((const Cri__ContainerStatusResponse *)body)->status);
    else
        s->kind->heard(me, s, step, body);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    stream_t *s = by_id(me, tag_id(msg->tag));
    if (!s) return;
    stream_step_t step = (stream_step_t)(tag_id(msg->tag) % 16);
    const char *why = api_failure(actor_arena(me), failure->body).why;
    if (step == STEP_LIST || !s->kind)
        stream_end(me, s, failure->err, why);
    else
        s->kind->failed(me, s, step, failure->err, why);
}

static void on_timer(actor_t *me, uint64_t id) {
    stream_t *s = by_id(me, id);
    if (!s) return;
    if (!s->kind) { // a log: STEP_POLL
        if (s->inotify < 0) actor_timer(me, stream_tag(s, STEP_POLL), FOLLOW_POLL_MS);
        pump_log(me, s);
    } else if (s->kind->timer) {
        s->kind->timer(me, s, (stream_step_t)(id % 16));
    }
}

// The log grew, or moved aside: then the rest of the old file comes before the new one.
static void log_changed(actor_t *me, stream_t *s) {
    char buf[4096] __attribute__((aligned(__alignof__(struct inotify_event))));
    bool moved = false;
    ssize_t got;
    while ((got = read(s->inotify, buf, sizeof buf)) > 0) {
        for (ssize_t at = 0; at < got;) {
            const struct inotify_event *event =
                (const struct inotify_event *)(const void *)(buf + at);
            moved |= event->mask & IN_MOVE_SELF;
            at += (ssize_t)(sizeof *event + event->len);
        }
    }
    s->moved |= moved;
    pump_log(me, s);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    for (size_t i = 0; i < k->streams.len; i++) {
        stream_t *s = k->streams.at[i];
        if (fd == s->inotify) {
            log_changed(me, s);
            return;
        }
        if (s->kind && (fd == s->in || fd == s->out || fd == s->err || fd == s->link.fd)) {
            s->kind->fd(me, s, fd, events);
            return;
        }
    }
}

static void on_client_credit(actor_t *me, uint64_t handle) {
    stream_t *s = by_handle(me, handle);
    if (!s) return;
    if (s->kind)
        s->kind->credit(me, s);
    else if (s->file >= 0)
        pump_log(me, s);
}

static void on_client_gone(actor_t *me, uint64_t handle) {
    stream_t *s = by_handle(me, handle);
    if (!s) return;
    s->must_end |= count_orphans(module_state(me, MODULE_STREAMS)) >= ORPHANS_MAX;
    s->is_gone = true;
    if (s->kind && s->kind->gone)
        s->kind->gone(me, s);
    else
        stream_free(me, s);
}

// A container ended: who follows its log, or has joined it, gets the rest, then the end.
void kubelet_stream_container_ended(actor_t *me, const Node__ContainerChange *deleted) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    for (size_t i = k->streams.len; i-- > 0;) {
        stream_t *s = k->streams.at[i];
        if (!s->id || !streq(s->id, deleted->id)) continue;
        if (s->kind) {
            if (s->kind->deleted) s->kind->deleted(me, s, deleted);
            continue;
        }
        if (is_simulated(me) && !s->ended && s->file >= 0) {
            text_t line = {.arena = actor_arena(me)};
            sim_log_print_exit(&line, actor_wall_ms(me), deleted->exit_code);
            add_to_simulated_log(s, &line);
        }
        s->ended = true;
        if (s->file >= 0) pump_log(me, s);
    }
}

static void stop(actor_t *me) {
    kubelet_streams_t *k = module_state(me, MODULE_STREAMS);
    while (k->streams.len) {
        k->streams.at[k->streams.len - 1]->is_gone = true;
        stream_free(me, k->streams.at[k->streams.len - 1]);
    }
    vec_done(&k->streams);
}

const module_t kubelet_streams_module = {.state_size = sizeof(kubelet_streams_t),
                                         .stop = stop,
                                         .on_timer = on_timer,
                                         .on_other_reply = on_reply,
                                         .on_failure = on_failure,
                                         .on_client_credit = on_client_credit,
                                         .on_client_gone = on_client_gone,
                                         .on_fd = on_fd};
