// machines_plan - the next step for a Machine: its place in the store, or its removal.
//
//     created ──► learner ──► voter           (a witness is added when it has connected, and votes)
//                               │ deleted
//                               ▼
//     the store removes the member ──► the Node object is deleted ──► the Machine object is gone
//
// Two finalizers (runtime/api/helpers/machines.h) say how far a removal is, so a new leader
// continues it. Members of the store that no Machine names are never touched. Pure.
#pragma once
#include "runtime/api/helpers/machines.h"
#include "runtime/base/text.h"
#include "troupe/store.pb-c.h"

enum {
    MACHINES_LEARNER_MS = 500,      // the next look at a learner
    MACHINES_MEMBER_MS = 30 * 1000, // … and at a member that votes
    // A deleted machine's key is refused after this time. Its kubelet cannot register again then.
    MACHINES_KEY_REFUSED_MS = 1000,
    MACHINES_LAG_MAX = 64, // entries that a learner lacks when it is promoted
};

typedef struct {
    const Machines__Machine *machine;
    const Store__MemberReply *members; // NULL: not needed (machines_plan_needs_members)
    const char *refusal; // why the store refused the last change of this member; NULL: it did not
    bool has_node;
    int64_t removing_ms; // for how long the machine has been deleted and no member of the store
} machines_view_t;

typedef enum {
    MACHINES_WAIT,
    MACHINES_ADD,
    MACHINES_PROMOTE,
    MACHINES_REMOVE,
    MACHINES_DELETE_NODE,
    MACHINES_RELEASE, // remove the finalizer
} machines_step_t;

typedef struct {
    machines_step_t step;
    const char *finalizer; // of MACHINES_RELEASE
    int64_t again_ms;      // look again after this time; 0: when something changes
    // The condition StoreMember; `reason` NULL: it stays as it is.
    bool is_member;
    const char *reason, *message;
} machines_plan_t;

bool machines_plan_needs_members(const Machines__Machine *machine);
machines_plan_t machines_plan(const machines_view_t *view);
void machines_plan_print(const machines_plan_t *plan, text_t *out);
