// documents - answers that are about no object: health, version, the list of paths, discovery and
// the small documents of OpenAPI. Pure.
#pragma once
#include "actors/apiserver/http/discovery/group_versions.h"
#include "actors/apiserver/http/rest/media.h"
#include "actors/apiserver/http/rest/route.h"
#include "runtime/api/scheme.h"
#include "runtime/base/text.h"
#include "runtime/net/http.h"

typedef struct {
    const scheme_t *scheme; // NULL: the compiled kinds
    const char *method, *path;
    const char *accept, *if_none_match;                      // headers; NULL: not given
    const char *(*query)(const void *arg, const char *name); // NULL: not given
    const void *arg;
    media_shape_t shape;
    bool wants_yaml;
    const char *server_address;             // "10.0.0.1:6443"
    const registered_version_t *registered; // the APIServices
    size_t registered_len;
    bool is_ready;    // an API server can be reached
    bool is_starting; // none has answered this gateway yet
} document_ask_t;

typedef enum {
    DOCUMENT_FOUND,
    DOCUMENT_NO_PATH,     // a page that does not exist
    DOCUMENT_NO_RESOURCE, // an unknown version of a known group
    DOCUMENT_NO_METHOD,   // it can only be read
} document_result_t;

typedef struct {
    int code;
    const char *content_type;
    http_header_t headers[8]; // end with a row whose name is NULL
    text_t body;              // *owned* by the caller, where the document is found
} http_document_t;

document_result_t document_make(arena_t *arena, const rest_route_t *route,
                                const document_ask_t *ask, http_document_t *ret);
