// port_health - serves the health check ports of Services, as the node's proxy orders. See
// port_state.h.
#include "actors/kubelet/server/port_state.h"
#include "runtime/base/log.h"
#include "troupe/port.pb-c.h"
#include <sys/epoll.h>

void port_health_stop(actor_t *me) {
    port_server_t *self = actor_state(me);
    if (self->health) actor_unwatch_fd(me, health_fd(self->health));
    health_destroy(&self->health);
}

static err_t open_checks(actor_t *me, const Port__HealthChecks *order, why_t *why) {
    port_server_t *self = actor_state(me);
    if (!self->health) {
        err_t err = health_new(&self->health, why);
        if (err) return err;
        actor_watch_fd(me, health_fd(self->health), EPOLLIN);
    }
    health_check_t *checks = ARENA_ARRAY(actor_arena(me), health_check_t, order->n_checks);
    for (size_t i = 0; i < order->n_checks; i++) {
        const Port__HealthCheck *one = order->checks[i];
        checks[i] = (health_check_t){.ns = one->ns,
                                     .service = one->service,
                                     .port = (uint16_t)one->port,
                                     .local_len = one->local_endpoints};
    }
    health_set_working(self->health, order->is_working);
    return health_set(self->health, checks, order->n_checks, why);
}

void port_on_health_checks(actor_t *me, const message_t *msg, const void *body) {
    const Port__HealthChecks *order = body;
    why_t why;
    if (!port_check_own_node(me, msg)) return;
    if (!order->n_checks)
        port_health_stop(me);
    else if (open_checks(me, order, &why))
        log_warn(actor_address(me), "%s; trying again with the next change", why.text);
    actor_reply(me, msg, msg_new(actor_arena(me), &actor__done__descriptor));
}

void port_health_serve(actor_t *me) {
    port_server_t *self = actor_state(me);
    if (!self->health) return;
    health_serve(self->health);
    int64_t timeout_ms = health_timeout_ms(self->health);
    if (timeout_ms >= 0) actor_timer(me, PORT_TIMER_HEALTH, timeout_ms);
}
