// envtest_etcd - the stand-in for etcd, and the question that kube-apiserver's stand-in asks it.
//
// It stores nothing itself. It answers envtest's health check, and names its data folder. The store
// runs with the API server, in that folder, so the data outlive a restart as they do in etcd.
#pragma once
#include "cli/dev/envtest_flags.h"

// Serves until `end_fd` is readable, or a signal ends the process.
err_t envtest_etcd_serve(const envtest_etcd_flags_t *flags, int end_fd, why_t *why) MUST_USE;
// Sets `store_dir` and `disk_lines`, in the arena. The folder must be this user's.
err_t envtest_etcd_ask(arena_t *arena, envtest_endpoint_t etcd, dev_options_t *options,
                       why_t *why) MUST_USE;
