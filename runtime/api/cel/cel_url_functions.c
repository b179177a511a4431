// cel_url_functions - reads URLs by the rules of Go's net/url, as Kubernetes' library does.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/format/percent.h"
#include "runtime/format/url.h"

typedef struct {
    const char *text;
    url_t parts; // its path is escaped
} cel_url_t;

const char *cel_url_text(const cel_value_t *v) { return ((const cel_url_t *)v->parts)->text; }

static const url_t *parts_of(const cel_value_t *v) { return &((const cel_url_t *)v->parts)->parts; }

bool cel_net_is_url(const char *text) {
    CLEANUP(arena_done) arena_t arena = {0};
    url_t found;
    return url_parse_request(&arena, text, &found);
}

static cel_value_t url(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_STRING) return cel_no_overload(run);
    cel_url_t found = {.text = a->text};
    if (!url_parse_request(run->arena, a->text, &found.parts) ||
        !url_parse(run->arena, a->text, &found.parts))
        return cel_error(run,
                         "URL parse error during conversion from string: parse \"%s\": invalid "
                         "URI for request",
                         a->text);
    found.parts.path = url_escaped_path(run->arena, &found.parts);
    return (cel_value_t){.type = CEL_URL, .parts = arena_dup(run->arena, &found, sizeof found)};
}

static cel_value_t is_url(cel_run_t *run, const cel_value_t *a, size_t len) {
    url_t found;
    return a->type == CEL_STRING ? cel_of_bool(url_parse_request(run->arena, a->text, &found))
                                 : cel_no_overload(run);
}

#define URL_PART(name, field)                                                               \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) {             \
        return a->type == CEL_URL ? cel_of_text(parts_of(a)->field) : cel_no_overload(run); \
    }
URL_PART(get_scheme, scheme)
URL_PART(get_host, authority)
URL_PART(get_hostname, host)
URL_PART(get_port, port)
URL_PART(get_path, path)

// Returns a map from each name to the list of its values. Invalid pairs are left out.
static cel_value_t get_query(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_URL) return cel_no_overload(run);
    char *rest = arena_strdup(run->arena, parts_of(a)->query);
    node_t *map = node_new(run->arena, NODE_MAP);
    for (char *value; cel_pay(run, 1) && (value = strsep(&rest, "&"));) {
        if (!*value || strchr(value, ';') || !url_has_whole_escapes(value)) continue;
        char *name = percent_decode(strsep(&value, "="), PERCENT_QUERY);
        node_t *values = node_get(map, name);
        if (!values) {
            values = node_new(run->arena, NODE_LIST);
            node_put(run->arena, map, name, values);
        }
        node_add(values, node_str(run->arena, value ? percent_decode(value, PERCENT_QUERY) : ""));
    }
    return cel_of_node(run->arena, map);
}

const cel_function_t cel_url_functions[] = {
    {"url", url, 1, 1, .is_global = true},
    {"isURL", is_url, 1, 1, .is_global = true},
    {"getScheme", get_scheme, 1, 1, .is_method = true},
    {"getHost", get_host, 1, 1, .is_method = true},
    {"getHostname", get_hostname, 1, 1, .is_method = true},
    {"getPort", get_port, 1, 1, .is_method = true},
    {"getEscapedPath", get_path, 1, 1, .is_method = true},
    {"getQuery", get_query, 1, 1, .is_method = true},
    {0},
};
