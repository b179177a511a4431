// Each server is asked one question after the other:
//
//     NONE ──► GROUPS ──► OPENAPI ──► SCHEMAS ──► NONE for a minute
//                └► KINDS ─┴► NONE, and again after a second, two, four …
#include "actors/apiserver/http/extensions.h"
#include "actors/apiserver/http/aggregator.h"
#include "actors/apiserver/http/discovery/discovery_answer.h"
#include "actors/apiserver/http/discovery/openapi_external.h"
#include "actors/apiserver/http/proxy/pod_http.h"
#include "actors/apiserver/http/tables.h"
#include "k8s/apiregistration_v1.pb-c.h"
#include "runtime/base/backoff.h"
#include "runtime/base/log.h"

enum {
    TIMEOUT_MS = 5 * 1000,
    REFRESH_MS = 60 * 1000,
    WAIT_MS = 1000, // of requests for servers that were added or changed
    BODY_MAX_BYTES = 4 << 20,
};
static const backoff_t retry_backoff = {.first_ms = 1000, .max_ms = REFRESH_MS};

typedef enum {
    QUESTION_NONE,
    QUESTION_GROUPS,  // aggregated discovery
    QUESTION_KINDS,   // the older form
    QUESTION_OPENAPI, // where the document of version 3 is
    QUESTION_SCHEMAS, // the document of version 2
} extension_question_t;

// Another API server, as an APIService names it.
typedef struct {
    uint64_t tag;
    record_t *service; // the APIService
    extension_question_t question;
    uint64_t ask; // 0: no stream is open
    pod_http_t *http;
    text_t body;
    int64_t awaited_until_ms; // by requests
    int64_t retry_ms;
    char *reason; // why it failed; logged once
    text_t found; // its kinds, until it has answered where their document is
    // What is told to clients.
    bool is_current;
    text_t resources;
    char *openapi;  // NULL: it has no such document
    text_t schemas; // of its kinds
    char *etag;     // of the document that they come from; NULL: none
} extension_t;

typedef struct {
    VEC(extension_t *) all;
    VEC(uint64_t) waiting; // ids of requests
    bool has_new_services; // the APIServices have changed
    uint64_t last_number;  // of a server's tag; the timer of waiting requests has 0
} extensions_state_t;

static extensions_state_t *state_of(actor_t *me) {
    return gateway_module_state(me, &extensions_module);
}

static const Apiregistration__APIServiceSpec *spec_of(const record_t *r) {
    return RECORD_AS(Apiregistration__APIService, r)->spec;
}

static bool is_external(const record_t *r) { return spec_of(r) && spec_of(r)->service; }

static extension_t *find(const extensions_state_t *own, const char *name) {
    for (size_t i = 0; i < own->all.len; i++)
        if (streq(own->all.at[i]->service->name, name)) return own->all.at[i];
    return NULL;
}

static extension_t *find_by_tag(const extensions_state_t *own, uint64_t tag) {
    for (size_t i = 0; i < own->all.len; i++)
        if (own->all.at[i]->tag == tag) return own->all.at[i];
    return NULL;
}

// ---- questions ----------------------------------------------------------------------------------
static void close_stream(actor_t *me, extension_t *e) {
    if (e->ask) actor_cancel(me, e->ask);
    e->ask = 0;
    pod_http_destroy(&e->http);
    text_reset(&e->body);
}

static void write_request(const extension_t *e, text_t *out) {
    const Apiregistration__APIServiceSpec *spec = spec_of(e->service);
    const char *accept = "application/json";
    CLEANUP(free_charp) char *kinds = str_printf("/apis/%s/%s", spec->group, spec->version);
    const char *path = "/apis";
    switch (e->question) {
    case QUESTION_KINDS: path = kinds; break;
    case QUESTION_OPENAPI: path = "/openapi/v3"; break;
    case QUESTION_SCHEMAS: path = "/openapi/v2"; break;
    default:
        accept = "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,"
                 "application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList";
    }
    http_head_begin(out, "GET", path, "localhost");
    http_head_add(out, "Connection", "close");
    http_head_add(out, "Accept", accept);
    http_head_add(out, "X-Remote-User", "system:kube-aggregator");
    http_head_add(out, "X-Remote-Group", "system:masters");
    if (e->question == QUESTION_SCHEMAS && e->etag) http_head_add(out, "If-None-Match", e->etag);
    http_head_end(out, (bytes_t){0});
}

