#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/cluster/cluster.h"
#include "actors/apiserver/cluster/drains.h"
#include "actors/apiserver/feed/definitions.h"
#include "actors/apiserver/operator/lasting.h"
#include "actors/apiserver/operator/rounds.h"
#include "actors/apiserver/operator/traces.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/base/version.h"
#include "troupe/chaos.pb-c.h"
#include "troupe/usage.pb-c.h"
#include "troupe/webhook.pb-c.h"

// ---- configuration ------------------------------------------------------------------------------
const apiserver_args_t apiserver_args_default = {
    .service_range = "10.96.0.0/16",
    .node_port_range = "30000-32767",
    .default_toleration_seconds = 300,
    .event_ttl_ms = 60 * 60 * 1000,
    .bookmark_interval_ms = 15 * 1000,
    .history_revisions = 1000,
    .jobs_max = 10 * 1000,
    .watchers_max = 50 * 1000,
};

#define FIELD(key, type, member, min, max, help) \
    { key, type, offsetof(apiserver_args_t, member), min, max, help }
const config_field_t apiserver_config[] = {
    FIELD("serviceRange", CONFIG_STRING, service_range, 0, 0,
          "cluster IPs of services, an IPv4 range"),
    FIELD("nodePortRange", CONFIG_STRING, node_port_range, 0, 0,
          "node ports of services, FIRST-LAST"),
    FIELD("defaultTolerationSeconds", CONFIG_INT, default_toleration_seconds, 0, INT32_MAX,
          "seconds until pods of a lost node are replaced, unless a pod has its own tolerations"),
    FIELD("eventTTL", CONFIG_DURATION_MS, event_ttl_ms, 1000, INT64_MAX,
          "how long events are kept"),
    FIELD("bookmarkInterval", CONFIG_DURATION_MS, bookmark_interval_ms, 0, INT64_MAX,
          "interval of bookmarks in idle watches; 0: never"),
    FIELD("historyRevisions", CONFIG_INT, history_revisions, 0, 1000000,
          "changes that are read at the start, so that watches can resume"),
    FIELD("requestsMax", CONFIG_INT, jobs_max, 1, 1000000,
          "requests in progress; above it clients must retry"),
    FIELD("watchersMax", CONFIG_INT, watchers_max, 1, 10000000, "open watches"),
    FIELD("pkiDir", CONFIG_STRING, pki_dir, 0, 0,
          "folder of the cluster's CA and of the key for tokens of service accounts; empty: no "
          "tokens"),
    FIELD("encryptionKeys", CONFIG_STRING, encryption_keys, 0, 0,
          "file of the keys that encrypt stored Secrets; empty: they are not encrypted"),
    {NULL},
};

// ---- requests -----------------------------------------------------------------------------------
static void begin(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                  const job_type_t *type, bool wants_revision) {
    job_t *job = job_from_message(me, msg, body, type);
    if (!job) return;
    job->wants_revision = wants_revision;
    job_start(me, job);
}

static void on_get(actor_t *me, const message_t *msg, const void *body) {
    const Api__Get *get = body;
    job_t *job = job_from_message(me, msg, &get->base, &request_job);
    if (!job) return;
    job->need_revision = get->min_revision;
    job->wants_revision = get->min_revision == 0; // told how new it must be, it need not ask
    job_start(me, job);
}
static void on_write(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &request_job, false);
}
// A kubelet asks for the tokens of a pod as soon as the pod is bound: the cache must show that.
static void on_create(actor_t *me, const message_t *msg, const void *body) {
    const Api__Resource *resource = ((const Api__Create *)body)->resource;
    bool is_token = resource && streq(or_empty(resource->subresource), "token");
    begin(me, msg, body, &request_job, is_token);
}
static void on_record(actor_t *me, const message_t *msg, const void *body) {
    record_open(me, msg, body);
}
static void on_list(actor_t *me, const message_t *msg, const void *body) {
    list_open(me, msg, body);
}
static void on_sweep(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &sweep_job, true);
}
static void on_current_revision(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &revision_job, true);
}
static void on_watch(actor_t *me, const message_t *msg, const void *body) {
    watch_open(me, msg, body);
}
static void on_relay(actor_t *me, const message_t *msg, const void *body) {
    relay_open(me, msg, body);
}

