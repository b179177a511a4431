// host_data - finds what applications keep on a machine outside its volumes: host paths, and
// imported images. Pure.
#pragma once
#include "runtime/base/check.h"

// A kubelet lists in this annotation of its Node the whole names of the images in its images
// folder, with commas between them.
#define HOST_DATA_IMAGES_KEY "troupe.io/imported-images"
// With a file of this name in that folder, it lists none.
#define HOST_DATA_NO_BACKUP  ".nobackup"

// Returns false for a device or socket, and for what the system, the runtime and network plugins
// make again. `type` is that of a hostPath, and may be NULL.
bool host_data_may_be_at(const char *path, const char *type);