static void end_waiting(actor_t *me);
static void question(actor_t *me, extension_t *e, extension_question_t question);

static void rest(actor_t *me, extension_t *e, int64_t ms) {
    close_stream(me, e);
    e->question = QUESTION_NONE;
    e->awaited_until_ms = 0;
    actor_timer(me, e->tag, ms);
    end_waiting(me);
}

static void set_reason(extension_t *e, const char *why) {
    free(e->reason);
    e->reason = str_dup(why);
}

// Clients are told the kinds and the path of their document at once.
static void publish(actor_t *me, extension_t *e, const char *openapi) {
    text_done(&e->resources);
    e->resources = e->found;
    e->found = TEXT_HEAP;
    free(e->openapi);
    e->openapi = str_dup(openapi);
    e->is_current = true;
    e->retry_ms = 0;
    set_reason(e, NULL);
    e->awaited_until_ms = 0;
    question(me, e, QUESTION_SCHEMAS);
    end_waiting(me);
}

static void fail(actor_t *me, extension_t *e, const char *why) {
    if (e->question == QUESTION_OPENAPI) {
        publish(me, e, NULL); // it can do without
        return;
    }
    if (e->question == QUESTION_SCHEMAS) {
        rest(me, e, REFRESH_MS);
        return;
    }
    if (!streq(or_empty(e->reason), why))
        log_warn("gateway", "APIService %s: its server does not tell its kinds: %s",
                 e->service->name, why);
    set_reason(e, why);
    e->is_current = false;
    text_reset(&e->resources);
    e->retry_ms = backoff_next_ms(retry_backoff, e->retry_ms);
    rest(me, e, e->retry_ms);
}

static void question(actor_t *me, extension_t *e, extension_question_t question) {
    close_stream(me, e);
    e->question = question;
    tls_client_t *tls = NULL;
    why_t why;
    if (aggregator_connect(me, e->service, NULL, e->tag, &e->ask, &tls, &why)) {
        fail(me, e, why.text);
        return;
    }
    text_t request = TEXT_HEAP;
    write_request(e, &request);
    e->http = pod_http_new(me, e->ask, &tls, &request);
    actor_timer(me, e->tag, TIMEOUT_MS);
}

// ---- answers ------------------------------------------------------------------------------------
static const char *read_openapi(actor_t *me, const extension_t *e, bytes_t body) {
    const Apiregistration__APIServiceSpec *spec = spec_of(e->service);
    if (pod_http_reply(e->http)->code != 200) return NULL;
    return discovery_answer_openapi(actor_arena(me), body, spec->group, spec->version);
}

static void learn_schemas(actor_t *me, extension_t *e, bytes_t body) {
    const Apiregistration__APIServiceSpec *spec = spec_of(e->service);
    const http_reply_t *reply = pod_http_reply(e->http);
    if (reply->code != 304) { // as it was
        text_reset(&e->schemas);
        free(e->etag);
        e->etag = str_dup(http_reply_header(pod_http_reply(e->http), "ETag"));
    }
    if (reply->code == 200 &&
        openapi_external_read(actor_arena(me), body, spec->group, spec->version, &e->schemas))
        text_reset(&e->schemas);
    rest(me, e, REFRESH_MS);
}

