// volume_group - gives the files of a volume to a pod's fsGroup.
//
// Each file gets the group, and owner and group may read and write it. Each folder also gets the
// setgid bit. The top folder is changed last, so it shows that an earlier walk was complete.
// Containers may change the volume meanwhile, so no symbolic link is followed.
#pragma once
#include "runtime/base/why.h"
#include <sys/types.h>

// Returns whether the top folder has the group and the mode already.
bool volume_group_is_set(const char *folder, gid_t group);
// Changes one entry of the open folder `dir`. An entry that is gone is no error.
err_t volume_group_set(int dir, const char *name, gid_t group, why_t *why);
