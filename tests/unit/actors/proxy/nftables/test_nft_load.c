// nft_load: the kernel gets the same table as from nft. Each test has a network of its own.
#include "actors/proxy/nftables/nft_load.h"
#include "actors/proxy/nftables/nft_table.h"
#include "runtime/linux/nftables.h"
#include "runtime/linux/program.h"
#include "tests/support/leaks.h"
#include <sched.h>

enum { SERVICES = 300 }; // several transactions

static arena_t arena;
static nft_table_t tables[PROXY_FAMILIES] = {[1].is_ipv6 = true};

static void tear_down(void) {
    for (size_t i = 0; i < PROXY_FAMILIES; i++) nft_table_done(&tables[i]);
    arena_done(&arena);
}

TestSuite(nft_load, .fini = tear_down);

static const char *run(const char *script, const text_t *input) {
    text_t output = {.arena = &arena}, errors = output;
    const char *command = arena_printf(&arena, "PATH=$PATH:/usr/sbin:/sbin; %s", script);
    int code =
        program_run((const char *const[]){"sh", "-c", command, NULL}, input, &output, &errors);
    cr_assert_eq(code, 0, "%s: %s", script, text_str(&errors));
    return text_str(&output);
}

// The kernel lists elements in any order, so each gets a line.
static const char *listing(void) {
    return run("nft list ruleset | tr ',{}' '\\n' | tr -d ' \\t' | sort", NULL);
}

static const char *address(bool is_ipv6, int network, int host) {
    return is_ipv6 ? arena_printf(&arena, "fd00:%d::%d", network, host)
                   : arena_printf(&arena, "10.%d.%d.%d", network, host / 256, host % 256);
}

// The services differ, so that each kind of set and map gets elements.
static void put_service(nft_table_t *table, int i) {
    static const char *const protocols[] = {"tcp", "udp", "sctp"};
    const char *external = address(table->is_ipv6, 2, i + 1);
    const proxy_endpoint_t pods[] = {{address(table->is_ipv6, 3, i + 1), 8080},
                                     {address(table->is_ipv6, 4, 1), 53, true,
                                      .may_be_local = true},
                                     {address(table->is_ipv6, 5, i + 1), 65535}};
    proxy_port_t port = {.protocol = protocols[i % 3],
                         .cluster_ip = address(table->is_ipv6, 1, i + 1),
                         .port = 80,
                         .node_port = (uint16_t)(30000 + i),
                         .external_ips = &external,
                         .external_ips_len = 1,
                         .local_external = i % 5 == 0,
                         .local_internal = i % 7 == 0,
                         .endpoints = pods,
                         .endpoints_len = (size_t)i % 4};
    nft_elements_t out = {{&arena}, {&arena}, {&arena}, {&arena}};
    nft_elements(&(proxy_view_t){.ports = &port, .ports_len = 1, .is_ipv6 = table->is_ipv6}, &arena,
                 &out);
    nft_table_put(table, port.cluster_ip, text_str(&out.elements));
}

// Runs nft. With `elements` the tables are new ones, else nft gets everything.
static void write_tables(text_t *elements) {
    text_t commands = {.arena = &arena};
    if (unshare(CLONE_NEWNET)) cr_skip_test("needs root");
    for (size_t f = 0; f < PROXY_FAMILIES; f++) {
        nft_table_done(&tables[f]);
        for (int i = 0; i < SERVICES; i++) put_service(&tables[f], i);
        if (elements)
            nft_table_print_new(&tables[f], "", &commands, elements);
        else
            nft_table_print(&tables[f], "", &commands);
    }
    run("nft -f -", &commands);
}

static bool is_active(const char *family) {
    return nftables_has_active_table(family, NFT_SERVICES_TABLE);
}

Test(nft_load, the_tables_are_those_that_nft_writes)
{
    text_t elements = {.arena = &arena}, commands = elements;
    why_t why;
    write_tables(NULL);
    const char *expected = listing();
    cr_assert(strstr(expected, "fd00:5::300"));
    write_tables(&elements);
    cr_expect(!is_active("ip") && !is_active("ip6"));
    cr_assert_eq(nft_load(elements.at, &why), ERR_OK, "%s", why.text);
    cr_expect(is_active("ip") && is_active("ip6"));
    cr_expect(streq(listing(), expected));
    for (size_t f = 0; f < PROXY_FAMILIES; f++) {
        for (int i = 0; i < SERVICES; i++) nft_table_put(&tables[f], address(f, 1, i + 1), "");
        nft_table_print(&tables[f], "", &commands);
    }
    run("nft -f -", &commands); // fails if it does not find an element
    cr_expect_not(strstr(listing(), "elements"));
}

Test(nft_load, a_failure_is_reported_and_leaves_all_tables_dormant)
{
    static const struct {
        const char *element, *error;
    } rows[] = {
        {"missing tcp . 80", "fill the table troupe_services: No such file"},
        {"hairpin fd00::1", "fill the table troupe_services: Invalid argument"},
        {"hairpin fd00::1 . nothing", "an element of the set hairpin is invalid"},
        {"hairpin ::1 . ::1 . ::1 . ::1 . ::1 . ::1", "an element of the set hairpin is invalid"},
    };
    for (size_t i = 0; i < LENGTH_OF(rows); i++) {
        text_t elements = {.arena = &arena};
        why_t why;
        write_tables(&elements);
        text_addf(&elements, "%s\n", rows[i].element);
        cr_assert_neq(nft_load(elements.at, &why), ERR_OK);
        cr_expect(has_prefix(why.text, rows[i].error), "%s", why.text);
        cr_expect(nftables_has_table("ip", NFT_SERVICES_TABLE));
        cr_expect(!is_active("ip") && !is_active("ip6"));
    }
}
