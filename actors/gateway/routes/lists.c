// lists - lists of objects. A client that names no limit gets the whole list, but the API server
// answers in pages: each is written as it comes.
//
// A list counts in the budget (list_budget.h) from its first page until its answer is sent. A list
// that outgrows the budget drops its items, waits, and starts again: it holds no memory meanwhile,
// and its revision cannot expire. Small lists never wait.
#include "actors/gateway/rest/list_budget.h"
#include "actors/gateway/tables.h"

enum {
    // Small enough to stay in the processor's cache between the API server and the gateway.
    PAGE_OBJECTS = 500,
    PAGE_BYTES = 4 << 20,           // the API server's largest page; reserved before it is asked
    SMALL_BYTES = HTTP_BLOCK_BYTES, // a list up to this size does not count
    RETRY_FACTOR = 4, // a dropped list waits for this multiple of its size, so few starts fail
    WAIT_MAX_MS = 60 * 1000,
    // A client is slow if it has read less than this before each of so many checks.
    READ_MIN_BYTES = 512 * 1024,
    SLOW_CHECKS = 2,
};

typedef struct {
    bool is_whole; // the client has named no limit
    bool is_gzip;  // its body is, already
    list_items_t items, audited;
    err_t err; // an item cannot be read
    list_claim_t claim;
    int64_t began_ms;
    bool is_sending;     // it is answered, and the answer counts in the budget
    size_t unsent_bytes; // at the last check
    int slow_checks;     // consecutive checks at which its client had read too little
} gateway_list_t;

static gateway_list_t *list_of(const gateway_request_t *r) { return r->state; }
static list_budget_t *budget_of(actor_t *me) { return gateway_module_state(me, &lists_module); }

static const answer_form_t audit_form = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}};

// ---- pages --------------------------------------------------------------------------------------
// With `max_bytes` above 0 the API server sends the page only if it is not larger.
static void ask_first_page(actor_t *me, gateway_request_t *r, int64_t max_bytes) {
    Api__List ask = *(const Api__List *)r->translated.message;
    ask.max_bytes = max_bytes;
    list_of(r)->items.takes_gzip = r->form.media.type != MEDIA_YAML && gateway_takes_gzip(r);
    gateway_ask(me, r, &ask.base);
}

static void begin_list(actor_t *me, gateway_request_t *r) {
    Api__List *ask = (Api__List *)r->translated.message;
    list_of(r)->is_whole = ask->limit <= 0;
    list_of(r)->began_ms = actor_now_ms(me);
    list_of(r)->claim = (list_claim_t){.user = r->sender.name, .id = r->id};
    // With selectors each page takes a snapshot of all that is left: few pages are best then.
    if (list_of(r)->is_whole && is_empty(ask->label_selector) && is_empty(ask->field_selector))
        ask->limit = PAGE_OBJECTS;
    bool has_room = list_budget_enter(budget_of(me), &list_of(r)->claim, PAGE_BYTES);
    ask_first_page(me, r, has_room ? 0 : SMALL_BYTES);
}

static void ask_next_page(actor_t *me, gateway_request_t *r, const char *token) {
    Api__List ask = *(const Api__List *)r->translated.message;
    ask.continue_ = token;
    ask.resource_version = ask.resource_version_match = "";
    gateway_ask(me, r, &ask.base);
}

static void add_page(gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    if (!list->err) list->err = answer_items_add(&r->form, r->translated.kind, page, &list->items);
    if (!list->err && audit_wants(&r->audit, AUDIT_RESPONSE))
        list->err = answer_items_add(&audit_form, r->translated.kind, page, &list->audited);
}

