#include "actors/kubelet/cri/containerd_extra.h"
#include "runtime/format/toml.h"
#include "runtime/io/path_probe.h"
#include "runtime/io/typed_file.h"
#include <errno.h>
#include <sys/stat.h>

#define CRI_TABLE "plugins.\"io.containerd.grpc.v1.cri\""
#define VERSION_2 "write version 2 of the format, which has these keys in [" CRI_TABLE "]"

static const struct {
    const char *prefix, *advice;
} refused_keys[] = {
    {"version.", VERSION_2},
    {"plugins.\"io.containerd.cri.v1.", VERSION_2},
    {"imports.", "copy the content of those files into this one"},
    {"root.", "set the kubelet's dataDir instead"},
    {"state.", "set the kubelet's runDir instead"},
    {"grpc.address.", "set the kubelet's runDir instead"},
    {"ttrpc.address.", "set the kubelet's runDir instead"},
    {CRI_TABLE ".sandbox_image.", "set the kubelet's sandboxImage instead"},
    {CRI_TABLE ".cni.bin_dir", "set the kubelet's cniBinDir instead"},
    {CRI_TABLE ".cni.conf_dir.", "set the cluster's podNetwork to none instead"},
    {CRI_TABLE ".registry.config_path.", "use registries.yaml instead"},
    {CRI_TABLE ".registry.mirrors.", "use registries.yaml instead"},
};

// Returns NULL, or the reason why the entry is refused.
static const char *merge_entry(arena_t *arena, const toml_entry_t *entry, toml_t *all) {
    if (streq(entry->key, "version") && strtol(entry->value, NULL, 10) == 2) return NULL;
    const char *dotted = arena_printf(arena, "%s.", entry->key);
    for (size_t i = 0; i < LENGTH_OF(refused_keys); i++)
        if (has_prefix(dotted, refused_keys[i].prefix)) return refused_keys[i].advice;
    toml_entry_t *ours = toml_find_overlap(all, entry->key);
    if (ours && !streq(ours->key, entry->key))
        return arena_printf(arena, "it conflicts with %s; set single keys", ours->key);
    if (ours)
        *ours = *entry;
    else
        vec_push(all, *entry);
    return NULL;
}

err_t containerd_extra_merge(const char *file, const char *extra, text_t *config, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    toml_t all = {0}, added = {0};
    err_t err = toml_parse(&arena, "containerd.toml", text_str(config), &all, why);
    if (!err) err = toml_parse(&arena, file, extra, &added, why);
    for (size_t i = 0; i < added.len && !err; i++) {
        const toml_entry_t *entry = &added.at[i];
        const char *refusal = merge_entry(&arena, entry, &all);
        if (refusal)
            err = why_set(why, ERR_INVALID, "%s:%zu: %s is refused: %s", file, entry->line,
                          entry->key, refusal);
    }
    if (!err && added.len) {
        text_reset(config);
        text_add(config, "# Made by Troupe with " CONTAINERD_EXTRA_FILE "; changes are lost.\n");
        toml_print(&all, config);
    }
    vec_done(&all);
    vec_done(&added);
    return err;
}

err_t containerd_extra_apply(const kubelet_args_t *args, text_t *config, why_t *why) {
    CLEANUP(arena_done) arena_t arena = {0};
    const char *beside = or_empty(args->registries_file), *slash = strrchr(beside, '/');
    if (!slash) return ERR_OK;
    const char *path =
        arena_printf(&arena, "%.*s/" CONTAINERD_EXTRA_FILE, (int)(slash - beside), beside);
    text_t extra;
    err_t err = path_probe(path, why);
    if (err || (lstat(path, &(struct stat){0}) && errno == ENOENT)) return err;
    err = typed_file_read(&arena, path, &extra, why);
    return err ? err : containerd_extra_merge(path, text_str(&extra), config, why);
}
