#include "actors/steps/volume/volume_steps.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/pod/plan/pressure.h"
#include "actors/shared/host/needed_disks.h"
#include "actors/steps/volume/volume_stage.h"
#include <sys/statvfs.h>

restic_t volume_step_restic(const node_step_t *step, size_t index) {
    const Steps__Access *access = step->request->access;
    const Steps__Volume *volume = step->request->volumes[index];
    return (restic_t){
        .arena = step->arena,
        .repository = arena_printf(step->arena, "%s/volumes/%s", access->location, volume->folder),
        .name = arena_printf(step->arena, "volumes/%s", volume->folder),
        .password = access->passwords[index],
        .variables = access->variables,
        .variables_len = access->n_variables,
        .data_dir = step->node.data,
        .subject = volume->claim,
        .volume =
            *volume->name && volume->place != STEPS__VOLUME__PLACE__IMAGES ? volume->name : NULL,
        .has_had_copies = volume->has_had_copies};
}

const char *volume_step_folder(const node_step_t *step, size_t index) {
    return arena_printf(step->arena, "%s/" VOLUMES_FOLDER "/%s", step->node.data,
                        step->request->volumes[index]->folder);
}

volume_target_t volume_step_target(const node_step_t *step) {
    const Steps__Volume *volume = step->request->volumes[0];
    char *claim = arena_strdup(step->arena, volume->claim);
    const char *namespace_ = strsep(&claim, "/");
    return (volume_target_t){.namespace_ = namespace_,
                             .claim = or_empty(claim),
                             .namespace_uid = volume->namespace_uid,
                             .is_typed = true,
                             .present_uid = volume->present_uid};
}

mirror_size_t volume_step_room(const node_step_t *step) {
    const Steps__Step *request = step->request;
    const kubelet_args_t args = {
        .eviction_hard = {.at = request->eviction_hard, .len = request->n_eviction_hard},
        .eviction_soft = {.at = request->eviction_soft, .len = request->n_eviction_soft}};
    CLEANUP(free_charp) char *folder = str_printf("%s" VOLUME_COPIES, step->node.data);
    struct statvfs disk;
    if (statvfs(folder, &disk)) return (mirror_size_t){.bytes = -1};
    return (mirror_size_t){.bytes = pressure_spare(&args, SIGNAL_DISK,
                                                   (int64_t)(disk.f_bavail * disk.f_frsize),
                                                   (int64_t)(disk.f_blocks * disk.f_frsize)),
                           .inodes = pressure_spare(&args, SIGNAL_INODES, (int64_t)disk.f_ffree,
                                                    (int64_t)disk.f_files)};
}

mirror_size_t volume_step_room_for_copy(const node_step_t *step) {
    CLEANUP(free_charp) char *folder = str_printf("%s" VOLUME_COPIES, step->node.data);
    const int64_t percent = step->request->image_gc_high_percent;
    mirror_size_t room = volume_step_room(step);
    struct statvfs disk;
    if (!percent || needed_disks_device(folder) != needed_disks_device(step->node.data) ||
        statvfs(folder, &disk))
        return room;
    const int64_t free_at_limit = (int64_t)(disk.f_blocks * disk.f_frsize) / 100 * (100 - percent);
    const int64_t below_limit = (int64_t)(disk.f_bavail * disk.f_frsize) - free_at_limit;
    // Above the limit the kubelet has deleted them already.
    if (below_limit >= 0 && below_limit < room.bytes) room.bytes = below_limit;
    return room;
}
