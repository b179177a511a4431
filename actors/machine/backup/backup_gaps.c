#include "actors/machine/backup/backup_gaps.h"
#include "actors/kubelet/images/registry.h"
#include "actors/shared/problems/problem_table.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/local_volume.h"
#include "runtime/base/map.h"
#include "runtime/base/vec.h"
#include "runtime/format/shell_word.h"

typedef struct {
    arena_t *arena;
    map_t imported;   // whole names
    map_t namespaces; // name -> Core__Namespace
    map_t paths;      // "NAMESPACE PATH" of host paths
    map_t found;      // "OWNER WHAT"
    VEC(backup_gap_t) gaps;
} gap_finder_t;

static void add_gap(gap_finder_t *f, backup_gap_t gap) {
    if (!map_put(&f->found, arena_printf(f->arena, "%s %s", gap.owner, gap.what), f))
        vec_push(&f->gaps, gap);
}

// ---- pods ---------------------------------------------------------------------------------------
static void add_unless_listed(gap_finder_t *f, const Core__Pod *pod, const char *entry,
                              const char *what) {
    const char *name = pod->metadata->namespace_;
    const ProtobufCMessage *ns = map_get(&f->namespaces, name);
    const char *listed = or_empty(ns ? object_annotation(ns, BACKUP_GAPS_KEY) : nullptr);
    if (strstr(arena_printf(f->arena, ",%s,", listed), arena_printf(f->arena, ",%s,", entry)))
        return;
    // A tenant chooses the entry, and an administrator types the command.
    const char *value =
        arena_printf(f->arena, BACKUP_GAPS_KEY "=%s%s%s", listed, *listed ? "," : "", entry);
    add_gap(f, (backup_gap_t){.owner = name,
                              .what = what,
                              .opt_out = arena_printf(f->arena, "namespace %s --overwrite %s", name,
                                                      shell_word(f->arena, value))});
}

static const Core__HostPathVolumeSource *host_path_of(const Core__Pod *pod, const char *name) {
    for (size_t i = 0; i < pod->spec->n_volumes; i++) {
        const Core__Volume *v = pod->spec->volumes[i];
        if (v->volumesource && streq(or_empty(v->name), name)) return v->volumesource->hostpath;
    }
    return nullptr;
}

static void add_host_paths(gap_finder_t *f, const Core__Pod *pod, const Core__Container *c) {
    for (size_t i = 0; i < c->n_volumemounts; i++) {
        const Core__VolumeMount *mount = c->volumemounts[i];
        const Core__HostPathVolumeSource *host = host_path_of(pod, or_empty(mount->name));
        if (!host || mount->readonly || !host_data_may_be_at(or_empty(host->path), host->type))
            continue;
        const char *key = arena_printf(f->arena, "%s %s", pod->metadata->namespace_, host->path);
        const bool is_known = map_put(&f->paths, key, f);
        if (!is_empty(pod->spec->nodename))
            add_unless_listed(f, pod, host->path,
                              arena_printf(f->arena, "%s on %s", host->path, pod->spec->nodename));
        else if (!is_known)
            add_unless_listed(f, pod, host->path, host->path);
    }
}

static void add_image(gap_finder_t *f, const Core__Pod *pod, const char *image) {
    CLEANUP(free_charp) char *name = image_whole_name(image);
    char *digest = name ? strchr(name, '@') : nullptr;
    if (digest) *digest = 0;
    if (name && map_get(&f->imported, name))
        add_unless_listed(f, pod, image, arena_printf(f->arena, "the imported image %s", image));
}

static void add_containers(gap_finder_t *f, const Core__Pod *pod, Core__Container *const *all,
                           size_t len) {
    for (size_t i = 0; i < len; i++) {
        add_host_paths(f, pod, all[i]);
        add_image(f, pod, all[i]->image);
    }
}

// An image that a pod names by its digest has only the name of its repository.
static void add_imported(gap_finder_t *f, const ProtobufCMessage *node) {
    char *rest = arena_strdup(f->arena, or_empty(object_annotation(node, HOST_DATA_IMAGES_KEY)));
    for (char *name; (name = strsep(&rest, ","));) {
        map_put(&f->imported, name, f);
        const char *tag = strchr(name, '@') ? strchr(name, '@') : strrchr(name, ':');
        if (tag) map_put(&f->imported, arena_strndup(f->arena, name, (size_t)(tag - name)), f);
    }
}

// ---- claims -------------------------------------------------------------------------------------
static const char *path_of(const Core__PersistentVolume *volume) {
    const Core__PersistentVolumeSource *source = volume->spec->persistentvolumesource;
    if (source && source->local) return source->local->path;
    const Core__HostPathVolumeSource *host = source ? source->hostpath : nullptr;
    return host && host_data_may_be_at(or_empty(host->path), host->type) ? host->path : nullptr;
}

static void add_claims(gap_finder_t *f, const backup_gaps_view_t *view) {
    CLEANUP(map_done) map_t by_uid = {};
    for (size_t i = 0; i < view->claims.len; i++)
        map_put(&by_uid, object_meta_read(view->claims.at[i])->uid, view->claims.at[i]);
    for (size_t i = 0; i < view->volumes.len; i++) {
        const Core__PersistentVolume *volume = (const void *)view->volumes.at[i];
        const Core__ObjectReference *ref = volume->spec->claimref;
        const ProtobufCMessage *claim = ref ? map_get(&by_uid, or_empty(ref->uid)) : nullptr;
        if (!claim || !path_of(volume) || local_volume_opts_out(claim) ||
            local_volume_is_excluded(volume))
            continue;
        add_gap(f,
                (backup_gap_t){.owner = local_volume_claim(f->arena, volume),
                               .what = path_of(volume),
                               .opt_out = arena_printf(f->arena,
                                                       "pvc -n %s %s " BACKUP_OPT_OUT_KEY "=false",
                                                       object_meta_read(claim)->namespace_,
                                                       object_meta_read(claim)->name)});
    }
}

backup_gaps_t backup_gaps_find(arena_t *arena, const backup_gaps_view_t *view) {
    gap_finder_t f = {.arena = arena};
    for (size_t i = 0; i < view->nodes.len; i++) add_imported(&f, view->nodes.at[i]);
    for (size_t i = 0; i < view->namespaces.len; i++)
        map_put(&f.namespaces, object_meta_read(view->namespaces.at[i])->name,
                view->namespaces.at[i]);
    add_claims(&f, view);
    for (size_t i = 0; i < view->pods.len; i++) {
        const Core__Pod *pod = (const void *)view->pods.at[i];
        add_containers(&f, pod, pod->spec->initcontainers, pod->spec->n_initcontainers);
        add_containers(&f, pod, pod->spec->containers, pod->spec->n_containers);
    }
    backup_gaps_t all = {.len = f.gaps.len};
    if (all.len) all.at = arena_dup(arena, f.gaps.at, all.len * sizeof *all.at);
    vec_done(&f.gaps);
    map_done(&f.imported);
    map_done(&f.namespaces);
    map_done(&f.paths);
    map_done(&f.found);
    return all;
}

void backup_gaps_report(backup_gaps_t gaps, problems_t *out) {
    for (size_t i = 0; i < gaps.len; i++)
        PROBLEMS_REPORT(out, PROBLEM_NOT_IN_BACKUP, .name = gaps.at[i].owner,
                        .object = gaps.at[i].what, .value = gaps.at[i].opt_out);
}
