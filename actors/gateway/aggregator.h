// aggregator - parts of the API that other servers answer: an APIService with a service leads to
// each. The gateway authorizes a request and passes it on, with the client's name in its headers
// and a certificate that these servers trust. Part of the gateway's shell.
#pragma once
#include "actors/gateway/gateway.h"

err_t aggregator_start(actor_t *me, why_t *why) MUST_USE;
// A new certificate for the connections to other API servers.
err_t aggregator_renew(actor_t *me, why_t *why) MUST_USE;
void aggregator_stop(gateway_state_t *g);
// The APIService that leads to another server. *returned*, one reference; NULL: there is none.
record_t *aggregator_find(const gateway_state_t *g, arena_t *arena, const char *group,
                          const char *version);
void aggregator_begin(actor_t *me, open_t *o); // passes the request on to o->service
// Opens a connection to a ready pod of the APIService's server: a stream of Api__ExecOutput.
err_t aggregator_connect(actor_t *me, const record_t *service, uint64_t tag, uint64_t *ret_ask,
                         tls_client_t **ret_tls, why_t *why) MUST_USE;
