// The shell of the gateway:
//
//     HTTP request ──► route, translate ──► ask, or open a stream ──► API server
//     HTTP answer  ◄── answer           ◄── reply, events         ◄──┘
//
// An exchange (`open_t`) lives from its request until the HTTP server is done with it. Answers find
// it by its id, which is the tag of its ask; so an answer that comes too late finds nothing.
#include "actors/gateway/aggregator.h"
#include "actors/gateway/discovery/discovery.h"
#include "actors/gateway/discovery/documents.h"
#include "actors/gateway/extensions.h"
#include "actors/gateway/gateway.h"
#include "runtime/base/log.h"
#include "runtime/net/upgrade.h"
#include <sys/epoll.h>

enum {
    REAP_MS = 2000,         // how often closed connections are looked for
    LISTEN_RETRY_MS = 5000, // when the port is in use
    WATCH_TIMEOUT_S = 1800, // of a watch that does not name one
    // Clients wait for the headers of a watch, which may have no event for long. The API server
    // refuses a watch within this time, or not at all.
    WATCH_HEADERS_MS = 50,
    WATCH_LAST_MARK_S = 2, // before the end of a watch: where the next one can begin
};

// ---- configuration ------------------------------------------------------------------------------
const gateway_args_t gateway_args_default = {.port = 6443,
                                             .pki_dir = "pki",
                                             .requests_max = 600,
                                             .watches_max = 10000,
                                             .audit_log = "audit.log",
                                             .audit_log_bytes = 100 << 20,
                                             .audit_log_files = 10};

#define FIELD(key, type, member, min, max, help) \
    { key, type, offsetof(gateway_args_t, member), min, max, help }
const config_field_t gateway_config[] = {
    FIELD("address", CONFIG_STRING, address, 0, 0, "IPv4 address to listen on; empty: all"),
    FIELD("port", CONFIG_INT, port, 0, 65535, "HTTPS port of Kubernetes' API"),
    FIELD("pkiDir", CONFIG_STRING, pki_dir, 0, 0,
          "folder of the cluster's CA (ca.crt, ca.key); created at the first start"),
    FIELD("nodeIP", CONFIG_STRING, node_ip, 0, 0, "address that clients use, for the certificate"),
    FIELD("certSANs", CONFIG_STRINGS, cert_sans, 0, 0,
          "more DNS names and IP addresses that clients use, for the certificate"),
    FIELD("clusterDomain", CONFIG_STRING, cluster_domain, 0, 0,
          "kubernetes.default.svc.DOMAIN is in the certificate; default: that of the DNS server"),
    FIELD("tokenFile", CONFIG_STRING, token_file, 0, 0,
          "users with bearer tokens, a line each: TOKEN,USER,UID,\"GROUPS\""),
    FIELD("requestsMax", CONFIG_INT, requests_max, 10, 1000000,
          "requests in progress; above it users wait for their turn"),
    FIELD("watchesMax", CONFIG_INT, watches_max, 1, 1000000,
          "watches and logs that one user may have open; further ones are answered with 429"),
    FIELD("auditPolicy", CONFIG_STRING, audit_policy, 0, 0,
          "file with a Policy of audit.k8s.io/v1; empty: there is no audit log"),
    FIELD("auditLog", CONFIG_STRING, audit_log, 0, 0, "file of the audit log"),
    FIELD("auditLogSize", CONFIG_BYTES, audit_log_bytes, 1 << 20, INT64_MAX,
          "size at which a new file is begun"),
    FIELD("auditLogFiles", CONFIG_INT, audit_log_files, 0, 10000, "older files that are kept"),
    {NULL},
};

// ---- documents that need no API server ----------------------------------------------------------
static const char *query_of(const void *arg, const char *name) { return http_query(arg, name); }

static void send_found(const open_t *o, http_document_t *document) {
    pieces_t body = {.own = document->body};
    size_t len = 0;
    while (document->headers[len].name) len++;
    assert(len + 2 < LENGTH_OF(document->headers));
    gateway_pack(o, &body, document->headers + len);
    http_answer_pieces(o->http, document->code, document->content_type, document->headers, &body);
}

