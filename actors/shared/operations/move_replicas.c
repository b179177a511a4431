// move_replicas - moves replicated volumes. The nodes do the work; this asks for it, and waits.
// Pure.
//
//     the new node gets the second copy ─► it is current ─► the pods are deleted ─► it takes over
#include "actors/shared/operations/move_phases.h"
#include "actors/shared/volumes/verdict_text.h"
#include "runtime/format/json_writer.h"

enum {
    POLL_MS = 250,
    STALL_MS = 2 * 60 * 1000,
    SYNC_STALL_MS = 60 * 60 * 1000,
    PRIMARY_PATIENCE_MS = 10 * 1000,
};

// Returns true when the goal is reached. Otherwise it may change `next`.
typedef bool move_goal_fn(const char *to, verdict_t *next);

static bool has_copy(const char *to, verdict_t *next) {
    if (!verdict_copy_on(next, to) && next->primary.state == COPY_SERVING && !next->is_doubted &&
        !next->different_bytes)
        verdict_set_second(next, to);
    return next->is_whole || streq(next->primary.node, to);
}

// An earlier move away from that node ends first.
static bool is_served(const char *to, verdict_t *next) {
    next->is_moving |= next->is_whole && streq(next->second.node, to);
    return streq(next->primary.node, to) && next->primary.state == COPY_SERVING && !next->is_moving;
}

// A node that has just been lost is still Ready, and the second copy is then the only current one.
static bool reach_primary(operation_plan_t *p, const Operations__OperationVolume *v,
                          const verdict_t *now) {
    const Operations__OperationStep *step = plan_try(
        p,
        STEP_KEY(STEP_ID_REACH_PRIMARY, move_claim(v), PLAN_TEXT(p, "%lld", (long long)now->term)),
        (step_request_t){.step = plan_node_step(p, now->primary.node, STEPS__STEP__ACTION__STOP),
                         .patience_ms = PRIMARY_PATIENCE_MS});
    if (!step_was_unreachable(step)) return step;
    return plan_fail(p, "the second copy stays, because node %s does not answer",
                     now->primary.node);
}

static void write_verdict(operation_plan_t *p, const Operations__OperationVolume *v,
                          const Core__PersistentVolume *volume, const verdict_t *now,
                          const verdict_t *next) {
    if (!streq(now->second.node, next->second.node) && !reach_primary(p, v, now)) return;
    const char *patch =
        json_printf(p->arena,
                    "{'metadata':{'resourceVersion':'%s','annotations':{'" ANNOTATION_VERDICT
                    "':'%s'}}}",
                    volume->metadata->resourceversion, verdict_print(p->arena, next));
    if (plan_do(p,
                STEP_KEY(STEP_ID_CHANGE_COPIES, move_claim(v),
                         PLAN_TEXT(p, "%lld", (long long)now->epoch)),
                (step_request_t){.kind = &persistentvolume_kind, .name = v->name, .patch = patch}))
        (void)plan_poll(p, POLL_MS);
}

static const char *describe(const operation_plan_t *p, const Operations__OperationVolume *v,
                            const verdict_t *now) {
    const verdict_scene_t scene = {.claim = v->claim,
                                   .verdict = now,
                                   .primary_is_ready =
                                       cluster_ready_node(p->cluster, now->primary.node),
                                   .second_is_ready =
                                       cluster_ready_node(p->cluster, now->second.node)};
    const char *problem = verdict_problem(p->arena, &scene);
    return problem_escape(p->arena, problem ? problem : "It waits for the end of its pods.");
}

// All volumes are asked first, so that the pods stop only once.
static bool reach(operation_plan_t *p, move_goal_fn *goal) {
    const char *to = move_spec(p)->node;
    const Operations__OperationVolume *late = NULL;
    bool syncs = false;
    PLAN_EACH_VOLUME(p, v) {
        const Core__PersistentVolume *volume = move_volume(p, v);
        verdict_t now;
        if (!volume) return false;
        if (!volume_is_replicated(volume)) continue;
        if (!verdict_of(p->arena, volume, &now))
            return plan_fail(p, "volume %s has no readable replication state", v->name);
        verdict_t next = verdict_next(&now, strtoll(volume->metadata->resourceversion, NULL, 0));
        if (goal(to, &next) && verdict_copy_on(&now, to)) continue;
        if (!verdict_is_same(&now, &next)) return write_verdict(p, v, volume, &now, &next), false;
        const char *state = describe(p, v, &now);
        if (now.percent >= 0 && !streq(or_empty(v->message), state)) p->quiet_ms = 0;
        if (now.percent >= 0) v->message = state;
        if (!late && !streq(or_empty(p->status->message), state)) p->quiet_ms = 0;
        if (!late) p->status->message = state;
        if (!late) late = v;
        syncs |= now.percent >= 0;
    }
    if (late && p->quiet_ms > (syncs ? SYNC_STALL_MS : STALL_MS))
        return plan_fail(p, "claim %s is not on %s yet. %s", move_claim(late), to,
                         p->status->message);
    return !late || plan_poll(p, POLL_MS);
}

bool move_replicas_place(operation_plan_t *p) { return reach(p, has_copy); }

static bool follow_class(operation_plan_t *p, const Operations__OperationVolume *v,
                         const Core__PersistentVolume *volume) {
    const char *ns = move_spec(p)->namespace_;
    const Core__PersistentVolumeClaim *claim =
        object_list_find(p->cluster->claims, ns, move_claim(v));
    if (!claim || !streq(volume_class(volume), REPLICATED_CLASS) ||
        (streq(or_empty(claim_class(claim)), REPLICATED_CLASS) &&
         !plan_find(p, move_key(STEP_ID_CHANGE_CLASS, v))))
        return true;
    return plan_do(p, move_key(STEP_ID_CHANGE_CLASS, v),
                   (step_request_t){.kind = &persistentvolumeclaim_kind,
                                    .ns = ns,
                                    .name = move_claim(v),
                                    .patch = "{\"spec\":{\"storageClassName\":\"" REPLICATED_CLASS
                                             "\"}}"});
}

bool move_replicas_hand_over(operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) {
        const Core__PersistentVolume *volume = move_volume(p, v);
        if (!volume || (volume_is_replicated(volume) && !follow_class(p, v, volume))) return false;
    }
    if (!reach(p, is_served)) return false;
    PLAN_EACH_VOLUME(p, v) {
        if (!volume_is_replicated(move_volume(p, v))) continue;
        v->state = OPERATION_SUCCEEDED;
        v->message = PLAN_TEXT(p, "is served on %s%s", move_spec(p)->node,
                               plan_find(p, move_key(STEP_ID_CHANGE_CLASS, v))
                                   ? ", and has the class " REPLICATED_CLASS
                                     " now. Change that in its manifest, too"
                                   : "");
    }
    return true;
}
