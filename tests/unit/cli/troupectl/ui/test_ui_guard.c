#include "cli/troupectl/ui/ui_guard.h"
#include "support/leaks.h"

Test(ui_guard, only_loopback_hosts_and_our_own_origin_pass)
{
    static const struct {
        const char *host, *origin;
        bool passes;
    } rows[] = {
        {"127.0.0.1:8001", NULL, true},
        {"localhost:9", "http://localhost:9", true},
        {"[::1]:8001", NULL, true},
        {"localhost", NULL, true},
        {NULL, NULL, false},
        {"example.com:8001", NULL, false},
        {"localhost.example.com", NULL, false},
        {"127.0.0.1.example.com:8001", NULL, false},
        {"127.0.0.1:8001@example.com", NULL, false},
        {"127.0.0.1:", NULL, false},
        {"127.0.0.1:8001", "http://127.0.0.1:8002", false},
        {"127.0.0.1:8001", "https://127.0.0.1:8001", false},
        {"127.0.0.1:8001", "null", false},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        cr_expect_eq(!ui_guard_check_site(&(ui_headers_t){rows[i].host, rows[i].origin}),
                     rows[i].passes, "row %zu", i);
    ASSERT_NO_LEAKS();
}

Test(ui_guard, only_the_whole_secret_matches)
{
    static const char *const wrong[] = {NULL, "", "Bearer ", "Bearer ab", "Bearer abcd", "abc"};
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_not(ui_guard_has_secret(&(ui_headers_t){.authorization = wrong[i]}, "abc"));
    cr_expect(ui_guard_has_secret(&(ui_headers_t){.authorization = "Bearer abc"}, "abc"));
    cr_expect_not(ui_guard_has_secret(&(ui_headers_t){.authorization = "Bearer "}, ""));
    ASSERT_NO_LEAKS();
}
