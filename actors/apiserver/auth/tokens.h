// tokens - tokens of service accounts: TokenRequest gives them out, requests prove a user by them.
//
// A token is a JWT with the claims that Kubernetes uses. It names the account, and the pod, Node
// or Secret that it is bound to. It ends when one of them is gone, or a minute after its
// deletionTimestamp.
#pragma once
#include "actors/apiserver/auth/identity.h"
#include "k8s/authentication_v1.pb-c.h"
#include "runtime/api/errors.h"
#include "runtime/api/kinds.h"
#include "runtime/base/map.h"
#include "runtime/crypto/jwt.h"
#include "runtime/io/config.h"

#define TOKEN_ISSUER JWT_ISSUER
// The audience of k3s, kind and kubeadm. Public manifests name it in their projected tokens.
#define TOKEN_ALIAS  TOKEN_ISSUER ".cluster.local"

// The lifetime that the token volume of every pod asks for. Such a token is valid for a year,
// because some programs read the file only once. The kubelet still renews it within the hour.
enum { TOKEN_POD_SECONDS = 3607 };

typedef struct {
    const char *name, *uid; // both NULL: not there
} token_ref_t;
typedef struct {
    const char *ns;
    token_ref_t account, pod, secret, node;
    const char *const *audiences;
    size_t audiences_len;
    int64_t issued_s, expires_s; // expires_s 0: never
    int64_t warn_after_s;        // the holder should have renewed it by then; 0: not set
    const char *id;
    const char *issuer; // NULL, "": TOKEN_ISSUER. Not read back: the signature proves the origin
    bool is_legacy;     // of an imported Secret; it has the audiences of the API
} token_claims_t;

const char *token_print(arena_t *arena, const token_claims_t *claims); // JSON
bool token_parse(arena_t *arena, const char *json, token_claims_t *ret_claims);
// The user that the token stands for.
identity_t token_identity(arena_t *arena, const token_claims_t *claims);

// ---- what a decision needs of the shell ---------------------------------------------------------
typedef struct {
    const jwt_key_t *key; // NULL: this API server has none
    // Returns an object of the core group, or NULL.
    const ProtobufCMessage *(*find)(void *arg, const kind_t *k, const char *ns, const char *name);
    const char *ca;  // the cluster's certificate, PEM
    map_t *verified; // the cache of jwt_verify_cached; NULL: none
    void *arg;
    int64_t now_wall_ms;
    const char *issuer;         // new tokens name it, as in token_claims_t
    config_strings_t audiences; // of the API, beside TOKEN_ISSUER
} tokens_t;

// Returns all audiences of the API. `tokens` may be NULL.
config_strings_t tokens_api_audiences(arena_t *arena, const tokens_t *tokens);

void tokens_forget(map_t *verified);

typedef enum { TOKEN_OK, TOKEN_INVALID, TOKEN_OTHER_AUDIENCE } token_check_t;
// Is the token good for one of these audiences? None: for the API itself. Fills ret_claims.
token_check_t tokens_check(arena_t *arena, const tokens_t *tokens, const char *token,
                           const char *const *audiences, size_t len, token_claims_t *ret_claims);

typedef struct {
    const char *ns, *account, *account_uid;
    const char *id; // of the token
} token_request_t;
// Validates a TokenRequest that has its defaults, and fills in its metadata and audiences. Returns
// NULL, or the Status to fail with.
Meta__Status *tokens_prepare(arena_t *arena, const token_request_t *of,
                             Authentication__TokenRequest *request);
// Fills the status of a prepared TokenRequest. Returns NULL, or the Status to fail with.
Meta__Status *tokens_request(arena_t *arena, const tokens_t *tokens, const token_request_t *of,
                             Authentication__TokenRequest *request);
// A token for a Secret of type kubernetes.io/service-account-token: it does not expire.
const char *tokens_for_secret(arena_t *arena, const tokens_t *tokens, const token_claims_t *claims);
