// list_budget - limits the memory of all lists that the gateway builds or has not sent yet. Pure.
//
//     a list ──► it fits into the pool
//            ├─► it is the one list outside of the pool, which may have any size
//            └─► it waits, holds no bytes, and starts again after list_budget_next
//
// The list outside of the pool guarantees progress, also for lists that are larger than the pool.
// The end of the pool is a reserve for users whose lists hold little.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/vec.h"

enum {
    LIST_POOL_BYTES = 128 << 20,
    LIST_RESERVE_BYTES = 32 << 20, // the last part of the pool
    LIST_SHARE_BYTES = 16 << 20,   // a user with more does not get the reserve
};

// The part of one list in the budget. Set `user` and `id`, and zero the rest.
typedef struct {
    const char *user;    // *borrowed* until list_budget_leave
    uint64_t id;         // an older list has a lower one
    size_t bytes;        // that it holds or has reserved
    size_t wanted_bytes; // 0: it does not wait
} list_claim_t;

// Zeroed at first.
typedef struct {
    size_t pooled_bytes;
    const list_claim_t *outside; // NULL: no list is outside of the pool
    VEC(list_claim_t *) waiting; // the oldest first
    map_t by_user;               // name -> size_t *, owned: the bytes of the user's lists
} list_budget_t;

// Reserves bytes in the pool for a new list. Returns false if the pool has no room.
bool list_budget_enter(list_budget_t *b, list_claim_t *claim, size_t bytes);
// Changes the size of a list. Returns false, and changes nothing, if the list grows, the pool has
// no room, and another list is outside of it.
bool list_budget_resize(list_budget_t *b, list_claim_t *claim, size_t bytes);
// Releases the bytes of a list, and lets it wait for `wanted_bytes`.
void list_budget_wait(list_budget_t *b, list_claim_t *claim, size_t wanted_bytes);
// Returns a waiting list that has got its bytes now, or NULL. The user who holds least comes first.
list_claim_t *list_budget_next(list_budget_t *b);
// Releases the bytes of a list, or ends its wait. Does nothing for a zeroed claim.
void list_budget_leave(list_budget_t *b, list_claim_t *claim);
// Frees the budget after all lists have left.
void list_budget_done(list_budget_t *b);
