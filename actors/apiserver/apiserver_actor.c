#include "actors/apiserver/apiserver_actor.h"
#include "actors/apiserver/admission/admission.h"
#include "actors/apiserver/cluster/cluster.h"
#include "actors/apiserver/cluster/drains.h"
#include "actors/apiserver/cluster/leases.h"
#include "actors/apiserver/feed/definitions.h"
#include "actors/apiserver/operator/lasting.h"
#include "actors/apiserver/operator/rounds.h"
#include "actors/apiserver/operator/traces.h"
#include "actors/apiserver/server/commands.h"
#include "actors/apiserver/server/explain.h"
#include "actors/apiserver/server/kubelet_certificates.h"
#include "actors/apiserver/startup/startup.h"
#include "actors/apiserver/verbs/verbs.h"
#include "runtime/actor/metrics.h"
#include "runtime/actor/timeouts.h"
#include "troupe/pauses.pb-c.h"
#include "runtime/base/version.h"
#include "runtime/linux/thread_pool.h"
#include "troupe/chaos.pb-c.h"
#include "troupe/deleted.pb-c.h"
#include "troupe/steps.pb-c.h"
#include "troupe/upgrade.pb-c.h"
#include "troupe/usage.pb-c.h"
#include "troupe/webhook.pb-c.h"

// ---- configuration ------------------------------------------------------------------------------
const apiserver_args_t apiserver_args_default = {
    .service_range = "10.96.0.0/16",
    .node_port_range = "30000-32767",
    .default_toleration_seconds = TIMEOUT_UNSET,
    .event_ttl_ms = 60 * 60 * 1000,
    .undelete_period_ms = INT64_C(24) * 60 * 60 * 1000,
    .bookmark_interval_ms = 15 * 1000,
    .history_revisions = 1000,
    .jobs_max = 10 * 1000,
    .watchers_max = 50 * 1000,
};

#define FIELD(key, type, member, min, max, help) \
    { key, type, offsetof(apiserver_args_t, member), min, max, help }
const config_field_t apiserver_config[] = {
    FIELD("serviceRange", CONFIG_STRING, service_range, 0, 0,
          "cluster IPs of services; with an IPv6 range the cluster has IPv6 alone"),
    FIELD("nodePortRange", CONFIG_STRING, node_port_range, 0, 0,
          "node ports of services, FIRST-LAST"),
    FIELD("defaultTolerationSeconds", CONFIG_INT, default_toleration_seconds, 0, INT32_MAX,
          "seconds until pods of a lost node are replaced, unless a pod has its own tolerations; "
          "the cluster's timeouts change the default"),
    FIELD("eventTTL", CONFIG_DURATION_MS, event_ttl_ms, 1000, INT64_MAX,
          "how long events are kept"),
    FIELD("undeletePeriod", CONFIG_DURATION_MS, undelete_period_ms, 0, INT32_MAX,
          "how long `troupe undelete` can bring an object back; 0s: nothing is kept"),
    FIELD("bookmarkInterval", CONFIG_DURATION_MS, bookmark_interval_ms, 0, INT64_MAX,
          "interval of bookmarks in idle watches; 0: never"),
    FIELD("historyRevisions", CONFIG_INT, history_revisions, 0, 1000000,
          "changes that are read at the start, so that watches can resume"),
    FIELD("requestsMax", CONFIG_INT, jobs_max, 1, 1000000,
          "requests in progress; above it clients must retry"),
    FIELD("watchersMax", CONFIG_INT, watchers_max, 1, 10000000, "open watches"),
    FIELD("threads", CONFIG_INT, threads, 0, THREAD_POOL_MAX,
          "threads that validate requests; 0: half of the processors, at most 8"),
    FIELD("pkiDir", CONFIG_STRING, pki_dir, 0, 0,
          "folder of the cluster's CA and of the key for tokens of service accounts; empty: no "
          "tokens"),
    FIELD("serviceAccountIssuer", CONFIG_STRING, token_issuer, 0, 0,
          "issuer in new tokens of service accounts; empty: https://kubernetes.default.svc"),
    FIELD("apiAudiences", CONFIG_STRINGS, audiences, 0, 0,
          "audiences of tokens for the API, beside https://kubernetes.default.svc with and without "
          ".cluster.local"),
    FIELD("encryptionKeys", CONFIG_STRING, encryption_keys, 0, 0,
          "file of your own keys for stored Secrets; empty: the cluster's keys"),
    FIELD("disabledAdmissionPlugins", CONFIG_STRINGS, disabled_plugins, 0, 0,
          "for tests: admission plugins that do not run, such as ServiceAccount"),
    FIELD("enabledAdmissionPlugins", CONFIG_STRINGS, enabled_plugins, 0, 0,
          "admission plugins to turn on: OwnerReferencesPermissionEnforcement"),
    FIELD("restartsWhenCutOff", CONFIG_BOOL, restarts_when_cut_off, 0, 0,
          "for tests: after `chaos partition` of its master, clients move to the other masters"),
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
// An eviction must see every budget that was created before it.
static void on_create(actor_t *me, const message_t *msg, const void *body) {
    const Api__Resource *resource = ((const Api__Create *)body)->resource;
    const char *sub = resource ? or_empty(resource->subresource) : "";
    begin(me, msg, body, &request_job, streq(sub, "token") || streq(sub, "eviction"));
}
static void on_sweep(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &sweep_job, true);
}
static void on_deleted(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &deleted_job, false);
}
static void on_current_revision(actor_t *me, const message_t *msg, const void *body) {
    begin(me, msg, body, &revision_job, true);
}