static void send_document(actor_t *me, open_t *o, const rest_route_t *route) {
    gateway_state_t *g = actor_state(me);
    size_t registered_len;
    const registered_version_t *registered = extensions_registered(g, &o->arena, &registered_len);
    const char *ip = is_empty(g->args.node_ip) ? "127.0.0.1" : g->args.node_ip;
    document_ask_t ask = {
        .scheme = o->scheme,
        .method = o->http->method,
        .path = o->http->path,
        .accept = http_request_header(o->http, "Accept"),
        .if_none_match = http_request_header(o->http, "If-None-Match"),
        .query = query_of,
        .arg = o->http,
        .shape = o->form.media.shape,
        .wants_yaml = o->form.media.type == MEDIA_YAML,
        .registered = registered,
        .registered_len = registered_len,
        .server_address = arena_printf(&o->arena, "%s:%u", ip, http_port(g->http)),
        .is_ready = actor_is_known(me, API_SERVER),
    };
    http_document_t document;
    switch (document_make(&o->arena, route, &ask, &document)) {
    case DOCUMENT_FOUND: send_found(o, &document); break;
    case DOCUMENT_NO_PATH:
        gateway_send_text(o, 404, "text/plain; charset=utf-8", "404 page not found\n");
        break;
    case DOCUMENT_NO_RESOURCE: gateway_send_status(o, translate_not_found(&o->arena)); break;
    case DOCUMENT_NO_METHOD: gateway_send_status(o, translate_not_allowed(&o->arena)); break;
    }
}

// The counters of every actor of the cluster.
static void ask_metrics(actor_t *me, open_t *o) {
    Actor__GetMetrics get = {PROTOBUF_C_MESSAGE_INIT(&actor__get_metrics__descriptor)};
    o->ask = actor_ask(me, API_SERVER, &get.base, ANSWER_TIMEOUT_MS, o->id);
}

// The user may have the answer.
static void answer_now(actor_t *me, open_t *o) {
    if (o->service)
        aggregator_begin(me, o);
    else if (o->refusal)
        gateway_send_status(o, o->refusal);
    else if (gateway_send_issuer(actor_state(me), o))
        return;
    else if (o->route.kind == ROUTE_METRICS)
        ask_metrics(me, o);
    else if (o->route.kind == ROUTE_JOIN)
        gateway_join(me, o);
    else
        send_document(me, o, &o->route);
}

// ---- requests for objects -----------------------------------------------------------------------
static size_t query_all_of(const void *arg, const char *name, const char **ret_values, size_t max) {
    return http_query_all(arg, name, ret_values, max);
}

// What the rows of a Table hold besides their cells. False: refused.
static bool read_include(open_t *o) {
    const char *text = or_empty(http_query(o->http, "includeObject"));
    o->form.include = streq(text, "None")     ? INCLUDE_NONE
                      : streq(text, "Object") ? INCLUDE_OBJECT
                                              : INCLUDE_METADATA;
    if (o->form.media.shape != SHAPE_TABLE || o->form.include != INCLUDE_METADATA || !*text ||
        streq(text, "Metadata"))
        return true;
    const char *why = arena_printf(&o->arena,
                                   "Unable to convert to Table as requested: includeObject: "
                                   "Invalid value: \"%s\": must be 'Metadata', 'Object', 'None', "
                                   "or empty",
                                   text);
    gateway_send_status(o, status_bad_request(&o->arena, why));
    return false;
}

static void refuse(actor_t *me, open_t *o, const user_t *user, const char *verb,
                   const Meta__Status *status) {
    o->refusal = status;
    if (o->is_allowed || gateway_authorize(me, o, user, verb)) answer_now(me, o);
}

