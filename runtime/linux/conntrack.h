// conntrack - the kernel's memory of flows (ctnetlink): listed piece by piece, and forgotten where
// a caller says so. A flow that was translated once keeps its translation for as long as packets
// come, whatever the rules have become: a UDP client's for ever, a TCP client's while it asks to
// connect.
//
//     conntrack_list ─► fd readable ─► conntrack_read (one piece each) ─► … ─► false: all was seen
#pragma once
#include "runtime/base/why.h"
#include "runtime/format/ip.h"
#include <netinet/in.h>

// Ports are in host order.
typedef struct {
    ip_t dst, server; // where the client sends it; who answers: another one after a translation
    uint16_t dst_port, server_port;
    uint8_t protocol; // IPPROTO_TCP, IPPROTO_UDP
    bool is_answered; // a packet came back, once
} flow_t;

typedef struct conntrack conntrack_t;
err_t conntrack_new(conntrack_t **ret_conntrack, why_t *why) MUST_USE;
void conntrack_destroy(conntrack_t **conntrack);
int conntrack_fd(const conntrack_t *conntrack);
// Begins anew; what an unfinished list would still bring is passed over. `unanswered`: only such
// flows, few among very many (kernels before 5.16 list all).
err_t conntrack_list(conntrack_t *conntrack, bool unanswered, why_t *why) MUST_USE;
// Takes one piece (32 KiB) of the list and deletes those flows of it that are stale. False: that
// was the last, or the kernel gave up, which the next list makes good.
bool conntrack_read(conntrack_t *conntrack, bool (*is_stale)(void *arg, const flow_t *flow),
                    void *arg);
size_t conntrack_deleted(const conntrack_t *conntrack); // since its birth
