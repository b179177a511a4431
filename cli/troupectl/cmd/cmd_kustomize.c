// kustomize, and -k: reads a folder's kustomization.yaml, and what it names, and makes the objects.
#include "cli/troupectl/ctl.h"
#include "cli/troupectl/make/kustomize.h"
#include "cli/troupectl/make/make_data.h"
#include <sys/stat.h>

enum { FOLDERS_MAX = 32, DOCUMENTS_MAX = 10 * 1000 }; // folders that lead to each other

static err_t read_documents(ctl_t *ctl, const char *path, nodes_t *ret, why_t *why) {
    bytes_t text;
    err_t err = ctl_read_file(ctl, path, &text, why); // which names the file itself
    if (err) return err;
    err = node_parse_yaml(&ctl->arena, (const char *)text.at, text.len, CODEC_NODES_MAX,
                          DOCUMENTS_MAX, ret, why);
    return err ? why_wrap(why, err, "%s", path) : ERR_OK;
}

static const char *path_in(ctl_t *ctl, const char *folder, const char *path) {
    return *path == '/' ? path : arena_printf(&ctl->arena, "%s/%s", folder, path);
}

// ---- resources ----------------------------------------------------------------------------------
static err_t add_object(ctl_t *ctl, const char *path, const node_t *document, resources_t *out,
                        why_t *why) {
    if (document->type == NODE_NULL) return ERR_OK;
    if (!node_get_str(document, "kind") || !node_get_str(document, "apiVersion"))
        return why_set(why, ERR_BAD_REQUEST, "%s: an object with apiVersion and kind is wanted",
                       path);
    const node_t *items = node_get(document, "items");
    if (!streq(node_get_str(document, "kind"), "List") || !items || items->type != NODE_LIST) {
        resource_t one = {.tree = node_dup(&ctl->arena, document), .old_name = ""};
        vec_push(out, one);
        return ERR_OK;
    }
    err_t err = ERR_OK;
    for (const node_t *c = items->first; c && !err; c = c->next)
        err = add_object(ctl, path, c, out, why);
    return err;
}

static err_t build(ctl_t *ctl, const char *folder, int depth, resources_t *out, why_t *why);

static err_t add_resource(ctl_t *ctl, const char *path, int depth, resources_t *out, why_t *why) {
    struct stat about;
    if (stat(path, &about) == 0 && S_ISDIR(about.st_mode))
        return build(ctl, path, depth + 1, out, why);
    nodes_t documents = {0};
    err_t err = read_documents(ctl, path, &documents, why);
    for (size_t i = 0; i < documents.len && !err; i++)
        err = add_object(ctl, path, documents.at[i], out, why);
    return err;
}

// Calls `fn` for each text of a list; other items are refused.
typedef err_t text_fn(void *arg, const char *text, why_t *why);
static err_t each_text(const node_t *map, const char *field, text_fn *fn, void *arg, why_t *why) {
    const node_t *list = node_get(map, field);
    if (!list || list->type == NODE_NULL) return ERR_OK;
    err_t err = ERR_OK;
    for (const node_t *c = list->type == NODE_LIST ? list->first : list; c && !err; c = c->next) {
        if (c->type != NODE_STRING)
            return why_set(why, ERR_BAD_REQUEST, "%s: want a list of texts", field);
        err = fn(arg, c->text, why);
        if (list->type != NODE_LIST) break;
    }
    return err;
}

typedef struct {
    ctl_t *ctl;
    const char *folder;
    int depth;
    resources_t *out;
    datas_t *datas;
} kustomize_reading_t;

static err_t read_resource(void *arg, const char *path, why_t *why) {
    kustomize_reading_t *r = arg;
    return add_resource(r->ctl, path_in(r->ctl, r->folder, path), r->depth, r->out, why);
}

// ---- generators ---------------------------------------------------------------------------------
// KEY=VALUE, the value perhaps in quotes.
static err_t read_literal(void *arg, const char *literal, why_t *why) {
    kustomize_reading_t *r = arg;
    char *text = arena_strdup(&r->ctl->arena, literal), *value = strchr(text, '=');
    if (!value) return data_add_literal(&r->ctl->arena, r->datas, literal, why);
    char *from = value + 1, *end = from + strlen(from);
    while (*from == '"' || *from == '\'') from++;
    while (end > from && (end[-1] == '"' || end[-1] == '\'')) *--end = 0;
    memmove(value + 1, from, strlen(from) + 1);
    return data_add_literal(&r->ctl->arena, r->datas, text, why);
}

