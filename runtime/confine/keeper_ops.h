// keeper_ops - the keeper's operations for files and ports. None has an `arg`.
#pragma once
#include "runtime/confine/keeper.h"
#include <sys/socket.h>

// The subject is a path. A folder is never opened: its descriptor would lead out of the jail.
keeper_op_fn keeper_op_read;   // opens the file for reading
keeper_op_fn keeper_op_find;   // tests whether the name exists
keeper_op_fn keeper_op_append; // opens or creates a log
keeper_op_fn keeper_op_remove;
keeper_op_fn keeper_op_rename; // to `other`; grant it only with KEEPER_NUMBERED
// Makes fs_open and its siblings (runtime/base/fs.h) fall back to these operations.
void keeper_serve_files(void);

keeper_op_fn keeper_op_bind; // the subject is the port, in decimal
// As bind(2) for an IP address. The keeper binds a port below 1024.
int keeper_bind(int fd, const struct sockaddr_storage *at, socklen_t len);
