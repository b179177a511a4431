#include "actors/chaos/http_look.h"
#include "runtime/format/ip.h"
#include "runtime/format/number.h"

bool http_look_start(http_look_t *look, const char *address, int64_t now_ms) {
    CLEANUP(free_charp) char *host = str_dup(address);
    char *colon = strrchr(host, ':');
    int64_t port;
    struct sockaddr_storage to;
    *look = (http_look_t){.fd = -1, .begun_ms = now_ms};
    if (!colon || !number_parse(colon + 1, 1, UINT16_MAX, &port)) return false;
    *colon = 0;
    bool has_brackets = *host == '[' && colon[-1] == ']';
    if (has_brackets) colon[-1] = 0;
    socklen_t len = ip_to_sockaddr(ip_parse(host + has_brackets), (uint16_t)port, &to);
    if (!len) return false;
    look->fd = http_socket_connect((const struct sockaddr *)&to, len);
    if (look->fd < 0) return false;
    text_t request = TEXT_HEAP;
    http_head_begin(&request, "GET", "/", "troupe");
    http_head_add(&request, "Connection", "close");
    http_head_end(&request, (bytes_t){0});
    http_client_start(&look->http, NULL, &request);
    text_done(&request);
    return true;
}

uint32_t http_look_events(const http_look_t *look) { return http_client_events(&look->http); }

bool http_look_on_fd(http_look_t *look) {
    text_t body = TEXT_HEAP;
    err_t err = http_client_on_socket(&look->http, look->fd, &body, NULL);
    text_done(&body);
    int code = look->http.reply.early_code;
    look->ok = code && code < 500;
    return err || code;
}

void http_look_close(http_look_t *look) {
    close_fdp(&look->fd);
    http_client_done(&look->http);
}
