#include "actors/controllers/api/namespace_served.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"

enum { HTTP_OK = 200, HTTP_REDIRECTS = 300, HTTP_NOT_FOUND = 404, HTTP_NOT_ALLOWED = 405 };

void served_pass_done(served_pass_t *pass) {
    vec_done(&pass->calls);
    arena_done(&pass->arena);
    *pass = (served_pass_t){0};
}

void served_pass_add_group(served_pass_t *pass, const char *group) {
    if (streq(group, "metrics.k8s.io") || has_suffix(group, ".metrics.k8s.io")) return;
    for (size_t i = 0; i < pass->calls.len; i++)
        if (streq(pass->calls.at[i].group, group)) return;
    const served_call_t call = {.step = SERVED_DISCOVER,
                                .group = arena_strdup(&pass->arena, group),
                                .path = ""};
    vec_push(&pass->calls, call);
}

void served_pass_fail(served_pass_t *pass, size_t at, const char *why) {
    pass->found++;
    if (!pass->failure)
        pass->failure = arena_printf(&pass->arena, "%s: %s", pass->calls.at[at].group, why);
}

static const node_t *first_item(const node_t *map, const char *key) {
    const node_t *list = node_get(map, key);
    return list && list->type == NODE_LIST ? list->first : NULL;
}

static bool has_verb(const node_t *resource, const char *verb) {
    for (const node_t *n = first_item(resource, "verbs"); n; n = n->next)
        if (n->type == NODE_STRING && streq(n->text, verb)) return true;
    return false;
}

// Returns NULL if the name would lead to another path.
static const char *path_below(arena_t *arena, const char *path, const char *name) {
    if (is_empty(name) || strchr(name, '/') || streq(name, ".") || streq(name, "..")) return NULL;
    text_t out = {.arena = arena};
    text_addf(&out, "%s/", path);
    for (const char *c = name; *c; c++)
        text_addf(&out, strchr("abcdefghijklmnopqrstuvwxyz0123456789-.", *c) ? "%c" : "%%%02X",
                  (unsigned char)*c);
    return text_str(&out);
}

static void add_lists(served_pass_t *pass, const char *namespace_name, const char *group,
                      const node_t *discovery) {
    arena_t *arena = &pass->arena;
    const char *base = arena_printf(arena, "/namespaces/%s", namespace_name);
    for (const node_t *n = first_item(discovery, "resources"); n; n = n->next) {
        const node_t *namespaced = node_get(n, "namespaced");
        const char *collection = path_below(arena, base, node_get_str(n, "name"));
        if (!collection || !namespaced || !namespaced->is_true || !has_verb(n, "delete")) continue;
        const served_call_t call = {.step = SERVED_LIST,
                                    .group = group,
                                    .path = arena_printf(arena, "%s?limit=50", collection),
                                    .collection = collection,
                                    .has_delete_all = has_verb(n, "deletecollection")};
        vec_push(&pass->calls, call);
    }
}

static void add_deletions(served_pass_t *pass, served_call_t list, const node_t *answer) {
    for (const node_t *n = first_item(answer, "items"); n; n = n->next) {
        const char *name = node_get_str(node_get(n, "metadata"), "name");
        const served_call_t call = {.step = SERVED_DELETE,
                                    .group = list.group,
                                    .path = list.has_delete_all
                                                ? list.collection
                                                : path_below(&pass->arena, list.collection, name)};
        pass->found++;
        if (call.path) vec_push(&pass->calls, call);
        if (list.has_delete_all) return;
    }
}

// As in Kubernetes, a kind that cannot be listed counts as empty.
void served_pass_answer(served_pass_t *pass, const char *namespace_name, size_t at, int code,
                        bytes_t body) {
    const served_call_t call = pass->calls.at[at];
    CLEANUP(arena_done) arena_t scratch = {0};
    node_t *root = NULL;
    if (call.step != SERVED_DISCOVER && (code == HTTP_NOT_FOUND || code == HTTP_NOT_ALLOWED))
        return;
    if (code < HTTP_OK || code >= HTTP_REDIRECTS)
        return served_pass_fail(pass, at, arena_printf(&scratch, "the server answered %d", code));
    if (call.step == SERVED_DELETE) return;
    if (node_parse_json(&scratch, or_empty((const char *)body.at), body.len, CODEC_NODES_MAX, &root,
                        NULL))
        return served_pass_fail(pass, at, "the server's answer is not JSON");
    if (call.step == SERVED_DISCOVER)
        add_lists(pass, namespace_name, call.group, root);
    else
        add_deletions(pass, call, root);
}
