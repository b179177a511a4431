// restrict - limits what a process in its jail may ask of the kernel. Both limits are for good, and
// hold for the threads that start later.
#pragma once
#include "runtime/confine/jail.h"

// Landlock: the process can write only plain files in its folders, runs no program, and reaches no
// other process by a signal or an abstract socket. ERR_UNSUPPORTED: the kernel has no Landlock.
err_t restrict_files(const jail_t *jail, why_t *why) MUST_USE;
// seccomp: system calls that Troupe does not need fail with ENOSYS. Those that change files are
// allowed only if the jail has a folder to write in.
err_t restrict_calls(const jail_t *jail, why_t *why) MUST_USE;
