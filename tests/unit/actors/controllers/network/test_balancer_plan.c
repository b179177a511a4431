// balancer_plan: services and nodes go in, addresses and conditions come out as text.
#include "actors/controllers/network/balancer_plan.h"
#include "runtime/api/kinds.h"
#include "runtime/base/text.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

enum { SERVICES_MAX = 8 };

static struct {
    arena_t arena;
    Core__Service *services[SERVICES_MAX];
    balancer_candidate_t nodes[3];
    const char *nodes_with_endpoint;
    balancer_view_t view;
} world;

static bool has_endpoint(void *arg, const Core__Service *service, const char *node) {
    return strstr(world.nodes_with_endpoint, node);
}

static void set(const char *value) {
    cr_assert_eq(network_settings_set(&world.view.settings, "loadBalancer", value, NULL), ERR_OK);
}

static void set_up(void) {
    world.nodes[0] = (balancer_candidate_t){"n1", ip_parse("10.0.0.1"), true};
    world.nodes[1] = (balancer_candidate_t){"n2", ip_parse("10.0.0.2"), true};
    world.nodes[2] = (balancer_candidate_t){"n3", ip_parse("10.9.0.3"), true};
    world.nodes_with_endpoint = "";
    world.view = (balancer_view_t){.services = (const Core__Service *const *)world.services,
                                   .nodes = world.nodes,
                                   .nodes_len = LENGTH_OF(world.nodes),
                                   .has_endpoint = has_endpoint,
                                   .api_address = ""};
    set("nodes");
}

static void tear_down(void) { arena_done(&world.arena); }

TestSuite(balancer_plan, .init = set_up, .fini = tear_down);

// Each is a second younger than the one before.
static Core__Service *add(const char *name, const char *more) {
    size_t at = world.view.services_len++;
    return world.services[at] =
               build(&world.arena, &core__service__descriptor,
                     arena_printf(
                         &world.arena,
                         "metadata.name=%s; metadata.namespace=d; metadata.creationTimestamp=%zu;"
                         "spec.type=LoadBalancer; spec.ports[0].port=80; %s",
                         name, 100 + at, more));
}

// Applies the plan and prints it. A second plan must be empty.
static const char *apply(void) {
    balancer_plan_t plan;
    text_t out = {.arena = &world.arena};
    balancer_plan(&world.view, &world.arena, &plan);
    for (size_t i = 0; i < plan.len; i++) {
        Core__Service *service = (Core__Service *)plan.at[i].service;
        service->status = plan.at[i].status;
        text_addf(&out, "%s:", service->metadata->name);
        for (size_t k = 0; k < service->status->loadbalancer->n_ingress; k++)
            text_addf(&out, " %s", service->status->loadbalancer->ingress[k]->ip);
        const Meta__Condition *condition = plan.at[i].new_condition;
        if (condition)
            text_addf(&out, " (%.*s)", (int)strcspn(condition->message, ";"), condition->message);
        text_add(&out, "\n");
    }
    balancer_plan(&world.view, &world.arena, &plan);
    cr_expect_eq(plan.len, 0, "the plan does not settle after %s", text_str(&out));
    return text_str(&out);
}

#define EXPECT_PLAN(expected)                           \
    do {                                                \
        const char *got_ = apply();                     \
        cr_expect_str_eq(got_, (expected), "%s", got_); \
    } while (0)

Test(balancer_plan, a_service_has_the_addresses_of_the_nodes_that_can_serve_it)
{
    Core__Service *web = add("web", "");
    EXPECT_PLAN("web: 10.0.0.1 10.0.0.2 10.9.0.3 (each node serves 80/TCP)\n");
    cr_expect_str_eq(web->status->loadbalancer->ingress[0]->ipmode, "Proxy");
    world.nodes[0].is_eligible = false;
    EXPECT_PLAN("web: 10.0.0.2 10.9.0.3\n");
    web->spec->externaltrafficpolicy = "Local";
    world.nodes_with_endpoint = "n1 n3";
    EXPECT_PLAN("web: 10.9.0.3\n");
}

#define GATEWAY_LABEL "metadata.labels[service.kubernetes.io/service-proxy-name]=troupe-gateway;"
#define GATEWAY_MARK  "status.conditions[0].type=troupe.io/Gateway;"

