// port_access - decides whether a client of the kubelet's port may read a page.
//
//     certificate ───────────────┬─► SubjectAccessReview for each subresource ─► 200, 403
//     token ─► TokenReview ──────┘
//                        └─► 401
//
// Decisions are kept for some seconds, by a hash of the credential.
#include "actors/kubelet/pages/port.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/format/base64.h"
#include <gnutls/crypto.h>
#include <strings.h>

enum { ALLOWED_MS = 10 * 1000, REFUSED_MS = 2000, CACHE_MAX = 256, TOKEN_MAX_BYTES = 16 << 10 };

typedef struct {
    port_decision_t decision; // its text is `text`
    int64_t until_ms;
    char text[];
} port_cached_t;

// ---- the cache ----------------------------------------------------------------------------------
static map_t *cache_of_port(actor_t *me) { return module_state(me, MODULE_ACCESS); }

void port_access_expire(actor_t *me, int64_t now_ms) {
    map_t *cache = cache_of_port(me);
    size_t at = 0;
    const char *key;
    for (void *value; map_next(cache, &at, &key, &value);)
        if (((const port_cached_t *)value)->until_ms <= now_ms) free(map_remove(cache, key));
    if (map_len(cache)) return;
    map_done(cache);
    *cache = (map_t){0};
}

// Refusals take at most half of the cache, so that they cannot crowd out users.
static void decide(actor_t *me, port_visit_t *v, port_decision_t decision) {
    map_t *cache = cache_of_port(me);
    bool is_allowed = decision.code == 200;
    if (v->key && map_len(cache) < (is_allowed ? CACHE_MAX : CACHE_MAX / 2)) {
        size_t size = strlen(decision.text) + 1;
        port_cached_t *cached = mem_new(sizeof *cached + size);
        cached->decision = decision;
        cached->decision.text = memcpy(cached->text, decision.text, size);
        cached->until_ms = actor_now_ms(me) + (is_allowed ? ALLOWED_MS : REFUSED_MS);
        free(map_put(cache, v->key, cached));
    }
    port_on_decision(me, v, &decision);
}

// Returns NULL if the credential cannot be hashed.
static const char *key_of(port_visit_t *v, const char *token) {
    text_t all = {.arena = &v->arena};
    uint8_t hash[32];
    text_addf(&all, "%s %s", v->subresources[0], v->user ? "user" : "token");
    text_addn(&all, v->user ? v->user : token, strlen(v->user ? v->user : token) + 1);
    for (size_t i = 0; i < v->groups_len; i++)
        text_addn(&all, v->groups[i], strlen(v->groups[i]) + 1);
    if (gnutls_hash_fast(GNUTLS_DIG_SHA256, all.at, all.len, hash)) return NULL;
    return base64_encode(&v->arena, hash, sizeof hash);
}

// ---- rights -------------------------------------------------------------------------------------
static void ask_right(actor_t *me, const port_visit_t *v) {
    Authorization__ResourceAttributes what = AUTHORIZATION__RESOURCE_ATTRIBUTES__INIT;
    Authorization__SubjectAccessReviewSpec who = AUTHORIZATION__SUBJECT_ACCESS_REVIEW_SPEC__INIT;
    Authorization__SubjectAccessReview review = AUTHORIZATION__SUBJECT_ACCESS_REVIEW__INIT;
    what.verb = "get";
    what.version = "v1";
    what.resource = "nodes";
    what.subresource = v->subresources[v->refused];
    what.name = actor_name(me);
    who.resourceattributes = &what;
    who.user = v->user;
    who.uid = v->uid;
    who.groups = v->groups;
    who.n_groups = v->groups_len;
    review.spec = &who;
    api_create(me, &subjectaccessreview_kind, &review.base, module_tag(MODULE_ACCESS, v->id));
}

