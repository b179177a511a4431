#include "actors/simulate/simulate_writer.h"

enum {
    TAG_WITNESS = 1,
    TAG_TURN = TAG_WITNESS + WITNESS_TAGS,
    TURN_MS = 50, // after a failure, and for the watch
};

static simulate_writer_t *self_of(actor_t *me) { return *(simulate_writer_t **)actor_state(me); }

static void tell(simulate_writer_t *w) {
    arena_t arena = {0};
    const char *broken = ledger_broken(&w->ledger, &arena);
    if (broken && !w->book->broken[0])
        snprintf(w->book->broken, sizeof w->book->broken, "%s: %s", w->name, broken);
    arena_done(&arena);
}

static void on_reply(actor_t *me, const message_t *msg, const void *body) {
    simulate_writer_t *w = self_of(me);
    w->book->operations++;
    witness_on_reply(&w->witness, me, msg->tag, body);
    witness_turn(&w->witness, me, !w->book->quiet);
    tell(w);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    simulate_writer_t *w = self_of(me);
    (void)witness_on_failure(&w->witness, me, msg->tag, api_failure(actor_arena(me), body).err);
    tell(w);
}

static void on_events(actor_t *me, const message_t *msg, const void *body) {
    witness_on_events(&self_of(me)->witness, me, body);
    tell(self_of(me));
}

static void on_end(actor_t *me, const message_t *msg, const void *body) {
    witness_on_end(&self_of(me)->witness, (err_t)((const Actor__StreamEnd *)body)->err);
}

static void on_timer(actor_t *me, uint64_t tag) {
    simulate_writer_t *w = self_of(me);
    witness_turn(&w->witness, me, !w->book->quiet);
    actor_timer(me, TAG_TURN, TURN_MS);
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    simulate_writer_t *w = *(simulate_writer_t **)actor_state(me) = (simulate_writer_t *)args;
    ledger_done(&w->ledger);
    *w = (simulate_writer_t){.book = w->book, .name = w->name};
    snprintf(w->object, sizeof w->object, "%s-%lld", w->name, (long long)w->book->checks.rewinds);
    w->witness =
        (witness_t){.ns = "default", .name = w->object, .tag = TAG_WITNESS, .ledger = &w->ledger};
    actor_timer(me, TAG_TURN, TURN_MS);
    return ERR_OK;
}

const char *simulate_writer_missing(const simulate_writer_t *w) {
    if (w->witness.is_busy || w->witness.must_read) return "a writer is not answered";
    return ledger_watch_is_there(&w->ledger) ? NULL : "a writer's watch lags behind";
}

void simulate_writer_close(simulate_writer_t *w) {
    ledger_close(&w->ledger);
    tell(w);
}

void simulate_writer_done(simulate_writer_t *w) { ledger_done(&w->ledger); }

static const handler_t rows[] = {{&api__reply__descriptor, on_reply},
                                 {&actor__failure__descriptor, on_failure},
                                 {&api__watch_events__descriptor, on_events},
                                 {&actor__stream_end__descriptor, on_end},
                                 {0}};
const actor_def_t simulate_writer_actor = {.role = "cli",
                                           .state_size = sizeof(simulate_writer_t *),
                                           .start = start,
                                           .handlers = rows,
                                           .on_timer = on_timer};