static err_t make_answer(gateway_request_t *r, const Api__ListReply *last, pieces_t *out) {
    gateway_list_t *list = r->state;
    const kind_t *k = r->translated.kind;
    arena_t scratch = {0}; // for YAML it holds several copies of the list
    pieces_t told = {0};
    add_page(r, last);
    err_t err = list->err;
    if (!err && audit_wants(&r->audit, AUDIT_RESPONSE) &&
        !answer_list(&scratch, &audit_form, k, last, &list->audited, &told))
        pieces_join(&told, &r->audit.reply);
    pieces_done(&told);
    list->is_gzip = list->items.compressed.plain_len > 0;
    if (!err) err = answer_list(&scratch, &r->form, k, last, &list->items, out);
    arena_done(&scratch);
    return err;
}

// ---- memory -------------------------------------------------------------------------------------
static size_t items_bytes(const list_items_t *items) {
    return pieces_len(&items->pieces) + items->compressed.blocks.len;
}

// Frees the items and leaves the budget. May be called more than once.
static void release_list(actor_t *me, gateway_request_t *r) {
    gateway_list_t *list = r->state;
    list_items_done(&list->items);
    list_items_done(&list->audited);
    list_budget_leave(budget_of(me), &list->claim);
    list->is_sending = false;
}

static void wait_for_memory(actor_t *me, gateway_request_t *r, size_t wanted_bytes) {
    if (r->ask) actor_forget(me, r->ask);
    r->ask = 0;
    release_list(me, r);
    text_done(&r->audit.reply);
    list_budget_wait(budget_of(me), &list_of(r)->claim, wanted_bytes);
    actor_count(me, "gateway_list_waits_total", 1);
}

static void continue_list(actor_t *me, gateway_request_t *r, const Api__ListReply *page) {
    gateway_list_t *list = r->state;
    ask_next_page(me, r, page->continue_);
    add_page(r, page);
    size_t bytes = items_bytes(&list->items) + items_bytes(&list->audited) + PAGE_BYTES;
    if (bytes > list->claim.bytes && !list_budget_resize(budget_of(me), &list->claim, bytes))
        wait_for_memory(me, r, RETRY_FACTOR * bytes);
}

static void finish_list(actor_t *me, gateway_request_t *r, const Api__ListReply *last) {
    gateway_list_t *list = r->state;
    pieces_t out = {0};
    err_t err = make_answer(r, last, &out);
    size_t bytes = pieces_len(&out) + r->audit.reply.len;
    bool counts = !err && pieces_len(&out) > SMALL_BYTES;
    if (counts && !list_budget_resize(budget_of(me), &list->claim, bytes)) {
        pieces_done(&out);
        wait_for_memory(me, r, bytes + PAGE_BYTES);
        return;
    }
    gateway_send_made(r, 200, err, &out, list->is_gzip);
    list->unsent_bytes = http_unsent(r->http); // gzip may have made it smaller
    list->is_sending = counts && list->unsent_bytes > SMALL_BYTES;
    if (list->is_sending)
        list_budget_resize(budget_of(me), &list->claim, list->unsent_bytes + r->audit.reply.len);
    else
        release_list(me, r);
}

// Starts the waiting lists that have memory now. Returns false: it answers no request.
static bool resume_lists(actor_t *me) {
    for (const list_claim_t *claim; (claim = list_budget_next(budget_of(me)));) {
        gateway_request_t *r = gateway_find(me, claim->id);
        r->form.now_wall_ms = actor_wall_ms(me);
        ask_first_page(me, r, 0);
    }
    return false;
}

// Notes how much the client has read since the last check. Returns whether it is slow.
static bool check_reader(gateway_request_t *r) {
    gateway_list_t *list = r->state;
    size_t unsent = http_unsent(r->http);
    list->slow_checks = list->unsent_bytes - unsent < READ_MIN_BYTES ? list->slow_checks + 1 : 0;
    list->unsent_bytes = unsent;
    return list->slow_checks >= SLOW_CHECKS;
}

