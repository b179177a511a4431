// address_lease - decides when a master holds the API's address. Pure.
//
// The master asks its store member for its status every ADDRESS_LEASE_ASK_MS. Each reply in which
// that member leads a majority extends the lease. A new leader waits for as long as a lease lasts,
// so the former owner has stopped answering:
//
//     m1   ──── holds ────┬─ last reply ─┤
//     m2                  └─ leads, waits ┴──── holds ────
//
// The kernel removes the address from a machine whose gateway hangs or is killed. Until then the
// new owner repeats its announcement, because the old kernel still answers ARP.
#pragma once
#include "troupe/store.pb-c.h"

enum {
    ADDRESS_LEASE_ASK_MS = 50,
    ADDRESS_LEASE_ASK_TIMEOUT_MS = 500,
    ADDRESS_LEASE_LIFETIME_S = 2, // in the kernel, from each renewal
};

typedef struct {
    uint64_t term;            // in which the member has last led
    int64_t begin_ms, end_ms; // of the lease
    int64_t asked_ms;         // of the last reply in which the member leads
    bool is_held;             // as far as the steps go
    int64_t renewed_ms, announced_ms;
} address_lease_t;

typedef enum {
    ADDRESS_STEP_NONE,
    ADDRESS_STEP_RELEASE,
    ADDRESS_STEP_RENEW,    // add the address, or renew its lifetime
    ADDRESS_STEP_ANNOUNCE, // the same, and announce it by ARP
} address_step_t;

// Takes in the reply to a request of the time `asked_ms`. `status` is NULL if the request failed.
void address_lease_update(address_lease_t *lease, const Store__StatusReply *status,
                          int64_t asked_ms, int64_t now_ms);
// Returns what to do now. Call it in each round before any request is answered.
address_step_t address_lease_step(address_lease_t *lease, int64_t now_ms);
