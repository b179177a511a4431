// Three and five members of the store in virtual time, under everything that goes wrong at once:
// power cuts at any write, kills, slow disks, partitions one way and both, loss, duplication,
// reordering, hand-overs. What must hold: tests/support/store_world.h.
//
// TROUPE_SIM_SEEDS: how many seeds; TROUPE_SIM_FIRST: the first one.
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "tests/support/leaks.h"
#include "tests/support/seeds.h"
#include "tests/support/store_world.h"

enum { TROUBLE_MS = 2500, PAUSE_MS = 200, LONG_OUTAGE_MS = 600 };
enum { TERMS_MAX = 32, VOTE_SEEDS = 60 };

// ---- trouble ------------------------------------------------------------------------------------
static void set_rule(world_t *w, Actor__FaultRule__Kind kind, const char *name, const char *from,
                     const char *to, double probability, bool both_ways) {
    Actor__FaultRule rule = {.base = PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    rule.kind = kind;
    rule.name = name;
    rule.from = from;
    rule.to = to;
    rule.type = "";
    rule.probability = probability;
    rule.both_ways = both_ways;
    if (kind == ACTOR__FAULT_RULE__KIND__DELAY) rule.delay_ms = 20, rule.jitter_ms = 60;
    sim_set_fault(w->sim, &rule);
}

static void bad_net(world_t *w) {
    rng_t *rng = sim_rng(w->sim);
    size_t one = rng_below(rng, w->members), other = rng_below(rng, w->members);
    switch (rng_below(rng, 7)) {
    case 0:
        set_rule(w, ACTOR__FAULT_RULE__KIND__DROP, "loss", "store/*", "store/*", 0.1, true);
        break;
    case 1:
        set_rule(w, ACTOR__FAULT_RULE__KIND__DUPLICATE, "twice", "store/*", "store/*", 0.2, true);
        break;
    case 2:
        set_rule(w, ACTOR__FAULT_RULE__KIND__REORDER, "order", "store/*", "store/*", 0.2, true);
        break;
    case 3:
        set_rule(w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[one], "store/*", 0,
                 rng_chance(rng, 0.5));
        break;
    case 4:
        set_rule(w, ACTOR__FAULT_RULE__KIND__PARTITION, "pair", world_stores[one],
                 world_stores[other], 0, rng_chance(rng, 0.5));
        break;
    case 5:
        set_rule(w, ACTOR__FAULT_RULE__KIND__DELAY, "late", world_stores[one], "store/*", 0.5,
                 true);
        break;
    case 6:
        set_rule(w, ACTOR__FAULT_RULE__KIND__DROP, "clients", "admin/*", "store/*", 0.05, true);
        break;
    }
}

static void hand_over(world_t *w, size_t to) {
    Store__LeaderTransfer body = {.base =
                                      PROTOBUF_C_MESSAGE_INIT(&store__leader_transfer__descriptor)};
    body.member = (char *)world_names[to];
    sim_tell(w->sim, "test/admin", "store", &body.base);
}

static void trouble(world_t *w) {
    rng_t *rng = sim_rng(w->sim);
    size_t i = rng_below(rng, w->members);
    switch (rng_below(rng, 11)) {
    case 0:
    case 1: files_fake_cut_after(w->hosts[i].files, rng_below(rng, 40)); break;
    case 2: world_power_cut(w, i); break;
    case 3: sim_kill(w->sim, world_stores[i], "test"); break;
    case 4: sim_kill(w->sim, world_disks[i], "test"); break;
    case 5: hand_over(w, i); break;
    case 6: sim_clear_faults(w->sim); break;
    // So long that the others cut their logs: it comes back to a snapshot.
    case 7: world_outage(w, i, LONG_OUTAGE_MS); break;
    default: bad_net(w); break;
    }
}

static void play(world_t *w, int64_t length_ms) { world_play(w, length_ms, PAUSE_MS, trouble); }

typedef struct {
    size_t members;
    bool has_witness, lease_reads;
    double drift;
    uint64_t seeds;
    size_t least_acked; // of one seed
} series_t;

static void open_one(world_t *w, const series_t *s, uint64_t seed) {
    world_open(w, seed, s->members, s->has_witness);
    w->drift = s->drift;
    for (size_t i = 0; i < s->members; i++) w->hosts[i].store.lease_reads = s->lease_reads;
}

static void run_seeds(const series_t *s) {
    log_set_level(LOG_LEVEL_ERROR);
    size_t all = 0, snapshots = 0, lease_ends = 0;
    uint64_t first = seed_first(1), seeds = seeds_count(s->seeds);
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        world_t w;
        open_one(&w, s, seed);
        play(&w, TROUBLE_MS);
        all += w.report.writes;
        lease_ends += w.report.expiries;
        for (size_t i = 0; i < s->members; i++) snapshots += world_got_a_snapshot(&w.hosts[i]);
        cr_assert_eq(w.fault[0], 0, "%zu members, seed %llu: %s", s->members,
                     (unsigned long long)seed, w.fault);
        world_close(&w);
    }
    cr_assert_gt(all, s->least_acked * seeds, "only %zu writes were acknowledged", all);
    cr_assert(seeds < 5 || snapshots > 0, "nobody ever lagged behind the cut log");
    cr_assert(seeds < 5 || lease_ends > 0, "no lease came to its end by itself");
}

// Seeds that found something once: a log whose segment began with a replaced entry; two leaders'
// snapshots under one id.
Test(store_cluster, what_was_found_once_is_not_found_again)
{
    static const struct {
        size_t members;
        uint64_t seed;
    } found[] = {{3, 102673}, {5, 104062}, {5, 104808}};
    log_set_level(LOG_LEVEL_ERROR);
    for (size_t i = 0; i < LENGTH_OF(found); i++) {
        world_t w;
        world_open(&w, found[i].seed, found[i].members, false);
        play(&w, TROUBLE_MS);
        cr_assert_eq(w.fault[0], 0, "seed %llu: %s", (unsigned long long)found[i].seed, w.fault);
        world_close(&w);
    }
    ASSERT_NO_LEAKS();
}

Test(store_cluster, three_members_lose_nothing_and_agree)
{
    run_seeds(&(series_t){.members = 3, .seeds = 60, .least_acked = 50});
    ASSERT_NO_LEAKS();
}

Test(store_cluster, five_members_lose_nothing_and_agree)
{
    run_seeds(&(series_t){.members = 5, .seeds = 25, .least_acked = 50});
    ASSERT_NO_LEAKS();
}

Test(store_cluster, two_members_and_a_witness_lose_nothing_and_agree)
{
    run_seeds(&(series_t){.members = 3, .has_witness = true, .seeds = 25, .least_acked = 20});
    ASSERT_NO_LEAKS();
}

// The faster of two clocks gains at most the 10 % that a lease allows for.
static const double DRIFT_ALLOWED = 0.047;

Test(store_cluster, reads_by_lease_show_all_that_was_acknowledged)
{
    run_seeds(&(series_t){
        .members = 3, .lease_reads = true, .drift = DRIFT_ALLOWED, .seeds = 25, .least_acked = 50});
    ASSERT_NO_LEAKS();
}

