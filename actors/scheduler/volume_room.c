#include "actors/scheduler/volume_room.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/message/repeated.h"
#include "runtime/api/selector.h"

// A claim of a pod, as far as drivers are concerned.
typedef struct {
    const char *driver; // NULL: it has none
    const char *id;     // the volume's handle, or the uid of a claim without a volume
    const Core__PersistentVolumeClaim *unbound;
} volume_room_use_t;

static volume_room_use_t use_of_volume(const Core__PersistentVolume *volume) {
    const Core__CSIPersistentVolumeSource *csi = volume ? volume_csi(volume) : NULL;
    return csi ? (volume_room_use_t){csi->driver, csi->volumehandle} : (volume_room_use_t){0};
}

static volume_room_use_t use_of(arena_t *arena, const volume_source_t *s, const Core__Pod *pod,
                                size_t at) {
    const char *name = pod_claim_name(arena, pod, pod->spec->volumes[at]);
    const Core__PersistentVolumeClaim *claim =
        name ? s->claim(s->arg, or_empty(pod->metadata->namespace_), name) : NULL;
    if (!claim || !claim->spec) return (volume_room_use_t){0};
    if (!is_empty(claim->spec->volumename))
        return use_of_volume(s->volume(s->arg, claim->spec->volumename));
    const Storage__StorageClass *class =
        is_empty(claim_class(claim)) ? NULL : s->class(s->arg, claim_class(claim));
    if (!class || class_is_local(class) ||
        has_prefix(or_empty(class->provisioner), "kubernetes.io/"))
        return (volume_room_use_t){0};
    return (volume_room_use_t){class->provisioner, or_empty(claim->metadata->uid), claim};
}

// ---- the objects of drivers ---------------------------------------------------------------------
static size_t index_by_node(const ProtobufCMessage *object, const char *ret_keys[]) {
    const Storage__VolumeAttachmentSpec *spec = ((const Storage__VolumeAttachment *)object)->spec;
    ret_keys[0] = spec ? or_empty(spec->nodename) : "";
    return 1;
}

static size_t index_by_class(const ProtobufCMessage *object, const char *ret_keys[]) {
    ret_keys[0] = or_empty(((const Storage__CSIStorageCapacity *)object)->storageclassname);
    return 1;
}

static informer_t *follow(volume_room_t *room, const kind_t *kind, uint64_t number,
                          index_fn index) {
    informer_t *informer = informers_add(
        room->set,
        &(informer_spec_t){.kind = kind, .tag = room->first_tag + number, {index}, .shared = true});
    informer_subscribe(informer, room->changed, room->arg);
    informer_start(informer, room->me);
    return informer;
}

bool volume_room_concerns(volume_room_t *room, const volume_source_t *source,
                          const Core__Pod *pod) {
    bool concerns = false;
    for (size_t i = 0; !concerns && i < pod->spec->n_volumes; i++)
        concerns = use_of(actor_arena(room->me), source, pod, i).driver;
    if (!concerns || room->drivers) return concerns;
    room->csi_nodes = follow(room, &csinode_kind, 0, NULL);
    room->drivers = follow(room, &csidriver_kind, 1, NULL);
    room->capacities = follow(room, &csistoragecapacity_kind, 2, index_by_class);
    room->attachments = follow(room, &volumeattachment_kind, 3, index_by_node);
    return true;
}

bool volume_room_is_known(const volume_room_t *room) {
    return room->drivers && informer_is_synced(room->csi_nodes) &&
           informer_is_synced(room->drivers) && informer_is_synced(room->capacities) &&
           informer_is_synced(room->attachments);
}

// ---- capacity -----------------------------------------------------------------------------------
static bool is_enough(arena_t *arena, const Storage__CSIStorageCapacity *c, quantity_t size,
                      const Core__Node *node) {
    const Resource__Quantity *most = c->maximumvolumesize ? c->maximumvolumesize : c->capacity;
    const selector_t *nodes;
    quantity_t q;
    return most && c->nodetopology && !quantity_parse(or_empty(most->string), &q) &&
           quantity_cmp(q, size) >= 0 &&
           !selector_from_message(arena, c->nodetopology, &nodes, NULL) &&
           selector_matches(nodes, &node->base);
}

