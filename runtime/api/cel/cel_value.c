// Values: how they are made, read from trees, compared.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/api/values/quantity.h"
#include "runtime/api/values/semver.h"
#include "runtime/format/duration.h"
#include "runtime/format/rfc3339.h"
#include <math.h>

// ---- making -------------------------------------------------------------------------------------
cel_value_t cel_error(cel_run_t *run, const char *fmt, ...) {
    enum { ERROR_STEPS = 8 };
    if (!cel_pay(run, ERROR_STEPS))
        return (cel_value_t){.type = CEL_ERROR, .text = CEL_COSTLY, .len = strlen(CEL_COSTLY)};
    text_t text = {.arena = run->arena};
    va_list args;
    va_start(args, fmt);
    text_addv(&text, fmt, args);
    va_end(args);
    return (cel_value_t){.type = CEL_ERROR, .text = text_str(&text), .len = text.len};
}

cel_value_t cel_no_overload(cel_run_t *run) { return cel_error(run, "no such overload"); }
cel_value_t cel_int(int64_t v) { return (cel_value_t){.type = CEL_INT, .integer = v}; }
cel_value_t cel_of_text(const char *text) { return cel_string(text, strlen(text)); }
cel_value_t cel_string(const char *text, size_t len) {
    return (cel_value_t){.type = CEL_STRING, .text = text, .len = len};
}

cel_value_t cel_map_or(arena_t *arena, const char *const *names, const cel_value_t *values,
                       size_t len, cel_value_t missing) {
    cel_value_t map = cel_map(arena, names, values, len);
    map.items->missing = arena_dup(arena, &missing, sizeof missing);
    return map;
}

cel_value_t cel_list(arena_t *arena, const cel_value_t *at, size_t len) {
    cel_items_t *items = ARENA_NEW(arena, cel_items_t);
    *items = (cel_items_t){.at = at, .len = len};
    return (cel_value_t){.type = CEL_LIST, .items = items};
}

cel_value_t cel_set(arena_t *arena, const cel_value_t *at, size_t len, const char *const *keys) {
    cel_value_t list = cel_list(arena, at, len);
    list.items->is_unordered = true;
    list.items->identity = keys;
    return list;
}

cel_value_t cel_map(arena_t *arena, const char *const *names, const cel_value_t *values,
                    size_t len) {
    cel_items_t *items = ARENA_NEW(arena, cel_items_t);
    cel_value_t *keys = ARENA_ARRAY(arena, cel_value_t, len + 1);
    for (size_t i = 0; i < len; i++) keys[i] = cel_of_text(names[i]);
    *items = (cel_items_t){.keys = keys, .at = values, .len = len};
    return (cel_value_t){.type = CEL_MAP, .items = items};
}

cel_value_t cel_optional(arena_t *arena, const cel_value_t *of) {
    return (cel_value_t){.type = CEL_OPTIONAL, .of = of ? arena_dup(arena, of, sizeof *of) : NULL};
}

// ---- trees --------------------------------------------------------------------------------------
static cel_value_t of_number(arena_t *arena, const node_t *node) {
    int64_t number;
    if (node_is_int(node, &number)) return cel_int(number);
    const char *text = arena_strndup(arena, node->text, node->text_len);
    return (cel_value_t){.type = CEL_DOUBLE, .real = strtod(text, NULL)};
}

cel_value_t cel_of_node(arena_t *arena, const node_t *node) {
    if (!node) return (cel_value_t){.type = CEL_NULL};
    switch ((node_type_t)node->type) {
    case NODE_NULL: return (cel_value_t){.type = CEL_NULL};
    case NODE_BOOL: return cel_of_bool(node->is_true);
    case NODE_NUMBER: return of_number(arena, node);
    case NODE_STRING: return cel_string(node->text, node->text_len);
    case NODE_LIST:
    case NODE_MAP: break;
    }
    cel_items_t *items = ARENA_NEW(arena, cel_items_t);
    items->node = node;
    return (cel_value_t){.type = node->type == NODE_MAP ? CEL_MAP : CEL_LIST, .items = items};
}

