#include "cli/troupe/move/move_plan.h"
#include "cli/troupe/location/location.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/selector.h"

enum { DECIMAL = 10 };

static const void *find(const admin_list_t *list, const char *name) {
    for (size_t i = 0; i < list->len; i++)
        if (streq(object_meta_read(list->at[i])->name, or_empty(name))) return list->at[i];
    return NULL;
}

static bool has_claim(const move_plan_t *plan, const char *claim) {
    for (size_t i = 0; i < plan->items.len; i++)
        if (streq(plan->items.at[i].claim, claim)) return true;
    return false;
}

bool move_plan_has_pod(const move_plan_t *plan, arena_t *arena, const Core__Pod *pod) {
    for (size_t i = 0; !pod_has_ended(pod) && i < pod->spec->n_volumes; i++)
        if (has_claim(plan, or_empty(pod_claim_name(arena, pod, pod->spec->volumes[i]))))
            return true;
    return false;
}

const char *move_plan_pod_problem(const move_plan_t *plan, const Core__Pod *pod) {
    const Core__NodeSpec *node = plan->to->spec;
    if (pod->metadata->deletiontimestamp) return NULL;
    if (!object_controller(&pod->base))
        return "has no controller that would create it again. Delete it first";
    if (streq(or_empty(object_controller(&pod->base)->kind), "Job") &&
        !is_empty(pod->spec->nodename))
        return "belongs to a Job, which would count its deletion as a failure. Wait for its end, "
               "or suspend the Job";
    if (!pod_selects_node(pod->spec, plan->to))
        return "cannot run there, because of its nodeSelector or its node affinity. Change that, "
               "or stop the pod first";
    for (size_t i = 0; node && i < node->n_taints; i++)
        if (!streq(or_empty(node->taints[i]->effect), "PreferNoSchedule") &&
            !pod_tolerates(pod->spec, node->taints[i]))
            return "does not tolerate a taint of that node, or the node is cordoned";
    return NULL;
}

const char *move_plan_host_path(const move_view_t *view, const Core__Volume *volume) {
    const Core__VolumeSource *source = volume->volumesource;
    if (source && source->hostpath) return or_empty(source->hostpath->path);
    const Core__PersistentVolumeClaim *claim =
        source && source->persistentvolumeclaim
            ? find(&view->claims, source->persistentvolumeclaim->claimname)
            : NULL;
    const Core__PersistentVolume *bound =
        claim ? find(&view->volumes, claim->spec->volumename) : NULL;
    const Core__PersistentVolumeSource *place =
        bound && !volume_local_folder(bound) ? bound->spec->persistentvolumesource : NULL;
    return place && place->hostpath ? or_empty(place->hostpath->path) : NULL;
}

static bool is_ready(const Core__Pod *pod) {
    const Core__PodCondition *ready = pod ? pod_condition(pod, "Ready") : NULL;
    return ready && streq(or_empty(ready->status), "True");
}

// An ordered StatefulSet creates a pod only while those before it are Ready.
static err_t check_order(arena_t *arena, const move_view_t *view, const Core__Pod *pod,
                         why_t *why) {
    const Meta__OwnerReference *owner = object_controller(&pod->base);
    const Apps__StatefulSet *set = owner && streq(or_empty(owner->kind), "StatefulSet")
                                       ? find(&view->sets, owner->name)
                                       : NULL;
    if (!set || streq(or_empty(set->spec->podmanagementpolicy), "Parallel")) return ERR_OK;
    const char *dash = strrchr(pod->metadata->name, '-');
    const long own = dash ? strtol(dash + 1, NULL, DECIMAL) : 0;
    for (long ordinal = set->spec->ordinals ? set->spec->ordinals->start : 0; ordinal < own;
         ordinal++) {
        const char *name = arena_printf(arena, "%s-%ld", set->metadata->name, ordinal);
        if (!is_ready(find(&view->pods, name)))
            return why_set(why, ERR_CONFLICT,
                           "pod %s would not be created again while pod %s is not Ready",
                           pod->metadata->name, name);
    }
    return ERR_OK;
}

