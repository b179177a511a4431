// host_ports - finds the rules of pods' host ports in the output of iptables-save. Pure.
//
// The CNI plugin portmap writes them once, when a pod starts. The proxy writes them again after a
// flush, and `troupe reset` removes them. Rules of other CNI networks (Podman) are left alone.
#pragma once
#include "runtime/base/text.h"

// Appends the lines of `saved` that host ports of pods need.
void host_ports_read(const char *saved, text_t *out);
// Appends input for iptables-restore --noflush that adds the lines of `kept` that `saved` lacks.
// `kept` comes from host_ports_read.
void host_ports_restore(const char *kept, const char *saved, text_t *out);
// Appends input that removes them. The plugin's common chains stay if another network uses them.
void host_ports_cleanup(const char *saved, text_t *out);
