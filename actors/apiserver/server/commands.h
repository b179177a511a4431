// commands - sends the requests of command lines to a gateway, which writes them to its audit log.
//
// Each function does nothing for other senders, and while the gateway has no audit policy.
#pragma once
#include "actors/apiserver/server/server.h"

// Reports a request that gets no job. With `refusal` NULL its outcome is not known.
void commands_note(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                   const Meta__Status *refusal);
// These follow the request of a job. The first commands_end reports it; `refusal` may be NULL.
void commands_begin(actor_t *me, const message_t *msg, const ProtobufCMessage *body,
                    const job_t *job);
void commands_reply(actor_t *me, const job_t *job, const kind_t *k, const Api__Reply *reply);
void commands_end(actor_t *me, const job_t *job, const Meta__Status *refusal);
