// Three masters under power cuts are recovered from one of them. The other two return with their
// old data, meet the successor, and are rebuilt.
//
// Links refuse members of another cluster, so each cluster has a simulator of its own, and an actor
// in each process passes the Hellos between them. The survivor has real files: its recovery is that
// of `troupe recover`. The checks:
//
//     the old cluster acknowledges nothing after one of its masters has met the successor
//     the new cluster has all that the survivor or the new cluster has acknowledged
//     the new cluster has nothing that the old one wrote after the recovery
#include "runtime/actor/link_cluster.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "runtime/base/vec.h"
#include "store/lineage.h"
#include "store/offline.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include "tests/support/seeds.h"
#include "tests/support/store_world.h"

enum {
    MASTERS = 3,
    NEW_ID = 8,
    STEP_MS = 10,
    HELLO_MS = 100,
    STOP_MS = 200, // from a Hello to the end of the process
    RESTART_MS = 1000,
    WRITE_MS = 40,
    ASK_TIMEOUT_MS = 400,
    SETTLE_MS = 30 * 1000,
};
typedef enum { SIDE_OLD, SIDE_NEW, SIDES } recovery_side_t;

typedef struct recovery_world recovery_world_t;
typedef struct {
    recovery_world_t *w;
    size_t number;
    recovery_side_t side;
    link_member_t hello;
    int64_t back_ms; // it is off until then; 0: it runs
    int64_t met_ms;  // the successor, as an old master; 0: not yet
    bool is_reached; // by the other cluster
} recovery_master_t;

typedef struct {
    recovery_world_t *w;
    recovery_side_t side;
    uint64_t key;
    int64_t asked_ms;
    bool needs_survivor; // another master was off when the request was sent, and still is
} recovery_writer_t;

struct recovery_world {
    world_t sides[SIDES];
    recovery_master_t masters[MASTERS], *survivor;
    recovery_writer_t writers[SIDES];
    char scratch[SCRATCH_PATH_BYTES], *dir;
    rng_t rng;
    int64_t now_ms;
    uint64_t keys;
    VEC(uint64_t) kept, dropped; // keys that the new cluster must have, and must not have
    bool is_recovered;
    char fault[200];
};

#define FAIL(w, ...) (void)(*(w)->fault || snprintf((w)->fault, sizeof(w)->fault, __VA_ARGS__))

static world_host_t *host_of(const recovery_master_t *m) {
    return &m->w->sides[m->side].hosts[m->number];
}

static sim_t *sim_of(const recovery_master_t *m) { return m->w->sides[m->side].sim; }

static bool is_replaced(const recovery_master_t *m) {
    const disk_args_t *disk = &host_of(m)->disk;
    return lineage_check_replaced(disk->files, disk->data_dir, NULL) == ERR_CONFLICT;
}

// ---- in place of the links ----------------------------------------------------------------------
static void exchange_hellos(actor_t *me, uint64_t tag) {
    recovery_master_t *self = *(recovery_master_t **)actor_state(me);
    self->hello = link_cluster_member(actor_cluster(me));
    for (size_t i = 0; i < MASTERS; i++) {
        const recovery_master_t *other = &self->w->masters[i];
        if (other->side == self->side || other->back_ms || !*other->hello.name ||
            !self->is_reached || !other->is_reached)
            continue;
        link_cluster_note_member(actor_cluster(me), &other->hello);
        if (self->side == SIDE_OLD && !self->met_ms) self->met_ms = self->w->now_ms;
    }
    actor_timer(me, tag, HELLO_MS);
}

static err_t start_timer(actor_t *me, const void *args, why_t *why) {
    *(const void **)actor_state(me) = args;
    actor_timer(me, 1, WRITE_MS);
    return ERR_OK;
}

static const handler_t no_handlers[] = {{NULL}};
static const actor_def_t hello_actor = {.role = "hello",
                                        .state_size = sizeof(void *),
                                        .start = start_timer,
                                        .handlers = no_handlers,
                                        .on_timer = exchange_hellos};

