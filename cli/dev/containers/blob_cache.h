// blob_cache - keeps the layers that a node has pulled, for the other nodes and for later clusters.
//
// containerd downloads no blob that is in its folder already. So the cache and the folders of the
// nodes share each blob by hard links. A tag is still resolved by its registry, and is never stale.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// Adds a link for each blob that one of the two folders lacks. `data` is a node's data folder.
void blob_cache_share(const char *cache, const char *data);
// Deletes the oldest blobs until the cache has at most this size.
void blob_cache_trim(const char *cache, int64_t max_bytes);
// Links all files of a folder into another one on the same file system. It goes on after an error.
err_t blob_cache_link_all(const char *from, const char *to, why_t *why) MUST_USE;
