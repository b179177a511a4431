// port_access - decides whether a client of the kubelet's port may read a page.
//
//     certificate ───────────────┬─► SubjectAccessReview for each subresource ─► 200, 403
//     token ─► TokenReview ──────┘
//                        └─► 401
//
// Decisions are kept for some seconds, by a hash of the credential. The port's process reads
// requests of strangers, so the kubelet verifies each certificate itself, and sends the port a page
// only after it has allowed a client to read such a page.
#include "actors/kubelet/server/port.h"
#include "k8s/authentication_v1.pb-c.h"
#include "k8s/authorization_v1.pb-c.h"
#include "runtime/format/base64.h"
#include "runtime/net/tls.h"
#include <gnutls/crypto.h>

enum { ALLOWED_MS = 10 * 1000, REFUSED_MS = 2000, CACHE_MAX = 256, CHECKS_MAX = 4096 };
enum { GRANT_MS = 30 * 1000 }; // from a decision to the port's request for the page

typedef struct {
    int code;         // 200, 401, 403 or 503
    const char *text; // with 200 the user's name, else the body of the refusal
    shares_rank_t rank;
} port_decision_t;

// One client whose rights are being asked for.
typedef struct {
    uint64_t id;
    caller_t *port; // owned
    arena_t arena;
    const char *key; // of the decision in the cache
    const char *user, *uid;
    const char **groups;
    size_t groups_len;
    const char *const *subresources;
    size_t refused; // how many of them
} port_check_t;

typedef struct {
    map_t cache;   // key -> port_cached_t, owned
    map_t grants;  // subresource -> int64_t: when it was last allowed; owned
    imap_t checks; // id -> port_check_t, owned
    uint64_t last_id;
} port_access_t;

typedef struct {
    port_decision_t decision; // its text is `text`
    int64_t until_ms;
    char text[];
} port_cached_t;

static port_access_t *state_of(actor_t *me) { return module_state(me, MODULE_ACCESS); }

static void free_check(actor_t *me, port_check_t *v) {
    imap_remove(&state_of(me)->checks, v->id);
    caller_drop(&v->port);
    arena_done(&v->arena);
    free(v);
}

static void note_grant(actor_t *me, const char *subresource) {
    int64_t *granted_ms = NEW(int64_t);
    *granted_ms = actor_now_ms(me);
    free(map_put(&state_of(me)->grants, subresource, granted_ms));
}

bool port_access_was_granted(actor_t *me, const char *path) {
    const int64_t *granted_ms =
        map_get(&state_of(me)->grants, page_subresources(actor_arena(me), path)[0]);
    return granted_ms && actor_now_ms(me) - *granted_ms < GRANT_MS;
}

// Frees the check.
static void finish(actor_t *me, port_check_t *v, const port_decision_t *decision) {
    if (decision->code == 200) note_grant(me, v->subresources[0]);
    Port__Decision reply = PORT__DECISION__INIT;
    reply.code = decision->code;
    reply.text = decision->text;
    reply.rank = decision->rank;
    caller_reply(me, &v->port, &reply.base);
    free_check(me, v);
}

// ---- the cache ----------------------------------------------------------------------------------
static map_t *cache_of_port(actor_t *me) { return &state_of(me)->cache; }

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
static void decide(actor_t *me, port_check_t *v, port_decision_t decision) {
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
    finish(me, v, &decision);
}

// Returns NULL if the credential cannot be hashed.
static const char *key_of(port_check_t *v, const Port__Authorize *who) {
    text_t all = {.arena = &v->arena};
    uint8_t hash[32];
    text_addf(&all, "%s %s %s", v->subresources[0], *who->chain ? "chain" : "token",
              *who->chain ? who->chain : who->token);
    if (gnutls_hash_fast(GNUTLS_DIG_SHA256, all.at, all.len, hash)) return NULL;
    return base64_encode(&v->arena, hash, sizeof hash);
}

