// restore_plan - the phases of a Restore. Pure.
//
//     Planning    reads the deleted objects or the backup, and stores the plan. Nothing is changed
//     Reserving   a plan with data is made again under its lock, so no wait can outdate it
//     Preparing   creates the Namespace, and other objects of the cluster. Reserving includes this
//     Fetching    for each claim: its data go to a node ─► the claim is created ─► it gets a volume
//     Creating    what pods need ─► custom objects ─► workloads
//     Releasing   claims whose data have arrived are completed; objects get their owners
//     Finishing   the copies of the objects that are back are erased
//
// A restore of missing volumes or of one folder has no plan. It only fetches them.
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/restore/deleted_copies.h"
#include "actors/shared/restore/restore_consent.h"
#include "actors/shared/restore/restore_survey.h"
#include "runtime/format/rfc3339.h"

enum {
    OPEN_SILENCE_MS = 60 * 60 * 1000,
    CLOSE_MS = 30 * 1000,
};

#define DATA_STEP STEP_KEY(STEP_ID_FIND_DATA)
#define CREATED_AGAIN \
    "namespace was created again before this backup. For the earlier one, set spec.before to %s"

// ---- the plan -----------------------------------------------------------------------------------
static bool open_repository(operation_plan_t *p) {
    Steps__Step *step = restore_master_step(p, STEPS__STEP__ACTION__OPEN_PART);
    step->silence_ms = OPEN_SILENCE_MS;
    const Operations__OperationStep *open =
        plan_try_on_master(p, restore_spec(p)->node, STEP_ID_RESTORE_REFUSED, RESTORE_OPEN_STEP,
                           step);
    return open && (step_has_succeeded(open) || plan_fail(p, "%s: %s", open->name, open->message));
}

static bool creates_content(const restore_batch_t *b) {
    for (size_t i = 0; i < b->all.len; i++) {
        const restore_item_t *r = b->all.at[i];
        if (r->object.kind->namespaced && !r->present &&
            (r->object.kind != &serviceaccount_kind || !streq(r->former.name, "default")))
            return true;
    }
    return false;
}

static const char *earlier_namespace(const operation_plan_t *p) {
    const int64_t wall_ms =
        STEP_RESULT(step_result(plan_find(p, RESTORE_OPEN_STEP)), open).earliermillis;
    char time[TIME_TEXT_MAX];
    return wall_ms ? arena_strdup(p->arena, rfc3339_of_ms(wall_ms, time)) : NULL;
}

static bool check_plan(operation_plan_t *p, const restore_batch_t *b) {
    if (is_empty(b->spec->planhash) && earlier_namespace(p) && !creates_content(b))
        return plan_fail(p, "nothing was changed: the " CREATED_AGAIN, earlier_namespace(p));
    if (!is_empty(b->spec->planhash) && !streq(b->spec->planhash, restore_batch_hash(b)))
        return plan_fail(p, "nothing was changed: the cluster has changed since the plan was "
                            "shown; type the command again");
    if (!restore_consent_is_given(b))
        return plan_fail(p,
                         "nothing was changed: a namespace is another one than these objects had, "
                         "and may have another owner. To mix the objects of both, add %s to "
                         "spec.namespaceUIDs",
                         b->mixed_uids);
    return true;
}

// The verb has shown the notes and the warnings. They may say that a claim is created empty, or
// that an object is not restored.
static void accept_plan(operation_plan_t *p, const restore_batch_t *b) {
    p->status->plan = msg_dup(p->arena, &b->plan->base);
    if (!is_empty(b->spec->planhash)) return;
    p->status->plan->leftout += b->unreadable;
    p->status->plan->has_leftout = p->status->plan->leftout > 0;
    if (!b->plan->n_objects && !b->plan->n_claims)
        restore_note(p, "All of them exist, so nothing was changed.");
    if (earlier_namespace(p)) restore_note(p, "The " CREATED_AGAIN, earlier_namespace(p));
    for (size_t i = 0; i < b->warnings.len; i++) restore_note(p, "%s", b->warnings.at[i]);
    for (size_t i = 0; i < b->all.len; i++)
        if (b->all.at[i]->note)
            restore_note(p, "%s: %s", restore_object_name(p->arena, &b->all.at[i]->object),
                         b->all.at[i]->note);
}

static bool has_found_data(const operation_plan_t *p) { return plan_find(p, DATA_STEP); }

static bool survey(operation_plan_t *p, const char *moment) {
    const Operations__RestoreSpec *spec = restore_spec(p);
    CLEANUP(restore_batch_done)
    restore_batch_t b = {.client = restore_client_at(p, moment),
                         .spec = spec,
                         .now_wall_ms = p->view->now_wall_ms};
    why_t why;
    err_t err = restore_learn_kinds(b.client, &why);
    if (!err && spec->only) err = restore_read_part(p, &b.part, &why);
    if (!err) err = (spec->only ? part_survey : undelete_survey)(&b, &why);
    if (!restore_goes_on(p, err, &why)) return false;
    assert(b.plan);
    if (!check_plan(p, &b)) return false;
    if (b.plan->n_claims && !has_found_data(p)) return plan_add_done(p, DATA_STEP);
    accept_plan(p, &b);
    return true;
}

static bool will_fetch(const operation_plan_t *p) {
    PLAN_EACH_VOLUME(p, v) if (streq(v->state, OPERATION_RUNNING)) return true;
    return false;
}

static bool make_plan(operation_plan_t *p) {
    const Operations__RestoreSpec *spec = restore_spec(p);
    if (!is_empty(spec->volumesof))
        return restore_volumes_choose_of_node(p) && (!will_fetch(p) || open_repository(p));
    if (!spec->deleted && !open_repository(p)) return false;
    if (spec->deleted || spec->only) return survey(p, "plan");
    if (spec->folder) return restore_folder_choose(p);
    restore_volumes_choose(p);
    return true;
}

