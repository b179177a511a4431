// aggregator - parts of the API that other servers answer: an APIService with a service leads to
// each. The gateway authorizes a request and passes it on, with the client's name in its headers
// and a certificate that these servers trust. Part of the gateway's shell.
#pragma once
#include "actors/apiserver/http/gateway.h"
#include "runtime/net/tls_client.h"

informer_t *aggregator_services(actor_t *me); // the APIServices
// A new certificate for the connections to other API servers.
err_t aggregator_renew(actor_t *me, why_t *why) MUST_USE;
// The APIService that leads to another server. *returned*, one reference; NULL: there is none.
record_t *aggregator_find(actor_t *me, arena_t *arena, const char *group, const char *version);
// Returns the headers that name the client to the other server.
const char *aggregator_identity(actor_t *me, gateway_request_t *r);
// Opens a connection to a ready pod of the APIService's server: a stream of Api__ExecOutput.
// The stream counts in the share of the user `client`; NULL: in the reserve.
err_t aggregator_connect(actor_t *me, const record_t *service, const char *client, uint64_t tag,
                         uint64_t *ret_ask, tls_client_t **ret_tls, why_t *why) MUST_USE;
