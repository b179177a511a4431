#include "actors/apiserver/http/auth/oidc_config.h"
#include "runtime/api/cel/cel_check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/values/names.h"
#include "runtime/crypto/jwt.h"
#include "runtime/format/url.h"
#include "runtime/io/config_tree.h"
#include "runtime/net/tls_client.h"

enum { NODES_MAX = 100 * 1000 };

// The reader goes on after an error, and reports the first one.
typedef struct {
    arena_t *arena;
    const char *file;
    why_t *why;
    err_t err;
} oidc_reader_t;

// ---- values -------------------------------------------------------------------------------------
PRINTF_LIKE(3, 4) static void fail(oidc_reader_t *r, const node_t *at, const char *fmt, ...) {
    if (r->err) return;
    text_t text = {.arena = r->arena};
    va_list args;
    va_start(args, fmt);
    text_addv(&text, fmt, args);
    va_end(args);
    r->err = config_error(r->why, ERR_INVALID, r->file, at->line, "%s%s%s", or_empty(at->key),
                          at->key ? ": " : "", text_str(&text));
}

// Returns NULL if the key is not set, or has another type.
static const node_t *get(oidc_reader_t *r, const node_t *map, const char *key, node_type_t type) {
    const node_t *n = node_get(map, key);
    if (!n || n->type == NODE_NULL) return NULL;
    if (n->type == type) return n;
    fail(r, n, "must be %s", config_type_text(&(node_t){.type = type}));
    return NULL;
}

static const char *get_text(oidc_reader_t *r, const node_t *map, const char *key) {
    const node_t *n = get(r, map, key, NODE_STRING);
    return n && *n->text ? n->text : NULL;
}

// `keys` are separated by spaces.
static void check_keys(oidc_reader_t *r, const node_t *map, const char *keys) {
    if (!map) return;
    if (map->type != NODE_MAP) fail(r, map, "must be a map with the keys %s", keys);
    for (const node_t *n = map->first; !r->err && n; n = n->next) {
        if (!kind_has_word(keys, n->key)) fail(r, n, "unknown key; allowed are %s", keys);
        if (node_get(map, n->key) != n) fail(r, n, "given twice");
    }
}

static const node_t *get_map(oidc_reader_t *r, const node_t *map, const char *key,
                             const char *keys) {
    const node_t *n = get(r, map, key, NODE_MAP);
    check_keys(r, n, keys);
    return n;
}

// Returns the first item of a list, or NULL, and sets *ret_len.
static const node_t *get_items(oidc_reader_t *r, const node_t *map, const char *key,
                               size_t *ret_len) {
    const node_t *list = get(r, map, key, NODE_LIST);
    *ret_len = list ? node_len(list) : 0;
    return list ? list->first : NULL;
}

// `wanted` CEL_DECL_DYN: any type.
static const cel_t *get_expression(oidc_reader_t *r, const node_t *map, const char *key,
                                   const char *variable, cel_decl_kind_t wanted) {
    const cel_decl_t *text = cel_decl(CEL_DECL_STRING);
    const cel_decl_t texts = {CEL_DECL_LIST, .item = text}, extra = {CEL_DECL_MAP, text, &texts};
    const cel_field_t fields[] = {
        {"extra", &extra}, {"groups", &texts}, {"uid", text}, {"username", text}};
    const cel_decl_t user = {CEL_DECL_OBJECT, .fields = fields, .fields_len = LENGTH_OF(fields)};
    const cel_decl_t claims = {CEL_DECL_MAP, text, cel_decl(CEL_DECL_DYN)};
    const cel_decl_t *decl = streq(variable, "user") ? &user : &claims;
    const char *source = get_text(r, map, key);
    const cel_t *cel = NULL;
    cel_checked_t checked;
    why_t why;
    if (!source || r->err) return NULL;
    if (cel_compile(r->arena, source, (const char *[]){variable, NULL}, &cel, &why) ||
        cel_check(r->arena, cel, &decl, &(size_t){0}, &checked, &why))
        fail(r, node_get(map, key), "%s", why.text);
    else if (wanted != CEL_DECL_DYN && !cel_decl_can_be(checked.decl, wanted))
        fail(r, node_get(map, key), "must evaluate to %s",
             cel_decl_text(r->arena, cel_decl(wanted)));
    return cel;
}

