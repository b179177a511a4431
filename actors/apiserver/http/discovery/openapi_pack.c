// openapi_pack - an OpenAPI 2 document as protobuf.
//
// The messages follow the JSON, with some wrappers around values: a schema in a response is
// `schema: {schema: {…}}`. So a field of JSON is a path of field numbers, and a map is a list of
// {name, value}. Fields that begin with "x-" are a list of their own and hold YAML.
#include "actors/apiserver/http/discovery/openapi.h"
#include "runtime/api/message/packed.h"
#include "runtime/api/tree/node.h"

enum { PATH_MAX_LEN = 3 };
typedef enum {
    PACK_TEXT,
    PACK_TRUE,
    PACK_TEXTS,
    PACK_MESSAGE,
    PACK_MESSAGES,
    PACK_MAP
} pack_form_t;
typedef struct pack_message pack_message_t;
typedef struct {
    const char *key; // of JSON; NULL ends the rows
    pack_form_t form;
    uint8_t path[PATH_MAX_LEN + 1];  // field numbers from outside in; ends with 0
    const pack_message_t *of;        // the message of a value
    uint8_t inner[PATH_MAX_LEN + 1]; // of each entry of a list or map: wrappers around its value
} pack_row_t;
struct pack_message {
    uint8_t extensions; // field number of what begins with "x-"
    const pack_row_t *rows;
};

// ---- the messages that our documents use --------------------------------------------------------
static const pack_message_t schema_message;
static const pack_row_t schema_rows[] = {
    {"$ref", PACK_TEXT, {1}},
    {"format", PACK_TEXT, {2}},
    {"description", PACK_TEXT, {4}},
    {"required", PACK_TEXTS, {19}},
    {"additionalProperties", PACK_MESSAGE, {21, 1}, &schema_message},
    {"type", PACK_TEXT, {22, 1}},
    {"items", PACK_MESSAGE, {23, 1}, &schema_message},
    {"properties", PACK_MAP, {25, 1}, &schema_message},
    {0},
};
static const pack_message_t schema_message = {31, schema_rows};

static const pack_row_t response_rows[] = {
    {"description", PACK_TEXT, {1}},
    {"schema", PACK_MESSAGE, {2, 1}, &schema_message},
    {0},
};
static const pack_message_t response_message = {5, response_rows};

static const pack_row_t body_rows[] = {
    {"description", PACK_TEXT, {1}},
    {"name", PACK_TEXT, {2}},
    {"in", PACK_TEXT, {3}},
    {"required", PACK_TRUE, {4}},
    {"schema", PACK_MESSAGE, {5}, &schema_message},
    {0},
};
static const pack_row_t query_rows[] = {
    {"required", PACK_TRUE, {1}}, {"in", PACK_TEXT, {2}},   {"description", PACK_TEXT, {3}},
    {"name", PACK_TEXT, {4}},     {"type", PACK_TEXT, {6}}, {0},
};
static const pack_row_t reference_rows[] = {{"$ref", PACK_TEXT, {1}}, {0}};
static const pack_row_t path_rows[] = {
    {"required", PACK_TRUE, {1}}, {"in", PACK_TEXT, {2}},   {"description", PACK_TEXT, {3}},
    {"name", PACK_TEXT, {4}},     {"type", PACK_TEXT, {5}}, {0},
};
// A parameter's message depends on where it stands. Those that operations refer to have one wrapper
// less.
static const pack_message_t parameter_message = {0}, shared_parameter_message = {0};
static const struct {
    const char *in; // "": it is a reference
    uint8_t path[PATH_MAX_LEN + 1];
    pack_message_t message;
} parameters[] = {
    {"body", {1, 1}, {6, body_rows}},
    {"query", {1, 2, 3}, {23, query_rows}},
    {"path", {1, 2, 4}, {22, path_rows}},
    {"", {2}, {0, reference_rows}},
};

static const pack_row_t operation_rows[] = {
    {"tags", PACK_TEXTS, {1}},
    {"operationId", PACK_TEXT, {5}},
    {"consumes", PACK_TEXTS, {7}},
    {"parameters", PACK_MESSAGES, {8}, &parameter_message},
    {"responses", PACK_MAP, {9, 1}, &response_message, {1}},
    {0},
};
static const pack_message_t operation_message = {13, operation_rows};

static const pack_row_t item_rows[] = {
    {"get", PACK_MESSAGE, {2}, &operation_message},
    {"put", PACK_MESSAGE, {3}, &operation_message},
    {"post", PACK_MESSAGE, {4}, &operation_message},
    {"delete", PACK_MESSAGE, {5}, &operation_message},
    {"patch", PACK_MESSAGE, {8}, &operation_message},
    {"parameters", PACK_MESSAGES, {9}, &parameter_message},
    {0},
};
static const pack_message_t item_message = {10, item_rows};

static const pack_row_t info_rows[] = {{"title", PACK_TEXT, {1}}, {"version", PACK_TEXT, {2}}, {0}};
static const pack_message_t info_message = {7, info_rows};

static const pack_row_t document_rows[] = {
    {"swagger", PACK_TEXT, {1}},
    {"info", PACK_MESSAGE, {2}, &info_message},
    {"paths", PACK_MAP, {8, 2}, &item_message},
    {"definitions", PACK_MAP, {9, 1}, &schema_message},
    {"parameters", PACK_MAP, {10, 1}, &shared_parameter_message},
    {0},
};
static const pack_message_t document_message = {16, document_rows};

