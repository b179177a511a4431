#include "actors/kubelet/pod/plan/pod_storage.h"
#include "actors/kubelet/pod/plan/pod_admit.h"
#include "actors/kubelet/pod/plan/pod_env.h"
#include "runtime/api/helpers/pod.h"
#include "runtime/api/helpers/quantities.h"

#define STORAGE "ephemeral-storage"

// A volume without a source is an emptyDir, too. One in memory is limited by its file system.
static bool is_on_disk(const Core__Volume *v) {
    const Core__VolumeSource *src = v->volumesource;
    return !src || (src->emptydir && is_empty(src->emptydir->medium));
}

// 0: none.
static int64_t size_limit(const Core__Volume *v) {
    const Core__VolumeSource *src = v->volumesource;
    const Resource__Quantity *size = src && src->emptydir ? src->emptydir->sizelimit : NULL;
    quantity_t limit;
    if (!size || is_empty(size->string) || quantity_parse(size->string, &limit)) return 0;
    return quantity_value(limit);
}

static const quantities_item_t *limit_of_pod(const Core__PodSpec *spec, arena_t *arena) {
    quantities_t *limits = ARENA_NEW(arena, quantities_t);
    *limits = pod_limits(arena, spec);
    return quantities_find(limits, STORAGE);
}

bool pod_limits_layers(const Core__PodSpec *spec, arena_t *arena) {
    return limit_of_pod(spec, arena) != NULL;
}

bool pod_is_static(const Core__Pod *pod) {
    return is_empty(pod->metadata->resourceversion) &&
           streq(or_empty(object_annotation(&pod->base, KUBELET_CONFIG_SOURCE)), "file");
}

bool pod_has_lasting_data(const Core__Pod *pod) {
    for (size_t i = 0; i < pod->spec->n_volumes && !pod_is_static(pod); i++) {
        const Core__VolumeSource *s = pod->spec->volumes[i]->volumesource;
        if (s && (s->persistentvolumeclaim || s->ephemeral || s->hostpath || s->nfs)) return true;
    }
    return false;
}

bool pod_is_never_evicted(const Core__Pod *pod) {
    return pod->spec->priority >= POD_SYSTEM_PRIORITY_MIN || pod_is_static(pod);
}

// Without `has_total` it lists only the volumes that have a limit.
static size_t list_folders(const pod_scene_t *scene, bool has_total, arena_t *arena,
                           storage_folder_t **ret_folders) {
    const Core__PodSpec *spec = scene->pod->spec;
    const Meta__ObjectMeta *meta = scene->pod->metadata;
    storage_folder_t *all = *ret_folders =
        ARENA_ARRAY(arena, storage_folder_t,
                    spec->n_volumes + spec->n_initcontainers + spec->n_containers + 2);
    size_t len = 0;
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__Volume *v = spec->volumes[i];
        if (is_on_disk(v) && (has_total || size_limit(v) > 0))
            all[len++] = (storage_folder_t){.path = pod_volume_path(scene, v, arena),
                                            .volume = or_empty(v->name)};
    }
    if (!has_total) return len;
    const char *logs = pod_log_dir(scene->args, or_empty(meta->namespace_), or_empty(meta->name),
                                   or_empty(meta->uid), arena);
    for (size_t i = 0; i < spec->n_initcontainers + spec->n_containers; i++) {
        const Core__Container *c = i < spec->n_initcontainers
                                       ? spec->initcontainers[i]
                                       : spec->containers[i - spec->n_initcontainers];
        all[len++] =
            (storage_folder_t){.path = arena_printf(arena, "%s/%s", logs, or_empty(c->name)),
                               .container = or_empty(c->name)};
    }
    // Containers can write to their termination messages and to /etc/hosts.
    const char *own = pod_dir(scene, arena);
    all[len++] = (storage_folder_t){.path = arena_printf(arena, "%s/containers", own)};
    all[len++] = (storage_folder_t){.path = arena_printf(arena, "%s/etc-hosts", own)};
    return len;
}

