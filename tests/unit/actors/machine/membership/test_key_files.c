// A machine's key is replaced by the next one, also when that is repeated after a crash.
#include "actors/machine/membership/key_files.h"
#include "runtime/base/text.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>

Test(key_files, a_switch_can_be_repeated_and_needs_the_right_key)
{
    char dir[SCRATCH_PATH_BYTES], old[MACHINE_KEY_SIZE], next[MACHINE_KEY_SIZE];
    char now[MACHINE_KEY_SIZE], next_dir[2 * SCRATCH_PATH_BYTES];
    scratch_make(dir);
    snprintf(next_dir, sizeof next_dir, "%s/" KEY_FILES_NEXT, dir);
    cr_assert_eq(key_files_open(dir, "m1", old, NULL), ERR_OK);
    cr_assert_eq(key_files_open(next_dir, "m1", next, NULL), ERR_OK);
    cr_expect_eq(key_files_switch(dir, "m1", "another key", NULL), ERR_NOT_FOUND);
    key_files_public(dir, "m1", now);
    cr_expect_str_eq(now, old);
    for (int i = 0; i < 2; i++) {
        cr_expect_eq(key_files_switch(dir, "m1", next, NULL), ERR_OK);
        key_files_public(dir, "m1", now);
        cr_expect_str_eq(now, next);
        key_files_public(next_dir, "m1", now);
        cr_expect_str_eq(now, "");
    }
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}

Test(key_files, a_public_key_without_its_secret_key_is_replaced)
{
    char dir[SCRATCH_PATH_BYTES], old[MACHINE_KEY_SIZE], now[MACHINE_KEY_SIZE];
    scratch_make(dir);
    char *secret = str_printf("%s/m1.cert_secret", dir);
    cr_assert_eq(key_files_open(dir, "m1", old, NULL), ERR_OK);
    cr_assert_eq(remove(secret), 0);
    cr_assert_eq(key_files_open(dir, "m1", now, NULL), ERR_OK);
    cr_expect_str_neq(now, old);
    free(secret);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
