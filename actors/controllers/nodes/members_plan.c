#include "actors/controllers/nodes/members_plan.h"
#include "runtime/base/str_list.h"
#include "runtime/base/text.h"

static bool has_name(const members_seen_t *seen, const char *name) {
    return str_list_has(seen->missing, seen->missing_len, name);
}

// A new leader has not heard the others yet: then it counts what was known before.
static bool is_missing(const members_seen_t *was, const Store__MemberReply *reply,
                       const Store__PeerStatus *p) {
    if (streq(p->member, reply->leader)) return false;
    if (p->last_heard_ms >= 0) return p->last_heard_ms > MEMBER_MISSING_MS;
    return was->term == reply->term || has_name(was, p->member);
}

static member_event_t lead_event(arena_t *arena, const members_seen_t *was,
                                 const Store__MemberReply *reply) {
    return (member_event_t){.member = reply->leader,
                            .reason = "StoreLeaderChanged",
                            .text = arena_printf(arena, "%s leads the store now; before: %s",
                                                 reply->leader, was->leader)};
}

static member_event_t missing_event(arena_t *arena, const Store__MemberReply *reply,
                                    const char *member, bool is_gone) {
    return (member_event_t){
        .member = member,
        .is_warning = is_gone,
        .reason = is_gone ? "StoreMemberMissing" : "StoreMemberBack",
        .text =
            arena_printf(arena,
                         is_gone ? "The store's leader %s gets no answer from this member. `troupe "
                                   "status` on a master shows how many may still fail"
                                 : "The store's leader %s reaches this member again",
                         reply->leader)};
}

size_t members_plan(arena_t *arena, const members_seen_t *was, const Store__MemberReply *reply,
                    members_seen_t *ret_seen, member_event_t **ret_events) {
    size_t len = 0, missing_len = 0;
    member_event_t *events = ARENA_ARRAY(arena, member_event_t, reply->n_members + 1);
    const char **missing = ARENA_ARRAY(arena, const char *, reply->n_members + 1);
    *ret_events = events;
    *ret_seen = *was;
    if (is_empty(reply->leader)) return 0; // an election: what was known holds
    if (was->leader && !streq(was->leader, reply->leader))
        events[len++] = lead_event(arena, was, reply);
    for (size_t i = 0; i < reply->n_members; i++) {
        const Store__PeerStatus *p = reply->members[i];
        bool is_gone = is_missing(was, reply, p);
        if (is_gone) missing[missing_len++] = p->member;
        if (is_gone != has_name(was, p->member))
            events[len++] = missing_event(arena, reply, p->member, is_gone);
    }
    *ret_seen = (members_seen_t){reply->leader, reply->term, missing, missing_len};
    return len;
}
