// host_repair - loads the kernel modules and sets the switches that host_check.h asks for. What
// fails here is not reported: the next check finds it.
#pragma once
#include "runtime/base/text.h"

// All append a line to `done` for each change.
// Loading br_netfilter sends the packets of all bridges through the firewall. With `has_own_bridge`
// that is undone, but only for a module that this call has loaded. May block.
void host_repair_modules(bool has_own_bridge, text_t *done);
// Turns that on, for a pod network whose bridge is not Troupe's.
void host_repair_all_bridges(bool with_ipv6, text_t *done);
// Limits are only raised. Timeouts of connection tracking get the values of kube-proxy, unless an
// administrator has changed them.
void host_repair_switches(text_t *done);
// Sets route_localnet, by which node ports answer on 127.0.0.1. Turn it on only while a rule keeps
// other machines from that address.
void host_repair_localnet(bool is_on, text_t *done);
// Turns IPv4 forwarding on for packets that arrive on one device, which need not exist.
void host_repair_forwarding(const char *device, text_t *done);
// Turns IPv6 forwarding on. Devices that accept router advertisements go on doing so.
void host_repair_ipv6(text_t *done);
