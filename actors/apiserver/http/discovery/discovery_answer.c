#include "actors/apiserver/http/discovery/discovery_answer.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/map.h"
#include "runtime/format/json_writer.h"

enum { NODES_MAX = 200 * 1000 };

static err_t parse(arena_t *arena, bytes_t body, const char *kind, node_t **ret_root, why_t *why) {
    err_t err = node_parse_json(arena, (const char *)body.at, body.len, NODES_MAX, ret_root, why);
    if (err) return why_set(why, ERR_MALFORMED, "its answer is no JSON");
    const char *is = node_get_str(*ret_root, "kind");
    if (!streq(or_empty(is), kind)) return why_set(why, ERR_MALFORMED, "its answer is no %s", kind);
    return ERR_OK;
}

static const node_t *list_of(const node_t *map, const char *key) {
    const node_t *list = node_get(map, key);
    return list && list->type == NODE_LIST ? list->first : NULL;
}

// ---- writing ------------------------------------------------------------------------------------
static void add_key(text_t *out, const char *key) { json_addf(out, ",'%s':", key); }

static void add_text(const node_t *map, const char *key, text_t *out) {
    const char *text = node_get_str(map, key);
    if (text) json_addf(out, ",'%s':'%s'", key, text);
}

static void add_texts(const node_t *map, const char *key, text_t *out) {
    const char *separator = "";
    add_key(out, key);
    text_addc(out, '[');
    for (const node_t *n = list_of(map, key); n; n = n->next) {
        if (n->type != NODE_STRING) continue;
        text_add(out, separator);
        json_write_string(out, n->text, n->text_len);
        separator = ",";
    }
    text_addc(out, ']');
}

static void add_optional_texts(const node_t *map, const char *key, text_t *out) {
    if (list_of(map, key)) add_texts(map, key, out);
}

static void add_kind(const node_t *kind, text_t *out) {
    json_addf(out, "{'group':'%s','version':'%s','kind':'%s'}", node_get_str(kind, "group"),
              node_get_str(kind, "version"), node_get_str(kind, "kind"));
}

// Old clients expect a kind everywhere, if only an empty one.
static void add_response_kind(const node_t *map, text_t *out) {
    add_key(out, "responseKind");
    add_kind(node_get(map, "responseKind"), out);
}

static void add_subresource(const node_t *sub, text_t *out) {
    text_addc(out, '{');
    add_text(sub, "subresource", out);
    add_response_kind(sub, out);
    const node_t *accepted = list_of(sub, "acceptedTypes");
    if (accepted) {
        add_key(out, "acceptedTypes");
        for (const node_t *n = accepted; n; n = n->next) {
            text_addc(out, n == accepted ? '[' : ',');
            add_kind(n, out);
        }
        text_addc(out, ']');
    }
    add_texts(sub, "verbs", out);
    text_addc(out, '}');
}

static void add_resource(const node_t *resource, text_t *out) {
    text_addc(out, '{');
    add_text(resource, "resource", out);
    add_response_kind(resource, out);
    add_text(resource, "scope", out);
    add_text(resource, "singularResource", out);
    add_texts(resource, "verbs", out);
    add_optional_texts(resource, "shortNames", out);
    add_optional_texts(resource, "categories", out);
    const node_t *subs = list_of(resource, "subresources");
    if (subs) add_key(out, "subresources");
    for (const node_t *n = subs; n; n = n->next) {
        text_addc(out, n == subs ? '[' : ',');
        add_subresource(n, out);
    }
    text_add(out, subs ? "]}" : "}");
}

static void add_resources(const node_t *first, text_t *out) {
    const char *separator = "";
    text_addc(out, '[');
    for (const node_t *n = first; n; n = n->next) {
        if (!node_get_str(n, "resource")) continue;
        text_add(out, separator);
        add_resource(n, out);
        separator = ",";
    }
    text_addc(out, ']');
}

// ---- the aggregated form ------------------------------------------------------------------------
static const node_t *find_by(const node_t *first, const char *key, const char *value) {
    while (first && !streq(or_empty(node_get_str(first, key)), value)) first = first->next;
    return first;
}

err_t discovery_answer_aggregated(arena_t *arena, bytes_t body, const char *group,
                                  const char *version, text_t *out, why_t *why) {
    node_t *root;
    err_t err = parse(arena, body, "APIGroupDiscoveryList", &root, why);
    if (err) return err;
    const node_t *found = list_of(root, "items");
    while (found && !streq(or_empty(node_get_str(node_get(found, "metadata"), "name")), group))
        found = found->next;
    found = find_by(list_of(found, "versions"), "version", version);
    add_resources(list_of(found, "resources"), out);
    return ERR_OK;
}

