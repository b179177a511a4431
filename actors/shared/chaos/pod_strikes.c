#include "actors/shared/chaos/pod_strikes.h"
#include "actors/shared/chaos/pod_entrances.h"
#include "actors/shared/chaos/pod_holdings.h"
#include "runtime/actor/faults.h"
#include "runtime/actor/targets.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/troupe/experiment.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/hash.h"

enum { PER_MILLE = 1000 };

typedef struct {
    const Core__Pod *at[2 * POD_STRIKES_MAX]; // both sides of a cut fit
    size_t len;
} pod_side_t;

static bool is_meant(const experiment_pods_t *wanted, const Core__Pod *pod) {
    return !pod->metadata->deletiontimestamp && pod->status &&
           streq(or_empty(pod->status->phase), "Running") &&
           pattern_matches(wanted->ns, pod->metadata->namespace_) &&
           (wanted->selector ? selector_matches(wanted->selector, &pod->base)
                             : pattern_matches(wanted->pattern, pod->metadata->name));
}

// The highest hash wins, so the order of the pods does not count.
static uint64_t lot_of(arena_t *arena, const Core__Pod *pod, uint64_t draw) {
    const char *key = arena_printf(arena, "%s/%s", pod->metadata->namespace_, pod->metadata->name);
    return hash_number(hash_fnv64a(key, strlen(key)) ^ draw);
}

static err_t find_side(arena_t *arena, const pod_strikes_view_t *view,
                       const experiment_pods_t *wanted, bool takes_all, pod_side_t *side,
                       why_t *why) {
    uint64_t highest = 0;
    side->len = 0;
    for (size_t i = 0; i < view->pods_len; i++) {
        const Core__Pod *pod = view->pods[i];
        if (!is_meant(wanted, pod)) continue;
        if (side->len == POD_STRIKES_MAX)
            return why_set(why, ERR_BAD_REQUEST, "\"%s\" names more than %d pods", view->target,
                           POD_STRIKES_MAX);
        if (takes_all) {
            side->at[side->len++] = pod;
        } else if (!side->len || lot_of(arena, pod, view->draw) > highest) {
            highest = lot_of(arena, pod, view->draw);
            side->at[0] = pod;
            side->len = 1;
        }
    }
    return side->len
               ? ERR_OK
               : why_set(why, ERR_NOT_FOUND, "no running pod matches \"" EXPERIMENT_PODS "%s/%s\"",
                         wanted->ns, wanted->pattern);
}

// The address of such a pod is that of its node, so a cut would hit all that comes from there.
static err_t check_own_network(const pod_side_t *side, why_t *why) {
    for (size_t i = 0; i < side->len; i++)
        if (side->at[i]->spec && side->at[i]->spec->hostnetwork)
            return why_set(why, ERR_BAD_REQUEST, "the pod %s has no network of its own",
                           side->at[i]->metadata->name);
    return ERR_OK;
}

static err_t check_effect(const Actor__FaultRule *rule, const pod_side_t *first,
                          const pod_side_t *second, why_t *why) {
    for (size_t i = 0; rule->kind == ACTOR__FAULT_RULE__KIND__KILL && i < first->len; i++)
        if (pod_is_mirror(&first->at[i]->base))
            return why_set(why, ERR_BAD_REQUEST,
                           "the pod %s is static, so deleting it would not end it; use pause",
                           first->at[i]->metadata->name);
    if (first->len == 1 && second->len == 1 && first->at[0] == second->at[0])
        return why_set(why, ERR_BAD_REQUEST, "both sides of the cut are only the pod %s",
                       first->at[0]->metadata->name);
    return ERR_OK;
}

// Returns what the faults of all pods of one side have in common. `peers` NULL: the fault is for
// all packets. A cut in one direction begins at the side that `sends`.
static Api__PodFault describe_fault(arena_t *arena, const pod_strikes_view_t *view,
                                    const pod_side_t *peers, bool sends) {
    const Actor__FaultRule *rule = view->rule;
    const bool loses_some = rule->kind == ACTOR__FAULT_RULE__KIND__DROP && rule->probability > 0;
    Api__PodFault fault = API__POD_FAULT__INIT;
    fault.action = fault_kind_name(rule->kind);
    fault.for_ms = rule->for_ms;
    fault.per_mille = loses_some ? 1 + (uint32_t)(rule->probability * (PER_MILLE - 1)) : PER_MILLE;
    fault.only_incoming = !rule->both_ways && !sends;
    fault.only_outgoing = !rule->both_ways && sends;
    fault.delay_ms = rule->delay_ms;
    fault.jitter_ms = rule->jitter_ms;
    fault.has_peers = peers != NULL;
    if (peers)
        pod_entrances_find(arena,
                           &(pod_entrances_view_t){.pods = peers->at,
                                                   .pods_len = peers->len,
                                                   .services = view->services,
                                                   .services_len = view->services_len},
                           &fault);
    return fault;
}

