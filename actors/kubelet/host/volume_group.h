// volume_group - gives the files of a volume to a pod's fsGroup.
//
// Each file gets the group, and owner and group may read and write it. Each folder also gets the
// setgid bit. The top folder is changed last, so it shows that an earlier walk was complete.
// Containers may change the volume meanwhile, so no symbolic link is followed.
#pragma once
#include "runtime/base/why.h"
#include "troupe/node.pb-c.h"

// Walks through the whole folder, which may take hours. Continues after an error. `first_error` is
// set only while it is empty.
void volume_group_set_all(const char *folder, const Node__VolumeGroup *group, why_t *first_error);
