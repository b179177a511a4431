// conversion_calls - has webhooks convert cached objects of custom kinds for lists and watches: all
// that one of them needs in one call. What was made stays with the cached object (cached_blob).
#pragma once
#include "actors/apiserver/cache/cache.h"
#include "actors/apiserver/server/jobs.h"
#include "runtime/actor/kit.h"

enum { CONVERSION_MAX_BYTES = 1 << 20 }; // of packed objects in one call, if there are several

// `why` NULL: the objects have that version now.
typedef void (*conversion_told_fn)(actor_t *me, uint64_t arg, const char *why);

// `objects` (taken): those that have no form of the version `asked`, a kind of `scheme`. `told`
// comes later, in any case.
void conversion_calls_ask(actor_t *me, const scheme_t *scheme, const kind_t *asked,
                          cached_list_t *objects, conversion_told_fn told, uint64_t arg);
// The same for a job, which waits for it and is run again, or fails. True: there are no such
// objects.
bool conversion_calls_job(actor_t *me, job_t *job, const kind_t *asked, cached_list_t *objects);