static void add_strikes(arena_t *arena, const pod_strikes_view_t *view, const pod_side_t *side,
                        const pod_side_t *peers, bool sends, pod_strikes_t *strikes) {
    const Actor__FaultRule *rule = view->rule;
    const Api__PodFault common = describe_fault(arena, view, peers, sends);
    for (size_t i = 0; i < side->len; i++) {
        pod_strike_t *strike = &strikes->at[strikes->len++];
        strike->pod = side->at[i];
        if (rule->kind == ACTOR__FAULT_RULE__KIND__KILL) continue;
        Api__PodExec *order = MSG_NEW(arena, Api__PodExec, api__pod_exec__descriptor);
        Api__PodFault *fault = MSG_NEW(arena, Api__PodFault, api__pod_fault__descriptor);
        *fault = common;
        fault->has_runtime_class =
            strike->pod->spec && !is_empty(strike->pod->spec->runtimeclassname);
        fault->name = arena_printf(arena, "%s/%zu.%zu", rule->name, view->number + 1, strikes->len);
        pod_holdings_add(arena, strike->pod, peers ? peers->at : NULL, peers ? peers->len : 0,
                         fault);
        order->namespace_ = strike->pod->metadata->namespace_;
        order->pod = strike->pod->metadata->name;
        order->fault = fault;
        strike->order = order;
    }
}

static bool has_pod(const pod_side_t *side, const Core__Pod *pod) {
    for (size_t i = 0; i < side->len; i++)
        if (side->at[i] == pod) return true;
    return false;
}

// Address translation hides one end of a connection from the other: a Service hides the pod that is
// called, and an entrance also hides the caller. So both sides of a cut get rules. A pod of both
// sides gets one for each direction only, since a second would apply the probability again.
static void add_cut(arena_t *arena, const pod_strikes_view_t *view, const pod_side_t *first,
                    const pod_side_t *second, pod_strikes_t *strikes) {
    pod_side_t only_first = {0}, only_second = {0}, both = {0}, all = *first;
    for (size_t i = 0; i < first->len; i++) {
        pod_side_t *to =
            view->rule->both_ways && has_pod(second, first->at[i]) ? &both : &only_first;
        to->at[to->len++] = first->at[i];
    }
    for (size_t i = 0; i < second->len; i++)
        if (!has_pod(&both, second->at[i]))
            only_second.at[only_second.len++] = all.at[all.len++] = second->at[i];
    add_strikes(arena, view, &only_first, second, true, strikes);
    if (both.len) add_strikes(arena, view, &both, &all, true, strikes);
    add_strikes(arena, view, &only_second, first, false, strikes);
}

err_t pod_strikes_plan(arena_t *arena, const pod_strikes_view_t *view, pod_strikes_t *ret_strikes,
                       why_t *why) {
    experiment_target_t target;
    pod_side_t first, second = {0};
    err_t err = experiment_read_pods(arena, view->target,
                                     or_empty(fault_kind_name(view->rule->kind)), &target, why);
    if (!err)
        err = find_side(arena, view, &target.first, target.is_link || target.first.selector, &first,
                        why);
    if (!err && target.is_link) err = find_side(arena, view, &target.second, true, &second, why);
    if (!err && target.is_link) err = check_own_network(&first, why);
    if (!err) err = check_own_network(&second, why);
    if (!err) err = check_effect(view->rule, &first, &second, why);
    if (err) return err;
    *ret_strikes = (pod_strikes_t){.at = ARENA_ARRAY(arena, pod_strike_t, first.len + second.len)};
    if (target.is_link)
        add_cut(arena, view, &first, &second, ret_strikes);
    else
        add_strikes(arena, view, &first, NULL, false, ret_strikes);
    return ERR_OK;
}
