// gateway_actor - reads the configuration, runs the HTTP server, and passes each timer and reply to
// the module that its tag names.
//
//     HTTP request ──► stages ──► handler ──► ask, or open a stream ──► API server
//     HTTP answer  ◄───────────── handler ◄── reply, events         ◄──┘
#include "actors/apiserver/http/extension_reads.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/actor/actor.h"
#include "runtime/base/log.h"
#include "runtime/format/ip.h"
#include "troupe/audit.pb-c.h"
#include "troupe/explore.pb-c.h"
#include "troupe/keys.pb-c.h"
#include "troupe/store.pb-c.h"
#include "troupe/webhook.pb-c.h"
#include <sys/epoll.h>

enum {
    LISTEN_RETRY_MS = 5000, // when the port is in use
    API_RETRY_MAX_MS = 200,
    MODULE_SHIFT = 56, // a tag is the index of a module, then a number of that module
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
    {key, type, offsetof(gateway_args_t, member), min, max, help}
const config_field_t gateway_config[] = {
    FIELD("address", CONFIG_STRING, address, 0, 0, "address to listen on; empty: all"),
    FIELD("port", CONFIG_INT, port, 0, 65535, "HTTPS port of Kubernetes' API"),
    FIELD("pkiDir", CONFIG_STRING, pki_dir, 0, 0,
          "folder of the cluster's CA (ca.crt, ca.key); created at the first start"),
    FIELD("nodeIP", CONFIG_STRING, node_ip, 0, 0, "address that clients use, for the certificate"),
    FIELD("certSANs", CONFIG_STRINGS, cert_sans, 0, 0,
          "more DNS names and IP addresses that clients use, for the certificate"),
    FIELD("certFile", CONFIG_STRING, cert_file, 0, 0,
          "certificate to show in place of one of the cluster's CA; pods do not trust it"),
    FIELD("keyFile", CONFIG_STRING, key_file, 0, 0, "private key of certFile"),
    FIELD("clientCAFile", CONFIG_STRING, client_ca_file, 0, 0,
          "more CAs whose client certificates are accepted"),
    FIELD("listenerFD", CONFIG_INT, listener_fd, 0, INT32_MAX,
          "an inherited listening socket to use in place of address and port; 0: none"),
    FIELD("clusterDomain", CONFIG_STRING, cluster_domain, 0, 0,
          "kubernetes.default.svc.DOMAIN is in the certificate; default: that of the DNS server"),
    FIELD("tokenFile", CONFIG_STRING, token_file, 0, 0,
          "users with bearer tokens, a line each: TOKEN,USER,UID,\"GROUPS\""),
    FIELD("authenticationConfig", CONFIG_STRING, authentication_config, 0, 0,
          "file with an AuthenticationConfiguration: users of OpenID Connect issuers"),
    FIELD("serviceAccountIssuer", CONFIG_STRING, token_issuer, 0, 0,
          "issuer that /.well-known/openid-configuration names; default: that of the API server"),
    FIELD("serviceAccountJwksURI", CONFIG_STRING, token_keys_url, 0, 0,
          "URL of the public key that this document names; empty: that of this gateway"),
    FIELD("requestsMax", CONFIG_INT, requests_max, 10, 1000000,
          "requests in progress; above it users wait for their turn"),
    FIELD("watchesMax", CONFIG_INT, watches_max, 1, 1000000,
          "watches and logs that one user may have open; further ones are answered with 429"),
    FIELD("threads", CONFIG_INT, threads, 0, THREAD_POOL_MAX,
          "threads that decode, encode and encrypt; 0: half of the processors, at most 8"),
    FIELD("auditPolicy", CONFIG_STRING, audit_policy, 0, 0,
          "file with a Policy of audit.k8s.io/v1; empty: there is no audit log"),
    FIELD("auditLog", CONFIG_STRING, audit_log, 0, 0, "file of the audit log"),
    FIELD("auditLogSize", CONFIG_BYTES, audit_log_bytes, 1 << 20, INT64_MAX,
          "size at which a new file is begun"),
    FIELD("auditLogFiles", CONFIG_INT, audit_log_files, 0, 10000, "older files that are kept"),
    {NULL},
};

// ---- modules ------------------------------------------------------------------------------------
static const gateway_module_t *const modules[] = {GATEWAY_MODULES(GATEWAY_ADDRESS_OF)};

static size_t index_of(const gateway_module_t *module) {
    size_t i = 0;
    while (i < LENGTH_OF(modules) && modules[i] != module) i++;
    assert(i < LENGTH_OF(modules)); // GATEWAY_MODULES lacks its row
    return i;
}

void *gateway_module_state(actor_t *me, const gateway_module_t *module) {
    const gateway_state_t *g = actor_state(me);
    return g->modules[index_of(module)];
}

static uint64_t number_of(uint64_t tag) { return tag & ((1ULL << MODULE_SHIFT) - 1); }

uint64_t gateway_tag(const gateway_module_t *module, uint64_t number) {
    assert(number == number_of(number));
    return (uint64_t)index_of(module) << MODULE_SHIFT | number;
}

static const gateway_module_t *module_of(uint64_t tag) {
    assert(tag >> MODULE_SHIFT < LENGTH_OF(modules));
    return modules[tag >> MODULE_SHIFT];
}

static void on_timer(actor_t *me, uint64_t tag) {
    gateway_state_t *g = actor_state(me);
    const gateway_module_t *module = module_of(tag);
    if (informers_timer(&g->informers, me, tag)) return;
    if (module->on_timer) module->on_timer(me, number_of(tag));
}

static void on_message(actor_t *me, const message_t *msg, const void *body) {
    gateway_state_t *g = actor_state(me);
    const gateway_module_t *module = module_of(msg->tag);
    if (module != &requests_module && informers_handle(&g->informers, me, msg, body)) return;
    g->received = msg->body;
    if (module->on_message) module->on_message(me, number_of(msg->tag), body);
    g->received = NULL;
}

// ---- the HTTP server ----------------------------------------------------------------------------
enum { TIMER_HTTP, TIMER_TICK, TIMER_LISTEN };

const char *gateway_bound_ip(actor_t *me, arena_t *arena) {
    const gateway_state_t *g = actor_state(me);
    if (gateway_listens_on_all(&g->args)) return "";
    const ip_t ip = ip_parse_sloppy(g->args.address);
    return ip.family ? ip_print(arena, ip) : "";
}

const char *gateway_address(actor_t *me, arena_t *arena) {
    const gateway_state_t *g = actor_state(me);
    const char *ip = gateway_bound_ip(me, arena);
    if (!*ip) ip = is_empty(g->args.node_ip) ? "127.0.0.1" : g->args.node_ip;
    return ip_with_port(arena, ip, http_port(g->http));
}

static bool after_http(actor_t *me) {
    for (size_t i = 0; i < LENGTH_OF(modules); i++)
        if (modules[i]->after_http && modules[i]->after_http(me)) return true;
    return false;
}

static void run(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    if (!g->http) return;
    http_run(g->http, actor_now_ms(me));
    while (after_http(me)) http_run(g->http, actor_now_ms(me));
    int64_t ms = http_timeout_ms(g->http);
    uint64_t tag = gateway_tag(&listener_module, TIMER_HTTP);
    if (ms >= 0)
        actor_timer(me, tag, ms);
    else
        actor_timer_cancel(me, tag);
}

// For the server's own descriptors nothing is done here: `settle` runs the server.
static void on_fd(actor_t *me, int fd, uint32_t events) {
    const gateway_state_t *g = actor_state(me);
    gateway_request_t *r = imap_get(&g->upgraded, (uint64_t)fd);
    if (r && r->handler->on_ready) r->handler->on_ready(r);
    for (size_t i = 0; !r && i < LENGTH_OF(modules); i++)
        if (modules[i]->on_fd) modules[i]->on_fd(me, fd);
}

// The API servers of other masters do not count: this master may be cut off from them.
static bool is_own_api_ready(actor_t *me) {
    const char *address = arena_printf(actor_arena(me), API_SERVER "/%s", actor_name(me));
    place_t place;
    if (!directory_find(actor_directory(me), address, &place)) return false;
    bool is_ready = place.ready;
    place_done(&place);
    return is_ready;
}

// An inherited socket queues connections, and other gateways may share it. So this one accepts none
// before it can answer. The delay grows with the time that it has waited.
static bool awaits_api(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    if (!g->args.listener_fd || is_own_api_ready(me)) return false;
    int64_t *waited_ms = gateway_module_state(me, &listener_module);
    int64_t delay_ms = *waited_ms < 20 * API_RETRY_MAX_MS ? 1 + *waited_ms / 20 : API_RETRY_MAX_MS;
    *waited_ms += delay_ms;
    actor_timer(me, gateway_tag(&listener_module, TIMER_LISTEN), delay_ms);
    return true;
}

// A port or an audit log that cannot be opened must not end the process, which may hold the store.
static void try_listen(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    const line_log_options_t log = {g->args.audit_log, g->args.audit_log_bytes,
                                    g->args.audit_log_files};
    why_t why;
    if (awaits_api(me)) return;
    *(int64_t *)gateway_module_state(me, &listener_module) = 0; // from here on it counts ticks
    if (auditor_open_log(&g->auditor, &log, &why) || gateway_listen(me, &why)) {
        log_warn("gateway", "Kubernetes' HTTPS API is not served: %s; trying again", why.text);
        actor_timer(me, gateway_tag(&listener_module, TIMER_LISTEN), LISTEN_RETRY_MS);
        return;
    }
    log_info("gateway", "Kubernetes' HTTPS API is served on port %u", http_port(g->http));
    int fds[2];
    http_fds(g->http, fds);
    for (size_t i = 0; i < LENGTH_OF(fds); i++) actor_watch_fd(me, fds[i], EPOLLIN);
    actor_timer(me, gateway_tag(&listener_module, TIMER_TICK), GATEWAY_TICK_MS);
    for (size_t i = 0; i < LENGTH_OF(modules); i++)
        if (modules[i]->on_listen) modules[i]->on_listen(me);
    actor_set_ready(me, true);
}

static void tick(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    int64_t *elapsed_ms = gateway_module_state(me, &listener_module);
    *elapsed_ms += GATEWAY_TICK_MS;
    http_reap(g->http, actor_now_ms(me));
    for (size_t i = 0; i < LENGTH_OF(modules); i++)
        if (modules[i]->on_tick && *elapsed_ms % modules[i]->tick_ms == 0) modules[i]->on_tick(me);
    actor_timer(me, gateway_tag(&listener_module, TIMER_TICK), GATEWAY_TICK_MS);
}

// TIMER_HTTP only wakes the actor: `settle` runs the server.
static void on_listener_timer(actor_t *me, uint64_t number) {
    if (number == TIMER_LISTEN) try_listen(me);
    if (number == TIMER_TICK) tick(me);
}

const gateway_module_t listener_module = {.state_size = sizeof(int64_t),
                                          .on_timer = on_listener_timer};

// ---- the actor ----------------------------------------------------------------------------------
static void settle(actor_t *me) {
    for (size_t i = 0; i < LENGTH_OF(modules); i++)
        if (modules[i]->settle) modules[i]->settle(me);
    run(me);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    gateway_state_t *g = actor_state(me);
    g->args = args ? *(const gateway_args_t *)args : gateway_args_default;
    g->pool = g->written.pool = thread_pool_new("gateway-pool", (size_t)g->args.threads);
    g->modules = mem_new(LENGTH_OF(modules) * sizeof(void *));
    for (size_t i = 0; i < LENGTH_OF(modules); i++)
        if (modules[i]->state_size) g->modules[i] = mem_new(modules[i]->state_size);
    err_t err = pki_open_or_create(g->args.pki_dir, &g->ca, why);
    if (!err) err = jwt_key_open(g->args.pki_dir, &g->token_key, why);
    for (size_t i = 0; !err && i < LENGTH_OF(modules); i++)
        if (modules[i]->start) err = modules[i]->start(me, why);
    if (!err) err = auditor_read_policy(&g->auditor, g->args.audit_policy, why);
    if (err) return why_wrap(why, err, "gateway");
    informers_start(&g->informers, me);
    try_listen(me);
    return ERR_OK;
}

static void stop(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    if (!g->modules) return; // `start` has not run
    int fds[2];
    if (g->http) http_fds(g->http, fds);
    for (size_t i = 0; g->http && i < LENGTH_OF(fds); i++) actor_unwatch_fd(me, fds[i]);
    http_destroy(&g->http);
    for (size_t i = LENGTH_OF(modules); i-- > 0;) {
        if (modules[i]->stop) modules[i]->stop(me);
        free(g->modules[i]);
    }
    free(g->modules);
    informers_done(&g->informers);
    imap_done(&g->requests);
    imap_done(&g->upgraded);
    encode_cache_done(&g->written);
    thread_pool_destroy(&g->pool);
    auditor_close(&g->auditor);
    pki_close(&g->ca);
    jwt_key_close(&g->token_key);
}

// The types of messages that the gateway accepts, and the roles that may send them.
static const handler_t handlers[] = {
    {&api__reply__descriptor, on_message, .from = "apiserver test"},
    {&api__list_reply__descriptor, on_message, .from = "apiserver test"},
    {&api__delete_collection_reply__descriptor, on_message, .from = "apiserver test"},
    {&api__kinds__descriptor, on_message, .from = "apiserver test"},
    {&api__authorized__descriptor, on_message, .from = "apiserver test"},
    {&audit__decision__descriptor, on_message, .from = "apiserver test"},
    {&audit__command__descriptor, gateway_on_command, .from = "apiserver test"},
    {&keys__reload__descriptor, gateway_on_reload, .from = "apiserver test"},
    {&webhook__read__descriptor, extension_reads_on_read, .from = "controllers test"},
    {&explore__order__descriptor, gateway_on_explore, .from = "admin test"},
    {&actor__metrics__descriptor, on_message, .from = "apiserver test"},
    {&api__watch_events__descriptor, on_message, .from = "apiserver informers test"},
    {&api__log_chunk__descriptor, on_message, .from = "apiserver test"},
    {&api__exec_output__descriptor, on_message, .from = "apiserver test"},
    {&store__status_reply__descriptor, on_message, .from = "store"},
    {&api__lease_renewal_reply__descriptor, on_message, .from = "apiserver"},
    {&actor__up__descriptor, presence_on_up},
    {&actor__stream_credit__descriptor, on_message},
    {&actor__failure__descriptor, on_message},
    {&actor__stream_end__descriptor, on_message},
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
