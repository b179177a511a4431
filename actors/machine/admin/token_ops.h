// token_ops - makes a token for new machines: what `init` and `token create` share.
#pragma once
#include "actors/machine/admin/admin_api.h"
#include "actors/machine/admin/join_token.h"
#include "runtime/io/machine_file.h"

// Returns "HOST:PORT" of a master. An address without a port gets that of this machine's gateway,
// or the default if `vars` is NULL or the machine has none.
const char *token_address(arena_t *arena, const topology_vars_t *vars, const char *address);

// Creates or updates the Machine of a master.
err_t token_add_master(client_t *client, arena_t *arena, const char *name, const char *address,
                       const char *public_key, why_t *why) MUST_USE;

// Replaces the key of an existing Machine.
err_t token_set_machine_key(client_t *client, arena_t *arena, const char *name,
                            const char *public_key, why_t *why) MUST_USE;

// Makes the Machine of a master equal to `self`, also if it has another key. `ret_has_new_key` may
// be NULL.
err_t token_register_master(client_t *client, arena_t *arena, const machine_entry_t *self,
                            bool *ret_has_new_key, why_t *why) MUST_USE;

// Gives a Node the label of a master. A Node that does not exist yet registers with that label.
err_t token_label_master(client_t *client, arena_t *arena, const char *name, why_t *why) MUST_USE;

// Creates the objects that the token needs. *ret_line: the command for the new machine, in the
// arena. `address` NULL: that of this machine. DATA/pki has the cluster's CA.
err_t token_create(client_t *client, arena_t *arena, const topology_vars_t *vars,
                   const char *address, const join_token_t *token, const char **ret_line,
                   why_t *why) MUST_USE;
// Applies the objects of join_rights_print, for the API at HOST:PORT `at`.
err_t token_publish_info(client_t *client, arena_t *arena, const topology_vars_t *vars,
                         const char *at, const char *ca, why_t *why) MUST_USE;
