#include "actors/shared/volumes/host_data.h"
#include "actors/shared/previous/previous.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"

bool host_data_may_be_at(const char *path, const char *type) {
    static const char *const of_system[] = {
        "/dev",         "/proc",           "/sys",
        "/run",         "/var/run",        "/var/log",
        "/lib/modules", "/usr/libexec",    "/etc/localtime",
        "/etc/cni",     "/opt/cni",        "/var/lib/kubelet",
        "/var/lib/cni", "/var/lib/calico", "/var/lib/containerd"};
    if (streq(or_empty(type), "Socket") || has_suffix(or_empty(type), "Device")) return false;
    if (has_prefix(path, "/run/media/")) return true; // desktops mount disks there
    for (size_t i = 0; i < LENGTH_OF(of_system); i++)
        if (host_data_is_within(path, of_system[i])) return false;
    return true;
}

bool host_data_is_within(const char *path, const char *folder) {
    size_t len = strlen(folder);
    while (len && folder[len - 1] == '/') len--;
    return !strncmp(path, folder, len) && (!path[len] || path[len] == '/');
}

const char *host_data_path_of(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    if (!source || volume_is_on_device(volume)) return nullptr;
    if (source->local) return source->local->path;
    return source->hostpath ? source->hostpath->path : nullptr;
}

const char *host_data_mounted_path(arena_t *arena, const char *top,
                                   const Core__VolumeMount *mount) {
    if (is_empty(mount->subpath)) return top;
    return arena_printf(arena, "%s%s%s", top, has_suffix(top, "/") ? "" : "/", mount->subpath);
}

// No worker can give itself this label. A master that has gone back keeps its annotation.
static size_t count_images(const ProtobufCMessage *node) {
    const char *names = or_empty(object_annotation(node, HOST_DATA_IMAGES_KEY));
    if (!*names || !object_label(node, "node-role.kubernetes.io/control-plane") ||
        previous_runs_on_master((const Core__Node *)node))
        return 0;
    size_t count = 1;
    for (; *names; names++) count += *names == ',';
    return count;
}

// The same master as last time finds its folder unchanged.
static bool is_better(const Core__Node *a, const Core__Node *b) {
    if (count_images(&a->base) != count_images(&b->base))
        return count_images(&a->base) > count_images(&b->base);
    if (node_is_ready(a->status) != node_is_ready(b->status)) return node_is_ready(a->status);
    return strcmp(a->metadata->name, b->metadata->name) < 0;
}

const Core__Node *host_data_images_node(const ProtobufCMessage *const *nodes, size_t len) {
    const Core__Node *best = nullptr;
    for (size_t i = 0; i < len; i++) {
        const Core__Node *node = (const Core__Node *)nodes[i];
        if (count_images(nodes[i]) && (!best || is_better(node, best))) best = node;
    }
    return best;
}
