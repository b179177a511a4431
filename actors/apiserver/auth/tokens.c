#include "actors/apiserver/auth/tokens.h"
#include "k8s/core_v1.pb-c.h"
#include "runtime/api/check.h"
#include "runtime/api/kinds.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/str_list.h"

#define CREDENTIAL_ID "authentication.kubernetes.io/credential-id"
#define POD_NAME      "authentication.kubernetes.io/pod-name"
#define POD_UID       "authentication.kubernetes.io/pod-uid"
#define NODE_NAME     "authentication.kubernetes.io/node-name"
#define NODE_UID      "authentication.kubernetes.io/node-uid"

enum {
    SECONDS_MIN = 600,
    NODES_MAX = 1000,
    SKEW_S = 10,
    DELETED_GRACE_S = 60,
    YEAR_S = 365 * 24 * 3600
};
static const int64_t SECONDS_MAX = 1ll << 32;

config_strings_t tokens_api_audiences(arena_t *arena, const tokens_t *tokens) {
    size_t len = tokens ? tokens->audiences.len : 0;
    const char **all = ARENA_ARRAY(arena, const char *, len + 2);
    for (size_t i = 0; i < len; i++) all[i] = tokens->audiences.at[i];
    if (!str_list_has(all, len, TOKEN_ISSUER)) all[len++] = TOKEN_ISSUER;
    if (!str_list_has(all, len, TOKEN_ALIAS)) all[len++] = TOKEN_ALIAS;
    return (config_strings_t){.at = all, .len = len};
}

// ---- claims as JSON -----------------------------------------------------------------------------
static void add_string(text_t *out, const char *name, const char *value) {
    text_addf(out, "\"%s\":", name);
    json_write_string(out, value, strlen(value));
}

static void add_ref(text_t *out, const char *name, const token_ref_t *ref) {
    if (!ref->name) return;
    text_addf(out, ",\"%s\":{", name);
    add_string(out, "name", ref->name);
    if (ref->uid) text_addc(out, ',');
    if (ref->uid) add_string(out, "uid", ref->uid);
    text_addc(out, '}');
}

const char *token_print(arena_t *arena, const token_claims_t *c) {
    text_t out = {.arena = arena};
    text_add(&out, "{\"aud\":[");
    for (size_t i = 0; i < c->audiences_len; i++) {
        if (i) text_addc(&out, ',');
        json_write_string(&out, c->audiences[i], strlen(c->audiences[i]));
    }
    text_add(&out, "],");
    if (c->expires_s) text_addf(&out, "\"exp\":%lld,", (long long)c->expires_s);
    text_addf(&out, "\"iat\":%lld,", (long long)c->issued_s);
    add_string(&out, "iss", is_empty(c->issuer) ? TOKEN_ISSUER : c->issuer);
    text_addc(&out, ',');
    if (c->id) add_string(&out, "jti", c->id);
    if (c->id) text_addc(&out, ',');
    text_add(&out, "\"kubernetes.io\":{");
    add_string(&out, "namespace", c->ns);
    add_ref(&out, "node", &c->node);
    add_ref(&out, "pod", &c->pod);
    add_ref(&out, "secret", &c->secret);
    add_ref(&out, "serviceaccount", &c->account);
    if (c->warn_after_s) text_addf(&out, ",\"warnafter\":%lld", (long long)c->warn_after_s);
    text_addf(&out, "},\"nbf\":%lld,", (long long)c->issued_s);
    add_string(&out, "sub", arena_printf(arena, USER_ACCOUNT "%s:%s", c->ns, c->account.name));
    text_addc(&out, '}');
    return text_str(&out);
}

static token_ref_t read_ref(const node_t *in, const char *name) {
    const node_t *ref = node_get(in, name);
    return (token_ref_t){node_get_str(ref, "name"), node_get_str(ref, "uid")};
}

static int64_t read_number(const node_t *in, const char *name) {
    const node_t *number = node_get(in, name);
    int64_t value = 0;
    return number && node_is_int(number, &value) ? value : 0;
}

// Kubernetes writes this older form into Secrets. It names no audience.
static bool read_legacy(const node_t *tree, token_claims_t *ret) {
#define LEGACY(claim) node_get_str(tree, "kubernetes.io/serviceaccount/" claim)
    *ret =
        (token_claims_t){.ns = LEGACY("namespace"),
                         .account = {LEGACY("service-account.name"), LEGACY("service-account.uid")},
                         .secret.name = LEGACY("secret.name"),
                         .is_legacy = true};
    return ret->ns && ret->account.name && ret->account.uid && ret->secret.name;
}

