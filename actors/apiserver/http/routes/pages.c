// pages - serves what needs no API server: health, version, discovery, the index of OpenAPI,
// and 404 for all other paths. discovery/documents.h writes them.
#include "actors/apiserver/http/discovery/documents.h"
#include "actors/apiserver/http/extensions.h"
#include "actors/apiserver/http/tables.h"

static void send_found(const gateway_request_t *r, http_document_t *document) {
    pieces_t body = {.own = document->body};
    size_t len = 0;
    while (document->headers[len].name) len++;
    assert(len + 2 < LENGTH_OF(document->headers));
    gateway_pack(r, &body, document->headers + len);
    http_answer_pieces(r->http, document->code, document->content_type, document->headers, &body);
}

static bool is_starting(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    for (size_t i = 0; i < g->informers.all.len; i++)
        if (informer_is_synced(g->informers.all.at[i])) return false;
    return true;
}

static void send_document(actor_t *me, gateway_request_t *r) {
    size_t registered_len;
    const registered_version_t *registered = extensions_registered(me, &r->arena, &registered_len);
    document_ask_t ask = {
        .scheme = r->form.scheme,
        .method = r->http->method,
        .path = r->http->path,
        .accept = http_request_header(r->http, "Accept"),
        .if_none_match = http_request_header(r->http, "If-None-Match"),
        .query = gateway_query,
        .arg = r->http,
        .shape = r->form.media.shape,
        .wants_yaml = r->form.media.type == MEDIA_YAML,
        .registered = registered,
        .registered_len = registered_len,
        .server_address = gateway_address(me, &r->arena),
        .is_ready = actor_is_known(me, API_SERVER),
        .is_starting = is_starting(me),
    };
    http_document_t document;
    switch (document_make(&r->arena, &r->route, &ask, &document)) {
    case DOCUMENT_FOUND: send_found(r, &document); break;
    case DOCUMENT_NO_PATH:
        gateway_send_text(r, 404, "text/plain; charset=utf-8", "404 page not found\n");
        break;
    case DOCUMENT_NO_RESOURCE: gateway_send_status(r, translate_not_found(&r->arena)); break;
    case DOCUMENT_NO_METHOD: gateway_send_status(r, translate_not_allowed(&r->arena)); break;
    }
}

static bool is_plain(const gateway_request_t *r) {
    route_kind_t kind = r->route.kind;
    return kind == ROUTE_HEALTH || kind == ROUTE_VERSION || kind == ROUTE_OPENAPI_2;
}

static bool is_any(const gateway_request_t *r) { return true; }

const gateway_handler_t plain_pages_route = {.matches = is_plain,
                                             .ignores_accept = true,
                                             .start = send_document};
const gateway_handler_t pages_route = {.matches = is_any, .start = send_document};
