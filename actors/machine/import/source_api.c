#include "actors/machine/import/source_api.h"
#include "actors/machine/import/import_objects.h"
#include "runtime/base/clock.h"
#include "runtime/base/fs.h"
#include "runtime/base/map.h"
#include "runtime/format/base64.h"
#include "runtime/format/ip.h"
#include "runtime/format/percent.h"
#include "runtime/format/url.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/typed_file.h"

enum { TIMEOUT_MS = 60 * 1000, PEM_MAX_BYTES = 1 << 20, PAGE_LEN = 250, SMALL_PAGE_LEN = 5 };

// ---- the kubeconfig -----------------------------------------------------------------------------
static const node_t *entry_named(const node_t *root, const char *list, const char *name,
                                 const char *key) {
    for (const node_t *n = import_first_at(root, list); n; n = n->next)
        if (streq(import_text_at(n, "name"), name)) return node_get(n, key);
    return NULL;
}

// Reads KEY-data, or the file KEY. Sets NULL if there is neither.
static err_t read_pem(arena_t *arena, const char *kubeconfig, const node_t *map, const char *key,
                      const char **ret_pem, why_t *why) {
    const char *data = import_text_at(map, arena_printf(arena, "%s-data", key));
    const char *file = import_text_at(map, key), *slash = strrchr(kubeconfig, '/');
    text_t text = {.arena = arena};
    size_t len;
    *ret_pem = *data ? base64_decode(arena, data, strlen(data), &len) : NULL;
    if (*data && !*ret_pem) return why_set(why, ERR_INVALID, "%s-data is not base64", key);
    if (*data || !*file) return ERR_OK;
    if (*file != '/' && slash)
        file = arena_printf(arena, "%.*s/%s", (int)(slash - kubeconfig), kubeconfig, file);
    err_t err = fs_read(file, PEM_MAX_BYTES, &text, why);
    *ret_pem = text_str(&text);
    return err;
}

static err_t read_server(arena_t *arena, const node_t *cluster, source_api_t *api, why_t *why) {
    const char *name = import_text_at(cluster, "tls-server-name");
    url_t url;
    if (url_parse_https(arena, import_text_at(cluster, "server"), &url, NULL))
        return why_set(why, ERR_INVALID, "its current context names no https:// server");
    api->prefix = streq(url.path, "/") ? "" : url.path;
    api->client.address = ip_with_port(arena, url.host, (int)strtol(url.port, NULL, 10));
    api->client.server_name = *name ? name : url.host;
    return ERR_OK;
}

static err_t read_context(arena_t *arena, const char *path, const node_t *root, source_api_t *api,
                          why_t *why) {
    const node_t *context =
        entry_named(root, "contexts", import_text_at(root, "current-context"), "context");
    const node_t *cluster =
        entry_named(root, "clusters", import_text_at(context, "cluster"), "cluster");
    const node_t *user = entry_named(root, "users", import_text_at(context, "user"), "user");
    const node_t *insecure = node_get(cluster, "insecure-skip-tls-verify");
    https_client_t *c = &api->client;
    err_t err = read_server(arena, cluster, api, why);
    if (!err) err = read_pem(arena, path, cluster, "certificate-authority", &c->ca, why);
    if (!err) err = read_pem(arena, path, user, "client-certificate", &c->cert, why);
    if (!err) err = read_pem(arena, path, user, "client-key", &c->key, why);
    if (err) return err;
    c->ca = insecure && insecure->is_true ? NULL : or_empty(c->ca);
    c->token = node_get_str(user, "token");
    if (c->token || (c->cert && c->key)) return ERR_OK;
    return why_set(
        why, ERR_UNSUPPORTED,
        "its user has neither a certificate nor a token. `kubectl create token` makes one "
        "for a service account with the role cluster-admin");
}

err_t source_api_open(arena_t *arena, const char *kubeconfig, source_api_t *ret, why_t *why) {
    text_t text;
    node_t *root;
    *ret = (source_api_t){.client.timeout_ms = TIMEOUT_MS};
    err_t err = typed_file_read(arena, kubeconfig, &text, why);
    if (!err)
        err = config_tree_parse_shared(arena, kubeconfig, text_str(&text), text.len, &root, why);
    if (err) return err;
    err = read_context(arena, kubeconfig, root, ret, why);
    return err ? why_wrap(why, err, "%s", kubeconfig) : ERR_OK;
}

// ---- requests -----------------------------------------------------------------------------------
typedef struct {
    arena_t *arena;
    const source_api_t *api;
    node_t *objects;
    const char *revision; // NULL before the first list
    map_t seen;           // "GROUP/PLURAL" that have been read, and "GROUP" of other servers
} source_reader_t;

static err_t get(const source_reader_t *r, const char *path, node_t **ret_tree, why_t *why) {
    https_answer_t answer;
    err_t err = https_call(&r->api->client, arena_printf(r->arena, "%s%s", r->api->prefix, path),
                           NULL, &answer, why);
    if (err == ERR_UNAVAILABLE)
        return why_set(why, err, "the cluster at %s does not answer", r->api->client.address);
    if (err) return err;
    const char *body = arena_strndup(r->arena, text_str(&answer.body), answer.body.len);
    err = node_parse_json(r->arena, body, answer.body.len, SIZE_MAX, ret_tree, why);
    if (answer.code != 200)
        err = why_set(why, answer.code == 401 || answer.code == 403 ? ERR_PERMISSION : ERR_IO,
                      "GET %s: status %d: %.300s", path, answer.code,
                      err ? "" : import_text_at(*ret_tree, "message"));
    https_answer_done(&answer);
    return err;
}

