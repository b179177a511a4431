// policy_namespaces - a file in the data folder that lists the namespaces with network policies.
//
// policy/NODE writes it. The kubelet reads it while no master answers, also after a boot: a pod of
// such a namespace must then wait for its rules.
#pragma once
#include "runtime/base/why.h"

// `lines` has each name before a newline. If it is "", the file is deleted.
[[nodiscard]] err_t policy_namespaces_write(const char *data_dir, const char *lines, why_t *why);
bool policy_namespaces_exist(const char *data_dir);
// Also returns true if the file cannot be read, or a power failure has emptied it.
bool policy_namespaces_have(const char *data_dir, const char *name);
