// import_settings - finds the settings that make Troupe behave like the imported cluster. Pure.
//
// k3s writes its arguments into an annotation of each Node, from its config.yaml, its further files
// and its command line alike. Ranges and domain of other clusters follow from their objects.
#pragma once
#include "actors/machine/check/former_k3s.h"
#include "actors/machine/import/import_objects.h"

// Returns the last value of an argument of k3s on this Node, such as "data-dir"; NULL: none.
const char *import_k3s_argument(arena_t *arena, const import_object_t *node, const char *name);
const char *import_k3s_data(arena_t *arena, const import_object_t *node); // its data folder
// Returns true if the uninstall script deletes the path. `data` is the data folder of k3s.
bool import_path_is_of_k3s(const char *path, const char *data);
bool import_path_is_below(const char *path, const char *folder);
bool import_node_is_of_k3s(const import_object_t *node); // NULL is not
bool import_k3s_refuses_anonymous(const import_object_t *node);
bool import_node_is_master(const import_object_t *node);
const char *import_node_address(const import_object_t *node); // or ""
// Returns the Service that pods ask for names, unless that is kube-system/kube-dns.
const import_object_t *import_own_dns_service(const import_objects_t *all);

// Returns a map from keys of config.yaml to strings; commas separate the items of a list. `node`
// may be NULL. `issuer` is that of the source's tokens. Call these two before import_omit.
node_t *import_machine_settings(import_objects_t *all, const import_object_t *node,
                                const char *issuer);
// Returns a map with values for the ConfigMap of network_settings.h.
node_t *import_cluster_settings(import_objects_t *all);