static err_t read_file(void *arg, const char *source, why_t *why) { // PATH or KEY=PATH
    kustomize_reading_t *r = arg;
    const char *equals = strchr(source, '='), *path = equals ? equals + 1 : source,
               *slash = strrchr(path, '/');
    const char *key = equals ? arena_strndup(&r->ctl->arena, source, (size_t)(equals - source))
                             : (slash ? slash + 1 : path);
    bytes_t value;
    err_t err = ctl_read_file(r->ctl, path_in(r->ctl, r->folder, path), &value, why);
    return err ? err : data_add(r->datas, key, value, why);
}

static err_t read_env(void *arg, const char *path, why_t *why) {
    kustomize_reading_t *r = arg;
    bytes_t text;
    err_t err = ctl_read_file(r->ctl, path_in(r->ctl, r->folder, path), &text, why);
    if (err) return err;
    err = data_add_env(&r->ctl->arena, r->datas, (const char *)text.at, why);
    return err ? why_wrap(why, err, "%s", path) : ERR_OK;
}

static err_t check_fields(const node_t *map, const char *where, const char *const *known,
                          why_t *why) {
    for (const node_t *c = map && map->type == NODE_MAP ? map->first : NULL; c; c = c->next) {
        size_t i = 0;
        while (known[i] && !streq(known[i], c->key)) i++;
        if (!known[i])
            return why_set(why, ERR_UNSUPPORTED, "%s: the field \"%s\" is not supported", where,
                           c->key);
    }
    return ERR_OK;
}

static void put_options(ctl_t *ctl, node_t *tree, const node_t *options, resource_t *made) {
    static const char *const maps[] = {"labels", "annotations"};
    const node_t *keeps_name = node_get(options, "disableNameSuffixHash");
    if (keeps_name && keeps_name->type == NODE_BOOL) made->wants_hash = !keeps_name->is_true;
    for (size_t i = 0; i < LENGTH_OF(maps); i++) {
        const node_t *pairs = node_get(options, maps[i]);
        node_t *metadata = node_get(tree, "metadata");
        if (pairs) node_put(&ctl->arena, metadata, maps[i], node_dup(&ctl->arena, pairs));
    }
}

static err_t generate_one(kustomize_reading_t *r, const node_t *wanted, bool is_secret,
                          const node_t *options, why_t *why) {
    static const char *const known[] = {"name", "namespace", "literals", "files",
                                        "envs", "options",   "type",     NULL},
                             *const known_options[] = {"disableNameSuffixHash", "labels",
                                                       "annotations", NULL};
    ctl_t *ctl = r->ctl;
    const char *name = node_get_str(wanted, "name"), *ns = node_get_str(wanted, "namespace");
    if (is_empty(name)) return why_set(why, ERR_BAD_REQUEST, "a generator has no name");
    err_t err = check_fields(wanted, name, known, why);
    if (!err) err = check_fields(options, "generatorOptions", known_options, why);
    if (!err) err = check_fields(node_get(wanted, "options"), name, known_options, why);
    datas_t datas = {0};
    r->datas = &datas;
    if (!err) err = each_text(wanted, "envs", read_env, r, why);
    if (!err) err = each_text(wanted, "literals", read_literal, r, why);
    if (!err) err = each_text(wanted, "files", read_file, r, why);
    if (!err) {
        const char *type = node_get_str(wanted, "type");
        const ProtobufCMessage *obj =
            is_secret ? &make_secret(&ctl->arena, name, type ? type : "Opaque", &datas)->base
                      : &make_config_map(&ctl->arena, name, &datas)->base;
        node_t *tree = object_tree(&ctl->arena, is_secret ? &secret_kind : &configmap_kind, obj);
        node_remove(node_get(tree, "metadata"), "creationTimestamp");
        if (ns)
            node_put(&ctl->arena, node_get(tree, "metadata"), "namespace",
                     node_str(&ctl->arena, ns));
        resource_t made = {.tree = tree, .old_name = "", .wants_hash = true};
        put_options(ctl, tree, options, &made);
        put_options(ctl, tree, node_get(wanted, "options"), &made);
        vec_push(r->out, made);
    }
    r->datas = NULL;
    vec_done(&datas);
    return err;
}

static err_t generate(kustomize_reading_t *r, const node_t *kustomization, why_t *why) {
    static const char *const fields[] = {"configMapGenerator", "secretGenerator"};
    err_t err = ERR_OK;
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const node_t *list = node_get(kustomization, fields[i]);
        for (const node_t *c = list && list->type == NODE_LIST ? list->first : NULL; c && !err;
             c = c->next)
            err = generate_one(r, c, i == 1, node_get(kustomization, "generatorOptions"), why);
    }
    return err;
}