Test(balancer_plan, only_a_marked_service_shares_ports_with_the_ingresses)
{
    world.view.nodes_len = 1;
    world.view.has_ingresses = true;
    add("posing", GATEWAY_LABEL);
    Core__Service *marked = add("marked", GATEWAY_LABEL GATEWAY_MARK);
    EXPECT_PLAN("marked: 10.0.0.1 (each node shares 80/TCP)\n");
    marked->metadata->n_labels = 0;
    EXPECT_PLAN("");
    cr_expect(!load_balancer_is_on_nodes(marked) && !load_balancer_has_web_port(marked));
}

Test(balancer_plan, a_gateway_gets_and_keeps_its_free_ports)
{
    world.view.nodes_len = 1;
    Core__Service *old = add("old", "");
    Core__Service *gateway = add("gateway", GATEWAY_MARK "spec.ports[1].port=81");
    apply();
    cr_expect_str_eq(load_balancer_condition(gateway)->message,
                     "each node shares 81/TCP; port 80/TCP is used by service d/old");
    cr_expect(load_balancer_shares_port(gateway, "81/TCP"));
    cr_expect_not(load_balancer_shares_port(gateway, "80/TCP"));
    old->spec->ports[0]->port = 81;
    EXPECT_PLAN("old: (port 81/TCP is used by a Gateway)\n"
                "gateway: 10.0.0.1 (each node shares 80/TCP 81/TCP)\n");
}

Test(balancer_plan, a_port_stays_with_the_service_that_has_it)
{
    world.view.nodes_len = 1;
    Core__Service *old = add("old", "spec.ports[0].port=81");
    add("young", "");
    add("udp", "spec.ports[0].protocol=UDP");
    apply();
    old->spec->ports[0]->port = 80;
    EXPECT_PLAN("old: (port 80/TCP is used by service d/young)\n");
    Core__ServiceSpec *young = world.services[1]->spec;
    Core__ServicePort more = {.port = 82}, *both[] = {young->ports[0], &more};
    young->ports = both;
    young->n_ports = 2;
    EXPECT_PLAN("young: 10.0.0.1 (each node serves 80/TCP 82/TCP)\n");
    world.services[1]->spec->type = "ClusterIP";
    EXPECT_PLAN("young:\nold: 10.0.0.1 (each node serves 80/TCP)\n");
}

Test(balancer_plan, a_service_with_many_ports_cannot_add_that_of_another)
{
    text_t ports = {.arena = &world.arena};
    for (int i = 0; i <= 100; i++) text_addf(&ports, "spec.ports[%d].port=%d;", i, 1000 + i);
    Core__Service *old = add("old", ports.at);
    add("young", "");
    apply();
    old->spec->ports[100]->port = 80;
    EXPECT_PLAN("old: (port 80/TCP is used by service d/young)\n");
}

Test(balancer_plan, ports_of_masters_node_ports_and_other_pods_are_not_given_away)
{
    const Core__Pod *pod = build(&world.arena, &core__pod__descriptor,
                                 "metadata.name=p; metadata.namespace=d; metadata.labels[app]=p;"
                                 "spec.containers[0].ports[0].hostPort=80");
    world.view.pods = &pod;
    world.view.pods_len = world.view.nodes_len = 1;
    add("inner", "spec.type=NodePort; spec.ports[0].nodePort=30000");
    add("a", "spec.ports[0].port=6443");
    add("b", "spec.ports[0].port=30000");
    add("c", "");
    add("own", "spec.selector[app]=p");
    EXPECT_PLAN("a: (port 6443/TCP is used by the masters)\n"
                "b: (port 30000/TCP is used by service d/inner)\n"
                "c: (port 80/TCP is used by pod d/p)\n"
                "own: 10.0.0.1 (each node serves 80/TCP)\n");
}

Test(balancer_plan, the_port_of_the_kubelets_is_free_only_while_it_is_off)
{
    world.view.nodes_len = 1;
    add("a", "spec.ports[0].port=10250");
    EXPECT_PLAN("a: 10.0.0.1 (each node serves 10250/TCP)\n");
    world.view.settings.has_kubelet_port = true;
    EXPECT_PLAN("a: (port 10250/TCP is used by the kubelets)\n");
}

Test(balancer_plan, ingresses_have_the_web_ports_unless_a_service_was_first)
{
    world.view.nodes_len = 1;
    Core__Service *first = add("first", "");
    apply();
    world.view.has_ingresses = true;
    EXPECT_PLAN("");
    build_into(&world.arena, first, "spec.ports[1].port=8080");
    EXPECT_PLAN("first: 10.0.0.1 (each node serves 80/TCP 8080/TCP)\n");
    first->spec->ports[0]->port = 81;
    apply();
    first->spec->ports[0]->port = 443;
    add("second", "");
    EXPECT_PLAN("first: (port 443/TCP is used by the Ingresses)\n"
                "second: (port 80/TCP is used by the Ingresses)\n");
}

