// port_records - reads the host ports of this node's sandboxes from the files of the CNI plugins.
//
// containerd stores the arguments and the result of a sandbox's network after all plugins have run,
// and deletes that file when the network is removed. The file survives a reboot. The lease of the
// sandbox's address, in the run folder, does not.
#pragma once
#include "actors/proxy/host_ports.h"

#define PORT_RECORDS_DIR "/var/lib/cni/results"

// Returns the sandboxes of Troupe's network in `dir`, with their ports of one address family.
// Returns false if the folder cannot be read.
bool port_records_read(arena_t *arena, const char *dir, const char *run_dir, bool is_ipv6,
                       port_sandboxes_t *ret_sandboxes) MUST_USE;
