// attachments - performs attachments_plan. A key is the name of a node.
#include "actors/controllers/rows.h"
#include "actors/controllers/storage/attachments_plan.h"
#include "runtime/base/hash.h"

static size_t index_by_attached_node(const ProtobufCMessage *object, const char *ret_keys[]);
static size_t index_by_attacher(const ProtobufCMessage *object, const char *ret_keys[]);

enum { ATTACHMENTS, DRIVERS, VOLUMES, CLAIMS, NODES, PODS };
static const follow_t follows[] = {
    [ATTACHMENTS] = {"storage.k8s.io",
                     "v1",
                     "VolumeAttachment",
                     {index_by_attached_node, index_by_attacher}},
    [DRIVERS] = {"storage.k8s.io", "v1", "CSIDriver"},
    [VOLUMES] = {"", "v1", "PersistentVolume"},
    [CLAIMS] = {"", "v1", "PersistentVolumeClaim"},
    [NODES] = {"", "v1", "Node"},
    [PODS] = {"", "v1", "Pod", {index_by_pod_node, index_by_namespace}},
    {0},
};

typedef struct {
    // A volume's unique name -> node, owned: new attachments, which the cache may still lack.
    map_t creating;
    map_t blocked; // nodes that wait until another one has given up a volume
} attachments_state_t;

typedef struct {
    int64_t unneeded_since_ms; // 0: it is needed
    uint32_t said;             // hash of the last event
} attachment_memory_t;

// Frees a map and its values.
static void forget(void *map) {
    size_t at = 0;
    for (void *value; map_next(map, &at, NULL, &value);) free(value);
    map_done(map);
}

// ---- indexes ------------------------------------------------------------------------------------
// Attachments with other names were made by hand, and are left alone.
static const Storage__VolumeAttachmentSpec *own_spec(const ProtobufCMessage *object) {
    enum { NAME_LEN = 68 };
    const char *name = or_empty(object_meta_read(object)->name);
    const Storage__VolumeAttachmentSpec *spec = ((const Storage__VolumeAttachment *)object)->spec;
    bool is_own = has_prefix(name, "csi-") && strlen(name) == NAME_LEN;
    return is_own && spec && spec->source && spec->source->persistentvolumename ? spec : NULL;
}

static size_t index_by_attached_node(const ProtobufCMessage *object, const char *ret_keys[]) {
    const Storage__VolumeAttachmentSpec *spec = own_spec(object);
    if (spec) ret_keys[0] = or_empty(spec->nodename);
    return spec != NULL;
}

static size_t index_by_attacher(const ProtobufCMessage *object, const char *ret_keys[]) {
    const Storage__VolumeAttachmentSpec *spec = own_spec(object);
    if (spec) ret_keys[0] = or_empty(spec->attacher);
    return spec != NULL;
}

// ---- volumes of pods ----------------------------------------------------------------------------
// Returns the volume behind a pod's claim if a CSI driver serves it.
static const Core__PersistentVolume *driver_volume(controller_t *c, const record_t *r, size_t at) {
    const Core__Pod *pod = RECORD_AS(Core__Pod, r);
    const char *name = pod_claim_name(controller_arena(c), pod, pod->spec->volumes[at]);
    const record_t *found =
        name ? informer_get(controller_cache(c, CLAIMS), r->namespace_, name) : NULL;
    if (!found) return NULL;
    const Core__PersistentVolumeClaim *claim = RECORD_AS(Core__PersistentVolumeClaim, found);
    if (!claim_is_bound(claim) ||
        pod_claim_conflict(controller_arena(c), pod, pod->spec->volumes[at], claim))
        return NULL;
    found = informer_get(controller_cache(c, VOLUMES), "", claim->spec->volumename);
    const Core__PersistentVolume *volume = found ? RECORD_AS(Core__PersistentVolume, found) : NULL;
    return volume && volume_csi(volume) && volume_is_for(volume, claim) ? volume : NULL;
}

