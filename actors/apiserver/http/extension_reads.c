#include "actors/apiserver/http/extension_reads.h"
#include "actors/apiserver/http/aggregator.h"
#include "actors/apiserver/http/proxy/pod_http.h"
#include "actors/apiserver/http/tables.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/base/map.h"
#include "troupe/webhook.pb-c.h"

enum { TIMEOUT_MS = 10 * 1000, BODY_MAX_BYTES = 4 << 20 };

typedef struct {
    uint64_t number;
    caller_t *caller;
    uint64_t stream; // 0: it has ended
    pod_http_t *http;
    text_t body;
} extension_read_t;

typedef struct {
    imap_t reads; // number -> extension_read_t
    uint64_t last_number;
} extension_reads_t;

static extension_reads_t *state_of(actor_t *me) {
    return gateway_module_state(me, &extension_reads_module);
}

static void read_destroy(actor_t *me, extension_read_t *read) {
    imap_remove(&state_of(me)->reads, read->number);
    actor_timer_cancel(me, gateway_tag(&extension_reads_module, read->number));
    if (read->stream) actor_cancel(me, read->stream);
    if (read->caller) caller_drop(&read->caller);
    pod_http_destroy(&read->http);
    text_done(&read->body);
    free(read);
}

static void fail(actor_t *me, extension_read_t *read, const char *why) {
    caller_fail(me, &read->caller, ERR_UNAVAILABLE, why);
    read_destroy(me, read);
}

static void answer(actor_t *me, extension_read_t *read) {
    Webhook__Answer reply = WEBHOOK__ANSWER__INIT;
    reply.code = pod_http_reply(read->http)->code;
    reply.body = (ProtobufCBinaryData){read->body.len, (uint8_t *)text_str(&read->body)};
    caller_reply(me, &read->caller, &reply.base);
    read_destroy(me, read);
}

static const Apiregistration__APIServiceSpec *spec_of(const record_t *r) {
    return RECORD_AS(Apiregistration__APIService, r)->spec;
}

// Returns the APIService of a version, or NULL. The version "" is the group's preferred one.
static const record_t *find_service(actor_t *me, const char *group, const char *version) {
    records_t all = informer_all(aggregator_services(me));
    const record_t *best = NULL;
    for (size_t i = 0; i < all.len; i++) {
        const Apiregistration__APIServiceSpec *spec = spec_of(all.at[i]);
        if (spec && spec->service && streq(or_empty(spec->group), group) &&
            (!*version || streq(or_empty(spec->version), version)) &&
            (!best || spec->versionpriority > spec_of(best)->versionpriority))
            best = all.at[i];
    }
    return best;
}

void extension_reads_on_read(actor_t *me, const message_t *msg, const void *body) {
    const Webhook__Read *wanted = body;
    arena_t *arena = actor_arena(me);
    const record_t *service = find_service(me, wanted->group, wanted->version);
    if (!service)
        return actor_fail(me, msg, ERR_NOT_FOUND,
                          arena_printf(arena, "no APIService serves the group %s", wanted->group));
    extension_reads_t *own = state_of(me);
    uint64_t number = ++own->last_number, tag = gateway_tag(&extension_reads_module, number),
             stream;
    tls_client_t *tls = NULL;
    why_t why;
    err_t err = aggregator_connect(me, service, wanted->share, tag, &stream, &tls, &why);
    if (err) return actor_fail(me, msg, err, why.text);
    text_t request = TEXT_HEAP;
    http_head_begin(&request, wanted->is_delete ? "DELETE" : "GET",
                    arena_printf(arena, "/apis/%s/%s%s", wanted->group, spec_of(service)->version,
                                 wanted->path),
                    "localhost");
    http_head_add(&request, "Connection", "close");
    http_head_add(&request, "Accept", "application/json");
    // The server authorizes this user. Kubernetes' roles and the charts of adapters give it rights.
    http_head_add(&request, "X-Remote-User",
                  wanted->empties_namespace
                      ? "system:serviceaccount:kube-system:namespace-controller"
                      : "system:serviceaccount:kube-system:horizontal-pod-autoscaler");
    http_head_add(&request, "X-Remote-Group", "system:serviceaccounts");
    http_head_add(&request, "X-Remote-Group", "system:serviceaccounts:kube-system");
    http_head_add(&request, "X-Remote-Group", "system:authenticated");
    http_head_end(&request, (bytes_t){0});
    extension_read_t *read = NEW(extension_read_t);
    *read = (extension_read_t){.number = number,
                               .caller = actor_keep_caller(me, msg),
                               .stream = stream,
                               .http = pod_http_new(me, stream, &tls, &request)};
    imap_put(&own->reads, number, read);
    actor_timer(me, tag, TIMEOUT_MS);
}

static void on_output(actor_t *me, extension_read_t *read, const Api__ExecOutput *output) {
    why_t why;
    if (pod_http_read(read->http, output, &read->body, &why))
        fail(me, read, why.text);
    else if (read->body.len > BODY_MAX_BYTES)
        fail(me, read, "the server's answer has more than 4 MiB");
    else if (pod_http_reply(read->http)->state == HTTP_REPLY_DONE)
        answer(me, read);
}

static void on_end(actor_t *me, extension_read_t *read, const char *why) {
    read->stream = 0;
    if (pod_http_end(read->http))
        answer(me, read);
    else
        fail(me, read, is_empty(why) ? "the server closed the connection" : why);
}

static void on_message(actor_t *me, uint64_t number, const ProtobufCMessage *body) {
    extension_read_t *read = imap_get(&state_of(me)->reads, number);
    if (!read) return;
    if (body->descriptor == &api__exec_output__descriptor)
        on_output(me, read, (const Api__ExecOutput *)body);
    else if (body->descriptor == &actor__stream_end__descriptor)
        on_end(me, read, ((const Actor__StreamEnd *)body)->why);
    else if (body->descriptor == &actor__failure__descriptor)
        on_end(me, read, ((const Actor__Failure *)body)->why);
    else
        pod_http_run(read->http); // the stream has room
}

static void on_timer(actor_t *me, uint64_t number) {
    extension_read_t *read = imap_get(&state_of(me)->reads, number);
    if (read) fail(me, read, "the server did not answer within 10 s");
}

static void stop(actor_t *me) {
    extension_reads_t *own = state_of(me);
    uint64_t number;
    void *read;
    for (size_t at = 0; imap_next(&own->reads, &at, &number, &read); at = 0) read_destroy(me, read);
    imap_done(&own->reads);
}

const gateway_module_t extension_reads_module = {.state_size = sizeof(extension_reads_t),
                                                 .on_timer = on_timer,
                                                 .on_message = on_message,
                                                 .stop = stop};
