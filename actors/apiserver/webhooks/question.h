// question - what all requests to webhooks have in common: where the webhook is, and an id that is
// made of what is asked. Pure.
#pragma once
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "troupe/webhook.pb-c.h"

typedef struct {
    const char *url;              // ""; then that of a service:
    const char *ns, *name, *path; // "": "/"
    int port;                     // 0: 443
    ProtobufCBinaryData authorities;
} webhook_place_t;

// `query` stands behind the address ("timeout=10s"); "": none.
Webhook__Call *question_call(arena_t *arena, const webhook_place_t *place, const char *query,
                             int timeout_s, const text_t *body);
// RFC 4122, version 4 in form. The same text and seed have the same one.
const char *question_uid(arena_t *arena, uint64_t seed, const text_t *text);