// ---- the issuer ---------------------------------------------------------------------------------
static const char *get_url(oidc_reader_t *r, const node_t *map, const char *key) {
    const char *text = get_text(r, map, key);
    url_t url;
    if (text && (url_parse_https(r->arena, text, &url, NULL) || strpbrk(text, "?#")))
        fail(r, node_get(map, key), "must be an https URL without a user, a query and a fragment");
    return text;
}

static void read_audiences(oidc_reader_t *r, const node_t *map, oidc_issuer_t *issuer) {
    const char *policy = get_text(r, map, "audienceMatchPolicy");
    size_t len;
    for (const node_t *n = get_items(r, map, "audiences", &len); n; n = n->next)
        if (n->type != NODE_STRING || !*n->text) fail(r, n, "an audience must be a text");
    issuer->audiences = node_get(map, "audiences");
    if (!len) fail(r, map, "audiences is missing; name the client ID that tokens are issued for");
    if (policy ? !streq(policy, "MatchAny") : len > 1)
        fail(r, map, "audienceMatchPolicy must be MatchAny");
}

static void read_issuer(oidc_reader_t *r, const node_t *map, oidc_issuer_t *issuer) {
    issuer->url = or_empty(get_url(r, map, "url"));
    issuer->discovery_url = get_url(r, map, "discoveryURL");
    issuer->authorities = or_empty(get_text(r, map, "certificateAuthority"));
    if (!*issuer->url) fail(r, map, "url is missing");
    if (streq(issuer->url, JWT_ISSUER))
        fail(r, map, "url is the issuer of the cluster's own tokens");
    read_audiences(r, map, issuer);
    int len = (int)strlen(issuer->url) - has_suffix(issuer->url, "/");
    if (!issuer->discovery_url)
        issuer->discovery_url =
            arena_printf(r->arena, "%.*s/.well-known/openid-configuration", len, issuer->url);
    tls_client_t *tls = NULL;
    why_t why;
    if (*issuer->authorities &&
        tls_client_new(&(tls_trust_t){"issuer", bytes_of_str(issuer->authorities)}, &tls, &why))
        fail(r, node_get(map, "certificateAuthority"), "%s", why.text);
    tls_client_destroy(&tls);
}

// ---- rules and mappings -------------------------------------------------------------------------
static oidc_rules_t read_rules(oidc_reader_t *r, const node_t *jwt, const char *key,
                               bool is_of_user) {
    oidc_rules_t rules;
    const node_t *n = get_items(r, jwt, key, &rules.len);
    rules.at = ARENA_ARRAY(r->arena, oidc_rule_t, rules.len);
    for (oidc_rule_t *rule = rules.at; n; n = n->next, rule++) {
        check_keys(r, n,
                   is_of_user ? "expression message" : "claim requiredValue expression message");
        rule->claim = get_text(r, n, "claim");
        rule->value = or_empty(get_text(r, n, "requiredValue"));
        rule->expression =
            get_expression(r, n, "expression", is_of_user ? "user" : "claims", CEL_DECL_BOOL);
        rule->message = get_text(r, n, "message");
        if (rule->claim ? rule->expression || rule->message : !rule->expression || *rule->value)
            fail(r, n, "a rule needs %sexpression and perhaps message",
                 is_of_user ? "" : "either claim and requiredValue, or ");
        if (!rule->message) rule->message = get_text(r, n, "expression");
    }
    return rules;
}

