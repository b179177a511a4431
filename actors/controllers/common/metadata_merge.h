// metadata_merge - sets many labels or annotations in one pass. Pure.
//
// object_set_label copies the whole list, so a loop over it needs memory by the square.
#pragma once
#include "runtime/api/kinds.h"

// `entries` are those of any map from text to text, sorted by key. They replace entries with the
// same key. The object borrows their texts.
void metadata_merge_labels(arena_t *arena, ProtobufCMessage *obj, const void *entries, size_t len);
void metadata_merge_annotations(arena_t *arena, ProtobufCMessage *obj, const void *entries,
                                size_t len);
