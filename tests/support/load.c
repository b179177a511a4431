#include "tests/support/load.h"
#include "runtime/api/message/msg.h"
#include "tests/support/load_wire.h"

enum {
    RETRY_MS = 50,
    PROGRESS_MS = 200,
};
enum { TAG_FIRST = 1 << 20, TAG_LAST, TIMER_END, TAG_WATCH = 1 << 21 }; // clients' are below

static load_t *load_of(actor_t *me) { return *(load_t **)actor_state(me); }
static int64_t now_us(actor_t *me) { return load_of(me)->options.now_us(me); }
static bool is_over(actor_t *me) { return now_us(me) >= load_of(me)->until_us; }

// ---- keys ---------------------------------------------------------------------------------------
// All that begin with these bytes.
static history_op_t all_of(arena_t *arena, bytes_t prefix) {
    uint8_t *end = arena_dup(arena, prefix.at, prefix.len);
    end[prefix.len - 1]++;
    return (history_op_t){.kind = HISTORY_OP_GET, .key = prefix, .end = {end, prefix.len}};
}

static history_entry_t read_all(actor_t *me) {
    load_t *load = load_of(me);
    arena_t *arena = &load->history.arena;
    history_op_t all = all_of(arena, bytes_of_str(load->options.prefix));
    return (history_entry_t){.kind = HISTORY_GET,
                             .client = (int64_t)load->options.clients,
                             .txn = {.then = arena_dup(arena, &all, sizeof all), .then_len = 1}};
}

// ---- clients ------------------------------------------------------------------------------------
typedef struct {
    actor_t *me;
    const char *chosen;
    uint64_t seen;
} pick_t;
static void pick(void *arg, const char *address, const char *process) {
    pick_t *p = arg;
    if (rng_below(actor_rng(p->me), ++p->seen) == 0)
        p->chosen = arena_strdup(actor_arena(p->me), address);
}

static const char *whom(actor_t *me) {
    pick_t p = {.me = me};
    if (rng_chance(actor_rng(me), load_of(me)->options.any))
        actor_each_known(me, "store", pick, &p);
    return p.chosen ? p.chosen : "store";
}

static void ask_next(actor_t *me, size_t number) {
    load_t *load = load_of(me);
    load_client_t *c = &load->clients[number];
    history_entry_t e = mix_next(&c->mix, &load->history.arena);
    e.invoked_us = now_us(me);
    e.returned_us = INT64_MAX;
    e.outcome = HISTORY_UNKNOWN;
    c->entry = load->history.entries.len;
    c->is_open = true;
    vec_push(&load->history.entries, e);
    actor_ask(me, whom(me), load_request(actor_arena(me), &e), load->options.ask_timeout_ms,
              number);
}

static bool any_open(const load_t *load) {
    for (size_t i = 0; i < load->options.clients; i++)
        if (load->clients[i].is_open) return true;
    return false;
}

static void go_on(actor_t *me, size_t number, bool answered) {
    load_t *load = load_of(me);
    load->clients[number].is_open = false;
    int64_t pause_ms = mix_pause_ms(&load->clients[number].mix, load->options.think_ms);
    if (!is_over(me))
        actor_timer(me, number, pause_ms + (answered ? 0 : RETRY_MS));
    else if (!any_open(load))
        actor_timer(me, TIMER_END, 1);
}

static void client_done(actor_t *me, size_t number, const ProtobufCMessage *body, err_t err) {
    load_t *load = load_of(me);
    load_client_t *c = &load->clients[number];
    history_entry_t *e = &load->history.entries.at[c->entry];
    e->outcome = body ? HISTORY_OK : load_outcome(err);
    load->counts[e->outcome]++;
    if (e->outcome != HISTORY_UNKNOWN) e->returned_us = now_us(me);
    if (body) load_take_answer(&load->history.arena, body, e);
    if (body && e->revision > load->told) load->told = e->revision;
    mix_done(&c->mix, e);
    go_on(me, number, body != NULL);
}

