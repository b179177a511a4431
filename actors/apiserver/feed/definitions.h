// definitions - what the feed reports about custom kinds. Private.
#pragma once
#include "actors/apiserver/server/server.h"

extern const job_type_t kinds_job; // answers ListKinds

void definitions_reset(actor_t *me); // the store is read anew: none is known
// Takes a CustomResourceDefinition as it is now; `value` of length 0: it is gone.
void definitions_learn(actor_t *me, bytes_t path, bytes_t value);
// An object is gone: its definition may have waited for that.
void definitions_on_removed(actor_t *me, const kind_t *k);
void definitions_set_scheme(actor_t *me, const scheme_t *scheme); // takes the reference
