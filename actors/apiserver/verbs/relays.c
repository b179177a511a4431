// relays - logs, exec, attach, port-forward and steps for nodes: a stream to the client on one
// side, one to the node's kubelet on the other.
//
//     client ◄── chunks ── relay ◄── chunks ── kubelet/NODE
//            ── pushes ──►       ── pushes ──►
//
// Chunks pass as the bytes they came as. What one side has no room for waits here, and the other
// side gets no credit until it has passed: a slow reader slows the container, nothing piles up.
//
// Each user has a share (shares.h) of all relays, and of those to one node.
#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/verbs/proxy_target.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/net/shares.h"
#include "troupe/steps.pb-c.h"
#include "troupe/upgrade.pb-c.h"

enum {
    RELAY_PUSH_WINDOW = 64,
    RELAY_WINDOW_MAX = 8, // towards a kubelet, whose chunks have about 32 KiB
    RELAYS_RESERVE = 256,
    NODE_STREAMS_MAX = 256, // that a kubelet accepts, from all API servers together
    NODE_STREAMS_RESERVE = 64,
    HELD_MAX_BYTES = 16 << 20, // the chunks that wait in all relays
};

typedef struct {
    const ProtobufCMessageDescriptor *type;
    blob_t *body;
} chunk_t;
typedef VEC(chunk_t) chunk_list_t;

typedef struct {
    uint64_t id;
    uint64_t client;  // our stream to the client
    uint64_t kubelet; // our opening ask; 0: not open yet
    uint32_t window;
    char *user; // whose share it counts in
    shares_rank_t rank;
    char *node; // the kubelet's address; NULL: not open yet
    size_t held_bytes;
    chunk_list_t down, up; // to the client; to the kubelet
    bool is_ended;         // the kubelet is done: end when `down` is empty
    err_t err;
    char *why;
    blob_t *status;
} relay_t;

typedef struct {
    imap_t all; // id -> relay_t *
    uint64_t last_id;
    shares_t counts; // relays by user
    map_t by_node;   // address of a kubelet -> shares_t *, owned
    size_t held_bytes;
} relays_t;

static relays_t *relays_of(actor_t *me) { return module_state(me, MODULE_RELAYS); }

// ---- shares -------------------------------------------------------------------------------------
// The aggregator names the user that it works for as its uid.
static void set_user(relay_t *relay, const identity_t *who) {
    bool is_for_user = streq(who->user, "system:aggregator") && *who->uid;
    relay->user = str_dup(is_for_user ? who->uid : who->user);
    for (size_t i = 0; i < who->groups_len && !is_for_user; i++)
        if (shares_rank_of_group(who->groups[i]) > relay->rank)
            relay->rank = shares_rank_of_group(who->groups[i]);
}

static const Meta__Status *too_many(arena_t *arena, const relay_t *relay, const char *where) {
    return status_from_err(arena, ERR_OVERLOADED,
                           arena_printf(arena,
                                        "too many streams of logs, commands and ports%s: user "
                                        "\"%s\" has no share left; close some, or try again later",
                                        where, relay->user));
}

static void count_server(void *arg, const char *address, const char *process) { ++*(size_t *)arg; }

// Each API server gives out an equal part of a kubelet's streams. Administrators and webhooks are
// limited only by the kubelet itself.
static bool take_node_share(actor_t *me, relay_t *relay, const char *kubelet) {
    map_t *by_node = &relays_of(me)->by_node;
    size_t servers = 0;
    actor_each_known(me, "apiserver", count_server, &servers);
    if (!servers) servers = 1;
    shares_t *shares = map_get(by_node, kubelet);
    if (!shares) map_put(by_node, kubelet, shares = NEW(shares_t));
    shares->max = NODE_STREAMS_MAX / servers;
    shares->reserve = NODE_STREAMS_RESERVE / servers;
    if (shares->used && relay->rank != SHARES_ADMIN &&
        !shares_has_room(shares, relay->user, relay->rank, 1))
        return false;
    shares_change(shares, relay->user, 0, 1);
    relay->node = str_dup(kubelet);
    return true;
}

