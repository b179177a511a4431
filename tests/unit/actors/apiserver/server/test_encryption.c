// Secrets in the store: encrypted, opened after a restart, and encrypted anew with another key.
#include "runtime/crypto/sealed.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#define KEY_1   "one AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n"
#define KEY_2   "two AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=\n"
#define SECRET  "/registry/secrets/default/s"
// Another key with the name of KEY_1.
#define OTHER_1 "one AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=\n"

static void write_keys(const char *path, const char *text) {
    int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
    cr_assert_eq(write(fd, text, strlen(text)), (ssize_t)strlen(text));
    close(fd);
}

static bool holds(const api_rig_t *rig, const char *words) {
    const blob_t *value = fake_store_blob(rig->store, SECRET);
    cr_assert_not_null(value);
    return memmem(value->at, value->len, words, strlen(words)) != NULL;
}

static void restart(api_rig_t *rig) {
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_wait_ready(rig);
}

static const char *word(api_rig_t *rig) {
    rig_get(rig, "v1", "Secret", "default", "s");
    return rig->obj ? rig_field(rig, "data.word") : "";
}

Test(sealing, secrets_outlive_a_restart_and_a_change_of_keys)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *path = str_printf("%s/keys", dir);
    apiserver_args_t args = apiserver_args_default;
    args.encryption_keys = path;
    write_keys(path, "identity\n");
    api_rig_t *rig = rig_new_with(3, &args);
    cr_expect_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}, "
                                     "stringData: {word: sesame}}"),
                     "CREATED");
    const char *plain = arena_strdup(&rig->arena, word(rig));
    cr_expect(holds(rig, "sesame"), "it is not encrypted yet");

    write_keys(path, KEY_1);
    restart(rig);
    rig_run(rig, 1000);
    cr_expect_str_eq(word(rig), plain);
    cr_expect(!holds(rig, "sesame") && holds(rig, ":one:"),
              "the first key encrypts what was plain");

    write_keys(path, KEY_2 KEY_1);
    restart(rig);
    rig_run(rig, 1000);
    cr_expect_str_eq(word(rig), plain);
    cr_expect(holds(rig, ":two:") && !holds(rig, ":one:"), "the new key has replaced the old one");

    write_keys(path, KEY_2);
    restart(rig);
    cr_expect_str_eq(word(rig), plain, "the old key is needed no more");
    cr_expect_str_eq(rig_apply(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}, "
                                    "stringData: {word: sesame2}}"),
                     "CONFIGURED");
    cr_expect(!holds(rig, "sesame"));
    rig_destroy(&rig);
    free(path);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(sealing, without_the_key_nothing_is_served_until_it_is_there)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *path = str_printf("%s/keys", dir);
    apiserver_args_t args = apiserver_args_default;
    args.encryption_keys = path;
    write_keys(path, KEY_1);
    api_rig_t *rig = rig_new_with(3, &args);
    cr_expect_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}}"),
                     "CREATED");
    write_keys(path, KEY_2);
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_run(rig, 1000);
    rig_get(rig, "v1", "Secret", "default", "s");
    cr_expect(rig->err && rig->err != ERR_NOT_FOUND, "a Secret is never denied: %s",
              err_name(rig->err));
    write_keys(path, KEY_2 KEY_1);
    rig_run(rig, 10 * 1000);
    rig_wait_ready(rig);
    rig_get(rig, "v1", "Secret", "default", "s");
    cr_expect_eq(rig->err, ERR_OK);
    rig_destroy(&rig);
    free(path);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

static void expect_nothing_served_with(api_rig_t *rig, const char *path, const char *keys) {
    const int64_t revision = fake_store_revision(rig->store);
    write_keys(path, keys);
    sim_kill(rig->sim, "apiserver/m1", "test");
    rig_run(rig, 1000);
    rig_get(rig, "v1", "Secret", "default", "s");
    cr_expect(rig->err && rig->err != ERR_NOT_FOUND, "get: %s", err_name(rig->err));
    cr_expect_str_neq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}}"),
                      "CREATED");
    cr_expect_eq(fake_store_revision(rig->store), revision, "nothing is written");
}

