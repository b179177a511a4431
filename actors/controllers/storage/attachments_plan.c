#include "actors/controllers/storage/attachments_plan.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/map.h"

typedef struct {
    arena_t *arena;
    const attach_view_t *view;
    map_t in_use, listed; // the name of an attachment -> the volume's name in the node's list
    Core__NodeStatus *status;
    int64_t wait_ms;
} attach_work_t;

// Returns false if it is no volume of a CSI driver.
static bool index_name(attach_work_t *w, map_t *names, const char *unique_name) {
    const char *name = csi_attachment_of(w->arena, unique_name, w->view->node_name);
    if (name) map_put(names, name, (void *)unique_name);
    return name != NULL;
}

static void wait_at_most(attach_work_t *w, int64_t ms) {
    if (ms < w->wait_ms) w->wait_ms = ms;
}

static bool is_leaving(const Storage__VolumeAttachment *a) {
    return object_meta_read(&a->base)->deletiontimestamp;
}

static bool is_attached(const Storage__VolumeAttachment *a) {
    return a && a->status && a->status->attached && !is_leaving(a);
}

static void list(attach_work_t *w, const char *unique_name) {
    Core__AttachedVolume *entry = msg_new(w->arena, &core__attached_volume__descriptor);
    entry->name = unique_name;
    entry->devicepath = "";
    w->status->volumesattached[w->status->n_volumesattached++] = entry;
}

// ---- volumes that pods need ---------------------------------------------------------------------
static attach_action_t warn(attach_work_t *w, const attach_item_t *item, const char *operation,
                            const char *why) {
    return (attach_action_t){.is_warning = true,
                             .reason = "FailedAttachVolume",
                             .text =
                                 arena_printf(w->arena, "%s for volume \"%s\" %s", operation,
                                              object_meta_read(&item->volume->base)->name, why)};
}

static bool may_be_shared(const Core__PersistentVolume *volume) {
    return REPEATED_HAS(volume->spec, accessmodes, "ReadWriteMany") ||
           REPEATED_HAS(volume->spec, accessmodes, "ReadOnlyMany");
}

static attach_action_t plan_waiting(attach_work_t *w, const attach_item_t *item) {
    const Storage__VolumeAttachment *a = item->attachment;
    const Core__CSIPersistentVolumeSource *csi = volume_csi(item->volume);
    const Storage__VolumeError *error = !a->status      ? NULL
                                        : is_leaving(a) ? a->status->detacherror
                                                        : a->status->attacherror;
    if (error)
        return warn(w, item, "AttachVolume.Attach failed",
                    arena_printf(w->arena, ": %.2000s", or_empty(error->message)));
    const Meta__ObjectMeta *meta = object_meta_read(&a->base);
    int64_t left_ms =
        time_wall_ms(is_leaving(a) ? meta->deletiontimestamp : meta->creationtimestamp) +
        ATTACH_TIMEOUT_MS - w->view->now_wall_ms;
    if (left_ms > 0) {
        wait_at_most(w, left_ms);
        return (attach_action_t){0};
    }
    return warn(w, item, "AttachVolume.Attach failed",
                arena_printf(w->arena,
                             ": timed out waiting for external-attacher of %s CSI driver to %s "
                             "volume %s",
                             csi->driver, is_leaving(a) ? "detach" : "attach", csi->volumehandle));
}

static attach_action_t plan_needed(attach_work_t *w, const attach_item_t *item) {
    const Core__CSIPersistentVolumeSource *csi = volume_csi(item->volume);
    if (!w->view->node) return (attach_action_t){0};
    if (!item->attachment && item->is_elsewhere && !may_be_shared(item->volume))
        return warn(w, item, "Multi-Attach error",
                    "Volume is already exclusively attached to one node and can't be attached to "
                    "another");
    if (!item->attachment) return (attach_action_t){ATTACH_CREATE};
    if (!is_attached(item->attachment)) return plan_waiting(w, item);
    list(w, csi_unique_name(w->arena, csi->driver, csi->volumehandle));
    if (map_get(&w->listed, item->name)) return (attach_action_t){0};
    return (attach_action_t){
        .reason = "SuccessfulAttachVolume",
        .text = arena_printf(w->arena, "AttachVolume.Attach succeeded for volume \"%s\" ",
                             object_meta_read(&item->volume->base)->name)};
}

