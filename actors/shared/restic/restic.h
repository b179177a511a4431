// restic - runs restic on one repository, with low priority and a limit on its memory.
//
// It ends with this process. It is killed at its deadline, and when it has read nothing for five
// minutes, nor written a restored file. Long work reports its progress (node_step.h).
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define RESTIC_CACHE "restic-cache" // in the data folder

typedef struct {
    arena_t *arena;
    const char *repository, *password;
    const char *name;             // the end of `repository`: "cluster" or "volumes/NAME"
    const char *const *variables; // "NAME=VALUE": the credentials of the location
    size_t variables_len;
    const char *data_dir;
    const char *subject;             // begins each report of progress; NULL: there are none
    int64_t deadline_ms;             // monotonic; 0: none. With one, restic has the normal priority
    int64_t stall_ms;                // it is killed after so long without progress; 0: five minutes
    bool writes_files;               // so its writes are progress, too
    bool hides_warnings;             // the caller reads them
    bool has_no_terminal;            // so ssh cannot ask, as in a backup
    const char *unmount_file;        // it is killed when this file appears; may be NULL
    const char *(*check)(void *arg); // it is killed when this returns a reason; may be NULL
    void *check_arg;
    int input_fd, output_fd; // 0: none, and the output is returned
    const char *volume;      // the PersistentVolume of the repository; NULL: none, or not known
    bool skips_cache;        // restic_snapshots_try reads each snapshot from the repository
    bool has_had_copies;     // the cluster has written to the repository before
    const char *mistake;     // why the repository must not be created; NULL: it may
} restic_t;

typedef struct {
    const char *output;
    const char *warnings;  // its standard error. Several commands only warn when they fail
    bool lacks_repository; // it has failed with a definite "not found"
} restic_result_t;

// `words` end with NULL. ERR_TIMEOUT: it was killed. ERR_NOT_FOUND: a backup lacks only
// files that were deleted meanwhile. `ret` may be NULL, and is also set after an error. The first
// warnings of a successful run are reported.
err_t restic_run(const restic_t *r, const char *const *words, restic_result_t *ret,
                 why_t *why) MUST_USE;
#define RESTIC_WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

// Replaces this process by restic, which keeps the terminal. It returns only after an error.
err_t restic_exec(const restic_t *r, const char *const *words, size_t len, why_t *why) MUST_USE;
// Returns the command that a user types on a master to run restic with these words.
const char *restic_command(const restic_t *r, const char *words);
