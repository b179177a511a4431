// machine_init - is the first process of a machine of `troupe dev --containers`. It makes the
// machine's mounts and network, starts Troupe, and reaps orphans. Its end is a power cut.
#pragma once
#include "cli/dev/containers/site_access.h"

typedef struct {
    const char *folder; // the cluster's folder
    const char *shared; // see machine_root_enter
    const site_access_t *access;
    size_t index;
    const char *const *boot; // the command that starts Troupe in the background
    bool has_cgroup;
    // It begins when a byte comes, and then sends a why_t. That is empty if Troupe has started.
    int socket_fd;
} machine_init_t;

// Call it as process 1 of new namespaces. SIGTERM stops the pods and Troupe, and then ends it.
[[noreturn]] void machine_init_run(const machine_init_t *init);