static void give_shares_back(relays_t *relays, const relay_t *relay) {
    relays->held_bytes -= relay->held_bytes;
    shares_change(&relays->counts, relay->user, 1, 0);
    if (!relay->node) return;
    shares_t *shares = map_get(&relays->by_node, relay->node);
    shares_change(shares, relay->user, 1, 0);
    if (shares->used) return;
    shares_done(shares);
    free(map_remove(&relays->by_node, relay->node));
}

// ---- life ---------------------------------------------------------------------------------------
static void chunks_done(chunk_list_t *chunks) {
    for (size_t i = 0; i < chunks->len; i++) blob_unref(&chunks->at[i].body);
    vec_done(chunks);
}

static void relay_destroy(actor_t *me, relay_t **relay) {
    relay_t *one = x_steal(relay);
    give_shares_back(relays_of(me), one);
    free(one->user);
    free(one->node);
    chunks_done(&one->down);
    chunks_done(&one->up);
    free(one->why);
    blob_unref(&one->status);
    free(one);
}

static void relay_remove(actor_t *me, relay_t *relay) {
    imap_remove(&relays_of(me)->all, relay->id);
    relay_destroy(me, &relay);
}

static void start(actor_t *me) {
    relays_of(me)->counts = (shares_t){.max = RELAYS_MAX, .reserve = RELAYS_RESERVE};
}

static void stop(actor_t *me) {
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&relays_of(me)->all, &at, &id, &value)) {
        relay_t *one = value;
        relay_destroy(me, &one);
    }
    imap_done(&relays_of(me)->all);
    shares_done(&relays_of(me)->counts);
    map_done(&relays_of(me)->by_node);
}

static relay_t *relay_of_stream(actor_t *me, uint64_t stream) {
    size_t at = 0;
    uint64_t id;
    void *value;
    while (imap_next(&relays_of(me)->all, &at, &id, &value)) {
        relay_t *one = value;
        if (one->client == stream) return one;
    }
    return NULL;
}

// ---- passing on ---------------------------------------------------------------------------------
static void end_client(actor_t *me, relay_t *relay) {
    actor_stream_end_status(me, relay->client, relay->err, or_empty(relay->why),
                            blob_bytes(relay->status));
    relay_remove(me, relay);
}

static void keep_chunk(actor_t *me, relay_t *relay, chunk_list_t *chunks, chunk_t chunk) {
    relay->held_bytes += chunk.body->len;
    relays_of(me)->held_bytes += chunk.body->len;
    vec_push(chunks, chunk);
}

static void drop_chunk(actor_t *me, relay_t *relay, chunk_t *chunk) {
    relay->held_bytes -= chunk->body->len;
    relays_of(me)->held_bytes -= chunk->body->len;
    blob_unref(&chunk->body);
}

// Ends the open relay that holds most, of the lowest rank that holds any.
static void limit_held(actor_t *me) {
    relays_t *relays = relays_of(me);
    if (relays->held_bytes <= HELD_MAX_BYTES) return;
    relay_t *worst = NULL;
    size_t at = 0;
    void *value;
    while (imap_next(&relays->all, &at, NULL, &value)) {
        relay_t *one = value;
        if (!one->held_bytes || !one->kubelet) continue;
        if (!worst || one->rank < worst->rank ||
            (one->rank == worst->rank && one->held_bytes > worst->held_bytes))
            worst = one;
    }
    if (!worst) return;
    if (!worst->is_ended) actor_cancel(me, worst->kubelet);
    actor_stream_end(me, worst->client, ERR_OVERLOADED, "too much data waits for slow readers");
    actor_count(me, "apiserver_unread_streams_total", 1);
    relay_remove(me, worst);
}

