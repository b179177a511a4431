// keeper - does the few things that need root on behalf of a confined process.
//
//     confined process ── request ──► keeper: root, a fork from before the confinement
//                      ◄── reply ───          runs the operation if one of its grants allows it
//
// A module defines an operation, and calls it with keeper_call. In a process without a keeper the
// operation runs at once, so callers need not know whether they are confined. The keeper trusts
// nothing in a request. It ends when the confined process does.
//
// Each thread that calls has its own socket and its own thread in the keeper, so a file that hangs
// holds up no other thread.
#pragma once
#include "runtime/base/why.h"
#include <stdint.h>

typedef struct {
    const char *subject; // what the grant must cover: a path, a port, an address
    const char *other;   // NULL arrives as ""
    int64_t number;
    const int *fd; // borrowed; NULL: none
} keeper_request_t;

typedef struct {
    err_t err;
    int code;  // the errno of a failure, if it has one
    int fd;    // the caller's; -1: none
    why_t why; // the reason of a failure, or the operation's result as text
} keeper_reply_t;

// `arg` is the grant's in a keeper, and the caller's without one. `reply` begins as a success.
typedef void keeper_op_fn(void *arg, const keeper_request_t *request, keeper_reply_t *reply);

typedef enum {
    KEEPER_EXACT,
    KEEPER_BELOW,    // the path and all below it, without ".."
    KEEPER_NUMBERED, // the path, PATH.1, PATH.2 and so on; also for `other`
} keeper_scope_t;

typedef struct {
    keeper_op_fn *op;
    const char *subject;
    keeper_scope_t scope;
    void *arg;
} keeper_grant_t;

bool keeper_grant_covers(const keeper_grant_t *grant, keeper_op_fn *op,
                         const keeper_request_t *request);

// Forks the keeper; the process must have one thread. The keeper writes its name over `title`, a
// word of the command line, which may be NULL.
err_t keeper_start(const keeper_grant_t *grants, size_t len, char *title, why_t *why) MUST_USE;
// Waits for the operation; any thread may call. Without a grant it fails with EACCES. If the keeper
// is gone, the process exits, so that its parent starts both again.
keeper_reply_t keeper_call(keeper_op_fn *op, void *arg, const keeper_request_t *request);
// Copies the reason of a failure, and returns the error.
err_t keeper_result(const keeper_reply_t *reply, why_t *why) MUST_USE;
// For operations: fails the reply with errno.
void keeper_fail(keeper_reply_t *reply, const char *subject);
