#include "cli/troupectl/make/kustomize.h"
#include "runtime/api/patch/patch_tree.h"
#include "runtime/api/tree/node_map.h"
#include "runtime/api/values/pattern.h"
#include "runtime/base/str_list.h"
#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>

static const char *kind_of_tree(const node_t *tree) { return or_empty(node_get_str(tree, "kind")); }
static const char *name_of_tree(const node_t *tree) {
    return or_empty(node_get_str(node_get(tree, "metadata"), "name"));
}

static err_t wrong_form(why_t *why, const char *field, const char *wanted) {
    return why_set(why, ERR_BAD_REQUEST, "%s: want %s", field, wanted);
}

// ---- names and who refers to them ---------------------------------------------------------------
// Where the name of another object stands: below `parent` (NULL: anywhere) as `key`.
static const struct {
    const char *parent, *key, *kind;
} references[] = {
    {"configMap", "name", "ConfigMap"},
    {"configMapRef", "name", "ConfigMap"},
    {"configMapKeyRef", "name", "ConfigMap"},
    {"secret", "name", "Secret"},
    {"secret", "secretName", "Secret"},
    {"secretRef", "name", "Secret"},
    {"secretKeyRef", "name", "Secret"},
    {"imagePullSecrets", "name", "Secret"},
    {"tls", "secretName", "Secret"},
    {"persistentVolumeClaim", "claimName", "PersistentVolumeClaim"},
    {"service", "name", "Service"},
    {"spec", "serviceName", "Service"},
    {NULL, "serviceAccountName", "ServiceAccount"},
    {NULL, "priorityClassName", "PriorityClass"},
    {NULL, "storageClassName", "StorageClass"},
    {NULL, "ingressClassName", "IngressClass"},
};
// These name the kind beside the name.
static const char *const typed_references[] = {"roleRef", "subjects", "scaleTargetRef", NULL};

static const resource_t *renamed(const resources_t *resources, const char *kind, const char *name) {
    for (size_t i = 0; i < resources->len; i++)
        if (streq(kind_of_tree(resources->at[i].tree), kind) &&
            streq(resources->at[i].old_name, name))
            return &resources->at[i];
    return NULL;
}

static void follow(arena_t *arena, const resources_t *resources, node_t *map, const char *key,
                   const char *kind) {
    const char *name = node_get_str(map, key);
    const resource_t *now = name ? renamed(resources, kind, name) : NULL;
    if (!now) return;
    node_put(arena, map, key, node_str(arena, name_of_tree(now->tree)));
    const char *ns = node_get_str(node_get(now->tree, "metadata"), "namespace");
    if (ns && node_get(map, "namespace")) node_put(arena, map, "namespace", node_str(arena, ns));
}

// `parent`: the key under which the value stands, or the list that it is in.
static void follow_all(arena_t *arena, const resources_t *resources, node_t *value,
                       const char *parent) {
    for (node_t *c = value->type == NODE_MAP || value->type == NODE_LIST ? value->first : NULL; c;
         c = c->next)
        follow_all(arena, resources, c, value->type == NODE_MAP ? c->key : parent);
    if (value->type != NODE_MAP) return;
    for (size_t i = 0; i < LENGTH_OF(references); i++)
        if (!references[i].parent || streq(references[i].parent, parent))
            follow(arena, resources, value, references[i].key, references[i].kind);
    if (str_list_ended_has(typed_references, parent))
        follow(arena, resources, value, "name", or_empty(node_get_str(value, "kind")));
}

static void rename_to(arena_t *arena, resource_t *r, const char *name) {
    r->old_name = name_of_tree(r->tree);
    if (!r->first_name) r->first_name = r->old_name;
    node_put(arena, node_map_at(arena, r->tree, "metadata"), "name", node_str(arena, name));
}

static void follow_names(arena_t *arena, resources_t *resources) {
    for (size_t i = 0; i < resources->len; i++)
        for (node_t *c = resources->at[i].tree->first; c; c = c->next)
            if (!streq(c->key, "metadata")) follow_all(arena, resources, c, c->key);
}

static bool has_namespace(const node_t *tree) {
    const char *version = or_empty(node_get_str(tree, "apiVersion"));
    const kind_t *k = kind_by_api_version(version, kind_of_tree(tree));
    return !k || k->namespaced; // a custom kind: as kustomize has it
}

