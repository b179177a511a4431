#include "actors/gateway/rest/list_budget.h"

static size_t user_bytes(const list_budget_t *b, const char *user) {
    const size_t *bytes = map_get(&b->by_user, user);
    return bytes ? *bytes : 0;
}

static void set_bytes(list_budget_t *b, list_claim_t *claim, size_t bytes) {
    if (bytes == claim->bytes) return;
    size_t *of_user = map_get(&b->by_user, claim->user);
    if (!of_user) {
        of_user = NEW(size_t);
        map_put(&b->by_user, claim->user, of_user);
    }
    *of_user = *of_user - claim->bytes + bytes;
    if (!*of_user) free(map_remove(&b->by_user, claim->user));
    if (claim != b->outside) b->pooled_bytes = b->pooled_bytes - claim->bytes + bytes;
    claim->bytes = bytes;
}

static bool fits_pool(const list_budget_t *b, const list_claim_t *claim, size_t bytes) {
    bool gets_reserve = user_bytes(b, claim->user) - claim->bytes + bytes <= LIST_SHARE_BYTES;
    size_t max = gets_reserve ? LIST_POOL_BYTES : LIST_POOL_BYTES - LIST_RESERVE_BYTES;
    return b->pooled_bytes - claim->bytes + bytes <= max;
}

bool list_budget_enter(list_budget_t *b, list_claim_t *claim, size_t bytes) {
    if (!fits_pool(b, claim, bytes)) return false;
    set_bytes(b, claim, bytes);
    return true;
}

bool list_budget_resize(list_budget_t *b, list_claim_t *claim, size_t bytes) {
    if (bytes > claim->bytes && claim != b->outside && !fits_pool(b, claim, bytes)) {
        if (b->outside) return false;
        b->pooled_bytes -= claim->bytes;
        b->outside = claim;
    }
    set_bytes(b, claim, bytes);
    return true;
}

void list_budget_leave(list_budget_t *b, list_claim_t *claim) {
    set_bytes(b, claim, 0);
    if (b->outside == claim) b->outside = NULL;
    if (!claim->wanted_bytes) return;
    size_t at = 0;
    while (b->waiting.at[at] != claim) at++;
    vec_remove(&b->waiting, at);
    claim->wanted_bytes = 0;
}

void list_budget_wait(list_budget_t *b, list_claim_t *claim, size_t wanted_bytes) {
    assert(wanted_bytes);
    list_budget_leave(b, claim);
    claim->wanted_bytes = wanted_bytes;
    size_t at = b->waiting.len;
    while (at && b->waiting.at[at - 1]->id > claim->id) at--;
    vec_insert(&b->waiting, at, claim);
}

list_claim_t *list_budget_next(list_budget_t *b) {
    list_claim_t *next = NULL;
    for (size_t i = 0; i < b->waiting.len; i++) {
        list_claim_t *claim = b->waiting.at[i];
        if (b->outside && !fits_pool(b, claim, claim->wanted_bytes)) continue;
        if (!next || user_bytes(b, claim->user) < user_bytes(b, next->user)) next = claim;
    }
    if (!next) return NULL;
    size_t bytes = next->wanted_bytes;
    list_budget_leave(b, next);
    bool has_room = list_budget_resize(b, next, bytes);
    assert(has_room);
    return next;
}

void list_budget_done(list_budget_t *b) {
    assert(!b->pooled_bytes && !b->outside && !b->waiting.len);
    vec_done(&b->waiting);
    map_done(&b->by_user);
}
