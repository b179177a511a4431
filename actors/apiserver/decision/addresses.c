#include "actors/apiserver/decision/addresses.h"
#include "k8s/networking_v1.pb-c.h"
#include "runtime/api/codec/codec.h"

const char *address_of_key(arena_t *arena, const char *alloc_key) {
    size_t len = strlen(keys_ip(arena, ""));
    return strncmp(alloc_key, keys_ip(arena, ""), len) == 0 ? alloc_key + len : NULL;
}

blob_t *address_stored(deciding_t *d, const char *ip) {
    Networking__IPAddress *address =
        MSG_NEW(d->arena, Networking__IPAddress, networking__ipaddress__descriptor);
    Meta__ObjectMeta *meta = object_meta(d->arena, &address->base);
    meta->name = ip;
    meta->uid = decide_uuid(d);
    meta->creationtimestamp = time_new(d->arena, d->world->now_wall_ms / 1000 * 1000);
    object_set_label(d->arena, &address->base, "ipaddress.kubernetes.io/ip-family", "IPv4");
    object_set_label(d->arena, &address->base, "ipaddress.kubernetes.io/managed-by",
                     "ipallocator.k8s.io");
    address->spec =
        MSG_NEW(d->arena, Networking__IPAddressSpec, networking__ipaddress_spec__descriptor);
    Networking__ParentReference *parent = address->spec->parentref =
        MSG_NEW(d->arena, Networking__ParentReference, networking__parent_reference__descriptor);
    parent->resource = "services";
    parent->namespace_ = d->r->ns;
    parent->name = object_meta_read(d->obj)->name;
    return object_encode_stored(&ipaddress_kind, &address->base);
}