// Commands and ports need another protocol; logs may have one.
static bool is_upgrade(const open_t *o) {
    answer_kind_t answer = o->request.answer;
    return answer == ANSWER_REMOTE || answer == ANSWER_FORWARD ||
           (answer == ANSWER_LOG && upgrade_of(o->http) == UPGRADE_WEBSOCKET);
}

// A client learns from the answer's code why there is no connection: after the upgrade it is too
// late for that. gateway_upgrade follows.
static void ask_whether_connects(actor_t *me, open_t *o) {
    o->is_upgrade = true;
    Api__PodExec any_port;
    const ProtobufCMessage *question = o->request.message;
    if (o->request.answer == ANSWER_FORWARD) { // the ports come later
        any_port = *(const Api__PodExec *)question;
        any_port.port = 1;
        question = &any_port.base;
    }
    o->ask = actor_ask(me, API_SERVER, question, ANSWER_TIMEOUT_MS, o->id);
}

static void begin(actor_t *me, open_t *o, const user_t *user) {
    const translated_t *r = &o->request;
    bool is_connection =
        r->answer == ANSWER_PROXY || r->answer == ANSWER_REMOTE || r->answer == ANSWER_FORWARD;
    if (is_connection) gateway_leave_seat(actor_state(me), o); // it may last for hours
    if (r->answer == ANSWER_PROXY) {
        gateway_begin_proxy(me, o, o->route.name);
        return;
    }
    if (is_upgrade(o)) {
        ask_whether_connects(me, o);
        return;
    }
    if (r->answer == ANSWER_LIST) {
        gateway_begin_list(me, o);
        return;
    }
    o->is_stream = r->answer == ANSWER_WATCH || r->answer == ANSWER_LOG;
    if (!o->is_stream) {
        o->ask = actor_ask(me, API_SERVER, r->message, ANSWER_TIMEOUT_MS, o->id);
        return;
    }
    gateway_leave_seat(actor_state(me), o);
    if (!gateway_count_watch(me, o)) return;
    o->ask = actor_open(me, API_SERVER, r->message, STREAM_WINDOW, o->id);
    if (r->answer != ANSWER_WATCH) return;
    int64_t seconds = r->timeout_s > 0 ? r->timeout_s : WATCH_TIMEOUT_S;
    actor_timer(me, o->id, seconds * 1000);
    actor_timer(me, TAG_START | o->id, WATCH_HEADERS_MS);
    o->revision = r->from_revision;
    if (r->wants_bookmarks && seconds > WATCH_LAST_MARK_S)
        actor_timer(me, TAG_MARK | o->id, (seconds - WATCH_LAST_MARK_S) * 1000);
}

#define MEDIA_TYPES "application/json, application/yaml, application/vnd.kubernetes.protobuf"
#define WATCH_TYPES \
    ", application/json;stream=watch, application/vnd.kubernetes.protobuf;stream=watch"
static const Meta__Status *refuse_accept(open_t *o, bool is_discovery) {
    // A known type in a form that this has not.
    if (is_discovery || media_is_known(http_request_header(o->http, "Accept")))
        return status_new(&o->arena, 406, "NotAcceptable",
                          "only the following media types are accepted: " MEDIA_TYPES);
    return translate_refusal(&o->arena, 406, "NotAcceptable",
                             http_query(o->http, "watch")
                                 ? "406: Not Acceptable\n\nAvailable "
                                   "representations: " MEDIA_TYPES WATCH_TYPES
                                 : "406: Not Acceptable\n\nAvailable "
                                   "representations: " MEDIA_TYPES);
}

// Custom objects have no form in protobuf, but their Scale has. False: the client takes no other.
static bool choose_text(open_t *o) {
    media_t media;
    if (o->form.media.type != MEDIA_PROTOBUF || streq(o->route.sub, "scale")) return true;
    if (!media_negotiate_text(http_request_header(o->http, "Accept"), &media)) return false;
    o->form.media = media;
    return true;
}

