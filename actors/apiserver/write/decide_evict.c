// Eviction: the deletion of a pod that its disruption budget allows.
//
//     no budget, or the pod does not count ──► deletion
//     one budget ──► disruptionsAllowed > 0 ──► deletion, and one less is allowed
//                ──► none is allowed        ──► 429, the client tries again later
//     several    ──► 500, as in Kubernetes
//
// One transaction takes from the budget and sets DisruptionTarget. A second one deletes the pod.
#include "actors/apiserver/admission/bodies.h"
#include "actors/apiserver/write/stages.h"
#include "actors/shared/volumes/verdict.h"
#include "k8s/policy_v1.pb-c.h"
#include "runtime/api/helpers/budget.h"
#include "runtime/api/helpers/pod.h"

enum { DISRUPTED_MAX = 2000, RETRY_AFTER_S = 10 };

// ---- refusals -----------------------------------------------------------------------------------
static bool refuse(deciding_t *d, int32_t retry_after_s, const char *cause_text) {
    Meta__Status *status =
        status_new(d->arena, 429, "TooManyRequests",
                   "Cannot evict pod as it would violate the pod's disruption budget.");
    Meta__StatusCause *cause = MSG_NEW(d->arena, Meta__StatusCause, meta__status_cause__descriptor);
    cause->reason = "DisruptionBudget";
    cause->message = cause_text;
    status->details = MSG_NEW(d->arena, Meta__StatusDetails, meta__status_details__descriptor);
    if (retry_after_s) {
        status->details->has_retryafterseconds = true;
        status->details->retryafterseconds = retry_after_s;
    }
    status->details->causes = ARENA_ARRAY(d->arena, Meta__StatusCause *, 1);
    status->details->causes[status->details->n_causes++] = cause;
    return decide_fail(d, status);
}

static bool forbid(deciding_t *d, const char *budget, const char *why) {
    return decide_fail(d, status_forbidden(d->arena, "policy", "poddisruptionbudget", budget, why));
}

// ---- budgets ------------------------------------------------------------------------------------
static const Policy__PodDisruptionBudgetStatus *
status_of(const Policy__PodDisruptionBudget *budget) {
    static const Policy__PodDisruptionBudgetStatus none = {
        .base.descriptor = &policy__pod_disruption_budget_status__descriptor};
    return budget->status ? budget->status : &none;
}

// A pod that has not started, has ended or is being deleted is not available anyway.
static bool counts(const Core__Pod *pod) {
    const char *phase = pod->status ? or_empty(pod->status->phase) : "";
    return !pod_has_ended(pod) && !streq(phase, "Pending") &&
           !object_meta_read(&pod->base)->deletiontimestamp;
}

static bool may_go_unready(const Core__Pod *pod, const Policy__PodDisruptionBudget *budget) {
    const Core__PodCondition *ready = pod_condition(pod, "Ready");
    const Policy__PodDisruptionBudgetStatus *status = status_of(budget);
    if (ready && streq(or_empty(ready->status), "True")) return false;
    if (streq(or_empty(budget->spec->unhealthypodevictionpolicy), "AlwaysAllow")) return true;
    return status->desiredhealthy > 0 && status->currenthealthy >= status->desiredhealthy;
}

// Takes one of the disruptions that the budget allows. False: refused.
static bool take_disruption(deciding_t *d, const Policy__PodDisruptionBudget *budget) {
    const Policy__PodDisruptionBudgetStatus *status = status_of(budget);
    const char *name = budget->metadata->name;
    if (status->observedgeneration < budget->metadata->generation)
        return refuse(d, RETRY_AFTER_S,
                      arena_printf(d->arena,
                                   "The disruption budget %s is still being processed by the "
                                   "server.",
                                   name));
    if (status->disruptionsallowed < 0)
        return forbid(d, name, "pdb disruptions allowed is negative");
    if (status->n_disruptedpods > DISRUPTED_MAX)
        return forbid(d, name,
                      "DisruptedPods map too big - too many evictions not confirmed by PDB "
                      "controller");
    if (!status->disruptionsallowed)
        return refuse(d, 0,
                      arena_printf(d->arena,
                                   "The disruption budget %s needs %d healthy pods and has %d "
                                   "currently",
                                   name, status->desiredhealthy, status->currenthealthy));
    Policy__PodDisruptionBudget *taken = msg_dup(d->arena, &budget->base);
    taken->status->disruptionsallowed--;
    if (!taken->status->disruptionsallowed)
        budget_set_condition(d->arena, taken, d->world->now_wall_ms);
    budget_add_disrupted(d->arena, taken->status, d->r->name, d->world->now_wall_ms);
    decide_also(d, &poddisruptionbudget_kind, &budget->base, &taken->base);
    return true;
}

