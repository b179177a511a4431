#include "actors/apiserver/http/address/address_guard.h"

enum {
    FIRST_PROBES_MS = 250,
    LATER_PROBES_MS = 5000,
    FREE_MIN_MS = 3 * FIRST_PROBES_MS,
    FREE_MAX_MS = 10 * 60 * 1000,
    FORGET_MS = 6 * LATER_PROBES_MS, // without a probe, as while the machine was suspended
};

static int64_t conflict_ms(const address_guard_t *g) {
    return g->taken_ms ? g->claimed_ms - g->taken_ms : 0;
}

// The kernel of a former leader answers for some seconds, so a young conflict is probed often.
bool address_guard_is_due(const address_guard_t *g, int64_t now_ms) {
    const bool is_settled = g->is_free || conflict_ms(g) >= LATER_PROBES_MS;
    return !g->probed_ms ||
           now_ms - g->probed_ms >= (is_settled ? LATER_PROBES_MS : FIRST_PROBES_MS);
}

void address_guard_note(address_guard_t *g, address_probe_t probe, int64_t now_ms) {
    const bool is_claimed = probe == ADDRESS_PROBE_CLAIMED;
    if (!g->probed_ms || now_ms - g->probed_ms > FORGET_MS || probe != ADDRESS_PROBE_UNANSWERED) {
        g->unseen_ms = now_ms;
        g->is_free = false;
    }
    if (is_claimed && !g->taken_ms) g->taken_ms = now_ms;
    if (is_claimed) g->claimed_ms = now_ms;
    g->probed_ms = now_ms;
    const int64_t free_ms = now_ms - g->unseen_ms;
    g->is_free |= free_ms >= FREE_MAX_MS || (free_ms >= FREE_MIN_MS && free_ms >= conflict_ms(g));
    if (g->is_free) g->taken_ms = 0;
}

bool address_guard_has_conflict(const address_guard_t *g, bool is_held) {
    return g->taken_ms && (!is_held || g->probed_ms - g->claimed_ms < 2 * (int64_t)LATER_PROBES_MS);
}
