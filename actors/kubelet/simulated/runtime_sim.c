// runtime_sim - runtime/NODE of a simulated node: sandboxes and containers that exist only here,
// with the latencies and faults of the args. Takes the same messages as runtime_cri.
//
// What it holds dies with its process, as a machine's containers die with the machine.
#include "actors/kubelet/kubelet.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pressure.h"
#include "actors/kubelet/pod/plan/sim_script.h"
#include "actors/kubelet/simulated/sim_contents.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/base/version.h"
#include "runtime/format/ip.h"

enum {
    TAG_TELL = 1,
    TAG_LATER = 1ull << 32,
    CRASH_MAX_MS = 5000,
    ADDRESSES = 250,
    IMAGE_BYTES = 4 << 20,
    USE_CPU_MILLI = 10, // what a running container uses
    USE_MEMORY_BYTES = 16 << 20,
    EXIT_NOT_STARTED = 128,
    EXIT_KILLED = 137,
    EXIT_TERMINATED = 143,
    ENDLESS = -1,
};

typedef struct {
    char *id, *name, *ns, *uid;
    uint32_t attempt, address; // the last part of its IP
    bool ready;
    int64_t created_ms;
} sandbox_t;

typedef struct {
    const sandbox_t *sandbox; // goes last
    char *id, *name, *image, *hash, *size, *log;
    int64_t stop_ms; // SIM_UNSET: as the args say
    sim_failure_t failure;
    const char *reason; // of its end; NULL: the usual one
    uint32_t attempt;
    Cri__ContainerState state;
    int64_t created_ms, started_ms, finished_ms;
    int exit_code;
    int64_t ends_after_ms; // by itself, with `own_exit_code`; ENDLESS: never
    int own_exit_code;
    bool is_exact; // an annotation has set `ends_after_ms`
} container_t;

typedef enum {
    LATER_SANDBOX,
    LATER_CREATE,
    LATER_START,
    LATER_STOP,
    LATER_KILL,
    LATER_STOP_SANDBOX,
    LATER_PULL,
    LATER_FAILED_PULL,
    LATER_EXEC,
    LATER_CRASH,
    LATER_END,
    LATER_EXITED
} later_kind_t;
typedef struct {
    later_kind_t kind;
    caller_t *caller; // NULL: nobody waits (a crash)
    char *id;
    bool fails;
} later_t;

typedef struct {
    const kubelet_args_t *args;
    char *kubelet;
    char *range;
    map_t sandboxes, containers; // by their id, owned
    imap_t later;                // later_t by number, owned
    uint64_t next;
    uint32_t address_next;
    uint64_t session;
} sim_runtime_t;

static void tell(actor_t *me, const ProtobufCMessage *body) {
    const sim_runtime_t *self = actor_state(me);
    actor_ask(me, self->kubelet, body, RUNTIME_HEARD_TIMEOUT_MS, TAG_TELL);
}

static void tell_state(actor_t *me) {
    sim_runtime_t *self = actor_state(me);
    Node__RuntimeState state = {.base.descriptor = &node__runtime_state__descriptor,
                                .ready = true,
                                .network_ready = self->range != NULL,
                                .name = "sim",
                                .version = TROUPE_VERSION,
                                .message = self->range ? "" : "no pod range yet",
                                .session = self->session};
    tell(me, &state.base);
}

static void on_heard(actor_t *me, const message_t *msg, const void *body) {}
static void on_unheard(actor_t *me, const message_t *msg, const void *body) {
    actor_timer(me, TAG_TELL, RUNTIME_TELL_AGAIN_MS);
}

static char *new_id(actor_t *me, const char *what) {
    sim_runtime_t *self = actor_state(me);
    return str_printf("%s-%s-%llx-%llu", what, actor_name(me),
                      (unsigned long long)actor_incarnation(me), (unsigned long long)++self->next);
}

static void sandbox_free(sandbox_t *s) {
    free(s->id);
    free(s->name);
    free(s->ns);
    free(s->uid);
    free(s);
}

static void container_free(container_t *c) {
    free(c->id);
    free(c->name);
    free(c->image);
    free(c->hash);
    free(c->size);
    free(c->log);
    free(c);
}

// ---- later ------------------------------------------------------------------------------------
static void do_exactly(actor_t *me, const message_t *msg, later_kind_t kind, const char *id,
                       int64_t delay_ms) {
    sim_runtime_t *self = actor_state(me);
    later_t *l = NEW(later_t);
    *l = (later_t){.kind = kind,
                   .caller = msg ? actor_keep_caller(me, msg) : NULL,
                   .id = str_dup(id)};
    rng_t *rng = actor_rng(me);
    l->fails = msg && self->args->sim_fault > 0 && rng_chance(rng, self->args->sim_fault);
    imap_put(&self->later, ++self->next, l);
    actor_timer(me, TAG_LATER + self->next, delay_ms);
}

