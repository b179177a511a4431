// former_k3s - keeps Troupe from starting pods on a machine on which k3s may still run them.
//
// Both would write to the same volumes. The guard holds on machines with the folder DATA/import.
#pragma once
#include "actors/machine/topology/topology.h"

#define IMPORT_FOLDER      "import"                      // in the data folder
#define IMPORT_EXPORT      IMPORT_FOLDER "/objects.json" // exists until the store has the objects
#define IMPORT_IMAGES_FILE "images/from-k3s.tar"
#define IMPORT_K3S_DATA    "/var/lib/rancher/k3s"
#define IMPORT_CLIENT_CA   "k3s-client-ca.crt" // in the configuration folder
#define K3S_SOCKET         "/run/k3s/containerd/containerd.sock"
// Has the path of k3s' data folder. It is hidden, so that `troupe reset` does not take it for the
// file of another program.
#define IMPORT_K3S_RECORD  IMPORT_FOLDER "/.k3s-data"

// While this ConfigMap of kube-system exists, the volumes are in k3s' folder.
#define IMPORT_UNFINISHED_NAME "troupe-import"

// Returns the data folder of the k3s whose containers exist on this machine, or NULL.
const char *former_k3s_data_in_use(arena_t *arena);
// Returns that folder, else the one that an import has recorded in `data`, else the default.
const char *former_k3s_find_data(arena_t *arena, const char *data);
// Return the command lines for a machine with this data folder of k3s.
const char *former_k3s_stop_line(arena_t *arena, const char *k3s_data);
const char *former_k3s_reboot_line(arena_t *arena, const char *k3s_data);
const char *former_k3s_prepare_line(arena_t *arena, const char *k3s_data);
// Returns the line that stops k3s on this machine, from its unit and its programs. If that reboots,
// `*ret_reason` is a sentence that says why, else "".
const char *former_k3s_own_stop_line(arena_t *arena, const char *k3s_data, const char **ret_reason);

// Returns what of k3s is still active, or NULL. With `has_no_pods`, Troupe has no containers here,
// so any pod counts.
const char *former_k3s_activity(arena_t *arena, bool has_no_pods);
// Returns true if k3s is disabled, but its pods still run.
bool former_k3s_has_only_pods(arena_t *arena);
// Refuses a data folder that the uninstall script of k3s would delete. `k3s_data` may be NULL.
err_t former_k3s_check_data(const char *data, const char *k3s_data, why_t *why) MUST_USE;
err_t former_k3s_check_start(const topology_vars_t *vars, why_t *why) MUST_USE;
// Takes the volumes of k3s on such a machine (k3s_storage.h). Call it after that check.
err_t former_k3s_take_volumes(const topology_vars_t *vars, why_t *why) MUST_USE;
// Refuses to found a cluster on a machine that waits to join an imported one.
err_t former_k3s_check_founding(const topology_vars_t *vars, why_t *why) MUST_USE;
// Makes DATA/import and checks, if k3s has been a node here of the cluster with this CA.
// `is_new`: Troupe has no cluster on this machine, so each pod is an old one.
err_t former_k3s_check_join(const topology_vars_t *vars, const char *ca_hash, bool is_new,
                            why_t *why) MUST_USE;
