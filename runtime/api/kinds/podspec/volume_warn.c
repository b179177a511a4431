// volume_warn - warnings about the volumes of a pod, and about old sources of PersistentVolumes.
#include "runtime/api/kinds/podspec/volume.h"
#include "runtime/api/values/quantity.h"

enum { FILES_COMPARED_MAX = 256 }; // of one volume; each is compared with all before it

// ---- old sources --------------------------------------------------------------------------------
static const struct {
    const char *field, *name, *fault;
    bool in_pods_only;
} old_sources[] = {
    {"photonPersistentDisk", "photonPersistentDisk",
     "deprecated in v1.11, non-functional in v1.16+", false},
    {"gitRepo", "gitRepo", "deprecated in v1.11, and disabled by default in v1.33+", true},
    {"scaleIO", "scaleIO", "deprecated in v1.16, non-functional in v1.22+", false},
    {"flocker", "flocker", "deprecated in v1.22, non-functional in v1.25+", true},
    {"storageos", "storageOS", "deprecated in v1.22, non-functional in v1.25+", false},
    {"quobyte", "quobyte", "deprecated in v1.22, non-functional in v1.25+", true},
    {"glusterfs", "glusterfs", "deprecated in v1.25, non-functional in v1.26+", false},
    {"cephfs", "cephfs", "deprecated in v1.28, non-functional in v1.31+", false},
    {"rbd", "rbd", "deprecated in v1.28, non-functional in v1.31+", false},
};

void warn_of_old_source(warnings_t *w, const char *path, const ProtobufCMessage *source) {
    bool in_pod = source && source->descriptor == &core__volume_source__descriptor;
    for (size_t i = 0; source && i < LENGTH_OF(old_sources); i++)
        if ((in_pod || !old_sources[i].in_pods_only) && field_message(source, old_sources[i].field))
            warnings_add(w, "%s.%s: %s", path, old_sources[i].name, old_sources[i].fault);
}

// ---- files that replace each other --------------------------------------------------------------
typedef struct {
    const char *folder, *shown; // the path with a slash behind it; as a warning shows it
} volume_warn_file_t;

typedef struct {
    warnings_t *out;
    field_errors_t quoting;
    const char *volume, *sort;
    const char *source; // of the files that are added now, if the volume is projected; else NULL
    volume_warn_file_t *at;
    size_t len;
} volume_files_t;

static void add_file(volume_files_t *files, const char *path) {
    arena_t *arena = files->quoting.arena;
    size_t len = strlen(or_empty(path));
    while (len && path[len - 1] == '/') len--;
    if (!len || files->len == FILES_COMPARED_MAX || files->out->len == WARNINGS_MAX) return;
    const char *folder = arena_printf(arena, "%.*s/", (int)len, path);
    const char *shown = field_quoted(&files->quoting, arena_strndup(arena, path, len));
    if (files->source) shown = arena_printf(arena, "%s (%s)", shown, files->source);
    for (size_t i = 0; i < files->len; i++)
        if (has_prefix(folder, files->at[i].folder) || has_prefix(files->at[i].folder, folder))
            warnings_add(files->out, "volume \"%s\" (%s): overlapping paths: %s with %s",
                         files->volume, files->sort, shown, files->at[i].shown);
    files->at[files->len].folder = folder;
    files->at[files->len++].shown = shown;
}

static void add_keys(volume_files_t *files, const char **label, const char *kind, const char *name,
                     Core__KeyToPath *const *items, size_t len) {
    if (!len) return;
    *label = arena_printf(files->quoting.arena, "%s %s", kind, field_quoted(&files->quoting, name));
    for (size_t i = 0; i < len; i++) add_file(files, items[i]->path);
}

static void add_downward(volume_files_t *files, const char **label,
                         Core__DownwardAPIVolumeFile *const *items, size_t len) {
    *label = "DownwardAPI";
    for (size_t i = 0; i < len; i++) add_file(files, items[i]->path);
}

static const char *name_in(const Core__LocalObjectReference *reference) {
    return reference ? reference->name : NULL;
}

static void add_projection(volume_files_t *files, const Core__VolumeProjection *p) {
    files->sort = "Projected";
    if (p->configmap) {
        add_keys(files, &files->source, "ConfigMap", name_in(p->configmap->localobjectreference),
                 p->configmap->items, p->configmap->n_items);
    } else if (p->secret) {
        add_keys(files, &files->source, "Secret", name_in(p->secret->localobjectreference),
                 p->secret->items, p->secret->n_items);
    } else if (p->downwardapi) {
        add_downward(files, &files->source, p->downwardapi->items, p->downwardapi->n_items);
    } else if (p->serviceaccounttoken) {
        files->source = "ServiceAccountToken";
        add_file(files, p->serviceaccounttoken->path);
    } else if (!p->clustertrustbundle) {
        warnings_add(files->out, "volume \"%s\" (Projected) has no sources provided",
                     files->volume);
    }
}

static void warn_of_files(warnings_t *w, const char *name, const Core__VolumeSource *s) {
    volume_warn_file_t at[FILES_COMPARED_MAX]; // too large to be zeroed for each volume
    volume_files_t files = {.out = w, .quoting = {.arena = w->arena}, .volume = name, .at = at};
    if (s->configmap)
        add_keys(&files, &files.sort, "ConfigMap", name_in(s->configmap->localobjectreference),
                 s->configmap->items, s->configmap->n_items);
    if (s->secret)
        add_keys(&files, &files.sort, "Secret", s->secret->secretname, s->secret->items,
                 s->secret->n_items);
    if (s->downwardapi)
        add_downward(&files, &files.sort, s->downwardapi->items, s->downwardapi->n_items);
    for (size_t i = 0; s->projected && i < s->projected->n_sources; i++)
        add_projection(&files, s->projected->sources[i]);
}

// ---- a pod's volumes ----------------------------------------------------------------------------
static void warn_of_fraction(warnings_t *w, const char *path, const char *part, const void *entries,
                             size_t len) {
    const char *text = quantity_entry_find(entries, len, "storage");
    quantity_t q;
    if (text && !quantity_parse(text, &q) && quantity_milli(q) % 1000 != 0)
        warnings_add(w,
                     "%s.resources.%s[storage]: fractional byte value \"%s\" is invalid, must be "
                     "an integer",
                     path, part, text);
}

void warn_of_claim_size(warnings_t *w, const char *path,
                        const Core__PersistentVolumeClaimSpec *spec) {
    const Core__VolumeResourceRequirements *r = spec ? spec->resources : NULL;
    if (!r) return;
    warn_of_fraction(w, path, "requests", r->requests, r->n_requests);
    warn_of_fraction(w, path, "limits", r->limits, r->n_limits);
}

void warn_of_volumes(warnings_t *w, const char *prefix, const Core__PodSpec *spec) {
    for (size_t i = 0; i < spec->n_volumes; i++) {
        const Core__VolumeSource *s = spec->volumes[i]->volumesource;
        if (!s) continue;
        const char *path = arena_printf(w->arena, "%sspec.volumes[%zu]", prefix, i);
        warn_of_old_source(w, path, &s->base);
        warn_of_files(w, or_empty(spec->volumes[i]->name), s);
        if (s->ephemeral && s->ephemeral->volumeclaimtemplate)
            warn_of_claim_size(
                w, arena_printf(w->arena, "%s.ephemeral.volumeClaimTemplate.spec", path),
                s->ephemeral->volumeclaimtemplate->spec);
    }
}
