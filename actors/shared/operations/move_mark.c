// move_mark - takes the mark of a volume that moves, switches its node, and releases it. Pure.
#include "actors/shared/operations/move_phases.h"
#include "actors/shared/operations/move_survey.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/message/msg.h"
#include "runtime/format/json_writer.h"

enum { DROP_PATIENCE_MS = 10 * 1000 };

const Core__PersistentVolume *move_volume(operation_plan_t *p,
                                          const Operations__OperationVolume *v) {
    const Core__PersistentVolume *volume = object_list_find(p->cluster->volumes, "", v->name);
    if (volume && volume->spec->claimref) return volume;
    plan_fail(p, "the volume of claim %s was deleted or released", move_claim(v));
    return NULL;
}

const char *move_claim(const Operations__OperationVolume *v) {
    const char *slash = strchr(or_empty(v->claim), '/');
    return slash ? slash + 1 : "";
}

step_key_t move_key(step_id_t id, const Operations__OperationVolume *v) {
    return STEP_KEY(id, move_claim(v));
}

Steps__Step *move_step(const operation_plan_t *p, const char *node, Steps__Step__Action action,
                       const Core__PersistentVolume *volume, move_fence_t fence) {
    Steps__Step *step = move_survey_step(p->arena, node, action, volume);
    step->operation = p->view->op->metadata->uid;
    step->move->fence = p->status->fence + fence;
    return step;
}

// ---- the mark -----------------------------------------------------------------------------------
static const char *mark_in(const Core__PersistentVolume *volume) {
    return or_empty(object_annotation(&volume->base, ANNOTATION_MOVING));
}

static const char *mark_of(const operation_plan_t *p, const char *from, const char *to,
                           move_fence_t fence) {
    return PLAN_TEXT(p, "%s %s %lld", from, to, (long long)p->status->fence + fence);
}

static bool has_own_mark(const operation_plan_t *p, const Operations__OperationVolume *v,
                         const Core__PersistentVolume *volume, move_fence_t fence) {
    return streq(mark_in(volume), mark_of(p, v->node, move_spec(p)->node, fence));
}

// It succeeds only if the volume is still as it was read. The texts are members of JSON objects.
static step_request_t patch_of(const operation_plan_t *p, const Core__PersistentVolume *volume,
                               const char *annotations, const char *spec) {
    return (step_request_t){
        .kind = &persistentvolume_kind,
        .name = volume->metadata->name,
        .patch = PLAN_TEXT(
            p, "{\"metadata\":{\"resourceVersion\":\"%s\",\"annotations\":{%s}},\"spec\":{%s}}",
            volume->metadata->resourceversion, annotations, spec)};
}

static step_request_t marking(const operation_plan_t *p, const Core__PersistentVolume *volume,
                              const char *mark) {
    return patch_of(p, volume,
                    json_printf(p->arena,
                                "'" ANNOTATION_MOVING "':'%s','" ANNOTATION_FOLDER_USED "':'yes'",
                                mark),
                    "");
}

static bool is_on(const operation_plan_t *p, const Core__PersistentVolume *volume,
                  const char *name) {
    const Core__Node *node = local_volume_node(volume, p->cluster->nodes.at, p->cluster->nodes.len);
    return node && streq(node->metadata->name, name);
}

static bool refuse_other_move(operation_plan_t *p, const Operations__OperationVolume *v) {
    return plan_fail(p, "another move has claim %s", move_claim(v));
}

bool move_mark_take(operation_plan_t *p, const Operations__OperationVolume *v) {
    const step_key_t key = move_key(STEP_ID_MARK, v);
    const Core__PersistentVolume *volume = move_volume(p, v);
    if (!volume) return false;
    const bool is_free = !*mark_in(volume) && !step_has_succeeded(plan_find(p, key));
    if (!is_on(p, volume, v->node) || !(is_free || has_own_mark(p, v, volume, FENCE_OF_MOVE)))
        return refuse_other_move(p, v);
    return plan_do(p, key,
                   marking(p, volume, mark_of(p, v->node, move_spec(p)->node, FENCE_OF_MOVE)));
}

