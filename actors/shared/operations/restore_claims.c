// restore_claims - brings the data of a Restore's claims to their nodes, and lets each claim get
// the volume that has them. Pure.
//
//     Pending ─► Fetching: the node lets the data wait for the claim, which is then created
//                    └─► Binding: the claim gets a new volume on that node ─► Succeeded
//
// While a claim has ANNOTATION_NEEDS_NEW, it takes no other volume.
#include "actors/shared/operations/restore_phases.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/placement.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/json_writer.h"
#include "runtime/format/rfc3339.h"

enum { POLL_MS = 100, READ_MS = 2000, BIND_MS = 3 * 60 * 1000 };

typedef Operations__RestoreClaim claim_entry_t;

static const char *name_of(const operation_plan_t *p, const claim_entry_t *claim) {
    return PLAN_TEXT(p, "%s/%s", or_empty(claim->namespace_), or_empty(claim->name));
}

static step_key_t step_of(const operation_plan_t *p, const claim_entry_t *claim) {
    return STEP_KEY(STEP_ID_FETCH_CLAIM, name_of(p, claim));
}

static bool has_state(const claim_entry_t *claim, const char *state) {
    return streq(or_empty(claim->state), state);
}

static err_t set_mark(const operation_plan_t *p, const claim_entry_t *claim, bool is_on,
                      why_t *why) {
    const char *annotations =
        is_on ? json_printf(p->arena,
                            "'" ANNOTATION_SELECTED_NODE "':'%s','" ANNOTATION_NEEDS_NEW "':'yes'",
                            or_empty(claim->node))
              : "\"" ANNOTATION_NEEDS_NEW "\":null";
    return restore_patch(restore_client_at(p, NULL), &persistentvolumeclaim_kind, claim->namespace_,
                         claim->name,
                         json_printf(p->arena, "{'metadata':{'uid':'%s','annotations':{%s}}}",
                                     claim->uid, annotations),
                         why);
}

static err_t check_place(const operation_plan_t *p, const claim_entry_t *claim,
                         const Core__PersistentVolume *volume, why_t *why) {
    const Core__Node *node = object_list_find(p->cluster->nodes, "", claim->node);
    if (node && volume_local_folder(volume) && node_is_selected(volume_nodes(volume), node))
        return ERR_OK;
    return why_set(
        why, ERR_CONFLICT,
        "claim %s has the volume %s now, which is not on %s, and does not have its data. "
        "Stop its pods, delete the claim, and type the command again",
        name_of(p, claim), volume->metadata->name, or_empty(claim->node));
}

// ---- the data -----------------------------------------------------------------------------------
// The data of the claims before this one may have taken hours.
static err_t check_unchanged(const operation_plan_t *p, const claim_entry_t *claim, why_t *why) {
    void *live, *volume;
    const char *moment = PLAN_TEXT(p, "fetch %s", name_of(p, claim));
    err_t err = restore_check_namespace(p, moment, claim->namespace_, why);
    if (err) return err;
    restore_client_t *c = restore_client_at(p, moment);
    err = restore_get(c, &persistentvolumeclaim_kind, claim->namespace_, claim->name, &live, why);
    if (err) return err == ERR_NOT_FOUND && is_empty(claim->uid) ? ERR_OK : err;
    if (is_empty(claim->uid))
        return why_set(why, ERR_CONFLICT,
                       "claim %s was created meanwhile; its data are not replaced",
                       name_of(p, claim));
    if (!streq(object_meta_read(live)->uid, claim->uid) ||
        object_meta_read(live)->deletiontimestamp)
        return why_set(why, ERR_CONFLICT,
                       "claim %s was deleted meanwhile; its data are not replaced",
                       name_of(p, claim));
    const char *name = ((const Core__PersistentVolumeClaim *)live)->spec->volumename;
    if (is_empty(name)) return ERR_OK;
    err = restore_get(c, &persistentvolume_kind, "", name, &volume, why);
    if (err || !check_place(p, claim, volume, NULL)) return err;
    return why_set(why, ERR_CONFLICT, "claim %s has left %s meanwhile; its data are not replaced",
                   name_of(p, claim), or_empty(claim->node));
}

