// move_plan - the phases of a VolumeMove. Pure.
//
//     Checking ─► Replicating ─► Copying ─► Stopping ─► Comparing ─► Switching ─► Releasing ─►
//     HandingOver
//
// The switch changes the node affinity of the volume. Before it the old node has the data, and
// after it the new one. So after any failure Releasing reads that field, and frees the other node.
// The second and the last phase are for replicated volumes.
#include "actors/shared/operations/move_phases.h"
#include "actors/shared/operations/move_pods.h"
#include "actors/shared/operations/move_set.h"
#include "actors/shared/operations/move_survey.h"
#include "actors/shared/problems/problem_table.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/number.h"

enum {
    CHECKS_MAX = 4,
    SILENCE_MS = 5 * 60 * 1000, // and the time to read the volume
    SLOW_DISK_BYTES_PER_MS = 10000,
    POLL_MS = 100,
    STOP_MARGIN_MS = 60 * 1000, // beyond the grace period of a pod
    RETURN_MS = 60 * 1000,      // the switch waits so long for a new node that is not Ready
    SCHEDULER_MS = 1000,        // its cache may still show the old node
    STRAYS_MAX = 20,            // a pod that names its node returns for ever
};

// Only volumes that change their node by a copy or by a switch are measured.
static const Operations__OperationStep *measured(const operation_plan_t *p,
                                                 const Operations__OperationVolume *v) {
    return plan_find(p, move_key(STEP_ID_MEASURE, v));
}

static bool is_copied(const operation_plan_t *p, const Operations__OperationVolume *v) {
    return STEP_RESULT(step_result(measured(p, v)), measure).hasfolder;
}

static bool any_is_measured(const operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (measured(p, v)) return true;
    return false;
}

// ---- pods ---------------------------------------------------------------------------------------
typedef struct {
    const Core__Pod **at;
    size_t len;
} move_pod_list_t;

// `is_elsewhere`: only those on another node than the new one.
static move_pod_list_t list_pods(const operation_plan_t *p, bool is_elsewhere) {
    const Operations__VolumeMoveSpec *spec = move_spec(p);
    const object_list_t all = object_list_in(p->arena, p->cluster->pods, spec->namespace_);
    move_pod_list_t found = {.at = ARENA_ARRAY(p->arena, const Core__Pod *, all.len + 1)};
    for (size_t i = 0; i < all.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)all.at[i];
        const char *node = or_empty(pod->spec->nodename);
        bool uses = false;
        PLAN_EACH_VOLUME(p, v) uses |= pod_uses_claim(p->arena, pod, move_claim(v));
        if (uses && !pod_has_ended(pod) && (!is_elsewhere || (*node && !streq(node, spec->node))))
            found.at[found.len++] = pod;
    }
    return found;
}

static step_request_t deletion_of(const Core__Pod *pod) {
    return (step_request_t){.kind = &pod_kind,
                            .ns = pod->metadata->namespace_,
                            .name = pod->metadata->name,
                            .uid = pod->metadata->uid};
}

static step_key_t pod_key(step_id_t id, const Core__Pod *pod) {
    return STEP_KEY(id, pod->metadata->name, pod->metadata->uid);
}

// ---- Checking -----------------------------------------------------------------------------------
static bool choose_volumes(operation_plan_t *p) {
    CLEANUP(move_set_done) move_set_t set;
    why_t why;
    if (move_set_init(&set, p->arena, p->cluster, move_spec(p), &why))
        return plan_fail(p, "%s", why.text);
    p->status->has_fence = true;
    p->status->fence = strtoll(p->view->op->metadata->resourceversion, NULL, 0);
    for (const move_item_t *item = set.items.at; item < set.items.at + set.items.len; item++) {
        const int64_t revision = strtoll(item->volume->metadata->resourceversion, NULL, 0);
        if (revision > p->status->fence) p->status->fence = revision;
        Operations__OperationVolume *v =
            plan_add_volume(p, item->volume->metadata->name,
                            PLAN_TEXT(p, "%s/%s", move_spec(p)->namespace_, item->claim));
        v->node = item->node;
        v->folder = volume_local_folder(item->volume);
    }
    return true;
}

