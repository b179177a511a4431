#include "actors/apiserver/cache/node_routing.h"
#include "actors/shared/network/tunnel_offer.h"
#include "runtime/api/kinds.h"

#define ZONE_LABEL "topology.kubernetes.io/zone"

blob_t *node_routing_pack(const Core__Node *node) {
    arena_t arena = {0};
    Core__Node *kept = MSG_NEW(&arena, Core__Node, core__node__descriptor);
    const Meta__ObjectMeta *all = object_meta_read(&node->base);
    Meta__ObjectMeta *meta = object_meta(&arena, &kept->base);
    meta->name = all->name;
    meta->uid = all->uid;
    meta->resourceversion = all->resourceversion;
    const char *zone = object_label(&node->base, ZONE_LABEL);
    if (zone) object_set_label(&arena, &kept->base, ZONE_LABEL, zone);
    static const char *const annotations[] = {TUNNEL_OFFER_KEY, TUNNEL_ENDPOINT_KEY};
    for (size_t i = 0; i < LENGTH_OF(annotations); i++) {
        const char *value = object_annotation(&node->base, annotations[i]);
        if (value) object_set_annotation(&arena, &kept->base, annotations[i], value);
    }

    kept->spec = MSG_NEW(&arena, Core__NodeSpec, core__node_spec__descriptor);
    if (node->spec) {
        kept->spec->podcidr = node->spec->podcidr;
        kept->spec->podcidrs = node->spec->podcidrs;
        kept->spec->n_podcidrs = node->spec->n_podcidrs;
    }

    size_t len = node->status ? node->status->n_addresses : 0;
    Core__NodeStatus *status = MSG_NEW(&arena, Core__NodeStatus, core__node_status__descriptor);
    status->addresses = ARENA_ARRAY(&arena, Core__NodeAddress *, len + 1);
    for (size_t i = 0; i < len; i++)
        if (streq(or_empty(node->status->addresses[i]->type), "InternalIP"))
            status->addresses[status->n_addresses++] = node->status->addresses[i];
    kept->status = status;

    blob_t *packed = msg_blob(&kept->base);
    arena_done(&arena);
    return packed;
}
