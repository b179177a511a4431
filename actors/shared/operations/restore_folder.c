// restore_folder - replaces the content of a folder of a node, or of a driver's claim, which an
// administrator has named. Pure.
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/rfc3339.h"

static const char *target_of(const operation_plan_t *p) {
    const Operations__RestoreFolder *spec = restore_spec(p)->folder;
    return is_empty(spec->target) ? spec->source : spec->target;
}

static bool is_helper(const operation_plan_t *p, const Core__Pod *pod) {
    return !joined_folder_is_meant(target_of(p)) &&
           streq(pod->metadata->name, or_empty(restore_spec(p)->folder->pod));
}

// A pod that waits for a missing folder may stay.
static bool check_unused(operation_plan_t *p) {
    const char *target = target_of(p);
    for (size_t i = 0; i < p->cluster->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)p->cluster->pods.at[i];
        if (volume_writers_is_active(pod) && !is_helper(p, pod) &&
            volume_writers_has(p->arena, p->cluster, target, pod))
            return plan_fail(p, "pod %s/%s uses %s. Scale its workload to 0, and try again",
                             pod->metadata->namespace_, pod->metadata->name, target);
    }
    return true;
}

static bool choose_claim(operation_plan_t *p) {
    char *name = arena_strdup(p->arena, target_of(p));
    const char *ns = strsep(&name, "/");
    const Core__PersistentVolumeClaim *claim = object_list_find(p->cluster->claims, ns, name);
    const Core__PersistentVolume *volume =
        claim ? object_list_find(p->cluster->volumes, "", claim->spec->volumename) : nullptr;
    const Core__Pod *pod = object_list_find(p->cluster->pods, ns, restore_spec(p)->folder->pod);
    if (!volume || !volume_is_for(volume, claim) || !volume_has_driver(volume))
        return plan_fail(p, "%s is no claim with the volume of a driver", target_of(p));
    if (!pod || !volume_writers_is_active(pod) || !pod_uses_claim(p->arena, pod, name))
        return plan_fail(p, "spec.folder.pod names no running pod with the claim %s", target_of(p));
    plan_add_volume(p, volume->metadata->name, target_of(p))->node = pod->spec->nodename;
    return true;
}

bool restore_folder_choose(operation_plan_t *p) {
    const char *const names[] = {restore_spec(p)->folder->source, target_of(p)};
    const char *target = target_of(p);
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (joined_folder_is_meant(names[i]) && joined_folder_mistake(names[i]))
            return plan_fail(p, "%s: %s", names[i], joined_folder_mistake(names[i]));
    if (!check_unused(p)) return false;
    if (!joined_folder_is_meant(target)) return choose_claim(p);
    const char *node = joined_folder_node(p->arena, target);
    if (!cluster_ready_node(p->cluster, node))
        return plan_fail(p, "node %s is not Ready. Choose another place with --as NODE:/PATH",
                         node);
    plan_add_volume(p, joined_folder_volume_name(p->arena, target), target)->node = node;
    return true;
}

static Steps__Step *fetch_step(const operation_plan_t *p, const Operations__OperationVolume *v) {
    const Operations__RestoreFolder *spec = restore_spec(p)->folder;
    Steps__Step *step =
        local_volume_step(p->arena, or_empty(v->node), STEPS__STEP__ACTION__FETCH_FOLDER);
    Steps__Volume *volume = step->volumes[0];
    const bool is_folder = joined_folder_is_meant(target_of(p));
    step->operation = p->view->op->metadata->uid;
    step->fetch = restore_fetch(p);
    volume->name = v->name;
    volume->claim = target_of(p);
    volume->owner = spec->source;
    volume->folder = joined_folder_is_meant(spec->source)
                         ? joined_folder_volume_name(p->arena, spec->source)
                         : or_empty(spec->volume);
    volume->place = is_folder ? STEPS__VOLUME__PLACE__FOLDER : STEPS__VOLUME__PLACE__MOUNT;
    volume->path = is_folder ? joined_folder_path(target_of(p)) : "";
    volume->replaces = true;
    return step;
}

// A pod that starts during the download ends the restore, and so the step.
bool restore_folder_fetch(operation_plan_t *p) {
    Operations__OperationVolume *v = p->status->volumes[0];
    const step_key_t key = STEP_KEY(STEP_ID_FETCH_VOLUME, v->claim, v->name);
    char time[TIME_TEXT_MAX];
    if (!plan_find(p, key)) {
        restore_note_wait(p);
        if (!check_unused(p)) return false;
    }
    const Operations__OperationStep *step = restore_try_on_node(p, key, fetch_step(p, v), 0);
    if (!step) {
        (void)check_unused(p);
        return false;
    }
    v->state = step->state;
    if (!step_has_succeeded(step)) return plan_fail(p, "%s: %s", v->claim, or_empty(step->message));
    const Operations__StepResult *result = step_result(step);
    restore_note(p, "%s: restored on %s, as of %s%s%s", v->claim, v->node,
                 rfc3339_of_ms(STEP_RESULT(result, fetch).timemillis, time),
                 is_empty(result->note) ? "" : "; ", or_empty(result->note));
    plan_drop(p, step);
    return true;
}
