// certificates - the gateway's own: what it shows to clients, and what it shows to other API
// servers. Only the CAs are kept on disk. Certificates are made at each start, and again after half
// their time, so that a gateway may run for years; also when the clock was set back, and after each
// step of a rotation.
#include "actors/apiserver/http/aggregator.h"
#include "actors/apiserver/http/server_names.h"
#include "actors/apiserver/http/tables.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/base/fs.h"
#include "runtime/base/log.h"
#include "runtime/crypto/ca_chain.h"
#include "troupe/keys.pb-c.h"
#include <netinet/in.h>

enum {
    RENEW_AFTER_MS_PER_DAY = 24 * 3600 * 1000 / 2,
    SET_BACK_MS = 60 * 1000,
    CHECK_MS = 10 * 1000,
    PEM_MAX_BYTES = 1 << 20,
};

#define USUAL_SERVICE_IP "10.96.0.1"

typedef struct {
    int64_t issued_ms;
    char service_ip[INET6_ADDRSTRLEN]; // address of Service default/kubernetes
    bool has_new_name;                 // the certificate lacks it
} gateway_certificates_t;

static gateway_certificates_t *state_of(actor_t *me) {
    return gateway_module_state(me, &certificates_module);
}

static void on_service(void *arg, const record_t *was, const record_t *is) {
    gateway_certificates_t *own = arg;
    const Core__ServiceSpec *spec = is ? RECORD_AS(Core__Service, is)->spec : NULL;
    const char *ip = or_empty(spec ? spec->clusterip : NULL);
    if (!ip_parse_sloppy(ip).family || streq(ip, own->service_ip)) return;
    snprintf(own->service_ip, sizeof own->service_ip, "%s", ip);
    own->has_new_name = true;
}

// Pods reach the API at the address of this Service. The configuration does not show it: a master
// may have taken the range of services from another one.
static err_t follow_service(actor_t *me, why_t *why) {
    gateway_certificates_t *own = state_of(me);
    gateway_state_t *g = actor_state(me);
    const informer_spec_t spec = {.kind = &service_kind,
                                  .namespace_ = "default",
                                  .field_selector = "metadata.name=kubernetes",
                                  .tag = gateway_tag(&certificates_module, 0)};
    snprintf(own->service_ip, sizeof own->service_ip, USUAL_SERVICE_IP);
    informer_subscribe(informers_add(&g->informers, &spec), on_service, own);
    return ERR_OK;
}

static server_names_t own_names(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    return server_names(actor_arena(me), &g->args, actor_name(me), state_of(me)->service_ip,
                        gateway_api_host(me));
}

const char *gateway_names(actor_t *me) {
    server_names_t names = own_names(me);
    text_t all = {.arena = actor_arena(me)};
    for (const char **n = names.dns_names; *n; n++) text_addf(&all, "%s%s", all.len ? "," : "", *n);
    for (const char **a = names.addresses; *a; a++) text_addf(&all, ",%s", *a);
    return text_str(&all);
}

static err_t issue(actor_t *me, pki_pair_t *ret_pair, why_t *why) {
    gateway_certificates_t *own = state_of(me);
    gateway_state_t *g = actor_state(me);
    server_names_t names = own_names(me);
    const pki_subject_t subject = {.common_name = "kube-apiserver",
                                   .is_server = true,
                                   .dns_names = names.dns_names,
                                   .addresses = names.addresses};
    own->issued_ms = actor_wall_ms(me);
    own->has_new_name = false;
    return pki_issue(g->ca, &subject, ret_pair, why);
}

static tls_options_t tls_options(actor_t *me, const pki_pair_t *pair) {
    const gateway_state_t *g = actor_state(me);
    const char *chain = arena_printf(actor_arena(me), "%s%s", pair->cert, pki_ca_chain(g->ca));
    const char *all = ip_is_v6(g->args.node_ip) ? "::" : NULL;
    return (tls_options_t){.address = is_empty(g->args.address) ? all : g->args.address,
                           .port = (uint16_t)g->args.port,
                           .cert = chain,
                           .key = pair->key,
                           .client_ca = ca_chain_for_clients(actor_arena(me), pki_ca_cert(g->ca)),
                           .pool = g->pool};
}

