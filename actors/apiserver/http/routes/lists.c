// lists - lists of objects. A client that names no limit gets the whole list. The API server
// answers in pages, and the next page is requested only when the client has read enough.
//
//     GATHER ──► one answer                     a short list, or a page that the client has named
//        ├─────────────────► SEND               page by page
//        └──► MEASURE ──────► ┘                 protobuf begins with its length
//
// The pages that are requested or not sent yet count in a pool of memory. Small lists never wait.
#include "actors/apiserver/http/tables.h"

enum {
    LISTS_MAX_BYTES = 32 << 20,
    LISTS_RESERVE_BYTES = 8 << 20,
    // Small enough to stay in the processor's cache between the API server and the gateway.
    PAGE_OBJECTS = 500,
    PAGE_BYTES = 1 << 20,
    NAMED_PAGE_BYTES = 4 << 20,     // the API server's largest page
    SMALL_BYTES = HTTP_BLOCK_BYTES, // a list up to this size needs no room in the pool
    AHEAD_BYTES = 4 << 20,          // for one list, while the pool has room
    WAIT_MAX_MS = 60 * 1000,
};

typedef enum { LIST_GATHER, LIST_MEASURE, LIST_SEND, LIST_SENT } list_phase_t;

typedef struct {
    list_phase_t phase;
    bool is_whole;        // the client has named no limit
    char *token;          // names the next page to gather or send; NULL: the first. *owned*
    char *measured_token; // names the next page to measure; NULL: `token`. *owned*
    list_items_t items, audited;
    size_t left_bytes; // items that are measured and not sent yet
    gzip_part_t gzip;  // the answer so far, if items.takes_gzip
    text_t end;        // follows the items
    memory_claim_t claim;
} gateway_list_t;

static gateway_list_t *list_of(const gateway_request_t *r) { return r->state; }
static memory_pool_t *pool_of(actor_t *me) { return &((gateway_state_t *)actor_state(me))->lists; }

static const answer_form_t audit_form = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}};

// ---- memory -------------------------------------------------------------------------------------
// A page of a whole list counts with its text, which is made while the next page comes.
static size_t page_bytes(const gateway_list_t *list) {
    return list->is_whole ? 2 * PAGE_BYTES : NAMED_PAGE_BYTES;
}

static size_t held_bytes(const gateway_request_t *r) {
    const gateway_list_t *list = r->state;
    return pieces_len(&list->items.pieces) + list->items.compressed.blocks.len +
           pieces_len(&list->audited.pieces) + http_queued(r->http);
}

static void update_claim(actor_t *me, gateway_request_t *r) {
    gateway_list_t *list = r->state;
    memory_pool_set(pool_of(me), &list->claim, held_bytes(r) + (r->ask ? page_bytes(list) : 0));
}

static bool reserve_page(actor_t *me, gateway_request_t *r) {
    return held_bytes(r) < AHEAD_BYTES &&
           memory_pool_take(pool_of(me), &list_of(r)->claim, page_bytes(list_of(r)));
}

static void wait_for_page(actor_t *me, gateway_request_t *r) {
    memory_pool_wait(pool_of(me), &list_of(r)->claim, page_bytes(list_of(r)), actor_now_ms(me));
}

static void set_token(char **token, const char *text) {
    free(*token);
    *token = str_dup(text);
}

// May be called more than once.
static void release_list(actor_t *me, gateway_request_t *r) {
    gateway_list_t *list = r->state;
    if (r->ask) actor_forget(me, r->ask);
    r->ask = 0;
    list_items_done(&list->items);
    list_items_done(&list->audited);
    text_done(&list->gzip.blocks);
    text_done(&list->end);
    set_token(&list->token, NULL);
    set_token(&list->measured_token, NULL);
    memory_pool_leave(pool_of(me), &list->claim);
    list->phase = LIST_SENT;
}

