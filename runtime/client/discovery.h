// discovery - the scheme of an actor that handles arbitrary kinds: the compiled ones at first, then
// also the custom ones that an API server tells of. It is asked at start and every 30 s.
//
//     on_kinds, on_failure:  if (discovery_handle(&self->discovery, me, msg, body)) …
//     on_timer:              if (discovery_timer(&self->discovery, me, tag)) return;
//     anywhere:              scheme_by_plural(self->discovery.scheme, …)
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/base/vec.h"
#include "runtime/client/kinds_reply.h"

enum { DISCOVERY_INTERVAL_MS = 30 * 1000, DISCOVERY_RETRY_MS = 1000 };

typedef struct {
    const scheme_t *scheme; // one reference
    kinds_reply_t told;
    uint64_t tag;       // of its ask and timer: its own within the actor
    bool has_new_kinds; // since discovery_handle was called last
    // The schemes from before a definition changed or removed a version; one reference each. The
    // actor may still point to their kinds.
    VEC(const scheme_t *) former;
} discovery_t;

void discovery_start(discovery_t *d, actor_t *me, uint64_t tag);
void discovery_done(discovery_t *d);
// True: it was its own message (rows Kinds, Failure).
bool discovery_handle(discovery_t *d, actor_t *me, const message_t *msg, const void *body);
void discovery_refresh(discovery_t *d, actor_t *me); // something has changed: asks now
bool discovery_timer(discovery_t *d, actor_t *me, uint64_t tag);
