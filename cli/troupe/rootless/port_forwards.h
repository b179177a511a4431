// port_forwards - keeps the forwards of a site equal to its Services and Ingresses.
#pragma once
#include "runtime/base/why.h"

typedef struct port_forwards port_forwards_t;

// The forwards listen on `host_address`. Both texts are borrowed. It lasts as long as the process.
port_forwards_t *port_forwards_new(const char *folder, const char *host_address) MUST_USE;
// Reads the objects if the store has changed, and writes the file SITE_PORTS. While no API server
// answers, the forwards stay as they are.
void port_forwards_update(port_forwards_t *forwards);
