// bootstrap_users - who a bootstrap token stands for: a machine that joins the cluster.
#pragma once
#include "actors/apiserver/auth/identity.h"
#include "runtime/api/helpers/bootstrap_token.h"

// The user system:bootstrap:ID, in the group system:bootstrappers and those that the token's Secret
// names. `secret` NULL: there is none. False: the token is not valid, or not any more.
bool bootstrap_user(arena_t *arena, const char *token, const Core__Secret *secret,
                    int64_t now_wall_ms, identity_t *ret_user);
