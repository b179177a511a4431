#include "actors/kubelet/host/user_paths.h"
#include "actors/kubelet/host/host.h"
#include "actors/kubelet/host/image_volume.h"
#include "actors/kubelet/host/volume_group.h"
#include "actors/kubelet/logs/log_files.h"
#include "actors/kubelet/pod/plan/pod_config.h"
#include "actors/kubelet/stats/cgroup_counts.h"
#include "actors/kubelet/volumes/user_disk.h"
#include "actors/kubelet/volumes/volume_sweep.h"
#include "actors/shared/volumes/lost_paths.h"
#include "runtime/base/fs.h"
#include "runtime/base/hash.h"
#include "runtime/base/utf8.h"
#include <unistd.h>

// ---- which requests -----------------------------------------------------------------------------
static bool is_of_pod(const char *path, const char *data_dir) {
    return has_prefix(path, data_dir) && has_prefix(path + strlen(data_dir), "/pods/");
}

static bool is_step_of_user(const Node__HostStep *step, const char *data_dir) {
    switch (step->kind) {
    case NODE__HOST_STEP__KIND__REQUIRE:
    case NODE__HOST_STEP__KIND__SIZED_VOLUME:
    case NODE__HOST_STEP__KIND__GROW:
    case NODE__HOST_STEP__KIND__IMAGE:
    case NODE__HOST_STEP__KIND__SUBPATH: // also in an emptyDir: a link may lead anywhere
    case NODE__HOST_STEP__KIND__MOUNT_POINT: return true;
    case NODE__HOST_STEP__KIND__VOLUME: return !is_of_pod(step->path, data_dir);
    default: return false;
    }
}

// Returns the number of files that take about as long.
static size_t mount_cost(const Node__HostStep *step) {
    enum { IMAGE_COST = 100, TMPFS_COST = 5 };
    switch (step->kind) {
    case NODE__HOST_STEP__KIND__IMAGE: return IMAGE_COST;
    case NODE__HOST_STEP__KIND__TMPFS:
    case NODE__HOST_STEP__KIND__SECRETS: return TMPFS_COST;
    case NODE__HOST_STEP__KIND__POD_LINK: return !is_empty(step->source);
    default: return 0;
    }
}

bool user_paths_has_many_files(const Node__HostPrepare *all) {
    enum { INODES_MAX = 1000 }; // they take about a tenth of a second
    size_t inodes = 0;
    for (size_t i = 0; i < all->n_steps; i++) inodes += mount_cost(all->steps[i]);
    for (size_t i = 0; i < all->n_steps && inodes <= INODES_MAX; i++)
        for (size_t k = 0; k < all->steps[i]->n_files; k++)
            for (const char *at = all->steps[i]->files[k]->path; at; at = strchr(at + 1, '/'))
                inodes++;
    return inodes > INODES_MAX;
}

static bool is_of_volume(const Node__HostStep *step) {
    return step->kind == NODE__HOST_STEP__KIND__FILES || mount_cost(step);
}

void user_paths_divide(arena_t *arena, const Node__HostPrepare *all, const char *data_dir,
                       Node__HostPrepare *ret_own, Node__HostPrepare *ret_of_user) {
    *ret_own = *ret_of_user = *all;
    ret_own->n_steps = ret_of_user->n_steps = 0;
    ret_own->steps = ARENA_ARRAY(arena, Node__HostStep *, all->n_steps + 1);
    ret_of_user->steps = ARENA_ARRAY(arena, Node__HostStep *, all->n_steps + 1);
    bool has_many_files = user_paths_has_many_files(all);
    for (size_t i = 0; i < all->n_steps; i++) {
        bool is_aside = is_step_of_user(all->steps[i], data_dir) ||
                        (has_many_files && is_of_volume(all->steps[i]));
        Node__HostPrepare *part = is_aside ? ret_of_user : ret_own;
        part->steps[part->n_steps++] = all->steps[i];
    }
}

const char *user_paths_prepare_key(arena_t *arena, const char *sender,
                                   const Node__HostPrepare *all) {
    uint64_t hash = 0;
    for (size_t i = 0; i < all->n_steps; i++)
        hash = hash_fnv64a_more(hash, all->steps[i]->path, strlen(all->steps[i]->path) + 1);
    return arena_printf(arena, "prepare %s %llx", sender, (unsigned long long)hash);
}

// The last unmount of a file system waits for its server.
bool user_paths_are_removed(const Node__HostRemove *request, const kubelet_args_t *args) {
    CLEANUP(free_charp)
    char *images = str_printf("%s/" IMAGE_VOLUMES_FOLDER, or_empty(request->image_volumes_of));
    if (!is_empty(request->image_volumes_of) && access(images, F_OK) == 0) return true;
    for (size_t i = 0; i < request->n_paths; i++) {
        const char *path = request->paths[i];
        if (!is_of_pod(path, args->data_dir)) return true;
        CLEANUP(free_charp)
        char *mounts = str_printf(has_suffix(path, "/subpaths") ? "%s" : "%s/subpaths", path);
        if (access(mounts, F_OK) == 0) return true;
    }
    return false;
}

