#include "actors/shared/operations/move_set.h"
#include "actors/shared/operations/move_pods.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/shared/volumes/verdict.h"
#include "k8s/apps_v1.pb-c.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"

// The lists have one namespace, or none.
static const void *find(const object_list_t *list, const char *name) {
    for (size_t i = 0; i < list->len; i++)
        if (streq(object_meta_read(list->at[i])->name, or_empty(name))) return list->at[i];
    return NULL;
}

static bool has_claim(const move_set_t *set, const char *claim) {
    for (size_t i = 0; i < set->items.len; i++)
        if (streq(set->items.at[i].claim, claim)) return true;
    return false;
}

static bool has_pod(const move_set_t *set, arena_t *arena, const Core__Pod *pod) {
    for (size_t i = 0; !pod_has_ended(pod) && i < pod->spec->n_volumes; i++)
        if (has_claim(set, or_empty(pod_claim_name(arena, pod, pod->spec->volumes[i]))))
            return true;
    return false;
}

const char *move_set_host_path(const cluster_objects_t *view, const Core__Pod *pod,
                               const Core__Volume *volume) {
    const Core__VolumeSource *source = volume->volumesource;
    if (source && source->hostpath) return or_empty(source->hostpath->path);
    const Core__PersistentVolumeClaim *claim =
        source && source->persistentvolumeclaim
            ? object_list_find(view->claims, or_empty(pod->metadata->namespace_),
                               source->persistentvolumeclaim->claimname)
            : NULL;
    const Core__PersistentVolume *bound =
        claim ? find(&view->volumes, claim->spec->volumename) : NULL;
    const Core__PersistentVolumeSource *place =
        bound && !volume_local_folder(bound) ? bound->spec->persistentvolumesource : NULL;
    return place && place->hostpath ? or_empty(place->hostpath->path) : NULL;
}

// A claim that is not named may have a volume of another kind, if the new node reaches it.
static err_t add_claim(move_set_t *set, const cluster_objects_t *view, const char *name,
                       why_t *why) {
    const Core__PersistentVolumeClaim *claim = find(&view->claims, name);
    const Core__PersistentVolume *volume =
        claim ? find(&view->volumes, claim->spec->volumename) : NULL;
    bool is_named = !set->items.len;
    if (is_named && !claim) return why_set(why, ERR_NOT_FOUND, "there is no claim %s", name);
    if (!volume || !volume_is_for(volume, claim))
        return is_named ? why_set(why, ERR_INVALID, "claim %s has no volume yet", name) : ERR_OK;
    if (object_annotation(&volume->base, ANNOTATION_IMPORTED))
        return why_set(why, ERR_UNSUPPORTED,
                       "claim %s can move only after `troupe import --finish`", name);
    if (!volume_local_folder(volume))
        return !is_named &&
                       (!volume_nodes(volume) || node_is_selected(volume_nodes(volume), set->to))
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
    const Core__Node *node = local_volume_node(volume, view->nodes.at, view->nodes.len);
    if (!node || !node_is_ready(node->status))
        return why_set(why, ERR_UNAVAILABLE, "the node of claim %s is not Ready. %s", name,
                       volume_is_replicated(volume)
                           ? "`troupe status` says how its other copy takes over"
                           : "If it is lost, use `troupe restore --only`");
    vec_push(&set->items,
             ((move_item_t){.claim = name, .volume = volume, .node = node->metadata->name}));
    return ERR_OK;
}

typedef VEC(const char *) move_names_t;

// Adds the claims of a pod that may not exist now, if one of them moves. Frees `names`.
static err_t add_together(move_set_t *set, const cluster_objects_t *view, move_names_t names,
                          const Core__PodTemplateSpec *template, why_t *why) {
    err_t err = ERR_OK;
    bool moves = false;
    for (size_t i = 0; i < template->spec->n_volumes; i++) {
        const Core__VolumeSource *source = template->spec->volumes[i]->volumesource;
        if (source && source->persistentvolumeclaim)
            vec_push(&names, or_empty(source->persistentvolumeclaim->claimname));
    }
    for (size_t i = 0; i < names.len; i++) moves |= has_claim(set, names.at[i]);
    const char *node = or_empty(template->spec->nodename);
    if (moves && *node && !streq(node, set->to->metadata->name))
        err = why_set(why, ERR_CONFLICT,
                      "a workload of the claim has `nodeName: %s`; remove that first", node);
    for (size_t i = 0; !err && moves && i < names.len; i++)
        if (!has_claim(set, names.at[i])) err = add_claim(set, view, names.at[i], why);
    vec_done(&names);
    return err;
}

// The claims of a StatefulSet's pod have the names TEMPLATE-SET-ORDINAL.
static err_t add_claims_of_set(move_set_t *set, arena_t *arena, const cluster_objects_t *view,
                               const Apps__StatefulSet *stateful, why_t *why) {
    const Apps__StatefulSetSpec *spec = stateful->spec;
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < set->items.len; i++) {
        const char *ordinal = or_empty(strrchr(set->items.at[i].claim, '-'));
        move_names_t names = {0};
        for (size_t k = 0; k < spec->n_volumeclaimtemplates; k++)
            vec_push(&names,
                     arena_printf(arena, "%s-%s%s",
                                  object_meta_read(&spec->volumeclaimtemplates[k]->base)->name,
                                  stateful->metadata->name, ordinal));
        err = add_together(set, view, names, spec->template_, why);
    }
    return err;
}