static oidc_mapping_t read_mapping(oidc_reader_t *r, const node_t *mappings, const char *key) {
    bool has_prefix_key = !streq(key, "uid");
    const node_t *map =
        get_map(r, mappings, key, has_prefix_key ? "claim prefix expression" : "claim expression");
    const node_t *prefix = get(r, map, "prefix", NODE_STRING);
    oidc_mapping_t mapping = {.claim = get_text(r, map, "claim"),
                              .prefix = prefix ? prefix->text : "",
                              .expression = get_expression(r, map, "expression", "claims",
                                                           streq(key, "groups") ? CEL_DECL_DYN
                                                                                : CEL_DECL_STRING)};
    if (!map) return mapping;
    if (mapping.expression && (mapping.claim || prefix))
        fail(r, map, "expression cannot be combined with claim or prefix");
    if (mapping.claim && has_prefix_key && !prefix)
        fail(r, map, "prefix is missing; write prefix: \"\" for none");
    return mapping;
}

static bool is_extra_key(arena_t *arena, const char *key) {
    size_t len = strcspn(key, "/");
    const char *domain = arena_printf(arena, ".%.*s", (int)len, key);
    return key[len] && key[len + 1] && !name_check_subdomain(domain + 1) &&
           !key[strspn(key, "abcdefghijklmnopqrstuvwxyz0123456789/-._~%!$&'()*+,;=:")] &&
           !has_suffix(domain, ".k8s.io") && !has_suffix(domain, ".kubernetes.io");
}

static void read_extra(oidc_reader_t *r, const node_t *mappings, oidc_issuer_t *issuer) {
    const node_t *n = get_items(r, mappings, "extra", &issuer->extra_len);
    issuer->extra = ARENA_ARRAY(r->arena, oidc_mapping_t, issuer->extra_len);
    for (oidc_mapping_t *one = issuer->extra; n && !r->err; n = n->next, one++) {
        check_keys(r, n, "key valueExpression");
        one->key = or_empty(get_text(r, n, "key"));
        one->expression = get_expression(r, n, "valueExpression", "claims", CEL_DECL_DYN);
        if (!one->expression) fail(r, n, "valueExpression is missing");
        if (!is_extra_key(r->arena, one->key))
            fail(r, n,
                 "key must be in lower case and begin with a domain of yours, such as "
                 "example.com/team");
        for (const oidc_mapping_t *other = issuer->extra; other < one; other++)
            if (streq(other->key, one->key)) fail(r, n, "key %s is given twice", one->key);
    }
}

// Returns whether an expression at or below the node reads this claim.
static bool mentions(const node_t *n, const char *claim) {
    if (!n || n->type != NODE_STRING) {
        for (const node_t *c = n && !config_is_scalar(n) ? n->first : NULL; c; c = c->next)
            if (mentions(c, claim)) return true;
        return false;
    }
    if (!n->key || !has_suffix(n->key, "xpression")) return false;
    for (const char *at = n->text; (at = strstr(at, claim)); at++)
        if (at > n->text && strchr(".?", at[-1]) && at[strlen(claim)] != '_') return true;
    return false;
}

static void read_jwt(oidc_reader_t *r, const node_t *jwt, oidc_issuer_t *issuer) {
    check_keys(r, jwt, "issuer claimValidationRules claimMappings userValidationRules");
    const node_t *about =
        get_map(r, jwt, "issuer",
                "url discoveryURL certificateAuthority audiences audienceMatchPolicy");
    const node_t *mappings = get_map(r, jwt, "claimMappings", "username groups uid extra");
    read_issuer(r, about ? about : jwt, issuer);
    issuer->claim_rules = read_rules(r, jwt, "claimValidationRules", false);
    issuer->user_rules = read_rules(r, jwt, "userValidationRules", true);
    issuer->username = read_mapping(r, mappings, "username");
    issuer->groups = read_mapping(r, mappings, "groups");
    issuer->uid = read_mapping(r, mappings, "uid");
    read_extra(r, mappings, issuer);
    if (!issuer->username.claim && !issuer->username.expression)
        fail(r, jwt, "claimMappings.username needs a claim or an expression");
    const node_t *username = node_get(mappings, "username");
    if (mentions(username, "email") && !mentions(jwt, "email_verified"))
        fail(r, username, "uses claims.email, so an expression must check claims.email_verified");
}

