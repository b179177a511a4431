#include "actors/shared/operations/move_pods.h"
#include "k8s/apps_v1.pb-c.h"
#include "runtime/api/helpers/budget.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/str_list.h"

enum { DECIMAL = 10 };

static bool is_moving(const move_pods_t *m, const Core__Pod *pod) {
    for (size_t i = 0; i < m->len; i++)
        if (m->pods[i] == pod) return true;
    return false;
}

static bool is_ready(const Core__Pod *pod) {
    const Core__PodCondition *ready = pod ? pod_condition(pod, "Ready") : NULL;
    return ready && streq(or_empty(ready->status), "True") && !pod->metadata->deletiontimestamp;
}

// Returns the node on which the pod runs after the move, or NULL.
static const Core__Node *future_node(const move_pods_t *m, const Core__Pod *pod) {
    if (is_moving(m, pod)) return m->to;
    if (pod_has_ended(pod) || pod->metadata->deletiontimestamp) return NULL;
    return object_list_find(m->cluster->nodes, "", pod->spec->nodename);
}

// ---- one pod ------------------------------------------------------------------------------------
static const char *find_problem(const move_pods_t *m, const Core__Pod *pod) {
    const Core__NodeSpec *node = m->to->spec;
    if (!object_controller(&pod->base))
        return "has no controller that would create it again. Delete it first";
    if (streq(or_empty(object_controller(&pod->base)->kind), "Job") &&
        !is_empty(pod->spec->nodename))
        return "belongs to a Job, which would count its deletion as a failure. Wait for its end, "
               "or suspend the Job";
    if (!pod_selects_node(pod->spec, m->to))
        return "cannot run there, because of its nodeSelector or its node affinity. Change that, "
               "or stop the pod first";
    for (size_t i = 0; node && i < node->n_taints; i++)
        if (!streq(or_empty(node->taints[i]->effect), "PreferNoSchedule") &&
            !pod_tolerates(pod->spec, node->taints[i]))
            return "does not tolerate a taint of that node, or the node is cordoned";
    return NULL;
}

// An ordered StatefulSet creates a pod only while those before it are Ready.
static err_t check_order(const move_pods_t *m, const Core__Pod *pod, why_t *why) {
    const Meta__OwnerReference *owner = object_controller(&pod->base);
    const char *ns = or_empty(pod->metadata->namespace_), *dash = strrchr(pod->metadata->name, '-');
    const Apps__StatefulSet *set = streq(or_empty(owner->kind), "StatefulSet")
                                       ? object_list_find(m->cluster->sets, ns, owner->name)
                                       : NULL;
    if (!set || streq(or_empty(set->spec->podmanagementpolicy), "Parallel")) return ERR_OK;
    const long own = dash ? strtol(dash + 1, NULL, DECIMAL) : 0;
    for (long ordinal = set->spec->ordinals ? set->spec->ordinals->start : 0; ordinal < own;
         ordinal++) {
        const char *name = arena_printf(m->arena, "%s-%ld", set->metadata->name, ordinal);
        if (!is_ready(object_list_find(m->cluster->pods, ns, name)))
            return why_set(why, ERR_CONFLICT,
                           "pod %s would not be created again while pod %s is not Ready",
                           pod->metadata->name, name);
    }
    return ERR_OK;
}

// ---- affinities between pods --------------------------------------------------------------------
// The labels of namespaces are not known here. A term that selects by them matches if `if_unknown`.
static bool term_selects(arena_t *arena, const Core__PodAffinityTerm *term, const Core__Pod *owner,
                         const Core__Pod *other, bool if_unknown) {
    const char *ns = or_empty(other->metadata->namespace_);
    const Meta__LabelSelector *by_labels = term->namespaceselector;
    const selector_t *selector;
    const bool has_namespace =
        str_list_has(term->namespaces, term->n_namespaces, ns) ||
        (by_labels ? if_unknown || !(by_labels->n_matchlabels + by_labels->n_matchexpressions)
                   : !term->n_namespaces && streq(ns, or_empty(owner->metadata->namespace_)));
    return has_namespace &&
           !selector_from_message(arena, term->labelselector, &selector, &(why_t){0}) &&
           selector_matches(selector, &other->base);
}

static bool is_near(const move_pods_t *m, const Core__PodAffinityTerm *term, const Core__Pod *pod) {
    const Core__Node *node = future_node(m, pod);
    const char *here = object_label(&m->to->base, or_empty(term->topologykey));
    const char *there = node ? object_label(&node->base, or_empty(term->topologykey)) : NULL;
    return here && there && streq(here, there);
}

// `staying` is one of the two pods.
static bool repels(const move_pods_t *m, const Core__Pod *pod, const Core__Pod *other,
                   const Core__Pod *staying) {
    const Core__PodAntiAffinity *anti =
        pod->spec->affinity ? pod->spec->affinity->podantiaffinity : NULL;
    for (size_t i = 0; anti && i < anti->n_requiredduringschedulingignoredduringexecution; i++) {
        const Core__PodAffinityTerm *term = anti->requiredduringschedulingignoredduringexecution[i];
        if (term_selects(m->arena, term, pod, other, false) && is_near(m, term, staying))
            return true;
    }
    return false;
}

