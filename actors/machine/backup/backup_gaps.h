// backup_gaps - finds what pods need, and what no backup has. Pure.
//
// A gap is a host path that a pod writes to, the path of a `hostPath` or `local` volume, or an
// imported image that a pod runs. It counts until it has opted out.
#pragma once
#include "actors/shared/problems/problem.h"
#include "runtime/api/kinds.h"

// On a Namespace: the paths and images that opt out, with commas between them.
#define BACKUP_GAPS_KEY "troupe.io/backup-without"

typedef struct {
    ProtobufCMessage *const *at;
    size_t len;
} backup_gaps_list_t;

typedef struct {
    backup_gaps_list_t pods; // and behind them those of workloads (workload_pods.h)
    backup_gaps_list_t nodes, namespaces, claims, volumes;
} backup_gaps_view_t;

typedef struct {
    const char *owner;   // "NAMESPACE", or "NAMESPACE/CLAIM"
    const char *what;    // "/srv/photos on w1", "the image app:1"
    const char *opt_out; // the command for that
} backup_gap_t;

typedef struct {
    backup_gap_t *at;
    size_t len;
} backup_gaps_t;

// Returns each gap once, in the arena.
backup_gaps_t backup_gaps_find(arena_t *arena, const backup_gaps_view_t *view);
void backup_gaps_report(backup_gaps_t gaps, problems_t *out);
