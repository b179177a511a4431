// The shared keys of three API servers are rotated while servers crash and pause, and while the
// command is killed. Each master must accept at all times what any other one signs or encrypts.
#include "actors/steps/rotation/rotation_plan.h"
#include "runtime/base/canary.h"
#include "runtime/base/log.h"
#include "runtime/crypto/jwt.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/pki.h"
#include "runtime/crypto/sealed.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include "tests/support/seeds.h"
#include "troupe/store.pb-c.h"

enum { MASTERS = 3, SEEDS = 4, CANARY_SEEDS = 10, TICK_MS = 50, TICKS_MAX = 2000 };
static const char *const names[MASTERS + 1] = {"m1", "m2", "m3"};
static const char *const processes[MASTERS] = {"api", "api-2", "api-3"};

typedef struct {
    api_rig_t *rig;
    char dirs[MASTERS][SCRATCH_PATH_BYTES];
    apiserver_args_t args[MASTERS];
    size_t victim, secrets;
    enum { VICTIM_RUNS, VICTIM_CRASHED, VICTIM_PAUSED } fault;
    const char *violation; // the first one
} rotation_world_t;

static void world_open(rotation_world_t *w, uint64_t seed) {
    CLEANUP(arena_done) arena_t arena = {0};
    Keys__Keyring *first = NULL;
    pki_ca_t *ca = NULL;
    why_t why;
    *w = (rotation_world_t){0};
    for (size_t i = 0; i < MASTERS; i++) {
        scratch_make(w->dirs[i]);
        w->args[i] = apiserver_args_default;
        w->args[i].pki_dir = w->dirs[i];
    }
    const char *const folders[] = {w->dirs[0], arena_printf(&arena, "%s/front-proxy", w->dirs[0])};
    for (size_t i = 0; i < LENGTH_OF(folders); i++) {
        cr_assert_eq(pki_open_or_create(folders[i], &ca, &why), ERR_OK, "%s", why.text);
        pki_close(&ca);
    }
    cr_assert_eq(keyring_from_files(&arena, w->dirs[0], &first, &why), ERR_OK, "%s", why.text);
    w->rig = rig_new_with(seed, &w->args[0]);
    sim_set_latency(w->rig->sim, 50, 20000);
    for (size_t i = 1; i < MASTERS; i++) { // the files that `troupe join` copies
        cr_assert_eq(keyring_write(w->dirs[i], first, &why), ERR_OK, "%s", why.text);
        cr_assert_eq(remove(arena_printf(&arena, "%s/" KEYRING_FILE, w->dirs[i])), 0);
        cr_assert_eq(sim_spawn(w->rig->sim, names[i], processes[i], &apiserver_actor, names[i],
                               &w->args[i], &why),
                     ERR_OK, "%s", why.text);
    }
}

static void world_close(rotation_world_t *w) {
    rig_destroy(&w->rig);
    for (size_t i = 0; i < MASTERS; i++) scratch_remove(w->dirs[i]);
}

// ---- faults -------------------------------------------------------------------------------------
static void mend(rotation_world_t *w) {
    if (w->fault == VICTIM_CRASHED) sim_restart_process(w->rig->sim, processes[w->victim]);
    if (w->fault == VICTIM_PAUSED) sim_pause(w->rig->sim, processes[w->victim], false);
    w->fault = VICTIM_RUNS;
}

static void change_fault(rotation_world_t *w) {
    rng_t *rng = sim_rng(w->rig->sim);
    if (!rng_chance(rng, w->fault ? 0.2 : 0.1)) return;
    if (w->fault) {
        mend(w);
        return;
    }
    w->victim = rng_below(rng, MASTERS);
    w->fault = rng_chance(rng, 0.5) ? VICTIM_CRASHED : VICTIM_PAUSED;
    if (w->fault == VICTIM_CRASHED)
        sim_crash_process(w->rig->sim, processes[w->victim]);
    else
        sim_pause(w->rig->sim, processes[w->victim], true);
}

// ---- checks -------------------------------------------------------------------------------------
typedef struct {
    pki_ca_t *ca;
    jwt_key_t *tokens;
    sealed_keys_t *secrets;
} master_keys_t;

static master_keys_t keys_open(arena_t *arena, const char *dir) {
    master_keys_t keys = {0};
    Keys__Keyring *ring = NULL;
    cr_assert(!pki_open(dir, &keys.ca, NULL) && !jwt_key_open(dir, &keys.tokens, NULL) &&
              !keyring_read(arena, dir, &ring, NULL));
    keys.secrets = sealed_keys_join(NULL, ring);
    return keys;
}

static const char *refused_part(arena_t *arena, const master_keys_t *from,
                                const master_keys_t *by) {
    const bytes_t text = bytes_of_str("text");
    if (!strstr(pki_ca_cert(by->ca), pki_first_cert(arena, pki_ca_cert(from->ca))))
        return "certificates";
    if (!jwt_verify(arena, by->tokens, jwt_sign(arena, from->tokens, "{}"))) return "tokens";
    bytes_t value = sealed_close(arena, from->secrets, text, text);
    return sealed_open(arena, by->secrets, text, value).at ? NULL : "Secrets";
}

