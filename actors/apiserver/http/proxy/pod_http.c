#include "actors/apiserver/http/proxy/pod_http.h"

struct pod_http {
    actor_t *me;
    uint64_t ask;
    http_client_t client;
};

void pod_http_run(pod_http_t *p) { stream_http_push(p->me, p->ask, &p->client); }

void pod_http_write(pod_http_t *p, bytes_t bytes) {
    http_client_write(&p->client, bytes);
    pod_http_run(p);
}

size_t pod_http_queued(const pod_http_t *p) { return http_client_unsent(&p->client).len; }

err_t pod_http_read(pod_http_t *p, const Api__ExecOutput *output, text_t *body, why_t *why) {
    if (!output->data.len) return ERR_OK;
    err_t err =
        http_client_receive(&p->client, (bytes_t){output->data.data, output->data.len}, body, why);
    pod_http_run(p);
    return err;
}

bool pod_http_end(pod_http_t *p) { return http_reply_end(&p->client.reply); }

const http_reply_t *pod_http_reply(const pod_http_t *p) { return &p->client.reply; }

pod_http_t *pod_http_new(actor_t *me, uint64_t ask, tls_client_t **tls, text_t *request) {
    pod_http_t *p = NEW(pod_http_t);
    p->me = me;
    p->ask = ask;
    http_client_start(&p->client, tls, request);
    text_done(request);
    pod_http_run(p);
    return p;
}

void pod_http_destroy(pod_http_t **http) {
    pod_http_t *p = x_steal(http);
    if (p) http_client_done(&p->client);
    free(p);
}
