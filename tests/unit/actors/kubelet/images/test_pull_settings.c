// A registries.yaml that is emptied, or whose link dangles, does not end its mirrors silently.
#include "actors/kubelet/images/pull_settings.h"
#include "runtime/base/fs.h"
#include "tests/support/leaks.h"
#include "tests/support/scratch.h"
#include <criterion/criterion.h>
#include <unistd.h>

#define FILE_NAME "registries.yaml"

static err_t apply(void) {
    CLEANUP(arena_done) arena_t arena = {0};
    const kubelet_args_t args = {.data_dir = "data", .registries_file = FILE_NAME};
    pull_settings_t settings;
    const registries_local_t local = {.port = 5000, .authorization = "Bearer x"};
    return pull_settings_apply(&arena, &args, &local, false, &settings, NULL);
}

static void put(const char *text) {
    cr_assert_eq(fs_write(FILE_NAME, text, strlen(text), NULL), ERR_OK);
}

Test(pull_settings, a_file_that_was_emptied_stops_pulls_until_it_is_filled_or_deleted)
{
    char dir[SCRATCH_PATH_BYTES];
    scratch_make(dir);
    cr_assert_eq(chdir(dir), 0);
    put("");
    cr_expect_eq(apply(), ERR_OK, "it has always been empty");
    put("mirrors: {docker.io: {endpoint: ['https://mirror.test']}}");
    cr_expect_eq(apply(), ERR_OK);
    put("");
    cr_expect_eq(apply(), ERR_INVALID);
    cr_expect_eq(apply(), ERR_INVALID, "also at the next pull");
    cr_assert_eq(unlink(FILE_NAME), 0);
    cr_expect_eq(apply(), ERR_OK);
    put("");
    cr_expect_eq(apply(), ERR_OK);
    cr_assert_eq(unlink(FILE_NAME) | symlink("not-mounted", FILE_NAME), 0);
    cr_expect_eq(apply(), ERR_NOT_FOUND);
    scratch_remove(dir);
    ASSERT_NO_LEAKS();
}
