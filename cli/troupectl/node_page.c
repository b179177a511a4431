#include "cli/troupectl/node_page.h"
#include "runtime/net/http_client.h"

enum { WAIT_MS = 30 * 1000 };

// The page behind "/proxy" with its slash; NULL: the path is about something else.
static const char *page_of(arena_t *arena, const char *path, const char **ret_node) {
    static const char nodes[] = "/api/v1/nodes/", proxy[] = "/proxy";
    const char *name = has_prefix(path, nodes) ? path + strlen(nodes) : "";
    const char *slash = strchr(name, '/');
    if (!slash || slash == name || !has_prefix(slash, proxy)) return NULL;
    const char *page = slash + strlen(proxy);
    if (*page && *page != '/') return NULL;
    *ret_node = arena_strndup(arena, name, (size_t)(slash - name));
    return *page ? page : "/";
}

// Reads the answer to its end. Returns the exit code.
static int read_reply(ctl_t *ctl, client_stream_t *stream, text_t *ret_body) {
    http_reply_t reply = {.arena = &ctl->arena};
    text_t body = TEXT_HEAP;
    failure_t failure = {0};
    why_t why = {0};
    void *chunk;
    err_t err, broken = ERR_OK;
    while (!broken && !(err = client_next(stream, &ctl->arena, &api__exec_output__descriptor,
                                          WAIT_MS, &chunk, &failure))) {
        const Api__ExecOutput *out = chunk;
        broken = http_reply_read(&reply, (bytes_t){out->data.data, out->data.len}, &body, &why);
    }
    int code = 0;
    if (broken)
        code = refuse("the node's answer cannot be read: %s", why.text);
    else if (err != ERR_CANCELLED)
        code = refuse_failure(&failure);
    else if (!http_reply_end(&reply))
        code = refuse("the node's answer is not complete");
    else if (reply.code != 200)
        code = refuse("%.*s", (int)strcspn(text_str(&body), "\n"), text_str(&body));
    else
        text_addn(ret_body, text_str(&body), body.len);
    http_reply_done(&reply);
    text_done(&body);
    return code;
}

int read_node_page(ctl_t *ctl, const char *node, const char *page, text_t *ret_body) {
    client_t *client = ctl_client(ctl);
    if (!client) return EXIT_FAILED;
    Api__PodExec open = {PROTOBUF_C_MESSAGE_INIT(&api__pod_exec__descriptor)};
    open.node = node;
    open.proxy_verb = "get";
    text_t request = {.arena = &ctl->arena};
    http_head_begin(&request, "GET", page, "localhost");
    http_head_end(&request, (bytes_t){0});
    Api__ExecInput input = {PROTOBUF_C_MESSAGE_INIT(&api__exec_input__descriptor)};
    input.data = (ProtobufCBinaryData){request.len, (uint8_t *)request.at};
    client_stream_t *stream = client_open(client, "apiserver", &open.base);
    // If the stream has been refused, it says why.
    int code = client_push(stream, &input.base, WAIT_MS) == ERR_TIMEOUT
                   ? refuse("node %s: the request was not read in time", node)
                   : read_reply(ctl, stream, ret_body);
    client_close(&stream);
    return code;
}

bool print_node_page(ctl_t *ctl, const char *path, int *ret_code) {
    const char *node, *page = page_of(&ctl->arena, path, &node);
    if (!page) return false;
    text_t body = {.arena = &ctl->arena};
    *ret_code = read_node_page(ctl, node, page, &body);
    fwrite(text_str(&body), 1, body.len, stdout);
    return true;
}
