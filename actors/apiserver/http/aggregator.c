#include "actors/apiserver/http/aggregator.h"
#include "actors/apiserver/http/tables.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/net/http_client.h"
#include "runtime/net/tls_client.h"

typedef Apiregistration__APIService aggregator_service_t;

#define FRONT_PROXY "front-proxy"        // folder of the CA that these servers trust
#define NAME        "front-proxy-client" // this client may name users
// The gateway opens connections itself: clients need no rights to the service. The API server
// (connects.c) asks no webhook about them.
#define AGGREGATOR  "system:aggregator"

typedef struct {
    informer_t *services;
    pki_pair_t front_proxy; // the certificate that other API servers get
} aggregator_state_t;

static aggregator_state_t *state_of(actor_t *me) {
    return gateway_module_state(me, &aggregator_module);
}

informer_t *aggregator_services(actor_t *me) { return state_of(me)->services; }

// ---- which --------------------------------------------------------------------------------------
static const Apiregistration__APIServiceSpec *spec_of(const record_t *r) {
    const aggregator_service_t *api = RECORD_AS(aggregator_service_t, r);
    return api->spec && api->spec->service ? api->spec : NULL;
}

record_t *aggregator_find(actor_t *me, arena_t *arena, const char *group, const char *version) {
    if (!*group || !*version) return NULL;
    const char *name = arena_printf(arena, "%s.%s", version, group); // no other one is valid
    const record_t *r = informer_get(aggregator_services(me), "", name);
    return r && spec_of(r) ? record_ref(r) : NULL;
}

// ---- who the client is --------------------------------------------------------------------------
// A client that acts as a service account need not name its groups.
static void add_account_groups(arena_t *arena, const subject_t *who, text_t *out) {
    static const char accounts[] = "system:serviceaccount:";
    if (*who->groups || !has_prefix(who->name, accounts)) return;
    const char *ns = who->name + strlen(accounts);
    http_head_add(out, "X-Remote-Group", "system:serviceaccounts");
    http_head_add(out, "X-Remote-Group",
                  arena_printf(arena, "system:serviceaccounts:%.*s", (int)strcspn(ns, ":"), ns));
}

// The API server has checked the token, and whether the client may act as this user.
const char *aggregator_identity(actor_t *me, gateway_request_t *r) {
    const user_t *user = r->user;
    text_t out = {.arena = &r->arena};
    subject_t who = {user->name, user->uid, user->groups};
    if (user->token) who = gateway_subject(me, &r->arena, user);
    if (user->token) who.uid = gateway_account_uid(me, &r->arena, user->token);
    http_head_add(&out, "X-Remote-User", who.name);
    if (!is_empty(who.uid)) http_head_add(&out, "X-Remote-Uid", who.uid);
    bool is_known = streq(who.name, "system:anonymous");
    for (const char *const *group = who.groups; *group; group++) {
        http_head_add(&out, "X-Remote-Group", *group);
        is_known |= streq(*group, "system:authenticated");
    }
    if (!is_known) http_head_add(&out, "X-Remote-Group", "system:authenticated");
    add_account_groups(&r->arena, &who, &out);
    for (size_t i = 0; i < user->extra_len; i++) {
        text_t name = {.arena = &r->arena};
        text_add(&name, "X-Remote-Extra-");
        for (const char *c = user->extra[i]->key; *c; c++)
            text_addf(&name, strchr("%/ :\r\n", *c) ? "%%%02X" : "%c", *c);
        for (size_t k = 0; k < user->extra[i]->n_values; k++)
            http_head_add(&out, text_str(&name), user->extra[i]->values[k]);
    }
    return text_str(&out);
}

// ---- passing on ---------------------------------------------------------------------------------
static err_t start_tls(const aggregator_state_t *own, arena_t *arena,
                       const Apiregistration__APIServiceSpec *spec, tls_client_t **ret,
                       why_t *why) {
    tls_trust_t trust = {arena_printf(arena, "%s.%s.svc", spec->service->name,
                                      spec->service->namespace_),
                         {spec->cabundle.data, spec->cabundle.len}};
    err_t err = tls_client_new(spec->insecureskiptlsverify ? NULL : &trust, ret, why);
    if (!err)
        err = tls_client_set_certificate(*ret, own->front_proxy.cert, own->front_proxy.key, why);
    if (err) tls_client_destroy(ret);
    return err;
}

err_t aggregator_connect(actor_t *me, const record_t *service, const char *client, uint64_t tag,
                         uint64_t *ret_ask, tls_client_t **ret_tls, why_t *why) {
    const Apiregistration__APIServiceSpec *spec = spec_of(service);
    arena_t *arena = actor_arena(me);
    err_t err = start_tls(state_of(me), arena, spec, ret_tls, why);
    if (err) return err;
    static const char *masters[] = {"system:masters"};
    Api__Identity as = API__IDENTITY__INIT;
    as.user = AGGREGATOR;
    as.groups = masters;
    as.n_groups = 1;
    as.uid = or_empty(client); // see relays.c of the API server
    Api__PodExec request = API__POD_EXEC__INIT;
    request.namespace_ = spec->service->namespace_;
    request.service = spec->service->name;
    request.service_port = arena_printf(arena, "%d", spec->service->port);
    request.proxy_verb = "get";
    request.as = &as;
    *ret_ask = actor_open(me, API_SERVER, &request.base, STREAM_WINDOW, tag);
    return ERR_OK;
}

// ---- life ---------------------------------------------------------------------------------------
err_t aggregator_renew(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    aggregator_state_t *own = state_of(me);
    pki_ca_t *ca = NULL;
    pki_pair_t pair;
    const char *dir = arena_printf(actor_arena(me), "%s/" FRONT_PROXY, g->args.pki_dir);
    const pki_subject_t subject = {.common_name = NAME};
    err_t err = pki_open_or_create(dir, &ca, why);
    if (!err) err = pki_issue(ca, &subject, &pair, why);
    pki_close(&ca);
    if (err) return err;
    pki_pair_done(&own->front_proxy);
    own->front_proxy = pair;
    return ERR_OK;
}

static err_t start(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    const informer_spec_t spec = {.kind = &apiservice_kind,
                                  .tag = gateway_tag(&aggregator_module, 0),
                                  .shared = true};
    state_of(me)->services = informers_add(&g->informers, &spec);
    return aggregator_renew(me, why);
}

static void stop(actor_t *me) { pki_pair_done(&state_of(me)->front_proxy); }

const gateway_module_t aggregator_module = {.state_size = sizeof(aggregator_state_t),
                                            .start = start,
                                            .stop = stop};
