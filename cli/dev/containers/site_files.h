// site_files - writes the folders and the configuration of a new machine of a site.
#pragma once
#include "runtime/base/why.h"

typedef struct {
    const char *folder; // of the cluster
    bool has_cgroup;
    bool has_crun;          // one that fits containerd
    const char *registries; // the text of registries.yaml; NULL: none
} site_files_t;

err_t site_files_write(const site_files_t *files, size_t index, why_t *why) MUST_USE;
