// oidc_stage - finds the user of a token from a configured issuer, and keeps the issuers' keys.
//
// A token that is not accepted here goes on as any unknown one does, and gets 401. Only requests
// with a key that is not known yet wait for the issuer, and only while its last fetch has worked.
#include "actors/apiserver/http/auth/oidc_claims.h"
#include "actors/apiserver/http/auth/oidc_fetch.h"
#include "actors/apiserver/http/tables.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"
#include "runtime/io/typed_file.h"

enum {
    STEP_TIMEOUT_MS = 10 * 1000, // for each lookup, each address and each answer of a fetch
    FETCH_PAUSE_MS = 2 * 1000,   // anyone can ask for a fetch, with an unknown key
    REFRESH_MS = 10 * 60 * 1000, // ends the tokens of keys that the issuer has withdrawn
    LOG_PAUSE_MS = 1000,
    WAITING_MAX = 256,
};
static const backoff_t retry_backoff = {.first_ms = FETCH_PAUSE_MS, .max_ms = 30 * 1000};

typedef struct {
    jwks_t *keys;          // NULL: none yet
    oidc_fetch_t *fetch;   // NULL: none is running
    int64_t fetched_ms;    // when the last one ended
    int64_t retry_ms;      // 0: the last one has worked
    VEC(uint64_t) waiting; // ids of requests
} oidc_keys_t;

typedef struct {
    arena_t arena;
    oidc_config_t config;
    oidc_keys_t *keys; // one for each issuer
    int64_t next_log_ms;
} oidc_state_t;

static oidc_state_t *state_of(actor_t *me) { return gateway_module_state(me, &oidc_module); }

// ---- tokens -------------------------------------------------------------------------------------
static void log_refusal(actor_t *me, const oidc_issuer_t *issuer, const char *why) {
    oidc_state_t *s = state_of(me);
    if (actor_now_ms(me) < s->next_log_ms) return;
    s->next_log_ms = actor_now_ms(me) + LOG_PAUSE_MS;
    log_info("gateway", "a token of issuer %s is refused: %s", issuer->url, why);
}

static bool wait_for_keys(actor_t *me, size_t issuer, const gateway_request_t *r) {
    oidc_keys_t *k = &state_of(me)->keys[issuer];
    if (k->retry_ms || k->waiting.len == WAITING_MAX) return false;
    int64_t pause_ms = k->fetched_ms + FETCH_PAUSE_MS - actor_now_ms(me);
    if (!k->fetch && !k->waiting.len)
        actor_timer(me, gateway_tag(&oidc_module, issuer), pause_ms > 0 ? pause_ms : 0);
    vec_push(&k->waiting, r->id);
    return true;
}

// Checks the token in a TokenReview once that is read, else the sender's. Stores its user in the
// request. Returns false if the request waits.
static bool check_token(actor_t *me, gateway_request_t *r, bool may_wait) {
    const oidc_state_t *s = state_of(me);
    arena_t scratch CLEANUP(arena_done) = {0};
    oidc_token_t token;
    why_t why;
    const char *reviewed = r->translated.reviewed_token;
    const user_t *user;
    if (!oidc_token_read(&scratch, &s->config,
                         reviewed ? reviewed : users_bearer_token(&scratch, r->http), &token))
        return true;
    const oidc_issuer_t *issuer = &s->config.issuers[token.issuer];
    const jwks_t *keys = s->keys[token.issuer].keys;
    jwks_check_t check = jwks_check(&scratch, keys, &token.parts);
    if (check == JWKS_KEY_UNKNOWN && may_wait && wait_for_keys(me, token.issuer, r)) return false;
    if (check != JWKS_SIGNED)
        log_refusal(me, issuer,
                    keys ? "no key of the issuer has signed it" : "the keys could not be fetched");
    else if (oidc_claims_user(&r->arena, issuer, token.claims, actor_wall_ms(me), &user, &why))
        log_refusal(me, issuer, why.text);
    else if (reviewed)
        translate_set_reviewed(&r->arena, user, &r->translated);
    else
        r->user = user;
    return true;
}

bool gateway_check_oidc(actor_t *me, gateway_request_t *r) {
    const oidc_config_t *config = &state_of(me)->config;
    if (!state_of(me)->keys || *r->http->common_name) return true;
    if (*users_bearer_token(&r->arena, r->http)) return check_token(me, r, true);
    if (oidc_config_allows_anonymous(config, r->http->path)) return true;
    gateway_send_status(r, status_new(&r->arena, 401, "Unauthorized", "Unauthorized"));
    return false;
}