// An answer that has begun can only break off.
static void fail_list(actor_t *me, gateway_request_t *r, const Meta__Status *failure) {
    release_list(me, r);
    if (!r->http->code) {
        gateway_send_status(r, failure);
        return;
    }
    if (r->audit) audit_set_status(r->audit, failure);
    actor_count(me, "gateway_broken_lists_total", 1);
    http_abort(r->http);
}

static void fail_unreadable(actor_t *me, gateway_request_t *r) {
    fail_list(me, r,
              status_from_err(&r->arena, ERR_CORRUPT, "the API server's answer cannot be read"));
}

// ---- pages --------------------------------------------------------------------------------------
// With `limit` 0 the page has the usual size. The API server ends it before `max_bytes`.
static void ask_part(actor_t *me, gateway_request_t *r, const char *token, int64_t limit,
                     int64_t max_bytes) {
    Api__List ask = *(const Api__List *)r->translated.message;
    ask.max_bytes = max_bytes;
    if (limit) ask.limit = limit;
    if (token) {
        ask.continue_ = token;
        ask.resource_version = ask.resource_version_match = "";
    }
    gateway_ask(me, r, &ask.base);
}

static void ask_page(actor_t *me, gateway_request_t *r) {
    gateway_list_t *list = r->state;
    ask_part(me, r, list->token, 0, list->is_whole ? PAGE_BYTES : 0);
}

static err_t add_page(gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    err_t err = answer_items_add(&r->form, r->translated.kind, page, &list->items);
    if (err || !audit_wants_reply(r->audit)) return err;
    err = answer_items_add(&audit_form, r->translated.kind, page, &list->audited);
    if (pieces_len(&list->audited.pieces) <= AUDIT_OBJECT_MAX_BYTES) return err;
    r->audit->is_reply_cut = true;
    list_items_done(&list->audited);
    return err;
}

static void audit_list(actor_t *me, gateway_request_t *r, const Api__ListReply *last) {
    if (!audit_wants_reply(r->audit)) return;
    pieces_t json = {0};
    answer_list(actor_arena(me), &audit_form, r->translated.kind, last, &list_of(r)->audited,
                &json);
    pieces_join(&json, &r->audit->reply);
    pieces_done(&json);
}

// ---- one answer ---------------------------------------------------------------------------------
static void send_whole(actor_t *me, gateway_request_t *r, const Api__ListReply *last) {
    gateway_list_t *list = r->state;
    if (add_page(r, last)) {
        fail_unreadable(me, r);
        return;
    }
    pieces_t out = {0};
    bool is_gzip = list->items.compressed.plain_len > 0;
    audit_list(me, r, last);
    answer_list(actor_arena(me), &r->form, r->translated.kind, last, &list->items, &out);
    gateway_send_made(r, 200, ERR_OK, &out, is_gzip);
    list->phase = LIST_SENT;
    bool counts = list->claim.bytes && http_queued(r->http) > SMALL_BYTES;
    memory_pool_set(pool_of(me), &list->claim, counts ? http_queued(r->http) : 0);
}

// ---- an answer in parts -------------------------------------------------------------------------
// Sends `out`, which it takes, the items, and with `is_last` the end.
static void write_items(gateway_request_t *r, pieces_t *out, bool is_last) {
    gateway_list_t *list = r->state;
    bytes_t end = {(const uint8_t *)text_str(&list->end), is_last ? list->end.len : 0};
    pieces_move(out, &list->items.pieces);
    if (list->items.takes_gzip) {
        gzip_add(&list->gzip, out, &list->items.compressed);
        if (is_last) gzip_end(&list->gzip, end);
        pieces_done(out);
        out->own = list->gzip.blocks;
        list->gzip.blocks = TEXT_HEAP;
    } else {
        text_addn(&out->own, end.at, end.len);
    }
    list_items_clear(&list->items);
    http_write_pieces(r->http, out);
}

