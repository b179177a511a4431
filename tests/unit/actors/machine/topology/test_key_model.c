// Three masters with real key files: rotations, lost, outdated and foreign files, starts, restores
// and the exchange of keyrings, in a random order. The invariants are in key_plan.h.
#include "actors/machine/topology/key_folder.h"
#include "runtime/base/fs.h"
#include "runtime/base/rng.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/keyring_lineage.h"
#include "runtime/crypto/new_key.h"
#include "runtime/crypto/pki.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include "tests/support/seeds.h"
#include <criterion/criterion.h>
#include <glob.h>
#include <unistd.h>

enum { MASTERS = 3, ROUNDS = 25, FILES = 7, STEP_MS = 1000 };
static const char *const file_names[FILES] = {
    KEYRING_FILE,         "ca.crt", "ca.key",      "front-proxy/ca.crt",
    "front-proxy/ca.key", "sa.key", "secrets.keys"};

typedef struct {
    bytes_t of[FILES]; // empty: there is no such file
} model_files_t;

typedef struct {
    const char *dir;
    key_record_t record;
} model_master_t;

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena;
    rng_t rng;
    uint64_t seed;
    int64_t wall_ms;
    model_master_t masters[MASTERS], stranger;
    key_copies_t truth; // the keys after the last step
    model_files_t
        past[ROUNDS + 1]; // the folder at first and after each rotation; the last is the backup
    size_t past_len, refusals;
} key_model_t;

// ---- files --------------------------------------------------------------------------------------
static const char *path_in(key_model_t *w, const model_master_t *m, const char *name) {
    return arena_printf(&w->arena, "%s/%s", m->dir, name);
}

static bytes_t read_bytes(key_model_t *w, const char *path) {
    text_t text = {.arena = &w->arena};
    if (fs_read(path, KEYRING_FILE_MAX_BYTES, &text, NULL)) return (bytes_t){0};
    return (bytes_t){(const uint8_t *)text_str(&text), text.len};
}

static model_files_t files_of(key_model_t *w, const model_master_t *m) {
    model_files_t files;
    for (size_t i = 0; i < FILES; i++) files.of[i] = read_bytes(w, path_in(w, m, file_names[i]));
    return files;
}

// Each bit of `mask` selects a file.
static void put_files(key_model_t *w, const model_master_t *m, model_files_t files, uint64_t mask) {
    cr_assert_eq(fs_make_dirs(path_in(w, m, "front-proxy"), 0755, NULL), ERR_OK);
    for (size_t i = 0; i < FILES; i++) {
        const char *path = path_in(w, m, file_names[i]);
        if (!(mask >> i & 1)) continue;
        (void)unlink(path);
        if (files.of[i].len)
            cr_assert_eq(fs_write(path, files.of[i].at, files.of[i].len, NULL), ERR_OK);
    }
}

static bool is_on_disk(key_model_t *w, const model_master_t *m, const char *secret) {
    glob_t all = {0};
    bool found = false;
    (void)glob(path_in(w, m, "{.,front-proxy}/*"), GLOB_BRACE, NULL, &all);
    for (size_t i = 0; !found && i < all.gl_pathc; i++) {
        const bytes_t file = read_bytes(w, all.gl_pathv[i]);
        found = file.len && memmem(file.at, file.len, secret, strlen(secret));
    }
    globfree(&all);
    return found;
}

static void expect_kept(key_model_t *w, const model_master_t *m, const key_copies_t *before) {
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++) {
        const char *secret = before->of[part].secret;
        if (secret && part == KEY_PART_SECRETS)
            secret = key_copies_parse_secrets(&w->arena, secret)->keys[0]->secret;
        cr_assert(!secret || is_on_disk(w, m, secret), "seed %llu: %s is destroyed",
                  (unsigned long long)w->seed, key_copies_names.of[part].secret);
    }
}

// ---- a master -----------------------------------------------------------------------------------
static Keys__Keyring *ring_of(key_model_t *w, const model_master_t *m, bool *ret_is_stored) {
    Keys__Keyring *ring = NULL;
    cr_assert_eq(keyring_read(&w->arena, m->dir, &ring, NULL), ERR_OK);
    if (ret_is_stored) *ret_is_stored = ring;
    if (!ring) cr_assert_eq(keyring_from_files(&w->arena, m->dir, &ring, NULL), ERR_OK);
    return ring;
}

static key_folder_t folder_of(key_model_t *w, const model_master_t *m) {
    key_folder_t f;
    cr_assert_eq(key_folder_read(&w->arena, m->dir, &m->record, &f, NULL), ERR_OK);
    return f;
}

