// shares - divides a limited amount, such as bytes or connections, among users. Pure.
//
// A user gets more only while it holds less than what is still free. So the first user can take
// half of the amount, the second a quarter, and so on. The end of the amount is a reserve.
// A tenant can make any number of service accounts, so those of one namespace count as one user.
#pragma once
#include "runtime/base/map.h"
#include "runtime/base/text.h"

typedef enum {
    SHARES_USER,   // gets nothing of the reserve
    SHARES_SYSTEM, // a node or a part of the cluster: gets the first half of the reserve
    SHARES_ADMIN,  // gets all that is free
} shares_rank_t;

// Set the first two members, and zero the rest.
typedef struct {
    size_t max, reserve;
    size_t used;
    map_t by_user; // name -> size_t *, owned; never 0
} shares_t;

// Returns the rank that a group gives its members.
static inline shares_rank_t shares_rank_of_group(const char *group) {
    if (streq(group, "system:masters")) return SHARES_ADMIN;
    bool is_system =
        streq(group, "system:nodes") || streq(group, "system:serviceaccounts:kube-system");
    return is_system ? SHARES_SYSTEM : SHARES_USER;
}

// Returns the length of the part of a user's name that holds its share.
static inline size_t shares_holder_len(const char *user) {
    static const char accounts[] = "system:serviceaccount:";
    if (!has_prefix(user, accounts) || has_prefix(user + strlen(accounts), "kube-system:"))
        return strlen(user);
    return (size_t)(strchrnul(user + strlen(accounts), ':') - user);
}

// Returns how much the user holds.
static inline size_t shares_of(const shares_t *s, const char *user) {
    const size_t *amount = map_get_n(&s->by_user, user, shares_holder_len(user));
    return amount ? *amount : 0;
}

static inline bool shares_has_room(const shares_t *s, const char *user, shares_rank_t rank,
                                   size_t amount) {
    if (rank == SHARES_ADMIN) return s->used + amount <= s->max;
    size_t max = s->max - (rank == SHARES_SYSTEM ? s->reserve / 2 : s->reserve);
    return s->used + amount <= max && shares_of(s, user) < max - s->used;
}

// Changes a part of what the user holds from `old` to `amount`, even if there is no room.
static inline void shares_change(shares_t *s, const char *user, size_t old, size_t amount) {
    if (old == amount) return;
    size_t len = shares_holder_len(user);
    CLEANUP(free_charp) char *of_namespace = user[len] ? str_dup_n(user, len) : NULL;
    if (of_namespace) user = of_namespace;
    size_t *of_user = map_get(&s->by_user, user);
    if (!of_user) map_put(&s->by_user, user, of_user = NEW(size_t));
    assert(*of_user >= old);
    *of_user = *of_user - old + amount;
    s->used = s->used - old + amount;
    if (!*of_user) free(map_remove(&s->by_user, user));
}

static inline void shares_done(shares_t *s) {
    size_t at = 0;
    const char *user;
    void *amount;
    while (map_next(&s->by_user, &at, &user, &amount)) free(amount);
    map_done(&s->by_user);
    s->used = 0;
}
