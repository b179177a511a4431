// Keys that `join` sets in component files, beside what a person wrote there.
#include "actors/machine/setup/config_lines.h"
#include "tests/support/leaks.h"

Test(config_lines, are_set_once_and_taken_away_again)
{
    static const char own[] = "kind: Store\n# small disks\nlogCut: 1Mi\n";
    text_t once = TEXT_HEAP, twice = TEXT_HEAP, clear = TEXT_HEAP;
    why_t why;
    cr_assert_eq(config_lines_set(&once, own, "Store", "join", "true", &why), ERR_OK);
    cr_expect_str_eq(text_str(&once), "kind: Store\n# small disks\nlogCut: 1Mi\n"
                                      "join: true  # by troupe join\n");
    cr_assert_eq(config_lines_set(&twice, text_str(&once), "Store", "join", "true", &why), ERR_OK);
    cr_expect_str_eq(text_str(&twice), text_str(&once));
    cr_expect(config_lines_clear(&clear, text_str(&once)));
    cr_expect_str_eq(text_str(&clear), own);
    text_done(&once);
    text_done(&twice);
    text_done(&clear);
    ASSERT_NO_LEAKS();
}

Test(config_lines, make_a_file_that_is_not_there)
{
    text_t out = TEXT_HEAP, clear = TEXT_HEAP;
    why_t why;
    cr_assert_eq(config_lines_set(&out, "", "Disk", "cluster", "00ab", &why), ERR_OK);
    cr_expect_str_eq(text_str(&out), "kind: Disk\ncluster: 00ab  # by troupe join\n");
    cr_expect_not(config_lines_clear(&clear, text_str(&out)));
    text_done(&out);
    text_done(&clear);
    ASSERT_NO_LEAKS();
}

Test(config_lines, do_not_replace_what_a_person_set)
{
    text_t out = TEXT_HEAP;
    why_t why;
    cr_assert_eq(config_lines_set(&out, "join: false\n", "Store", "join", "true", &why),
                 ERR_CONFLICT);
    cr_expect_str_eq(why.text, "it sets `join` already; remove that line");
    text_done(&out);
    ASSERT_NO_LEAKS();
}