// Replaces *pem by the file's content, unless `path` is empty.
static err_t read_pem(actor_t *me, const char *path, const char **pem, why_t *why) {
    if (is_empty(path)) return ERR_OK;
    text_t text = {.arena = actor_arena(me)};
    err_t err = fs_read(path, PEM_MAX_BYTES, &text, why);
    *pem = text_str(&text);
    return err;
}

static err_t read_configured_files(actor_t *me, tls_options_t *options, why_t *why) {
    const gateway_args_t *args = &((const gateway_state_t *)actor_state(me))->args;
    err_t err = read_pem(me, args->cert_file, &options->cert, why);
    if (!err) err = read_pem(me, args->key_file, &options->key, why);
    const char *more = "";
    if (!err) err = read_pem(me, args->client_ca_file, &more, why);
    if (!err && !ca_chain_has_ended(more, options->client_ca))
        options->client_ca = arena_printf(actor_arena(me), "%s%s", options->client_ca, more);
    return err;
}

err_t gateway_listen(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    pki_pair_t pair;
    err_t err = issue(me, &pair, why);
    if (err) return err;
    tls_options_t options = tls_options(me, &pair);
    const int listener = (int)g->args.listener_fd;
    if (listener) options.listener = &listener;
    err = read_configured_files(me, &options, why);
    if (!err)
        err = g->http ? http_renew(g->http, &options, why)
                      : http_new(&options, &gateway_http_handler, me, &g->http, why);
    pki_pair_done(&pair);
    return err;
}

static void renew_if_due(actor_t *me) {
    const gateway_certificates_t *own = state_of(me);
    const gateway_state_t *g = actor_state(me);
    why_t why;
    int64_t age_ms = actor_wall_ms(me) - own->issued_ms;
    bool is_fresh =
        age_ms > -SET_BACK_MS && age_ms < (int64_t)PKI_SERVER_DAYS * RENEW_AFTER_MS_PER_DAY;
    if (!g->http || (is_fresh && !own->has_new_name)) return;
    if (gateway_listen(me, &why) || aggregator_renew(me, &why))
        log_error("gateway", "its certificates are not renewed, and end in some months: %s",
                  why.text);
    else
        log_info("gateway", "has new certificates");
}

static err_t reload(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    pki_ca_t *ca = NULL;
    jwt_key_t *token_key = NULL;
    err_t err = pki_open(g->args.pki_dir, &ca, why);
    if (!err) err = jwt_key_open(g->args.pki_dir, &token_key, why);
    if (err) {
        pki_close(&ca);
        return err;
    }
    pki_close(&g->ca);
    jwt_key_close(&g->token_key);
    g->ca = ca;
    g->token_key = token_key;
    gateway_forget_tokens(me);
    if (g->http) err = gateway_listen(me, why);
    return err ? err : aggregator_renew(me, why);
}

void gateway_on_reload(actor_t *me, const message_t *msg, const void *body) {
    const gateway_state_t *g = actor_state(me);
    Keys__Reloaded reply = KEYS__RELOADED__INIT;
    why_t why;
    err_t err = reload(me, &why);
    reply.generation = pki_ca_generation(g->ca);
    if (err)
        actor_fail(me, msg, err, why.text);
    else
        actor_reply(me, msg, &reply.base);
}

void gateway_renew_certificate(actor_t *me) { state_of(me)->has_new_name = true; }

static void settle(actor_t *me) {
    if (state_of(me)->has_new_name) renew_if_due(me);
}

const gateway_module_t certificates_module = {.state_size = sizeof(gateway_certificates_t),
                                              .start = follow_service,
                                              .on_tick = renew_if_due,
                                              .tick_ms = CHECK_MS,
                                              .settle = settle};
