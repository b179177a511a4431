#include "runtime/format/url.h"
#include "support/leaks.h"

static const char *parts_of(arena_t *arena, const url_t *url) {
    return arena_printf(arena, "%s|%s|%s|%s|%s|%s|%s", url->scheme, url->user ? url->user : "-",
                        url->authority, url->host, url->port, url->target, url->fragment);
}

Test(url, parts_are_those_that_go_finds)
{
    static const char *const rows[][2] = {
        {"HTTPS://a:b@[::1]:8443/c?d=e#f", "https|a:b|[::1]:8443|::1|8443|/c?d=e|f"},
        {"http://a@b@c", "http|a@b|c|c||/|"},
        {"http://@c:?", "http||c:|c||/?|"},
        {"http://c#d?e/f@g", "http|-|c|c||/|d?e/f@g"},
        {"oci://*.example/a%20b", "oci|-|*.example|*.example||/a%20b|"},
        {"//c/d", "|-|c|c||/d|"},
        {"///d", "|-||||///d|"},
        {"d/e:f?g", "|-||||d/e:f?g|"},
        {"mailto:anna@c", "mailto|-|||||"},
        {"http://[::1", nullptr},
        {"http://[::1]x", nullptr},
        {"http://c:d", nullptr},
        {"http://c d/", nullptr},
        {"http://a b@c/", nullptr},
        {"http://c/%zz", nullptr},
        {"http://c/#%", nullptr},
        {"http://c/\r\n", nullptr},
        {"1:2", nullptr}};
    arena_t arena = {};
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        url_t url;
        cr_expect_eq(url_parse(&arena, rows[i][0], &url), !!rows[i][1], "%s", rows[i][0]);
        cr_expect_str_eq(parts_of(&arena, &url), rows[i][1] ? rows[i][1] : "|-|||||");
    }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(url, a_request_is_absolute_and_has_no_fragment)
{
    arena_t arena = {};
    url_t url;
    cr_assert(url_parse_request(&arena, "//a/b#c", &url));
    cr_expect_str_eq(parts_of(&arena, &url), "|-||||//a/b#c|");
    cr_expect_not(url_parse_request(&arena, "a/b", &url));
    cr_expect_not(url_parse_request(&arena, "", &url));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(url, an_https_server_has_a_host_and_a_port_and_no_user)
{
    arena_t arena = {};
    url_t url;
    cr_assert_eq(url_parse_https(&arena, "https://a.svc:8443/x?z=1", &url, nullptr), ERR_OK);
    cr_expect_str_eq(parts_of(&arena, &url), "https|-|a.svc:8443|a.svc|8443|/x?z=1|");
    cr_assert_eq(url_parse_https(&arena, "https://[::1]?z", &url, nullptr), ERR_OK);
    cr_expect_str_eq(parts_of(&arena, &url), "https|-|[::1]|::1|443|/?z|");
    static const char *const wrong[] = {"",           "http://a",    "https://",   "https:a",
                                        "https://:1", "https://a:b", "https://u@a"};
    for (size_t i = 0; i < LENGTH_OF(wrong); i++)
        cr_expect_eq(url_parse_https(&arena, wrong[i], &url, nullptr), ERR_MALFORMED, "%s",
                     wrong[i]);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(url, loopback_is_found_with_and_without_a_scheme)
{
    static const char *const rows[][2] = {{"localhost:3128", "localhost.example:3128"},
                                          {"127.1.2.3", "127.example"},
                                          {"socks5://a:b@[0::1]:1", "socks5://[::2]:1"}};
    arena_t arena = {};
    for (size_t i = 0; i < LENGTH_OF(rows); i++)
        for (size_t is_remote = 0; is_remote < 2; is_remote++) {
            url_t url;
            cr_assert(url_parse_assuming(&arena, "http", rows[i][is_remote], &url));
            cr_expect_eq(url_is_loopback(&url), !is_remote, "%s", rows[i][is_remote]);
        }
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
