// Real key files that are lost or garbled, at a start and at a restore.
#include "actors/machine/topology/key_folder.h"
#include "runtime/api/message/msg.h"
#include "runtime/base/fs.h"
#include "runtime/crypto/keyring_files.h"
#include "runtime/crypto/keyring_lineage.h"
#include "runtime/crypto/keyring_values.h"
#include "runtime/crypto/new_key.h"
#include "runtime/crypto/pki.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <glob.h>
#include <gnutls/x509.h>
#include <unistd.h>

typedef struct {
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena;
    key_record_t record;
    key_copies_t saved;
    bytes_t saved_ring;
    int64_t wall_ms; // of the next step
    why_t why;
} keys_bench_t;

static const char *at(keys_bench_t *b, const char *name) {
    return arena_printf(&b->arena, "%s/%s", b->dir, name);
}

static text_t content(keys_bench_t *b, const char *name) {
    text_t text = {.arena = &b->arena};
    cr_assert_eq(fs_read(at(b, name), KEYRING_FILE_MAX_BYTES, &text, NULL), ERR_OK, "%s", name);
    return text;
}

static void lose(keys_bench_t *b, const char *name) { cr_assert_eq(unlink(at(b, name)), 0); }

// Changes one character, `offset` bytes behind the first `mark`, to another one of base64.
static void garble(keys_bench_t *b, const char *name, const char *mark, size_t offset) {
    text_t text = content(b, name);
    char *found = memmem(text.at, text.len, mark, strlen(mark));
    cr_assert(found);
    found[offset] = found[offset] == 'A' ? 'B' : 'A';
    cr_assert_eq(fs_write(at(b, name), text.at, text.len, NULL), ERR_OK);
}

static key_folder_t folder(keys_bench_t *b) {
    key_folder_t f;
    cr_assert_eq(key_folder_read(&b->arena, b->dir, &b->record, &f, NULL), ERR_OK);
    key_folder_set_backup(&f, &b->saved, b->saved_ring);
    return f;
}

static err_t mend(keys_bench_t *b, key_occasion_t occasion) {
    key_folder_t f = folder(b);
    err_t err = key_folder_mend(&f, occasion, &b->why);
    if (!err) b->record = f.record;
    return err;
}

static Keys__Keyring *ring(keys_bench_t *b) {
    Keys__Keyring *found = NULL;
    cr_assert_eq(keyring_read(&b->arena, b->dir, &found, NULL), ERR_OK);
    if (!found) cr_assert_eq(keyring_from_files(&b->arena, b->dir, &found, NULL), ERR_OK);
    return found;
}

static void step(keys_bench_t *b, Keys__Purpose purpose, Keys__Step__Action action) {
    Keys__Keyring *before = ring(b), *next = NULL;
    Keys__Step step = KEYS__STEP__INIT;
    Keys__Key key = KEYS__KEY__INIT;
    step.action = action;
    step.purpose = purpose;
    step.version = keyring_version(&b->arena, before);
    // One id in 280 has only digits, and is not checked as a hash.
    while (strspn(key.id, "0123456789") == strlen(key.id))
        cr_assert_eq(new_key_make(&b->arena, before, &step, &key, NULL), ERR_OK);
    cr_assert_eq(keyring_step(&b->arena, before, &step, &key, b->wall_ms, &next, NULL), ERR_OK);
    cr_assert_eq(keyring_write(b->dir, next, NULL), ERR_OK);
    cr_assert_eq(mend(b, KEY_OCCASION_START_ALONE), ERR_OK);
}

static void rotate(keys_bench_t *b, Keys__Purpose purpose) {
    step(b, purpose, KEYS__STEP__ACTION__ADD);
    step(b, purpose, KEYS__STEP__ACTION__USE);
}

static void back_up(keys_bench_t *b) {
    cr_assert_eq(keyring_read_copies(&b->arena, b->dir, &b->saved, NULL), ERR_OK);
    if (!access(at(b, KEYRING_FILE), F_OK)) b->saved_ring = msg_pack(&b->arena, &ring(b)->base);
}