bool gateway_review_oidc(actor_t *me, gateway_request_t *r) {
    return !r->translated.reviewed_token || !state_of(me)->keys || check_token(me, r, true);
}

// ---- keys ---------------------------------------------------------------------------------------
// Takes `keys`. NULL: the fetch has failed, and the keys of an earlier one stay in use.
static void end_fetch(actor_t *me, size_t issuer, jwks_t *keys, const char *why) {
    oidc_state_t *s = state_of(me);
    oidc_keys_t *k = &s->keys[issuer];
    const char *url = s->config.issuers[issuer].url;
    if (keys) {
        if (k->retry_ms || !k->keys) log_info("gateway", "the keys of issuer %s are fetched", url);
        jwks_destroy(&k->keys);
        k->keys = keys;
        k->retry_ms = 0;
    } else {
        k->retry_ms = backoff_next_ms(retry_backoff, k->retry_ms);
        log_warn("gateway", "the keys of issuer %s cannot be fetched: %s: %s; %s", url,
                 k->fetch->url, why, k->keys ? "the known keys stay in use" : "its tokens get 401");
    }
    oidc_fetch_destroy(me, &k->fetch);
    k->fetched_ms = actor_now_ms(me);
    actor_timer(me, gateway_tag(&oidc_module, issuer), keys ? REFRESH_MS : k->retry_ms);
    for (size_t i = 0; i < k->waiting.len; i++) {
        gateway_request_t *r = gateway_find(me, k->waiting.at[i]);
        if (r && check_token(me, r, false)) gateway_continue(me, r);
    }
    vec_reset(&k->waiting);
}

// The timer of an issuer begins a fetch, or ends one that takes too long.
static void on_timer(actor_t *me, uint64_t issuer) {
    oidc_state_t *s = state_of(me);
    oidc_keys_t *k = &s->keys[issuer];
    why_t why;
    if (k->fetch)
        end_fetch(me, issuer, NULL, "timed out");
    else if (oidc_fetch_new(me, &s->config.issuers[issuer], &k->fetch, &why))
        end_fetch(me, issuer, NULL, why.text);
    else
        actor_timer(me, gateway_tag(&oidc_module, issuer), STEP_TIMEOUT_MS);
}

static void on_fd(actor_t *me, int fd) {
    const oidc_state_t *s = state_of(me);
    for (size_t i = 0; i < s->config.len; i++) {
        if (!s->keys[i].fetch || s->keys[i].fetch->fd != fd) continue;
        jwks_t *keys;
        why_t why;
        size_t step = s->keys[i].fetch->step;
        if (oidc_fetch_on_fd(me, s->keys[i].fetch, &keys, &why) || keys)
            end_fetch(me, i, keys, why.text);
        else if (s->keys[i].fetch->step != step)
            actor_timer(me, gateway_tag(&oidc_module, i), STEP_TIMEOUT_MS);
        return;
    }
}

// ---- the module ---------------------------------------------------------------------------------
static err_t start(actor_t *me, why_t *why) {
    const gateway_state_t *g = actor_state(me);
    oidc_state_t *s = state_of(me);
    const char *path = g->args.authentication_config;
    text_t text;
    if (is_empty(path)) return ERR_OK;
    err_t err = typed_file_read(&s->arena, path, &text, why);
    if (!err) err = oidc_config_parse(&s->arena, path, text_str(&text), &s->config, why);
    if (err) return err;
    s->keys = ARENA_ARRAY(&s->arena, oidc_keys_t, s->config.len + 1);
    for (size_t i = 0; i < s->config.len; i++) on_timer(me, i);
    return ERR_OK;
}

static void stop(actor_t *me) {
    oidc_state_t *s = state_of(me);
    for (size_t i = 0; i < s->config.len; i++) {
        oidc_fetch_destroy(me, &s->keys[i].fetch);
        jwks_destroy(&s->keys[i].keys);
        vec_done(&s->keys[i].waiting);
    }
    arena_done(&s->arena);
}

const gateway_module_t oidc_module = {.state_size = sizeof(oidc_state_t),
                                      .start = start,
                                      .on_timer = on_timer,
                                      .on_fd = on_fd,
                                      .stop = stop};
