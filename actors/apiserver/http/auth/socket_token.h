// socket_token - reads a bearer token from the subprotocols of a WebSocket. Browsers cannot set the
// header Authorization there, so they offer "base64url.bearer.authorization.k8s.io.TOKEN".
#pragma once
#include "runtime/base/arena.h"

// Both take the header Sec-WebSocket-Protocol: names with commas between them.
// Returns "" if no token is offered. Returns a token that is never valid if there are several, if
// it cannot be decoded, or if no other protocol is offered: the answer would have to repeat the
// token.
const char *socket_token_read(arena_t *arena, const char *protocols);
// Returns the protocols without the token.
const char *socket_token_remove(arena_t *arena, const char *protocols);
