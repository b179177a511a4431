#include "actors/controllers/common/metadata_merge.h"
#include "runtime/api/message/msg.h"

typedef Meta__ObjectMeta__LabelsEntry merged_entry_t; // all such maps have entries of one shape

// The present list may be shared with another object, so the result is a new one.
static void merge(arena_t *arena, const ProtobufCMessageDescriptor *type, merged_entry_t ***at,
                  size_t *len, const merged_entry_t *const *added, size_t added_len) {
    if (!added_len) return;
    merged_entry_t **all = ARENA_ARRAY(arena, merged_entry_t *, *len + added_len);
    size_t all_len = 0, old = 0;
    for (size_t i = 0; i < added_len; i++) {
        const char *key = or_empty(added[i]->key);
        for (int order; old < *len && (order = strcmp(or_empty((*at)[old]->key), key)) <= 0; old++)
            if (order) all[all_len++] = (*at)[old];
        merged_entry_t *entry = all[all_len++] = msg_new(arena, type);
        entry->key = key;
        entry->value = or_empty(added[i]->value);
    }
    while (old < *len) all[all_len++] = (*at)[old++];
    *at = all;
    *len = all_len;
}

void metadata_merge_labels(arena_t *arena, ProtobufCMessage *obj, const void *entries, size_t len) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    merge(arena, &meta__object_meta__labels_entry__descriptor, &meta->labels, &meta->n_labels,
          entries, len);
}

void metadata_merge_annotations(arena_t *arena, ProtobufCMessage *obj, const void *entries,
                                size_t len) {
    Meta__ObjectMeta *meta = object_meta(arena, obj);
    merged_entry_t **all = (merged_entry_t **)meta->annotations;
    merge(arena, &meta__object_meta__annotations_entry__descriptor, &all, &meta->n_annotations,
          entries, len);
    meta->annotations = (Meta__ObjectMeta__AnnotationsEntry **)all;
}
