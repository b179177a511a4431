// replies - what the API server replied, as the answers that clients get.
#include "actors/gateway/gateway.h"
#include "runtime/actor/metrics.h"
#include "runtime/net/gzip.h"
#include <ctype.h>

// ---- answers ------------------------------------------------------------------------------------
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

// The headers of every answer about objects, with room for `more`; ends with a row of NULL.
http_header_t *gateway_headers(open_t *o, size_t more, size_t *ret_len) {
    const warnings_t *warnings = &o->request.warnings;
    http_header_t *headers = ARENA_ARRAY(&o->arena, http_header_t, warnings->len + more + 1);
    for (size_t i = 0; i < warnings->len; i++)
        headers[i] = (http_header_t){"Warning", warning_value(&o->arena, warnings->at[i])};
    *ret_len = warnings->len;
    return headers;
}

void gateway_send_status(open_t *o, const Meta__Status *status) {
    if (o->audit.by) o->audit.status = msg_dup(&o->arena, &status->base);
    text_t body = TEXT_HEAP;
    answer_status(&o->arena, o->form.media.type, status, &body);
    int code = status->code ? status->code : 200;
    size_t len;
    http_header_t *headers = gateway_headers(o, 1, &len);
    const Meta__StatusDetails *details = status->details;
    if (details && details->retryafterseconds)
        headers[len] = (http_header_t){"Retry-After",
                                       arena_printf(&o->arena, "%d", details->retryafterseconds)};
    http_answer(o->http, code, media_content_type(o->form.media.type, false), headers, &body);
}

bool gateway_takes_gzip(const open_t *o) {
    return gzip_is_accepted(http_request_header(o->http, "Accept-Encoding"));
}

static void name_gzip(http_header_t ret_headers[static 2]) {
    ret_headers[0] = (http_header_t){"Content-Encoding", "gzip"};
    ret_headers[1] = (http_header_t){"Vary", "Accept-Encoding"};
}

void gateway_pack(const open_t *o, pieces_t *body, http_header_t ret_headers[static 2]) {
    if (pieces_len(body) < GZIP_MIN_BYTES || !gateway_takes_gzip(o)) return;
    pieces_t packed = {0};
    gzip_pack(body, &(gzip_part_t){0}, (bytes_t){0}, &packed.own);
    pieces_done(body);
    *body = packed;
    name_gzip(ret_headers);
}

static void send_body(open_t *o, int code, pieces_t *body) {
    size_t len;
    http_header_t *headers = gateway_headers(o, 2, &len);
    if (o->list.is_gzip)
        name_gzip(headers + len);
    else
        gateway_pack(o, body, headers + len);
    // Tables exist in JSON only.
    media_type_t type = o->form.media.shape == SHAPE_TABLE ? MEDIA_JSON : o->form.media.type;
    http_answer_pieces(o->http, code, media_content_type(type, false), headers, body);
}

void gateway_send_made(open_t *o, int code, err_t err, pieces_t *body) {
    if (!err) {
        send_body(o, code, body);
        return;
    }
    pieces_done(body);
    gateway_send_status(o,
                        status_from_err(&o->arena, err, "the API server's answer cannot be read"));
}

void gateway_send_text(open_t *o, int code, const char *content_type, const char *text) {
    text_t body = TEXT_HEAP;
    text_add(&body, text);
    http_answer(o->http, code, content_type, NULL, &body);
}

// ---- messages -----------------------------------------------------------------------------------
open_t *gateway_open_of(actor_t *me, const message_t *msg) {
    gateway_state_t *g = actor_state(me);
    return imap_get(&g->open, msg->tag);
}

static void send_done(open_t *o) {
    Meta__Status *status = status_new(&o->arena, 201, "", "");
    status->status = "Success";
    gateway_send_status(o, status);
}

void gateway_on_reply(actor_t *me, const message_t *msg, const void *body) {
    const Api__Reply *reply = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    if (o->join) {
        gateway_on_joined(me, o);
        return;
    }
    if (o->is_upgrade) {
        gateway_upgrade(o);
        return;
    }
    for (size_t i = 0; i < reply->n_warnings; i++)
        warnings_add(&o->request.warnings, "%s", reply->warnings[i]);
    bool returns_object = kind_stored(o->request.kind)->strategy & STRATEGY_RETURNS_DELETED;
    if (o->request.answer == ANSWER_DELETED && reply->outcome == API__OUTCOME__DELETED &&
        !returns_object) {
        gateway_send_status(o, answer_deleted(&o->arena, &o->form, o->request.kind, reply->object));
        return;
    }
    if (o->request.answer == ANSWER_DONE) {
        send_done(o);
        return;
    }
    pieces_t out = {0};
    const answer_form_t plain = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}};
    if (audit_wants(&o->audit, AUDIT_RESPONSE) &&
        answer_object(&o->arena, &plain, reply->object, &o->audit.reply))
        text_reset(&o->audit.reply);
    err_t err = answer_object(&o->arena, &o->form, reply->object, &out.own);
    bool is_made = o->request.answer == ANSWER_CREATED || reply->outcome == API__OUTCOME__CREATED;
    gateway_send_made(o, is_made ? 201 : 200, err, &out);
}

void gateway_on_metrics(actor_t *me, const message_t *msg, const void *body) {
    open_t *o = imap_get(&((gateway_state_t *)actor_state(me))->open, msg->tag);
    if (!o) return;
    o->ask = 0;
    text_t out = TEXT_HEAP;
    metrics_print(NULL, body, &out);
    http_answer(o->http, 200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores",
                NULL, &out);
}