static void change_names(arena_t *arena, const node_t *kustomization, resources_t *resources) {
    static const char *const unchanged[] = {"Namespace", "CustomResourceDefinition", "APIService",
                                            NULL};
    const char *ns = node_get_str(kustomization, "namespace"),
               *prefix = or_empty(node_get_str(kustomization, "namePrefix")),
               *suffix = or_empty(node_get_str(kustomization, "nameSuffix"));
    for (size_t i = 0; i < resources->len; i++) {
        resource_t *r = &resources->at[i];
        const char *kind = kind_of_tree(r->tree), *name = name_of_tree(r->tree);
        if (ns && streq(kind, "Namespace")) name = ns;
        if (!str_list_ended_has(unchanged, kind))
            name = arena_printf(arena, "%s%s%s", prefix, name, suffix);
        rename_to(arena, r, name);
        if (ns && has_namespace(r->tree))
            node_put(arena, node_map_at(arena, r->tree, "metadata"), "namespace",
                     node_str(arena, ns));
    }
    follow_names(arena, resources);
}

// ---- labels and annotations ---------------------------------------------------------------------
// Of a kind (NULL: of every one), whether or not there is such a map yet. Lists are gone through.
typedef struct {
    const char *kind, *path;
    bool creates;
} kustomize_place_t;
static const kustomize_place_t own_labels[] = {{NULL, "metadata.labels", true},
                                               {NULL, NULL, false}};
#define OF_TEMPLATES(what, creates)                                         \
    {"ReplicationController", "spec.template.metadata." what, creates},     \
        {"Deployment", "spec.template.metadata." what, creates},            \
        {"ReplicaSet", "spec.template.metadata." what, creates},            \
        {"DaemonSet", "spec.template.metadata." what, creates},             \
        {"StatefulSet", "spec.template.metadata." what, creates},           \
        {"Job", "spec.template.metadata." what, creates},                   \
        {"CronJob", "spec.jobTemplate.metadata." what, creates}, {          \
        "CronJob", "spec.jobTemplate.spec.template.metadata." what, creates \
    }
static const kustomize_place_t template_labels[] = {
    OF_TEMPLATES("labels", true),
    {"StatefulSet", "spec.volumeClaimTemplates.metadata.labels", true},
    {NULL, NULL, false},
};
static const kustomize_place_t selectors[] = {
    {"Service", "spec.selector", true},
    {"ReplicationController", "spec.selector", true},
    {"Deployment", "spec.selector.matchLabels", true},
    {"ReplicaSet", "spec.selector.matchLabels", true},
    {"DaemonSet", "spec.selector.matchLabels", true},
    {"StatefulSet", "spec.selector.matchLabels", true},
    {"Job", "spec.selector.matchLabels", false},
    {"CronJob", "spec.jobTemplate.spec.selector.matchLabels", false},
    {"PodDisruptionBudget", "spec.selector.matchLabels", false},
    {"NetworkPolicy", "spec.podSelector.matchLabels", false},
    {NULL, NULL, false},
};
static const kustomize_place_t annotations[] = {
    {NULL, "metadata.annotations", true},
    OF_TEMPLATES("annotations", true),
    {NULL, NULL, false},
};

static void put_pairs(arena_t *arena, node_t *map, const node_t *pairs) {
    for (const node_t *p = pairs->first; p; p = p->next)
        node_put(arena, map, p->key, node_dup(arena, p));
}

static void put_at(arena_t *arena, node_t *at, const char *path, bool creates,
                   const node_t *pairs) {
    if (at->type == NODE_LIST) {
        for (node_t *c = at->first; c; c = c->next) put_at(arena, c, path, creates, pairs);
        return;
    }
    if (at->type != NODE_MAP) return;
    size_t len = strcspn(path, ".");
    const char *key = arena_strndup(arena, path, len);
    node_t *below = node_get(at, key);
    if (!below && !creates) return;
    bool is_list = below && below->type == NODE_LIST;
    if (streq(key, "volumeClaimTemplates") && !is_list) return;
    if (!is_list) below = node_map_at(arena, at, key);
    if (path[len])
        put_at(arena, below, path + len + 1, creates, pairs);
    else
        put_pairs(arena, below, pairs);
}

static void put_everywhere(arena_t *arena, resources_t *resources, const kustomize_place_t *places,
                           const node_t *pairs) {
    for (size_t i = 0; i < resources->len; i++)
        for (const kustomize_place_t *p = places; p->path; p++)
            if (!p->kind || streq(p->kind, kind_of_tree(resources->at[i].tree)))
                put_at(arena, resources->at[i].tree, p->path, p->creates, pairs);
}

static err_t check_pairs(const node_t *pairs, const char *field, why_t *why) {
    if (!pairs || pairs->type != NODE_MAP) return wrong_form(why, field, "a map of texts");
    for (const node_t *p = pairs->first; p; p = p->next)
        if (p->type != NODE_STRING) return wrong_form(why, field, "texts; quote the values");
    return ERR_OK;
}

