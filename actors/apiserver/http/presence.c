// presence - tells the cluster where this gateway is: a Lease that is renewed while it serves. The
// endpoints of Service default/kubernetes follow from these
// (actors/controllers/network/gateways.c).
#include "actors/apiserver/http/tables.h"
#include "actors/shared/liveness/own_lease.h"
#include "actors/shared/network/api_address.h"
#include "k8s/coordination_v1.pb-c.h"
#include "runtime/api/codec/codec.h"
#include "runtime/base/hash.h"

enum { FIRST_MS = 100, RENEW_MS = 10 * 1000, LEASE_S = 30 };
enum { TAG_WRITE, TAG_RENEWAL };

typedef struct {
    bool is_written;                   // the Lease, since the start
    int64_t delay_ms;                  // until then: the back-off
    uint64_t sent_names, stored_names; // hashes of the annotation GATEWAY_NAMES; 0: not stored
    bool is_refused;                   // the last renewal, so the Lease was written for it
} gateway_presence_t;

// The first write is retried soon: after a change of address, pods cannot reach the API before it.
static int64_t next_delay_ms(const gateway_state_t *g, gateway_presence_t *presence) {
    if (presence->is_written || is_empty(g->args.node_ip)) return RENEW_MS;
    int64_t delay_ms = presence->delay_ms ? presence->delay_ms * 5 / 4 : FIRST_MS;
    presence->delay_ms = delay_ms < RENEW_MS ? delay_ms : RENEW_MS;
    return presence->delay_ms;
}

static const char *holder(actor_t *me) {
    const gateway_state_t *g = actor_state(me);
    return arena_printf(actor_arena(me), "%s:%u", g->args.node_ip, http_port(g->http));
}

static uint64_t names_hash(actor_t *me) {
    const char *names = gateway_names(me);
    return hash_fnv64a(names, strlen(names));
}

// The answers are not waited for: the next renewal repeats what was lost.
static void write_lease(actor_t *me) {
    gateway_presence_t *presence = gateway_module_state(me, &presence_module);
    uint64_t tag = gateway_tag(&presence_module, TAG_WRITE);
    presence->sent_names = names_hash(me);
    presence->stored_names = 0;
    arena_t *arena = actor_arena(me);
    Coordination__Lease *lease =
        MSG_NEW(arena, Coordination__Lease, coordination__lease__descriptor);
    Meta__ObjectMeta *meta = object_meta(arena, &lease->base);
    meta->name = arena_printf(arena, GATEWAY_LEASE_PREFIX "%s", actor_name(me));
    meta->namespace_ = "kube-system";
    object_set_label(arena, &lease->base, GATEWAY_LABEL, "true");
    object_set_annotation(arena, &lease->base, GATEWAY_NAMES, gateway_names(me));
    object_set_annotation(arena, &lease->base, GATEWAY_BOUND_IP, gateway_bound_ip(me, arena));
    own_lease_mark(arena, &lease->base);
    lease->spec = MSG_NEW(arena, Coordination__LeaseSpec, coordination__lease_spec__descriptor);
    lease->spec->holderidentity = holder(me);
    lease->spec->has_leasedurationseconds = true;
    lease->spec->leasedurationseconds = LEASE_S;
    lease->spec->renewtime = microtime_new(arena, actor_wall_ms(me));
    text_t json = {.arena = arena};
    json_write_object(&lease_kind, &lease->base, &json);
    // One of the two fails: it is there already, or not yet.
    api_create(me, &lease_kind, &lease->base, tag);
    api_patch(me, &lease_kind, "kube-system", meta->name, NULL, API__PATCH__TYPE__MERGE,
              text_str(&json), 0, tag);
}

static void renew(actor_t *me, uint64_t number) {
    const gateway_state_t *g = actor_state(me);
    gateway_presence_t *presence = gateway_module_state(me, &presence_module);
    actor_timer(me, gateway_tag(&presence_module, TAG_WRITE), next_delay_ms(g, presence));
    if (is_empty(g->args.node_ip) || !actor_is_known(me, API_SERVER)) return;
    presence->is_refused = false;
    if (presence->stored_names == names_hash(me))
        own_lease_renew(me, holder(me), gateway_tag(&presence_module, TAG_RENEWAL));
    else
        write_lease(me);
}

static void on_listen(actor_t *me) {
    actor_timer(me, gateway_tag(&presence_module, TAG_WRITE), FIRST_MS);
    actor_monitor(me, API_SERVER);
}

void presence_on_up(actor_t *me, const message_t *msg, const void *body) {
    const gateway_presence_t *presence = gateway_module_state(me, &presence_module);
    if (presence->is_written) actor_timer(me, gateway_tag(&presence_module, TAG_WRITE), FIRST_MS);
}

static void on_message(actor_t *me, uint64_t number, const ProtobufCMessage *body) {
    gateway_presence_t *presence = gateway_module_state(me, &presence_module);
    if (body->descriptor == &api__reply__descriptor) {
        presence->is_written = true;
        presence->stored_names = presence->sent_names;
    } else if (number == TAG_RENEWAL && body->descriptor == &actor__failure__descriptor) {
        if (!presence->is_refused) write_lease(me);
        presence->is_refused = true;
    }
}

const gateway_module_t presence_module = {.state_size = sizeof(gateway_presence_t),
                                          .on_listen = on_listen,
                                          .on_timer = renew,
                                          .on_message = on_message};
