#include "actors/proxy/policy/policy_table.h"

static const char *const kind_words[] = {[POLICY_OBJECT_SET] = "set",
                                         [POLICY_OBJECT_MAP] = "map",
                                         [POLICY_OBJECT_CHAIN] = "chain"};

void policy_table_done(policy_table_t *table) {
    vec_done(&table->objects);
    map_done(&table->by_name);
    map_done(&table->by_key);
    arena_done(&table->arena);
    *table = (policy_table_t){0};
}

policy_object_t *policy_table_add(policy_table_t *table, policy_object_kind_t kind,
                                  const char *name) {
    policy_object_t *object = ARENA_NEW(&table->arena, policy_object_t);
    *object = (policy_object_t){.kind = kind, .name = name, .rules = ""};
    vec_push(&table->objects, object);
    map_put(&table->by_name, name, object);
    return object;
}

policy_object_t *policy_table_add_keyed(policy_table_t *table, const policy_table_t *previous,
                                        policy_object_kind_t kind, const char *prefix,
                                        const char *key) {
    const policy_object_t *old = map_get(&previous->by_key, key);
    if (table->last_number < previous->last_number) table->last_number = previous->last_number;
    const char *name = old ? arena_strdup(&table->arena, old->name)
                           : arena_printf(&table->arena, "%s_%llu", prefix,
                                          (unsigned long long)++table->last_number);
    policy_object_t *object = policy_table_add(table, kind, name);
    map_put(&table->by_key, key, object);
    return object;
}

// ---- commands -----------------------------------------------------------------------------------
static void print_command(text_t *out, const char *verb, const policy_object_t *object,
                          const char *declaration) {
    text_addf(out, "%s %s " POLICY_TABLE " %s", verb, kind_words[object->kind], object->name);
    if (declaration) text_addf(out, " { %s }", declaration);
    text_addc(out, '\n');
}

static void print_rules(text_t *out, const policy_object_t *old, const policy_object_t *chain) {
    if (old && streq(old->rules, chain->rules)) return;
    if (old) print_command(out, "flush", chain, NULL);
    for (const char *line = chain->rules, *end; (end = strchr(line, '\n')); line = end + 1)
        text_addf(out, "add rule " POLICY_TABLE " %s %.*s\n", chain->name, (int)(end - line), line);
}

// Prints a command for the elements of `set` that `other` lacks. `other` may be NULL.
static void print_elements(text_t *out, const char *verb, const policy_object_t *set,
                           const policy_object_t *other) {
    size_t at = 0, other_len = other ? other->elements_len : 0, printed = 0;
    for (size_t i = 0; i < set->elements_len; i++) {
        const char *element = set->elements[i];
        int order = 1;
        while (at < other_len && (order = strcmp(other->elements[at], element)) < 0) at++;
        at += order == 0;
        if (order == 0) continue;
        if (printed++)
            text_add(out, ", ");
        else
            text_addf(out, "%s element " POLICY_TABLE " %s { ", verb, set->name);
        bool is_key_only = set->kind == POLICY_OBJECT_MAP && streq(verb, "delete");
        text_addn(out, element, strcspn(element, is_key_only ? " " : ""));
    }
    if (printed) text_add(out, " }\n");
}

// The kernel deletes only objects that no rule names.
static void print_removals(const policy_table_t *applied, const policy_table_t *next, text_t *out) {
    for (int pass = 0; pass < 2; pass++) {
        for (size_t i = 0; i < applied->objects.len; i++) {
            const policy_object_t *object = applied->objects.at[i];
            if (map_get(&next->by_name, object->name)) continue;
            if (pass || object->kind == POLICY_OBJECT_CHAIN)
                print_command(out, pass ? "delete" : "flush", object, NULL);
        }
    }
}

void policy_table_print_change(const policy_table_t *applied, const policy_table_t *next,
                               text_t *out) {
    if (!applied->objects.len) text_add(out, POLICY_TABLE_REMOVE "add table " POLICY_TABLE "\n");
    for (size_t i = 0; i < next->objects.len; i++) {
        const policy_object_t *object = next->objects.at[i];
        if (!map_get(&applied->by_name, object->name))
            print_command(out, "add", object, object->declaration);
    }
    for (size_t i = 0; i < next->objects.len; i++) {
        const policy_object_t *object = next->objects.at[i];
        const policy_object_t *old = map_get(&applied->by_name, object->name);
        print_rules(out, old, object);
        if (old) print_elements(out, "delete", old, object);
        print_elements(out, "add", object, old);
    }
    print_removals(applied, next, out);
}
