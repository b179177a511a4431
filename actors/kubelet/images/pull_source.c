#include "actors/kubelet/images/pull_source.h"
#include <assert.h>

bool pull_source_can_begin(const pull_sources_t *all, pull_source_t source) {
    return source == PULL_SOURCE_NONE || source == PULL_SOURCE_FOLDER ||
           (source == PULL_SOURCE_REGISTRY && !all->from_folder);
}

uint64_t pull_source_begin(pull_sources_t *all, pull_source_t source) {
    assert(pull_source_can_begin(all, source));
    all->from_registry += source == PULL_SOURCE_REGISTRY;
    all->from_folder += source == PULL_SOURCE_FOLDER;
    all->folder_begins += source == PULL_SOURCE_FOLDER;
    return all->folder_begins;
}

bool pull_source_end(pull_sources_t *all, pull_source_t source, uint64_t mark) {
    all->from_registry -= source == PULL_SOURCE_REGISTRY;
    all->from_folder -= source == PULL_SOURCE_FOLDER;
    return source == PULL_SOURCE_REGISTRY && mark != all->folder_begins;
}

bool pull_source_hides_folder(const pull_sources_t *all) {
    return all->from_registry && !all->from_folder;
}