Test(store_cluster, the_same_seed_gives_the_same_run)
{
    log_set_level(LOG_LEVEL_ERROR);
    uint64_t hash[2];
    for (int i = 0; i < 2; i++) {
        world_t w;
        world_open(&w, 77, 3, false);
        play(&w, 1000);
        hash[i] = sim_trace_hash(w.sim);
        world_close(&w);
    }
    cr_assert_eq(hash[0], hash[1]);
    ASSERT_NO_LEAKS();
}

// Three members serve their clients for so long.
static void serve(world_t *w, uint64_t seed, int64_t ms) {
    log_set_level(LOG_LEVEL_ERROR);
    world_open(w, seed, 3, false);
    world_fill(w);
    sim_run_for(w->sim, ms);
}

static void close_sound(world_t *w) {
    cr_assert_eq(w->fault[0], 0, "%s", w->fault);
    world_close(w);
}

// ---- members come and go ------------------------------------------------------------------------
static err_t change(world_t *w, const ProtobufCMessageDescriptor *type, const char *member,
                    why_t *why) {
    Store__MemberAdd body = {.base = PROTOBUF_C_MESSAGE_INIT(type)}; // all have the name alone
    body.member = (char *)member;
    arena_t arena = {0};
    void *reply;
    err_t err = ERR_UNAVAILABLE;
    for (int tries = 0; tries < 100 && (err_is_retryable(err) || err == ERR_CONFLICT); tries++) {
        if (tries) sim_run_for(w->sim, 50);
        err = sim_ask(w->sim, "test/admin", "store", &body.base, 3000, &arena,
                      &store__member_reply__descriptor, &reply, why);
    }
    arena_done(&arena);
    return err;
}

// NULL: no answer. The arena's.
static Store__StatusReply *status_of(world_t *w, size_t i, arena_t *arena) {
    Store__StatusRequest body = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor)};
    Store__StatusReply *reply = NULL;
    why_t why;
    err_t err = sim_ask(w->sim, "test/admin", world_stores[i], &body.base, 1000, arena,
                        &store__status_reply__descriptor, (void **)&reply, &why);
    return err == ERR_OK ? reply : NULL;
}

static bool role_is(world_t *w, size_t i, const char *role) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    bool is = status && streq(status->role, role);
    arena_done(&arena);
    return is;
}

static bool wait_for_role(world_t *w, size_t i, const char *role) {
    for (int tries = 0; tries < 100; tries++) {
        if (role_is(w, i, role)) return true;
        sim_run_for(w->sim, 50);
    }
    return false;
}

