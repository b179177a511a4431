// members_plan - events about the members of the store: a new leader, a member that is missing, a
// member that is back. Pure.
#pragma once
#include "runtime/base/arena.h"
#include "troupe/store.pb-c.h"

enum { MEMBER_MISSING_MS = 3 * 1000 };

// What the leader said last. Nothing is known at first: {0}.
typedef struct {
    const char *leader; // NULL: not known
    uint64_t term;
    const char *const *missing; // names
    size_t missing_len;
} members_seen_t;

typedef struct {
    const char *member; // the name of its node, too
    bool is_warning;
    const char *reason, *text;
} member_event_t;

// *ret_seen and *ret_events are in the arena. Returns the number of events.
size_t members_plan(arena_t *arena, const members_seen_t *was, const Store__MemberReply *reply,
                    members_seen_t *ret_seen, member_event_t **ret_events);
