#include "actors/shared/volumes/local_volume.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/format/rfc3339.h"

// A node can give itself the host name of another one, but not its name.
const Core__Node *local_volume_node(const Core__PersistentVolume *volume,
                                    const ProtobufCMessage *const *nodes, size_t len) {
    const Core__Node *found = NULL;
    size_t selected = 0;
    const char *folder = joined_folder_of(volume);
    for (size_t i = 0; folder && i < len; i++)
        if (joined_folder_is_on(folder, object_meta_read(nodes[i])->name))
            return (const Core__Node *)nodes[i];
    if (folder) return NULL;
    for (size_t i = 0; volume_nodes(volume) && i < len; i++) {
        const Core__Node *node = (const Core__Node *)nodes[i];
        if (!node_is_selected(volume_nodes(volume), node)) continue;
        if (streq(or_empty(object_label(&node->base, LABEL_HOSTNAME)), node->metadata->name))
            return node;
        found = node;
        selected++;
    }
    return selected == 1 ? found : NULL;
}

const char *local_volume_repository(const Core__PersistentVolume *volume) {
    return volume_has_driver(volume) ? volume->metadata->name : volume_local_folder(volume);
}

bool local_volume_is_mounted_by_driver(const Core__PersistentVolume *volume) {
    return volume_has_driver(volume) && !joined_folder_of(volume);
}

bool local_volume_has_data(const Core__PersistentVolume *volume) {
    if (joined_folder_of(volume)) return !volume->metadata->deletiontimestamp;
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    // A deleted volume stays in use as long as it has its claim.
    bool is_bound = volume->status && streq(or_empty(volume->status->phase), "Bound");
    if (!volume->spec->claimref || !source || (volume->metadata->deletiontimestamp && !is_bound))
        return false;
    return volume_local_folder(volume)
               ? object_annotation(&volume->base, ANNOTATION_FOLDER_USED) != NULL
               : source->local || source->hostpath;
}

bool local_volume_opts_out(const ProtobufCMessage *claim_or_volume) {
    return streq(or_empty(object_annotation(claim_or_volume, BACKUP_OPT_OUT_KEY)), "false");
}

bool local_volume_is_excluded(const Core__PersistentVolume *volume) {
    return streq(or_empty(object_annotation(&volume->base, BACKUP_OPT_OUT_KEY)), "never");
}

bool local_volume_wants_backup(const Core__PersistentVolume *volume,
                               const Core__PersistentVolumeClaim *claim) {
    if (local_volume_is_mounted_by_driver(volume))
        return claim && !local_volume_is_excluded(volume) &&
               streq(or_empty(object_annotation(&claim->base, BACKUP_OPT_OUT_KEY)), "true");
    return local_volume_has_data(volume) && !local_volume_is_excluded(volume) &&
           !local_volume_opts_out(claim ? &claim->base : &volume->base);
}

int64_t local_volume_copy_time_ms(const Core__PersistentVolume *volume) {
    const char *time = or_empty(object_annotation(&volume->base, BACKUP_TIME_KEY));
    int64_t seconds;
    int32_t nanos;
    return rfc3339_parse(time, strlen(time), &seconds, &nanos) ? 0 : seconds * 1000;
}

const char *local_volume_claim(arena_t *arena, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *ref = volume->spec->claimref;
    if (joined_folder_of(volume)) return arena_strdup(arena, joined_folder_of(volume));
    return ref ? arena_printf(arena, "%s/%s", or_empty(ref->namespace_), or_empty(ref->name)) : "";
}

Steps__Step *local_volume_step(arena_t *arena, const char *node, Steps__Step__Action action) {
    Steps__Step *step = msg_new(arena, &steps__step__descriptor);
    step->node = node;
    step->action = action;
    step->volumes = ARENA_ARRAY(arena, Steps__Volume *, 1);
    step->volumes[step->n_volumes++] = msg_new(arena, &steps__volume__descriptor);
    return step;
}

Steps__Step *local_volume_examine_step(arena_t *arena, const char *folder) {
    Steps__Step *step = local_volume_step(arena, joined_folder_node(arena, folder),
                                          STEPS__STEP__ACTION__EXAMINE_FOLDER);
    Steps__Volume *volume = step->volumes[0];
    volume->name = volume->folder = joined_folder_volume_name(arena, folder);
    volume->place = STEPS__VOLUME__PLACE__FOLDER;
    volume->path = joined_folder_path(folder);
    return step;
}

Steps__Volume *local_volume_add_to_step(arena_t *arena, Steps__Step *step,
                                        const Core__PersistentVolume *volume) {
    Steps__Volume *added = msg_new(arena, &steps__volume__descriptor);
    Steps__Volume **all = ARENA_ARRAY(arena, Steps__Volume *, step->n_volumes + 1);
    added->name = volume->metadata->name;
    added->folder = or_empty(local_volume_repository(volume));
    if (local_volume_is_mounted_by_driver(volume)) added->place = STEPS__VOLUME__PLACE__MOUNT;
    if (joined_folder_of(volume)) {
        added->place = STEPS__VOLUME__PLACE__FOLDER;
        added->path = joined_folder_path(joined_folder_of(volume));
    }
    added->bytes = volume_is_sized(volume) ? quantity_value(volume_size(volume)) : 0;
    added->claim = added->owner = local_volume_claim(arena, volume);
    added->claim_uid = or_empty(volume->spec->claimref ? volume->spec->claimref->uid : NULL);
    added->replaced_copy = or_empty(object_annotation(&volume->base, BACKUP_REPLACES_KEY));
    for (size_t i = 0; i < step->n_volumes; i++) all[i] = step->volumes[i];
    step->volumes = all;
    return all[step->n_volumes++] = added;
}

void local_volume_use_access(Steps__Step *step, Steps__Access *access) {
    step->access = access;
    for (size_t i = 0; access && i < step->n_volumes; i++)
        step->volumes[i]->has_had_copies |=
            REPEATED_HAS(access, known_folders, step->volumes[i]->folder);
    if (!access || !access->fetch || !step->fetch) return;
    access->fetch->is_empty = step->fetch->is_empty;
    step->fetch = access->fetch;
}
