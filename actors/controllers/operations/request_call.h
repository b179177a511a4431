// request_call - sends what a restore_client_t wants, and keeps the answers for its next run.
#pragma once
#include "actors/controllers/controller.h"
#include "actors/shared/restore/restore_client.h"

// `answers` begins zeroed. Inside sync.
void request_call_perform(map_t *answers, controller_t *c, const restore_client_t *client);
// Takes the outcome of a WRITE_ASK.
void request_call_on_reply(const map_t *answers, controller_t *c, const write_t *w,
                           const ProtobufCMessage *reply, const api_failure_t *failure);
// Returns true if the stream is one of these requests, and it has ended.
bool request_call_on_stream(const map_t *answers, controller_t *c, uint64_t id,
                            const ProtobufCMessage *body);
// Forgets all answers. `c` is NULL if the actor stops.
void request_call_reset(map_t *answers, controller_t *c);
