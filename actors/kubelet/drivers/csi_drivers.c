#include "actors/kubelet/drivers/csi_drivers.h"
#include "actors/kubelet/drivers/csi_node.h"
#include "actors/kubelet/drivers/mount_volume.h"
#include "actors/kubelet/plugins/plugin_registry.h"
#include "runtime/base/log.h"

enum {
    RESTART_GRACE_MS =
        60 * 1000, // so long the CSINode keeps drivers that have not registered again
    WRITE_AGAIN_MS = 1000,
};
enum { TAG_GET, TAG_PATCH, TAG_WRITE, TIMER_WRITE, TIMER_GRACE, TIMER_INFO };

typedef struct {
    uint64_t number;
    plugin_t *plugin;
    uint32_t capabilities;
    blob_t *info; // NodeGetInfoResponse; NULL: none yet, or the driver is refused
    int64_t asked_ms;
    bool is_asking, is_accepted;
} csi_plugin_t;

typedef struct {
    VEC(csi_plugin_t *) plugins; // the newest is last
    uint64_t last_number;
    informer_t *objects; // CSIDriver; NULL until the first use
    bool were_listed;
    bool is_dirty, is_writing; // the Node and the CSINode
    bool has_new_periods;
    bool grace_has_begun, grace_is_over;
} csi_drivers_t;

static csi_drivers_t *state_of(actor_t *me) { return module_state(me, MODULE_CSI); }
static uint64_t tag_of(uint64_t id) { return module_tag(MODULE_CSI, id); }

static const Core__Node *own_node(actor_t *me) {
    const kubelet_t *self = actor_state(me);
    const record_t *r = informer_get(self->node, NULL, actor_name(me));
    return r ? RECORD_AS(Core__Node, r) : NULL;
}

// ---- questions ----------------------------------------------------------------------------------
static void on_object(void *arg, const record_t *was, const record_t *is) {
    state_of(arg)->has_new_periods = true;
    mounts_driver_changed(arg, (is ? is : was)->name);
}

// While a driver is updated, two plugins may have its name. The newer one counts.
static csi_plugin_t *newest(actor_t *me, const char *name, bool must_be_accepted) {
    const csi_drivers_t *k = state_of(me);
    for (size_t i = k->plugins.len; i-- > 0;) {
        csi_plugin_t *p = k->plugins.at[i];
        if (p->info && (p->is_accepted || !must_be_accepted) && streq(p->plugin->name, name))
            return p;
    }
    return NULL;
}

csi_driver_t csi_driver(actor_t *me, const char *name) {
    kubelet_t *self = actor_state(me);
    csi_drivers_t *k = state_of(me);
    if (!k->objects) {
        k->objects = informers_add(&self->informers,
                                   &(informer_spec_t){.kind = &csidriver_kind,
                                                      .tag = kubelet_informer_tag(MODULE_CSI)});
        informer_subscribe(k->objects, on_object, me);
        informer_start(k->objects, me);
    }
    const csi_plugin_t *p = newest(me, name, true);
    const record_t *object = informer_get(k->objects, "", name);
    return (csi_driver_t){p ? p->plugin->client : NULL, p ? p->capabilities : 0,
                          informer_is_synced(k->objects),
                          object ? RECORD_AS(Storage__CSIDriver, object)->spec : NULL};
}

// ---- registration -------------------------------------------------------------------------------
static csi_plugin_t *numbered(actor_t *me, uint64_t number) {
    const csi_drivers_t *k = state_of(me);
    for (size_t i = 0; i < k->plugins.len; i++)
        if (k->plugins.at[i]->number == number) return k->plugins.at[i];
    return NULL;
}

static void refuse(actor_t *me, csi_plugin_t *p, const char *reason) {
    kubelet_t *self = actor_state(me);
    const Core__Node *node = own_node(me);
    if (node)
        recorder_event(&self->recorder, me, kubelet_node_kind(), &node->base, NULL, EVENT_WARNING,
                       "DriverRefused", "CSI driver %.63s is not registered: %s", p->plugin->name,
                       reason);
    blob_unref(&p->info);
    plugin_refuse(p->plugin, reason);
}

static void call(csi_plugin_t *p, const char *path, const ProtobufCMessageDescriptor *reply_type,
                 plugin_reply_fn *on_done) {
    Csi__Empty request = {.base.descriptor = &csi__empty__descriptor};
    plugin_client_call(p->plugin->client,
                       &(plugin_call_t){path, &request.base, reply_type, CSI_CALL_TIMEOUT_MS,
                                        on_done, .tag = p->number});
}

static void on_info(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    csi_drivers_t *k = state_of(me);
    csi_plugin_t *p = numbered(me, tag);
    if (!p) return;
    p->is_asking = false;
    k->has_new_periods = true;
    if (reply->err && !p->is_accepted) refuse(me, p, reply->message);
    if (reply->err) return;
    blob_t *info = msg_blob(reply->body);
    k->is_dirty |= !p->info || !bytes_eq(blob_bytes(info), blob_bytes(p->info));
    blob_unref(&p->info);
    p->info = info;
}

