// upgrade_cluster - upgrades all machines from this master, and prints its progress.
//
//     plan ─► each machine gets its file and checks ─► backup ─► one trial after the other
//
// It keeps no state: after an interruption it is typed again, and skips the machines that are done.
#pragma once
#include "cli/troupe/admin/store_ops.h"

typedef struct {
    const char *const *paths; // of single files
    size_t paths_len;
    int64_t trial_ms; // for one machine to be healthy again
    bool only_checks; // it ends before the backup
} upgrade_order_t;

err_t upgrade_cluster(const store_ops_t *o, const upgrade_order_t *order, why_t *why) MUST_USE;