static err_t read_kinds(actor_t *me, extension_t *e, bytes_t body, why_t *why) {
    const Apiregistration__APIServiceSpec *spec = spec_of(e->service);
    arena_t *arena = actor_arena(me);
    int code = pod_http_reply(e->http)->code;
    text_reset(&e->found);
    if (code != 200) return why_set(why, ERR_UNAVAILABLE, "it answers with code %d", code);
    return e->question == QUESTION_KINDS
               ? discovery_answer_resources(arena, body, &e->found, why)
               : discovery_answer_aggregated(arena, body, spec->group, spec->version, &e->found,
                                             why);
}

static void on_answer(actor_t *me, extension_t *e) {
    bytes_t body = {(const uint8_t *)text_str(&e->body), e->body.len};
    why_t why;
    if (e->question == QUESTION_OPENAPI)
        publish(me, e, read_openapi(me, e, body));
    else if (e->question == QUESTION_SCHEMAS)
        learn_schemas(me, e, body);
    else if (!read_kinds(me, e, body, &why))
        question(me, e, QUESTION_OPENAPI);
    else if (e->question == QUESTION_GROUPS)
        question(me, e, QUESTION_KINDS); // it knows the older form alone
    else
        fail(me, e, why.text);
}

static void on_output(actor_t *me, extension_t *e, const Api__ExecOutput *output) {
    why_t why;
    if (!e->http) return;
    if (pod_http_read(e->http, output, &e->body, &why))
        fail(me, e, why.text);
    else if (e->body.len > BODY_MAX_BYTES)
        fail(me, e, "its answer is too large");
    else if (pod_http_reply(e->http)->state == HTTP_REPLY_DONE)
        on_answer(me, e);
}

static void on_end(actor_t *me, extension_t *e, const char *why) {
    e->ask = 0;
    if (e->http && pod_http_end(e->http))
        on_answer(me, e);
    else if (e->http)
        fail(me, e, is_empty(why) ? "it closed the connection" : why);
}

static void on_message(actor_t *me, uint64_t number, const ProtobufCMessage *body) {
    extension_t *e = find_by_tag(state_of(me), gateway_tag(&extensions_module, number));
    if (!e) return; // its APIService is gone
    if (body->descriptor == &api__exec_output__descriptor)
        on_output(me, e, (const Api__ExecOutput *)body);
    else if (body->descriptor == &actor__stream_end__descriptor)
        on_end(me, e, ((const Actor__StreamEnd *)body)->why);
    else if (body->descriptor == &actor__failure__descriptor)
        on_end(me, e, ((const Actor__Failure *)body)->why);
    else if (e->http)
        pod_http_run(e->http);
}

// ---- requests that wait -------------------------------------------------------------------------
static bool is_awaited(const extensions_state_t *own, int64_t now_ms) {
    for (size_t i = 0; i < own->all.len; i++)
        if (own->all.at[i]->awaited_until_ms > now_ms) return true;
    return false;
}

// A list of all groups waits up to WAIT_MS for servers that were added or changed just now.
bool gateway_await_extensions(actor_t *me, gateway_request_t *r) {
    bool is_index = r->route.kind == ROUTE_OPENAPI && !*r->route.version;
    if (!is_index && r->route.kind != ROUTE_GROUPS) return true;
    extensions_state_t *own = state_of(me);
    if (!is_awaited(own, actor_now_ms(me))) return true;
    if (!own->waiting.len) actor_timer(me, gateway_tag(&extensions_module, 0), WAIT_MS);
    vec_push(&own->waiting, r->id);
    return false;
}

static void let_go_on(actor_t *me) {
    extensions_state_t *own = state_of(me);
    while (own->waiting.len) {
        gateway_request_t *r = gateway_find(me, own->waiting.at[--own->waiting.len]);
        if (r) gateway_continue(me, r);
    }
}

static void end_waiting(actor_t *me) {
    if (!is_awaited(state_of(me), actor_now_ms(me))) let_go_on(me);
}

static void on_timer(actor_t *me, uint64_t number) {
    extension_t *e = find_by_tag(state_of(me), gateway_tag(&extensions_module, number));
    if (!e)
        let_go_on(me);
    else if (e->question == QUESTION_NONE)
        question(me, e, QUESTION_GROUPS);
    else
        fail(me, e, "timed out");
}