static void on_right(actor_t *me, port_visit_t *v,
                     const Authorization__SubjectAccessReview *review) {
    if (review->status && review->status->allowed) {
        port_decision_t decision = {200, v->user, SHARES_USER};
        for (size_t i = 0; i < v->groups_len; i++)
            if (shares_rank_of_group(v->groups[i]) > decision.rank)
                decision.rank = shares_rank_of_group(v->groups[i]);
        return decide(me, v, decision);
    }
    if (v->subresources[++v->refused]) return ask_right(me, v);
    const char *text = arena_printf(
        &v->arena, "Forbidden (user=%s, verb=get, resource=nodes, subresource(s)=[%s%s%s])",
        v->user, v->subresources[0], v->subresources[1] ? " " : "", or_empty(v->subresources[1]));
    decide(me, v, (port_decision_t){403, text});
}

// ---- users --------------------------------------------------------------------------------------
static void take_certificate(port_visit_t *v) {
    const char *const *organizations = v->http->organizations;
    size_t len = 0;
    while (organizations[len]) len++;
    v->user = v->http->common_name;
    v->groups = ARENA_ARRAY(&v->arena, const char *, len + 1);
    for (size_t i = 0; i < len; i++) v->groups[v->groups_len++] = organizations[i];
    v->groups[v->groups_len++] = "system:authenticated";
}

// Returns "" if the request has no bearer token that could be valid.
static const char *token_of(const http_exchange_t *x) {
    const char *header = http_request_header(x, "Authorization");
    if (!header || strncasecmp(header, "Bearer ", strlen("Bearer ")) != 0) return "";
    const char *token = header + strlen("Bearer ");
    token += strspn(token, " ");
    for (const unsigned char *c = (const unsigned char *)token; *c; c++)
        if (*c <= ' ' || *c > '~') return "";
    return strlen(token) <= TOKEN_MAX_BYTES ? token : "";
}

static void ask_user(actor_t *me, const port_visit_t *v, const char *token) {
    Authentication__TokenReviewSpec spec = AUTHENTICATION__TOKEN_REVIEW_SPEC__INIT;
    Authentication__TokenReview review = AUTHENTICATION__TOKEN_REVIEW__INIT;
    spec.token = token;
    review.spec = &spec;
    api_create(me, &tokenreview_kind, &review.base, module_tag(MODULE_ACCESS, v->id));
}

static void on_user(actor_t *me, port_visit_t *v, const Authentication__TokenReview *review) {
    const Authentication__TokenReviewStatus *status = review->status;
    if (!status || !status->authenticated || !status->user || is_empty(status->user->username))
        return decide(me, v, (port_decision_t){401, "Unauthorized"});
    v->user = status->user->username;
    v->uid = status->user->uid;
    v->groups = status->user->groups;
    v->groups_len = status->user->n_groups;
    ask_right(me, v);
}

void port_access_check(actor_t *me, port_visit_t *v) {
    const char *token = token_of(v->http);
    v->subresources = page_subresources(&v->arena, v->http->path);
    if (*v->http->common_name) take_certificate(v);
    if (!v->user && !*token)
        return port_on_decision(me, v, &(port_decision_t){401, "Unauthorized"});
    v->key = key_of(v, token);
    const port_cached_t *cached = v->key ? map_get(cache_of_port(me), v->key) : NULL;
    if (cached && cached->until_ms > actor_now_ms(me))
        port_on_decision(me, v, &cached->decision);
    else if (v->user)
        ask_right(me, v);
    else
        ask_user(me, v, token);
}

// ---- the module ---------------------------------------------------------------------------------
static void cannot_decide(actor_t *me, port_visit_t *v) {
    port_on_decision(me, v,
                     &(port_decision_t){
                         503, "the node cannot ask the API server for the rights of this client"});
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    port_visit_t *v = port_visit(me, tag_id(msg->tag));
    void *review;
    if (!v) return;
    if (api_reply_object(&v->arena, body, v->user ? &subjectaccessreview_kind : &tokenreview_kind,
                         &review))
        cannot_decide(me, v);
    else if (v->user)
        on_right(me, v, review);
    else
        on_user(me, v, review);
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    port_visit_t *v = port_visit(me, tag_id(msg->tag));
    if (v) cannot_decide(me, v);
}

const module_t kubelet_access_module = {.state_size = sizeof(map_t),
                                        .replies = {{&api__reply__descriptor, on_reply}},
                                        .on_failure = on_failure};
