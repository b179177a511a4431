// dev_shell - recognizes a command that is typed in a shell of `troupe dev`, but acts on the real
// cluster. In a rehearsal the nodes and pods have the real names, so that mistake would not show.
#pragma once

// Returns true if this is the socket of a cluster of `troupe dev`.
bool dev_shell_is_socket(const char *socket);
// Prints which cluster the command acts on, if TROUPE_SOCKET names one of `troupe dev` in this
// process or in an ancestor. sudo and su drop the variable, but their own processes have it.
void dev_shell_warn(const char *command);
