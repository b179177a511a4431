// log_files - reads the node's log folder for the page /logs/. May block.
//
// A client chooses the path. It is opened one name at a time, without ".." and without following
// symbolic links, so it cannot leave the folder.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

enum { LOG_FILES_PART_BYTES = 128 << 10, LOG_FILES_NAMES_MAX = 10 * 1000 };

// Fills `reply` with a part of a regular file, or with the names in a folder.
// ERR_NOT_FOUND; ERR_FORBIDDEN: the path has "..", a link or a special file; ERR_TOO_LARGE.
err_t log_files_read(arena_t *arena, const char *root, const Node__HostReadLog *wanted,
                     Node__HostReadLogReply *reply, why_t *why) MUST_USE;
