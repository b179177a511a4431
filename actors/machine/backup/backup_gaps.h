// backup_gaps - finds what pods need, and what no backup has. Pure.
//
// A gap is a host path or an NFS share that a pod writes to, a claim that is not built in, a mount
// inside a volume, or an imported image that a pod runs and no master has. It counts until it has
// joined or opted out.
#pragma once
#include "actors/shared/problems/problem.h"
#include "runtime/api/kinds.h"

typedef struct {
    ProtobufCMessage *const *at;
    size_t len;
} backup_gaps_list_t;

typedef struct {
    backup_gaps_list_t pods; // and behind them those of workloads (workload_pods.h)
    backup_gaps_list_t nodes, namespaces, claims, volumes;
} backup_gaps_view_t;

typedef struct {
    const char *owner;    // "NAMESPACE", "NAMESPACE/CLAIM", or a joined folder
    const char *what;     // "/srv/photos on w1", "the image app:1"
    const char *join;     // the way into the backups, behind "To add it, "
    const char *opt_out;  // the words behind `troupectl annotate`
    bool is_of_last_copy; // the next copy may not have it
} backup_gap_t;

typedef struct {
    backup_gap_t *at;
    size_t len;
    bool copies_images; // a master has imported images
} backup_gaps_t;

// Returns each gap once, in the arena.
backup_gaps_t backup_gaps_find(arena_t *arena, const backup_gaps_view_t *view);
void backup_gaps_report(backup_gaps_t gaps, problems_t *out);