static void serve_objects(actor_t *me, open_t *o, const user_t *user) {
    rest_call_t call = {.scheme = o->scheme,
                        .method = o->http->method,
                        .content_type = http_request_header(o->http, "Content-Type"),
                        .user_agent = http_request_header(o->http, "User-Agent"),
                        .body = o->http->body,
                        .now_wall_ms = actor_wall_ms(me),
                        .query = query_of,
                        .query_all = query_all_of,
                        .arg = o->http};
    // Of a custom group, only what is served is a path.
    bool is_known = discovery_has_group(&scheme_compiled, o->route.group) ||
                    scheme_by_plural(o->scheme, o->route.group, o->route.version, o->route.plural);
    if (!is_known) o->route.kind = ROUTE_UNKNOWN;
    if (is_known && !o->refusal && !gateway_authorize_body(me, o, translate_verb(&o->route, &call)))
        return;
    if (is_known && !o->refusal) o->refusal = translate(&o->arena, &o->route, &call, &o->request);
    bool is_review = !o->refusal && is_known && (o->request.kind->strategy & STRATEGY_ANSWERED);
    if (is_review && o->form.media.shape != SHAPE_OBJECT) o->refusal = refuse_accept(o, true);
    if (!o->refusal && is_known && kind_is_custom(o->request.kind) && !choose_text(o))
        o->refusal = refuse_accept(o, true);
    if (!o->refusal && is_known) o->refusal = answer_check_shape(&o->arena, &o->form, &o->request);
    if (!is_known || o->refusal) {
        refuse(me, o, user, translate_verb(&o->route, &call), o->refusal);
        return;
    }
    if (o->is_allowed) audit_body(&o->arena, &o->audit, o->http, o->request.kind);
    translate_set_user(&o->arena, user, &o->request);
    if (read_include(o)) begin(me, o, user);
}

static bool is_public(route_kind_t kind) { return kind == ROUTE_HEALTH || kind == ROUTE_VERSION; }

static const Meta__Status *check_request(open_t *o, const rest_route_t *route) {
    bool is_discovery = route->kind == ROUTE_CORE || route->kind == ROUTE_GROUPS;
    unsigned shapes = is_discovery ? MEDIA_SHAPES_OF_DISCOVERY : MEDIA_SHAPES_OF_OBJECTS;
    // Logs, metrics and schemas have types of their own.
    bool is_free = is_public(route->kind) || streq(route->sub, "log") ||
                   streq(route->sub, "proxy") || route->kind == ROUTE_METRICS ||
                   route->kind == ROUTE_OPENAPI_2 || streq(o->http->path, PUBLIC_KEYS_PATH);
    if (!is_free &&
        !media_negotiate(http_request_header(o->http, "Accept"), shapes, &o->form.media))
        return refuse_accept(o, is_discovery);
    if (o->http->is_body_too_large)
        return status_new(&o->arena, 413, "RequestEntityTooLarge",
                          arena_printf(&o->arena, "Request entity too large: limit is %d",
                                       HTTP_BODY_MAX_BYTES));
    return NULL;
}

static void on_authorized(actor_t *me, const message_t *msg, const void *body) {
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    o->is_allowed = o->awaits_rights;
    if (o->awaits_rights)
        serve_objects(me, o, o->user);
    else
        answer_now(me, o);
}

static void begin_audit(actor_t *me, open_t *o, const user_t *user, const subject_t *who) {
    const gateway_state_t *g = actor_state(me);
    const rest_call_t call = {.method = o->http->method, .query = query_of, .arg = o->http};
    const audit_ask_t ask = {.http = o->http,
                             .route = &o->route,
                             .user = user,
                             .who = who,
                             .verb = o->route.kind == ROUTE_OBJECTS
                                         ? translate_verb(&o->route, &call)
                                         : gateway_verb_of_path(&o->arena, o->http->method)};
    audit_begin(me, &g->auditor, &o->arena, &ask, &o->audit);
    audit_event(me, &o->arena, &o->audit, AUDIT_RECEIVED, 0);
}

