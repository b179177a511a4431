// network_settings: which values are accepted, and what a ConfigMap means.
#include "runtime/api/helpers/network_settings.h"
#include "tests/support/build.h"
#include "tests/support/leaks.h"

Test(network_settings, a_cluster_without_the_configmap_has_no_feature_and_a_new_one_has_four)
{
    CLEANUP(arena_done) arena_t arena = {0};
    network_settings_t old = network_settings_of(NULL);
    network_settings_t fresh = network_settings_of(network_settings_initial(&arena));
    cr_expect_not(old.has_load_balancer || old.has_ingress || old.has_policies);
    cr_expect(fresh.has_kubelet_port && !old.has_kubelet_port);
    cr_expect_eq(old.pod_network, POD_NETWORK_ROUTES);
    cr_expect(fresh.has_load_balancer && fresh.has_ingress && fresh.has_policies);
    cr_expect(fresh.service_mode == SERVICE_MODE_AUTO && old.service_mode == SERVICE_MODE_IPTABLES);
    cr_expect_not(fresh.pool.len || fresh.pod_network != POD_NETWORK_AUTO);
}

Test(network_settings, what_a_later_release_has_written_is_ignored)
{
    CLEANUP(arena_done) arena_t arena = {0};
    network_settings_t settings =
        network_settings_of(build(&arena, &core__config_map__descriptor,
                                  "data[mesh]=on; data[services]=bpf; data[ingress]=on"));
    cr_expect(settings.has_ingress);
    cr_expect_eq(settings.service_mode, SERVICE_MODE_IPTABLES);
}

Test(network_settings, what_is_missing_or_unreadable_turns_nothing_off)
{
    CLEANUP(arena_done) arena_t arena = {0};
    const Core__ConfigMap *unreadable =
        build(&arena, &core__config_map__descriptor,
              "data[policies]=strict; data[podNetwork]=ipsec; data[ingress]=auto");
    network_settings_t last = network_settings_of(network_settings_initial(&arena));
    last = network_settings_over(network_settings_over(last, NULL), unreadable);
    cr_expect(last.has_policies && last.has_ingress && last.has_load_balancer);
    cr_expect_eq(last.pod_network, POD_NETWORK_AUTO);
    network_settings_t first = network_settings_of(unreadable);
    cr_expect(first.has_policies && !first.has_ingress);
    cr_expect_eq(first.pod_network, POD_NETWORK_WIREGUARD);
}

Test(network_settings, an_upgraded_cluster_opens_the_proxy_pages_with_its_first_change)
{
    CLEANUP(arena_done) arena_t arena = {0};
    Core__ConfigMap *map = network_settings_upgraded(&arena);
    cr_expect_not(network_settings_of(map).has_proxy_pages);
    map->data[0]->value = network_options[0].initial;
    cr_expect(network_settings_of(map).has_proxy_pages);
    cr_expect(network_settings_of(network_settings_initial(&arena)).has_proxy_pages);
}

Test(network_settings, a_pool_has_ranges_networks_and_single_addresses)
{
    network_settings_t settings = {0};
    cr_assert_eq(network_settings_set(&settings, "loadBalancer",
                                      "10.0.0.5-10.0.0.7,10.0.1.65/28,10.0.2.1", NULL),
                 ERR_OK);
    const char *inside[] = {"10.0.0.5", "10.0.0.7", "10.0.1.64", "10.0.1.79", "10.0.2.1"};
    const char *outside[] = {"10.0.0.4", "10.0.0.8", "10.0.1.80", "10.0.2.2", "::1"};
    for (size_t i = 0; i < LENGTH_OF(inside); i++) {
        cr_expect(address_pool_contains(&settings.pool, ip_parse(inside[i])), "%s", inside[i]);
        cr_expect_not(address_pool_contains(&settings.pool, ip_parse(outside[i])), "%s",
                      outside[i]);
    }
}

Test(network_settings, a_wrong_value_is_refused_and_changes_nothing)
{
    static const char *const rows[][3] = {
        {"loadbalancer", "off", "unknown setting"},
        {"policies", "yes", "choose one of: off on"},
        {"services", "", "choose one of: iptables nftables"},
        {"loadBalancer", "", "choose off, nodes, or"},
        {"loadBalancer", "10.0.0.9-10.0.0.1", "choose off, nodes, or"},
        {"loadBalancer", "10.0.0.1,", "choose off, nodes, or"},
        {"loadBalancer", "10.0.0.1-fd00::1", "choose off, nodes, or"},
        {"loadBalancer", "0.0.0.0/0", "loopback, link-local or multicast"},
        {"loadBalancer", "126.0.0.1-128.0.0.1", "loopback, link-local or multicast"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        network_settings_t settings = {0};
        why_t why = {0};
        cr_expect_eq(network_settings_set(&settings, rows[i][0], rows[i][1], &why), ERR_INVALID);
        cr_expect(strstr(why.text, rows[i][2]), "%s=%s: %s", rows[i][0], rows[i][1], why.text);
        cr_expect_not(settings.has_load_balancer || settings.has_policies || settings.pool.len);
    }
}

Test(network_settings, services_are_off_only_without_the_features_that_need_their_rules)
{
    static const char *const needing[][2] = {{"podNetwork", "auto"},
                                             {"loadBalancer", "nodes"},
                                             {"ingressAddress", "192.0.2.1"}};
    const network_settings_t off = {.service_mode = SERVICE_MODE_OFF,
                                    .pod_network = POD_NETWORK_NONE};
    cr_expect_eq(network_settings_check(&off, &off, NULL), ERR_OK);
    for (size_t i = 0; i < LENGTH_OF(needing); i++) {
        network_settings_t settings = off;
        cr_assert_eq(network_settings_set(&settings, needing[i][0], needing[i][1], NULL), ERR_OK);
        cr_expect_eq(network_settings_check(&settings, &off, NULL), ERR_INVALID, "%s",
                     needing[i][0]);
    }
}
