#include "runtime/net/http_reply.h"
#include <strings.h>

// Headers about one connection alone (RFC 9110, section 7.6.1), and the length, which the gateway's
// own server tells.
static bool is_of_connection(const char *name) {
    static const char *const names[] = {"Connection",        "Keep-Alive",
                                        "Proxy-Connection",  "TE",
                                        "Transfer-Encoding", "Content-Length",
                                        "Trailer",           "Upgrade"};
    for (size_t i = 0; i < LENGTH_OF(names); i++)
        if (strcasecmp(name, names[i]) == 0) return true;
    return false;
}

static void take(text_t *in, size_t len) {
    memmove(in->at, in->at + len, in->len - len);
    in->len -= len;
    in->at[in->len] = 0;
}

static err_t read_header(http_reply_t *r, char *line, size_t *len, why_t *why) {
    char *colon = strchr(line, ':');
    if (!colon) return why_set(why, ERR_MALFORMED, "a header without a colon");
    *colon = 0;
    const char *value = colon + 1 + strspn(colon + 1, " \t");
    if (strcasecmp(line, "Transfer-Encoding") == 0 && strcasecmp(value, "chunked") == 0)
        r->length = LENGTH_CHUNKS;
    if (strcasecmp(line, "Content-Length") == 0 && r->length != LENGTH_CHUNKS) {
        char *end;
        r->length = LENGTH_KNOWN;
        r->left = strtoull(value, &end, 10);
        if (*end || *value < '0' || *value > '9')
            return why_set(why, ERR_MALFORMED, "a length that is no number");
    }
    bool is_new_protocol = r->code == 101 && strcasecmp(line, "Upgrade") == 0;
    if ((is_of_connection(line) && !is_new_protocol) || *len == HTTP_REPLY_HEADERS_MAX)
        return ERR_OK;
    r->headers[(*len)++] = (http_header_t){line, value};
    return ERR_OK;
}

// Returns the length of the head with its empty line; 0: it is not complete. Like Go, this accepts
// lines that end without CR.
static size_t head_len(const char *text) {
    for (const char *at = text; (at = strchr(at, '\n')); at++)
        if (at[1] == '\n' || has_prefix(at + 1, "\r\n"))
            return (size_t)(at - text) + (at[1] == '\n' ? 2 : 3);
    return 0;
}

static err_t read_status_line(http_reply_t *r, why_t *why) {
    int code = 0;
    if (sscanf(r->in.at, "HTTP/%*1d.%*1d %3d", &code) != 1 || code < 100)
        return why_set(why, ERR_MALFORMED, "no status line");
    r->early_code = code;
    return ERR_OK;
}

static err_t read_head(http_reply_t *r, size_t text_len, why_t *why) {
    char *text = arena_strndup(r->arena, r->in.at, text_len);
    take(&r->in, text_len);
    strsep(&text, "\n"); // the status line
    r->code = r->early_code;
    r->length = LENGTH_TO_END;
    size_t len = 0;
    err_t err = ERR_OK;
    while (!err && text) {
        char *line = strsep(&text, "\n");
        line[strcspn(line, "\r")] = 0;
        if (*line) err = read_header(r, line, &len, why);
    }
    r->headers[len] = (http_header_t){0};
    if (r->code == 101) {
        r->length = LENGTH_TO_END;
        r->state = HTTP_REPLY_BODY;
    }
    if (r->code < 200 && ++r->interim_len > HTTP_REPLY_INTERIM_MAX)
        return why_set(why, ERR_MALFORMED, "too many 1xx informational responses");
    if (err || r->code < 200) return err; // 100 Continue: the answer follows
    bool has_none = r->has_no_body || r->code == 204 || r->code == 304 ||
                    (r->length == LENGTH_KNOWN && !r->left);
    r->state = has_none ? HTTP_REPLY_DONE : HTTP_REPLY_BODY;
    return ERR_OK;
}

static void take_body(http_reply_t *r, text_t *body) {
    size_t len = r->in.len;
    if (r->length != LENGTH_TO_END && r->left < len) len = (size_t)r->left;
    text_addn(body, r->in.at, len);
    r->left -= r->length != LENGTH_TO_END ? len : 0;
    take(&r->in, len);
}

// "1a;extension\r\n", so many bytes, "\r\n"; 0 is the last. False: more must come.
static bool read_chunk(http_reply_t *r, text_t *body, err_t *ret_err) {
    if (r->is_in_chunk && r->left) {
        take_body(r, body);
        return !r->left && r->in.len;
    }
    char *end = r->in.len ? strstr(r->in.at, "\r\n") : NULL;
    if (!end) {
        if (r->in.len > HTTP_REPLY_HEAD_MAX_BYTES) *ret_err = ERR_MALFORMED;
        return false;
    }
    size_t len = (size_t)(end - r->in.at) + 2;
    if (r->is_in_chunk) { // the line end behind a chunk
        r->is_in_chunk = false;
        if (len != 2) *ret_err = ERR_MALFORMED;
    } else {
        char *stop;
        r->left = strtoull(r->in.at, &stop, 16);
        if (stop == r->in.at || *r->in.at == '-') *ret_err = ERR_MALFORMED;
        r->is_in_chunk = r->left;
        if (!r->left) r->state = HTTP_REPLY_DONE; // trailers are not passed on
    }
    take(&r->in, len);
    return !*ret_err && r->state != HTTP_REPLY_DONE && r->in.len;
}

err_t http_reply_read(http_reply_t *r, bytes_t bytes, text_t *body, why_t *why) {
    text_addn(&r->in, bytes.at, bytes.len);
    while (r->state == HTTP_REPLY_HEAD && r->in.len) {
        if (strchr(r->in.at, '\n') && read_status_line(r, why)) return ERR_MALFORMED;
        size_t len = head_len(r->in.at);
        if (!len && r->in.len > HTTP_REPLY_HEAD_MAX_BYTES)
            return why_set(why, ERR_MALFORMED, "the headers are too large");
        if (!len) return ERR_OK;
        err_t err = read_head(r, len, why);
        if (err) return err;
    }
    if (r->state != HTTP_REPLY_BODY || !r->in.len) return ERR_OK;
    err_t err = ERR_OK;
    if (r->length == LENGTH_CHUNKS)
        while (read_chunk(r, body, &err)) {}
    else
        take_body(r, body);
    if (err) return why_set(why, err, "a chunk without a length");
    if (r->length == LENGTH_KNOWN && !r->left) r->state = HTTP_REPLY_DONE;
    return ERR_OK;
}

const char *http_reply_header(const http_reply_t *r, const char *name) {
    for (const http_header_t *h = r->headers; h->name; h++)
        if (strcasecmp(h->name, name) == 0) return h->value;
    return NULL;
}

bool http_reply_end(http_reply_t *r) {
    bool is_whole =
        r->state == HTTP_REPLY_DONE || (r->state == HTTP_REPLY_BODY && r->length == LENGTH_TO_END);
    r->state = HTTP_REPLY_DONE;
    return is_whole;
}

void http_reply_done(http_reply_t *r) { text_done(&r->in); }
