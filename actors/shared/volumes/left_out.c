#include "actors/shared/volumes/left_out.h"
#include "actors/shared/volumes/host_data.h"
#include "actors/shared/volumes/joined_folder.h"
#include "runtime/api/kinds.h"

static const char **split_annotation(arena_t *arena, const Core__PersistentVolume *volume,
                                     const char *key) {
    char *rest = arena_strdup(arena, or_empty(object_annotation(&volume->base, key)));
    const char **all = ARENA_ARRAY(arena, const char *, strlen(rest) / 2 + 2);
    size_t len = 0;
    for (const char *word; (word = strsep(&rest, ","));)
        if (*word) all[len++] = word;
    return all;
}

// A point outside the volume is the target of a link. One inside it is a mount, which no folder
// above it has.
static bool holds(const Core__PersistentVolume *volume, const char *folder, const char *point) {
    const char *own = joined_folder_of(volume);
    const bool is_target = own && !host_data_is_within(point, joined_folder_path(own));
    return is_target ? host_data_is_within(point, folder) : streq(folder, point);
}

bool left_out_counts(arena_t *arena, const Core__PersistentVolume *volume,
                     const ProtobufCMessage *const *all, size_t len, const char *node,
                     const char *point) {
    for (const char **at = split_annotation(arena, volume, HOST_DATA_WITHOUT_KEY); *at; at++)
        if (host_data_is_within(point, *at)) return false;
    for (size_t i = 0; i < len; i++) {
        const char *folder = joined_folder_of((const Core__PersistentVolume *)all[i]);
        if (folder && (is_empty(node) || joined_folder_is_on(folder, node)) &&
            holds(volume, joined_folder_path(folder), point))
            return false;
    }
    return true;
}

const char **left_out_read(arena_t *arena, const Core__PersistentVolume *volume) {
    return split_annotation(arena, volume, LEFT_OUT_KEY);
}

const char *left_out_describe(arena_t *arena, const char *owner, const char *point) {
    const bool has_links = streq(owner, HOST_DATA_IMAGES) || joined_folder_is_meant(owner);
    return arena_printf(arena, "the %s %s", has_links ? "link or mount" : "mount", point);
}
