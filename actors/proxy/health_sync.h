// health_sync - keeps the health check ports of Services (actors/shared/network/health.h) as the
// written rules say. Strangers reach these ports, so port/NODE serves them where the topology has
// it, without root. The proxy itself serves kube-proxy's pages on loopback, and ports below 1024.
#pragma once
#include "actors/proxy/rules.h"
#include "runtime/actor/kit.h"
#include "runtime/base/vec.h"

enum { HEALTH_SYNC_TAGS = 2 };

typedef struct {
    health_t *health;   // NULL: not started, as in a simulation
    uint64_t first_tag; // of HEALTH_SYNC_TAGS
    uint64_t ask;       // the order that is under way; 0: none
    bool has_port_actor, is_working;
    bool is_known;   // rules have been written in this life
    bool has_opened; // port/NODE may have open ports
    arena_t planned_arena, written_arena;
    VEC(health_check_t) planned, written; // sorted by port
} health_sync_t;

err_t health_sync_start(health_sync_t *s, actor_t *me, bool has_port_actor, uint64_t first_tag,
                        why_t *why) MUST_USE;
void health_sync_stop(health_sync_t *s, actor_t *me);

// Copies the checks of the rules that are about to be written.
void health_sync_plan(health_sync_t *s, const proxy_view_t *views, size_t len);
// Applies the plan, after the rules have been written. `mode` is a constant.
void health_sync_apply(health_sync_t *s, actor_t *me, const char *mode, bool has_own_pages);
void health_sync_set_working(health_sync_t *s, actor_t *me, bool is_working);

void health_sync_send_again(health_sync_t *s, actor_t *me); // call it when port/NODE has started
bool health_sync_on_reply(health_sync_t *s, actor_t *me, const message_t *msg, const void *body);
bool health_sync_on_fd(health_sync_t *s, actor_t *me, int fd);
bool health_sync_on_timer(health_sync_t *s, actor_t *me, uint64_t tag);