bool move_mark_switch(operation_plan_t *p, const Operations__OperationVolume *v) {
    const Operations__VolumeMoveSpec *move = move_spec(p);
    const Core__PersistentVolume *volume = move_volume(p, v);
    const Core__Node *to = object_list_find(p->cluster->nodes, "", move->node);
    text_t annotations = {.arena = p->arena}, spec = annotations;
    if (!volume) return false;
    if (!has_own_mark(p, v, volume, FENCE_OF_MOVE)) return refuse_other_move(p, v);
    if (!to) return plan_fail(p, "node %s was deleted", move->node);
    if (is_on(p, volume, move->node)) return true;
    const char *hostname = object_label(&to->base, LABEL_HOSTNAME);
    // Copies on the old node's own disk cannot be read from the new node.
    if (object_annotation(&volume->base, BACKUP_IS_NEAR_KEY))
        json_addf(&annotations, "'" BACKUP_TIME_KEY "':null");
    json_addf(&spec,
              "'nodeAffinity':{'required':{'nodeSelectorTerms':[{'matchExpressions':[{'key':"
              "'" LABEL_HOSTNAME "','operator':'In','values':['%s']}]}]}}",
              hostname ? hostname : move->node);
    if (move->replicate) {
        const verdict_t verdict = verdict_new(move->node, COPY_CHOSEN, p->status->fence);
        json_addf(&annotations,
                  "%s'" ANNOTATION_VERDICT "':'%s','" ANNOTATION_PROVISIONER "':'" REPLICATED "'",
                  annotations.len ? "," : "", verdict_print(p->arena, &verdict));
        json_addf(&spec, ",'storageClassName':'" REPLICATED_CLASS
                         "','csi':{'driver':'" REPLICATED_DRIVER "'}");
    }
    return plan_do(p, move_key(STEP_ID_SWITCH, v),
                   patch_of(p, volume, text_str(&annotations), spec.at));
}

// ---- the release --------------------------------------------------------------------------------
typedef struct {
    Operations__OperationVolume *v;
    const Core__PersistentVolume *volume;
    const char *from, *to;
    move_fence_t fence;
    bool keeps_partial;
} move_release_t;

static bool is_releasing(const operation_plan_t *p) {
    return streq(p->status->phase, OPERATION_RELEASING);
}

// An earlier move that cannot be ended makes this one fail. Releasing then repeats the step.
static const Operations__OperationStep *release_step(operation_plan_t *p, step_key_t key,
                                                     step_request_t request) {
    request.must_succeed = is_releasing(p);
    return plan_do(p, key, request);
}

static step_key_t release_key(const move_release_t *r, step_id_t own, step_id_t earlier) {
    return move_key(r->fence == FENCE_OF_RELEASE ? own : earlier, r->v);
}

// Only the volume's node affinity says which folder is current.
static bool has_moved(const operation_plan_t *p, const move_release_t *r) {
    const Core__Node *from = object_list_find(p->cluster->nodes, "", r->from);
    const Core__Node *to = object_list_find(p->cluster->nodes, "", r->to);
    const Core__NodeSelector *place = volume_nodes(r->volume);
    return to && node_is_selected(place, to) && !(from && node_is_selected(place, from));
}

// The claim may be deleted, so a failure does not count.
static bool select_node(operation_plan_t *p, const move_release_t *r) {
    return plan_try(p, release_key(r, STEP_ID_RECORD_NODE, STEP_ID_EARLIER_RECORD_NODE),
                    (step_request_t){.kind = &persistentvolumeclaim_kind,
                                     .ns = move_spec(p)->namespace_,
                                     .name = move_claim(r->v),
                                     .patch = json_printf(
                                         p->arena,
                                         "{'metadata':{'annotations':{'" ANNOTATION_SELECTED_NODE
                                         "':'%s'}}}",
                                         r->to)});
}

