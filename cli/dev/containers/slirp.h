// slirp - connects the network of a site to that of the user, by the program slirp4netns.
#pragma once
#include "runtime/base/why.h"
#include <sys/types.h>

#define SLIRP_DEVICE "tap0"

typedef struct {
    pid_t pid;
    int socket_fd; // readable when the program has exited; it exits when this is closed
} slirp_t;

// Starts a child, which stays in the user's namespaces. Call it before leaving these.
err_t slirp_prepare(slirp_t *slirp, const char *folder, why_t *why) MUST_USE;
// Returns when the child has made SLIRP_DEVICE in the present network of this process.
err_t slirp_start(const slirp_t *slirp, why_t *why) MUST_USE;
// Does the same after the program has exited. All forwards are lost.
err_t slirp_restart(const slirp_t *slirp, why_t *why) MUST_USE;
void slirp_stop(
    const slirp_t *slirp); // returns when the program has exited, and its ports are free

typedef struct {
    bool is_udp;
    const char *host_address, *address;
    int host_port, port;
} slirp_forward_t;

// Returns the number of the new forward; 0: the user cannot listen on that port.
int64_t slirp_add(const char *folder, const slirp_forward_t *forward);
void slirp_remove(const char *folder, int64_t number);
void slirp_remove_after_first(const char *folder); // all forwards but the oldest
