// join_token - tokens that machines join with: the objects that make one work, and the line that a
// person types on the new machine. Pure, but for join_token_new.
//
// The rights of a token are RBAC rules on the paths of the gateway: POST /cluster/join/ROLE. A
// token for workers is in a group that may use one of them only. A token that replaces a
// machine has no group, and a rule of its own for /cluster/replace/ROLE/NAME.
#pragma once
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/helpers/bootstrap_token.h"
#include "runtime/base/text.h"
#include "runtime/base/why.h"

#define JOIN_INFO_PATH     "/api/v1/namespaces/kube-public/configmaps/cluster-info"

// Groups of tokens.
#define JOIN_GROUP_ANY     BOOTSTRAP_GROUP ":troupe:machines"
#define JOIN_GROUP_WORKERS BOOTSTRAP_GROUP ":troupe:workers"

typedef struct {
    char token[BOOTSTRAP_TOKEN_LEN + 1];
    int64_t ends_wall_ms; // 0: never
    bool adds_masters;    // and witnesses; else it adds only workers
    // With these it can only take the place of that machine.
    const char *replaced_name, *replaced_role;
} join_token_t;

err_t join_token_new(join_token_t *ret_token, why_t *why) MUST_USE; // random; without an end

// The Secret, as YAML, and the rule of a token that replaces a machine.
void join_token_print(text_t *out, const join_token_t *token);

// The content of the ConfigMap kube-public/cluster-info, which everybody may read. An earlier
// release wrote only `server` and `ca`; the others are "" then.
typedef struct {
    const char *server, *ca; // the URL, and the CA as PEM
    const char *cluster_uid; // of the namespace kube-system; a restore keeps it
    const char *api_port;    // at which the masters listen; `server` may have a forwarded one
} join_info_t;
// Prints what every cluster needs once for its tokens, as YAML: the rights of the groups, and that
// ConfigMap.
void join_rights_print(text_t *out, const join_info_t *info);

// "troupe join 10.0.0.11:6443 --token … --ca-hash sha256:…"
void join_line_print(text_t *out, const char *address, const char *token, const char *ca_hash);

// A row of `troupe token list`; `secret` NULL: the heading.
void join_token_row(text_t *out, const Core__Secret *secret, int64_t now_wall_ms);