bool token_parse(arena_t *arena, const char *json, token_claims_t *ret) {
    node_t *tree;
    why_t why;
    if (node_parse_json(arena, json, strlen(json), NODES_MAX, &tree, &why)) return false;
    const node_t *own = node_get(tree, "kubernetes.io"), *audiences = node_get(tree, "aud");
    if (!own) return read_legacy(tree, ret);
    *ret = (token_claims_t){.ns = node_get_str(own, "namespace"),
                            .account = read_ref(own, "serviceaccount"),
                            .pod = read_ref(own, "pod"),
                            .secret = read_ref(own, "secret"),
                            .node = read_ref(own, "node"),
                            .issued_s = read_number(tree, "nbf"),
                            .expires_s = read_number(tree, "exp"),
                            .warn_after_s = read_number(own, "warnafter"),
                            .id = node_get_str(tree, "jti")};
    if (audiences && audiences->type == NODE_LIST) {
        const char **words = ARENA_ARRAY(arena, const char *, node_len(audiences) + 1);
        for (const node_t *n = audiences->first; n; n = n->next)
            if (n->type == NODE_STRING) words[ret->audiences_len++] = n->text;
        ret->audiences = words;
    }
    return ret->ns && ret->account.name && ret->account.uid;
}

// ---- the user -----------------------------------------------------------------------------------
static void add_extra(arena_t *arena, identity_t *who, Api__Extra **extra, const char *key,
                      const char *value) {
    if (!value) return;
    Api__Extra *one = MSG_NEW(arena, Api__Extra, api__extra__descriptor);
    one->key = key;
    one->values = arena_dup(arena, &value, sizeof value);
    one->n_values = 1;
    extra[who->extra_len++] = one;
}

identity_t token_identity(arena_t *arena, const token_claims_t *c) {
    enum { GROUPS = 3, EXTRA = 5 };
    identity_t who = {.user = arena_printf(arena, USER_ACCOUNT "%s:%s", c->ns, c->account.name),
                      .uid = c->account.uid,
                      .role = "gateway",
                      .is_client = true};
    const char **groups = ARENA_ARRAY(arena, const char *, GROUPS);
    groups[who.groups_len++] = "system:serviceaccounts";
    groups[who.groups_len++] = arena_printf(arena, "system:serviceaccounts:%s", c->ns);
    groups[who.groups_len++] = GROUP_AUTHENTICATED;
    who.groups = groups;
    Api__Extra **extra = ARENA_ARRAY(arena, Api__Extra *, EXTRA);
    if (c->id && c->expires_s) // in Kubernetes the token of a Secret has no id
        add_extra(arena, &who, extra, CREDENTIAL_ID, arena_printf(arena, "JTI=%s", c->id));
    add_extra(arena, &who, extra, NODE_NAME, c->node.name);
    add_extra(arena, &who, extra, NODE_UID, c->node.uid);
    add_extra(arena, &who, extra, POD_NAME, c->pod.name);
    add_extra(arena, &who, extra, POD_UID, c->pod.uid);
    who.extra = extra;
    return who;
}

// ---- checks -------------------------------------------------------------------------------------
static bool is_there(const tokens_t *tokens, const kind_t *k, const char *ns,
                     const token_ref_t *ref) {
    if (!ref->name) return true;
    const ProtobufCMessage *obj = tokens->find(tokens->arg, k, ns, ref->name);
    if (!obj) return false;
    const Meta__ObjectMeta *meta = object_meta_read(obj);
    int64_t oldest_ms = tokens->now_wall_ms - (int64_t)DELETED_GRACE_S * 1000;
    return streq(or_empty(meta->uid), or_empty(ref->uid)) &&
           (!meta->deletiontimestamp || time_wall_ms(meta->deletiontimestamp) >= oldest_ms);
}

// The token of a Secret does not name the Secret's uid. It is valid while the Secret holds it.
static bool is_in_secret(const tokens_t *tokens, const token_claims_t *c, const char *token) {
    const Core__Secret *secret =
        (const Core__Secret *)tokens->find(tokens->arg, &secret_kind, c->ns, c->secret.name);
    if (!secret || object_meta_read(&secret->base)->deletiontimestamp) return false;
    // The cleaner of a cluster that was imported has set this label.
    if (object_label(&secret->base, "kubernetes.io/legacy-token-invalid-since")) return false;
    for (size_t i = 0; i < secret->n_data; i++) {
        const ProtobufCBinaryData *value = &secret->data[i]->value;
        if (streq(or_empty(secret->data[i]->key), "token"))
            return bytes_eq((bytes_t){value->data, value->len}, bytes_of_str(token));
    }
    return false;
}

