// upgrade_child - starts the process that does one step of `troupe upgrade`.
#pragma once
#include "actors/kubelet/streams/kubelet_stream.h"
#include "troupe/upgrade.pb-c.h"

enum { UPGRADE_WORDS_MAX = 8, UPGRADE_INPUT_WINDOW = 8 };

// Returns 0 or an errno. `link` gets the child's input and output; close it also after an error.
// `untested` is what this version has not started yet, or "".
int upgrade_child_start(const char *data_dir, const char *untested,
                        const Upgrade__UpgradeStep *step, connection_t *link, pid_t *ret_pid);
