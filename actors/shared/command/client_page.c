#include "actors/shared/command/client_page.h"
#include "runtime/net/http_client.h"

enum { WAIT_MS = 30 * 1000 };

PRINTF_LIKE(2, 3) static void set_failure(failure_t *failure, const char *fmt, ...) {
    va_list args;
    *failure = (failure_t){0};
    va_start(args, fmt);
    vsnprintf(failure->message, sizeof failure->message, fmt, args);
    va_end(args);
}

static int read_reply(client_stream_t *stream, text_t *ret_body, failure_t *ret_failure) {
    CLEANUP(arena_done) arena_t arena = {0};
    CLEANUP(text_done) text_t body = TEXT_HEAP;
    http_reply_t reply = {.arena = &arena};
    why_t why = {0};
    void *chunk;
    err_t err = ERR_OK, broken = ERR_OK;
    int code = 0;
    while (!broken && !(err = client_next(stream, &arena, &api__exec_output__descriptor, WAIT_MS,
                                          &chunk, ret_failure))) {
        const Api__ExecOutput *out = chunk;
        broken = http_reply_read(&reply, (bytes_t){out->data.data, out->data.len}, &body, &why);
    }
    if (broken)
        set_failure(ret_failure, "the node's answer cannot be read: %s", why.text);
    else if (err == ERR_TIMEOUT && !*ret_failure->message)
        set_failure(ret_failure, "the node does not answer");
    else if (err == ERR_CANCELLED && !http_reply_end(&reply))
        set_failure(ret_failure, "the node's answer is not complete");
    else if (err == ERR_CANCELLED)
        code = reply.code;
    if (code == 200)
        text_addn(ret_body, text_str(&body), body.len);
    else if (code)
        set_failure(ret_failure, "%.*s", (int)strcspn(text_str(&body), "\n"), text_str(&body));
    http_reply_done(&reply);
    return code;
}

int client_page_read(client_t *client, const char *node, const char *page, text_t *ret_body,
                     failure_t *ret_failure) {
    const Api__PodExec open = {.base.descriptor = &api__pod_exec__descriptor,
                               .node = node,
                               .proxy_verb = "get"};
    CLEANUP(text_done) text_t request = TEXT_HEAP;
    int code = 0;
    *ret_failure = (failure_t){0};
    http_head_begin(&request, "GET", page, "localhost");
    http_head_end(&request, (bytes_t){0});
    const Api__ExecInput input = {.base.descriptor = &api__exec_input__descriptor,
                                  .data = {.len = request.len, .data = (uint8_t *)request.at}};
    client_stream_t *stream = client_open(client, "apiserver", &open.base);
    // If the stream has been refused, its end says why.
    if (client_push(stream, &input.base, WAIT_MS) == ERR_TIMEOUT)
        set_failure(ret_failure, "node %s: the request was not read in time", node);
    else
        code = read_reply(stream, ret_body, ret_failure);
    client_close(&stream);
    return code;
}
