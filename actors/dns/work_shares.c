#include "actors/dns/work_shares.h"

enum { PERIOD_MS = 100, STEPS_PER_PERIOD = DNS_STEPS_PER_SECOND / (1000 / PERIOD_MS) };

static dns_debt_t *debt_of(const dns_work_shares_t *shares, const struct in6_addr *client) {
    for (size_t i = 0; i < shares->debts.len; i++)
        if (!memcmp(&shares->debts.at[i].client, client, sizeof *client))
            return &shares->debts.at[i];
    return NULL;
}

static int64_t share_of_period(const dns_work_shares_t *shares) {
    return STEPS_PER_PERIOD / (int64_t)(shares->debts.len ? shares->debts.len : 1);
}

static void pay_off(dns_work_shares_t *shares, int64_t now_ms) {
    int64_t periods = (now_ms - shares->paid_until_ms) / PERIOD_MS;
    if (periods <= 0) return;
    shares->paid_until_ms += periods * PERIOD_MS;
    int64_t paid = periods * share_of_period(shares);
    for (size_t i = shares->debts.len; i-- > 0;) {
        shares->debts.at[i].steps -= paid;
        if (shares->debts.at[i].steps <= 0) vec_swap_remove(&shares->debts, i);
    }
}

bool dns_work_has_share(dns_work_shares_t *shares, const struct in6_addr *client, int64_t now_ms) {
    pay_off(shares, now_ms);
    const dns_debt_t *debt = debt_of(shares, client);
    return debt ? debt->steps < share_of_period(shares) : shares->debts.len < DNS_DEBTORS_MAX;
}

void dns_work_spend(dns_work_shares_t *shares, const struct in6_addr *client, int64_t steps) {
    if (steps <= DNS_CHEAP_STEPS) return;
    dns_debt_t *debt = debt_of(shares, client);
    if (debt)
        debt->steps += steps;
    else
        vec_push(&shares->debts, ((dns_debt_t){.client = *client, .steps = steps}));
}
