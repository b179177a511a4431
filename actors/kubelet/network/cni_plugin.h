// cni_plugin - prepares a node for a CNI plugin of the user, such as Flannel, Calico or Cilium.
//
// The choice is a file in the data folder, so containerd starts with the right folders while no
// API server is reachable.
#pragma once
#include "actors/kubelet/kubelet.h"

#define CNI_PLUGIN_CONF_DIR "/etc/cni/net.d"
#define CNI_PLUGIN_BIN_DIR  "/opt/cni/bin"
#define CNI_DEBIAN_BIN_DIR  "/usr/lib/cni"

// Returns the folder of the usual plugins: that of the single file, else Debian's.
const char *cni_plugin_usual_dir(arena_t *arena);

char *cni_path(const kubelet_args_t *args) MUST_USE; // of the network configuration; *returned*
bool cni_plugin_is_chosen(const char *data_dir);
// True also deletes Troupe's network configuration and its bridge. Repeated without harm.
err_t cni_plugin_choose(const kubelet_args_t *args, bool has_plugin, why_t *why) MUST_USE;
// Links the standard programs that the plugins' folder lacks: containerd searches only one folder.
void cni_plugin_link_programs(const kubelet_args_t *args);
void cni_plugin_unlink_programs(void); // only those links