Test(balancer_plan, services_of_other_controllers_are_left_alone)
{
    add("class", "spec.loadBalancerClass=example.com/lb");
    add("served", "status.loadBalancer.ingress[0].ip=192.0.2.1");
    EXPECT_PLAN("");
    set("off");
    add("web", "");
    EXPECT_PLAN("");
}

Test(balancer_plan, turning_it_off_takes_back_the_addresses_and_keeps_other_conditions)
{
    Core__Service *web = add("web", "status.conditions[0].type=Other");
    apply();
    set("off");
    EXPECT_PLAN("web:\n");
    cr_assert_eq(web->status->n_conditions, 1);
    cr_expect_str_eq(web->status->conditions[0]->type, "Other");
}

Test(balancer_plan, a_range_leaves_out_nodes_the_api_and_named_addresses)
{
    set("10.0.0.0-10.0.0.5");
    world.nodes[1].is_eligible = false;
    world.view.api_address = "10.0.0.3";
    add("any", "");
    add("wish", "spec.loadBalancerIP=10.0.0.4");
    add("outside", "spec.loadBalancerIP=10.0.0.9");
    add("late", "");
    EXPECT_PLAN("wish: 10.0.0.4 (announced by node n1)\n"
                "outside: (loadBalancerIP 10.0.0.9 is not a free address of the range that "
                "`troupe config show` has)\n"
                "any: 10.0.0.5 (announced by node n1)\n"
                "late: (all addresses are in use)\n");
    world.services[3]->spec->loadbalancerip = "10.0.0.5";
    EXPECT_PLAN("late: (loadBalancerIP 10.0.0.5 is used by service d/any)\n");
}

Test(balancer_plan, a_range_leaves_out_a_witness)
{
    Machines__MachineSpec spec = {.address = "10.0.0.3"};
    const Machines__Machine witness = {.spec = &spec}, *machines[] = {&witness};
    world.view.machines = machines;
    world.view.machines_len = 1;
    set("10.0.0.3-10.0.0.4");
    add("any", "");
    EXPECT_PLAN("any: 10.0.0.4 (announced by node n2)\n");
}

Test(balancer_plan, services_of_one_namespace_share_an_address_that_both_name)
{
    set("10.0.0.8/29");
    world.view.nodes_len = 1;
    add("tcp", "spec.loadBalancerIP=10.0.0.9");
    add("udp", "spec.loadBalancerIP=10.0.0.9; spec.ports[0].protocol=UDP");
    add("same", "spec.loadBalancerIP=10.0.0.9");
    add("far", "spec.loadBalancerIP=10.0.0.9; spec.ports[0].port=81; metadata.namespace=e");
    EXPECT_PLAN("tcp: 10.0.0.9 (announced by node n1)\n"
                "udp: 10.0.0.9 (announced by node n1)\n"
                "same: (port 10.0.0.9 80/TCP is used by service d/tcp)\n"
                "far: (loadBalancerIP 10.0.0.9 is used by service d/tcp)\n");
}

Test(balancer_plan, an_address_moves_within_its_subnet_and_does_not_move_back)
{
    set("10.0.0.200");
    world.nodes[1].is_eligible = false;
    add("web", "");
    EXPECT_PLAN("web: 10.0.0.200 (announced by node n1)\n");
    world.nodes[1].is_eligible = true;
    EXPECT_PLAN("");
    world.nodes[0].is_eligible = false;
    EXPECT_PLAN("web: 10.0.0.200 (announced by node n2)\n");
    world.nodes[0].is_eligible = true;
    EXPECT_PLAN("");
    for (size_t i = 0; i < LENGTH_OF(world.nodes); i++) world.nodes[i].is_eligible = false;
    EXPECT_PLAN("");
}

Test(balancer_plan, a_service_gets_only_addresses_of_its_families)
{
    world.nodes[1].ipv6 = ip_parse("fd00::2");
    world.view.nodes_len = 2;
    add("both", "spec.ipFamilies[0]=IPv4; spec.ipFamilies[1]=IPv6");
    add("six", "spec.ipFamilies[0]=IPv6; spec.ports[0].port=81");
    EXPECT_PLAN("both: 10.0.0.1 10.0.0.2 fd00::2 (each node serves 80/TCP)\n"
                "six: fd00::2 (each node serves 81/TCP)\n");
    set("10.0.0.200/30");
    world.view.nodes_len = 1;
    EXPECT_PLAN("both: 10.0.0.200 (announced by node n1)\n"
                "six: (the range of load balancers lacks the service's family)\n");
}

