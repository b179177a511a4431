// ingress_address - refuses source ranges on the Service of the setting ingressAddress. They could
// have no effect, because HAProxy also serves each Ingress at the addresses of all nodes.
#include "actors/apiserver/admission/plugins.h"
#include "actors/shared/routing/load_balancer.h"
#include "runtime/api/kinds/core/service_ranges.h"

static bool has_ranges(arena_t *arena, const ProtobufCMessage *object) {
    const Core__Service *service = (const Core__Service *)object;
    return service && load_balancer_is_of_ingress(service) && service_ranges_of(arena, service).len;
}

bool ingress_address_validate(deciding_t *d) {
    const bool is_written = d->change == CHANGE_CREATE || d->change == CHANGE_UPDATE;
    if (!is_written || d->r->stored != &service_kind) return true;
    if (!has_ranges(d->arena, d->obj) || has_ranges(d->arena, d->old)) return true;
    return plugin_forbid(d, "source ranges cannot limit the clients of Ingresses, which all nodes "
                            "serve; use a firewall in front of the nodes");
}
