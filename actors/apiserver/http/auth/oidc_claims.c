#include "actors/apiserver/http/auth/oidc_claims.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/base/str_list.h"

#define CREDENTIAL_ID "authentication.kubernetes.io/credential-id"
enum { SKEW_S = 60 }; // the issuer's clock may be ahead

typedef struct {
    arena_t *arena;
    const node_t *claims;
    why_t *why;
} oidc_mapper_t;

typedef struct {
    const char **at;
    size_t len;
} oidc_texts_t;

bool oidc_token_read(arena_t *arena, const oidc_config_t *config, const char *text,
                     oidc_token_t *ret) {
    node_t *claims;
    if (!jwt_split(arena, text, &ret->parts) ||
        node_parse_json(arena, (const char *)ret->parts.claims.at, ret->parts.claims.len,
                        JWT_MAX_BYTES, &claims, NULL))
        return false;
    ret->claims = claims;
    const char *url = or_empty(node_get_str(claims, "iss"));
    for (ret->issuer = 0; ret->issuer < config->len; ret->issuer++)
        if (streq(config->issuers[ret->issuer].url, url)) return true;
    return false;
}

// ---- standard claims ----------------------------------------------------------------------------
static bool has_audience(const oidc_issuer_t *issuer, const node_t *audience) {
    for (const node_t *wanted = issuer->audiences->first; audience && wanted;
         wanted = wanted->next) {
        if (node_equal(wanted, audience)) return true;
        for (const node_t *n = audience->type == NODE_LIST ? audience->first : NULL; n; n = n->next)
            if (node_equal(wanted, n)) return true;
    }
    return false;
}

static double seconds_of(arena_t *arena, const node_t *n, double other) {
    return n && n->type == NODE_NUMBER ? strtod(node_scalar_text(arena, n), NULL) : other;
}

static err_t check_standard(const oidc_mapper_t *m, const oidc_issuer_t *issuer, double now_s) {
    const node_t *not_before = node_get(m->claims, "nbf");
    const node_t *verified = node_get(m->claims, "email_verified");
    const char *groups = issuer->groups.claim;
    if (!has_audience(issuer, node_get(m->claims, "aud")))
        return why_set(m->why, ERR_PERMISSION, "it is for another audience");
    if (seconds_of(m->arena, node_get(m->claims, "exp"), 0) < now_s)
        return why_set(m->why, ERR_PERMISSION, "it has expired");
    if (not_before && seconds_of(m->arena, not_before, now_s + SKEW_S + 1) > now_s + SKEW_S)
        return why_set(m->why, ERR_PERMISSION, "it is not valid yet; check the clocks");
    if (streq(or_empty(issuer->username.claim), "email") && verified &&
        !(verified->type == NODE_BOOL && verified->is_true))
        return why_set(m->why, ERR_PERMISSION, "its email address is not verified");
    if (groups && !node_get(m->claims, groups) &&
        node_get(node_get(m->claims, "_claim_names"), groups))
        return why_set(m->why, ERR_PERMISSION,
                       "its groups are a distributed claim, which is not supported");
    return ERR_OK;
}

// ---- rules --------------------------------------------------------------------------------------
static err_t check_rule(const oidc_mapper_t *m, const oidc_rule_t *rule,
                        const cel_value_t *variable) {
    if (rule->claim) {
        const char *value = node_get_str(m->claims, rule->claim);
        return value && streq(value, rule->value)
                   ? ERR_OK
                   : why_set(m->why, ERR_PERMISSION, "claim %s is not \"%s\"", rule->claim,
                             rule->value);
    }
    cel_value_t holds;
    if (cel_eval(m->arena, rule->expression, variable, &holds, m->why))
        return why_wrap(m->why, ERR_PERMISSION, "a rule failed: %s", rule->message);
    return holds.type == CEL_BOOL && holds.is_true
               ? ERR_OK
               : why_set(m->why, ERR_PERMISSION, "a rule failed: %s", rule->message);
}

static err_t check_rules(const oidc_mapper_t *m, const oidc_rules_t *rules, cel_value_t variable) {
    err_t err = ERR_OK;
    for (size_t i = 0; i < rules->len && !err; i++) err = check_rule(m, &rules->at[i], &variable);
    return err;
}

static cel_value_t list_of(arena_t *arena, const char *const *texts, size_t len) {
    cel_value_t *at = ARENA_ARRAY(arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) at[i] = cel_of_text(texts[i]);
    return cel_list(arena, at, len);
}

static cel_value_t user_in_cel(arena_t *arena, const user_t *user, size_t groups_len) {
    static const char *const names[] = {"username", "uid", "groups", "extra"};
    const char **keys = ARENA_ARRAY(arena, const char *, user->extra_len + 1);
    cel_value_t *lists = ARENA_ARRAY(arena, cel_value_t, user->extra_len + 1);
    for (size_t i = 0; i < user->extra_len; i++) {
        keys[i] = user->extra[i]->key;
        lists[i] = list_of(arena, user->extra[i]->values, user->extra[i]->n_values);
    }
    const cel_value_t fields[] = {cel_of_text(user->name), cel_of_text(user->uid),
                                  list_of(arena, user->groups, groups_len),
                                  cel_map(arena, keys, lists, user->extra_len)};
    return cel_map(arena, names, arena_dup(arena, fields, sizeof fields), LENGTH_OF(names));
}