Test(balancer_plan, a_service_gets_an_address_for_each_family_that_the_range_has)
{
    world.view.nodes_len = 1;
    world.nodes[0].ipv6 = ip_parse("2001:db8::1");
    set("10.0.0.50-10.0.0.59");
    add("six", "spec.ipFamilies[0]=IPv6");
    add("both", "spec.ipFamilies[0]=IPv4; spec.ipFamilies[1]=IPv6");
    EXPECT_PLAN("six: (the range of load balancers lacks the service's family)\n"
                "both: 10.0.0.50 (announced by node n1)\n");
    set("10.0.0.50-10.0.0.59,2001:db8::/120");
    EXPECT_PLAN("both: 10.0.0.50 2001:db8::2\n"
                "six: 2001:db8::3 (announced by node n1)\n");
    // An older service that gains a family does not take the address of a younger one.
    build_into(&world.arena, world.services[0], "spec.ipFamilies[1]=IPv4");
    EXPECT_PLAN("six: 10.0.0.51 2001:db8::3\n");
}

Test(balancer_plan, a_full_range_takes_no_address_and_gives_a_free_one_to_the_smaller_namespace)
{
#define AT(ip) ip " (announced by node n1)\n"
    set("10.0.0.10-10.0.0.12");
    world.view.nodes_len = 1;
    add("a", "");
    add("b", "");
    add("c", "");
    add("d", "");
    EXPECT_PLAN("a: " AT("10.0.0.10") "b: " AT("10.0.0.11") "c: " AT(
        "10.0.0.12") "d: (all addresses are in use)\n");
    add("quiet", "metadata.namespace=e");
    EXPECT_PLAN("quiet: (all addresses are in use)\n");
    world.services[2]->spec->type = "ClusterIP";
    EXPECT_PLAN("c:\nquiet: " AT("10.0.0.12"));
    add("system", "metadata.namespace=kube-system");
    EXPECT_PLAN("system: (all addresses are in use)\n");
}

Test(balancer_plan, only_the_port_of_the_chosen_tunnel_is_reserved)
{
    world.view.nodes_len = 1;
    add("vx", "spec.ports[0].port=8472; spec.ports[0].protocol=UDP");
    add("wg", "spec.ports[0].port=51820; spec.ports[0].protocol=UDP");
    EXPECT_PLAN("vx: 10.0.0.1 (each node serves 8472/UDP)\n"
                "wg: 10.0.0.1 (each node serves 51820/UDP)\n");
    world.view.settings.pod_network = POD_NETWORK_AUTO;
    EXPECT_PLAN("vx: (port 8472/UDP is used by the pod network)\n");
    world.view.settings.pod_network = POD_NETWORK_VXLAN;
    EXPECT_PLAN("");
    world.view.settings.pod_network = POD_NETWORK_WIREGUARD;
    EXPECT_PLAN("wg: (port 51820/UDP is used by the pod network)\n"
                "vx: 10.0.0.1 (each node serves 8472/UDP)\n");
}

Test(balancer_plan, an_older_service_with_two_families_cannot_name_the_address_of_another)
{
    world.view.nodes_len = 1;
    set("10.0.0.50-10.0.0.59,2001:db8::/120");
    Core__Service *old = add("old", "spec.ipFamilies[0]=IPv4; spec.ipFamilies[1]=IPv6");
    add("young", "metadata.namespace=e");
    apply();
    old->spec->loadbalancerip = "10.0.0.52";
    EXPECT_PLAN("old: 10.0.0.52 2001:db8::1\n");
    old->spec->loadbalancerip = "10.0.0.51";
    EXPECT_PLAN("old: (loadBalancerIP 10.0.0.51 is used by service e/young)\n");
}

#define WISH(ip)   "metadata.annotations[metallb.io/loadBalancerIPs]=" ip ";"
#define SHARE(key) "metadata.annotations[metallb.io/allow-shared-ip]=" key ";"

static const char *address_of(size_t service) {
    return world.services[service]->status->loadbalancer->ingress[0]->ip;
}

#define FORMER(ip) "metadata.annotations[" LOAD_BALANCER_FORMER_KEY "]=" ip ";"

