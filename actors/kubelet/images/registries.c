#include "actors/kubelet/images/registries.h"
#include "runtime/api/kinds.h"
#include "runtime/format/url.h"
#include "runtime/io/config_tree.h"
#include <strings.h>

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_:[]"
#define DOCKER_HUB      "registry-1.docker.io"

// Returns "" if the key is not set.
static const char *text_at(const node_t *map, const char *key) {
    const node_t *n = node_get(map, key);
    return n && n->type != NODE_NULL && config_is_scalar(n) ? n->text : "";
}

static const node_t *first_in(const node_t *n) {
    return n && !config_is_scalar(n) ? n->first : NULL;
}

// ---- endpoints ----------------------------------------------------------------------------------
typedef struct {
    const char *scheme, *host, *path; // the path has no "/" at its end
    bool is_loopback;
} endpoint_t;

// The host is "" if the text is no URL of a server.
static endpoint_t endpoint_of(arena_t *arena, const char *text) {
    url_t url;
    const bool is_valid = url_parse_assuming(arena, "https", text, &url) && !url.user;
    size_t path_len = strlen(url.target);
    while (path_len && url.target[path_len - 1] == '/') path_len--;
    return (endpoint_t){.scheme = url.scheme,
                        .host = is_valid ? url.authority : "",
                        .path = arena_strndup(arena, url.target, path_len),
                        .is_loopback = url_is_loopback(&url)};
}

static const char *server_of(const char *name) {
    return streq(name, "docker.io") ? DOCKER_HUB : name;
}

static const node_t *mirror_of(const registries_t *r, const char *name) {
    const node_t *mirror = node_get(r->mirrors, name);
    return mirror ? mirror : node_get(r->mirrors, "*");
}

static bool is_host(const char *text) {
    return *text && *text != '.' && !text[strspn(text, HOST_CHARACTERS)];
}

static bool takes_all(arena_t *arena, const char *pattern) {
    text_t core = {.arena = arena};
    for (const char *c = pattern; *c; c++)
        if (*c != '^' && *c != '$') text_addc(&core, *c);
    return streq(text_str(&core), "(.*)") || streq(text_str(&core), "(.+)");
}

// Returns what the rules of `rewrite` put before all names, without its "/". NULL: there are none,
// or they do more, which containerd cannot.
static const char *prefix_of(arena_t *arena, const node_t *rules) {
    const node_t *rule = rules && rules->type == NODE_MAP ? rules->first : NULL;
    if (!rule || rule->next || !config_is_scalar(rule) || !takes_all(arena, rule->key)) return NULL;
    const char *group = strchr(rule->text, '$');
    if (!group || group - rule->text < 2 || !(streq(group - 1, "/$1") || streq(group - 1, "/${1}")))
        return NULL;
    return arena_strndup(arena, rule->text, (size_t)(group - 1 - rule->text));
}

// ---- checking -----------------------------------------------------------------------------------
// Goes on after an error, and reports the first one.
typedef struct {
    arena_t *arena;
    const char *file;
    why_t *why;
    err_t err;
    text_t notes;
    bool is_lenient; // a key without an effect only gives a note
} registries_checker_t;

static void note(registries_checker_t *c, const node_t *at, const char *text) {
    text_addf(&c->notes, "%s:%u: %s: %s\n", c->file, at->key_line, at->key, text);
}

static void fail(registries_checker_t *c, const node_t *at, const char *text) {
    if (!c->err)
        c->err = config_error(c->why, ERR_INVALID, c->file, at->key ? at->key_line : at->line,
                              "%s%s%s", or_empty(at->key), at->key ? ": " : "", text);
}

static void reject(registries_checker_t *c, const node_t *at, const char *text) {
    if (c->is_lenient)
        note(c, at, text);
    else
        fail(c, at, text);
}

