// kinds_reply - the custom kinds as an API server sends them. Schemas are large, so one answer may
// have a part of them; it is asked until nothing is missing.
//
//     ask.known = kinds_reply_state(&t);
//     …
//     if (kinds_reply_add(&t, answer)) …          // ask again
//     else if (t.is_changed) kinds_reply_scheme(&t, base, &scheme, &why)
#pragma once
#include "runtime/api/scheme.h"
#include "runtime/base/vec.h"

typedef struct {
    arena_t arena; // holds the kinds until there is a scheme of them
    VEC(Api__Kind *) kinds;
    VEC(struct openapi_shared *) schemas; // used by `kinds`; one reference each
    char state[64];
    bool is_changed; // since the last scheme
} kinds_reply_t;

const char *kinds_reply_state(const kinds_reply_t *t);            // "": none yet
bool kinds_reply_add(kinds_reply_t *t, const Api__Kinds *answer); // true: ask for more
// `base` and these kinds. *returned*, one reference.
err_t kinds_reply_scheme(kinds_reply_t *t, const scheme_t *base, const scheme_t **ret_scheme,
                         why_t *why) MUST_USE;
void kinds_reply_done(kinds_reply_t *t);