// ---- watches ------------------------------------------------------------------------------------
static void open_watch(actor_t *me, size_t number) {
    load_t *load = load_of(me);
    history_watch_t *w = &load->history.watches.at[number];
    Store__WatchRequest *request =
        MSG_NEW(actor_arena(me), Store__WatchRequest, store__watch_request__descriptor);
    request->key = load_data(w->key);
    request->range_end = load_data(w->end);
    request->from_revision = (w->seen ? w->seen : load->history.base) + 1;
    request->progress_interval_ms = PROGRESS_MS;
    w->events.len = load->whole[number]; // what came behind the last mark comes again
    actor_open(me, whom(me), &request->base, STREAM_WINDOW_DEFAULT, TAG_WATCH + number);
}

static void on_events(actor_t *me, const message_t *msg, const void *body) {
    load_t *load = load_of(me);
    const Store__WatchEvents *events = body;
    size_t number = msg->tag - TAG_WATCH;
    history_watch_t *w = &load->history.watches.at[number];
    if (events->created) return;
    for (size_t i = 0; i < events->n_events; i++)
        load_take_event(&load->history.arena, events->events[i], w);
    if (events->fragment || events->revision < w->seen) return;
    w->seen = events->revision;
    load->whole[number] = w->events.len;
}

// The first one over everything, the others over one sort of key each.
static void add_watch(actor_t *me, size_t number) {
    load_t *load = load_of(me);
    arena_t *arena = &load->history.arena;
    char *prefix = arena_printf(arena, "%s%c", load->options.prefix, "tlra"[number % 4]);
    if (number == 0) prefix = arena_strdup(arena, load->options.prefix);
    history_op_t all = all_of(arena, bytes_of_str(prefix));
    history_watch_t w = {
        .id = (int64_t)number, .from = load->history.base + 1, .key = all.key, .end = all.end};
    vec_push(&load->history.watches, w);
    open_watch(me, number);
}

// ---- the first and the last read ----------------------------------------------------------------
static void ask_all(actor_t *me, uint64_t tag) {
    history_entry_t all = read_all(me);
    load_of(me)->last_asked_us = now_us(me);
    actor_ask(me, "store", load_request(actor_arena(me), &all), load_of(me)->options.ask_timeout_ms,
              tag);
}

static void begin(actor_t *me, revision_t base) {
    load_t *load = load_of(me);
    load->history.base = base;
    if (load->until_us == INT64_MAX && load->options.length_us < INT64_MAX)
        load->until_us = now_us(me) + load->options.length_us;
    load->give_up_us = 0;
    for (size_t i = 0; i < load->options.watches; i++) add_watch(me, i);
    for (size_t i = 0; i < load->options.clients; i++) actor_timer(me, i, 1 + (int64_t)i % 10);
}

static bool watches_have_seen(const load_t *load, revision_t revision) {
    for (size_t i = 0; i < load->history.watches.len; i++)
        if (!load->overtaken[i] && load->history.watches.at[i].seen < revision) return false;
    return true;
}

static void end(actor_t *me) {
    load_t *load = load_of(me);
    if (load->ended) return;
    load->ended = true;
    if (load->options.ended) load->options.ended(load->options.arg);
}

static void on_end_timer(actor_t *me) {
    load_t *load = load_of(me);
    if (!load->give_up_us) {
        load->give_up_us = now_us(me) + LOAD_END_WAIT_MS * 1000;
        ask_all(me, TAG_LAST);
    }
    bool seen = load->last >= 0 && watches_have_seen(load, load->last);
    if (seen || now_us(me) > load->give_up_us)
        end(me);
    else
        actor_timer(me, TIMER_END, 10);
}

