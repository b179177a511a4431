#include "actors/kubelet/pod/plan/pod_driver_volumes.h"
#include "actors/kubelet/pod/plan/pod_mount_options.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/kinds.h"
#include "runtime/api/message/repeated.h"

// ---- inline volumes -----------------------------------------------------------------------------
static Core__CSIPersistentVolumeSource *inline_csi(const pod_scene_t *scene, const Core__Volume *v,
                                                   arena_t *arena) {
    const Core__CSIVolumeSource *from = v->volumesource->csi;
    const Meta__ObjectMeta *pod = scene->pod->metadata;
    Core__CSIPersistentVolumeSource *csi =
        msg_new(arena, &core__csipersistent_volume_source__descriptor);
    csi->driver = from->driver;
    csi->fstype = from->fstype;
    csi->volumehandle =
        arena_printf(arena, "csi-%s",
                     csi_hash(arena, arena_printf(arena, "%s%s", pod->uid, v->name)));
    for (size_t i = 0; i < from->n_volumeattributes; i++) {
        Core__CSIPersistentVolumeSource__VolumeAttributesEntry *entry =
            msg_new(arena, &core__csipersistent_volume_source__volume_attributes_entry__descriptor);
        entry->key = from->volumeattributes[i]->key;
        entry->value = from->volumeattributes[i]->value;
        if (!i)
            csi->volumeattributes = arena_alloc(arena, from->n_volumeattributes * sizeof(void *));
        csi->volumeattributes[csi->n_volumeattributes++] = entry;
    }
    if (from->nodepublishsecretref) {
        csi->nodepublishsecretref = msg_new(arena, &core__secret_reference__descriptor);
        csi->nodepublishsecretref->namespace_ = pod->namespace_;
        csi->nodepublishsecretref->name = from->nodepublishsecretref->name;
    }
    return csi;
}

static const Core__PersistentVolume *inline_volume(const pod_scene_t *scene, const Core__Volume *v,
                                                   arena_t *arena) {
    if (!v->volumesource || (!v->volumesource->csi && !v->volumesource->nfs)) return NULL;
    Core__PersistentVolume *volume = msg_new(arena, &core__persistent_volume__descriptor);
    Core__PersistentVolumeSource *source =
        msg_new(arena, &core__persistent_volume_source__descriptor);
    object_meta(arena, &volume->base)->name = v->name;
    volume->spec = msg_new(arena, &core__persistent_volume_spec__descriptor);
    volume->spec->persistentvolumesource = source;
    source->nfs = v->volumesource->nfs;
    if (!source->nfs) source->csi = inline_csi(scene, v, arena);
    return volume;
}

// ---- one volume ---------------------------------------------------------------------------------
static bool is_block(const Core__PersistentVolume *volume) {
    return volume && streq(or_empty(volume->spec->volumemode), "Block");
}

static const char *target_of(const char *root, const Node__MountRecord *r,
                             const Core__PersistentVolume *volume, arena_t *arena) {
    if (r->is_block)
        return arena_printf(arena, "%s/" CSI_PLUGIN_FOLDER "/volumeDevices/publish/%s/%s", root,
                            r->name, r->pod_uid);
    const char *plugin = *r->driver ? "csi" : volume_is_on_device(volume) ? "local-volume" : "nfs";
    return arena_printf(arena, "%s/pods/%s/volumes/kubernetes.io~%s/%s%s", root, r->pod_uid, plugin,
                        r->name, *r->driver ? "/mount" : "");
}

Node__Mount *pod_driver_volume(const pod_scene_t *scene, const Core__Volume *v, arena_t *arena) {
    const char *claim = pod_claim_name(arena, scene->pod, v);
    const Core__PersistentVolume *volume =
        claim ? pod_persistent_volume(scene, v, arena) : inline_volume(scene, v, arena);
    if (!volume || !volume_has_driver(volume)) return NULL;
    const Core__CSIPersistentVolumeSource *csi = volume->spec->persistentvolumesource->csi;
    if (!csi && is_block(volume)) return NULL;
    Node__Mount *mount = msg_new(arena, &node__mount__descriptor);
    Node__MountRecord *record = mount->record = msg_new(arena, &node__mount_record__descriptor);
    record->name = or_empty(object_meta_read(&volume->base)->name);
    record->pod_uid = or_empty(scene->pod->metadata->uid);
    record->driver = csi ? or_empty(csi->driver) : "";
    record->handle = csi ? or_empty(csi->volumehandle) : "";
    record->is_inline = !claim;
    record->is_block = is_block(volume);
    record->path = target_of(scene->args->root_dir, record, volume, arena);
    mount->volume = (Core__PersistentVolume *)volume;
    mount->read_only = pod_volume_is_read_only(scene, v, arena);
    if (claim)
        mount->claim_bytes =
            quantity_value(claim_present_size(scene->find(scene->find_arg, OBJECT_CLAIM, claim)));
    return mount;
}

