// repair_actor - takes the place of a store member whose folder is damaged (store/damage.h).
//
// It neither votes nor serves, so the other actors of its machine go on with the other members. It
// reports the damage and the next step as an alarm. When a majority serves without this member, it
// sets the folder aside as `troupe store rebuild` does, and ends its process. The next start gets
// all data from the others.
//
// Its role is "store", and its args are store_args_t. Accepts: StatusRequest.
#pragma once
#include "runtime/actor/kit.h"
#include "troupe/store.pb-c.h"

typedef enum {
    REPAIR_NOW,
    REPAIR_NO_MAJORITY,  // the others must not be trusted to have all data
    REPAIR_NEEDS_PERSON, // it is no member any more, or its folder is an older copy
    REPAIR_TOO_OFTEN,    // its disk may be failing, and each repair leaves a folder behind
} repair_verdict_t;

typedef struct {
    const char *member;
    const Store__MemberReply *leader; // the leader's answer; NULL: no leader has answered
    bool needs_person;
    bool was_repaired_lately;
} repair_view_t;

repair_verdict_t repair_judge(const repair_view_t *view); // pure

extern const actor_def_t repair_actor;
