#include "actors/proxy/policy/policy_waiters.h"
#include "troupe/node.pb-c.h"

enum { WAITERS_MAX = 4096, WAIT_MS = 3000, KEEP_MS = 60 * 1000 };

struct policy_waiter {
    caller_t *caller; // NULL: it has been told to ask again
    char *pod, *ip;
    int64_t revision, deadline_ms;
    bool is_due, is_rendered, is_selected, is_written;
};

static void remove_waiter(policy_waiters_t *waiters, size_t at) {
    policy_waiter_t *waiter = waiters->all.at[at];
    caller_drop(&waiter->caller);
    free(waiter->pod);
    free(waiter->ip);
    free(waiter);
    vec_remove(&waiters->all, at);
}

static void reply(policy_waiters_t *waiters, actor_t *me, size_t at) {
    caller_reply(me, &waiters->all.at[at]->caller,
                 msg_new(actor_arena(me), &node__heard__descriptor));
    remove_waiter(waiters, at);
}

// Returns the place of the waiter, which is new unless this request is a repeated one.
static size_t find_or_add(policy_waiters_t *waiters, const Netpol__AwaitRules *request,
                          const char *ip) {
    for (size_t i = 0; i < waiters->all.len; i++) {
        const policy_waiter_t *w = waiters->all.at[i];
        if (!w->caller && w->revision == request->revision && streq(w->pod, request->pod) &&
            streq(w->ip, ip))
            return i;
    }
    policy_waiter_t *waiter = NEW(policy_waiter_t);
    *waiter = (policy_waiter_t){.pod = str_dup(request->pod),
                                .ip = str_dup(ip),
                                .revision = request->revision};
    vec_push(&waiters->all, waiter);
    return waiters->all.len - 1;
}

void policy_waiters_add(policy_waiters_t *waiters, actor_t *me, const message_t *msg,
                        const Netpol__AwaitRules *request) {
    if (waiters->all.len >= WAITERS_MAX)
        return actor_fail(me, msg, ERR_OVERLOADED, "too many pods wait for their rules");
    const size_t at =
        find_or_add(waiters, request, ip_print(actor_arena(me), ip_parse(request->ip)));
    policy_waiter_t *waiter = waiters->all.at[at];
    waiter->caller = actor_keep_caller(me, msg);
    waiter->deadline_ms = actor_now_ms(me) + WAIT_MS;
    if (waiter->is_written) reply(waiters, me, at);
    policy_waiters_expire(waiters, me);
}

void policy_waiters_done(policy_waiters_t *waiters) {
    while (waiters->all.len) remove_waiter(waiters, waiters->all.len - 1);
    vec_done(&waiters->all);
}

static const char *cause_of(const policy_waiter_t *waiter) {
    return waiter->is_rendered ? "nft has not written them yet"
           : waiter->is_due ? "the status of another pod still has its address"
                            : "nft still writes an earlier change, or the API server has not sent "
                              "the pod's address and the policies yet";
}

void policy_waiters_expire(policy_waiters_t *waiters, actor_t *me) {
    const int64_t now_ms = actor_now_ms(me);
    int64_t next_ms = INT64_MAX;
    for (size_t i = waiters->all.len; i-- > 0;) {
        policy_waiter_t *waiter = waiters->all.at[i];
        if (waiter->deadline_ms <= now_ms && waiter->caller) {
            caller_fail(me, &waiter->caller, ERR_UNAVAILABLE, cause_of(waiter));
            waiter->deadline_ms = now_ms + KEEP_MS;
        }
        if (waiter->deadline_ms <= now_ms)
            remove_waiter(waiters, i);
        else if (waiter->deadline_ms < next_ms)
            next_ms = waiter->deadline_ms;
    }
    if (waiters->all.len) actor_timer(me, waiters->timer_tag, next_ms - now_ms);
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
        if (waiter->is_written) continue;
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
        waiter->is_written = !problem || !waiter->is_selected;
        if (!waiter->caller) continue;
        if (waiter->is_written) {
            reply(waiters, me, i);
            continue;
        }
        caller_fail(me, &waiter->caller, ERR_UNAVAILABLE, problem);
        remove_waiter(waiters, i);
    }
}