static void on_version(actor_t *me, const message_t *msg, const void *body) {
    arena_t *arena = actor_arena(me);
    const server_t *s = actor_state(me);
    const access_t access = {.verb = "get", .path = "/version"};
    identity_t who;
    const Meta__Status *status =
        request_authenticate(arena, &s->rights, msg->from, msg->principal, body, &who);
    if (!status) status = rights_check(arena, &s->rights, &who, &access);
    if (status) {
        actor_fail_status(me, msg, status_err(status), or_empty(status->message),
                          msg_pack(arena, &status->base));
        return;
    }
    Api__VersionReply reply = API__VERSION_REPLY__INIT;
    reply.version = TROUPE_VERSION;
    reply.kubernetes_version = KUBERNETES_VERSION;
    reply.process = actor_name(me);
    actor_reply(me, msg, &reply.base);
}

// The gateway answers paths and unknown resources itself, and asks here whether a user may.
static void on_authorize(actor_t *me, const message_t *msg, const void *body) {
    arena_t *arena = actor_arena(me);
    const server_t *s = actor_state(me);
    const Api__Authorize *ask = body;
    const Api__Resource *resource = ask->resource;
    access_t access = {.verb = ask->verb, .path = resource ? NULL : ask->path};
    if (resource)
        access = (access_t){.verb = ask->verb,
                            .group = resource->group,
                            .plural = resource->plural,
                            .subresource = resource->subresource,
                            .ns = resource->namespace_,
                            .name = resource->name};
    identity_t who;
    const Meta__Status *status =
        request_authenticate(arena, &s->rights, msg->from, msg->principal, body, &who);
    if (!status) status = rights_check(arena, &s->rights, &who, &access);
    Api__Authorized reply = API__AUTHORIZED__INIT;
    if (status)
        actor_fail_status(me, msg, status_err(status), or_empty(status->message),
                          msg_pack(arena, &status->base));
    else
        actor_reply(me, msg, &reply.base);
}

// ---- elections, nodes ---------------------------------------------------------------------------
static void on_elect(actor_t *me, const message_t *msg, const void *body) {
    leaders_on_elect(me, msg, body);
}
static void on_renew(actor_t *me, const message_t *msg, const void *body) {
    leaders_on_renew(me, msg, body);
}
static void on_up(actor_t *me, const message_t *msg, const void *body) { lasting_on_up(me, body); }
static void on_clear_faults(actor_t *me, const message_t *msg, const void *body) {
    lasting_on_clear(me, msg, body);
    if (!has_prefix(msg->from, "apiserver/")) rounds_on_question(me, msg, body);
}
static void on_alive(actor_t *me, const message_t *msg, const void *body) {
    lives_on_alive(me, msg, body);
}
static void on_gossip(actor_t *me, const message_t *msg, const void *body) {
    lives_on_gossip(me, body);
}
static void on_node_ages(actor_t *me, const message_t *msg, const void *body) {
    lives_open(me, msg, body);
}
static void on_await_drain(actor_t *me, const message_t *msg, const void *body) {
    drains_on_await(me, msg, body);
}
static void on_trace_query(actor_t *me, const message_t *msg, const void *body) {
    traces_on_query(me, msg, body);
}
static void on_endpoints_synced(actor_t *me, const message_t *msg, const void *body) {
    drains_on_synced(me, msg, body);
}

// ---- streams, kinds -----------------------------------------------------------------------------
static void on_relay_push(actor_t *me, const message_t *msg, const void *body) {
    relay_on_push(me, msg, body);
}

static void on_list_kinds(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &kinds_job, true);
}

// New kinds: the store has no objects of them yet, so they begin empty.
static void on_new_kinds(actor_t *me, const message_t *msg, const void *body) {
    const server_t *s = actor_state(me);
    const Api__Kinds *told = body;
    const scheme_t *more;
    why_t why;
    err_t err = scheme_with(s->scheme, told->kinds, told->n_kinds, &more, &why);
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    definitions_set_scheme(me, more);
    actor_reply(me, msg, &scheme_message(actor_arena(me), s->scheme, true)->base);
}

