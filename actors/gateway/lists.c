// lists - lists of objects. A client that names no limit gets the whole list, but the API server
// answers in pages: each is written as it comes.
#include "actors/gateway/gateway.h"

// Small enough to stay in the processor's cache between the API server and the gateway.
enum { PAGE_OBJECTS = 500 };

static const form_t audit_form = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}};

void gateway_begin_list(actor_t *me, open_t *o) {
    Api__List *ask = (Api__List *)o->request.message;
    o->list.is_whole = ask->limit <= 0;
    o->list.items.takes_gzip = o->form.media.type != MEDIA_YAML && gateway_takes_gzip(o);
    // With selectors each page takes a snapshot of all that is left: few pages are best then.
    if (o->list.is_whole && is_empty(ask->label_selector) && is_empty(ask->field_selector))
        ask->limit = PAGE_OBJECTS;
    o->ask = actor_ask(me, API_SERVER, &ask->base, ANSWER_TIMEOUT_MS, o->id);
}

static void ask_next_page(actor_t *me, open_t *o, const char *token) {
    Api__List ask = *(const Api__List *)o->request.message;
    ask.continue_ = token;
    ask.resource_version = ask.resource_version_match = "";
    o->ask = actor_ask(me, API_SERVER, &ask.base, ANSWER_TIMEOUT_MS, o->id);
}

static void add_page(open_t *o, const Api__ListReply *page) {
    gateway_list_t *list = &o->list;
    if (!list->err) list->err = answer_items_add(&o->form, o->request.kind, page, &list->items);
    if (!list->err && audit_wants(&o->audit, AUDIT_RESPONSE))
        list->err = answer_items_add(&audit_form, o->request.kind, page, &list->audited);
}

static void send_list(open_t *o, const Api__ListReply *last) {
    gateway_list_t *list = &o->list;
    const kind_t *k = o->request.kind;
    pieces_t out = {0}, told = {0};
    add_page(o, last);
    err_t err = list->err;
    if (!err && audit_wants(&o->audit, AUDIT_RESPONSE) &&
        !answer_list(&o->arena, &audit_form, k, last, &list->audited, &told))
        pieces_join(&told, &o->audit.reply);
    pieces_done(&told);
    list->is_gzip = list->items.compressed.plain_len > 0;
    if (!err) err = answer_list(&o->arena, &o->form, k, last, &list->items, &out);
    gateway_send_made(o, 200, err, &out);
}

void gateway_on_list(actor_t *me, const message_t *msg, const void *body) {
    const Api__ListReply *page = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    if (o->join) {
        gateway_on_machines(me, o, page);
    } else if (o->list.is_whole && !is_empty(page->continue_)) {
        ask_next_page(me, o, page->continue_);
        add_page(o, page);
    } else {
        send_list(o, page);
    }
}

void gateway_on_swept(actor_t *me, const message_t *msg, const void *body) {
    const Api__DeleteCollectionReply *reply = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    if (reply->list)
        send_list(o, reply->list);
    else
        gateway_send_status(o, answer_deleted(&o->arena, &o->form, o->request.kind, NULL));
}

void gateway_list_done(gateway_list_t *list) {
    list_items_done(&list->items);
    list_items_done(&list->audited);
}
