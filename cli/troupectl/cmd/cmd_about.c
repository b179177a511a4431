// What there is: explain, api-resources, api-versions, version.
#include "cli/troupectl/ctl.h"
#include "runtime/api/print/explain.h"
#include "runtime/api/tree/node.h"
#include "runtime/api/print/table.h"
#include "runtime/base/str_list.h"
#include "runtime/base/version.h"
#include <unistd.h>

int cmd_explain(ctl_t *ctl) {
    if (ctl->words.len != 1)
        return refuse(
            "you must specify the type of resource to explain: troupectl explain pod.spec");
    char *type = arena_strdup(&ctl->arena, ctl->words.at[0]), *dot = strchr(type, '.');
    const kind_t *k =
        kind_by_typed_name(type); // "deployments.apps" whole, else up to the first dot
    if (!k && dot) {
        *dot = 0;
        k = kind_by_typed_name(type);
    } else
        dot = NULL;
    if (!k) return refuse("couldn't find resource for \"%s\"", ctl->words.at[0]);
    text_t out = TEXT_HEAP;
    why_t why;
    err_t err = explain_print(&ctl->arena, k, dot ? dot + 1 : "", ctl->o.recursive, &out, &why);
    if (!err) fputs(text_str(&out), stdout);
    text_done(&out);
    return err ? refuse("%s", why.text) : 0;
}

// ---- api-resources ------------------------------------------------------------------------------
static bool has_verbs(arena_t *arena, const kind_t *k, const char *wanted) {
    char *list = arena_strdup(arena, or_empty(wanted)), *verb;
    while ((verb = strsep(&list, ",")))
        if (*verb && !kind_has_word(k->verbs, verb)) return false;
    return true;
}

static bool is_wanted(ctl_t *ctl, const kind_t *k) {
    const flags_t *o = &ctl->o;
    return (!o->group || streq(o->group, k->group)) &&
           (!o->namespaced || streq(o->namespaced, "true") == k->namespaced) &&
           has_verbs(&ctl->arena, k, o->verbs);
}

static const char *with_commas(arena_t *arena, const char *words) {
    char *list = arena_strdup(arena, or_empty(words));
    for (char *p = list; *p; p++)
        if (*p == ' ') *p = ',';
    return list;
}

static int by_name(const void *a, const void *b) {
    return strcmp((*(const kind_t *const *)a)->plural, (*(const kind_t *const *)b)->plural);
}
static int by_kind(const void *a, const void *b) {
    return strcmp((*(const kind_t *const *)a)->name, (*(const kind_t *const *)b)->name);
}

static void print_resources(ctl_t *ctl, const kind_t *const *kinds, size_t len) {
    enum { COLUMNS = 7 };
    static const char *const heads[COLUMNS] = {"NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED",
                                               "KIND", "VERBS",      "CATEGORIES"};
    size_t width = ctl->o.output ? COLUMNS : 5, rows = 0;
    const char **cells = ARENA_ARRAY(&ctl->arena, const char *, (len + 1) * width);
    for (size_t c = 0; c < width && !ctl->o.no_headers; c++) cells[c] = heads[c];
    rows += !ctl->o.no_headers;
    for (size_t i = 0; i < len; i++, rows++) {
        const kind_t *k = kinds[i];
        const char *row[COLUMNS] = {k->plural,
                                    with_commas(&ctl->arena, k->short_names),
                                    kind_api_version(&ctl->arena, k),
                                    k->namespaced ? "true" : "false",
                                    k->name,
                                    with_commas(&ctl->arena, k->verbs),
                                    with_commas(&ctl->arena, k->categories)};
        memcpy(&cells[rows * width], row, width * sizeof *row);
    }
    text_t out = TEXT_HEAP;
    table_print_cells(cells, rows, width, NULL, &out);
    fputs(text_str(&out), stdout);
    text_done(&out);
}

// Without a cluster: the kinds that every one has.
static const scheme_t *scheme_of_cluster(ctl_t *ctl) {
    bool has_cluster = ctl->o.server || access(ctl_socket(ctl), F_OK) == 0;
    return has_cluster ? ctl_scheme(ctl) : &scheme_compiled;
}