static int by_most_bytes(const void *a, const void *b) {
    const list_claim_t *x = &list_of(*(gateway_request_t *const *)a)->claim;
    const list_claim_t *y = &list_of(*(gateway_request_t *const *)b)->claim;
    if (x->bytes != y->bytes) return x->bytes > y->bytes ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

static void abort_if_others_wait(actor_t *me, gateway_request_t *r) {
    if (!list_of(r)->is_sending || !budget_of(me)->waiting.len) return;
    http_abort(r->http);
    text_done(&r->audit.reply);
    release_list(me, r);
    actor_count(me, "gateway_unread_lists_total", 1);
    resume_lists(me);
}

static void abort_slow_readers(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    VEC(gateway_request_t *) slow = {0};
    size_t at = 0;
    void *value;
    while (imap_next(&g->requests, &at, NULL, &value)) {
        gateway_request_t *r = value;
        if (r->handler == &list_handler && list_of(r)->is_sending && check_reader(r))
            vec_push(&slow, r);
    }
    if (slow.len > 1) qsort(slow.at, slow.len, sizeof(gateway_request_t *), by_most_bytes);
    // The place outside of the pool is enough for any waiting list, so it is freed first.
    for (size_t i = 0; i < slow.len; i++)
        if (&list_of(slow.at[i])->claim == budget_of(me)->outside)
            abort_if_others_wait(me, slow.at[i]);
    for (size_t i = 0; i < slow.len; i++) abort_if_others_wait(me, slow.at[i]);
    vec_done(&slow);
}

// Refuses lists that have waited too long, and aborts unread ones that keep others waiting.
static void check_lists(actor_t *me) {
    if (budget_of(me)->pooled_bytes || budget_of(me)->outside) abort_slow_readers(me);
    for (size_t i = budget_of(me)->waiting.len; i-- > 0;) {
        gateway_request_t *r = gateway_find(me, budget_of(me)->waiting.at[i]->id);
        if (actor_now_ms(me) - list_of(r)->began_ms < WAIT_MAX_MS) continue;
        release_list(me, r);
        gateway_send_too_many(me, r, "lists",
                              "Too many large lists are in progress, please try again later.\n");
    }
}

static void stop(actor_t *me) { list_budget_done(budget_of(me)); }

const gateway_module_t lists_module = {.state_size = sizeof(list_budget_t),
                                       .on_tick = check_lists,
                                       .tick_ms = GATEWAY_TICK_MS,
                                       .after_http = resume_lists,
                                       .stop = stop};

// ---- handlers -----------------------------------------------------------------------------------
static void on_page(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__ListReply *page = body;
    if (page->too_large)
        wait_for_memory(me, r, PAGE_BYTES);
    else if (list_of(r)->is_whole && !is_empty(page->continue_))
        continue_list(me, r, page);
    else
        finish_list(me, r, page);
}

static void on_failure(actor_t *me, gateway_request_t *r, uint64_t tag,
                       const Meta__Status *failure) {
    release_list(me, r);
    gateway_send_status(r, failure);
}

const gateway_handler_t list_handler = {.state_size = sizeof(gateway_list_t),
                                        .start = begin_list,
                                        .replies = {{&api__list_reply__descriptor, on_page}},
                                        .on_end = on_failure,
                                        .done = release_list};

static void begin_deletion(actor_t *me, gateway_request_t *r) {
    gateway_ask(me, r, r->translated.message);
}

static void on_deleted(actor_t *me, gateway_request_t *r, uint64_t tag, const void *body) {
    const Api__DeleteCollectionReply *reply = body;
    if (!reply->list) {
        gateway_send_status(r, answer_deleted(&r->arena, &r->form, r->translated.kind, NULL));
        return;
    }
    pieces_t out = {0};
    err_t err = make_answer(r, reply->list, &out);
    gateway_send_made(r, 200, err, &out, list_of(r)->is_gzip);
}

const gateway_handler_t delete_collection_handler = {
    .state_size = sizeof(gateway_list_t),
    .start = begin_deletion,
    .replies = {{&api__delete_collection_reply__descriptor, on_deleted}},
    .done = release_list,
};
