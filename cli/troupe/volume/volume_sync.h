// volume_sync - copies the files of a volume between two nodes with rsync.
//
//     rsync ─► standard output ─► the master's command ─► standard input ─► rsync as a daemon
//
// After the request, the bytes of the two steps belong to rsync. The request's `separator` comes
// before the answer. The sender sees the volume as restic does (volume_stage.h). The receiver can
// only write, and the volume is its root folder.
#pragma once
#include "cli/troupe/restic/volume_steps.h"

// The `pass` of a request. All but the first need the fence of their `run`, and a volume without
// users.
#define VOLUME_PASS_LIVE  "live"  // while pods write
#define VOLUME_PASS_LAST  "last"  // the files whose size or time differs
#define VOLUME_PASS_LINKS "links" // the same, after the receiver has undone its hard links
#define VOLUME_PASS_CHECK "check" // compares all files by checksums, and sends what differs
#define VOLUME_IS_EQUAL   "equal" // the answer of a check that has found no difference

err_t volume_sync_check_program(why_t *why) MUST_USE;
err_t volume_sync_send(const volume_step_t *step, const char *folder, const char *fence,
                       why_t *why) MUST_USE;
// The files are on the disk when it returns.
err_t volume_sync_receive(const volume_step_t *step, const char *folder, why_t *why) MUST_USE;
