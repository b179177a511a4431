// own_process - distinguishes the processes of this machine from those in its containers.
//
// A pod chooses the name and the arguments of its processes, and may run another Troupe with the
// same paths. It cannot choose its namespaces or its root folder. So these are checked first.
#pragma once
#include "runtime/base/err.h"
#include "runtime/base/text.h"
#include <sys/types.h>

// Returns a descriptor of /proc/PID, or -1 if the process is gone or in a container. The descriptor
// never refers to a later process with the same pid, and pidfd_send_signal takes it.
// `chroot` is a folder that the program may have made its root, or NULL.
int own_process_open(pid_t pid, const char *chroot) MUST_USE;
// Returns such a descriptor if the process is in the cgroup of the container or sandbox `id`, else
// -1. A runtime reports a pid also after its process has exited, when another one may have it.
int own_process_open_container(pid_t pid, const char *id, const char *sandbox_id) MUST_USE;
// Returns a descriptor of a namespace, such as "net", or -1. `process` may be -1.
int own_process_namespace(int process, const char *kind) MUST_USE;
// Returns whether the caller's user has started the process.
bool own_process_is_of_caller(int process);
// Adds the arguments, each with a NUL at its end.
err_t own_process_arguments(int process, text_t *out) MUST_USE;