static void check_masters_agree(rotation_world_t *w) {
    CLEANUP(arena_done) arena_t arena = {0};
    master_keys_t keys[MASTERS];
    for (size_t i = 0; i < MASTERS; i++) keys[i] = keys_open(&arena, w->dirs[i]);
    for (size_t a = 0; a < MASTERS; a++)
        for (size_t b = 0; b < MASTERS && !w->violation; b++)
            if (a != b) w->violation = refused_part(&arena, &keys[a], &keys[b]);
    for (size_t i = 0; i < MASTERS; i++) {
        pki_close(&keys[i].ca);
        jwt_key_close(&keys[i].tokens);
        sealed_keys_destroy(&keys[i].secrets);
    }
}

static void check_store(rotation_world_t *w) {
    static const char first[] = "/registry/secrets/", end[] = "/registry/secrets0";
    Store__RangeRequest ask = STORE__RANGE_REQUEST__INIT;
    ask.key = (ProtobufCBinaryData){strlen(first), (uint8_t *)first};
    ask.range_end = (ProtobufCBinaryData){strlen(end), (uint8_t *)end};
    void *reply = NULL;
    cr_assert_eq(sim_ask(w->rig->sim, "test/t", "store", &ask.base, 5000, &w->rig->arena,
                         &store__range_reply__descriptor, &reply, NULL),
                 ERR_OK);
    const Store__RangeReply *all = reply;
    Keys__Keyring *ring = NULL;
    cr_assert_eq(keyring_read(&w->rig->arena, w->dirs[0], &ring, NULL), ERR_OK);
    CLEANUP(sealed_keys_destroy) sealed_keys_t *keys = sealed_keys_join(NULL, ring);
    cr_assert_eq(all->n_kvs, w->secrets);
    for (size_t i = 0; i < all->n_kvs; i++)
        if (!sealed_is_current(keys, (bytes_t){all->kvs[i]->value.data, all->kvs[i]->value.len}))
            w->violation = "a Secret has an old key";
}

// ---- the command --------------------------------------------------------------------------------
static const Keys__MasterStates *ask(rotation_world_t *w, size_t master, const Keys__Step *step) {
    void *reply = NULL;
    const char *to = arena_printf(&w->rig->arena, "apiserver/%s", names[master]);
    return sim_ask(w->rig->sim, "test/t", to, &step->base, 200, &w->rig->arena,
                   &keys__master_states__descriptor, &reply, NULL)
               ? NULL
               : reply;
}

// Returns true when the plan has nothing left to do.
static bool advance(rotation_world_t *w, size_t master, rotation_view_t *view) {
    Keys__Step step = KEYS__STEP__INIT;
    view->states = ask(w, master, &step);
    if (!view->states) return false;
    const rotation_plan_t plan = rotation_plan(&w->rig->arena, view);
    if (!plan.action) return !plan.wait;
    step.action = plan.action;
    step.purpose = view->purpose;
    step.version = keyring_version(&w->rig->arena, view->states->masters[0]->keyring);
    view->has_stepped |= ask(w, master, &step) != NULL;
    check_masters_agree(w);
    return false;
}

static void rotate(rotation_world_t *w, Keys__Purpose purpose, bool finishes) {
    rng_t *rng = sim_rng(w->rig->sim);
    rotation_view_t view = {purpose, finishes, .masters = names};
    size_t master = rng_below(rng, MASTERS);
    for (int tick = 0; !w->violation && !advance(w, master, &view); tick++) {
        cr_assert_lt(tick, TICKS_MAX, "the rotation does not end");
        change_fault(w);
        rig_run(w->rig, TICK_MS);
        if (!rng_chance(rng, 0.02)) continue;
        view.has_stepped = false; // the command is killed, and typed on any master
        master = rng_below(rng, MASTERS);
    }
}

static void add_secrets(rotation_world_t *w) {
    mend(w);
    rig_run(w->rig, 2000);
    for (int i = 0; i < 5; i++)
        cr_assert_str_eq(
            rig_create(w->rig,
                       arena_printf(&w->rig->arena,
                                    "{kind: Secret, apiVersion: v1, metadata: {name: s%zu}}",
                                    w->secrets++)),
            "CREATED");
}

static const char *play(uint64_t seed) {
    rotation_world_t w;
    log_set_level(LOG_LEVEL_ERROR);
    world_open(&w, seed);
    for (int round = 0; round < 2 && !w.violation; round++) {
        add_secrets(&w);
        rotate(&w, KEYS__PURPOSE__SECRETS, false);
        if (!w.violation) check_store(&w);
        rotate(&w, KEYS__PURPOSE__CA, false);
        rotate(&w, KEYS__PURPOSE__ACCOUNTS, false);
        rotate(&w, KEYS__PURPOSE__CA, true);
        rotate(&w, KEYS__PURPOSE__ACCOUNTS, true);
    }
    world_close(&w);
    return w.violation;
}

Test(simulate_rotation, each_master_accepts_what_the_others_sign_and_encrypt)
{
    for (uint64_t seed = seed_first(1), left = seeds_count(SEEDS); left--; seed++) {
        const char *violation = play(seed);
        cr_expect_null(violation, "seed %d: %s", (int)seed, violation);
    }
    ASSERT_NO_LEAKS();
}

Test(simulate_rotation, a_step_without_all_masters_is_found)
{
    if (!canary_plant(CANARY_ROTATION_SKIPS_MASTERS)) cr_skip_test("this build has no canaries");
    uint64_t seed = 1;
    while (seed <= CANARY_SEEDS && !play(seed)) seed++;
    cr_assert_leq(seed, CANARY_SEEDS);
}
