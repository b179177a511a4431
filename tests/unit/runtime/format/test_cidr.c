// cidr: ranges as text, and what lies in them.
#include "runtime/format/ip.h"
#include <criterion/criterion.h>

Test(cidr, an_address_is_in_a_range_or_not)
{
    static const struct {
        const char *range, *address;
        bool expected;
    } rows[] = {
        {"10.244.0.0/16", "10.244.255.1", true}, {"10.244.0.0/16", "10.245.0.1", false},
        {"10.244.3.9/16", "10.244.0.1", true},   {"0.0.0.0/0", "8.8.8.8", true},
        {"10.0.0.1/32", "10.0.0.1", true},       {"10.0.0.1/32", "10.0.0.2", false},
        {"10.0.0.0/8", "fd00::1", false},        {"10.0.0.0/8", "", false},
    };
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        cidr_t range;
        cr_assert(cidr_parse_v4(rows[i].range, &range));
        cr_expect_eq(cidr_contains(range, ip_parse(rows[i].address)), rows[i].expected, "%s %s",
                     rows[i].range, rows[i].address);
    }
}

Test(cidr, other_text_is_refused)
{
    static const char *const rows[] = {"",          "10.0.0.0",
                                       "10.0.0.0/", "10.0.0.0/33",
                                       "10.0.0/8",  "10.0.0.0/8x",
                                       "fd00::/8",  "1000.1000.1000.1000/8"};
    for (size_t i = 0; i < sizeof rows / sizeof *rows; i++) {
        cidr_t range;
        cr_expect_not(cidr_parse_v4(rows[i], &range), "%s", rows[i]);
    }
}
