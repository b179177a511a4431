// port_rivals: which pods and Services take a port from HAProxy.
#include "actors/controllers/network/port_rivals.h"
#include "tests/support/build.h"
#include <criterion/criterion.h>

#define GATEWAY                                                                          \
    "spec.ports[0].port=8080; status.conditions[0].type=troupe.io/LoadBalancer;"         \
    "status.conditions[0].status=True; status.conditions[0].reason=SharedNodeAddresses;" \
    "status.conditions[0].message=each node shares 8080/TCP;"                            \
    "status.conditions[1].type=troupe.io/Gateway; spec.type=LoadBalancer"
#define POD "spec.nodeName=n1; spec.containers[0].ports[0].hostPort="

static void expect_rival(bool has_ingresses, const char *pod_text, const char *service_text,
                         const char *wanted) {
    CLEANUP(arena_done) arena_t arena = {};
    const Core__Pod *pod = build(&arena, &core__pod__descriptor, pod_text);
    const Core__Service *service = build(&arena, &core__service__descriptor, service_text);
    const balancer_candidate_t node = {.name = "n1", .ip = ip_parse("10.0.0.1")};
    const balancer_view_t view = {.services = &service,
                                  .services_len = 1,
                                  .pods = &pod,
                                  .pods_len = 1,
                                  .nodes = &node,
                                  .nodes_len = 1,
                                  .has_ingresses = has_ingresses};
    port_rivals_t found = port_rivals_find(&arena, &view);
    cr_assert_eq(found.len, wanted != nullptr, "%s, %s", pod_text, service_text);
    if (wanted) cr_expect(strstr(found.at[0].message, wanted), "%s", found.at[0].message);
    vec_done(&found);
}

Test(port_rivals, a_host_port_is_one_only_where_haproxy_serves)
{
    expect_rival(true, POD "80", GATEWAY, "80/TCP takes that port of node n1 from the Ingresses");
    expect_rival(false, POD "8080", GATEWAY, "from a Gateway");
    expect_rival(false, POD "80", GATEWAY, nullptr);
    expect_rival(true, POD "443; spec.containers[0].ports[0].protocol=UDP", GATEWAY, nullptr);
}

Test(port_rivals, an_external_ip_is_one_only_at_an_address_of_a_node)
{
    expect_rival(true, POD "1", "spec.externalIPs[0]=10.0.0.1; spec.ports[0].port=443",
                 "443/TCP of 10.0.0.1 from the Ingresses");
    expect_rival(true, POD "1", "spec.externalIPs[0]=10.0.0.2; spec.ports[0].port=443", nullptr);
    expect_rival(true, POD "1", "spec.externalIPs[0]=10.0.0.1; spec.ports[0].port=25", nullptr);
}
