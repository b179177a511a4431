// start_keeper - keeps a connection to containerd open after this process has exited.
//
// containerd cancels the calls of a closed connection. It then kills a container that it is
// starting, although its program may have begun. So the standard input of containerd is a listening
// socket, which it never uses. A descriptor that is sent to that socket stays open until containerd
// exits.
#pragma once
#include "runtime/base/why.h"

// Returns the socket for a new containerd, or -1.
int start_keeper_listen(const char *run_dir, why_t *why) MUST_USE;
// It fails when as many connections are kept as net.core.somaxconn allows.
err_t start_keeper_keep(const char *run_dir, int connection, why_t *why) MUST_USE;
