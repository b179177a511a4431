// run_reports - names the files in the run folder in which a master's own jobs report failures.
// `troupe status` prints them. The node's agent shows to other masters that they exist.
#pragma once

#define BACKUP_FAILURE_FILE    "backup-failed"    // why the last scheduled one failed
#define MANIFEST_PROBLEMS_FILE "manifests-failed" // a line for each problem
#define CRASH_LOOP_FILE        "process-failing"  // empty; on workers, too

// Removes these files, for a machine that leaves its cluster.
void run_reports_remove(const char *run_dir);