Test(balancer_plan, a_restored_service_waits_for_its_former_address)
{
    set("10.0.0.240-10.0.0.250");
    add("holder", "");
    apply();
    add("any", "");
    add("one", FORMER("10.0.0.241"));
    add("late", FORMER("10.0.0.240") "spec.ports[0].port=81");
    apply();
    cr_expect_str_eq(address_of(2), "10.0.0.241");
    cr_expect_str_eq(load_balancer_condition(world.services[3])->reason, "AddressNotAvailable");
    object_set_annotation(&world.arena, &world.services[3]->base, LOAD_BALANCER_FORMER_KEY,
                          "10.7.7.7");
    apply();
    cr_expect_str_eq(address_of(3), "10.0.0.243");
    object_set_annotation(&world.arena, &world.services[3]->base, LOAD_BALANCER_FORMER_KEY,
                          "10.0.0.249");
    EXPECT_PLAN("");
}

Test(balancer_plan, an_annotation_chooses_a_free_address_or_gives_a_warning)
{
    balancer_plan_t plan;
    set("10.0.0.240-10.0.0.250");
    add("any", "");
    add("first", WISH("10.0.0.240"));
    add("second", WISH("10.0.0.240") "metadata.namespace=e; spec.ports[0].port=81");
    add("outside", WISH("10.7.7.7"));
    balancer_plan(&world.view, &world.arena, &plan);
    cr_assert_eq(plan.warnings_len, 2);
    for (size_t i = 0; i < plan.warnings_len; i++)
        cr_expect_eq(plan.warnings[i].service, world.services[2 + i]);
    apply();
    cr_expect_str_eq(address_of(1), "10.0.0.240");
    cr_expect_str_eq(address_of(2), "10.0.0.241");
    object_set_annotation(&world.arena, &world.services[0]->base, "kube-vip.io/loadbalancerIPs",
                          "10.0.0.249");
    EXPECT_PLAN("any: 10.0.0.249\n");
}

Test(balancer_plan, an_annotation_without_an_effect_gives_a_warning_also_if_the_status_stays)
{
    balancer_plan_t plan;
    set("10.0.0.240-10.0.0.250");
    Core__Service *late = add("late", "");
    apply();
    build_into(&world.arena, late, WISH("10.7.7.7"));
    balancer_plan(&world.view, &world.arena, &plan);
    cr_assert(plan.len == 0 && plan.warnings_len == 1);
    cr_expect_str_eq(plan.warnings[0].reason, "AddressNotAvailable");
}

Test(balancer_plan, a_substitute_is_no_address_that_another_service_asks_for)
{
    set("10.0.0.240-10.0.0.250");
    world.view.nodes_len = 1;
    add("outside", WISH("10.7.7.7"));
    add("dns", WISH("10.0.0.240"));
    add("named", "spec.loadBalancerIP=10.0.0.241");
    EXPECT_PLAN("outside: " AT("10.0.0.242") "dns: " AT("10.0.0.240") "named: " AT("10.0.0.241"));
}

Test(balancer_plan, a_service_that_can_share_needs_no_free_address)
{
    set("10.0.0.10-10.0.0.11");
    world.view.nodes_len = 1;
    add("tcp", SHARE("dns"));
    add("udp", SHARE("dns") "spec.ports[0].protocol=UDP");
    add("web", WISH("10.0.0.11"));
    EXPECT_PLAN("web: " AT("10.0.0.11") "tcp: " AT("10.0.0.10") "udp: " AT("10.0.0.10"));
    add("ssh", WISH("10.0.0.11") "spec.ports[0].port=22");
    add("guest", SHARE("dns") "metadata.namespace=e; spec.ports[0].port=81");
    EXPECT_PLAN("ssh: " AT("10.0.0.11") "guest: " AT("10.0.0.10"));
}

Test(balancer_plan, a_sharing_key_does_not_enlarge_the_share_of_a_namespace)
{
    set("10.0.0.10-10.0.0.11");
    world.view.nodes_len = 1;
    for (int i = 0; i < 3; i++) add("same-port", SHARE("dns"));
    add("quiet", "metadata.namespace=e");
    apply();
    cr_expect_str_eq(address_of(3), "10.0.0.11");
}

#define POOL    "metadata.annotations[metallb.io/address-pool]=inside;"
#define NO_POOL "(Troupe has no named pools)\n"

