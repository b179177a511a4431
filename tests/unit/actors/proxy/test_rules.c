// Services as iptables chains: the text that goes to iptables-restore.
#include "actors/proxy/rules.h"
#include "actors/proxy/tables_fake.h"
#include "support/leaks.h"
#include <signal.h>

static const proxy_endpoint_t three[] = {{"10.244.1.2", 80, true},
                                         {"10.244.1.3", 80, true},
                                         {"10.244.2.2", 80, false}};
static proxy_port_t web(size_t endpoints_len) {
    return (proxy_port_t){.ns = "default",
                          .service = "myweb",
                          .port_name = "",
                          .protocol = "tcp",
                          .cluster_ip = "10.96.0.50",
                          .port = 80,
                          .node_port = 30080,
                          .endpoints = three,
                          .endpoints_len = endpoints_len};
}
static chains_t render(arena_t *arena, const proxy_port_t *ports, size_t len) {
    chains_t chains;
    proxy_rules(&(proxy_view_t){"10.244.0.0/16", "10.96.0.0/16", ports, len}, arena, &chains);
    return chains;
}
static const chain_t *find(const chains_t *chains, table_t table, const char *name) {
    for (size_t i = 0; i < chains->len; i++)
        if (chains->at[i].table == table && streq(chains->at[i].name, name)) return &chains->at[i];
    return NULL;
}

