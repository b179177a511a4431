// pull_source - decides when containerd's configuration has the registry of the images folder.
// Pure.
//
// containerd asks each configured host for an image's content, and reports only the error of the
// first one. The folder's "not found" would hide the reason of a real registry, such as 429. So the
// folder is left out while images are pulled that neither it nor a master has.
//
// All pulls share one configuration. A call that needs the folder never waits, and puts it back; a
// pull from a registry begins only when no such call runs.
#pragma once
#include "runtime/base/err.h"

typedef enum {
    PULL_SOURCE_NONE,    // the call pulls nothing, or containerd is not ours
    PULL_SOURCE_UNKNOWN, // a pull that has not been looked up
    PULL_SOURCE_ASKED,   // the masters are being asked
    PULL_SOURCE_FOLDER,
    PULL_SOURCE_REGISTRY,
} pull_source_t;

// Counts the calls in progress.
typedef struct {
    size_t from_folder, from_registry;
    uint64_t folder_begins; // so far
} pull_sources_t;

bool pull_source_can_begin(const pull_sources_t *all, pull_source_t source);
// Returns the mark for pull_source_end.
uint64_t pull_source_begin(pull_sources_t *all, pull_source_t source);
// Returns whether the folder was put back during this pull from a registry.
bool pull_source_end(pull_sources_t *all, pull_source_t source, uint64_t mark);
bool pull_source_hides_folder(const pull_sources_t *all);