// ---- the file -----------------------------------------------------------------------------------
static void read_anonymous(oidc_reader_t *r, const node_t *root, oidc_config_t *config) {
    const node_t *map = get_map(r, root, "anonymous", "enabled conditions");
    const node_t *enabled = get(r, map, "enabled", NODE_BOOL);
    size_t len;
    for (const node_t *n = get_items(r, map, "conditions", &len); n; n = n->next) {
        check_keys(r, n, "path");
        if (!get_text(r, n, "path")) fail(r, n, "path is missing");
    }
    config->refuses_anonymous = map && !(enabled && enabled->is_true);
    config->anonymous_paths = len ? node_get(map, "conditions") : NULL;
    if (len && config->refuses_anonymous) fail(r, map, "conditions need enabled: true");
}

err_t oidc_config_parse(arena_t *arena, const char *file, const char *text, oidc_config_t *ret,
                        why_t *why) {
    oidc_reader_t r = {arena, file, why};
    nodes_t documents;
    *ret = (oidc_config_t){0};
    if (node_parse_yaml(arena, text, strlen(text), NODES_MAX, 1, &documents, why))
        return why_wrap(why, ERR_MALFORMED, "%s", file);
    const node_t *root = documents.len ? documents.at[0] : &(const node_t){.line = 1};
    if (!streq(or_empty(node_get_str(root, "kind")), "AuthenticationConfiguration") ||
        !kind_has_word("apiserver.config.k8s.io/v1 apiserver.config.k8s.io/v1beta1 "
                       "apiserver.config.k8s.io/v1alpha1",
                       or_empty(node_get_str(root, "apiVersion"))))
        fail(&r, root,
             "the file needs \"apiVersion: apiserver.config.k8s.io/v1\" and \"kind: "
             "AuthenticationConfiguration\"");
    check_keys(&r, root, "apiVersion kind jwt anonymous");
    read_anonymous(&r, root, ret);
    const node_t *n = get_items(&r, root, "jwt", &ret->len);
    if (ret->len > OIDC_ISSUERS_MAX)
        fail(&r, root, "jwt has more than %d issuers", OIDC_ISSUERS_MAX);
    ret->issuers = ARENA_ARRAY(arena, oidc_issuer_t, ret->len);
    for (oidc_issuer_t *issuer = ret->issuers; n && !r.err; n = n->next, issuer++) {
        read_jwt(&r, n, issuer);
        for (const oidc_issuer_t *other = ret->issuers; other < issuer; other++)
            if (streq(other->url, issuer->url))
                fail(&r, n, "issuer %s is given twice", issuer->url);
    }
    if (r.err) *ret = (oidc_config_t){0};
    return r.err;
}

bool oidc_config_allows_anonymous(const oidc_config_t *config, const char *path) {
    if (!config->anonymous_paths) return !config->refuses_anonymous;
    for (const node_t *n = config->anonymous_paths->first; n; n = n->next)
        if (streq(or_empty(node_get_str(n, "path")), path)) return true;
    return false;
}

static bool may_begin_with_system(const oidc_mapping_t *mapping) {
    const char *prefix = or_empty(mapping->prefix);
    if (!mapping->claim) return mapping->expression;
    return has_prefix(prefix, "system:") || has_prefix("system:", prefix);
}

bool oidc_issuer_may_name_system(const oidc_issuer_t *issuer) {
    return may_begin_with_system(&issuer->username) || may_begin_with_system(&issuer->groups);
}
