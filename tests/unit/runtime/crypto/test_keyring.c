// The steps of a rotation, and what is left of two keyrings that differ.
#include "runtime/base/text.h"
#include "runtime/crypto/keyring.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static const Keys__Keyring *after(arena_t *arena, const Keys__Keyring *ring, Keys__Purpose purpose,
                                  Keys__Step__Action action, const char *id) {
    Keys__Step step = KEYS__STEP__INIT;
    Keys__Key key = KEYS__KEY__INIT;
    Keys__Keyring *next = NULL;
    step.action = action;
    step.purpose = key.purpose = purpose;
    step.version = keyring_version(arena, ring);
    key.id = key.secret = key.cert = id;
    return keyring_step(arena, ring, &step, &key, 1, &next, NULL) ? NULL : next;
}

static const Keys__Keyring *with_active(arena_t *arena, const Keys__Keyring *ring,
                                        Keys__Purpose purpose, const char *id) {
    ring = after(arena, ring, purpose, KEYS__STEP__ACTION__ADD, id);
    return ring ? after(arena, ring, purpose, KEYS__STEP__ACTION__USE, "") : NULL;
}

static const Keys__Keyring empty = KEYS__KEYRING__INIT;

Test(keyring, a_ca_is_accepted_before_and_after_it_signs)
{
    arena_t arena = {0};
    const Keys__Keyring *ring = with_active(&arena, &empty, KEYS__PURPOSE__CA, "a");
    ring = after(&arena, ring, KEYS__PURPOSE__CA, KEYS__STEP__ACTION__ADD, "b");
    cr_expect_str_eq(keyring_bundle(&arena, ring), "a\nb\n");
    ring = after(&arena, ring, KEYS__PURPOSE__CA, KEYS__STEP__ACTION__USE, "");
    cr_expect_str_eq(keyring_bundle(&arena, ring), "b\na\n");
    cr_expect_str_eq(keyring_front_signer(ring)->id, "a");
    cr_expect_null(with_active(&arena, ring, KEYS__PURPOSE__CA, "c"), "one rotation at a time");
    ring = after(&arena, ring, KEYS__PURPOSE__CA, KEYS__STEP__ACTION__RETIRE, "");
    cr_expect_str_eq(keyring_bundle(&arena, ring), "b\n");
    cr_expect_str_eq(keyring_find(ring, KEYS__PURPOSE__CA, KEYS__STAGE__RETIRED)->secret, "");
    cr_expect_str_eq(keyring_without_secrets(&arena, ring)->keys[1]->secret, "");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(keyring, a_step_for_another_version_is_refused)
{
    arena_t arena = {0};
    Keys__Step step = KEYS__STEP__INIT;
    Keys__Keyring *next = NULL;
    step.action = KEYS__STEP__ACTION__ADD;
    step.version = keyring_version(&arena, &empty);
    const Keys__Keyring *ring = with_active(&arena, &empty, KEYS__PURPOSE__SECRETS, "a");
    cr_expect_eq(keyring_step(&arena, ring, &step, ring->keys[0], 1, &next, NULL), ERR_CONFLICT);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(keyring, no_key_of_secrets_is_lost_when_two_keyrings_meet)
{
    arena_t arena = {0};
    const Keys__Keyring *base = with_active(&arena, &empty, KEYS__PURPOSE__SECRETS, "a");
    const Keys__Keyring *one = with_active(&arena, base, KEYS__PURPOSE__SECRETS, "b");
    const Keys__Keyring *other = with_active(&arena, base, KEYS__PURPOSE__SECRETS, "c");
    cr_expect_eq(keyring_merge(&arena, base, one), one);
    const Keys__Keyring *both = keyring_merge(&arena, one, other);
    cr_expect_str_eq(keyring_version(&arena, both), "00000000000000000005 2:a:3 2:c:1 2:b:3");
    cr_expect_str_eq(keyring_version(&arena, keyring_merge(&arena, other, one)),
                     keyring_version(&arena, both));
    cr_expect_eq(keyring_merge(&arena, one, both), both);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