const cel_items_t *cel_items(cel_run_t *run, const cel_value_t *v) {
    cel_items_t *items = v->items;
    if (!items->node) return items;
    size_t len = node_len(items->node);
    if (!cel_pay(run, len)) len = 0; // the evaluation ends with that
    cel_value_t *at = ARENA_ARRAY(run->arena, cel_value_t, len + 1);
    cel_value_t *keys = ARENA_ARRAY(run->arena, cel_value_t, v->type == CEL_MAP ? len + 1 : 1);
    const node_t *node = items->node->first;
    for (size_t i = 0; i < len; i++, node = node->next) {
        at[i] = cel_of_node(run->arena, node);
        if (v->type == CEL_MAP) keys[i] = cel_string(node->key, node->key_len);
    }
    *items = (cel_items_t){.keys = keys, .at = at, .len = len};
    return items;
}

bool cel_map_get(cel_run_t *run, const cel_value_t *map, const cel_value_t *key, cel_value_t *ret) {
    cel_items_t *items = map->items;
    if (items->node) {
        if (key->type != CEL_STRING || !cel_pay(run, 2 + key->len / 16)) return false;
        if (!items->by_name.map)
            items->by_name = node_index(run->arena, (node_t *)items->node); // it is only read
        node_t wanted = {.key = key->text, .key_len = (uint32_t)key->len};
        const node_t *found = node_index_get(&items->by_name, &wanted);
        if (found) *ret = cel_of_node(run->arena, found);
        return found != NULL;
    }
    for (size_t i = 0; i < items->len && cel_pay(run, 1); i++) {
        if (!cel_is_equal(run, &items->keys[i], key)) continue;
        *ret = items->at[i];
        return true;
    }
    return false;
}

// ---- comparing ----------------------------------------------------------------------------------
static bool is_number(const cel_value_t *v) {
    return v->type == CEL_INT || v->type == CEL_UINT || v->type == CEL_DOUBLE;
}

static int sign(bool is_less, bool is_more) { return is_more - is_less; }

// Numbers compare by value, whatever their types.
static bool compare_numbers(const cel_value_t *a, const cel_value_t *b, int *ret) {
    if (a->type == CEL_DOUBLE || b->type == CEL_DOUBLE) {
        long double x = a->type == CEL_DOUBLE ? a->real
                        : a->type == CEL_INT  ? (long double)a->integer
                                              : (long double)a->natural;
        long double y = b->type == CEL_DOUBLE ? b->real
                        : b->type == CEL_INT  ? (long double)b->integer
                                              : (long double)b->natural;
        *ret = sign(x<y, x> y);
        return !isnan(x) && !isnan(y);
    }
    __int128 x = a->type == CEL_INT ? a->integer : (__int128)a->natural;
    __int128 y = b->type == CEL_INT ? b->integer : (__int128)b->natural;
    *ret = sign(x<y, x> y);
    return true;
}

static int compare_bytes(const cel_value_t *a, const cel_value_t *b) {
    size_t len = a->len < b->len ? a->len : b->len;
    int order = len ? memcmp(a->text, b->text, len) : 0;
    return order ? sign(order < 0, order > 0) : sign(a->len<b->len, a->len> b->len);
}

size_t cel_compare_steps(const cel_value_t *values, size_t len) {
    size_t steps = len;
    for (size_t i = 0; i < len; i++)
        if (values[i].type == CEL_STRING || values[i].type == CEL_BYTES)
            steps += values[i].len / 64;
    return steps;
}

// JSON has times and durations as strings: beside one, a string is one.
static cel_value_t as_time(const cel_value_t *text, cel_type_t type) {
    cel_value_t v = {.type = type};
    err_t err = type == CEL_DURATION ? duration_parse(text->text, text->len, &v.integer)
                                     : rfc3339_parse(text->text, text->len, &v.seconds, &v.nanos);
    return err ? *text : v;
}

bool cel_compare(const cel_value_t *a, const cel_value_t *b, int *ret_order) {
    if (is_number(a) && is_number(b)) return compare_numbers(a, b, ret_order);
    cel_value_t read;
    if (a->type == CEL_STRING && (b->type == CEL_TIMESTAMP || b->type == CEL_DURATION)) {
        read = as_time(a, b->type);
        a = &read;
    } else if (b->type == CEL_STRING && (a->type == CEL_TIMESTAMP || a->type == CEL_DURATION)) {
        read = as_time(b, a->type);
        b = &read;
    }
    if (a->type != b->type) return false;
    switch (a->type) {
    case CEL_BOOL: *ret_order = a->is_true - b->is_true; return true;
    case CEL_STRING:
    case CEL_BYTES: *ret_order = compare_bytes(a, b); return true;
    case CEL_DURATION:
        *ret_order = sign(a->integer<b->integer, a->integer> b->integer);
        return true;
    case CEL_TIMESTAMP:
        *ret_order = a->seconds != b->seconds ? sign(a->seconds<b->seconds, a->seconds> b->seconds)
                                              : sign(a->nanos<b->nanos, a->nanos> b->nanos);
        return true;
    default: return false;
    }
}