static bool end_fence(operation_plan_t *p, const move_release_t *r) {
    const step_key_t key = release_key(r, STEP_ID_RELEASE, STEP_ID_EARLIER_RELEASE);
    if (step_has_succeeded(plan_find(p, key)) || !object_list_find(p->cluster->nodes, "", r->from))
        return true;
    if (CANARY(MOVE_KEEPS_FENCE) && !has_moved(p, r)) return true;
    if (!cluster_ready_node(p->cluster, r->from))
        return is_releasing(p)
                   ? plan_wait(p, OPERATION_WAIT_NODE,
                               PLAN_TEXT(p, "node %s, to release claim %s", r->from,
                                         move_claim(r->v)))
                   : plan_fail(p, "an earlier move of claim %s can end only when node %s is Ready",
                               move_claim(r->v), r->from);
    Steps__Step *step = move_step(p, r->from, STEPS__STEP__ACTION__RELEASE, r->volume, r->fence);
    step->move->has_moved = has_moved(p, r);
    return release_step(p, key, (step_request_t){.step = step});
}

// A complete copy would grow old, and a later restore would offer it. It stays if it is the only
// one.
static bool drop_copy(operation_plan_t *p, const move_release_t *r) {
    const Operations__OperationStep *old = NULL;
    if (!cluster_ready_node(p->cluster, r->to)) return true;
    if (!streq(r->from, r->to) &&
        !(old = plan_try(p, release_key(r, STEP_ID_CHECK_FOLDER, STEP_ID_EARLIER_CHECK_FOLDER),
                         (step_request_t){.step = move_step(p, r->from, STEPS__STEP__ACTION__ADMIT,
                                                            r->volume, r->fence),
                                          .patience_ms = DROP_PATIENCE_MS})))
        return false;
    Steps__Step *step = move_step(p, r->to, STEPS__STEP__ACTION__DROP, r->volume, r->fence);
    step->move->is_left = step_has_succeeded(old) && STEP_RESULT(step_result(old), admit).hasfolder;
    return plan_try(p, release_key(r, STEP_ID_DROP_COPY, STEP_ID_EARLIER_DROP_COPY),
                    (step_request_t){.step = step, .patience_ms = DROP_PATIENCE_MS});
}

// The first write keeps a switch that is still on its way from succeeding later.
static bool release(operation_plan_t *p, const move_release_t *r) {
    const step_key_t take = release_key(r, STEP_ID_TAKE_BACK, STEP_ID_EARLIER_TAKE_BACK);
    const char *mark = mark_of(p, r->from, r->to, r->fence);
    if (!streq(mark_in(r->volume), mark)) {
        // After this move has had the mark, it has removed it, or another move has taken it.
        if (step_has_succeeded(plan_find(p, take))) return true;
        (void)release_step(p, take, marking(p, r->volume, mark));
        return false;
    }
    if (!step_has_succeeded(plan_find(p, take))) {
        plan_drop(p, plan_find(p, take)); // its answer is lost or late
        (void)plan_add_done(p, take);
    }
    if ((has_moved(p, r) && !select_node(p, r)) || !end_fence(p, r)) return false;
    if (!has_moved(p, r) && !r->keeps_partial && !drop_copy(p, r)) return false;
    return release_step(p, release_key(r, STEP_ID_UNMARK, STEP_ID_EARLIER_UNMARK),
                        patch_of(p, r->volume, "\"" ANNOTATION_MOVING "\":null", ""));
}

static const char *describe_end(const operation_plan_t *p, const move_release_t *r) {
    const Operations__OperationStep *dropped = plan_find(p, move_key(STEP_ID_DROP_COPY, r->v));
    const char *note = step_result(plan_find(p, move_key(STEP_ID_RELEASE, r->v)))->note;
    if (has_moved(p, r))
        return PLAN_TEXT(p, "is on %s%s%s%s", r->to,
                         plan_find(p, move_key(STEP_ID_PLACE, r->v)) ? ", verified" : "",
                         is_empty(note) ? "" : "; ", or_empty(note));
    return step_has_succeeded(dropped)
               ? PLAN_TEXT(p, "stays on %s", r->from)
               : PLAN_TEXT(p, "stays on %s; an unfinished copy may stay on %s", r->from, r->to);
}

