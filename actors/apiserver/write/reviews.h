// reviews - requests that are answered and not stored: who the user is, what it may do, whose token
// this is; and TokenRequest, which gives a service account a token.
#pragma once
#include "actors/apiserver/decision/decide.h"

// Both end the request: they return false, with the answer or a refusal in d->out.
bool review_answer(deciding_t *d);
bool review_token_request(deciding_t *d);