Test(proxy_rules, names_chains_as_kube_proxy_does)
{
    arena_t arena = {0};
    // The well-known names of every Kubernetes cluster.
    cr_assert_str_eq(chain_name(&arena, "KUBE-SVC-", "default/kubernetes:httpstcp"),
                     "KUBE-SVC-NPX46M4PTMTKRN6Y");
    cr_assert_str_eq(chain_name(&arena, "KUBE-SVC-", "kube-system/kube-dns:dnsudp"),
                     "KUBE-SVC-TCOU7JCQXEZGVUNU");
    cr_assert_str_eq(chain_name(&arena, "KUBE-SVC-", "kube-system/kube-dns:dns-tcptcp"),
                     "KUBE-SVC-ERIFXISQEP7F7OF4");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, gives_each_of_three_endpoints_a_third)
{
    arena_t arena = {0};
    proxy_port_t port = web(3);
    chains_t chains = render(&arena, &port, 1);
    const char *svc = chain_name(&arena, "KUBE-SVC-", "default/mywebtcp");
    const char *rules = find(&chains, TABLE_NAT, svc)->rules;
    cr_assert_not_null(strstr(rules, "--probability 0.3333333333 -j KUBE-SEP-"));
    cr_assert_not_null(strstr(rules, "--probability 0.5000000000 -j KUBE-SEP-"));
    cr_assert_not_null(strstr(rules, "-> 10.244.2.2:80\" -j KUBE-SEP-"));
    cr_assert_not_null(strstr(rules, "! -s 10.244.0.0/16 -d 10.96.0.50/32 -p tcp"));
    const char *sep = chain_name(&arena, "KUBE-SEP-", "default/mywebtcp10.244.1.2:80");
    cr_assert_not_null(
        strstr(find(&chains, TABLE_NAT, sep)->rules, "-j DNAT --to-destination 10.244.1.2:80"));
    cr_assert_not_null(
        strstr(find(&chains, TABLE_NAT, sep)->rules,
               "-s 10.244.1.2/32 -m comment --comment \"default/myweb\" -j KUBE-MARK-MASQ"));
    cr_assert_not_null(
        strstr(find(&chains, TABLE_NAT, "KUBE-NODEPORTS")->rules, "--dport 30080 -j KUBE-EXT-"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, rejects_a_service_without_endpoints)
{
    arena_t arena = {0};
    proxy_port_t port = web(0);
    chains_t chains = render(&arena, &port, 1);
    cr_assert_null(strstr(find(&chains, TABLE_NAT, "KUBE-SERVICES")->rules, "10.96.0.50"));
    cr_assert_str_eq(find(&chains, TABLE_NAT, "KUBE-NODEPORTS")->rules, "");
    cr_assert_not_null(strstr(find(&chains, TABLE_FILTER, "KUBE-SERVICES")->rules,
                              "-d 10.96.0.50/32 -p tcp -m comment --comment \"default/myweb has no "
                              "endpoints\" -m tcp --dport 80 -j REJECT"));
    cr_assert_not_null(strstr(find(&chains, TABLE_FILTER, "KUBE-EXTERNAL-SERVICES")->rules,
                              "--dport 30080 -j REJECT"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, leaves_an_address_alone_that_every_node_answers_by_itself)
{
    arena_t arena = {0};
    static const proxy_endpoint_t own = {"10.96.0.10", 53, false};
    proxy_port_t port = {.ns = "kube-system",
                         .service = "kube-dns",
                         .port_name = "dns",
                         .protocol = "udp",
                         .cluster_ip = own.ip,
                         .port = 53,
                         .endpoints = &own,
                         .endpoints_len = 1};
    chains_t chains = render(&arena, &port, 1);
    cr_assert_null(strstr(find(&chains, TABLE_NAT, "KUBE-SERVICES")->rules, own.ip));
    const char *rules = find(&chains, TABLE_FILTER, "KUBE-SERVICES")->rules;
    const char *kept = strstr(rules, "--dport 53 -j RETURN"), *rest = strstr(rules, "-j REJECT");
    cr_assert(kept && rest && kept < rest, "%s", rules);
    cr_assert_not_null(strstr(find(&chains, TABLE_FILTER, "KUBE-NODEPORTS")->rules,
                              "-d 10.96.0.10/32 -p udp -m comment --comment "
                              "\"kube-system/kube-dns:dns\" -m udp --dport 53 -j ACCEPT"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, keeps_the_clients_address_with_the_local_policy)
{
    arena_t arena = {0};
    proxy_port_t port = web(3);
    port.local_external = true;
    chains_t chains = render(&arena, &port, 1);
    const char *ext =
        find(&chains, TABLE_NAT, chain_name(&arena, "KUBE-EXT-", "default/mywebtcp"))->rules;
    const char *svl = chain_name(&arena, "KUBE-SVL-", "default/mywebtcp");
    cr_assert_not_null(strstr(ext, svl));
    cr_assert_null(strstr(ext, "masquerade traffic for"));
    cr_assert_null(strstr(find(&chains, TABLE_NAT, svl)->rules, "10.244.2.2"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// The node's own pod terminates, another node has a ready one: traffic from outside stays here,
// pods use the ready one.
Test(proxy_rules, an_endpoint_for_local_traffic_alone_takes_no_other)
{
    arena_t arena = {0};
    static const proxy_endpoint_t two[] = {{"10.244.1.2", 80, true, true},
                                           {"10.244.2.2", 80, false, false}};
    proxy_port_t port = web(2);
    port.endpoints = two;
    port.local_external = true;
    chains_t chains = render(&arena, &port, 1);
    const char *svc = chain_name(&arena, "KUBE-SVC-", "default/mywebtcp"),
               *svl = chain_name(&arena, "KUBE-SVL-", "default/mywebtcp");
    cr_assert_null(strstr(find(&chains, TABLE_NAT, svc)->rules, "10.244.1.2"));
    cr_assert_not_null(strstr(find(&chains, TABLE_NAT, svl)->rules, "10.244.1.2"));
    cr_assert_null(strstr(find(&chains, TABLE_NAT, svl)->rules, "10.244.2.2"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, only_named_clients_use_a_load_balancers_address)
{
    arena_t arena = {0};
    static const char *const ips[] = {"1.1.1.1", "9.9.9.9"}, *const ranges[] = {"192.0.2.0/24"};
    proxy_port_t port = web(3);
    port.external_ips = ips;
    port.external_ips_len = 2;
    port.balancer_ips_len = 1;
    port.source_ranges = ranges;
    port.source_ranges_len = 1;
    chains_t chains = render(&arena, &port, 1);
    const char *ext = chain_name(&arena, "KUBE-EXT-", "default/mywebtcp"),
               *fw = chain_name(&arena, "KUBE-FW-", "default/mywebtcp");
    const char *services = find(&chains, TABLE_NAT, "KUBE-SERVICES")->rules;
    cr_assert_not_null(strstr(services, arena_printf(&arena,
                                                     "-d 9.9.9.9/32 -p tcp -m comment --comment "
                                                     "\"default/myweb loadbalancer IP\" -m tcp "
                                                     "--dport 80 -j %s\n",
                                                     fw)));
    cr_assert_not_null(strstr(services, arena_printf(&arena,
                                                     "-d 1.1.1.1/32 -p tcp -m comment --comment "
                                                     "\"default/myweb external IP\" -m tcp "
                                                     "--dport 80 -j %s\n",
                                                     ext)));
    cr_assert_str_eq(find(&chains, TABLE_NAT, fw)->rules,
                     arena_printf(&arena,
                                  "-A %s -s 192.0.2.0/24 -m comment --comment \"default/myweb "
                                  "loadbalancer IP\" -j %s\n",
                                  fw, ext));
    cr_assert_not_null(
        strstr(find(&chains, TABLE_FILTER, "KUBE-PROXY-FIREWALL")->rules, "-d 9.9.9.9/32 -p tcp"));
    cr_assert_null(strstr(find(&chains, TABLE_FILTER, "KUBE-PROXY-FIREWALL")->rules, "1.1.1.1"));
    port.ranges_have_node = true;
    chains = render(&arena, &port, 1);
    cr_assert_not_null(strstr(find(&chains, TABLE_NAT, fw)->rules, "-s 9.9.9.9/32"));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, a_change_touches_only_what_changed)
{
    arena_t arena = {0};
    proxy_port_t before[] = {web(3), web(3)}, after[] = {web(3), web(2)};
    before[1].service = after[1].service = "other";
    before[1].cluster_ip = after[1].cluster_ip = "10.96.0.51";
    before[1].node_port = after[1].node_port = 0;
    chains_t was = render(&arena, before, 2), is = render(&arena, after, 2);
    text_t change = TEXT_HEAP;
    cr_assert(chains_print_change(&was, &is, 0, &change));
    const char *svc = chain_name(&arena, "KUBE-SVC-", "default/othertcp");
    const char *sep = chain_name(&arena, "KUBE-SEP-", "default/othertcp10.244.2.2:80");
    const char *expect = arena_printf(&arena, "*nat\n:%s - [0:0]\n:%s - [0:0]\n%s-X %s\nCOMMIT\n",
                                      svc, sep, find(&is, TABLE_NAT, svc)->rules, sep);
    cr_assert_str_eq(change.at, expect);
    text_reset(&change);
    cr_assert_not(chains_print_change(&is, &is, 0, &change));
    cr_assert_eq(change.len, 0);
    text_done(&change);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// Of 300 services one goes and one comes: two rules, not three hundred.
Test(proxy_rules, a_service_that_comes_or_goes_is_one_rule_of_the_list)
{
    enum { LEN = 300 };
    arena_t arena = {0};
    proxy_port_t ports[LEN];
    for (size_t i = 0; i < LEN; i++) {
        ports[i] = web(0);
        ports[i].service = arena_printf(&arena, "s%03zu", i);
        ports[i].cluster_ip = arena_printf(&arena, "10.96.1.%zu", i);
        ports[i].node_port = 0;
    }
    chains_t was = render(&arena, ports, LEN - 1), is = render(&arena, ports + 1, LEN - 1);
    text_t change = TEXT_HEAP;
    cr_assert(chains_print_change(&was, &is, 0, &change));
#define REJECTED(verb, ip, name)                                                       \
    "-" verb " KUBE-SERVICES -d " ip "/32 -p tcp -m comment --comment \"default/" name \
    " has no endpoints\" -m tcp --dport 80 -j REJECT\n"
    cr_assert_str_eq(change.at, "*filter\n" REJECTED("D", "10.96.1.0", "s000")
                                    REJECTED("I", "10.96.1.299", "s299") "COMMIT\n");
    text_reset(&change);
    is = render(&arena, ports + LEN / 2, LEN / 2);
    cr_assert(chains_print_change(&was, &is, 0, &change));
    cr_assert_not_null(strstr(change.at, ":KUBE-SERVICES - [0:0]\n"), "half of it: written anew");
    text_done(&change);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// In front of the others, this rule would reject what goes to the node's DNS server.
Test(proxy_rules, the_rule_for_a_service_range_that_comes_later_is_the_last_one)
{
    arena_t arena = {0};
    proxy_view_t view = {.cluster_cidr = "", .service_cidr = "", .dns_ip = "10.96.0.10"};
    chains_t was, is;
    proxy_rules(&view, &arena, &was);
    view.service_cidr = "10.96.0.0/16";
    proxy_rules(&view, &arena, &is);
    text_t change = {.arena = &arena};
    cr_assert(chains_print_change(&was, &is, 0, &change));
    cr_assert_str_eq(change.at, "*filter\n-A KUBE-SERVICES -d 10.96.0.0/16 -m comment --comment "
                                "\"no service has this address and port\" -j REJECT\nCOMMIT\n");
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

// The fake tables refuse a jump to a missing chain, and the deletion of one that is in use.
Test(proxy_rules, a_large_change_is_divided_into_transactions_that_work)
{
    enum { LEN = 20, MAX = 7 };
    arena_t arena = {0};
    proxy_port_t ports[LEN];
    for (size_t i = 0; i < LEN; i++) {
        ports[i] = web(3);
        ports[i].service = arena_printf(&arena, "s%02zu", i);
        ports[i].cluster_ip = arena_printf(&arena, "10.96.1.%zu", i);
    }
    const chains_t was = render(&arena, ports, LEN / 2);
    const chains_t is = render(&arena, ports + LEN / 2, LEN / 2);
    text_t first = {.arena = &arena}, change = {.arena = &arena}, saved = {.arena = &arena};
    chains_print(&was, NULL, 0, 0, &first);
    cr_assert(chains_print_change(&was, &is, MAX, &change));
    for (const char *at = change.at, *end; (end = strstr(at, "COMMIT\n")); at = end + 1) {
        size_t declared = 0;
        for (const char *c = at; c < end; c++) declared += has_prefix(c, "\n:");
        cr_expect_leq(declared, 2 * MAX);
    }
    tables_fake_t *fake = tables_fake_new();
    why_t why;
    cr_assert_eq(tables_fake_restore(fake, first.at, &why), ERR_OK, "%s", why.text);
    cr_assert_eq(tables_fake_restore(fake, change.at, &why), ERR_OK, "%s", why.text);
    tables_fake_save(fake, &saved);
    cr_expect(strstr(saved.at, "default/s19") && !strstr(saved.at, "default/s0"));
    tables_fake_destroy(&fake);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(proxy_rules, the_same_view_gives_the_same_bytes)
{
    arena_t arena = {0};
    proxy_port_t port = web(3);
    port.affinity = AFFINITY_CLIENT_IP;
    port.affinity_seconds = 10800;
    chains_t a = render(&arena, &port, 1), b = render(&arena, &port, 1);
    text_t x = TEXT_HEAP, y = TEXT_HEAP;
    chains_print(&a, NULL, 0, 0, &x);
    chains_print(&b, NULL, 0, 0, &y);
    cr_assert_str_eq(x.at, y.at);
    cr_assert_not_null(strstr(x.at, "--rcheck --seconds 10800 --reap"));
    text_done(&x);
    text_done(&y);
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}

Test(canary, asserts_are_alive, .signal = SIGABRT)
{ proxy_rules(&(proxy_view_t){"", "", NULL, 1}, NULL, NULL); }

Test(proxy_rules, many_equal_rules_are_not_deleted_one_by_one)
{
    arena_t arena = {0};
    text_t out = {.arena = &arena};
    const char *ips[100];
    for (size_t i = 0; i < LENGTH_OF(ips); i++) ips[i] = "192.0.2.1";
    proxy_port_t port = web(1);
    chains_t is = render(&arena, &port, 1);
    port.external_ips = ips;
    port.external_ips_len = LENGTH_OF(ips);
    chains_t was = render(&arena, &port, 1);
    cr_assert(chains_print_change(&was, &is, 0, &out));
    cr_expect_not_null(strstr(text_str(&out), ":KUBE-SERVICES "));
    cr_expect_null(strstr(text_str(&out), "-D "));
    arena_done(&arena);
    ASSERT_NO_LEAKS();
}