// A fifth around the given time, so that a thousand nodes do not step in time.
static void do_later(actor_t *me, const message_t *msg, later_kind_t kind, const char *id,
                     int64_t delay_ms) {
    int64_t jitter = delay_ms / 5;
    if (jitter > 0) delay_ms += rng_between(actor_rng(me), -jitter, jitter);
    do_exactly(me, msg, kind, id, delay_ms);
}

static void tell_end(actor_t *me, const char *id, int exit_code) {
    Node__ContainerChange change = {.base.descriptor = &node__container_change__descriptor,
                                    .what = NODE__CONTAINER_CHANGE__WHAT__EXITED,
                                    .id = id,
                                    .exit_code = exit_code};
    tell(me, &change.base);
    change.what = NODE__CONTAINER_CHANGE__WHAT__DELETED;
    tell(me, &change.base);
}

static void note_run(actor_t *me, const container_t *c, bool runs) {
    const kubelet_args_t *args = ((const sim_runtime_t *)actor_state(me))->args;
    if (args->sim_runs)
        args->sim_runs(args->sim_runs_arg, actor_name(me), c->sandbox->name, c->sandbox->uid, runs);
}

static void end_container(actor_t *me, container_t *c, int exit_code) {
    const sim_runtime_t *self = actor_state(me);
    if (c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING || c->finished_ms) return;
    c->finished_ms = actor_wall_ms(me);
    c->exit_code = exit_code;
    note_run(me, c, false);
    tell_end(me, c->id, exit_code);
    // As containerd does: told first, then written down.
    if (self->args->sim_exit_ms)
        do_later(me, NULL, LATER_EXITED, c->id, self->args->sim_exit_ms);
    else
        c->state = CRI__CONTAINER_STATE__CONTAINER_EXITED;
}

static void end_containers_of(actor_t *me, const char *sandbox) {
    sim_runtime_t *self = actor_state(me);
    size_t at = 0;
    const char *id;
    void *value;
    while (map_next(&self->containers, &at, &id, &value))
        if (streq(((container_t *)value)->sandbox->id, sandbox))
            end_container(me, value, EXIT_KILLED);
}

static void reply_empty(actor_t *me, caller_t **caller, const ProtobufCMessageDescriptor *type) {
    ProtobufCMessage *reply = msg_new(actor_arena(me), type);
    caller_reply(me, caller, reply);
}

// As containerd does it when the command cannot be run.
static void fail_start(actor_t *me, container_t *c, caller_t **caller) {
    c->state = CRI__CONTAINER_STATE__CONTAINER_EXITED;
    c->finished_ms = actor_wall_ms(me);
    c->exit_code = EXIT_NOT_STARTED;
    c->reason = "StartError";
    caller_fail(me, caller, ERR_INTERNAL, SIM_FAILED_ON_PURPOSE);
}

static void happen(actor_t *me, later_t *l) {
    sim_runtime_t *self = actor_state(me);
    container_t *c = map_get(&self->containers, l->id);
    sandbox_t *s = map_get(&self->sandboxes, l->id);
    switch (l->kind) {
    case LATER_SANDBOX: {
        if (s) s->ready = true;
        Cri__RunPodSandboxResponse reply = {.base.descriptor =
                                                &cri__run_pod_sandbox_response__descriptor,
                                            .pod_sandbox_id = l->id};
        caller_reply(me, &l->caller, &reply.base);
        break;
    }
    case LATER_CREATE: {
        Cri__CreateContainerResponse reply = {.base.descriptor =
                                                  &cri__create_container_response__descriptor,
                                              .container_id = l->id};
        caller_reply(me, &l->caller, &reply.base);
        break;
    }
    case LATER_START:
        if (!c) {
            caller_fail(me, &l->caller, ERR_NOT_FOUND, "no such container");
            break;
        }
        if (c->state != CRI__CONTAINER_STATE__CONTAINER_CREATED) { // as containerd does
            caller_fail(me, &l->caller, ERR_INTERNAL, "the container has been started before");
            break;
        }
        if (c->failure == SIM_FAILURE_START) {
            fail_start(me, c, &l->caller);
            break;
        }
        c->state = CRI__CONTAINER_STATE__CONTAINER_RUNNING;
        c->started_ms = actor_wall_ms(me);
        note_run(me, c, true);
        reply_empty(me, &l->caller, &cri__start_container_response__descriptor);
        if (self->args->sim_crash > 0 && rng_chance(actor_rng(me), self->args->sim_crash))
            do_later(me, NULL, LATER_CRASH, l->id, rng_between(actor_rng(me), 1, CRASH_MAX_MS));
        if (c->ends_after_ms != ENDLESS)
            (c->is_exact ? do_exactly : do_later)(me, NULL, LATER_END, l->id, c->ends_after_ms);
        break;
    case LATER_STOP:
    case LATER_KILL:
        if (c) end_container(me, c, l->kind == LATER_KILL ? EXIT_KILLED : EXIT_TERMINATED);
        reply_empty(me, &l->caller, &cri__stop_container_response__descriptor);
        break;
    case LATER_STOP_SANDBOX:
        if (s) s->ready = false;
        end_containers_of(me, l->id);
        reply_empty(me, &l->caller, &cri__stop_pod_sandbox_response__descriptor);
        break;
    case LATER_PULL: {
        Cri__PullImageResponse reply = {.base.descriptor = &cri__pull_image_response__descriptor,
                                        .image_ref = l->id};
        caller_reply(me, &l->caller, &reply.base);
        break;
    }
    case LATER_FAILED_PULL: caller_fail(me, &l->caller, ERR_INTERNAL, SIM_FAILED_ON_PURPOSE); break;
    case LATER_EXEC: reply_empty(me, &l->caller, &cri__exec_sync_response__descriptor); break;
    case LATER_CRASH:
        if (c) end_container(me, c, 1);
        break;
    case LATER_END:
        if (c && !c->finished_ms && c->failure == SIM_FAILURE_MEMORY) c->reason = "OOMKilled";
        if (c) end_container(me, c, c->own_exit_code);
        break;
    case LATER_EXITED:
        if (c) c->state = CRI__CONTAINER_STATE__CONTAINER_EXITED;
        break;
    }
}

