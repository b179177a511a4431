// The API's address on three masters, under crashes, freezes, cut cables and changes of the leader.
//
// Store members and address_lease.h are the real ones. An actor stands in for the gateway, and the
// clients' ARP cache is a variable. Two checks:
//
//     no master answers after one of a later term has taken the address
//     within a second of a fault, clients reach another master, unless an election is tied
#include "actors/apiserver/http/address/address_lease.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "tests/support/store_world.h"

enum { MASTERS = 3, FAULTS = 12, MOVE_MS = 1000, REQUEST_MS = 5, SETTLE_MS = 5000 };
enum { REELECT_MS = 500 };
enum { TAG_ASK = 1, TAG_REQUEST };
typedef enum { HIT_CRASH, HIT_FREEZE, HIT_CUT, HIT_TRANSFER, HIT_KILL, HITS } address_fault_t;
static const char *const fault_names[HITS] = {"crash", "freeze", "cut", "transfer", "kill"};

typedef struct {
    world_t world;
    size_t arp;           // the master to which clients send
    size_t cut, answered; // MASTERS: none
    uint64_t newest_term; // of an owner
    int64_t slowest_ms;
} address_world_t;

typedef struct {
    address_world_t *w;
    size_t number;
    address_lease_t lease;
    int64_t asked_ms;
    bool is_asking;
} address_owner_t;

// ---- in place of actors/apiserver/http/address/virtual_address.c -----------------------------------------------
static void on_timer(actor_t *me, uint64_t tag) {
    address_owner_t *self = actor_state(me);
    // actor_beat would keep all masters in step, since they share a clock here.
    actor_timer(me, tag, tag == TAG_ASK ? ADDRESS_LEASE_ASK_MS : REQUEST_MS);
    if (tag != TAG_ASK || self->is_asking) return;
    self->is_asking = true;
    self->asked_ms = actor_now_ms(me);
    actor_ask(me, world_stores[self->number],
              msg_new(actor_arena(me), &store__status_request__descriptor),
              ADDRESS_LEASE_ASK_TIMEOUT_MS, TAG_ASK);
}

static void on_status(actor_t *me, const message_t *msg, const void *body) {
    address_owner_t *self = actor_state(me);
    bool has_failed = ((const ProtobufCMessage *)body)->descriptor == &actor__failure__descriptor;
    self->is_asking = false;
    address_lease_update(&self->lease, has_failed ? NULL : body, self->asked_ms, actor_now_ms(me));
}

static void settle(actor_t *me) {
    address_owner_t *self = actor_state(me);
    address_world_t *w = self->w;
    address_step_t step = address_lease_step(&self->lease, actor_now_ms(me));
    if (!self->lease.is_held || w->cut == self->number) return;
    if (step == ADDRESS_STEP_ANNOUNCE) w->arp = self->number;
    if (w->arp == self->number) w->answered = self->number;
    if (self->lease.term > w->newest_term) w->newest_term = self->lease.term;
    if (self->lease.term < w->newest_term && !*w->world.fault)
        snprintf(w->world.fault, sizeof w->world.fault, "two owners answer, %s is the former one",
                 actor_name(me));
}

static err_t start(actor_t *me, const void *args, why_t *why) {
    *(address_owner_t *)actor_state(me) = *(const address_owner_t *)args;
    actor_timer(me, TAG_ASK, rng_between(actor_rng(me), 0, ADDRESS_LEASE_ASK_MS));
    actor_timer(me, TAG_REQUEST, 0);
    return ERR_OK;
}

static const handler_t handlers[] = {{&store__status_reply__descriptor, on_status, "store"},
                                     {&actor__failure__descriptor, on_status},
                                     {NULL}};
static const actor_def_t owner_actor = {.role = "gateway",
                                        .state_size = sizeof(address_owner_t),
                                        .start = start,
                                        .handlers = handlers,
                                        .settle = settle,
                                        .on_timer = on_timer};

// ---- faults -------------------------------------------------------------------------------------
static void cut_cable(address_world_t *w, size_t i) {
    CLEANUP(free_charp) char *actors = str_printf("*/%s", world_names[i]);
    Actor__FaultRule rule = ACTOR__FAULT_RULE__INIT;
    rule.kind = ACTOR__FAULT_RULE__KIND__PARTITION;
    rule.name = "cut", rule.from = actors, rule.to = "*";
    rule.both_ways = rule.border = true;
    sim_set_fault(w->world.sim, &rule);
    w->cut = i;
}

static void begin_fault(address_world_t *w, address_fault_t fault, size_t i) {
    sim_t *sim = w->world.sim;
    const Store__LeaderTransfer transfer = STORE__LEADER_TRANSFER__INIT;
    if (fault == HIT_CRASH) sim_crash_process(sim, world_processes[i]);
    if (fault == HIT_FREEZE) sim_pause(sim, world_processes[i], true);
    if (fault == HIT_CUT) cut_cable(w, i);
    if (fault == HIT_TRANSFER) sim_tell(sim, "test/admin", world_stores[i], &transfer.base);
    if (fault == HIT_KILL) sim_kill(sim, world_stores[i], "simulated");
}

