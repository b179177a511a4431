#include "actors/shared/restore/undelete_claim.h"
#include "actors/shared/restore/undelete_choice.h"
#include "actors/shared/steps/step_result.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/format/json_writer.h"

enum { NODE_PATIENCE_MS = 60 * 1000 };

// ---- volumes and nodes --------------------------------------------------------------------------
// These two return NULL if there is no such volume.
static err_t get_volume(restore_client_t *client, const char *name, Core__PersistentVolume **ret,
                        why_t *why) {
    void *found = NULL;
    const err_t err = is_empty(name)
                          ? ERR_NOT_FOUND
                          : restore_get(client, &persistentvolume_kind, "", name, &found, why);
    *ret = err ? NULL : found;
    return err == ERR_NOT_FOUND ? ERR_OK : err;
}

static const deleted_copy_t *copy_of_volume(const undelete_claims_t *c, const char *name) {
    return undelete_find(c->batch->client->arena, c->copies.at, c->copies.len,
                         &persistentvolume_kind, "", or_empty(name));
}

static err_t get_deleted_volume(const undelete_claims_t *c, const char *name,
                                Core__PersistentVolume **ret, why_t *why) {
    const deleted_copy_t *copy = copy_of_volume(c, name);
    restore_object_t o = {0};
    err_t err = copy ? deleted_copies_read(c->batch->client, copy->id, &o, why) : ERR_OK;
    *ret = (Core__PersistentVolume *)o.message;
    return err;
}

// Returns NULL for a volume that is not built in, or whose node is deleted.
static err_t find_node(const undelete_claims_t *c, const Core__PersistentVolume *volume,
                       const char **ret_node, why_t *why) {
    restore_list_t nodes = {0};
    *ret_node = NULL;
    if (!volume || !volume_local_folder(volume)) return ERR_OK;
    err_t err = restore_list(c->batch->client, &node_kind, "", &nodes, why);
    const Core__Node *node = err ? NULL : restore_node_of(volume, nodes);
    if (node) *ret_node = node->metadata->name;
    return err;
}

// Returns whether the node has the data in `ret_is_present`. A node that is Ready may be
// restarting.
static err_t call(const undelete_claims_t *c, const char *node, Steps__Step__Action action,
                  const Meta__ObjectMeta *claim, bool *ret_is_present, why_t *why) {
    restore_client_t *client = c->batch->client;
    Steps__Step *step = local_volume_step(client->arena, node, action);
    const Steps__Report *report;
    void *found;
    step->volumes[0]->claim = arena_printf(client->arena, "%s/%s", claim->namespace_, claim->name);
    step->volumes[0]->claim_uid = claim->uid;
    err_t err = restore_get(client, &node_kind, "", node, &found, why);
    if (!err)
        err = restore_ask_node(client, step,
                               node_is_ready(((Core__Node *)found)->status) ? NODE_PATIENCE_MS : 0,
                               &report, why);
    *ret_is_present = !err && STEP_RESULT(report->result, finddeleted).found;
    return err ? why_wrap(why, err, "the data of claim %s/%s", claim->namespace_, claim->name)
               : ERR_OK;
}

// ---- the plan -----------------------------------------------------------------------------------
// A static volume with another policy fails, since no program deletes it. Without the claim's UID,
// an earlier run has reserved the volume. No program deletes one of an unfinished import either.
static bool keeps_data(const Core__PersistentVolume *volume) {
    bool has_failed = volume->status && streq(or_empty(volume->status->phase), "Failed");
    return restore_object_is_retained(volume) ||
           object_annotation(&volume->base, ANNOTATION_IMPORTED) ||
           (!volume_local_folder(volume) && (has_failed || is_empty(volume->spec->claimref->uid)));
}

static bool is_for(const Core__PersistentVolume *volume, const Meta__ObjectMeta *claim) {
    const Core__ObjectReference *ref = volume ? volume->spec->claimref : NULL;
    return ref && streq(or_empty(ref->namespace_), claim->namespace_) &&
           streq(or_empty(ref->name), claim->name) &&
           (is_empty(ref->uid) || streq(ref->uid, claim->uid));
}