static err_t change_labels(arena_t *arena, const node_t *labels, resources_t *resources,
                           why_t *why) {
    if (labels->type != NODE_LIST) return wrong_form(why, "labels", "a list");
    for (const node_t *l = labels->first; l; l = l->next) {
        const node_t *pairs = node_get(l, "pairs");
        err_t err = check_pairs(pairs, "labels.pairs", why);
        if (err) return err;
        bool selects = node_get_true(l, "includeSelectors");
        put_everywhere(arena, resources, own_labels, pairs);
        if (selects || node_get_true(l, "includeTemplates"))
            put_everywhere(arena, resources, template_labels, pairs);
        if (selects) put_everywhere(arena, resources, selectors, pairs);
    }
    return ERR_OK;
}

static err_t change_common_labels(arena_t *arena, const node_t *pairs, resources_t *resources,
                                  why_t *why) {
    err_t err = check_pairs(pairs, "commonLabels", why);
    if (err) return err;
    put_everywhere(arena, resources, own_labels, pairs);
    put_everywhere(arena, resources, template_labels, pairs);
    put_everywhere(arena, resources, selectors, pairs);
    return ERR_OK;
}

static err_t change_annotations(arena_t *arena, const node_t *pairs, resources_t *resources,
                                why_t *why) {
    err_t err = check_pairs(pairs, "commonAnnotations", why);
    if (!err) put_everywhere(arena, resources, annotations, pairs);
    return err;
}

// ---- images and replicas ------------------------------------------------------------------------
// How long the name in an image is, without its tag and digest: a registry may have a port.
static size_t image_name_len(const char *image) {
    size_t len = strcspn(image, "@");
    for (size_t i = len; i > 0 && image[i - 1] != '/'; i--)
        if (image[i - 1] == ':') return i - 1;
    return len;
}

static void change_image(arena_t *arena, node_t *container, const node_t *change) {
    const char *image = node_get_str(container, "image"),
               *name = or_empty(node_get_str(change, "name")),
               *new_name = node_get_str(change, "newName"), *tag = node_get_str(change, "newTag"),
               *digest = node_get_str(change, "digest");
    size_t len = image ? image_name_len(image) : 0;
    if (!image || len != strlen(name) || strncmp(image, name, len) != 0) return;
    const char *rest = image + len;
    if (digest)
        rest = arena_printf(arena, "@%s", digest);
    else if (tag)
        rest = arena_printf(arena, ":%s", tag);
    node_put(arena, container, "image",
             node_str(arena, arena_printf(arena, "%s%s", new_name ? new_name : name, rest)));
}

static void change_images_below(arena_t *arena, node_t *value, const node_t *change) {
    if (value->type != NODE_MAP && value->type != NODE_LIST) return;
    for (node_t *c = value->first; c; c = c->next) {
        bool has_images = value->type == NODE_MAP && c->type == NODE_LIST &&
                          (streq(c->key, "containers") || streq(c->key, "initContainers"));
        for (node_t *one = has_images ? c->first : NULL; one; one = one->next)
            if (one->type == NODE_MAP) change_image(arena, one, change);
        change_images_below(arena, c, change);
    }
}

static err_t change_images(arena_t *arena, const node_t *images, resources_t *resources,
                           why_t *why) {
    if (images->type != NODE_LIST) return wrong_form(why, "images", "a list");
    for (const node_t *change = images->first; change; change = change->next) {
        if (!node_get_str(change, "name")) return wrong_form(why, "images", "a name in each item");
        const node_t *tag = node_get(change, "newTag");
        if (tag && tag->type != NODE_STRING)
            return wrong_form(why, "images.newTag", "a text; quote it");
        for (size_t i = 0; i < resources->len; i++)
            change_images_below(arena, resources->at[i].tree, change);
    }
    return ERR_OK;
}

static err_t change_replicas(arena_t *arena, const node_t *replicas, resources_t *resources,
                             why_t *why) {
    static const char *const scaled[] = {"Deployment", "ReplicaSet", "ReplicationController",
                                         "StatefulSet", NULL};
    if (replicas->type != NODE_LIST) return wrong_form(why, "replicas", "a list");
    for (const node_t *change = replicas->first; change; change = change->next) {
        const char *name = node_get_str(change, "name");
        const node_t *count = node_get(change, "count");
        int64_t number;
        if (!name || !count || !node_is_int(count, &number))
            return wrong_form(why, "replicas", "a name and a count in each item");
        bool found = false;
        for (size_t i = 0; i < resources->len; i++) {
            const resource_t *r = &resources->at[i];
            if (!str_list_ended_has(scaled, kind_of_tree(r->tree)) ||
                (!streq(name_of_tree(r->tree), name) && !streq(r->old_name, name)))
                continue;
            node_put(arena, node_map_at(arena, r->tree, "spec"), "replicas",
                     node_dup(arena, count));
            found = true;
        }
        if (!found)
            return why_set(why, ERR_BAD_REQUEST, "replicas: nothing that can be scaled is named %s",
                           name);
    }
    return ERR_OK;
}