static bool lacks_capacity(const volume_room_t *room, const volume_source_t *source,
                           const volume_room_use_t *use, const Core__Node *node) {
    arena_t arena CLEANUP(arena_done) = {0};
    const record_t *driver = use->unbound ? informer_get(room->drivers, "", use->driver) : NULL;
    const Storage__CSIDriverSpec *spec =
        driver ? RECORD_AS(Storage__CSIDriver, driver)->spec : NULL;
    if (!spec || !spec->storagecapacity) return false;
    const char *class = claim_class(use->unbound);
    records_t all = informer_by(room->capacities, 0, class);
    for (size_t i = 0; i < all.len; i++)
        if (is_enough(&arena, RECORD_AS(Storage__CSIStorageCapacity, all.at[i]),
                      claim_size(use->unbound), node))
            return false;
    size_t len;
    const Core__PersistentVolume *const *made = source->volumes(source->arg, class, &len);
    return !volume_for(&arena, use->unbound, made, len, node, false);
}

// ---- the number of volumes ----------------------------------------------------------------------
static void count(map_t *ids, const char *driver, volume_room_use_t use) {
    if (use.driver && streq(use.driver, driver)) map_put(ids, or_empty(use.id), ids);
}

static void count_pod(map_t *ids, const char *driver, const volume_source_t *source,
                      const Core__Pod *pod) {
    arena_t arena CLEANUP(arena_done) = {0};
    for (size_t i = 0; i < pod->spec->n_volumes; i++)
        count(ids, driver, use_of(&arena, source, pod, i));
}

// Volumes that are still attached count, also when their pods are gone.
static bool exceeds_limit(const volume_room_t *room, const volume_source_t *source,
                          const char *driver, const Core__Pod *pod, const char *node,
                          records_t others) {
    const record_t *r = informer_get(room->csi_nodes, "", node);
    const Storage__CSINodeSpec *spec = r ? RECORD_AS(Storage__CSINode, r)->spec : NULL;
    const Storage__CSINodeDriver *entry = spec ? REPEATED_NAMED(spec, drivers, driver) : NULL;
    if (!entry || !entry->allocatable || !entry->allocatable->has_count) return false;
    map_t ids CLEANUP(map_done) = {.borrows_keys = true};
    for (size_t i = 0; i < others.len; i++)
        if (!pod_has_ended(RECORD_AS(Core__Pod, others.at[i])))
            count_pod(&ids, driver, source, RECORD_AS(Core__Pod, others.at[i]));
    records_t attached = informer_by(room->attachments, 0, node);
    for (size_t i = 0; i < attached.len; i++) {
        const Storage__VolumeAttachmentSpec *a =
            RECORD_AS(Storage__VolumeAttachment, attached.at[i])->spec;
        const char *volume = a && a->source ? a->source->persistentvolumename : NULL;
        if (volume) count(&ids, driver, use_of_volume(source->volume(source->arg, volume)));
    }
    size_t before = map_len(&ids);
    count_pod(&ids, driver, source, pod);
    return map_len(&ids) > before && map_len(&ids) > (size_t)entry->allocatable->count;
}

const char *volume_room_refusal(const volume_room_t *room, const volume_source_t *source,
                                const Core__Pod *pod, const Core__Node *node, records_t others) {
    arena_t arena CLEANUP(arena_done) = {0};
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const volume_room_use_t use = use_of(&arena, source, pod, i);
        if (!use.driver) continue;
        if (exceeds_limit(room, source, use.driver, pod, node->metadata->name, others))
            return "node(s) exceed max volume count";
        if (lacks_capacity(room, source, &use, node))
            return "node(s) did not have enough free storage";
    }
    return NULL;
}
