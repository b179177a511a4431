#include "actors/apiserver/cache/pod_routing.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/base/vec.h"

typedef VEC(Core__ContainerPort *) named_ports_t;

static void keep_meta(arena_t *arena, const ProtobufCMessage *whole, ProtobufCMessage *kept) {
    const Meta__ObjectMeta *all = object_meta_read(whole);
    Meta__ObjectMeta *meta = object_meta(arena, kept);
    meta->namespace_ = all->namespace_;
    meta->name = all->name;
    meta->uid = all->uid;
    meta->resourceversion = all->resourceversion;
    meta->deletiontimestamp = all->deletiontimestamp;
    meta->labels = all->labels;
    meta->n_labels = all->n_labels;
}

static void keep_named_ports(arena_t *arena, const Core__Container *container,
                             named_ports_t *ports) {
    for (size_t i = 0; i < container->n_ports; i++) {
        const Core__ContainerPort *whole = container->ports[i];
        if (is_empty(whole->name)) continue;
        Core__ContainerPort *port = msg_new(arena, &core__container_port__descriptor);
        port->name = whole->name;
        port->protocol = whole->protocol;
        port->has_containerport = whole->has_containerport;
        port->containerport = whole->containerport;
        vec_push(ports, port);
    }
}

// One container has the ports of all. The caller frees `ports` after the spec is packed.
static Core__PodSpec *keep_spec(arena_t *arena, const Core__PodSpec *whole, named_ports_t *ports) {
    Core__PodSpec *spec = msg_new(arena, &core__pod_spec__descriptor);
    spec->nodename = whole->nodename;
    spec->has_hostnetwork = whole->has_hostnetwork;
    spec->hostnetwork = whole->hostnetwork;
    for (size_t i = 0; i < whole->n_containers; i++)
        keep_named_ports(arena, whole->containers[i], ports);
    for (size_t i = 0; i < whole->n_initcontainers; i++)
        if (container_is_sidecar(whole->initcontainers[i]))
            keep_named_ports(arena, whole->initcontainers[i], ports);
    if (!ports->len) return spec;
    Core__Container *container = msg_new(arena, &core__container__descriptor);
    container->ports = ports->at;
    container->n_ports = ports->len;
    spec->containers = ARENA_ARRAY(arena, Core__Container *, 1);
    spec->containers[spec->n_containers++] = container;
    return spec;
}

blob_t *pod_routing_pack(const Core__Pod *pod) {
    arena_t arena = {0};
    named_ports_t ports = {0};
    Core__Pod *kept = msg_new(&arena, &core__pod__descriptor);
    keep_meta(&arena, &pod->base, &kept->base);
    if (pod->spec) kept->spec = keep_spec(&arena, pod->spec, &ports);
    if (pod->status) {
        kept->status = msg_new(&arena, &core__pod_status__descriptor);
        kept->status->phase = pod->status->phase;
        kept->status->podip = pod->status->podip;
        kept->status->podips = pod->status->podips;
        kept->status->n_podips = pod->status->n_podips;
    }
    blob_t *packed = msg_blob(&kept->base);
    vec_done(&ports);
    arena_done(&arena);
    return packed;
}

blob_t *pod_routing_pack_namespace(const Core__Namespace *namespace_) {
    arena_t arena = {0};
    ProtobufCMessage *kept = msg_new(&arena, &core__namespace__descriptor);
    keep_meta(&arena, &namespace_->base, kept);
    blob_t *packed = msg_blob(kept);
    arena_done(&arena);
    return packed;
}