static void on_timer(actor_t *me, uint64_t tag) {
    sim_runtime_t *self = actor_state(me);
    if (tag == TAG_TELL) {
        self->session++;
        tell_state(me);
        return;
    }
    later_t *l = imap_remove(&self->later, tag - TAG_LATER);
    if (!l) return;
    if (l->fails)
        caller_fail(me, &l->caller, ERR_INTERNAL, "simulated fault");
    else
        happen(me, l);
    free(l->id);
    free(l);
}

// ---- sandboxes --------------------------------------------------------------------------------
static const char *address_of(const sim_runtime_t *self, arena_t *arena, const sandbox_t *s) {
    cidr_t range;
    ip_t first = cidr_parse_v4(self->range, &range) ? range.ip : ip_parse("10.244.0.0");
    return ip_print(arena, ip_add(first, s->address));
}

static bool is_address_taken(const sim_runtime_t *self, uint32_t address) {
    size_t at = 0;
    void *value;
    while (map_next(&self->sandboxes, &at, NULL, &value))
        if (((const sandbox_t *)value)->address == address) return true;
    return false;
}

// Addresses are shared only when a node has more pods than a range of 24 bits holds.
static uint32_t next_address(sim_runtime_t *self) {
    uint32_t address;
    do address = 2 + self->address_next++ % ADDRESSES;
    while (map_len(&self->sandboxes) < ADDRESSES && is_address_taken(self, address));
    return address;
}

static void on_run_sandbox(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    const Cri__PodSandboxConfig *config = ((const Cri__RunPodSandboxRequest *)body)->config;
    if (!config || !config->metadata) {
        actor_fail(me, msg, ERR_INVALID, "no sandbox metadata");
        return;
    }
    sandbox_t *s = NEW(sandbox_t);
    *s = (sandbox_t){.id = new_id(me, "s"),
                     .name = str_dup(config->metadata->name),
                     .ns = str_dup(config->metadata->namespace_),
                     .uid = str_dup(config->metadata->uid),
                     .attempt = config->metadata->attempt,
                     .created_ms = actor_wall_ms(me),
                     .address = next_address(self)};
    map_put(&self->sandboxes, s->id, s);
    do_later(me, msg, LATER_SANDBOX, s->id, self->args->sim_sandbox_ms);
}

static void on_stop_sandbox(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    do_later(me, msg, LATER_STOP_SANDBOX,
             ((const Cri__StopPodSandboxRequest *)body)->pod_sandbox_id, self->args->sim_stop_ms);
}

static void on_remove_sandbox(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    const char *id = ((const Cri__RemovePodSandboxRequest *)body)->pod_sandbox_id;
    sandbox_t *s = map_get(&self->sandboxes, id);
    size_t at = 0;
    const char *key;
    void *value;
    while (s && map_next(&self->containers, &at, &key, &value)) {
        if (((container_t *)value)->sandbox != s) continue;
        map_remove(&self->containers, key);
        container_free(value);
    }
    if (s) {
        map_remove(&self->sandboxes, id);
        sandbox_free(s);
    }
    actor_reply(me, msg, msg_new(actor_arena(me), &cri__remove_pod_sandbox_response__descriptor));
}

