// A client that asks for costly answers without pause takes only its share of the server.
#include "actors/dns/work_shares.h"
#include "support/leaks.h"

enum { COSTLY_STEPS = 200 * 1000, SECONDS = 10 };

Test(dns_work_shares, loud_clients_get_the_budget_together_and_a_quiet_one_is_served)
{
    dns_work_shares_t shares = {0};
    const struct in6_addr quiet = {.s6_addr = {99}};
    int64_t spent = 0;
    for (int64_t now_ms = 0; now_ms < SECONDS * 1000LL; now_ms++) {
        for (uint8_t i = 0; i < 20; i++) {
            const struct in6_addr loud = {.s6_addr = {i}};
            if (!dns_work_has_share(&shares, &loud, now_ms)) continue;
            dns_work_spend(&shares, &loud, COSTLY_STEPS);
            spent += COSTLY_STEPS;
        }
        cr_assert(dns_work_has_share(&shares, &quiet, now_ms));
        dns_work_spend(&shares, &quiet, now_ms % 1000 ? DNS_CHEAP_STEPS : COSTLY_STEPS / 2);
    }
    cr_expect_gt(spent, (SECONDS - 1LL) * DNS_STEPS_PER_SECOND);
    cr_expect_lt(spent, (SECONDS + 1LL) * DNS_STEPS_PER_SECOND);
    vec_done(&shares.debts);
    ASSERT_NO_LEAKS();
}
