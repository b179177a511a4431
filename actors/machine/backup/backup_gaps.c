#include "actors/machine/backup/backup_gaps.h"
#include "actors/kubelet/images/registry.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "actors/shared/volumes/left_out.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/api/helpers/volumes.h"
#include "runtime/api/message/repeated.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/shell_word.h"

typedef struct {
    arena_t *arena;
    const backup_gaps_view_t *view;
    const ProtobufCMessage *const *volumes;
    map_t imported;   // whole names
    map_t copied;     // those that a backup has
    map_t namespaces; // name -> Core__Namespace
    map_t paths;      // "NAMESPACE PATH" of host paths
    map_t found;      // "OWNER WHAT"
    VEC(backup_gap_t) gaps;
} gap_finder_t;

static void add_gap(gap_finder_t *f, backup_gap_t gap) {
    if (!map_put(&f->found, arena_printf(f->arena, "%s %s", gap.owner, gap.what), f))
        vec_push(&f->gaps, gap);
}

// `node` is empty if it is not known.
static bool has_joined(const gap_finder_t *f, const char *node, const char *path) {
    return joined_folder_any_holds(f->volumes, f->view->volumes.len, node, path);
}

static const char *place_of(const gap_finder_t *f, const char *node, const char *path) {
    return is_empty(node) ? path : arena_printf(f->arena, "%s on %s", path, node);
}

// A tenant chooses the path, and an administrator types the command.
static const char *advise_folder(const gap_finder_t *f, const char *node, const char *path) {
    const char *trimmed = joined_folder_trim(f->arena, path);
    if (joined_folder_mistake(arena_printf(f->arena, "any:%s", trimmed)))
        return "move the data to a claim, since that path cannot join";
    const char *folder = arena_printf(f->arena, "%s:%s", is_empty(node) ? "NODE" : node, trimmed);
    return arena_printf(f->arena, "type `sudo troupe volume add-folder %s`",
                        shell_word(f->arena, folder));
}

// Returns the words that add an entry to the list of an object, or nullptr if that has it.
static const char *opt_out_by_list(const gap_finder_t *f, const char *kind, const char *name,
                                   const ProtobufCMessage *object, const char *entry) {
    const char *listed =
        or_empty(object ? object_annotation(object, HOST_DATA_WITHOUT_KEY) : nullptr);
    if (strstr(arena_printf(f->arena, ",%s,", listed), arena_printf(f->arena, ",%s,", entry)))
        return nullptr;
    const char *value =
        arena_printf(f->arena, HOST_DATA_WITHOUT_KEY "=%s%s%s", listed, *listed ? "," : "", entry);
    return arena_printf(f->arena, "%s %s --overwrite %s", kind, name, shell_word(f->arena, value));
}

// ---- pods ---------------------------------------------------------------------------------------
static void add_unless_listed(gap_finder_t *f, const Core__Pod *pod, const char *entry,
                              const char *what, const char *join) {
    const char *name = pod->metadata->namespace_;
    const char *opt_out =
        opt_out_by_list(f, "namespace", name, map_get(&f->namespaces, name), entry);
    if (opt_out)
        add_gap(f, (backup_gap_t){.owner = name, .what = what, .join = join, .opt_out = opt_out});
}

static void add_host_path(gap_finder_t *f, const Core__Pod *pod, const Core__VolumeMount *mount,
                          const Core__HostPathVolumeSource *host) {
    const char *node = pod->spec->nodename, *path = or_empty(host->path);
    if (!host_data_may_be_at(path, host->type)) return;
    const char *key = arena_printf(f->arena, "%s %s", pod->metadata->namespace_, path);
    const bool is_known = map_put(&f->paths, key, f);
    if ((is_known && is_empty(node)) ||
        has_joined(f, node, host_data_mounted_path(f->arena, path, mount)))
        return;
    const char *name = has_prefix(or_empty(host->type), "File") ? strrchr(path, '/') : nullptr;
    const char *folder = name ? arena_strndup(f->arena, path, (size_t)(name - path)) : path;
    add_unless_listed(f, pod, path, place_of(f, node, path), advise_folder(f, node, folder));
}

static void add_share(gap_finder_t *f, const Core__Pod *pod, const Core__NFSVolumeSource *nfs) {
    const char *share = arena_printf(f->arena, "%s:%s", or_empty(nfs->server), or_empty(nfs->path));
    add_unless_listed(f, pod, share, arena_printf(f->arena, "the share %s", share),
                      "mount it by a claim with the annotation " BACKUP_OPT_OUT_KEY "=true");
}