static err_t refuse_early(const Meta__ObjectMeta *claim, const char *volume, why_t *why) {
    return why_set(
        why, ERR_CONFLICT,
        "the volume of claim %s is still being deleted; try again when `troupectl get pv "
        "%s` shows that it is gone or Failed",
        claim->name, volume);
}

// The copy of a volume may have expired, or may be from before a move.
static err_t search_nodes(const undelete_claims_t *c, const Meta__ObjectMeta *claim,
                          const char **ret_node, why_t *why) {
    restore_list_t nodes = {0};
    err_t err = restore_list(c->batch->client, &node_kind, "", &nodes, why);
    for (size_t i = 0; !err && !*ret_node && i < nodes.len; i++) {
        const Core__Node *node = (const Core__Node *)nodes.at[i];
        bool is_present;
        if (node_is_ready(node->status) &&
            !call(c, node->metadata->name, STEPS__STEP__ACTION__FIND_DELETED, claim, &is_present,
                  why) &&
            is_present)
            *ret_node = node->metadata->name;
    }
    return err;
}

// Only a second copy that was current at the deletion answers. Without one, `own` is the result.
static err_t search_second_copy(const undelete_claims_t *c, const Meta__ObjectMeta *claim,
                                err_t own, const char **ret_node) {
    why_t why;
    return search_nodes(c, claim, ret_node, &why) || !*ret_node ? own : ERR_OK;
}

// Returns the node whose trash has the data, or NULL.
static err_t find_data(const undelete_claims_t *c, const Meta__ObjectMeta *claim,
                       const Core__PersistentVolume *deleted, const char **ret_node, why_t *why) {
    bool is_present = false;
    err_t err = find_node(c, deleted, ret_node, why);
    if (!err && *ret_node)
        err = call(c, *ret_node, STEPS__STEP__ACTION__FIND_DELETED, claim, &is_present, why);
    if (!is_present) *ret_node = NULL;
    if (err && deleted && volume_is_replicated(deleted))
        return search_second_copy(c, claim, err, ret_node);
    if (err || *ret_node || (deleted && !volume_local_folder(deleted))) return err;
    return search_nodes(c, claim, ret_node, why);
}

// The data of one class may have a form that another class cannot use.
static bool has_same_class(const restore_item_t *r) {
    const Core__PersistentVolumeClaim *present = r->present, *deleted = (void *)r->object.message;
    return streq(or_empty(present->spec->storageclassname),
                 or_empty(deleted->spec->storageclassname));
}

static err_t plan_existing(const undelete_claims_t *c, restore_item_t *r, bool is_named,
                           why_t *why) {
    const Core__PersistentVolumeClaim *present = r->present;
    Core__PersistentVolume *volume = NULL;
    const char *node = r->node;
    err_t err = get_volume(c->batch->client, present->spec->volumename, &volume, why);
    if (!err && volume) err = find_node(c, volume, &node, why);
    // Backups and moves of a sized volume need the size that its claim states.
    const bool is_too_small =
        volume && volume_is_sized(volume) &&
        quantity_cmp(claim_size(present), claim_size((const void *)r->object.message)) < 0;
    const bool can_take_data = streq(or_empty(node), r->node) && has_same_class(r) && !is_too_small;
    if (err || (is_named && can_take_data)) return err;
    r->note = arena_printf(c->batch->client->arena,
                           "exists, and stays. Its earlier data are in the trash of %s: %s `troupe "
                           "undelete pvc/%s -n %s --since DURATION`. The time must reach back to "
                           "this deletion",
                           r->node,
                           can_take_data ? "stop its pods, and type" : "delete the claim, and type",
                           r->former.name, r->former.namespace_);
    r->has_data = false;
    return is_named ? why_set(why, ERR_CONFLICT, "claim %s %s", r->former.name, r->note) : ERR_OK;
}