static void bench_open(keys_bench_t *b) {
    *b = (keys_bench_t){.wall_ms = 1000};
    scratch_make(b->dir);
    const char *const dirs[] = {b->dir, at(b, "front-proxy")};
    for (size_t i = 0; i < LENGTH_OF(dirs); i++) {
        pki_ca_t *ca = NULL;
        cr_assert_eq(pki_open_or_create(dirs[i], &ca, NULL), ERR_OK);
        pki_close(&ca);
    }
    cr_assert_eq(mend(b, KEY_OCCASION_START_ALONE), ERR_OK);
}

static void bench_close(keys_bench_t *b) {
    scratch_remove(b->dir);
    arena_done(&b->arena);
    ASSERT_NO_LEAKS();
}

Test(key_folder, one_changed_character_in_a_key_file_is_named_and_mended)
{
    static const struct {
        const char *name;
        size_t offset;
    } files[] = {{"ca.crt", 200}, {"ca.key", 100}, {"sa.key", 100}, {"front-proxy/ca.crt", 200}};
    keys_bench_t b;
    bench_open(&b);
    back_up(&b);
    for (size_t i = 0; i < LENGTH_OF(files); i++) {
        const char *name = files[i].name, *before = content(&b, name).at;
        garble(&b, name, "-----BEGIN", files[i].offset);
        cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_NOT_FOUND, "%s", name);
        cr_expect(strstr(b.why.text, "is damaged") && strstr(b.why.text, "restore FILE --keys") &&
                      strstr(b.why.text, at(&b, name)),
                  "%s", b.why.text);
        cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE_KEYS), ERR_OK);
        cr_expect_str_eq(content(&b, name).at, before);
    }
    bench_close(&b);
}

Test(key_folder, a_rotation_of_the_ca_can_be_finished_after_the_loss_of_the_keyring)
{
    keys_bench_t b;
    bench_open(&b);
    const char *old = content(&b, "ca.crt").at;
    rotate(&b, KEYS__PURPOSE__CA);
    const char *both = content(&b, "ca.crt").at;
    lose(&b, KEYRING_FILE);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect_str_eq(content(&b, "ca.crt").at, both);
    step(&b, KEYS__PURPOSE__CA, KEYS__STEP__ACTION__RETIRE);
    cr_expect_null(strstr(content(&b, "ca.crt").at, old));
    cr_expect(key_copies_kept_old_front(ring(&b)));
    rotate(&b, KEYS__PURPOSE__CA);
    cr_expect_not(key_copies_kept_old_front(ring(&b)));
    bench_close(&b);
}

Test(key_folder, a_keyring_that_is_made_anew_still_belongs_to_the_first_backup)
{
    keys_bench_t b;
    bench_open(&b);
    const Keys__Keyring *first = ring(&b);
    for (Keys__Purpose purpose = KEYS__PURPOSE__CA; purpose <= KEYS__PURPOSE__ACCOUNTS; purpose++) {
        rotate(&b, purpose);
        step(&b, purpose, KEYS__STEP__ACTION__RETIRE);
    }
    lose(&b, KEYRING_FILE);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    cr_expect_not_null(keyring_after_offer(&b.arena, first, false, ring(&b)));
    bench_close(&b);
}

Test(key_folder, a_garbled_or_cut_keyring_does_not_overwrite_the_key_of_secrets)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    const char *keys = content(&b, "secrets.keys").at;
    garble(&b, KEYRING_FILE, arena_strndup(&b.arena, strchr(keys, ' ') + 1, 20), 3);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect_str_eq(key_copies_from_keyring(&b.arena, ring(&b)).of[KEY_PART_SECRETS].secret, keys);
    Keys__Keyring *cut = ring(&b);
    cut->n_keys--;
    cr_assert_eq(keyring_write(b.dir, cut, NULL), ERR_OK);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect(keyring_find(ring(&b), KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE));
    bench_close(&b);
}