static void add_mounts(gap_finder_t *f, const Core__Pod *pod, const Core__Container *c) {
    for (size_t i = 0; i < c->n_volumemounts; i++) {
        const Core__VolumeMount *mount = c->volumemounts[i];
        const Core__Volume *v = REPEATED_NAMED(pod->spec, volumes, or_empty(mount->name));
        const Core__VolumeSource *source = v && !mount->readonly ? v->volumesource : nullptr;
        if (source && source->hostpath) add_host_path(f, pod, mount, source->hostpath);
        if (source && source->nfs && !source->nfs->readonly) add_share(f, pod, source->nfs);
    }
}

static void add_image(gap_finder_t *f, const Core__Pod *pod, const char *image) {
    CLEANUP(free_charp) char *name = image_whole_name(image);
    char *digest = name ? strchr(name, '@') : nullptr;
    if (digest) *digest = 0;
    if (name && map_get(&f->imported, name) && !map_get(&f->copied, name))
        add_unless_listed(f, pod, image, arena_printf(f->arena, "the imported image %s", image),
                          "type `sudo troupe image import FILE` on a master");
}

static void add_containers(gap_finder_t *f, const Core__Pod *pod, Core__Container *const *all,
                           size_t len) {
    for (size_t i = 0; i < len; i++) {
        add_mounts(f, pod, all[i]);
        add_image(f, pod, all[i]->image);
    }
}

// An image that a pod names by its digest has only the name of its repository.
static void add_imported(gap_finder_t *f, const ProtobufCMessage *node, map_t *names) {
    char *rest = arena_strdup(f->arena, or_empty(object_annotation(node, HOST_DATA_IMAGES_KEY)));
    for (char *name; (name = strsep(&rest, ","));) {
        map_put(names, name, f);
        const char *tag = strchr(name, '@') ? strchr(name, '@') : strrchr(name, ':');
        if (tag) map_put(names, arena_strndup(f->arena, name, (size_t)(tag - name)), f);
    }
}

// ---- claims -------------------------------------------------------------------------------------
static void add_claim_gap(gap_finder_t *f, const Core__PersistentVolume *volume, const char *what,
                          const char *join) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    add_gap(f, (backup_gap_t){.owner = local_volume_claim(f->arena, volume),
                              .what = what,
                              .join = join,
                              .opt_out = arena_printf(f->arena,
                                                      "pvc -n %s %s " BACKUP_OPT_OUT_KEY "=false",
                                                      claim->namespace_, claim->name)});
}

static void add_claim_on(gap_finder_t *f, const Core__PersistentVolume *volume, const char *node) {
    const char *path = host_data_path_of(volume);
    if (!has_joined(f, node, path))
        add_claim_gap(f, volume, place_of(f, node, path), advise_folder(f, node, path));
}

// A volume without a node affinity has a folder on each node on which a pod uses it.
static void add_claim_of_path(gap_finder_t *f, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    const Core__HostPathVolumeSource *host = volume->spec->persistentvolumesource->hostpath;
    if (host && !host_data_may_be_at(host->path, host->type)) return;
    const Core__Node *own =
        local_volume_node(volume, (const ProtobufCMessage *const *)f->view->nodes.at,
                          f->view->nodes.len);
    bool has_pod = false;
    for (size_t i = 0; !own && i < f->view->pods.len; i++) {
        const Core__Pod *pod = (const void *)f->view->pods.at[i];
        if (is_empty(pod->spec->nodename) || !streq(pod->metadata->namespace_, claim->namespace_) ||
            !pod_uses_claim(f->arena, pod, claim->name))
            continue;
        has_pod = true;
        add_claim_on(f, volume, pod->spec->nodename);
    }
    if (!has_pod) add_claim_on(f, volume, own ? own->metadata->name : "");
}

static bool is_read_only(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    return (source->csi && source->csi->readonly) || (source->nfs && source->nfs->readonly) ||
           (volume->spec->n_accessmodes == 1 &&
            REPEATED_HAS(volume->spec, accessmodes, "ReadOnlyMany"));
}

static void add_claim_of_driver(gap_finder_t *f, const Core__PersistentVolume *volume) {
    const Core__ObjectReference *claim = volume->spec->claimref;
    add_claim_gap(f, volume, arena_printf(f->arena, "the volume %s", volume->metadata->name),
                  arena_printf(f->arena,
                               "type `troupectl annotate pvc -n %s %s " BACKUP_OPT_OUT_KEY "=true`",
                               claim->namespace_, claim->name));
}