static bool are_equal_lists(cel_run_t *run, const cel_value_t *a, const cel_value_t *b) {
    const cel_items_t *x = cel_items(run, a), *y = cel_items(run, b);
    if (x->len != y->len) return false;
    // The items of a set differ from each other, so each is found at another place.
    size_t places = x->is_unordered ? y->len : 1;
    for (size_t i = 0; i < x->len; i++) {
        size_t k = 0;
        while (k < places && run->cost > 0 &&
               !cel_is_equal(run, &x->at[i], &y->at[(i + k) % y->len]))
            k++;
        if (k == places || run->cost <= 0) return false;
    }
    return true;
}

static bool are_equal_maps(cel_run_t *run, const cel_value_t *a, const cel_value_t *b) {
    const cel_items_t *x = cel_items(run, a);
    size_t len = b->items->node ? node_len(b->items->node) : b->items->len;
    if (b->items->node) cel_pay(run, len);
    if (x->len != len) return false;
    for (size_t i = 0; i < x->len; i++) {
        cel_value_t other;
        if (!cel_map_get(run, b, &x->keys[i], &other) || !cel_is_equal(run, &x->at[i], &other))
            return false;
    }
    return true;
}

bool cel_is_equal(cel_run_t *run, const cel_value_t *a, const cel_value_t *b) {
    int order;
    bool are_texts = a->type == b->type && (a->type == CEL_STRING || a->type == CEL_BYTES);
    if (!cel_pay(run, 1 + (are_texts && a->len == b->len ? a->len / 64 : 0))) return false;
    if (are_texts && a->len != b->len) return false;
    if (cel_compare(a, b, &order)) return order == 0;
    if (a->type != b->type) return false;
    switch (a->type) {
    case CEL_NULL: return true;
    case CEL_LIST: return are_equal_lists(run, a, b);
    case CEL_MAP: return are_equal_maps(run, a, b);
    case CEL_TYPE: return streq(a->text, b->text);
    case CEL_OPTIONAL: return a->of && b->of ? cel_is_equal(run, a->of, b->of) : a->of == b->of;
    case CEL_QUANTITY:
        return quantity_cmp(*(const quantity_t *)a->parts, *(const quantity_t *)b->parts) == 0;
    case CEL_SEMVER: return semver_cmp(a->parts, b->parts) == 0;
    case CEL_FORMAT: return a->parts == b->parts;
    case CEL_IP:
    case CEL_CIDR:
    case CEL_URL: return streq(cel_net_text(run->arena, a), cel_net_text(run->arena, b));
    default: return false;
    }
}

const char *cel_type_name(const cel_value_t *v) {
    static const char *const names[] = {
        [CEL_ERROR] = "error",
        [CEL_NULL] = "null_type",
        [CEL_BOOL] = "bool",
        [CEL_INT] = "int",
        [CEL_UINT] = "uint",
        [CEL_DOUBLE] = "double",
        [CEL_STRING] = "string",
        [CEL_BYTES] = "bytes",
        [CEL_LIST] = "list",
        [CEL_MAP] = "map",
        [CEL_TIMESTAMP] = "google.protobuf.Timestamp",
        [CEL_DURATION] = "google.protobuf.Duration",
        [CEL_TYPE] = "type",
        [CEL_OPTIONAL] = "optional_type",
        [CEL_QUANTITY] = "kubernetes.Quantity",
        [CEL_IP] = "net.IP",
        [CEL_CIDR] = "net.CIDR",
        [CEL_URL] = "kubernetes.URL",
        [CEL_SEMVER] = "kubernetes.Semver",
        [CEL_FORMAT] = "kubernetes.NamedFormat",
        [CEL_AUTHORIZER] = "kubernetes.authorization.Authorizer",
    };
    return names[v->type];
}
