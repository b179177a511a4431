// lists - lists of objects. A client that names no limit gets the whole list, but the API server
// answers in pages: each is written as it comes.
//
// A list counts in the budget (list_budget.h) from its first page until its answer is sent. A list
// that outgrows the budget drops its items, waits, and starts again: it holds no memory meanwhile,
// and its revision cannot expire. Small lists never wait.
#include "actors/gateway/gateway.h"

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

static const answer_form_t audit_form = {.media = {MEDIA_JSON, SHAPE_OBJECT, false}};

// ---- pages --------------------------------------------------------------------------------------
// With `max_bytes` above 0 the API server sends the page only if it is not larger.
static void ask_first_page(actor_t *me, open_t *o, int64_t max_bytes) {
    Api__List ask = *(const Api__List *)o->request.message;
    ask.max_bytes = max_bytes;
    o->list.items.takes_gzip = o->form.media.type != MEDIA_YAML && gateway_takes_gzip(o);
    o->ask = actor_ask(me, API_SERVER, &ask.base, ANSWER_TIMEOUT_MS, o->id);
}

void gateway_begin_list(actor_t *me, open_t *o) {
    gateway_state_t *g = actor_state(me);
    Api__List *ask = (Api__List *)o->request.message;
    o->list.is_whole = ask->limit <= 0;
    o->list.began_ms = actor_now_ms(me);
    o->list.claim = (list_claim_t){.user = o->flow, .id = o->id};
    // With selectors each page takes a snapshot of all that is left: few pages are best then.
    if (o->list.is_whole && is_empty(ask->label_selector) && is_empty(ask->field_selector))
        ask->limit = PAGE_OBJECTS;
    bool has_room = list_budget_enter(&g->lists, &o->list.claim, PAGE_BYTES);
    ask_first_page(me, o, has_room ? 0 : SMALL_BYTES);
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

static err_t make_answer(open_t *o, const Api__ListReply *last, pieces_t *out) {
    gateway_list_t *list = &o->list;
    const kind_t *k = o->request.kind;
    arena_t scratch = {0}; // for YAML it holds several copies of the list
    pieces_t told = {0};
    add_page(o, last);
    err_t err = list->err;
    if (!err && audit_wants(&o->audit, AUDIT_RESPONSE) &&
        !answer_list(&scratch, &audit_form, k, last, &list->audited, &told))
        pieces_join(&told, &o->audit.reply);
    pieces_done(&told);
    list->is_gzip = list->items.compressed.plain_len > 0;
    if (!err) err = answer_list(&scratch, &o->form, k, last, &list->items, out);
    arena_done(&scratch);
    return err;
}

// ---- memory -------------------------------------------------------------------------------------
static size_t items_bytes(const list_items_t *items) {
    return pieces_len(&items->pieces) + items->compressed.blocks.len;
}

void gateway_list_done(gateway_state_t *g, gateway_list_t *list) {
    list_items_done(&list->items);
    list_items_done(&list->audited);
    list_budget_leave(&g->lists, &list->claim);
    list->is_sending = false;
}

static void wait_for_memory(actor_t *me, open_t *o, size_t wanted_bytes) {
    gateway_state_t *g = actor_state(me);
    if (o->ask) actor_forget(me, o->ask);
    o->ask = 0;
    gateway_list_done(g, &o->list);
    text_done(&o->audit.reply);
    list_budget_wait(&g->lists, &o->list.claim, wanted_bytes);
    actor_count(me, "gateway_list_waits_total", 1);
}

static void continue_list(actor_t *me, open_t *o, const Api__ListReply *page) {
    gateway_state_t *g = actor_state(me);
    gateway_list_t *list = &o->list;
    ask_next_page(me, o, page->continue_);
    add_page(o, page);
    size_t bytes = items_bytes(&list->items) + items_bytes(&list->audited) + PAGE_BYTES;
    if (bytes > list->claim.bytes && !list_budget_resize(&g->lists, &list->claim, bytes))
        wait_for_memory(me, o, RETRY_FACTOR * bytes);
}

static void finish_list(actor_t *me, open_t *o, const Api__ListReply *last) {
    gateway_state_t *g = actor_state(me);
    gateway_list_t *list = &o->list;
    pieces_t out = {0};
    err_t err = make_answer(o, last, &out);
    size_t bytes = pieces_len(&out) + o->audit.reply.len;
    bool counts = !err && pieces_len(&out) > SMALL_BYTES;
    if (counts && !list_budget_resize(&g->lists, &list->claim, bytes)) {
        pieces_done(&out);
        wait_for_memory(me, o, bytes + PAGE_BYTES);
        return;
    }
    gateway_send_made(o, 200, err, &out);
    list->unsent_bytes = http_unsent(o->http); // gzip may have made it smaller
    list->is_sending = counts && list->unsent_bytes > SMALL_BYTES;
    if (list->is_sending)
        list_budget_resize(&g->lists, &list->claim, list->unsent_bytes + o->audit.reply.len);
    else
        gateway_list_done(g, list);
}

void gateway_resume_lists(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    for (const list_claim_t *claim; (claim = list_budget_next(&g->lists));) {
        open_t *o = imap_get(&g->open, claim->id);
        o->form.now_wall_ms = actor_wall_ms(me);
        ask_first_page(me, o, 0);
    }
}

// Notes how much the client has read since the last check. Returns whether it is slow.
static bool check_reader(open_t *o) {
    gateway_list_t *list = &o->list;
    size_t unsent = http_unsent(o->http);
    list->slow_checks = list->unsent_bytes - unsent < READ_MIN_BYTES ? list->slow_checks + 1 : 0;
    list->unsent_bytes = unsent;
    return list->slow_checks >= SLOW_CHECKS;
}

static int by_most_bytes(const void *a, const void *b) {
    const list_claim_t *x = &(*(open_t *const *)a)->list.claim;
    const list_claim_t *y = &(*(open_t *const *)b)->list.claim;
    if (x->bytes != y->bytes) return x->bytes > y->bytes ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

static void abort_if_others_wait(actor_t *me, open_t *o) {
    gateway_state_t *g = actor_state(me);
    if (!o->list.is_sending || !g->lists.waiting.len) return;
    http_abort(o->http);
    text_done(&o->audit.reply);
    gateway_list_done(g, &o->list);
    actor_count(me, "gateway_unread_lists_total", 1);
    gateway_resume_lists(me);
}

static void abort_slow_readers(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    VEC(open_t *) slow = {0};
    size_t at = 0;
    void *value;
    while (imap_next(&g->open, &at, NULL, &value)) {
        open_t *o = value;
        if (o->list.is_sending && check_reader(o)) vec_push(&slow, o);
    }
    if (slow.len > 1) qsort(slow.at, slow.len, sizeof(open_t *), by_most_bytes);
    // The place outside of the pool is enough for any waiting list, so it is freed first.
    for (size_t i = 0; i < slow.len; i++)
        if (&slow.at[i]->list.claim == g->lists.outside) abort_if_others_wait(me, slow.at[i]);
    for (size_t i = 0; i < slow.len; i++) abort_if_others_wait(me, slow.at[i]);
    vec_done(&slow);
}

void gateway_check_lists(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    if (g->lists.pooled_bytes || g->lists.outside) abort_slow_readers(me);
    for (size_t i = g->lists.waiting.len; i-- > 0;) {
        open_t *o = imap_get(&g->open, g->lists.waiting.at[i]->id);
        if (actor_now_ms(me) - o->list.began_ms < WAIT_MAX_MS) continue;
        gateway_list_done(g, &o->list);
        gateway_send_too_many(me, o, "lists",
                              "Too many large lists are in progress, please try again later.\n");
    }
}

// ---- messages -----------------------------------------------------------------------------------
void gateway_on_list(actor_t *me, const message_t *msg, const void *body) {
    const Api__ListReply *page = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    if (o->join)
        gateway_on_machines(me, o, page);
    else if (page->too_large)
        wait_for_memory(me, o, PAGE_BYTES);
    else if (o->list.is_whole && !is_empty(page->continue_))
        continue_list(me, o, page);
    else
        finish_list(me, o, page);
}

void gateway_on_swept(actor_t *me, const message_t *msg, const void *body) {
    const Api__DeleteCollectionReply *reply = body;
    open_t *o = gateway_open_of(me, msg);
    if (!o) return;
    o->ask = 0;
    if (!reply->list) {
        gateway_send_status(o, answer_deleted(&o->arena, &o->form, o->request.kind, NULL));
        return;
    }
    pieces_t out = {0};
    err_t err = make_answer(o, reply->list, &out);
    gateway_send_made(o, 200, err, &out);
}
