#include "runtime/format/ip.h"
#include "support/leaks.h"

static cidr_t range(const char *text) {
    cidr_t cidr;
    cr_assert(cidr_parse(text, &cidr), "%s", text);
    return cidr;
}

Test(ip, only_the_sloppy_parsers_accept_leading_zeros)
{
    static const char *const bad[] = {
        NULL,          "",   "10.0.0.0", "10.0.0.0/33", "10.0.0.0/-1",
        "10.0.0.0/8x", "/8", "x/8",      "::/129",      "1.2.3.256/8"};
    cidr_t cidr;
    for (size_t i = 0; i < LENGTH_OF(bad); i++)
        cr_expect(!cidr_parse(bad[i], &cidr) && !cidr_parse_sloppy(bad[i], &cidr), "row %zu", i);
    cr_expect(!cidr_parse("010.0.0.0/8", &cidr) && !ip_is_v4("010.0.0.1"));
    cr_expect_eq(ip_to_v4(ip_parse_sloppy("010.0.0.1")), 0x0a000001);
    cr_expect(cidr_parse("fd00::/8", &cidr) && !cidr_parse_v4("fd00::/8", &cidr));
}

Test(ip, ranges_contain_and_overlap_within_one_family)
{
    cr_expect(cidr_contains(range("10.1.2.3/15"), ip_parse("10.0.0.0")));
    cr_expect(!cidr_contains(range("10.1.2.3/15"), ip_parse("10.2.0.0")));
    cr_expect(cidr_contains(range("fd00::1/128"), ip_parse("fd00::1")));
    cr_expect(!cidr_contains(range("0.0.0.0/0"), ip_parse("::")));
    cr_expect(!cidr_contains(range("0.0.0.0/0"), ip_parse("no address")));
    cr_expect(cidr_overlaps(range("10.1.0.0/16"), range("10.0.0.0/8")));
    cr_expect(!cidr_overlaps(range("10.0.0.0/25"), range("10.0.0.128/25")));
}

Test(ip, sums_carry_and_masks_cut_within_a_byte)
{
    arena_t a = {0};
    cr_expect_str_eq(ip_print(&a, ip_add(ip_parse("10.0.255.255"), 257)), "10.1.1.0");
    cr_expect_str_eq(ip_print(&a, ip_add(ip_parse("fd00::1"), UINT64_MAX)), "fd00:0:0:1::");
    cr_expect_str_eq(cidr_print(&a, cidr_masked(range("10.1.255.3/19"))), "10.1.224.0/19");
    cr_expect_str_eq(cidr_print(&a, cidr_masked(range("fd00:ffff::1/17"))), "fd00:8000::/17");
    arena_done(&a);
}