static void ask_info(actor_t *me, csi_plugin_t *p) {
    if (p->is_asking) return;
    p->is_asking = true;
    p->asked_ms = actor_now_ms(me);
    call(p, CSI_NODE_SERVICE "NodeGetInfo", &csi__node_get_info_response__descriptor, on_info);
}

static void on_capabilities(actor_t *me, uint64_t tag, const plugin_reply_t *reply) {
    csi_plugin_t *p = numbered(me, tag);
    const Csi__NodeGetCapabilitiesResponse *all = reply->body;
    if (p && reply->err) refuse(me, p, reply->message);
    if (!p || reply->err) return;
    for (size_t i = 0; i < all->n_capabilities; i++) {
        const Csi__Rpc *rpc = all->capabilities[i]->rpc;
        if (rpc && rpc->type > 0 && rpc->type < 32) p->capabilities |= 1U << rpc->type;
    }
    ask_info(me, p);
}

static void on_offer(actor_t *me, plugin_t *plugin) {
    csi_drivers_t *k = state_of(me);
    csi_plugin_t *p = plugin->state = NEW(csi_plugin_t);
    *p = (csi_plugin_t){++k->last_number, plugin};
    vec_push(&k->plugins, p);
    const char *refusal =
        csi_offer_refusal(actor_arena(me), plugin->name, plugin->versions, plugin->versions_len);
    if (refusal)
        refuse(me, p, refusal);
    else
        call(p, CSI_NODE_SERVICE "NodeGetCapabilities",
             &csi__node_get_capabilities_response__descriptor, on_capabilities);
}

static void plugin_destroy(csi_plugin_t *p) {
    blob_unref(&p->info);
    free(p);
}

static void on_gone(actor_t *me, plugin_t *plugin) {
    csi_drivers_t *k = state_of(me);
    csi_plugin_t *p = plugin->state;
    for (size_t i = k->plugins.len; i-- > 0;)
        if (k->plugins.at[i] == p) vec_remove(&k->plugins, i);
    k->is_dirty |= p->info != NULL;
    k->grace_is_over |= p->is_accepted;
    plugin_destroy(p);
}

const plugin_type_t csi_plugin_type = {"CSIPlugin", on_offer, on_gone};

void csi_driver_refresh(actor_t *me, const char *name) {
    csi_plugin_t *p = newest(me, name, true);
    if (p) ask_info(me, p);
}

// Follows nodeAllocatableUpdatePeriodSeconds.
static void refresh_due(actor_t *me) {
    csi_drivers_t *k = state_of(me);
    int64_t now_ms = actor_now_ms(me), next_ms = INT64_MAX;
    for (size_t i = 0; i < k->plugins.len; i++) {
        csi_plugin_t *p = k->plugins.at[i];
        const Storage__CSIDriverSpec *spec =
            p->is_accepted ? csi_driver(me, p->plugin->name).spec : NULL;
        int64_t period_s = spec ? spec->nodeallocatableupdateperiodseconds : 0;
        if (period_s <= 0 || period_s > INT32_MAX) continue;
        int64_t due_ms = p->asked_ms + period_s * 1000;
        if (due_ms <= now_ms)
            ask_info(me, p);
        else if (due_ms < next_ms)
            next_ms = due_ms;
    }
    if (next_ms != INT64_MAX) actor_timer(me, tag_of(TIMER_INFO), next_ms - now_ms);
}

// ---- the Node and the CSINode -------------------------------------------------------------------
static csi_node_view_t view_of(actor_t *me, const Core__Node *node,
                               const Storage__CSINode *stored) {
    const csi_drivers_t *k = state_of(me);
    arena_t *arena = actor_arena(me);
    csi_node_driver_t *drivers = ARENA_ARRAY(arena, csi_node_driver_t, k->plugins.len + 1);
    csi_node_view_t view = {node, stored, drivers, .keeps_others = !k->grace_is_over};
    for (size_t i = k->plugins.len; i-- > 0;) {
        csi_plugin_t *p = k->plugins.at[i];
        if (newest(me, p->plugin->name, false) != p) continue;
        const Csi__NodeGetInfoResponse *info =
            msg_unpack_own(arena, &csi__node_get_info_response__descriptor, blob_bytes(p->info));
        const char *refusal = p->is_accepted ? NULL : csi_info_refusal(arena, info, node);
        if (refusal)
            refuse(me, p, refusal);
        else
            drivers[view.drivers_len++] = (csi_node_driver_t){p->plugin->name, info};
    }
    return view;
}

static void accept_all(actor_t *me) {
    csi_drivers_t *k = state_of(me);
    for (size_t i = 0; i < k->plugins.len; i++) {
        csi_plugin_t *p = k->plugins.at[i];
        if (!p->info || p->is_accepted) continue;
        p->is_accepted = k->has_new_periods = true;
        plugin_accept(p->plugin);
        mounts_driver_changed(me, p->plugin->name);
    }
}

