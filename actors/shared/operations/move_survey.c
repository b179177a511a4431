#include "actors/shared/operations/move_survey.h"
#include "actors/shared/steps/step_result.h"
#include "actors/shared/volumes/local_volume.h"
#include "actors/shared/volumes/verdict.h"
#include "runtime/api/message/msg.h"

Steps__Step *move_survey_step(arena_t *arena, const char *node, Steps__Step__Action action,
                              const Core__PersistentVolume *volume) {
    Steps__Step *step = msg_new(arena, &steps__step__descriptor);
    step->node = node;
    step->action = action;
    step->move = msg_new(arena, &steps__move__descriptor);
    (void)local_volume_add_to_step(arena, step, volume);
    return step;
}

bool move_survey_needs_replica(arena_t *arena, const Core__PersistentVolume *volume,
                               const char *to) {
    verdict_t verdict;
    return verdict_of(arena, volume, &verdict) && !verdict_copy_on(&verdict, to);
}

static const Operations__StepResult *ask(move_survey_t *s, step_id_t id, const char *node,
                                         Steps__Step__Action action,
                                         const Core__PersistentVolume *volume) {
    Steps__Step *step = move_survey_step(s->arena, node, action, volume);
    step->move->needed_bytes = s->needed_bytes;
    step->move->is_replica = volume_is_replicated(volume);
    return s->ask(s->arg, STEP_KEY(id, volume->spec->claimref->name), step);
}

static bool refuse(move_finding_t *finding, const char *refusal) {
    finding->refusal = refusal;
    return true;
}

// A restore may bring back a claim that was moved and then deleted. Its data are then in the trash
// of the new node. That node restores them when it gets the volume.
bool move_survey_volume(move_survey_t *s, const Core__PersistentVolume *volume, const char *from,
                        move_finding_t *ret) {
    const char *to = s->spec->node, *claim = volume->spec->claimref->name;
    const int64_t capacity = quantity_value(volume_size(volume));
    *ret = (move_finding_t){0};
    if (move_survey_needs_replica(s->arena, volume, to)) {
        s->needed_bytes += capacity;
        return ask(s, STEP_ID_FIND_ROOM, to, STEPS__STEP__ACTION__ADMIT, volume);
    }
    if (volume_is_replicated(volume) || streq(from, to)) return true;
    const Operations__StepResult *result =
        ask(s, STEP_ID_MEASURE, from, STEPS__STEP__ACTION__MEASURE, volume);
    if (!result) return false;
    const Operations__MeasureResult own = STEP_RESULT(result, measure);
    *ret = (move_finding_t){.bytes = own.bytes, .is_copied = own.hasfolder};
    if (s->spec->replicate && !volume_is_sized(volume) && (!own.hasfolder || own.bytes > capacity))
        return refuse(ret, arena_printf(s->arena, "claim %s has %s first", claim,
                                        own.hasfolder ? "more data than its size. Enlarge it"
                                                      : "no folder. Move it without --replicate"));
    s->needed_bytes += s->spec->replicate ? capacity : own.bytes;
    result = ask(s, STEP_ID_FIND_ROOM, to, STEPS__STEP__ACTION__ADMIT, volume);
    if (!result) return false;
    const bool is_there = STEP_RESULT(result, admit).hasfolder;
    ret->is_replacing = own.hasfolder && is_there;
    if (own.hasfolder || is_there) return true;
    if (!is_empty(volume->spec->claimref->uid)) {
        result = ask(s, STEP_ID_SEARCH_TRASH, to, STEPS__STEP__ACTION__FIND_DELETED, volume);
        if (!result) return false;
        if (STEP_RESULT(result, finddeleted).found) return true;
    }
    return refuse(ret, arena_printf(s->arena, "node %s has no folder for claim %s", from, claim));
}