// ---- all changes --------------------------------------------------------------------------------
typedef err_t change_fn(arena_t *arena, const node_t *value, resources_t *resources, why_t *why);

err_t kustomize_change(arena_t *arena, const node_t *kustomization, resources_t *resources,
                       why_t *why) {
    static const struct {
        const char *field;
        change_fn *change; // NULL: done elsewhere
    } fields[] = {
        {"labels", change_labels},
        {"commonLabels", change_common_labels},
        {"commonAnnotations", change_annotations},
        {"replicas", change_replicas},
        {"images", change_images},
        {"apiVersion", NULL},
        {"kind", NULL},
        {"metadata", NULL},
        {"namespace", NULL},
        {"namePrefix", NULL},
        {"nameSuffix", NULL},
        {"resources", NULL},
        {"patches", NULL},
        {"configMapGenerator", NULL},
        {"secretGenerator", NULL},
        {"generatorOptions", NULL},
    };
    for (const node_t *c = kustomization->first; c; c = c->next) {
        size_t i = 0;
        while (i < LENGTH_OF(fields) && !streq(fields[i].field, c->key)) i++;
        if (i == LENGTH_OF(fields))
            return why_set(
                why, ERR_UNSUPPORTED,
                "the field \"%s\" is not supported; `kubectl kustomize` knows all fields", c->key);
    }
    change_names(arena, kustomization, resources);
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const node_t *value = node_get(kustomization, fields[i].field);
        err_t err =
            value && fields[i].change ? fields[i].change(arena, value, resources, why) : ERR_OK;
        if (err) return err;
    }
    return ERR_OK;
}

// ---- patches ------------------------------------------------------------------------------------
// A target's texts are regular expressions for whole names.
static bool matches(const node_t *target, const char *field, const char *value) {
    const char *pattern = node_get_str(target, field);
    if (is_empty(pattern)) return true;
    CLEANUP(free_charp) char *whole = str_printf("^(%s)$", pattern);
    return pattern_is_in(whole, or_empty(value));
}

// By its present name, or by that in its manifest.
static bool is_target(const node_t *target, const node_t *wanted, const resource_t *r) {
    const node_t *tree = r->tree;
    const char *first_name = r->first_name ? r->first_name : name_of_tree(tree);
    const node_t *metadata = node_get(tree, "metadata");
    if (!target)
        return streq(kind_of_tree(wanted), kind_of_tree(tree)) &&
               (streq(name_of_tree(wanted), name_of_tree(tree)) ||
                streq(name_of_tree(wanted), first_name));
    const char *version = or_empty(node_get_str(tree, "apiVersion")), *slash = strchr(version, '/');
    char group[256];
    snprintf(group, sizeof group, "%.*s", slash ? (int)(slash - version) : 0, version);
    return matches(target, "kind", kind_of_tree(tree)) &&
           (matches(target, "name", name_of_tree(tree)) || matches(target, "name", first_name)) &&
           matches(target, "namespace", node_get_str(metadata, "namespace")) &&
           matches(target, "group", group) &&
           matches(target, "version", slash ? slash + 1 : version);
}

static err_t patch_one(arena_t *arena, const node_t *wanted, resource_t *r, why_t *why) {
    if (wanted->type == NODE_LIST) return patch_tree_json(arena, &r->tree, wanted, why);
    node_t *patch = node_dup(arena, wanted);
    const kind_t *k =
        kind_by_api_version(or_empty(node_get_str(r->tree, "apiVersion")), kind_of_tree(r->tree));
    node_t *metadata = node_get(patch, "metadata");
    if (metadata) node_remove(metadata, "name"); // it may be an earlier one
    if (!k) return patch_tree_merge(arena, r->tree, patch), ERR_OK;
    schema_t schema = schema_of_kind(k);
    return patch_tree_strategic(arena, &schema, r->tree, patch, why);
}

