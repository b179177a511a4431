// presence - tells the cluster where this gateway is: a Lease that is renewed while it serves. The
// endpoints of Service default/kubernetes follow from these
// (actors/controllers/network/gateways.c).
#include "actors/gateway/gateway.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/codec/codec.h"

enum { RENEW_MS = 10 * 1000, LEASE_S = 30 };

// The first write is retried soon: after a change of address, pods cannot reach the API before it.
static int64_t next_delay_ms(gateway_state_t *g) {
    if (g->is_present || is_empty(g->args.node_ip)) return RENEW_MS;
    int64_t delay_ms = g->presence_delay_ms ? g->presence_delay_ms * 5 / 4 : PRESENCE_FIRST_MS;
    g->presence_delay_ms = delay_ms < RENEW_MS ? delay_ms : RENEW_MS;
    return g->presence_delay_ms;
}

// The answers are not waited for: the next renewal repeats what was lost.
void gateway_renew_presence(actor_t *me) {
    gateway_state_t *g = actor_state(me);
    actor_timer(me, TAG_PRESENCE, next_delay_ms(g));
    if (is_empty(g->args.node_ip) || !actor_is_known(me, API_SERVER)) return;
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease =
        MSG_NEW(arena, Coordination__Lease, coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = arena_printf(arena, "gateway-%s", actor_name(me));
    meta->namespace_ = "kube-system";
    object_set_label(arena, &lease->base, GATEWAY_LABEL, "true");
    lease->spec = MSG_NEW(arena, Coordination__LeaseSpec, coordination__lease_spec__descriptor);
    lease->spec->holderidentity = arena_printf(arena, "%s:%u", g->args.node_ip, http_port(g->http));
    lease->spec->has_leasedurationseconds = true;
    lease->spec->leasedurationseconds = LEASE_S;
    lease->spec->renewtime = microtime_new(arena, actor_wall_ms(me));
    text_t json = {.arena = arena};
    json_write_object(&lease_kind, &lease->base, &json);
    // One of the two fails: it is there already, or not yet.
    api_create(me, &lease_kind, &lease->base, TAG_PRESENCE);
    api_patch(me, &lease_kind, "kube-system", meta->name, NULL, API__PATCH__TYPE__MERGE,
              text_str(&json), 0, TAG_PRESENCE);
}