static Cri__PodSandboxMetadata *sandbox_metadata(arena_t *arena, const sandbox_t *s) {
    Cri__PodSandboxMetadata *m =
        MSG_NEW(arena, Cri__PodSandboxMetadata, cri__pod_sandbox_metadata__descriptor);
    m->name = s->name;
    m->namespace_ = s->ns;
    m->uid = s->uid;
    m->attempt = s->attempt;
    return m;
}

static void on_sandbox_status(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const sandbox_t *s =
        map_get(&self->sandboxes, ((const Cri__PodSandboxStatusRequest *)body)->pod_sandbox_id);
    if (!s) {
        actor_fail(me, msg, ERR_NOT_FOUND, "no such sandbox");
        return;
    }
    Cri__PodSandboxStatusResponse *reply =
        MSG_NEW(arena, Cri__PodSandboxStatusResponse, cri__pod_sandbox_status_response__descriptor);
    reply->status = MSG_NEW(arena, Cri__PodSandboxStatus, cri__pod_sandbox_status__descriptor);
    reply->status->id = s->id;
    reply->status->metadata = sandbox_metadata(arena, s);
    reply->status->state =
        s->ready ? CRI__POD_SANDBOX_STATE__SANDBOX_READY : CRI__POD_SANDBOX_STATE__SANDBOX_NOTREADY;
    reply->status->created_at = s->created_ms * 1000000;
    reply->status->network =
        MSG_NEW(arena, Cri__PodSandboxNetworkStatus, cri__pod_sandbox_network_status__descriptor);
    if (s->ready) reply->status->network->ip = address_of(self, arena, s);
    actor_reply(me, msg, &reply->base);
}

static void on_list_sandboxes(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Cri__PodSandboxFilter *filter = ((const Cri__ListPodSandboxRequest *)body)->filter;
    const char *uid = filter && filter->n_label_selector ? filter->label_selector[0]->value : NULL;
    Cri__ListPodSandboxResponse *reply =
        MSG_NEW(arena, Cri__ListPodSandboxResponse, cri__list_pod_sandbox_response__descriptor);
    reply->items = ARENA_ARRAY(arena, Cri__PodSandbox *, map_len(&self->sandboxes) + 1);
    size_t at = 0;
    const char *id;
    void *value;
    while (map_next(&self->sandboxes, &at, &id, &value)) {
        const sandbox_t *s = value;
        if (uid && !streq(uid, s->uid)) continue;
        Cri__PodSandbox *one = MSG_NEW(arena, Cri__PodSandbox, cri__pod_sandbox__descriptor);
        one->id = s->id;
        one->metadata = sandbox_metadata(arena, s);
        one->state = s->ready ? CRI__POD_SANDBOX_STATE__SANDBOX_READY
                              : CRI__POD_SANDBOX_STATE__SANDBOX_NOTREADY;
        reply->items[reply->n_items++] = one;
    }
    actor_reply(me, msg, &reply->base);
}

// ---- containers -------------------------------------------------------------------------------
static const char *note_of(const Cri__ContainerConfig *config, const char *key) {
    for (size_t i = 0; i < config->n_annotations; i++)
        if (streq(config->annotations[i]->key, key)) return config->annotations[i]->value;
    return "";
}

// What a container does is made up, too: it runs for ever, but for three commands.
static void set_end(container_t *c, const Cri__ContainerConfig *config) {
    const char *command = config->n_command ? config->command[0] : "";
    const char *seconds = config->n_command > 1 ? config->command[1]
                          : config->n_args      ? config->args[0]
                                                : "";
    c->ends_after_ms = ENDLESS;
    char *end;
    int64_t length_s = strtoll(seconds, &end, 10);
    if (streq(command, "sleep") && *seconds && !*end) c->ends_after_ms = length_s * 1000;
    if (streq(command, "true") || streq(command, "false")) c->ends_after_ms = 0;
    c->own_exit_code = streq(command, "false");
}

static void follow_script(container_t *c, const Cri__ContainerConfig *config, int64_t task_ms) {
    sim_script_t script = sim_script_parse(note_of(config, SIM_NOTE_SCRIPT));
    const char *log = note_of(config, SIM_NOTE_LOG);
    c->log = *log ? str_dup(log) : NULL;
    c->stop_ms = script.stop_ms;
    c->failure = script.failure;
    if (script.is_task && task_ms && c->ends_after_ms == ENDLESS) c->ends_after_ms = task_ms;
    if (script.exit_ms == SIM_UNSET) return;
    c->ends_after_ms = script.exit_ms == SIM_NEVER ? ENDLESS : script.exit_ms;
    c->own_exit_code = (int)script.exit_code;
    c->is_exact = true;
}

