// fault_script - writes the shell script that performs one fault of a pod. Pure.
//
// The script runs in the pod's network namespace, with the pod's IPC namespace as descriptor 3. It
// exits when the fault has begun, and leaves a process behind. That process ends the fault after
// its time, or when a byte comes on descriptor 4. It does not depend on Troupe, which may be
// killed. Rules for packets also expire in the kernel.
#pragma once
#include "runtime/base/text.h"
#include "runtime/base/why.h"
#include "troupe/api.pb-c.h"

enum { FAULT_SCRIPT_IPC_FD = 3, FAULT_SCRIPT_END_FD = 4 };

// The script takes the path of the FIFO behind descriptor 4 as $0. At the end it deletes the FIFO,
// and the files "$0.*". $1 is a path for a folder of this pod alone.
// ERR_BAD_REQUEST: the fault is not valid.
err_t fault_script_print(text_t *out, const Api__PodFault *fault, why_t *why) MUST_USE;
// Writes a script that ends such a fault at once, in place of the process that was left behind. It
// takes the same arguments and descriptors, and also exits before its work is done.
void fault_script_print_end(text_t *out, const char *name, const char *action);
// Returns a name for the fault that is safe in a path and in a rule. In the arena.
const char *fault_script_id(arena_t *arena, const char *name);
