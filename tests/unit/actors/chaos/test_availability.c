// How requests add up to an availability and a longest gap, and when a demand is missed.
#include "actors/chaos/availability.h"
#include "support/leaks.h"
#include <ctype.h>

// Sends a request every 100 ms; 'x' fails. A good one takes no time ('.'), or so many 100 ms.
static availability_t sum_of(const char *results) {
    availability_t sum = {0};
    for (int64_t i = 0; results[i]; i++) {
        const int64_t took_ms = isdigit(results[i]) ? 100 * (results[i] - '0') : 0;
        availability_add(&sum, 100 * i, 100 * i + took_ms, results[i] != 'x');
    }
    return sum;
}

Test(availability, a_gap_lasts_until_the_next_good_request)
{
    cr_expect_eq(sum_of("....").longest_gap_ms, 0);
    cr_expect_eq(sum_of(".x..").longest_gap_ms, 100);
    cr_expect_eq(sum_of("xxx.x.").longest_gap_ms, 300);
    cr_expect_eq(sum_of(".x.xxxxx").longest_gap_ms, 400, "a gap that has not ended counts");
}

Test(availability, a_stall_lasts_until_its_first_answer)
{
    cr_expect_eq(sum_of(".xxx987654321..").longest_gap_ms, 1200);
    cr_expect_eq(sum_of(".x9.7.5.3.1..").longest_gap_ms, 200, "another replica answers");
    cr_expect_eq(sum_of("88888x8888888888").longest_gap_ms, 200, "the service is always slow");
    cr_expect_eq(sum_of(".x21..xx321..").longest_gap_ms, 500, "a second stall");
}

Test(availability, time_without_requests_counts_as_failed)
{
    availability_t sum = sum_of("..x");
    availability_add(&sum, 5200, 5200, true);
    cr_expect_eq(sum.unmeasured_ms, 5000);
    cr_expect_eq(sum.longest_gap_ms, 5000);
    cr_expect(sum.requests == 53 && sum.failures == 50);
    availability_add(&sum, 6200, 6200, true);
    cr_expect_eq(sum.failures, 50, "a late request is no failure");
}

Test(availability, a_demand_holds_up_to_its_limit)
{
    CLEANUP(arena_done) arena_t arena = {0};
    Experiments__ExperimentCheck check = EXPERIMENTS__EXPERIMENT_CHECK__INIT;
    const availability_t sum = sum_of("...xx....."), none = {0};
    check.address = "http://10.0.0.1/";
    cr_expect_null(availability_judge(&none, &check, &arena));
    check.maxgap = "200ms";
    cr_expect_null(availability_judge(&sum, &check, &arena));
    cr_expect_not_null(availability_judge(&none, &check, &arena), "no measure meets no demand");
    check.maxgap = "199ms";
    cr_expect_not_null(availability_judge(&sum, &check, &arena));
    check.maxgap = NULL;
    check.has_minavailability = true;
    check.minavailability = 80;
    cr_expect_null(availability_judge(&sum, &check, &arena));
    check.minavailability = 80.1;
    cr_expect_not_null(availability_judge(&sum, &check, &arena));
}