static void on_create(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    const Cri__CreateContainerRequest *request = body;
    const sandbox_t *s = map_get(&self->sandboxes, request->pod_sandbox_id);
    if (!s || !request->config || !request->config->metadata) {
        actor_fail(me, msg, ERR_NOT_FOUND, "no such sandbox");
        return;
    }
    container_t *c = NEW(container_t);
    *c =
        (container_t){.id = new_id(me, "c"),
                      .sandbox = s,
                      .name = str_dup(request->config->metadata->name),
                      .image = str_dup(request->config->image ? request->config->image->image : ""),
                      .hash = str_dup(note_of(request->config, ANNOTATION_HASH)),
                      .size = str_dup(note_of(request->config, ANNOTATION_SIZE)),
                      .attempt = request->config->metadata->attempt,
                      .state = CRI__CONTAINER_STATE__CONTAINER_CREATED,
                      .created_ms = actor_wall_ms(me)};
    set_end(c, request->config);
    follow_script(c, request->config, self->args->sim_task_ms);
    map_put(&self->containers, c->id, c);
    do_later(me, msg, LATER_CREATE, c->id, self->args->sim_create_ms);
}

static void on_start(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    do_later(me, msg, LATER_START, ((const Cri__StartContainerRequest *)body)->container_id,
             self->args->sim_start_ms);
}

static void on_stop(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    const Cri__StopContainerRequest *request = body;
    const container_t *c = map_get(&self->containers, request->container_id);
    int64_t grace_ms = request->timeout * 1000;
    if (!c || c->stop_ms == SIM_UNSET || c->finished_ms)
        do_later(me, msg, LATER_STOP, request->container_id,
                 request->timeout > 0 ? self->args->sim_stop_ms : 1);
    else if (c->stop_ms < grace_ms)
        do_exactly(me, msg, LATER_STOP, c->id, c->stop_ms);
    else
        do_exactly(me, msg, LATER_KILL, c->id, grace_ms);
}

static void on_remove(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    container_t *c =
        map_remove(&self->containers, ((const Cri__RemoveContainerRequest *)body)->container_id);
    if (c) container_free(c);
    actor_reply(me, msg, msg_new(actor_arena(me), &cri__remove_container_response__descriptor));
}

static Cri__ContainerMetadata *container_metadata(arena_t *arena, const container_t *c) {
    Cri__ContainerMetadata *m =
        MSG_NEW(arena, Cri__ContainerMetadata, cri__container_metadata__descriptor);
    m->name = c->name;
    m->attempt = c->attempt;
    return m;
}

static void add_note(Cri__ContainerStatus *s, arena_t *arena, const char *key, const char *value) {
    Cri__ContainerStatus__AnnotationsEntry *note =
        MSG_NEW(arena, Cri__ContainerStatus__AnnotationsEntry,
                cri__container_status__annotations_entry__descriptor);
    note->key = key;
    note->value = value;
    s->annotations[s->n_annotations++] = note;
}

// Any size is taken, as nothing runs.
static void on_update(actor_t *me, const message_t *msg, const void *body) {
    const sim_runtime_t *self = actor_state(me);
    const Cri__UpdateContainerResourcesRequest *request = body;
    if (map_get(&self->containers, request->container_id))
        actor_reply(me, msg,
                    msg_new(actor_arena(me),
                            &cri__update_container_resources_response__descriptor));
    else
        actor_fail(me, msg, ERR_NOT_FOUND, "no such container");
}

static void on_container_status(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const container_t *c =
        map_get(&self->containers, ((const Cri__ContainerStatusRequest *)body)->container_id);
    if (!c) {
        actor_fail(me, msg, ERR_NOT_FOUND, "no such container");
        return;
    }
    Cri__ContainerStatusResponse *reply =
        MSG_NEW(arena, Cri__ContainerStatusResponse, cri__container_status_response__descriptor);
    Cri__ContainerStatus *s =
        MSG_NEW(arena, Cri__ContainerStatus, cri__container_status__descriptor);
    reply->status = s;
    s->id = c->id;
    s->metadata = container_metadata(arena, c);
    s->state = c->state;
    s->created_at = c->created_ms * 1000000;
    s->started_at = c->started_ms * 1000000;
    s->finished_at = c->finished_ms * 1000000;
    s->exit_code = c->exit_code;
    s->reason = or_empty(c->reason);
    s->image = MSG_NEW(arena, Cri__ImageSpec, cri__image_spec__descriptor);
    s->image->image = c->image;
    s->image_ref = c->image;
    s->annotations = ARENA_ARRAY(arena, Cri__ContainerStatus__AnnotationsEntry *, 3);
    if (c->log) add_note(s, arena, SIM_NOTE_LOG, c->log);
    add_note(s, arena, ANNOTATION_HASH, c->hash);
    add_note(s, arena, ANNOTATION_SIZE, c->size);
    actor_reply(me, msg, &reply->base);
}

