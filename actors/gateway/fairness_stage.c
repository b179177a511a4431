// fairness_stage - requests wait for their turn (fairness_queues.h) before the API server is asked.
//
// A request has its seat until its answer is sent, a stream until it has begun. What waits is begun
// after gateway_next, not where a seat gets free: that is inside of the HTTP server.
#include "actors/gateway/gateway.h"
#include "runtime/api/tree/node.h"

enum { SUBJECTS_MAX = 4096 };

// ---- who asks -----------------------------------------------------------------------------------
// The account of a token that this cluster has signed; "": another token. Checking a signature
// takes long, so the last ones are remembered.
static const char *account_of(gateway_state_t *g, arena_t *arena, const char *token) {
    const char *known = map_get(&g->accounts, token);
    if (known) return known;
    const char *claims = jwt_verify(arena, g->token_key, token), *name = NULL;
    node_t *tree = NULL;
    why_t why;
    if (claims && !node_parse_json(arena, claims, strlen(claims), JWT_MAX_BYTES, &tree, &why))
        name = node_get_str(tree, "sub");
    if (!name) return "";
    if (map_len(&g->accounts) >= SUBJECTS_MAX) gateway_forget_accounts(g);
    char *kept = str_dup(name);
    map_put(&g->accounts, token, kept);
    return kept;
}

void gateway_forget_accounts(gateway_state_t *g) {
    size_t at = 0;
    void *name;
    while (map_next(&g->accounts, &at, NULL, &name)) free(name);
    map_done(&g->accounts);
    g->accounts = (map_t){0};
}

subject_t gateway_subject(gateway_state_t *g, arena_t *arena, const user_t *user) {
    static const char *const none[] = {"system:unauthenticated", NULL};
    static const char accounts[] = "system:serviceaccount:";
    while (user->by) user = user->by; // whether it may act as another one is not decided yet
    if (!user->token) return (subject_t){user->name, user->uid, user->groups};
    const char *name = account_of(g, arena, user->token);
    if (strncmp(name, accounts, strlen(accounts)) != 0)
        return (subject_t){"system:anonymous", "", none};
    const char *ns = name + strlen(accounts);
    const char **groups = ARENA_ARRAY(arena, const char *, 4);
    groups[0] = "system:serviceaccounts";
    groups[1] = arena_printf(arena, "system:serviceaccounts:%.*s", (int)strcspn(ns, ":"), ns);
    groups[2] = "system:authenticated";
    return (subject_t){arena_strdup(arena, name), "", groups};
}

// ---- turns --------------------------------------------------------------------------------------
void gateway_send_too_many(actor_t *me, open_t *o, const char *level, const char *text) {
    static const http_header_t headers[] = {{"Retry-After", "1"}, {NULL, NULL}};
    text_t body = TEXT_HEAP;
    text_add(&body, text);
    actor_count(me, arena_printf(&o->arena, "gateway_rejected_total{level=\"%s\"}", level), 1);
    http_answer(o->http, 429, "text/plain; charset=utf-8", headers, &body);
}

static void refuse(actor_t *me, open_t *o) {
    gateway_send_too_many(me, o, fairness_level_name(o->level),
                          "Too many requests, please try again later.\n");
}

bool gateway_take_seat(actor_t *me, open_t *o, const subject_t *who) {
    gateway_state_t *g = actor_state(me);
    const rest_route_t *r = &o->route;
    const fairness_subject_t subject = {who->name, who->groups, r->group, r->plural, r->ns};
    o->level = r->kind == ROUTE_HEALTH ? -1 : fairness_level(&subject);
    o->flow = who->name;
    switch (fairness_enter(&g->flows, o->level, o->flow, o->id, actor_now_ms(me))) {
    case FAIRNESS_RUNS: o->has_seat = true; return true;
    case FAIRNESS_WAITS: o->waits = true; return false;
    case FAIRNESS_REFUSED: refuse(me, o); return false;
    }
    return false;
}

void gateway_leave_seat(gateway_state_t *g, open_t *o) {
    if (o->waits) fairness_forget(&g->flows, o->level, o->flow, o->id);
    uint64_t next = o->has_seat ? fairness_leave(&g->flows, o->level) : 0;
    if (next) vec_push(&g->next, next);
    o->waits = o->has_seat = false;
}

open_t *gateway_next(gateway_state_t *g) {
    while (g->next.len) {
        open_t *o = imap_get(&g->open, g->next.at[--g->next.len]);
        if (!o) continue;
        o->waits = false;
        o->has_seat = true;
        return o;
    }
    return NULL;
}

void gateway_refuse_late(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    uint64_t id;
    while ((id = fairness_late(&g->flows, actor_now_ms(me)))) {
        open_t *o = imap_get(&g->open, id);
        o->waits = false;
        refuse(me, o);
    }
}

// ---- watches ------------------------------------------------------------------------------------
bool gateway_count_watch(actor_t *me, open_t *o) {
    gateway_state_t *g = actor_state(me);
    size_t *count = map_get(&g->watches, o->flow);
    if (count && *count >= (size_t)g->args.watches_max) {
        gateway_send_too_many(
            me, o, "watches",
            arena_printf(&o->arena,
                         "User \"%s\" has %zu watches and logs open, which is the limit. "
                         "Close some, or raise watchesMax of the gateway.\n",
                         o->flow, *count));
        return false;
    }
    if (!count) map_put(&g->watches, o->flow, count = NEW(size_t));
    ++*count;
    o->is_counted = true;
    return true;
}

void gateway_uncount_watch(gateway_state_t *g, open_t *o) {
    size_t *count = o->is_counted ? map_get(&g->watches, o->flow) : NULL;
    if (count && !--*count) free(map_remove(&g->watches, o->flow));
    o->is_counted = false;
}