// Fails the request and returns false if its sender lacks the right.
static bool is_allowed(actor_t *me, const message_t *msg, const void *body,
                       const access_t *access) {
    arena_t *arena = actor_arena(me);
    const server_t *s = actor_state(me);
    identity_t who;
    const Meta__Status *status =
        request_authenticate(arena, &s->rights, msg->from, msg->principal, body, &who);
    if (!status) status = rights_check(arena, &s->rights, &who, access);
    commands_note(me, msg, body, status);
    if (status)
        actor_fail_status(me, msg, status_err(status), or_empty(status->message),
                          msg_pack(arena, &status->base));
    return !status;
}

static void on_version(actor_t *me, const message_t *msg, const void *body) {
    if (!is_allowed(me, msg, body, &(access_t){.verb = "get", .path = "/version"})) return;
    Api__VersionReply reply = API__VERSION_REPLY__INIT;
    reply.version = TROUPE_VERSION;
    reply.kubernetes_version = KUBERNETES_VERSION;
    reply.process = actor_name(me);
    actor_reply(me, msg, &reply.base);
}

// The gateway answers paths and unknown resources itself, and asks here whether a user may.
static void on_authorize(actor_t *me, const message_t *msg, const void *body) {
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
    Api__Authorized reply = API__AUTHORIZED__INIT;
    if (is_allowed(me, msg, body, &access)) actor_reply(me, msg, &reply.base);
}

static void on_keys_step(actor_t *me, const message_t *msg, const void *body) {
    const Keys__Step *step = body;
    if (step->action) commands_note(me, msg, body, NULL);
    shared_keys_on_step(me, msg, step);
}

// ---- faults, kinds ------------------------------------------------------------------------------
static void on_clear_faults(actor_t *me, const message_t *msg, const void *body) {
    lasting_on_clear(me, msg, body);
    if (!has_prefix(msg->from, "apiserver/")) rounds_on_question(me, msg, body);
}