Test(sealing, a_wrong_key_with_the_right_name_serves_and_overwrites_nothing)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *path = str_printf("%s/keys", dir);
    apiserver_args_t args = apiserver_args_default;
    args.encryption_keys = path;
    write_keys(path, KEY_1);
    api_rig_t *rig = rig_new_with(3, &args);
    cr_expect_str_eq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}, "
                                     "stringData: {word: sesame}}"),
                     "CREATED");
    const char *plain = arena_strdup(&rig->arena, word(rig));
    expect_nothing_served_with(rig, path, OTHER_1);

    write_keys(path, OTHER_1 KEY_1);
    rig_run(rig, 10 * 1000);
    rig_wait_ready(rig);
    cr_expect_str_eq(word(rig), plain, "each key of the name is tried");
    write_keys(path, OTHER_1);
    restart(rig);
    cr_expect_str_eq(word(rig), plain, "the first of them has encrypted it again");

    expect_nothing_served_with(rig, path, KEY_1);
    write_keys(path, KEY_1 "one lost\n");
    restart(rig);
    rig_get(rig, "v1", "Secret", "default", "s");
    cr_expect_eq(rig->err, ERR_NOT_FOUND, "the Secrets of a lost key are given up");
    rig_destroy(&rig);
    free(path);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(sealing, a_secret_that_the_cache_lacks_yet_is_not_overwritten_either)
{
    api_rig_t *rig = rig_new(3);
    const char *sealed = "k8s:enc:troupe:v1:one:by another master";
    Actor__FaultRule rule = {PROTOBUF_C_MESSAGE_INIT(&actor__fault_rule__descriptor)};
    rule.name = "hold";
    rule.from = "store/*";
    rule.to = "apiserver/*";
    rule.type = "troupe.store.WatchEvents";
    rule.kind = ACTOR__FAULT_RULE__KIND__DELAY;
    rule.delay_ms = 1000;
    sim_set_fault(rig->sim, &rule);
    fake_store_put(rig->store, SECRET, sealed);
    cr_expect_str_neq(rig_create(rig, "{kind: Secret, apiVersion: v1, metadata: {name: s}}"),
                      "CREATED");
    cr_expect_eq(rig->err, ERR_INTERNAL);
    cr_expect(holds(rig, sealed));
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}

Test(sealing, a_value_opens_at_its_place_only)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    char *path = str_printf("%s/keys", dir);
    arena_t arena = {0};
    why_t why;
    sealed_keys_t *keys = NULL;
    write_keys(path, "# words\n\n" KEY_1);
    cr_assert_eq(sealed_keys_read(path, &keys, &why), ERR_OK, "%s", why.text);
    const bytes_t here = bytes_of_str("here"), there = bytes_of_str("there"),
                  value = bytes_of_str("words");
    bytes_t sealed = sealed_close(&arena, keys, here, value);
    cr_expect(bytes_eq(sealed_open(&arena, keys, here, sealed), value));
    cr_expect_null(sealed_open(&arena, keys, there, sealed).at);
    ((uint8_t *)sealed.at)[sealed.len - 1] ^= 1;
    cr_expect_null(sealed_open(&arena, keys, here, sealed).at);
    sealed_keys_destroy(&keys);

    write_keys(path, "one short\n");
    cr_expect_eq(sealed_keys_read(path, &keys, &why), ERR_INVALID);
    write_keys(path, "one lost\n" KEY_2);
    cr_expect_eq(sealed_keys_read(path, &keys, &why), ERR_INVALID);
    write_keys(path, KEY_1);
    chmod(path, 0644);
    cr_expect_eq(sealed_keys_read(path, &keys, &why), ERR_INVALID);
    arena_done(&arena);
    free(path);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
