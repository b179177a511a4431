// The addresses in the status of an Ingress.
#include "actors/controllers/network/ingress_status.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

#define READY(status) "status.conditions[0].type=Ready; status.conditions[0].status=" status ";"
#define ADDRESS(i, kind, ip) \
    "status.addresses[" #i "].type=" kind "; status.addresses[" #i "].address=" ip ";"

Test(ingress_status, ready_nodes_are_listed_by_their_outer_addresses)
{
    static const char *const texts[] = {
        READY("True") ADDRESS(0, "InternalIP", "10.0.0.1") ADDRESS(1, "ExternalIP", "192.0.2.1"),
        READY("True") ADDRESS(0, "InternalIP", "10.0.0.2") ADDRESS(1, "InternalIP", "fd00::2"),
        READY("False") ADDRESS(0, "InternalIP", "10.0.0.3"),
        READY("True") ADDRESS(0, "InternalIP", "no address"),
        READY("True")
            ADDRESS(0, "InternalIP", "10.0.0.5") "metadata.labels[node.kubernetes.io/"
                                                 "exclude-from-external-load-balancers]=x",
    };
    arena_t arena = {0};
    const Core__Node *nodes[LENGTH_OF(texts)];
    for (size_t i = 0; i < LENGTH_OF(texts); i++)
        nodes[i] = build(&arena, &core__node__descriptor, texts[i]);
    const Networking__IngressStatus *status = ingress_status_of(&arena, nodes, LENGTH_OF(nodes));
    cr_assert_eq(status->loadbalancer->n_ingress, 3);
    cr_expect_str_eq(status->loadbalancer->ingress[0]->ip, "192.0.2.1");
    cr_expect_str_eq(status->loadbalancer->ingress[2]->ip, "fd00::2");
    cr_expect_not(ingress_status_is_same_node(nodes[1], nodes[2]));
    cr_expect(ingress_status_is_same_node(nodes[2], nodes[4]));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