// ---- modules ------------------------------------------------------------------------------------
#define MODULE_ROW(id, module) [MODULE_##id] = &(module),
static const module_t no_module; // of messages without a tag
static const module_t *const modules[MODULES_END] = {[MODULE_NONE] = &no_module,
                                                     MODULES(MODULE_ROW)};

// Tags never leave this process, so they are all our own.
static const module_t *module_of(uint64_t tag) {
    assert(tag_module(tag) < MODULES_END);
    return modules[tag_module(tag)];
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)body)->descriptor;
    const module_reply_t *rows = module_of(msg->tag)->replies;
    for (size_t i = 0; i < MODULE_REPLIES_MAX && rows[i].type; i++)
        if (rows[i].type == type) rows[i].handle(me, msg, body);
}

static void on_faults(actor_t *me, const message_t *msg, const void *body) {
    if (msg->in_reply_to)
        on_reply(me, msg, body);
    else
        lasting_on_report(me, msg, body);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    const Actor__Failure *sent = body;
    const module_t *module = module_of(msg->tag);
    err_t err = sent->err > 0 && sent->err < ERR_MAX ? (err_t)sent->err : ERR_INTERNAL;
    module_failure_t failure = {err, or_empty(sent->why), {sent->status.data, sent->status.len}};
    if (module->on_failure) module->on_failure(me, msg, &failure);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    const Actor__StreamEnd *sent = body;
    const module_t *module = module_of(msg->tag);
    err_t err = sent->err >= 0 && sent->err < ERR_MAX ? (err_t)sent->err : ERR_INTERNAL;
    module_failure_t end = {err, or_empty(sent->why), {sent->status.data, sent->status.len}};
    if (module->on_stream_end) module->on_stream_end(me, msg, &end);
}

static void on_stream_credit(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag) { // for pushes into a stream that a module opened
        on_reply(me, msg, body);
        return;
    }
    uint64_t stream = ((const Actor__StreamCredit *)body)->stream;
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->on_client_credit) modules[i]->on_client_credit(me, stream);
}

static void on_stream_gone(actor_t *me, const message_t *msg, const void *body) {
    uint64_t stream = ((const Actor__StreamGone *)body)->stream;
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->on_client_gone) modules[i]->on_client_gone(me, stream);
}

static void on_down(actor_t *me, const message_t *msg, const void *body) {
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->on_down) modules[i]->on_down(me, ((const Actor__Down *)body)->address);
}

static void on_timer(actor_t *me, uint64_t tag) { module_of(tag)->on_timer(me, tag_id(tag)); }

static void settle(actor_t *me) {
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->settle) modules[i]->settle(me);
}

// ---- life ---------------------------------------------------------------------------------------
static err_t start(actor_t *me, const void *args, why_t *why) {
    server_t *s = actor_state(me);
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->state_size) s->module_states[i] = mem_new(modules[i]->state_size);
    s->args = args ? *(const apiserver_args_t *)args : apiserver_args_default;
    s->rights = rights_builtin;
    s->rights.rbac = &s->rbac;
    s->rights.nodes = &s->nodes;
    s->rights.is_loading = true;
    s->rights.authenticate = accounts_authenticate;
    s->rights.authenticate_arg = me;
    s->scheme = scheme_ref(s->args.scheme ? s->args.scheme : &scheme_compiled);
    cache_init(&s->cache, s->scheme);
    err_t err = alloc_ranges_parse(s->args.service_range, s->args.node_port_range, &s->ranges, why);
    if (!err) err = encryption_start(&s->encryption, s->args.encryption_keys, why);
    if (err) return why_wrap(why, err, "apiserver");
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->start) modules[i]->start(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    server_t *s = actor_state(me);
    for (size_t i = 0; i < MODULES_END; i++)
        if (modules[i]->stop) modules[i]->stop(me);
    for (size_t i = 0; i < MODULES_END; i++) free(s->module_states[i]);
    watchers_done(&s->watchers);
    allocs_done(&s->allocs);
    rbac_index_done(&s->rbac);
    node_uses_done(&s->nodes);
    encryption_stop(&s->encryption);
    cache_done(&s->cache);
    scheme_unref(&s->scheme);
}