static err_t add_claims_of_workloads(move_set_t *set, arena_t *arena, const cluster_objects_t *view,
                                     why_t *why) {
    err_t err = ERR_OK;
    for (size_t i = 0; !err && i < view->sets.len; i++)
        err = add_claims_of_set(set, arena, view, (const void *)view->sets.at[i], why);
    for (size_t i = 0; !err && i < view->deployments.len; i++)
        err =
            add_together(set, view, (move_names_t){0},
                         ((const Apps__Deployment *)view->deployments.at[i])->spec->template_, why);
    for (size_t i = 0; !err && i < view->cronjobs.len; i++)
        err = add_together(
            set, view, (move_names_t){0},
            ((const Batch__CronJob *)view->cronjobs.at[i])->spec->jobtemplate->spec->template_,
            why);
    for (size_t i = 0; !err && i < view->jobs.len; i++) {
        const Batch__JobSpec *job = ((const Batch__Job *)view->jobs.at[i])->spec;
        if (job->suspend) err = add_together(set, view, (move_names_t){0}, job->template_, why);
    }
    return err;
}

// Repeats until no pod or workload adds a claim.
static err_t add_shared_claims(move_set_t *set, arena_t *arena, const cluster_objects_t *view,
                               why_t *why) {
    err_t err = ERR_OK;
    for (size_t known = 0; !err && known < set->items.len;) {
        known = set->items.len;
        vec_reset(&set->pods);
        err = add_claims_of_workloads(set, arena, view, why);
        for (size_t i = 0; !err && i < view->pods.len; i++) {
            const Core__Pod *pod = (const Core__Pod *)view->pods.at[i];
            if (!has_pod(set, arena, pod)) continue;
            vec_push(&set->pods, pod);
            for (size_t k = 0; !err && k < pod->spec->n_volumes; k++) {
                const char *claim = pod_claim_name(arena, pod, pod->spec->volumes[k]);
                if (claim && !has_claim(set, claim)) err = add_claim(set, view, claim, why);
            }
        }
    }
    return err;
}

// Such a volume gets no current second copy without a person.
static err_t check_copies(const move_item_t *item, const char *to, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    verdict_t v;
    if (!verdict_of(&arena, item->volume, &v) || streq(v.primary.node, to) ||
        !(v.different_bytes || v.is_alone))
        return ERR_OK;
    return why_set(why, ERR_CONFLICT, "claim %s cannot move, because %s; see `troupe status`",
                   item->claim, v.is_alone ? "its disk has failed in a sync" : "its copies differ");
}

static err_t check_replicas(const move_set_t *set, const cluster_objects_t *cluster,
                            bool replicates, why_t *why) {
    const char *to = set->to->metadata->name;
    const char *offer = or_empty(object_label(&set->to->base, LABEL_DRBD));
    const void *class = find(&cluster->classes, REPLICATED_CLASS);
    bool needs_drbd = replicates;
    for (const move_item_t *item = set->items.at; item < set->items.at + set->items.len; item++) {
        const err_t err = check_copies(item, to, why);
        if (err) return err;
        needs_drbd |= volume_is_replicated(item->volume);
        if (replicates && !volume_is_replicated(item->volume) && streq(item->node, to))
            return why_set(why, ERR_CONFLICT,
                           "claim %s is on %s already. --replicate copies it, so name another node",
                           item->claim, to);
        if (replicates && strchr(item->volume->metadata->name, '.'))
            return why_set(why, ERR_UNSUPPORTED, "the volume of claim %s has a dot in its name",
                           item->claim);
    }
    if (needs_drbd && !streq(offer, "true"))
        return why_set(why, ERR_UNSUPPORTED, "node %s cannot have replicated volumes: %s", to,
                       *offer ? offer : "its release is too old");
    if (replicates && !(class && class_is_replicated(class)))
        return why_set(why, ERR_NOT_FOUND,
                       "the class " REPLICATED_CLASS " is missing, or has another provisioner");
    return ERR_OK;
}

err_t move_set_init(move_set_t *set, arena_t *arena, const cluster_objects_t *cluster,
                    const Operations__VolumeMoveSpec *spec, why_t *why) {
    cluster_objects_t own = *cluster;
    object_list_t *const lists[] = {&own.pods, &own.claims,   &own.deployments,
                                    &own.sets, &own.cronjobs, &own.jobs};
    for (size_t i = 0; i < LENGTH_OF(lists); i++)
        *lists[i] = object_list_in(arena, *lists[i], spec->namespace_);
    *set = (move_set_t){.to = cluster_ready_node(cluster, spec->node)};
    if (!set->to)
        return why_set(why, ERR_UNAVAILABLE, "there is no node %s that is Ready", spec->node);
    err_t err = add_claim(set, &own, spec->claim, why);
    if (!err) err = add_shared_claims(set, arena, &own, why);
    for (size_t i = 0; i < set->items.len; i++)
        set->moves |= !streq(set->items.at[i].node, spec->node);
    const move_pods_t pods = {.arena = arena,
                              .cluster = cluster,
                              .to = set->to,
                              .pods = set->pods.at,
                              .len = set->pods.len};
    if (!err && set->moves) err = move_pods_check(&pods, why);
    return err ? err : check_replicas(set, cluster, spec->replicate, why);
}

void move_set_done(move_set_t *set) {
    vec_done(&set->items);
    vec_done(&set->pods);
}