// ---- the older form -----------------------------------------------------------------------------
static void put_copy(arena_t *arena, node_t *to, const char *key, const node_t *from,
                     const char *from_key) {
    const node_t *value = node_get(from, from_key);
    if (value) node_put(arena, to, key, node_dup(arena, value));
}

static node_t *kind_of(arena_t *arena, const node_t *old) {
    node_t *kind = node_new(arena, NODE_MAP);
    put_copy(arena, kind, "group", old, "group");
    put_copy(arena, kind, "version", old, "version");
    put_copy(arena, kind, "kind", old, "kind");
    return kind;
}

static node_t *resource_new(arena_t *arena, node_t *all, map_t *by_name, const char *name,
                            const node_t *old) {
    const node_t *is_namespaced = node_get(old, "namespaced");
    bool has_namespace = is_namespaced && is_namespaced->is_true;
    node_t *resource = node_new(arena, NODE_MAP);
    node_put(arena, resource, "resource", node_str(arena, name));
    node_put(arena, resource, "scope", node_str(arena, has_namespace ? "Namespaced" : "Cluster"));
    node_add(all, resource);
    map_put(by_name, name, resource);
    return resource;
}

static void add_old_resource(arena_t *arena, node_t *all, map_t *by_name, const node_t *old) {
    node_t *resource = resource_new(arena, all, by_name, node_get_str(old, "name"), old);
    node_put(arena, resource, "responseKind", kind_of(arena, old));
    put_copy(arena, resource, "singularResource", old, "singularName");
    put_copy(arena, resource, "verbs", old, "verbs");
    put_copy(arena, resource, "shortNames", old, "shortNames");
    put_copy(arena, resource, "categories", old, "categories");
}

// "pods/status". Adapters of custom metrics have subresources alone.
static void add_old_subresource(arena_t *arena, node_t *all, map_t *by_name, const node_t *old) {
    const char *name = node_get_str(old, "name"), *slash = strchr(name, '/');
    const char *parent = arena_strndup(arena, name, (size_t)(slash - name));
    node_t *resource = map_get(by_name, parent);
    if (!resource) resource = resource_new(arena, all, by_name, parent, old);
    node_t *subs = node_get(resource, "subresources"), *sub = node_new(arena, NODE_MAP);
    if (!subs) {
        subs = node_new(arena, NODE_LIST);
        node_put(arena, resource, "subresources", subs);
    }
    node_put(arena, sub, "subresource", node_str(arena, slash + 1));
    node_put(arena, sub, "responseKind", kind_of(arena, old));
    put_copy(arena, sub, "verbs", old, "verbs");
    node_add(subs, sub);
}

err_t discovery_answer_resources(arena_t *arena, bytes_t body, text_t *out, why_t *why) {
    node_t *root;
    err_t err = parse(arena, body, "APIResourceList", &root, why);
    if (err) return err;
    node_t *all = node_new(arena, NODE_LIST);
    map_t by_name = {0};
    for (int is_sub = 0; is_sub < 2; is_sub++) {
        for (const node_t *n = list_of(root, "resources"); n; n = n->next) {
            const char *name = node_get_str(n, "name");
            if (!name || (strchr(name, '/') != NULL) != is_sub) continue;
            (is_sub ? add_old_subresource : add_old_resource)(arena, all, &by_name, n);
        }
    }
    map_done(&by_name);
    add_resources(all->first, out);
    return ERR_OK;
}

// ---- OpenAPI ------------------------------------------------------------------------------------
const char *discovery_answer_openapi(arena_t *arena, bytes_t body, const char *group,
                                     const char *version) {
    node_t *root;
    const char *key = arena_printf(arena, "apis/%s/%s", group, version);
    if (node_parse_json(arena, (const char *)body.at, body.len, NODES_MAX, &root, NULL))
        return NULL;
    const char *path = node_get_str(node_get(node_get(root, "paths"), key), "serverRelativeURL");
    if (!path) return NULL;
    // Clients request it from this cluster, which passes on this path alone.
    const char *wanted = arena_printf(arena, "/openapi/v3/%s", key);
    size_t len = strlen(wanted);
    return has_prefix(path, wanted) && strchr("?", path[len]) ? path : NULL;
}