Test(key_folder, an_outdated_backup_gives_whole_pairs_and_the_key_of_secrets)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    back_up(&b);
    rotate(&b, KEYS__PURPOSE__CA);
    step(&b, KEYS__PURPOSE__CA, KEYS__STEP__ACTION__RETIRE);
    const char *newer = content(&b, "ca.crt").at;
    lose(&b, KEYRING_FILE), lose(&b, "secrets.keys");
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE_KEYS), ERR_OK);
    cr_expect_str_eq(content(&b, "secrets.keys").at, b.saved.of[KEY_PART_SECRETS].secret);
    cr_expect_str_eq(content(&b, "ca.crt").at, newer);
    lose(&b, "ca.key");
    const key_folder_t f = folder(&b);
    cr_expect(key_folder_plan(&f, KEY_OCCASION_RESTORE_KEYS).goes_back);
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE_KEYS), ERR_OK);
    cr_expect_str_eq(content(&b, "ca.crt").at, b.saved.of[KEY_PART_CA].cert);
    glob_t kept = {0};
    cr_expect_eq(glob(at(&b, "ca.crt.before-*"), 0, NULL, &kept), 0);
    globfree(&kept);
    cr_expect_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    bench_close(&b);
}

Test(key_folder, an_interim_keyring_yields_to_peers_but_not_to_an_older_backup)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    back_up(&b);
    rotate(&b, KEYS__PURPOSE__ACCOUNTS);
    const Keys__Keyring *of_peer = ring(&b);
    const char *newer = content(&b, "sa.key").at;
    lose(&b, KEYRING_FILE);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_WITH_PEERS), ERR_OK);
    cr_expect_eq(keyring_merge(&b.arena, ring(&b), of_peer), of_peer);
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE), ERR_OK);
    cr_expect_str_eq(content(&b, "sa.key").at, newer);
    cr_expect_eq(keyring_merge(&b.arena, ring(&b), of_peer), of_peer);
    bench_close(&b);
}

// ---- a restore that brings retired keys back ----------------------------------------------------
static void replace_key(keys_bench_t *b, Keys__Purpose purpose) {
    rotate(b, purpose);
    if (purpose != KEYS__PURPOSE__SECRETS) step(b, purpose, KEYS__STEP__ACTION__RETIRE);
}

static const char *advice(keys_bench_t *b) {
    const key_folder_t f = folder(b);
    const key_record_t record = key_folder_record(&f);
    return or_empty(key_record_advise(&b->arena, &record));
}

// Rotates all keys, loses them, and restores the last backup. Returns the lost keyring.
static const Keys__Keyring *go_back(keys_bench_t *b) {
    for (Keys__Purpose purpose = 0; purpose <= KEYS__PURPOSE__SECRETS; purpose++)
        replace_key(b, purpose);
    const Keys__Keyring *lost = ring(b);
    lose(b, KEYRING_FILE), lose(b, "ca.key"), lose(b, "front-proxy/ca.key");
    lose(b, "sa.key"), lose(b, "secrets.keys");
    cr_assert_eq(mend(b, KEY_OCCASION_RESTORE), ERR_OK);
    cr_assert_eq(mend(b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect(strstr(advice(b), "rotate ca") && strstr(advice(b), "rotate service-accounts") &&
              strstr(advice(b), "rotate secrets"));
    return lost;
}

static void expect_keys_of(keys_bench_t *b, const Keys__Keyring *wanted) {
    for (Keys__Purpose purpose = 0; purpose <= KEYS__PURPOSE__SECRETS; purpose++) {
        const Keys__Key *key = keyring_find(ring(b), purpose, KEYS__STAGE__ACTIVE);
        cr_assert_not_null(key);
        cr_expect_str_eq(key->id, keyring_find(wanted, purpose, KEYS__STAGE__ACTIVE)->id);
    }
    cr_expect_str_empty(advice(b));
}

Test(key_folder, keys_that_went_back_yield_to_a_later_backup_and_to_a_peer)
{
    enum { BY_KEYS, BY_RESTORE, BY_PEER, WAYS };
    for (unsigned i = 0; i < 2 * WAYS; i++) {
        keys_bench_t b;
        bench_open(&b);
        if (i >= WAYS) rotate(&b, KEYS__PURPOSE__SECRETS); // so the backup has a keyring
        back_up(&b);
        const Keys__Keyring *lost = go_back(&b);
        lose(&b, KEYRING_FILE); // nor does a second loss make the keys newer
        cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
        cr_expect_str_not_empty(advice(&b));
        b.saved_ring = msg_pack(&b.arena, &lost->base);
        if (i % WAYS == BY_PEER)
            cr_assert(
                !keyring_write(b.dir, keyring_after_offer(&b.arena, ring(&b), true, lost), NULL));
        else
            cr_assert(
                !mend(&b, i % WAYS == BY_KEYS ? KEY_OCCASION_RESTORE_KEYS : KEY_OCCASION_RESTORE));
        expect_keys_of(&b, lost);
        bench_close(&b);
    }
}

Test(key_folder, each_key_that_went_back_is_named_until_it_is_rotated)
{
    keys_bench_t b;
    bench_open(&b);
    back_up(&b);
    (void)go_back(&b);
    b.wall_ms = b.record.loss.wall_ms + 1;
    replace_key(&b, KEYS__PURPOSE__CA);
    cr_expect(!strstr(advice(&b), "rotate ca") && strstr(advice(&b), "rotate secrets"));
    replace_key(&b, KEYS__PURPOSE__SECRETS);
    cr_expect(strstr(advice(&b), "rotate service-accounts"));
    replace_key(&b, KEYS__PURPOSE__ACCOUNTS);
    cr_expect_str_empty(advice(&b));
    bench_close(&b);
}

Test(key_folder, a_backup_between_the_restored_and_the_lost_keys_still_goes_back)
{
    keys_bench_t b;
    bench_open(&b);
    back_up(&b);
    replace_key(&b, KEYS__PURPOSE__ACCOUNTS);
    const bytes_t between = msg_pack(&b.arena, &ring(&b)->base);
    (void)go_back(&b);
    b.saved_ring = between;
    const key_folder_t f = folder(&b);
    cr_expect(key_folder_plan(&f, KEY_OCCASION_RESTORE).goes_back);
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE), ERR_OK);
    cr_expect(strstr(advice(&b), "rotate service-accounts"));
    bench_close(&b);
}

