// bundle - finds the programs that came with the single file (docs/dev/packaging.md).
//
//     BASE/                        /opt/troupe
//       current -> 0.3.0-1a2b3c4d  made by `troupe install`
//       0.3.0-1a2b3c4d/            a version's folder
//         bin/                     troupe, troupectl
//         tools/                   used before the machine's programs: containerd, crun, haproxy
//         iptables/                used if the machine has no iptables
//         fallback/                used if the machine lacks them: nft, sh, modprobe
//         cni/                     the plugins; troupe-cni stands in front of those in standard/
//         lib/ share/
//         unpacked                 written last; the folder's path and its files
//
// A program that was installed in another way has no such folder, and nothing here has an effect.
#pragma once
#include "runtime/base/text.h"

#define BUNDLE_BASE     "/opt/troupe"
#define BUNDLE_VARIABLE "TROUPE_PROGRAMS" // names another BASE
#define BUNDLE_MARK     "unpacked"
#define BUNDLE_CURRENT  "current"
// The single file with this one argument unpacks itself, prints its folder, and runs nothing.
#define BUNDLE_UNPACK   "--unpack"

// Sets the environment so that this process and its children find the bundled programs. Call it
// before threads are started. Without `has_tools` they find only troupe and troupectl.
void bundle_activate(bool has_tools);
// Executes troupe again if bundle_activate has changed the tunables of glibc, which reads them only
// at the start. It is for a process that runs for long.
void bundle_apply_tunables(char *const *argv);

// Return the folder of this program's version, and BASE. NULL: it is not from the single file.
const char *bundle_folder(void);
const char *bundle_base(void);

// Prints `path`, a value of PATH, without the folders of any version below `base`.
void bundle_print_machine_path(text_t *out, const char *base, const char *path);

#define BUNDLE_TRIAL_FILE "upgrade-trial" // in the run folder
// Returns true until an upgrade of this machine is confirmed, or has failed.
bool bundle_is_on_trial(const char *run_dir);
