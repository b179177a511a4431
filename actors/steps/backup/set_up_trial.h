// set_up_trial - tries a location from this master and from each node, before the cluster gets it.
#pragma once
#include "actors/machine/backup/location.h"

typedef struct {
    const location_t *location;
    client_t *client;
    const char *const *encrypting; // the masters that need age; ends with NULL
    bool forces;                   // a node that cannot be asked is no error
} set_up_trial_t;

// Opens or creates the cluster's repository, and writes to it. It refuses one that has the backups
// of another cluster.
err_t set_up_trial_on_master(const set_up_trial_t *trial, bool *ret_has_backups,
                             why_t *why) MUST_USE;
// Prints a line for each node.
err_t set_up_trial_on_nodes(const set_up_trial_t *trial, why_t *why) MUST_USE;