static void begin_sending(actor_t *me, gateway_request_t *r, int64_t revision) {
    gateway_list_t *list = r->state;
    Api__ListReply meta = API__LIST_REPLY__INIT;
    meta.revision = revision;
    pieces_t out = {0};
    answer_list_frame(actor_arena(me), &r->form, r->translated.kind, &meta,
                      list_items_plain_bytes(&list->items) + list->left_bytes, &out.own,
                      &list->end);
    list->phase = LIST_SEND;
    gateway_begin_made(r, list->items.takes_gzip);
    if (list->items.takes_gzip) gzip_begin(&list->gzip);
    write_items(r, &out, false);
}

static void send_page(actor_t *me, gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    bool is_last = is_empty(page->continue_);
    set_token(&list->token, page->continue_);
    update_claim(me, r);
    if (!is_last && reserve_page(me, r)) ask_page(me, r);
    err_t err = add_page(r, page);
    list->left_bytes -= list_items_plain_bytes(&list->items);
    if (err || (is_last && answer_needs_length(&r->form) && list->left_bytes)) {
        fail_unreadable(me, r);
        return;
    }
    write_items(r, &(pieces_t){0}, is_last);
    if (is_last) {
        audit_list(me, r, page);
        http_end(r->http);
        list->phase = LIST_SENT;
    }
    update_claim(me, r);
    if (!is_last && !r->ask && !http_queued(r->http)) wait_for_page(me, r); // it had no items
}

// The pages behind list->token are read twice, at the same revision.
static void measure_page(actor_t *me, gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    list_items_t items = {.takes_gzip = list->items.takes_gzip,
                          .is_compressing = list->items.is_compressing,
                          .len = list->items.len};
    bool is_last = is_empty(page->continue_);
    set_token(&list->measured_token, is_last ? NULL : page->continue_);
    if (!is_last) ask_part(me, r, page->continue_, 0, PAGE_BYTES);
    err_t err = answer_items_add(&r->form, r->translated.kind, page, &items);
    list->left_bytes += list_items_plain_bytes(&items);
    list_items_done(&items);
    if (err) {
        fail_unreadable(me, r);
    } else if (is_last) {
        ask_page(me, r);
        begin_sending(me, r, page->revision);
    }
}

static void gather_page(actor_t *me, gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    set_token(&list->token, page->continue_);
    ask_page(me, r);
    if (add_page(r, page)) {
        fail_unreadable(me, r);
        return;
    }
    if (list_items_plain_bytes(&list->items) < GZIP_MIN_BYTES) return;
    memory_pool_set(pool_of(me), &list->claim, held_bytes(r));
    if (!answer_needs_length(&r->form))
        begin_sending(me, r, page->revision);
    else if (!reserve_page(me, r))
        list->phase = LIST_MEASURE;
    update_claim(me, r);
}

// ---- the handlers -------------------------------------------------------------------------------
static void begin_list(actor_t *me, gateway_request_t *r) {
    gateway_list_t *list = r->state;
    Api__List *ask = (Api__List *)r->translated.message;
    list->is_whole = ask->limit <= 0;
    list->items.takes_gzip = gateway_takes_gzip(r);
    list->claim = (memory_claim_t){.user = r->sender.name, .rank = r->rank, .id = r->id};
    // With selectors each page takes a snapshot of all that is left: few pages are best then.
    if (list->is_whole && is_empty(ask->label_selector) && is_empty(ask->field_selector))
        ask->limit = PAGE_OBJECTS;
    if (reserve_page(me, r))
        ask_page(me, r);
    else
        ask_part(me, r, NULL, 0, SMALL_BYTES);
}

// Returns true if a page that was requested without room in the pool is not the whole answer.
static bool needs_room(const gateway_request_t *r, const Api__ListReply *page) {
    if (list_of(r)->claim.bytes) return false;
    if (page->too_large) return true;
    int64_t limit = ((const Api__List *)r->translated.message)->limit;
    return !is_empty(page->continue_) && (list_of(r)->is_whole || (int64_t)page->n_items < limit);
}

