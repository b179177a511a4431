// The layout is that of `kubectl explain` over OpenAPI v3; the texts are our own (proto/texts),
// everything else comes from the descriptors and the side table.
#include "runtime/api/print/explain.h"
#include "runtime/api/print/explain_text.h"
#include "runtime/api/message/msg_walk.h"

enum {
    TEXT_COLUMNS = 80,
    TEXT_INDENT = 4,
};

typedef const ProtobufCFieldDescriptor field_t;

// A field as it is explained: a row of the table, or the kind and apiVersion of a TypeMeta.
typedef struct {
    const char *name;
    const api_field_t *row; // NULL: of TypeMeta
    const api_type_t *owner;
} item_t;

// ---- names of types -----------------------------------------------------------------------------
static const char *scalar_name(field_t *f) {
    switch (f->type) {
    case PROTOBUF_C_TYPE_INT32:
    case PROTOBUF_C_TYPE_INT64: return "integer";
    case PROTOBUF_C_TYPE_DOUBLE: return "number";
    case PROTOBUF_C_TYPE_BOOL: return "boolean";
    default: return "string";
    }
}

static field_t *field_of(const item_t *item) {
    field_t *f;
    msg_holder(NULL, item->owner->descriptor, item->row, &f);
    return f;
}

static const char *value_name(const item_t *item, field_t *f) {
    const api_type_t *type = api_type_at(item->row->type);
    if (!type) return scalar_name(f);
    switch (type->special) {
    case SPECIAL_TIME:
    case SPECIAL_MICRO_TIME:
    case SPECIAL_DURATION: return "string";
    default: return type->descriptor->short_name;
    }
}

// "<[]Container>", "<map[string]string>", "<integer>"
static const char *type_name(arena_t *arena, const item_t *item) {
    if (!item->row) return "<string>";
    field_t *f = field_of(item);
    const char *form = "";
    if (item->row->flags & API_MAP) {
        form = "map[string]";
        f = &((const ProtobufCMessageDescriptor *)f->descriptor)->fields[1];
    } else if (f->label == PROTOBUF_C_LABEL_REPEATED) {
        form = "[]";
    }
    return arena_printf(arena, "<%s%s>", form, value_name(item, f));
}

// ---- what is shown ------------------------------------------------------------------------------
// The i-th
// field in alphabetical order, TypeMeta's two among them.
static bool item_at(const api_type_t *type, size_t i, item_t *ret_item) {
    static const char *const META[] = {"apiVersion", "kind"};
    size_t row = 0, meta = type->type_meta ? 0 : LENGTH_OF(META);
    for (;; i--) {
        const api_field_t *f = row < type->len ? api_field_sorted(type, row) : NULL;
        bool is_meta = meta < LENGTH_OF(META) && (!f || strcmp(META[meta], f->json) < 0);
        if (!f && !is_meta) return false;
        if (i == 0) {
            *ret_item = is_meta ? (item_t){META[meta], NULL, type} : (item_t){f->json, f, type};
            return true;
        }
        if (is_meta)
            meta++;
        else
            row++;
    }
}

static const char *text_of(const item_t *item) {
    if (!item->row)
        return streq(item->name, "kind")
                   ? "The name of the object's kind, such as Deployment."
                   : "Group and version of the schema that this object follows.";
    return explain_field_text(item->owner, item->row);
}

// Paragraph of words, broken before the last column.
void explain_add_words(text_t *out, const char *words, size_t indent) {
    size_t column = 0;
    for (const char *at = words; *at;) {
        size_t len = strcspn(at, " ");
        if (column && column + 1 + len > TEXT_COLUMNS) {
            text_addc(out, '\n');
            column = 0;
        }
        if (column == 0) {
            for (size_t i = 0; i < indent; i++) text_addc(out, ' ');
            column = indent;
        } else {
            text_addc(out, ' ');
            column++;
        }
        text_addn(out, at, len);
        column += len;
        at += len + (at[len] == ' ');
    }
    text_addc(out, '\n');
}

