#include "actors/kubelet/drivers/csi_node.h"
#include "runtime/api/check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/fill.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/json_writer.h"

enum { DRIVER_NAME_MAX = 63, NODE_ID_MAX = 256 };

// ---- checks -------------------------------------------------------------------------------------
const char *csi_offer_refusal(arena_t *arena, const char *name, const char *const *versions,
                              size_t versions_len) {
    if (strlen(name) > DRIVER_NAME_MAX || rule_dns_subdomain(arena, lower_text(arena, name)).len)
        return arena_printf(arena, "\"%.100s\" is no valid name of a CSI driver", name);
    for (size_t i = 0; i < versions_len; i++)
        if (has_prefix(versions[i], "1.") || has_prefix(versions[i], "v1.")) return NULL;
    return "the driver does not support version 1 of CSI";
}

static size_t count_segments(const Csi__NodeGetInfoResponse *info) {
    return info->accessible_topology ? info->accessible_topology->n_segments : 0;
}

const char *csi_info_refusal(arena_t *arena, const Csi__NodeGetInfoResponse *info,
                             const Core__Node *node) {
    if (!*info->node_id || strlen(info->node_id) > NODE_ID_MAX)
        return "the driver's id of the node must have 1 to 256 characters";
    for (size_t i = 0; i < count_segments(info); i++) {
        const Csi__Entry *segment = info->accessible_topology->segments[i];
        const char *label = object_label(&node->base, segment->key);
        if (label && !streq(label, segment->value))
            return arena_printf(
                arena,
                "detected topology value collision: the driver reports %.317s=%.63s, "
                "and the node has the value \"%s\"; remove that label",
                segment->key, segment->value, label);
    }
    return NULL;
}

// ---- the CSINode object -------------------------------------------------------------------------
static Storage__CSINodeDriver *entry_of(arena_t *arena, const csi_node_driver_t *driver) {
    const Csi__NodeGetInfoResponse *info = driver->info;
    Storage__CSINodeDriver *entry = msg_new(arena, &storage__csinode_driver__descriptor);
    entry->name = driver->name;
    entry->nodeid = info->node_id;
    entry->topologykeys = ARENA_ARRAY(arena, const char *, count_segments(info) + 1);
    for (size_t i = 0; i < count_segments(info); i++)
        entry->topologykeys[entry->n_topologykeys++] = info->accessible_topology->segments[i]->key;
    str_list_sort(entry->topologykeys, entry->n_topologykeys);
    if (info->max_volumes_per_node <= 0) return entry;
    entry->allocatable = msg_new(arena, &storage__volume_node_resources__descriptor);
    SET_NUM(entry->allocatable, count,
            info->max_volumes_per_node > INT32_MAX ? INT32_MAX
                                                   : (int32_t)info->max_volumes_per_node);
    return entry;
}

static bool can_become(const Storage__CSINodeDriver *old, const Storage__CSINodeDriver *entry) {
    Storage__CSINodeDriver changed = *old;
    changed.allocatable = entry->allocatable;
    return msg_equal(&changed.base, &entry->base);
}

static int by_name(const void *a, const void *b) {
    return strcmp(or_empty((*(Storage__CSINodeDriver *const *)a)->name),
                  or_empty((*(Storage__CSINodeDriver *const *)b)->name));
}

// Of an entry only the limit may change. One with other changes is left out, and added next time.
static Storage__CSINodeSpec *spec_of(arena_t *arena, const csi_node_view_t *v, bool for_write) {
    const Storage__CSINodeSpec *old = v->stored ? v->stored->spec : NULL;
    size_t old_len = old ? old->n_drivers : 0;
    Storage__CSINodeSpec *spec = msg_new(arena, &storage__csinode_spec__descriptor);
    spec->drivers = ARENA_ARRAY(arena, Storage__CSINodeDriver *, v->drivers_len + old_len + 1);
    for (size_t i = 0; i < v->drivers_len; i++) {
        Storage__CSINodeDriver *entry = entry_of(arena, &v->drivers[i]);
        const Storage__CSINodeDriver *was = old ? REPEATED_NAMED(old, drivers, entry->name) : NULL;
        if (!for_write || !was || can_become(was, entry)) spec->drivers[spec->n_drivers++] = entry;
    }
    for (size_t i = 0; v->keeps_others && i < old_len; i++) {
        bool is_other = true;
        for (size_t k = 0; k < v->drivers_len; k++)
            is_other &= !streq(v->drivers[k].name, or_empty(old->drivers[i]->name));
        if (is_other) spec->drivers[spec->n_drivers++] = old->drivers[i];
    }
    qsort(spec->drivers, spec->n_drivers, sizeof(void *), by_name);
    return spec;
}

