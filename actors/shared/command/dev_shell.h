// dev_shell - recognizes a command that is typed in a shell of `troupe dev`, but acts on the real
// cluster. In a rehearsal the nodes and pods have the real names, so that mistake would not show.
#pragma once
#include "runtime/base/why.h"

// Returns true if this is the socket of a cluster of `troupe dev`.
bool dev_shell_is_socket(const char *socket);
// Refuses a command for the real cluster, if TROUPE_SOCKET names one of `troupe dev` in this
// process or in an ancestor. sudo and su drop the variable, but their own processes have it.
err_t dev_shell_refuse(why_t *why) MUST_USE;
