// custom_scale - checks the fields of a custom object that its scale subresource reads. Pure.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

// Replicas are whole numbers that fit a Scale, and the selector is a text. Fields may be missing.
// `old` may be NULL; what was wrong in it already is accepted.
void custom_scale_validate(const scale_paths_t *paths, const node_t *object, const node_t *old,
                           field_errors_t *errors);