static Steps__Step *data_step(const operation_plan_t *p, const claim_entry_t *claim) {
    const Operations__RestoreSpec *spec = restore_spec(p);
    Steps__Step *step = local_volume_step(p->arena, or_empty(claim->node),
                                          spec->deleted ? STEPS__STEP__ACTION__UNDELETE
                                                        : STEPS__STEP__ACTION__FETCH_VOLUME);
    Steps__Volume *volume = step->volumes[0];
    step->operation = p->view->op->metadata->uid;
    volume->claim = name_of(p, claim);
    volume->claim_uid = or_empty(claim->formeruid);
    volume->present_uid = or_empty(claim->uid);
    volume->namespace_uid = restore_namespace_uid(p, claim->namespace_);
    // Without that UID, a fetch would fill the folder of the former volume.
    if (!*volume->namespace_uid) return NULL;
    if (spec->deleted) return step;
    volume->name = or_empty(claim->volume);
    volume->folder = or_empty(claim->folder);
    volume->owner = or_empty(claim->formerclaim);
    volume->bytes = claim->bytes;
    step->fetch = restore_fetch(p);
    return step;
}

static bool bring_data(operation_plan_t *p, const claim_entry_t *claim) {
    Steps__Step *request = data_step(p, claim);
    why_t why;
    if (!request) return plan_fail(p, "the namespace of claim %s is missing", name_of(p, claim));
    // Otherwise a pod could bind the claim on another node while the data are on their way.
    if (!is_empty(claim->uid) && !plan_find(p, step_of(p, claim)) &&
        !restore_goes_on(p, set_mark(p, claim, true, &why), &why))
        return false;
    const Operations__OperationStep *step = restore_try_on_node(p, step_of(p, claim), request, 0);
    return step && (step_has_succeeded(step) || CANARY(RESTORE_SKIPS_DATA) ||
                    plan_fail(p, "%s: %s", name_of(p, claim), or_empty(step->message)));
}

// ---- the claim ----------------------------------------------------------------------------------
static err_t create_claim(const operation_plan_t *p, claim_entry_t *claim, why_t *why) {
    const char *key = PLAN_TEXT(p, "create claim %s", name_of(p, claim));
    const ProtobufCMessage *live = NULL;
    restore_object_t o;
    err_t err = restore_read_source(p, claim->source, &o, why);
    if (err) return err;
    if (o.kind != &persistentvolumeclaim_kind) return why_set(why, ERR_INVALID, "it is no claim");
    (void)restore_batch_prepare(p->arena, restore_spec(p), &o);
    restore_object_unbind(p->arena, o.message, claim->node);
    object_set_annotation(p->arena, o.message, ANNOTATION_NEEDS_NEW, "yes");
    err = restore_create(p, key, &o, &live, why);
    if (err && err != ERR_EXISTS) return why_wrap(why, err, "claim %s", name_of(p, claim));
    if (err && !object_annotation(live, ANNOTATION_NEEDS_NEW))
        return why_set(why, ERR_CONFLICT,
                       "claim %s was created meanwhile, and does not have its data. Stop its pods, "
                       "and type the command for this claim alone",
                       name_of(p, claim));
    claim->uid = object_meta_read(live)->uid;
    return ERR_OK;
}

// Backups leave out a volume that no pod has used, but this one has data.
static err_t mark_used(const operation_plan_t *p, const claim_entry_t *claim, const char *volume,
                       why_t *why) {
    const int64_t copy_ms =
        STEP_RESULT(step_result(plan_find(p, step_of(p, claim))), fetch).timemillis;
    text_t json = {.arena = p->arena};
    char time[TIME_TEXT_MAX];
    text_add(&json, "{\"metadata\":{\"annotations\":{\"" ANNOTATION_FOLDER_USED "\":\"yes\"");
    if (copy_ms) json_addf(&json, ",'" RESTORED_TIME_KEY "':'%s'", rfc3339_of_ms(copy_ms, time));
    text_add(&json, claim->retained ? "}},\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}"
                                    : "}}}");
    return restore_patch(restore_client_at(p, NULL), &persistentvolume_kind, "", volume, json.at,
                         why);
}

// The cache may not have a claim yet that has just been created.
static err_t check_exists(const operation_plan_t *p, const claim_entry_t *claim, why_t *why) {
    restore_client_t *c =
        restore_client_at(p, PLAN_TEXT(p, "binding %lld", (long long)p->quiet_ms / READ_MS));
    void *live;
    const err_t err =
        restore_get(c, &persistentvolumeclaim_kind, claim->namespace_, claim->name, &live, why);
    if (err ? err != ERR_NOT_FOUND : streq(object_meta_read(live)->uid, or_empty(claim->uid)))
        return err;
    return why_set(why, ERR_CONFLICT,
                   "claim %s was deleted meanwhile. `troupe volume list` on %s shows where the "
                   "data are",
                   name_of(p, claim), or_empty(claim->node));
}