int cmd_api_resources(ctl_t *ctl) {
    const char *o = ctl->o.output, *order = ctl->o.sort_by, *namespaced = ctl->o.namespaced;
    if (o && !streq(o, "name") && !streq(o, "wide"))
        return refuse("--output %s is not available: want name or wide", o);
    if (order && !streq(order, "name") && !streq(order, "kind"))
        return refuse("--sort-by accepts only name or kind");
    if (namespaced && !streq(namespaced, "true") && !streq(namespaced, "false"))
        return refuse("invalid --namespaced \"%s\": want true or false", namespaced);
    VEC(const kind_t *) found = {0};
    const scheme_t *scheme = scheme_of_cluster(ctl);
    const kind_t *k;
    for (size_t i = 0; (k = scheme_at(scheme, i)); i++)
        if (is_wanted(ctl, k)) vec_push(&found, k);
    if (order)
        qsort(found.at, found.len, sizeof *found.at, streq(order, "name") ? by_name : by_kind);
    for (size_t i = 0; o && streq(o, "name") && i < found.len; i++)
        printf("%s\n", kind_qualified_plural(&ctl->arena, found.at[i]));
    if (!o || streq(o, "wide")) print_resources(ctl, found.at, found.len);
    vec_done(&found);
    return 0;
}

int cmd_api_versions(ctl_t *ctl) {
    VEC(const char *) versions = {0};
    const kind_t *k;
    const scheme_t *scheme = scheme_of_cluster(ctl);
    for (size_t i = 0; (k = scheme_at(scheme, i)); i++)
        vec_push(&versions, kind_api_version(&ctl->arena, k));
    str_list_sort(versions.at, versions.len);
    for (size_t i = 0; i < versions.len; i++)
        if (i == 0 || !streq(versions.at[i], versions.at[i - 1])) printf("%s\n", versions.at[i]);
    vec_done(&versions);
    return 0;
}

// What a Kubernetes version.Info says of "v1.33.0+troupe-0.1.0".
static node_t *version_info(arena_t *arena, const char *version) {
    node_t *info = node_new(arena, NODE_MAP);
    const char *major = version + (*version == 'v'), *dot = strchr(major, '.');
    size_t major_len = dot ? (size_t)(dot - major) : strlen(major);
    const char *minor = dot ? arena_strndup(arena, dot + 1, strcspn(dot + 1, ".")) : "";
    node_put(arena, info, "gitVersion", node_str(arena, version));
    node_put(arena, info, "major", node_str(arena, arena_strndup(arena, major, major_len)));
    node_put(arena, info, "minor", node_str(arena, minor));
    return info;
}

static void print_versions(ctl_t *ctl, const Api__VersionReply *server) {
    arena_t *arena = &ctl->arena;
    node_t *versions = node_new(arena, NODE_MAP);
    node_put(arena, versions, "clientVersion", version_info(arena, "v" TROUPE_VERSION));
    if (server)
        node_put(arena, versions, "serverVersion",
                 version_info(arena, arena_printf(arena, "%s+troupe-%s", server->kubernetes_version,
                                                  server->version)));
    text_t out = {.arena = arena};
    if (streq(ctl->o.output, "yaml"))
        node_write_yaml(versions, &out);
    else
        node_write_json_pretty(versions, &out), text_addc(&out, '\n');
    fputs(text_str(&out), stdout);
}

int cmd_version(ctl_t *ctl) {
    const char *o = ctl->o.output;
    if (o && !streq(o, "json") && !streq(o, "yaml"))
        return refuse("--output must be 'yaml' or 'json'");
    if (!o) printf("Client Version: %s\n", TROUPE_VERSION);
    if (ctl->o.client_only) return o ? print_versions(ctl, NULL), 0 : 0;
    Api__VersionRequest request = {PROTOBUF_C_MESSAGE_INIT(&api__version_request__descriptor)};
    void *answer = NULL;
    failure_t failure;
    err_t err = ctl_ask(ctl, &request.base, &api__version_reply__descriptor, &answer, &failure);
    const Api__VersionReply *reply = err ? NULL : answer;
    if (o)
        print_versions(ctl, reply);
    else if (reply)
        printf("Server Version: %s\nKubernetes API: %s\n", reply->version,
               reply->kubernetes_version);
    return err ? refuse_failure(&failure) : 0;
}