static bool try_successors(operation_plan_t *p) {
    const move_pod_list_t pods = list_pods(p, true);
    for (size_t i = 0; i < pods.len; i++) {
        const Core__Pod *pod = pods.at[i];
        if (pod->metadata->deletiontimestamp) continue;
        const Operations__OperationStep *step =
            plan_try(p, STEP_KEY(STEP_ID_TRY_SUCCESSOR, pod->metadata->name),
                     (step_request_t){.kind = &pod_kind,
                                      .dry_run = &move_pods_successor(p->arena, pod)->base});
        if (!step) return false;
        if (step_has_failed_with(step, ERR_FORBIDDEN) &&
            move_pods_is_refusal(ERR_FORBIDDEN, step->message))
            return plan_fail(p,
                             "pod %s could not be created again. Change that, or stop it first: %s",
                             pod->metadata->name, step->message);
    }
    return true;
}

static const Operations__StepResult *ask_node(void *arg, step_key_t key, Steps__Step *step) {
    operation_plan_t *p = arg;
    step->operation = p->view->op->metadata->uid;
    const Operations__OperationStep *done = plan_do(p, key, (step_request_t){.step = step});
    return done ? step_result(done) : NULL;
}

static bool survey(operation_plan_t *p) {
    move_survey_t s = {.arena = p->arena, .spec = move_spec(p), .ask = ask_node, .arg = p};
    PLAN_EACH_VOLUME(p, v) {
        const Core__PersistentVolume *volume = move_volume(p, v);
        move_finding_t found;
        if (!volume || !move_survey_volume(&s, volume, v->node, &found)) return false;
        if (found.refusal) return plan_fail(p, "%s", found.refusal);
        if (found.is_replacing && !s.spec->replacefolders)
            return plan_fail(
                p,
                "node %s has a folder of claim %s, which may be newer after a restore. "
                "To replace it, move with `replaceFolders: true`",
                s.spec->node, move_claim(v));
    }
    return true;
}

static bool check(operation_plan_t *p) {
    if (!p->status->n_volumes && !choose_volumes(p)) return false;
    PLAN_EACH_VOLUME(p, v) if (!move_mark_release_earlier(p, v)) return false;
    if (!try_successors(p) || !survey(p)) return false;
    PLAN_EACH_VOLUME(p, v) {
        if (measured(p, v) || volume_is_replicated(move_volume(p, v))) continue;
        v->state = OPERATION_SUCCEEDED;
        v->message = PLAN_TEXT(p, "is on %s", v->node);
    }
    return true;
}

// ---- the copy -----------------------------------------------------------------------------------
static const Operations__OperationStep *
on_node(operation_plan_t *p, const Operations__OperationVolume *v, step_key_t key, const char *node,
        Steps__Step__Action action, Steps__Move__Pass pass) {
    const Operations__VolumeMoveSpec *spec = move_spec(p);
    const Core__PersistentVolume *volume = move_volume(p, v);
    if (!volume) return NULL;
    step_request_t request = {.step = move_step(p, node, action, volume, FENCE_OF_MOVE)};
    if (action == STEPS__STEP__ACTION__SEND)
        request.receiver =
            move_step(p, spec->node, STEPS__STEP__ACTION__RECEIVE, volume, FENCE_OF_MOVE);
    Steps__Step *const steps[] = {request.step, request.receiver};
    for (size_t i = 0; i < LENGTH_OF(steps) && steps[i]; i++) {
        steps[i]->move->pass = pass;
        steps[i]->silence_ms =
            SILENCE_MS +
            STEP_RESULT(step_result(measured(p, v)), measure).bytes / SLOW_DISK_BYTES_PER_MS;
        if (spec->replicate && streq(steps[i]->node, spec->node)) // the new copy is a sized one
            steps[i]->volumes[0]->bytes = quantity_value(volume_size(volume));
    }
    return plan_do(p, key, request);
}

static const Operations__OperationStep *sync_files(operation_plan_t *p,
                                                   const Operations__OperationVolume *v,
                                                   step_key_t key, Steps__Move__Pass pass) {
    return on_node(p, v, key, v->node, STEPS__STEP__ACTION__SEND, pass);
}

