// port_forwards - keeps the forwards of a site equal to its Services, Ingresses and pods.
//
// A forward keeps its port on the computer, also after it was closed and across a stop.
#pragma once
#include "cli/dev/containers/host_paths.h"

typedef struct port_forwards port_forwards_t;

// The forwards listen on `host_address`. Both texts are borrowed. It lasts as long as the process.
port_forwards_t *port_forwards_new(const char *folder, const char *host_address,
                                   host_paths_t paths) MUST_USE;
// Reads the objects if the store has changed, and writes the file SITE_PORTS. While no API server
// answers, the forwards follow the last objects and the machines that are up.
void port_forwards_update(port_forwards_t *forwards);
