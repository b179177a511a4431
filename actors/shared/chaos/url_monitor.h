// url_monitor - sends ten GET requests a second to one URL, and reports their results in order. It
// runs in its owner's loop, and never blocks.
//
// A request does not wait for the one before. Otherwise one replica of three that hangs would look
// like an outage of the whole service.
#pragma once
#include "runtime/actor/kit.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/format/ip.h"
#include "runtime/net/http_client.h"

enum {
    URL_MONITOR_EVERY_MS = 100,
    URL_MONITOR_SLOW_MS = 1000, // a later answer counts as a failure; TCP retries after this time
    URL_MONITOR_TIMEOUT_MS = 2000,
    URL_MONITOR_LOCATION_BYTES = 200,
    URL_MONITOR_REQUESTS = URL_MONITOR_TIMEOUT_MS / URL_MONITOR_EVERY_MS + 1,
};

typedef struct {
    ip_t ip;
    uint16_t port;
    const char *closed; // why a request fails without being sent; static. NULL: it is sent
} url_route_t;

typedef struct {
    int64_t began_ms, ended_ms;
    const char *closed;                        // as in its route
    int code;                                  // 0: there was no answer
    bool is_whole;                             // the body has ended, in time for the timeout
    bool is_answered;                          // also with a good code: see `needs_success`
    bool is_available;                         // also in time for URL_MONITOR_SLOW_MS
    char location[URL_MONITOR_LOCATION_BYTES]; // a redirect's target, cut to fit
} url_result_t;

typedef struct {
    int fd; // -1: it has ended
    http_client_t http;
    url_result_t result;
} url_request_t;

typedef struct {
    // The owner sets these. The texts are borrowed.
    experiment_address_t address;
    const char *ip;     // to connect to
    const char *host;   // for the header and for TLS
    bool needs_success; // only 2xx is good; else all below 400, or below 500 for a bare address

    int64_t next_ms;
    url_request_t *requests; // a ring; NULL before the first step
    size_t first, len;
} url_monitor_t;

static inline bool url_result_is_redirect(const url_result_t *r) { return r->code / 100 == 3; }

url_route_t url_monitor_direct_route(const url_monitor_t *self);
// Starts a request on the route if one is due, and ends those that have timed out. Call it every 50
// to 100 ms.
void url_monitor_step(url_monitor_t *self, actor_t *me, url_route_t route);
void url_monitor_on_fd(url_monitor_t *self, actor_t *me, int fd); // ignores those of others
// Returns false if the oldest request has no result yet.
bool url_monitor_next(url_monitor_t *self, url_result_t *ret_result);
// Drops the open requests. `me` is NULL if the actor is stopping. It may be stepped again.
void url_monitor_stop(url_monitor_t *self, actor_t *me);
