// helm_release - summarizes the revisions that Helm has stored of a release, by their labels. Pure.
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/client/informer.h"

enum { HELM_REVISIONS_KEPT = 10 }; // as by `helm upgrade`

typedef struct {
    // No revision has been deployed yet. False if the chart's driver stores none in the cluster.
    bool is_new;
    bool is_unapproved; // helm_inputs.h
    // An old failed revision of a new release, or NULL. `helm install` deletes none by itself.
    const record_t *surplus;
} helm_release_t;

// Returns the kind in which Helm stores the release of a chart, or NULL.
const kind_t *helm_release_kind(const node_t *spec);
// Indexes Secrets and ConfigMaps by the name of their release.
size_t helm_release_index(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]);
// `revisions` are those of one name in all namespaces.
helm_release_t helm_release_of(records_t revisions, const char *namespace_name);