err_t kustomize_patch(arena_t *arena, node_t *wanted, const node_t *target, resources_t *resources,
                      why_t *why) {
    static const char *const known[] = {"kind", "name", "namespace", "group", "version", NULL};
    if (wanted->type != NODE_MAP && (wanted->type != NODE_LIST || !target))
        return wrong_form(why, "patches", "an object, or with a target a list of operations");
    for (const node_t *c = target ? target->first : NULL; c; c = c->next)
        if (!str_list_ended_has(known, c->key))
            return why_set(why, ERR_UNSUPPORTED, "patches.target: \"%s\" is not supported", c->key);
    bool found = false;
    for (size_t i = 0; i < resources->len; i++) {
        resource_t *r = &resources->at[i];
        if (!is_target(target, wanted, r)) continue;
        err_t err = patch_one(arena, wanted, r, why);
        if (err) return why_wrap(why, err, "patches");
        found = true;
    }
    if (found || target) return ERR_OK;
    return why_set(why, ERR_BAD_REQUEST, "patches: there is no %s named %s", kind_of_tree(wanted),
                   name_of_tree(wanted));
}

// ---- hashes -------------------------------------------------------------------------------------
// Ten hexadecimal digits of the content's SHA-256, in letters that form no words.
static const char *content_hash(arena_t *arena, const node_t *tree) {
    enum { SHA256_BYTES = 32, DIGITS = 10 };
    static const char *const fields[] = {"kind", "data", "binaryData", "type"};
    static const char letters[] = "gh2k456789mbcdtf";
    node_t *hashed = node_new(arena, NODE_MAP);
    for (size_t i = 0; i < LENGTH_OF(fields); i++) {
        const node_t *value = node_get(tree, fields[i]);
        if (value) node_put(arena, hashed, fields[i], node_dup(arena, value));
    }
    bool is_map = streq(kind_of_tree(tree), "ConfigMap");
    if (is_map && !node_get(tree, "data")) node_put(arena, hashed, "data", node_str(arena, ""));
    node_put(arena, hashed, "name", node_str(arena, ""));
    text_t json = {.arena = arena};
    node_write_json_sorted(hashed, &json);
    uint8_t sum[SHA256_BYTES];
    if (gnutls_hash_fast(GNUTLS_DIG_SHA256, text_str(&json), json.len, sum)) return "";
    char text[DIGITS + 1] = "";
    for (int i = 0; i < DIGITS; i++) text[i] = letters[sum[i / 2] >> (i % 2 ? 0 : 4) & 15];
    return arena_strdup(arena, text);
}

void kustomize_add_hashes(arena_t *arena, resources_t *resources) {
    for (size_t i = 0; i < resources->len; i++) {
        resource_t *r = &resources->at[i];
        const char *name = name_of_tree(r->tree);
        if (r->wants_hash) name = arena_printf(arena, "%s-%s", name, content_hash(arena, r->tree));
        rename_to(arena, r, name);
    }
    follow_names(arena, resources);
}

// ---- order --------------------------------------------------------------------------------------
static int kind_rank(const char *kind) {
    static const char *const first[] = {"Namespace",
                                        "ResourceQuota",
                                        "StorageClass",
                                        "CustomResourceDefinition",
                                        "ServiceAccount",
                                        "PodSecurityPolicy",
                                        "Role",
                                        "ClusterRole",
                                        "RoleBinding",
                                        "ClusterRoleBinding",
                                        "ConfigMap",
                                        "Secret",
                                        "Endpoints",
                                        "Service",
                                        "LimitRange",
                                        "PriorityClass",
                                        "PersistentVolume",
                                        "PersistentVolumeClaim",
                                        "Deployment",
                                        "StatefulSet",
                                        "CronJob",
                                        "PodDisruptionBudget"};
    for (size_t i = 0; i < LENGTH_OF(first); i++)
        if (streq(first[i], kind)) return (int)i;
    return (int)LENGTH_OF(first) + has_suffix(kind, "WebhookConfiguration");
}

static int resource_order(const void *a, const void *b) {
    const node_t *x = ((const resource_t *)a)->tree, *y = ((const resource_t *)b)->tree;
    int order = kind_rank(kind_of_tree(x)) - kind_rank(kind_of_tree(y));
    if (!order)
        order = strcmp(or_empty(node_get_str(x, "apiVersion")),
                       or_empty(node_get_str(y, "apiVersion")));
    if (!order) order = strcmp(kind_of_tree(x), kind_of_tree(y));
    return order ? order : strcmp(name_of_tree(x), name_of_tree(y));
}

void kustomize_sort(resources_t *resources) {
    if (resources->len) qsort(resources->at, resources->len, sizeof *resources->at, resource_order);
}