static void pass_down(actor_t *me, relay_t *relay) {
    size_t sent = 0;
    while (sent < relay->down.len &&
           actor_stream_send_blob(me, relay->client, relay->down.at[sent].type,
                                  relay->down.at[sent].body))
        drop_chunk(me, relay, &relay->down.at[sent++]);
    if (sent > 0)
        memmove(relay->down.at, relay->down.at + sent,
                (relay->down.len - sent) * sizeof *relay->down.at);
    relay->down.len -= sent;
    if (relay->kubelet) actor_stream_hold(me, relay->kubelet, relay->down.len > 0);
    if (relay->is_ended && relay->down.len == 0) end_client(me, relay);
}

static void pass_up(actor_t *me, relay_t *relay) {
    size_t sent = 0;
    while (relay->kubelet && sent < relay->up.len) {
        const chunk_t *chunk = &relay->up.at[sent];
        const ProtobufCMessage *body =
            msg_unpack_own(actor_arena(me), chunk->type, blob_bytes(chunk->body));
        assert(body);
        if (!actor_push(me, relay->kubelet, body)) break;
        drop_chunk(me, relay, &relay->up.at[sent++]);
    }
    if (sent > 0)
        memmove(relay->up.at, relay->up.at + sent, (relay->up.len - sent) * sizeof *relay->up.at);
    relay->up.len -= sent;
    actor_push_hold(me, relay->client, relay->up.len > 0);
}

static void on_chunk(actor_t *me, const message_t *msg, const void *body) {
    relay_t *relay = imap_get(&relays_of(me)->all, tag_id(msg->tag));
    if (!relay) return;
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    keep_chunk(me, relay, &relay->down, (chunk_t){type, blob_ref(msg->body)});
    pass_down(me, relay);
    limit_held(me);
}

void relay_on_push(actor_t *me, const message_t *msg, const void *message) {
    const ProtobufCMessage *body = message;
    relay_t *relay = relay_of_stream(me, msg->stream);
    if (!relay || relay->is_ended) return;
    keep_chunk(me, relay, &relay->up, (chunk_t){body->descriptor, blob_ref(msg->body)});
    pass_up(me, relay);
    limit_held(me);
}

static void on_client_credit(actor_t *me, uint64_t stream) {
    relay_t *relay = relay_of_stream(me, stream);
    if (relay) pass_down(me, relay);
}

// The kubelet has room again.
static void on_push_credit(actor_t *me, const message_t *msg, const void *body) {
    relay_t *relay = imap_get(&relays_of(me)->all, tag_id(msg->tag));
    if (relay) pass_up(me, relay);
}

// The kubelet has ended the stream, refused to open it, or is not reachable.
static void on_end(actor_t *me, const message_t *msg, const module_failure_t *end) {
    relay_t *relay = imap_get(&relays_of(me)->all, tag_id(msg->tag));
    if (!relay) return;
    relay->is_ended = true;
    relay->err = end->err;
    relay->why = str_dup(end->why);
    relay->status = blob_from(end->status.at, end->status.len);
    pass_down(me, relay);
}

static void on_client_gone(actor_t *me, uint64_t stream) {
    relay_t *relay = relay_of_stream(me, stream);
    if (!relay) return;
    if (relay->kubelet && !relay->is_ended) actor_cancel(me, relay->kubelet);
    relay_remove(me, relay);
}

// ---- opening ------------------------------------------------------------------------------------
typedef struct {
    const char *ns, *pod, *container, *sub, *verb;
    const char *service; // of a proxy, instead of the pod; "": none
    const char *node;    // the same
} target_t;

// Returns the node of a step, or NULL for another message.
static const char *step_node(const ProtobufCMessage *body) {
    if (body->descriptor == &steps__step__descriptor) return ((const Steps__Step *)body)->node;
    if (body->descriptor != &upgrade__upgrade_step__descriptor) return NULL;
    return or_empty(((const Upgrade__UpgradeStep *)body)->node);
}