// Returns whether the anti-affinity of `pod` forbids `other`, of its namespace, on these nodes.
static bool is_repelling(arena_t *arena, const Core__Pod *pod, const Core__Pod *other,
                         const Core__Node *const nodes[static 2]) {
    const Core__PodAntiAffinity *anti =
        pod->spec->affinity ? pod->spec->affinity->podantiaffinity : NULL;
    for (size_t i = 0; anti && i < anti->n_requiredduringschedulingignoredduringexecution; i++) {
        const Core__PodAffinityTerm *term = anti->requiredduringschedulingignoredduringexecution[i];
        const char *here = object_label(&nodes[0]->base, or_empty(term->topologykey));
        const char *there = object_label(&nodes[1]->base, or_empty(term->topologykey));
        bool has_namespace = !term->n_namespaces && !term->namespaceselector;
        const selector_t *selector;
        for (size_t k = 0; k < term->n_namespaces; k++)
            has_namespace |= streq(term->namespaces[k], or_empty(pod->metadata->namespace_));
        if (has_namespace && here && there && streq(here, there) &&
            !selector_from_message(arena, term->labelselector, &selector, &(why_t){0}) &&
            selector_matches(selector, &other->base))
            return true;
    }
    return false;
}

static err_t check_neighbours(const move_plan_t *plan, arena_t *arena, const move_view_t *view,
                              const Core__Pod *pod, why_t *why) {
    for (size_t i = 0; i < view->pods.len; i++) {
        const Core__Pod *other = (const Core__Pod *)view->pods.at[i];
        const Core__Node *const nodes[] = {plan->to, find(&view->nodes, other->spec->nodename)};
        if (!nodes[1] || pod_has_ended(other) || other->metadata->deletiontimestamp ||
            move_plan_has_pod(plan, arena, other))
            continue;
        if (is_repelling(arena, pod, other, nodes) || is_repelling(arena, other, pod, nodes))
            return why_set(why, ERR_CONFLICT,
                           "pod %s cannot run there beside pod %s, because of an anti-affinity",
                           pod->metadata->name, other->metadata->name);
    }
    return ERR_OK;
}

// A claim that is not named may have a volume of another kind, if the new node reaches it.
static err_t add_claim(move_plan_t *plan, const move_view_t *view, const char *name, why_t *why) {
    const Core__PersistentVolumeClaim *claim = find(&view->claims, name);
    const Core__PersistentVolume *volume =
        claim ? find(&view->volumes, claim->spec->volumename) : NULL;
    bool is_named = !plan->items.len;
    if (is_named && !claim) return why_set(why, ERR_NOT_FOUND, "there is no claim %s", name);
    if (!volume || !volume_is_for(volume, claim))
        return is_named ? why_set(why, ERR_INVALID, "claim %s has no volume yet", name) : ERR_OK;
    if (object_annotation(&volume->base, ANNOTATION_IMPORTED))
        return why_set(why, ERR_UNSUPPORTED,
                       "claim %s can move only after `troupe import --finish`", name);
    if (!volume_local_folder(volume))
        return !is_named &&
                       (!volume_nodes(volume) || node_is_selected(volume_nodes(volume), plan->to))
                   ? ERR_OK
                   : why_set(why, ERR_UNSUPPORTED,
                             "claim %s cannot move: only volumes of Troupe's classes local-path, "
                             "local-sized and replicated can",
                             name);
    if (object_controller(&claim->base) && streq(object_controller(&claim->base)->kind, "Pod"))
        return is_named ? why_set(why, ERR_UNSUPPORTED, "claim %s ends with its pod", name)
                        : ERR_OK;
    if (claim->metadata->deletiontimestamp)
        return why_set(
            why, ERR_CONFLICT,
            "claim %s is deleted, and ends with its pod. `troupe undelete` brings it back then",
            name);
    const Core__Node *node = location_node_of(volume, &view->nodes);
    if (!node || !node_is_ready(node->status))
        return why_set(why, ERR_UNAVAILABLE, "the node of claim %s is not Ready. %s", name,
                       volume_is_replicated(volume)
                           ? "`troupe status` says how its other copy takes over"
                           : "If it is lost, use `troupe restore --only`");
    vec_push(&plan->items,
             ((move_item_t){.claim = name, .volume = volume, .node = node->metadata->name}));
    return ERR_OK;
}

typedef VEC(const char *) move_names_t;

// Adds the claims of a pod that may not exist now, if one of them moves. Frees `names`.
static err_t add_together(move_plan_t *plan, const move_view_t *view, move_names_t names,
                          const Core__PodTemplateSpec *template, why_t *why) {
    err_t err = ERR_OK;
    bool moves = false;
    for (size_t i = 0; i < template->spec->n_volumes; i++) {
        const Core__VolumeSource *source = template->spec->volumes[i]->volumesource;
        if (source && source->persistentvolumeclaim)
            vec_push(&names, or_empty(source->persistentvolumeclaim->claimname));
    }
    for (size_t i = 0; i < names.len; i++) moves |= has_claim(plan, names.at[i]);
    const char *node = or_empty(template->spec->nodename);
    if (moves && *node && !streq(node, plan->to->metadata->name))
        err = why_set(why, ERR_CONFLICT,
                      "a workload of the claim has `nodeName: %s`; remove that first", node);
    for (size_t i = 0; !err && moves && i < names.len; i++)
        if (!has_claim(plan, names.at[i])) err = add_claim(plan, view, names.at[i], why);
    vec_done(&names);
    return err;
}

