// Versions: which texts are some, and their order.
#include "runtime/api/values/semver.h"
#include "support/leaks.h"

Test(semver, only_versions_are_parsed)
{
    static const struct {
        const char *text;
        bool is_valid;
    } rows[] = {
        {"1.2.3", true},      {"0.0.0", true},      {"1.2.3-beta.1+build.007", true},
        {"1.2.3--", true},    {"1.2.3-0a", true},   {"1.2.3+01", true},
        {"", false},          {"1", false},         {"1.2", false},
        {"1.2.3.4", false},   {"1.02.3", false},    {"v1.2.3", false},
        {"1.2.3-", false},    {"1.2.3-01", false},  {"1.2.3-a..b", false},
        {"1.2.3+", false},    {"1.2.3-a_b", false}, {"1.2.3 ", false},
        {"1.2.3+a+b", false}, {"-1.2.3", false},    {"99999999999999999999.0.0", false},
    };
    semver_t version;
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(semver_parse(rows[i].text, &version) == ERR_OK, rows[i].is_valid, "%s",
                     rows[i].text);
}

Test(semver, versions_have_an_order)
{
    // The rows of semver.org, and more; each is less than the next one.
    static const char *const rows[] = {
        "1.0.0-2",    "1.0.0-10",     "1.0.0-alpha",   "1.0.0-alpha.1", "1.0.0-alpha.beta",
        "1.0.0-beta", "1.0.0-beta.2", "1.0.0-beta.11", "1.0.0-rc.1",    "1.0.0",
        "1.0.1",      "1.2.0",        "1.10.0",        "2.0.0-a",       "2.0.0",
    };
    semver_t a, b;
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        for (size_t k = 0; k < LENGTH_OF(rows); k++) {
            cr_assert_eq(semver_parse(rows[i], &a), ERR_OK);
            cr_assert_eq(semver_parse(rows[k], &b), ERR_OK);
            cr_expect_eq(semver_cmp(&a, &b), (i > k) - (i < k), "%s, %s", rows[i], rows[k]);
        }
    cr_assert_eq(semver_parse("1.0.0+a", &a) + semver_parse("1.0.0+b", &b), 0);
    cr_expect_eq(semver_cmp(&a, &b), 0);
}