static void on_faults(actor_t *me, const message_t *msg, const void *body) {
    if (((const Actor__Faults *)body)->n_rules) lives_note_faults(me);
    if (msg->in_reply_to)
        modules_on_reply(me, msg, body);
    else
        lasting_on_report(me, msg, body);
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

// ---- life ---------------------------------------------------------------------------------------
static void collect_metrics(actor_t *me, metrics_sink_t *sink) {
    const server_t *s = actor_state(me);
    const kind_t *k;
    for (size_t i = 0; s->feed.is_ready && (k = scheme_at(s->scheme, i)); i++) {
        const kind_cache_t *objects = k->stored_as ? NULL : cache_of(&s->cache, k);
        size_t count = 0;
        for (size_t c = 0; objects && c < objects->by_path.chunks.len; c++)
            count += objects->by_path.chunks.at[c].len;
        if (count)
            metrics_add_gauge(sink, "apiserver_storage_objects",
                              arena_printf(sink->arena, "resource=\"%s\"",
                                           kind_qualified_plural(sink->arena, k)),
                              (int64_t)count);
    }
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    static const module_t *const modules[] = {MODULES(MODULE_ROW)};
    server_t *s = actor_state(me);
    modules_init(me, modules, MODULES_END);
    s->args = args ? *(const apiserver_args_t *)args : apiserver_args_default;
    s->rights = rights_builtin;
    s->rights.rbac = &s->rbac;
    s->rights.nodes = &s->nodes;
    s->rights.cache = &s->cache;
    s->rights.is_loading = true;
    s->rights.authenticate = accounts_authenticate;
    s->rights.authenticate_arg = me;
    s->scheme = scheme_ref(s->args.scheme ? s->args.scheme : &scheme_compiled);
    cache_init(&s->cache, s->scheme);
    err_t err = alloc_ranges_parse(s->args.service_range, s->args.node_port_range, &s->ranges, why);
    const config_strings_t *disabled = &s->args.disabled_plugins;
    if (!err) err = admission_disable(disabled->at, disabled->len, &s->switched_plugins, why);
    const config_strings_t *enabled = &s->args.enabled_plugins;
    if (!err) err = admission_enable(enabled->at, enabled->len, &s->switched_plugins, why);
    if (!err) err = encryption_start(&s->encryption, &s->args, why);
    if (!err) err = shared_keys_start(me, why);
    if (err) return why_wrap(why, err, "apiserver");
    modules_start(me);
    metrics_set_collector(me, collect_metrics);
    return ERR_OK;
}

static void stop(actor_t *me) {
    server_t *s = actor_state(me);
    modules_stop(me);
    watchers_done(&s->watchers);
    allocs_done(&s->allocs);
    imap_done(&s->conforming);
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
    {&api__list__descriptor, list_open},
    {&api__watch__descriptor, watch_open},
    {&api__create__descriptor, on_create},
    {&api__record__descriptor, record_open},
    {&api__update__descriptor, on_write},
    {&api__patch__descriptor, on_write},
    {&apply__manifest__descriptor, on_write},
    {&api__delete__descriptor, on_write},
    {&api__delete_collection__descriptor, on_sweep},
    {&api__current_revision__descriptor, on_current_revision},
    {&api__version_request__descriptor, on_version},
    {&api__authorize__descriptor, on_authorize},
    {&audit__explain__descriptor, explain_on_ask, .from = "gateway test"},
    {&audit__logged__descriptor, modules_on_reply, .from = "gateway test"},
    {&api__list_kinds__descriptor, on_list_kinds},
    {&api__kinds__descriptor, on_new_kinds, .from = "apiserver test"},
    {&api__pod_logs__descriptor, relay_open},
    {&api__pod_exec__descriptor, relay_open},
    {&upgrade__upgrade_step__descriptor, relay_open, .from = "cli"},
    {&steps__step__descriptor, relay_open, .from = "cli controllers test"},
    {&deleted__list_deleted__descriptor, on_deleted, .from = "cli controllers test"},
    {&deleted__read_deleted__descriptor, on_deleted, .from = "cli controllers test"},
    {&deleted__erase_deleted__descriptor, on_deleted, .from = "cli controllers test"},
    {&steps__input__descriptor, relay_on_push, .from = "controllers test"},
    {&steps__report__descriptor, modules_on_reply, .from = "kubelet test"},
    {&api__exec_input__descriptor, relay_on_push},
    {&api__log_chunk__descriptor, modules_on_reply, .from = "kubelet test"},
    {&api__exec_output__descriptor, modules_on_reply, .from = "kubelet upgrader test"},
    {&api__elect__descriptor, leaders_on_elect, .from = "scheduler controllers chaos test",
     .control = true},
    {&api__renew__descriptor, leaders_on_renew,
     .from = "scheduler controllers chaos apiserver test", .control = true},
    {&usage__node_usage__descriptor, modules_on_reply, .from = "kubelet test"},
    {&webhook__answer__descriptor, modules_on_reply, .from = "webhooks test"},
    {&api__node_alive__descriptor, lives_on_alive, .from = "kubelet test", .control = true},
    {&api__lease_renewal__descriptor, leases_on_renewal, .from = "kubelet gateway"},
    {&api__node_ages__descriptor, lives_on_gossip, .from = "apiserver", .control = true},
    {&pauses__pause__descriptor, lives_on_pause, .from = "store test"},
    {&api__watch_node_ages__descriptor, lives_open, .from = "controllers test"},
    {&actor__trace_query__descriptor, traces_on_query, .from = "cli admin test"},
    {&actor__trace_hops__descriptor, modules_on_reply, .from = "system test"},
    {&chaos__inject__descriptor, rounds_on_inject, .from = ADMINISTRATORS},
    {&actor__move_actor__descriptor, rounds_on_move, .from = ADMINISTRATORS},
    {&actor__list_faults__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__clear_faults__descriptor, on_clear_faults, .from = ADMINISTRATORS " apiserver"},
    {&actor__list_actors__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__get_metrics__descriptor, rounds_on_question, .from = ADMINISTRATORS " gateway"},
    {&actor__list_dead_letters__descriptor, rounds_on_question, .from = ADMINISTRATORS},
    {&actor__faults__descriptor, on_faults, .from = "system"},
    {&actor__metrics__descriptor, modules_on_reply, .from = "system"},
    {&actor__dead_letters__descriptor, modules_on_reply, .from = "system"},
    {&keys__step__descriptor, on_keys_step, .from = "cli test"},
    {&keys__report__descriptor, shared_keys_on_report, .from = "apiserver"},
    {&keys__sign_kubelet__descriptor, kubelet_certificates_on_sign, .from = "kubelet"},
    {&keys__reloaded__descriptor, modules_on_reply, .from = "gateway"},
    {&api__await_drain__descriptor, drains_on_await, .from = "kubelet pod test"},
    {&api__endpoints_synced__descriptor, drains_on_synced, .from = "proxy ingress test"},
    {&store__member_list__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_add__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_promote__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_remove__descriptor, members_on_wish, .from = "controllers"},
    {&store__member_reply__descriptor, modules_on_reply, .from = "store"},
    {&store__range_reply__descriptor, modules_on_reply, .from = "store"},
    {&store__status_reply__descriptor, modules_on_reply, .from = "store"},
    {&store__txn_reply__descriptor, modules_on_reply, .from = "store"},
    {&store__lease_reply__descriptor, modules_on_reply, .from = "store"},
    {&store__watch_events__descriptor, modules_on_reply, .from = "store"},
    {&actor__actor_infos__descriptor, modules_on_reply, .from = "system"},
    {&actor__done__descriptor, modules_on_reply, .from = "system"},
    {&actor__failure__descriptor, modules_on_failure},
    {&actor__stream_end__descriptor, modules_on_stream_end},
    {&actor__stream_credit__descriptor, modules_on_stream_credit},
    {&actor__stream_gone__descriptor, modules_on_stream_gone},
    {&actor__down__descriptor, modules_on_down},
    {&actor__up__descriptor, modules_on_up},
    {NULL},
};

const actor_def_t apiserver_actor = {
    .role = "apiserver",
    .state_size = sizeof(server_t),
    .start = start,
    .handlers = handlers,
    .settle = modules_settle,
    .on_timer = modules_on_timer,
    .stop = stop,
    .mailbox_max = 16 * 1024,
    .starts_unready = true,
};
