// schemas - serves /openapi/v2, and the documents of /openapi/v3 about one group and version. A
// large one is built in steps, and other requests run between them.
#include "actors/apiserver/http/discovery/openapi_cache.h"
#include "actors/apiserver/http/extensions.h"
#include "actors/apiserver/http/tables.h"

#define PROTOBUF_TYPE "application/com.github.proto-openapi.spec.v2.v1.0+protobuf"
enum { CACHE_AGE_MS = 60 * 1000, PAUSE_MAX_MS = 256, QUEUE_BYTES = 256 * 1024 };
enum { TIMER_BUILD, TIMER_WRITE };

typedef struct {
    openapi_ask_t ask;
    openapi_build_t build;
    http_header_t headers[5];
    int64_t pause_ms;
} schemas_request_t;

// Unpacks the document for a client that does not accept gzip, as fast as the client reads.
static void write_plain(actor_t *me, gateway_request_t *r) {
    schemas_request_t *s = r->state;
    uint8_t block[32 * 1024];
    s->pause_ms = s->pause_ms < PAUSE_MAX_MS ? 2 * s->pause_ms + 1 : s->pause_ms;
    for (size_t queued = http_queued(r->http); queued < QUEUE_BYTES; queued += sizeof block) {
        size_t len = openapi_build_read(&s->build, block, sizeof block);
        if (len) http_write(r->http, (bytes_t){block, len});
        if (len < sizeof block) {
            http_end(r->http);
            return;
        }
        s->pause_ms = 1;
    }
    gateway_timer(me, r, TIMER_WRITE, s->pause_ms);
}

static void build(actor_t *me, gateway_request_t *r) {
    schemas_request_t *s = r->state;
    const char *type = s->ask.format == OPENAPI_2_PROTOBUF ? PROTOBUF_TYPE : "application/json";
    if (!openapi_build_step(&s->build, gateway_module_state(me, &schemas_module), &s->ask)) {
        gateway_timer(me, r, TIMER_BUILD, 1);
    } else if (gateway_takes_gzip(r)) {
        pieces_t body = openapi_build_gzip(&s->build);
        s->headers[2] = (http_header_t){"Vary", "Accept-Encoding"};
        s->headers[3] = (http_header_t){"Content-Encoding", "gzip"};
        http_answer_pieces(r->http, 200, type, s->headers, &body);
    } else {
        http_stream(r->http, 200, type, s->headers);
        write_plain(me, r);
    }
}

static void on_timer(actor_t *me, gateway_request_t *r, unsigned timer) {
    (timer == TIMER_BUILD ? build : write_plain)(me, r);
}

// kubectl up to 1.28 reads the protobuf form alone.
static openapi_format_t format_of(const gateway_request_t *r) {
    if (r->route.kind == ROUTE_OPENAPI) return OPENAPI_3_JSON;
    const char *accept = or_empty(http_request_header(r->http, "Accept"));
    return strstr(accept, "openapi.spec.v2") ? OPENAPI_2_PROTOBUF : OPENAPI_2_JSON;
}

static void start(actor_t *me, gateway_request_t *r) {
    schemas_request_t *s = r->state;
    s->ask = (openapi_ask_t){.scheme = r->form.scheme,
                             .format = format_of(r),
                             .group = r->route.group,
                             .version = r->route.version};
    if (s->ask.format != OPENAPI_3_JSON) { // only the first step reads it
        size_t len;
        const registered_version_t *registered = extensions_registered(me, &r->arena, &len);
        group_versions_t all = group_versions_list(&r->arena, s->ask.scheme, registered, len);
        s->ask.all = arena_dup(&r->arena, &all, sizeof all);
    }
    uint64_t hash = openapi_cache_hash(&s->ask);
    if (!hash) {
        pages_route.start(me, r); // 404
        return;
    }
    const char *etag = arena_printf(&r->arena, "\"%016llX%d%d\"", (unsigned long long)hash,
                                    s->ask.format, gateway_takes_gzip(r));
    s->headers[0] = (http_header_t){"ETag", etag};
    s->headers[1] = (http_header_t){"Vary", "Accept"};
    if (streq(or_empty(http_request_header(r->http, "If-None-Match")), etag)) {
        http_answer(r->http, 304, NULL, s->headers, &TEXT_HEAP);
        return;
    }
    build(me, r);
}

static void done(actor_t *me, gateway_request_t *r) {
    openapi_build_done(&((schemas_request_t *)r->state)->build);
}

static bool is_version_2(const gateway_request_t *r) {
    return r->route.kind == ROUTE_OPENAPI_2 && streq(r->http->method, "GET");
}

static bool is_version_3(const gateway_request_t *r) {
    return r->route.kind == ROUTE_OPENAPI && *r->route.version && !*r->route.name &&
           streq(r->http->method, "GET");
}

const gateway_handler_t schemas_2_route = {.matches = is_version_2,
                                           .ignores_accept = true,
                                           .state_size = sizeof(schemas_request_t),
                                           .start = start,
                                           .on_timer = on_timer,
                                           .done = done};
const gateway_handler_t schemas_3_route = {.matches = is_version_3,
                                           .state_size = sizeof(schemas_request_t),
                                           .start = start,
                                           .on_timer = on_timer,
                                           .done = done};

static void age(actor_t *me) { openapi_cache_age(gateway_module_state(me, &schemas_module)); }

static void stop(actor_t *me) { openapi_cache_done(gateway_module_state(me, &schemas_module)); }

const gateway_module_t schemas_module = {
    .state_size = sizeof(openapi_cache_t), .on_tick = age, .tick_ms = CACHE_AGE_MS, .stop = stop};