static target_t target_of(const ProtobufCMessage *body) {
    if (body->descriptor == &api__pod_logs__descriptor) {
        const Api__PodLogs *logs = (const Api__PodLogs *)body;
        return (target_t){or_empty(logs->namespace_),
                          or_empty(logs->pod),
                          or_empty(logs->container),
                          "log",
                          "get",
                          "",
                          ""};
    }
    if (step_node(body))
        return (target_t){.ns = "",
                          .pod = "",
                          .container = "",
                          .sub = "upgrade",
                          .verb = "create",
                          .service = "",
                          .node = step_node(body)};
    const Api__PodExec *exec = (const Api__PodExec *)body;
    bool is_proxy = !is_empty(exec->proxy_verb);
    return (target_t){or_empty(exec->namespace_),
                      or_empty(exec->pod),
                      or_empty(exec->container),
                      is_proxy                          ? "proxy"
                      : exec->port                      ? "portforward"
                      : exec->attach                    ? "attach"
                      : exec->fault && !exec->n_command ? "loss"
                                                        : "exec",
                      is_proxy ? exec->proxy_verb : "create",
                      or_empty(exec->service),
                      or_empty(exec->node)};
}

// Who are the containers of the pod? In the order Kubernetes names them.
static void container_names(arena_t *arena, const Core__PodSpec *spec, const char ***ret_names,
                            size_t *ret_len) {
    size_t len = 0;
    const char **names =
        ARENA_ARRAY(arena, const char *,
                    spec->n_initcontainers + spec->n_containers + spec->n_ephemeralcontainers);
    for (size_t i = 0; i < spec->n_initcontainers; i++)
        names[len++] = or_empty(spec->initcontainers[i]->name);
    for (size_t i = 0; i < spec->n_containers; i++)
        names[len++] = or_empty(spec->containers[i]->name);
    for (size_t i = 0; i < spec->n_ephemeralcontainers; i++)
        names[len++] = or_empty(spec->ephemeralcontainers[i]->ephemeralcontainercommon
                                    ? spec->ephemeralcontainers[i]->ephemeralcontainercommon->name
                                    : "");
    *ret_names = names;
    *ret_len = len;
}

static const Meta__Status *check_container(arena_t *arena, const Core__Pod *pod,
                                           const target_t *to) {
    const char **names;
    size_t len;
    container_names(arena, pod->spec, &names, &len);
    if (!*to->container &&
        (pod->spec->n_containers == 1 || streq(to->sub, "portforward") || streq(to->sub, "loss") ||
         streq(to->sub, "proxy") || // any of the pod will do
         object_annotation(&pod->base, "kubectl.kubernetes.io/default-container")))
        return NULL;
    if (!*to->container) {
        text_t all = {.arena = arena};
        for (size_t i = 0; i < len; i++) text_addf(&all, "%s%s", i ? " " : "", names[i]);
        return status_bad_request(
            arena, arena_printf(arena,
                                "a container name must be specified for pod %s, choose one "
                                "of: [%s]",
                                to->pod, text_str(&all)));
    }
    for (size_t i = 0; i < len; i++)
        if (streq(names[i], to->container)) return NULL;
    return status_bad_request(arena, arena_printf(arena, "container %s is not valid for pod %s",
                                                  to->container, to->pod));
}

// The body for the kubelet names the container that the client left out.
static const ProtobufCMessage *with_container(arena_t *arena, const Core__Pod *pod,
                                              ProtobufCMessage *body) {
    const char *chosen = object_annotation(&pod->base, "kubectl.kubernetes.io/default-container");
    if (!chosen) chosen = pod->spec->containers[0]->name;
    ProtobufCMessage *copy = arena_dup(arena, body, body->descriptor->sizeof_message);
    if (body->descriptor == &api__pod_logs__descriptor)
        ((Api__PodLogs *)copy)->container = chosen;
    else
        ((Api__PodExec *)copy)->container = chosen;
    return copy;
}

