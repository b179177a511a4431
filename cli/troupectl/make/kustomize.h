// kustomize - what a kustomization.yaml changes in the objects that it lists. Objects are trees, so
// that they come out as their manifests had them. Pure: files are read by cmd_kustomize.c.
//
// The result is that of `kubectl kustomize`. Fields that are not known here are refused.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/vec.h"

typedef struct {
    node_t *tree;
    const char *first_name; // in its manifest; NULL: as it is now
    const char *old_name;   // before the last change of names
    bool wants_hash;        // a generator made it: its name ends with a hash of its content
} resource_t;
typedef VEC(resource_t) resources_t;

// All but patches, resources and generators. ERR_BAD_REQUEST: a field is unknown or has another
// form.
err_t kustomize_change(arena_t *arena, const node_t *kustomization, resources_t *resources,
                       why_t *why) MUST_USE;
// A patch of the list `patches`: `wanted` is its document, `target` NULL or what it applies to.
err_t kustomize_patch(arena_t *arena, node_t *wanted, const node_t *target, resources_t *resources,
                      why_t *why) MUST_USE;
// The last steps, once for all folders together.
void kustomize_add_hashes(arena_t *arena, resources_t *resources);
void kustomize_sort(resources_t *resources); // kinds that others need come first
