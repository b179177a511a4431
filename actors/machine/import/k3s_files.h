// k3s_files - copies what Troupe needs of the files of k3s on this machine. It changes none of
// them, and replaces a file of Troupe's configuration only by a newer one.
#pragma once
#include "actors/machine/import/import_objects.h"
#include "actors/machine/topology/topology.h"

#define K3S_KUBECONFIG "/etc/rancher/k3s/k3s.yaml"
#define K3S_REGISTRIES "/etc/rancher/k3s/registries.yaml"

typedef struct {
    arena_t *arena;
    const topology_vars_t *vars;
    const char *data, *registries; // k3s' folder and its registries.yaml
} k3s_files_t;

// Fails unless the keys that Troupe takes over can be read.
err_t k3s_files_check_keys(const k3s_files_t *k3s, why_t *why) MUST_USE;
// Notes what will be different, and which files are missing.
void k3s_files_check(const k3s_files_t *k3s, import_objects_t *all);
// Notes only what concerns each machine: room for the images, and options outside the Node.
void k3s_files_check_node(const k3s_files_t *k3s, import_objects_t *all);
// Copies registries.yaml and the CA of clients.
err_t k3s_files_copy_settings(const k3s_files_t *k3s, why_t *why) MUST_USE;
// Does the same, and exports the images while k3s runs.
err_t k3s_files_copy_node(const k3s_files_t *k3s, why_t *why) MUST_USE;
// Copies the user's manifests, the CA of the API, and the key of tokens.
err_t k3s_files_copy_server(const k3s_files_t *k3s, why_t *why) MUST_USE;
// As import_edit_input_t's find_chart; `k3s` is a k3s_files_t.
const char *k3s_files_find_chart(void *k3s, const char *name);
