// metrics - serves /metrics: the counters of every actor of the cluster, and the requests and the
// process of this gateway.
#include "actors/apiserver/http/tables.h"

static bool matches(const gateway_request_t *r) { return r->route.kind == ROUTE_METRICS; }

static void start(actor_t *me, gateway_request_t *r) {
    Actor__GetMetrics get = {PROTOBUF_C_MESSAGE_INIT(&actor__get_metrics__descriptor)};
    gateway_ask(me, r, &get.base);
}

static void on_metrics(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    text_t out = TEXT_HEAP;
    CLEANUP(arena_done) arena_t arena = {0};
    metrics_sink_t own = {.arena = &arena};
    metrics_add_process(&own);
    gateway_collect_requests(me, &own);
    gateway_collect_levels(me, &own);
    metrics_print(NULL, &own.all, &out);
    metrics_print(NULL, body, &out);
    http_answer(r->http, 200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores",
                NULL, &out);
}

const gateway_handler_t metrics_route = {.matches = matches,
                                         .ignores_accept = true,
                                         .start = start,
                                         .replies = {{&actor__metrics__descriptor, on_metrics}}};
