// restic_ssh - gives ssh the private key and the server's key from two variables, so that a node
// needs no ~/.ssh for a location on SFTP. The keys are never on the node's disk. The CA of an
// HTTPS server comes in the same way.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

#define RESTIC_SSH_KEY      "TROUPE_SSH_KEY"      // the file of the private key, in base64
#define RESTIC_SSH_HOST_KEY "TROUPE_SSH_HOST_KEY" // "TYPE KEY"; several are separated by commas
#define RESTIC_CA           "TROUPE_CA_CERT" // the file of the CA of an HTTPS server, in base64

// Returns the words that name the server for ssh: "-p PORT -l USER HOST". Returns NULL for an
// address that is none of SFTP, or has other characters than names have. Pure.
const char *restic_ssh_server(arena_t *arena, const char *repository);
// Returns the value of RESTIC_SSH_HOST_KEY for a .pub file or for the output of ssh-keyscan, or "".
// Pure.
const char *restic_ssh_host_keys(arena_t *arena, const char *text);
// Returns the option for restic, or NULL if `environment` has neither variable. It names
// descriptors of this process, so call it in the process that becomes restic.
err_t restic_ssh_option(arena_t *arena, const char *repository, const char *const *environment,
                        const char **ret_option, why_t *why) MUST_USE;
// The same for RESTIC_CA.
err_t restic_ca_option(arena_t *arena, const char *const *environment, const char **ret_option,
                       why_t *why) MUST_USE;
