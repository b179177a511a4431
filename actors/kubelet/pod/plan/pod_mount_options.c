#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "runtime/api/helpers/volumes.h"

typedef struct {
    bool is_read_only;
    text_t ignored;
} pod_mount_options_t;

static pod_mount_options_t options_of(const pod_scene_t *scene, const Core__Volume *volume,
                                      arena_t *arena) {
    const Core__PersistentVolume *bound = pod_persistent_volume(scene, volume, arena);
    pod_mount_options_t out = {.ignored.arena = arena};
    for (size_t i = 0; bound && i < bound->spec->n_mountoptions; i++) {
        char *rest = arena_strdup(arena, or_empty(bound->spec->mountoptions[i]));
        for (const char *one; (one = strsep(&rest, ","));) {
            if (streq(one, "ro"))
                out.is_read_only = true;
            else if (*one && !streq(one, "rw") && !streq(one, "defaults"))
                text_addf(&out.ignored, "%s%s", out.ignored.len ? "," : "", one);
        }
    }
    if (!bound || !volume_has_driver(bound)) return out;
    const Core__NFSVolumeSource *nfs = bound->spec->persistentvolumesource->nfs;
    return (pod_mount_options_t){out.is_read_only || (nfs && nfs->readonly)}; // all options count
}

bool pod_volume_is_read_only(const pod_scene_t *scene, const Core__Volume *volume, arena_t *arena) {
    const Core__VolumeSource *source = volume->volumesource;
    if (source && source->image) return true;
    return (source && source->persistentvolumeclaim && source->persistentvolumeclaim->readonly) ||
           (source && source->csi && source->csi->readonly) ||
           (source && source->nfs && source->nfs->readonly) ||
           options_of(scene, volume, arena).is_read_only;
}

const char *pod_volume_ignored_options(const pod_scene_t *scene, const Core__Volume *volume,
                                       arena_t *arena) {
    return options_of(scene, volume, arena).ignored.at;
}
