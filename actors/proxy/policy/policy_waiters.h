// policy_waiters - the new pods that wait for their rules (AwaitRules).
//
//     asked ─► due: the caches have the pod's address ─► rendered ─► answered, when nft has ended
#pragma once
#include "actors/proxy/policy/policy_render.h"
#include "actors/proxy/policy/policy_view.h"
#include "troupe/netpol.pb-c.h"

typedef struct policy_waiter policy_waiter_t;
typedef struct {
    VEC(policy_waiter_t *) all; // the oldest first
    uint64_t timer_tag;
} policy_waiters_t;

void policy_waiters_add(policy_waiters_t *waiters, actor_t *me, const message_t *msg,
                        const Netpol__AwaitRules *request);
void policy_waiters_done(policy_waiters_t *waiters);
// Fails the requests that have waited too long. The pods ask again, and the same request then has
// its progress: another namespace can make each run of nft longer than the wait.
void policy_waiters_expire(policy_waiters_t *waiters, actor_t *me);
// Returns true if a pod has become due. `view` must be complete.
bool policy_waiters_find_due(policy_waiters_t *waiters, actor_t *me, policy_view_t *view);
// `rendered` NULL: no policies are in force.
void policy_waiters_mark_rendered(policy_waiters_t *waiters, const policy_rendered_t *rendered);
// Answers the pods that were rendered. With a `problem`, those that a policy selects must not
// start.
void policy_waiters_answer(policy_waiters_t *waiters, actor_t *me, const char *problem);
