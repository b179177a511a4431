// webhook_calls - the questions of one request to webhooks: asked all at once, their answers kept
// as long as the request lives.
#pragma once
#include "actors/apiserver/decision/request.h"
#include "runtime/actor/kit.h"

typedef struct webhook_calls webhook_calls_t;

// The actor that connects to webhooks for this API server. It is there from the first question on.
const char *webhook_caller(actor_t *me);

// Asks those that are asked for the first time; their answers come with the tags `tag` | 0, 1, ….
void webhook_calls_ask(actor_t *me, webhook_calls_t **calls, const decision_t *decision,
                       uint64_t tag);
// An answer, or why there is none. True: no other is awaited.
bool webhook_calls_take(webhook_calls_t *calls, size_t index, blob_t *answer, const char *why);
const answer_t *webhook_calls_answers(arena_t *arena, const webhook_calls_t *calls,
                                      size_t *ret_len);
// When the request was decided first: what is made of the time must stay the same in the questions.
int64_t webhook_calls_since_ms(const webhook_calls_t *calls);
void webhook_calls_destroy(webhook_calls_t **calls);
