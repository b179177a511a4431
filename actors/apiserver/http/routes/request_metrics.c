// request_metrics - counts the requests of this gateway under the names of kube-apiserver.
//
// Clients choose the path, so only resources that exist become labels, and the number of series
// has a limit. All other requests count without a resource.
#include "actors/apiserver/http/tables.h"
#include "runtime/base/str_list.h"

enum { SERIES_MAX = 1000, KEY_MAX_BYTES = 512 };

typedef struct {
    const char *verb, *group, *version, *resource, *subresource, *scope;
} request_labels_t;

typedef struct {
    int code; // 0: the client left before the answer
    bool is_dry_run;
    int64_t count;
} request_count_t;

typedef struct {
    char *labels;
    VEC(request_count_t) counts;
    histogram_t durations; // empty for requests that last as long as the client wants
} request_series_t;

// ---- labels -------------------------------------------------------------------------------------
static const char *method_of(const http_exchange_t *x) {
    static const char *const known[] = {"GET", "POST", "PUT", "PATCH", "DELETE", "HEAD"};
    for (size_t i = 0; i < LENGTH_OF(known); i++)
        if (streq(x->method, known[i])) return known[i];
    return "other";
}

static bool is_connection(const char *subresource) {
    static const char *const names[] = {"exec", "attach", "portforward", "proxy", "log"};
    return *subresource && str_list_has(names, LENGTH_OF(names), subresource);
}

static const char *verb_of(const gateway_request_t *r) {
    if (!r->verb) return method_of(r->http);
    if (is_connection(r->route.sub)) return "CONNECT";
    if (streq(r->verb, "list")) return "LIST";
    if (streq(r->verb, "watch")) return "WATCH";
    bool is_apply = streq(r->verb, "patch") &&
                    has_prefix(or_empty(http_request_header(r->http, "Content-Type")),
                               "application/apply-patch");
    return is_apply ? "APPLY" : method_of(r->http);
}

static bool is_long_running(const char *verb) {
    return streq(verb, "WATCH") || streq(verb, "CONNECT");
}

static request_labels_t path_labels(const gateway_request_t *r) {
    static const char *const paths[ROUTE_OBJECTS + 1] = {
        [ROUTE_METRICS] = "/metrics",     [ROUTE_HEALTH] = "/healthz",
        [ROUTE_VERSION] = "/version",     [ROUTE_CORE] = "/api",
        [ROUTE_GROUPS] = "/apis",         [ROUTE_OPENAPI] = "/openapi/v3",
        [ROUTE_OPENAPI_2] = "/openapi/v2"};
    return (request_labels_t){verb_of(r), "", "", "", or_empty(paths[r->route.kind]), ""};
}

static request_labels_t object_labels(const gateway_request_t *r) {
    const rest_route_t *route = &r->route;
    const char *scope = *route->name || streq(r->verb, "create") ? "resource"
                        : *route->ns                             ? "namespace"
                                                                 : "cluster";
    return (request_labels_t){verb_of(r),    route->group, route->version,
                              route->plural, route->sub,   scope};
}

static bool is_served(actor_t *me, const request_labels_t *l) {
    const kind_t *k = scheme_by_plural(gateway_scheme(me), l->group, l->version, l->resource);
    return k && (!*l->subresource || is_connection(l->subresource) ||
                 kind_subresource(k, l->subresource));
}

// ---- series -------------------------------------------------------------------------------------
// No part of a route has a slash. Returns false if the key is too long.
static bool make_key(const request_labels_t *l, char key[static KEY_MAX_BYTES]) {
    const char *parts[] = {l->verb, l->group, l->version, l->resource, l->subresource, l->scope};
    char *at = key;
    for (size_t i = 0; i < LENGTH_OF(parts); i++) {
        size_t len = strlen(parts[i]);
        if (len + 2 > (size_t)(key + KEY_MAX_BYTES - at)) return false;
        at = mempcpy(at, parts[i], len);
        *at++ = '/';
    }
    *at = 0;
    return true;
}