// ---- a client of each cluster -------------------------------------------------------------------
static ProtobufCBinaryData key_of(uint64_t *key) {
    return (ProtobufCBinaryData){sizeof *key, (uint8_t *)key};
}

static void write_key(actor_t *me, uint64_t tag) {
    recovery_writer_t *self = *(recovery_writer_t **)actor_state(me);
    recovery_world_t *w = self->w;
    self->key = ++w->keys;
    self->asked_ms = w->now_ms;
    self->needs_survivor = false;
    for (size_t i = 0; i < MASTERS; i++)
        self->needs_survivor |= &w->masters[i] != w->survivor && w->masters[i].back_ms;
    Store__PutOp put = {.base.descriptor = &store__put_op__descriptor, .key = key_of(&self->key)};
    Store__Op op = {.base.descriptor = &store__op__descriptor, .op_case = STORE__OP__OP_PUT};
    op.put = &put;
    const Store__TxnRequest txn = {.base.descriptor = &store__txn_request__descriptor,
                                   .n_then = 1,
                                   .then = (Store__Op *[]){&op}};
    actor_ask(me, "store", &txn.base, ASK_TIMEOUT_MS, tag);
}

static void on_failure(actor_t *me, const message_t *msg, const void *body) {
    actor_timer(me, 1, WRITE_MS);
}

static void on_written(actor_t *me, const message_t *msg, const void *body) {
    const recovery_writer_t *self = *(recovery_writer_t **)actor_state(me);
    recovery_world_t *w = self->w;
    actor_timer(me, 1, WRITE_MS);
    if (self->side == SIDE_OLD && w->is_recovered)
        vec_push(&w->dropped, self->key);
    else if (self->side == SIDE_NEW || self->needs_survivor ||
             streq(msg->from, world_stores[w->survivor->number]))
        vec_push(&w->kept, self->key);
    for (size_t i = 0; self->side == SIDE_OLD && i < MASTERS; i++)
        if (w->masters[i].met_ms && self->asked_ms > w->masters[i].met_ms + STOP_MS)
            FAIL(w, "two clusters serve %lld ms after %s has met its successor",
                 (long long)(self->asked_ms - w->masters[i].met_ms), world_names[i]);
}

static const handler_t writer_handlers[] = {{&store__txn_reply__descriptor, on_written, "store"},
                                            {&actor__failure__descriptor, on_failure},
                                            {NULL}};
static const actor_def_t writer_actor = {.role = "test",
                                         .state_size = sizeof(void *),
                                         .start = start_timer,
                                         .handlers = writer_handlers,
                                         .on_timer = write_key};

// ---- machines -----------------------------------------------------------------------------------
static void spawn(sim_t *sim, const char *process, const actor_def_t *def, const void *args) {
    why_t why;
    cr_assert_eq(sim_spawn(sim, process, process, def, process, args, &why), ERR_OK, "%s",
                 why.text);
}

static void start_master(recovery_master_t *m, recovery_side_t side) {
    *m = (recovery_master_t){m->w, m->number, side, .is_reached = side == SIDE_NEW};
    world_host_t *host = host_of(m);
    host->store.history_keep_ms = -1;
    host->store.join = side == SIDE_NEW;
    if (m == m->w->survivor) {
        host->disk.files = files_real();
        host->disk.reserve_bytes = 1 << 20;
        host->disk.data_dir = host->store.data_dir = m->w->dir;
        host->store.kv = NULL;
        host->store.log_cut_bytes = 0; // a cut waits for RocksDB's threads, which no seed repeats
    }
    world_host_start(host);
    spawn(sim_of(m), world_processes[m->number], &hello_actor, m);
}

static void power_off(recovery_master_t *m, int64_t for_ms) {
    if (!m->back_ms) sim_crash_process(sim_of(m), world_processes[m->number]);
    files_fake_cut_after(host_of(m)->files, UINT64_MAX);
    m->back_ms = m->w->now_ms + for_ms;
    if (!is_replaced(m)) m->met_ms = 0; // it stops at the next Hello
}

