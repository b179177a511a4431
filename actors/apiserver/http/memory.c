// memory - gives each user a share of the connections and of the memory for requests, and bounds
// the answers that clients have not read.
//
// Large bodies (uploads.c) and lists (routes/lists.c) wait for their memory. Other answers cannot
// wait, so the user who holds most loses the answers that it reads least.
#include "actors/apiserver/http/rest/translate_body.h"
#include "actors/apiserver/http/tables.h"

enum {
    // Limits requests, bodies and answers together. The encode cache gets what they leave.
    MEMORY_MAX_BYTES = ENCODE_CACHE_MAX_BYTES,
    OUTPUT_MIN_BYTES = 24 << 20, // answers may always have so much
    BODY_COPIES = 2,             // the text and its message
    TREE_FACTOR = 16,            // a parsed body is so much larger
    CHARGES_MAX_BYTES = 16 << 20,
    CHARGES_RESERVE_BYTES = 4 << 20,
    UNCHARGED_BYTES = 4096, // headers and a small body: most requests are not counted
    WAITING_BYTES = 8192,
    PENDING_BODY_BYTES = 64 * 1024, // a client can send so much of a body that waits
};

// ---- requests -----------------------------------------------------------------------------------
static size_t above_usual(size_t bytes) {
    return bytes > UNCHARGED_BYTES ? bytes - UNCHARGED_BYTES : 0;
}

static void set_charge(gateway_state_t *g, gateway_request_t *r, size_t bytes) {
    shares_change(&g->charges, r->sender.name, r->charged_bytes, bytes);
    r->charged_bytes = bytes;
}

static bool charge(actor_t *me, gateway_request_t *r, size_t bytes) {
    gateway_state_t *g = actor_state(me);
    bytes += r->http->pending_bytes ? PENDING_BODY_BYTES : 0;
    bytes += above_usual(r->http->header_bytes + (r->upload ? 0 : r->http->body.len));
    if (bytes <= r->charged_bytes) return true;
    if (shares_has_room(&g->charges, r->sender.name, r->rank, bytes - r->charged_bytes)) {
        set_charge(g, r, bytes);
        return true;
    }
    gateway_send_too_many(me, r, "memory", "Too many requests, please try again later.\n");
    return false;
}

bool gateway_charge(actor_t *me, gateway_request_t *r) { return charge(me, r, WAITING_BYTES); }

void gateway_discharge(actor_t *me, gateway_request_t *r, bool is_gone) {
    if (r->charged_bytes)
        set_charge(actor_state(me), r, is_gone ? 0 : above_usual(r->http->header_bytes));
}

bool gateway_admit(actor_t *me, gateway_request_t *r) {
    for (const char *const *group = r->sender.groups; *group && r->rank != SHARES_ADMIN; group++) {
        shares_rank_t rank = shares_rank_of_group(*group);
        if (rank > r->rank) r->rank = rank;
    }
    // Anonymous connections have their own places, so a health check always gets one.
    bool stays_anonymous =
        r->route.kind == ROUTE_HEALTH || streq(r->sender.name, "system:anonymous");
    if (stays_anonymous || http_set_user(r->http, r->sender.name, r->rank)) return charge(me, r, 0);
    gateway_send_too_many(
        me, r, "connections",
        arena_printf(&r->arena,
                     "User \"%s\" has too many connections. Close some, or use HTTP/2.\n",
                     r->sender.name));
    return false;
}

// ---- answers ------------------------------------------------------------------------------------
static const char *holder_of(const gateway_request_t *r) { return or_empty(r->sender.name); }

static int by_oldest_progress(const void *a, const void *b) {
    const gateway_request_t *x = *(gateway_request_t *const *)a,
                            *y = *(gateway_request_t *const *)b;
    int64_t x_ms = http_progress_ms(x->http), y_ms = http_progress_ms(y->http);
    if (x_ms != y_ms) return x_ms < y_ms ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

static size_t most_held(const shares_t *held) {
    size_t at = 0, most = 0;
    const char *user;
    void *bytes;
    while (map_next(&held->by_user, &at, &user, &bytes))
        if (*(size_t *)bytes > most) most = *(size_t *)bytes;
    return most;
}

// Aborts answers until `goal_bytes` are left, but never the last one. Each pass takes those of the
// users who hold more than half as much as the largest holder. Returns how many it has aborted.
static size_t abort_unread(actor_t *me, size_t goal_bytes) {
    const gateway_state_t *g = actor_state(me);
    VEC(gateway_request_t *) unread = {0};
    shares_t held = {0};
    size_t at = 0, count = 0;
    void *value;
    while (imap_next(&g->requests, &at, NULL, &value)) {
        gateway_request_t *r = value;
        if (!http_queued(r->http)) continue;
        shares_change(&held, holder_of(r), 0, http_queued(r->http));
        vec_push(&unread, r);
    }
    if (unread.len > 1)
        qsort(unread.at, unread.len, sizeof(gateway_request_t *), by_oldest_progress);
    while (held.used > goal_bytes && count + 1 < unread.len) {
        size_t fair_bytes = most_held(&held) / 2;
        for (size_t i = 0; i < unread.len && held.used > goal_bytes && count + 1 < unread.len;
             i++) {
            gateway_request_t *r = unread.at[i];
            if (!http_queued(r->http) || shares_of(&held, holder_of(r)) <= fair_bytes) continue;
            shares_change(&held, holder_of(r), http_queued(r->http), 0);
            gateway_abort(me, r);
            count++;
        }
    }
    shares_done(&held);
    vec_done(&unread);
    return count;
}

bool gateway_limit_output(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    size_t input = g->charges.used + BODY_COPIES * g->bodies.shares.used;
    size_t output = http_total_queued(g->http);
    size_t trees = TREE_FACTOR * g->bodies.shares.used;
    if (trees > TRANSLATE_MAX_BYTES) trees = TRANSLATE_MAX_BYTES;
    encode_cache_yield(&g->written, input + output + trees);
    if (output <= OUTPUT_MIN_BYTES || input + output <= MEMORY_MAX_BYTES) return false;
    return abort_unread(me, output / 4 * 3) > 0; // so the next search is many writes away
}

// ---- the module ---------------------------------------------------------------------------------
static void report(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    actor_gauge(me, "gateway_user_connections", (int64_t)http_user_connections(g->http));
    actor_gauge(me, "gateway_bytes{use=\"requests\"}", (int64_t)g->charges.used);
    actor_gauge(me, "gateway_bytes{use=\"bodies\"}", (int64_t)g->bodies.shares.used);
    actor_gauge(me, "gateway_bytes{use=\"lists\"}", (int64_t)g->lists.shares.used);
    actor_gauge(me, "gateway_bytes{use=\"answers\"}", (int64_t)http_total_queued(g->http));
}

static err_t start(actor_t *me, why_t *why) {
    gateway_state_t *g = actor_state(me);
    g->charges = (shares_t){.max = CHARGES_MAX_BYTES, .reserve = CHARGES_RESERVE_BYTES};
    return ERR_OK;
}

static void stop(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    assert(!g->charges.used);
    shares_done(&g->charges);
}

const gateway_module_t memory_module = {.start = start,
                                        .on_tick = report,
                                        .tick_ms = GATEWAY_TICK_MS,
                                        .after_http = gateway_limit_output,
                                        .stop = stop};