// Writes a self-signed CA with a name that Troupe does not use.
static key_copy_t bring_own_ca(keys_bench_t *b) {
    gnutls_x509_privkey_t key = NULL;
    gnutls_x509_crt_t cert = NULL;
    gnutls_datum_t key_pem = {0}, cert_pem = {0};
    cr_assert(!gnutls_x509_privkey_init(&key) && !gnutls_x509_crt_init(&cert) &&
              !gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA, 256, 0) &&
              !gnutls_x509_crt_set_version(cert, 3) && !gnutls_x509_crt_set_serial(cert, "\1", 1) &&
              !gnutls_x509_crt_set_dn(cert, "CN=example", NULL) &&
              !gnutls_x509_crt_set_activation_time(cert, 1) &&
              !gnutls_x509_crt_set_expiration_time(cert, -1) &&
              !gnutls_x509_crt_set_basic_constraints(cert, 1, -1) &&
              !gnutls_x509_crt_set_key(cert, key) &&
              !gnutls_x509_crt_sign2(cert, cert, key, GNUTLS_DIG_SHA256, 0) &&
              !gnutls_x509_crt_export2(cert, GNUTLS_X509_FMT_PEM, &cert_pem) &&
              !gnutls_x509_privkey_export2(key, GNUTLS_X509_FMT_PEM, &key_pem));
    const key_copy_t ca = {.cert =
                               arena_strndup(&b->arena, (const char *)cert_pem.data, cert_pem.size),
                           .secret =
                               arena_strndup(&b->arena, (const char *)key_pem.data, key_pem.size)};
    gnutls_free(cert_pem.data);
    gnutls_free(key_pem.data);
    gnutls_x509_crt_deinit(cert);
    gnutls_x509_privkey_deinit(key);
    cr_assert_eq(keyring_write_copies(b->dir, &(key_copies_t){.of[KEY_PART_CA] = ca}, NULL),
                 ERR_OK);
    return ca;
}

