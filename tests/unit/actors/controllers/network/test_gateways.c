// The endpoints of the Service default/kubernetes, with a real API server in the simulator.
#include "actors/controllers/controllers_actor.h"
#include "actors/shared/network/api_address.h"
#include "tests/support/api_rig.h"
#include "tests/support/leaks.h"
#include <criterion/criterion.h>

static void add_gateway(api_rig_t *rig, const char *name, const char *address) {
    const char *lease =
        arena_printf(&rig->arena,
                     "{kind: Lease, apiVersion: coordination.k8s.io/v1, metadata: {name: "
                     "gateway-%s, namespace: kube-system, labels: {" GATEWAY_LABEL ": 'true'}}, "
                     "spec: {holderIdentity: '%s', leaseDurationSeconds: 30, "
                     "renewTime: '2099-01-01T00:00:00.000000Z'}}",
                     name, address);
    cr_assert_str_eq(rig_create(rig, lease), "CREATED");
}

Test(gateways, a_gateway_with_another_port_is_no_endpoint)
{
    api_rig_t *rig = rig_new(1);
    add_gateway(rig, "m1", "10.0.0.1:7443");
    add_gateway(rig, "m2", "10.0.0.2:6443");
    add_gateway(rig, "m3", "10.0.0.3:7443");
    cr_assert_eq(sim_spawn(rig->sim, "m1", "controllers", &controllers_actor, "m1",
                           &controllers_args_default, NULL),
                 ERR_OK);
    rig_run(rig, 2000);
    (void)rig_get(rig, "v1", "Endpoints", "default", "kubernetes");
    cr_assert(rig->obj);
    const Core__EndpointSubset *subset = ((const Core__Endpoints *)rig->obj)->subsets[0];
    cr_expect_eq(subset->ports[0]->port, 7443);
    cr_assert_eq(subset->n_addresses, 2);
    cr_expect_str_eq(subset->addresses[1]->ip, "10.0.0.3");
    rig_destroy(&rig);
    ASSERT_NO_LEAKS();
}