static void on_list_containers(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Cri__ContainerFilter *filter = ((const Cri__ListContainersRequest *)body)->filter;
    const char *uid = NULL;
    for (size_t i = 0; filter && i < filter->n_label_selector; i++)
        if (streq(filter->label_selector[i]->key, LABEL_POD_UID))
            uid = filter->label_selector[i]->value;
    Cri__ListContainersResponse *reply =
        MSG_NEW(arena, Cri__ListContainersResponse, cri__list_containers_response__descriptor);
    reply->containers = ARENA_ARRAY(arena, Cri__Container *, map_len(&self->containers) + 1);
    size_t at = 0;
    const char *id;
    void *value;
    while (map_next(&self->containers, &at, &id, &value)) {
        const container_t *c = value;
        if (uid && !streq(uid, c->sandbox->uid)) continue;
        Cri__Container *one = MSG_NEW(arena, Cri__Container, cri__container__descriptor);
        one->id = c->id;
        one->pod_sandbox_id = c->sandbox->id;
        one->metadata = container_metadata(arena, c);
        one->state = c->state;
        one->labels = ARENA_ARRAY(arena, Cri__Container__LabelsEntry *, 1);
        one->labels[0] =
            MSG_NEW(arena, Cri__Container__LabelsEntry, cri__container__labels_entry__descriptor);
        one->labels[0]->key = LABEL_POD_UID;
        one->labels[0]->value = c->sandbox->uid;
        one->n_labels = 1;
        reply->containers[reply->n_containers++] = one;
    }
    actor_reply(me, msg, &reply->base);
}

// Each running container uses the same.
static Cri__ContainerStats *stats_of(arena_t *arena, const container_t *c, int64_t now_ms) {
    Cri__ContainerStats *s = MSG_NEW(arena, Cri__ContainerStats, cri__container_stats__descriptor);
    s->attributes = MSG_NEW(arena, Cri__ContainerAttributes, cri__container_attributes__descriptor);
    s->attributes->id = c->id;
    s->attributes->metadata = container_metadata(arena, c);
    static const char *const keys[] = {LABEL_POD_NAMESPACE, LABEL_POD_NAME, LABEL_POD_UID};
    const char *const values[] = {c->sandbox->ns, c->sandbox->name, c->sandbox->uid};
    s->attributes->labels =
        ARENA_ARRAY(arena, Cri__ContainerAttributes__LabelsEntry *, LENGTH_OF(keys));
    for (size_t i = 0; i < LENGTH_OF(keys); i++) {
        Cri__ContainerAttributes__LabelsEntry *label = s->attributes->labels[i] =
            MSG_NEW(arena, Cri__ContainerAttributes__LabelsEntry,
                    cri__container_attributes__labels_entry__descriptor);
        label->key = keys[i];
        label->value = values[i];
    }
    s->attributes->n_labels = LENGTH_OF(keys);
    s->cpu = MSG_NEW(arena, Cri__CpuUsage, cri__cpu_usage__descriptor);
    s->cpu->timestamp = now_ms * 1000 * 1000;
    s->cpu->usage_core_nano_seconds =
        MSG_NEW(arena, Cri__UInt64Value, cri__uint64_value__descriptor);
    s->cpu->usage_core_nano_seconds->value =
        (uint64_t)(now_ms - c->started_ms) * 1000 * USE_CPU_MILLI;
    s->memory = MSG_NEW(arena, Cri__MemoryUsage, cri__memory_usage__descriptor);
    s->memory->working_set_bytes = MSG_NEW(arena, Cri__UInt64Value, cri__uint64_value__descriptor);
    s->memory->working_set_bytes->value = USE_MEMORY_BYTES;
    return s;
}

static void on_list_stats(actor_t *me, const message_t *msg, const void *body) {
    const sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    Cri__ListContainerStatsResponse *reply =
        MSG_NEW(arena, Cri__ListContainerStatsResponse,
                cri__list_container_stats_response__descriptor);
    reply->stats = ARENA_ARRAY(arena, Cri__ContainerStats *, map_len(&self->containers) + 1);
    size_t at = 0;
    void *value;
    while (map_next(&self->containers, &at, NULL, &value))
        if (((container_t *)value)->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING)
            reply->stats[reply->n_stats++] = stats_of(arena, value, actor_wall_ms(me));
    actor_reply(me, msg, &reply->base);
}

// Returns what the running containers of a pod use; with NULL, those of all pods.
static int64_t memory_of(const sim_runtime_t *self, const char *uid) {
    int64_t bytes = 0;
    size_t at = 0;
    void *value;
    while (map_next(&self->containers, &at, NULL, &value)) {
        const container_t *c = value;
        if (c->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING &&
            (!uid || streq(uid, c->sandbox->uid)))
            bytes += USE_MEMORY_BYTES;
    }
    return bytes;
}

