#include "runtime/client/kinds_reply.h"
#include "runtime/api/schema/openapi_shared.h"

const char *kinds_reply_state(const kinds_reply_t *t) { return t->state; }

static void forget(kinds_reply_t *t) {
    for (size_t i = 0; i < t->schemas.len; i++) openapi_shared_close(&t->schemas.at[i]);
    vec_reset(&t->schemas);
    vec_reset(&t->kinds);
    arena_clear(&t->arena);
}

// The process has most schemas already, so they are not copied.
static void keep_kind(kinds_reply_t *t, Api__Kind kind) {
    openapi_shared_t *schema = NULL;
    if (!is_empty(kind.schema) && !openapi_shared_open(kind.schema, &schema, NULL))
        kind.schema = "";
    Api__Kind *copy = msg_dup(&t->arena, &kind.base);
    vec_push(&t->kinds, copy);
    if (!schema) return;
    copy->schema = openapi_shared_json(schema);
    vec_push(&t->schemas, schema);
}

// Several questions may be under way: an answer counts if it goes on where the last one ended.
bool kinds_reply_add(kinds_reply_t *t, const Api__Kinds *answer) {
    scheme_state_t now = scheme_state_parse(answer->state), had = scheme_state_parse(t->state);
    if (answer->unchanged) return false;
    size_t first = now.told - answer->n_kinds;
    bool goes_on = now.hash == had.hash && had.told == first && first > 0;
    if (!goes_on && first > 0) return true;
    if (!goes_on) forget(t);
    for (size_t i = 0; i < answer->n_kinds; i++) keep_kind(t, *answer->kinds[i]);
    snprintf(t->state, sizeof t->state, "%s", answer->state);
    t->is_changed = true;
    return now.told < now.len;
}

err_t kinds_reply_scheme(kinds_reply_t *t, const scheme_t *base, const scheme_t **ret_scheme,
                         why_t *why) {
    err_t err = scheme_with(base, t->kinds.at, t->kinds.len, ret_scheme, why);
    t->is_changed = false;
    forget(t); // the scheme has copies
    return err;
}

void kinds_reply_done(kinds_reply_t *t) {
    forget(t);
    vec_done(&t->schemas);
    vec_done(&t->kinds);
    arena_done(&t->arena);
}
