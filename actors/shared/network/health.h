// health - answers on the health check ports of services (healthCheckNodePort), where a load
// balancer asks whether it may send a service's traffic to this node.
//
// The answer is kube-proxy's: 200 while the node has ready endpoints of the service and the rules
// are up to date, else 503, with the counts as JSON. Each port has an HTTP server; all of them
// share one descriptor to watch.
//
// kube-proxy's own pages are served, too: /healthz, /livez and /proxyMode.
#pragma once
#include "runtime/base/why.h"
#include <stdint.h>

// A load balancer asks this port whether the node has ready endpoints of the service.
typedef struct {
    const char *ns, *service;
    uint16_t port;
    size_t local_len; // ready endpoints on this node
} health_check_t;

typedef struct health health_t;
err_t health_new(health_t **ret_health, why_t *why) MUST_USE;
void health_destroy(health_t **health);

// Opens and closes ports so that they are those of `checks`, and keeps the counts; copies what it
// needs. On an error some ports could not be opened (`why`: the last one); the next call tries
// again.
err_t health_set(health_t *h, const health_check_t *checks, size_t len, why_t *why) MUST_USE;
// Opens kube-proxy's ports on 127.0.0.1, once. A port that another program has is left to it.
void health_open_own_pages(health_t *h);
void health_close_own_pages(health_t *h);
void health_set_written(health_t *h, const char *mode, int64_t wall_ms); // `mode` is a constant
void health_set_working(health_t *h, bool is_working); // are rules written as they should be?

int health_fd(const health_t *h); // readable: call health_serve
void health_serve(health_t *h);
int64_t health_timeout_ms(const health_t *h); // health_serve is due then at the latest; -1: never
