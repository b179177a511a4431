// key_probe - finds out whether the holder of a key listens at a link's port.
#pragma once
#include <stdint.h>

// It needs no key that the other side accepts: only the holder of `server_key` can get as far in
// the handshake as to refuse one. Blocks until the outcome, or for `timeout_ms`.
bool key_probe(const char *endpoint, const char *server_key, int64_t timeout_ms);
