#include "runtime/net/user_pauses.h"
#include "runtime/net/shares.h"

// A machine that was suspended must not stop a user for as long again.
enum { PAUSE_MAX_MS = 2000 };

static void drop_ended(user_pauses_t *p, int64_t now_ms) {
    map_t kept = {0};
    size_t at = 0;
    const char *user;
    void *until_ms;
    while (map_next(&p->until_ms, &at, &user, &until_ms))
        if (*(int64_t *)until_ms > now_ms)
            map_put(&kept, user, until_ms);
        else
            free(until_ms);
    map_done(&p->until_ms);
    p->until_ms = kept;
}

void user_pauses_add(user_pauses_t *p, const char *user, int64_t took_ms, int64_t now_ms) {
    if (took_ms < USER_PAUSE_MIN_MS) return;
    drop_ended(p, now_ms);
    int64_t pause_ms = user_pauses_left_ms(p, user, now_ms) + took_ms;
    CLEANUP(free_charp) char *holder = str_dup_n(user, shares_holder_len(user));
    int64_t *until_ms = NEW(int64_t);
    *until_ms = now_ms + (pause_ms < PAUSE_MAX_MS ? pause_ms : PAUSE_MAX_MS);
    free(map_put(&p->until_ms, holder, until_ms));
}

int64_t user_pauses_left_ms(const user_pauses_t *p, const char *user, int64_t now_ms) {
    const int64_t *until_ms = map_get_n(&p->until_ms, user, shares_holder_len(user));
    return until_ms && *until_ms > now_ms ? *until_ms - now_ms : 0;
}

void user_pauses_done(user_pauses_t *p) {
    drop_ended(p, INT64_MAX);
    map_done(&p->until_ms);
}
