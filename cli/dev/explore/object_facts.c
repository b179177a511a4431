#include "cli/dev/explore/object_facts.h"
#include "actors/shared/chaos/write_faults.h"
#include "runtime/base/vec.h"
#include "runtime/format/ip.h"
#include "runtime/format/number.h"
#include "runtime/format/rfc3339.h"

enum { UID_LEN = 36 };

// Troupe writes these, or they only report.
static const char *const ignored_resources[] = {"events", "leases"};

static const char *const ignored_paths[] = {
    "*:apiVersion",
    "*:kind",
    "*:metadata.name",
    "*:metadata.namespace",
    "*:metadata.managedFields",
    "*:metadata.deletionGracePeriodSeconds",
    "*:metadata.annotations.kubectl.kubernetes.io/last-applied-configuration",
    "customresourcedefinitions:spec.versions",
    "endpoints:metadata.annotations",
    "endpointslices:metadata.annotations",
    "pods:status.containerStatuses",
    "pods:status.initContainerStatuses",
};

static const char *const ignored_keys[] = {
    "resourceVersion", "generation", "nodePort", "healthCheckNodePort", EXPLORE_ANNOTATION,
};

typedef struct {
    arena_t *arena;
    const char *resource;
    object_ignores_t ignores;
    const char *generation;  // NULL: the object has none
    text_t path, named_path; // the second has the names of list elements
    VEC(object_fact_t) facts;
} facts_walk_t;

static bool is_among(const char *const *words, size_t len, const char *word) {
    for (size_t i = 0; i < len; i++)
        if (streq(words[i], word)) return true;
    return false;
}

bool object_facts_ignore(object_ignores_t ignores, const kind_t *kind) {
    return (!kind_is_custom(kind) &&
            is_among(ignored_resources, LENGTH_OF(ignored_resources), kind->plural)) ||
           is_among(ignores.at, ignores.len, kind->plural);
}

bool object_facts_ignore_annotations(object_ignores_t ignores, const char *resource) {
    CLEANUP(free_charp) char *rule = str_printf("%s:metadata.annotations", resource);
    return is_among(ignores.at, ignores.len, resource) || is_among(ignores.at, ignores.len, rule) ||
           is_among(ignores.at, ignores.len, "*:metadata.annotations");
}

static bool names_path(const facts_walk_t *w, const char *const *rules, size_t len) {
    for (size_t i = 0; i < len; i++) {
        const char *colon = strchr(rules[i], ':');
        if (!colon || !streq(colon + 1, text_str(&w->path))) continue;
        const size_t resource_len = (size_t)(colon - rules[i]);
        if (has_prefix(rules[i], "*:") ||
            (strlen(w->resource) == resource_len && has_prefix(rules[i], w->resource)))
            return true;
    }
    return false;
}

static bool is_uid(const char *text) {
    return strlen(text) == UID_LEN && strspn(text, "0123456789abcdef-") == UID_LEN &&
           text[8] == '-';
}

// Other values of that form may be the program's own ids.
static bool is_uid_path(const char *path) {
    return has_suffix(path, ".uid") || has_suffix(path, "-uid");
}

static const char *general_value(const char *path, const char *text) {
    int64_t number;
    int32_t nanos;
    if (is_uid(text) && is_uid_path(path)) return "UID";
    if (ip_parse(text).family != IP_NONE && !strcasestr(path, "version")) return "ADDRESS";
    if (has_prefix(text, "node-") && number_parse(text + strlen("node-"), 1, INT32_MAX, &number))
        return "NODE";
    return rfc3339_parse(text, strlen(text), &number, &nanos) ? text : "TIME";
}

// The elements of a list share their paths, so the value of a variable gets its name.
static void add_fact(facts_walk_t *w, const node_t *parent, const node_t *n) {
    const char *text = node_scalar_text(w->arena, n);
    if (!text) return;
    const char *name =
        has_suffix(text_str(&w->path), "[].value") ? or_empty(node_get_str(parent, "name")) : "";
    const object_fact_t fact = {arena_strdup(w->arena, text_str(&w->path)),
                                arena_printf(w->arena, "%s%s%s", name, *name ? "=" : "",
                                             general_value(text_str(&w->path), text))};
    vec_push(&w->facts, fact);
    if (w->named_path.len == w->path.len || streq(or_empty(n->key), "name")) return;
    const object_fact_t named = {arena_strdup(w->arena, text_str(&w->named_path)),
                                 arena_strdup(w->arena, general_value(text_str(&w->path), text))};
    vec_push(&w->facts, named);
}

bool object_path_is_named(const char *path) { return strstr(path, "[name="); }

static bool is_condition(const node_t *n) {
    return node_get_str(n, "type") && node_get_str(n, "status");
}

