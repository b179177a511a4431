// Which objects of a cluster of 0.4.0 stop an upgrade. Each case has a twin that does not.
#include "actors/steps/upgrade/upgrade_network.h"
#include "tests/support/leaks.h"
#include "tests/unit/actors/shared/routing/gateway_api/gateway_api_rig.h"

constexpr size_t OBJECTS_MAX = 8;
static arena_t arena;
static wanted_world_t world;

static void *add(admin_list_t *list, ProtobufCMessage *object) {
    if (!list->at) list->at = ARENA_ARRAY(&arena, ProtobufCMessage *, OBJECTS_MAX);
    return list->at[list->len++] = object;
}

static void *add_built(admin_list_t *list, const kind_t *kind, const char *text) {
    return add(list, build(&arena, kind->type, text));
}

static void set_up(void) {
    Core__Service *own = add(&world.services, (void *)rig_find_service(&arena, "d/g-troupe"));
    build_into(&arena, own, "metadata.namespace=d; metadata.name=g-troupe");
    build_into(&arena, add(&world.services, (void *)rig_find_service(&arena, "d/web")),
               "spec.selector[app]=web");
    add_built(&world.namespaces, &namespace_kind, "metadata.name=kube-system");
}

static void tear_down(void) { arena_done(&arena); }
TestSuite(upgrade_network, .init = set_up, .fini = tear_down);

// `wanted` is the start of the only line, or "".
static void expect_changes(const char *yaml, const char *wanted) {
    wanted_world_t all = world;
    gateway_api_view_t view = {};
    rig_read_lists(&arena, yaml, &view);
    for (gateway_api_kind_t k = 0; k < GATEWAY_API_KINDS; k++)
        all.gateway_api[k] =
            (admin_list_t){.at = (void *)view.lists[k].at, .len = view.lists[k].len};
    wanted_world_index(&all);
    all.settings.has_ingress = all.settings.has_policies = true;
    const char *got = upgrade_network_changes(&arena, &all);
    cr_expect(*wanted ? has_prefix(got, wanted) && !strchr(got, '\n')[1] : !*got, "%s", got);
    wanted_world_done(&all);
}

#define WEB  CLASS GATEWAY("g", LISTENER("a", "hostname: h"), "")
#define SITE WEB ROUTE("d", "r", "hostnames: [h], rules: [{" TO(80) "}]")

Test(upgrade_network, a_target_of_an_access_policy_is_named)
{
#define LOGIN(target) \
    GATEWAY_API_OBJECT("AuthPolicy", "d", "login", "spec: {targetRef: {" target "}}")
    expect_changes(SITE LOGIN("kind: HTTPRoute, name: other"), "");
    expect_changes(SITE LOGIN("kind: HTTPRoute, name: r"), "HTTPRoute d/r: requests are refused");
    expect_changes(SITE LOGIN("kind: Gateway, name: g"), "Gateway d/g: requests are refused");
    expect_changes(SITE LOGIN("kind: Gateway, name: g, sectionName: a"), "Gateway d/g: requests");
    expect_changes(WEB ROUTE("d", "r", "rules: [{retry: {}}]"), "HTTPRoute d/r: Dropped Rule 1");
}

Test(upgrade_network, a_route_that_loses_to_a_narrower_hostname_is_named)
{
#define AT(name, hosts, path) \
    ROUTE("d", name, "hostnames: [" hosts "], rules: [{matches: [{path: {value: " path "}}]}]")
    expect_changes(SITE AT("s", "", "/api"), "Gateway d/g: at listener a");
    expect_changes(SITE AT("s", "h", "/api"), "");
    expect_changes(WEB AT("r", "h", "/a") AT("s", "", "/api"), "");
}

Test(upgrade_network, a_backend_whose_policy_does_not_admit_the_ingress_is_named)
{
    void *policy =
        add_built(&world.policies, &networkpolicy_kind,
                  "metadata.namespace=d; metadata.name=deny; spec.policyTypes[0]=Ingress");
    void *pod = add_built(&world.pods, &pod_kind,
                          "metadata.namespace=d; metadata.name=p; metadata.labels[app]=web;"
                          "spec.containers[0].name=c");
    expect_changes(SITE, "Service d/web: NetworkPolicy deny"); // it is only a template
    build_into(&arena, pod, "spec.nodeName=n; status.podIP=10.244.0.2; status.hostIP=10.0.0.1");
    expect_changes(WEB, "");
    expect_changes(SITE, "Service d/web: NetworkPolicy deny");
    ((Core__Service *)world.services.at[1])->spec->n_selector = 0;
    expect_changes(SITE, "");
    add_built(&world.slices, &endpointslice_kind,
              "metadata.namespace=d; metadata.labels[kubernetes.io/service-name]=web;"
              "endpoints[0].addresses[0]=10.244.0.2");
    expect_changes(SITE, "Service d/web: NetworkPolicy deny");
    build_into(&arena, policy, "spec.ingress[0].from[0].ipBlock.cidr=10.0.0.0/24");
    expect_changes(SITE, "");
}

Test(upgrade_network, an_ingress_to_a_service_with_plugins_of_kong_is_named)
{
    add_built(&world.classes, &ingressclass_kind,
              "metadata.name=troupe; spec.controller=" INGRESS_CONTROLLER);
    add_built(&world.ingresses, &ingress_kind,
              "metadata.namespace=d; metadata.name=i; spec.ingressClassName=troupe;"
              "spec.defaultBackend.service.name=web; spec.defaultBackend.service.port.number=80");
    expect_changes(WEB, "");
    build_into(&arena, world.services.at[1], "metadata.annotations[konghq.com/plugins]=login");
    expect_changes(WEB, "Service d/web: its Ingress answers 403");
}

Test(upgrade_network, a_load_balancer_that_loses_its_address_is_named)
{
    void *service = world.services.at[0];
    build_into(&arena, service, "metadata.annotations[metallb.io/address-pool]=inside");
    expect_changes(WEB, "Service d/g-troupe: it loses its address");
    build_into(&arena, service, "spec.loadBalancerIP=10.0.0.1");
    expect_changes(WEB, "");
    build_into(&arena, service,
               "metadata.namespace=kube-system; metadata.name=troupe-ingress;"
               "spec.loadBalancerSourceRanges[0]=10.0.0.0/8");
    expect_changes(WEB, "Service kube-system/troupe-ingress: it loses its address");
}
