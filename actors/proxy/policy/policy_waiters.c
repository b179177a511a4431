#include "actors/proxy/policy/policy_waiters.h"
#include "troupe/node.pb-c.h"

enum { WAITERS_MAX = 4096, WAIT_MS = 3000 };

struct policy_waiter {
    caller_t *caller;
    char *pod, *ip;
    int64_t revision, deadline_ms;
    bool is_due, is_rendered, is_selected;
};

void policy_waiters_add(policy_waiters_t *waiters, actor_t *me, const message_t *msg,
                        const Netpol__AwaitRules *request) {
    if (waiters->all.len >= WAITERS_MAX)
        return actor_fail(me, msg, ERR_OVERLOADED, "too many pods wait for their rules");
    policy_waiter_t *waiter = NEW(policy_waiter_t);
    *waiter = (policy_waiter_t){.caller = actor_keep_caller(me, msg),
                                .pod = str_dup(request->pod),
                                .ip = str_dup(ip_print(actor_arena(me), ip_parse(request->ip))),
                                .revision = request->revision,
                                .deadline_ms = actor_now_ms(me) + WAIT_MS};
    vec_push(&waiters->all, waiter);
    if (waiters->all.len == 1) actor_timer(me, waiters->timer_tag, WAIT_MS);
}

static void remove_waiter(policy_waiters_t *waiters, size_t at) {
    policy_waiter_t *waiter = waiters->all.at[at];
    caller_drop(&waiter->caller);
    free(waiter->pod);
    free(waiter->ip);
    free(waiter);
    vec_remove(&waiters->all, at);
}

void policy_waiters_done(policy_waiters_t *waiters) {
    while (waiters->all.len) remove_waiter(waiters, waiters->all.len - 1);
    vec_done(&waiters->all);
}

void policy_waiters_expire(policy_waiters_t *waiters, actor_t *me) {
    while (waiters->all.len) {
        policy_waiter_t *waiter = waiters->all.at[0];
        int64_t left_ms = waiter->deadline_ms - actor_now_ms(me);
        if (left_ms > 0) return actor_timer(me, waiters->timer_tag, left_ms);
        caller_fail(me, &waiter->caller, ERR_UNAVAILABLE,
                    waiter->is_rendered ? "nft has not written them yet"
                    : waiter->is_due    ? "the status of another pod still has its address"
                                        : "the API server has not sent the pod's address and the "
                                          "policies yet");
        remove_waiter(waiters, 0);
    }
}

bool policy_waiters_find_due(policy_waiters_t *waiters, actor_t *me, policy_view_t *view) {
    bool has_new = false;
    for (size_t i = 0; i < waiters->all.len; i++) {
        policy_waiter_t *waiter = waiters->all.at[i];
        if (waiter->is_due) continue;
        waiter->is_due =
            policy_view_reach(view, me, waiter->revision) &&
            (!policy_view_is_in_force(view) || policy_view_has_pod(view, waiter->pod, waiter->ip));
        has_new |= waiter->is_due;
    }
    return has_new;
}

void policy_waiters_mark_rendered(policy_waiters_t *waiters, const policy_rendered_t *rendered) {
    for (size_t i = 0; i < waiters->all.len; i++) {
        policy_waiter_t *waiter = waiters->all.at[i];
        waiter->is_rendered = waiter->is_due && !rendered;
        for (size_t k = 0; waiter->is_due && rendered && k < rendered->locals_len; k++) {
            const policy_local_t *local = &rendered->locals[k];
            if (!streq(local->ip, waiter->ip) || !streq(local->pod, waiter->pod)) continue;
            waiter->is_rendered = true;
            waiter->is_selected = local->is_selected;
        }
    }
}

void policy_waiters_answer(policy_waiters_t *waiters, actor_t *me, const char *problem) {
    for (size_t i = waiters->all.len; i-- > 0;) {
        policy_waiter_t *waiter = waiters->all.at[i];
        if (!waiter->is_rendered) continue;
        if (problem && waiter->is_selected)
            caller_fail(me, &waiter->caller, ERR_UNAVAILABLE, problem);
        else
            caller_reply(me, &waiter->caller, msg_new(actor_arena(me), &node__heard__descriptor));
        remove_waiter(waiters, i);
    }
}