// A member that is being rebuilt has changed its cluster: from now on, the links accept it there.
static void follow_cluster(recovery_master_t *m) {
    world_host_t *from = host_of(m), *to = &m->w->sides[SIDE_NEW].hosts[m->number];
    lineage_t lineage;
    if (m->side == SIDE_NEW || m == m->w->survivor || m->back_ms ||
        lineage_read(from->files, from->disk.data_dir, &lineage, NULL) || !lineage.cluster)
        return;
    sim_crash_process(sim_of(m), world_processes[m->number]);
    files_t *files = from->files;
    from->files = to->files;
    to->files = to->disk.files = files;
    files_fake_cut_after(files, UINT64_MAX);
    start_master(m, SIDE_NEW);
}

static void tend(recovery_master_t *m) {
    const char *process = world_processes[m->number];
    if (!m->back_ms &&
        (files_fake_is_cut(host_of(m)->files) || streq(or_empty(sim_gave_up(sim_of(m))), process)))
        power_off(m, RESTART_MS);
    if (m->back_ms && m->back_ms <= m->w->now_ms) {
        m->back_ms = 0;
        m->w->writers[SIDE_OLD].needs_survivor = false;
        sim_restart_process(sim_of(m), process);
    }
    follow_cluster(m);
}

static void run_for(recovery_world_t *w, int64_t ms) {
    for (int64_t end_ms = w->now_ms + ms; w->now_ms < end_ms; w->now_ms += STEP_MS) {
        for (size_t i = 0; i < SIDES; i++) sim_run_for(w->sides[i].sim, STEP_MS);
        for (size_t i = 0; i < MASTERS; i++) tend(&w->masters[i]);
    }
}

// The power goes at once, or at one of the next writes to the disk.
static void run_with_power_cuts(recovery_world_t *w, int cuts) {
    for (int i = 0; i < cuts; i++) {
        recovery_master_t *m = &w->masters[rng_below(&w->rng, MASTERS)];
        if (m != w->survivor && !m->back_ms && rng_chance(&w->rng, 0.5))
            files_fake_cut_after(host_of(m)->files, rng_below(&w->rng, 8));
        else
            power_off(m, rng_between(&w->rng, STEP_MS, RESTART_MS));
        run_for(w, rng_between(&w->rng, 0, 1500));
    }
}

// ---- the story ----------------------------------------------------------------------------------
static bool has_grown(void *arg) {
    const recovery_world_t *w = ((void **)arg)[0];
    return w->kept.len > *(size_t *)((void **)arg)[1];
}

// All masters fail right after an acknowledgement, which the survivor may not have applied yet.
static void lose_quorum_and_recover(recovery_world_t *w) {
    power_off(&w->masters[(w->survivor->number + 1) % MASTERS], SETTLE_MS);
    run_for(w, 2 * (int64_t)RESTART_MS);
    size_t len = w->kept.len;
    (void)sim_run_until(w->sides[SIDE_OLD].sim, has_grown, (void *[]){w, &len}, RESTART_MS);
    for (size_t i = 0; i < MASTERS; i++) power_off(&w->masters[i], rng_between(&w->rng, 500, 1500));
    const char *name = world_names[w->survivor->number];
    const offline_anew_t anew = {.dir = w->dir,
                                 .member = name,
                                 .member_id = store_member_id(name),
                                 .gap = OFFLINE_REVISION_GAP,
                                 .cluster_id = NEW_ID};
    offline_made_t made = {0};
    why_t why;
    cr_assert_eq(offline_recover(&anew, &made, &why), ERR_OK, "%s", why.text);
    free(made.kept);
    w->is_recovered = true;
    start_master(w->survivor, SIDE_NEW);
    spawn(w->sides[SIDE_NEW].sim, "new", &writer_actor, &w->writers[SIDE_NEW]);
}

// An old master that has stopped must stay so, also if it does not reach the successor any more.
static void meet_successor(recovery_world_t *w, recovery_master_t *m) {
    m->is_reached = true;
    run_with_power_cuts(w, 2);
    for (int64_t ms = 0; ms < SETTLE_MS && !is_replaced(m); ms += HELLO_MS) run_for(w, HELLO_MS);
    if (!is_replaced(m)) FAIL(w, "%s does not stop", world_names[m->number]);
    m->is_reached = false;
    run_for(w, 3 * (int64_t)RESTART_MS);
}