// Returns NULL if the resource gets no series of its own.
static request_series_t *series_of(actor_t *me, request_labels_t l) {
    map_t *all = gateway_module_state(me, &request_metrics_module);
    char key[KEY_MAX_BYTES];
    if (!make_key(&l, key)) return NULL;
    request_series_t *series = map_get(all, key);
    if (series || (*l.scope && (map_len(all) >= SERIES_MAX || !is_served(me, &l)))) return series;
    series = NEW(request_series_t);
    series->labels = str_printf("component=\"apiserver\",group=\"%s\",resource=\"%s\",scope=\"%s\","
                                "subresource=\"%s\",verb=\"%s\",version=\"%s\"",
                                l.group, l.resource, l.scope, l.subresource, l.verb, l.version);
    map_put(all, key, series);
    return series;
}

void gateway_count_request(actor_t *me, const gateway_request_t *r) {
    // Without credentials a client cannot use up the series.
    bool is_known = r->sender.name && !streq(r->sender.name, "system:anonymous");
    request_series_t *series = r->verb && is_known ? series_of(me, object_labels(r)) : NULL;
    if (!series) series = series_of(me, path_labels(r));
    const request_count_t one = {r->http->code, http_query(r->http, "dryRun") != NULL};
    size_t i = 0;
    while (i < series->counts.len && (series->counts.at[i].code != one.code ||
                                      series->counts.at[i].is_dry_run != one.is_dry_run))
        i++;
    if (i == series->counts.len) vec_push(&series->counts, one);
    series->counts.at[i].count++;
    if (!is_long_running(verb_of(r)))
        histogram_add(&series->durations, actor_now_us(me) - r->began_us);
}

// ---- the page -----------------------------------------------------------------------------------
static void add_series(const request_series_t *series, metrics_sink_t *sink) {
    for (size_t i = 0; i < series->counts.len; i++) {
        const request_count_t *one = &series->counts.at[i];
        metrics_add_counter(sink, "apiserver_request_total",
                            arena_printf(sink->arena, "code=\"%d\",dry_run=\"%s\",%s", one->code,
                                         one->is_dry_run ? "All" : "", series->labels),
                            one->count);
    }
    metrics_add_histogram(sink, "apiserver_request_duration_seconds", series->labels,
                          &series->durations);
    metrics_add_histogram(sink, "apiserver_request_sli_duration_seconds", series->labels,
                          &series->durations);
}

static void add_open_requests(actor_t *me, metrics_sink_t *sink) {
    const gateway_state_t *g = actor_state(me);
    int64_t reads = 0, writes = 0, watches = 0, connections = 0;
    size_t at = 0;
    uint64_t id;
    for (void *value; imap_next(&g->requests, &at, &id, &value);) {
        const gateway_request_t *r = value;
        if (r->id != id) continue; // the tag of a forwarded port
        const char *verb = verb_of(r);
        if (is_long_running(verb))
            ++*(streq(verb, "WATCH") ? &watches : &connections);
        else
            ++*(kind_has_word("GET LIST HEAD", verb) ? &reads : &writes);
    }
    metrics_add_gauge(sink, "apiserver_current_inflight_requests", "request_kind=\"readOnly\"",
                      reads);
    metrics_add_gauge(sink, "apiserver_current_inflight_requests", "request_kind=\"mutating\"",
                      writes);
    metrics_add_gauge(sink, "apiserver_longrunning_requests", "verb=\"WATCH\"", watches);
    metrics_add_gauge(sink, "apiserver_longrunning_requests", "verb=\"CONNECT\"", connections);
}

void gateway_collect_requests(actor_t *me, metrics_sink_t *sink) {
    const map_t *all = gateway_module_state(me, &request_metrics_module);
    size_t at = 0;
    for (void *series; map_next(all, &at, NULL, &series);) add_series(series, sink);
    add_open_requests(me, sink);
}

static void stop(actor_t *me) {
    map_t *all = gateway_module_state(me, &request_metrics_module);
    size_t at = 0;
    for (void *value; map_next(all, &at, NULL, &value);) {
        request_series_t *series = value;
        free(series->labels);
        vec_done(&series->counts);
        free(series);
    }
    map_done(all);
}

const gateway_module_t request_metrics_module = {.state_size = sizeof(map_t), .stop = stop};