// ---- what it takes ------------------------------------------------------------------------------
#define ADMINISTRATORS "cli admin chaos test"
static const handler_t handlers[] = {
    {&api__get__descriptor, on_get},
    {&api__list__descriptor, on_list},
    {&api__watch__descriptor, on_watch},
    {&api__create__descriptor, on_create},
    {&api__record__descriptor, on_record},
    {&api__update__descriptor, on_write},
    {&api__patch__descriptor, on_write},
    {&apply__manifest__descriptor, on_write},
    {&api__delete__descriptor, on_write},
    {&api__delete_collection__descriptor, on_sweep},
    {&api__current_revision__descriptor, on_current_revision},
    {&api__version_request__descriptor, on_version},
    {&api__authorize__descriptor, on_authorize},
    {&api__list_kinds__descriptor, on_list_kinds},
    {&api__kinds__descriptor, on_new_kinds, .from = "apiserver test"},
    {&api__pod_logs__descriptor, on_relay},
    {&api__pod_exec__descriptor, on_relay},
    {&api__exec_input__descriptor, on_relay_push},
    {&api__log_chunk__descriptor, on_reply, .from = "kubelet test"},
    {&api__exec_output__descriptor, on_reply, .from = "kubelet test"},
    {&api__elect__descriptor, on_elect, .from = "scheduler controllers chaos test",
     .control = true},
    {&api__renew__descriptor, on_renew, .from = "scheduler controllers chaos apiserver test",
     .control = true},
    {&usage__node_usage__descriptor, on_reply, .from = "kubelet test"},
    {&webhook__answer__descriptor, on_reply, .from = "webhooks test"},
    {&api__node_alive__descriptor, on_alive, .from = "kubelet test", .control = true},
    {&api__node_ages__descriptor, on_gossip, .from = "apiserver", .control = true},
    {&api__watch_node_ages__descriptor, on_node_ages, .from = "controllers test"},
    {&actor__trace_query__descriptor, on_trace_query, .from = "cli admin test"},
    {&actor__trace_hops__descriptor, on_reply, .from = "system test"},
    {&chaos__inject__descriptor, rounds_on_inject, .from = ADMINISTRATORS},
    {&actor__move_actor__descriptor, rounds_on_move, .from = ADMINISTRATORS},
    {&actor__list_faults__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__clear_faults__descriptor, on_clear_faults, .from = ADMINISTRATORS " apiserver"},
    {&actor__list_actors__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__get_metrics__descriptor, rounds_on_question, .from = ADMINISTRATORS " gateway"},
    {&actor__list_dead_letters__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__faults__descriptor, on_faults, .from = "system"},
    {&actor__metrics__descriptor, on_reply, .from = "system"},
    {&actor__dead_letters__descriptor, on_reply, .from = "system"},
    {&api__await_drain__descriptor, on_await_drain, .from = "kubelet pod test"},
    {&api__endpoints_synced__descriptor, on_endpoints_synced, .from = "proxy test"},
    {&store__member_list__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_add__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_promote__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_remove__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_reply__descriptor, on_reply, .from = "store"},
    {&store__range_reply__descriptor, on_reply, .from = "store"},
    {&store__status_reply__descriptor, on_reply, .from = "store"},
    {&store__txn_reply__descriptor, on_reply, .from = "store"},
    {&store__lease_reply__descriptor, on_reply, .from = "store"},
    {&store__watch_events__descriptor, on_reply, .from = "store"},
    {&actor__actor_infos__descriptor, on_reply, .from = "system"},
    {&actor__done__descriptor, on_reply, .from = "system"},
    {&actor__failure__descriptor, on_failure},
    {&actor__stream_end__descriptor, on_stream_end},
    {&actor__stream_credit__descriptor, on_stream_credit},
    {&actor__stream_gone__descriptor, on_stream_gone},
    {&actor__down__descriptor, on_down},
    {&actor__up__descriptor, on_up},
    {NULL},
};

const actor_def_t apiserver_actor = {
    .role = "apiserver",
    .state_size = sizeof(server_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .stop = stop,
    .mailbox_max = 16 * 1024,
    .starts_unready = true,
};