static const char *page_query(const source_reader_t *r, int limit, const char *next) {
    text_t query = {.arena = r->arena};
    text_addf(&query, "?limit=%d", limit);
    if (*next) text_add(&query, "&continue=");
    percent_encode(&query, next, strlen(next), "");
    if (!*next && r->revision)
        text_addf(&query, "&resourceVersion=%s&resourceVersionMatch=Exact", r->revision);
    return text_str(&query);
}

// All lists are of one revision. Otherwise an object could lack its owner, and would be deleted.
static err_t list(source_reader_t *r, const char *version, const char *plural, const char *kind,
                  why_t *why) {
    const char *path =
        arena_printf(r->arena, "/%s/%s/%s", strchr(version, '/') ? "apis" : "api", version, plural);
    const char *next = "";
    for (int limit = PAGE_LEN;;) {
        node_t *page = NULL;
        err_t err =
            get(r, arena_printf(r->arena, "%s%s", path, page_query(r, limit, next)), &page, why);
        if (err == ERR_TOO_LARGE && limit == PAGE_LEN) {
            limit = SMALL_PAGE_LEN;
            continue;
        }
        if (err) return err;
        if (!r->revision) r->revision = import_text_at(page, "metadata.resourceVersion");
        for (node_t *n = import_first_at(page, "items"), *after; n; n = after) {
            after = n->next;
            n->next = NULL;
            import_put(r->arena, n, "", "apiVersion", version);
            import_put(r->arena, n, "", "kind", kind);
            node_add(r->objects, n);
        }
        next = import_text_at(page, "metadata.continue");
        if (!*next) return ERR_OK;
    }
}

// ---- kinds --------------------------------------------------------------------------------------
static bool is_true(const node_t *map, const char *key) {
    return node_get(map, key) && node_get(map, key)->is_true;
}

// The stored version needs no webhook for its conversion.
static err_t list_custom(source_reader_t *r, const node_t *definition, why_t *why) {
    const char *group = import_text_at(definition, "spec.group"), *version = NULL;
    const char *plural = import_text_at(definition, "spec.names.plural");
    map_put(&r->seen, arena_printf(r->arena, "%s/%s", group, plural), r);
    for (const node_t *v = import_first_at(definition, "spec.versions"); v; v = v->next)
        if (is_true(v, "served") && (!version || is_true(v, "storage")))
            version = import_text_at(v, "name");
    if (!version || !*import_text_at(definition, "status.acceptedNames.plural")) return ERR_OK;
    return list(r, arena_printf(r->arena, "%s/%s", group, version), plural,
                import_text_at(definition, "spec.names.kind"), why);
}

static bool is_stored(const node_t *resource) {
    size_t found = 0;
    for (const node_t *v = import_first_at(resource, "verbs"); v; v = v->next)
        found += v->type == NODE_STRING && import_name_is(v->text, "list create");
    return found == 2 && !strchr(import_text_at(resource, "name"), '/') &&
           !streq(import_text_at(resource, "name"), "events");
}

static err_t list_version(source_reader_t *r, const char *group, const char *version, why_t *why) {
    node_t *found = NULL;
    err_t err =
        get(r, arena_printf(r->arena, "/%s/%s", *group ? "apis" : "api", version), &found, why);
    for (const node_t *n = err ? NULL : import_first_at(found, "resources"); n && !err;
         n = n->next) {
        const char *plural = import_text_at(n, "name");
        if (is_stored(n) && !map_put(&r->seen, arena_printf(r->arena, "%s/%s", group, plural), r))
            err = list(r, version, plural, import_text_at(n, "kind"), why);
    }
    return err;
}

// A group lists its preferred version first.
static err_t list_groups(source_reader_t *r, why_t *why) {
    node_t *found = NULL;
    err_t err = list_version(r, "", "v1", why);
    if (!err) err = get(r, "/apis", &found, why);
    for (const node_t *g = err ? NULL : import_first_at(found, "groups"); g && !err; g = g->next) {
        const char *group = import_text_at(g, "name");
        for (const node_t *v = import_first_at(g, "versions"); v && !err; v = v->next)
            if (!map_get(&r->seen, group))
                err = list_version(r, group, import_text_at(v, "groupVersion"), why);
    }
    return err;
}

static err_t list_all(source_reader_t *r, why_t *why) {
    map_put(&r->seen, "apiextensions.k8s.io", r);
    map_put(&r->seen, "apiregistration.k8s.io", r);
    err_t err = list(r, "apiregistration.k8s.io/v1", "apiservices", "APIService", why);
    if (!err)
        err = list(r, "apiextensions.k8s.io/v1", "customresourcedefinitions",
                   "CustomResourceDefinition", why);
    const node_t *n = r->objects->first;
    for (size_t left = node_len(r->objects); left && !err; left--, n = n->next) {
        if (*import_text_at(n, "spec.service.name"))
            map_put(&r->seen, import_text_at(n, "spec.group"), r);
        if (import_node_at(n, "spec.names")) err = list_custom(r, n, why);
    }
    return err ? err : list_groups(r, why);
}

err_t source_api_read(arena_t *arena, const source_api_t *api, node_t **ret_export, why_t *why) {
    source_reader_t r = {.arena = arena, .api = api, .objects = node_new(arena, NODE_LIST)};
    node_t *export = *ret_export = node_new(arena, NODE_MAP), *issuer = NULL;
    import_put(arena, export, "", "readMs",
               arena_printf(arena, "%lld", (long long)clock_wall_ms()));
    err_t err = list_all(&r, why);
    map_done(&r.seen);
    if (err) return err;
    if (get(&r, "/.well-known/openid-configuration", &issuer, NULL)) issuer = NULL;
    import_put(arena, export, "", "issuer", import_text_at(issuer, "issuer"));
    import_put(arena, export, "", "revision", r.revision);
    node_put(arena, export, "objects", r.objects);
    return ERR_OK;
}