// ---- the wire -----------------------------------------------------------------------------------
static void add_bytes(text_t *out, unsigned number, const char *at, size_t len) {
    packed_add_field(out, number, (bytes_t){(const uint8_t *)at, len});
}

// The value inside all messages of the path.
static void add_at(arena_t *arena, text_t *out, const uint8_t *path, const char *at, size_t len) {
    if (!path[0]) {
        text_addn(out, at, len);
    } else if (!path[1]) {
        add_bytes(out, path[0], at, len);
    } else {
        text_t inner = {.arena = arena};
        add_at(arena, &inner, path + 1, at, len);
        add_bytes(out, path[0], text_str(&inner), inner.len);
    }
}

// NamedX {name = 1, value = 2}
static void add_named(arena_t *arena, text_t *out, const node_t *entry, const text_t *value) {
    add_bytes(out, 1, entry->key, entry->key_len);
    add_bytes(out, 2, text_str(value), value->len);
}

static void pack(arena_t *arena, const pack_message_t *message, const node_t *map, text_t *out);

static void pack_value(arena_t *arena, const pack_message_t *of, const node_t *value, text_t *out) {
    bool is_shared = of == &shared_parameter_message;
    if (of != &parameter_message && !is_shared) {
        pack(arena, of, value, out);
        return;
    }
    for (size_t i = 0; i < LENGTH_OF(parameters); i++) {
        if (!streq(or_empty(node_get_str(value, "in")), parameters[i].in)) continue;
        text_t inner = {.arena = arena};
        pack(arena, &parameters[i].message, value, &inner);
        add_at(arena, out, parameters[i].path + is_shared, text_str(&inner), inner.len);
    }
}

static void pack_entries(arena_t *arena, const pack_row_t *row, const node_t *holder, text_t *out) {
    text_t all = {.arena = arena}; // what the outermost field holds, where the path has two numbers
    for (const node_t *one = holder->first; one; one = one->next) {
        text_t value = {.arena = arena}, wrapped = {.arena = arena}, named = {.arena = arena};
        pack_value(arena, row->of, one, &value);
        add_at(arena, &wrapped, row->inner, text_str(&value), value.len);
        if (row->form == PACK_MAP) add_named(arena, &named, one, &wrapped);
        const text_t *entry = row->form == PACK_MAP ? &named : &wrapped;
        add_bytes(row->path[1] ? &all : out, row->path[1] ? row->path[1] : row->path[0],
                  text_str(entry), entry->len);
    }
    if (row->path[1]) add_bytes(out, row->path[0], text_str(&all), all.len);
}

static void pack_field(arena_t *arena, const pack_row_t *row, const node_t *value, text_t *out) {
    text_t inner = {.arena = arena};
    switch (row->form) {
    case PACK_TEXT: add_at(arena, out, row->path, value->text, value->text_len); break;
    case PACK_TRUE:
        packed_add_varint(out, (size_t)row->path[0] << 3);
        packed_add_varint(out, value->is_true);
        break;
    case PACK_TEXTS:
        for (const node_t *one = value->first; one; one = one->next)
            add_bytes(out, row->path[0], one->text, one->text_len);
        break;
    case PACK_MESSAGE:
        pack_value(arena, row->of, value, &inner);
        add_at(arena, out, row->path, text_str(&inner), inner.len);
        break;
    case PACK_MESSAGES:
    case PACK_MAP: pack_entries(arena, row, value, out); break;
    }
}

// NamedAny {name, value {yaml = 2}}; JSON is YAML.
static void pack_extension(arena_t *arena, unsigned number, const node_t *value, text_t *out) {
    text_t json = {.arena = arena}, any = {.arena = arena}, named = {.arena = arena};
    node_write_json(value, &json);
    add_bytes(&any, 2, text_str(&json), json.len);
    add_named(arena, &named, value, &any);
    add_bytes(out, number, text_str(&named), named.len);
}

static void pack(arena_t *arena, const pack_message_t *message, const node_t *map, text_t *out) {
    for (const node_t *field = map->first; field; field = field->next) {
        const pack_row_t *row = message->rows;
        while (row->key && !streq(row->key, field->key)) row++;
        if (row->key)
            pack_field(arena, row, field, out);
        else if (has_prefix(field->key, "x-"))
            pack_extension(arena, message->extensions, field, out);
    }
}

// Packing copies a value once for each level. So each path and schema is packed by itself, as a
// document of its own: protobuf merges them.
static void pack_top_field(const node_t *field, text_t *out) {
    arena_t scratch CLEANUP(arena_done) = {0};
    node_t part = *field;
    const node_t document = {.type = NODE_MAP, .first = &part};
    part.next = NULL;
    if (!streq(field->key, "paths") && !streq(field->key, "definitions")) {
        pack(&scratch, &document_message, &document, out);
        return;
    }
    for (const node_t *entry = field->first; entry; entry = entry->next) {
        part.first = part.last = arena_dup(&scratch, entry, sizeof *entry);
        part.first->next = NULL;
        pack(&scratch, &document_message, &document, out);
        arena_clear(&scratch);
    }
}

err_t openapi_2_pack(arena_t *arena, bytes_t json, text_t *out) {
    node_t *tree;
    err_t err = node_parse_json(arena, (const char *)json.at, json.len, SIZE_MAX, &tree, NULL);
    if (err || tree->type != NODE_MAP) return err ? err : ERR_MALFORMED;
    for (node_t *field = tree->first; field; field = field->next) pack_top_field(field, out);
    return ERR_OK;
}
