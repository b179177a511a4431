// timeouts_file - keeps the cluster's setting of timeouts (runtime/actor/timeouts.h) in the folder
// of machines. The file `timeouts` has the setting's name; without it the setting is "standard".
#pragma once
#include "runtime/actor/timeouts.h"
#include "runtime/client/informer.h"

#define TIMEOUTS_FILE "timeouts"

// Returns the standard setting for a file that is missing or wrong.
const timeouts_t *timeouts_file_read(const char *folder);

// Adds an informer for the ConfigMap.
informer_t *timeouts_file_watch(informers_t *informers, uint64_t tag);
// Makes the file equal to the ConfigMap. Does nothing before the informer is synced.
err_t timeouts_file_follow(informer_t *watch, const char *folder, why_t *why) MUST_USE;
