// probe - one request to a container over the network: a TCP connection, an HTTP(S) GET whose
// status decides, or a gRPC health check. It never blocks: the owner's loop watches `fd` and calls
// probe_on_fd.
//
// Redirects to the same host are followed; certificates are not verified. Texts are those of
// Kubernetes' kubelet (pkg/probe).
#pragma once
#include "actors/kubelet/cri/grpc_health.h"
#include "runtime/net/http_client.h"
#include "troupe/node.pb-c.h"

enum { PROBE_REDIRECTS_MAX = 10, PROBE_BODY_MAX_BYTES = 10 << 10 };

typedef struct {
    int fd; // -1: over; a redirect continues on another descriptor
    bool is_http;
    bool ok;
    bool is_tls;
    bool is_connected;
    char *host, *path; // of the current request; owned
    uint32_t port;
    char *host_header;     // owned; NULL: from host and port
    text_t headers;        // heap: the lines that every request repeats
    http_client_t http;
    char *service;         // owned; NULL: not a gRPC health check
    grpc_health_t *health; // owned; NULL until it is connected
    int redirects;
    text_t body;     // heap: of a redirect that is not followed
    int status_code; // of the last response; 0: none
    char *output;    // owned; with `ok`: a warning, or ""
} probe_t;

// True: watch probe->fd for probe_events. False: over at once; see ok and output.
bool probe_start(probe_t *probe, const Node__Probe *what);
uint32_t probe_events(const probe_t *probe);
// True: over; see ok and output.
bool probe_on_fd(probe_t *probe, uint32_t epoll_events);
void probe_time_out(probe_t *probe); // ends it; see output
void probe_done(probe_t *probe);     // closes and frees