Test(key_folder, a_user_may_bring_a_new_ca_but_an_earlier_one_counts_as_lost)
{
    keys_bench_t b;
    bench_open(&b);
    const key_copy_t first = bring_own_ca(&b);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_WITH_PEERS), ERR_OK);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    lose(&b, KEYRING_FILE);
    const key_copy_t second = bring_own_ca(&b);
    for (size_t i = 0; i < 2; i++) cr_assert_eq(mend(&b, KEY_OCCASION_START_WITH_PEERS), ERR_OK);
    cr_expect_str_eq(key_copies_from_keyring(&b.arena, ring(&b)).of[KEY_PART_CA].secret,
                     second.secret);
    lose(&b, KEYRING_FILE);
    cr_assert_eq(keyring_write_copies(b.dir, &(key_copies_t){.of[KEY_PART_CA] = first}, NULL),
                 ERR_OK);
    cr_expect_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_NOT_FOUND);
    cr_expect(strstr(b.why.text, "ca.key is not the key") && !strstr(b.why.text, "make a new one"),
              "%s", b.why.text);
    bench_close(&b);
}

Test(key_folder, an_old_keyring_does_not_accept_a_retired_key_of_tokens_again)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__ACCOUNTS);
    const Keys__Keyring *overlap = ring(&b);
    step(&b, KEYS__PURPOSE__ACCOUNTS, KEYS__STEP__ACTION__RETIRE);
    cr_assert_eq(keyring_write(b.dir, overlap, NULL), ERR_OK);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect_null(keyring_find(ring(&b), KEYS__PURPOSE__ACCOUNTS, KEYS__STAGE__FORMER));
    bench_close(&b);
}

Test(key_folder, a_ca_may_get_another_certificate_for_its_key)
{
    keys_bench_t b;
    bench_open(&b);
    const char *const names[] = {"ca.crt", "front-proxy/ca.crt"};
    for (size_t i = 0; i < LENGTH_OF(names); i++) {
        const char *text = arena_printf(&b.arena, "renewed\n%s", content(&b, names[i]).at);
        cr_assert_eq(fs_write(at(&b, names[i]), text, strlen(text), NULL), ERR_OK);
    }
    cr_expect_eq(mend(&b, KEY_OCCASION_START_WITH_PEERS), ERR_OK, "%s", b.why.text);
    bench_close(&b);
}

// ---- values -------------------------------------------------------------------------------------
static void set_value(keys_bench_t *b, const char *text) {
    const Keys__Keyring *next = ring(b);
    Keys__Step change = KEYS__STEP__INIT;
    Keys__Value value = KEYS__VALUE__INIT;
    value.name = "v";
    value.text = text;
    change.value = &value;
    change.version = keyring_version(&b->arena, next);
    cr_assert_eq(keyring_values_step(&b->arena, next, &change, "m1", b->wall_ms, &next, NULL),
                 ERR_OK);
    cr_assert_eq(keyring_write(b->dir, next, NULL), ERR_OK);
    cr_assert_eq(mend(b, KEY_OCCASION_START_ALONE), ERR_OK);
}

static const char *value(keys_bench_t *b) {
    const char *text;
    return keyring_read_value(&b->arena, b->dir, "v", &text, NULL) ? "error" : text ? text : "none";
}

Test(key_folder, a_value_outlasts_a_damaged_keyring_and_an_earlier_release)
{
    keys_bench_t b;
    bench_open(&b);
    cr_expect_str_eq(value(&b), "none");
    set_value(&b, "one");
    cr_assert_eq(fs_write(at(&b, KEYRING_FILE), "x", 1, NULL), ERR_OK);
    cr_expect_str_eq(value(&b), "error");
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK);
    cr_expect_str_eq(value(&b), "one");
    rotate(&b, KEYS__PURPOSE__CA);
    Keys__Keyring *stripped = ring(&b);
    stripped->n_values = 0;
    const bytes_t packed = msg_pack(&b.arena, &stripped->base);
    cr_assert_eq(fs_write(at(&b, KEYRING_FILE), packed.at, packed.len, NULL), ERR_OK);
    cr_expect_str_eq(value(&b), "one");
    bench_close(&b);
}

Test(key_folder, a_restore_keeps_the_newer_value)
{
    keys_bench_t b;
    bench_open(&b);
    set_value(&b, "one");
    const text_t first = content(&b, KEYRING_FILE);
    back_up(&b);
    set_value(&b, "two");
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE), ERR_OK);
    cr_expect_str_eq(value(&b), "two");
    back_up(&b);
    lose(&b, KEYRING_VALUES_FILE);
    cr_assert_eq(fs_write(at(&b, KEYRING_FILE), first.at, first.len, NULL), ERR_OK);
    cr_expect_str_eq(value(&b), "one");
    cr_assert_eq(mend(&b, KEY_OCCASION_RESTORE_KEYS), ERR_OK);
    cr_expect_str_eq(value(&b), "two");
    bench_close(&b);
}