static void add_heading(arena_t *arena, text_t *out, size_t indent, const item_t *item) {
    bool required = item->row && (item->row->flags & API_REQUIRED);
    const char *values = item->row ? api_field_enum(item->row) : NULL;
    text_addf(out, "%*s%s\t%s%s\n", (int)indent, "", item->name, type_name(arena, item),
              required ? " -required-" : "");
    if (values) text_addf(out, "%*senum: %s\n", (int)indent, "", values);
}

static const api_type_t *inside(const item_t *item) {
    const api_type_t *type = item->row ? api_type_at(item->row->type) : NULL;
    return type && type->special == SPECIAL_NONE ? type : NULL;
}

// The types that lead to a field: a schema holds schemas, and is shown once.
typedef struct shown {
    const struct shown *up;
    const api_type_t *type;
} shown_t;

static bool is_shown(const shown_t *shown, const api_type_t *type) {
    while (shown && shown->type != type) shown = shown->up;
    return shown != NULL;
}

static void add_fields(arena_t *arena, text_t *out, const api_type_t *type, bool recursive,
                       size_t depth, const shown_t *up) {
    const shown_t shown = {up, type};
    item_t item = {0};
    for (size_t i = 0; item_at(type, i, &item); i++) {
        add_heading(arena, out, 2 * depth, &item);
        if (!recursive) {
            explain_add_words(out, or_empty(text_of(&item)), TEXT_INDENT);
            text_addc(out, '\n');
        } else if (inside(&item) && !is_shown(&shown, inside(&item))) {
            add_fields(arena, out, inside(&item), true, depth + 1, &shown);
        }
    }
}

// ---- the whole ----------------------------------------------------------------------------------
// Follows
// the path; `ret_item` is the last step, its name NULL for the kind itself.
static err_t follow(const kind_t *k, const char *path, item_t *ret_item,
                    const api_type_t **ret_type, why_t *why) {
    const api_type_t *type = api_type_of(k->type);
    item_t item = {0};
    while (*path) {
        size_t len = strcspn(path, ".");
        bool found = false;
        for (size_t i = 0; type && !found && item_at(type, i, &item); i++)
            found = strlen(item.name) == len && memcmp(item.name, path, len) == 0;
        if (!found)
            return why_set(why, ERR_NOT_FOUND, "field \"%.*s\" does not exist", (int)len, path);
        type = inside(&item);
        path += len + (path[len] == '.');
    }
    *ret_item = item;
    *ret_type = type;
    return ERR_OK;
}

static void add_values(text_t *out, const item_t *item) {
    const char *values = item->row ? api_field_enum(item->row) : NULL;
    if (!values) return;
    text_add(out, "ENUM:\n");
    for (const char *at = values; *at;) {
        size_t len = strcspn(at, ",");
        text_addf(out, "    %.*s\n", (int)len, at);
        at += len;
        at += strspn(at, ", ");
    }
}

err_t explain_print(arena_t *arena, const kind_t *k, const char *path, bool recursive, text_t *out,
                    why_t *why) {
    if (kind_is_custom(k)) return explain_print_custom(arena, k, path, recursive, out, why);
    item_t item = {0};
    const api_type_t *type = NULL;
    err_t err = follow(k, path, &item, &type, why);
    if (err) return err;
    if (*k->group) text_addf(out, "%-12s%s\n", "GROUP:", k->group);
    text_addf(out, "%-12s%s\n%-12s%s\n\n", "KIND:", k->name, "VERSION:", k->version);
    if (item.name) {
        text_addf(out, "FIELD: %s %s\n", item.name, type_name(arena, &item));
        add_values(out, &item);
        text_addc(out, '\n');
    }
    text_add(out, "DESCRIPTION:\n");
    // As in kubectl: the text of the field, and then that of its type.
    const api_type_t *value = item.row ? api_type_at(item.row->type) : type;
    const char *texts[] = {item.name ? text_of(&item) : NULL,
                           value ? explain_type_text(value) : NULL};
    for (size_t i = 0; i < LENGTH_OF(texts); i++)
        if (texts[i]) explain_add_words(out, texts[i], TEXT_INDENT);
    text_add(out, "    \n");
    if (!type) return ERR_OK;
    text_add(out, "FIELDS:\n");
    add_fields(arena, out, type, recursive, 1, NULL);
    text_addc(out, '\n');
    return ERR_OK;
}
