// told_kinds - the custom kinds as an API server tells them. Schemas are large, so one answer may
// have a part of them; it is asked until nothing is missing.
//
//     ask.known = told_kinds_state(&t);
//     …
//     if (told_kinds_add(&t, answer)) …          // ask again
//     else if (t.is_changed) told_kinds_scheme(&t, base, &scheme, &why)
#pragma once
#include "runtime/api/scheme.h"
#include "runtime/base/vec.h"

typedef struct {
    arena_t arena; // holds the kinds until there is a scheme of them
    VEC(Api__Kind *) kinds;
    char state[64];
    bool is_changed; // since the last scheme
} told_kinds_t;

const char *told_kinds_state(const told_kinds_t *t);            // "": none yet
bool told_kinds_add(told_kinds_t *t, const Api__Kinds *answer); // true: ask for more
// `base` and these kinds. *returned*, one reference.
err_t told_kinds_scheme(told_kinds_t *t, const scheme_t *base, const scheme_t **ret_scheme,
                        why_t *why) MUST_USE;
void told_kinds_done(told_kinds_t *t);