// ---- attachments that no pod needs --------------------------------------------------------------
static bool may_force(attach_work_t *w, const attach_item_t *item) {
    const Core__Node *node = w->view->node;
    if (node_is_out_of_service(node)) return true;
    if (node && node_is_ready(node->status)) return false;
    if (item->unneeded_ms < ATTACH_FORCE_MS) wait_at_most(w, ATTACH_FORCE_MS - item->unneeded_ms);
    return item->unneeded_ms >= ATTACH_FORCE_MS;
}

static attach_action_t plan_unneeded(attach_work_t *w, const attach_item_t *item) {
    const char *in_use = map_get(&w->in_use, item->name);
    // The machine of a deleted Node may still run, with the volume mounted.
    if (!w->view->node && !may_force(w, item)) return (attach_action_t){0};
    if (in_use && !may_force(w, item)) {
        if (is_attached(item->attachment)) list(w, in_use);
        return (attach_action_t){0};
    }
    if (map_get(&w->listed, item->name) || is_leaving(item->attachment))
        return (attach_action_t){0};
    return (attach_action_t){ATTACH_DELETE, .is_forced = in_use != NULL};
}

// ---- all ----------------------------------------------------------------------------------------
static int by_name(const void *a, const void *b) {
    return strcmp(or_empty((*(Core__AttachedVolume *const *)a)->name),
                  or_empty((*(Core__AttachedVolume *const *)b)->name));
}

static bool has_same_list(const Core__NodeStatus *a, const Core__NodeStatus *b) {
    bool is_same = a->n_volumesattached == b->n_volumesattached;
    for (size_t i = 0; is_same && i < a->n_volumesattached; i++)
        is_same = by_name(&a->volumesattached[i], &b->volumesattached[i]) == 0;
    return is_same;
}

attach_plan_t attachments_plan(arena_t *arena, const attach_view_t *view) {
    const Core__NodeStatus *old = view->node ? view->node->status : NULL;
    if (!old) old = msg_new(arena, &core__node_status__descriptor);
    attach_work_t w = {arena, view, .status = arena_dup(arena, old, sizeof *old), INT64_MAX};
    w.status->volumesattached =
        ARENA_ARRAY(arena, Core__AttachedVolume *, view->items_len + old->n_volumesattached + 1);
    w.status->n_volumesattached = 0;
    for (size_t i = 0; i < old->n_volumesinuse; i++)
        index_name(&w, &w.in_use, old->volumesinuse[i]);
    for (size_t i = 0; i < old->n_volumesattached; i++) {
        if (!index_name(&w, &w.listed, or_empty(old->volumesattached[i]->name)))
            w.status->volumesattached[w.status->n_volumesattached++] = old->volumesattached[i];
    }
    attach_plan_t plan = {ARENA_ARRAY(arena, attach_action_t, view->items_len + 1)};
    for (size_t i = 0; i < view->items_len; i++)
        plan.actions[i] =
            (view->items[i].volume ? plan_needed : plan_unneeded)(&w, &view->items[i]);
    qsort(w.status->volumesattached, w.status->n_volumesattached, sizeof(void *), by_name);
    plan.status = has_same_list(old, w.status) ? NULL : w.status;
    plan.wait_ms = w.wait_ms;
    map_done(&w.in_use);
    map_done(&w.listed);
    return plan;
}

Storage__VolumeAttachment *attachment_new(arena_t *arena, const attach_item_t *item,
                                          const char *node) {
    Storage__VolumeAttachment *a = msg_new(arena, &storage__volume_attachment__descriptor);
    object_meta(arena, &a->base)->name = item->name;
    a->spec = msg_new(arena, &storage__volume_attachment_spec__descriptor);
    a->spec->attacher = volume_csi(item->volume)->driver;
    a->spec->nodename = node;
    a->spec->source = msg_new(arena, &storage__volume_attachment_source__descriptor);
    a->spec->source->persistentvolumename = object_meta_read(&item->volume->base)->name;
    return a;
}
