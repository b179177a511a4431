// replies - sends answers: a Status, objects or text, with warnings and compression.
#include "actors/apiserver/http/gateway.h"
#include "runtime/base/clock.h"
#include "runtime/format/json_indent.h"
#include "runtime/format/rfc3339.h"
#include "runtime/net/gzip.h"
#include <ctype.h>

// RFC 7234: Warning: 299 - "text". The text may quote names from a body, even with ends of lines.
static const char *warning_value(arena_t *arena, const char *text) {
    text_t value = {.arena = arena};
    text_add(&value, "299 - \"");
    for (const char *c = text; *c; c++) {
        if (*c == '"' || *c == '\\') text_addc(&value, '\\');
        text_addc(&value, iscntrl((unsigned char)*c) ? ' ' : *c);
    }
    text_addc(&value, '"');
    return text_str(&value);
}

// A certificate that was made for a few weeks or less gets no warning: a program renews it.
static const char *warn_of_certificate(gateway_request_t *r) {
    const int64_t warn_s = PKI_WARN_DAYS * 24LL * 3600, until_s = r->http->certificate_until_s;
    char when[TIME_TEXT_MAX];
    if (until_s - r->http->certificate_from_s <= 2 * warn_s ||
        until_s - clock_wall_ms() / 1000 > warn_s)
        return NULL;
    return arena_printf(
        &r->arena, "your client certificate ends at %s; get a new one from `troupe kubeconfig`",
        rfc3339_of_ms(until_s * 1000, when));
}

void gateway_take_warnings(gateway_request_t *r, const char *const *texts, size_t len) {
    for (size_t i = 0; i < len; i++)
        if (!has_prefix(texts[i], AUDIT_MARK))
            warnings_add(&r->translated.warnings, "%s", texts[i]);
        else if (r->audit)
            warnings_add(&r->audit->annotations, "%s", texts[i] + strlen(AUDIT_MARK));
}

http_header_t *gateway_headers(gateway_request_t *r, size_t more, size_t *ret_len) {
    const warnings_t *warnings = &r->translated.warnings;
    http_header_t *headers = ARENA_ARRAY(&r->arena, http_header_t, warnings->len + more + 2);
    for (size_t i = 0; i < warnings->len; i++)
        headers[i] = (http_header_t){"Warning", warning_value(&r->arena, warnings->at[i])};
    *ret_len = warnings->len;
    const char *ending = warn_of_certificate(r);
    if (ending)
        headers[(*ret_len)++] = (http_header_t){"Warning", warning_value(&r->arena, ending)};
    return headers;
}

void gateway_send_status(gateway_request_t *r, const Meta__Status *status) {
    if (r->audit) audit_set_status(r->audit, status);
    text_t body = TEXT_HEAP;
    answer_status(&r->arena, r->form.media.type, status, &body);
    int code = status->code ? status->code : 200;
    size_t len;
    http_header_t *headers = gateway_headers(r, 1, &len);
    const Meta__StatusDetails *details = status->details;
    if (details && details->retryafterseconds)
        headers[len] = (http_header_t){"Retry-After",
                                       arena_printf(&r->arena, "%d", details->retryafterseconds)};
    http_answer(r->http, code, media_content_type(r->form.media.type, false), headers, &body);
}

bool gateway_takes_gzip(const gateway_request_t *r) {
    return gzip_is_accepted(http_request_header(r->http, "Accept-Encoding"));
}

static void name_gzip(http_header_t ret_headers[static 2]) {
    ret_headers[0] = (http_header_t){"Content-Encoding", "gzip"};
    ret_headers[1] = (http_header_t){"Vary", "Accept-Encoding"};
}

void gateway_pack(const gateway_request_t *r, pieces_t *body, http_header_t ret_headers[static 2]) {
    if (pieces_len(body) < GZIP_MIN_BYTES || !gateway_takes_gzip(r) || gzip_is_useless(body))
        return;
    pieces_t packed = {0};
    gzip_pack(body, &(gzip_part_t){0}, (bytes_t){0}, &packed.own);
    pieces_done(body);
    *body = packed;
    name_gzip(ret_headers);
}

static const char *type_of_objects(const gateway_request_t *r) {
    return media_content_type(r->form.media.type, false);
}

void gateway_begin_made(gateway_request_t *r, bool is_gzip) {
    size_t len;
    http_header_t *headers = gateway_headers(r, 2, &len);
    if (is_gzip) name_gzip(headers + len);
    http_stream(r->http, 200, type_of_objects(r), headers);
}

static void indent_if_asked(const gateway_request_t *r, pieces_t *body) {
    enum { INDENTED_BYTES_MAX = 8 << 20 };
    const char *pretty = or_empty(http_query(r->http, "pretty"));
    if (r->form.media.type != MEDIA_JSON || !(streq(pretty, "true") || streq(pretty, "1"))) return;
    CLEANUP(text_done) text_t compact = TEXT_HEAP;
    pieces_t indented = {0};
    pieces_join(body, &compact);
    bool fits = json_indent(compact.at, compact.len, INDENTED_BYTES_MAX, &indented.own);
    pieces_done(fits ? body : &indented);
    if (fits) *body = indented;
}

static void send_body(gateway_request_t *r, int code, pieces_t *body, bool is_gzip) {
    if (!is_gzip) indent_if_asked(r, body);
    size_t len;
    http_header_t *headers = gateway_headers(r, 2, &len);
    if (is_gzip)
        name_gzip(headers + len);
    else
        gateway_pack(r, body, headers + len);
    http_answer_pieces(r->http, code, type_of_objects(r), headers, body);
}

void gateway_send_made(gateway_request_t *r, int code, err_t err, pieces_t *body, bool is_gzip) {
    if (!err) {
        send_body(r, code, body, is_gzip);
        return;
    }
    pieces_done(body);
    gateway_send_status(r,
                        status_from_err(&r->arena, err, "the API server's answer cannot be read"));
}

void gateway_send_text(gateway_request_t *r, int code, const char *content_type, const char *text) {
    text_t body = TEXT_HEAP;
    text_add(&body, text);
    http_answer(r->http, code, content_type, NULL, &body);
}

void gateway_send_too_many(actor_t *me, gateway_request_t *r, const char *level, const char *text) {
    static const http_header_t headers[] = {{"Retry-After", "1"}, {NULL, NULL}};
    text_t body = TEXT_HEAP;
    text_add(&body, text);
    actor_count(me, arena_printf(&r->arena, "gateway_rejected_total{level=\"%s\"}", level), 1);
    http_answer(r->http, 429, "text/plain; charset=utf-8", headers, &body);
}

// The log of a pod that waits for a node is empty, so `kubectl logs -l` goes on to the other pods.
void gateway_refuse_stream(gateway_request_t *r, const Meta__Status *status) {
    text_t nothing = TEXT_HEAP;
    if (r->translated.answer == ANSWER_LOG && status_is_unbound(status))
        http_answer(r->http, 204, NULL, NULL, &nothing);
    else
        gateway_send_status(r, status);
}
