#include "actors/shared/operations/volume_writers.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"

// Returns the path on the node behind a volume of the pod, or nullptr.
static const char *host_path_of(arena_t *arena, const cluster_objects_t *cluster,
                                const Core__Pod *pod, const Core__Volume *v) {
    if (v->volumesource && v->volumesource->hostpath) return v->volumesource->hostpath->path;
    const char *name = pod_claim_name(arena, pod, v);
    const Core__PersistentVolumeClaim *claim =
        name ? object_list_find(cluster->claims, pod->metadata->namespace_, name) : nullptr;
    const Core__PersistentVolume *volume =
        claim ? object_list_find(cluster->volumes, "", claim->spec->volumename) : nullptr;
    return volume ? host_data_path_of(volume) : nullptr;
}

// Returns the paths on the node that the pod mounts writable, and nullptr behind them.
static const char **written_paths(arena_t *arena, const cluster_objects_t *cluster,
                                  const Core__Pod *pod) {
    const Core__PodSpec *spec = pod->spec;
    struct {
        const char **paths;
        size_t n_paths;
    } all = {};
    for (size_t i = 0; i < spec->n_containers + spec->n_initcontainers; i++) {
        const Core__Container *c = i < spec->n_containers
                                       ? spec->containers[i]
                                       : spec->initcontainers[i - spec->n_containers];
        for (size_t k = 0; k < c->n_volumemounts; k++) {
            const Core__VolumeMount *mount = c->volumemounts[k];
            const Core__Volume *v = REPEATED_NAMED(spec, volumes, or_empty(mount->name));
            const char *top =
                v && !mount->readonly ? host_path_of(arena, cluster, pod, v) : nullptr;
            const char *path = top ? host_data_mounted_path(arena, top, mount) : nullptr;
            if (path) REPEATED_ADD(arena, &all, paths, path);
        }
    }
    REPEATED_ADD(arena, &all, paths, nullptr);
    return all.paths;
}

bool volume_writers_has(arena_t *arena, const cluster_objects_t *cluster, const char *owner,
                        const Core__Pod *pod) {
    if (!joined_folder_is_meant(owner)) {
        const size_t ns_len = strlen(pod->metadata->namespace_);
        return has_prefix(owner, pod->metadata->namespace_) && owner[ns_len] == '/' &&
               pod_uses_claim(arena, pod, owner + ns_len + 1);
    }
    if (!joined_folder_is_on(owner, or_empty(pod->spec->nodename))) return false;
    const char *folder = joined_folder_path(owner);
    for (const char **path = written_paths(arena, cluster, pod); *path; path++)
        if (host_data_is_within(*path, folder) || host_data_is_within(folder, *path)) return true;
    return false;
}

bool volume_writers_is_active(const Core__Pod *pod) {
    if (!pod->status || pod_has_ended(pod)) return false;
    for (size_t i = 0; i < pod->status->n_initcontainerstatuses; i++)
        if (!is_empty(pod->status->initcontainerstatuses[i]->containerid)) return true;
    return streq(or_empty(pod->status->phase), "Running");
}

const Core__Pod *volume_writers_find_running(arena_t *arena, const cluster_objects_t *cluster,
                                             const char *owner) {
    for (size_t i = 0; i < cluster->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)cluster->pods.at[i];
        if (volume_writers_is_active(pod) && volume_writers_has(arena, cluster, owner, pod) &&
            cluster_ready_node(cluster, pod->spec->nodename))
            return pod;
    }
    return nullptr;
}

void volume_writers_add_to(arena_t *arena, const cluster_objects_t *cluster,
                           Steps__Volume *volume) {
    for (size_t i = 0; i < cluster->pods.len; i++) {
        const Core__Pod *pod = (const Core__Pod *)cluster->pods.at[i];
        if (!volume_writers_has(arena, cluster, volume->claim, pod)) continue;
        if (volume_writers_is_active(pod)) REPEATED_ADD(arena, volume, pods, pod->metadata->uid);
        if (volume->place != STEPS__VOLUME__PLACE__FOLDER) continue;
        for (const char **path = written_paths(arena, cluster, pod); *path; path++)
            if (host_data_is_within(*path, volume->path) && !REPEATED_HAS(volume, mounted, *path))
                REPEATED_ADD(arena, volume, mounted, *path);
    }
}