// ---- on the side thread -------------------------------------------------------------------------
static err_t guard_disk(side_work_t *work, const Node__HostStep *step) {
    return step->is_on_user_disk ? user_disk_guard(work->data_dir, step->path, &work->why) : ERR_OK;
}

// They come before all other steps, because sub-paths may lie in them.
static err_t mount_images(side_work_t *work) {
    const Node__HostPrepare *request = work->request;
    const image_runtime_t runtime = {work->socket, work->mounts_of};
    for (size_t i = 0; i < request->n_steps; i++) {
        const Node__HostStep *step = request->steps[i];
        if (step->kind == NODE__HOST_STEP__KIND__IMAGE &&
            image_volume_mount(&runtime, step->source, step->path, &work->why))
            return ERR_IO;
    }
    return ERR_OK;
}

static err_t check_not_lost(side_work_t *work, const Node__HostStep *step) {
    if (step->kind == NODE__HOST_STEP__KIND__REQUIRE)
        return lost_paths_check(work->data_dir, step->path, step->host_path_type, &work->why);
    if (step->kind != NODE__HOST_STEP__KIND__SUBPATH || is_empty(step->host_path_type))
        return ERR_OK;
    CLEANUP(free_charp) char *path = str_printf("%s/%s", step->path, step->below);
    return lost_paths_check(work->data_dir, path, step->host_path_type, &work->why);
}

err_t user_paths_prepare(side_work_t *work) {
    const Node__HostPrepare *request = work->request;
    err_t err = mount_images(work);
    for (size_t i = 0; i < request->n_steps && !err; i++) {
        const Node__HostStep *step = request->steps[i];
        work->path = is_empty(step->source) ? step->path : step->source;
        const Node__HostPrepare one = {.n_steps = 1, .steps = &request->steps[i]};
        if (step->volume && !step->volume->is_replicated)
            err = volume_sweep_prepare(step->path, step->volume, &work->why);
        if (!err) err = guard_disk(work, step);
        if (!err) err = check_not_lost(work, step);
        if (!err) err = host_prepare(&one, work->mounts_of, &work->why);
        // Once the volume counts as used, a folder that a power cut has lost is not made again.
        if (!err && step->kind == NODE__HOST_STEP__KIND__VOLUME && !step->must_exist)
            fs_sync_parent(step->path);
        if (!err) err = guard_disk(work, step); // it records only a folder that exists
    }
    return err;
}

err_t user_paths_remove(side_work_t *work) {
    const char *pod = ((const Node__HostRemove *)work->request)->image_volumes_of;
    const image_runtime_t runtime = {work->socket, work->mounts_of};
    if (!is_empty(pod) && image_volumes_remove(&runtime, pod, &work->why)) return ERR_UNAVAILABLE;
    removal_t later;
    removal_init(&later, arena_printf(&work->arena, "%s/" HOST_TRASH, work->data_dir));
    (void)host_remove(work->request, &later, work->mounts_of);
    removal_done(&later);
    work->reply = msg_new(&work->arena, &node__host_remove_reply__descriptor);
    return ERR_OK;
}

err_t user_paths_sweep(side_work_t *work) {
    Node__HostSweepReply *reply = NULL;
    err_t err = volume_sweep_run(&work->arena, work->request, work->data_dir, work->mounts_of,
                                 &reply, &work->why);
    work->reply = &reply->base;
    return err;
}

err_t user_paths_count(side_work_t *work) {
    const Node__HostCount *request = work->request;
    Node__HostCountReply *reply = (Node__HostCountReply *)work->reply;
    reply->volumes = ARENA_ARRAY(&work->arena, Node__VolumeCounts *, request->n_volumes);
    for (size_t i = 0; i < request->n_volumes; i++)
        reply->volumes[reply->n_volumes++] = volume_counts(&work->arena, request->volumes[i]);
    return ERR_OK;
}

err_t user_paths_set_group(side_work_t *work) {
    const Node__HostMeasure *request = work->request;
    why_t first = {0};
    for (size_t i = 0; i < request->n_paths; i++) {
        work->path = request->paths[i];
        volume_group_set_all(request->paths[i], request->gives_to, &first);
    }
    text_t error = {.arena = &work->arena}; // it may quote a file's name
    utf8_add_mended(&error, first.text, strlen(first.text));
    Node__HostMeasureReply *reply = msg_new(&work->arena, &node__host_measure_reply__descriptor);
    reply->group_error = text_str(&error);
    work->reply = &reply->base;
    return ERR_OK;
}

err_t user_paths_read_log(side_work_t *work) {
    Node__HostReadLogReply *reply = msg_new(&work->arena, &node__host_read_log_reply__descriptor);
    work->reply = &reply->base;
    return log_files_read(&work->arena, work->node_log_dir, work->request, reply, &work->why);
}