static bool needs_attachment(controller_t *c, const Core__PersistentVolume *volume) {
    const record_t *r = informer_get(controller_cache(c, DRIVERS), "", volume_csi(volume)->driver);
    return csi_needs_attachment(r ? RECORD_AS(Storage__CSIDriver, r)->spec : NULL);
}

// Returns the node of a pod that has not ended, or NULL.
static const char *node_of(const record_t *r) {
    const Core__Pod *pod = r ? RECORD_AS(Core__Pod, r) : NULL;
    return pod && pod->spec && !is_empty(pod->spec->nodename) && !pod_has_ended(pod)
               ? pod->spec->nodename
               : NULL;
}

// ---- what touches a node ------------------------------------------------------------------------
static bool has_attachments(controller_t *c, const char *node) {
    return controller_by(c, ATTACHMENTS, index_by_attached_node, node).len > 0;
}

static void touch_blocked(controller_t *c) {
    attachments_state_t *state = controller_state(c);
    size_t at = 0;
    for (const char *node; map_next(&state->blocked, &at, &node, NULL);) controller_touch(c, node);
}

static void touch_node_of(controller_t *c, const record_t *pod) {
    const char *node = node_of(pod);
    for (size_t i = 0; node && i < RECORD_AS(Core__Pod, pod)->spec->n_volumes; i++) {
        const Core__VolumeSource *source =
            RECORD_AS(Core__Pod, pod)->spec->volumes[i]->volumesource;
        if (source && (source->persistentvolumeclaim || source->ephemeral))
            controller_touch(c, node);
    }
}

static void on_pod(void *arg, const record_t *was, const record_t *is) {
    if (was && is && streq(was->uid, is->uid) && !node_of(was) == !node_of(is)) return;
    touch_node_of(arg, was);
    touch_node_of(arg, is);
}

static void touch_users(controller_t *c, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *claim = volume_csi(volume) ? volume->spec->claimref : NULL;
    if (!claim) return;
    records_t pods = controller_by(c, PODS, index_by_namespace, or_empty(claim->namespace_));
    for (size_t i = 0; i < pods.len; i++)
        if (node_of(pods.at[i]) &&
            pod_uses_claim(controller_arena(c), RECORD_AS(Core__Pod, pods.at[i]),
                           or_empty(claim->name)))
            controller_touch(c, node_of(pods.at[i]));
}

static void on_volume(void *arg, const record_t *was, const record_t *is) {
    if (controller_leads(arg)) touch_users(arg, RECORD_AS(Core__PersistentVolume, is ? is : was));
}

static void on_claim(void *arg, const record_t *was, const record_t *is) {
    const Core__PersistentVolumeClaim *claim =
        RECORD_AS(Core__PersistentVolumeClaim, is ? is : was);
    if (!claim_is_bound(claim) || !controller_leads(arg)) return;
    const record_t *volume =
        informer_get(controller_cache(arg, VOLUMES), "", claim->spec->volumename);
    if (volume) touch_users(arg, RECORD_AS(Core__PersistentVolume, volume));
}

static void on_driver(void *arg, const record_t *was, const record_t *is) {
    if (!controller_leads(arg) || (was && is && streq(was->uid, is->uid))) return;
    records_t nodes = informer_all(controller_cache(arg, NODES));
    for (size_t i = 0; i < nodes.len; i++) controller_touch_record(arg, nodes.at[i]);
}

static void on_attachment(void *arg, const record_t *was, const record_t *is) {
    const Storage__VolumeAttachmentSpec *spec = own_spec((is ? is : was)->object);
    if (spec) controller_touch(arg, or_empty(spec->nodename));
    if (!is) touch_blocked(arg);
}

static void on_node(void *arg, const record_t *was, const record_t *is) {
    const record_t *r = is ? is : was;
    const Core__NodeStatus *status = RECORD_AS(Core__Node, r)->status;
    bool lists_some = status && (status->n_volumesattached || status->n_volumesinuse);
    const attachments_state_t *state = controller_state(arg);
    if (lists_some || has_attachments(arg, r->name) || map_get(&state->blocked, r->name))
        controller_touch_record(arg, r);
}

