// helm_release - summarizes the revisions that Helm has stored of a release, by their labels. Pure.
//
// Only `helm install` runs the install hooks, and only `helm upgrade` compares with an earlier
// revision. So a failed installation whose inputs have changed needs both:
//
//     status, label HELM_INPUTS_KEY   next step
//     failed, other inputs            the repair: `helm upgrade --no-hooks`
//     deployed, HELM_DUE + inputs     the controller deletes the older revisions, and marks it:
//     failed, these inputs            `helm install --replace`
//     deployed, without HELM_DUE      `helm upgrade`, at the next change
#pragma once
#include "runtime/api/tree/node.h"
#include "runtime/client/informer.h"

#define HELM_INPUTS_KEY "troupe.io/helm-install" // a label of revisions: a hash of their inputs
#define HELM_DUE        "due" // begins that label from a repair until the next installation

enum { HELM_REVISIONS_KEPT = 10 }; // as by `helm upgrade`

typedef struct {
    // No installation has succeeded yet. False if the chart's driver stores none in the cluster.
    bool is_new;
    bool is_unapproved;      // helm_inputs.h
    bool is_repaired;        // `last` is a repair that has succeeded
    bool is_pending;         // a Helm has begun `last`, and has not finished it
    const record_t *last;    // the newest revision, or NULL
    const char *inputs;      // its label HELM_INPUTS_KEY, or ""; NULL unless the release is new
    const record_t *surplus; // a revision of a new release that shall be deleted, or NULL
} helm_release_t;

// Returns the kind in which Helm stores the release of a chart, or NULL.
const kind_t *helm_release_kind(const node_t *spec);
// Indexes Secrets and ConfigMaps by the name of their release.
size_t helm_release_index(const ProtobufCMessage *object, const char *ret_keys[INDEX_KEYS_MAX]);
// `revisions` are those of one name in all namespaces.
helm_release_t helm_release_of(records_t revisions, const char *namespace_name);
