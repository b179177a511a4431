// own_ports - lists the TCP ports of this machine's API and kubelet.
//
// Their processes restart apart from the proxy. A load balancer or HAProxy would find such a port
// free in that time, and take it.
#pragma once
#include <stdint.h>

typedef struct {
    const char *address; // "" or NULL: all
    int64_t port;        // 0 or less: none
} own_port_t;

typedef struct {
    own_port_t api, kubelet;
    const char *data_dir; // has the mark for the ports of other programs (port_wait.h)
} own_ports_t;

// Returns the name of the setting that has given the port away, or NULL. `address` NULL: any.
const char *own_ports_find(const own_ports_t *ports, const char *address, int64_t port);
