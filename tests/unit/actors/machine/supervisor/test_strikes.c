// The second strike sets an object aside, for the actor that has failed on it.
#include "actors/machine/supervisor/strikes.h"
#include "runtime/api/suspect.h"
#include "support/leaks.h"

static bool is_left_out(const strikes_t *strikes, const char *by, int64_t revision) {
    CLEANUP(text_done) text_t lines = TEXT_HEAP;
    strikes_print(strikes, &lines);
    suspect_load_list(text_str(&lines));
    bool is_listed = suspect_leave_out((suspect_t){.by = by, .uid = "u", .revision = revision});
    suspect_load_list(NULL);
    return is_listed;
}

Test(strikes, the_second_sets_aside_the_revision_of_the_last)
{
    strikes_t strikes = {0};
    cr_expect_not(strikes_add(&strikes, "proxy u 7 Service a b"));
    cr_expect_not(strikes_add(&strikes, "dns u 7 Service a b"));
    cr_expect_not(strikes_add(&strikes, "proxy u2 7 Service a b"));
    cr_expect_not(strikes_add(&strikes, "proxy u"));
    cr_expect_not(is_left_out(&strikes, "proxy", 7));
    cr_expect(strikes_add(&strikes, "proxy u 8 Service a b"));
    cr_expect(is_left_out(&strikes, "proxy", 8));
    cr_expect(!is_left_out(&strikes, "proxy", 9) && !is_left_out(&strikes, "dns", 8));
    cr_expect(strikes_add(&strikes, "proxy u 9 Service a b"));
    cr_expect(is_left_out(&strikes, "proxy", 9));
    for (int i = 0; i < STRIKES_MAX; i++) {
        CLEANUP(free_charp) char *line = str_printf("proxy %d 1 Service a b", i);
        (void)strikes_add(&strikes, line);
    }
    cr_expect_eq(strikes.len, STRIKES_MAX);
    strikes_done(&strikes);
    ASSERT_NO_LEAKS();
}
