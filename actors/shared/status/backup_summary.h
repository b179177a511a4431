// backup_summary - what the cluster remembers of its backup repository, in one ConfigMap. Pure.
//
// The catalog itself is too large for an object, and must outlast the cluster. Its number here
// shows every master whether the repository has gone back in time.
#pragma once
#include "actors/shared/problems/problem.h"
#include "k8s/core_v1.pb-c.h"

#define BACKUP_SUMMARY_NAMESPACE "kube-system"
#define BACKUP_SUMMARY_NAME      "troupe-backups"

typedef struct {
    const char *place;            // see volume_coverage_place; NULL: there is no summary
    const char *repository;       // the id of the cluster's repository
    int64_t number;               // the last catalog has it
    int64_t read_ms, all_read_ms; // the last verification; since when all data were read. 0: never
    int64_t due_ms;               // the next verification; 0: none is scheduled
    const char *damaged; // the repositories whose data were not sound, with a space after each
    problems_t problems;
} backup_summary_t;

const char *backup_summary_print(arena_t *arena, const backup_summary_t *s); // a ConfigMap as JSON
backup_summary_t backup_summary_parse(arena_t *arena, const Core__ConfigMap *map);
// Returns the line of `troupe status`, or NULL without a summary.
const char *backup_summary_describe(arena_t *arena, const backup_summary_t *s, int64_t now_wall_ms);
void backup_summary_find_problems(const backup_summary_t *s, int64_t now_wall_ms, problems_t *out);
