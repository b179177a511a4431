// work_shares - divides the DNS server's time for costly answers among its clients. Pure.
//
// An answer about a large headless Service takes a thousand times the work of its question. A
// client that has used its share gets only cheap answers, until its debt is paid off.
#pragma once
#include "runtime/base/vec.h"
#include <netinet/in.h>

enum {
    DNS_CHEAP_STEPS = 4000, // such an answer is not counted (runtime/base/budget.h)
    DNS_STEPS_PER_SECOND = 30 * 1000 * 1000, // for all costly answers
    DNS_DEBTORS_MAX = 1024,
};

typedef struct {
    struct in6_addr client;
    int64_t steps;
} dns_debt_t;

typedef struct {
    VEC(dns_debt_t) debts;
    int64_t paid_until_ms;
} dns_work_shares_t;

// Returns true if the client may get a costly answer now.
bool dns_work_has_share(dns_work_shares_t *shares, const struct in6_addr *client, int64_t now_ms);
void dns_work_spend(dns_work_shares_t *shares, const struct in6_addr *client, int64_t steps);