// The claims of a StatefulSet's pod have the names TEMPLATE-SET-ORDINAL.
static err_t add_claims_of_set(move_plan_t *plan, arena_t *arena, const move_view_t *view,
                               const Apps__StatefulSet *set, why_t *why) {
    const Apps__StatefulSetSpec *spec = set->spec;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < plan->items.len; i++) {
        const char *ordinal = or_empty(strrchr(plan->items.at[i].claim, '-'));
        move_names_t names = {0};
        for (size_t k = 0; k < spec->n_volumeclaimtemplates; k++)
            vec_push(&names,
                     arena_printf(arena, "%s-%s%s",
                                  object_meta_read(&spec->volumeclaimtemplates[k]->base)->name,
                                  set->metadata->name, ordinal));
        err = add_together(plan, view, names, spec->template_, why);
    }
    return err;
}

static err_t add_claims_of_workloads(move_plan_t *plan, arena_t *arena, const move_view_t *view,
                                     why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < view->sets.len; i++)
        err = add_claims_of_set(plan, arena, view, (const void *)view->sets.at[i], why);
    for (size_t i = 0; !err && i < view->deployments.len; i++)
        err =
            add_together(plan, view, (move_names_t){0},
                         ((const Apps__Deployment *)view->deployments.at[i])->spec->template_, why);
    for (size_t i = 0; !err && i < view->cronjobs.len; i++)
        err = add_together(
            plan, view, (move_names_t){0},
            ((const Batch__CronJob *)view->cronjobs.at[i])->spec->jobtemplate->spec->template_,
            why);
    for (size_t i = 0; !err && i < view->jobs.len; i++) {
        const Batch__JobSpec *job = ((const Batch__Job *)view->jobs.at[i])->spec;
        if (job->suspend) err = add_together(plan, view, (move_names_t){0}, job->template_, why);
    }
    return err;
}

// Repeats until no pod or workload adds a claim.
static err_t add_shared_claims(move_plan_t *plan, arena_t *arena, const move_view_t *view,
                               why_t *why) {
    err_t err = ERR_OK;
    for (size_t known = 0; !err && known < plan->items.len;) {
        known = plan->items.len;
        vec_reset(&plan->pods);
        err = add_claims_of_workloads(plan, arena, view, why);
        for (size_t i = 0; !err && i < view->pods.len; i++) {
            const Core__Pod *pod = (const Core__Pod *)view->pods.at[i];
            if (!move_plan_has_pod(plan, arena, pod)) continue;
            vec_push(&plan->pods, pod);
            for (size_t k = 0; !err && k < pod->spec->n_volumes; k++) {
                const char *claim = pod_claim_name(arena, pod, pod->spec->volumes[k]);
                if (claim && !has_claim(plan, claim)) err = add_claim(plan, view, claim, why);
            }
        }
    }
    return err;
}

err_t move_plan_init(move_plan_t *plan, arena_t *arena, const move_view_t *view, const char *claim,
                     const char *to, why_t *why) {
    *plan = (move_plan_t){.to = find(&view->nodes, to)};
    if (!plan->to || !node_is_ready(plan->to->status))
        return why_set(why, ERR_UNAVAILABLE, "there is no node %s that is Ready", to);
    err_t err = add_claim(plan, view, claim, why);
    if (!err) err = add_shared_claims(plan, arena, view, why);
    bool moves = false;
    for (size_t i = 0; i < plan->items.len; i++) moves |= !streq(plan->items.at[i].node, to);
    for (size_t i = 0; !err && moves && i < plan->pods.len; i++) {
        const char *problem = move_plan_pod_problem(plan, plan->pods.at[i]);
        err = problem ? why_set(why, ERR_CONFLICT, "pod %s %s", plan->pods.at[i]->metadata->name,
                                problem)
                      : check_neighbours(plan, arena, view, plan->pods.at[i], why);
        if (!err) err = check_order(arena, view, plan->pods.at[i], why);
    }
    return err;
}

void move_plan_done(move_plan_t *plan) {
    vec_done(&plan->items);
    vec_done(&plan->pods);
}