static void record_keys(key_model_t *w, model_master_t *m) {
    const key_folder_t f = folder_of(w, m);
    m->record = key_folder_record(&f);
}

static void expect_truth(key_model_t *w, const model_master_t *m) {
    const key_copies_t used = key_copies_from_keyring(&w->arena, ring_of(w, m, NULL));
    for (key_part_t part = 0; part < KEY_PART_COUNT; part++)
        cr_assert_str_eq(key_copy_id(&w->arena, part, used.of[part]),
                         key_copy_id(&w->arena, part, w->truth.of[part]), "seed %llu: another %s",
                         (unsigned long long)w->seed, key_copies_names.of[part].secret);
}

static bool start(key_model_t *w, model_master_t *m) {
    key_copies_t before = {0};
    key_folder_t f = folder_of(w, m);
    why_t why;
    bool is_stored;
    cr_assert_eq(keyring_read_copies(&w->arena, m->dir, &before, NULL), ERR_OK);
    record_keys(w, m); // the files may have changed while the master ran
    if (key_folder_mend(&f, KEY_OCCASION_START_WITH_PEERS, &why)) {
        cr_assert_null(strstr(why.text, "make a new one"), "%s", why.text);
        return false;
    }
    m->record = f.record;
    const Keys__Keyring *ring = ring_of(w, m, &is_stored);
    if (is_stored) cr_assert_eq(keyring_write(m->dir, ring, NULL), ERR_OK);
    record_keys(w, m);
    expect_kept(w, m, &before);
    return true;
}

static void restore_keys(key_model_t *w, model_master_t *m) {
    const bytes_t *saved = w->past[w->past_len - 1].of;
    const key_copies_t copies = {.of = {{(const char *)saved[1].at, (const char *)saved[2].at},
                                        {(const char *)saved[3].at, (const char *)saved[4].at},
                                        {.secret = (const char *)saved[5].at},
                                        {.secret = (const char *)saved[6].at}}};
    key_folder_t f = folder_of(w, m);
    key_folder_set_backup(&f, &copies, saved[0]);
    cr_assert_not(key_folder_plan(&f, KEY_OCCASION_RESTORE_KEYS).goes_back);
    cr_assert_eq(key_folder_mend(&f, KEY_OCCASION_RESTORE_KEYS, NULL), ERR_OK);
    m->record = f.record;
}

static void offer(key_model_t *w, model_master_t *m, const Keys__Keyring *offered) {
    bool is_stored;
    const Keys__Keyring *own = ring_of(w, m, &is_stored);
    const Keys__Keyring *next = keyring_after_offer(&w->arena, own, is_stored, offered);
    if (!next || next == own) return;
    cr_assert_eq(keyring_write(m->dir, next, NULL), ERR_OK);
    record_keys(w, m);
}

static void found_cluster(key_model_t *w, model_master_t *m) {
    const char *const dirs[] = {m->dir, path_in(w, m, "front-proxy")};
    for (size_t i = 0; i < LENGTH_OF(dirs); i++) {
        pki_ca_t *ca = NULL;
        cr_assert_eq(pki_open_or_create(dirs[i], &ca, NULL), ERR_OK);
        pki_close(&ca);
    }
}

static void step(key_model_t *w, model_master_t *m, Keys__Purpose purpose) {
    Keys__Keyring *ring = ring_of(w, m, NULL), *next = NULL;
    Keys__Step s = KEYS__STEP__INIT;
    Keys__Key key = KEYS__KEY__INIT;
    w->wall_ms += STEP_MS;
    s.purpose = purpose;
    s.version = keyring_version(&w->arena, ring);
    s.action = KEYS__STEP__ACTION__ADD;
    if (keyring_find(ring, purpose, KEYS__STAGE__NEXT)) s.action = KEYS__STEP__ACTION__USE;
    if (keyring_find(ring, purpose, KEYS__STAGE__FORMER)) s.action = KEYS__STEP__ACTION__RETIRE;
    cr_assert_eq(new_key_make(&w->arena, ring, &s, &key, NULL), ERR_OK);
    cr_assert_eq(keyring_step(&w->arena, ring, &s, &key, w->wall_ms, &next, NULL), ERR_OK);
    cr_assert_eq(keyring_write(m->dir, next, NULL), ERR_OK);
    record_keys(w, m);
}

