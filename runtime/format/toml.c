#include "runtime/format/toml.h"

#define BARE_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"

// ---- reading ------------------------------------------------------------------------------------
// Each function moves `*at` behind what it has read. It returns NULL, or the mistake.
static void skip_spaces(const char **at) { *at += strspn(*at, " \t"); }

static const char *read_name(const char **at, text_t *key) {
    char quote = **at == '"' || **at == '\'' ? *(*at)++ : 0;
    size_t bare_len = strspn(*at, BARE_CHARACTERS),
           len = quote ? strcspn(*at, "\"'\\\n") : bare_len;
    if (!len || (quote && (*at)[len] != quote)) return "expected the name of a key";
    text_addf(key, len == bare_len ? "%.*s" : "\"%.*s\"", (int)len, *at);
    *at += len + (quote != 0);
    return NULL;
}

// Appends the dotted name to `key`, and reads the character `end` behind it.
static const char *read_key(const char **at, char end, text_t *key, size_t *ret_table_len) {
    for (;;) {
        *ret_table_len = key->len;
        if (key->len) text_addc(key, '.');
        skip_spaces(at);
        const char *mistake = read_name(at, key);
        if (mistake) return mistake;
        skip_spaces(at);
        if (**at != '.' && **at != end) return end == '=' ? "expected \"=\"" : "expected \"]\"";
        if (*(*at)++ == end) return NULL;
    }
}

static const char *read_string(const char **at, text_t *value) {
    const char *start = (*at)++;
    for (; **at != *start; ++*at) {
        if (*start == '"' && **at == '\\') ++*at;
        if (!**at || **at == '\n') return "a string must end on its line";
    }
    text_addn(value, start, (size_t)(++*at - start));
    return NULL;
}

static const char *read_value(const char **at, text_t *value) {
    int depth = 0;
    skip_spaces(at);
    while (**at && (depth > 0 || **at != '\n')) {
        if (**at == '#') {
            *at += strcspn(*at, "\n");
        } else if (**at == '"' || **at == '\'') {
            const char *mistake = read_string(at, value);
            if (mistake) return mistake;
        } else {
            depth += (**at == '[' || **at == '{') - (**at == ']' || **at == '}');
            text_addc(value, *(*at)++);
        }
    }
    return depth ? "the brackets do not match" : value->len ? NULL : "the value is missing";
}

static const char *read_table(const char **at, text_t *table) {
    if (*++*at == '[') return "arrays of tables are not supported";
    text_reset(table);
    const char *mistake = read_key(at, ']', table, &(size_t){0});
    skip_spaces(at);
    return mistake || !**at || strchr("#\n", **at) ? mistake : "expected the end of the line";
}

static const char *read_entry(const char **at, const text_t *table, size_t line, toml_t *toml) {
    text_t key = {.arena = table->arena}, value = key;
    size_t table_len;
    text_add(&key, text_str(table));
    const char *mistake = read_key(at, '=', &key, &table_len);
    if (!mistake) mistake = read_value(at, &value);
    if (mistake) return mistake;
    if (toml_find_overlap(toml, key.at)) return "this key is defined twice";
    const toml_entry_t entry = {
        .key = key.at, .table_len = table_len, .value = value.at, .line = line};
    vec_push(toml, entry);
    return NULL;
}

err_t toml_parse(arena_t *arena, const char *file, const char *text, toml_t *toml, why_t *why) {
    text_t table = {.arena = arena};
    size_t line = 1;
    for (const char *at = text; *at;) {
        const char *start = at, *mistake = NULL;
        if (strchr(" \t\n", *at))
            at++;
        else if (*at == '#')
            at += strcspn(at, "\n");
        else
            mistake = *at == '[' ? read_table(&at, &table) : read_entry(&at, &table, line, toml);
        if (mistake) return why_set(why, ERR_INVALID, "%s:%zu: %s", file, line, mistake);
        while (start < at) line += *start++ == '\n';
    }
    return ERR_OK;
}

// ---- using --------------------------------------------------------------------------------------
static bool is_within(const char *key, const char *table) {
    return has_prefix(key, table) && (!key[strlen(table)] || key[strlen(table)] == '.');
}

toml_entry_t *toml_find_overlap(const toml_t *toml, const char *key) {
    for (size_t i = 0; i < toml->len; i++)
        if (is_within(toml->at[i].key, key) || is_within(key, toml->at[i].key)) return &toml->at[i];
    return NULL;
}

static bool is_same_table(const toml_entry_t *a, const toml_entry_t *b) {
    return a->table_len == b->table_len && !memcmp(a->key, b->key, a->table_len);
}

void toml_print(const toml_t *toml, text_t *out) {
    for (size_t i = 0; i < toml->len; i++) {
        const toml_entry_t *e = &toml->at[i], *first = toml->at;
        while (!is_same_table(first, e)) first++;
        if (first != e) continue;
        size_t name_at = e->table_len ? e->table_len + 1 : 0;
        if (name_at) text_addf(out, "[%.*s]\n", (int)e->table_len, e->key);
        for (; e < toml->at + toml->len; e++)
            if (is_same_table(first, e)) text_addf(out, "%s = %s\n", e->key + name_at, e->value);
    }
}