// ---- which --------------------------------------------------------------------------------------
static void extension_destroy(extension_t **extension) {
    extension_t *e = *extension;
    pod_http_destroy(&e->http);
    record_unref(&e->service);
    text_done(&e->body);
    text_done(&e->found);
    text_done(&e->resources);
    text_done(&e->schemas);
    free(e->openapi);
    free(e->etag);
    free(e->reason);
    free(e);
    *extension = NULL;
}

static void follow(actor_t *me, const record_t *service) {
    extensions_state_t *own = state_of(me);
    extension_t *e = find(own, service->name);
    if (e && e->service->revision == service->revision) return;
    if (!e) {
        e = NEW(extension_t);
        e->tag = gateway_tag(&extensions_module, ++own->last_number);
        vec_push(&own->all, e);
    }
    record_unref(&e->service);
    e->service = record_ref(service);
    e->awaited_until_ms = actor_now_ms(me) + WAIT_MS;
    question(me, e, QUESTION_GROUPS);
}

static void forget_deleted(actor_t *me) {
    extensions_state_t *own = state_of(me);
    for (size_t i = own->all.len; i-- > 0;) {
        extension_t *e = own->all.at[i];
        const record_t *service = informer_get(aggregator_services(me), "", e->service->name);
        if (service && is_external(service)) continue;
        actor_timer_cancel(me, e->tag);
        close_stream(me, e);
        vec_swap_remove(&own->all, i);
        extension_destroy(&e);
    }
}

static void settle(actor_t *me) {
    extensions_state_t *own = state_of(me);
    if (!own->has_new_services || informer_is_listing(aggregator_services(me))) return;
    own->has_new_services = false;
    forget_deleted(me);
    records_t all = informer_all(aggregator_services(me));
    for (size_t i = 0; i < all.len; i++)
        if (is_external(all.at[i])) follow(me, all.at[i]);
}

const registered_version_t *extensions_registered(actor_t *me, arena_t *arena, size_t *ret_len) {
    const extensions_state_t *own = state_of(me);
    records_t all = informer_all(aggregator_services(me));
    registered_version_t *rows = ARENA_ARRAY(arena, registered_version_t, all.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < all.len; i++) {
        const Apiregistration__APIServiceSpec *spec = spec_of(all.at[i]);
        if (!spec) continue;
        registered_version_t *row = &rows[len++];
        *row = (registered_version_t){.group = or_empty(spec->group),
                                      .version = or_empty(spec->version),
                                      .group_priority = spec->grouppriorityminimum,
                                      .version_priority = spec->versionpriority,
                                      .is_external = spec->service != NULL};
        const extension_t *e = row->is_external ? find(own, all.at[i]->name) : NULL;
        if (!e) continue;
        row->is_current = e->is_current;
        row->resources = e->resources.len ? e->resources.at : NULL;
        row->openapi = e->openapi;
        row->schemas = e->schemas.len ? e->schemas.at : NULL;
    }
    *ret_len = len;
    return rows;
}

// ---- life ---------------------------------------------------------------------------------------
static void on_change(void *arg, const record_t *was, const record_t *is) {
    extensions_state_t *own = arg;
    own->has_new_services = true;
}

static err_t start(actor_t *me, why_t *why) {
    informer_subscribe(aggregator_services(me), on_change, state_of(me));
    return ERR_OK;
}

static void stop(actor_t *me) {
    extensions_state_t *own = state_of(me);
    for (size_t i = 0; i < own->all.len; i++) extension_destroy(&own->all.at[i]);
    vec_done(&own->all);
    vec_done(&own->waiting);
}

const gateway_module_t extensions_module = {.state_size = sizeof(extensions_state_t),
                                            .start = start,
                                            .on_timer = on_timer,
                                            .on_message = on_message,
                                            .settle = settle,
                                            .stop = stop};
