// An actor with two equal modules, and a server that replies or refuses.
#include "runtime/actor/module.h"
#include "runtime/base/text.h"
#include "runtime/sim/sim.h"
#include "support/leaks.h"

#define MODULES(ROW) ROW(A, a_module) ROW(B, b_module)
enum { MODULE_NONE, MODULES(MODULE_ID) MODULES_END };
MODULES(MODULE_DECLARE)

typedef struct {
    modules_t modules;
    struct module_case *test;
} module_owner_t;

typedef struct module_case {
    void (*act)(actor_t *me); // runs when the modules have started
    text_t calls;
} module_case_t;

static text_t *calls(actor_t *me) { return &((module_owner_t *)actor_state(me))->test->calls; }

static void note(actor_t *me, size_t row, const char *what, uint64_t id) {
    int *count = module_state(me, row);
    text_addf(calls(me), "%c%d %s %llu; ", row == MODULE_A ? 'a' : 'b', ++*count, what,
              (unsigned long long)id);
}

static void a_timer(actor_t *me, uint64_t id) { note(me, MODULE_A, "timer", id); }
static void b_timer(actor_t *me, uint64_t id) { note(me, MODULE_B, "timer", id); }
static void a_reply(actor_t *me, const message_t *msg, const void *body) {
    note(me, MODULE_A, "reply", tag_id(msg->tag));
}
static void b_reply(actor_t *me, const message_t *msg, const void *body) {
    note(me, MODULE_B, "reply", tag_id(msg->tag));
}
static void b_other(actor_t *me, const message_t *msg, const void *body) {
    note(me, MODULE_B, "other", tag_id(msg->tag));
}
static void a_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    note(me, MODULE_A, failure->why, tag_id(msg->tag));
}
static void b_failure(actor_t *me, const message_t *msg, const module_failure_t *failure) {
    cr_expect_eq(failure->err, ERR_FORBIDDEN);
    note(me, MODULE_B, failure->why, tag_id(msg->tag));
}

const module_t a_module = {.state_size = sizeof(int),
                           .on_timer = a_timer,
                           .replies = {{&actor__done__descriptor, a_reply}},
                           .on_failure = a_failure};
const module_t b_module = {.state_size = sizeof(int),
                           .on_timer = b_timer,
                           .replies = {{&actor__done__descriptor, b_reply}},
                           .on_other_reply = b_other,
                           .on_failure = b_failure};

static err_t start(actor_t *me, const void *args, why_t *why) {
    static const module_t *const rows[] = {MODULES(MODULE_ROW)};
    module_owner_t *self = actor_state(me);
    self->test = (module_case_t *)args;
    modules_init(me, rows, MODULES_END);
    modules_start(me);
    self->test->act(me);
    return ERR_OK;
}

static const handler_t owner_rows[] = {{&actor__done__descriptor, modules_on_reply},
                                       {&actor__faults__descriptor, modules_on_reply},
                                       {&actor__failure__descriptor, modules_on_failure},
                                       {NULL}};
static const actor_def_t owner = {.role = "test",
                                  .state_size = sizeof(module_owner_t),
                                  .start = start,
                                  .handlers = owner_rows,
                                  .settle = modules_settle,
                                  .on_timer = modules_on_timer,
                                  .stop = modules_stop};

static void echo(actor_t *me, const message_t *msg, const void *body) {
    actor_reply(me, msg, body);
}
static void refuse(actor_t *me, const message_t *msg, const void *body) {
    actor_fail(me, msg, ERR_FORBIDDEN, "refused");
}
static const handler_t server_rows[] = {{&actor__done__descriptor, echo},
                                        {&actor__faults__descriptor, echo},
                                        {&actor__list_faults__descriptor, refuse},
                                        {NULL}};
static const actor_def_t server = {.role = "server", .handlers = server_rows};

static void ask(actor_t *me, const ProtobufCMessageDescriptor *type, size_t row, uint64_t id) {
    actor_ask(me, "server/s", msg_new(actor_arena(me), type), 1000, module_tag(row, id));
}

static void expect_calls(void (*act)(actor_t *me), const char *wanted) {
    module_case_t test = {act, TEXT_HEAP};
    sim_t *sim = sim_new(1);
    why_t why;
    cr_assert_eq(sim_spawn(sim, "h", "p", &server, "s", NULL, &why), ERR_OK);
    cr_assert_eq(sim_spawn(sim, "h", "p", &owner, "o", &test, &why), ERR_OK);
    sim_run_for(sim, 2000);
    sim_destroy(&sim);
    cr_expect_str_eq(text_str(&test.calls), wanted);
    text_done(&test.calls);
    ASSERT_NO_LEAKS();
}

static void ask_for_replies(actor_t *me) {
    ask(me, &actor__done__descriptor, MODULE_B, 7);
    ask(me, &actor__done__descriptor, MODULE_A, (1ULL << TAG_ID_BITS) - 1);
    ask(me, &actor__done__descriptor, MODULE_NONE, 0);
}
Test(module, a_reply_reaches_only_the_module_that_asked)
{ expect_calls(ask_for_replies, "b1 reply 7; a1 reply 72057594037927935; "); }

static void ask_for_failures(actor_t *me) {
    ask(me, &actor__list_faults__descriptor, MODULE_B, 3);
    ask(me, &actor__list_faults__descriptor, MODULE_A, 0);
    ask(me, &actor__list_faults__descriptor, MODULE_NONE, 0);
}
Test(module, a_failure_reaches_only_the_module_that_asked)
{ expect_calls(ask_for_failures, "b1 refused 3; a1 refused 0; "); }

static void set_timers(actor_t *me) {
    actor_timer(me, module_tag(MODULE_B, 5), 10);
    actor_timer(me, module_tag(MODULE_A, 5), 20);
    actor_timer(me, module_tag(MODULE_B, 6), 30);
}
Test(module, a_timer_reaches_only_the_module_that_set_it)
{ expect_calls(set_timers, "b1 timer 5; a1 timer 5; b2 timer 6; "); }

static void ask_for_unlisted(actor_t *me) {
    ask(me, &actor__faults__descriptor, MODULE_A, 1);
    ask(me, &actor__faults__descriptor, MODULE_B, 2);
}
Test(module, an_unlisted_reply_is_dropped_unless_the_module_takes_others)
{ expect_calls(ask_for_unlisted, "b1 other 2; "); }