static void last_read(actor_t *me, const ProtobufCMessage *body) {
    load_t *load = load_of(me);
    history_entry_t e = read_all(me);
    e.invoked_us = load->last_asked_us;
    e.returned_us = now_us(me);
    load_take_answer(&load->history.arena, body, &e);
    load->last = e.revision;
    vec_push(&load->history.entries, e);
}

// ---- handlers -----------------------------------------------------------------------------------
static void on_answer(actor_t *me, const message_t *msg, const void *body) {
    if (msg->tag == TAG_FIRST)
        begin(me, ((const Store__RangeReply *)body)->revision);
    else if (msg->tag == TAG_LAST)
        last_read(me, body);
    else
        client_done(me, msg->tag, body, ERR_OK);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    load_t *load = load_of(me);
    if (msg->tag == TAG_FIRST && now_us(me) > load->give_up_us)
        end(me); // nobody serves
    else if (msg->tag >= TAG_FIRST)
        actor_timer(me, msg->tag, RETRY_MS);
    else
        client_done(me, msg->tag, NULL, (err_t)((const Actor__Failure *)body)->err);
}

static void on_stream_end(actor_t *me, const message_t *msg, const void *body) {
    load_t *load = load_of(me);
    size_t number = msg->tag - TAG_WATCH;
    load->overtaken[number] =
        load->options.compacts && ((const Actor__StreamEnd *)body)->err == ERR_COMPACTED;
    if (load->overtaken[number])
        load->history.watches.at[number].events.len = load->whole[number];
    else
        actor_timer(me, msg->tag, RETRY_MS);
}

static void on_timer(actor_t *me, uint64_t tag) {
    if (tag == TIMER_END)
        on_end_timer(me);
    else if (tag == TAG_FIRST || tag == TAG_LAST)
        ask_all(me, tag);
    else if (tag >= TAG_WATCH)
        open_watch(me, tag - TAG_WATCH);
    else if (is_over(me))
        go_on(me, tag, true);
    else
        ask_next(me, tag);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    load_of(me)->give_up_us = now_us(me) + LOAD_END_WAIT_MS * 1000;
    actor_timer(me, TAG_FIRST, 1);
    return ERR_OK;
}

static const handler_t handlers[] = {{&store__txn_reply__descriptor, on_answer, NULL},
                                     {&store__range_reply__descriptor, on_answer, NULL},
                                     {&store__lease_reply__descriptor, on_answer, NULL},
                                     {&store__watch_events__descriptor, on_events, NULL},
                                     {&actor__failure__descriptor, on_failure, NULL},
                                     {&actor__stream_end__descriptor, on_stream_end, NULL},
                                     {0}};
const actor_def_t load_actor = {.role = "admin",
                                .state_size = sizeof(void *),
                                .start = start,
                                .handlers = handlers,
                                .on_timer = on_timer};

// ---- life ---------------------------------------------------------------------------------------
void load_init(load_t *load, const load_options_t *options) {
    assert(options->clients > 0 && options->clients <= LOAD_CLIENTS_MAX && options->kinds_len > 0);
    assert(options->watches <= LOAD_WATCHES_MAX && options->think_ms > 0 &&
           options->ask_timeout_ms > 0);
    *load = (load_t){.options = *options, .until_us = INT64_MAX, .last = -1};
    load->clients = mem_new(options->clients * sizeof *load->clients);
    for (size_t i = 0; i < options->clients; i++)
        mix_init(&load->clients[i].mix, (int64_t)i, options->kinds[i % options->kinds_len],
                 options->prefix, options->seed, options->lease_ttl_ms);
}

void load_done(load_t *load) {
    history_done(&load->history);
    free(load->clients);
}

void load_stop(load_t *load) { load->until_us = 0; }
bool load_has_ended(void *load) { return ((load_t *)load)->ended; }

const char *load_complaint(const load_t *load) {
    if (load->last < 0) return "there was no last read";
    return watches_have_seen(load, load->last) ? NULL : "a watch did not come to the end";
}
