#include "runtime/process/moves.h"
#include "runtime/process/system_actor.h"
#include "runtime/base/log.h"

enum { FAR_TIMEOUT_MS = 1000 }; // the asker waits for the first answer

typedef enum { STEP_CHECK, STEP_RETIRE, STEP_GIVE } step_t;

typedef struct {
    step_t step;
    char *address, *process; // owned
    bool is_far;
    size_t left;      // RETIRE: stewards that have not answered
    caller_t *caller; // owned; CHECK: who asked
} departure_t;

static void departure_free(departure_t *d) {
    free(d->address);
    free(d->process);
    caller_drop(&d->caller);
    free(d);
}

static void end_departure(moves_t *m, uint64_t tag) {
    departure_t *d = imap_remove(&m->all, tag);
    if (d) departure_free(d);
}

void moves_done(moves_t *m) {
    size_t at = 0;
    void *d;
    while (imap_next(&m->all, &at, NULL, &d)) departure_free(d);
    imap_done(&m->all);
}

static void place(actor_t *me, const process_options_t *o, const char *address,
                  const char *process) {
    o->tell_parent(o->tell_parent_arg, "place",
                   arena_printf(actor_arena(me), "%s %s", address, process));
}

static void say_done(actor_t *me, const message_t *msg) {
    Actor__Done done = {PROTOBUF_C_MESSAGE_INIT(&actor__done__descriptor)};
    actor_reply(me, msg, &done.base);
}

// ---- those who are away ------------------------------------------------------------------------
typedef struct {
    actor_t *me;
    moves_t *m; // look: those under way
    const process_options_t *o;
    const char *address, *process; // up: who is where
    bool is_missed;
} away_t;

static void each_away(const process_options_t *o, away_t *a,
                      void (*each)(void *of, const char *address, const char *process)) {
    if (o->each_away && o->tell_parent) o->each_away(o->may_move_arg, actor_arena(a->me), each, a);
}

static void watch_one(void *of, const char *address, const char *process) {
    actor_monitor(((away_t *)of)->me, address);
}
void moves_start(actor_t *me, const process_options_t *o) {
    each_away(o, &(away_t){.me = me}, watch_one);
}

void moves_on_down(actor_t *me, uint64_t timer) { actor_timer(me, timer, MOVES_MISSED_MS); }

static void note_process(void *of, const char *address, const char *process) {
    away_t *a = of;
    if (streq(address, a->address)) a->process = arena_strdup(actor_arena(a->me), process);
}
static void follow_one(void *of, const char *address, const char *process) {
    const away_t *a = of;
    bool is_elsewhere = streq(address, a->address) && !is_empty(a->process) &&
                        !streq(a->process, process) && !streq(a->process, a->o->name);
    if (is_elsewhere) place(a->me, a->o, address, a->process);
}
void moves_on_up(actor_t *me, const process_options_t *o, const char *address) {
    away_t a = {.me = me, .o = o, .address = address};
    actor_each_known(me, arena_strndup(actor_arena(me), address, strcspn(address, "/")),
                     note_process, &a);
    each_away(o, &a, follow_one);
}

// ---- steps -------------------------------------------------------------------------------------
static void ask_there(actor_t *me, const departure_t *d, uint64_t tag, bool check) {
    Actor__MoveActor take = {PROTOBUF_C_MESSAGE_INIT(&actor__move_actor__descriptor)};
    take.address = d->address;
    take.to = d->process;
    take.check = check;
    actor_ask(me, arena_printf(actor_arena(me), "system/%s", d->process), &take.base,
              FAR_TIMEOUT_MS, tag);
}

static void retire(actor_t *me, departure_t *d, uint64_t tag) {
    Actor__RetireActor order = {PROTOBUF_C_MESSAGE_INIT(&actor__retire_actor__descriptor)};
    order.address = d->address;
    d->step = STEP_RETIRE;
    d->left = system_ask_stewards(me, &order.base, tag);
}

static bool is_under_way(const moves_t *m, const char *address) {
    size_t at = 0;
    void *d;
    while (imap_next(&m->all, &at, NULL, &d))
        if (streq(((departure_t *)d)->address, address)) return true;
    return false;
}

static uint64_t begin(moves_t *m, departure_t departure) {
    departure_t *d = NEW(departure_t);
    *d = departure;
    uint64_t tag = 1ull << 63 | ++m->last_tag;
    imap_put(&m->all, tag, d);
    return tag;
}

static void give(moves_t *m, actor_t *me, const char *address, const char *process) {
    uint64_t tag =
        begin(m, (departure_t){STEP_GIVE, str_dup(address), str_dup(process), .is_far = true});
    ask_there(me, imap_get(&m->all, tag), tag, false);
}