// True: another server answers, once the client is authorized. It judges the request's form itself.
static bool pass_on(actor_t *me, open_t *o) {
    const rest_route_t *route = &o->route;
    bool is_object = route->kind == ROUTE_OBJECTS;
    bool is_document = route->kind == ROUTE_RESOURCES || route->kind == ROUTE_OPENAPI;
    if ((!is_object && !is_document) || o->http->is_body_too_large) return false;
    o->service = aggregator_find(actor_state(me), &o->arena, route->group, route->version);
    if (!o->service) return false;
    const rest_call_t call = {.method = o->http->method, .query = query_of, .arg = o->http};
    if (gateway_authorize(me, o, o->user, is_object ? translate_verb(route, &call) : NULL))
        answer_now(me, o);
    return true;
}

void gateway_go_on(actor_t *me, open_t *o) {
    const gateway_state_t *g = actor_state(me);
    bool is_index = o->route.kind == ROUTE_OPENAPI && !*o->route.version;
    if ((is_index || o->route.kind == ROUTE_GROUPS) && extensions_wait(me, o)) return;
    o->form.scheme = o->scheme = scheme_ref(g->scheme);
    if (pass_on(me, o)) return;
    // It may be there: "not found" would be believed.
    if (o->route.kind == ROUTE_OBJECTS && o->lacks_kinds)
        gateway_send_status(o, status_from_err(&o->arena, ERR_UNAVAILABLE,
                                               "no API server has told the custom kinds yet"));
    else if (o->route.kind == ROUTE_OBJECTS)
        serve_objects(me, o, o->user);
    else if (gateway_authorize(me, o, o->user, NULL))
        answer_now(me, o);
}

static void serve(actor_t *me, open_t *o) {
    bool needs_kinds = gateway_needs_kinds(o);
    o->lacks_kinds = needs_kinds && !actor_is_known(me, API_SERVER);
    if (needs_kinds && !o->lacks_kinds)
        gateway_ask_kinds(me, o);
    else
        gateway_go_on(me, o);
}

static void on_request(void *arg, http_exchange_t *x) {
    actor_t *me = arg;
    gateway_state_t *g = actor_state(me);
    open_t *o = NEW(open_t);
    o->id = ++g->last_id;
    o->http = x;
    arena_reserve(&o->arena, HTTP_FIRST_ARENA_BYTES);
    o->form.now_wall_ms = actor_wall_ms(me);
    // What a write returns is seldom asked for again, and would fill the memory.
    if (streq(x->method, "GET")) o->form.written = &g->written;
    x->owner = o;
    imap_put(&g->open, o->id, o);
    actor_count(me, "gateway_requests_total", 1);
    o->route = route_parse(&o->arena, x->path);
    o->refusal = check_request(o, &o->route);
    o->user = gateway_identify(g, o);
    if (!o->user) return;
    const subject_t who = gateway_subject(g, &o->arena, o->user);
    begin_audit(me, o, o->user, &who);
    if (gateway_take_seat(me, o, &who)) serve(me, o);
}

static void on_gone(void *arg, http_exchange_t *x) {
    actor_t *me = arg;
    gateway_state_t *g = actor_state(me);
    open_t *o = x->owner;
    gateway_leave_seat(g, o);
    gateway_uncount_watch(g, o);
    imap_remove(&g->open, o->id);
    audit_event(me, &o->arena, &o->audit, AUDIT_COMPLETE, x->code);
    audit_done(&o->audit);
    if (o->ask && o->is_stream) actor_cancel(me, o->ask);
    if (o->ask && !o->is_stream) actor_forget(me, o->ask);
    actor_timer_cancel(me, o->id);
    actor_timer_cancel(me, TAG_START | o->id);
    actor_timer_cancel(me, TAG_MARK | o->id);
    gateway_list_done(g, &o->list);
    if (imap_get(&g->upgraded, (uint64_t)o->fd) == o) imap_remove(&g->upgraded, (uint64_t)o->fd);
    remote_destroy(&o->remote);
    forward_destroy(&o->forward);
    proxy_destroy(&o->proxy);
    record_unref(&o->service);
    scheme_unref(&o->scheme);
    arena_done(&o->arena);
    free(o);
}