Test(key_folder, the_values_of_another_cluster_do_not_count)
{
    keys_bench_t b, other;
    bench_open(&b);
    bench_open(&other);
    set_value(&b, "own");
    other.wall_ms *= 2;
    set_value(&other, "foreign");
    cr_assert_eq(rename(at(&other, KEYRING_VALUES_FILE), at(&b, KEYRING_VALUES_FILE)), 0);
    cr_expect_str_eq(value(&b), "own");
    lose(&b, KEYRING_FILE);
    cr_expect_str_eq(value(&b), "error");
    scratch_remove(other.dir);
    arena_done(&other.arena);
    bench_close(&b);
}

// ---- troupe accept keys -------------------------------------------------------------------------
static err_t accept_files(keys_bench_t *b, bool may_make_keys) {
    key_folder_t f = folder(b);
    const err_t err = key_folder_accept(&f, may_make_keys, &b->why);
    if (!err) b->record = f.record;
    return err;
}

Test(key_folder, an_own_ca_is_accepted_and_secrets_stay_encrypted)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    const key_copy_t own = bring_own_ca(&b);
    cr_assert_eq(accept_files(&b, false), ERR_OK, "%s", b.why.text);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_WITH_PEERS), ERR_OK, "%s", b.why.text);
    cr_expect_str_eq(key_copies_from_keyring(&b.arena, ring(&b)).of[KEY_PART_CA].secret,
                     own.secret);
    cr_expect(keyring_find(ring(&b), KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE));
    bench_close(&b);
}

Test(key_folder, a_folder_that_went_back_starts_only_when_it_is_accepted)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    const Keys__Keyring *earlier = ring(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    lose(&b, KEYRING_FILE);
    lose(&b, "secrets.keys");
    cr_assert_eq(keyring_write(b.dir, earlier, NULL), ERR_OK);
    cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_NOT_FOUND);
    cr_expect(strstr(b.why.text, "troupe accept keys"), "%s", b.why.text);
    cr_assert_eq(accept_files(&b, true), ERR_OK);
    cr_expect_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK, "%s", b.why.text);
    cr_expect_eq(ring(&b)->generation, earlier->generation);
    bench_close(&b);
}

Test(key_folder, only_a_single_master_gives_up_a_lost_key)
{
    keys_bench_t b;
    bench_open(&b);
    rotate(&b, KEYS__PURPOSE__SECRETS);
    const text_t secrets = content(&b, "secrets.keys");
    lose(&b, KEYRING_FILE);
    lose(&b, "ca.key");
    cr_expect_eq(accept_files(&b, false), ERR_NOT_FOUND);
    lose(&b, "secrets.keys");
    cr_expect_eq(accept_files(&b, false), ERR_NOT_FOUND);
    cr_expect_eq(access(at(&b, "ca.crt"), F_OK), 0, "a refusal changes nothing");
    cr_assert_eq(fs_write(at(&b, "secrets.keys"), secrets.at, secrets.len, NULL), ERR_OK);
    cr_assert_eq(accept_files(&b, true), ERR_OK, "%s", b.why.text);
    cr_expect_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK, "%s", b.why.text);
    cr_expect(keyring_find(ring(&b), KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE));
    cr_expect_str_eq(content(&b, "secrets.keys").at, secrets.at);
    for (const char *const *name = (const char *[]){"sa.key", "front-proxy/ca.key", NULL}; *name;
         name++) {
        lose(&b, KEYRING_FILE);
        lose(&b, *name);
        cr_assert_eq(accept_files(&b, true), ERR_OK, "%s", b.why.text);
        cr_assert_eq(mend(&b, KEY_OCCASION_START_ALONE), ERR_OK, "%s", b.why.text);
        cr_expect(keyring_find(ring(&b), KEYS__PURPOSE__SECRETS, KEYS__STAGE__ACTIVE), "%s", *name);
    }
    bench_close(&b);
}
