// request_counts - reads HAProxy's counters of requests in intervals, and gives them as metrics.
//
// A collector cannot wait for HAProxy, so it gets the last answer. A reload starts all counters at
// zero, which Prometheus takes as a restart.
#pragma once
#include "actors/proxy/ingress/haproxy_socket.h"
#include "runtime/actor/metrics.h"

typedef struct {
    const char *folder; // of the ingress; borrowed
    uint64_t tag;       // of its timer
    bool is_running;
    haproxy_socket_t socket;
    char *table; // owned; the last answer
} request_counts_t;

void request_counts_start(request_counts_t *counts, actor_t *me); // also while it runs
void request_counts_stop(request_counts_t *counts, actor_t *me);
// Returns false if the last request is still without an answer, or if the next cannot be sent.
bool request_counts_on_timer(request_counts_t *counts, actor_t *me);
void request_counts_on_fd(request_counts_t *counts, actor_t *me);
// `table` is the answer to `show stat`, or NULL. Pure.
void request_counts_collect(const char *table, metrics_sink_t *sink);
