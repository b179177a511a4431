// uploads - receives the large bodies of authorized requests, within a bound on their sum.
//
//     wait for memory ──► receive ──► further stages ──► the answer frees the memory
#include "actors/apiserver/http/tables.h"

enum {
    BODIES_MAX_BYTES = 15 << 20,
    BODIES_RESERVE_BYTES = HTTP_BODY_MAX_BYTES,
    WAIT_MAX_MS = 30 * 1000,
    RECEIVE_MAX_MS = 10 * 1000, // while other bodies wait
};

struct gateway_upload {
    memory_claim_t claim;
    bool is_receiving;
    int64_t began_ms; // to receive
    arena_t arena;
};

static memory_pool_t *pool_of(actor_t *me) { return &((gateway_state_t *)actor_state(me))->bodies; }

bool gateway_wants_upload(const gateway_request_t *r) {
    if (!r->http->pending_bytes || r->refusal) return false;
    if (r->handler != &objects_route) return r->handler->reads_body;
    return translate_reads_body(&r->route, r->verb) || streq(r->route.sub, "proxy");
}

arena_t *gateway_body_arena(gateway_request_t *r) {
    return r->upload ? &r->upload->arena : &r->arena;
}

void gateway_on_body(actor_t *me, gateway_request_t *r) {
    r->upload->is_receiving = false;
    memory_pool_set(pool_of(me), &r->upload->claim, r->http->body.len);
    gateway_continue(me, r);
}

static void receive(actor_t *me, gateway_request_t *r) {
    r->upload->is_receiving = true;
    r->upload->began_ms = actor_now_ms(me);
    if (http_read_body(r->http)) gateway_on_body(me, r);
}

bool gateway_receive_body(actor_t *me, gateway_request_t *r) {
    if (!gateway_wants_upload(r)) return true;
    assert(r->is_allowed);
    gateway_leave_seat(me, r);
    r->upload = NEW(struct gateway_upload);
    r->upload->claim = (memory_claim_t){.user = r->sender.name, .rank = r->rank, .id = r->id};
    memory_pool_wait(pool_of(me), &r->upload->claim, r->http->pending_bytes, actor_now_ms(me));
    return false;
}

void gateway_end_upload(actor_t *me, gateway_request_t *r, bool frees_arena) {
    memory_pool_leave(pool_of(me), &r->upload->claim);
    r->upload->is_receiving = false;
    if (!frees_arena) return;
    arena_done(&r->upload->arena);
    free(r->upload);
    r->upload = NULL;
}

// ---- the module ---------------------------------------------------------------------------------
static bool receive_next(actor_t *me) {
    const memory_claim_t *claim = memory_pool_next(pool_of(me));
    if (claim) receive(me, gateway_find(me, claim->id));
    return claim != NULL;
}

static void refuse_slow_senders(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    size_t at = 0;
    void *value;
    while (imap_next(&g->requests, &at, NULL, &value)) {
        gateway_request_t *r = value;
        if (r->upload && r->upload->is_receiving &&
            actor_now_ms(me) - r->upload->began_ms > RECEIVE_MAX_MS)
            gateway_send_text(
                r, 408, "text/plain; charset=utf-8",
                "The body was not complete after 10 s, and others wait for memory.\n");
    }
}

static void check_uploads(actor_t *me) {
    if (pool_of(me)->waiting.len) refuse_slow_senders(me);
    const memory_claim_t *late;
    while ((late = memory_pool_late(pool_of(me), actor_now_ms(me) - WAIT_MAX_MS)))
        gateway_send_too_many(me, gateway_find(me, late->id), "bodies",
                              "Too many large requests are in progress, please try again later.\n");
}

static err_t start(actor_t *me, why_t *why) {
    pool_of(me)->shares = (shares_t){.max = BODIES_MAX_BYTES, .reserve = BODIES_RESERVE_BYTES};
    return ERR_OK;
}

static void stop(actor_t *me) { memory_pool_done(pool_of(me)); }

const gateway_module_t uploads_module = {.start = start,
                                         .on_tick = check_uploads,
                                         .tick_ms = GATEWAY_TICK_MS,
                                         .after_http = receive_next,
                                         .stop = stop};
