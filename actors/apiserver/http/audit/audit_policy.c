#include "actors/apiserver/http/audit/audit_policy.h"
#include "runtime/api/tree/node.h"
#include "runtime/base/str_list.h"
#include "runtime/io/config_tree.h"
#include "runtime/io/typed_file.h"

enum { NODES_MAX = 100 * 1000 };

const char *const audit_level_names[] = {"None", "Metadata", "Request", "RequestResponse", NULL};
const char *const audit_stage_names[AUDIT_STAGES] = {"RequestReceived", "ResponseStarted",
                                                     "ResponseComplete"};

typedef struct {
    audit_level_t level;
    unsigned omitted;
    const node_t *users, *groups, *verbs, *namespaces, *resources, *urls; // lists; NULL: any
} audit_rule_t;
struct audit_policy {
    audit_rule_t *rules;
    size_t len;
};

// ---- reading ------------------------------------------------------------------------------------
typedef struct {
    const char *file;
    text_t *warnings;
    why_t *why;
} policy_reader_t;

static void warn_of_word(const policy_reader_t *r, const node_t *n, const char *word,
                         const char *what, const char *const *known) {
    text_t all = TEXT_HEAP;
    size_t len = 0;
    for (; known[len]; len++) text_addf(&all, "%s%s", len ? ", " : "", known[len]);
    const char *near = config_nearest(word, known, len);
    typed_warn(r->warnings, r->file, n->line, "%.80s: unknown %s; %s %s%s", word, what,
               near ? "did you mean" : "allowed are", near ? near : text_str(&all),
               near ? "?" : "");
    text_done(&all);
}

// A mistyped key makes a rule match more requests than its author intended.
static void check_keys(const policy_reader_t *r, const node_t *map, const char *const *known) {
    for (const node_t *n = map->first; n; n = n->next) {
        if (!str_list_ended_has(known, n->key))
            warn_of_word(r, n, n->key, "key", known);
        else if (node_get(map, n->key) != n)
            typed_warn(r->warnings, r->file, n->line, "%s: given twice", n->key);
    }
}

static err_t wrong_list(const policy_reader_t *r, const node_t *list, node_type_t type) {
    return config_error(r->why, ERR_INVALID, r->file, list->line, "%s: must be a list, such as %s",
                        list->key,
                        type == NODE_MAP ? "[{group: \"\", resources: [pods]}]" : "[a, b]");
}

// Reads a list of strings, or of maps. An empty list means any, as a missing one does.
static err_t read_list(const policy_reader_t *r, const node_t *map, const char *key,
                       node_type_t type, const node_t **ret_list) {
    const node_t *list = node_get(map, key);
    *ret_list = NULL;
    if (!list || list->type == NODE_NULL) return ERR_OK;
    bool is_list = list->type == NODE_LIST;
    for (const node_t *n = is_list ? list->first : NULL; n; n = n->next) is_list &= n->type == type;
    if (!is_list) return wrong_list(r, list, type);
    if (list->first) *ret_list = list;
    return ERR_OK;
}

// Warns of `false` or `{}` in place of a list. Both have always counted as an empty list.
static bool is_other_empty(const policy_reader_t *r, const node_t *n) {
    if (!n || (n->type != NODE_BOOL && (n->type != NODE_MAP || n->first))) return false;
    typed_warn(r->warnings, r->file, n->line, "%s: must be a list, such as [a, b]", n->key);
    return true;
}

static void read_managed_fields(const policy_reader_t *r, const node_t *map, unsigned *omitted) {
    const node_t *n = node_get(map, "omitManagedFields");
    if (!n || n->type == NODE_NULL) return;
    if (n->type != NODE_BOOL)
        typed_warn(r->warnings, r->file, n->line, "omitManagedFields: must be true or false");
    else
        *omitted = n->is_true ? *omitted | AUDIT_MANAGED_FIELDS : *omitted & ~AUDIT_MANAGED_FIELDS;
}

// Adds to *ret_omitted: a rule begins with what the whole policy omits.
static err_t read_omitted(const policy_reader_t *r, const node_t *map, unsigned *ret_omitted) {
    const node_t *list;
    read_managed_fields(r, map, ret_omitted);
    if (is_other_empty(r, node_get(map, "omitStages"))) return ERR_OK;
    err_t err = read_list(r, map, "omitStages", NODE_STRING, &list);
    for (const node_t *n = list ? list->first : NULL; n; n = n->next) {
        size_t i = 0;
        while (i < AUDIT_STAGES && !streq(n->text, audit_stage_names[i])) i++;
        if (i == AUDIT_STAGES && !streq(n->text, "Panic")) // accepted; no event has this stage
            return config_error(r->why, ERR_INVALID, r->file, n->line,
                                "omitStages: %.80s is unknown; allowed are RequestReceived, "
                                "ResponseStarted, ResponseComplete, Panic",
                                n->text);
        if (i < AUDIT_STAGES) *ret_omitted |= 1u << i;
    }
    return err;
}

