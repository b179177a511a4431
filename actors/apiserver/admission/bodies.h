// bodies - passes the body of a subresource to webhooks and policies. Pure.
//
// A Scale, an Eviction, a Binding or a TokenRequest is not stored. As in Kubernetes, webhooks and
// policies get that body, and are not asked about the change that follows from it.
#pragma once
#include "actors/apiserver/decision/decide.h"

typedef struct {
    const kind_t *kind;
    ProtobufCMessage *obj; // body_mutate may replace it
    ProtobufCMessage *old; // the present Scale; NULL: the operation is CREATE
} admitted_body_t;

// Both return false if the request is refused or waits for a webhook.
bool body_mutate(deciding_t *d, admitted_body_t *body);
bool body_validate(deciding_t *d, const admitted_body_t *body);
