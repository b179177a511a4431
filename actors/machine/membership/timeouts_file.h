// timeouts_file - keeps the cluster's setting of timeouts (runtime/actor/timeouts.h) in the folder
// of machines. The file `timeouts` has the setting's name; without it the setting is "standard".
// A second line has the allowance of the leaders in milliseconds, if one has grown. Earlier
// releases read only the first line.
#pragma once
#include "runtime/actor/timeouts.h"
#include "runtime/client/informer.h"

#define TIMEOUTS_FILE "timeouts"

typedef struct {
    const timeouts_t *setting;
    int64_t leader_allowance_ms;
} timeouts_file_t;

// Returns the standard setting for a file that is missing or wrong.
timeouts_file_t timeouts_file_read(const char *folder);

// Adds an informer for the ConfigMap.
informer_t *timeouts_file_watch(informers_t *informers, uint64_t tag);
// Makes the file equal to the ConfigMap. Does nothing before the informer is synced.
err_t timeouts_file_follow(informer_t *watch, const char *folder, why_t *why) MUST_USE;