// m4 was in no first configuration; it comes with an empty log, gets a snapshot, then a vote.
Test(store_cluster, a_member_is_added_promoted_and_another_removed)
{
    world_t w;
    why_t why;
    serve(&w, 4, 1500);
    w.members = 4;
    world_host_open(&w, 3, 4);
    w.hosts[3].store.members.len = 3;
    w.hosts[3].store.join = true;
    world_host_start(&w.hosts[3]);
    sim_run_for(w.sim, 1000); // it waits, and disturbs nobody
    cr_assert_eq(change(&w, &store__member_promote__descriptor, "m4", &why), ERR_NOT_FOUND);
    cr_assert_eq(change(&w, &store__member_add__descriptor, "m4", &why), ERR_OK, "%s", why.text);
    cr_assert_eq(change(&w, &store__member_add__descriptor, "m4", &why), ERR_EXISTS);
    cr_assert_eq(change(&w, &store__member_promote__descriptor, "m4", &why), ERR_OK, "%s",
                 why.text);
    cr_assert(wait_for_role(&w, 3, "voter"));
    cr_assert(world_got_a_snapshot(&w.hosts[3]));
    cr_assert_eq(change(&w, &store__member_remove__descriptor, "m1", &why), ERR_OK, "%s", why.text);
    cr_assert(wait_for_role(&w, 0, "removed"));
    hand_over(&w, 3);
    sim_run_for(w.sim, 1000);
    sim_kill(w.sim, "store/m2", "test");
    sim_run_for(w.sim, 500);
    world_calm(&w);
    world_check_history(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// Somebody changes the members while everything goes wrong: any of four, any way.
static bool change_somebody(world_t *w) {
    static const ProtobufCMessageDescriptor *const wishes[] = {&store__member_add__descriptor,
                                                               &store__member_promote__descriptor,
                                                               &store__member_remove__descriptor};
    rng_t *rng = sim_rng(w->sim);
    Store__MemberAdd body = {
        .base = PROTOBUF_C_MESSAGE_INIT(wishes[rng_below(rng, LENGTH_OF(wishes))])};
    body.member = (char *)world_names[rng_below(rng, w->members)];
    arena_t arena = {0};
    void *reply;
    why_t why;
    err_t err = sim_ask(w->sim, "test/admin", "store", &body.base, 200, &arena,
                        &store__member_reply__descriptor, &reply, &why);
    arena_done(&arena);
    return err == ERR_OK;
}

Test(store_cluster, members_come_and_go_under_fire_and_nothing_is_lost)
{
    enum { SEEDS = 30 };
    log_set_level(LOG_LEVEL_ERROR);
    uint64_t first = seed_first(1), seeds = seeds_count(SEEDS);
    size_t changes = 0, writes = 0;
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        world_t w;
        world_open(&w, seed, 3, false);
        world_fill(&w);
        w.members = 4;
        world_host_open(&w, 3, seed);
        w.hosts[3].store.members.len = 3;
        w.hosts[3].store.join = true;
        world_host_start(&w.hosts[3]);
        for (int64_t end = sim_now_ms(w.sim) + TROUBLE_MS; sim_now_ms(w.sim) < end;) {
            world_run(&w, rng_between(sim_rng(w.sim), PAUSE_MS / 20, PAUSE_MS));
            if (rng_chance(sim_rng(w.sim), 0.5))
                changes += change_somebody(&w);
            else
                trouble(&w);
        }
        world_calm(&w);
        world_check_history(&w);
        writes += w.report.writes;
        cr_assert_eq(w.fault[0], 0, "seed %llu: %s", (unsigned long long)seed, w.fault);
        world_close(&w);
    }
    cr_assert_gt(writes, 50 * seeds, "only %zu writes were acknowledged", writes);
    cr_assert_gt(changes, seeds, "only %zu changes of members were made", changes);
    ASSERT_NO_LEAKS();
}

static int64_t ms_until_answered(world_t *w);

// Asked once; `type` is that of the wish, a question names it in a MemberTry.
static err_t ask_member(world_t *w, const ProtobufCMessageDescriptor *type, const char *member,
                        Store__MemberTry__WishCase question, why_t *why) {
    Store__MemberAdd body = {.base = PROTOBUF_C_MESSAGE_INIT(type)};
    Store__MemberTry try = {.base = PROTOBUF_C_MESSAGE_INIT(&store__member_try__descriptor)};
    body.member = (char *)member;
    try.wish_case = question;
    try.add = &body;
    arena_t arena = {0};
    void *reply;
    err_t err = sim_ask(w->sim, "test/admin", "store", question ? &try.base : &body.base, 3000,
                        &arena, &store__member_reply__descriptor, &reply, why);
    arena_done(&arena);
    return err;
}

// One of three is dead. Without a second one nothing could be committed any more, its own removal
// neither.
Test(store_cluster, a_removal_that_would_lose_the_majority_is_refused)
{
    world_t w;
    why_t why;
    serve(&w, 5, 1000);
    size_t leader = world_leader(&w), dead = (leader + 1) % 3, alive = (leader + 2) % 3;
    const ProtobufCMessageDescriptor *remove = &store__member_remove__descriptor;
    cr_assert_eq(ask_member(&w, remove, world_names[alive], STORE__MEMBER_TRY__WISH_REMOVE, &why),
                 ERR_OK, "%s", why.text);
    sim_crash_process(w.sim, world_processes[dead]);
    sim_run_for(w.sim, 1500);
    CLEANUP(free_charp) char *silent = str_printf("not reachable: %s.", world_names[dead]);
    for (int question = 0; question < 2; question++) {
        Store__MemberTry__WishCase ask = question ? STORE__MEMBER_TRY__WISH_REMOVE : 0;
        cr_assert_eq(ask_member(&w, remove, world_names[alive], ask, &why), ERR_UNAVAILABLE);
        cr_assert(strstr(why.text, silent), "%s", why.text);
        cr_assert_eq(ask_member(&w, remove, world_names[leader], ask, &why), ERR_UNAVAILABLE);
    }
    cr_assert_eq(ask_member(&w, &store__leader_transfer__descriptor, world_names[dead],
                            STORE__MEMBER_TRY__WISH_TRANSFER, &why),
                 ERR_UNAVAILABLE);
    cr_assert_eq(ask_member(&w, remove, world_names[dead], STORE__MEMBER_TRY__WISH_REMOVE, &why),
                 ERR_OK, "%s", why.text);
    cr_assert(role_is(&w, leader, "voter"));
    uint64_t answered = world_answered(&w);
    sim_run_for(w.sim, 500);
    cr_assert_gt(world_answered(&w), answered);
    cr_assert_eq(ask_member(&w, remove, world_names[dead], 0, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(ask_member(&w, remove, world_names[dead], 0, &why), ERR_NOT_FOUND);
    w.quiet = true;
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// The one knows its leader only, the other heard of the newcomer by an entry of that leader's.
Test(store_cluster, a_newcomer_and_a_follower_find_each_other_without_the_leader)
{
    for (uint64_t seed = 1; seed <= 3; seed++) {
        world_t w;
        why_t why;
        serve(&w, seed, seed * 500);
        size_t leader = world_leader(&w), out = (leader + 1) % 3;
        w.members = 4;
        world_host_open(&w, 3, seed);
        w.hosts[3].store.members.len = 0;
        w.hosts[3].store.join = true;
        world_host_start(&w.hosts[3]);
        cr_assert_eq(change(&w, &store__member_add__descriptor, "m4", &why), ERR_OK, "%s",
                     why.text);
        cr_assert_eq(change(&w, &store__member_promote__descriptor, "m4", &why), ERR_OK, "%s",
                     why.text);
        cr_assert_eq(change(&w, &store__member_remove__descriptor, world_names[out], &why), ERR_OK,
                     "%s", why.text);
        sim_crash_process(w.sim, world_processes[leader]);
        cr_assert_lt(ms_until_answered(&w), 2000);
        sim_restart_process(w.sim, world_processes[leader]);
        world_calm(&w);
        world_check_history(&w);
        close_sound(&w);
    }
    ASSERT_NO_LEAKS();
}

// Who believes it, and throws the folder away, would come back as a voter that forgot its votes.
Test(store_cluster, a_removal_that_may_be_undone_is_not_told_as_done)
{
    world_t w;
    serve(&w, 21, 1000);
    size_t leader = world_leader(&w), other = (leader + 1) % 3;
    Store__MemberRemove out = {PROTOBUF_C_MESSAGE_INIT(&store__member_remove__descriptor)};
    out.member = world_names[other];
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[leader], "store/*", 0,
             true);
    err_t told[2];
    for (int i = 0; i < 2; i++) {
        arena_t arena = {0};
        void *reply;
        why_t why;
        told[i] = sim_ask(w.sim, "test/admin", world_stores[leader], &out.base, 50, &arena,
                          &store__member_reply__descriptor, &reply, &why);
        arena_done(&arena);
    }
    cr_assert_eq(told[0], ERR_TIMEOUT, "%s", err_text(told[0]));
    cr_assert_eq(told[1], ERR_CONFLICT, "%s", err_text(told[1]));
    sim_clear_faults(w.sim);
    world_calm(&w);
    world_check_history(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// People ask whom they reach; an API server is told to look for the leader itself.
Test(store_cluster, an_administrator_may_ask_any_member)
{
    world_t w;
    serve(&w, 11, 1000);
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    Store__LeaseQuery leases = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_query__descriptor)};
    Store__StatusRequest status = {.base =
                                       PROTOBUF_C_MESSAGE_INIT(&store__status_request__descriptor)};
    range.key = world_data("k/");
    range.range_end = world_data("k0");
    size_t leader = world_leader(&w);
    arena_t arena = {0};
    why_t why;
    for (size_t i = 0; i < w.members; i++) {
        Store__RangeReply *keys = NULL;
        int64_t least = w.load.told;
        cr_assert_eq(sim_ask(w.sim, "admin/a", world_stores[i], &range.base, 1000, &arena,
                             &store__range_reply__descriptor, (void **)&keys, &why),
                     ERR_OK, "%s: %s", world_names[i], why.text);
        cr_assert(keys->revision >= least && keys->n_kvs > 0);
        void *reply;
        cr_assert_eq(sim_ask(w.sim, "admin/a", world_stores[i], &leases.base, 1000, &arena,
                             &store__lease_reply__descriptor, &reply, &why),
                     ERR_OK, "%s: %s", world_names[i], why.text);
        cr_assert_eq(sim_ask(w.sim, "apiserver/a", world_stores[i], &range.base, 1000, &arena,
                             &store__range_reply__descriptor, &reply, &why),
                     i == leader ? ERR_OK : ERR_NOT_LEADER);
        for (size_t j = 0; j < w.members; j++) {
            Store__StatusReply *of = NULL;
            status.member = world_names[j];
            cr_assert_eq(sim_ask(w.sim, "admin/a", world_stores[i], &status.base, 1000, &arena,
                                 &store__status_reply__descriptor, (void **)&of, &why),
                         ERR_OK, "%s of %s: %s", world_names[i], world_names[j], why.text);
            cr_assert_str_eq(of->member, world_names[j]);
        }
        status.member = "m9";
        cr_assert_eq(sim_ask(w.sim, "admin/a", world_stores[i], &status.base, 1000, &arena,
                             &store__status_reply__descriptor, &reply, &why),
                     ERR_NOT_FOUND);
    }
    arena_done(&arena);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

typedef struct {
    const world_t *w;
    uint64_t before;
} answer_t;
static bool is_answered(void *arg) {
    const answer_t *answer = arg;
    return world_answered(answer->w) > answer->before;
}

// How long until a client is answered again.
static int64_t ms_until_answered(world_t *w) {
    int64_t begin = sim_now_ms(w->sim);
    answer_t answer = {w, world_answered(w)};
    cr_assert(sim_run_until(w->sim, is_answered, &answer, 10000));
    return sim_now_ms(w->sim) - begin;
}

// Heartbeats go on while its disk hangs: nobody would miss it, if it did not go by itself.
Test(store_cluster, a_leader_whose_disk_hangs_hands_over)
{
    world_t w;
    serve(&w, 9, 1000);
    size_t stuck = world_leader(&w);
    cr_assert_lt(stuck, w.members);
    files_fake_set_delay(w.hosts[stuck].files, 20 * 1000 * 1000, 20 * 1000 * 1000);
    sim_run_for(w.sim, 2500);
    cr_assert_lt(ms_until_answered(&w), 500);
    cr_assert_neq(world_leader(&w), stuck);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

static bool has_mark(const world_host_t *host) {
    file_t *mark = NULL;
    err_t err = files_open(host->files, "/d/" DISK_REJOIN_MARK, FILE_OPEN_READ, &mark, NULL);
    file_close(&mark);
    return err == ERR_OK;
}

// Its folder is lost. *The member is down.*
static void lose_folder(world_t *w, size_t i, uint64_t seed) {
    kv_destroy(&w->hosts[i].kv);
    files_fake_destroy(&w->hosts[i].files);
    world_host_open(w, i, seed);
}

// … and a new one with the mark is in its place.
static void rebuild(world_t *w, size_t i, uint64_t seed) {
    world_host_t *host = &w->hosts[i];
    file_t *mark = NULL;
    why_t why;
    lose_folder(w, i, seed);
    cr_assert_eq(files_make_dir(host->files, "/d", &why), ERR_OK);
    cr_assert_eq(files_open(host->files, "/d/" DISK_REJOIN_MARK, FILE_OPEN_CREATE, &mark, &why),
                 ERR_OK);
    file_close(&mark);
    cr_assert_eq(files_sync_dir(host->files, "/d", &why), ERR_OK);
    cr_assert_eq(files_sync_dir(host->files, "/", &why), ERR_OK);
}

// Whatever strikes it and the others meanwhile, it comes back as a voter with everything.
Test(store_cluster, a_member_that_lost_its_folder_is_rebuilt_by_itself)
{
    log_set_level(LOG_LEVEL_ERROR);
    for (uint64_t seed = 1; seed <= 3; seed++) {
        world_t w;
        world_open(&w, seed, 3, false);
        world_fill(&w);
        sim_run_for(w.sim, 1200);
        size_t lost = rng_below(sim_rng(w.sim), w.members);
        sim_crash_process(w.sim, world_processes[lost]);
        rebuild(&w, lost, 100 + seed);
        sim_restart_process(w.sim, world_processes[lost]);
        for (int strikes = 0; strikes < 6; strikes++) {
            world_run(&w, rng_between(sim_rng(w.sim), 50, 500));
            world_power_cut(&w, rng_chance(sim_rng(w.sim), 0.6) ? lost : (lost + 1) % w.members);
        }
        world_calm(&w);
        cr_assert(wait_for_role(&w, lost, "voter"), "seed %llu", (unsigned long long)seed);
        for (int tries = 0; tries < 100 && has_mark(&w.hosts[lost]); tries++)
            sim_run_for(w.sim, 50);
        cr_assert(!has_mark(&w.hosts[lost]), "seed %llu", (unsigned long long)seed);
        world_check(&w);
        cr_assert_eq(w.fault[0], 0, "seed %llu: %s", (unsigned long long)seed, w.fault);
        world_close(&w);
    }
    ASSERT_NO_LEAKS();
}

// The first entries that it gets have a configuration, written when m4 was added, in which it votes.
Test(store_cluster, a_rebuilt_member_that_catches_up_slowly_becomes_a_voter)
{
    world_t w;
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w, 12, 3, false);
    for (size_t i = 0; i < w.members; i++) w.hosts[i].store.log_cut_bytes = 64 << 20; // no snapshot
    world_fill(&w);
    sim_run_for(w.sim, 1000);
    cr_assert_eq(change(&w, &store__member_add__descriptor, "m4", &(why_t){0}), ERR_OK);
    while (world_answered(&w) < 6000) sim_run_for(w.sim, 500);
    size_t lost = (world_leader(&w) + 1) % 3;
    sim_crash_process(w.sim, world_processes[lost]);
    rebuild(&w, lost, 100);
    set_rule(&w, ACTOR__FAULT_RULE__KIND__DROP, "lossy", "store/*", world_stores[lost], 0.7, false);
    sim_restart_process(w.sim, world_processes[lost]);
    for (int ms = 0; !role_is(&w, lost, "voter"); ms++) {
        cr_assert_lt(ms, 120000);
        sim_run_for(w.sim, 1);
    }
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "cut", world_stores[lost], "store/*", 0, true);
    sim_run_for(w.sim, 600);
    world_calm(&w);
    sim_run_for(w.sim, 5000);
    cr_assert(wait_for_role(&w, lost, "voter"));
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// One has all that was acknowledged, another little, and the third forgot that it had it, too: the
// second and the third are two of three, but must elect nobody.
Test(store_cluster, a_rebuilt_member_elects_nobody_before_it_is_taken_in)
{
    world_t w;
    serve(&w, 12, 1000);
    size_t leader = world_leader(&w), behind = (leader + 1) % 3, lost = (leader + 2) % 3;
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[behind], "store/*", 0,
             true);
    sim_run_for(w.sim, 500);
    sim_crash_process(w.sim, world_processes[leader]);
    sim_crash_process(w.sim, world_processes[lost]);
    rebuild(&w, lost, 100);
    sim_run_for(w.sim, 100); // the last answers arrive
    sim_clear_faults(w.sim);
    sim_restart_process(w.sim, world_processes[lost]);
    uint64_t answered = world_answered(&w);
    sim_run_for(w.sim, 3000);
    cr_assert_eq(world_answered(&w), answered);
    sim_restart_process(w.sim, world_processes[leader]);
    world_calm(&w);
    cr_assert(wait_for_role(&w, lost, "voter"));
    world_check(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// As above, but nobody said that the folder was lost: the leader knows it, while it lives.
Test(store_cluster, a_member_that_is_told_what_it_forgot_elects_nobody)
{
    world_t w;
    serve(&w, 12, 1000);
    size_t leader = world_leader(&w), behind = (leader + 1) % 3, lost = (leader + 2) % 3;
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[behind], "store/*", 0,
             true);
    sim_run_for(w.sim, 500);
    sim_crash_process(w.sim, world_processes[lost]);
    lose_folder(&w, lost, 100);
    sim_restart_process(w.sim, world_processes[lost]);
    sim_run_for(w.sim, 150);
    sim_crash_process(w.sim, world_processes[leader]);
    sim_run_for(w.sim, 100); // the last answers arrive
    sim_clear_faults(w.sim);
    uint64_t answered = world_answered(&w);
    sim_run_for(w.sim, 3000);
    cr_assert_eq(world_answered(&w), answered);
    sim_restart_process(w.sim, world_processes[leader]);
    world_calm(&w);
    cr_assert(wait_for_role(&w, lost, "voter"));
    world_check(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

static bool has_read_lease(world_t *w, size_t i) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    cr_assert_not_null(status);
    bool has = status->read_lease;
    arena_done(&arena);
    return has;
}

// The others elect somebody while clients still ask a leader that nobody hears; its clock is slow,
// theirs are fast.
static bool cut_off_leader_reads_stale(uint64_t seed, double drift) {
    world_t w;
    open_one(&w, &(series_t){.members = 3, .lease_reads = true}, seed);
    w.no_locks = true; // store leases do not bear clocks that lie
    world_fill(&w);
    sim_run_for(w.sim, 1000);
    size_t leader = world_leader(&w);
    for (size_t i = 0; i < w.members; i++)
        sim_skew(w.sim, world_processes[i], 0, i == leader ? -drift : drift);
    sim_run_for(w.sim, 500);
    cr_assert(has_read_lease(&w, leader));
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[leader], "store/*", 0,
             true);
    sim_run_for(w.sim, 2000);
    cr_assert_neq(world_leader(&w), leader);
    cr_assert(!has_read_lease(&w, leader));
    world_judge(&w);
    cr_assert(!w.fault[0] || strstr(w.fault, "it began when this revision was known"), "%s",
              w.fault);
    bool is_stale = w.fault[0];
    world_close(&w);
    return is_stale;
}

Test(store_cluster, a_leader_that_is_cut_off_reads_no_longer_than_its_lease)
{
    log_set_level(LOG_LEVEL_ERROR);
    for (uint64_t seed = 1; seed <= 3; seed++)
        cr_assert(!cut_off_leader_reads_stale(seed, DRIFT_ALLOWED), "seed %llu",
                  (unsigned long long)seed);
    ASSERT_NO_LEAKS();
}

// Clocks that drift more than was promised are found out: else the test above checks nothing.
Test(store_cluster, canary_a_lease_on_clocks_that_lie_is_caught)
{
    log_set_level(LOG_LEVEL_ERROR);
    uint64_t seed = 1;
    while (seed <= 8 && !cut_off_leader_reads_stale(seed, 0.7)) seed++;
    cr_assert_leq(seed, 8);
    fprintf(stderr, "caught by seed %llu\n", (unsigned long long)seed);
    ASSERT_NO_LEAKS();
}

// Connections that break tell it before any timeout does.
Test(store_cluster, a_leader_that_dies_is_replaced_at_once)
{
    world_t w;
    serve(&w, 10, 1000);
    sim_crash_process(w.sim, world_processes[world_leader(&w)]);
    cr_assert_lt(ms_until_answered(&w), 150);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// ---- store leases -------------------------------------------------------------------------------
static err_t ask_lease(world_t *w, const char *to, const ProtobufCMessage *body, why_t *why) {
    arena_t arena = {0};
    void *reply;
    err_t err = sim_ask(w->sim, "test/holder", to, body, 200, &arena,
                        &store__lease_reply__descriptor, &reply, why);
    arena_done(&arena);
    return err;
}

static err_t ask_keep_alive(world_t *w, const char *to, int64_t id, why_t *why) {
    Store__LeaseKeepAlive body = {
        .base = PROTOBUF_C_MESSAGE_INIT(&store__lease_keep_alive__descriptor)};
    body.id = id;
    return ask_lease(w, to, &body.base, why);
}

static void keep_alive(world_t *w, int64_t id) {
    why_t why;
    err_t err = ERR_UNAVAILABLE;
    for (int tries = 0; tries < 100 && err_is_retryable(err); tries++) {
        if (tries) sim_run_for(w->sim, 10);
        err = ask_keep_alive(w, "store", id, &why);
    }
    cr_assert_eq(err, ERR_OK, "%s", why.text);
}

static void write_key(world_t *w, const char *key, int64_t lease) {
    Store__PutOp put = {.base = PROTOBUF_C_MESSAGE_INIT(&store__put_op__descriptor)};
    put.key = world_data(key);
    put.lease = lease;
    Store__Op op = {.base = PROTOBUF_C_MESSAGE_INIT(&store__op__descriptor)}, *ops[] = {&op};
    op.op_case = STORE__OP__OP_PUT;
    op.put = &put;
    Store__TxnRequest txn = {.base = PROTOBUF_C_MESSAGE_INIT(&store__txn_request__descriptor)};
    txn.then = ops;
    txn.n_then = 1;
    arena_t arena = {0};
    why_t why;
    void *reply;
    cr_assert_eq(sim_ask(w->sim, "test/holder", "store", &txn.base, 2000, &arena,
                         &store__txn_reply__descriptor, &reply, &why),
                 ERR_OK, "%s", why.text);
    arena_done(&arena);
}

static void take_lock(world_t *w, const char *key, int64_t lease, int64_t ttl_ms) {
    Store__LeaseGrant grant = {.base = PROTOBUF_C_MESSAGE_INIT(&store__lease_grant__descriptor)};
    grant.id = lease;
    grant.ttl_ms = ttl_ms;
    why_t why;
    err_t err = ERR_UNAVAILABLE;
    for (int tries = 0; tries < 100 && err_is_retryable(err); tries++) {
        sim_run_for(w->sim, 50);
        err = ask_lease(w, "store", &grant.base, &why);
    }
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    write_key(w, key, lease);
}

// Is the key there, and what is the store's revision?
static bool has_key(world_t *w, const char *key, int64_t *ret_revision) {
    Store__RangeRequest range = {.base =
                                     PROTOBUF_C_MESSAGE_INIT(&store__range_request__descriptor)};
    range.key = world_data(key);
    arena_t arena = {0};
    Store__RangeReply *reply = NULL;
    why_t why;
    err_t err = ERR_UNAVAILABLE;
    for (int tries = 0; tries < 100 && err != ERR_OK; tries++) {
        if (tries) sim_run_for(w->sim, 20);
        err = sim_ask(w->sim, "test/holder", "store", &range.base, 200, &arena,
                      &store__range_reply__descriptor, (void **)&reply, &why);
    }
    cr_assert_eq(err, ERR_OK, "%s", why.text);
    bool has = reply->n_kvs > 0;
    *ret_revision = reply->revision;
    arena_done(&arena);
    return has;
}

static uint64_t term_of(world_t *w, size_t i) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    uint64_t term = status ? status->term : 0;
    arena_done(&arena);
    return term;
}

// One after the other every leader dies, hands over, is cut off: who is kept alive stays. Its end
// is one entry of the log: a member that replays it comes to the same, and no later leader ends it
// again.
Test(store_cluster, a_lease_outlives_leaders_and_its_end_is_an_entry)
{
    enum { LEASE = 77, TTL_MS = 1000, CHANGES = 9 };
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    int64_t made, now, ended;
    world_open(&w, 21, 3, false);
    w.quiet = true; // one cut each: a second one, while it recovers, nobody here would see
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    take_lock(&w, "lock", LEASE, TTL_MS);
    cr_assert(has_key(&w, "lock", &made));
    uint64_t term = term_of(&w, 0);
    for (int n = 0; n < CHANGES; n++) {
        size_t leader = world_leader(&w);
        if (n % 3 == 0) world_power_cut(&w, leader);
        if (n % 3 == 1) hand_over(&w, (leader + 1) % 3);
        if (n % 3 == 2)
            set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[leader],
                     "store/*", 0, true);
        for (int ms = 0; ms < 2 * TTL_MS; ms += 300) {
            keep_alive(&w, LEASE);
            sim_run_for(w.sim, 300);
        }
        sim_clear_faults(w.sim);
        keep_alive(&w, LEASE);
        cr_assert(has_key(&w, "lock", &now), "gone after change %d", n + 1);
        cr_assert_eq(now, made, "something was written");
    }
    cr_assert_geq(term_of(&w, world_leader(&w)), term + CHANGES);
    keep_alive(&w, LEASE);
    sim_run_for(w.sim, TTL_MS - 300);
    cr_assert(has_key(&w, "lock", &now), "it ended before its time");
    sim_run_for(w.sim, 600);
    cr_assert(!has_key(&w, "lock", &ended), "it did not end");
    cr_assert_eq(ended, made + 1);
    for (size_t i = 0; i < w.members; i++) world_power_cut(&w, i);
    sim_run_for(w.sim, 2 * TTL_MS);
    cr_assert(!has_key(&w, "lock", &now));
    cr_assert_eq(now, ended);
    world_check_members(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// Nothing can be proposed while the leader waits for an heir that does not hear it: not the end of
// a lease either.
Test(store_cluster, a_lease_ends_though_its_time_comes_while_leadership_is_handed_over)
{
    enum { LEASE = 77, TTL_MS = 1000 };
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    why_t why;
    int64_t revision;
    world_open(&w, 32, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    take_lock(&w, "lock", LEASE, TTL_MS);
    keep_alive(&w, LEASE);
    size_t leader = world_leader(&w), heir = (leader + 1) % 3;
    uint64_t term = term_of(&w, leader);
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[heir], "store/*", 0,
             true);
    sim_run_for(w.sim, TTL_MS - 100);
    cr_assert(has_key(&w, "lock", &revision));
    hand_over(&w, heir);
    sim_run_for(w.sim, 150);
    cr_assert(has_key(&w, "lock", &revision), "it ended while nothing can be proposed");
    sim_run_for(w.sim, 200);
    cr_assert(!has_key(&w, "lock", &revision), "it did not end");
    cr_assert_eq(ask_keep_alive(&w, "store", LEASE, &why), ERR_NOT_FOUND);
    cr_assert_eq(term_of(&w, leader), term);
    world_close(&w);
    ASSERT_NO_LEAKS();
}

// ---- history ------------------------------------------------------------------------------------
static int64_t compacted_by(world_t *w, size_t i) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    int64_t revision = status ? status->compact_revision : -1;
    arena_done(&arena);
    return revision;
}

// The time of a leader's mark comes while another leads; then it leads again.
Test(store_cluster, history_is_compacted_whoever_leads)
{
    enum { KEEP_MS = 1000, WRITES = 10 };
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    world_open(&w, 31, 3, false);
    for (size_t i = 0; i < w.members; i++) {
        w.hosts[i].store.history_keep_ms = KEEP_MS;
        w.hosts[i].store.history_keep_revisions = 1;
        world_host_start(&w.hosts[i]);
    }
    sim_run_for(w.sim, 1000);
    size_t first = world_leader(&w);
    int64_t revision = 0;
    for (int n = 0; n < 4; n++) {
        for (int i = 0; i < WRITES; i++, revision++) write_key(&w, "busy", 0);
        hand_over(&w, (first + (n + 1) % 2) % 3);
        sim_run_for(w.sim, 100);
        cr_assert_eq(world_leader(&w), (first + (n + 1) % 2) % 3);
        sim_run_for(w.sim, 3 * KEEP_MS);
        for (size_t i = 0; i < w.members; i++)
            cr_assert_eq(compacted_by(&w, i), revision - 1, "%d: %s", n, world_names[i]);
    }
    world_check_members(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

static uint64_t log_bytes_of(world_t *w, size_t i) {
    CLEANUP(arena_done) arena_t arena = {0};
    return status_of(w, i, &arena)->log_bytes;
}

Test(store_cluster, the_log_that_was_kept_for_a_member_is_cut_when_it_has_caught_up)
{
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    world_open(&w, 32, 3, false);
    for (size_t i = 0; i < w.members; i++) {
        w.hosts[i].store.log_for_peers_bytes = 64 << 20;
        world_host_start(&w.hosts[i]);
    }
    sim_run_for(w.sim, 1000);
    size_t leader = world_leader(&w), absent = (leader + 1) % 3;
    sim_crash_process(w.sim, world_processes[absent]);
    char key[1000] = "";
    memset(key, 'k', sizeof key - 1);
    for (int i = 0; i < 300; i++) write_key(&w, key, 0);
    uint64_t kept = log_bytes_of(&w, leader);
    cr_assert_gt(kept, 300 * sizeof key);
    sim_restart_process(w.sim, world_processes[absent]);
    sim_run_for(w.sim, 5000);
    write_key(&w, "small", 0); // the disk reports the log's size with a sync
    cr_assert_lt(log_bytes_of(&w, leader), kept / 3);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// A leader that is cut off is asked to keep a lease alive for as long as it answers; by how much
// the lease ended before what it promised.
static int64_t promised_too_long_ms(uint64_t seed) {
    enum { LEASE = 77, TTL_MS = 600 };
    world_t w;
    why_t why;
    world_open(&w, seed, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    take_lock(&w, "lock", LEASE, TTL_MS);
    size_t leader = world_leader(&w);
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "alone", world_stores[leader], "store/*", 0,
             true);
    int64_t promised_ms = sim_now_ms(w.sim), revision;
    for (err_t err = ERR_OK; err != ERR_NOT_LEADER; sim_run_for(w.sim, 5)) {
        int64_t asked_ms = sim_now_ms(w.sim);
        err = ask_keep_alive(&w, world_stores[leader], LEASE, &why);
        if (err == ERR_OK) promised_ms = asked_ms + TTL_MS;
    }
    while (has_key(&w, "lock", &revision)) sim_run_for(w.sim, 5);
    int64_t early_ms = promised_ms - sim_now_ms(w.sim);
    world_close(&w);
    return early_ms;
}

Test(store_cluster, a_leader_that_is_cut_off_promises_no_lease)
{
    log_set_level(LOG_LEVEL_ERROR);
    for (uint64_t seed = 1; seed <= 5; seed++)
        cr_assert_leq(promised_too_long_ms(seed), 0, "seed %llu", (unsigned long long)seed);
    ASSERT_NO_LEAKS();
}

// ---- a witness at its limit ---------------------------------------------------------------------
static bool has_alarm(world_t *w, size_t i, const char *text) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    bool has = false;
    for (size_t k = 0; status && k < status->n_problems; k++)
        has = has || strstr(status->problems[k]->message, text);
    arena_done(&arena);
    return has;
}

Test(store_cluster, a_witness_at_its_limit_takes_no_more_and_says_so)
{
    enum { LIMIT = 1500 };
    static const char all_it_can[] = "keeps all it can for a member that is away";
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    world_open(&w, 22, 3, true);
    for (size_t i = 0; i < w.members; i++) w.hosts[i].store.witness_entries = LIMIT;
    world_fill(&w);
    sim_run_for(w.sim, 1500);
    int64_t before = w.load.told;
    sim_crash_process(w.sim, "p2");
    sim_run_for(w.sim, 1000);
    cr_assert_gt(w.load.told, before, "one away, and nothing is written");
    cr_assert(!has_alarm(&w, 0, all_it_can) && !has_alarm(&w, 2, all_it_can));
    for (int tries = 0; tries < 100 && !has_alarm(&w, 2, all_it_can); tries++)
        sim_run_for(w.sim, 100);
    cr_assert(has_alarm(&w, 2, "the witness m3 keeps all it can"));
    cr_assert(has_alarm(&w, 0, "the witness m3 keeps all it can"));
    sim_run_for(w.sim, 500); // what it had taken is committed
    before = w.load.told;
    sim_run_for(w.sim, 2000);
    cr_assert_eq(w.load.told, before, "written without a majority's promise");
    sim_restart_process(w.sim, "p2");
    sim_run_for(w.sim, 2000);
    cr_assert_gt(w.load.told, before, "the member is back, and nothing is written");
    cr_assert(!has_alarm(&w, 0, all_it_can) && !has_alarm(&w, 2, all_it_can));
    world_calm(&w);
    world_check(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// ---- full disks ---------------------------------------------------------------------------------
static err_t change_key(world_t *w, const char *key, bool deletes, why_t *why) {
    static uint8_t value[4096];
    Store__PutOp put = {.base = PROTOBUF_C_MESSAGE_INIT(&store__put_op__descriptor)};
    Store__DeleteOp delete = {.base = PROTOBUF_C_MESSAGE_INIT(&store__delete_op__descriptor)};
    put.key = delete.key = world_data(key);
    put.value = (ProtobufCBinaryData){sizeof value, value};
    Store__Op op = {.base = PROTOBUF_C_MESSAGE_INIT(&store__op__descriptor)}, *ops[] = {&op};
    op.op_case = deletes ? STORE__OP__OP_DELETE : STORE__OP__OP_PUT;
    if (deletes)
        op.delete_ = &delete;
    else
        op.put = &put;
    Store__TxnRequest txn = {.base = PROTOBUF_C_MESSAGE_INIT(&store__txn_request__descriptor)};
    txn.then = ops;
    txn.n_then = 1;
    arena_t arena = {0};
    void *reply;
    err_t err = sim_ask(w->sim, "test/writer", "store", &txn.base, 2000, &arena,
                        &store__txn_reply__descriptor, &reply, why);
    arena_done(&arena);
    return err;
}

static err_t put_key(world_t *w, int number, why_t *why) {
    CLEANUP(free_charp) char *key = str_printf("full/%03d", number);
    return change_key(w, key, false, why);
}

// Who leads has room, but what it writes needs one more.
Test(store_cluster, writes_are_refused_while_no_majority_has_room)
{
    enum { KEYS = 100 };
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    why_t why;
    world_open(&w, 23, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    sim_run_for(w.sim, 2000);
    size_t leader = world_leader(&w), one = (leader + 1) % 3, other = (leader + 2) % 3;
    cr_assert_eq(put_key(&w, 0, &why), ERR_OK, "%s", why.text);
    files_fake_set_capacity(w.hosts[one].files, 1);
    for (int i = 1; i < KEYS; i++) cr_assert_eq(put_key(&w, i, &why), ERR_OK, "%s", why.text);
    CLEANUP(free_charp) char *alarm = str_printf("disk full on %s", world_names[one]);
    cr_assert(has_alarm(&w, leader, alarm));
    files_fake_set_capacity(w.hosts[other].files, 1);
    int written = KEYS;
    err_t err = ERR_OK;
    while (err == ERR_OK && written < 2 * KEYS)
        if ((err = put_key(&w, written, &why)) == ERR_OK) written++;
    cr_assert_eq(err, ERR_DISK_FULL, "%s after %d", why.text, written);
    cr_assert(strstr(why.text, world_names[one]) && strstr(why.text, world_names[other]), "%s",
              why.text);
    cr_assert_eq(world_leader(&w), leader);
    cr_assert_eq(change_key(&w, "full/000", true, &why), ERR_OK, "%s", why.text);
    files_fake_set_capacity(w.hosts[other].files, 0);
    sim_run_for(w.sim, 2 * DISK_LOOK_MS);
    cr_assert_eq(put_key(&w, written, &why), ERR_OK, "%s", why.text);
    files_fake_set_capacity(w.hosts[one].files, 0);
    sim_run_for(w.sim, 2 * DISK_LOOK_MS);
    cr_assert(!has_alarm(&w, leader, "disk full"));
    world_check_members(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

Test(store_cluster, a_leader_with_a_full_disk_hands_over_to_a_majority_with_room)
{
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    why_t why;
    world_open(&w, 23, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    sim_run_for(w.sim, 2000);
    int written = 0;
    for (int round = 0; round < 2; round++) {
        size_t full = world_leader(&w);
        files_fake_set_capacity(w.hosts[full].files, 1);
        while (written < 1000 && put_key(&w, written, &why) == ERR_OK) written++;
        sim_run_for(w.sim, 3000);
        // In the second round two disks are full, and another leader would not help.
        cr_assert_eq(world_leader(&w) == full, round == 1);
        cr_assert_eq(put_key(&w, written, &why), round ? ERR_DISK_FULL : ERR_OK, "%s", why.text);
    }
    for (size_t i = 0; i < w.members; i++) files_fake_set_capacity(w.hosts[i].files, 0);
    sim_run_for(w.sim, 2 * DISK_LOOK_MS);
    cr_assert_eq(put_key(&w, written, &why), ERR_OK, "%s", why.text);
    world_check_members(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// ---- a snapshot on its way ----------------------------------------------------------------------
// How much of one the leader has sent; 0: none is under way.
static uint64_t snapshot_sent(world_t *w, size_t leader, size_t to) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, leader, &arena);
    cr_assert_not_null(status);
    uint64_t sent = 0;
    for (size_t i = 0; i < status->n_peers; i++)
        if (streq(status->peers[i]->member, world_names[to]))
            sent = status->peers[i]->snapshot_sent_bytes;
    arena_done(&arena);
    return sent;
}

static void set_snapshot_rule(world_t *w, Actor__FaultRule__Kind kind, const char *type) {
    Actor__FaultRule rule = {.base = PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    rule.kind = kind;
    rule.name = rule.type = type;
    rule.from = rule.to = "store/*";
    rule.probability = 0.5;
    if (kind == ACTOR__FAULT_RULE__KIND__DELAY) rule.delay_ms = 20;
    sim_set_fault(w->sim, &rule);
}

// Its connection breaks half way, and answers overtake each other: it does not begin again.
Test(store_cluster, a_snapshot_goes_on_where_its_stream_broke)
{
    enum { KEYS = 1500, HALF = 3 << 20 }; // twice what may be under way unacknowledged
    log_set_level(LOG_LEVEL_ERROR);
    world_t w;
    why_t why;
    world_open(&w, 24, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    sim_run_for(w.sim, 2000);
    size_t leader = world_leader(&w), away = (leader + 1) % 3;
    sim_crash_process(w.sim, world_processes[away]);
    for (int i = 0; i < KEYS; i++) cr_assert_eq(put_key(&w, i, &why), ERR_OK, "%s", why.text);
    set_snapshot_rule(&w, ACTOR__FAULT_RULE__KIND__DELAY, "troupe.raft.SnapshotChunk");
    set_snapshot_rule(&w, ACTOR__FAULT_RULE__KIND__REORDER, "troupe.raft.SnapshotAck");
    sim_restart_process(w.sim, world_processes[away]);
    uint64_t sent = 0;
    bool broke = false;
    for (int looks = 0; looks < 10000 && !world_got_a_snapshot(&w.hosts[away]); looks++) {
        uint64_t now = snapshot_sent(&w, leader, away);
        cr_assert(now == 0 || now >= sent, "it began again after %llu bytes",
                  (unsigned long long)sent);
        if (now) sent = now;
        if (broke || sent < HALF) continue;
        broke = true;
        set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "broken", world_stores[leader],
                 world_stores[away], 0, true);
        sim_run_for(w.sim, 1000);
        sim_clear_faults(w.sim);
        set_snapshot_rule(&w, ACTOR__FAULT_RULE__KIND__REORDER, "troupe.raft.SnapshotAck");
    }
    cr_assert(broke && world_got_a_snapshot(&w.hosts[away]));
    world_check_members(&w);
    close_sound(&w);
    ASSERT_NO_LEAKS();
}

// ---- planted bugs -------------------------------------------------------------------------------
// Each must be found within so many seeds: else the checks above check nothing.
static void must_be_caught(canary_t canary, uint64_t seeds_max) {
    log_set_level(LOG_LEVEL_ERROR);
    if (!canary_plant(canary)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= seeds_max; seed++) {
        world_t w;
        world_open(&w, seed, 3, false);
        play(&w, TROUBLE_MS);
        bool caught = w.fault[0];
        if (caught) fprintf(stderr, "caught by seed %llu: %s\n", (unsigned long long)seed, w.fault);
        world_close(&w);
        if (caught) return;
    }
    cr_assert(false, "%s: not within %llu seeds", canary_name(canary),
              (unsigned long long)seeds_max);
}

Test(store_cluster, canary_answers_before_the_sync_are_caught)
{ must_be_caught(CANARY_DISK_ACKS_UNSYNCED, 60); }
Test(store_cluster, canary_a_lease_promised_without_a_round_is_caught)
{
    log_set_level(LOG_LEVEL_ERROR);
    if (!canary_plant(CANARY_STORE_PROMISES_LEASES_UNPROVEN))
        cr_skip_test("this build has no canaries");
    uint64_t seed = 1;
    while (seed <= 10 && promised_too_long_ms(seed) <= 0) seed++;
    cr_assert_leq(seed, 10);
    fprintf(stderr, "caught by seed %llu\n", (unsigned long long)seed);
}
// The leader hands over; with the next one a lease is kept alive for longer than it lasts; then the
// first leads anew. Is the lease still there?
static bool outlives_a_leader_that_returns(uint64_t seed) {
    enum { LEASE = 77, TTL_MS = 600 };
    world_t w;
    int64_t revision;
    world_open(&w, seed, 3, false);
    for (size_t i = 0; i < w.members; i++) world_host_start(&w.hosts[i]);
    take_lock(&w, "lock", LEASE, TTL_MS);
    size_t first = world_leader(&w), next = (first + 1) % 3;
    for (size_t i = 0; i < 2; i++) {
        size_t heir = i ? first : next;
        while (world_leader(&w) != heir) {
            hand_over(&w, heir);
            sim_run_for(w.sim, 50);
        }
        for (int ms = 0; i == 0 && ms < 2 * TTL_MS; ms += TTL_MS / 4) {
            keep_alive(&w, LEASE);
            sim_run_for(w.sim, TTL_MS / 4);
        }
    }
    sim_run_for(w.sim, 100);
    bool is_there = has_key(&w, "lock", &revision);
    world_close(&w);
    return is_there;
}

Test(store_cluster, canary_lease_times_of_an_earlier_leadership_are_caught)
{
    log_set_level(LOG_LEVEL_ERROR);
    cr_assert(outlives_a_leader_that_returns(1));
    if (!canary_plant(CANARY_STORE_FORGETS_LEASE_TIMES)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= 5; seed++) cr_assert_not(outlives_a_leader_that_returns(seed));
}

// Who leads in which term, as the members say.
static void note_leader(world_t *w, size_t i, size_t leader_of_term[static TERMS_MAX]) {
    arena_t arena = {0};
    const Store__StatusReply *status = status_of(w, i, &arena);
    for (size_t k = 0; status && status->term < TERMS_MAX && k < w->members; k++) {
        size_t *leader = &leader_of_term[status->term];
        if (!streq(status->leader, world_names[k])) continue;
        if (*leader && *leader != k + 1)
            snprintf(w->fault, sizeof w->fault, "%s and %s both lead in term %llu",
                     world_names[*leader - 1], world_names[k], (unsigned long long)status->term);
        *leader = k + 1;
    }
    arena_done(&arena);
}

// Whoever leads votes for another and loses its power with that vote. The other leads, unheard by
// the third, and is gone; the two that are left vote again.
static bool has_two_leaders_in_a_term(uint64_t seed) {
    size_t leader_of_term[TERMS_MAX] = {0};
    world_t w;
    serve(&w, seed, 1000);
    size_t voter = world_leader(&w), next = (voter + 1) % 3, third = (voter + 2) % 3;
    set_rule(&w, ACTOR__FAULT_RULE__KIND__PARTITION, "pair", world_stores[next],
             world_stores[third], 0, true);
    hand_over(&w, next);
    world_run(&w, rng_between(sim_rng(w.sim), 0, 4));
    files_fake_cut_after(w.hosts[voter].files, 0);
    world_run(&w, rng_between(sim_rng(w.sim), 1, 10));
    note_leader(&w, next, leader_of_term);
    sim_crash_process(w.sim, world_processes[next]);
    world_run(&w, LONG_OUTAGE_MS);
    note_leader(&w, third, leader_of_term);
    sim_restart_process(w.sim, world_processes[next]);
    bool two = w.fault[0];
    if (two) fprintf(stderr, "seed %llu: %s\n", (unsigned long long)seed, w.fault);
    world_close(&w);
    return two;
}

Test(store_cluster, who_loses_its_power_with_its_vote_votes_but_once)
{
    for (uint64_t seed = 1; seed <= seeds_count(VOTE_SEEDS); seed++)
        cr_assert_not(has_two_leaders_in_a_term(seed));
    ASSERT_NO_LEAKS();
}

Test(store_cluster, canary_a_vote_told_before_it_is_durable_is_caught)
{
    if (!canary_plant(CANARY_STORE_TELLS_VOTES_EARLY)) cr_skip_test("this build has no canaries");
    uint64_t seed = 1;
    while (seed <= VOTE_SEEDS && !has_two_leaders_in_a_term(seed)) seed++;
    cr_assert_leq(seed, VOTE_SEEDS);
}

Test(store_cluster, a_member_that_is_a_little_behind_gets_no_snapshot_after_a_restart)
{
    world_t w;
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w, 5, 3, false);
    for (size_t i = 0; i < w.members; i++) // equal, as by default
        w.hosts[i].store.log_cut_bytes = w.hosts[i].disk.segment_bytes = 4 << 20;
    world_fill(&w);
    sim_run_for(w.sim, 1000);
    size_t behind = (world_leader(&w) + 1) % 3;
    sim_crash_process(w.sim, world_processes[behind]);
    sim_run_for(w.sim, 200);
    for (size_t i = 0; i < w.members; i++) {
        if (i == behind) continue;
        cr_assert_eq(kv_flush(w.hosts[i].kv, NULL), ERR_OK);
        sim_crash_process(w.sim, world_processes[i]);
    }
    for (size_t i = 0; i < w.members; i++) sim_restart_process(w.sim, world_processes[i]);
    sim_run_for(w.sim, 3000);
    cr_assert_lt(world_leader(&w), w.members);
    cr_assert_not(world_got_a_snapshot(&w.hosts[behind]));
    close_sound(&w);
    ASSERT_NO_LEAKS();
}