static bool has_its_objects(const tokens_t *tokens, const token_claims_t *c, const char *token) {
    if (!is_there(tokens, &serviceaccount_kind, c->ns, &c->account)) return false;
    // The node in the token of a pod is only information.
    if (c->pod.name) return is_there(tokens, &pod_kind, c->ns, &c->pod);
    if (c->secret.name && !c->secret.uid) return is_in_secret(tokens, c, token);
    return is_there(tokens, &secret_kind, c->ns, &c->secret) &&
           is_there(tokens, &node_kind, "", &c->node);
}

void tokens_forget(map_t *verified) { jwt_cache_done(verified); }

static const char *verify(arena_t *arena, const tokens_t *tokens, const char *token) {
    if (!tokens->verified) return tokens->key ? jwt_verify(arena, tokens->key, token) : NULL;
    const jwt_verified_t *verified = jwt_verify_cached(arena, tokens->key, tokens->verified, token);
    return verified ? verified->claims : NULL;
}

token_check_t tokens_check(arena_t *arena, const tokens_t *tokens, const char *token,
                           const char *const *audiences, size_t len, token_claims_t *ret) {
    const char *json = verify(arena, tokens, token);
    int64_t now_s = tokens->now_wall_ms / 1000;
    if (!json || !token_parse(arena, json, ret)) return TOKEN_INVALID;
    if (ret->issued_s > now_s + SKEW_S || (ret->expires_s && ret->expires_s < now_s))
        return TOKEN_INVALID;
    if (!has_its_objects(tokens, ret, token)) return TOKEN_INVALID;
    const config_strings_t api = tokens_api_audiences(arena, tokens);
    if (ret->is_legacy) ret->audiences = api.at, ret->audiences_len = api.len;
    if (!len) audiences = api.at, len = api.len;
    names_t own = names_of(arena, ret->audiences, ret->audiences_len, NAMES_ARE_ITEMS);
    for (size_t i = 0; i < len; i++)
        if (names_has(&own, audiences[i])) return TOKEN_OK;
    return TOKEN_OTHER_AUDIENCE;
}

// ---- TokenRequest -------------------------------------------------------------------------------
static Meta__Status *no_key(arena_t *arena) {
    return status_new(arena, 503, "ServiceUnavailable",
                      "this API server has no key for tokens; set pkiDir of kind ApiServer");
}

static Meta__Status *check_seconds(arena_t *arena, Authentication__TokenRequestSpec *spec) {
    field_errors_t errors = {.arena = arena};
    if (spec->expirationseconds < SECONDS_MIN)
        field_invalid_int(&errors, "spec.expirationSeconds", spec->expirationseconds,
                          "may not specify a duration less than 10 minutes");
    if (spec->expirationseconds > SECONDS_MAX)
        field_invalid_int(&errors, "spec.expirationSeconds", spec->expirationseconds,
                          "may not specify a duration larger than 2^32 seconds");
    return errors.len ? status_invalid(arena, "authentication.k8s.io", "TokenRequest", "", &errors)
                      : NULL;
}

static Meta__Status *bind_token(arena_t *arena, const tokens_t *tokens,
                                const Authentication__BoundObjectReference *to,
                                const token_request_t *of, token_claims_t *claims) {
    const char *kind = or_empty(to->kind), *version = or_empty(to->apiversion);
    const char *name = or_empty(to->name), *uid = or_empty(to->uid);
    bool is_pod = streq(kind, "Pod"), is_secret = streq(kind, "Secret"),
         is_node = streq(kind, "Node");
    if (!streq(version, "v1") || !(is_pod || is_secret || is_node))
        return status_bad_request(arena,
                                  arena_printf(arena,
                                               "cannot bind token to object of type %s%s, "
                                               "Kind=%s",
                                               strchr(version, '/') ? "" : "/", version, kind));
    const kind_t *k = is_pod ? &pod_kind : is_secret ? &secret_kind : &node_kind;
    const char *plural = k->plural;
    const ProtobufCMessage *obj = tokens->find(tokens->arg, k, is_node ? "" : of->ns, name);
    if (!obj) return status_not_found(arena, "", plural, name);
    const char *now = or_empty(object_meta_read(obj)->uid);
    const Core__PodSpec *pod = is_pod ? ((const Core__Pod *)obj)->spec : NULL;
    if (pod && !streq(or_empty(pod->serviceaccountname), of->account))
        return status_bad_request(arena,
                                  arena_printf(arena,
                                               "cannot bind token for serviceaccount \"%s\" to pod "
                                               "running with different serviceaccount name.",
                                               of->account));
    if (*uid && !streq(uid, now))
        return status_conflict(arena, "", plural, name,
                               arena_printf(arena,
                                            "the UID in the bound object reference (%s) does not "
                                            "match the UID in record. The object might have been "
                                            "deleted and then recreated",
                                            uid));
    *(is_pod      ? &claims->pod
      : is_secret ? &claims->secret
                  : &claims->node) = (token_ref_t){name, now};
    if (!pod || is_empty(pod->nodename)) return NULL;
    const ProtobufCMessage *node = tokens->find(tokens->arg, &node_kind, "", pod->nodename);
    claims->node = (token_ref_t){pod->nodename, node ? object_meta_read(node)->uid : NULL};
    return NULL;
}