static err_t bind_claim(operation_plan_t *p, const claim_entry_t *claim, why_t *why) {
    const Core__PersistentVolumeClaim *live =
        object_list_find(p->cluster->claims, or_empty(claim->namespace_), claim->name);
    const Core__PersistentVolume *volume =
        live && streq(live->metadata->uid, or_empty(claim->uid))
            ? object_list_find(p->cluster->volumes, "", live->spec->volumename)
            : NULL;
    if (!volume && p->quiet_ms >= BIND_MS)
        return why_set(why, ERR_TIMEOUT, "claim %s gets no volume; see `troupectl events -n %s`",
                       name_of(p, claim), or_empty(claim->namespace_));
    if (!volume) {
        const err_t err = p->quiet_ms < READ_MS ? ERR_OK : check_exists(p, claim, why);
        plan_poll(p, POLL_MS);
        return err ? err : RESTORE_PENDING;
    }
    err_t err = check_place(p, claim, volume, why);
    if (!err) err = mark_used(p, claim, volume->metadata->name, why);
    return err ? err : set_mark(p, claim, false, why);
}

// The data are on the node.
static err_t complete(operation_plan_t *p, claim_entry_t *claim, why_t *why) {
    const int64_t copy_ms =
        STEP_RESULT(step_result(plan_find(p, step_of(p, claim))), fetch).timemillis;
    char time[TIME_TEXT_MAX];
    err_t err = is_empty(claim->uid) ? create_claim(p, claim, why) : ERR_OK;
    if (!err && !has_state(claim, RESTORE_CLAIM_BINDING)) {
        claim->state = RESTORE_CLAIM_BINDING;
        p->quiet_ms = 0;
    }
    if (!err) err = bind_claim(p, claim, why);
    if (err == RESTORE_PENDING) return err;
    claim->state = err ? OPERATION_FAILED : OPERATION_SUCCEEDED;
    if (!err && copy_ms)
        restore_note(p, "%s: restored on %s, as of %s", name_of(p, claim), or_empty(claim->node),
                     rfc3339_of_ms(copy_ms, time));
    return err;
}

bool restore_claims_bring(operation_plan_t *p) {
    for (size_t i = 0; i < p->status->plan->n_claims; i++) {
        claim_entry_t *claim = p->status->plan->claims[i];
        why_t why;
        if (has_state(claim, OPERATION_SUCCEEDED)) continue;
        if (has_state(claim, RESTORE_CLAIM_PENDING)) {
            if (!restore_goes_on(p, check_unchanged(p, claim, &why), &why)) return false;
            claim->state = RESTORE_CLAIM_FETCHING;
        }
        if (has_state(claim, RESTORE_CLAIM_FETCHING) && !bring_data(p, claim)) return false;
        if (!restore_goes_on(p, complete(p, claim, &why), &why)) return false;
    }
    return true;
}

static bool was_cut_short(const operation_plan_t *p, const claim_entry_t *claim) {
    const Operations__OperationStep *step = plan_find(p, step_of(p, claim));
    return step && (step_may_still_run(step) || step_was_unreachable(step));
}

// After a restore of the store, the folders may no longer be as the status says.
bool restore_claims_release(operation_plan_t *p) {
    const bool is_abandoned = streq(or_empty(p->status->outcome), OPERATION_ABANDONED);
    for (size_t i = 0; i < p->status->plan->n_claims; i++) {
        claim_entry_t *claim = p->status->plan->claims[i];
        const bool is_fetching = has_state(claim, RESTORE_CLAIM_FETCHING);
        const bool has_data = has_state(claim, RESTORE_CLAIM_BINDING) ||
                              (is_fetching && step_has_succeeded(plan_find(p, step_of(p, claim))));
        why_t why;
        err_t err = ERR_OK;
        if (has_data && !is_abandoned)
            err = complete(p, claim, &why);
        else if (is_fetching && !is_empty(claim->uid))
            err = set_mark(p, claim, false, &why);
        if (err == RESTORE_PENDING) return false;
        if (is_fetching && !is_empty(claim->uid) && was_cut_short(p, claim))
            restore_note(
                p,
                "%s: its data may be replaced already. If so, the trash of %s has the former ones",
                name_of(p, claim), or_empty(claim->node));
        // A patch with the UID of a deleted claim is invalid for a later one.
        const bool is_deleted = err == ERR_NOT_FOUND || (!has_data && err == ERR_INVALID);
        if (err && !is_deleted) restore_note(p, "%s: %s", name_of(p, claim), why.text);
    }
    return true;
}