static void on_drained(void *arg, http_exchange_t *x) {
    open_t *o = x->owner;
    if (!o->is_held || !o->ask) return;
    o->is_held = false;
    actor_stream_hold(arg, o->ask, false);
}

// ---- time and sockets ---------------------------------------------------------------------------
static void run(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    if (!g->http) return;
    http_run(g->http, actor_now_ms(me));
    for (open_t *o; (o = gateway_next(g)); http_run(g->http, actor_now_ms(me))) serve(me, o);
    gateway_resume_lists(me);
    int64_t ms = http_timeout_ms(g->http);
    if (ms >= 0)
        actor_timer(me, TAG_HTTP, ms);
    else
        actor_timer_cancel(me, TAG_HTTP);
}

static void on_fd(actor_t *me, int fd, uint32_t events) {
    gateway_state_t *g = actor_state(me);
    const open_t *o = imap_get(&g->upgraded, (uint64_t)fd);
    if (o) gateway_run_upgraded(o);
    run(me);
}

static err_t listen_now(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    pki_pair_t pair;
    err_t err = gateway_issue(me, &pair, why);
    if (err) return err;
    tls_options_t options = gateway_tls_options(g, &pair);
    static const http_handler_t handler = {on_request, on_drained, gateway_on_upgraded, on_gone};
    err = http_new(&options, &handler, me, &g->http, why);
    pki_pair_done(&pair);
    return err;
}

// A port that is in use must not end the process, which may hold the store too.
static void try_listen(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    why_t why;
    if (listen_now(me, &why)) {
        log_warn("gateway", "Kubernetes' HTTPS API is not served: %s; trying again", why.text);
        actor_timer(me, TAG_LISTEN, LISTEN_RETRY_MS);
        return;
    }
    log_info("gateway", "Kubernetes' HTTPS API is served on port %u", http_port(g->http));
    int fds[2];
    http_fds(g->http, fds);
    for (size_t i = 0; i < LENGTH_OF(fds); i++) actor_watch_fd(me, fds[i], EPOLLIN);
    actor_timer(me, TAG_REAP, REAP_MS);
    actor_timer(me, TAG_PRESENCE, PRESENCE_FIRST_MS);
    actor_set_ready(me, true);
}

static void on_timer(actor_t *me, uint64_t tag) {
    gateway_state_t *g = actor_state(me);
    if (informers_timer(&g->informers, me, tag) || extensions_timer(me, tag)) return;
    if (tag == TAG_LISTEN) {
        try_listen(me);
    } else if (tag == TAG_REAP) {
        http_reap(g->http, actor_now_ms(me));
        gateway_refuse_late(me);
        gateway_check_lists(me);
        actor_timer(me, TAG_REAP, REAP_MS);
    } else if (tag == TAG_PRESENCE) {
        gateway_renew_presence(me);
        gateway_renew_certificates(me);
        encode_cache_age(&g->written); // every few seconds is often enough
    } else if (tag != TAG_HTTP) {
        open_t *o = imap_get(&g->open, tag & TAG_ID);
        if (o && o->remote) http_close(o->http);
        if (!o || o->remote || !o->is_stream || !o->ask) return;
        gateway_start_stream(me, o);
        if ((tag & ~TAG_ID) == TAG_MARK)
            gateway_send_last_mark(me, o);
        else if (!(tag & ~TAG_ID))
            http_end(o->http); // it has lasted as long as it should
    }
}