Meta__Status *tokens_prepare(arena_t *arena, const token_request_t *of,
                             Authentication__TokenRequest *request) {
    Meta__ObjectMeta *meta = object_meta(arena, &request->base);
    if (!is_empty(meta->name) && !streq(meta->name, of->account)) {
        field_errors_t errors = {.arena = arena};
        field_invalid_str(&errors, "metadata.name", meta->name,
                          "must match the service account name if specified");
        return status_invalid(arena, "authentication.k8s.io", "TokenRequest", of->account, &errors);
    }
    if (!is_empty(meta->uid) && !streq(meta->uid, or_empty(of->account_uid)))
        return status_conflict(arena, "authentication.k8s.io", "TokenRequest", of->account,
                               arena_printf(arena,
                                            "the UID in the token request (%s) does not match the "
                                            "UID of the service account (%s)",
                                            meta->uid, of->account_uid));
    meta->uid = of->account_uid;
    meta->name = of->account;
    meta->namespace_ = of->ns;
    Authentication__TokenRequestSpec *spec = request->spec;
    if (!spec->n_audiences) {
        spec->audiences = arena_dup(arena, &(const char *){TOKEN_ISSUER}, sizeof(char *));
        spec->n_audiences = 1;
    }
    return check_seconds(arena, spec);
}

static bool is_for_api(const token_claims_t *c) {
    return c->audiences_len == 1 && streq(c->audiences[0], TOKEN_ISSUER);
}

static void set_api_audiences(arena_t *arena, const tokens_t *tokens, token_claims_t *c) {
    const config_strings_t api = tokens_api_audiences(arena, tokens);
    c->audiences = api.at;
    c->audiences_len = api.len;
}

static bool is_of_token_volume(const token_claims_t *c) {
    return c->pod.name && c->expires_s - c->issued_s == TOKEN_POD_SECONDS && is_for_api(c);
}

Meta__Status *tokens_request(arena_t *arena, const tokens_t *tokens, const token_request_t *of,
                             Authentication__TokenRequest *request) {
    const Authentication__TokenRequestSpec *spec = request->spec;
    int64_t now_s = tokens->now_wall_ms / 1000;
    token_claims_t claims = {.ns = of->ns,
                             .issuer = tokens->issuer,
                             .account = {of->account, of->account_uid},
                             .audiences = spec->audiences,
                             .audiences_len = spec->n_audiences,
                             .issued_s = now_s,
                             .expires_s = now_s + spec->expirationseconds,
                             .id = of->id};
    if (!tokens->key) return no_key(arena);
    Meta__Status *status =
        spec->boundobjectref ? bind_token(arena, tokens, spec->boundobjectref, of, &claims) : NULL;
    if (status) return status;
    int64_t renewed_by_s = claims.expires_s;
    if (is_of_token_volume(&claims)) {
        claims.warn_after_s = renewed_by_s;
        claims.expires_s = now_s + YEAR_S;
    }
    if (is_for_api(&claims)) set_api_audiences(arena, tokens, &claims);
    const char *token = jwt_sign(arena, tokens->key, token_print(arena, &claims));
    if (!token) return no_key(arena);
    object_meta(arena, &request->base)->creationtimestamp = time_new(arena, tokens->now_wall_ms);
    request->status = MSG_NEW(arena, Authentication__TokenRequestStatus,
                              authentication__token_request_status__descriptor);
    request->status->token = token;
    request->status->expirationtimestamp = time_new(arena, renewed_by_s * 1000);
    return NULL;
}

const char *tokens_for_secret(arena_t *arena, const tokens_t *tokens,
                              const token_claims_t *claims) {
    token_claims_t all = *claims;
    all.issuer = tokens->issuer;
    set_api_audiences(arena, tokens, &all);
    all.issued_s = tokens->now_wall_ms / 1000;
    return tokens->key ? jwt_sign(arena, tokens->key, token_print(arena, &all)) : NULL;
}