static void retired(moves_t *m, actor_t *me, const process_options_t *o, uint64_t tag,
                    departure_t *d) {
    // The parent knows first: whatever dies meanwhile, the actor is never in two places.
    place(me, o, d->address, d->process);
    if (d->is_far) {
        give(m, me, d->address, d->process);
        actor_monitor(me, d->address);
    }
    end_departure(m, tag); // other stewards, who do not have it, may still answer
}

static void give_again(void *of, const char *address, const char *process) {
    away_t *a = of;
    const char *there = arena_printf(actor_arena(a->me), "system/%s", process);
    if (actor_is_known(a->me, address)) return;
    a->is_missed = true;
    if (!actor_is_known(a->me, there) || is_under_way(a->m, address) ||
        imap_len(&a->m->all) >= MOVES_MAX)
        return;
    log_warn(address, "no process runs it: it is given to process %s again", process);
    give(a->m, a->me, address, process);
}
void moves_look(moves_t *m, actor_t *me, const process_options_t *o, uint64_t timer) {
    away_t a = {.me = me, .m = m, .o = o};
    each_away(o, &a, give_again);
    if (a.is_missed) moves_on_down(me, timer);
}

void moves_on_answer(moves_t *m, actor_t *me, const process_options_t *o, uint64_t tag, err_t err,
                     const char *why) {
    departure_t *d = imap_get(&m->all, tag);
    if (!d) return;
    if (d->step == STEP_CHECK && !err) {
        Actor__Done done = {PROTOBUF_C_MESSAGE_INIT(&actor__done__descriptor)};
        caller_reply(me, &d->caller, &done.base);
        retire(me, d, tag);
    } else if (d->step == STEP_CHECK) {
        caller_fail(me, &d->caller, err, why);
        end_departure(m, tag);
    } else if (d->step == STEP_RETIRE && !err) {
        retired(m, me, o, tag, d);
    } else if (d->step == STEP_RETIRE) {
        if (--d->left == 0) end_departure(m, tag); // no steward has it
    } else {
        // An answer that was lost may have been a yes: then it is there, or given again.
        if (err) log_error(d->address, "given to process %s: %s", d->process, why);
        if (err && err != ERR_TIMEOUT && err != ERR_UNAVAILABLE) place(me, o, d->address, o->name);
        end_departure(m, tag);
    }
}

// ---- orders ------------------------------------------------------------------------------------
static void take(actor_t *me, const process_options_t *o, const message_t *msg,
                 const Actor__MoveActor *move) {
    why_t why;
    err_t err = o->may_take(o->may_move_arg, move->address, msg->principal, &why);
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    if (!move->check) place(me, o, move->address, o->name); // remembered before it is promised
    say_done(me, msg);
}

static err_t may_leave(const moves_t *m, actor_t *me, const process_options_t *o,
                       const Actor__MoveActor *move, const char **ret_process, bool *ret_far,
                       why_t *why) {
    err_t err = o->may_move(o->may_move_arg, actor_arena(me), move->address, move->to, ret_process,
                            ret_far, why);
    if (err) return err;
    if (imap_len(&m->all) >= MOVES_MAX)
        return why_set(why, ERR_OVERLOADED, "more than %d moves are under way", MOVES_MAX);
    const char *system = arena_printf(actor_arena(me), "system/%s", *ret_process);
    if (*ret_far && !actor_is_known(me, system))
        return why_set(why, ERR_NOT_FOUND, "no process is called %s", *ret_process);
    return ERR_OK;
}

void moves_on_order(moves_t *m, actor_t *me, const process_options_t *o, const message_t *msg,
                    const Actor__MoveActor *move) {
    why_t why;
    const char *process;
    bool is_far = false;
    if (!o->may_move || !o->tell_parent) {
        actor_fail(me, msg, ERR_UNSUPPORTED,
                   "this process has no parent that could remember the move");
        return;
    }
    if (is_empty(move->from)) {
        take(me, o, msg, move);
        return;
    }
    if (msg->principal && has_prefix(msg->from, "system/")) {
        actor_fail(me, msg, ERR_FORBIDDEN, "another process may only offer an actor");
        return;
    }
    err_t err = may_leave(m, me, o, move, &process, &is_far, &why);
    if (err) {
        actor_fail(me, msg, err, why.text);
        return;
    }
    uint64_t tag = begin(m, (departure_t){.address = str_dup(move->address),
                                          .process = str_dup(process),
                                          .is_far = is_far});
    departure_t *d = imap_get(&m->all, tag);
    if (is_far) {
        d->caller = actor_keep_caller(me, msg);
        ask_there(me, d, tag, true);
    } else {
        say_done(me, msg); // at once: it may be the API server itself that goes
        retire(me, d, tag);
    }
}