static bool copy_live(operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (measured(p, v) && !move_mark_take(p, v)) return false;
    PLAN_EACH_VOLUME(p, v)
    if (is_copied(p, v) &&
        !sync_files(p, v, move_key(STEP_ID_COPY_LIVE, v), STEPS__MOVE__PASS__LIVE))
        return false;
    return true;
}

// The first copy may have taken hours, so the pods are checked again.
static bool check_pods_again(operation_plan_t *p) {
    const move_pod_list_t list = list_pods(p, false);
    const move_pods_t pods = {.arena = p->arena,
                              .cluster = p->cluster,
                              .to = cluster_ready_node(p->cluster, move_spec(p)->node),
                              .pods = list.at,
                              .len = list.len};
    why_t why;
    if (!pods.to) return plan_fail(p, "node %s is not Ready", move_spec(p)->node);
    return !move_pods_check(&pods, &why) || plan_fail(p, "%s", why.text);
}

// Later pods wait at the fence. So only those are stopped that exist once it is set. Each has a
// step that notes it.
static bool stop_pods(operation_plan_t *p) {
    if (!any_is_measured(p)) return true;
    PLAN_EACH_VOLUME(p, v)
    if (measured(p, v) &&
        !(move_mark_take(p, v) &&
          on_node(p, v, move_key(STEP_ID_FENCE, v), v->node, STEPS__STEP__ACTION__FENCE, 0)))
        return false;
    const move_pod_list_t pods = list_pods(p, true);
    if (!plan_find(p, STEP_KEY(STEP_ID_CHECK_PODS))) {
        if (!check_pods_again(p)) return false;
        (void)plan_add_done(p, STEP_KEY(STEP_ID_CHECK_PODS));
        for (size_t i = 0; i < pods.len; i++)
            (void)plan_add_done(p, pod_key(STEP_ID_FIND_POD, pods.at[i]));
    }
    const Core__Pod *ending = NULL;
    for (size_t i = 0; i < pods.len; i++) {
        if (!plan_find(p, pod_key(STEP_ID_FIND_POD, pods.at[i]))) continue;
        if (!plan_do(p, pod_key(STEP_ID_DELETE_POD, pods.at[i]), deletion_of(pods.at[i])))
            return false;
        ending = pods.at[i];
    }
    if (ending && p->quiet_ms > STOP_MARGIN_MS +
                                    number_duration_ms(ending->spec->terminationgraceperiodseconds))
        return plan_fail(p, "pod %s does not end", ending->metadata->name);
    return !ending || plan_poll(p, POLL_MS);
}

static bool complete_copy(operation_plan_t *p, const Operations__OperationVolume *v) {
    if (!sync_files(p, v, move_key(STEP_ID_COPY_CHANGES, v), STEPS__MOVE__PASS__LAST)) return false;
    for (int i = 0; i < CHECKS_MAX; i++) {
        // rsync never separates two names that were one file in an earlier pass.
        if (i == CHECKS_MAX / 2 &&
            !sync_files(p, v, move_key(STEP_ID_COPY_LINKS, v), STEPS__MOVE__PASS__LINKS))
            return false;
        const step_key_t key =
            i ? STEP_KEY(STEP_ID_COMPARE_AGAIN, move_claim(v), PLAN_TEXT(p, "%d", i + 1))
              : move_key(STEP_ID_COMPARE, v);
        const Operations__OperationStep *compared = sync_files(p, v, key, STEPS__MOVE__PASS__CHECK);
        if (!compared || STEP_RESULT(step_result(compared), send).equal) return compared;
    }
    return plan_fail(
        p,
        "the copy of claim %s keeps differing. A program may write to it, or a disk may be faulty",
        move_claim(v));
}

static bool compare(operation_plan_t *p) {
    if (CANARY(MOVE_SKIPS_LAST_COPY)) return true;
    PLAN_EACH_VOLUME(p, v) if (is_copied(p, v) && !complete_copy(p, v)) return false;
    return true;
}