// ---- rights -------------------------------------------------------------------------------------
static void ask_right(actor_t *me, const port_check_t *v) {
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

static void on_right(actor_t *me, port_check_t *v,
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
static void cannot_decide(actor_t *me, port_check_t *v) {
    finish(me, v,
           &(port_decision_t){503,
                              "the node cannot ask the API server for the rights of this client"});
}

static void check_certificate(actor_t *me, port_check_t *v, const char *chain) {
    if (!port_key_client_ca(me)) return cannot_decide(me, v);
    const tls_subject_t subject = tls_subject_of_chain(&v->arena, chain, port_key_client_ca(me));
    if (!*subject.common_name) return decide(me, v, (port_decision_t){401, "Unauthorized"});
    while (subject.organizations[v->groups_len]) v->groups_len++;
    v->user = subject.common_name;
    v->groups = ARENA_ARRAY(&v->arena, const char *, v->groups_len + 1);
    for (size_t i = 0; i < v->groups_len; i++) v->groups[i] = subject.organizations[i];
    v->groups[v->groups_len++] = "system:authenticated";
    ask_right(me, v);
}

static void ask_user(actor_t *me, const port_check_t *v, const char *token) {
    Authentication__TokenReviewSpec spec = AUTHENTICATION__TOKEN_REVIEW_SPEC__INIT;
    Authentication__TokenReview review = AUTHENTICATION__TOKEN_REVIEW__INIT;
    spec.token = token;
    review.spec = &spec;
    api_create(me, &tokenreview_kind, &review.base, module_tag(MODULE_ACCESS, v->id));
}

static void on_user(actor_t *me, port_check_t *v, const Authentication__TokenReview *review) {
    const Authentication__TokenReviewStatus *status = review->status;
    if (!status || !status->authenticated || !status->user || is_empty(status->user->username))
        return decide(me, v, (port_decision_t){401, "Unauthorized"});
    v->user = status->user->username;
    v->uid = status->user->uid;
    v->groups = status->user->groups;
    v->groups_len = status->user->n_groups;
    ask_right(me, v);
}

void kubelet_on_port_authorize(actor_t *me, const message_t *msg, const void *body) {
    port_access_t *k = state_of(me);
    const Port__Authorize *who = body;
    if (!port_check_sender(me, msg)) return;
    if (imap_len(&k->checks) >= CHECKS_MAX)
        return actor_fail(me, msg, ERR_OVERLOADED, "too many clients wait for their rights");
    port_check_t *v = NEW(port_check_t);
    *v = (port_check_t){.id = ++k->last_id, .port = actor_keep_caller(me, msg)};
    imap_put(&k->checks, v->id, v);
    v->subresources = page_subresources(&v->arena, who->path);
    v->key = key_of(v, who);
    const port_cached_t *cached = v->key ? map_get(cache_of_port(me), v->key) : NULL;
    if (cached && cached->until_ms > actor_now_ms(me))
        finish(me, v, &cached->decision);
    else if (*who->chain)
        check_certificate(me, v, who->chain);
    else
        ask_user(me, v, who->token);
}

// ---- the module ---------------------------------------------------------------------------------
static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    port_check_t *v = imap_get(&state_of(me)->checks, tag_id(msg->tag));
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
    port_check_t *v = imap_get(&state_of(me)->checks, tag_id(msg->tag));
    if (v) cannot_decide(me, v);
}

static void stop(actor_t *me) {
    size_t at = 0;
    for (void *v; imap_next(&state_of(me)->checks, &at, NULL, &v);) free_check(me, v);
    imap_done(&state_of(me)->checks);
    port_access_expire(me, INT64_MAX);
    at = 0;
    const char *subresource;
    for (void *ms; map_next(&state_of(me)->grants, &at, &subresource, &ms);) free(ms);
    map_done(&state_of(me)->grants);
}

const module_t kubelet_access_module = {.state_size = sizeof(port_access_t),
                                        .stop = stop,
                                        .replies = {{&api__reply__descriptor, on_reply}},
                                        .on_failure = on_failure};
