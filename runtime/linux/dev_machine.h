// dev_machine - recognises a machine of `troupe dev --containers`.
//
// Such a machine is a set of namespaces, and its root is an ordinary user of the computer. Its
// first process makes these files before Troupe starts. Only root can make them on a real machine.
#pragma once
#include "runtime/base/why.h"

// A file in the folder of any cluster of `troupe dev`. Only a gateway whose folder of keys lies
// beside it takes orders for faults.
#define DEV_MARK "dev-cluster"
bool dev_mark_is_in(const char *folder);

#define DEV_MACHINE_FOLDER      "/run/troupe-dev"
#define DEV_MACHINE_NO_CGROUPS  DEV_MACHINE_FOLDER "/no-cgroups" // none is delegated to the user
#define DEV_MACHINE_ORDERS      DEV_MACHINE_FOLDER "/orders"     // a FIFO; see site.h
#define DEV_MACHINE_LABEL       "troupe.io/dev-machine"          // of its Node

// Pods reach the ports of `troupe dev --local-port` there. The site has the address. A machine must
// not have it, since host ports take all its addresses.
#define DEV_MACHINE_COMPUTER    "host.troupe.internal"
#define DEV_MACHINE_COMPUTER_IP "198.18.0.1"

// The folders of the computer that a machine has read-only. NULL ends the list.
extern const char *const dev_machine_system_folders[];
bool dev_machine_shows(const char *path); // it is in one of them. Pure

// These read the files once.
bool dev_machine_is(void);
bool dev_machine_lacks_cgroups(void);
int64_t dev_machine_last_id(void); // the highest user id of its user namespace
// Asks for a fault of a whole machine, by a line "FAULT MACHINE MILLISECONDS ID". It does not
// block. The fault "start" ends the one with that ID; in a line without an ID, it ends all.
err_t dev_machine_order(const char *fault, const char *machine, int64_t for_ms, const char *id,
                        why_t *why) MUST_USE;
