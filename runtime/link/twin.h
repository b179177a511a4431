// twin - decides when a refused process is a copy of another machine, as after a disk was cloned.
//
// A machine that has moved is refused too, until its old connection has timed out. Only a copy is
// refused for longer. It must end, or it would take the other's place with old data.
#pragma once
#include "runtime/base/err.h"

#define LINK_TWIN_ERR  ERR_EXISTS // of each such refusal
#define LINK_TWIN_TEXT "do two machines have its key?"

// How a process deals with these refusals. Both functions are called on the thread of a link.
typedef struct twin_policy {
    bool (*is_refusal)(err_t err, const char *why);
    void (*report)(const char *cause); // before the process exits as a copy
} twin_policy_t;

enum { TWIN_MS = 25 * 1000, TWIN_GAP_MS = 5000 }; // a dead link ends within 10 s

typedef struct {
    int64_t first_ms, last_ms; // of the refusals since the last pause; 0: there was none
} twin_refusals_t;

// Notes one refusal. True: the process is a copy.
static inline bool twin_note_refusal(twin_refusals_t *r, int64_t now_ms) {
    if (!r->last_ms || now_ms - r->last_ms > TWIN_GAP_MS) r->first_ms = now_ms;
    r->last_ms = now_ms;
    return now_ms - r->first_ms >= TWIN_MS;
}
