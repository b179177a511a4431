// crun_launcher - starts crun without the empty AppArmor profile that distributions attach to it.
//
// Debian 13 and Ubuntu 24.04 attach a profile "crun" in the mode "unconfined" to /usr/bin/crun. It
// restricts nothing. But crun takes itself for confined, and stacks a container's profile on it if
// the container may gain no privileges. The stacked label matches no rule for signals, so the
// container's processes cannot signal each other.
//
// AppArmor attaches a profile by the path of a script, not by that of its interpreter. The launcher
// is a script whose interpreter is crun, in the folder that containerd searches first.
#pragma once
#include "runtime/base/why.h"

// `profiles` is the kernel's list of loaded profiles. A profile that restricts crun is the
// administrator's choice, and needs no launcher. Pure.
bool crun_launcher_is_needed(const char *profiles);
// Writes or deletes DATA/opt/bin/crun, as this machine needs it. After an error, crun has the
// fault.
[[nodiscard]] err_t crun_launcher_update(const char *data_dir, why_t *why);
