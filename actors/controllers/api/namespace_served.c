#include "actors/controllers/api/namespace_served.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/node.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/format/percent.h"

enum { HTTP_OK = 200, HTTP_REDIRECTS = 300, HTTP_NOT_FOUND = 404, HTTP_NOT_ALLOWED = 405 };
enum { CALLS_MAX = 2000 }; // in one pass; the next one finds the other objects
#define PAGE "?limit=50"

void served_pass_done(served_pass_t *pass) {
    vec_done(&pass->calls);
    arena_done(&pass->arena);
    *pass = (served_pass_t){0};
}

void served_pass_add(served_pass_t *pass, const char *group, const char *version) {
    if (streq(group, "metrics.k8s.io") || has_suffix(group, ".metrics.k8s.io")) return;
    const served_call_t call = {.step = SERVED_DISCOVER,
                                .group = arena_strdup(&pass->arena, group),
                                .version = arena_strdup(&pass->arena, version),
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

static const char *escaped(arena_t *arena, const char *text) {
    text_t out = {.arena = arena};
    percent_encode(&out, text, strlen(text), "-.");
    return text_str(&out);
}

// Returns NULL if the name would lead to another path.
static const char *path_below(arena_t *arena, const char *path, const char *name) {
    if (is_empty(name) || strchr(name, '/') || streq(name, ".") || streq(name, "..")) return NULL;
    return arena_printf(arena, "%s/%s", path, escaped(arena, name));
}

static void add_call(served_pass_t *pass, served_call_t call, served_step_t step,
                     const char *path) {
    call.step = step;
    call.path = path;
    if (path && pass->calls.len < CALLS_MAX)
        vec_push(&pass->calls, call);
    else
        pass->found++;
}

static void add_lists(served_pass_t *pass, const char *namespace_name, served_call_t call,
                      const node_t *discovery) {
    arena_t *arena = &pass->arena;
    const char *base = arena_printf(arena, "/namespaces/%s", namespace_name);
    for (const node_t *n = first_item(discovery, "resources"); n; n = n->next) {
        call.collection = path_below(arena, base, node_get_str(n, "name"));
        if (call.collection && node_get_true(n, "namespaced") && has_verb(n, "delete"))
            add_call(pass, call, SERVED_LIST, arena_printf(arena, "%s" PAGE, call.collection));
    }
}

static void add_deletions(served_pass_t *pass, served_call_t list, const node_t *answer) {
    arena_t *arena = &pass->arena;
    for (const node_t *n = first_item(answer, "items"); n; n = n->next) {
        const node_t *meta = node_get(n, "metadata");
        pass->found++;
        if (!pass->rest)
            pass->rest =
                arena_printf(arena, "%s.%s", strrchr(list.collection, '/') + 1, list.group);
        if (is_empty(node_get_str(meta, "deletionTimestamp")))
            add_call(pass, list, SERVED_DELETE,
                     path_below(arena, list.collection, node_get_str(meta, "name")));
    }
    const char *next = node_get_str(node_get(answer, "metadata"), "continue");
    if (!is_empty(next))
        add_call(pass, list, SERVED_LIST,
                 arena_printf(arena, "%s" PAGE "&continue=%s", list.collection,
                              escaped(arena, next)));
}

// As in Kubernetes, a kind that cannot be listed counts as empty.
void served_pass_answer(served_pass_t *pass, const char *namespace_name, size_t at, int code,
                        bytes_t body) {
    const served_call_t call = pass->calls.at[at];
    CLEANUP(arena_done) arena_t scratch = {0};
    node_t *root = NULL;
    if (call.step != SERVED_DISCOVER && code == HTTP_NOT_FOUND) return;
    if (call.step == SERVED_LIST && code == HTTP_NOT_ALLOWED) return;
    if (code < HTTP_OK || code >= HTTP_REDIRECTS)
        return served_pass_fail(pass, at, arena_printf(&scratch, "the server answered %d", code));
    if (call.step == SERVED_DELETE) return;
    if (node_parse_json(&scratch, or_empty((const char *)body.at), body.len, CODEC_NODES_MAX, &root,
                        NULL))
        return served_pass_fail(pass, at, "the server's answer is not JSON");
    // Go writes an empty list as null.
    const char *key = call.step == SERVED_DISCOVER ? "resources" : "items";
    const node_t *list = node_get(root, key);
    if (!list || (list->type != NODE_LIST && list->type != NODE_NULL))
        return served_pass_fail(pass, at,
                                arena_printf(&scratch, "the answer has no list `%s`", key));
    if (call.step == SERVED_DISCOVER)
        add_lists(pass, namespace_name, call, root);
    else
        add_deletions(pass, call, root);
}