static void settle(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    if (g->has_new_service_ip) gateway_renew_certificates(me);
    extensions_settle(me);
    run(me);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    gateway_state_t *g = actor_state(me);
    g->args = args ? *(const gateway_args_t *)args : gateway_args_default;
    g->scheme = &scheme_compiled;
    err_t err = pki_open_or_create(g->args.pki_dir, &g->ca, why);
    if (!err) err = jwt_key_open(g->args.pki_dir, &g->token_key, why);
    if (!err) err = users_load(&g->users, g->args.token_file, why);
    const line_log_options_t log = {g->args.audit_log, g->args.audit_log_bytes,
                                    g->args.audit_log_files};
    if (!err) err = auditor_open(&g->auditor, g->args.audit_policy, &log, why);
    if (err) return why_wrap(why, err, "gateway");
    gateway_follow_service(me);
    err = aggregator_start(me, why); // starts the informers
    if (err) return why_wrap(why, err, "gateway");
    fairness_init(&g->flows, (size_t)g->args.requests_max);
    try_listen(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    int fds[2];
    if (g->http) http_fds(g->http, fds);
    for (size_t i = 0; g->http && i < LENGTH_OF(fds); i++) actor_unwatch_fd(me, fds[i]);
    http_destroy(&g->http);
    imap_done(&g->open);
    imap_done(&g->upgraded);
    encode_cache_done(&g->written);
    users_done(&g->users);
    auditor_close(&g->auditor);
    scheme_unref(&g->scheme);
    kinds_reply_done(&g->kinds_reply);
    aggregator_stop(g);
    gateway_forget_accounts(g);
    fairness_done(&g->flows);
    list_budget_done(&g->lists);
    map_done(&g->watches);
    vec_done(&g->next);
    pki_close(&g->ca);
    jwt_key_close(&g->token_key);
}

// It was for an informer, or from another API server that the gateway has asked by itself.
static bool is_own(actor_t *me, const message_t *msg, const void *body) {
    return extensions_handle(me, msg, body) ||
           informers_handle(&((gateway_state_t *)actor_state(me))->informers, me, msg, body);
}

static void on_events(actor_t *me, const message_t *msg, const void *body) {
    if (!is_own(me, msg, body)) gateway_on_events(me, msg, body);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    if (!is_own(me, msg, body)) gateway_on_stream_end(me, msg, body);
}

static void on_output(actor_t *me, const message_t *msg, const void *body) {
    if (!is_own(me, msg, body)) gateway_on_output(me, msg, body);
}

static void on_credit(actor_t *me, const message_t *msg, const void *body) {
    if (!is_own(me, msg, body)) gateway_on_credit(me, msg, body);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    gateway_state_t *g = actor_state(me);
    if (msg->tag == TAG_PRESENCE)
        g->is_present = true;
    else
        gateway_on_reply(me, msg, body);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    if (is_own(me, msg, body)) return;
    if ((msg->tag & ~TAG_ID) == TAG_KINDS)
        gateway_on_kinds(me, msg, NULL);
    else
        gateway_on_failure(me, msg, body);
}

static const handler_t handlers[] = {
    {&api__reply__descriptor, on_reply, .from = "apiserver test"},
    {&api__list_reply__descriptor, gateway_on_list, .from = "apiserver test"},
    {&api__delete_collection_reply__descriptor, gateway_on_swept, .from = "apiserver test"},
    {&api__kinds__descriptor, gateway_on_kinds, .from = "apiserver test"},
    {&api__authorized__descriptor, on_authorized, .from = "apiserver test"},
    {&actor__metrics__descriptor, gateway_on_metrics, .from = "apiserver test"},
    {&api__watch_events__descriptor, on_events, .from = "apiserver informers test"},
    {&api__log_chunk__descriptor, gateway_on_log, .from = "apiserver test"},
    {&api__exec_output__descriptor, on_output, .from = "apiserver test"},
    {&actor__stream_credit__descriptor, on_credit},
    {&actor__failure__descriptor, on_failure},
    {&actor__stream_end__descriptor, on_stream_end},
    {NULL},
};

const actor_def_t gateway_actor = {
    .role = "gateway",
    .state_size = sizeof(gateway_state_t),
    .start = start,
    .handlers = handlers,
    .settle = settle,
    .on_timer = on_timer,
    .on_fd = on_fd,
    .stop = stop,
    .starts_unready = true,
};
