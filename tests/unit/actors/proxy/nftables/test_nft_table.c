// nft_elements and nft_table: a change of a service becomes a transaction with only that change.
#include "actors/proxy/nftables/nft_table.h"
#include "tests/support/leaks.h"

static arena_t arena;
static nft_table_t table;
static const proxy_endpoint_t pods[] = {{"10.244.0.5", 8080, true, .may_be_local = true},
                                        {"10.244.1.6", 8080}};

static void tear_down(void) {
    nft_table_done(&table);
    arena_done(&arena);
}

TestSuite(nft_table, .fini = tear_down);

static proxy_port_t port_of(const char *cluster_ip, const proxy_endpoint_t *endpoints, size_t len) {
    return (proxy_port_t){.ns = "d",
                          .service = "web",
                          .port_name = "",
                          .protocol = "tcp",
                          .cluster_ip = cluster_ip,
                          .port = 80,
                          .endpoints = endpoints,
                          .endpoints_len = len};
}

static const char *elements_of(const proxy_port_t *ports, size_t len) {
    nft_elements_t out = {{&arena}, {&arena}, {&arena}, {&arena}};
    nft_elements(&(proxy_view_t){.ports = ports, .ports_len = len}, &arena, &out);
    return text_str(&out.elements);
}

static void put(const char *group, proxy_port_t port) {
    nft_table_put(&table, group, elements_of(&port, 1));
}

static const char *transaction(void) {
    text_t out = {.arena = &arena};
    nft_table_print(&table, "10.244.0.0/16", &out);
    return text_str(&out);
}

#define EXPECT_TEXT(got, expected)                      \
    do {                                                \
        const char *got_ = (got);                       \
        cr_expect_str_eq(got_, (expected), "%s", got_); \
    } while (0)

Test(nft_table, the_first_transaction_replaces_the_table_and_the_next_is_empty)
{
    put("a", port_of("10.96.0.9", pods, 2));
    cr_expect(has_prefix(transaction(), "add table ip troupe_services\ndelete table ip"));
    put("a", port_of("10.96.0.9", pods, 2));
    EXPECT_TEXT(transaction(), "");
}

Test(nft_table, a_changed_endpoint_is_one_element)
{
    put("a", port_of("10.96.0.9", &pods[1], 1));
    put("b", port_of("10.96.0.8", &pods[1], 1));
    transaction();
    put("a", port_of("10.96.0.9", &(proxy_endpoint_t){"10.244.1.7", 8080}, 1));
    EXPECT_TEXT(transaction(),
                "delete element ip troupe_services cluster_1 {\n 10.96.0.9 . tcp . 80 . 0,\n}\n"
                "add element ip troupe_services cluster_1 {\n"
                " 10.96.0.9 . tcp . 80 . 0 : 10.244.1.7 . 8080,\n}\n");
}

Test(nft_table, a_change_that_is_taken_back_before_the_transaction_is_none)
{
    put("a", port_of("10.96.0.9", pods, 1));
    transaction();
    put("a", port_of("10.96.0.9", pods, 2));
    put("a", port_of("10.96.0.9", pods, 1));
    EXPECT_TEXT(transaction(), "");
}

Test(nft_table, an_element_and_a_map_go_with_their_last_service)
{
    put("a", port_of("10.96.0.9", pods, 1));
    put("b", port_of("10.96.0.8", pods, 1));
    transaction();
    nft_table_put(&table, "a", "");
    const char *first = transaction();
    cr_expect(!strstr(first, "hairpin") && !strstr(first, "delete map"), "%s", first);
    nft_table_put(&table, "b", "");
    const char *last = transaction();
    cr_expect(strstr(last, "delete element ip troupe_services hairpin"), "%s", last);
    cr_expect(strstr(last, "delete map ip troupe_services cluster_1"), "%s", last);
    cr_expect_not(strstr(last, "jump cluster_1"), "%s", last);
}

Test(nft_table, the_elements_of_a_service_may_move_to_another_group)
{
    put("a", port_of("10.96.0.9", pods, 2));
    transaction();
    put("b", port_of("10.96.0.9", pods, 2));
    nft_table_put(&table, "a", "");
    EXPECT_TEXT(transaction(), "");
    nft_table_put(&table, "b", "");
    put("a", port_of("10.96.0.9", pods, 2));
    EXPECT_TEXT(transaction(), "");
}

Test(nft_table, other_services_neither_pass_the_rules_for_affinity_nor_write_them_again)
{
    proxy_port_t sticky = port_of("10.96.0.9", pods, 1);
    sticky.affinity = AFFINITY_CLIENT_IP;
    nft_elements_t out = {{&arena}, {&arena}, {&arena}, {&arena}};
    nft_elements(&(proxy_view_t){.ports = &sticky, .ports_len = 1}, &arena, &out);
    nft_table_put(&table, "a", text_str(&out.elements));
    nft_table_put_rules(&table, &out);
    const char *first = transaction();
    cr_expect(strstr(first, "ruled_address {\n 10.96.0.9 . tcp . 80,\n}"), "%s", first);
    cr_expect(strstr(first, "affinity_inside ip daddr 10.96.0.9 tcp dport 80"), "%s", first);
    put("b", port_of("10.96.0.8", pods, 2));
    nft_table_put_rules(&table, &out);
    const char *next = transaction();
    cr_expect(strstr(next, "jump cluster_2") && !strstr(next, "clients_d"), "%s", next);
    cr_expect_not(strstr(next, "ruled_address {"), "%s", next);
    sticky.ns = "other";
    out = (nft_elements_t){{&arena}, {&arena}, {&arena}, {&arena}};
    nft_elements(&(proxy_view_t){.ports = &sticky, .ports_len = 1}, &arena, &out);
    nft_table_put_rules(&table, &out);
    const char *last = transaction();
    cr_expect(has_prefix(last, "add set ip troupe_services clients_other {"), "%s", last);
    cr_expect(has_suffix(last, "delete set ip troupe_services clients_d\n"), "%s", last);
}

// nft refuses the whole transaction if a key has two values.
Test(nft_table, the_first_service_gets_an_external_address_that_two_name)
{
    const char *const external[] = {"192.0.2.9", "192.0.2.9"};
    proxy_port_t ports[] = {port_of("10.96.0.9", &pods[1], 1), port_of("10.96.0.8", NULL, 0)};
    for (size_t i = 0; i < LENGTH_OF(ports); i++) {
        ports[i].external_ips = external;
        ports[i].external_ips_len = LENGTH_OF(external);
    }
    EXPECT_TEXT(elements_of(ports, LENGTH_OF(ports)),
                "cluster_1 10.96.0.9 . tcp . 80 . 0 : 10.244.1.6 . 8080\n"
                "external_1 192.0.2.9 . tcp . 80 . 0 : 10.244.1.6 . 8080\n"
                "masquerade_external 192.0.2.9 . tcp . 80\n"
                "refused_address 10.96.0.8 . tcp . 80\n");
}
