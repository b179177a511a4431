// proc - lists the processes in /proc, and reads /proc/PID/stat (proc_pid_stat(5)).
//
//     CLEANUP(proc_walk_done) proc_walk_t walk = proc_walk_begin();
//     for (pid_t pid; (pid = proc_walk_next(&walk));) …
//
// A pid may belong to another process at any moment, and a pod chooses the names of its processes.
// So open a process with own_process.h before you act on it.
#pragma once
#include "runtime/base/check.h"
#include <dirent.h>
#include <sys/types.h>

typedef struct {
    DIR *folder; // nullptr, with errno: /proc cannot be read, and the walk finds nothing
} proc_walk_t;

proc_walk_t proc_walk_begin(void);
// Returns the next process, or 0 at the end.
pid_t proc_walk_next(proc_walk_t *walk);
void proc_walk_done(proc_walk_t *walk);

constexpr size_t PROC_NAME_BYTES = 16;

// Times are in clock ticks: sysconf(_SC_CLK_TCK) make a second.
typedef struct {
    char name[PROC_NAME_BYTES]; // the longer name of a kernel thread is cut
    char state;                 // 'R', 'S', 'Z', …
    pid_t parent;
    int64_t cpu_ticks;   // in user and kernel mode
    int64_t start_ticks; // since the boot. With the pid, it identifies a process during one boot
    int64_t virtual_bytes;
    int64_t resident_pages;
} proc_stat_t;

// These return false, and all fields are 0, if the process is gone or the line is incomplete.
bool proc_stat_parse(const char *line, proc_stat_t *ret);
bool proc_stat_read(pid_t pid, proc_stat_t *ret);
bool proc_stat_read_own(proc_stat_t *ret);
