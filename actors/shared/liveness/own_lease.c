#include "actors/shared/liveness/own_lease.h"
#include "runtime/base/vec.h"
#include "runtime/client/api_client.h"

enum { RENEWAL_TIMEOUT_MS = 5 * 1000 };

void own_lease_mark(arena_t *arena, ProtobufCMessage *lease) {
    object_set_annotation(arena, lease, LEASE_ON_DEMAND, "true");
}

bool own_lease_is_on_demand(const ProtobufCMessage *lease) {
    return object_annotation(lease, LEASE_ON_DEMAND) != NULL;
}

typedef VEC(char *) lease_servers_t;

static void add_server(void *arg, const char *address, const char *process) {
    lease_servers_t *servers = arg;
    vec_push(servers, str_dup(address));
}

void own_lease_renew(actor_t *me, const char *holder, uint64_t tag) {
    const Api__LeaseRenewal renewal = {.base.descriptor = &api__lease_renewal__descriptor,
                                       .holder = holder,
                                       .renew_time_ms = actor_wall_ms(me)};
    lease_servers_t servers = {0};
    actor_each_known(me, API_SERVER, add_server, &servers);
    if (!servers.len) add_server(&servers, API_SERVER, "");
    for (size_t i = 0; i < servers.len; i++) {
        actor_ask(me, servers.at[i], &renewal.base, RENEWAL_TIMEOUT_MS, tag);
        free(servers.at[i]);
    }
    vec_done(&servers);
}