static void write_next(actor_t *me, const Storage__CSINode *stored) {
    csi_drivers_t *k = state_of(me);
    const Core__Node *node = own_node(me);
    k->is_writing = false;
    k->is_dirty = !node;
    if (!node) return;
    const csi_node_view_t view = view_of(me, node, stored);
    const csi_node_plan_t plan = csi_node_plan(actor_arena(me), &view);
    k->is_writing = plan.step != CSI_NODE_IS_CURRENT;
    switch (plan.step) {
    case CSI_NODE_IS_CURRENT: accept_all(me); break;
    case CSI_NODE_PATCH_NODE:
        api_patch(me, kubelet_node_kind(), NULL, actor_name(me), NULL, API__PATCH__TYPE__MERGE,
                  plan.patch, 0, tag_of(TAG_PATCH));
        break;
    case CSI_NODE_CREATE:
        api_create(me, &csinode_kind, &plan.object->base, tag_of(TAG_WRITE));
        break;
    case CSI_NODE_UPDATE:
        api_update(me, &csinode_kind, NULL, &plan.object->base, tag_of(TAG_WRITE));
        break;
    case CSI_NODE_DELETE:
        api_delete(me, &csinode_kind, NULL, actor_name(me), NULL, tag_of(TAG_WRITE));
        break;
    }
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    kubelet_t *self = actor_state(me);
    csi_drivers_t *k = state_of(me);
    void *object = NULL;
    bool is_node = tag_id(msg->tag) == TAG_PATCH;
    if (api_reply_object(actor_arena(me), body, is_node ? kubelet_node_kind() : &csinode_kind,
                         &object))
        object = NULL;
    if (tag_id(msg->tag) == TAG_GET) {
        write_next(me, object);
        return;
    }
    if (is_node && object) informer_learn(self->node, object);
    k->is_writing = false;
    k->is_dirty = true;
}

static void on_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    csi_drivers_t *k = state_of(me);
    if (tag_id(msg->tag) == TAG_GET && failure->err == ERR_NOT_FOUND) {
        write_next(me, NULL);
        return;
    }
    const char *why = api_failure(actor_arena(me), failure->body).why;
    log_debug(actor_address(me), "publish the CSI drivers: %s", why);
    bool is_refused = failure->err == ERR_INVALID || failure->err == ERR_FORBIDDEN;
    for (size_t i = 0; is_refused && i < k->plugins.len; i++)
        if (k->plugins.at[i]->info && !k->plugins.at[i]->is_accepted)
            refuse(me, k->plugins.at[i], why);
    if (is_refused && !k->plugins.len)
        k->is_writing = k->is_dirty = false;
    else
        actor_timer(me, tag_of(TIMER_WRITE), WRITE_AGAIN_MS);
}

void csi_on_node_changed(actor_t *me, const record_t *was, const record_t *is) {
    csi_drivers_t *k = state_of(me);
    if (!is) return;
    const char *ids = object_annotation(is->object, CSI_NODE_IDS);
    if (ids && !k->grace_has_begun) actor_timer(me, tag_of(TIMER_GRACE), RESTART_GRACE_MS);
    k->grace_has_begun |= ids != NULL;
    if (((const kubelet_t *)actor_state(me))->args.simulated && !k->plugins.len) return;
    k->is_dirty |= !was || !streq(was->uid, is->uid);
    if (!was || !k->plugins.len) return;
    k->is_dirty |= !streq(or_empty(ids), or_empty(object_annotation(was->object, CSI_NODE_IDS))) ||
                   object_meta_read(was->object)->n_labels > object_meta_read(is->object)->n_labels;
}

// ---- the module ---------------------------------------------------------------------------------
static void on_timer(actor_t *me, uint64_t id) {
    csi_drivers_t *k = state_of(me);
    if (id == TIMER_WRITE) k->is_writing = false;
    k->grace_is_over |= id == TIMER_GRACE;
    k->has_new_periods |= id == TIMER_INFO;
    k->is_dirty |= id != TIMER_INFO;
}

static void settle(actor_t *me) {
    csi_drivers_t *k = state_of(me);
    if (k->objects && !k->were_listed && informer_is_synced(k->objects)) {
        k->were_listed = true;
        mounts_driver_changed(me, NULL);
    }
    if (k->has_new_periods) refresh_due(me);
    k->has_new_periods = false;
    if (!k->is_dirty || k->is_writing || !own_node(me)) return;
    k->is_writing = true;
    api_get(me, &csinode_kind, NULL, actor_name(me), tag_of(TAG_GET));
}

static void stop(actor_t *me) {
    csi_drivers_t *k = state_of(me);
    for (size_t i = 0; i < k->plugins.len; i++) plugin_destroy(k->plugins.at[i]);
    vec_done(&k->plugins);
}

const module_t kubelet_csi_module = {.state_size = sizeof(csi_drivers_t),
                                     .stop = stop,
                                     .settle = settle,
                                     .on_timer = on_timer,
                                     .replies = {{&api__reply__descriptor, on_reply}},
                                     .on_failure = on_failure};
