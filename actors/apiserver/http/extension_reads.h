// extension_reads - reads a path of another API server for the controllers, which have no
// certificate that such a server trusts. Autoscalers get their metrics so, and deleted namespaces
// are emptied. Part of the gateway's shell.
#pragma once
#include "actors/apiserver/http/gateway.h"

// Handles Webhook__Read. The answer is a Webhook__Answer.
void extension_reads_on_read(actor_t *me, const message_t *msg, const void *body);