static void end_fault(address_world_t *w, address_fault_t fault, size_t i) {
    if (fault == HIT_CRASH) sim_restart_process(w->world.sim, world_processes[i]);
    if (fault == HIT_FREEZE) sim_pause(w->world.sim, world_processes[i], false);
    sim_clear_faults(w->world.sim);
    w->cut = MASTERS;
}

static bool has_answered(void *arg) { return ((address_world_t *)arg)->answered != MASTERS; }

// A tied election is repeated after at most REELECT_MS, which does not count.
static void await_answer(address_world_t *w, int64_t limit_ms, const char *after) {
    int64_t begun_ms = sim_now_ms(w->world.sim);
    uint64_t next_term = w->newest_term + 1;
    w->answered = MASTERS;
    bool answers = sim_run_until(w->world.sim, has_answered, w, SETTLE_MS);
    int64_t ties = w->newest_term > next_term ? (int64_t)(w->newest_term - next_term) : 0;
    int64_t took_ms = sim_now_ms(w->world.sim) - begun_ms;
    if ((!answers || took_ms > limit_ms + ties * REELECT_MS) && !*w->world.fault)
        snprintf(w->world.fault, sizeof w->world.fault, "no master answers %lld ms after a %s",
                 (long long)limit_ms, after);
    if (limit_ms == MOVE_MS && took_ms > w->slowest_ms) w->slowest_ms = took_ms;
}

// Half of the faults end at a random time, also while the next leader is being elected.
static void hit_owner(address_world_t *w) {
    sim_t *sim = w->world.sim;
    address_fault_t fault = rng_below(sim_rng(sim), HITS);
    size_t owner = w->answered;
    begin_fault(w, fault, owner);
    if (fault <= HIT_CUT && rng_chance(sim_rng(sim), 0.5))
        await_answer(w, MOVE_MS, fault_names[fault]);
    sim_run_for(sim, rng_between(sim_rng(sim), 0, 800));
    end_fault(w, fault, owner);
    sim_run_for(sim, rng_between(sim_rng(sim), 2000, 3000));
    await_answer(w, SETTLE_MS, "fault has ended");
}

static void play(address_world_t *w, uint64_t seed) {
    address_owner_t owners[MASTERS];
    why_t why;
    *w = (address_world_t){.cut = MASTERS, .arp = MASTERS};
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w->world, seed, MASTERS, false);
    for (size_t i = 0; i < MASTERS; i++) {
        CLEANUP(free_charp) char *thread = str_printf("%s/gateway", world_processes[i]);
        owners[i] = (address_owner_t){w, i};
        world_host_start(&w->world.hosts[i]);
        cr_assert_eq(sim_spawn(w->world.sim, world_processes[i], thread, &owner_actor,
                               world_names[i], &owners[i], &why),
                     ERR_OK);
    }
    await_answer(w, SETTLE_MS, "start");
    for (int i = 0; i < FAULTS && !*w->world.fault; i++) hit_owner(w);
    world_close(&w->world);
}

// ---- tests --------------------------------------------------------------------------------------
Test(api_address, it_moves_within_a_second_and_two_owners_never_answer)
{
    address_world_t w;
    int64_t slowest_ms = 0;
    for (uint64_t seed = seed_first(1), n = seeds_count(10); n--; seed++) {
        play(&w, seed);
        cr_assert_str_empty(w.world.fault, "seed %llu: %s", (unsigned long long)seed,
                            w.world.fault);
        if (w.slowest_ms > slowest_ms) slowest_ms = w.slowest_ms;
    }
    play(&w, 135); // a cut cable returns before the former leader has stepped down
    cr_assert_str_empty(w.world.fault);
    cr_log_info("the slowest move took %lld ms", (long long)slowest_ms);
    ASSERT_NO_LEAKS();
}

static void must_be_found(canary_t canary, const char *found_by) {
    address_world_t w;
    if (!canary_plant(canary)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= 5; seed++) {
        play(&w, seed);
        if (strstr(w.world.fault, found_by)) return;
    }
    cr_assert_fail("%s is not found", canary_name(canary));
}

Test(api_address, an_owner_that_does_not_wait_is_found)
{ must_be_found(CANARY_ADDRESS_IS_TAKEN_AT_ONCE, "two owners"); }

Test(api_address, an_owner_that_answers_after_a_pause_is_found)
{ must_be_found(CANARY_ADDRESS_OUTLASTS_PAUSE, "two owners"); }

Test(api_address, an_owner_that_sends_no_announcement_is_found)
{ must_be_found(CANARY_ADDRESS_IS_NOT_ANNOUNCED, "no master answers"); }
