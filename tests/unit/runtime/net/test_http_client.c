#include "runtime/net/http_client.h"
#include "support/leaks.h"

Test(http_client, no_text_can_add_a_header_or_a_request)
{
    text_t out = TEXT_HEAP;
    http_head_begin(&out, "GET", "/a b?c=%20 HTTP/1.1\r\n", "host\r\nEvil: 1");
    http_head_add(&out, "X-Remote-Group", " system:masters\ta b ");
    http_head_end(&out, bytes_of_str("body"));
    cr_expect_str_eq(out.at, "GET /a%20b?c=%20%20HTTP/1.1%0D%0A HTTP/1.1\r\n"
                             "Host: host%0D%0AEvil: 1\r\n"
                             "X-Remote-Group: %20system:masters\ta b%20\r\n"
                             "Content-Length: 4\r\n\r\nbody");
    text_done(&out);
}

Test(http_client, the_answer_to_head_has_no_body_and_may_have_lines_without_cr)
{
    text_t request = TEXT_HEAP, body = TEXT_HEAP;
    http_client_t c;
    http_head_begin(&request, "HEAD", "/", "host");
    http_head_end(&request, (bytes_t){0});
    http_client_start(&c, NULL, &request);
    http_client_sent(&c, strlen("HEAD / HTTP/1.1\r\n"));
    cr_expect(bytes_eq(http_client_unsent(&c), bytes_of_str("Host: host\r\n\r\n")));
    cr_assert_not(http_client_receive(&c, bytes_of_str("HTTP/1.1 200 OK\nA: b"), &body, NULL));
    cr_expect(c.reply.early_code == 200 && c.reply.state == HTTP_REPLY_HEAD);
    cr_assert_not(http_client_receive(&c, bytes_of_str("\nContent-Length: 5\n\n"), &body, NULL));
    cr_expect_eq(c.reply.state, HTTP_REPLY_DONE);
    cr_expect_str_eq(http_reply_header(&c.reply, "a"), "b");
    http_client_done(&c);
    text_done(&request);
}