Test(balancer_plan, a_service_that_asks_for_a_pool_gets_only_the_address_that_it_names)
{
    world.view.nodes_len = 1;
    add("pool", POOL);
    EXPECT_PLAN("pool: " NO_POOL);
    set("10.0.0.240-10.0.0.250");
    add("named", POOL WISH("10.0.0.245"));
    add("outside", POOL WISH("10.7.7.7"));
    EXPECT_PLAN("named: " AT("10.0.0.245") "outside: " NO_POOL);
}

Test(balancer_plan, services_share_an_address_by_their_key)
{
    set("10.0.0.240-10.0.0.250");
    add("tcp", SHARE("dns"));
    add("udp", SHARE("dns") "metadata.namespace=e; spec.ports[0].protocol=UDP");
    add("same-port", SHARE("dns"));
    add("other-key", SHARE("web") "spec.ports[0].port=81");
    add("local", SHARE("dns") "spec.ports[0].port=82; spec.externalTrafficPolicy=Local");
    apply();
    cr_expect_str_eq(address_of(1), address_of(0));
    for (size_t i = 2; i < world.view.services_len; i++)
        cr_expect_str_neq(address_of(i), address_of(0), "%zu", i);
}

Test(balancer_plan, an_external_address_is_listed_once_in_place_of_the_internal_ones)
{
    world.nodes[0].external = world.nodes[1].external = ip_parse("203.0.113.7");
    add("web", "");
    EXPECT_PLAN("web: 203.0.113.7 10.9.0.3 (each node serves 80/TCP)\n");
}

Test(balancer_plan, the_address_of_the_ingress_leaves_a_node_that_cannot_serve_it)
{
    world.view.nodes_len = 2;
    world.view.settings.ingress.address = ip_parse("10.0.0.200");
    add(LOAD_BALANCER_OF_INGRESS_NAME,
        "metadata.namespace=kube-system; spec.loadBalancerIP=10.0.0.200;"
        "spec.loadBalancerClass=" LOAD_BALANCER_CLASS);
    world.nodes[1].lacks_ingress = true;
    EXPECT_PLAN("troupe-ingress: " AT("10.0.0.200"));
    world.nodes[0].lacks_ingress = true;
    EXPECT_PLAN("");
    world.nodes[1].lacks_ingress = false;
    EXPECT_PLAN("troupe-ingress: 10.0.0.200 (announced by node n2)\n");
    build_into(&world.arena, world.services[0], "spec.loadBalancerSourceRanges[0]=10.0.0.0/8");
    EXPECT_PLAN("troupe-ingress: (source ranges cannot limit the clients of Ingresses)\n");
}

Test(balancer_plan, a_taken_port_costs_only_its_gateways_the_node)
{
    world.view.nodes_len = 2;
    world.nodes[0].lacks_ingress = true;
    world.nodes[0].taken_ports = "80/TCP";
    const Core__Service *web = add("web", GATEWAY_MARK);
    const Core__Service *other = add("other", GATEWAY_MARK "spec.ports[0].port=8080");
    apply();
    cr_expect_eq(web->status->loadbalancer->n_ingress, 1);
    cr_expect_eq(other->status->loadbalancer->n_ingress, 2);
    world.nodes[0].taken_ports = NULL;
    apply();
    cr_expect_eq(other->status->loadbalancer->n_ingress, 1);
}

Test(balancer_plan, the_traffic_policy_of_a_gateway_has_no_effect)
{
    const Core__Service *web = add("web", GATEWAY_MARK "spec.externalTrafficPolicy=Local");
    apply();
    cr_expect_eq(web->status->loadbalancer->n_ingress, 3);
}

Test(balancer_plan, a_grant_does_not_depend_on_the_words_of_its_condition)
{
    Core__Service *web = add("web", ""),
                  *gateway = add("gateway", GATEWAY_MARK "spec.ports[0].port=8080");
    apply();
    ((Meta__Condition *)load_balancer_condition(web))->message = "other words";
    ((Meta__Condition *)load_balancer_condition(gateway))->message = "other words";
    cr_expect(load_balancer_keeps_ports(&world.arena, web) && load_balancer_has_web_port(web));
    cr_expect(load_balancer_shares_port(gateway, "8080/TCP"));
    cr_expect_not(load_balancer_shares_port(gateway, "80/TCP"));
    set("10.0.0.200/30");
    apply();
    ((Meta__Condition *)load_balancer_condition(web))->message = "other words";
    cr_expect(has_prefix(load_balancer_announcer(web), "n"));
}
