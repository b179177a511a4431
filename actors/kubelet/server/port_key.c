// port_key - gets the certificate of the kubelet's port from an API server, and keeps it current.
// The key is made here, and stays in memory.
#include "actors/kubelet/server/port.h"
#include "runtime/base/log.h"
#include "runtime/crypto/pkcs10.h"
#include "troupe/keys.pb-c.h"

enum { INCOMPLETE_AGAIN_MS = 60 * 1000 }; // another node may have given up a name

typedef struct {
    caller_t *port; // waits for the outcome of the ask; owned
    uint64_t ask;   // 0: none is open
    char *key;      // of the request in that ask; NULL: it only asks for the state
    uint64_t state; // as in the answer that had the certificate
    int64_t issued_wall_ms, ends_wall_ms; // 0: there is no certificate
    int64_t signed_ms;                    // the last answer with a certificate
    char *left_out;                       // as in that answer
    char *client_ca;                      // as in that answer
    char *problem;                        // that was reported last; NULL: none
} port_key_t;

static port_key_t *state_of(actor_t *me) { return module_state(me, MODULE_PORT_KEY); }

static void report(actor_t *me, const char *what, const char *why) {
    kubelet_t *self = actor_state(me);
    port_key_t *k = state_of(me);
    const record_t *node = informer_get(self->node, NULL, actor_name(me));
    if (streq(or_empty(k->problem), why)) return;
    free(k->problem);
    k->problem = str_dup(why);
    if (!*why) return;
    log_warn(actor_address(me), "port %lld %s: %s", (long long)self->args.port, what, why);
    if (node)
        recorder_event(&self->recorder, me, kubelet_node_kind(), node->object, NULL, EVENT_WARNING,
                       "KubeletCertificate", "Port %lld %s: %s", (long long)self->args.port, what,
                       why);
}

static void send_nothing_new(actor_t *me) {
    const Port__Certificate none = PORT__CERTIFICATE__INIT;
    if (state_of(me)->port) caller_reply(me, &state_of(me)->port, &none.base);
}

static void fail(actor_t *me, const char *why) {
    report(me, "gets no certificate", why);
    send_nothing_new(me);
}

static void ask(actor_t *me, bool wants_certificate) {
    port_key_t *k = state_of(me);
    pki_pair_t pair = {0};
    why_t why;
    if (wants_certificate && pkcs10_new("kubelet", &pair, &why)) return fail(me, why.text);
    Keys__SignKubelet request = KEYS__SIGN_KUBELET__INIT;
    request.request = or_empty(pair.cert);
    k->ask =
        actor_ask(me, API_SERVER, &request.base, API_TIMEOUT_MS, module_tag(MODULE_PORT_KEY, 0));
    k->key = x_steal(&pair.key);
    pki_pair_done(&pair);
}

// Also true if there is none, and if the clock was set back.
static bool is_old(actor_t *me) {
    enum { SET_BACK_MS = 60 * 1000, AGE_MIN_MS = 60 * 60 * 1000 };
    const port_key_t *k = state_of(me);
    int64_t age_ms = actor_wall_ms(me) - k->issued_wall_ms;
    int64_t half_ms = (k->ends_wall_ms - k->issued_wall_ms) / 2;
    return !k->ends_wall_ms || age_ms < -SET_BACK_MS ||
           age_ms > (half_ms > AGE_MIN_MS ? half_ms : AGE_MIN_MS);
}

static void count_requests(actor_t *me, const Port__Refresh *refresh) {
    enum { CODES_MAX = 600 };
    for (size_t code = 0; code < refresh->n_served && code < CODES_MAX; code++)
        if (refresh->served[code])
            actor_count(me,
                        arena_printf(actor_arena(me), "kubelet_port_requests_total{code=\"%zu\"}",
                                     code),
                        refresh->served[code]);
}

// Gets a certificate if there is none, or if it is old, or if the CA or the node's addresses have
// changed.
void kubelet_on_port_refresh(actor_t *me, const message_t *msg, const void *body) {
    port_key_t *k = state_of(me);
    if (!port_check_sender(me, msg)) return;
    port_access_expire(me, actor_now_ms(me));
    count_requests(me, body);
    caller_drop(&k->port);
    k->port = actor_keep_caller(me, msg);
    if (!((const Port__Refresh *)body)->has_certificate) k->ends_wall_ms = 0;
    bool may_get_more =
        !is_empty(k->left_out) && actor_now_ms(me) - k->signed_ms >= INCOMPLETE_AGAIN_MS;
    if (!k->ask) ask(me, is_old(me) || may_get_more);
}

static void on_answer(actor_t *me, const message_t *msg, const void *body) {
    const Keys__KubeletCertificate *answer = body;
    port_key_t *k = state_of(me);
    CLEANUP(free_charp) char *key = x_steal(&k->key);
    k->ask = 0;
    if (!key && (answer->state != k->state || !k->ends_wall_ms)) return ask(me, true);
    if (!key) return send_nothing_new(me);
    k->signed_ms = actor_now_ms(me);
    if (!is_old(me) && answer->state == k->state && streq(answer->left_out, or_empty(k->left_out)))
        return send_nothing_new(me);
    Port__Certificate pem = PORT__CERTIFICATE__INIT;
    pem.chain = answer->chain;
    pem.key = key;
    pem.client_ca = answer->client_ca;
    caller_reply(me, &k->port, &pem.base);
    const char *own = pki_first_cert(actor_arena(me), answer->chain);
    k->state = answer->state;
    free(k->client_ca);
    k->client_ca = str_dup(answer->client_ca);
    k->issued_wall_ms = actor_wall_ms(me);
    k->ends_wall_ms = pki_ends_wall_ms(own, strlen(own));
    free(k->left_out);
    k->left_out = str_dup(answer->left_out);
    report(me, "has a certificate that lacks a name of the node", answer->left_out);
}

// A certificate that is in use outlasts a short failure of the API server.
static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    port_key_t *k = state_of(me);
    bool had_request = k->key;
    k->ask = 0;
    free(x_steal(&k->key));
    if (had_request) report(me, "gets no certificate", failure->why);
    send_nothing_new(me);
}

const char *port_key_client_ca(actor_t *me) { return state_of(me)->client_ca; }

void port_key_forget(actor_t *me) {
    port_key_t *k = state_of(me);
    if (k->ask) actor_forget(me, k->ask);
    caller_drop(&k->port);
    free(k->key);
    free(k->left_out);
    free(k->client_ca);
    free(k->problem);
    *k = (port_key_t){0};
}

void port_key_collect(actor_t *me, metrics_sink_t *sink) {
    const port_key_t *k = state_of(me);
    if (k->ends_wall_ms)
        metrics_add_gauge(sink, "kubelet_certificate_manager_server_ttl_seconds", NULL,
                          (k->ends_wall_ms - actor_wall_ms(me)) / 1000);
}

const module_t kubelet_port_key_module = {.state_size = sizeof(port_key_t),
                                          .stop = port_key_forget,
                                          .replies = {{&keys__kubelet_certificate__descriptor,
                                                       on_answer}},
                                          .on_failure = on_failure};
