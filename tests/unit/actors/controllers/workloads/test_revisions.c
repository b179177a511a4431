// revisions: the next number, and what goes when there are too many.
#include "actors/controllers/workloads/revisions.h"
#include "runtime/base/check.h"
#include <criterion/criterion.h>

Test(revisions, the_current_one_has_the_highest_number)
{
    revision_entry_t all[] = {{.revision = 3}, {.revision = 1}, {.revision = 2}};
    cr_expect_eq(revisions_number(all, 0), 1);
    cr_expect_eq(revisions_number(all, 3), 4, "none is current yet");
    all[0].is_current = true;
    cr_expect_eq(revisions_number(all, 3), 3, "it stays");
    all[0].is_current = false;
    all[1].is_current = true;
    cr_expect_eq(revisions_number(all, 3), 4, "an old one is wanted again");
    all[0].revision = INT64_MAX;
    cr_expect_eq(revisions_number(all, 3), INT64_MAX, "a user has written the highest number");
}

Test(revisions, the_oldest_that_are_not_in_use_go)
{
    revision_entry_t all[] = {{.name = "d", .revision = 4, .is_current = true},
                              {.name = "c", .revision = 3},
                              {.name = "a", .revision = 1, .is_in_use = true},
                              {.name = "b", .revision = 2}};
    cr_expect_eq(revisions_spent(all, LENGTH_OF(all), 3), 0);
    cr_expect_eq(revisions_spent(all, LENGTH_OF(all), 2), 1);
    cr_expect_str_eq(all[0].name, "b");
    cr_expect_eq(revisions_spent(all, LENGTH_OF(all), 0), 2, "the one in use stays");
    cr_expect_str_eq(all[1].name, "c");
    cr_expect_eq(revisions_spent(all, 0, 0), 0);
}