static void add_left_out(gap_finder_t *f, const Core__PersistentVolume *volume) {
    const char *folder = joined_folder_of(volume);
    const char *node = folder ? joined_folder_node(f->arena, folder) : "";
    for (const char **point = left_out_read(f->arena, volume); *point; point++)
        if (left_out_counts(f->arena, volume, f->volumes, f->view->volumes.len, node, *point))
            add_gap(f, (backup_gap_t){.owner = local_volume_claim(f->arena, volume),
                                      .what = left_out_describe(
                                          f->arena, local_volume_claim(f->arena, volume), *point),
                                      .join = folder ? advise_folder(f, node, *point)
                                                     : "move its files into the volume",
                                      .opt_out = opt_out_by_list(f, "pv", volume->metadata->name,
                                                                 &volume->base, *point),
                                      .is_of_last_copy = true});
}

static void add_volume(gap_finder_t *f, const Core__PersistentVolume *volume,
                       const Core__PersistentVolumeClaim *claim) {
    const bool is_copied =
        local_volume_repository(volume) && local_volume_wants_backup(volume, claim);
    const bool is_block = streq(or_empty(volume->spec->volumemode), "Block");
    if (is_copied) add_left_out(f, volume);
    if (is_copied || !claim || local_volume_opts_out(&claim->base) ||
        local_volume_is_excluded(volume) || !volume->spec->persistentvolumesource ||
        volume_local_folder(volume) || is_read_only(volume))
        return;
    if (is_block)
        add_claim_gap(f, volume, arena_printf(f->arena, "the device %s", volume->metadata->name),
                      "move the data to a claim with a file system");
    else if (host_data_path_of(volume))
        add_claim_of_path(f, volume);
    else if (local_volume_is_mounted_by_driver(volume))
        add_claim_of_driver(f, volume);
}

static void add_claims(gap_finder_t *f, const backup_gaps_view_t *view) {
    CLEANUP(map_done) map_t by_uid = {};
    for (size_t i = 0; i < view->claims.len; i++)
        map_put(&by_uid, object_meta_read(view->claims.at[i])->uid, view->claims.at[i]);
    for (size_t i = 0; i < view->volumes.len; i++) {
        const Core__PersistentVolume *volume = (const void *)view->volumes.at[i];
        const Core__ObjectReference *ref = volume->spec->claimref;
        add_volume(f, volume, ref ? map_get(&by_uid, or_empty(ref->uid)) : nullptr);
    }
}

backup_gaps_t backup_gaps_find(arena_t *arena, const backup_gaps_view_t *view) {
    gap_finder_t f = {.arena = arena,
                      .view = view,
                      .volumes = (const ProtobufCMessage *const *)view->volumes.at};
    const Core__Node *master =
        host_data_images_node((const ProtobufCMessage *const *)view->nodes.at, view->nodes.len);
    if (master) add_imported(&f, &master->base, &f.copied);
    for (size_t i = 0; i < view->nodes.len; i++) add_imported(&f, view->nodes.at[i], &f.imported);
    for (size_t i = 0; i < view->namespaces.len; i++)
        map_put(&f.namespaces, object_meta_read(view->namespaces.at[i])->name,
                view->namespaces.at[i]);
    add_claims(&f, view);
    for (size_t i = 0; i < view->pods.len; i++) {
        const Core__Pod *pod = (const void *)view->pods.at[i];
        add_containers(&f, pod, pod->spec->initcontainers, pod->spec->n_initcontainers);
        add_containers(&f, pod, pod->spec->containers, pod->spec->n_containers);
    }
    backup_gaps_t all = {.len = f.gaps.len, .copies_images = master};
    if (all.len) all.at = arena_dup(arena, f.gaps.at, all.len * sizeof *all.at);
    vec_done(&f.gaps);
    map_done(&f.imported);
    map_done(&f.copied);
    map_done(&f.namespaces);
    map_done(&f.paths);
    map_done(&f.found);
    return all;
}

void backup_gaps_report(backup_gaps_t gaps, problems_t *out) {
    for (const backup_gap_t *gap = gaps.at; gap && gap < gaps.at + gaps.len; gap++)
        PROBLEMS_REPORT(out, PROBLEM_NOT_IN_BACKUP, .name = gap->owner, .object = gap->what,
                        .cause = gap->join, .value = gap->opt_out);
}