static Storage__CSINode *new_object(arena_t *arena, const Meta__ObjectMeta *node) {
    Storage__CSINode *object = msg_new(arena, &storage__csinode__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &object->base);
    Meta__OwnerReference *owner = msg_new(arena, &meta__owner_reference__descriptor);
    owner->apiversion = "v1";
    owner->kind = "Node";
    owner->name = meta->name = node->name;
    owner->uid = node->uid;
    REPEATED_ADD(arena, meta, ownerreferences, owner);
    return object;
}

static bool is_owned_by(const Storage__CSINode *object, const Meta__ObjectMeta *node) {
    const Meta__ObjectMeta *meta = object_meta_read(&object->base);
    for (size_t i = 0; i < meta->n_ownerreferences; i++)
        if (streq(or_empty(meta->ownerreferences[i]->uid), or_empty(node->uid))) return true;
    return false;
}

// ---- the Node object ----------------------------------------------------------------------------
// Returns NULL if the node has all. Labels stay when their driver goes, as in Kubernetes.
static const char *node_patch(arena_t *arena, const csi_node_view_t *v) {
    const Storage__CSINodeSpec *spec = spec_of(arena, v, false);
    text_t ids = {.arena = arena}, labels = {.arena = arena};
    for (size_t i = 0; i < spec->n_drivers; i++)
        json_addf(&ids, "%s'%s':'%s'%s", i ? "," : "{", spec->drivers[i]->name,
                  spec->drivers[i]->nodeid, i + 1 == spec->n_drivers ? "}" : "");
    for (size_t i = 0; i < v->drivers_len; i++)
        for (size_t k = 0; k < count_segments(v->drivers[i].info); k++) {
            const Csi__Entry *segment = v->drivers[i].info->accessible_topology->segments[k];
            if (!object_label(&v->node->base, segment->key))
                json_addf(&labels, "%s'%s':'%s'", labels.len ? "," : "", segment->key,
                          segment->value);
        }
    const char *old = or_empty(object_annotation(&v->node->base, CSI_NODE_IDS));
    if (!labels.len && streq(old, text_str(&ids))) return NULL;
    return json_printf(arena, "{'metadata':{'annotations':{'" CSI_NODE_IDS "':%s},'labels':{%s}}}",
                       ids.len ? json_printf(arena, "'%s'", ids.at) : "null", text_str(&labels));
}

csi_node_plan_t csi_node_plan(arena_t *arena, const csi_node_view_t *v) {
    const Meta__ObjectMeta *node = object_meta_read(&v->node->base);
    if (v->stored && !is_owned_by(v->stored, node)) return (csi_node_plan_t){CSI_NODE_DELETE};
    const char *patch = node_patch(arena, v);
    if (patch) return (csi_node_plan_t){CSI_NODE_PATCH_NODE, patch};
    Storage__CSINode *object =
        v->stored ? msg_dup(arena, &v->stored->base) : new_object(arena, node);
    object->spec = spec_of(arena, v, true);
    if (!v->stored) return (csi_node_plan_t){CSI_NODE_CREATE, .object = object};
    if (msg_equal(&object->base, &v->stored->base)) return (csi_node_plan_t){CSI_NODE_IS_CURRENT};
    return (csi_node_plan_t){CSI_NODE_UPDATE, .object = object};
}
