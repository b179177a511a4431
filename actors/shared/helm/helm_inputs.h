// helm_inputs - finds the objects that a Job of Helm reads, and whether they are approved. Pure.
//
// That Job has all rights, so it must read only what a user with all rights has written. Admission
// records each write of another user in an annotation, and the controller holds the chart until an
// administrator overwrites that part or removes the annotation. An object without the annotation
// counts as approved: it may come from an earlier release, an import or a backup.
#pragma once
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"

// The value lists the unapproved keys of a Secret or ConfigMap, separated by spaces.
#define HELM_UNAPPROVED_KEY "troupe.io/helm-unapproved"
#define HELM_WHOLE_OBJECT   "*" // as that value: no part is approved

bool helm_inputs_mark_has(const char *mark, const char *key); // in its list of keys
// `key` "": any part of the object.
bool helm_inputs_is_unapproved(const ProtobufCMessage *object, const char *key);

// Returns the spec of a HelmChart or HelmChartConfig, or NULL. `chart` may be NULL.
const node_t *helm_inputs_spec(arena_t *arena, const ProtobufCMessage *chart);
// Returns the namespace of the release of a chart in `namespace_name`.
const char *helm_inputs_target(const node_t *spec, const char *namespace_name);
bool helm_inputs_is_unmanaged(const ProtobufCMessage *chart);
// Returns true if the spec names this Secret or ConfigMap.
bool helm_inputs_has_name(const node_t *spec, bool is_secret, const char *name);
// Returns the release of which Helm takes this Secret or ConfigMap for a revision, or NULL.
const char *helm_inputs_release(const ProtobufCMessage *object);