// Memory is the only resource that simulated containers use.
static void on_supply(actor_t *me, const message_t *msg, const void *body) {
    const sim_runtime_t *self = actor_state(me);
    static_assert(SIGNAL_MEMORY == 0, "the reply has only the first signal");
    Node__HostAmount memory = {.base.descriptor = &node__host_amount__descriptor,
                               .available = self->args->memory_bytes - memory_of(self, NULL),
                               .capacity = self->args->memory_bytes};
    Node__HostSupplyReply reply = {.base.descriptor = &node__host_supply_reply__descriptor,
                                   .n_supplies = 1,
                                   .supplies = (Node__HostAmount *[]){&memory}};
    actor_reply(me, msg, &reply.base);
}

// Cgroups of running containers, and the memory of pods.
static void on_count(actor_t *me, const message_t *msg, const void *body) {
    const sim_runtime_t *self = actor_state(me);
    arena_t *arena = actor_arena(me);
    const Node__HostCount *wanted = body;
    Node__HostCountReply *reply =
        MSG_NEW(arena, Node__HostCountReply, node__host_count_reply__descriptor);
    reply->cgroups = ARENA_ARRAY(arena, Node__CgroupCounts *, wanted->n_cgroups + 1);
    for (size_t i = 0; i < wanted->n_cgroups; i++) {
        const char *name = strrchr(wanted->cgroups[i]->path, '/') + 1;
        const container_t *c = map_get(&self->containers, name);
        Node__CgroupCounts *one = reply->cgroups[reply->n_cgroups++] =
            MSG_NEW(arena, Node__CgroupCounts, node__cgroup_counts__descriptor);
        one->is_found = c && c->state == CRI__CONTAINER_STATE__CONTAINER_RUNNING;
        if (has_prefix(name, "pod")) one->memory_usage = memory_of(self, name + strlen("pod"));
        if (!one->is_found) continue;
        one->cpu_ns = (actor_wall_ms(me) - c->started_ms) * 1000 * USE_CPU_MILLI;
        one->memory_usage = USE_MEMORY_BYTES;
    }
    actor_reply(me, msg, &reply->base);
}

// ---- images, host, the rest -------------------------------------------------------------------
// An image comes with a script only if its pull is to be slow or to fail. Returns "" for others.
static const char *script_of(const Cri__ImageSpec *image) {
    return image && image->n_annotations ? image->annotations[0]->value : "";
}

static void on_pull(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    const Cri__PullImageRequest *request = body;
    const char *image = request->image ? request->image->image : "";
    sim_script_t script = sim_script_parse(script_of(request->image));
    later_kind_t kind = script.failure == SIM_FAILURE_PULL ? LATER_FAILED_PULL : LATER_PULL;
    if (script.pull_ms == SIM_UNSET)
        do_later(me, msg, kind, image, self->args->sim_pull_ms);
    else
        do_exactly(me, msg, kind, image, script.pull_ms);
}

static void on_image_status(actor_t *me, const message_t *msg, const void *body) {
    arena_t *arena = actor_arena(me);
    const Cri__ImageStatusRequest *request = body;
    Cri__ImageStatusResponse *reply =
        MSG_NEW(arena, Cri__ImageStatusResponse, cri__image_status_response__descriptor);
    reply->image = MSG_NEW(arena, Cri__Image, cri__image__descriptor);
    reply->image->id = request->image && !*script_of(request->image) ? request->image->image : "";
    reply->image->size = IMAGE_BYTES;
    actor_reply(me, msg, &reply->base);
}

// Every command succeeds. "leave-child SECONDS" is answered that late, whatever its timeout is.
static void on_exec(actor_t *me, const message_t *msg, const void *body) {
    const Cri__ExecSyncRequest *request = body;
    if (request->n_cmd == 2 && streq(request->cmd[0], "leave-child")) {
        int64_t seconds = (uint16_t)strtol(request->cmd[1], NULL, 10);
        do_later(me, msg, LATER_EXEC, request->container_id, seconds * 1000);
        return;
    }
    actor_reply(me, msg, msg_new(actor_arena(me), &cri__exec_sync_response__descriptor));
}
static void on_host_prepare(actor_t *me, const message_t *msg, const void *body) {
    actor_reply(me, msg, msg_new(actor_arena(me), &node__host_prepare_reply__descriptor));
}
static void on_host_remove(actor_t *me, const message_t *msg, const void *body) {
    actor_reply(me, msg, msg_new(actor_arena(me), &node__host_remove_reply__descriptor));
}
static void on_host_read(actor_t *me, const message_t *msg, const void *body) {
    actor_reply(me, msg, msg_new(actor_arena(me), &node__host_read_reply__descriptor));
}
static void on_probe(actor_t *me, const message_t *msg, const void *body) {
    Node__ProbeReply reply = {.base.descriptor = &node__probe_reply__descriptor, .ok = true};
    actor_reply(me, msg, &reply.base);
}