static void rebuild(recovery_world_t *w, recovery_master_t *m, const char *mark_text) {
    world_host_t *host = host_of(m);
    CLEANUP(file_close) file_t *mark = NULL;
    why_t why;
    power_off(m, STEP_MS);
    files_fake_destroy(&host->files);
    kv_destroy(&host->kv);
    host->files = host->disk.files = files_fake_new(rng_next(&w->rng));
    host->kv = host->store.kv = kv_map_new();
    cr_assert(!files_make_dir(host->files, "/d", &why) &&
              !files_open(host->files, "/d/" DISK_REJOIN_MARK, FILE_OPEN_CREATE, &mark, &why) &&
              !file_write_at(mark, 0, bytes_of_str(mark_text), &why) && !file_sync(mark, &why) &&
              !files_sync_dir(host->files, "/d", &why));
    m->is_reached = true;
}

static void *ask_new_cluster(recovery_world_t *w, arena_t *arena, const ProtobufCMessage *request,
                             const ProtobufCMessageDescriptor *type) {
    void *reply = NULL;
    (void)sim_ask(w->sides[SIDE_NEW].sim, "test/admin", "store", request, 3000, arena, type, &reply,
                  NULL);
    return reply;
}

static bool all_vote(recovery_world_t *w) {
    CLEANUP(arena_done) arena_t arena = {0};
    const Store__MemberList list = STORE__MEMBER_LIST__INIT;
    const Store__MemberReply *reply =
        ask_new_cluster(w, &arena, &list.base, &store__member_reply__descriptor);
    size_t voters = 0;
    for (size_t i = 0; reply && i < reply->n_members; i++)
        voters += streq(reply->members[i]->role, "voter");
    return voters == MASTERS;
}

static void check_keys(recovery_world_t *w, const uint64_t *keys, size_t len, bool must_exist) {
    for (size_t i = 0; i < len && !*w->fault; i++) {
        CLEANUP(arena_done) arena_t arena = {0};
        uint64_t key = keys[i];
        const Store__RangeRequest range = {.base.descriptor = &store__range_request__descriptor,
                                           .key = key_of(&key)};
        const Store__RangeReply *reply =
            ask_new_cluster(w, &arena, &range.base, &store__range_reply__descriptor);
        if (!reply)
            FAIL(w, "the new cluster does not answer");
        else if (reply->n_kvs != must_exist)
            FAIL(w, "write %llu %s", (unsigned long long)key,
                 must_exist ? "is lost" : "of the old cluster is in the new one");
    }
}

static void tell_story(recovery_world_t *w) {
    run_for(w, RESTART_MS);
    run_with_power_cuts(w, 3);
    lose_quorum_and_recover(w);
    run_for(w, rng_between(&w->rng, 0, 4000));
    for (size_t i = 0; i < MASTERS; i++)
        if (&w->masters[i] != w->survivor) meet_successor(w, &w->masters[i]);
    if (is_replaced(w->survivor)) FAIL(w, "the old cluster has stopped the new one");
    for (size_t i = 0; i < MASTERS && !*w->fault; i++) {
        if (&w->masters[i] != w->survivor) rebuild(w, &w->masters[i], "");
        run_with_power_cuts(w, 1);
    }
    for (size_t i = 0; i < MASTERS; i++) power_off(&w->masters[i], STEP_MS);
    for (int64_t ms = 0; ms < SETTLE_MS && !*w->fault && !all_vote(w); ms += RESTART_MS)
        run_for(w, RESTART_MS);
    if (!all_vote(w)) FAIL(w, "the rebuilt masters do not vote");
    power_off(w->survivor, SETTLE_MS); // the others must have everything
    run_for(w, 2 * (int64_t)RESTART_MS);
    sim_crash_process(w->sides[SIDE_NEW].sim, "new");
    check_keys(w, w->kept.at, w->kept.len, true);
    check_keys(w, w->dropped.at, w->dropped.len, false);
}