static bool needs_no_reservation(const operation_plan_t *p) { return !has_found_data(p); }

static bool reserve(operation_plan_t *p) {
    restore_note_wait(p);
    return (p->status->plan || survey(p, "plan under the lock")) && restore_prepare(p);
}

static bool needs_no_preparation(const operation_plan_t *p) {
    return !p->status->plan || has_found_data(p);
}

// ---- data ---------------------------------------------------------------------------------------
static bool has_no_data(const operation_plan_t *p) {
    return p->status->plan ? !p->status->plan->n_claims : !p->status->n_volumes;
}

static bool has_no_plan(const operation_plan_t *p) { return !p->status->plan; }

static bool fetch(operation_plan_t *p) {
    if (restore_spec(p)->folder) return restore_folder_fetch(p);
    return p->status->plan ? restore_claims_bring(p) : restore_volumes_fetch(p);
}

// ---- the end ------------------------------------------------------------------------------------
// A node that is cut off goes on with its step for a while, and may still replace data.
static bool ends_on_node(operation_plan_t *p) {
    for (size_t i = 0; i < p->status->n_steps; i++) {
        const Operations__OperationStep *step = p->status->steps[i];
        const bool fetches =
            step_has_id(step, STEP_ID_FETCH_CLAIM) || step_has_id(step, STEP_ID_FETCH_VOLUME);
        if (!step_may_still_run(step) || !fetches ||
            !object_list_find(p->cluster->nodes, "", or_empty(step->node)))
            continue;
        if (!cluster_ready_node(p->cluster, step->node))
            return plan_find(p, PLAN_STOP_STEP) ||
                   plan_wait(p, OPERATION_WAIT_NODE,
                             PLAN_TEXT(p, "node %s, to stop its step", step->node));
        Steps__Step *drop = plan_node_step(p, step->node, STEPS__STEP__ACTION__DROP_FETCH);
        return restore_spec(p)->deleted ||
               plan_try(p, STEP_KEY(STEP_ID_DROP_DOWNLOAD), (step_request_t){.step = drop});
    }
    return true;
}

static bool release(operation_plan_t *p) {
    if (!ends_on_node(p)) return false;
    PLAN_EACH_VOLUME(p, v) if (streq(v->state, OPERATION_RUNNING)) v->state = OPERATION_CANCELLED;
    const bool skips_owners = CANARY(RESTORE_SKIPS_OWNERS) && !is_empty(p->status->outcome);
    const step_key_t close = STEP_KEY(STEP_ID_CLOSE_REPOSITORY);
    if (p->status->plan && !plan_find(p, close) &&
        (!restore_claims_release(p) || !restore_unreserve_volumes(p) ||
         !(skips_owners || restore_give_owners(p))))
        return false;
    if (!is_empty(p->status->node) &&
        !plan_try(p, close,
                  (step_request_t){.step = restore_master_step(p, STEPS__STEP__ACTION__CLOSE_PART),
                                   .patience_ms = CLOSE_MS}))
        return false;
    if (!is_empty(p->status->outcome)) p->status->plan = NULL;
    return true;
}

// A copy that stayed would hide the object's next deletion from `since`. That of the named object
// leads to the others, so it goes last.
static err_t erase_copies(operation_plan_t *p, const Operations__RestorePlan *plan, why_t *why) {
    const char **ids = ARENA_ARRAY(p->arena, const char *,
                                   plan->n_othercopies + plan->n_claims + plan->n_objects + 1);
    size_t len = 0;
    for (size_t i = 0; i < plan->n_othercopies; i++) ids[len++] = plan->othercopies[i];
    for (size_t i = 0; i < plan->n_claims; i++)
        if (!is_empty(plan->claims[i]->source)) ids[len++] = plan->claims[i]->source;
    for (size_t i = plan->n_objects; i--;)
        if (!plan->objects[i]->taken) ids[len++] = or_empty(plan->objects[i]->source);
    return deleted_copies_erase(restore_client_at(p, NULL), ids, len, why);
}

static bool finish(operation_plan_t *p) {
    const Operations__RestorePlan *plan = p->status->plan;
    why_t why;
    err_t err = ERR_OK;
    if (plan->leftout)
        err = why_set(&why, ERR_NOT_FOUND, RESTORE_LEFT_OUT, plan->leftout);
    else if (restore_spec(p)->deleted)
        err = erase_copies(p, plan, &why);
    if (err != RESTORE_PENDING) p->status->plan = NULL;
    return restore_goes_on(p, err, &why);
}

static void report(const operation_plan_t *p, problems_t *out) {
    PROBLEMS_REPORT(out, PROBLEM_RESTORE_FAILED, .name = operation_name(p->arena, p->view->op),
                    .cause = p->status->message);
}

static const operation_phase_t phases[] = {
    {.name = "Planning", .run = make_plan},
    {.name = "Reserving",
     .run = reserve,
     .is_skipped = needs_no_reservation,
     .locks = LOCK_VOLUMES},
    {.name = "Preparing", .run = restore_prepare, .is_skipped = needs_no_preparation},
    {.name = "Fetching", .run = fetch, .is_skipped = has_no_data, .locks = LOCK_VOLUMES},
    {.name = "Creating", .run = restore_create_objects, .is_skipped = has_no_plan},
    {.name = OPERATION_RELEASING, .run = release, .locks = LOCK_VOLUMES, .ignores_cancel = true},
    {.name = "Finishing", .run = finish, .is_skipped = has_no_plan, .ignores_cancel = true},
    {0},
};

const operation_type_t restore_type = {.type = &operations__restore__descriptor,
                                       .phases = phases,
                                       .report = report};
