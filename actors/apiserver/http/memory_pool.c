#include "actors/apiserver/http/memory_pool.h"

void memory_pool_set(memory_pool_t *pool, memory_claim_t *claim, size_t bytes) {
    shares_change(&pool->shares, claim->user, claim->bytes, bytes);
    pool->may_have_room |= bytes < claim->bytes;
    claim->bytes = bytes;
}

bool memory_pool_take(memory_pool_t *pool, memory_claim_t *claim, size_t bytes) {
    if (pool->waiting.len || !shares_has_room(&pool->shares, claim->user, claim->rank, bytes))
        return false;
    memory_pool_set(pool, claim, claim->bytes + bytes);
    return true;
}

void memory_pool_leave(memory_pool_t *pool, memory_claim_t *claim) {
    memory_pool_set(pool, claim, 0);
    if (!claim->wanted_bytes) return;
    size_t at = 0;
    while (pool->waiting.at[at] != claim) at++;
    vec_remove(&pool->waiting, at);
    claim->wanted_bytes = 0;
}

void memory_pool_wait(memory_pool_t *pool, memory_claim_t *claim, size_t bytes, int64_t now_ms) {
    assert(bytes);
    memory_pool_leave(pool, claim);
    claim->wanted_bytes = bytes;
    claim->since_ms = now_ms;
    vec_push(&pool->waiting, claim);
    pool->may_have_room = true;
}

memory_claim_t *memory_pool_next(memory_pool_t *pool) {
    const shares_t *shares = &pool->shares;
    memory_claim_t *next = NULL;
    for (size_t i = 0; pool->may_have_room && i < pool->waiting.len; i++) {
        memory_claim_t *claim = pool->waiting.at[i];
        if (!shares_has_room(shares, claim->user, claim->rank, claim->wanted_bytes)) continue;
        if (!next || shares_of(shares, claim->user) < shares_of(shares, next->user)) next = claim;
    }
    pool->may_have_room = next != NULL;
    if (!next) return NULL;
    size_t bytes = next->wanted_bytes;
    memory_pool_leave(pool, next);
    memory_pool_set(pool, next, bytes);
    return next;
}

memory_claim_t *memory_pool_late(const memory_pool_t *pool, int64_t before_ms) {
    memory_claim_t *oldest = pool->waiting.len ? pool->waiting.at[0] : NULL;
    return oldest && oldest->since_ms < before_ms ? oldest : NULL;
}

void memory_pool_done(memory_pool_t *pool) {
    assert(!pool->shares.used && !pool->waiting.len);
    vec_done(&pool->waiting);
    shares_done(&pool->shares);
}