static err_t plan_retained(const undelete_claims_t *c, restore_item_t *r, const char *volume,
                           bool is_named, why_t *why) {
    const Core__PersistentVolumeClaim *present = r->present;
    if (!present)
        r->note = arena_printf(c->batch->client->arena, "is created, with its retained volume %s",
                               volume);
    if (!present || streq(or_empty(present->spec->volumename), volume)) return ERR_OK;
    r->note = arena_printf(c->batch->client->arena,
                           "exists, and stays. Its earlier data are in the volume %s: delete the "
                           "claim, and type `troupe undelete pvc/%s -n %s --since DURATION`. The "
                           "time must reach back to this deletion",
                           volume, r->former.name, r->former.namespace_);
    return is_named ? why_set(why, ERR_CONFLICT, "claim %s %s", r->former.name, r->note) : ERR_OK;
}

// A volume of the user, such as a folder or a share, has kept its data.
static err_t plan_deleted_volume(const undelete_claims_t *c, restore_item_t *r,
                                 Core__PersistentVolume *deleted, why_t *why) {
    const restore_object_t o = {.kind = &persistentvolume_kind, .message = &deleted->base};
    restore_item_t *added;
    r->note = arena_printf(c->batch->client->arena, "is created, with its volume %s",
                           deleted->metadata->name);
    return restore_batch_add(c->batch, copy_of_volume(c, deleted->metadata->name)->id, &o, &added,
                             why);
}

err_t undelete_claim_plan(const undelete_claims_t *c, restore_item_t *r, bool is_named,
                          why_t *why) {
    arena_t *arena = c->batch->client->arena;
    const char *name = ((Core__PersistentVolumeClaim *)r->object.message)->spec->volumename;
    Core__PersistentVolume *volume = NULL, *deleted = NULL;
    if (is_empty(name)) return ERR_OK;
    err_t err = get_volume(c->batch->client, name, &volume, why);
    if (!err && !volume) err = get_deleted_volume(c, name, &deleted, why);
    if (err) return err;
    bool is_free = volume && !volume->spec->claimref && !volume->metadata->deletiontimestamp;
    if (is_free || is_for(volume, &r->former)) {
        if (!is_free && (volume->metadata->deletiontimestamp || !keeps_data(volume)))
            return refuse_early(&r->former, name, why);
        return plan_retained(c, r, name, is_named, why);
    }
    if (!r->present && is_for(deleted, &r->former) && !volume_local_folder(deleted) &&
        keeps_data(deleted))
        return plan_deleted_volume(c, r, deleted, why);
    if (!volume) err = find_data(c, &r->former, deleted, &r->node, why);
    r->has_data = r->node;
    r->former_volume = deleted;
    r->is_retained = deleted && restore_object_is_retained(deleted);
    r->is_unbound = true;
    if (!r->has_data && !r->present)
        r->note = volume ? arena_printf(arena, "is created EMPTY: another claim has %s", name)
                         : "is created EMPTY: no trash has its data. `troupe status` names folders "
                           "without a claim; if none is its own, only a backup has them";
    if (!r->has_data && r->present) r->note = "exists, and stays. No trash has earlier data of it";
    return err || !r->has_data || !r->present ? err : plan_existing(c, r, is_named, why);
}

// ---- acting -------------------------------------------------------------------------------------
// The patch fails if it is repeated, so the volume is read again.
err_t undelete_claim_reserve(restore_client_t *client, const Core__PersistentVolumeClaim *claim,
                             why_t *why) {
    const char *name = claim->spec->volumename;
    Core__PersistentVolume *volume = NULL;
    client->moment = "before the reservation";
    err_t err = get_volume(client, name, &volume, why);
    if (err || !is_for(volume, claim->metadata) || is_empty(volume->spec->claimref->uid))
        return err;
    const err_t patched =
        restore_patch(client, &persistentvolume_kind, "", name,
                      json_printf(client->arena,
                                  "{'metadata':{'resourceVersion':'%s'},"
                                  "'spec':{'claimRef':{'uid':null,'resourceVersion':null}}}",
                                  volume->metadata->resourceversion),
                      why);
    if (patched != ERR_CONFLICT) return patched;
    client->moment = "after the reservation";
    err = get_volume(client, name, &volume, why);
    if (err || (is_for(volume, claim->metadata) && is_empty(volume->spec->claimref->uid)))
        return err;
    return why_set(why, ERR_CONFLICT, "the volume %s has changed meanwhile; try again", name);
}

