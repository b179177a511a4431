#include "runtime/api/custom.h"
#include "runtime/api/kinds/kind.h"
#include "runtime/api/scheme.h"
#include "troupe/custom.pb-c.h"
#include <strings.h>

// ---- words --------------------------------------------------------------------------------------
bool kind_has_word_n(const char *list, const char *word, size_t len) {
    if (!len) return false;
    for (const char *at = or_empty(list); *at;) {
        size_t word_len = strcspn(at, " ");
        if (word_len == len && strncasecmp(at, word, len) == 0) return true;
        at += word_len;
        at += strspn(at, " ");
    }
    return false;
}

bool kind_has_word(const char *list, const char *word) {
    return kind_has_word_n(list, word, strlen(word));
}

// ---- the compiled kinds -------------------------------------------------------------------------
const kind_t *kind_at(size_t i) { return scheme_at(&scheme_compiled, i); }

const kind_t *kind_find(const char *group, const char *version, const char *name) {
    return scheme_find(&scheme_compiled, group, version, name);
}

const kind_t *kind_by_plural(const char *group, const char *version, const char *plural) {
    return scheme_by_plural(&scheme_compiled, group, version, plural);
}

const kind_t *kind_by_api_version(const char *api_version, const char *name) {
    return scheme_by_api_version(&scheme_compiled, api_version, name);
}

const kind_t *kind_by_typed_name(const char *typed) {
    return scheme_by_typed_name(&scheme_compiled, typed);
}

const kind_t *kind_of(const ProtobufCMessage *obj) {
    return scheme_by_type(&scheme_compiled, obj->descriptor);
}

const subresource_t *kind_subresource(const kind_t *k, const char *name) {
    for (const subresource_t *s = k->subresources; s && s->name; s++)
        if (streq(s->name, name)) return s;
    return NULL;
}

const column_t *kind_columns(const kind_t *k) { return k->columns ? k->columns : plain_columns; }

const char *column_type_name(column_type_t type) {
    static const char *const names[] = {
        [COLUMN_TEXT] = "string",     [COLUMN_COUNT] = "string",  [COLUMN_INTEGER] = "integer",
        [COLUMN_BOOLEAN] = "boolean", [COLUMN_TRUTH] = "boolean", [COLUMN_NUMBER] = "number",
        [COLUMN_DATE] = "date"};
    return names[type];
}

const char *column_cell(arena_t *arena, const column_t *column, const ProtobufCMessage *obj,
                        int64_t now_wall_ms) {
    return column->cell ? column->cell(arena, obj, now_wall_ms)
                        : custom_cell(arena, column, obj, now_wall_ms);
}

// ---- names --------------------------------------------------------------------------------------
const char *kind_api_version(arena_t *arena, const kind_t *k) {
    return *k->group ? arena_printf(arena, "%s/%s", k->group, k->version) : k->version;
}

bool kind_is_removed(const kind_t *k) {
    return k->stored_as && !kind_is_custom(k) && strstr(k->version, "beta");
}

const char *kind_qualified_plural(arena_t *arena, const kind_t *k) {
    assert(k->plural);
    return *k->group ? arena_printf(arena, "%s.%s", k->plural, k->group) : k->plural;
}

const char *kind_qualified_singular(arena_t *arena, const kind_t *k) {
    return *k->group ? arena_printf(arena, "%s.%s", k->singular, k->group) : k->singular;
}

bool kind_is_custom(const kind_t *k) { return k->type == &custom__object__descriptor; }
