// pod_resolver - the files that a pod's resolver reads: /etc/resolv.conf and /etc/hosts.
//
// Pure. A dnsConfig is merged into what the pod's dnsPolicy gives, which may be the node's own
// resolv.conf; hosts of pods on the host network begin with the node's own.
//
// The node's resolv.conf is the file that the option resolvConf names, else /etc/resolv.conf. A pod
// cannot reach a resolver on the node's loopback address. If /etc/resolv.conf names only such
// servers, the pod gets the real ones from the file of systemd-resolved or NetworkManager.
#pragma once
#include "actors/kubelet/pod/plan/pod_config.h"

#define DNS_SERVICE      "kube-dns" // in kube-system
#define NODE_RESOLV_CONF "/etc/resolv.conf"

// Must the scene have OBJECT_DNS?
bool pod_needs_dns_service(const kubelet_args_t *args, const Core__Pod *pod);
// Returns the next file to read for scene.resolv_conf, after `reads` files; NULL: none. The first
// file counts, unless pod_can_reach_servers holds for a later one.
const char *pod_resolv_conf_to_read(const pod_scene_t *scene, unsigned reads, arena_t *arena);
// Does this resolv.conf name a server that is not on a loopback address?
bool pod_can_reach_servers(const char *resolv_conf, arena_t *arena);
// Must the scene have the node's hosts?
bool pod_needs_hosts(const pod_scene_t *scene);

// NULL: a copy of the node's resolv.conf.
Cri__DNSConfig *pod_dns_config(const pod_scene_t *scene, arena_t *arena);
// "": the pod has the node's name.
const char *pod_kernel_hostname(const pod_scene_t *scene, arena_t *arena);
// NULL: the pod sees the node's own file.
const char *pod_hosts_text(const pod_scene_t *scene, arena_t *arena);