// Elements that are no strings never match, so they only give a warning.
static err_t check_names(const policy_reader_t *r, const node_t *resource, const char *key) {
    const node_t *list = node_get(resource, key);
    if (!list || list->type == NODE_NULL || is_other_empty(r, list)) return ERR_OK;
    if (list->type != NODE_LIST) return wrong_list(r, list, NODE_STRING);
    for (const node_t *n = list->first; n; n = n->next)
        if (n->type != NODE_STRING)
            typed_warn(r->warnings, r->file, n->line, "%s: each element must be a string", key);
    return ERR_OK;
}

static err_t check_resource(const policy_reader_t *r, const node_t *resource) {
    static const char *const keys[] = {"group", "resources", "resourceNames", NULL};
    const node_t *group = node_get(resource, "group");
    check_keys(r, resource, keys);
    if (group && group->type != NODE_NULL &&
        (group->type != NODE_STRING || strchr(group->text, '/') || streq(group->text, "v1")))
        typed_warn(r->warnings, r->file, group->line,
                   "group: must be one API group without a version, such as apps or \"\"");
    err_t err = check_names(r, resource, "resources");
    return err ? err : check_names(r, resource, "resourceNames");
}

static void check_urls(const policy_reader_t *r, const node_t *urls) {
    for (const node_t *n = urls ? urls->first : NULL; n; n = n->next) {
        const char *star = strchr(n->text, '*');
        if ((*n->text != '/' && !streq(n->text, "*")) || (star && star[1]))
            typed_warn(r->warnings, r->file, n->line,
                       "nonResourceURLs: %.80s must begin with /, and only its end may be *",
                       n->text);
    }
}

static err_t read_rule(const policy_reader_t *r, const node_t *n, unsigned omitted,
                       audit_rule_t *ret) {
    static const char *const keys[] = {
        "level",           "users",      "userGroups",        "verbs", "namespaces", "resources",
        "nonResourceURLs", "omitStages", "omitManagedFields", NULL};
    const char *level = node_get_str(n, "level");
    *ret = (audit_rule_t){.omitted = omitted};
    size_t i = 0;
    while (level && audit_level_names[i] && !streq(level, audit_level_names[i])) i++;
    if (!level || !audit_level_names[i])
        return config_error(r->why, ERR_INVALID, r->file, n->line,
                            "level: must be None, Metadata, Request or RequestResponse");
    ret->level = (audit_level_t)i;
    check_keys(r, n, keys);
    err_t err = read_omitted(r, n, &ret->omitted);
    if (!err) err = read_list(r, n, "users", NODE_STRING, &ret->users);
    if (!err) err = read_list(r, n, "userGroups", NODE_STRING, &ret->groups);
    if (!err) err = read_list(r, n, "verbs", NODE_STRING, &ret->verbs);
    if (!err) err = read_list(r, n, "namespaces", NODE_STRING, &ret->namespaces);
    if (!err) err = read_list(r, n, "resources", NODE_MAP, &ret->resources);
    if (!err) err = read_list(r, n, "nonResourceURLs", NODE_STRING, &ret->urls);
    for (const node_t *of = ret->resources ? ret->resources->first : NULL; of && !err;
         of = of->next)
        err = check_resource(r, of);
    check_urls(r, ret->urls);
    if (!err && ret->urls && (ret->resources || ret->namespaces))
        err = config_error(r->why, ERR_INVALID, r->file, n->line,
                           "rules cannot apply to both regular resources and non-resource URLs");
    return err;
}

static err_t read_root(const policy_reader_t *r, arena_t *arena, const char *text,
                       const node_t **ret_root) {
    nodes_t documents = {0};
    why_t yaml = {0};
    err_t err = node_parse_yaml(arena, text, strlen(text), NODES_MAX, 1, &documents, &yaml);
    if (err && has_prefix(yaml.text, "line "))
        return why_set(r->why, err, "%s:%s", r->file, yaml.text + strlen("line "));
    if (err) return why_set(r->why, err, "%s: %s", r->file, yaml.text);
    *ret_root = documents.len ? documents.at[0] : NULL;
    if (*ret_root && streq(or_empty(node_get_str(*ret_root, "apiVersion")), "audit.k8s.io/v1") &&
        streq(or_empty(node_get_str(*ret_root, "kind")), "Policy"))
        return ERR_OK;
    return config_error(r->why, ERR_INVALID, r->file, 1,
                        "the file needs \"apiVersion: audit.k8s.io/v1\" and \"kind: Policy\"");
}

