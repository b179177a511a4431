// bootstrap_token - tokens that new machines join a cluster with, as Kubernetes has them.
//
// A token is ID.SECRET, of 6 and 16 small letters and digits. It is kept as the Secret
// kube-system/bootstrap-token-ID of type bootstrap.kubernetes.io/token. The ID may be shown; the
// rest is secret.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/base/arena.h"

#define BOOTSTRAP_TOKEN_TYPE "bootstrap.kubernetes.io/token"
#define BOOTSTRAP_TOKEN_NAME "bootstrap-token-" // ID
#define BOOTSTRAP_GROUP      "system:bootstrappers"

enum { BOOTSTRAP_ID_LEN = 6, BOOTSTRAP_SECRET_LEN = 16, BOOTSTRAP_TOKEN_LEN = 23 };

bool bootstrap_token_is(const char *text);
// The name of the Secret that holds the token. In the arena.
const char *bootstrap_token_object(arena_t *arena, const char *token);
// A value of the Secret as text; "": there is none. In the arena.
const char *bootstrap_token_value(arena_t *arena, const Core__Secret *secret, const char *key);
// Wall clock; INT64_MAX: it has no end. 0: the time cannot be read, so the token is not valid.
int64_t bootstrap_token_ends_ms(const Core__Secret *secret);
// Does the Secret hold this token, for use with the API, at this time?
bool bootstrap_token_opens(const Core__Secret *secret, const char *token, int64_t now_wall_ms);
