#include "runtime/format/url.h"
#include <string.h>

#define SCHEME "https://"

static const char *host_end(const char *host) {
    const char *bracket = *host == '[' ? strchr(host, ']') : NULL;
    return bracket ? bracket + 1 : host + strcspn(host, ":/?");
}

err_t url_parse(arena_t *arena, const char *text, url_t *ret, why_t *why) {
    if (strncmp(text, SCHEME, strlen(SCHEME)) != 0)
        return why_set(why, ERR_MALFORMED, "\"%s\" does not begin with " SCHEME, text);
    if (url_parse_rest(arena, text + strlen(SCHEME), "443", ret))
        return why_set(why, ERR_MALFORMED, "\"%s\" has no host and port", text);
    return ERR_OK;
}

err_t url_parse_rest(arena_t *arena, const char *host, const char *default_port, url_t *ret) {
    const char *end = host_end(host);
    const char *port = *end == ':' ? end + 1 : default_port;
    const char *rest = *end == ':' ? end + 1 + strspn(port, "0123456789") : end;
    bool has_brackets = *host == '[';
    if (end == host || (*end == ':' && rest == port) || (*rest && *rest != '/' && *rest != '?'))
        return ERR_MALFORMED;
    ret->host = has_brackets ? arena_strndup(arena, host + 1, (size_t)(end - host) - 2)
                             : arena_strndup(arena, host, (size_t)(end - host));
    ret->port = *end == ':' ? arena_strndup(arena, port, (size_t)(rest - port)) : port;
    ret->path = *rest == '/' ? rest : arena_printf(arena, "/%s", rest);
    return ERR_OK;
}