// `keys` are separated by spaces; NULL: the keys are hosts. Returns NULL for an empty value.
static const node_t *check_map(registries_checker_t *c, const node_t *map, const char *keys) {
    if (!map || map->type == NODE_NULL) return NULL;
    if (map->type != NODE_MAP) {
        fail(c, map, "must be a map");
        return NULL;
    }
    for (const node_t *n = map->first; n; n = n->next) {
        bool is_lower = !strpbrk(n->key, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");
        if (keys && (!is_lower || !kind_has_word(keys, n->key)))
            reject(c, n, arena_printf(c->arena, "this key has no effect; known are %s", keys));
        if (!keys && !streq(n->key, "*") && !is_host(n->key))
            reject(
                c, n,
                "this key has no effect; it must be a host such as registry.example.com:5000, or "
                "\"*\"");
    }
    return map;
}

static void check_texts(registries_checker_t *c, const node_t *map, const char *keys) {
    for (const node_t *n = first_in(check_map(c, map, keys)); n; n = n->next)
        if (!config_is_scalar(n) && kind_has_word(keys, n->key)) fail(c, n, "must be one value");
}

static void check_mirror(registries_checker_t *c, const node_t *mirror) {
    check_map(c, mirror, "endpoint rewrite");
    const node_t *list = node_get(mirror, "endpoint"), *rules = node_get(mirror, "rewrite");
    if (list && list->type != NODE_LIST && list->type != NODE_NULL)
        fail(c, list, "must be a list of URLs");
    for (const node_t *n = first_in(list); n; n = n->next) {
        endpoint_t e = endpoint_of(c->arena, config_is_scalar(n) ? n->text : "");
        if (!is_host(e.host) || !(streq(e.scheme, "http") || streq(e.scheme, "https")))
            fail(c, n, "an endpoint must be a URL such as https://mirror.example.com:5000");
    }
    if (!rules || rules->type == NODE_NULL) return;
    if (rules->type != NODE_MAP)
        fail(c, rules, "must be a map");
    else if (rules->first && !prefix_of(c->arena, rules))
        fail(c, rules,
             "containerd cannot apply these rules. Only a prefix can be added, by the one rule "
             "\"(.*)\": \"PREFIX/$1\"");
}

static void check_config(registries_checker_t *c, const node_t *config) {
    const node_t *auth = node_get(config, "auth"), *tls = node_get(config, "tls");
    const node_t *skip = node_get(tls, "insecure_skip_verify");
    check_map(c, config, "auth tls");
    check_texts(c, auth, "username password auth identity_token");
    check_texts(c, tls, "ca_file cert_file key_file insecure_skip_verify");
    if (first_in(auth) && streq(config->key, "*"))
        fail(c, auth, "credentials need a host; \"*\" would send them to every registry");
    if (skip && skip->type != NODE_NULL && !c->err)
        c->err = config_as_bool(skip, c->file, &(bool){false}, c->why);
    if (tls && !*text_at(tls, "cert_file") != !*text_at(tls, "key_file"))
        fail(c, tls, "cert_file and key_file are needed together");
    for (const node_t *n = first_in(tls); n && !c->err; n = n->next)
        if (has_suffix(n->key, "_file") && *text_at(tls, n->key) && *n->text != '/')
            fail(c, n, "must be an absolute path");
}

err_t registries_parse(arena_t *arena, const char *file, const char *text, registries_t *ret,
                       why_t *why) {
    registries_checker_t c = {arena, file, why, ERR_OK, {.arena = arena}};
    node_t *root;
    *ret = (registries_t){0};
    err_t err = config_tree_parse_shared(arena, file, text, strlen(text), &root, why);
    if (err) return err;
    check_map(&c, root, "mirrors configs proxy auths");
    if (first_in(node_get(root, "auths")))
        note(&c, node_get(root, "auths"),
             "this key has no effect, as in k3s; use configs.HOST.auth");
    registries_t r = {.mirrors = check_map(&c, node_get(root, "mirrors"), NULL),
                      .proxy = check_map(&c, node_get(root, "proxy"), "http https no_proxy")};
    for (const node_t *n = first_in(r.mirrors); n; n = n->next) check_mirror(&c, n);
    check_texts(&c, r.proxy, "http https no_proxy");
    // Those keys choose what is pulled, and from where. Without a credential or a CA, a pull fails.
    c.is_lenient = true;
    r.configs = check_map(&c, node_get(root, "configs"), NULL);
    for (const node_t *n = first_in(r.configs); n; n = n->next) check_config(&c, n);
    r.notes = c.notes.at;
    if (!c.err) *ret = r;
    return c.err;
}

// ---- containerd's files -------------------------------------------------------------------------
// Strings of JSON are strings of TOML, too.
static void add_value(text_t *out, const char *key, const char *value) {
    if (!*value) return;
    text_addf(out, "%s = ", key);
    json_addf(out, "'%s'", value);
    text_addc(out, '\n');
}

static void add_tls(const registries_t *r, const char *host, text_t *out) {
    const node_t *config = node_get(r->configs, host);
    if (!config && streq(host, DOCKER_HUB)) config = node_get(r->configs, "docker.io");
    if (!node_get(config, "tls")) config = node_get(r->configs, "*");
    const node_t *tls = node_get(config, "tls"), *skip = node_get(tls, "insecure_skip_verify");
    bool is_skipped = false;
    add_value(out, "ca", text_at(tls, "ca_file"));
    if (*text_at(tls, "cert_file")) {
        text_add(out, "client = ");
        json_addf(out, "[['%s','%s']]", text_at(tls, "cert_file"), text_at(tls, "key_file"));
        text_addc(out, '\n');
    }
    if (skip && !config_as_bool(skip, "", &is_skipped, NULL) && is_skipped)
        text_add(out, "skip_verify = true\n");
}

static void add_endpoint(arena_t *arena, const registries_t *r, const node_t *mirror, endpoint_t e,
                         text_t *out) {
    const char *prefix = prefix_of(arena, node_get(mirror, "rewrite"));
    text_t table = {.arena = arena};
    text_add(&table, "[host.");
    json_addf(&table, "'%s'",
              arena_printf(arena, "%s://%s%s%s%s", e.scheme, e.host, *e.path ? e.path : "/v2",
                           prefix ? "/" : "", or_empty(prefix)));
    text_add(&table, "]\n");
    if (strstr(text_str(out), text_str(&table))) return; // TOML refuses a table twice
    text_addf(out, "%scapabilities = [\"pull\", \"resolve\"]\noverride_path = true\n", table.at);
    if (streq(e.scheme, "https")) add_tls(r, e.host, out);
}

const char **registries_names(arena_t *arena, const registries_t *r) {
    size_t most = (r->mirrors ? node_len(r->mirrors) : 0) + (r->configs ? node_len(r->configs) : 0);
    const char **names = ARENA_ARRAY(arena, const char *, most + 2), **end = names;
    *end++ = REGISTRIES_OTHERS;
    for (const node_t *n = first_in(r->mirrors); n; n = n->next)
        if (is_host(n->key)) *end++ = n->key;
    for (const node_t *n = first_in(r->configs); n; n = n->next)
        if (is_host(n->key) && !node_get(r->mirrors, n->key)) *end++ = n->key;
    return names;
}

// There is no `server` line: containerd asks the registry itself last.
void registries_hosts(const registries_t *r, const char *name, const registries_local_t *local,
                      text_t *out) {
    arena_t arena CLEANUP(arena_done) = {0};
    const node_t *mirror = mirror_of(r, name);
    add_tls(r, server_of(name), out);
    if (local)
        text_addf(out,
                  "[host.\"http://127.0.0.1:%u\"]\ncapabilities = [\"pull\", \"resolve\"]\n"
                  "[host.\"http://127.0.0.1:%u\".header]\nAuthorization = \"%s\"\n",
                  local->port, local->port, local->authorization);
    else if (!first_in(node_get(mirror, "endpoint")))
        text_add(out, "[host]\n"); // containerd 1 ignores a file without this table
    for (const node_t *n = first_in(node_get(mirror, "endpoint")); n; n = n->next) {
        endpoint_t e = endpoint_of(&arena, n->text);
        add_endpoint(&arena, r, mirror, e, out);
        e.scheme = "http"; // k3s means that on loopback, and earlier releases meant https
        if (!strstr(n->text, "://") && e.is_loopback) add_endpoint(&arena, r, mirror, e, out);
    }
}

// ---- credentials --------------------------------------------------------------------------------
static Cri__AuthConfig *login_of(arena_t *arena, const registries_t *r, const char *host) {
    const node_t *auth = node_get(node_get(r->configs, host), "auth");
    if (!auth && streq(host, DOCKER_HUB))
        auth = node_get(node_get(r->configs, "docker.io"), "auth");
    if (!first_in(auth)) return NULL;
    const Cri__AuthConfig login = {.base.descriptor = &cri__auth_config__descriptor,
                                   .server_address = arena_printf(arena, "https://%s", host),
                                   .username = text_at(auth, "username"),
                                   .password = text_at(auth, "password"),
                                   .auth = text_at(auth, "auth"),
                                   .identity_token = text_at(auth, "identity_token")};
    return arena_dup(arena, &login, sizeof login);
}

Cri__AuthConfig *registries_login(arena_t *arena, const registries_t *r, const char *name,
                                  size_t n) {
    const char *own = server_of(name);
    for (const node_t *e = first_in(node_get(mirror_of(r, name), "endpoint")); e; e = e->next) {
        const char *host = endpoint_of(arena, e->text).host;
        Cri__AuthConfig *login = login_of(arena, r, host);
        if (login && !n--) return login;
        if (own && streq(host, own)) own = NULL;
    }
    return n || !own ? NULL : login_of(arena, r, own);
}

// ---- the proxy ----------------------------------------------------------------------------------
static const char *const proxy_variables[][2] = {{"http", "HTTP_PROXY="},
                                                 {"https", "HTTPS_PROXY="},
                                                 {"no_proxy", "NO_PROXY="}};

bool registries_is_proxy_variable(const char *entry) {
    for (size_t i = 0; i < LENGTH_OF(proxy_variables); i++)
        if (!strncasecmp(entry, proxy_variables[i][1], strlen(proxy_variables[i][1]))) return true;
    return false;
}

const char **registries_environment(arena_t *arena, const registries_t *r,
                                    const char *const *ours) {
    size_t len = 0;
    while (ours[len]) len++;
    const char **all = ARENA_ARRAY(arena, const char *, len + LENGTH_OF(proxy_variables) + 1);
    const char **end = all;
    for (size_t i = 0; i < len; i++)
        if (!r->proxy || !registries_is_proxy_variable(ours[i])) *end++ = ours[i];
    for (size_t i = 0; i < LENGTH_OF(proxy_variables); i++) {
        const char *value = text_at(r->proxy, proxy_variables[i][0]);
        if (*value) *end++ = arena_printf(arena, "%s%s", proxy_variables[i][1], value);
    }
    return all;
}
