// volume_sync - copies the files of a volume between two nodes with rsync.
//
//     rsync ─► standard output ─► the controller ─► standard input ─► rsync as a daemon
//
// The sender sees the volume as restic does (volume_stage.h). The receiver can only write, and the
// volume is its root folder.
#pragma once
#include "actors/shared/operations/node_step.h"

err_t volume_sync_check_program(why_t *why) MUST_USE;
err_t volume_sync_send(const node_step_t *step, const char *folder, const char *fence,
                       why_t *why) MUST_USE;
// The files are on the disk when it returns.
err_t volume_sync_receive(const node_step_t *step, const char *folder, why_t *why) MUST_USE;