// ---- mappings -----------------------------------------------------------------------------------
static err_t map_value(const oidc_mapper_t *m, const oidc_mapping_t *mapping, const char *what,
                       cel_value_t *ret) {
    *ret = cel_of_node(m->arena, mapping->claim ? node_get(m->claims, mapping->claim) : NULL);
    cel_value_t claims = cel_of_node(m->arena, m->claims);
    if (mapping->expression && cel_eval(m->arena, mapping->expression, &claims, ret, m->why))
        return why_wrap(m->why, ERR_PERMISSION, "the expression for %s", what);
    return ERR_OK;
}

// A NUL would cut a name short.
static bool is_text(const cel_value_t *v) {
    return v->type == CEL_STRING && strlen(v->text) == v->len;
}

static const char *with_prefix(const oidc_mapper_t *m, const oidc_mapping_t *mapping,
                               const char *text) {
    return arena_printf(m->arena, "%s%s", or_empty(mapping->prefix), text);
}

static err_t map_text(const oidc_mapper_t *m, const oidc_mapping_t *mapping, const char *what,
                      bool may_be_empty, const char **ret) {
    cel_value_t value;
    *ret = "";
    if (!mapping->claim && !mapping->expression) return ERR_OK;
    if (map_value(m, mapping, what, &value)) return ERR_PERMISSION;
    if (!is_text(&value) || (!value.len && !may_be_empty))
        return why_set(m->why, ERR_PERMISSION, "it has no text for %s", what);
    *ret = with_prefix(m, mapping, value.text);
    return ERR_OK;
}

// The value is a text, a list of texts, or null. Empty texts are left out.
static err_t map_texts(const oidc_mapper_t *m, const oidc_mapping_t *mapping, const char *what,
                       oidc_texts_t *ret) {
    cel_value_t value;
    if (map_value(m, mapping, what, &value)) return ERR_PERMISSION;
    cel_run_t run = {.arena = m->arena, .cost = CEL_COST_MAX, .paid_bytes = m->arena->used};
    const cel_items_t one = {.at = &value, .len = value.type != CEL_NULL};
    const cel_items_t *items = value.type == CEL_LIST ? cel_items(&run, &value) : &one;
    *ret =
        (oidc_texts_t){ARENA_ARRAY(m->arena, const char *, items->len + 2)}; // one more, and NULL
    for (size_t i = 0; i < items->len; i++) {
        if (!is_text(&items->at[i]))
            return why_set(m->why, ERR_PERMISSION, "%s must be a text or a list of texts", what);
        if (items->at[i].len) ret->at[ret->len++] = with_prefix(m, mapping, items->at[i].text);
    }
    return ERR_OK;
}

static void add_extra(arena_t *arena, user_t *user, const char *key, oidc_texts_t texts) {
    if (!texts.len) return;
    Api__Extra *extra = ARENA_NEW(arena, Api__Extra);
    api__extra__init(extra);
    extra->key = key;
    extra->values = texts.at;
    extra->n_values = texts.len;
    user->extra[user->extra_len++] = extra;
}

static err_t map_extra(const oidc_mapper_t *m, const oidc_issuer_t *issuer, user_t *user) {
    user->extra = ARENA_ARRAY(m->arena, Api__Extra *, issuer->extra_len + 1);
    const char *id = node_get_str(m->claims, "jti");
    if (!is_empty(id)) {
        id = arena_printf(m->arena, "JTI=%s", id);
        add_extra(m->arena, user, CREDENTIAL_ID,
                  (oidc_texts_t){arena_dup(m->arena, &id, sizeof id), 1});
    }
    for (size_t i = 0; i < issuer->extra_len; i++) {
        oidc_texts_t texts = {0};
        if (map_texts(m, &issuer->extra[i], issuer->extra[i].key, &texts)) return ERR_PERMISSION;
        add_extra(m->arena, user, issuer->extra[i].key, texts);
    }
    return ERR_OK;
}

// Such names have rights in every cluster: those of administrators, nodes and service accounts.
static err_t check_reserved(const user_t *user, oidc_texts_t groups, why_t *why) {
    const char *reserved = has_prefix(user->name, "system:") ? user->name : nullptr;
    for (size_t i = 0; i < groups.len; i++)
        if (has_prefix(groups.at[i], "system:") && !streq(groups.at[i], "system:authenticated"))
            reserved = groups.at[i];
    if (!reserved) return ERR_OK;
    return why_set(
        why, ERR_PERMISSION,
        "it names \"%s\", and an issuer cannot give a name that begins with \"system:\". "
        "Map it with a prefix, and bind a role to that name",
        reserved);
}

err_t oidc_claims_user(arena_t *arena, const oidc_issuer_t *issuer, const node_t *claims,
                       int64_t now_wall_ms, const user_t **ret_user, why_t *why) {
    static const char authenticated[] = "system:authenticated";
    const oidc_mapper_t m = {arena, claims, why};
    user_t *user = ARENA_NEW(arena, user_t);
    oidc_texts_t groups = {0};
    if (check_standard(&m, issuer, (double)now_wall_ms / 1000) ||
        check_rules(&m, &issuer->claim_rules, cel_of_node(arena, claims)) ||
        map_text(&m, &issuer->username, "username", false, &user->name) ||
        map_text(&m, &issuer->uid, "uid", true, &user->uid) ||
        map_texts(&m, &issuer->groups, "groups", &groups) || map_extra(&m, issuer, user))
        return ERR_PERMISSION;
    assert(groups.at);
    user->groups = groups.at;
    if (issuer->user_rules.len &&
        check_rules(&m, &issuer->user_rules, user_in_cel(arena, user, groups.len)))
        return ERR_PERMISSION;
    if (check_reserved(user, groups, why)) return ERR_PERMISSION;
    if (!str_list_has(groups.at, groups.len, authenticated)) groups.at[groups.len] = authenticated;
    *ret_user = user;
    return ERR_OK;
}