static void on_set_pod_range(actor_t *me, const message_t *msg, const void *body) {
    sim_runtime_t *self = actor_state(me);
    actor_reply(me, msg, msg_new(actor_arena(me), &node__heard__descriptor));
    free(self->range);
    self->range = str_dup(((const Node__SetPodRange *)body)->pod_range);
    tell_state(me);
}

// ---- for the simulator ------------------------------------------------------------------------
static runtime_sim_item_t item_of(const sim_runtime_t *self, arena_t *arena, const sandbox_t *s) {
    return (runtime_sim_item_t){
        .pod = s->name, .uid = s->uid, .address = s->ready ? address_of(self, arena, s) : ""};
}

runtime_sim_item_t *runtime_sim_read(actor_t *runtime, arena_t *arena, size_t *ret_len) {
    const sim_runtime_t *self = actor_state(runtime);
    size_t len = 0, room = map_len(&self->sandboxes) + map_len(&self->containers) + 1;
    runtime_sim_item_t *items = ARENA_ARRAY(arena, runtime_sim_item_t, room);
    void *value;
    for (size_t at = 0; map_next(&self->sandboxes, &at, NULL, &value);)
        items[len++] = item_of(self, arena, value);
    for (size_t at = 0; map_next(&self->containers, &at, NULL, &value);) {
        const container_t *c = value;
        if (c->state != CRI__CONTAINER_STATE__CONTAINER_RUNNING) continue;
        items[len] = item_of(self, arena, c->sandbox);
        items[len].id = c->id;
        items[len++].image = c->image;
    }
    *ret_len = len;
    return items;
}

// ---- life -------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    sim_runtime_t *self = actor_state(me);
    self->args = args;
    self->sandboxes.borrows_keys = self->containers.borrows_keys = true;
    self->kubelet = str_printf("kubelet/%s", actor_name(me));
    self->session = 1;
    tell_state(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    sim_runtime_t *self = actor_state(me);
    size_t at = 0;
    const char *id;
    void *value;
    uint64_t number;
    while (map_next(&self->sandboxes, &at, &id, &value)) sandbox_free(value);
    at = 0;
    while (map_next(&self->containers, &at, &id, &value)) container_free(value);
    at = 0;
    while (imap_next(&self->later, &at, &number, &value)) {
        later_t *l = value;
        if (l->caller) caller_drop(&l->caller);
        free(l->id);
        free(l);
    }
    map_done(&self->sandboxes);
    map_done(&self->containers);
    imap_done(&self->later);
    free(self->kubelet);
    free(self->range);
}

#define ROW(request, handler) \
    { &cri__##request##_request__descriptor, handler, "kubelet pod test", false }
static const handler_t handlers[] = {
    ROW(run_pod_sandbox, on_run_sandbox),
    ROW(stop_pod_sandbox, on_stop_sandbox),
    ROW(remove_pod_sandbox, on_remove_sandbox),
    ROW(pod_sandbox_status, on_sandbox_status),
    ROW(list_pod_sandbox, on_list_sandboxes),
    ROW(create_container, on_create),
    ROW(start_container, on_start),
    ROW(stop_container, on_stop),
    ROW(remove_container, on_remove),
    ROW(container_status, on_container_status),
    ROW(update_container_resources, on_update),
    ROW(list_containers, on_list_containers),
    ROW(list_container_stats, on_list_stats),
    ROW(pull_image, on_pull),
    ROW(image_status, on_image_status),
    ROW(exec_sync, on_exec),
    {&node__host_prepare__descriptor, on_host_prepare, "kubelet pod test", false},
    {&node__host_remove__descriptor, on_host_remove, "kubelet pod test", false},
    {&node__host_read__descriptor, on_host_read, "kubelet pod test", false},
    {&node__host_count__descriptor, on_count, "kubelet pod test", false},
    {&node__host_supply__descriptor, on_supply, "kubelet test", false},
    {&node__probe__descriptor, on_probe, "kubelet pod test", false},
    {&node__set_pod_range__descriptor, on_set_pod_range, "kubelet test", false},
    {&node__heard__descriptor, on_heard, NULL, false},
    {&actor__failure__descriptor, on_unheard, NULL, false},
    {0},
};

const actor_def_t runtime_sim_actor = {
    .role = "runtime",
    .state_size = sizeof(sim_runtime_t),
    .start = start,
    .handlers = handlers,
    .on_timer = on_timer,
    .stop = stop,
};
