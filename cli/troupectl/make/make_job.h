// make_job - the objects of `create job` and `create cronjob`. Pure: words in, object out.
#pragma once
#include "cli/troupectl/flags.h"
#include "k8s/batch_v1.pb-c.h"
#include "runtime/base/arena.h"

// `command` runs instead of the image's own; it may be empty.
Batch__Job *make_job(arena_t *arena, const char *name, const char *image, const words_t *command);
// The Job that a CronJob would start, now: it is the CronJob's, and counts for its history.
Batch__Job *make_job_of(arena_t *arena, const char *name, const Batch__CronJob *from);
// `restart` NULL: OnFailure.
Batch__CronJob *make_cronjob(arena_t *arena, const char *name, const char *schedule,
                             const char *restart, const char *image, const words_t *command);
