#include "cli/troupectl/objects/condition.h"
#include "runtime/api/codec/codec.h"
#include "runtime/api/tree/jsonpath.h"
#include <strings.h>

// ---- words -------------------------------------------------------------------------------------

// The first '=' outside of braces, brackets and quotes: filters have their own.
static char *find_equals(char *text) {
    int depth = 0;
    for (char *c = text, quote = 0; *c; c++) {
        if (quote)
            quote = *c == quote ? 0 : quote;
        else if (*c == '\'' || *c == '"')
            quote = *c;
        else if (*c == '{' || *c == '[' || *c == '(')
            depth++;
        else if (*c == '}' || *c == ']' || *c == ')')
            depth--;
        else if (*c == '=' && depth == 0)
            return c;
    }
    return NULL;
}

err_t condition_parse(arena_t *arena, const char *text, condition_t *ret, why_t *why) {
    bool is_value = has_prefix(text, "jsonpath="), is_status = has_prefix(text, "condition=");
    *ret = (condition_t){.form = CONDITION_DELETED};
    if (streq(text, "delete")) return ERR_OK;
    if (streq(text, "create")) return ret->form = CONDITION_CREATED, ERR_OK;
    if (!is_value && !is_status)
        return why_set(why, ERR_USAGE, "unrecognized condition: \"%s\"", text);
    char *name = arena_strdup(arena, strchr(text, '=') + 1), *equals = find_equals(name);
    if (equals) *equals = 0;
    if (!*name || (is_value && equals && !equals[1]))
        return why_set(why, ERR_USAGE, "unrecognized condition: \"%s\"", text);
    *ret = (condition_t){is_value ? CONDITION_VALUE : CONDITION_STATUS, name,
                         equals     ? equals + 1
                         : is_value ? NULL
                                    : "True"};
    return ERR_OK;
}

// ---- objects -----------------------------------------------------------------------------------

static bool has_value(arena_t *arena, const condition_t *c, node_t *root) {
    text_t got = {.arena = arena};
    size_t found = 0;
    return !jsonpath_value(arena, c->name, root, " ", &got, &found, NULL) && found > 0 &&
           (!c->value || streq(text_str(&got), c->value));
}

static int64_t int_at(const node_t *parent, const char *key, int64_t otherwise) {
    int64_t value;
    return node_is_int(node_get(parent, key), &value) ? value : otherwise;
}

static bool has_status(const condition_t *c, const node_t *root) {
    const node_t *status = node_get(root, "status"), *conditions = node_get(status, "conditions");
    int64_t generation = int_at(node_get(root, "metadata"), "generation", 0);
    for (const node_t *one = node_len(conditions) ? conditions->first : NULL; one;
         one = one->next) {
        const char *type = node_get_str(one, "type"), *value = node_get_str(one, "status");
        if (!type || !value || strcasecmp(type, c->name) != 0) continue;
        int64_t seen = int_at(status, "observedGeneration", generation);
        if (int_at(one, "observedGeneration", seen) < generation) return false;
        return strcasecmp(value, c->value) == 0;
    }
    return false;
}

bool condition_is_met(const condition_t *c, const kind_t *k, const ProtobufCMessage *obj) {
    arena_t arena = {0};
    node_t *root = object_tree(&arena, k, obj);
    bool met = c->form == CONDITION_VALUE ? has_value(&arena, c, root) : has_status(c, root);
    arena_done(&arena);
    return met;
}
