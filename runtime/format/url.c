#include "runtime/format/url.h"
#include "runtime/format/ip.h"
#include "runtime/format/percent.h"
#include <ctype.h>

// The signs that each part may have beside letters and digits.
#define USER_SIGNS         "-._~!$&'()*+,;=:%@"
#define HOST_SIGNS         "-._~!$&'()*+,;=:%[]<>\""
#define PATH_SIGNS         "-._~!$&'()*+,;=:%@/[]"
#define ESCAPED_PATH_SIGNS "-._~$&+,;=:@/" // if the path has any other

static const url_t NO_URL = {.scheme = "",
                             .authority = "",
                             .host = "",
                             .port = "",
                             .path = "",
                             .query = "",
                             .fragment = "",
                             .target = ""};

static bool has_only(const char *text, const char *signs, bool or_unicode) {
    for (const uint8_t *c = (const uint8_t *)text; *c; c++)
        if (isascii(*c) ? !isalnum(*c) && !strchr(signs, *c) : !or_unicode) return false;
    return true;
}

static bool has_control(const char *text) {
    for (const uint8_t *c = (const uint8_t *)text; *c; c++)
        if (isascii(*c) && iscntrl(*c)) return true;
    return false;
}

bool url_has_whole_escapes(const char *text) {
    for (const char *c = strchr(text, '%'); c; c = strchr(c + 1, '%'))
        if (!isxdigit((uint8_t)c[1]) || !isxdigit((uint8_t)c[2])) return false;
    return true;
}

static bool read_authority(arena_t *arena, char *text, url_t *url) {
    char *at = strrchr(text, '@');
    const char *host = at ? at + 1 : text;
    if (!url_has_whole_escapes(text) || !has_only(host, HOST_SIGNS, true)) return false;
    if (at) {
        *at = 0;
        url->user = text;
        if (!has_only(text, USER_SIGNS, false)) return false;
    }
    const bool is_v6 = *host == '[';
    const char *end = is_v6 ? strrchr(host, ']') : strchrnul(host, ':');
    if (!end) return false;
    url->authority = host;
    url->host = arena_strndup(arena, host + is_v6, (size_t)(end - host) - is_v6);
    end += is_v6;
    url->port = end + (*end == ':');
    return !*end || (*end == ':' && !url->port[strspn(url->port, "0123456789")]);
}

// Returns what follows the scheme.
static char *read_scheme(char *text, url_t *url) {
    size_t len = 0;
    while (isalpha((uint8_t)text[len]) || (len && text[len] && strchr("0123456789+-.", text[len])))
        len++;
    if (!len || text[len] != ':') return text;
    text[len] = 0;
    for (char *c = text; *c; c++) *c = (char)tolower((uint8_t)*c);
    url->scheme = text;
    return text + len + 1;
}

// The target of a request has no fragment, no relative path, and no host without a scheme.
static bool read_url(arena_t *arena, const char *text, bool is_request, url_t *url) {
    char *rest = arena_strdup(arena, text), *fragment = rest;
    if (!is_request) {
        (void)strsep(&fragment, "#");
        url->fragment = or_empty(fragment);
    }
    if (has_control(rest) || !url_has_whole_escapes(url->fragment)) return false;
    char *query = read_scheme(rest, url);
    const char *path = strsep(&query, "?");
    url->query = or_empty(query);
    if (*path != '/' && !streq(text, "*")) {
        if (*url->scheme) return true; // "mailto:anna" has no further parts
        if (is_request || path[strcspn(path, ":/")] == ':') return false;
    }
    if (has_prefix(path, "//") && (*url->scheme || (!is_request && path[2] != '/'))) {
        const size_t len = strcspn(path + 2, "/");
        if (!read_authority(arena, arena_strndup(arena, path + 2, len), url)) return false;
        path += 2 + len;
    }
    url->path = path;
    url->target = arena_printf(arena, "%s%s%s", *path ? path : "/", query ? "?" : "", url->query);
    return url_has_whole_escapes(path);
}

static bool parse(arena_t *arena, const char *text, bool is_request, url_t *ret) {
    url_t url = NO_URL;
    const bool is_valid = read_url(arena, text, is_request, &url);
    *ret = is_valid ? url : NO_URL;
    return is_valid;
}

bool url_parse(arena_t *arena, const char *text, url_t *ret) {
    return parse(arena, text, false, ret);
}

bool url_parse_request(arena_t *arena, const char *text, url_t *ret) {
    return parse(arena, text, true, ret);
}

bool url_parse_assuming(arena_t *arena, const char *scheme, const char *text, url_t *ret) {
    if (!strstr(text, "://")) text = arena_printf(arena, "%s://%s", scheme, text);
    return url_parse(arena, text, ret);
}

err_t url_parse_https(arena_t *arena, const char *text, url_t *ret, why_t *why) {
    url_t url;
    *ret = NO_URL;
    if (!url_parse(arena, text, &url))
        return why_set(why, ERR_MALFORMED, "\"%s\" is not a valid URL", text);
    if (!streq(url.scheme, "https"))
        return why_set(why, ERR_MALFORMED, "\"%s\" does not begin with https://", text);
    if (url.user) return why_set(why, ERR_MALFORMED, "the URL of %s has a user", url.authority);
    if (!*url.host) return why_set(why, ERR_MALFORMED, "\"%s\" has no host", text);
    *ret = url;
    ret->port = url_port_or_default(&url);
    return ERR_OK;
}

const char *url_port_or_default(const url_t *url) {
    if (*url->port) return url->port;
    return streq(url->scheme, "https") ? "443" : "80";
}

bool url_is_loopback(const url_t *url) {
    const ip_t ip = ip_parse(url->host);
    if (ip.family == IP_V4) return has_prefix(url->host, "127.");
    if (ip.family == IP_V6) return !ip_compare(ip, ip_parse("::1"));
    return !strcasecmp(url->host, "localhost");
}

const char *url_escaped_path(arena_t *arena, const url_t *url) {
    if (has_only(url->path, PATH_SIGNS, false)) return url->path;
    const char *plain = percent_decode(arena_strdup(arena, url->path), PERCENT_PATH);
    text_t path = {.arena = arena};
    percent_encode(&path, plain, strlen(plain), ESCAPED_PATH_SIGNS);
    return text_str(&path);
}
