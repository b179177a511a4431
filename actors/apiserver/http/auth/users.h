// users - who sent a request: a client certificate or a bearer token gives a user and groups.
//
// Tokens of users come from a file (token_file.h), or from an issuer (oidc_stage.c).
// Any other token is one of a service account: the API server, which knows the accounts, checks it.
#pragma once
#include "runtime/base/map.h"
#include "runtime/net/http.h"
#include "troupe/api.pb-c.h"

typedef struct user user_t;
struct user {
    const char *name, *uid;
    const char *const *groups; // ends with NULL
    const char *token;         // of a service account; the rest is empty
    Api__Extra **extra;
    size_t extra_len;
    const user_t *by; // the user that acts as this one; NULL: it is itself
};
// The name and the groups of a user, also of one that a token stands for.
typedef struct {
    const char *name, *uid;
    const char *const *groups; // ends with NULL
} subject_t;
typedef struct {
    arena_t arena;
    map_t by_token; // token -> user_t *
} users_t;

// `path` NULL or "": no tokens.
err_t users_load(users_t *users, const char *path, why_t *why) MUST_USE;
void users_done(users_t *users);
// Returns the token of the header Authorization, or else that of a WebSocket. "": none.
const char *users_bearer_token(arena_t *arena, const http_exchange_t *x);
// A request without a certificate and a token comes from system:anonymous. NULL: it has no token,
// and a certificate that is not accepted.
const user_t *users_authenticate(const users_t *users, arena_t *arena, const http_exchange_t *x);
// The user that `user` acts as (`kubectl --as`), by the headers Impersonate-User, -Group, -Uid and
// -Extra-KEY; without them `user` itself. Whether it may, the API server decides. NULL: the headers
// name no user; *ret_what is what they ask for, as Kubernetes prints it.
const user_t *users_impersonate(arena_t *arena, const user_t *user, const http_exchange_t *x,
                                const char **ret_what);
// An administrator may do everything: it needs no question to the API server.
bool user_is_master(const user_t *user);
// As messages to the API server name the user.
Api__Identity *user_identity(arena_t *arena, const user_t *user);