err_t undelete_claim_unreserve(restore_client_t *client, const Core__PersistentVolumeClaim *claim,
                               why_t *why) {
    const Meta__ObjectMeta *meta = claim->metadata;
    Core__PersistentVolume *volume = NULL;
    void *created;
    client->moment = "at the end";
    err_t err = get_volume(client, claim->spec->volumename, &volume, why);
    if (err || !is_for(volume, meta) || !is_empty(volume->spec->claimref->uid)) return err;
    err = restore_get(client, &persistentvolumeclaim_kind, meta->namespace_, meta->name, &created,
                      why);
    if (err != ERR_NOT_FOUND) return err;
    return restore_patch(
        client, &persistentvolume_kind, "", volume->metadata->name,
        json_printf(client->arena, "{'spec':{'claimRef':{'uid':'%s'}}}", meta->uid), why);
}

// Returns a volume that uses this folder of a deleted one, or NULL: a renamed copy, or one with a
// path in it.
static err_t find_user_volume(restore_client_t *client, const char *folder, const char **ret_name,
                              why_t *why) {
    restore_list_t all = {0};
    const err_t err = restore_list(client, &persistentvolume_kind, "", &all, why);
    for (size_t i = 0; !err && i < all.len; i++) {
        const Core__PersistentVolume *volume = (const void *)all.at[i];
        const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
        const char *path = !source            ? NULL
                           : source->local    ? source->local->path
                           : source->hostpath ? source->hostpath->path
                                              : NULL;
        if (streq(or_empty(volume_local_folder(volume)), folder) ||
            strstr(arena_printf(client->arena, "%s/", or_empty(path)),
                   arena_printf(client->arena, "/%s/", folder)))
            *ret_name = volume->metadata->name;
    }
    return err;
}

// Another node may have the copy from before a move, or the data of a failed restore.
err_t undelete_claim_erase(const undelete_claims_t *c, const Core__PersistentVolumeClaim *claim,
                           why_t *why) {
    Core__PersistentVolume *volume = NULL;
    restore_list_t nodes = {0};
    const char *name = claim->spec->volumename, *own = NULL;
    err_t err = get_volume(c->batch->client, name, &volume, why);
    if (!err && is_for(volume, claim->metadata) &&
        (volume->metadata->deletiontimestamp || !keeps_data(volume)))
        return refuse_early(claim->metadata, name, why);
    const char *keeper = volume ? name : NULL; // it may be free, or another claim may have it
    if (err || is_empty(name)) return err;
    if (!keeper) err = get_deleted_volume(c, name, &volume, why);
    const char *folder = volume ? volume_local_folder(volume) : name; // its copy may be erased
    if (!err && !keeper && folder) err = find_user_volume(c->batch->client, folder, &keeper, why);
    if (keeper)
        text_addf(&c->batch->text, "The retained volume %s keeps the data of claim %s.\n", keeper,
                  claim->metadata->name);
    if (err || keeper || !folder) return err;
    err = find_node(c, volume, &own, why);
    if (!err) err = restore_list(c->batch->client, &node_kind, "", &nodes, why);
    for (size_t i = 0; !err && i < nodes.len; i++) {
        const char *node = object_meta_read(nodes.at[i])->name;
        bool is_present;
        err = call(c, node, STEPS__STEP__ACTION__ERASE, claim->metadata, &is_present, why);
        const bool has_refused = err == ERR_INVALID;
        if (!err || has_refused || streq(node, or_empty(own))) continue;
        text_addf(&c->batch->text,
                  "The trash of %s is not examined; `troupe volume list` shows it there.\n", node);
        err = ERR_OK;
    }
    return err;
}
