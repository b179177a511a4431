// builtin - the topology files that the program carries, so that `troupe up` needs no file at all.
#pragma once
#include "runtime/base/bytes.h"

#define BUILTIN_CLOSED_MASTER "@all-in-one-master" // see closed_master.h

// "all-in-one" → the text of configs/all-in-one.yaml as it was built in; {0}: no such topology.
bytes_t builtin_topology(const char *name);
const char *builtin_service(void); // the unit for systemd