// The number depends on the faults, but a status or a condition must not lag behind for good.
// Elsewhere it may be that of another object.
static void add_generation(facts_walk_t *w, const node_t *parent, const node_t *n) {
    const char *path = text_str(&w->path);
    if (!w->generation || !has_prefix(path, "status.") ||
        (!streq(path, "status.observedGeneration") && !is_condition(parent)))
        return;
    const bool is_current = streq(or_empty(node_scalar_text(w->arena, n)), w->generation);
    vec_push(&w->facts, ((object_fact_t){.path = arena_strdup(w->arena, path),
                                         .value = is_current ? "CURRENT" : OBJECT_OLD_GENERATION}));
}

// An empty selector or rule has a meaning. In a status or in metadata, an empty map has none.
static void add_empty_map(facts_walk_t *w) {
    const char *path = text_str(&w->path);
    if (!has_prefix(path, "status") && !strstr(path, "metadata"))
        vec_push(&w->facts, ((object_fact_t){.path = arena_strdup(w->arena, path), .value = "{}"}));
}

// The parser has limited the depth.
static void walk(facts_walk_t *w, const node_t *parent, const node_t *n) {
    if (names_path(w, ignored_paths, LENGTH_OF(ignored_paths)) ||
        names_path(w, w->ignores.at, w->ignores.len))
        return;
    if (streq(or_empty(n->key), "observedGeneration")) return add_generation(w, parent, n);
    if (n->type != NODE_MAP && n->type != NODE_LIST) return add_fact(w, parent, n);
    if (n->type == NODE_MAP && !n->first) add_empty_map(w);
    const size_t len = w->path.len, named_len = w->named_path.len;
    const bool has_message = is_condition(n);
    for (const node_t *child = n->first; child; child = child->next) {
        if (n->type == NODE_LIST)
            text_addf(&w->path, "[%s]", is_condition(child) ? node_get_str(child, "type") : "");
        else if (is_among(ignored_keys, LENGTH_OF(ignored_keys), child->key) ||
                 (has_message && streq(child->key, "message")))
            continue;
        else
            text_addf(&w->path, "%s%s", len ? "." : "", child->key);
        if (n->type == NODE_LIST && !is_condition(child) && node_get_str(child, "name"))
            text_addf(&w->named_path, "[name=%s]", node_get_str(child, "name"));
        else
            text_add(&w->named_path, w->path.at + len);
        walk(w, n, child);
        w->path.at[w->path.len = len] = 0;
        w->named_path.at[w->named_path.len = named_len] = 0;
    }
}

static int compare_facts(const void *left, const void *right) {
    const object_fact_t *a = left, *b = right;
    const int order = strcmp(a->path, b->path);
    return order ? order : strcmp(a->value, b->value);
}

bool object_facts_eq(const object_facts_t *a, const object_facts_t *b) {
    bool is_equal = a->facts_len == b->facts_len && streq(a->uid, b->uid);
    for (size_t i = 0; is_equal && i < a->facts_len; i++)
        is_equal = !compare_facts(&a->facts[i], &b->facts[i]);
    return is_equal;
}

static const char *first_owner(const node_t *metadata) {
    const node_t *owners = node_get(metadata, "ownerReferences");
    return owners && owners->type == NODE_LIST ? or_empty(node_get_str(owners->first, "uid")) : "";
}

static bool is_held_by_program(arena_t *arena, const node_t *metadata) {
    const node_t *finalizers = node_get(metadata, "finalizers");
    if (!finalizers || finalizers->type != NODE_LIST) return false;
    for (const node_t *n = finalizers->first; n; n = n->next)
        if (streq(or_empty(node_scalar_text(arena, n)), "foregroundDeletion")) return false;
    return finalizers->first;
}

const object_facts_t *object_facts_of(arena_t *arena, const char *resource, const node_t *object,
                                      object_ignores_t ignores) {
    const node_t *metadata = node_get(object, "metadata");
    facts_walk_t w = {.arena = arena, .resource = resource, .ignores = ignores};
    const node_t *generation = node_get(metadata, "generation");
    if (generation) w.generation = node_scalar_text(arena, generation);
    walk(&w, NULL, object);
    if (w.facts.len) qsort(w.facts.at, w.facts.len, sizeof *w.facts.at, compare_facts);
    object_facts_t *facts = ARENA_NEW(arena, object_facts_t);
    *facts = (object_facts_t){
        .resource = arena_strdup(arena, resource),
        .ns = arena_strdup(arena, or_empty(node_get_str(metadata, "namespace"))),
        .name = arena_strdup(arena, or_empty(node_get_str(metadata, "name"))),
        .generate_name = arena_strdup(arena, or_empty(node_get_str(metadata, "generateName"))),
        .uid = arena_strdup(arena, or_empty(node_get_str(metadata, "uid"))),
        .owner_uid = arena_strdup(arena, first_owner(metadata)),
        .is_deleting = node_get_str(metadata, "deletionTimestamp") != NULL,
        .is_held = is_held_by_program(arena, metadata),
        .facts =
            w.facts.len ? arena_dup(arena, w.facts.at, w.facts.len * sizeof *w.facts.at) : NULL,
        .facts_len = w.facts.len};
    vec_done(&w.facts);
    text_done(&w.path);
    text_done(&w.named_path);
    return facts;
}
