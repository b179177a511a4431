#include "actors/machine/compare/wanted_world_read.h"
#include "runtime/base/clock.h"

err_t wanted_world_read(client_t *client, arena_t *arena, wanted_world_t *world, why_t *why) {
    const struct {
        const kind_t *kind;
        const char *namespace_name;
        admin_list_t *list;
    } lists[] = {{&node_kind, NULL, &world->nodes},
                 {&namespace_kind, NULL, &world->namespaces},
                 {&pod_kind, "", &world->pods},
                 {&service_kind, "", &world->services},
                 {&endpointslice_kind, "", &world->slices},
                 {&networkpolicy_kind, "", &world->policies},
                 {&ingress_kind, "", &world->ingresses},
                 {&ingressclass_kind, NULL, &world->classes},
                 {&configmap_kind, "kube-system", &world->system_maps}};
    for (size_t i = 0; i < LENGTH_OF(lists); i++) {
        err_t err = admin_list(client, arena, lists[i].kind, lists[i].namespace_name, "",
                               lists[i].list, why);
        if (err) return why_wrap(why, err, "list the objects of kind %s", lists[i].kind->name);
    }
    const Core__ConfigMap *published = wanted_world_system_map(world, GATEWAY_API_MAP);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++) {
        const kind_t kind =
            gateway_api_kind(k, gateway_api_published(published, GATEWAY_API_VERSION,
                                                      gateway_api_names[k].plural));
        err_t err = kind.version
                        ? admin_list(client, arena, &kind, "", "", &world->gateway_api[k], why)
                        : ERR_OK;
        if (err) return why_wrap(why, err, "list the objects of kind %s", kind.name);
    }
    world->wall_ms = clock_wall_ms();
    wanted_world_index(world);
    return ERR_OK;
}