static void open_world(recovery_world_t *w, uint64_t seed) {
    *w = (recovery_world_t){.survivor = &w->masters[seed % MASTERS], .now_ms = 1};
    log_set_level(LOG_LEVEL_ERROR);
    rng_init(&w->rng, seed);
    scratch_make(w->scratch);
    w->dir = str_printf("%s/store", w->scratch);
    for (recovery_side_t side = 0; side < SIDES; side++) {
        world_open(&w->sides[side], seed * SIDES + side, MASTERS, false);
        w->writers[side] = (recovery_writer_t){w, side};
    }
    for (size_t i = 0; i < MASTERS; i++) {
        w->masters[i] = (recovery_master_t){w, i};
        start_master(&w->masters[i], SIDE_OLD);
    }
}

static void close_world(recovery_world_t *w) {
    for (size_t i = 0; i < SIDES; i++) world_close(&w->sides[i]);
    scratch_remove(w->scratch);
    free(w->dir);
    vec_done(&w->kept);
    vec_done(&w->dropped);
}

// Returns the number of writes that the old cluster has acknowledged after the recovery.
static size_t play(recovery_world_t *w, uint64_t seed) {
    open_world(w, seed);
    spawn(w->sides[SIDE_OLD].sim, "old", &writer_actor, &w->writers[SIDE_OLD]);
    tell_story(w);
    size_t dropped = w->dropped.len;
    close_world(w);
    return dropped;
}

// ---- tests --------------------------------------------------------------------------------------
Test(recovery, old_masters_stop_and_no_write_of_the_survivor_is_lost)
{
    recovery_world_t w;
    size_t dropped = 0;
    for (uint64_t seed = seed_first(1), n = seeds_count(6); n--; seed++) {
        dropped += play(&w, seed);
        cr_assert_str_empty(w.fault, "seed %llu: %s", (unsigned long long)seed, w.fault);
    }
    cr_expect(dropped || seeds_count(6) < 6, "the old cluster never served beside the new one");
    ASSERT_NO_LEAKS();
}

// Returns true if an empty member follows the only other one that it reaches.
static bool follows(const char *mark_text, bool is_successor) {
    recovery_world_t w;
    open_world(&w, 0);
    recovery_master_t *empty = &w.masters[1], *other = &w.masters[2];
    power_off(w.survivor, SETTLE_MS);
    power_off(other, SETTLE_MS);
    rebuild(&w, empty, mark_text);
    run_for(&w, RESTART_MS);
    const uint64_t own_id = empty->hello.cluster;
    *other = (recovery_master_t){.w = &w,
                                 .number = other->number,
                                 .side = SIDE_NEW,
                                 .hello = link_member_from(world_names[other->number], NEW_ID,
                                                           &own_id, is_successor),
                                 .is_reached = true};
    run_for(&w, RESTART_MS);
    const bool has_left = empty->side == SIDE_NEW;
    close_world(&w);
    return has_left;
}

Test(recovery, after_a_join_an_empty_member_follows_only_a_successor)
{
    cr_expect(follows("", false));
    cr_expect_not(follows("0000000000000007", false));
    cr_expect(follows("0000000000000007", true));
}

static void must_be_found(canary_t canary, const char *found_by) {
    recovery_world_t w;
    if (!canary_plant(canary)) cr_skip_test("this build has no canaries");
    for (uint64_t seed = 1; seed <= 10; seed++) {
        play(&w, seed);
        if (strstr(w.fault, found_by)) return;
    }
    cr_assert_fail("%s is not found; the last seed said: %s", canary_name(canary), w.fault);
}

Test(recovery, a_recovery_without_the_log_is_found)
{ must_be_found(CANARY_RECOVERY_SKIPS_LOG, "is lost"); }

Test(recovery, a_master_that_ignores_its_successor_is_found)
{ must_be_found(CANARY_STORE_IGNORES_SUCCESSOR, "two clusters serve"); }

Test(recovery, a_master_that_forgets_its_successor_is_found)
{ must_be_found(CANARY_DISK_FORGETS_SUCCESSOR, "two clusters serve"); }
