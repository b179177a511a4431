// site - runs the machines of `troupe dev --containers` for an ordinary user.
//
//     troupe dev ── site ─┬─ slirp4netns, relay      in the user's namespaces
//                         ├─ ports                   forwards, and the cache of layers
//                         └─ init of node-1 … N      troupe init or join; containerd
//
// The site is the root of a user namespace, and has a bridge that joins the machines. Each process
// is killed when its parent exits. Machines ask for faults through a FIFO (dev_machine.h).
#pragma once
#include "cli/dev/containers/site_access.h"

typedef struct {
    const char *folder;     // the cluster's folder
    const char *cache;      // the user's folder for what clusters share
    const char *registries; // a registries.yaml, which need not exist
    const char *cgroup;     // see site_cgroup_take; NULL: none
    const char *program;    // troupe
    const site_access_t *access;
    size_t machines, masters;
    bool has_run;                              // the folder has the machines of an earlier run
    bool (*is_disposable)(const char *folder); // asked at the end
    const char *host_address;                  // The forwarded ports listen on it.
    int api_port;                              // on 127.0.0.1
    int status_fd;                             // gets "ready" (child_status.h)
} site_options_t;

// Call it in a process without threads that blocks SIGTERM. It returns at that signal, when the
// machines have ended. If the folder is disposable, they lose their power and their files.
err_t site_run(const site_options_t *options, why_t *why) MUST_USE;
