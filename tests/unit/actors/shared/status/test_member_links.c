// How many members of the store may fail when links between them are missing.
#include "actors/shared/status/member_links.h"
#include "runtime/api/message/msg.h"
#include "support/leaks.h"

// Members are "a", "b", …; "a" leads.
typedef struct {
    const char *roles;   // a letter for each member: voter, witness, learner
    const char *answers; // the members that answer
    const char *cuts;    // "bc": b reports no link to c
    size_t may_fail;
    const char *missing; // the beginning of the text
} links_row_t;

static const Store__StatusReply *reply_of(arena_t *arena, const links_row_t *row, char member) {
    Store__StatusReply *reply = MSG_NEW(arena, Store__StatusReply, store__status_reply__descriptor);
    reply->member = arena_printf(arena, "%c", member);
    reply->n_peers = strlen(row->roles);
    reply->peers = ARENA_ARRAY(arena, Store__PeerStatus *, reply->n_peers);
    for (size_t i = 0; i < reply->n_peers; i++) {
        Store__PeerStatus *p = MSG_NEW(arena, Store__PeerStatus, store__peer_status__descriptor);
        p->member = arena_printf(arena, "%c", (int)('a' + i));
        p->role = row->roles[i] == 'v' ? "voter" : row->roles[i] == 'w' ? "witness" : "learner";
        p->lacks_link = strstr(row->cuts, arena_printf(arena, "%c%s", member, p->member)) != NULL;
        reply->peers[i] = p;
    }
    return reply;
}

Test(member_links, a_missing_link_lowers_the_number_of_members_that_may_fail)
{
    static const links_row_t rows[] = {
        {"v", "a", "", 0, ""},
        {"vvv", "abc", "", 1, ""},
        {"vvw", "abc", "", 1, ""},
        {"vvv", "abc", "bc cb", 0, "b and c have no link"},
        {"vvv", "abc", "cb", 0, "b and c have no link"},
        {"vvv", "ab", "ac bc", 0, ""}, // c is down: the table of members shows that
        {"vvv", "ab", "bc", 0, "b and c have no link"}, // asked on b, which cannot reach c
        {"vvvl", "abcd", "bd", 1, "b and d have no link"},
        {"vvvvv", "abcde", "", 2, ""},
        {"vvvvv", "abcde", "de", 2, "d and e have no link"},
        {"vvvvv", "abcde", "cd de", 1, "c and d have no link"},
    };
    arena_t arena = {0};
    for (const links_row_t *row = rows; row < rows + LENGTH_OF(rows); row++) {
        size_t len = strlen(row->answers);
        const Store__StatusReply **replies = ARENA_ARRAY(&arena, const Store__StatusReply *, len);
        for (size_t i = 0; i < len; i++) replies[i] = reply_of(&arena, row, row->answers[i]);
        member_links_t links = member_links_of(&arena, replies, len);
        cr_expect_eq(links.may_fail, row->may_fail, "row %td: %zu", row - rows, links.may_fail);
        cr_expect_str_eq(links.missing.len ? links.missing.at->message : "", row->missing,
                         "row %td", row - rows);
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
