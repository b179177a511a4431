#include "actors/proxy/health_sync.h"
#include "runtime/base/log.h"
#include "troupe/port.pb-c.h"
#include <sys/epoll.h>

enum { PLAIN_PORT_MIN = 1024 }; // a lower one needs root
enum { TAG_SERVE, TAG_ORDER };
enum { ORDER_TIMEOUT_MS = 2000, ORDER_RETRY_MS = 1000 };

static const char *port_address(actor_t *me) {
    return arena_printf(actor_arena(me), "port/%s", actor_name(me));
}

static health_check_t copy_check(arena_t *arena, health_check_t check) {
    check.ns = arena_strdup(arena, check.ns);
    check.service = arena_strdup(arena, check.service);
    return check;
}

// The objects may be gone when the rules have been written. A Service of both families has one
// port.
void health_sync_plan(health_sync_t *s, const proxy_view_t *views, size_t len) {
    arena_clear(&s->planned_arena);
    vec_reset(&s->planned);
    for (size_t f = 0; f < len; f++)
        for (size_t i = 0; i < views[f].checks_len; i++) {
            const health_check_t *check = &views[f].checks[i];
            size_t at = vec_place(&s->planned, it, it->port < check->port);
            if (at == s->planned.len || s->planned.at[at].port != check->port)
                vec_insert(&s->planned, at, copy_check(&s->planned_arena, *check));
        }
}

// Returns the number of written checks that the proxy serves itself. They come first.
static size_t count_own(const health_sync_t *s) {
    size_t len = 0;
    while (len < s->written.len && (!s->has_port_actor || s->written.at[len].port < PLAIN_PORT_MIN))
        len++;
    return len;
}

static void send_checks(health_sync_t *s, actor_t *me) {
    size_t own_len = count_own(s), len = s->written.len - own_len;
    if (!s->is_known || !(len || s->has_opened)) return;
    arena_t *arena = actor_arena(me);
    Port__HealthChecks order = PORT__HEALTH_CHECKS__INIT;
    order.is_working = s->is_working;
    order.checks = ARENA_ARRAY(arena, Port__HealthCheck *, len + 1);
    for (size_t i = own_len; i < s->written.len; i++) {
        Port__HealthCheck *one = MSG_NEW(arena, Port__HealthCheck, port__health_check__descriptor);
        one->ns = s->written.at[i].ns;
        one->service = s->written.at[i].service;
        one->port = s->written.at[i].port;
        one->local_endpoints = s->written.at[i].local_len;
        order.checks[order.n_checks++] = one;
    }
    if (s->ask) actor_forget(me, s->ask);
    s->ask =
        actor_ask(me, port_address(me), &order.base, ORDER_TIMEOUT_MS, s->first_tag + TAG_ORDER);
    s->has_opened = len > 0;
}

void health_sync_apply(health_sync_t *s, actor_t *me, const char *mode, bool has_own_pages) {
    why_t why;
    if (!s->health) return;
    arena_clear(&s->written_arena);
    vec_reset(&s->written);
    for (size_t i = 0; i < s->planned.len; i++)
        vec_push(&s->written, copy_check(&s->written_arena, s->planned.at[i]));
    s->is_known = true;
    health_set_written(s->health, mode, actor_wall_ms(me));
    has_own_pages ? health_open_own_pages(s->health) : health_close_own_pages(s->health);
    if (health_set(s->health, s->written.at, count_own(s), &why))
        log_warn(actor_address(me), "%s; trying again with the next change", why.text);
    send_checks(s, me);
}

void health_sync_set_working(health_sync_t *s, actor_t *me, bool is_working) {
    if (!s->health || s->is_working == is_working) return;
    s->is_working = is_working;
    health_set_working(s->health, is_working);
    send_checks(s, me);
}

void health_sync_send_again(health_sync_t *s, actor_t *me) {
    s->has_opened = true;
    send_checks(s, me);
}

bool health_sync_on_reply(health_sync_t *s, actor_t *me, const message_t *msg, const void *body) {
    if (!s->health || msg->tag != s->first_tag + TAG_ORDER) return false;
    s->ask = 0;
    if (((const ProtobufCMessage *)body)->descriptor == &actor__failure__descriptor)
        actor_timer(me, msg->tag, ORDER_RETRY_MS);
    return true;
}

static void serve(health_sync_t *s, actor_t *me) {
    health_serve(s->health);
    int64_t timeout_ms = health_timeout_ms(s->health);
    if (timeout_ms >= 0) actor_timer(me, s->first_tag + TAG_SERVE, timeout_ms);
}

bool health_sync_on_fd(health_sync_t *s, actor_t *me, int fd) {
    if (!s->health || fd != health_fd(s->health)) return false;
    serve(s, me);
    return true;
}

bool health_sync_on_timer(health_sync_t *s, actor_t *me, uint64_t tag) {
    if (!s->health || tag - s->first_tag >= HEALTH_SYNC_TAGS) return false;
    if (tag == s->first_tag + TAG_SERVE)
        serve(s, me);
    else
        health_sync_send_again(s, me);
    return true;
}

err_t health_sync_start(health_sync_t *s, actor_t *me, bool has_port_actor, uint64_t first_tag,
                        why_t *why) {
    err_t err = health_new(&s->health, why);
    if (err) return err;
    s->has_port_actor = has_port_actor;
    s->first_tag = first_tag;
    actor_watch_fd(me, health_fd(s->health), EPOLLIN);
    if (has_port_actor) actor_monitor(me, port_address(me));
    return ERR_OK;
}

void health_sync_stop(health_sync_t *s, actor_t *me) {
    if (s->health) actor_unwatch_fd(me, health_fd(s->health));
    health_destroy(&s->health);
    vec_done(&s->planned);
    vec_done(&s->written);
    arena_done(&s->planned_arena);
    arena_done(&s->written_arena);
}
