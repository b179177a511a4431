// url - splits URLs by the rules of Go's net/url, as Kubernetes does. Pure.
//
//     https://anna:secret@[::1]:8443/a/b?c=d#e
//     scheme  user        host  port path query fragment
//                         └authority┘└target┘
//
// No part is decoded. The parts live in the arena. After a failure, all of them are empty.
#pragma once
#include "runtime/base/arena.h"
#include "runtime/base/why.h"

// A part that the URL lacks is "", unless its comment says otherwise.
typedef struct {
    const char *scheme;    // in lower case
    const char *user;      // with the password; nullptr without an "@"
    const char *authority; // host and port, as they are written
    const char *host;      // without the brackets of an IPv6 address
    const char *port;      // digits
    const char *path;
    const char *query;
    const char *fragment;
    const char *target; // of an HTTP request: the path, at least "/", and the query
} url_t;

// Reads a URL or a relative reference, as url.Parse does.
[[nodiscard]] bool url_parse(arena_t *arena, const char *text, url_t *ret);
// Reads an absolute URL or path, in which "#" has no meaning, as url.ParseRequestURI does.
[[nodiscard]] bool url_parse_request(arena_t *arena, const char *text, url_t *ret);
// Reads a URL whose "SCHEME://" may be left out, such as "proxy:3128".
[[nodiscard]] bool url_parse_assuming(arena_t *arena, const char *scheme, const char *text,
                                      url_t *ret);
// Reads the URL of an HTTPS server: it has a host and no user. The port defaults to 443.
[[nodiscard]] err_t url_parse_https(arena_t *arena, const char *text, url_t *ret, why_t *why);

// Returns the port as written, else 443 for https and 80 for other schemes.
const char *url_port_or_default(const url_t *url);
// Returns whether the host is "localhost" or a loopback address.
bool url_is_loopback(const url_t *url);

// Returns whether two hex digits follow each "%".
bool url_has_whole_escapes(const char *text);
// Returns the path as Go's EscapedPath does.
const char *url_escaped_path(arena_t *arena, const url_t *url);