err_t audit_policy_parse(arena_t *arena, const char *file, const char *text,
                         const audit_policy_t **ret_policy, text_t *warnings, why_t *why) {
    static const char *const keys[] = {"apiVersion",        "kind",  "metadata", "omitStages",
                                       "omitManagedFields", "rules", NULL};
    const policy_reader_t r = {file, warnings, why};
    const node_t *root = NULL;
    err_t err = read_root(&r, arena, text, &root);
    if (err) return err;
    assert(root);
    const node_t *rules = node_get(root, "rules");
    check_keys(&r, root, keys);
    if (!rules || rules->type != NODE_LIST || !rules->first)
        return config_error(why, ERR_INVALID, file, (rules ? rules : root)->line,
                            "rules: must be a list of at least one rule, such as "
                            "[{level: Metadata}]");
    audit_policy_t *policy = ARENA_NEW(arena, audit_policy_t);
    policy->rules = ARENA_ARRAY(arena, audit_rule_t, node_len(rules));
    unsigned omitted = 0;
    err = read_omitted(&r, root, &omitted);
    for (const node_t *n = rules->first; n && !err; n = n->next)
        err = read_rule(&r, n, omitted, &policy->rules[policy->len++]);
    *ret_policy = policy;
    return err;
}

// ---- matching -----------------------------------------------------------------------------------
static bool has(const node_t *list, const char *text) {
    for (const node_t *n = list->first; n; n = n->next)
        if (n->type == NODE_STRING && streq(n->text, text)) return true;
    return false;
}

static bool has_group(const node_t *list, const char *const *groups) {
    for (; *groups; groups++)
        if (has(list, *groups)) return true;
    return false;
}

static bool has_path(const node_t *urls, const char *path) {
    for (const node_t *n = urls->first; n; n = n->next) {
        size_t len = strlen(n->text);
        bool is_prefix = len && n->text[len - 1] == '*';
        if (is_prefix ? strncmp(n->text, path, len - 1) == 0 : streq(n->text, path)) return true;
    }
    return false;
}

// "pods", "pods/log", "pods/*", "*/status", "*"
static bool is_resource(const char *pattern, const audit_subject_t *s) {
    size_t len = strcspn(pattern, "/");
    if (streq(pattern, "*")) return true;
    bool is_name = len == strlen(s->resource) && strncmp(pattern, s->resource, len) == 0;
    if (!pattern[len]) return is_name && !*s->subresource;
    const char *sub = pattern + len + 1;
    bool is_any = len == 1 && *pattern == '*';
    return (is_name || is_any) && *s->subresource &&
           (streq(sub, "*") || streq(sub, s->subresource));
}

static bool has_resource(const node_t *resources, const audit_subject_t *s) {
    for (const node_t *r = resources->first; r; r = r->next) {
        const char *group = node_get_str(r, "group");
        const node_t *names = node_get(r, "resourceNames"), *kinds = node_get(r, "resources");
        if (!streq(group ? group : "", s->group)) continue;
        if (names && names->first && !has(names, s->name)) continue;
        if (!kinds || !kinds->first) return true;
        for (const node_t *k = kinds->first; k; k = k->next)
            if (k->type == NODE_STRING && is_resource(k->text, s)) return true;
    }
    return false;
}

static bool matches(const audit_rule_t *r, const audit_subject_t *s) {
    if (r->users && !has(r->users, s->user)) return false;
    if (r->groups && !has_group(r->groups, s->groups)) return false;
    if (r->verbs && !has(r->verbs, s->verb)) return false;
    if (r->urls) return *s->path && has_path(r->urls, s->path);
    if (!r->namespaces && !r->resources) return true;
    if (*s->path || (r->namespaces && !has(r->namespaces, s->ns))) return false;
    return !r->resources || has_resource(r->resources, s);
}

audit_level_t audit_policy_level(const audit_policy_t *policy, const audit_subject_t *subject,
                                 unsigned *ret_omitted) {
    for (size_t i = 0; i < policy->len; i++) {
        if (!matches(&policy->rules[i], subject)) continue;
        *ret_omitted = policy->rules[i].omitted;
        return policy->rules[i].level;
    }
    return AUDIT_NONE;
}
