// port - serves the kubelet's pages over HTTPS, at port 10250. Private to this folder.
//
//     closed ──kubeletPort=on──► listening ──a connection──► port_key.c ──► serving
//                                    ▲                     gets a certificate   │
//                                    └────────── ten minutes without a request ─┘
//
//     request ─► port_access.c: TokenReview, SubjectAccessReview ─► pages.h ─► answer
//
// A node that no client asks has one socket, and no key, timer or state of TLS.
#pragma once
#include "actors/kubelet/pages/pages.h"
#include "runtime/actor/metrics.h"
#include "runtime/net/http.h"

// One request.
typedef struct {
    uint64_t id;
    http_exchange_t *http;
    arena_t arena;
    kubelet_page_t *page; // NULL: the client is not authorized yet
    // port_access.c
    const char *key; // of the decision in the cache
    const char *user, *uid;
    const char **groups;
    size_t groups_len;
    const char *const *subresources;
    size_t refused; // how many of them
} port_visit_t;

typedef struct {
    int code;         // 200, 401, 403 or 503
    const char *text; // with 200 the user's name, else the body of the refusal
    shares_rank_t rank;
} port_decision_t;

// ---- port.c -------------------------------------------------------------------------------------
port_visit_t *port_visit(actor_t *me, uint64_t id); // NULL: its client is gone
void port_on_decision(actor_t *me, port_visit_t *visit, const port_decision_t *decision);
// Starts to serve, or replaces the certificate. Only the PEM texts of `pem` count.
err_t port_use_certificate(actor_t *me, const tls_options_t *pem, why_t *why) MUST_USE;
void port_lacks_certificate(actor_t *me); // closes waiting connections, unless it serves already

// ---- port_key.c ---------------------------------------------------------------------------------
// Gets a certificate if there is none, or if it is old, or if the CA or the node's addresses have
// changed. One of the two functions above is called when there is a result.
void port_key_refresh(actor_t *me);
void port_key_forget(actor_t *me);
void port_key_collect(actor_t *me, metrics_sink_t *sink);

// ---- port_access.c ------------------------------------------------------------------------------
void port_access_check(actor_t *me, port_visit_t *visit); // port_on_decision follows, now or later
void port_access_expire(actor_t *me, int64_t now_ms);     // INT64_MAX empties the cache
