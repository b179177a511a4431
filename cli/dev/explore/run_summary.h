// run_summary - counts the objects of one step of a run, and collects their values. Pure.
//
// Objects of different runs are matched by a label. That is their name if all plain runs have an
// object of this name: "pods default/web-0". Other names are random, and their objects share a
// label: "pods default/web-*".
#pragma once
#include "cli/dev/explore/run_record.h"
#include "runtime/base/map.h"

typedef struct {
    map_t stable; // labels that all plain runs have
    map_t random; // resources of which a plain run has an object without such a label
} run_names_t;

void run_names_init(run_names_t *names, const run_record_t *plain, size_t plain_len);
void run_names_done(run_names_t *names);

typedef struct {
    const char *label, *resource;
    int64_t count; // at the end of the step
    int64_t peak;  // the most at one time, without those that are being deleted
    int64_t low;   // the fewest at one time, likewise
    int64_t live;  // the same at the end
    int64_t creations, deletions;
    map_t values;  // path -> the values at the end, sorted and separated by commas
    map_t changed; // the paths that an update of the step has changed
    map_t removed; // those of them that an update has left without any value
    map_t written; // "PATH\nVALUE" -> object_fact_t, for each value that a write of the step has
                   // set there
} run_group_t;

typedef struct {
    arena_t arena;
    map_t groups; // label -> run_group_t
} run_summary_t;

void run_summary_init(run_summary_t *summary, const run_names_t *names, const run_record_t *run,
                      size_t step);
void run_summary_done(run_summary_t *summary);
// Returns false for statuses and metadata: the order of their changes depends on timing.
bool run_path_is_setting(const char *path);
