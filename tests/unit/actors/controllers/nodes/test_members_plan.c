// Events about members of the store, over a row of answers of its leaders.
#include "actors/controllers/nodes/members_plan.h"
#include "runtime/base/text.h"
#include "support/leaks.h"

enum { MEMBERS = 3 };

typedef struct {
    const char *leader;
    uint64_t term;
    int64_t heard_ms[MEMBERS]; // of m1, m2, m3
    const char *events;
} member_answer_t;

static const char *events_of(arena_t *arena, const member_answer_t *a, members_seen_t *seen) {
    static const char *const names[] = {"m1", "m2", "m3"};
    Store__MemberReply reply = STORE__MEMBER_REPLY__INIT;
    Store__PeerStatus peers[MEMBERS], *at[MEMBERS];
    for (size_t i = 0; i < MEMBERS; i++) {
        store__peer_status__init(&peers[i]);
        peers[i].member = names[i];
        peers[i].last_heard_ms = a->heard_ms[i];
        at[i] = &peers[i];
    }
    reply.leader = a->leader;
    reply.term = a->term;
    reply.members = at;
    reply.n_members = MEMBERS;
    member_event_t *events;
    members_seen_t now;
    size_t len = members_plan(arena, seen, &reply, &now, &events);
    text_t out = {.arena = arena};
    for (size_t i = 0; i < len; i++)
        text_addf(&out, "%s%s %s ", events[i].is_warning ? "!" : "", events[i].member,
                  events[i].reason);
    *seen = now;
    return text_str(&out);
}

Test(members_plan, tells_each_change_once)
{
    static const member_answer_t answers[] = {
        {"m1", 1, {0, 100, 100}, ""},
        {"m1", 1, {0, 100, 4000}, "!m3 StoreMemberMissing "},
        {"m1", 1, {0, 100, 9000}, ""},
        {"", 2, {0, 0, 0}, ""},
        // A new leader has not heard any member yet. A member that was missing still is; another
        // is missing only when the next answer of this leader says the same.
        {"m2", 3, {-1, 0, -1}, "m2 StoreLeaderChanged "},
        {"m2", 3, {-1, 0, 100}, "!m1 StoreMemberMissing m3 StoreMemberBack "},
        {"m2", 3, {50, 0, 100}, "m1 StoreMemberBack "},
        {"m2", 3, {50, 0, 100}, ""},
    };
    arena_t arena = {0};
    members_seen_t seen = {0};
    for (size_t i = 0; i < LENGTH_OF(answers); i++)
        cr_expect_str_eq(events_of(&arena, &answers[i], &seen), answers[i].events, "answer %zu", i);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(members_plan, a_controller_that_begins_tells_who_is_missing)
{
    static const member_answer_t answer = {"m1", 7, {0, 100, 60000}, "!m3 StoreMemberMissing "};
    arena_t arena = {0};
    members_seen_t seen = {0};
    cr_expect_str_eq(events_of(&arena, &answer, &seen), answer.events);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