// Only the status still names the folder of a deleted volume. A node that is away is not awaited,
// since no pod needs that volume.
static bool try_on_deleted(operation_plan_t *p, const Operations__OperationVolume *v, step_id_t id,
                           const char *node, Steps__Step__Action action) {
    if (is_empty(v->folder) || !cluster_ready_node(p->cluster, node)) return true;
    Steps__Step *step = plan_node_step(p, node, action);
    step->volumes = ARENA_ARRAY(p->arena, Steps__Volume *, 1);
    step->volumes[step->n_volumes++] = msg_new(p->arena, &steps__volume__descriptor);
    step->volumes[0]->folder = v->folder;
    step->volumes[0]->claim = or_empty(v->claim);
    step->move = msg_new(p->arena, &steps__move__descriptor);
    step->move->fence = p->status->fence + FENCE_OF_RELEASE;
    const Operations__OperationStep *switched = plan_find(p, move_key(STEP_ID_SWITCH, v));
    step->move->is_left = !switched;
    step->move->has_moved = step_has_succeeded(switched);
    return plan_try(p, move_key(id, v),
                    (step_request_t){.step = step, .patience_ms = DROP_PATIENCE_MS});
}

static bool release_deleted(operation_plan_t *p, Operations__OperationVolume *v) {
    const char *to = move_spec(p)->node;
    if (!try_on_deleted(p, v, STEP_ID_DROP_COPY, to, STEPS__STEP__ACTION__DROP) ||
        !try_on_deleted(p, v, STEP_ID_RELEASE, v->node, STEPS__STEP__ACTION__RELEASE))
        return false;
    v->state = OPERATION_FAILED;
    v->message = step_has_succeeded(plan_find(p, move_key(STEP_ID_DROP_COPY, v)))
                     ? "was deleted"
                     : PLAN_TEXT(p, "was deleted; a copy of its data may stay on %s", to);
    return true;
}

bool move_mark_release(operation_plan_t *p, Operations__OperationVolume *v) {
    const move_release_t r = {.v = v,
                              .volume = object_list_find(p->cluster->volumes, "", v->name),
                              .from = v->node,
                              .to = move_spec(p)->node,
                              .fence = FENCE_OF_RELEASE};
    if (!streq(or_empty(v->state), OPERATION_RUNNING) || !plan_find(p, move_key(STEP_ID_MARK, v)))
        return true;
    if (!r.volume) return release_deleted(p, v);
    const bool is_own = !*mark_in(r.volume) || has_own_mark(p, v, r.volume, FENCE_OF_MOVE) ||
                        has_own_mark(p, v, r.volume, FENCE_OF_RELEASE);
    if (is_own && !release(p, &r)) return false;
    v->state = is_own && has_moved(p, &r) ? OPERATION_SUCCEEDED : OPERATION_FAILED;
    v->message = is_own ? describe_end(p, &r) : "another move has taken it over";
    return true;
}

bool move_mark_release_earlier(operation_plan_t *p, Operations__OperationVolume *v) {
    const Core__PersistentVolume *volume = object_list_find(p->cluster->volumes, "", v->name);
    if (!volume) return true;
    char *mark = arena_strdup(p->arena, mark_in(volume));
    const bool is_there = streq(v->node, move_spec(p)->node) && !volume_is_replicated(volume);
    if (!*mark && !is_there) return true;
    move_release_t r = {.v = v, .volume = volume, .fence = FENCE_OF_EARLIER_MOVE};
    if (is_releasing(p) &&
        (!plan_find(p, release_key(&r, STEP_ID_TAKE_BACK, STEP_ID_EARLIER_TAKE_BACK)) ||
         plan_find(p, move_key(STEP_ID_MARK, v))))
        return true;
    r.from = strsep(&mark, " ");
    r.to = strsep(&mark, " ");
    if (!r.to) r.from = r.to = v->node;
    r.keeps_partial = streq(r.to, move_spec(p)->node) && !is_there;
    return release(p, &r);
}
