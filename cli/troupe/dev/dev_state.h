// dev_state - saves the objects of a running development cluster, and puts them back.
#pragma once
#include "runtime/base/why.h"

// `folder` is that of the cluster (dev_folder.h). The file is one of `troupe snapshot save`.
err_t dev_state_save(const char *folder, const char *file, why_t *why) MUST_USE;
// Also ends all faults. Nothing is changed if the file is damaged.
err_t dev_state_restore(const char *folder, const char *file, why_t *why) MUST_USE;
