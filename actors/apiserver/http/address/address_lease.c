#include "actors/apiserver/http/address/address_lease.h"
#include "runtime/base/canary.h"

enum {
    LEASE_MS = 200,
    WAIT_MS = LEASE_MS - ADDRESS_LEASE_ASK_MS / 2, // the request after it is one lease later
    RENEW_MS = 500,
    ANNOUNCE_OFTEN_MS = 4000, // so long after a take-over, each renewal is announced
    ANNOUNCE_MS = 10 * 1000,
};

void address_lease_update(address_lease_t *lease, const Store__StatusReply *status,
                          int64_t asked_ms, int64_t now_ms) {
    if (!status || !status->has_quorum) {
        lease->end_ms = 0;
        return;
    }
    // After a pause the member may not have read the next leader's messages yet. So a lease that
    // has ended begins again only with a later reply.
    if (status->term != lease->term)
        lease->begin_ms = CANARY(ADDRESS_IS_TAKEN_AT_ONCE) ? asked_ms : now_ms + WAIT_MS;
    else if (now_ms >= lease->end_ms && now_ms >= lease->begin_ms)
        lease->begin_ms = now_ms + ADDRESS_LEASE_ASK_MS / 2;
    lease->term = status->term;
    lease->asked_ms = asked_ms;
    lease->end_ms = asked_ms + LEASE_MS;
}

address_step_t address_lease_step(address_lease_t *lease, int64_t now_ms) {
    bool was_held = lease->is_held;
    bool has_ended = CANARY(ADDRESS_OUTLASTS_PAUSE) ? !lease->end_ms : now_ms >= lease->end_ms;
    lease->is_held = lease->asked_ms >= lease->begin_ms && !has_ended;
    if (!lease->is_held) return was_held ? ADDRESS_STEP_RELEASE : ADDRESS_STEP_NONE;
    if (was_held && now_ms - lease->renewed_ms < RENEW_MS) return ADDRESS_STEP_NONE;
    lease->renewed_ms = now_ms;
    bool is_due =
        now_ms - lease->begin_ms < ANNOUNCE_OFTEN_MS || now_ms - lease->announced_ms > ANNOUNCE_MS;
    if (!is_due || CANARY(ADDRESS_IS_NOT_ANNOUNCED)) return ADDRESS_STEP_RENEW;
    lease->announced_ms = now_ms;
    return ADDRESS_STEP_ANNOUNCE;
}