// ---- the switch ---------------------------------------------------------------------------------
// Deletes the pods that have waited at the fence, so that their controllers create them anew.
static bool delete_strays(operation_plan_t *p) {
    const move_pod_list_t pods = list_pods(p, true);
    size_t deleted = 0;
    for (size_t i = 0; i < p->status->n_steps; i++)
        deleted += step_has_id(p->status->steps[i], STEP_ID_DELETE_STRAY);
    if (deleted > STRAYS_MAX + pods.len) return true;
    for (size_t i = 0; i < pods.len; i++)
        if (!pods.at[i]->metadata->deletiontimestamp && object_controller(&pods.at[i]->base) &&
            !plan_try(p, pod_key(STEP_ID_DELETE_STRAY, pods.at[i]), deletion_of(pods.at[i])))
            return false;
    plan_cancel_unasked(p);
    return p->quiet_ms >= SCHEDULER_MS || plan_poll(p, POLL_MS);
}

static bool has_begun_switch(const operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (plan_find(p, move_key(STEP_ID_SWITCH, v))) return true;
    return false;
}

// PLACE can be repeated because CLEAR has removed every other folder of that name.
static bool switch_nodes(operation_plan_t *p) {
    const char *to = move_spec(p)->node;
    PLAN_EACH_VOLUME(p, v)
    if (is_copied(p, v) &&
        !(on_node(p, v, move_key(STEP_ID_CLEAR_PLACE, v), to, STEPS__STEP__ACTION__CLEAR, 0) &&
          on_node(p, v, move_key(STEP_ID_PLACE, v), to, STEPS__STEP__ACTION__PLACE, 0)))
        return false;
    if (any_is_measured(p) && !has_begun_switch(p) && !cluster_ready_node(p->cluster, to))
        return p->quiet_ms < RETURN_MS ? plan_poll(p, POLL_MS)
                                       : plan_fail(p, "node %s is not Ready", to);
    PLAN_EACH_VOLUME(p, v) if (measured(p, v) && !move_mark_switch(p, v)) return false;
    // The pods of a replicated volume stay on its primary until the handover.
    PLAN_EACH_VOLUME(p, v) if (!streq(v->node, to) && !any_is_measured(p)) return true;
    return delete_strays(p);
}

static bool release(operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v)
    if (!move_mark_release_earlier(p, v) || !move_mark_release(p, v)) return false;
    PLAN_EACH_VOLUME(p, v) {
        const Core__PersistentVolume *volume = object_list_find(p->cluster->volumes, "", v->name);
        const bool is_unmoved = volume && !volume_is_replicated(volume) &&
                                !streq(or_empty(v->state), OPERATION_SUCCEEDED) &&
                                !plan_find(p, move_key(STEP_ID_SWITCH, v));
        if (is_unmoved) plan_note_failure(p, PLAN_STEPS_MISSING);
    }
    return true;
}

static void report(const operation_plan_t *p, problems_t *out) {
    const Operations__VolumeMoveSpec *spec = move_spec(p);
    PROBLEMS_REPORT(out, PROBLEM_MOVE_FAILED,
                    .name = PLAN_TEXT(p, "%s/%s", spec->namespace_, spec->claim),
                    .node = spec->node, .cause = p->status->message);
}

static const operation_phase_t phases[] = {
    {.name = "Checking", .run = check, .locks = LOCK_VOLUMES},
    {.name = "Replicating", .run = move_replicas_place, .locks = LOCK_VOLUMES},
    {.name = "Copying", .run = copy_live, .locks = LOCK_VOLUMES},
    {.name = "Stopping", .run = stop_pods, .locks = LOCK_VOLUMES},
    {.name = "Comparing", .run = compare, .locks = LOCK_VOLUMES},
    // Claims that share a pod must not end on two nodes.
    {.name = "Switching", .run = switch_nodes, .locks = LOCK_VOLUMES, .ignores_cancel = true},
    {.name = OPERATION_RELEASING, .run = release, .locks = LOCK_VOLUMES, .ignores_cancel = true},
    {.name = "HandingOver", .run = move_replicas_hand_over, .locks = LOCK_VOLUMES},
    {0},
};

const operation_type_t move_type = {.type = &operations__volume_move__descriptor,
                                    .phases = phases,
                                    .report = report};