static bool check_budgets(deciding_t *d, const Core__Pod *pod) {
    if (!counts(pod)) return true;
    const Policy__PodDisruptionBudget *its = NULL;
    found_t budgets = decide_list(d, &poddisruptionbudget_kind, d->r->ns);
    for (size_t i = 0; i < budgets.len; i++) {
        const Policy__PodDisruptionBudget *one = (const Policy__PodDisruptionBudget *)budgets.at[i];
        if (!budget_selects(d->arena, one, &pod->base)) continue;
        if (its)
            return decide_fail(d,
                               status_new(d->arena, 500, "",
                                          "This pod has more than one PodDisruptionBudget, which "
                                          "the eviction subresource does not support."));
        its = one;
    }
    return !its || may_go_unready(pod, its) || take_disruption(d, its);
}

// ---- replicated volumes -------------------------------------------------------------------------
static bool can_second_take_over(deciding_t *d, const verdict_t *verdict) {
    const Core__Node *node = decide_find(d, &node_kind, "", verdict->second.node);
    return verdict->is_whole && node && node_is_ready(node->status) &&
           !node_is_restarting(node->status);
}

// The pod could start on no other node, and its node is about to be switched off.
static bool check_copies(deciding_t *d, const Core__Pod *pod) {
    for (size_t i = 0; counts(pod) && i < pod->spec->n_volumes; i++) {
        const char *name = pod_claim_name(d->arena, pod, pod->spec->volumes[i]);
        const Core__PersistentVolumeClaim *claim =
            name ? decide_find(d, &persistentvolumeclaim_kind, d->r->ns, name) : NULL;
        const Core__PersistentVolume *volume =
            claim && claim_is_bound(claim)
                ? decide_find(d, &persistentvolume_kind, "", claim->spec->volumename)
                : NULL;
        verdict_t verdict;
        if (volume && verdict_of(d->arena, volume, &verdict) && !can_second_take_over(d, &verdict))
            return decide_fail(d, status_new(d->arena, 429, "TooManyRequests",
                                             arena_printf(d->arena,
                                                          "Cannot evict pod while the second copy "
                                                          "of its claim %s is not current, or its "
                                                          "node is stopped or not Ready.",
                                                          name)));
    }
    return true;
}

// ---- decode -------------------------------------------------------------------------------------
static Api__Delete *options_of(arena_t *arena, const Meta__DeleteOptions *given) {
    Api__Delete *options = MSG_NEW(arena, Api__Delete, api__delete__descriptor);
    if (!given) return options;
    options->has_grace = given->has_graceperiodseconds;
    options->grace_seconds = given->graceperiodseconds;
    options->propagation = or_empty(given->propagationpolicy);
    if (given->preconditions) options->uid = or_empty(given->preconditions->uid);
    if (given->preconditions)
        options->resource_version = or_empty(given->preconditions->resourceversion);
    return options;
}

bool decode_eviction(deciding_t *d) {
    admitted_body_t body = {&eviction_kind, decide_unpack(d, &eviction_kind, d->r->create->object)};
    if (!body.obj || !body_mutate(d, &body)) return false;
    const Policy__Eviction *eviction = (const Policy__Eviction *)body.obj;
    Meta__ObjectMeta *meta = object_meta(d->arena, body.obj);
    // troupectl may name the pod in the request only.
    if (is_empty(meta->name) && !d->r->who.is_client) meta->name = d->r->name;
    if (!streq(or_empty(meta->name), d->r->name))
        return decide_fail(
            d, status_bad_request(d->arena, "name in URL does not match name in Eviction object"));
    if (!body_validate(d, &body)) return false;
    if (eviction->deleteoptions && eviction->deleteoptions->n_dryrun) {
        request_t *dry = arena_dup(d->arena, d->r, sizeof *dry);
        dry->dry_run = true;
        d->r = dry;
    }
    if (!d->present->exists) return decide_not_found(d);
    Core__Pod *pod = msg_dup(d->arena, d->present->obj);
    Api__Delete *options = options_of(d->arena, eviction->deleteoptions);
    const char *evicted = d->r->evicted_uid;
    if (evicted && !streq(evicted, or_empty(pod->metadata->uid))) return decide_not_found(d);
    if (evicted) options->resource_version = "";
    if (!decide_check_propagation(d, options->propagation) ||
        !decode_deletion(d, &pod->base, options))
        return false;
    if (!evicted && (!check_copies(d, pod) || !check_budgets(d, pod))) return false;
    decide_set_condition(d, pod, "DisruptionTarget", "EvictionByEvictionAPI",
                         "Eviction API: evicting");
    return true;
}
