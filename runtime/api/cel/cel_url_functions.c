// cel_url_functions - reads URLs by the rules of Go's net/url, as Kubernetes' library does.
#include "runtime/api/cel/cel_net.h"
#include "runtime/api/cel/cel_parts.h"
#include "runtime/format/percent.h"
#include <ctype.h>

// The signs that each part may have beside letters and digits.
#define USER_SIGNS         "-._~!$&'()*+,;=:%@"
#define HOST_SIGNS         "-._~!$&'()*+,;=:%[]<>\""
#define PATH_SIGNS         "-._~!$&'()*+,;=:%@/[]"
#define ESCAPED_PATH_SIGNS "-._~$&+,;=:@/" // if the path has any other

typedef struct {
    const char *text, *scheme, *host, *hostname, *port, *path, *query; // "" where it has none
} cel_url_t;

const char *cel_url_text(const cel_value_t *v) { return ((const cel_url_t *)v->parts)->text; }

static bool has_only(const char *text, const char *signs, bool or_unicode) {
    for (const uint8_t *c = (const uint8_t *)text; *c; c++)
        if (*c >= 0x80 ? !or_unicode : !isalnum(*c) && !strchr(signs, *c)) return false;
    return true;
}

static bool has_whole_escapes(const char *text) {
    for (const char *c = text; (c = strchr(c, '%')); c++)
        if (!isxdigit((uint8_t)c[1]) || !isxdigit((uint8_t)c[2])) return false;
    return true;
}

static bool read_authority(arena_t *arena, char *authority, cel_url_t *ret) {
    char *at = strrchr(authority, '@'), *host = at ? at + 1 : authority;
    if (!has_whole_escapes(authority) || !has_only(host, HOST_SIGNS, true)) return false;
    if (at) *at = 0;
    bool is_v6 = *host == '[';
    const char *end = is_v6 ? strrchr(host, ']') : strchrnul(host, ':');
    if (!end || (at && !has_only(authority, USER_SIGNS, false))) return false;
    ret->host = host;
    ret->hostname = arena_strndup(arena, host + is_v6, (size_t)(end - host) - is_v6);
    end += is_v6;
    ret->port = end + (*end == ':');
    return !*end || (*end == ':' && !ret->port[strspn(ret->port, "0123456789")]);
}

// Returns what follows the scheme.
static char *read_scheme(char *text, cel_url_t *ret) {
    size_t len = 0;
    while (isalpha((uint8_t)text[len]) || (len && text[len] && strchr("0123456789+-.", text[len])))
        len++;
    if (!len || text[len] != ':') return text;
    text[len] = 0;
    for (char *c = text; *c; c++) *c = (char)tolower((uint8_t)*c);
    ret->scheme = text;
    return text + len + 1;
}

// Reads an absolute URL or path. The target of a request has no fragment, and no host without a
// scheme.
static bool read_url(arena_t *arena, const char *text, bool is_request, cel_url_t *ret) {
    *ret = (cel_url_t){text, "", "", "", "", "", ""};
    for (const char *c = text; *c; c++)
        if ((uint8_t)*c < ' ' || *c == 0x7f) return false;
    char *query =
        read_scheme(arena_strndup(arena, text, strcspn(text, is_request ? "" : "#")), ret);
    const char *path = strsep(&query, "?");
    ret->query = or_empty(query);
    if (*path != '/' && !streq(text, "*")) return *ret->scheme;
    if (has_prefix(path, "//") && (*ret->scheme || (!is_request && path[2] != '/'))) {
        size_t len = strcspn(path + 2, "/");
        if (!read_authority(arena, arena_strndup(arena, path + 2, len), ret)) return false;
        path += 2 + len;
    }
    ret->path = path;
    return has_whole_escapes(path);
}

bool cel_net_is_url(const char *text) {
    CLEANUP(arena_done) arena_t arena = {0};
    cel_url_t found;
    return read_url(&arena, text, true, &found);
}

static cel_value_t url(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_url_t found;
    if (a->type != CEL_STRING) return cel_no_overload(run);
    if (!read_url(run->arena, a->text, true, &found) ||
        !read_url(run->arena, a->text, false, &found))
        return cel_error(run,
                         "URL parse error during conversion from string: parse \"%s\": invalid "
                         "URI for request",
                         a->text);
    if (!has_only(found.path, PATH_SIGNS, false)) {
        const char *plain = percent_decode(arena_strdup(run->arena, found.path), PERCENT_PATH);
        text_t path = {.arena = run->arena};
        percent_encode(&path, plain, strlen(plain), ESCAPED_PATH_SIGNS);
        found.path = text_str(&path);
    }
    return (cel_value_t){.type = CEL_URL, .parts = arena_dup(run->arena, &found, sizeof found)};
}

static cel_value_t is_url(cel_run_t *run, const cel_value_t *a, size_t len) {
    cel_url_t found;
    return a->type == CEL_STRING ? cel_of_bool(read_url(run->arena, a->text, true, &found))
                                 : cel_no_overload(run);
}

#define URL_PART(name, field)                                                         \
    static cel_value_t name(cel_run_t *run, const cel_value_t *a, size_t len) {       \
        return a->type == CEL_URL ? cel_of_text(((const cel_url_t *)a->parts)->field) \
                                  : cel_no_overload(run);                             \
    }
URL_PART(get_scheme, scheme)
URL_PART(get_host, host)
URL_PART(get_hostname, hostname)
URL_PART(get_port, port)
URL_PART(get_path, path)

// Returns a map from each name to the list of its values. Invalid pairs are left out.
static cel_value_t get_query(cel_run_t *run, const cel_value_t *a, size_t len) {
    if (a->type != CEL_URL) return cel_no_overload(run);
    char *rest = arena_strdup(run->arena, ((const cel_url_t *)a->parts)->query);
    node_t *map = node_new(run->arena, NODE_MAP);
    for (char *value; cel_pay(run, 1) && (value = strsep(&rest, "&"));) {
        if (!*value || strchr(value, ';') || !has_whole_escapes(value)) continue;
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
