// memory_pool - bytes that requests take from the share of their user (shares.h), or wait for.
// Pure.
//
// A request that waits holds no bytes, so requests cannot block each other for ever.
#pragma once
#include "runtime/base/vec.h"
#include "runtime/net/shares.h"

// The part of one request in a pool. Set the first three members, and zero the rest.
typedef struct {
    const char *user; // *borrowed* until memory_pool_leave
    shares_rank_t rank;
    uint64_t id;
    size_t bytes;        // that it holds
    size_t wanted_bytes; // 0: it does not wait
    int64_t since_ms;    // it began to wait
} memory_claim_t;

// Set the limits of `shares`, and zero the rest.
typedef struct {
    shares_t shares;
    VEC(memory_claim_t *) waiting; // the oldest first
    bool may_have_room;            // for one of them
} memory_pool_t;

// Adds bytes to a claim. Returns false if its user has no room, or if another claim waits.
bool memory_pool_take(memory_pool_t *pool, memory_claim_t *claim, size_t bytes);
// Sets the bytes of a claim to what it really holds, even if there is no room.
void memory_pool_set(memory_pool_t *pool, memory_claim_t *claim, size_t bytes);
// Releases the bytes of a claim, and lets it wait for memory_pool_next.
void memory_pool_wait(memory_pool_t *pool, memory_claim_t *claim, size_t bytes, int64_t now_ms);
// Returns a waiting claim that has got its bytes now, or NULL. The user who holds least is first.
memory_claim_t *memory_pool_next(memory_pool_t *pool);
// Returns the oldest waiting claim if it began to wait before this time, else NULL.
memory_claim_t *memory_pool_late(const memory_pool_t *pool, int64_t before_ms);
// Releases the bytes of a claim, or ends its wait. Does nothing for a zeroed claim.
void memory_pool_leave(memory_pool_t *pool, memory_claim_t *claim);
void memory_pool_done(memory_pool_t *pool); // after all claims have left
