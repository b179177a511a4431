// member_links - finds missing links between members of the store, for `troupe status`.
//
// The leader knows only its own links. If two followers have none between them, the loss of the
// leader leaves no majority, although all members are up.
#pragma once
#include "cli/troupe/admin/store_ops.h"

typedef struct {
    size_t may_fail;     // voters that may fail so that a leader can still be elected
    const char *missing; // a line for each missing link, with the next step; "" or NULL: none
    const Store__StatusReply *const *others; // the answers of all members but the first one asked
    size_t others_len;
} member_links_t;

// Decides from the answers of the members; replies[0] is the leader's. A member without an answer
// counts as failed. Its links are reported only if the leader has one to it. In the arena. Pure.
member_links_t member_links_of(arena_t *arena, const Store__StatusReply *const *replies,
                               size_t len);
// Asks every member to which the leader has a link. `leader` is the leader's answer; the store
// at `to` passes each request on. Without a leader it is any member's answer, and no link is
// reported.
member_links_t member_links_ask(arena_t *arena, client_t *client, const char *to,
                                const Store__StatusReply *leader);
