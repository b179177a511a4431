// port_state - the state of port/NODE, which serves the kubelet's pages over HTTPS. Private.
//
//     closed ──Listen──► listening ──a connection──► Refresh ──a certificate──► serving
//                            ▲                                                     │
//                            └─────────────── ten minutes without a request ───────┘
//
//     request ─► Authorize ─► Page ─► answer
//
// It reads what strangers send, so it can run without root. It asks the kubelet for all else
// (port.proto). A node that no client asks has one socket, and no key, timer or state of TLS.
// It also serves the health check ports of Services for the proxy.
#pragma once
#include "actors/shared/network/health.h"
#include "runtime/actor/kit.h"
#include "runtime/base/map.h"
#include "runtime/net/http.h"

enum { PORT_CODES = 600 };

typedef struct {
    char kubelet[ADDRESS_MAX];
    char *address; // of the listener; owned
    uint32_t port;
    int listener;         // -1: closed
    http_server_t *http;  // NULL: not serving
    bool must_run;        // the HTTP server has work
    uint64_t refresh;     // the open ask; 0: none
    bool may_be_outdated; // the answer to a Refresh was lost
    imap_t visits;        // tag -> one request, owned
    uint64_t last_tag;
    size_t pages;                // visits with a stream
    int64_t asked_ms;            // the last request
    uint32_t served[PORT_CODES]; // as in Refresh
    health_t *health;            // NULL: no Service has a health check port
} port_server_t;

// The tags of requests begin at 1.
enum { PORT_TAG_REFRESH = 0 };
enum { PORT_TIMER_WATCH = 1, PORT_TIMER_TICK, PORT_TIMER_HTTP, PORT_TIMER_HEALTH };

// Fails a message from an actor of another node, and returns false then.
bool port_check_own_node(actor_t *me, const message_t *msg);

// ---- port_health.c ------------------------------------------------------------------------------
void port_on_health_checks(actor_t *me, const message_t *msg, const void *body);
void port_health_serve(actor_t *me);
void port_health_stop(actor_t *me);

// ---- port_visits.c ------------------------------------------------------------------------------
extern const http_handler_t port_visits_handler; // its `arg` is the actor
void port_on_decision(actor_t *me, const message_t *msg, const void *body);
void port_on_output(actor_t *me, const message_t *msg, const void *body);
// Handles a Failure or a StreamEnd.
void port_end_visit(actor_t *me, uint64_t tag, err_t err);
