// A store folder that is a link is found at its target.
#include "runtime/base/text.h"
#include "store/folder_link.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <sys/stat.h>
#include <unistd.h>

Test(folder_link, follows_relative_absolute_and_dangling_links)
{
    char dir[SCRATCH_PATH_BYTES];
    arena_t arena = {0};
    scratch_make(dir);
    cr_assert_eq(chdir(dir), 0);
    cr_assert_eq(mkdir("data", 0700), 0);
    cr_expect_str_eq(folder_link_follow(&arena, "data/store"), "data/store");
    cr_assert_eq(symlink("../disk/", "data/store"), 0);
    cr_expect_str_eq(folder_link_follow(&arena, "data/store"), "data/../disk");
    const char *missing = arena_printf(&arena, "%s/missing", dir);
    cr_assert_eq(symlink(missing, "disk"), 0);
    cr_expect_str_eq(folder_link_follow(&arena, "data/store"), missing);
    scratch_remove(dir);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
