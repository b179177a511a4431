// drains - when may a leaving pod be told to stop? When no service sends it new connections: its
// endpoints are no longer ready in any slice, and every proxy has rules at least that new. Kubelets
// ask (api.AwaitDrain) before they send TERM, so that a plain rolling update loses no request.
//
//     pod deleted ─► endpoint slice says "terminating" at revision r ─► each proxy: synced ≥ r ─►
//     DRAIN_LINGER_MS for requests that are under way ─► answer
//
// A wait is bounded by the asker's deadline: then the answer is "not drained", and the pod is told
// to stop all the same. What died leaves its rules in the kernel, so a proxy that has just gone,
// and all of them when this server has just begun, are given PROXY_BACK_MS to come back and be
// heard.
#pragma once
#include "runtime/actor/kit.h"
#include "troupe/api.pb-c.h"

enum {
    DRAINS_MAX = 10000,
    DRAIN_TIMEOUT_MS = 2000,
    DRAIN_LINGER_MS = 200,
    PROXY_BACK_MS = 1000,
};

void drains_on_await(actor_t *me, const message_t *msg, const void *body);
void drains_on_synced(actor_t *me, const message_t *msg, const void *body);
