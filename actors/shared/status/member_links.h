// member_links - finds missing links between members of the store, for `troupe status`. Pure.
//
// The leader knows only its own links. If two followers have none between them, the loss of the
// leader leaves no majority, although all members are up.
#pragma once
#include "actors/shared/problems/problem.h"
#include "troupe/store.pb-c.h"

typedef struct {
    size_t may_fail;    // voters that may fail so that a leader can still be elected
    problems_t missing; // one for each missing link
    const Store__StatusReply *const *others; // the answers of all members but the first one asked
    size_t others_len;
} member_links_t;

// Decides from the answers of the members; replies[0] is the leader's. A member without an answer
// counts as failed. Its links are reported only if the leader has one to it. Without a leader
// replies[0] is any member's answer, and no link is reported. In the arena.
member_links_t member_links_of(arena_t *arena, const Store__StatusReply *const *replies,
                               size_t len);
