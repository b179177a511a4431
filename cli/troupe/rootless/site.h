// site - runs the machines of `troupe dev --containers` for an ordinary user.
//
//     troupe dev ── site ─┬─ slirp4netns             in the user's namespaces
//                         ├─ ports                   forwards, and the cache of layers
//                         └─ init of node-1 … N      troupe init or join; containerd
//
// The site is the root of a user namespace, and has a bridge that joins the machines. Each process
// is killed when its parent exits. Machines ask for faults through a FIFO (dev_machine.h).
#pragma once
#include "runtime/base/why.h"

typedef struct {
    const char *folder;     // the cluster's folder
    const char *cache;      // the user's folder for what clusters share
    const char *registries; // a registries.yaml, which need not exist
    const char *cgroup;     // see site_cgroup_take; NULL: none
    const char *program;    // troupe
    size_t machines, masters;
    int api_port;  // on 127.0.0.1
    int status_fd; // gets "ready" (child_status.h)
} site_options_t;

// Call it in a process without threads that blocks SIGTERM. It returns at that signal, when the
// machines and their files are gone.
err_t site_run(const site_options_t *options, why_t *why) MUST_USE;
