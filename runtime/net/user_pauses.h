// user_pauses - keeps the costly requests of one user from holding up a thread. Pure.
//
// After a costly piece of work, the user's other requests wait for as long as it took. So the
// requests of other users do not queue behind them. Users are grouped as in shares.h.
#pragma once
#include "runtime/base/map.h"

enum { USER_PAUSE_MIN_MS = 10 }; // shorter work is free

typedef struct {
    map_t until_ms; // user -> int64_t *, owned
} user_pauses_t;    // zeroed at first

void user_pauses_add(user_pauses_t *p, const char *user, int64_t took_ms, int64_t now_ms);
// Returns how long the user still waits; 0: its requests may run.
int64_t user_pauses_left_ms(const user_pauses_t *p, const char *user, int64_t now_ms);
void user_pauses_done(user_pauses_t *p);
