// dev_rehearsal - turns a backup or snapshot of a real cluster into the state and the nodes of
// `troupe dev`.
//
// The cluster gets no key of the real one, and cannot open a connection. So what needs a server
// outside is left out: admission webhooks, conversion webhooks and aggregated APIs.
#pragma once
#include "cli/dev/dev_topology.h"
#include "runtime/base/vec.h"
#include "troupe/store.pb-c.h"

typedef struct {
    bool is_real; // false: it is a state of `troupe dev`, and nothing else is filled
    bool is_snapshot;
    bool lacks_secrets;          // the snapshot has encrypted ones
    VEC(Store__KeyValue *) keys; // sorted, with the Secrets decrypted
    VEC(dev_node_t) nodes;
    text_t notes; // a line for each thing that is left out
} dev_rehearsal_t;

// `identity` is the key of an encrypted file, or NULL. Call dev_rehearsal_done also after an error.
err_t dev_rehearsal_init(dev_rehearsal_t *r, arena_t *arena, const char *file, const char *identity,
                         why_t *why) MUST_USE;
void dev_rehearsal_done(dev_rehearsal_t *r);
// From now on this process and its children cannot make a socket for IPv4 or IPv6.
err_t dev_rehearsal_close_network(why_t *why) MUST_USE;