size_t pod_storage_folders(const pod_scene_t *scene, arena_t *arena,
                           storage_folder_t **ret_folders) {
    const bool has_total = limit_of_pod(scene->pod->spec, arena) != NULL;
    const size_t len = list_folders(scene, has_total, arena, ret_folders);
    return pod_is_never_evicted(scene->pod) ? 0 : len;
}

size_t pod_storage_all_folders(const pod_scene_t *scene, arena_t *arena,
                               storage_folder_t **ret_folders) {
    return list_folders(scene, true, arena, ret_folders);
}

// ---- limits ---------------------------------------------------------------------------------------
typedef struct {
    const storage_folder_t *folders;
    const int64_t *bytes;
    size_t len;
    const Cri__ListContainerStatsResponse *layers;
} storage_use_t;

static const char *check_volumes(const Core__PodSpec *spec, const storage_use_t *use,
                                 arena_t *arena) {
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__Volume *v = spec->volumes[i];
        int64_t limit = size_limit(v);
        for (size_t k = 0; k < use->len && limit > 0; k++)
            if (use->folders[k].volume && streq(use->folders[k].volume, or_empty(v->name)) &&
                use->bytes[k] > limit)
                return arena_printf(arena,
                                    "Usage of EmptyDir volume \"%s\" exceeds the limit \"%s\". ",
                                    v->name, v->volumesource->emptydir->sizelimit->string);
    }
    return NULL;
}

// Of the container with this name; NULL: of all.
static int64_t layer_bytes(const storage_use_t *use, const char *container) {
    int64_t sum = 0;
    for (size_t i = 0; use->layers && i < use->layers->n_stats; i++) {
        const Cri__ContainerStats *s = use->layers->stats[i];
        const Cri__ContainerMetadata *of = s->attributes ? s->attributes->metadata : NULL;
        if (!of || !s->writable_layer || !s->writable_layer->used_bytes) continue;
        if (!container || streq(of->name, container))
            sum += (int64_t)s->writable_layer->used_bytes->value;
    }
    return sum;
}

static const char *check_pod(const Core__PodSpec *spec, const storage_use_t *use, arena_t *arena) {
    const quantities_item_t *limit = limit_of_pod(spec, arena);
    int64_t sum = layer_bytes(use, NULL);
    for (size_t i = 0; i < use->len; i++) sum += use->bytes[i];
    if (!limit || sum <= quantity_value(limit->q)) return NULL;
    return arena_printf(arena,
                        "Pod ephemeral local storage usage exceeds the total limit of containers "
                        "%s. ",
                        quantities_text(arena, limit));
}

static const char *check_container(const Core__Container *c, const storage_use_t *use,
                                   arena_t *arena) {
    int64_t limit = container_amount(c, true, STORAGE, false, 0);
    int64_t sum = layer_bytes(use, or_empty(c->name));
    for (size_t i = 0; i < use->len; i++)
        if (use->folders[i].container && streq(use->folders[i].container, or_empty(c->name)))
            sum += use->bytes[i];
    if (!limit || sum <= limit) return NULL;
    quantities_t limits = quantities_read(arena, c->resources->limits, c->resources->n_limits);
    return arena_printf(arena, "Container %s exceeded its local ephemeral storage limit \"%s\". ",
                        c->name, quantities_text(arena, quantities_find(&limits, STORAGE)));
}

const char *pod_storage_excess(const Core__PodSpec *spec, const storage_folder_t *folders,
                               const int64_t *bytes, size_t len,
                               const Cri__ListContainerStatsResponse *layers, arena_t *arena) {
    const storage_use_t use = {folders, bytes, len, layers};
    const char *excess = check_volumes(spec, &use, arena);
    if (!excess) excess = check_pod(spec, &use, arena);
    for (size_t i = 0; i < spec->n_containers && !excess; i++)
        excess = check_container(spec->containers[i], &use, arena);
    return excess;
}