static void on_page(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__ListReply *page = body;
    gateway_list_t *list = r->state;
    if (needs_room(r, page)) {
        gateway_leave_seat(me, r);
        actor_count(me, "gateway_list_waits_total", 1);
        if (gateway_charge(me, r)) wait_for_page(me, r);
    } else if (page->too_large) { // one object is larger than a page
        ask_part(me, r, list->measured_token ? list->measured_token : list->token, 1, 0);
    } else if (list->phase == LIST_SEND) {
        send_page(me, r, page);
    } else if (list->phase == LIST_MEASURE) {
        measure_page(me, r, page);
    } else if (list->is_whole && !is_empty(page->continue_)) {
        gather_page(me, r, page);
    } else {
        send_whole(me, r, page);
    }
}

static void on_drained(actor_t *me, gateway_request_t *r) {
    if (list_of(r)->phase == LIST_SEND && !r->ask)
        wait_for_page(me, r);
    else
        update_claim(me, r);
}

static void on_failure(actor_t *me, gateway_request_t *r, uint64_t tag,
                       const Meta__Status *failure) {
    fail_list(me, r, failure);
}

const gateway_handler_t list_handler = {.state_size = sizeof(gateway_list_t),
                                        .start = begin_list,
                                        .replies = {{&api__list_reply__descriptor, on_page}},
                                        .on_end = on_failure,
                                        .on_drained = on_drained,
                                        .done = release_list};

static void begin_deletion(actor_t *me, gateway_request_t *r) {
    gateway_ask(me, r, r->translated.message);
}

static void on_deleted(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__DeleteCollectionReply *reply = body;
    gateway_take_warnings(r, reply->warnings, reply->n_warnings);
    if (reply->list)
        send_whole(me, r, reply->list);
    else
        gateway_send_status(r, answer_deleted(&r->arena, &r->form, r->translated.kind, NULL));
}

const gateway_handler_t delete_collection_handler = {
    .state_size = sizeof(gateway_list_t),
    .start = begin_deletion,
    .replies = {{&api__delete_collection_reply__descriptor, on_deleted}},
    .done = release_list,
};

// ---- the module ---------------------------------------------------------------------------------
// Continues the waiting lists that have memory now. Returns false: it answers no request.
static bool resume_lists(actor_t *me) {
    for (const memory_claim_t *claim; (claim = memory_pool_next(pool_of(me)));)
        ask_page(me, gateway_find(me, claim->id));
    return false;
}

static void abort_slow_readers(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    size_t at = 0;
    void *value;
    while (pool_of(me)->waiting.len && imap_next(&g->requests, &at, NULL, &value)) {
        gateway_request_t *r = value;
        if (r->handler != &list_handler || !list_of(r)->claim.bytes || !http_queued(r->http) ||
            actor_now_ms(me) - http_progress_ms(r->http) < GATEWAY_STALL_MS)
            continue;
        gateway_abort(me, r);
        resume_lists(me);
    }
}

// Aborts unread lists that keep others waiting, and refuses lists that have waited too long.
static void check_lists(actor_t *me) {
    static const char text[] = "Too many large lists are in progress, please try again later.\n";
    abort_slow_readers(me);
    const memory_claim_t *late;
    while ((late = memory_pool_late(pool_of(me), actor_now_ms(me) - WAIT_MAX_MS))) {
        gateway_request_t *r = gateway_find(me, late->id);
        release_list(me, r);
        if (r->http->code)
            gateway_abort(me, r);
        else
            gateway_send_too_many(me, r, "lists", text);
    }
}

static err_t start(actor_t *me, why_t *why) {
    pool_of(me)->shares = (shares_t){.max = LISTS_MAX_BYTES, .reserve = LISTS_RESERVE_BYTES};
    return ERR_OK;
}

static void stop(actor_t *me) { memory_pool_done(pool_of(me)); }

const gateway_module_t lists_module = {.start = start,
                                       .on_tick = check_lists,
                                       .tick_ms = GATEWAY_TICK_MS,
                                       .after_http = resume_lists,
                                       .stop = stop};
