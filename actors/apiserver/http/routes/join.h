// join - the answer that ends a join, and a replacement.
#pragma once
#include "actors/apiserver/http/gateway.h"
#include "troupe/machines.pb-c.h"

// `machines` is the reply to a list of all Machines.
void join_send_answer(actor_t *me, gateway_request_t *r, const Api__ListReply *machines,
                      const Machines__Machine *joined);