static void start(controller_t *c) {
    informer_subscribe(controller_cache(c, ATTACHMENTS), on_attachment, c);
    informer_subscribe(controller_cache(c, DRIVERS), on_driver, c);
    informer_subscribe(controller_cache(c, VOLUMES), on_volume, c);
    informer_subscribe(controller_cache(c, CLAIMS), on_claim, c);
    informer_subscribe(controller_cache(c, NODES), on_node, c);
    informer_subscribe(controller_cache(c, PODS), on_pod, c);
}

// ---- the view -----------------------------------------------------------------------------------
typedef VEC(attach_item_t) attach_items_t;

static attach_item_t *item_named(attach_items_t *items, const char *name) {
    for (size_t i = 0; i < items->len; i++)
        if (streq(items->at[i].name, name)) return &items->at[i];
    vec_push(items, ((attach_item_t){name}));
    return &items->at[items->len - 1];
}

static const char *unique_name(controller_t *c, const attach_item_t *item) {
    const Core__CSIPersistentVolumeSource *csi = volume_csi(item->volume);
    return csi_unique_name(controller_arena(c), csi->driver, csi->volumehandle);
}

// Several PersistentVolumes may have one handle, and an attachment may outlast its
// PersistentVolume. So this compares the names of attachments, which are made from the handle.
static bool is_attached_anywhere(controller_t *c, const attach_item_t *item) {
    const attachments_state_t *state = controller_state(c);
    const Core__CSIPersistentVolumeSource *csi = volume_csi(item->volume);
    arena_t names CLEANUP(arena_done) = {0};
    records_t all = controller_by(c, ATTACHMENTS, index_by_attacher, csi->driver);
    for (size_t i = 0; i < all.len; i++) {
        const char *node = or_empty(own_spec(all.at[i]->object)->nodename);
        if (streq(all.at[i]->name,
                  csi_attachment_name(&names, csi->driver, csi->volumehandle, node)))
            return true;
    }
    return map_get(&state->creating, unique_name(c, item)) != NULL;
}

static void add_needed(controller_t *c, const char *node, attach_items_t *items) {
    records_t pods = controller_by(c, PODS, index_by_pod_node, node);
    for (size_t i = 0; i < pods.len; i++)
        for (size_t k = 0;
             node_of(pods.at[i]) && k < RECORD_AS(Core__Pod, pods.at[i])->spec->n_volumes; k++) {
            const Core__PersistentVolume *volume = driver_volume(c, pods.at[i], k);
            if (!volume || !needs_attachment(c, volume)) continue;
            const Core__CSIPersistentVolumeSource *csi = volume_csi(volume);
            attach_item_t *item =
                item_named(items, csi_attachment_name(controller_arena(c), csi->driver,
                                                      csi->volumehandle, node));
            item->volume = volume;
            item->is_elsewhere = !informer_get(controller_cache(c, ATTACHMENTS), "", item->name) &&
                                 is_attached_anywhere(c, item);
        }
}

// Keeps the memory of the items that are still there, and fills in their times.
static void remember(controller_t *c, map_t *memory, attach_items_t *items) {
    int64_t now_ms = actor_now_ms(controller_actor(c));
    map_t next = {0};
    for (size_t i = 0; i < items->len; i++) {
        attachment_memory_t *m = map_remove(memory, items->at[i].name);
        if (!m) m = NEW(attachment_memory_t);
        map_put(&next, items->at[i].name, m);
        if (items->at[i].volume || !m->unneeded_since_ms)
            m->unneeded_since_ms = items->at[i].volume ? 0 : now_ms;
        items->at[i].unneeded_ms = m->unneeded_since_ms ? now_ms - m->unneeded_since_ms : 0;
    }
    forget(memory);
    *memory = next;
}

// ---- sync ---------------------------------------------------------------------------------------
// The writes of this node's last sync have ended.
static void end_creations(controller_t *c, const char *node) {
    attachments_state_t *state = controller_state(c);
    size_t at = 0;
    const char *volume;
    for (void *holder; map_next(&state->creating, &at, &volume, &holder);) {
        if (!streq(holder, node)) continue;
        free(map_remove(&state->creating, volume));
        touch_blocked(c);
    }
}

