#include "actors/gateway/proxy/pod_http.h"
#include <strings.h>

struct pod_http {
    actor_t *me;
    uint64_t ask;
    tls_client_t *tls; // NULL: in the clear
    text_t out;        // of the request, that is not pushed yet
    size_t pushed;
    http_reply_t reply;
    arena_t arena;
};

void pod_http_run(pod_http_t *p) {
    enum { PIECE_BYTES = 32 * 1024 };
    while (p->pushed < p->out.len) {
        size_t left = p->out.len - p->pushed, len = left < PIECE_BYTES ? left : PIECE_BYTES;
        Api__ExecInput input = API__EXEC_INPUT__INIT;
        input.data = (ProtobufCBinaryData){len, (uint8_t *)p->out.at + p->pushed};
        if (!actor_push(p->me, p->ask, &input.base)) return;
        p->pushed += len;
    }
    text_reset(&p->out);
    p->pushed = 0;
}

void pod_http_write(pod_http_t *p, bytes_t bytes) {
    if (p->tls) {
        text_t none = TEXT_HEAP;
        why_t why;
        tls_client_write(p->tls, bytes);
        err_t err = tls_client_run(p->tls, (bytes_t){0}, &none, &p->out, &why);
        (void)err; // the next answer fails as well
        text_done(&none);
    } else {
        text_addn(&p->out, bytes.at, bytes.len);
    }
    pod_http_run(p);
}

size_t pod_http_queued(const pod_http_t *p) { return p->out.len - p->pushed; }

static err_t read_bytes(pod_http_t *p, bytes_t received, text_t *body, why_t *why) {
    text_t plain = {.arena = actor_arena(p->me)};
    if (p->tls) {
        err_t err = tls_client_run(p->tls, received, &plain, &p->out, why);
        pod_http_run(p);
        if (err) return err;
        received = (bytes_t){(const uint8_t *)text_str(&plain), plain.len};
    }
    return http_reply_read(&p->reply, received, body, why);
}

err_t pod_http_read(pod_http_t *p, const Api__ExecOutput *output, text_t *body, why_t *why) {
    if (!output->data.len) return ERR_OK;
    return read_bytes(p, (bytes_t){output->data.data, output->data.len}, body, why);
}

bool pod_http_end(pod_http_t *p) { return http_reply_end(&p->reply); }

const http_reply_t *pod_http_reply(const pod_http_t *p) { return &p->reply; }

const char *pod_http_header(const pod_http_t *p, const char *name) {
    for (const http_header_t *h = p->reply.headers; h->name; h++)
        if (strcasecmp(h->name, name) == 0) return h->value;
    return NULL;
}

// ---- life ---------------------------------------------------------------------------------------
pod_http_t *pod_http_new(actor_t *me, uint64_t ask, tls_client_t **tls, text_t *request,
                         bool has_no_body) {
    pod_http_t *p = NEW(pod_http_t);
    p->me = me;
    p->ask = ask;
    p->tls = x_steal(tls);
    p->reply = (http_reply_t){.arena = &p->arena, .has_no_body = has_no_body};
    if (!p->tls) {
        p->out = *request;
        *request = TEXT_HEAP;
        pod_http_run(p);
        return p;
    }
    tls_client_write(p->tls, (bytes_t){(const uint8_t *)request->at, request->len});
    text_done(request);
    text_t nothing = TEXT_HEAP;
    why_t why;
    err_t err = read_bytes(p, (bytes_t){0}, &nothing, &why); // begins the handshake
    (void)err;                                               // the next call fails as well
    text_done(&nothing);
    return p;
}

void pod_http_destroy(pod_http_t **http) {
    pod_http_t *p = *http;
    if (!p) return;
    tls_client_destroy(&p->tls);
    http_reply_done(&p->reply);
    text_done(&p->out);
    arena_done(&p->arena);
    free(p);
    *http = NULL;
}
