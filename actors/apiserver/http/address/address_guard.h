// address_guard - decides whether an only master may take the API's address. Pure.
//
// A clone of that master leads a store of its own, so Raft cannot keep the two apart. Each one
// probes for the address before it takes it, and from time to time afterwards (RFC 5227). An
// address must be free for as long as it was taken, up to ten minutes. So a clone does not take it
// while the original restarts. A master that holds it keeps it.
#pragma once
#include <stdint.h>

typedef struct {
    int64_t probed_ms;            // 0: never
    int64_t taken_ms, claimed_ms; // the first and the last answer of a conflict; 0: there is none
    int64_t unseen_ms;            // all probes since then were sent, and not answered
    bool is_free;
} address_guard_t;

bool address_guard_is_due(const address_guard_t *g, int64_t now_ms); // the next probe
typedef enum {
    ADDRESS_PROBE_UNANSWERED,
    ADDRESS_PROBE_CLAIMED, // another machine has answered since the probe before
    ADDRESS_PROBE_NO_LINK,
} address_probe_t;
void address_guard_note(address_guard_t *g, address_probe_t probe, int64_t now_ms);
bool address_guard_has_conflict(const address_guard_t *g, bool is_held);