// The scheduler places a pod that matches its own term if no other pod does.
static bool is_attracted(const move_pods_t *m, const Core__Pod *pod,
                         const Core__PodAffinityTerm *term) {
    bool is_elsewhere = false;
    for (size_t i = 0; i < m->cluster->pods.len; i++) {
        const Core__Pod *other = (const Core__Pod *)m->cluster->pods.at[i];
        if (other == pod || !term_selects(m->arena, term, pod, other, true)) continue;
        if (is_near(m, term, other)) return true;
        is_elsewhere |= future_node(m, other) != NULL;
    }
    return !is_elsewhere && term_selects(m->arena, term, pod, pod, true);
}

static err_t check_affinities(const move_pods_t *m, const Core__Pod *pod, why_t *why) {
    const Core__PodAffinity *wanted = pod->spec->affinity ? pod->spec->affinity->podaffinity : NULL;
    for (size_t i = 0; wanted && i < wanted->n_requiredduringschedulingignoredduringexecution; i++)
        if (!is_attracted(m, pod, wanted->requiredduringschedulingignoredduringexecution[i]))
            return why_set(why, ERR_CONFLICT,
                           "pod %s cannot run there, because its pod affinity needs a pod that is "
                           "elsewhere. Change that, or stop the pod first",
                           pod->metadata->name);
    for (size_t i = 0; i < m->cluster->pods.len; i++) {
        const Core__Pod *other = (const Core__Pod *)m->cluster->pods.at[i];
        if (!is_moving(m, other) && (repels(m, pod, other, other) || repels(m, other, pod, other)))
            return why_set(why, ERR_CONFLICT,
                           "pod %s cannot run there beside pod %s, because of an anti-affinity",
                           pod->metadata->name, other->metadata->name);
    }
    return ERR_OK;
}

// ---- all pods -----------------------------------------------------------------------------------
static err_t check_budgets(const move_pods_t *m, why_t *why) {
    for (size_t i = 0; i < m->cluster->budgets.len; i++) {
        const Policy__PodDisruptionBudget *budget = (const void *)m->cluster->budgets.at[i];
        int32_t stopped = 0;
        for (size_t k = 0; k < m->len; k++)
            stopped +=
                streq(budget->metadata->namespace_, or_empty(m->pods[k]->metadata->namespace_)) &&
                is_ready(m->pods[k]) && budget_selects(m->arena, budget, &m->pods[k]->base);
        if (stopped > (budget->status ? budget->status->disruptionsallowed : 0))
            return why_set(why, ERR_CONFLICT,
                           "the PodDisruptionBudget %s does not allow the stop of its pods. Wait "
                           "for it, change it, or stop the pods first",
                           budget->metadata->name);
    }
    return ERR_OK;
}

// Pods of a lower priority do not count, since the scheduler preempts them. Devices may come from a
// driver of ResourceClaims, so only what the node lists is compared.
static err_t check_room(const move_pods_t *m, why_t *why) {
    const Core__NodeStatus *status = m->to->status;
    const quantities_t room = quantities_read(m->arena, status->allocatable, status->n_allocatable);
    quantities_t needed = {.arena = m->arena}, all = needed;
    int32_t priority = INT32_MAX;
    for (size_t i = 0; i < m->len; i++)
        if (m->pods[i]->spec->priority < priority) priority = m->pods[i]->spec->priority;
    for (size_t i = 0; i < m->cluster->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)m->cluster->pods.at[i];
        const bool moves = is_moving(m, pod);
        if (pod->metadata->deletiontimestamp || pod_has_ended(pod) ||
            !(moves || (streq(or_empty(pod->spec->nodename), m->to->metadata->name) &&
                        pod->spec->priority >= priority)))
            continue;
        quantities_t requests = pod_requests(m->arena, pod->spec);
        quantities_add_count(&requests, "pods", 1);
        quantities_add_all(&all, &requests);
        if (moves) quantities_add_all(&needed, &requests);
    }
    for (const quantities_item_t *item = needed.at; item && item < needed.at + needed.len; item++) {
        const quantities_item_t *limit = quantities_find(&room, item->name);
        if (limit && quantity_cmp(quantities_find(&all, item->name)->q, limit->q) > 0)
            return why_set(why, ERR_CONFLICT,
                           "node %s has too little free %s for the pods. Make room, or stop them "
                           "first",
                           m->to->metadata->name, item->name);
    }
    return ERR_OK;
}

err_t move_pods_check(const move_pods_t *m, why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < m->len; i++) {
        const Core__Pod *pod = m->pods[i];
        if (pod->metadata->deletiontimestamp) continue;
        const char *problem = find_problem(m, pod);
        if (problem) return why_set(why, ERR_CONFLICT, "pod %s %s", pod->metadata->name, problem);
        err = check_affinities(m, pod, why);
        if (!err) err = check_order(m, pod, why);
    }
    if (!err) err = check_budgets(m, why);
    return err ? err : check_room(m, why);
}

const Core__Pod *move_pods_successor(arena_t *arena, const Core__Pod *pod) {
    Core__Pod *copy = msg_dup(arena, &pod->base);
    Meta__ObjectMeta *meta = copy->metadata;
    meta->generatename = "moved-";
    meta->name = meta->uid = meta->resourceversion = copy->spec->nodename = NULL;
    meta->n_managedfields = copy->spec->n_ephemeralcontainers = 0;
    return copy;
}

bool move_pods_is_refusal(err_t err, const char *message) {
    return err == ERR_FORBIDDEN && !strstr(message, "exceeded quota");
}
