// setting_show - prints the value of each setting and its source, for `troupe config show`.
#pragma once
#include "cli/troupe/config/cluster_ops.h"

typedef struct {
    const topology_t *topology;
    const cluster_values_t *cluster; // NULL: no API server answers
    const Core__Service *kubernetes; // it has the cluster's ranges; may be NULL
    const char *const *keys;         // none: all
    size_t keys_len;
} setting_view_t;

// Adds a table. It leaves out the settings of roles that this machine does not run.
// Returns an error if a file has a mistake.
err_t setting_show(text_t *out, const setting_view_t *view, why_t *why) MUST_USE;
