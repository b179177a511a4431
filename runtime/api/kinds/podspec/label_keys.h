// label_keys - turns the matchLabelKeys and mismatchLabelKeys of a new pod into requirements of its
// selectors, so that later changes of its labels do not change its placement rules. Pure.
#pragma once
#include "runtime/api/kinds/kind.h"

// Adds a requirement for each key that `pod` has as a label. A second call adds nothing.
void label_keys_merge(arena_t *arena, Core__PodSpec *spec, const ProtobufCMessage *pod);
// Takes the stored rules if `spec` only lacks these requirements, so a manifest can be applied
// again.
void label_keys_keep(arena_t *arena, Core__PodSpec *spec, const Core__Pod *stored);
// Returns whether the selector has such a requirement for the key.
bool label_keys_is_merged(const Meta__LabelSelector *selector, const char *key, bool is_match);
