// Values in a keyring: what steps and merges keep, and what other masters see of them.
#include "runtime/api/message/msg.h"
#include "runtime/base/text.h"
#include "runtime/crypto/keyring_values.h"
#include <criterion/criterion.h>

static arena_t arena;
static const Keys__Keyring empty = KEYS__KEYRING__INIT;

static void tear_down(void) { arena_done(&arena); }
TestSuite(keyring_values, .fini = tear_down);

static const Keys__Keyring *set(const Keys__Keyring *ring, const char *name, const char *text,
                                const char *master, int64_t wall_ms) {
    Keys__Step step = KEYS__STEP__INIT;
    Keys__Value value = KEYS__VALUE__INIT;
    value.name = name;
    value.text = text;
    step.value = &value;
    step.version = keyring_version(&arena, ring);
    cr_assert_eq(keyring_values_step(&arena, ring, &step, master, wall_ms, &ring, NULL), ERR_OK);
    cr_assert_eq(keyring_values_step(&arena, ring, &step, master, wall_ms, &ring, NULL),
                 ERR_CONFLICT);
    return ring;
}

static const Keys__Keyring *add_key(const Keys__Keyring *ring, int64_t wall_ms) {
    Keys__Step step = KEYS__STEP__INIT;
    Keys__Key key = KEYS__KEY__INIT;
    Keys__Keyring *next = NULL;
    step.action = KEYS__STEP__ACTION__ADD;
    step.version = keyring_version(&arena, ring);
    cr_assert_eq(keyring_step(&arena, ring, &step, &key, wall_ms, &next, NULL), ERR_OK);
    return next;
}

static const Keys__Keyring *merged(const Keys__Keyring *a, const Keys__Keyring *b) {
    const Keys__Keyring *ring = keyring_merge(&arena, a, b);
    cr_assert_str_eq(keyring_version(&arena, ring),
                     keyring_version(&arena, keyring_merge(&arena, b, a)));
    return ring;
}

Test(keyring_values, newer_keys_and_newer_values_both_win)
{
    const Keys__Keyring *first = set(&empty, "a", "old", "m1", 100);
    const Keys__Keyring *rotated = add_key(first, 200);
    cr_expect_str_eq(keyring_values_get(rotated, "a"), "old");
    const Keys__Keyring *both = merged(rotated, set(first, "a", "new", "m2", 300));
    cr_expect_str_eq(keyring_values_get(both, "a"), "new");
    cr_expect(both->n_keys == 1 && both->generation == 200);
    cr_expect_eq(keyring_merge(&arena, both, first), both, "nothing is written again");
}

Test(keyring_values, a_change_wins_whatever_the_clock_says)
{
    const Keys__Keyring *first = set(&empty, "a", "old", "m2", 100);
    cr_expect_eq(first->generation, 1);
    cr_expect_str_eq(keyring_values_get(merged(first, set(first, "a", "", "m1", 5)), "a"), "");
    cr_expect_null(keyring_values_get(first, "b"));
}

Test(keyring_values, changes_at_the_same_time_end_in_one_keyring)
{
    const Keys__Keyring *both = merged(set(set(&empty, "b", "1", "m1", 7), "a", "1", "m1", 7),
                                       set(set(&empty, "a", "2", "m2", 7), "c", "2", "m2", 7));
    cr_expect_eq(both->n_values, 3);
    cr_expect_str_eq(keyring_values_get(both, "a"), "2");
}

Test(keyring_values, a_report_has_the_versions_of_the_values_and_no_text)
{
    const Keys__Keyring *old = set(&empty, "a", "plum", "m1", 1);
    const Keys__Keyring *ring = set(old, "a", "plum", "m1", 2);
    Keys__MasterState state = KEYS__MASTER_STATE__INIT;
    state.keyring = keyring_without_secrets(&arena, ring);
    const bytes_t packed = msg_pack(&arena, &state.base);
    cr_expect_null(memmem(packed.at, packed.len, "plum", 4));
    cr_expect_null(strstr(keyring_version(&arena, ring), "plum"));
    cr_expect(keyring_is_reported(&arena, ring, &state));
    cr_expect(!keyring_is_reported(&arena, old, &state));
    state.keyring->n_values = 0;
    cr_expect(!keyring_is_reported(&arena, ring, &state));
}
