// upgrade_cluster - creates an Upgrade with the files of this master, and prints its progress.
//
// The verb runs the same plan by itself for `--check`, and if the cluster cannot: its store refuses
// writes, or this master has no kubelet. It then waits for no other operation.
#pragma once
#include "actors/machine/admin/store_ops.h"

typedef struct {
    const char *const *paths; // the single files
    size_t paths_len;
    int32_t timeout_s; // for one machine to be healthy again
    bool only_checks;  // it ends before the backup
} upgrade_request_t;

err_t upgrade_cluster(const store_ops_t *o, const upgrade_request_t *request, why_t *why) MUST_USE;