// ---- all volumes --------------------------------------------------------------------------------
Node__PodMounts *pod_driver_volumes(const pod_scene_t *scene, arena_t *arena) {
    const Core__PodSpec *spec = scene->pod->spec;
    Node__PodMounts *all = msg_new(arena, &node__pod_mounts__descriptor);
    all->uid = or_empty(scene->pod->metadata->uid);
    all->mounts = ARENA_ARRAY(arena, Node__Mount *, spec->n_volumes + 1);
    for (size_t i = 0; i < spec->n_volumes; i++) {
        Node__Mount *mount = pod_driver_volume(scene, spec->volumes[i], arena);
        if (!mount || !pod_mounts_volume(spec, spec->volumes[i])) continue;
        size_t at = 0;
        while (at < all->n_mounts && !streq(all->mounts[at]->record->path, mount->record->path))
            at++;
        if (at < all->n_mounts)
            all->mounts[at]->read_only &= mount->read_only;
        else
            all->mounts[all->n_mounts++] = mount;
    }
    return all;
}

// The folder of an inline volume and that of a PersistentVolume are both named after the volume.
static bool shares_folder(const pod_scene_t *scene, const Node__Mount *mount, arena_t *arena) {
    const Core__Volume *v = REPEATED_NAMED(scene->pod->spec, volumes, mount->record->name);
    const Node__Mount *other = v ? pod_driver_volume(scene, v, arena) : NULL;
    return other && other->record->is_inline && !mount->record->is_inline &&
           streq(other->record->path, mount->record->path);
}

static err_t check_mode(const Core__Container *c, const char *name, bool is_device, why_t *why) {
    if (is_device && REPEATED_NAMED(c, volumemounts, name))
        return why_set(why, ERR_UNSUPPORTED,
                       "volume %s has volumeMode Block, but is specified in volumeMounts", name);
    if (!is_device && REPEATED_NAMED(c, volumedevices, name))
        return why_set(why, ERR_UNSUPPORTED,
                       "volume %s has volumeMode Filesystem, but is specified in volumeDevices",
                       name);
    return ERR_OK;
}

err_t pod_volume_check_use(const pod_scene_t *scene, const Core__Volume *v, arena_t *arena,
                           why_t *why) {
    const Core__PodSpec *spec = scene->pod->spec;
    const Core__PersistentVolume *volume = pod_persistent_volume(scene, v, arena);
    const Node__Mount *mount = pod_driver_volume(scene, v, arena);
    if (mount && !pod_mounts_volume(spec, v))
        return why_set(why, ERR_UNSUPPORTED,
                       "volume \"%s\" is not mounted, because no container of the spec uses it",
                       or_empty(v->name));
    if (mount && shares_folder(scene, mount, arena))
        return why_set(why, ERR_UNSUPPORTED,
                       "an inline volume has the name of the PersistentVolume \"%s\"; rename it",
                       mount->record->name);
    err_t err = ERR_OK;
    for (size_t i = 0; volume && !err && i < spec->n_initcontainers; i++)
        err = check_mode(spec->initcontainers[i], or_empty(v->name), is_block(volume), why);
    for (size_t i = 0; volume && !err && i < spec->n_containers; i++)
        err = check_mode(spec->containers[i], or_empty(v->name), is_block(volume), why);
    return err;
}

err_t pod_add_volume_devices(const pod_scene_t *scene, const Core__Container *c,
                             Cri__ContainerConfig *config, arena_t *arena, why_t *why) {
    for (size_t i = 0; i < c->n_volumedevices; i++) {
        const char *name = or_empty(c->volumedevices[i]->name);
        const Core__Volume *v = REPEATED_NAMED(scene->pod->spec, volumes, name);
        bool is_device = v && is_block(pod_persistent_volume(scene, v, arena));
        const char *path = is_device ? pod_volume_path(scene, v, arena) : NULL;
        if (!path) return why_set(why, ERR_INVALID, "volume \"%s\" is no block device", name);
        if (pod_volume_check_use(scene, v, arena, why)) return ERR_INVALID;
        Cri__Device *device = msg_new(arena, &cri__device__descriptor);
        device->host_path = path;
        device->container_path = or_empty(c->volumedevices[i]->devicepath);
        device->permissions = pod_volume_is_read_only(scene, v, arena) ? "r" : "mrw";
        REPEATED_ADD(arena, config, devices, device);
    }
    return ERR_OK;
}
