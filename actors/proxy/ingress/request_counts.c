#include "actors/proxy/ingress/request_counts.h"
#include "actors/proxy/ingress/haproxy_config.h"

enum { INTERVAL_MS = 10 * 1000, BYTES_PER_MS = 20 }; // a large table is read less often

// Columns of `show stat`. HAProxy adds new ones only at the end.
enum {
    NAME = 0,
    ACTIVE = 4,
    TOTAL = 7,
    BYTES_IN = 8,
    BYTES_OUT = 9,
    ANSWERS_1XX = 39,
    STATUS_CLASSES = 5,
    RESPONSE_MS = 60,
    COLUMNS
};

// Returns false at the end of the table. Missing cells are "".
static bool next_row(char **rest, const char *cells[static COLUMNS]) {
    char *line = strsep(rest, "\n");
    if (!line) return false;
    for (size_t i = 0; i < COLUMNS; i++) cells[i] = or_empty(strsep(&line, ","));
    return true;
}

static int64_t number_of(const char *cell) { return strtoll(cell, NULL, 10); }

static void add_backend(metrics_sink_t *sink, const char *const cells[static COLUMNS]) {
    char *rest = arena_strdup(sink->arena, cells[NAME]);
    const char *ns = strsep(&rest, "_"), *service = strsep(&rest, "_"), *port = rest;
    if (!port || !number_of(cells[TOTAL])) return;
    const char *labels =
        arena_printf(sink->arena, "namespace=\"%s\",service=\"%s\",port=\"%s\"", ns, service, port);
    for (int i = 0; i < STATUS_CLASSES; i++)
        if (number_of(cells[ANSWERS_1XX + i]))
            metrics_add_counter(sink, "ingress_requests_total",
                                arena_printf(sink->arena, "%s,code=\"%dxx\"", labels, i + 1),
                                number_of(cells[ANSWERS_1XX + i]));
    metrics_add_counter(sink, "ingress_request_bytes_total", labels, number_of(cells[BYTES_IN]));
    metrics_add_counter(sink, "ingress_response_bytes_total", labels, number_of(cells[BYTES_OUT]));
    metrics_add_gauge(sink, "ingress_open_requests", labels, number_of(cells[ACTIVE]));
    metrics_add_gauge(sink, "ingress_response_ms", labels, number_of(cells[RESPONSE_MS]));
}

void request_counts_collect(const char *table, metrics_sink_t *sink) {
    const char *cells[COLUMNS];
    for (char *rest = arena_strdup(sink->arena, or_empty(table)); next_row(&rest, cells);)
        add_backend(sink, cells);
}

// ---- reading ------------------------------------------------------------------------------------
void request_counts_start(request_counts_t *counts, actor_t *me) {
    if (!counts->is_running) actor_timer(me, counts->tag, INTERVAL_MS);
    counts->is_running = true;
}

void request_counts_stop(request_counts_t *counts, actor_t *me) {
    actor_timer_cancel(me, counts->tag);
    haproxy_socket_close(&counts->socket, me);
    free(x_steal(&counts->table));
    counts->is_running = false;
}

bool request_counts_on_timer(request_counts_t *counts, actor_t *me) {
    const char *path = arena_printf(actor_arena(me), "%s/" HAPROXY_SOCKET, counts->folder);
    bool was_answered = counts->socket.fd < 0;
    haproxy_socket_close(&counts->socket, me);
    if (haproxy_socket_ask(&counts->socket, me, path, "show stat -1 2 -1\n", NULL))
        free(x_steal(&counts->table));
    actor_timer(me, counts->tag, INTERVAL_MS);
    return was_answered && counts->socket.fd >= 0;
}

void request_counts_on_fd(request_counts_t *counts, actor_t *me) {
    if (!haproxy_socket_read(&counts->socket)) return;
    actor_timer(me, counts->tag, INTERVAL_MS + (int64_t)counts->socket.answer.len / BYTES_PER_MS);
    free(counts->table);
    counts->table = str_dup(text_str(&counts->socket.answer));
    haproxy_socket_close(&counts->socket, me);
}
