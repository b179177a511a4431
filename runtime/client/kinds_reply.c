#include "runtime/client/kinds_reply.h"

const char *kinds_reply_state(const kinds_reply_t *t) { return t->state; }

static void forget(kinds_reply_t *t) {
    vec_reset(&t->kinds);
    arena_clear(&t->arena);
}

// Several questions may be under way: an answer counts if it goes on where the last one ended.
bool kinds_reply_add(kinds_reply_t *t, const Api__Kinds *answer) {
    scheme_state_t now = scheme_state_parse(answer->state), had = scheme_state_parse(t->state);
    if (answer->unchanged) return false;
    size_t first = now.told - answer->n_kinds;
    bool goes_on = now.hash == had.hash && had.told == first && first > 0;
    if (!goes_on && first > 0) return true;
    if (!goes_on) forget(t);
    for (size_t i = 0; i < answer->n_kinds; i++)
        vec_push(&t->kinds, (Api__Kind *)msg_dup(&t->arena, &answer->kinds[i]->base));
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
    vec_done(&t->kinds);
    arena_done(&t->arena);
}