// ---- the cluster --------------------------------------------------------------------------------
static void exchange(key_model_t *w) {
    for (size_t from = 0; from < MASTERS; from++) {
        bool is_stored;
        const Keys__Keyring *ring = ring_of(w, &w->masters[from], &is_stored);
        for (size_t to = 0; is_stored && to < MASTERS; to++) offer(w, &w->masters[to], ring);
    }
    for (size_t i = 0; i < MASTERS; i++) expect_truth(w, &w->masters[i]);
}

static void note_truth(key_model_t *w, const model_master_t *m) {
    w->truth = key_copies_from_keyring(&w->arena, ring_of(w, m, NULL));
    w->past[w->past_len++] = files_of(w, m);
}

// Ends with the new key in use. An overlap stays open until the next call.
static void rotate(key_model_t *w, model_master_t *m) {
    const Keys__Purpose purpose = (Keys__Purpose)rng_below(&w->rng, KEYS__PURPOSE__SECRETS + 1);
    do step(w, m, purpose);
    while (keyring_find(ring_of(w, m, NULL), purpose, KEYS__STAGE__NEXT));
    note_truth(w, m);
}

static void damage(key_model_t *w, model_master_t *m) {
    const model_files_t none = {0};
    const model_files_t sources[] = {none, w->past[rng_below(&w->rng, w->past_len)],
                                     files_of(w, &w->stranger)};
    const uint64_t masks[] = {1, UINT64_MAX, rng_next(&w->rng)};
    const size_t source = rng_below(&w->rng, LENGTH_OF(sources));
    put_files(w, m, sources[source], masks[rng_below(&w->rng, LENGTH_OF(masks))]);
    if (!start(w, m)) {
        w->refusals++;
        if (rng_chance(&w->rng, 0.5))
            restore_keys(w, m);
        else
            put_files(w, m, files_of(w, &w->masters[m == w->masters]), UINT64_MAX);
        cr_assert(start(w, m), "seed %llu: the advice does not work", (unsigned long long)w->seed);
    }
    expect_truth(w, m);
}

// A master whose record went back, too, starts and offers its keyring. So does a foreign one.
static void offer_wrong_keyrings(key_model_t *w, model_master_t *m) {
    Keys__Keyring *old = NULL;
    const bytes_t packed = w->past[rng_below(&w->rng, w->past_len)].of[0];
    offer(w, m, ring_of(w, &w->stranger, NULL));
    if (!packed.len) return;
    cr_assert_eq(keyring_parse(&w->arena, packed, &old, NULL), ERR_OK);
    offer(w, m, old);
}

static void lose_all_keyrings(key_model_t *w) {
    for (model_master_t *m = w->masters; m < w->masters + MASTERS; m++) {
        put_files(w, m, (model_files_t){0}, 1);
        cr_assert(start(w, m));
    }
}

static size_t run_seed(uint64_t seed) {
    key_model_t model = {.seed = seed}, *w = &model;
    scratch_make(w->dir);
    rng_init(&w->rng, seed);
    for (size_t i = 0; i <= MASTERS; i++)
        *(i < MASTERS ? &w->masters[i] : &w->stranger) =
            (model_master_t){.dir = arena_printf(&w->arena, "%s/%zu", w->dir, i)};
    found_cluster(w, &w->stranger);
    w->wall_ms = 4 * ROUNDS * STEP_MS; // its generation is the highest
    for (size_t i = 0; i < 2; i++) step(w, &w->stranger, KEYS__PURPOSE__SECRETS);
    w->wall_ms = 0;
    found_cluster(w, w->masters);
    note_truth(w, w->masters);
    for (size_t i = 0; i < MASTERS; i++) {
        put_files(w, &w->masters[i], w->past[0], UINT64_MAX);
        cr_assert(start(w, &w->masters[i]));
    }
    for (size_t round = 0; round < ROUNDS; round++) {
        model_master_t *m = &w->masters[rng_below(&w->rng, MASTERS)];
        const uint64_t action = rng_below(&w->rng, 8);
        if (action < 2) rotate(w, m);
        if (action == 2) lose_all_keyrings(w);
        if (action > 2) damage(w, m);
        offer_wrong_keyrings(w, m);
        exchange(w);
    }
    scratch_remove(w->dir);
    arena_done(&w->arena);
    return w->refusals;
}

Test(key_model, no_master_uses_an_outdated_or_foreign_key_or_destroys_one)
{
    size_t refusals = 0;
    for (uint64_t seed = seed_first(1), n = seeds_count(8); n--; seed++) refusals += run_seed(seed);
    cr_expect_gt(refusals, 0);
    ASSERT_NO_LEAKS();
}