// ---- patches ------------------------------------------------------------------------------------
static err_t patch(kustomize_reading_t *r, const node_t *kustomization, why_t *why) {
    static const char *const known[] = {"path", "patch", "target", NULL};
    const node_t *list = node_get(kustomization, "patches");
    err_t err = ERR_OK;
    for (const node_t *c = list && list->type == NODE_LIST ? list->first : NULL; c && !err;
         c = c->next) {
        const char *path = node_get_str(c, "path"), *text = node_get_str(c, "patch");
        nodes_t documents = {0};
        err = check_fields(c, "patches", known, why);
        if (!err && !path == !text)
            err = why_set(why, ERR_BAD_REQUEST, "patches: want either path or patch in each item");
        if (!err && path)
            err = read_documents(r->ctl, path_in(r->ctl, r->folder, path), &documents, why);
        if (!err && text)
            err = node_parse_yaml(&r->ctl->arena, text, strlen(text), CODEC_NODES_MAX,
                                  DOCUMENTS_MAX, &documents, why);
        for (size_t i = 0; i < documents.len && !err; i++)
            if (documents.at[i]->type != NODE_NULL)
                err = kustomize_patch(&r->ctl->arena, documents.at[i], node_get(c, "target"),
                                      r->out, why);
    }
    return err;
}

// ---- all of it ----------------------------------------------------------------------------------
static err_t read_kustomization(ctl_t *ctl, const char *folder, const node_t **ret, why_t *why) {
    static const char *const names[] = {"kustomization.yaml", "kustomization.yml", "Kustomization"};
    struct stat about;
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const char *path = path_in(ctl, folder, names[i]);
        if (stat(path, &about)) continue;
        nodes_t documents = {0};
        err_t err = read_documents(ctl, path, &documents, why);
        if (err) return err;
        if (documents.len != 1 || documents.at[0]->type != NODE_MAP)
            return why_set(why, ERR_BAD_REQUEST, "%s: one document with fields is wanted", path);
        *ret = documents.at[0];
        return ERR_OK;
    }
    return why_set(why, ERR_NOT_FOUND,
                   "unable to find one of 'kustomization.yaml', 'kustomization.yml' or "
                   "'Kustomization' in directory '%s'",
                   folder);
}

static err_t build(ctl_t *ctl, const char *folder, int depth, resources_t *out, why_t *why) {
    const node_t *kustomization = NULL;
    if (depth > FOLDERS_MAX)
        return why_set(why, ERR_BAD_REQUEST, "%s: too many folders that lead to each other",
                       folder);
    err_t err = read_kustomization(ctl, folder, &kustomization, why);
    if (err) return err;
    resources_t own = {0};
    kustomize_reading_t r = {ctl, folder, depth, &own, NULL};
    err = each_text(kustomization, "resources", read_resource, &r, why);
    if (!err) err = generate(&r, kustomization, why);
    if (!err) err = patch(&r, kustomization, why);
    if (!err) err = kustomize_change(&ctl->arena, kustomization, &own, why);
    if (err && !strstr(why->text, "/")) why_wrap(why, err, "%s", folder);
    for (size_t i = 0; i < own.len && !err; i++) vec_push(out, own.at[i]);
    vec_done(&own);
    return err;
}

bool kustomize_text(ctl_t *ctl, const char *folder, text_t *ret_yaml) {
    resources_t resources = {0};
    why_t why;
    err_t err = build(ctl, folder, 0, &resources, &why);
    if (!err) {
        kustomize_add_hashes(&ctl->arena, &resources);
        kustomize_sort(&resources);
    }
    for (size_t i = 0; i < resources.len && !err; i++) {
        if (i) text_add(ret_yaml, "---\n");
        node_write_yaml(resources.at[i].tree, ret_yaml);
    }
    vec_done(&resources);
    if (err) refuse("%s", why.text);
    return !err;
}

int cmd_kustomize(ctl_t *ctl) {
    if (ctl->words.len > 1) return refuse("specify one path to a folder with a kustomization.yaml");
    text_t yaml = TEXT_HEAP;
    bool ok = kustomize_text(ctl, ctl->words.len ? ctl->words.at[0] : ".", &yaml);
    if (ok) fputs(text_str(&yaml), stdout);
    text_done(&yaml);
    return ok ? 0 : EXIT_FAILED;
}
