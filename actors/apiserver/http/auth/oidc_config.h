// oidc_config - parses Kubernetes' AuthenticationConfiguration: which issuers of tokens are
// trusted, and how their claims become users. Pure.
#pragma once
#include "runtime/api/cel/cel.h"

enum { OIDC_ISSUERS_MAX = 64 };

// Says where a part of the user comes from. With neither a claim nor an expression it is empty.
typedef struct {
    const char *claim, *prefix;
    const cel_t *expression; // reads `claims`
    const char *key;         // set for an entry in `extra`
} oidc_mapping_t;

// A claim that must have this value, or an expression that must be true.
typedef struct {
    const char *claim, *value;
    const cel_t *expression;
    const char *message;
} oidc_rule_t;
typedef struct {
    oidc_rule_t *at;
    size_t len;
} oidc_rules_t;

typedef struct {
    const char *url, *discovery_url;
    const char *authorities; // PEM; "": those that this host trusts
    const node_t *audiences; // a list of strings
    oidc_rules_t claim_rules, user_rules;
    oidc_mapping_t username, groups, uid, *extra;
    size_t extra_len;
} oidc_issuer_t;

typedef struct {
    oidc_issuer_t *issuers;
    size_t len;
    bool refuses_anonymous;
    const node_t *anonymous_paths; // a list of {path}; NULL: all paths
} oidc_config_t;

// The result lives in the arena. An unknown key is an error, as in Kubernetes. The why begins with
// "FILE:LINE: ".
err_t oidc_config_parse(arena_t *arena, const char *file, const char *text, oidc_config_t *ret,
                        why_t *why) MUST_USE;
// Returns false if prefixes keep the issuer from giving a name that begins with "system:".
bool oidc_issuer_may_name_system(const oidc_issuer_t *issuer);
// Returns whether a request without credentials may go on as system:anonymous.
bool oidc_config_allows_anonymous(const oidc_config_t *config, const char *path);
