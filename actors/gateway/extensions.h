// extensions - asks other API servers which kinds they have: when their APIService changes, and
// once a minute. Discovery and OpenAPI documents are made from the last answers. Part of the
// gateway's shell.
#pragma once
#include "actors/gateway/discovery/group_versions.h"
#include "actors/gateway/gateway.h"

void extensions_start(actor_t *me);
void extensions_stop(gateway_state_t *g);
void extensions_settle(actor_t *me); // begins to ask the servers of changed APIServices

// All APIServices with what is known of their servers. Valid until the next handler.
const registered_version_t *extensions_registered(gateway_state_t *g, arena_t *arena,
                                                  size_t *ret_len);
// True: the request waits for servers that were added or changed just now. gateway_go_on follows,
// after a second at the latest.
bool extensions_wait(actor_t *me, open_t *o);

// The rows of messages and timers. False: this one is not theirs.
bool extensions_handle(actor_t *me, const message_t *msg, const void *body);
bool extensions_timer(actor_t *me, uint64_t tag);
