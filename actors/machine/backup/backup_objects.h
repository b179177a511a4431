// backup_objects - reads the objects of one namespace, or all volumes, from the file of a backup.
#pragma once
#include "actors/machine/admin/snapshot_ops.h"
#include "actors/machine/backup/backup_gaps.h"
#include "actors/shared/status/covered_volumes.h"
#include "troupe/steps.pb-c.h"

// `file` is the verified content of `path`. The result is in the arena. It may have objects of the
// cluster whose custom kind has the namespace's name.
err_t backup_objects_read(arena_t *arena, const char *path, const snapshot_content_t *file,
                          const char *ns, Steps__PartContent **ret, why_t *why) MUST_USE;
// Also finds what the backup's pods need beside those volumes.
err_t backup_objects_read_volumes(arena_t *arena, const char *path, covered_volumes_t *ret,
                                  backup_gaps_t *ret_gaps, why_t *why) MUST_USE;
