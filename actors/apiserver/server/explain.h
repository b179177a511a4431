// explain - names the user of a request and the decision about its rights, for the audit log.
#pragma once
#include "actors/apiserver/server/server.h"
#include "troupe/audit.pb-c.h"

// Decides for a request that the peer `from` has sent. Returns NULL and fills *ret, or returns the
// Status of a token that is not valid.
const Meta__Status *explain_request(arena_t *arena, const rights_t *rights, const char *from,
                                    const char *principal, const Audit__Explain *request,
                                    Audit__Decision *ret);
void explain_on_ask(actor_t *me, const message_t *msg, const void *body);
