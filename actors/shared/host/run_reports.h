// run_reports - names the files in the run folder in which a master's own jobs report failures.
// `troupe status` prints them. The node's agent shows to other masters that they exist.
#pragma once

#define BACKUP_FAILURE_FILE      "backup-failed"    // why the last scheduled one failed
#define MANIFEST_PROBLEMS_FILE   "manifests-failed" // a line for each problem
#define CRASH_LOOP_FILE          "process-failing"  // empty; on workers, too
#define NO_RESTART_FILE          "would-not-start"  // the same; a start would be refused
#define SETTING_REFUSED_FILE     "setting-refused"  // the same; a shared value would stop it
#define ADDRESS_AWAITED_FILE     "address-awaited"  // the same; the node uses 127.0.0.1 meanwhile
#define MASTER_AWAITED_FILE      "master-awaited"   // the same; no API server has answered yet

// BACKUP_FAILURE_FILE begins with this line if only copies of volumes have failed.
#define BACKUP_FAILURE_OF_COPIES "CopyFailed\n"

// Creates or removes an empty one of these files.
void run_reports_set(const char *run_dir, const char *name, bool exists);
// Removes these files, for a machine that leaves its cluster.
void run_reports_remove(const char *run_dir);