// The kubelet that the connection leads to, and what it is told. NULL: there is one.
static const Meta__Status *find_kubelet(actor_t *me, ProtobufCMessage **body,
                                        const char **ret_kubelet) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    const char *node = target_of(*body).node, *why_not;
    if ((*body)->descriptor == &upgrade__upgrade_step__descriptor && *node &&
        !cache_get(&s->cache, &node_kind, node)) {
        *ret_kubelet = arena_printf(arena, "upgrader/%s", node); // only a witness has one
        if (actor_is_known(me, *ret_kubelet)) return NULL;
    }
    if (*node) {
        if (!cache_get(&s->cache, &node_kind, node))
            return status_not_found(arena, "", "nodes", node);
        why_not = arena_printf(arena, "node %s is not reachable", node);
    } else {
        const Meta__Status *refusal = streq(target_of(*body).sub, "proxy")
                                          ? proxy_target(me, (const Api__PodExec *)*body, body)
                                          : NULL;
        if (refusal) return refusal;
        target_t to = target_of(*body);
        const cached_t *cached =
            cache_get(&s->cache, &pod_kind, arena_printf(arena, "%s/%s", to.ns, to.pod));
        if (!cached) return status_not_found(arena, "", "pods", to.pod);
        const Core__Pod *pod = cached_object(arena, cached);
        refusal = pod->spec ? check_container(arena, pod, &to) : NULL;
        if (refusal) return refusal;
        node = cached->indexed;
        if (is_empty(node)) return status_unbound(arena, to.pod);
        if (!*to.container && pod->spec)
            *body = (ProtobufCMessage *)with_container(arena, pod, *body);
        why_not = arena_printf(arena, "node %s, which runs pod %s, is not reachable", node, to.pod);
    }
    *ret_kubelet = arena_printf(arena, "kubelet/%s", node);
    if (actor_is_known(me, *ret_kubelet)) return NULL;
    return cache_get(&s->cache, &node_kind, node) ? status_from_err(arena, ERR_UNAVAILABLE, why_not)
                                                  : status_not_found(arena, "", "nodes", node);
}

// The identity may hold the user's token, which a node must not get.
static void drop_identity(ProtobufCMessage *body) {
    if (body->descriptor == &api__pod_logs__descriptor)
        ((Api__PodLogs *)body)->as = NULL;
    else if (body->descriptor == &upgrade__upgrade_step__descriptor)
        ((Upgrade__UpgradeStep *)body)->as = NULL;
    else if (body->descriptor == &steps__step__descriptor)
        ((Steps__Step *)body)->as = NULL;
    else
        ((Api__PodExec *)body)->as = NULL;
}

static void run(actor_t *me, job_t *job) {
    relay_t *relay = relay_of_stream(me, job->stream);
    if (!relay) { // its client is gone
        job_end(me, job);
        return;
    }
    ProtobufCMessage *body = job_body(me, job);
    if (!connect_is_admitted(me, job, body)) return;
    const char *kubelet = NULL;
    const Meta__Status *refusal = find_kubelet(me, &body, &kubelet);
    if (!refusal && !take_node_share(me, relay, kubelet))
        refusal = too_many(actor_arena(me), relay, " on this node");
    if (refusal) {
        job_fail_status(me, job, refusal);
        return;
    }
    drop_identity(body);
    relay->kubelet =
        actor_open(me, kubelet, body, relay->window, module_tag(MODULE_RELAYS, relay->id));
    pass_up(me, relay);
    job->stream = 0; // the relay's from here on
    job_end(me, job);
}

// The relay of a job that was refused or timed out has not begun.
static void destroy(actor_t *me, job_t *job) {
    relay_t *relay = job->stream ? relay_of_stream(me, job->stream) : NULL;
    if (relay) relay_remove(me, relay);
}

const job_type_t relay_job = {.run = run, .destroy = destroy};