static void report(controller_t *c, const char *node, const attach_item_t *item,
                   const attach_action_t *action) {
    attachment_memory_t *memory = map_get(controller_memory(c, node), item->name);
    uint32_t hash = action->reason ? hash_fnv32a(action->text, strlen(action->text)) : 0;
    bool is_new = action->reason && memory->said != hash;
    memory->said = hash;
    records_t pods = controller_by(c, PODS, index_by_pod_node, node);
    for (size_t i = 0; is_new && i < pods.len; i++) {
        const Core__ObjectReference *claim = item->volume->spec->claimref;
        if (node_of(pods.at[i]) && streq(pods.at[i]->namespace_, or_empty(claim->namespace_)) &&
            pod_uses_claim(controller_arena(c), RECORD_AS(Core__Pod, pods.at[i]), claim->name))
            controller_event(c, controller_kind(c, PODS), pods.at[i]->object,
                             action->is_warning ? EVENT_WARNING : EVENT_NORMAL, action->reason,
                             "%s", action->text);
    }
}

static void perform(controller_t *c, const attach_view_t *view, const attach_item_t *item,
                    const attach_action_t *action) {
    attachments_state_t *state = controller_state(c);
    const kind_t *kind = controller_kind(c, ATTACHMENTS);
    report(c, view->node_name, item, action);
    if (action->step == ATTACH_CREATE) {
        free(map_put(&state->creating, unique_name(c, item), str_dup(view->node_name)));
        controller_create(c, kind,
                          &attachment_new(controller_arena(c), item, view->node_name)->base);
    } else if (action->step == ATTACH_DELETE) {
        controller_delete(c, kind, "", item->name,
                          &(api_delete_options_t){
                              .uid = object_meta_read(&item->attachment->base)->uid});
        if (action->is_forced)
            controller_event(c, controller_kind(c, NODES), &view->node->base, EVENT_WARNING,
                             "VolumeForceDetached",
                             "volume \"%s\" is detached, but was not unmounted",
                             item->attachment->spec->source->persistentvolumename);
    } else if (!item->attachment) {
        map_put(&state->blocked, view->node_name, c);
    }
}

static void sync(controller_t *c, const char *node) {
    attachments_state_t *state = controller_state(c);
    attach_items_t items = {0};
    map_remove(&state->blocked, node);
    end_creations(c, node);
    add_needed(c, node, &items);
    records_t there = controller_by(c, ATTACHMENTS, index_by_attached_node, node);
    for (size_t i = 0; i < there.len; i++)
        item_named(&items, there.at[i]->name)->attachment =
            RECORD_AS(Storage__VolumeAttachment, there.at[i]);
    remember(c, controller_memory(c, node), &items);
    const record_t *r = informer_get(controller_cache(c, NODES), "", node);
    const attach_view_t view = {node, r ? RECORD_AS(Core__Node, r) : NULL, items.at, items.len,
                                actor_wall_ms(controller_actor(c))};
    const attach_plan_t plan = attachments_plan(controller_arena(c), &view);
    for (size_t i = 0; i < items.len; i++) perform(c, &view, &items.at[i], &plan.actions[i]);
    if (r && plan.status) controller_write_status(c, NODES, r->object, &plan.status->base);
    if (plan.wait_ms != INT64_MAX) controller_touch_after(c, node, plan.wait_ms);
    if (!items.len) controller_forget(c, node);
    vec_done(&items);
}

static void stop(controller_t *c) {
    attachments_state_t *state = controller_state(c);
    forget(&state->creating);
    map_done(&state->blocked);
}

const controller_def_t attachments_controller = {
    .name = "attachdetach-controller",
    .follows = follows,
    .state_size = sizeof(attachments_state_t),
    .memory_size = sizeof(map_t), // the name of an attachment -> attachment_memory_t
    .forget = forget,
    .start = start,
    .sync = sync,
    .stop = stop,
};
