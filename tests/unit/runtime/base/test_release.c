// Which steps from one release to another are allowed.
#include "runtime/base/release.h"
#include <criterion/criterion.h>
#include <string.h>

Test(release, only_a_step_that_skips_a_release_is_refused)
{
    static const struct {
        const char *older, *newer, *through;
    } rows[] = {{.older = "0.4.0", .newer = "0.5.0"},
                {.older = "0.4.7.g1a2b3c4", .newer = "0.5.1"},
                {.older = "0.5.0", .newer = "0.5.0"},
                {.older = "0.7.0", .newer = "0.5.0"},
                {.older = "0.9.0", .newer = "0.10.0"},
                {.older = "", .newer = "0.5.0"},
                {.older = "0.3.9", .newer = "0.5.0", .through = "through 0.4.0"},
                {.older = "0.1.0", .newer = "0.5.0", .through = "through 0.4.0"},
                {.older = "0.9.0", .newer = "0.11.0", .through = "through 0.10.0"}};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        why_t why = {};
        const err_t err = release_check_step("m1", rows[i].older, rows[i].newer, &why);
        cr_expect_eq(err, rows[i].through ? ERR_CONFLICT : ERR_OK, "row %zu", i);
        if (rows[i].through) cr_expect(strstr(why.text, rows[i].through), "%s", why.text);
    }
}