// Would a stream be opened?
static void check(actor_t *me, job_t *job) {
    ProtobufCMessage *body = job_body(me, job);
    if (!connect_is_admitted(me, job, body)) return;
    const char *kubelet = NULL;
    const Meta__Status *refusal = find_kubelet(me, &body, &kubelet);
    if (refusal) {
        job_fail_status(me, job, refusal);
        return;
    }
    Api__Reply yes = API__REPLY__INIT;
    caller_reply(me, &job->caller, &yes.base);
    job_end(me, job);
}

const job_type_t question_job = {.run = check};

static const Meta__Status *authorize(actor_t *me, const message_t *msg,
                                     const ProtobufCMessage *body, identity_t *ret_who) {
    const server_t *s = actor_state(me);
    arena_t *arena = actor_arena(me);
    target_t to = target_of(body);
    access_t access = {.verb = to.verb,
                       .group = "",
                       .plural = *to.node      ? "nodes"
                                 : *to.service ? "services"
                                               : "pods",
                       .subresource = to.sub,
                       .ns = to.ns,
                       .name = *to.node      ? to.node
                               : *to.service ? to.service
                                             : to.pod};
    const Meta__Status *status =
        request_authenticate(arena, &s->rights, msg->from, msg->principal, body, ret_who);
    // A step runs a program as root, so no role can grant it.
    if (!status && step_node(body) && !identity_is_in(ret_who, GROUP_MASTERS) &&
        !identity_is_role(ret_who, "controllers"))
        return status_from_err(arena, ERR_FORBIDDEN, "only an administrator may send a step");
    return status ? status : rights_check(arena, &s->rights, ret_who, &access);
}

static void refuse(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                   const Meta__Status *status) {
    commands_note(me, msg, body, status);
    actor_fail_status(me, msg, status_err(status), status->message,
                      msg_pack(actor_arena(me), &status->base));
}

static void open_relay(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                       const identity_t *who) {
    relays_t *relays = relays_of(me);
    relay_t wanted = {.window = msg->stream_window};
    if (wanted.window > RELAY_WINDOW_MAX) wanted.window = RELAY_WINDOW_MAX;
    set_user(&wanted, who);
    job_t *job = NULL;
    if (shares_has_room(&relays->counts, wanted.user, wanted.rank, 1))
        job = job_from_message(me, msg, body, &relay_job);
    else
        refuse(me, msg, body, too_many(actor_arena(me), &wanted, ""));
    if (!job) {
        free(wanted.user);
        return;
    }
    job->wants_revision = true;
    job->stream =
        actor_stream_accept(me, msg,
                            body->descriptor == &api__pod_logs__descriptor ? 0 : RELAY_PUSH_WINDOW);
    relay_t *relay = NEW(relay_t);
    *relay = wanted;
    relay->id = ++relays->last_id;
    relay->client = job->stream;
    shares_change(&relays->counts, relay->user, 0, 1);
    imap_put(&relays->all, relay->id, relay);
    job_start(me, job);
}

void relay_open(actor_t *me, const message_t *msg, const void *message) {
    const ProtobufCMessage *body = message;
    identity_t who;
    const Meta__Status *status = authorize(me, msg, body, &who);
    if (status) {
        refuse(me, msg, body, status);
        return;
    }
    if (!msg->stream_window) {
        job_t *question = job_from_message(me, msg, body, &question_job);
        if (!question) return;
        question->wants_revision = true;
        job_start(me, question);
        return;
    }
    open_relay(me, msg, body, &who);
}

const module_t relays_module = {.state_size = sizeof(relays_t),
                                .start = start,
                                .stop = stop,
                                .on_failure = on_end,
                                .on_stream_end = on_end,
                                .on_client_credit = on_client_credit,
                                .on_client_gone = on_client_gone,
                                .replies = {{&api__log_chunk__descriptor, on_chunk},
                                            {&api__exec_output__descriptor, on_chunk},
                                            {&steps__report__descriptor, on_chunk},
                                            {&actor__stream_credit__descriptor, on_push_credit}}};
