// image_jobs - runs the work on a master's images folder on a thread, since the folder may hang,
// and reports changes of that folder.
//
// One job runs at a time. The owner passes both descriptors to its loop, and uses the members only
// while no job runs.
#pragma once
#include "actors/kubelet/images/image_copy.h"
#include "runtime/io/side_call.h"

typedef enum {
    IMAGE_JOB_READ,  // records `removals`, and reads the folder
    IMAGE_JOB_BEGIN, // begins the copy of the images in `input`
    IMAGE_JOB_WRITE, // adds `input` to the copy
    IMAGE_JOB_ABORT, // deletes the copy
} image_job_t;

typedef struct {
    _Atomic int owners;
    arena_t arena;
    image_folder_t folder;
    int full_percent;
    int watch_fd;             // readable: call image_jobs_take_events; -1: inotify is not available
    _Atomic int parent_watch; // while the folder is missing; else -1
    image_copy_t *copy;       // nullptr: none has begun, or it has ended

    // The input of a job, which is consumed.
    image_job_t job;
    image_marks_t removals;
    text_t input;

    // Its result.
    err_t err;
    why_t why;
    text_t inventory;     // READ: packed; empty unless `takes_part`
    text_t done;          // READ: lines for the log
    bool takes_part;      // READ: the folder is readable, and does not stay apart
    bool may_miss_change; // READ: a change may come without an event
} image_jobs_t;

[[nodiscard]] image_jobs_t *image_jobs_new(const char *images_dir, const char *data_dir,
                                           int full_percent);
// Returns the call, whose descriptor shows its end. nullptr: no thread could be started; the result
// has the error.
[[nodiscard]] side_call_t *image_jobs_start(image_jobs_t *jobs, image_job_t job);
// Reads the events of `watch_fd`, also while a job runs. Returns true if the folder has changed.
bool image_jobs_take_events(image_jobs_t *jobs);
// A job that still runs ends by itself.
void image_jobs_release(image_jobs_t **jobs);
