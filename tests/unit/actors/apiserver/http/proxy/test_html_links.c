// Links of pages that are read through a proxy. Each page is read whole and byte by byte.
#include "actors/apiserver/http/proxy/html_links.h"
#include "support/leaks.h"

static const link_proxy_t proxy = {"/P", "10.0.0.1:6443"};

static const char *rewritten(arena_t *arena, const char *page, size_t piece) {
    html_links_t *links = html_links_new(&proxy);
    text_t out = {.arena = arena};
    size_t len = strlen(page);
    for (size_t at = 0; at < len; at += piece) {
        size_t n = len - at < piece ? len - at : piece;
        html_links_read(links, (bytes_t){(const uint8_t *)page + at, n}, &out);
    }
    html_links_end(links, &out);
    html_links_destroy(&links);
    return text_str(&out);
}

typedef struct {
    const char *page, *want; // NULL: the page stays as it is
} page_row_t;

static void check(const page_row_t *rows, size_t len) {
    static const size_t pieces[] = {1, 3, SIZE_MAX / 2};
    for (size_t i = 0; i < len; i++) {
        for (size_t k = 0; k < LENGTH_OF(pieces); k++) {
            arena_t arena = {0};
            const char *want = rows[i].want ? rows[i].want : rows[i].page;
            cr_expect_str_eq(rewritten(&arena, rows[i].page, pieces[k]), want);
            arena_done(&arena);
        }
    }
}

Test(html_links, links_to_the_root_lead_through_the_proxy)
{
    static const page_row_t rows[] = {
        {"<a href=\"/rewriteme\">test</a>", "<a href=\"/P/rewriteme\">test</a>"},
        {"a < b <A  HREF = '/x y' id=/x>/x", "a < b <A  HREF = '/P/x y' id=/x>/x"},
        {"<img alt src=/a usemap=/b><p>", "<img alt src=/P/a usemap=/P/b><p>"},
        {"<br/><img/src=\"/a\"/>", "<br/><img/src=\"/P/a\"/>"},
        {"<form\naction='/a?b=%zz#c'\n>", "<form\naction='/P/a?b=%zz#c'\n>"},
        {"<a href=\"//10.0.0.1:6443/a\">", "<a href=\"//10.0.0.1:6443/P/a\">"},
        {"<a href=\"https://u@10.0.0.1:6443/a\">", "<a href=\"https://u@10.0.0.1:6443/P/a\">"},
        {"<a href=\"&#x2F;a&amp;b\"><a href=&#47;a>",
         "<a href=\"/P&#x2F;a&amp;b\"><a href=/P&#47;a>"},
        {"<a title=\">\" href=\"/\">", "<a title=\">\" href=\"/P/\">"},
    };
    check(rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(html_links, other_links_and_texts_stay_as_they_are)
{
    static const page_row_t rows[] = {
        {"<a href=\"a/b\"><a href=\"\"><a href><a href=>", NULL},
        {"<a href=\"https://example.com/a\"><a href='//example.com/a'>", NULL},
        {"<a href=\"http://10.0.0.1:6443\"><a href=\"mailto:/a\">", NULL},
        {"<a href=\"/P/a\">", NULL}, // it leads there already
        {"<a href=\"/a%zz\"><a href=\"/a\tb\">", NULL},
        {"<a data-href=\"/a\" src=\"/a\"><div href=\"/a\">", NULL},
        {"</a href=\"/a\"><averylongtagnamethatiscut href=/a>", NULL},
        {"<a href=\"/a", "<a href=\"/P/a"}, // cut off
        {"<!DOCTYPE html \"<a\" ><?php <a href=/a ?>< a href=/a></ a href=/a>", NULL},
        {"\xff\xfe <a href=\"\xc3\xa4/\">", NULL},
    };
    check(rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

Test(html_links, comments_and_scripts_have_no_tags)
{
    static const page_row_t rows[] = {
        {"<!-- <a href=/a> --><a href=/a>", "<!-- <a href=/a> --><a href=/P/a>"},
        {"<!--><a href=/a><!--a--!><a href=/a>", "<!--><a href=/P/a><!--a--!><a href=/P/a>"},
        {"<script src=/a>'<a href=/a>' </scrip> </SCRIPT ><a href=/a>",
         "<script src=/P/a>'<a href=/a>' </scrip> </SCRIPT ><a href=/P/a>"},
        {"<script><!-- <script> </script> <a href=/a> --> </script><a href=/a>",
         "<script><!-- <script> </script> <a href=/a> --> </script><a href=/P/a>"},
        {"<script><!-- </script><a href=/a>", "<script><!-- </script><a href=/P/a>"},
        {"<title><a href=/a></title><style><a href=/a></style x='>'><a href=/a>",
         "<title><a href=/a></title><style><a href=/a></style x='>'><a href=/P/a>"},
        {"<plaintext></plaintext><a href=/a>", NULL},
        {"<noscript><a href=/a></noscript>", "<noscript><a href=/P/a></noscript>"},
    };
    check(rows, LENGTH_OF(rows));
    ASSERT_NO_LEAKS();
}

// A picture that stands in the page itself is not held in memory.
Test(html_links, a_long_value_is_judged_by_its_beginning)
{
    enum { LEN = HTML_LINK_MAX_BYTES * 3 };
    arena_t arena = {0};
    char *long_text = arena_alloc(&arena, LEN + 1);
    memset(long_text, 'a', LEN);
    const page_row_t rows[] = {
        {arena_printf(&arena, "<img src=\"data:%s\"><a href=/a>", long_text),
         arena_printf(&arena, "<img src=\"data:%s\"><a href=/P/a>", long_text)},
        {arena_printf(&arena, "<img src=\"/%s\">", long_text),
         arena_printf(&arena, "<img src=\"/P/%s\">", long_text)},
    };
    check(rows, LENGTH_OF(rows));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(html_links, redirects_lead_through_the_proxy)
{
    static const char *const rows[][2] = {
        {"/login?to=/a", "/P/login?to=/a"},
        {"http://10.0.0.1:6443/a", "http://10.0.0.1:6443/P/a"},
        {"https://example.com/a", "https://example.com/a"},
        {"login", "login"},
        {"/P/a", "/P/a"},
        {"", ""},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        arena_t arena = {0};
        cr_expect_str_eq(link_through_proxy(&arena, &proxy, rows[i][0]), rows[i][1]);
        arena_done(&arena);
    }
    ASSERT_NO_LEAKS();
}
