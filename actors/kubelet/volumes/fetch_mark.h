// fetch_mark - notices that a folder from the location is older than the location's copies.
//
// A trial restore leaves the folders that it has fetched, while the real cluster goes on making
// copies. A later restore on that machine would keep them, and its first backup would make them the
// newest copies. So the mark has the time of the newest copy, until this node makes one itself.
// `folder` is the path of a volume's folder.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Call it before `fetched` becomes `folder`.
err_t fetch_mark_write(arena_t *arena, const char *folder, const char *fetched, int64_t newest_ms,
                       why_t *why) MUST_USE;
bool fetch_mark_exists(arena_t *arena, const char *folder);
// Returns ERR_CONFLICT if a copy is later than the fetch. The mark records that, so later calls
// need no `newest_ms`, and pass 0.
err_t fetch_mark_check(arena_t *arena, const char *folder, const char *claim, int64_t newest_ms,
                       why_t *why) MUST_USE;
void fetch_mark_remove(arena_t *arena, const char *folder);
